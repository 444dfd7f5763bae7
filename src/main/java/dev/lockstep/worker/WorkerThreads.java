package dev.lockstep.worker;

import dev.lockstep.hold.LeaseRenewals;
import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.health.ServerSuspension;
import dev.lockstep.platform.job.PeriodicJob;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads of handlers. They end soon after the last message, and their number is limited by the handlers' concurrency. The server's own
 * executor has too few threads for handlers that block. While any handler is started, a periodic job notices when the server is suspended,
 * renews leases, and restarts slots that had to stop.
 */
@ApplicationScoped
public class WorkerThreads implements PeriodicJob {
    private static final long IDLE_SECONDS = 5;
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int RUNS_PER_RESUME = 5;

    @Inject
    private LeaseRenewals renewals;
    @Inject
    private OwnThreads factory;
    private final AtomicInteger number = new AtomicInteger();
    private ThreadPoolExecutor handlers;
    private volatile boolean suspended;
    /** Null while no handler is started, and no application is starting. */
    private volatile Runnable resume;
    private volatile Runnable checkStarts;
    private volatile Run latestRun;
    private int runs;

    /** Whether the server is suspended. */
    boolean isSuspended() {
        return suspended;
    }

    synchronized void execute(Runnable task) {
        if (handlers == null) {
            handlers = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), this::thread);
        }
        handlers.execute(task);
    }

    private Thread thread(Runnable task) {
        Thread thread = factory.newThread(task);
        thread.setName("lockstep-worker-" + number.incrementAndGet());
        return thread;
    }

    /**
     * @param resumeSlots restarts slots that had to stop; called several times a second
     * @param checkStarts looks at the applications that are starting; called in each run
     */
    void start(Runnable resumeSlots, Runnable checkStarts) {
        this.checkStarts = checkStarts;
        resume = resumeSlots;
        Run run = latestRun;
        if (run != null) {
            run.repeat();
        }
    }

    /** Ends the threads once their handlers have returned. */
    synchronized void end() {
        resume = null;
        if (handlers != null) {
            handlers.shutdown();
            handlers = null;
        }
    }

    @Override
    public String name() {
        return "workers";
    }

    @Override
    public Duration pause() {
        return resume == null ? Duration.ofDays(1) : PAUSE;
    }

    @Override
    public void run(Run run) {
        latestRun = run;
        Runnable resumeSlots = resume;
        if (resumeSlots == null) {
            return;
        }
        if (renewals.isRenewalDue()) {
            execute(renewals::renewLeases);
        }
        if (runs++ % RUNS_PER_RESUME == 0) {
            suspended = ServerSuspension.isSuspended();
            resumeSlots.run();
        }
        checkStarts.run();
    }
}
