package dev.lockstep.platform.job;

import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.DatabaseReason;
import dev.lockstep.platform.error.FailureLog;
import java.util.concurrent.TimeUnit;

/** Runs a job again and again until {@link #stop()}. Neither an exception nor an error of the job ends the loop. */
final class JobLoop implements Runnable, PeriodicJob.Run {
    private static final System.Logger LOG = System.getLogger("dev.lockstep.platform.job.PeriodicJobs");
    private static final long MIN_PAUSE_AFTER_FAILURE = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STUCK_AFTER = TimeUnit.MINUTES.toNanos(5);
    /** A server that stops waits for the threads that it has lent. */
    private static final long MAX_LENT = TimeUnit.SECONDS.toNanos(2);

    private final PeriodicJob job;
    private final Runnable failureCounter;
    private final FailureLog failures;

    // instants are of System.nanoTime(): a change of the server's clock must not stop a job
    private boolean stopped;
    private boolean wanted;
    private boolean running;
    private boolean paused;
    /** These count the calls of {@link #runAndWait}: all calls, those whose run has begun, and those whose run has ended. */
    private long requests;
    private long requestsBegun;
    private long requestsServed;
    /** Since when the thread of a caller runs the job; null otherwise. */
    private Long lentAt;
    private long nextRunAt = System.nanoTime();
    private long pause = MIN_PAUSE_AFTER_FAILURE;
    private volatile long lastSignAt = System.nanoTime();
    private final long startedAt = System.nanoTime();
    private volatile boolean succeeded;
    private volatile long succeededAt;
    private volatile long duration;
    private volatile boolean lastRunFailed;
    /** Whether the run has asked to continue since it began or failed. If it asks again, it has completed a step. */
    private volatile boolean hasTakenStep;

    /** @param failureCounter called for each failure */
    JobLoop(PeriodicJob job, Runnable failureCounter) {
        this.job = job;
        this.failureCounter = failureCounter;
        this.failures = new FailureLog(LOG, "periodic job " + job.name());
    }

    void prepare() {
        attempt(job::beforeFirstRequest);
    }

    @Override
    public void run() {
        while (awaitNextRun()) {
            runOnce();
        }
    }

    @Override
    public void repeatHere() {
        if (beginHere()) {
            runOnce();
        }
    }

    private synchronized boolean beginHere() {
        wanted = running || paused;
        if (wanted || stopped) {
            return false;
        }
        running = true;
        lastSignAt = System.nanoTime();
        lentAt = lastSignAt;
        return true;
    }

    private void runOnce() {
        long start = System.nanoTime();
        hasTakenStep = false;
        boolean success = attempt(() -> job.run(this));
        long end = System.nanoTime();
        lastRunFailed = !success;
        if (success) {
            duration = end - start;
            markSuccess();
        }
        attempt(() -> pause = job.pause().toNanos());
        planNextRun(end + (success ? pause : Math.max(pause, MIN_PAUSE_AFTER_FAILURE)));
    }

    private synchronized boolean awaitNextRun() {
        for (long left = nextRunAt - System.nanoTime(); (running || !isDue(left)) && !stopped; left = nextRunAt - System.nanoTime()) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, running || paused ? STUCK_AFTER : left);
            } catch (InterruptedException e) {
                LOG.log(System.Logger.Level.DEBUG, "only stop() ends a job", e);
            }
        }
        wanted = false;
        running = true;
        lastSignAt = System.nanoTime();
        requestsBegun = requests;
        return !stopped;
    }

    private boolean isDue(long nanosLeft) {
        return requests > requestsServed || !paused && (nanosLeft <= 0 || wanted);
    }

    private synchronized void planNextRun(long at) {
        nextRunAt = at;
        running = false;
        lentAt = null;
        requestsServed = requestsBegun;
        notifyAll();
    }

    private boolean attempt(Runnable code) {
        try {
            code.run();
            return true;
        } catch (Throwable e) {
            report(e);
            return false;
        }
    }

    private void report(Throwable why) {
        try {
            failed("a run failed", why);
        } catch (Throwable unreported) {
            // there may be no memory left even for a line in the log; the job must go on all the same
        }
    }

    @Override
    public void failed(String what, Throwable why) {
        hasTakenStep = false;
        failureCounter.run();
        if (isStopped()) {
            LOG.log(System.Logger.Level.DEBUG, "a job failed while the application stopped", why);
        } else if (DatabaseFailure.of(why).isOutage()) {
            failures.add(DatabaseReason.appendedTo(DatabaseFailure.of(why).message(), why), null);
        } else {
            failures.add(what, why);
        }
    }

    @Override
    public boolean continues() {
        lastSignAt = System.nanoTime();
        if (hasTakenStep) {
            markSuccess();
        }
        hasTakenStep = true;
        return !isStopped() && !yieldsToPause() && !handsOver();
    }

    private synchronized boolean yieldsToPause() {
        return paused && requestsBegun == requestsServed;
    }

    private synchronized boolean handsOver() {
        boolean isLate = lentAt != null && System.nanoTime() - lentAt > MAX_LENT;
        wanted |= isLate;
        return isLate;
    }

    private void markSuccess() {
        succeededAt = System.nanoTime();
        succeeded = true;
    }

    private synchronized boolean isStopped() {
        return stopped;
    }

    @Override
    public synchronized void repeat() {
        wanted = true;
        notifyAll();
    }

    /** For tests. Asks the current run to end, and waits for it. Until {@link #resume}, only {@link #runAndWait} runs the job. */
    synchronized void pause() throws InterruptedException {
        paused = true;
        while (running && !stopped) {
            wait();
        }
    }

    /** For tests. Runs a paused job at once, and then periodically again. */
    synchronized void resume() {
        if (paused) {
            paused = false;
            lastSignAt = System.nanoTime();
            repeat();
        }
    }

    /** For tests. Starts a new run in the job's own thread, and waits for its end. */
    synchronized void runAndWait() throws InterruptedException {
        long request = ++requests;
        notifyAll();
        while (requestsServed < request && !stopped) {
            wait();
        }
    }

    synchronized void stop() {
        stopped = true;
        notifyAll();
    }

    /** Whether the job should have run, or should have said that it is running, and has not for five minutes. */
    synchronized boolean isStuck(long now) {
        return !paused && now - lastSignAt > STUCK_AFTER && now - nextRunAt > STUCK_AFTER;
    }

    /** Whether the last run failed, and nothing has succeeded for five minutes. */
    boolean isFailing() {
        return lastRunFailed && System.nanoTime() - (succeeded ? succeededAt : startedAt) > STUCK_AFTER;
    }

    /** Seconds since the last success, of a whole run or of a step in a long one; not a number before the first. */
    double secondsSinceSuccess() {
        return succeeded ? (System.nanoTime() - succeededAt) / 1e9 : Double.NaN;
    }

    /** How long the last successful run took. */
    double lastSeconds() {
        return duration > 0 ? duration / 1e9 : Double.NaN;
    }
}
