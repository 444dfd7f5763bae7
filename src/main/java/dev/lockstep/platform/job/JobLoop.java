package dev.lockstep.platform.job;

import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.DatabaseReason;
import dev.lockstep.platform.error.FailureLog;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Runs a job again and again until {@link #stop()}. Neither an exception nor an error of the job ends the loop. */
final class JobLoop implements Runnable, PeriodicJob.Run {
    private static final System.Logger LOG = System.getLogger("dev.lockstep.platform.job.PeriodicJobs");
    private static final long MIN_PAUSE_AFTER_FAILURE = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STUCK_AFTER = TimeUnit.MINUTES.toNanos(5);
    /** The threads of timeouts are few, and all applications share them. */
    private static final long MAX_LENT = TimeUnit.MILLISECONDS.toNanos(100);
    /** How long the job's thread leaves a run to the alarm. */
    private static final Duration NET = Duration.ofMillis(20);
    /** The alarm is set so long before its time. Until then the time can change at no cost. */
    private static final long ALARM_LEAD = TimeUnit.SECONDS.toNanos(2);
    private static final Duration FAR = Duration.ofDays(365);

    private final PeriodicJob job;
    private final Runnable failureCounter;
    private final FailureLog failures;
    /** Null if only the job's thread runs it. */
    private final Alarm alarm;
    private final long netNanos;

    // instants are of System.nanoTime(): a change of the server's clock must not stop a job
    private boolean stopped;
    private boolean wanted;
    private boolean running;
    private boolean paused;
    /** These count the calls of {@link #runAndWait}: all calls, those whose run has begun, and those whose run has ended. */
    private long requests;
    private long requestsBegun;
    private long requestsServed;
    /** Since when the thread of the alarm runs the job; null otherwise. */
    private Long lentAt;
    private long nextRunAt = System.nanoTime();
    /** The earliest time that was asked for since the last run began; null if none was. */
    private Long askedFor;
    /** The time for which the alarm is set; null once it has rung. */
    private Long alarmAt;
    private long pause = MIN_PAUSE_AFTER_FAILURE;
    private volatile long lastSignAt = System.nanoTime();
    private final long startedAt = System.nanoTime();
    private volatile boolean succeeded;
    private volatile long succeededAt;
    private volatile long duration;
    private volatile boolean lastRunFailed;
    /** Whether the run has asked to continue since it began or failed. If it asks again, it has completed a step. */
    private volatile boolean hasTakenStep;

    /** What the job's thread does next. */
    private enum Task { RUN, SET_ALARM, END }

    /** @param failureCounter called for each failure */
    JobLoop(PeriodicJob job, Runnable failureCounter) {
        this(job, failureCounter, null, Duration.ZERO);
    }

    JobLoop(PeriodicJob job, Runnable failureCounter, Alarm alarm) {
        this(job, failureCounter, alarm, NET);
    }

    JobLoop(PeriodicJob job, Runnable failureCounter, Alarm alarm, Duration net) {
        this.alarm = alarm;
        this.netNanos = net.toNanos();
        this.wanted = true;
        this.job = job;
        this.failureCounter = failureCounter;
        this.failures = new FailureLog(LOG, "periodic job " + job.name());
    }

    void prepare() {
        attempt(job::beforeFirstRequest);
    }

    @Override
    public void run() {
        for (Task task = awaitTask(); task != Task.END; task = awaitTask()) {
            if (task == Task.RUN) {
                runOnce();
            } else {
                setAlarm();
            }
        }
    }

    /** Holds no lock while it calls the server, so that nobody who asks for a run has to wait. */
    private void setAlarm() {
        try {
            alarm.set(noteAlarm(), this::ring);
        } catch (Throwable e) {
            LOG.log(System.Logger.Level.DEBUG, "the alarm of a job could not be set; its own thread runs it", e);
        }
    }

    private synchronized long noteAlarm() {
        alarmAt = nextRunAt;
        return nextRunAt;
    }

    /** Runs the job in the calling thread, which has no transaction, if its time has come and no run is under way. */
    private void ring() {
        if (beginHere()) {
            runOnce();
        }
    }

    private synchronized boolean beginHere() {
        alarmAt = null;
        if (running || paused || stopped || wanted || nextRunAt - System.nanoTime() > 0) {
            notifyAll();
            return false;
        }
        begin();
        lentAt = lastSignAt;
        return true;
    }

    private void begin() {
        wanted = false;
        askedFor = null;
        running = true;
        lastSignAt = System.nanoTime();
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

    private synchronized Task awaitTask() {
        while (!stopped) {
            long left = nextRunAt - System.nanoTime();
            if (!running && isDue(left + netNanos)) {
                begin();
                requestsBegun = requests;
                return Task.RUN;
            }
            if (running || paused) {
                await(STUCK_AFTER);
            } else if (alarm == null || alarmAt != null && alarmAt == nextRunAt) {
                await(left + netNanos);
            } else if (left > ALARM_LEAD) {
                await(left - ALARM_LEAD);
            } else {
                return Task.SET_ALARM;
            }
        }
        return Task.END;
    }

    private void await(long nanos) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        } catch (InterruptedException e) {
            LOG.log(System.Logger.Level.DEBUG, "only stop() ends a job", e);
        }
    }

    private boolean isDue(long nanosLeft) {
        return requests > requestsServed || !paused && (nanosLeft <= 0 || wanted);
    }

    private synchronized void planNextRun(long at) {
        nextRunAt = askedFor != null && askedFor - at < 0 ? askedFor : at;
        // what is overdue does not wait for the alarm
        wanted |= nextRunAt - System.nanoTime() <= 0;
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

    @Override
    public synchronized boolean isBrief() {
        return lentAt != null;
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

    @Override
    public synchronized void repeatWithin(Duration time) {
        if (time.isNegative() || time.isZero()) {
            repeat();
            return;
        }
        long at = System.nanoTime() + (time.compareTo(FAR) < 0 ? time : FAR).toNanos();
        if (askedFor == null || at - askedFor < 0) {
            askedFor = at;
        }
        if (!running && at - nextRunAt < 0) {
            nextRunAt = at;
            notifyAll();
        }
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
