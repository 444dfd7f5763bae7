package dev.lockstep.timer;

import dev.lockstep.message.MessageHeaders;
import dev.lockstep.message.MessageIds;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.platform.upgrade.OlderFormat;
import dev.lockstep.platform.upgrade.OlderNodes;
import dev.lockstep.step.StepResult.TimerSet;
import dev.lockstep.step.StepResult.TimerStatus;
import dev.lockstep.step.Timer;
import dev.lockstep.step.Timer.Schedule;
import dev.lockstep.timer.TimerFilter.Place;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Schedules, cancels and reads timers. {@link TimerFiringRepository} fires them. */
@ApplicationScoped
public class TimerRepository extends PipelineRepository {
    /** The order prevents deadlocks between calls that share several timers. */
    private static final String LOCK = """
        select 1
        from (select * from unnest(?::text[], ?::text[]) as i (queue_name, timer_key)
              order by i.queue_name collate "C", i.timer_key collate "C") a
        cross join lateral (
            select 1 from lockstep.timer t where t.tenant = ? and t.queue_name = a.queue_name and t.timer_key = a.timer_key for update) t""";

    private static final String ENCRYPTING_QUEUES = """
        select q.name from lockstep.queue q where q.tenant = ? and q.name = any (?::text[]) and q.encryption_enabled""";

    /**
     * Schedules timers, all from one instant, in the order of their names, because a new row is a lock too. A row that existed keeps its
     * created_at, and is known by that. The year 9999 is the last one in responses.
     */
    private static final String SCHEDULE = """
        with moment as materialized (select clock_timestamp() as now)
        insert into lockstep.timer as t (tenant, queue_name, timer_key, partition_name, deliver_at, due_at, transaction_id, message_id, payload,
            encrypted, headers, producer_sub, created_at, updated_at)
        select ?::uuid, a.queue_name, a.timer_key, a.partition_name, d.at, d.at, a.transaction_id, a.message_id, a.payload,
            a.encrypted, a.headers, ?::text, m.now, m.now
        from unnest(?::text[], ?::text[], ?::text[], ?::bigint[], ?::text[], ?::uuid[], ?::bytea[], ?::boolean[], ?::text[])
            as a (queue_name, timer_key, partition_name, delay, transaction_id, message_id, payload, encrypted, headers)
          cross join moment m
        cross join lateral (
            select least(m.now + a.delay * interval '1 microsecond', timestamptz '9999-12-31 23:59:59.999999+00')) as d (at)
        order by a.queue_name collate "C", a.timer_key collate "C"
        on conflict (tenant, queue_name, timer_key) do update
        set partition_name = excluded.partition_name, deliver_at = excluded.deliver_at, due_at = excluded.due_at,
            transaction_id = excluded.transaction_id, message_id = excluded.message_id, payload = excluded.payload,
            encrypted = excluded.encrypted, producer_sub = excluded.producer_sub, attempts = 0, last_error = null,
            headers = excluded.headers, updated_at = excluded.updated_at""";

    private static final String SCHEDULED = """
        select t.*
        from unnest(?::text[], ?::text[]) as a (queue_name, timer_key)
        cross join lateral (
            select t.queue_name, t.timer_key, t.deliver_at, t.message_id, t.created_at <> t.updated_at as replaced,
                (extract(epoch from t.due_at - t.updated_at) * 1000000)::bigint as micros_left
            from lockstep.timer t where t.tenant = ? and t.queue_name = a.queue_name and t.timer_key = a.timer_key offset 0) t""";

    /** The message keeps its id, to which its payload may be encrypted. */
    private static final String MOVE = """
        update lockstep.timer t
        set deliver_at = d.at, due_at = d.at, attempts = 0, last_error = null, updated_at = m.now
        from (select statement_timestamp() as now) m
        cross join lateral (select least(m.now + ?::bigint * interval '1 microsecond', timestamptz '9999-12-31 23:59:59.999999+00')) as d (at)
        where t.tenant = ? and t.queue_name = ? and t.timer_key = ?
        returning t.queue_name, t.timer_key, t.deliver_at, t.message_id, t.transaction_id, true as replaced,
            (extract(epoch from t.due_at - t.updated_at) * 1000000)::bigint as micros_left""";

