package dev.lockstep.timer;

import com.github.f4b6a3.uuid.UuidCreator;
import dev.lockstep.ack.DeadLetterWriteRepository;
import dev.lockstep.message.MessageAttributes;
import dev.lockstep.message.NewMessage;
import dev.lockstep.message.NewMessage.Encryption;
import dev.lockstep.message.PartitionName;
import dev.lockstep.message.PushState.LockedPartition;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.ReservedPayload;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.json.ReadMemory;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.platform.trace.TraceContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Locks timers that are due, and writes what became of them. Several servers may do so at the same time. */
@ApplicationScoped
public class TimerFiringRepository extends PipelineRepository {
    /** A partition that is locked for long must not delay the timers of others. */
    static final Duration LOCK_WAIT = Duration.ofMillis(500);

    private static final String COLUMNS = """
        tenant, queue_name, timer_key, partition_name, transaction_id, message_id, payload, encrypted, producer_sub, headers, attempts,
            trace_context,
            (extract(epoch from clock_timestamp() - deliver_at) * 1000000)::bigint as late_micros""";

    /** Only the next second and a half, because the search is repeated each second. */
    private static final String NEXT = """
        with moment as materialized (select clock_timestamp() as now)
        select m.now, (extract(epoch from n.due_at - m.now) * 1000000)::bigint as micros
        from moment m
        left join lateral (
            select t.due_at from lockstep.timer t
            where t.due_at > m.now and t.due_at <= m.now + interval '1500 milliseconds' and t.waits_for is null
            order by t.due_at
            limit 1) n on true""";

    private static final String DUE = """
        select t.tenant, t.queue_name, t.timer_key, t.partition_name, t.due_at, octet_length(t.payload) as bytes
        from lockstep.timer t
        where t.due_at >= ? and t.due_at <= (select clock_timestamp()) and t.waits_for is null
        order by t.due_at
        limit ?""";

    private static final String BESIDE = """
        select t.tenant, t.queue_name, t.timer_key, t.partition_name, t.due_at, octet_length(t.payload) as bytes
        from lockstep.timer t
        where t.due_at >= ? and t.due_at <= (select clock_timestamp()) and t.waits_for is null
          and (t.tenant, t.queue_name) not in (select * from unnest(?::uuid[], ?::text[]) as campaign (a, b))
        order by t.due_at
        limit ?""";

    /** Only a lock tells whether another transaction has one. These end with the search. */
    private static final String FREE = """
        select t.tenant, t.queue_name, t.timer_key, t.partition_name, t.due_at, octet_length(t.payload) as bytes
        from lockstep.timer t
        where t.due_at >= ? and t.due_at <= (select clock_timestamp()) and t.waits_for is null
          and (t.tenant, t.queue_name, t.partition_name) not in (select * from unnest(?::uuid[], ?::text[], ?::text[]) as held (a, b, c))
        order by t.due_at
        limit ?
        for update of t skip locked""";

    private static final String LOCK = """
        select %s
        from unnest(?::text[], ?::text[]) as a (queue, key)
        cross join lateral (
            select * from lockstep.timer k
            where k.tenant = ? and k.queue_name = a.queue and k.timer_key = a.key and k.due_at <= clock_timestamp() and k.waits_for is null
            for update skip locked) t
        order by t.due_at, t.queue_name, t.timer_key""".formatted(COLUMNS);

    /** Looks up each timer by itself. PostgreSQL would plan to read all of a small table, and connections keep their plans while it grows. */
    private static final String PLACE = """
        (select k.ctid as place from lockstep.timer k where k.tenant = ? and k.queue_name = a.queue_name and k.timer_key = a.timer_key
            offset 0)""";

    private static final String DELETE = """
        delete from lockstep.timer t
        using unnest(?::text[], ?::text[]) as a (queue_name, timer_key) cross join lateral %s found
        where t.ctid = found.place""".formatted(PLACE);

    /** A timer that was replaced has another message id. One that was moved is not due. */
    private static final String POSTPONE = """
        update lockstep.timer t
        set due_at = statement_timestamp() + ? * interval '1 millisecond'
        from unnest(?::text[], ?::text[], ?::uuid[]) as a (queue_name, timer_key, message_id) cross join lateral %s found
        where t.ctid = found.place and t.message_id = a.message_id and t.due_at <= statement_timestamp()""".formatted(PLACE);

