package dev.lockstep.worker;

import dev.lockstep.append.Detours;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldMessages;
import dev.lockstep.hold.LeaseService;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.NewTransactionService;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Calls a handler in the transaction that has its messages, and ends that transaction. Work that must be undone ends in a JTA rollback, so
 * that caches, observers and other resources undo it too. A reservation or a lease keeps the message until a new transaction settles it.
 */
@NullMarked
@ApplicationScoped
public class HandlerTransactions {
    /** The delay before a message is handled again whose attempt does not count. */
    static final Duration PAUSE = Duration.ofMillis(200);
    /** After so long a transaction takes no further message. */
    private static final Duration MAX_SHARED = Duration.ofMillis(100);
    /** To settle a failed message while connections are lost. */
    private static final int MAX_TRIES = 3;
    private static final System.Logger LOG = System.getLogger(HandlerTransactions.class.getName());

    /**
     * How a transaction ended.
     *
     * @param lookAgain when to look at the partition again; empty to wait for an event
     * @param undone messages that shared the transaction and are not settled; they have to be handled one by one
     */
    record Ended(Optional<Duration> lookAgain, List<HeldMessage> undone) {
    }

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
    @Inject
    private Detours detours;

    /** Handles the first message in the current transaction, which has the key, and as many more as may share it. */
    Ended run(RunningHandler worker, Object key, HeldMessage first, Supplier<Optional<HeldMessage>> more) {
        Handled last = call(worker, key, first);
        List<Handled> all = new ArrayList<>(List.of(last));
        while (last.disposition().keepsWork() && !last.call().output().endsTransaction() && all.size() < worker.plan().batch()
            && worker.isWorking() && all.get(0).call().age().compareTo(MAX_SHARED) < 0) {
            Optional<HeldMessage> next = more.get();
            if (next.isEmpty()) {
                break;
            }
            last = call(worker, key, next.get());
            all.add(last);
        }
        return finish(worker, key, all, last);
    }

    private Handled call(RunningHandler worker, Object key, HeldMessage held) {
        HandlerCall call = worker.call(held, () -> held.isShared() && worker.stock().isLost(held), () -> transaction.isCurrent(key));
        Disposition returned = call.run();
        if (worker.isAbandoned()) {
            return new Handled(call, Disposition.abandoned("stopped"));
        }
        boolean isSpoilt = returned.keepsWork() && !transaction.isActive(key);
        return new Handled(call, isSpoilt ? call.spoilt(whyNotActive(call, key)) : returned);
    }

    private Ended finish(RunningHandler worker, Object key, List<Handled> all, Handled last) {
        Disposition disposition = last.disposition();
        Optional<CompletableFuture<?>> appended = Optional.empty();
        try {
            if (disposition.keepsWork()) {
                Supplier<Optional<CompletableFuture<?>>> detoured = detours.allowForWorker();
                settlements.complete(all);
                transaction.commit();
                appended = detoured.get();
            }
        } catch (RuntimeException e) {
            disposition = last.call().dispositionOfStep(e);
        }
        if (disposition.keepsWork()) {
            Runnable reports = () -> all.forEach(one -> report(one.call(), one.disposition(), Kind.SUCCEEDED));
            appended.ifPresentOrElse(condition -> worker.aftermath().after(condition, reports), reports);
            return new Ended(whenMore(last.call()), List.of());
        }
        if (all.size() == 1) {
            return new Ended(undo(last.call(), key, disposition), List.of());
        }
        transaction.rollBack();
        Disposition again = Disposition.abandoned("its shared transaction was undone: " + disposition.reason());
        all.forEach(one -> one.call().reportAbandoned(again, again.reason()));
        return new Ended(Optional.of(Duration.ZERO), all.stream().map(one -> one.call().held()).toList());
    }

    /** Releases those of the messages that have a lease. Their attempt does not count. */
    void release(List<HeldMessage> all, Duration delay) {
        try {
            all.stream().filter(held -> held.lease() != null).collect(Collectors.groupingBy(HeldMessage::lease))
                .forEach((lease, some) -> leases.release(lease, some, delay.toMillis()));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "a lease could not be released, and will expire", e);
        }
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
    private Optional<Duration> undo(HandlerCall call, Object key, Disposition asked) {
        Disposition disposition = uncounted.judge(call, asked);
        if (disposition.action() == Action.ABANDON) {
            return lose(call, disposition, disposition.reason());
        }
        if (!call.held().isShared() && (transaction.isActive(key) || transaction.isMarkedForRollback(key))) {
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
            LOG.log(System.Logger.Level.WARNING, "a failed message was not reserved, and may come before its delay: {0}", e.toString());
        }
    }

    private Optional<Duration> lose(HandlerCall call, Disposition disposition, String why) {
        transaction.rollBack();
        release(List.of(call.held()), PAUSE);
        call.reportAbandoned(disposition, why);
        return Optional.of(PAUSE);
    }

    private Optional<Duration> report(HandlerCall call, Disposition disposition, Kind outcome) {
        uncounted.forget(call);
        call.report(disposition, outcome);
        if (outcome == Kind.RETRIED) {
            return Optional.of(Duration.ofMillis(disposition.delayMillis()));
        }
        return whenMore(call);
    }

    private static Optional<Duration> whenMore(HandlerCall call) {
        return call.held().more() ? Optional.of(Duration.ZERO) : Optional.empty();
    }
}