    /** The conditions of a filter come before the order. */
    private static final String UPCOMING = """
        select t.due_at, t.queue_name, t.timer_key, t.partition_name, t.deliver_at, t.transaction_id, t.message_id, t.encrypted, t.producer_sub,
            t.attempts, t.last_error, t.created_at, t.updated_at
        from lockstep.timer t
        where t.tenant::text = ?::text%s
        order by t.due_at, t.queue_name, t.timer_key
        limit ?""";

    private static final String CANCEL = """
        delete from lockstep.timer t
        using unnest(?::text[], ?::text[]) as a (queue_name, timer_key) cross join lateral %s found
        where t.ctid = found.place
        returning t.queue_name, t.timer_key, t.transaction_id""".formatted(TimerFiringRepository.PLACE);

    /** Parameters are a tenant and the most rows to delete. */
    public static final String PURGE_TIMERS = """
        delete from lockstep.timer t
        using (select tenant, queue_name, timer_key from lockstep.timer where tenant = ?
               order by queue_name, timer_key limit ? for update) gone
        where t.tenant = gone.tenant and t.queue_name = gone.queue_name and t.timer_key = gone.timer_key""";

    @Inject
    private TimerFiring firing;
    @Inject
    private PayloadCipher cipher;
    @Inject
    private OlderNodes olderNodes;

    /** @param dueNanos when the timer is due, on this server's {@link System#nanoTime()} */
    private record Scheduled(TimerKey key, Instant deliverAt, UUID messageId, boolean replaced, long dueNanos) {
    }

    private record Cancelled(TimerKey key, String transactionId) {
    }

    /** A payload as it is stored, and the id of its message, to which encryption binds it. */
    private record Payload(UUID messageId, byte[] bytes, boolean isEncrypted) {
    }

    /**
     * A page of the tenant's timers, the next one first.
     *
     * @param next what the next page sends as {@code after}; null if none follow
     */
    public record Upcoming(List<TimerRow> rows, String next) {
    }

    /**
     * Adds the statements that lock the existing timers of a call.
     *
     * @return the queues of scheduled timers that encrypt what they store, once the pipeline has run
     */
    public Supplier<Set<String>> lock(Pipeline pipeline, UUID tenant, List<Timer> timers) {
        pipeline.query(LOCK, row -> null, SqlArray.texts(timers, Timer::queue), SqlArray.texts(timers, Timer::timerKey), tenant);
        // a server without a key encrypts nothing, so then only a payload that its sender has encrypted matters
        List<String> queues = schedules(timers).stream().filter(schedule -> cipher.isActive() || schedule.isEncrypted()).map(Schedule::queue)
            .distinct().toList();
        if (queues.isEmpty()) {
            return Set::of;
        }
        Rows<String> encrypting = pipeline.query(ENCRYPTING_QUEUES, row -> row.getString("name"), tenant, SqlArray.texts(queues));
        return () -> Set.copyOf(encrypting.list());
    }

    /**
     * Adds the statements that schedule and cancel timers. After the commit the clock of this server knows when the first one is due.
     *
     * @param results gets what returns rows: the same pipeline, or one that runs behind it
     * @param encryptingQueues as {@link #lock} returned them
     * @return one result for each timer, in order, once both have run
     */
    public Supplier<List<TimerSet>> write(Pipeline pipeline, Pipeline results, Caller caller, List<Timer> timers,
                                          Set<String> encryptingQueues) {
        // timers that are due at once fire in this order, and then their ids, which are created in it too, need no later created_at
        List<Schedule> schedules = schedules(timers).stream().sorted(Comparator.comparing(Timer::queue).thenComparing(Timer::timerKey)).toList();
        List<Timer> cancels = timers.stream().filter(timer -> timer.type() == Timer.Type.CANCEL).toList();
        Rows<Scheduled> scheduled = schedules.isEmpty() ? Rows.none() : schedule(pipeline, results, caller, schedules, encryptingQueues);
        Rows<Cancelled> cancelled = cancels.isEmpty() ? Rows.none() : results.query(CANCEL,
            row -> new Cancelled(key(row), row.getString("transaction_id")),
            SqlArray.texts(cancels, Timer::queue), SqlArray.texts(cancels, Timer::timerKey), caller.tenant());
        if (!schedules.isEmpty()) {
            firing.notifyAfterCommit(() -> firstDue(scheduled.list()));
        }
        return () -> results(timers, scheduled.list(), cancelled.list());
    }

    private static List<Schedule> schedules(List<Timer> timers) {
        return timers.stream().filter(Schedule.class::isInstance).map(Schedule.class::cast).toList();
    }

