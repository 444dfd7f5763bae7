package dev.lockstep.step;

import dev.lockstep.internal.WireText;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * A message to push. The queue and the partition are created if they do not exist; their names have at most 411 bytes together.
 *
 * @param partition {@code Default} if it is null or empty
 * @param transactionId the deduplication key inside the partition, at most 65,535 bytes; null or empty for the id that the message
 *     will get
 * @param traceId shown to consumers, or null
 * @param headers at most 64, of 8,192 bytes together. A name has 1 to 64 of {@code a-z 0-9 . _ -} and does not begin with {@code queen-}
 * @param delay before the message takes its place in the partition, 0 to 50 years
 * @param priority 0 to 9; a work queue delivers a higher one first
 * @param ttl from the push until the message expires, 1 ms to {@link Ack#MAX_DELAY}; null for never
 */
public record Push(String queue, String partition, String transactionId, UUID traceId, Json payload, Map<String, String> headers,
                   Duration delay, int priority, Duration ttl) implements Step.Operation {
    /** The partition of messages that name none. */
    public static final String DEFAULT_PARTITION = "Default";
    /** The priority of messages that name none. */
    public static final int DEFAULT_PRIORITY = 4;

    public Push {
        partition = partition == null || partition.isEmpty() ? DEFAULT_PARTITION : partition;
        transactionId = "".equals(transactionId) ? null : transactionId;
        Objects.requireNonNull(payload, "payload");
        headers = headers == null ? Map.of() : WireText.headers(headers);
        delay = delay == null ? Duration.ZERO : delay;
    }

    /** A message without headers, delay, priority and time to live. */
    public Push(String queue, String partition, String transactionId, UUID traceId, Json payload) {
        this(queue, partition, transactionId, traceId, payload, null, null, DEFAULT_PRIORITY, null);
    }

    /** A message for the partition {@code Default}. The payload is anything that {@link Json#of} accepts. */
    public static Push to(String queue, Object payload) {
        return new Push(queue, null, null, null, Json.ofPayload(payload));
    }

    /** The same message for another partition. */
    public Push partition(String name) {
        return new Push(queue, name, transactionId, traceId, payload, headers, delay, priority, ttl);
    }

    /** The same message with a deduplication key. A step that pushes the key again within the queue's window is refused. */
    public Push transactionId(String key) {
        return new Push(queue, partition, key, traceId, payload, headers, delay, priority, ttl);
    }

    /** The same message with a trace id. */
    public Push traceId(UUID id) {
        return new Push(queue, partition, transactionId, id, payload, headers, delay, priority, ttl);
    }

    /**
     * The same message with one more header.
     *
     * <p>Half of a surrogate pair in the value, for example from a truncated emoji, is replaced with U+FFFD. The same holds for the headers
     * of a timer.
     */
    public Push header(String name, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(name, value);
        return headers(more);
    }

    /** The same message as a member of a {@link Bundle}. */
    public Push bundle(String name) {
        return header(Bundle.HEADER, Bundle.requireName(name));
    }

    /** The same message with these headers in place of its own. */
    public Push headers(Map<String, String> all) {
        return new Push(queue, partition, transactionId, traceId, payload, all, delay, priority, ttl);
    }

    /** The same message, delivered no sooner than after this time. It holds no other message back. */
    public Push delay(Duration wait) {
        return new Push(queue, partition, transactionId, traceId, payload, headers, wait, priority, ttl);
    }

    /** The same message with a priority from 0 to 9. It counts on a work queue, among the messages without a partition. */
    public Push priority(int rank) {
        return new Push(queue, partition, transactionId, traceId, payload, headers, delay, rank, ttl);
    }

    /** The same message with a time to live. After that it is not delivered any more, and becomes a dead letter. */
    public Push ttl(Duration life) {
        return new Push(queue, partition, transactionId, traceId, payload, headers, delay, priority, life);
    }
}
