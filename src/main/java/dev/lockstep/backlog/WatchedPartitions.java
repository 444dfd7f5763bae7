package dev.lockstep.backlog;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * The ids of a queue's unfinished partitions. Events add to them at any time, and one look at the database at a time replaces them.
 * A partition that is reported during a look stays, because the look may have missed its commit.
 */
@NullMarked
final class WatchedPartitions {
    private final int max;
    private Set<Long> ids = new HashSet<>();
    private Set<Long> sinceLook = new HashSet<>();
    private boolean isComplete;

    WatchedPartitions(int max) {
        this.max = max;
    }

    /** Returns the ids, unless there are too many or no look has succeeded yet. */
    synchronized Optional<List<Long>> ids() {
        return isComplete ? Optional.of(List.copyOf(ids)) : Optional.empty();
    }

    synchronized void report(List<Long> partitionIds) {
        for (int i = 0; i < partitionIds.size() && sinceLook.size() <= max; i++) {
            sinceLook.add(partitionIds.get(i));
            ids.add(partitionIds.get(i));
        }
        isComplete &= ids.size() <= max;
    }

    /** Replaces the ids with what a look at all partitions finds. */
    void renew(Supplier<List<Long>> look) {
        beginLook();
        endLook(look.get());
    }

    /** Keeps the ids that a look at them finds. */
    void prune(UnaryOperator<List<Long>> look) {
        beginLook().map(look).ifPresent(this::endLook);
    }

    private synchronized Optional<List<Long>> beginLook() {
        sinceLook = new HashSet<>();
        if (!isComplete) {
            ids = new HashSet<>();
        }
        return ids();
    }

    private synchronized void endLook(List<Long> found) {
        ids = new HashSet<>(found);
        ids.addAll(sinceLook);
        isComplete = ids.size() <= max;
    }
}
