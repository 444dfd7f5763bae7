package dev.lockstep.pull;

import static dev.lockstep.platform.error.Refusal.require;

import dev.lockstep.backlog.UnfinishedPartitions;
import dev.lockstep.claim.Candidate;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.MessageMemory;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.claim.PoppedMessage;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.cursor.LeaseRepository;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.internal.JmsQueues;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.pop.PopCall;
import dev.lockstep.pop.Pops;
import dev.lockstep.pop.WaitingPops;
import dev.lockstep.queues.Peek;
import dev.lockstep.queues.Queues;
import dev.lockstep.ready.WaitingPop;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Pops that wait in their caller's thread, peeks, and takes of chosen messages. Must not be called inside a transaction. */
@NullMarked
@ApplicationScoped
public class Pulls {
    @Inject
    private Pops pops;

    @Inject
    private WaitingPops waiting;

    @Inject
    private ReleaseRepository releases;
    @Inject
    private AfterCommit afterCommit;

    @Inject
    private PeekRepository peeks;
    @Inject
    private UnfinishedPartitions unfinished;

    @Inject
    private LeaseRepository leaseRows;

    @Inject
    private Transactions transactions;

    /** Leases the next message. An interrupt ends the wait. */
    public Optional<PoppedMessage> pop(Caller caller, String queue, String group, long leaseSeconds, Duration wait) {
        return pop(caller, queue, request(group, leaseSeconds, 1), wait).stream().findFirst();
    }

    /** As {@link Queues#receive} says. */
    public List<PoppedMessage> receive(Caller caller, String queue, String group, int most, Duration wait) {
        return pop(caller, queue, request(group, JmsQueues.LEASE_SECONDS, most).ofJms(), wait);
    }

    private List<PoppedMessage> pop(Caller caller, String queue, PopRequest request, Duration wait) {
        require(!wait.isNegative() && wait.toMillis() <= PopRequest.MAX_TIMEOUT_MILLIS, "a pop waits 0 to 60 seconds");
        PopTarget target = PopTarget.queue(queue);
        Delivery delivery = pops.attempt(caller, target, request);
        if (!delivery.isEmpty() || wait.isZero()) {
            return delivery.messages();
        }
        // the wait only wakes this thread, so that no message is leased for a caller that has gone
        long end = System.nanoTime() + wait.toNanos();
        while (delivery.isEmpty() && end - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            CountDownLatch ready = new CountDownLatch(1);
            WaitingPop pop = WaitingPop.ofWorker(caller, target, request, ready::countDown);
            if (!pops.areClosed()) {
                waiting.await(pop);
            }
            try {
                delivery = ready.await(end - System.nanoTime(), TimeUnit.NANOSECONDS) ? pops.attempt(caller, target, request) : delivery;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                waiting.leave(pop);
            }
        }
        return delivery.messages();
    }

    /** Leases up to so many messages, without waiting. */
    public List<PoppedMessage> pop(Caller caller, String queue, String group, int most, long leaseSeconds) {
        return pop(caller, queue, request(group, leaseSeconds, most), Duration.ZERO);
    }

    /** Undoes the delivery of messages that still have this lease: on one of its partitions, or with null on all. */
    public void release(Caller caller, String group, String leaseId, @Nullable String partitionId, List<Long> offsets) {
        require(!offsets.isEmpty() && offsets.stream().allMatch(one -> one != null && one >= 0), "offsets must be numbers from 0");
        LeaseId lease = partOf(leaseId, partitionId);
        transactions.run(() ->
            afterCommit.fire(releases.release(caller.tenant(), group.isEmpty() ? Ack.QUEUE_MODE : group, lease, offsets)));
    }

