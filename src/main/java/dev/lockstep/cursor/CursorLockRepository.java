package dev.lockstep.cursor;

import dev.lockstep.cursor.CursorState.Lease;
import dev.lockstep.cursor.CursorState.Released;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Locks cursors, always in the order of {@link CursorKey}. Each method adds one statement to a pipeline. */
@NullMarked
public final class CursorLockRepository {
    /** A second pass locks cursors out of order, so it gives up before PostgreSQL would look for a deadlock. */
    public static final Duration OUT_OF_ORDER_WAIT = Duration.ofMillis(700);

    private static final String COLUMNS = """
        c.partition_id, c.consumer_group, c.committed, c.lease_id, c.lease_start, c.lease_end, c.lease_until, c.released_lease_id,
            c.released_from, c.released_to, c.retries_used, c.attempt_offset, c.attempt_count, c.metadata, c.total_consumed,
            c.lease_matches""";

    private static final String LOCK_EACH =
        "\ncross join lateral %s c".formatted(Newest.locked("lockstep.cursor", Cursors.KEY, Cursors.WANTED, "for no key update"));

    private static final String LOCK = "select " + COLUMNS + """

        from (select * from unnest(?, ?) as i (partition_id, consumer_group) order by i.partition_id, i.consumer_group collate "C") a"""
        + LOCK_EACH;

    /** Skips cursors that another transaction has locked, or has changed since the statement began. */
    private static final String LOCK_FREE = "select " + COLUMNS + """

        from unnest(?, ?) as a (partition_id, consumer_group)
        cross join lateral %s newest
        join lockstep.cursor c on c.ctid = newest.place
        order by a.partition_id, a.consumer_group collate "C"
        for no key update of c skip locked""".formatted(Cursors.PLACE);

    /** Locks cursors by partition id, and cursors by queue and partition name, in one order. */
    private static final String LOCK_NAMED = "select " + COLUMNS + """

        from (select * from (
              select * from unnest(?, ?) as i (partition_id, consumer_group)
              union
              select p.id, n.consumer_group
              from unnest(?, ?, ?) as n (queue, partition, consumer_group)
              cross join lateral (select * from lockstep.queue o where o.tenant = ? and o.name = n.queue offset 0) q
              cross join lateral %s p) i
              order by i.partition_id, i.consumer_group collate "C") a""".formatted(
            Newest.of("lockstep.partition", "queue_id, name", "q.id, n.partition")) + LOCK_EACH;

    /** A cursor whose partition is given by name. */
    public record NamedCursor(String queue, String partition, String group) {
    }

    /** A locked cursor. */
    public record CursorRow(CursorKey key, CursorState state) {
    }

    private CursorLockRepository() {
    }

    /** Locks those of the cursors that exist, and waits for them. */
    public static Rows<CursorRow> lock(Pipeline pipeline, Collection<CursorKey> keys) {
        return lock(pipeline, LOCK, keys);
    }

    /** The same without waiting. */
    public static Rows<CursorRow> lockFree(Pipeline pipeline, Collection<CursorKey> keys) {
        return lock(pipeline, LOCK_FREE, keys);
    }

    /** Locks cursors by their keys and by their names in one statement, so that the order holds. */
    public static Rows<CursorRow> lock(Pipeline pipeline, List<CursorKey> keys, UUID tenant, List<NamedCursor> named) {
        List<NamedCursor> names = named.stream().distinct().toList();
        return pipeline.query(LOCK_NAMED, CursorLockRepository::cursor, Cursors.partitions(keys), Cursors.groups(keys),
            SqlArray.texts(names, NamedCursor::queue), SqlArray.texts(names, NamedCursor::partition),
            SqlArray.texts(names, NamedCursor::group), tenant);
    }

    private static Rows<CursorRow> lock(Pipeline pipeline, String statement, Collection<CursorKey> keys) {
        return keys.isEmpty() ? Rows.none()
            : pipeline.query(statement, CursorLockRepository::cursor, Cursors.partitions(keys), Cursors.groups(keys));
    }

    private static CursorRow cursor(ResultSet row) throws SQLException {
        UUID token = Columns.uuid(row, "lease_id");
        Lease lease = token == null ? null
            : new Lease(token, row.getLong("lease_start"), row.getLong("lease_end"), Columns.instant(row, "lease_until"),
                Objects.requireNonNullElse(Columns.longs(row, "lease_matches"), List.of()));
        UUID releasedToken = Columns.uuid(row, "released_lease_id");
        Released released = releasedToken == null ? null
            : new Released(releasedToken, row.getLong("released_from"), row.getLong("released_to"));
        return new CursorRow(new CursorKey(row.getLong("partition_id"), row.getString("consumer_group")),
            new CursorState(row.getLong("committed"), lease, released, row.getLong("retries_used"),
                Columns.longOrNull(row, "attempt_offset"), row.getInt("attempt_count"), row.getString("metadata"),
                row.getLong("total_consumed")));
    }
}
