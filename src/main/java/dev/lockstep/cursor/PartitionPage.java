package dev.lockstep.cursor;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** As many partitions as one statement takes, in the order of their ids. A million of them need 16 MB. */
@NullMarked
public final class PartitionPage {
    private final long[] ids;
    private final long[] ends;

    PartitionPage(List<Long> ids, List<Long> ends) {
        this.ids = ids.stream().mapToLong(Long::longValue).toArray();
        this.ends = ends.stream().mapToLong(Long::longValue).toArray();
    }

    public List<Long> ids() {
        return Arrays.stream(ids).boxed().toList();
    }

    /** The next offset of each partition when it was listed. */
    List<Long> ends() {
        return Arrays.stream(ends).boxed().toList();
    }
}
