package dev.lockstep.intake;

import dev.lockstep.intake.IntakeRow.Acked;
import dev.lockstep.intake.IntakeRow.Lane;
import dev.lockstep.intake.IntakeRow.Pushed;
import dev.lockstep.intake.Progress.News;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads and deletes the rows of the intake. Only the functions of the database insert them. */
@NullMarked
@ApplicationScoped
public class IntakeRepository extends PipelineRepository {
    /** Rows of one transaction. */
    private static final int MAX_ROWS = 1000;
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
            r.options::text as options, r.producer, r.pushed_at, r.acked_partition, r.acked_group,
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

    private static final String TAKE_TURN = "select pg_try_advisory_xact_lock(hashtextextended('lockstep.intake', 0))";
    private static final String COUNT = "select count(*) from lockstep.intake where id = any (?)";
    private static final String DELETE = "delete from lockstep.intake where id = any (?)";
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
                row.getString("options"), row.getString("producer"), Columns.instant(row, "pushed_at"), row.getLong("age")),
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

    /** Adds the statement that deletes rows, and counts them. */
    static Rows<Void> delete(Pipeline pipeline, List<IntakeRow> rows) {
        return pipeline.update(DELETE, SqlArray.bigints(rows, IntakeRow::id));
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
