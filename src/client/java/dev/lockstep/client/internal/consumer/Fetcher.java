package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.consumer.PopSizer.Sizes;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Pops for all threads of a consumer. */
@NullMarked
final class Fetcher {
    /** Short, because a stop waits for the response. Cancelling a pop could leave its messages leased to nobody. */
    private static final Duration WAIT = Duration.ofMillis(500);
    private static final Duration IDLE_WAIT = Duration.ofSeconds(30);

    private final ConsumerContext context;
    private final PrefetchBuffer buffer;
    private final HotPartitionWarning hotPartitionWarning;
    private long nextIdleWaitAt;
    private volatile boolean isInIdleWait;

    Fetcher(ConsumerContext context, PrefetchBuffer buffer) {
        this.context = context;
        this.buffer = buffer;
        this.nextIdleWaitAt = context.now();
        this.hotPartitionWarning = new HotPartitionWarning(context.subscription());
    }

    /** Returns whether it has got messages. */
    boolean pop(Sizes sizes) throws IOException, InterruptedException {
        Optional<PopResult> popped = context.calls().pop(sizes, WAIT);
        popped.ifPresent(this::store);
        return popped.isPresent();
    }

    /**
     * Waits until the queue may have messages, in long requests that lease nothing. If such a request fails, the consumer only pops
     * for a while. The pops then report any real failure.
     */
    void awaitMessages(BooleanSupplier goesOn) throws InterruptedException {
        isInIdleWait = true;
        try {
            boolean isReady = context.now() - nextIdleWaitAt < 0;
            while (!isReady && goesOn.getAsBoolean() && !context.isClosing()) {
                isReady = context.calls().awaitReady(IDLE_WAIT);
            }
        } catch (IOException e) {
            ConsumerContext.LOG.log(System.Logger.Level.DEBUG, "The consumer cannot wait without a pop", e);
            nextIdleWaitAt = context.now() + IDLE_WAIT.toNanos();
        } finally {
            isInIdleWait = false;
        }
    }

    /** Whether no pop is in flight, so that a stop may interrupt the fetching thread. */
    boolean isInIdleWait() {
        return isInIdleWait;
    }

    /** Returns the pop for a step that frees the given number of slots. Empty if the consumer needs no messages. */
    Optional<Sizes> popOfStep(int slots) {
        return slots == 0 || context.isClosing() || context.timedOutCalls().areTooMany() ? Optional.empty() : buffer.demandOf(slots);
    }

    /** Buffers the messages of a pop, which may have been part of a step. */
    void store(PopResult result) {
        PoppedBatch popped = PoppedBatch.of(context, result);
        try {
            buffer.add(popped);
        } finally {
            context.wakeup().ring();
        }
        hotPartitionWarning.note(popped);
    }
}
