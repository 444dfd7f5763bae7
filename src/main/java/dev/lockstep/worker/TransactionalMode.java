package dev.lockstep.worker;

import dev.lockstep.append.Detours;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldMessages;
import dev.lockstep.hold.Recheck;
import dev.lockstep.internal.CallState;
import dev.lockstep.platform.database.BeforeCommit;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.NewTransactionService;
import dev.lockstep.worker.Assignment.Ending;
import dev.lockstep.worker.Disposition.Action;
import dev.lockstep.worker.HandlerTransaction.Attempt;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Transactional mode: the handler's work and the settlement are one transaction. Work that must be undone ends in a JTA rollback, so that
 * caches, observers and other resources undo it too. A reservation or a lease keeps the message until a new transaction settles it.
 *
 * <p>This is no EJB: an instance pool would limit the number of handlers, and a failure that leaves an EJB ends its transaction.
 */
@NullMarked
@ApplicationScoped
public class TransactionalMode {
    /** How often the settlement of a failed message is tried if its connection is lost. */
    private static final int MAX_TRIES = 3;
    private static final System.Logger LOG = System.getLogger(TransactionalMode.class.getName());

    @Inject
    private HeldMessages messages;
    @Inject
    private HandlerSettlementService settlements;
    @Inject
    private WorkerTransactionService transaction;
    @Inject
    private NewTransactionService otherTransaction;
    @Inject
    private UncountedFailures uncounted;
    @Inject
    private Detours detours;
    @Inject
    private BeforeCommit beforeCommit;
    @Inject
    private UnansweredCommitRepository unanswered;

    /**
     * Calls the handler, ends the transaction that the source has begun, and settles.
     *
     * @param watch gets the deadline of the call. If that takes the call over, it settles instead
     */
    void handle(RunningHandler worker, LeaseReleases releases, Assignment taken, Consumer<Deadline> watch) {
        CallState state = new CallState();
        Ending ending = Ending.after(MessageSource.PAUSE);
        boolean isTakenOver = false;
        try {
            Object key = transaction.key();
            HandlerCall call = worker.call(taken.messages(), state, () -> transaction.isCurrent(key));
            Optional<Disposition> earlier = worker.lateFailures().takeBefore(call.held().message().id(), call.attempt());
            if (earlier.isPresent()) {
                transaction.rollBack();
                ending = undo(releases, call, earlier.get());
                return;
            }
            HandlerTransaction work = new HandlerTransaction(call, key,
                new HandlerTransaction.Services(transaction, settlements, beforeCommit, detours, uncounted, this::reserve));
            Deadline deadline = new Deadline(state, transaction.timeout(worker.plan().timeout()), transaction.rollbackDelay(),
                new Deadline.Takeover(call::timeOut, work::disconnect, late -> undoAndEnd(releases, taken, call, late)));
            transaction.register(deadline);
            watch.accept(deadline);
            deadline.watchEnd(() -> rescue(worker, releases, taken, call, work));
            Attempt attempt;
            try {
                attempt = work.run(worker.application());
            } finally {
                deadline.endWatch();
            }
            if (work.isUnanswered()) {
                evictAfterEnd(worker, call);
            }
            isTakenOver = attempt.outcome() == HandlerTransaction.Outcome.TAKEN_OVER;
            ending = switch (attempt.outcome()) {
                case COMMITTED -> reportCommit(worker, work, call, attempt.disposition());
                case ROLLED_BACK -> undo(releases, call, attempt.disposition());
                case FAILED_IN_FLUSH -> undo(releases, call, checkMarkers(call, attempt.disposition()));
                case FAILED_IN_COMMIT -> undoCommit(worker, releases, call, attempt.disposition());
                case TAKEN_OVER -> ending;
            };
        } catch (RuntimeException | Error e) {
            if (state.finish()) {
                transaction.rollBack();
                releases.redeliver(taken.messages());
            }
            throw e;
        } finally {
            boolean isOwn = state.finish() && !isTakenOver;
            transaction.rollBack();
            if (isOwn) {
                taken.end(ending);
            }
        }
    }