    private Rows<Scheduled> schedule(Pipeline pipeline, Pipeline results, Caller caller, List<Schedule> schedules,
                                     Set<String> encryptingQueues) {
        if (schedules.stream().anyMatch(schedule -> !schedule.headers().isEmpty())) {
            olderNodes.requireNone(OlderFormat.TWO, "headers");
        }
        List<Payload> payloads = schedules.stream().map(schedule -> stored(caller.tenant(), schedule, encryptingQueues)).toList();
        pipeline.update(SCHEDULE, caller.tenant(), caller.producerSub(),
            SqlArray.texts(schedules, Schedule::queue), SqlArray.texts(schedules, Schedule::timerKey),
            SqlArray.texts(schedules, Schedule::partition), SqlArray.bigints(schedules, schedule -> micros(schedule.delay())),
            SqlArray.texts(schedules, Schedule::transactionId),
            SqlArray.uuids(payloads, Payload::messageId),
            SqlArray.bytes(payloads, Payload::bytes), SqlArray.booleans(payloads, Payload::isEncrypted),
            SqlArray.texts(schedules, schedule -> MessageHeaders.text(schedule.headers())));
        return results.query(SCHEDULED, TimerRepository::scheduled, SqlArray.texts(schedules, Schedule::queue),
            SqlArray.texts(schedules, Schedule::timerKey), caller.tenant());
    }

    private Payload stored(UUID tenant, Schedule schedule, Set<String> encryptingQueues) {
        UUID messageId = MessageIds.ahead(micros(schedule.delay()));
        Optional<String> encrypted = !encryptingQueues.contains(schedule.queue()) ? Optional.empty()
            : cipher.encrypt(schedule.payload(), new PayloadCipher.Place(tenant, schedule.queue(), schedule.partition(), messageId));
        return encrypted.map(envelope -> new Payload(messageId, envelope.getBytes(StandardCharsets.UTF_8), true))
            .orElseGet(() -> new Payload(messageId, schedule.payload(), false));
    }

    /** Rounded, and cut to what a timestamp can hold. */
    static long micros(Duration delay) {
        if (delay.compareTo(TimerParser.MAX_DELAY) > 0) {
            return micros(TimerParser.MAX_DELAY);
        }
        if (delay.compareTo(TimerParser.MIN_DELAY) < 0) {
            return micros(TimerParser.MIN_DELAY);
        }
        return TimeUnit.SECONDS.toMicros(delay.getSeconds()) + (delay.getNano() + 500) / 1000;
    }

    private static Scheduled scheduled(ResultSet row) throws SQLException {
        return new Scheduled(key(row), Columns.instant(row, "deliver_at"), Columns.uuid(row, "message_id"), row.getBoolean("replaced"),
            TimerFiring.nanosAfter(row.getLong("micros_left")));
    }

    private static TimerKey key(ResultSet row) throws SQLException {
        return new TimerKey(row.getString("queue_name"), row.getString("timer_key"));
    }

    private static OptionalLong firstDue(List<Scheduled> scheduled) {
        // values of nanoTime may overflow, so only their difference can be compared
        return scheduled.stream().mapToLong(Scheduled::dueNanos).reduce((a, b) -> a - b < 0 ? a : b);
    }

    private static List<TimerSet> results(List<Timer> timers, List<Scheduled> scheduled, List<Cancelled> cancelled) {
        Map<TimerKey, Scheduled> schedules = new HashMap<>();
        scheduled.forEach(row -> schedules.put(row.key(), row));
        Map<TimerKey, Cancelled> cancels = new HashMap<>();
        cancelled.forEach(row -> cancels.put(row.key(), row));
        List<TimerSet> results = new ArrayList<>(timers.size());
        for (Timer timer : timers) {
            TimerKey key = new TimerKey(timer.queue(), timer.timerKey());
            results.add(switch (timer.type()) {
                case SCHEDULE -> result(timer, schedules.get(key));
                case CANCEL -> result(timer, cancels.get(key));
            });
        }
        return results;
    }

    private static TimerSet result(Timer timer, Scheduled row) {
        return new TimerSet(timer.queue(), timer.timerKey(), row.replaced() ? TimerStatus.RESCHEDULED : TimerStatus.SCHEDULED,
            timer.transactionId(), row.messageId(), row.deliverAt());
    }

