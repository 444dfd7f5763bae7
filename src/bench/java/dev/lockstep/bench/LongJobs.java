package dev.lockstep.bench;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.NullMarked;

/** A work queue whose jobs wait. Each counts at its start, so that a turn does not end with idle slots. */
@NullMarked
final class LongJobs extends ClientPlainJobs {
    static final Side SOME = bench -> new LongJobs(bench, number -> number % 200 == 100 ? 200 : 0);
    static final Side ALL = bench -> new LongJobs(bench, number -> 20);

    private final IntUnaryOperator millisOfJob;

    private LongJobs(Bench bench, IntUnaryOperator millisOfJob) {
        super(bench, false);
        this.millisOfJob = millisOfJob;
    }

    @Override
    public AutoCloseable start(IntConsumer job) {
        return super.start(number -> {
            job.accept(number);
            long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisOfJob.applyAsInt(number));
            while (end - System.nanoTime() > 0) {
                LockSupport.parkNanos(end - System.nanoTime());
            }
        });
    }
}
