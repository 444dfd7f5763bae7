package dev.lockstep.bench;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/** A work queue in which one job in 200 takes 200 ms. It counts at its start, so that a turn does not end with idle slots. */
@NullMarked
final class SomeLongJobs extends ClientPlainJobs {
    static final Side SIDE = SomeLongJobs::new;

    private SomeLongJobs(Bench bench) {
        super(bench, false, false);
    }

    @Override
    public AutoCloseable start(IntConsumer job) {
        return super.start(number -> {
            job.accept(number);
            long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(number % 200 == 100 ? 200 : 0);
            while (end - System.nanoTime() > 0) {
                LockSupport.parkNanos(end - System.nanoTime());
            }
        });
    }
}