    /** Waits for the transaction to end, and empties the caches again. A reader may have cached old rows before the late commit. */
    private void evictAfterEnd(RunningHandler worker, HandlerCall call) {
        for (int tries = 1; tries <= MAX_TRIES; tries++) {
            try {
                transaction.begin(Duration.ZERO);
                unanswered.awaitEnd(call.held());
                break;
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "the end of a commit that got no answer was not seen", e);
                if (!DatabaseFailure.of(e).isOutage()) {
                    break;
                }
            } finally {
                transaction.rollBack();
            }
        }
        worker.application().evictCaches();
    }

    /** Frees what waits for a thread that hangs in a callback. That thread keeps its slot, and an interrupt could lose its callback. */
    private void rescue(RunningHandler worker, LeaseReleases releases, Assignment taken, HandlerCall call, HandlerTransaction work) {
        call.reportStuck();
        if (work.isUnanswered()) {
            worker.application().evictCaches();
        }
        Optional<Disposition> undone = work.takeOverRollback();
        if (undone.isPresent()) {
            undoAndEnd(releases, taken, call, undone.get());
        } else if (!call.held().isShared()) {
            // if the commit is still under way, its lock keeps other slots from the partition
            taken.end(new Assignment.Done(Recheck.NOW));
        }
        releases.releaseBuffered();
    }

    /** Runs in the thread that has taken the call over. */
    private void undoAndEnd(LeaseReleases releases, Assignment taken, HandlerCall call, Disposition disposition) {
        Ending ending = Ending.after(MessageSource.PAUSE);
        try {
            ending = undo(releases, call, disposition);
        } finally {
            transaction.rollBack();
            taken.end(ending);
        }
    }

    private Ending reportCommit(RunningHandler worker, HandlerTransaction work, HandlerCall call, Disposition disposition) {
        Runnable report = () -> report(call, disposition, Kind.SUCCEEDED);
        work.appended().ifPresentOrElse(arrival -> worker.completer().after(arrival, report), report);
        return afterSettling(call);
    }

    /** After a failed flush, checks the step's markers: if the work was applied before, a unique key violation is no failure. */
    private Disposition checkMarkers(HandlerCall call, Disposition failure) {
        if (!failure.failed() || call.hasSeveral() || call.output().step().keys().isEmpty()) {
            return failure;
        }
        try {
            transaction.begin(Duration.ZERO);
            return settlements.tryKeys(call).map(refused -> uncounted.judge(call, refused)).orElse(failure);
        } catch (RuntimeException e) {
            return Disposition.ofDatabase(e).map(lost -> uncounted.judge(call, lost)).orElse(failure);
        } finally {
            transaction.rollBack();
        }
    }

    private Ending undoCommit(RunningHandler worker, LeaseReleases releases, HandlerCall call, Disposition disposition) {
        if (!call.held().isShared()) {
            return undo(releases, call, disposition);
        }
        return undo(releases, call, disposition, why -> {
            worker.lateFailures().keep(call.held().message().id(), call.attempt(), disposition);
            releases.awaitRedelivery(call.held());
            call.reportAbandoned(Disposition.abandoned(why), "its commit has outlasted the lease, and its failure counts later");
            return Ending.after(Duration.ZERO);
        });
    }

    /** Settles the messages of a call whose work is rolled back, at the same attempt. */
    private Ending undo(LeaseReleases releases, HandlerCall call, Disposition disposition) {
        return undo(releases, call, disposition, why -> abandon(releases, call, disposition, why, true));
    }

    private Ending undo(LeaseReleases releases, HandlerCall call, Disposition disposition, Function<String, Ending> ifAckIsRejected) {
        if (call.hasSeveral()) {
            call.reportSplit(disposition);
            return new Assignment.Split();
        }
        if (disposition.action() == Action.ABANDON) {
            return abandon(releases, call, disposition, disposition.reason(), call.isLeaseLost());
        }
        for (int tries = 1; ; tries++) {
            try {
                Optional<Kind> outcome = settleUndone(call, disposition);
                if (outcome.isEmpty()) {
                    return abandon(releases, call, disposition, "another worker has the message now", false);
                }
                if (outcome.get() == Kind.RETRIED) {
                    releases.awaitRedelivery(call.held());
                }
                return report(call, disposition, outcome.get());
            } catch (RuntimeException e) {
                if (Disposition.isRejectedAck(e)) {
                    return ifAckIsRejected.apply(Disposition.text(e));
                }
                if (tries == MAX_TRIES || !DatabaseFailure.of(e).isOutage()) {
                    return abandon(releases, call, disposition, Disposition.text(e), false);
                }
            }
        }
    }

    /** Empty if another worker has had the message since the rollback. Under a lease, failures share their commits. */
    private Optional<Kind> settleUndone(HandlerCall call, Disposition disposition) {
        if (call.held().isShared()) {
            transaction.rollBack();
            return Optional.of(settlements.settleAndCommit(call, disposition));
        }
        transaction.begin(Duration.ZERO);
        Optional<Kind> outcome = messages.takeBack(call.held()) ? Optional.of(settlements.settle(call, disposition)) : Optional.empty();
        transaction.commit();
        return outcome;
    }

    /** Takes one of the pool's spare connections, because the handler's still locks the cursor. */
    private void reserve(HeldMessage held) {
        try {
            otherTransaction.call(() -> {
                messages.reserve(held);
                return true;
            });
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "a failed message was not reserved, and may come before its delay: {0}", e.toString());
        }
    }

    private Ending abandon(LeaseReleases releases, HandlerCall call, Disposition disposition, String why, boolean isLeaseLost) {
        transaction.rollBack();
        releases.redeliver(call.allHeld());
        if (isLeaseLost) {
            call.reportLeaseLost(disposition, why);
        } else {
            call.reportAbandoned(disposition, why);
        }
        return Ending.after(MessageSource.PAUSE);
    }

    private Ending report(HandlerCall call, Disposition disposition, Kind outcome) {
        uncounted.forget(call);
        call.report(disposition, outcome);
        boolean comesAgain = outcome == Kind.RETRIED || outcome == Kind.ABANDONED;
        // the next look at the partition finds out how long the queue's back-off is
        Duration delay = disposition.prefersBackoff() ? Duration.ZERO : Duration.ofMillis(disposition.delayMillis());
        return comesAgain ? Ending.after(delay) : afterSettling(call);
    }

    private static Ending afterSettling(HandlerCall call) {
        return new Assignment.Done(call.allHeld().getLast().more() ? Recheck.NOW : Recheck.ON_EVENT);
    }
}