    /** Undoes the delivery of the messages behind an offset of an ordered partition. */
    void shorten(Caller caller, String group, String leaseId, String partitionId, long lastOffset) {
        require(lastOffset >= 0, "lastOffset must be a number from 0");
        LeaseId lease = partOf(leaseId, partitionId);
        transactions.run(() -> releases.shorten(caller.tenant(), group.isEmpty() ? Ack.QUEUE_MODE : group, lease, lastOffset));
    }

    private static LeaseId partOf(String leaseId, @Nullable String partitionId) {
        LeaseId whole = LeaseId.parse(leaseId).orElseThrow(() -> new Refusal(ErrorCode.BAD_REQUEST, "leaseId is none that a pop returns"));
        LeaseId lease = new LeaseId(whole.token(),
            whole.partitionIds().stream().filter(id -> partitionId == null || partitionId.equals(id.toString())).toList());
        require(!lease.partitionIds().isEmpty(), "partitionId is none of the lease");
        return lease;
    }

    /** Selectors keep asking what is deliverable, so they skip the finished partitions of a large queue. A browser looks at all. */
    public List<Peek.Found> peek(Caller caller, Peek page) {
        Optional<List<Long>> known = page.deliverable() && !page.isOfDefault() ? unfinished.ofDefaultGroup(caller.tenant(), page.queue())
            : Optional.empty();
        return transactions.call(() -> known.map(ids -> peeks.read(caller.tenant(), page, ids))
            .orElseGet(() -> peeks.read(caller.tenant(), page)));
    }

    /** Leases the first of these messages that can be delivered to a consumer without a group. */
    public Optional<LeasedBatch> take(Caller caller, String queue, String partition, List<Long> offsets, long leaseSeconds) {
        return take(caller, queue, partition, offsets, leaseSeconds, MessageMemory.NONE, "");
    }

    /** The same for a handler. */
    public Optional<LeasedBatch> take(Caller caller, String queue, String partition, List<Long> offsets, long leaseSeconds,
                                      MessageMemory memory, String holder) {
        require(!offsets.isEmpty() && offsets.size() <= Queues.MAX_OFFSETS && offsets.stream().allMatch(one -> one != null && one >= 0),
            "offsets must be 1 to " + Queues.MAX_OFFSETS + " numbers from 0");
        PopRequest request = request("", leaseSeconds, 1).reserving(memory).heldBy(holder);
        PopTarget target = PopTarget.partition(queue, partition.isEmpty() ? Push.DEFAULT_PARTITION : partition);
        long reached = -1;
        while (!pops.areClosed()) {
            Delivery delivery = pops.claimNamed(caller.tenant(), request,
                new PopCall.Named(target, offsets));
            if (!delivery.isEmpty()) {
                return Optional.of(new LeasedBatch(request, delivery));
            }
            Candidate shared = delivery.decision().shared();
            // one transaction moves a shared cursor only so far
            if (shared == null || shared.next() <= reached || shared.next() > Collections.max(offsets)) {
                break;
            }
            reached = shared.next();
        }
        return Optional.empty();
    }

    /** False if the lease has ended. */
    public boolean extend(Caller caller, String leaseId, long seconds) {
        require(seconds >= 1 && seconds <= LeaseId.MAX_SECONDS, "a lease lasts 1 to " + LeaseId.MAX_SECONDS + " seconds");
        return LeaseId.parse(leaseId).filter(lease -> !transactions.call(() -> leaseRows.extend(caller.tenant(), lease, seconds)).isEmpty())
            .isPresent();
    }

    private static PopRequest request(String group, long leaseSeconds, int most) {
        require(most >= 1, "a pop takes at least 1 message");
        require(leaseSeconds >= 0 && leaseSeconds <= LeaseId.MAX_SECONDS, "leaseSeconds must be 0 to " + LeaseId.MAX_SECONDS);
        return new PopRequest(most, 1, false, 0, group.isEmpty() ? Ack.QUEUE_MODE : group, false, leaseSeconds,
            new PopRequest.Subscription(SubscriptionMode.NEW, null), false);
    }
}