    private static final String COUNT_FAILURE = """
        update lockstep.timer t
        set attempts = t.attempts + 1, last_error = ?, due_at = statement_timestamp() + ? * interval '1 millisecond'
        where t.tenant = ? and t.queue_name = ? and t.timer_key = ? and t.message_id = ? and t.due_at <= statement_timestamp()""";

    @Inject
    private PayloadCipher cipher;
    @Inject
    private TimerDeadLetters deadLetters;

    /**
     * A timer that is due.
     *
     * @param messageId differs from that of a later timer of the same name
     * @param payload decrypted; still encrypted if the server does not have the key
     * @param attempts how often it could not fire
     * @param lateMicros how long ago it was to be delivered
     */
    public record DueTimer(UUID tenant, TimerKey key, String partition, String transactionId, UUID messageId, byte[] payload,
                           Encryption encryption, MessageAttributes attributes, int attempts, long lateMicros) {
        PartitionName destination() {
            return new PartitionName(key.queue(), partition);
        }

        /** What may be kept after the timer's memory is released. */
        DueTimer withoutPayload() {
            return new DueTimer(tenant, key, partition, transactionId, messageId, new byte[0], encryption, attributes, attempts,
                lateMicros);
        }

        NewMessage message() {
            return new NewMessage(messageId, key.queue(), partition, transactionId, attributes, TimerPayload.ofMessage(payload),
                encryption);
        }
    }

    /**
     * A timer that was due when the repository searched.
     *
     * @param bytes of the payload
     */
    public record Due(UUID tenant, TimerKey key, String partition, Instant dueAt, long bytes) {
        PartitionName destination() {
            return new PartitionName(key.queue(), partition);
        }
    }

    /**
     * The result of a search.
     *
     * @param now the time of the database before the search
     * @param microsUntilNext null if no other timer is due before the next run of the job
     * @param due what is due, the longest due first
     */
    record Found(Instant now, Long microsUntilNext, List<Due> due) {
    }

    /** Searches timers that are due. See {@link #search(Pipeline, Instant, int)}. */
    Found search(Instant from, int limit) {
        return runAlone(pipeline -> search(pipeline, from, limit)).get();
    }

    /**
     * Adds the statements that search timers that are due, and do not lock them.
     *
     * @param from timers that were due before are ignored
     */
    Supplier<Found> search(Pipeline pipeline, Instant from, int limit) {
        // in this order a timer that becomes due in between is in the second result
        Rows<Found> next = pipeline.query(NEXT, row -> new Found(Columns.instant(row, "now"), Columns.longOrNull(row, "micros"), List.of()));
        Rows<Due> due = pipeline.query(DUE, TimerFiringRepository::due, from, limit);
        return () -> new Found(next.list().get(0).now(), next.list().get(0).microsUntilNext(), due.list());
    }

    /** Searches due timers that are not for the queue of one of the given ones. Does not look for the next timer. */
    Found searchBeside(Instant from, List<Due> leftOut, int limit) {
        Instant now = now();
        return new Found(now, null, select(BESIDE, TimerFiringRepository::due, from, SqlArray.uuids(leftOut, Due::tenant),
            SqlArray.texts(leftOut, one -> one.key().queue()), limit).list());
    }

    /** Searches due timers that nothing locks, and that are not for the partition of one of the given ones. */
    List<Due> searchFree(Instant from, List<Due> held, int limit) {
        return select(FREE, TimerFiringRepository::due, from, SqlArray.uuids(held, Due::tenant), SqlArray.texts(held, one -> one.key().queue()),
            SqlArray.texts(held, Due::partition), limit).list();
    }

    private static Due due(ResultSet row) throws SQLException {
        return new Due(Columns.uuid(row, "tenant"), key(row), row.getString("partition_name"), Columns.instant(row, "due_at"),
            row.getLong("bytes"));
    }

    /** Locks those of a tenant's timers that are still due and that nothing else locks. */
    List<DueTimer> lock(UUID tenant, List<TimerKey> keys, ReadMemory memory) {
        return lock(tenant, keys, LOCK_WAIT, memory);
    }

