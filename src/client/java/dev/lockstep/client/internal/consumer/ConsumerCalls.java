package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.consumer.PopSizer.Sizes;
import dev.lockstep.client.internal.sharing.SharedCalls;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What one consumer asks of the server. Nothing behind this interface is known to the consumer, so tests can script it. */
@NullMarked
public interface ConsumerCalls {
    /** The time between two heartbeats. */
    Duration HEARTBEAT_PAUSE = Duration.ofSeconds(2);

    /** A step that the server can be sent. Each method begins a commit, and each call of its result tries that same commit again. */
    interface Sendable {
        /**
         * The step of one job. If the server refuses its error text, a plain one takes its place.
         *
         * @param job lets the step share a call with those of other threads
         */
        Supplier<Committed> ofJob(Optional<Sizes> pop, @Nullable String traceparent, Optional<SharedCalls.Member> job);

        /** The acks of several jobs. If the server refuses their size or content, a try throws an exception that will not pass. */
        Supplier<Committed> ofJobs(Optional<Sizes> pop);
    }

    /** @param deadLetters the indexes of the step's acks that have made one */
    record Committed(Set<Integer> deadLetters, Optional<PopResult> popped) {
    }

    /** The answer to a renewal. */
    sealed interface Renewal {
    }

    /** The server no longer knows the lease. */
    record Ended() implements Renewal {
    }

    /** @param held what the lease still covers; empty if the server has not listed that */
    record Renewed(Optional<Set<Held>> held) implements Renewal {
    }

    /** A message of a work queue, or an ordered partition without an offset. */
    record Held(long partitionId, OptionalLong offset) {
    }

    /** Leases messages, and waits so long for the first. Before the first pop, the subscription is compared with its group. */
    Optional<PopResult> pop(Sizes sizes, Duration wait) throws IOException, InterruptedException;

    /** Waits at most so long, and returns whether the queue may have messages. It leases nothing. */
    boolean awaitReady(Duration wait) throws IOException, InterruptedException;

    /** @throws IllegalArgumentException if the server cannot be told this step */
    Sendable prepare(Step step);

    /** Sends the acks of successful jobs once. Returns the server's reason for each that it has rejected, by index. */
    Map<Integer, String> ackAll(List<Ack> acks);

    /** Waits before a failed call is repeated. False if the client's patience has ended, or the thread is interrupted. */
    boolean awaitRepetition(int failures, long firstFailureNanos);

    /** Gives up after a quarter of the lease, so that another renewal can still be in time. */
    Renewal extend(String leaseId, boolean listsHeld);

    /** Undoes deliveries, of one partition if that is given. It is retried for only two seconds. */
    void release(String leaseId, OptionalLong partitionId, List<Long> offsets);

    /** Ends the lease of an ordered partition with this offset. */
    void shorten(String leaseId, long partitionId, long lastOffset);

    /** Tells the server from now on that the consumer lives. */
    void startHeartbeats();

    void stopHeartbeats();

    /** Whether a server has heard heartbeats, but none lately. Only renewals then show that the consumer lives. */
    boolean areHeartbeatsUnheard();
}
