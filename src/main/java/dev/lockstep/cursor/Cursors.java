package dev.lockstep.cursor;

import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.SqlArray;
import java.util.Collection;
import org.jspecify.annotations.NullMarked;

/** SQL that finds cursors. */
@NullMarked
public final class Cursors {
    static final String KEY = "partition_id, consumer_group";

    static final String WANTED = "a.partition_id, a.consumer_group";

    /** The cursor of a pair {@code a}, to be joined laterally. */
    public static final String NEWEST = Newest.of("lockstep.cursor", KEY, WANTED);

    /** The same with only its {@code place}. */
    public static final String PLACE = narrow();

    /**
     * The condition that the cursor {@code c} has no lease, retry or open message, and was not used for an hour, so that nobody repeats its
     * last ack. A seek or a purge that leaves it in its place need not write it.
     */
    public static final String IS_AT_REST = """
        (c.lease_id is null and c.scanned is null and c.not_before is null and c.retries_used = 0
            and coalesce(c.attempt_offset, -1) <= c.committed
            and coalesce(greatest(c.lease_acquired_at, c.last_consumed_at), 'epoch') < statement_timestamp() - interval '1 hour')""";

    private Cursors() {
    }

    static SqlArray partitions(Collection<CursorKey> keys) {
        return SqlArray.bigints(keys, CursorKey::partitionId);
    }

    static SqlArray groups(Collection<CursorKey> keys) {
        return SqlArray.texts(keys, CursorKey::group);
    }

    /** The cursor of a pair {@code a} with its place and these columns. */
    public static String narrow(String... columns) {
        return Newest.narrow("lockstep.cursor", KEY, WANTED, columns);
    }
}