    /** The same, with another limit on the transaction's later waits. */
    List<DueTimer> lock(UUID tenant, List<TimerKey> keys, Duration lockWait, ReadMemory memory) {
        Pipeline pipeline = new Pipeline();
        pipeline.waitAtMost(lockWait);
        return PayloadRows.read(this, pipeline, memory, LOCK, PayloadRows.MESSAGE, this::dueTimer, queues(keys), names(keys), tenant);
    }

    private DueTimer dueTimer(ResultSet row, ReservedPayload payload) throws SQLException {
        UUID tenant = Columns.uuid(row, "tenant");
        TimerKey key = key(row);
        String partition = row.getString("partition_name");
        UUID messageId = Columns.uuid(row, "message_id");
        byte[] stored = payload.bytes();
        boolean isEncrypted = row.getBoolean("encrypted");
        Optional<byte[]> decrypted = isEncrypted
            ? cipher.decrypt(new String(stored, StandardCharsets.UTF_8), new PayloadCipher.Place(tenant, key.queue(), partition, messageId))
            : Optional.empty();
        Encryption encryption = !isEncrypted ? Encryption.AS_QUEUE
            : decrypted.isPresent() ? Encryption.ALWAYS : Encryption.DONE;
        return new DueTimer(tenant, key, partition, row.getString("transaction_id"), messageId, decrypted.orElse(stored), encryption,
            MessageAttributes.of(row.getString("producer_sub"), row.getString("headers"),
                // the SQL function stores its option unchecked
                Optional.ofNullable(TraceContext.ofText(row.getString("trace_context")))
                    .flatMap(trace -> TraceContext.of(trace.traceparent(), Objects.toString(trace.tracestate(), ""))).orElse(null)),
            row.getInt("attempts"), row.getLong("late_micros"));
    }

    /** Adds the statement that deletes locked timers of one tenant. */
    void delete(Pipeline pipeline, List<DueTimer> locked) {
        delete(pipeline, locked.get(0).tenant(), keys(locked));
    }

    static void delete(Pipeline pipeline, UUID tenant, List<TimerKey> locked) {
        if (!locked.isEmpty()) {
            pipeline.update(DELETE, queues(locked), names(locked), tenant);
        }
    }

    /** Adds the statements that make a locked timer a dead letter. */
    void deadLetter(Pipeline pipeline, DueTimer locked, LockedPartition destination, String error) {
        DeadLetterWriteRepository.addOfTimer(pipeline, UuidCreator.getTimeOrderedEpochPlus1(), destination.queueId(), destination.id(),
            deadLetters.stored(locked.tenant(), locked.message(), locked.payload(), destination.encrypts()), error,
            locked.tenant(), locked.key().queue(), locked.key().timerKey());
        delete(pipeline, List.of(locked));
    }

    /** Fires timers of one tenant later, without counting a failure. Returns how many are still due. */
    int postpone(List<DueTimer> timers, long millis) {
        Pipeline pipeline = new Pipeline();
        List<TimerKey> keys = keys(timers);
        Rows<Void> postponed = pipeline.update(POSTPONE, millis, queues(keys), names(keys), SqlArray.uuids(timers, DueTimer::messageId),
            timers.get(0).tenant());
        run(pipeline);
        return postponed.count();
    }

    /** Counts a failure of a timer and fires it later. Returns 0 if it is not due any more. */
    int countFailure(DueTimer timer, String error, long millis) {
        return change(COUNT_FAILURE, error, millis, timer.tenant(), timer.key().queue(), timer.key().timerKey(), timer.messageId()).count();
    }

    private static TimerKey key(ResultSet row) throws SQLException {
        return new TimerKey(row.getString("queue_name"), row.getString("timer_key"));
    }

    static List<TimerKey> keys(List<DueTimer> timers) {
        return timers.stream().map(DueTimer::key).toList();
    }

    private static SqlArray queues(List<TimerKey> keys) {
        return SqlArray.texts(keys, TimerKey::queue);
    }

    private static SqlArray names(List<TimerKey> keys) {
        return SqlArray.texts(keys, TimerKey::timerKey);
    }
}