    /** A cancellation returns its own transactionId if it has one, otherwise that of the timer. */
    private static TimerSet result(Timer timer, Cancelled row) {
        String transactionId = timer.transactionId() == null && row != null ? row.transactionId() : timer.transactionId();
        return new TimerSet(timer.queue(), timer.timerKey(), row == null ? TimerStatus.ABSENT : TimerStatus.CANCELLED, transactionId, null, null);
    }

    /** Changes when a timer fires. */
    TimerSet move(UUID tenant, TimerKey key, Duration delay) {
        record Moved(Scheduled timer, String transactionId) {
        }
        Pipeline pipeline = new Pipeline();
        Rows<Moved> rows = pipeline.query(MOVE, row -> new Moved(scheduled(row), row.getString("transaction_id")), micros(delay), tenant,
            key.queue(), key.timerKey());
        run(pipeline);
        firing.notifyAfterCommit(() -> firstDue(rows.list().stream().map(Moved::timer).toList()));
        return rows.first().map(moved -> new TimerSet(key.queue(), key.timerKey(), TimerStatus.RESCHEDULED, moved.transactionId(),
                moved.timer().messageId(), moved.timer().deliverAt()))
            .orElseGet(() -> new TimerSet(key.queue(), key.timerKey(), TimerStatus.ABSENT, null, null, null));
    }

    /** The filter's timers in the order in which they fire, without their payloads. */
    Upcoming upcoming(UUID tenant, TimerFilter filter, int limit) {
        record Row(Place place, TimerRow timer) {
        }
        StringBuilder conditions = new StringBuilder();
        List<Object> values = new ArrayList<>(List.of(tenant));
        if (filter.queue() != null) {
            conditions.append(" and t.queue_name = ?");
            values.add(filter.queue());
        }
        if (filter.from() != null) {
            conditions.append(" and t.due_at >= ?");
            values.add(filter.from());
        }
        if (filter.to() != null) {
            conditions.append(" and t.due_at < ?");
            values.add(filter.to());
        }
        if (filter.after() != null) {
            conditions.append(" and t.due_at >= ? and (t.due_at, t.queue_name, t.timer_key) > (?, ?, ?)");
            values.addAll(List.of(filter.after().dueAt(), filter.after().dueAt(), filter.after().key().queue(), filter.after().key().timerKey()));
        }
        values.add(limit + 1);
        Pipeline pipeline = Pipeline.ofSearches();
        List<Row> rows = new ArrayList<>();
        pipeline.query(UPCOMING.formatted(conditions), row -> rows.add(new Row(new Place(Columns.instant(row, "due_at"), key(row)),
            new TimerRow(row.getString("queue_name"), row.getString("timer_key"), row.getString("partition_name"),
                Columns.instant(row, "deliver_at"), row.getString("transaction_id"), Columns.uuid(row, "message_id"), row.getBoolean("encrypted"),
                row.getString("producer_sub"), row.getInt("attempts"), row.getString("last_error"), Columns.instant(row, "created_at"),
                Columns.instant(row, "updated_at")))), values.toArray());
        run(pipeline);
        List<TimerRow> timers = rows.stream().limit(limit).map(Row::timer).toList();
        return new Upcoming(timers, rows.size() > limit ? rows.get(limit - 1).place().text() : null);
    }

    /** The timer, unless it has fired or was cancelled. */
    Optional<ScheduledMessage> find(UUID tenant, TimerKey key) {
        takeMemoryFor("select octet_length(payload) from lockstep.timer where tenant = ? and queue_name = ? and timer_key = ?",
            tenant, key.queue(), key.timerKey());
        return Optional.ofNullable(entities.find(ScheduledMessage.class, new ScheduledMessage.Key(tenant, key.queue(), key.timerKey())));
    }

    /**
     * The timers of a queue in byte order of their keys, without their payloads.
     *
     * @param after the list starts behind this key; empty for the first one
     */
    List<TimerRow> list(UUID tenant, String queue, String after, int limit) {
        return entities.createQuery("""
                select new dev.lockstep.timer.TimerRow(t.queue, t.timerKey, t.partition, t.deliverAt, t.transactionId, t.messageId,
                    t.encrypted, t.producerSub, t.attempts, t.lastError, t.createdAt, t.updatedAt)
                from ScheduledMessage t
                where t.tenant = :tenant and t.queue = :queue and t.timerKey > :after
                order by t.timerKey""", TimerRow.class)
            .setParameter("tenant", tenant).setParameter("queue", queue).setParameter("after", after)
            .setMaxResults(limit).getResultList();
    }
}
