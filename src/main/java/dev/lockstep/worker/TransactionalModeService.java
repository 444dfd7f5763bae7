package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldMessages;
import dev.lockstep.hold.LeaseService;
import dev.lockstep.hold.WorkQueue;
import dev.lockstep.hold.WorkQueue.HoldAttempt;
import dev.lockstep.hold.WorkQueue.LeaseAttempt;
import dev.lockstep.worker.HandlerTransactions.Ended;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Transactional mode: the claim, the handler's work and the settlement are one transaction. On a work queue a lease takes the place of
 * the claim. This class begins the transaction with its messages, and {@link HandlerTransactions} does the rest.
 *
 * <p>This is not an EJB: the size of an instance pool would limit the number of handlers, and a failure that leaves an EJB ends its
 * transaction.
 */
@ApplicationScoped
public class TransactionalModeService {
    @Inject
    private HeldMessages messages;
    @Inject
    private LeaseService leases;
    @Inject
    private LeaseRenewals renewals;
    @Inject
    private WorkerTransactionService transaction;
    @Inject
    private HandlerTransactions handler;

    Stock newStock() {
        return new Stock(renewals);
    }

    /**
     * Handles the partition's next messages, if there are any; those of a shared cursor only go to the worker's stock. Returns when to look at
     * the partition again; empty to wait for an event.
     */
    Optional<Duration> handleNext(RunningHandler worker, long partitionId) {
        return handleNext(worker, partitionId, worker.plan().batch(), true);
    }

    private Optional<Duration> handleNext(RunningHandler worker, long partitionId, int most, boolean createsCursor) {
        WorkQueue queue = worker.queue();
        Object key = null;
        HoldAttempt attempt = HoldAttempt.MUST_LEASE;
        if (!queue.isLimited() && !queue.isShared(partitionId)) {
            key = transaction.begin(worker.plan().timeoutSeconds());
            attempt = orUndo(List.of(), () -> messages.hold(queue, partitionId, most));
        }
        if (attempt.outcome() == HoldAttempt.Outcome.MUST_LEASE) {
            transaction.rollBack();
            LeaseAttempt leased = queue.lease(partitionId, worker.stock().wanted(worker.plan().concurrency() * most));
            if (leased.lease() == null || leased.lease().isShared()) {
                Optional.ofNullable(leased.lease()).ifPresent(worker.stock()::add);
                return Optional.ofNullable(leased.later());
            }
            key = transaction.begin(worker.plan().timeoutSeconds());
            attempt = orUndo(leased.lease().messages(), () -> messages.hold(leased.lease()));
        }
        if (!attempt.held().isEmpty()) {
            return handle(worker, key, attempt.held());
        }
        if (attempt.outcome() == HoldAttempt.Outcome.MOVED) {
            transaction.commit();
        }
        transaction.rollBack();
        boolean needsCursor = attempt.outcome() == HoldAttempt.Outcome.NEEDS_CURSOR;
        if (needsCursor && createsCursor) {
            leases.createCursors(queue, partitionId);
            return handleNext(worker, partitionId, most, false);
        }
        return needsCursor ? Optional.of(Duration.ZERO) : Optional.ofNullable(attempt.later());
    }

    private Optional<Duration> handle(RunningHandler worker, Object key, List<HeldMessage> held) {
        Deque<HeldMessage> left = new ArrayDeque<>(held);
        Ended ended = handler.run(worker, key, left.remove(), () -> Optional.ofNullable(left.poll()));
        Optional<Duration> lookAgain = ended.lookAgain();
        for (int i = 0; i < ended.undone().size() && lookAgain.filter(Duration::isZero).isPresent() && worker.isWorking(); i++) {
            lookAgain = handleNext(worker, held.get(0).partitionId(), 1, false);
        }
        return lookAgain;
    }

    /** Handles the one message of a lease. */
    void handleLease(RunningHandler worker, HeldMessage.LeasedBatch lease) {
        if (lease.isShared()) {
            worker.stock().add(lease);
            handleStock(worker);
            return;
        }
        Object key = transaction.begin(worker.plan().timeoutSeconds());
        List<HeldMessage> held = orUndo(lease.messages(), () -> messages.hold(lease)).held();
        if (held.isEmpty()) {
            transaction.rollBack();
        } else {
            handler.run(worker, key, held.get(0), Optional::empty);
        }
    }

    /** Handles messages of the worker's stock. Returns false if it has none. */
    boolean handleStock(RunningHandler worker) {
        List<HeldMessage> taken = new ArrayList<>();
        Supplier<Optional<HeldMessage>> next = () -> worker.stock().take().filter(taken::add);
        if (next.get().isEmpty()) {
            return false;
        }
        try {
            Deque<HeldMessage> undone = new ArrayDeque<>(handleLeased(worker, taken, taken.get(0), next).undone());
            while (!undone.isEmpty() && worker.isWorking()) {
                handleLeased(worker, taken, undone.remove(), Optional::empty);
            }
            release(List.copyOf(undone));
            return true;
        } finally {
            worker.stock().done(taken);
        }
    }

    private Ended handleLeased(RunningHandler worker, List<HeldMessage> taken, HeldMessage first, Supplier<Optional<HeldMessage>> more) {
        Object key = transaction.begin(worker.plan().timeoutSeconds());
        String session = orUndo(taken, messages::guard);
        return handler.run(worker, key, first.in(session), () -> more.get().map(next -> next.in(session)));
    }

    /** Releases leased messages that no handler has got. */
    void release(List<HeldMessage> unused) {
        handler.release(unused, Duration.ZERO);
    }

    /** If the beginning of a transaction fails, rolls it back and releases the leased messages. */
    private <T> T orUndo(List<HeldMessage> leased, Supplier<T> beginning) {
        try {
            return beginning.get();
        } catch (RuntimeException e) {
            transaction.rollBack();
            handler.release(leased, HandlerTransactions.PAUSE);
            throw e;
        }
    }
}
