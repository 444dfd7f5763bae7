package dev.lockstep.claim;

import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.json.HandlerMemory;
import dev.lockstep.platform.json.HandlerMemory.Refused;
import dev.lockstep.platform.json.HandlerMemory.Reserved;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The {@link HandlerMemory} of one claim of a handler. A large message is claimed alone, and only with its memory, which it keeps until it
 * is settled or released.
 */
@NullMarked
public final class MessageMemory {
    /** The bytes from which a message is large. */
    public static final long LARGE = CallMemory.UNCOUNTED;
    /** For a pop that is not a handler's. It admits everything, because its thread takes {@link CallMemory}. */
    public static final MessageMemory NONE = new MessageMemory(new Object(), false);
    /** The messages that are prefetched already last for about that long. */
    private static final Refused NOT_PREFETCHED = new Refused(Duration.ofMillis(20));

    private final Object handler;
    private final boolean isPrefetch;
    private volatile Optional<HandlerMemory.Answer> answer = Optional.empty();
    private volatile long askedBytes;

    /** A claim that prefetches gets no large message. */
    public MessageMemory(Object handler, boolean isPrefetch) {
        this.handler = handler;
        this.isPrefetch = isPrefetch;
    }

    public boolean isOfHandler() {
        return this != NONE;
    }

    /** Whether a message of this size needs a reservation. */
    public boolean isLarge(long bytes) {
        return isOfHandler() && bytes >= LARGE;
    }

    /** Whether the claim may read a message. For a large one that is its first, this reserves the memory. */
    public boolean admits(long partitionId, long bytes, boolean isFirst) {
        if (!isLarge(bytes) || !isFirst) {
            return !isLarge(bytes);
        }
        // a claim may ask again, and for another message if its transaction is repeated
        if (bytes != askedBytes || retryIn().isPresent()) {
            release();
            askedBytes = bytes;
            answer = Optional.of(isPrefetch ? NOT_PREFETCHED : HandlerMemory.OF_NODE.reserve(handler, partitionId, bytes));
        }
        return retryIn().isEmpty();
    }

    /** Whether the claim has asked for the memory of a message. */
    public boolean hasAsked() {
        return answer.isPresent();
    }

    /** When to look again at a message that was refused. */
    public Optional<Duration> retryIn() {
        return answer.filter(Refused.class::isInstance).map(Refused.class::cast).map(Refused::retryIn);
    }

    /** Runs the claim, and releases the memory unless that has messages. */
    public <T> T during(Supplier<T> claim, Predicate<T> hasMessages) {
        boolean keeps = false;
        try {
            T claimed = claim.get();
            keeps = hasMessages.test(claimed);
            return claimed;
        } finally {
            if (!keeps) {
                release();
            }
        }
    }

    /** Ends the reservation if there is one. This is idempotent. */
    public void release() {
        answer.filter(Reserved.class::isInstance).map(Reserved.class::cast).ifPresent(HandlerMemory.OF_NODE::release);
    }
}
