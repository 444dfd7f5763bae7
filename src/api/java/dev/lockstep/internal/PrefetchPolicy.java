package dev.lockstep.internal;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides how many messages a consumer prefetches, and how long it keeps them. A lease costs about the same for one message as for many,
 * so a busy consumer prefetches as many as it has completed in the last 50 ms. An idle or slow consumer prefetches nothing.
 *
 * <p>It also decides which jobs without a transaction are short. Those are prefetched, and unless they are ordered, their thread goes on
 * before the ack is confirmed. An {@link AckWindow} limits that.
 *
 * <p>Times are in nanoseconds. This class is not thread-safe, except for {@link #now}, {@link #isStale} and {@link #recordJob}.
 */
@NullMarked
public final class PrefetchPolicy {
    /** The most messages that are prefetched at once. */
    public static final int MAX_MESSAGES = 1000;
    /** How long a thread stays with one ordered partition. */
    public static final Duration TIME_SLICE = Duration.ofMillis(100);
    /** A job of this length, such as sending a mail, waits for its ack. */
    static final long LONG_JOB = Duration.ofMillis(5).toNanos();
    private static final long UNKNOWN = Long.MAX_VALUE;
    private static final long WINDOW = Duration.ofMillis(50).toNanos();
    /** The time to hand a message to an idle thread. Without it, a backlog that is about to expire would be released over and over. */
    private static final long HANDOVER_MILLIS = 20;

    private final Duration maxWait;
    private final LongSupplier clock;
    private final Deque<Long> completedAt = new ArrayDeque<>();
    /** The moving average of a thread's time for one message; 0 if unknown. */
    private long timePerMessage;
    /** The moving average of the handler's running time, without the ack. A lost update does no harm. */
    private volatile long timePerJob = UNKNOWN;
    /** What the last runs suggest that a thread will handle. */
    private int usefulRun = MAX_MESSAGES;

    /**
     * Creates the policy of one consumer.
     *
     * @param maxWait how long a prefetched message may wait for a thread
     * @param clock monotonic, like {@link System#nanoTime}
     */
    public PrefetchPolicy(Duration maxWait, LongSupplier clock) {
        this.maxWait = maxWait;
        this.clock = clock;
    }

    /** Records messages that have just been settled. */
    public void recordCompleted(int messages) {
        Long now = now();
        for (int i = 0; i < messages; i++) {
            completedAt.add(now);
        }
        dropOld(now);
    }

    /** Also records the time that one thread took for them, so that slow messages that end together are not mistaken for a high rate. */
    public void recordCompleted(int messages, long took) {
        recordDuration(took / messages);
        recordCompleted(messages);
    }

    /** Records the time that one thread took for one message. */
    public void recordDuration(long took) {
        long each = Math.max(1, took);
        timePerMessage = timePerMessage == 0 ? each : (3 * timePerMessage + each) / 4;
    }

    /** Whether the thread of an unordered job that took so long may go on before its ack is confirmed. */
    public static boolean isShort(long took) {
        return took < LONG_JOB;
    }

    /** Records how long a handler without a transaction ran. */
    public void recordJob(long took) {
        long before = timePerJob;
        timePerJob = before == UNKNOWN ? took : (3 * before + took) / 4;
    }

    /** Whether the recent jobs were short on average. */
    public boolean areJobsShort() {
        return isShort(timePerJob);
    }

    /**
     * Records a run: messages of an ordered partition that one thread has leased together. One that ends early, as at a failure, has leased
     * its rest in vain. The next may have twice as many messages as it handled.
     *
     * @param took with all acks if each job waits for its own. If only the last does, without it: a slow server would shorten the runs,
     *     and so get even more calls
     */
    public void recordRun(int handled, int leased, long took) {
        if (handled > 0) {
            recordDuration(took / handled);
        }
        usefulRun = Math.min(MAX_MESSAGES, handled < leased ? 2 * handled : Math.max(usefulRun, 2 * handled));
    }

    /** The length of the next run. It fills three quarters of a time slice, because releasing leftover messages costs two more calls. */
    public int runLength() {
        return Math.max(1, Math.min(usefulRun, 3 * messagesPerTimeSlice() / 4));
    }

    /** Whether the buffer is at most half full, so that it is time to fetch. */
    public boolean isLow(int waiting, int threads) {
        return waiting <= target(threads) / 2;
    }

    /** How many messages to fetch beyond those that idle threads need now; 0 unless the buffer {@linkplain #isLow is low}. */
    public int prefetchCount(int waiting, int threads) {
        return isLow(waiting, threads) ? target(threads) : 0;
    }

    /** How many messages one thread completes in a {@link #TIME_SLICE}; at least 1. */
    public int messagesPerTimeSlice() {
        return timePerMessage == 0 ? 1 : Math.max(1, completedIn(TIME_SLICE.toNanos()));
    }

    /** The time to pass to {@link #isStale} for a message that is fetched now. */
    public long now() {
        return clock.getAsLong();
    }

    /** Whether a message has waited so long for a thread that it must be released for other consumers. */
    public boolean isStale(long fetchedAt) {
        return now() - fetchedAt > maxWait.toNanos();
    }

    /**
     * Whether a message has expired while it waited for a thread. It must be released, and the next pop makes it a dead letter.
     *
     * @param ttlMillis what was left of its time to live when it was fetched; 0 if it has none
     */
    public static boolean hasExpired(long waited, long ttlMillis) {
        return ttlMillis > 0 && waited > TimeUnit.MILLISECONDS.toNanos(Math.max(ttlMillis, HANDOVER_MILLIS));
    }

    private int target(int threads) {
        dropOld(now());
        return timePerMessage == 0 ? completedAt.size() : Math.min(completedAt.size(), completedIn(WINDOW * threads));
    }

    private int completedIn(long time) {
        return (int) Math.min(MAX_MESSAGES, time / timePerMessage);
    }

    private void dropOld(long now) {
        while (!completedAt.isEmpty() && (now - completedAt.getFirst() > WINDOW || completedAt.size() > MAX_MESSAGES)) {
            completedAt.removeFirst();
        }
    }
}
