package dev.lockstep.worker;

import dev.lockstep.delivery.HeldMessage;
import dev.lockstep.delivery.HeldMessages;
import dev.lockstep.delivery.LeaseService;
import dev.lockstep.delivery.WorkQueue;
import dev.lockstep.delivery.WorkQueue.HoldAttempt;
import dev.lockstep.delivery.WorkQueue.LeaseAttempt;
import dev.lockstep.delivery.WorkQueue.LeasedBatch;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.NewTransactionService;
import dev.lockstep.worker.Disposition.Action;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Transactional mode: the claim, the handler's work and the settlement are one transaction. Work that must be undone ends in a JTA
 * rollback, so that caches, observers and other resources undo it too. The message is reserved before that, and settled in a new transaction.
 *
 * <p>This is not an EJB: the size of an instance pool would limit the number of handlers, and a failure that leaves an EJB ends its
 * transaction.
 */
@ApplicationScoped
public class TransactionalModeService {
    /** The delay before a message is handled again whose attempt does not count. */
    static final Duration PAUSE = Duration.ofMillis(200);
    /** To settle a failed message while connections are lost. */
    private static final int MAX_TRIES = 3;
    private static final System.Logger LOG = System.getLogger(TransactionalModeService.class.getName());

    @Inject
    private HeldMessages messages;
    @Inject
    private LeaseService leases;
    @Inject
    private HandlerSettlementService settlements;
    @Inject
    private WorkerTransactionService transaction;
    @Inject
    private NewTransactionService otherTransaction;
    @Inject
    private UncountedFailures uncounted;

    /** Handles the partition's next message, if there is one. Returns when to look at the partition again; empty to wait for an event. */
    Optional<Duration> handleNext(Worker worker, long partitionId) {
        WorkQueue queue = worker.queue();
        Object key = null;
        HoldAttempt attempt = HoldAttempt.MUST_LEASE;
        if (!queue.isLimited()) {
            key = transaction.begin(worker.plan().timeoutSeconds());
            attempt = hold(() -> messages.hold(queue, partitionId));
        }
        if (attempt.mustLease()) {
            transaction.rollBack();
            LeaseAttempt leased = queue.lease(partitionId);
            if (leased.lease() == null) {
                return Optional.ofNullable(leased.later());
            }
            key = transaction.begin(worker.plan().timeoutSeconds());
            attempt = hold(leased.lease());
        }
        if (attempt.moved()) {
            transaction.commit();
            return Optional.ofNullable(attempt.later());
        }
        if (attempt.held() == null) {
            transaction.rollBack();
            if (attempt.newCursorAt() == null) {
                return Optional.ofNullable(attempt.later());
            }
            leases.createCursor(queue.request().group(), partitionId, attempt.newCursorAt());
            return Optional.of(Duration.ZERO);
        }
        Object own = key;
        HandlerCall call = worker.call(attempt.held(), () -> false, () -> transaction.isCurrent(own));
        Disposition disposition = call.run();
        return finish(call, key, worker.isAbandoned() ? Disposition.abandoned("stopped") : disposition);
    }

    private HoldAttempt hold(Supplier<HoldAttempt> attempt) {
        try {
            return attempt.get();
        } catch (RuntimeException e) {
            transaction.rollBack();
            throw e;
        }
    }

    private HoldAttempt hold(LeasedBatch lease) {
        try {
            return hold(() -> messages.hold(lease));
        } catch (RuntimeException e) {
            release(lease);
            throw e;
        }
    }

    private Optional<Duration> finish(HandlerCall call, Object key, Disposition disposition) {
        if (!disposition.keepsWork()) {
            return undo(call, key, disposition);
        }
        if (!transaction.isActive(key)) {
            return undo(call, key, call.failed(whyNotActive(call, key), null));
        }
        try {
            settlements.complete(call, disposition);
            transaction.commit();
        } catch (RuntimeException e) {
            return undo(call, key, call.dispositionOfStep(e));
        }
        return report(call, disposition, Kind.SUCCEEDED);
    }

    private String whyNotActive(HandlerCall call, Object key) {
        if (transaction.isMarkedForRollback(key)) {
            return "the handler's transaction was marked for rollback: by setRollbackOnly, by an exception that left a transactional method, or "
                + "by its timeout (after " + call.age().toMillis() + " ms)";
        }
        return "the handler's transaction had ended before the handler returned, after " + call.age().toMillis()
            + " ms: it timed out, or the handler ended it";
    }

    /** Rolls everything back, and settles the message at the same attempt. */
    private Optional<Duration> undo(HandlerCall call, Object key, Disposition asked) {
        Disposition disposition = uncounted.judge(call, asked);
        if (disposition.action() == Action.ABANDON) {
            return lose(call, disposition, disposition.reason());
        }
        if (transaction.isActive(key) || transaction.isMarkedForRollback(key)) {
            reserve(call.held());
        }
        for (int tries = 1; ; tries++) {
            try {
                transaction.begin(0);
                Kind outcome = messages.takeBack(call.held()) ? settlements.settle(call, disposition) : null;
                transaction.commit();
                return outcome == null ? lose(call, disposition, "another worker has the message now") : report(call, disposition, outcome);
            } catch (RuntimeException e) {
                if (tries == MAX_TRIES || !DatabaseFailure.of(e).isOutage()) {
                    return lose(call, disposition, Disposition.text(e));
                }
            }
        }
    }

    /** Takes one of the pool's spare connections, because the handler's still locks the cursor. */
    private void reserve(HeldMessage held) {
        try {
            otherTransaction.call(() -> {
                messages.reserve(held);
                return null;
            });
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "a failed message was not reserved, and may be delivered before its delay: {0}", e.toString());
        }
    }

    private Optional<Duration> lose(HandlerCall call, Disposition disposition, String why) {
        transaction.rollBack();
        release(call.held().lease());
        call.reportAbandoned(disposition, why);
        return Optional.of(PAUSE);
    }

    /** The attempt does not count. @param lease null without one */
    private void release(LeasedBatch lease) {
        try {
            if (lease != null) {
                leases.release(lease, PAUSE.toMillis());
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "a lease could not be released, and will expire", e);
        }
    }

    private Optional<Duration> report(HandlerCall call, Disposition disposition, Kind outcome) {
        uncounted.forget(call);
        call.report(disposition, outcome);
        if (outcome == Kind.RETRIED) {
            return Optional.of(Duration.ofMillis(disposition.delayMillis()));
        }
        return call.held().more() ? Optional.of(Duration.ZERO) : Optional.empty();
    }
}
