package dev.lockstep.bench;

import dev.lockstep.spring.Application;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.worker.spi.Mode;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/** Plain jobs for a listener of Spring Boot in regular mode. */
@NullMarked
final class SpringPlainJobs extends ClientPlainJobs {
    /** This is static because the listener starts with its application, before the job could be passed to a bean. */
    private static volatile IntConsumer current = number -> { };

    static final class Listener {
        @LockstepListener(queue = "${jobs}", group = GROUP, mode = Mode.REGULAR, concurrency = "" + Jobs.AT_ONCE, batchAcks = "${batch}")
        void run(Job job) {
            current.accept(job.number());
        }
    }

    SpringPlainJobs(Bench bench, boolean batchesAcks) {
        super(bench, new Setup(0, batchesAcks, false));
    }

    @Override
    public AutoCloseable start(IntConsumer job) {
        current = job;
        return new Application("http://localhost:" + bench.httpPort(), bench.postgres()).with("jobs", queue)
            .with("batch", setup.isBatched()).start(Listener.class);
    }
}
