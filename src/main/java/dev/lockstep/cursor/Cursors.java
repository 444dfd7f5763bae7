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
