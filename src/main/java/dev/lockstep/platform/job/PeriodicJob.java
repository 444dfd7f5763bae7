package dev.lockstep.platform.job;

import java.time.Duration;

/**
 * Work that each server does again and again. {@link PeriodicJobs} runs every bean of this type, the first time at the start. Runs of one
 * job never overlap on a server, but other servers may run it at the same time.
 */
public interface PeriodicJob {
    /** The job's name in the log, in metrics and in health checks, for example {@code kv-expiry}. */
    String name();

    /** The time between the end of a run and the start of the next. Read after each run, so it may depend on what the run found. */
    Duration pause();

    /** Called once, while no request is served yet. */
    default void beforeFirstRequest() {
    }

    /** Does the work in transactions of its own. An exception ends this run, not the job. */
    void run(Run run);

    /** What a job needs to know and to say while it runs. */
    interface Run {
        /**
         * Whether to continue; false when the application stops. A long run must ask at least once a minute, because a job that is silent
         * for five minutes counts as stuck.
         */
        boolean continues();

        /**
         * Reports a failure that does not end the run. Each one is counted; the log shows at most one a minute for each job.
         *
         * @param what distinguishes this failure from others of the job
         */
        void failed(String what, Throwable why);

        /** Whether the run has the thread of a timeout. It is then told to end after a moment, so it should not read far ahead. */
        default boolean isBrief() {
            return false;
        }

        /** Starts the next run at once, or after the current one. Any thread may call it at any time. */
        void repeat();

        /**
         * Starts the next run after this time at the latest. Any thread may call it at any time, also while a transaction completes. A run
         * that begins earlier takes its place, and must itself find out when the next one is needed.
         */
        default void repeatWithin(Duration time) {
            repeat();
        }
    }
}
