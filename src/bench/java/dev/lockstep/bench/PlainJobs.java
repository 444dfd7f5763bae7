package dev.lockstep.bench;

import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/** A new, empty queue of jobs without a transaction, for one turn. A job is a number. One that throws is due again after a second. */
@NullMarked
interface PlainJobs {
    /** Sets a system up. */
    interface Side {
        PlainJobs open(Bench bench) throws Exception;
    }

    /** Adds the jobs 0 to {@code jobs - 1}. */
    void add(int jobs) throws Exception;

    /** Runs {@link Jobs#AT_ONCE} jobs at once until the result is closed. */
    AutoCloseable start(IntConsumer job) throws Exception;

    /** How many jobs are not completed. */
    long left();
}
