package dev.lockstep.bench;

import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/** A new, empty queue of jobs without a transaction, for one turn. A job is a number. One that throws is due again after a second. */
@NullMarked
interface PlainJobs {
    /** Sets a system up. */
    interface Side {
        PlainJobs open(Bench bench) throws Exception;

        /** Frees what its turns have shared. */
        default void close() throws Exception {
        }
    }

    /** Adds the jobs 0 to {@code jobs - 1}. */
    void add(int jobs) throws Exception;

    /** Runs jobs until the result is closed: {@link Jobs#AT_ONCE} at once, unless they are ordered. */
    AutoCloseable start(IntConsumer job) throws Exception;

    /** Whether the jobs must run in the order of their numbers. */
    boolean isOrdered();

    /** How many jobs are not completed. */
    long left();
}
