package dev.lockstep.intake;

import dev.lockstep.intake.IntakeRow.Acked;
import dev.lockstep.intake.IntakeRow.Lane;
import dev.lockstep.intake.IntakeRow.Pushed;
import dev.lockstep.intake.Progress.News;
import dev.lockstep.message.AttributesRepository;
import dev.lockstep.message.AttributesRepository.Written;
import dev.lockstep.message.NewMessage;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.queue.QueueVersionRepository.Version;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads and deletes the rows of the intake, and inserts those of detours. The functions of the database insert the others. */
@NullMarked
@ApplicationScoped
public class IntakeRepository extends PipelineRepository {
    /** Rows of one transaction. */
    static final int MAX_ROWS = 1000;
    /** Bytes of one transaction, unless a single row has more. */
    private static final long MAX_BYTES = 8L * 1024 * 1024;

    private static final String SNAPSHOT = """
        select pg_current_snapshot()::text as snapshot, extract(epoch from pg_postmaster_start_time())::text as server,
            coalesce(min(i.id), 1) as first, coalesce(max(i.id), 0) as last
        """;

    private static final String ALL = SNAPSHOT + "from lockstep.intake i";

    /** The rows of the transactions that have ended since an earlier snapshot. Those of running ones are not even read. */
    private static final String SINCE = SNAPSHOT + """
        from (select ?::text::pg_snapshot as earlier offset 0) s
        cross join lateral (
            select id from lockstep.intake
            where writer >= pg_snapshot_xmax(s.earlier) and writer < pg_snapshot_xmax(pg_current_snapshot())
            union all
            select w.id
            from (select x from pg_snapshot_xip(s.earlier) x where pg_visible_in_snapshot(x, pg_current_snapshot()) offset 0) e
            cross join lateral (select id from lockstep.intake where writer = e.x offset 0) w) i""";

