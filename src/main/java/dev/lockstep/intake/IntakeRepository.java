package dev.lockstep.intake;

import dev.lockstep.intake.IntakeRow.Acked;
import dev.lockstep.intake.IntakeRow.Pushed;
import dev.lockstep.intake.Round.Place;
import dev.lockstep.message.AttributesRepository;
import dev.lockstep.message.AttributesRepository.Written;
import dev.lockstep.message.NewMessage;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.ReservedPayload;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.json.ReadMemory;
import dev.lockstep.queue.QueueVersionRepository.Version;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Reads and deletes the rows of the intake, and inserts those of detours. The functions of the database insert the others. */
@NullMarked
@ApplicationScoped
public class IntakeRepository extends PipelineRepository {
    /** Of the row {@code i}. The function of 1.0.0 took a traceparent of any length, and one that is too long is malformed anyway. */
    private static final String OPTIONS =
        "(case when octet_length(i.options ->> 'traceparent') > 512 then i.options - 'traceparent' else i.options end)::text";

    /** All that a node reads of the row {@code i}, but for short names. */
    static final String BYTES = """
        coalesce(octet_length(i.payload), 0)::bigint + coalesce(octet_length(i.transaction_id), 0) + coalesce(octet_length(i.headers), 0)
            + coalesce(octet_length(%s), 0)""".formatted(OPTIONS);

    private static final String READ = """
        select i.id, i.queue_id, q.name as queue, i.partition_name, i.transaction_id, i.payload, %s as options, i.producer, i.pushed_at,
            i.acked_partition, i.acked_group, coalesce(i.acks, 1) as acks, i.is_detour, i.trace_id, i.producer as producer_sub,
            i.trace_context, i.headers, i.priority, i.expires_at, statement_timestamp() as now
        from unnest(?, ?) as a (queue_id, id)
        cross join lateral (select * from lockstep.intake where queue_id = a.queue_id and id = a.id offset 0) i
        left join lateral (select name from lockstep.queue where id = i.queue_id offset 0) q on true
        order by i.id""".formatted(OPTIONS);
    private static final String READ_BYTES =
        PayloadRows.MESSAGE + " + coalesce(octet_length(transaction_id), 0) + coalesce(octet_length(options), 0)";

    /** After a failover the sequence may give an id again, so a row that was read in another transaction is known by its instant too. */
    private static final String KNOWN = """
        unnest(?, ?, ?) with ordinality as a (queue_id, id, pushed_at, number)
        cross join lateral (select k.ctid as place from lockstep.intake k
                            where k.queue_id = a.queue_id and k.id = a.id and k.pushed_at = a.pushed_at offset 0) found""";

    /** The ids, which are the order, are assigned in the order of the arrays. */
    private static final String ADD_DETOURS = """
        insert into lockstep.intake (queue_id, partition_name, is_detour, transaction_id, payload, trace_id, producer, trace_context,
            headers, priority, expires_at)
        select q.id, 'Default', true, a.transaction_id, a.payload, a.trace_id, a.producer_sub, a.trace_context, a.headers, a.priority,
            statement_timestamp() + a.ttl::float8 * interval '1 millisecond'
        from (select ?::bigint as id where lockstep.queue_has_version(?, ?::tid, ?::xid)) q
        cross join unnest(?, ?, ?, ?, ?, ?, ?, ?) with ordinality
            as a (transaction_id, payload, trace_id, producer_sub, trace_context, headers, priority, ttl, place)
        order by a.place
        returning concat_ws(' ', id, (extract(epoch from pushed_at) * 1000000)::bigint)""";
    private static final String TAKE_TURN = "select pg_try_advisory_xact_lock(hashtextextended('lockstep.intake', 0))";
    private static final String COUNT = "select count(*) from " + KNOWN;
    private static final String DELETE = "delete from lockstep.intake i using " + KNOWN + " where i.ctid = found.place returning a.number";
    private static final String DELETE_OF_QUEUE = "delete from lockstep.intake where queue_id = ? and payload is not null";
    private static final String WAS_USED = "select is_called from lockstep.intake_id_seq";
    private static final String LAST_QUEUE = "select last_value - (not is_called)::int from lockstep.queue_id_seq";

    /** Those of the rows that are still there, by their ids. */
    List<IntakeRow> read(List<Place> rows, ReadMemory memory) {
        return rows.isEmpty() ? List.of()
            : PayloadRows.read(this, new Pipeline(), memory, READ, READ_BYTES, IntakeRepository::row,
                SqlArray.bigints(rows, Place::queueId), SqlArray.bigints(rows, Place::id));
    }

