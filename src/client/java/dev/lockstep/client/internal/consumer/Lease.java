package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.client.internal.consumer.ConsumerCalls.Held;
import dev.lockstep.worker.spi.Message;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The lease of the messages of one pop. Times are those of {@link ConsumerContext#now}. */
@NullMarked
final class Lease {
    private final ConsumerContext context;
    private final String id;
    private final int size;
    private final boolean isOrdered;
    private final boolean sharesAcks;
    private final BackgroundAcks backgroundAcks;
    private final long length;
    private final long poppedAt;
    private volatile long renewedAt;
    private volatile long triedAt;
    /** When the last renewal began that got a token. */
    private volatile long hadTokenAt;
    private volatile boolean isRenewalRequested;
    /** Counts up when a renewal is handed to a thread, and down when it ends, in whichever order. */
    private final AtomicInteger renewalsInFlight = new AtomicInteger();
    private volatile boolean hasEnded;
    private volatile boolean hasWarned;
    private final AtomicBoolean hasRefusedAck = new AtomicBoolean();
    /** Empty until a server has listed what the lease still covers. */
    private volatile Optional<Set<Held>> held = Optional.empty();

    Lease(ConsumerContext context, String id, int size, boolean isOrdered, boolean sharesAcks) {
        this.context = context;
        this.id = id;
        this.size = size;
        this.isOrdered = isOrdered;
        this.sharesAcks = sharesAcks;
        this.backgroundAcks = sharesAcks ? BackgroundAcks.of(context.subscription(), isOrdered) : BackgroundAcks.NONE;
        this.length = TimeUnit.SECONDS.toNanos(context.subscription().leaseSeconds());
        this.poppedAt = context.now();
        this.renewedAt = poppedAt;
        this.triedAt = poppedAt;
        this.hadTokenAt = poppedAt;
    }

    /** Those of its consumer. */
    ConsumerCalls calls() {
        return context.calls();
    }

    /** How many messages the pop had. */
    int size() {
        return size;
    }

    /** Whether it covers partitions. On each, it ends with the first outcome other than success. */
    boolean isOrdered() {
        return isOrdered;
    }

    /** Whether the acks of its messages may share calls with others. */
    boolean sharesAcks() {
        return sharesAcks;
    }

    BackgroundAcks backgroundAcks() {
        return backgroundAcks;
    }

    /** Whether a slot without a transaction may have several messages of a partition. */
    boolean hasRuns() {
        return isOrdered && backgroundAcks != BackgroundAcks.NONE;
    }

    /** Whether each job of such a run starts only when the ack before it is confirmed. */
    boolean confirmsEachJobOfRun() {
        return backgroundAcks == BackgroundAcks.PREFETCH_ONLY;
    }

    /** Notes that an ack in the background was refused, and returns whether it is the first of this lease. */
    boolean noteRefusedAck() {
        return !hasRefusedAck.getAndSet(true);
    }

    long age() {
        return context.now() - poppedAt;
    }

    boolean isStale() {
        return context.prefetch().isStale(poppedAt);
    }

    /** When it expires unless it is renewed. The server cannot renew it for a message that a transaction has acked. */
    long endsAt() {
        return renewedAt + length;
    }

    /** Negative until it has expired. */
    long sinceEnd() {
        return context.now() - endsAt();
    }

    /** Whether the server has said that the lease no longer covers the message, or no renewal was confirmed in time. */
    boolean hasLost(Message message) {
        return sinceEnd() > 0 || hasDenied(message);
    }

    /** Whether the server has said that the lease no longer covers the message. */
    boolean hasDenied(Message message) {
        return hasEnded || held.filter(known -> !known.contains(new Held(message.partitionId(), OptionalLong.empty()))
            && !known.contains(new Held(message.partitionId(), OptionalLong.of(message.offset())))).isPresent();
    }

    /** Returns whether the server still knows the lease, for any of its messages. */
    boolean extend() {
        long now = context.now();
        return switch (context.calls().extend(id, size > 1)) {
            case ConsumerCalls.Ended _ -> {
                hasEnded = true;
                yield false;
            }
            case ConsumerCalls.Renewed(Optional<Set<Held>> listed) -> {
                renewedAt = now;
                listed.ifPresent(_ -> held = listed);
                yield true;
            }
        };
    }

    /**
     * Renews after a third of the lease, and in place of each heartbeat that is not heard. A renewal that has failed is repeated after a
     * twentieth. Only one thread may call this.
     */
    void renewIfDue(Executor threads) {
        long now = context.now();
        boolean showsLife = context.isTransactional() && now - triedAt >= ConsumerCalls.HEARTBEAT_PAUSE.toNanos()
            && context.calls().areHeartbeatsUnheard();
        boolean isDue = !hasEnded && (showsLife || now - renewedAt >= length / 3 && now - triedAt >= length / 20);
        if (renewalsInFlight.get() == 0 && (isDue || isRenewalRequested)) {
            isRenewalRequested = false;
            threads.execute(this::renew);
            triedAt = now;
            renewalsInFlight.incrementAndGet();
        }
    }

    void requestRenewal() {
        isRenewalRequested = true;
    }

    /** Whether the supplier has given a token to a renewal since then. */
    boolean hadTokenSince(long time) {
        return hadTokenAt - time > 0;
    }

    private void renew() {
        long start = context.now();
        try {
            extend();
            hadTokenAt = start;
        } catch (RuntimeException e) {
            if (!(e instanceof FailedCalls.NoTokenException)) {
                hadTokenAt = start;
            }
            boolean warns = !hasWarned && e instanceof CallFailedException failed
                && (FailedCalls.isRejected(failed.status()) || FailedCalls.isDenied(failed.status()));
            if (warns) {
                hasWarned = true;
            }
            ConsumerContext.LOG.log(warns ? Level.WARNING : Level.DEBUG,
                "A lease of queue " + context.subscription().queue() + " was not renewed; the next renewal may be in time", e);
        } finally {
            renewalsInFlight.decrementAndGet();
        }
    }

    /** Undoes the delivery, including its attempt number. On an ordered partition, pass all unsettled messages of the lease. */
    void release(List<ReceivedMessage> messages) {
        if (!isOrdered || messages.size() == size) {
            context.calls().release(id, OptionalLong.empty(), offsetsOf(messages));
        } else {
            messages.stream().collect(Collectors.groupingBy(one -> one.message().partitionId()))
                .forEach((partition, own) -> context.calls().release(id, OptionalLong.of(partition), offsetsOf(own)));
        }
    }

    /** Ends the lease of an ordered partition with this message. The later ones wait in the queue again. */
    void shorten(Message last) {
        context.calls().shorten(id, last.partitionId(), last.offset());
    }

    private static List<Long> offsetsOf(List<ReceivedMessage> messages) {
        return messages.stream().map(one -> one.message().offset()).toList();
    }
}
