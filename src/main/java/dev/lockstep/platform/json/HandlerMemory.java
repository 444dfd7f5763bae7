package dev.lockstep.platform.json;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The part of {@link CallMemory} that handlers hold for large messages: at most half of it, or one message of any size. Handlers that are
 * refused form a line. Others pass the first in line only with what it leaves over, so it waits only for those that came before it.
 */
@NullMarked
public final class HandlerMemory {
    public static final HandlerMemory OF_NODE = new HandlerMemory(CallMemory.SHARED, System::nanoTime);
    /** When a handler asks again for the partition with which it stands in line. */
    static final Duration SOON = Duration.ofMillis(50);
    /** When it asks again for its other partitions. One that is silent for longer has left the line. */
    static final Duration LATER = Duration.ofMillis(500);

    /** What a handler gets when it asks for memory. */
    public sealed interface Answer {
    }

    /** There is no memory for the message now. */
    public record Refused(Duration retryIn) implements Answer {
    }

    /** The memory of one message. */
    public record Reserved(long ticket, int units) implements Answer {
    }

    private record Waiter(long ticket, int units, long partitionId, long askedAt) {
    }

    private final CallMemory calls;
    private final LongSupplier nanoTime;
    private final Set<Reserved> held = new HashSet<>();
    private final Map<Object, Waiter> line = new LinkedHashMap<>();
    private long tickets;

    HandlerMemory(CallMemory calls, LongSupplier nanoTime) {
        this.calls = calls;
        this.nanoTime = nanoTime;
    }

    /** Never waits for other handlers. While they hold nothing, it waits a moment in the line of calls, so that those cannot starve it. */
    public Answer reserve(Object handler, long partitionId, long bytes) {
        Answer answer;
        long waitMillis;
        synchronized (this) {
            waitMillis = held.isEmpty() ? CallMemory.WAIT_MILLIS_FOR_MESSAGES : 0;
            answer = decide(handler, partitionId, calls.unitsFor(bytes));
        }
        if (answer instanceof Reserved reserved && !calls.take(reserved.units(), waitMillis)) {
            forget(reserved);
            return new Refused(LATER);
        }
        return answer;
    }

    private Answer decide(Object handler, long partitionId, int units) {
        long now = nanoTime.getAsLong();
        line.values().removeIf(waiter -> now - waiter.askedAt() > LATER.toNanos());
        long ticket = ++tickets;
        Waiter own = line.getOrDefault(handler, new Waiter(ticket, units, partitionId, now));
        boolean isInLine = own.partitionId() == partitionId;
        Optional<Waiter> ahead = line.values().stream().findFirst().filter(first -> !(isInLine && first.equals(own)));
        if ((held.isEmpty() || fitsBesideThoseAfter(0, units))
            && ahead.map(first -> fitsBesideThoseAfter(first.ticket(), first.units() + units)).orElse(true)) {
            Reserved reserved = new Reserved(ticket, units);
            held.add(reserved);
            if (isInLine) {
                line.remove(handler);
            }
            return reserved;
        }
        if (isInLine) {
            line.put(handler, new Waiter(own.ticket(), units, partitionId, now));
        }
        return new Refused(isInLine ? SOON : LATER);
    }

    private boolean fitsBesideThoseAfter(long ticket, int units) {
        return held.stream().filter(other -> other.ticket() > ticket).mapToInt(Reserved::units).sum() + units <= calls.all / 2;
    }

    /** Only the first call for a reservation counts. */
    public void release(Reserved reserved) {
        if (forget(reserved)) {
            calls.give(reserved.units());
        }
    }

    private synchronized boolean forget(Reserved reserved) {
        return held.remove(reserved);
    }
}