    private static IntakeRow row(ResultSet row, ReservedPayload reserved) throws SQLException {
        String payload = reserved.textOrNull();
        Instant at = Columns.instant(row, "pushed_at");
        return new IntakeRow(row.getLong("id"), row.getLong("queue_id"), at, row.getString("queue"),
            payload == null ? null : new Pushed(row.getString("partition_name"), row.getString("transaction_id"), payload,
                row.getString("options"), row.getString("producer"), Columns.instant(row, "now"),
                row.getBoolean("is_detour") ? AttributesRepository.waiting(row, at) : null),
            row.getString("acked_group") == null ? null
                : new Acked(row.getLong("acked_partition"), row.getString("acked_group"), row.getInt("acks")));
    }

    /**
     * Whether this transaction may move the rows: no other one is moving any, and all of them are still there.
     *
     * @param patience how long it waits for each lock from here on
     */
    boolean takeTurn(List<IntakeRow> rows, Duration patience) {
        Pipeline pipeline = new Pipeline();
        pipeline.waitAtMost(patience);
        pipeline.endIfFrozen();
        Rows<Boolean> turn = pipeline.query(TAKE_TURN, row -> row.getBoolean(1));
        Rows<Integer> there = pipeline.query(COUNT, row -> row.getInt(1), known(rows));
        run(pipeline);
        return turn.list().getFirst() && there.list().getFirst() == rows.size();
    }

    /** Adds the statement that stores messages for the partition Default of a queue. None is stored if the queue has another version. */
    static Supplier<List<IntakeRow>> addDetours(Pipeline pipeline, Version queue, List<NewMessage> messages) {
        Rows<Map.Entry<Long, Instant>> ids = pipeline.write(ADD_DETOURS, IntakeRepository::idAndInstant,
            Written.PUSHED.parameters(messages, queue.queueId(), queue.queueId(), queue.place(), queue.writer(),
                SqlArray.texts(messages, NewMessage::transactionId), SqlArray.texts(messages, NewMessage::payload)));
        return () -> {
            Iterator<NewMessage> stored = messages.iterator();
            return ids.list().stream().sorted(Map.Entry.comparingByKey())
                .map(one -> detoured(one.getKey(), one.getValue(), queue, stored.next())).toList();
        };
    }

    private static Map.Entry<Long, Instant> idAndInstant(String row) {
        String[] fields = row.split(" ", -1);
        return Map.entry(Long.valueOf(fields[0]), Instant.EPOCH.plus(Long.parseLong(fields[1]), ChronoUnit.MICROS));
    }

    /** Only a dedup window needs the instant of the push, and a message is cheaper without it. */
    private static IntakeRow detoured(long id, Instant at, Version queue, NewMessage message) {
        return new IntakeRow(id, queue.queueId(), at, message.queue(),
            new Pushed(message.partition(), message.transactionId(), message.payload(), null, null, at,
                message.transactionId() == null ? message.attributes() : message.attributes().afterWait(at, at)), null);
    }

    private static Object[] known(List<IntakeRow> rows) {
        return new Object[] {SqlArray.bigints(rows, IntakeRow::queueId), SqlArray.bigints(rows, IntakeRow::id),
            SqlArray.instants(rows, IntakeRow::at)};
    }

    /** Adds the statement that deletes rows, and returns those that were still there, in their order. */
    static Supplier<List<IntakeRow>> delete(Pipeline pipeline, List<IntakeRow> rows) {
        Rows<Integer> numbers = pipeline.query(DELETE, row -> row.getInt("number"), known(rows));
        return () -> numbers.list().stream().sorted().map(number -> rows.get(number - 1)).toList();
    }

    /** Adds the statement that deletes and counts the pushes to a queue whose partitions are locked. */
    public static Rows<Void> deleteOfQueue(Pipeline pipeline, long queueId) {
        return pipeline.update(DELETE_OF_QUEUE, queueId);
    }

    /** The highest id that a queue has ever had. A restore sets it after it has loaded the rows. */
    long lastQueueId() {
        return select(LAST_QUEUE, row -> row.getLong(1)).list().getFirst();
    }

    /** Whether one of the functions was ever called. */
    boolean wasUsed() {
        return select(WAS_USED, row -> row.getBoolean(1)).list().getFirst();
    }
}
