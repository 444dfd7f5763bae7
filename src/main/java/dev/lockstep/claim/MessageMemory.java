package dev.lockstep.claim;

import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.json.HandlerMemory;
import dev.lockstep.platform.json.HandlerMemory.Refused;
import dev.lockstep.platform.json.HandlerMemory.Reserved;
import dev.lockstep.platform.json.RunMemory;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The memory of one claim of a handler. A large message is claimed alone, and only with its {@link HandlerMemory}. Smaller ones that are
 * large together need {@link RunMemory}. A claim keeps its memory until all its messages are settled or released, because each refers to
 * the others.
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
    private final AtomicLong runBytes = new AtomicLong();
    /** The offsets of the messages that still need the memory. Empty for a claim that has none. */
    private volatile Optional<Set<Long>> held = Optional.empty();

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

    /** Whether the claim may read several messages with so many bytes in all. If they are large together, this reserves the memory. */
    boolean admitsRun(long bytes) {
        if (!isLarge(bytes)) {
            return true;
        }
        shrinkRun(0);
        boolean isTaken = RunMemory.OF_NODE.take(bytes);
        runBytes.addAndGet(isTaken ? bytes : 0);
        return isTaken;
    }

    private void shrinkRun(long most) {
        long spare = runBytes.getAndAccumulate(most, Math::min) - most;
        if (spare > 0) {
            RunMemory.OF_NODE.give(spare);
        }
    }

    /** Whether the claim has asked for the memory of a message. */
    public boolean hasAsked() {
        return answer.isPresent();
    }

    /** When to look again at a message that was refused. */
    public Optional<Duration> retryIn() {
        return answer.filter(Refused.class::isInstance).map(Refused.class::cast).map(Refused::retryIn);
    }

    /** Runs the claim, and keeps only the memory that its messages need. */
    public <T> T during(Supplier<T> claim, Function<T, List<PoppedMessage>> messages) {
        boolean keeps = false;
        try {
            T claimed = claim.get();
            keeps = (hasAsked() || runBytes.get() > 0) && keepFor(messages.apply(claimed));
            return claimed;
        } finally {
            if (!keeps) {
                release();
            }
        }
    }

    /** A run was reserved by the most that it could have. */
    private boolean keepFor(List<PoppedMessage> messages) {
        long bytes = messages.stream().mapToLong(MessageMemory::bytesOf).sum();
        shrinkRun(messages.size() > 1 && isLarge(bytes) ? bytes : 0);
        Set<Long> offsets = ConcurrentHashMap.newKeySet();
        messages.forEach(message -> offsets.add(message.offset()));
        held = Optional.of(offsets);
        return !offsets.isEmpty();
    }

    private static long bytesOf(PoppedMessage message) {
        return (long) message.data().length() + message.transactionId().length() + Objects.toString(message.headers(), "").length()
            + Candidate.BYTES_PER_MESSAGE;
    }

    /** Ends the reservation if this was the last message that needed it. This is idempotent. */
    public void release(long offset) {
        if (held.filter(offsets -> offsets.remove(offset) && offsets.isEmpty()).isPresent()) {
            release();
        }
    }

    private void release() {
        shrinkRun(0);
        answer.filter(Reserved.class::isInstance).map(Reserved.class::cast).ifPresent(HandlerMemory.OF_NODE::release);
    }
}
