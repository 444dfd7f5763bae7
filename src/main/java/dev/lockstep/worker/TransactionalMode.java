package dev.lockstep.worker;

import dev.lockstep.append.Detours;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldMessages;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.NewTransactionService;
import dev.lockstep.worker.Assignment.Ending;
import dev.lockstep.worker.Disposition.Action;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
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
    /** After so long a transaction takes no further message. */
    private static final Duration MAX_SHARED = Duration.ofMillis(100);
    /** To settle a failed message while connections are lost. */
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

    /** Takes the messages of one transaction, calls the handler and settles. False if there are none. */
    boolean handleNext(RunningHandler worker, MessageSource source) {
        Assignment taken = source.next().orElse(null);
        if (taken == null) {
            return false;
        }
        Ending ending = Ending.after(MessageSource.PAUSE);
        try {
            Object key = transaction.key();
            List<Handled> all = new ArrayList<>();
            do {
                all.add(call(worker, key, taken.next()));
            } while (hasRoom(worker, all) && taken.hasNext());
            ending = settle(worker, source, key, all);
            return true;
        } finally {
            transaction.rollBack();
            source.end(taken, ending);
        }
    }

    private Handled call(RunningHandler worker, Object key, HeldMessage held) {
        HandlerCall call = worker.call(held, () -> transaction.isCurrent(key));
        Disposition returned = call.run();
        if (worker.isAbandoned()) {
            return new Handled(call, Disposition.abandoned("stopped"));
        }
        boolean isSpoilt = returned.keepsWork() && !transaction.isActive(key);
        return new Handled(call, isSpoilt ? call.spoilt(whyNotActive(call, key)) : returned);
    }

    private static boolean hasRoom(RunningHandler worker, List<Handled> all) {
        Handled last = all.get(all.size() - 1);
        return last.disposition().keepsWork() && !last.call().output().endsTransaction() && all.size() < worker.plan().batch()
            && worker.isWorking() && all.get(0).call().age().compareTo(MAX_SHARED) < 0;
    }

    private Ending settle(RunningHandler worker, MessageSource source, Object key, List<Handled> all) {
        HandlerCall last = all.get(all.size() - 1).call();
        Disposition disposition = all.get(all.size() - 1).disposition();
        Optional<CompletableFuture<?>> appended = Optional.empty();
        try {
            if (disposition.keepsWork()) {
                Supplier<Optional<CompletableFuture<?>>> detoured = detours.allowForWorker();
                settlements.complete(all);
                transaction.commit();
                appended = detoured.get();
            }
        } catch (RuntimeException e) {
            disposition = last.dispositionOfStep(e);
        }
        if (disposition.keepsWork()) {
            Runnable reports = () -> all.forEach(one -> report(one.call(), one.disposition(), Kind.SUCCEEDED));
            appended.ifPresentOrElse(condition -> worker.completer().after(condition, reports), reports);
            return whenMore(last);
        }
        if (all.size() == 1) {
            return undo(source, last, key, uncounted.judge(last, disposition));
        }
        transaction.rollBack();
        Disposition again = Disposition.abandoned("its shared transaction was undone: " + disposition.reason());
        all.forEach(one -> one.call().reportAbandoned(again, again.reason()));
        return new Ending(Duration.ZERO, all.stream().map(one -> one.call().held()).toList());
    }

    private String whyNotActive(HandlerCall call, Object key) {
        if (transaction.isMarkedForRollback(key)) {
            return "the handler's transaction was marked for rollback: by setRollbackOnly, by an exception that left a "
                + "transactional method, or by its timeout (after " + call.age().toMillis() + " ms)";
        }
        return "the handler's transaction had ended before the handler returned, after " + call.age().toMillis()
            + " ms: it timed out, or the handler ended it";
    }

    /** Rolls everything back, and settles the message at the same attempt. */
    private Ending undo(MessageSource source, HandlerCall call, Object key, Disposition disposition) {
        if (disposition.action() == Action.ABANDON) {
            return lose(source, call, disposition, disposition.reason());
        }
        if (!call.held().isShared() && (transaction.isActive(key) || transaction.isMarkedForRollback(key))) {
            reserve(call.held());
        }
        for (int tries = 1; ; tries++) {
            try {
                transaction.begin(0);
                Kind outcome = messages.takeBack(call.held()) ? settlements.settle(call, disposition) : null;
                transaction.commit();
                return outcome == null ? lose(source, call, disposition, "another worker has the message now")
                    : report(call, disposition, outcome);
            } catch (RuntimeException e) {
                if (tries == MAX_TRIES || !DatabaseFailure.of(e).isOutage()) {
                    return lose(source, call, disposition, Disposition.text(e));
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

    private Ending lose(MessageSource source, HandlerCall call, Disposition disposition, String why) {
        transaction.rollBack();
        source.release(List.of(call.held()), MessageSource.PAUSE);
        call.reportAbandoned(disposition, why);
        return Ending.after(MessageSource.PAUSE);
    }

    private Ending report(HandlerCall call, Disposition disposition, Kind outcome) {
        uncounted.forget(call);
        call.report(disposition, outcome);
        return outcome == Kind.RETRIED ? Ending.after(Duration.ofMillis(disposition.delayMillis())) : whenMore(call);
    }

    private static Ending whenMore(HandlerCall call) {
        return Ending.after(call.held().more() ? Duration.ZERO : null);
    }
}
