package dev.lockstep.worker.spi;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Duration;
import java.util.Objects;

/**
 * What happens to a message after its handler has returned. Create it with the static methods: the constructor checks nothing, and a
 * result that they would refuse counts as a failure and makes the message a dead letter.
 *
 * <p>After {@link #retry}, {@link #deadLetter}, {@link #abandon} and {@link #snooze}, the step that the handler has collected in its
 * context is dropped. In {@link Mode#TRANSACTIONAL} mode, its transaction is rolled back too. In {@link Mode#REGULAR} mode there is no such
 * transaction, so whatever the handler has committed itself stays.
 *
 * @param delay of a retry or a {@link #snooze}, otherwise null
 * @param reason why the message is a dead letter or was abandoned, otherwise null
 */
public record HandlerResult(Kind kind, Duration delay, String reason) {
    /** The longest delay, about 285 years. Up to here the database computes every millisecond exactly. */
    public static final long MAX_DELAY_MILLIS = 9_007_199_254_740L;

    private static final HandlerResult COMPLETED = new HandlerResult(Kind.COMPLETED, null, null);
    private static final HandlerResult ARCHIVED = new HandlerResult(Kind.ARCHIVED, null, null);

    public enum Kind { COMPLETED, ARCHIVED, RETRY, DEAD_LETTER, ABANDON }

    /** The message is settled. */
    public static HandlerResult completed() {
        return COMPLETED;
    }

    /** The message is settled, and a copy of it is archived. */
    public static HandlerResult archived() {
        return ARCHIVED;
    }

    /**
     * The message is delivered again after the delay, by the database's clock. This counts as a failed attempt:
     * after the queue's last retry the message becomes a dead letter.
     *
     * @param delay 0 to {@value #MAX_DELAY_MILLIS} ms, rounded up to milliseconds
     * @throws IllegalArgumentException if the delay is negative or longer
     */
    public static HandlerResult retry(Duration delay) {
        return new HandlerResult(Kind.RETRY, requireDelay(delay), null);
    }

    /** The message becomes a dead letter. */
    public static HandlerResult deadLetter(String reason) {
        return new HandlerResult(Kind.DEAD_LETTER, null, Objects.requireNonNull(reason, "reason"));
    }

    /** The message is delivered again, and the attempt does not count. */
    public static HandlerResult abandon(String reason) {
        return new HandlerResult(Kind.ABANDON, null, Objects.requireNonNull(reason, "reason"));
    }

    /**
     * The message is delivered again after the delay. This is no failure, so it uses none of the queue's retries.
     * The result's kind is {@link Kind#ABANDON}.
     *
     * @param delay 0 to {@value #MAX_DELAY_MILLIS} ms, rounded up to milliseconds
     * @throws IllegalArgumentException if the delay is negative or longer
     */
    public static HandlerResult snooze(Duration delay) {
        return new HandlerResult(Kind.ABANDON, requireDelay(delay, "worker_snooze"), "snoozed");
    }

    /** Whether this is a result of {@link #snooze}. */
    @JsonIgnore
    public boolean isSnooze() {
        return kind == Kind.ABANDON && delay != null;
    }

    /** @throws IllegalArgumentException if the delay is null, negative or longer than {@value #MAX_DELAY_MILLIS} ms */
    public static Duration requireDelay(Duration delay) {
        return requireDelay(delay, "worker_retry");
    }

    private static Duration requireDelay(Duration delay, String operation) {
        if (delay == null || delay.isNegative() || delay.compareTo(Duration.ofMillis(MAX_DELAY_MILLIS)) > 0) {
            throw new IllegalArgumentException("invalid_input in " + operation + ": a delay is 0 to " + MAX_DELAY_MILLIS + " ms, not "
                + delay);
        }
        return delay;
    }
}
