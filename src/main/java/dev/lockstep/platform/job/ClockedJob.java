package dev.lockstep.platform.job;

import org.jspecify.annotations.NullMarked;

/**
 * A job that fires scheduled messages. It says when it wants to run next, with {@link #pause()} and {@link Run#repeatWithin}, and then runs
 * in a timeout of {@link TimerClock}.
 *
 * <p>The job's own thread is a fallback that wakes a moment later, and whichever comes first does the work. Payara delays a new EJB timer
 * to at least a second, and on WildFly the threads of timeouts may all be busy with applications' asynchronous methods. The job's thread
 * also handles messages that are already overdue, and continues a run that is too long for a timeout.
 */
@NullMarked
public interface ClockedJob extends PeriodicJob {
}