    /**
     * The next rows that a snapshot shows. A writer that is newer than this statement's own snapshot ran in another cluster, from whose
     * dump the row comes.
     */
    private static final String NEXT = """
        select r.id, r.queue_id, q.name as queue, q.dedup_window_seconds > 0 as deduplicates, r.partition_name, r.transaction_id, r.payload,
            r.options::text as options, r.producer, r.pushed_at, r.acked_partition, r.acked_group, r.is_detour, r.trace_id,
            r.producer as producer_sub, r.trace_context, r.headers, r.priority, r.expires_at, statement_timestamp() as now,
            greatest(0, floor(extract(epoch from statement_timestamp() - r.pushed_at) * 1000))::bigint as age
        from (select i.*, row_number() over (order by i.id) as place,
                  sum(coalesce(octet_length(i.payload), 0) + coalesce(octet_length(i.transaction_id), 0)) over (order by i.id) as bytes
              from (select ?::text::pg_snapshot as taken offset 0) s
              cross join lateral (
                  select * from lockstep.intake i
                  where i.id between ? and ?
                    and (pg_visible_in_snapshot(i.writer, s.taken) or not pg_visible_in_snapshot(i.writer, pg_current_snapshot()))
                    and not exists (select from unnest(?, ?) as x (queue_id, name)
                                    where x.queue_id = i.queue_id and x.name = coalesce(i.partition_name, '') offset 0)
                  order by i.id limit %d) i) r
        left join lateral (select name, dedup_window_seconds from lockstep.queue where id = r.queue_id offset 0) q on true
        where r.place = 1 or r.bytes <= %d
        order by r.id""".formatted(MAX_ROWS, MAX_BYTES);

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
        returning id""";
    private static final String TAKE_TURN = "select pg_try_advisory_xact_lock(hashtextextended('lockstep.intake', 0))";
    private static final String COUNT = "select count(*) from lockstep.intake where id = any (?)";
    private static final String DELETE = "delete from lockstep.intake where id = any (?) returning id";
    private static final String DELETE_OF_QUEUE = "delete from lockstep.intake where queue_id = ? and payload is not null";
    private static final String WAS_USED = "select is_called from lockstep.intake_id_seq";

    /** What has been committed since an earlier look; without one, all that is there. */
    News news(@Nullable News earlier) {
        News news = (earlier == null ? select(ALL, IntakeRepository::newsOf) : select(SINCE, IntakeRepository::newsOf, earlier.snapshot()))
            .list().get(0);
        return earlier == null || news.server().equals(earlier.server()) ? news : news(null);
    }

    private static News newsOf(ResultSet row) throws SQLException {
        return new News(row.getString("snapshot"), row.getString("server"), row.getLong("first"), row.getLong("last"));
    }

    /** The first rows between two ids that the snapshot shows, without some lanes. */
    List<IntakeRow> next(String snapshot, long first, long last, List<Lane> without) {
        return select(NEXT, IntakeRepository::row, snapshot, first, last, SqlArray.bigints(without, Lane::queueId),
            SqlArray.texts(without, Lane::partition)).list();
    }

    private static IntakeRow row(ResultSet row) throws SQLException {
        String payload = row.getString("payload");
        return new IntakeRow(row.getLong("id"), row.getLong("queue_id"), row.getString("queue"), row.getBoolean("deduplicates"),
            payload == null ? null : new Pushed(row.getString("partition_name"), row.getString("transaction_id"), payload,
                row.getString("options"), row.getString("producer"), Columns.instant(row, "pushed_at"), row.getLong("age"),
                row.getBoolean("is_detour") ? AttributesRepository.due(row) : null),
            payload != null ? null : new Acked(row.getLong("acked_partition"), row.getString("acked_group")));
    }

    /**
     * Whether this transaction may move the rows: no other one is moving any, and all of them are still there.
     *
     * @param patience how long it waits for each lock from here on
     */
    boolean takeTurn(List<IntakeRow> rows, Duration patience) {
        Pipeline pipeline = new Pipeline();
        pipeline.waitAtMost(patience);
        Rows<Boolean> turn = pipeline.query(TAKE_TURN, row -> row.getBoolean(1));
        Rows<Integer> there = pipeline.query(COUNT, row -> row.getInt(1), SqlArray.bigints(rows, IntakeRow::id));
        run(pipeline);
        return turn.list().get(0) && there.list().get(0) == rows.size();
    }

    /** Adds the statement that stores messages for the partition Default of a queue. None is stored if the queue has another version. */
    static Supplier<List<IntakeRow>> addDetours(Pipeline pipeline, Version queue, List<NewMessage> messages) {
        Rows<Long> ids = pipeline.call(ADD_DETOURS, row -> row.getLong("id"), Written.PUSHED.parameters(messages, queue.queueId(),
            queue.queueId(), queue.place(), queue.writer(), SqlArray.texts(messages, NewMessage::transactionId),
            SqlArray.texts(messages, NewMessage::payload)));
        return () -> {
            Iterator<NewMessage> stored = messages.iterator();
            return ids.list().stream().sorted().map(id -> detoured(id, queue, stored.next())).toList();
        };
    }

    /** Without a look at the dedup window: repeats of a transactionId are appended one after the other, which is right for each. */
    private static IntakeRow detoured(long id, Version queue, NewMessage message) {
        return new IntakeRow(id, queue.queueId(), message.queue(), false,
            new Pushed(message.partition(), message.transactionId(), message.payload(), null, null, Instant.EPOCH, 0, message.attributes()),
            null);
    }

    /** Adds the statement that deletes rows, and returns the ids of those that were still there. */
    static Rows<Long> delete(Pipeline pipeline, List<IntakeRow> rows) {
        return pipeline.query(DELETE, row -> row.getLong("id"), SqlArray.bigints(rows, IntakeRow::id));
    }

    /** Adds the statement that deletes and counts the pushes to a queue whose partitions are locked. */
    public static Rows<Void> deleteOfQueue(Pipeline pipeline, long queueId) {
        return pipeline.update(DELETE_OF_QUEUE, queueId);
    }

    /** Whether one of the functions was ever called. */
    boolean wasUsed() {
        return select(WAS_USED, row -> row.getBoolean(1)).list().get(0);
    }
}
