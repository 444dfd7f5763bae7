package dev.lockstep.append;

import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.error.StoppedBean;
import dev.lockstep.platform.job.PeriodicJob.Run;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Appends messages that wait outside their partitions: delayed ones, buffered ones, those of timers and those pushed in SQL. If a
 * transaction fails, its batch is split until the cause stands alone. That is set aside, so it does not stop the others.
 */
@NullMarked
public final class DueMessages {
    /**
     * Where messages wait.
     *
     * @param <T> names one of them, or those of a partition
     */
    public interface Source<T> {
        /** What is due and not set aside, in batches for one transaction each. */
        List<List<T>> due();

        /** Whether to go on with the next batch. */
        default boolean isOn() {
            return true;
        }

        /** Appends a batch and takes it from here, in one transaction. False if another node has all of it. */
        boolean append(List<T> batch);

        /** The parts of a failed batch that are tried alone. Fewer than two if it cannot be split. */
        default List<List<T>> split(List<T> batch, Scope scope) {
            return batch.stream().map(List::of).toList();
        }

        void setAside(List<T> batch, RuntimeException failure, Run run);
    }

    /** Which messages a failure concerns. */
    public enum Scope {
        /** All: the database is unavailable or full, or the node is stopping. */
        DATABASE,
        /** Those of the transaction, for a moment: something that they need is locked. */
        MOMENT,
        /** Those of the transaction, or one of them. */
        MESSAGE;

        public static Scope of(Throwable failure) {
            if (StoppedBean.caused(failure)) {
                return DATABASE;
            }
            return switch (DatabaseFailure.of(failure)) {
                case DISCONNECTED, POOL_EXHAUSTED, DISK_FULL, OUTCOME_UNKNOWN -> DATABASE;
                case CONTENTION, LOCKED, DEADLINE, MEMORY_EXHAUSTED -> MOMENT;
                case NONE -> failure instanceof Refusal refusal && refusal.code() == ErrorCode.RETRY ? MOMENT : MESSAGE;
            };
        }
    }

    private DueMessages() {
    }

    /** Appends until nothing is due. Returns false if it stops earlier because others have locked what is. */
    public static <T> boolean appendAll(Source<T> source, Run run) {
        AtomicBoolean isOver = new AtomicBoolean();
        return appendPages(source, page -> appendInOrder(source, page, run, isOver), isOver);
    }

    /** The same for a source that several threads may use. A campaign in one queue does not delay the others. */
    public static <T> boolean appendAll(Source<T> source, Run run, SideBySide<T> lanes, Campaigns<T> campaigns) {
        AtomicBoolean isOver = new AtomicBoolean();
        Predicate<List<List<T>>> work = slice -> lanes.run(slice, batches -> appendInOrder(source, batches, run, isOver));
        try {
            return appendPages(source, page -> campaigns.process(page, lanes.maxBatchesPerSlice(), work, isOver::get), isOver);
        } finally {
            campaigns.end();
        }
    }

    /** Only a whole page without progress counts as locked. One slice may make none because another tier has appended it. */
    private static <T> boolean appendPages(Source<T> source, Predicate<List<List<T>>> append, AtomicBoolean isOver) {
        for (List<List<T>> due = source.due(); !due.isEmpty(); due = source.due()) {
            boolean progressed = append.test(due);
            if (isOver.get() || !progressed) {
                return isOver.get();
            }
        }
        return true;
    }

    private static <T> boolean appendInOrder(Source<T> source, List<List<T>> batches, Run run, AtomicBoolean isOver) {
        boolean progressed = false;
        for (List<T> batch : batches) {
            if (isOver.get() || !run.continues() || !source.isOn()) {
                isOver.set(true);
                break;
            }
            progressed |= append(source, batch, run, isOver);
        }
        return progressed;
    }

    private static <T> boolean append(Source<T> source, List<T> batch, Run run, AtomicBoolean isOver) {
        try {
            return source.append(batch);
        } catch (RuntimeException e) {
            if (Scope.of(e) == Scope.DATABASE) {
                throw e;
            }
            List<List<T>> parts = source.split(batch, Scope.of(e));
            if (parts.size() > 1) {
                for (int i = 0; i < parts.size() && !isOver.get(); i++) {
                    append(source, parts.get(i), run, isOver);
                }
            } else {
                source.setAside(batch, e, run);
                // each remaining part could wait for a lock too, so check whether the run must end
                isOver.compareAndSet(false, !run.continues());
            }
            return true;
        }
    }
}
