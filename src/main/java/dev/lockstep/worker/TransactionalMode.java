package dev.lockstep.worker;

import dev.lockstep.append.Detours;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldMessages;
import dev.lockstep.hold.Recheck;
import dev.lockstep.platform.database.BeforeCommit;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.NewTransactionService;
import dev.lockstep.worker.Assignment.Ending;
import dev.lockstep.worker.Disposition.Action;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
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

    /** Calls the handler and settles. If the deadline expires, the thread that notices it settles instead. */
    void handle(RunningHandler worker, LeasingSource source, Assignment taken, Deadline deadline) {
        Ending ending = Ending.after(MessageSource.PAUSE);
        try {
            HandlerTransaction work = new HandlerTransaction(worker, taken, deadline,
                new HandlerTransaction.Services(transaction, settlements, beforeCommit, detours, uncounted, this::reserve));
            start(deadline, worker.plan(), work, timeout -> timeOut(source, taken, work, deadline, timeout));
            Disposition disposition = work.run();
            if (deadline.meet()) {
                ending = disposition.keepsWork() ? reportCommit(worker, work) : undo(source, work, checkMarkers(work, disposition));
            }
        } catch (RuntimeException | Error e) {
            if (deadline.meet()) {
                transaction.rollBack();
                source.redeliver(taken.messages());
            }
            throw e;
        } finally {
            boolean isInTime = deadline.meet();
            transaction.rollBack();
            if (isInTime) {
                taken.end(ending);
            }
        }
    }

    /** A rollback from another thread would wait for a running statement, and not every server has one. So the connection is closed. */
    private void start(Deadline deadline, HandlerPlan plan, HandlerTransaction work, Consumer<Throwable> settle) {
        int seconds = transaction.timeoutSeconds(plan.timeoutSeconds());
        if (seconds > 0) {
            transaction.register(deadline);
            deadline.start(seconds, () -> work.last().askToStop(), () -> {
                work.reserve();
                work.session().disconnect();
            }, settle);
        }
    }

    private void timeOut(LeasingSource source, Assignment taken, HandlerTransaction work, Deadline deadline, Throwable timeout) {
        Ending ending = Ending.after(MessageSource.PAUSE);
        try {
            ending = undo(source, work, work.last().timeOut(timeout));
        } finally {
            transaction.rollBack();
            taken.end(ending);
            // while a thread hangs in the flush, WildFly rolls back without telling anybody
            transaction.rollbackDelay().ifPresent(deadline::assumeEndWithin);
        }
    }

    private Ending reportCommit(RunningHandler worker, HandlerTransaction work) {
        Runnable reports = () -> work.completed().forEach(one -> report(one.call(), one.disposition(), Kind.SUCCEEDED));
        work.appended().ifPresentOrElse(condition -> worker.completer().after(condition, reports), reports);
        return afterSettling(work.last());
    }

    /** After a failed flush, checks the step's markers: if the work was applied before, a unique key violation is no failure. */
    private Disposition checkMarkers(HandlerTransaction work, Disposition failure) {
        HandlerCall call = work.last();
        if (!work.hasFailedInFlush() || !failure.failed() || work.calls().size() > 1 || call.output().step().keys().isEmpty()) {
            return failure;
        }
        try {
            transaction.begin(0);
            return settlements.tryKeys(call).map(refused -> uncounted.judge(call, refused)).orElse(failure);
        } catch (RuntimeException e) {
            return Disposition.ofDatabase(e).map(lost -> uncounted.judge(call, lost)).orElse(failure);
        } finally {
            transaction.rollBack();
        }
    }

    private Ending undo(LeasingSource source, HandlerTransaction work, Disposition disposition) {
        if (work.calls().size() == 1) {
            return settleUndone(source, work.last(), disposition);
        }
        Disposition again = Disposition.abandoned("its shared transaction was undone: " + disposition.reason());
        work.calls().forEach(call -> call.reportAbandoned(again, again.reason()));
        return new Ending(Recheck.NOW, work.calls().stream().map(HandlerCall::held).toList());
    }

    /** Settles a message whose work is rolled back, at the same attempt. */
    private Ending settleUndone(LeasingSource source, HandlerCall call, Disposition disposition) {
        if (disposition.action() == Action.ABANDON) {
            return abandon(source, call, disposition, disposition.reason());
        }
        for (int tries = 1; ; tries++) {
            try {
                transaction.begin(0);
                Kind outcome = messages.takeBack(call.held()) ? settlements.settle(call, disposition) : null;
                transaction.commit();
                if (outcome == Kind.RETRIED) {
                    source.awaitRedelivery(call.held());
                }
                return outcome == null ? abandon(source, call, disposition, "another worker has the message now")
                    : report(call, disposition, outcome);
            } catch (RuntimeException e) {
                if (tries == MAX_TRIES || !DatabaseFailure.of(e).isOutage()) {
                    return abandon(source, call, disposition, Disposition.text(e));
                }
            }
        }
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

    private Ending abandon(LeasingSource source, HandlerCall call, Disposition disposition, String why) {
        transaction.rollBack();
        source.redeliver(List.of(call.held()));
        call.reportAbandoned(disposition, why);
        return Ending.after(MessageSource.PAUSE);
    }

    private Ending report(HandlerCall call, Disposition disposition, Kind outcome) {
        uncounted.forget(call);
        call.report(disposition, outcome);
        return outcome == Kind.RETRIED ? Ending.after(Duration.ofMillis(disposition.delayMillis())) : afterSettling(call);
    }

    private static Ending afterSettling(HandlerCall call) {
        return Ending.of(call.held().more() ? Recheck.NOW : Recheck.ON_EVENT);
    }
}
