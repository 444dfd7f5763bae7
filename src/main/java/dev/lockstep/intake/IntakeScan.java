package dev.lockstep.intake;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What one snapshot of the database shows of the intake.
 *
 * @param history changes with a restart, a failover or a restore, after which earlier snapshots and ids say nothing
 * @param queues in the order of their turns
 */
@NullMarked
record IntakeScan(String snapshot, String history, List<Waiting> queues) {
    /**
     * The first rows of a queue, without those of destinations that are set aside.
     *
     * @param firstNew the lowest id that the earlier scan could not see; {@link Long#MAX_VALUE} without one
     * @param share how many rows it may have in a round. If it has more, one more is listed
     * @param sizes the bytes of each
     */
    record Waiting(long id, long firstNew, int share, List<Long> ids, List<Long> sizes) {
    }
}
