package dev.lockstep.platform.job;

import org.jspecify.annotations.NullMarked;

/**
 * A job that fires scheduled messages. It says when it wants to run next, with {@link #pause()} and {@link Run#repeatWithin}, and then runs
 * in a timeout of {@link TimerClock}.
 *
 * <p>Its own thread is a net that follows a moment later, and whichever comes first does the work. Payara delays a new EJB timer to at
 * least a second, and on WildFly the threads of timeouts may all be busy with applications' asynchronous methods. The job's thread also
 * takes what is overdue when it is found, and the rest of a long run.
 */
@NullMarked
public interface ClockedJob extends PeriodicJob {
}
