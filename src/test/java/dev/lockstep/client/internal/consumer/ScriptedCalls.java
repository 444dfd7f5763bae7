package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.Subscription;
import dev.lockstep.client.internal.consumer.PopSizer.Sizes;
import dev.lockstep.client.internal.sharing.SharedCalls;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Stands in for the server of a consumer, with a clock that only the test moves. It notes each call in words. */
final class ScriptedCalls implements ConsumerCalls {
    final List<String> calls = new CopyOnWriteArrayList<>();
    final BlockingQueue<PopResult> pops = new LinkedBlockingQueue<>();
    /** The next calls for leases throw these. */
    final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
    /** Each commit takes one, and so waits until the test lets it end. */
    final Semaphore commits = new Semaphore(0);
    volatile Renewal renewal = new Renewed(Optional.empty());
    volatile boolean areHeartbeatsUnheard;

    private final AtomicLong clock = new AtomicLong();

    ConsumerContext context(Subscription subscription, boolean isTransactional) {
        return new ConsumerContext(this, subscription, isTransactional, clock::get, clock::get);
    }

    void pass(Duration time) {
        clock.addAndGet(time.toNanos());
    }

    /** Messages of one partition, with the offsets from 0. */
    static PopResult popOf(int messages, boolean isOrdered) {
        List<PopResult.Delivery> all = LongStream.range(0, messages).mapToObj(offset -> {
            Message message =
                new Message(UUID.randomUUID(), "job" + offset, null, "jobs", "p", 1, offset, "{}", null, Instant.EPOCH, null, Map.of());
            Ack ack = Ack.of(message.transactionId(), 1, "g", "lease").offset(offset);
            return new PopResult.Delivery(new ReceivedMessage(message, 1, ack), "receipt", 0, true, 0);
        }).toList();
        return new PopResult("lease", all, new PopResult.Prefetch(isOrdered, true, messages), true, Optional.empty());
    }

    private void note(String call) {
        calls.add(call);
        RuntimeException failure = failures.poll();
        if (failure != null) {
            throw failure;
        }
    }

    private void commit(List<Ack> acks) {
        calls.add("ack " + acks.stream().map(Ack::transactionId).toList());
        commits.acquireUninterruptibly();
    }

    @Override
    public Optional<PopResult> pop(Sizes sizes, Duration wait) throws InterruptedException {
        return Optional.ofNullable(pops.poll(10, TimeUnit.MILLISECONDS));
    }

    @Override
    public boolean awaitReady(Duration wait) {
        return true;
    }

    @Override
    public Sendable prepare(Step step) {
        Supplier<Committed> commit = () -> {
            commit(step.operations().stream().map(Ack.class::cast).toList());
            return new Committed(Set.of(), Optional.empty());
        };
        return new Sendable() {
            @Override
            public Supplier<Committed> ofJob(Optional<Sizes> pop, String traceparent, Optional<SharedCalls.Member> job) {
                return commit;
            }

            @Override
            public Supplier<Committed> ofJobs(Optional<Sizes> pop) {
                return commit;
            }
        };
    }

    @Override
    public Map<Integer, String> ackAll(List<Ack> acks) {
        commit(acks);
        return Map.of();
    }

    @Override
    public boolean awaitRepetition(int failed, long firstFailureNanos) {
        return false;
    }

    @Override
    public Renewal extend(String leaseId, boolean listsHeld) {
        note("extend");
        return renewal;
    }

    @Override
    public void release(String leaseId, OptionalLong partitionId, List<Long> offsets) {
        note("release " + offsets);
    }

    @Override
    public void shorten(String leaseId, long partitionId, long lastOffset) {
        note("shorten " + lastOffset);
    }

    @Override
    public void startHeartbeats() {
        calls.add("heartbeats");
    }

    @Override
    public void stopHeartbeats() {
        calls.remove("heartbeats");
    }

    @Override
    public boolean areHeartbeatsUnheard() {
        return areHeartbeatsUnheard;
    }
}
