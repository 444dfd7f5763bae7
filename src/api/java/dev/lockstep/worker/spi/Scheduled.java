package dev.lockstep.worker.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Calls a {@link MessageHandler} again and again: its queue gets a message for each run, once for all nodes. The annotation stands beside
 * {@link QueueHandler}. Either {@link #cron()} or {@link #everySeconds()} is required.
 *
 * <p>The schedule is saved when the handler is deployed, and deleted when a later version of the deployment does not have it any more. A pause
 * that somebody has begun stays. Configuration overrides each value, as for {@link QueueHandler}.
 *
 * <p>A schedule that is no longer declared is deleted once the last old node has stopped, or 5 minutes after that node has crashed. In
 * Spring, {@code cron = "-"} declares no schedule, and deletes the stored one once no running instance declares it, unless it is paused.
 *
 * <p>If two applications with different queues declare the same name, the second gets the schedule {@code name@application}, and logs a
 * warning. But if the first is not running at that moment, the second replaces its schedule, and keeps any pause.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Scheduled {
    /** The name of the schedule, at most 411 bytes. Without one it is the name of the class. */
    String name() default "";

    /**
     * Minute, hour, day of the month, month and day of the week, as in {@code 30 2 * * MON-FRI}; or six fields with the second first. Both days
     * must fit.
     */
    String cron() default "";

    /** The seconds from each run to the next, 1 to 31,536,000, counted from the start of 1970. */
    long everySeconds() default 0;

    /** The time zone of the cron expression. */
    String timeZone() default "UTC";

    /** The partition that gets the messages. */
    String partition() default "Default";

    /** The payload of each message: JSON text, at most 65,536 bytes. An encrypted queue takes only an empty object or null. */
    String payload() default "{}";

    /** Whether a run may begin although the handler's group has not settled the message of the last one. Otherwise the run is left out. */
    boolean overlap() default true;

    /** How many of the runs that were due while no server ran are made up: the newest ones, at most 1000. */
    int missed() default 1;
}
