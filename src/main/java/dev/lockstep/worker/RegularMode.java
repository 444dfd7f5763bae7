package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.hold.LeaseService;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.worker.Disposition.Action;
import dev.lockstep.worker.LeaseRenewals.RenewedLease;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Regular mode: the handler runs outside any transaction, under a lease that is renewed while it runs. The settlement is a step that
 * checks the lease.
 */
@ApplicationScoped
public class RegularMode {
    private static final System.Logger LOG = System.getLogger(RegularMode.class.getName());

    /** @param release gives back what is not settled yet, after so many milliseconds. From then on the handler's result has no effect */
    private record Hold(BooleanSupplier isLost, LongConsumer release) {
    }

    @Inject
    private LeaseService leases;
    @Inject
    private HandlerSettlementService settlements;
    @Inject
    private UncountedFailures uncounted;
    @Inject
    private LeaseRenewals renewals;

    /** Handles the messages of a lease in order, up to the first that is not completed. That one and the rest are delivered again. */
    void handle(RunningHandler worker, LeasedBatch batch) {
        RenewedLease renewed = renewals.begin(batch);
        Hold hold = new Hold(renewed::isLost, delayMillis -> {
            renewals.end(renewed);
            release(batch, batch.messages(), delayMillis);
        });
        Runnable release = () -> hold.release().accept(0);
        worker.addLease(release);
        try {
            worker.aftermath().awaitRoom();
            List<HeldMessage> messages = batch.messages();
            int handled = 0;
            boolean leased = true;
            while (leased && handled < messages.size() && worker.isWorking()) {
                HandlerCall call = worker.call(messages.get(handled++), hold.isLost(), null);
                leased = finish(worker, hold, call, call.run());
            }
            if (leased && handled < messages.size()) {
                release.run();
            }
        } finally {
            worker.removeLease(release);
            renewals.end(renewed);
        }
    }

    /** Handles a message of the worker's stock. Returns false if it has none. If more wait, the slot does not wait for the settlement. */
    boolean handleStock(RunningHandler worker) {
        HeldMessage held = worker.stock().take().orElse(null);
        if (held == null) {
            return false;
        }
        AtomicBoolean isOver = new AtomicBoolean();
        Hold hold = new Hold(() -> isOver.get() || worker.stock().isLost(held), delayMillis -> {
            isOver.set(true);
            release(held.lease(), List.of(held), delayMillis);
        });
        Runnable release = () -> hold.release().accept(0);
        worker.addLease(release);
        Runnable end = () -> {
            isOver.set(true);
            worker.removeLease(release);
            worker.stock().done(List.of(held));
        };
        Handled handled;
        try {
            HandlerCall call = worker.call(held, hold.isLost(), null);
            handled = new Handled(call, call.run());
        } catch (RuntimeException | Error e) {
            end.run();
            throw e;
        }
        Runnable settlement = () -> {
            try {
                finish(worker, hold, handled.call(), handled.disposition());
            } finally {
                end.run();
            }
        };
        if (worker.stock().size() > 0) {
            worker.aftermath().after(CompletableFuture.completedFuture(true), settlement);
        } else {
            worker.aftermath().awaitRoom();
            settlement.run();
        }
        return true;
    }

    /** Returns whether the rest of the lease can be handled. */
    private boolean finish(RunningHandler worker, Hold hold, HandlerCall call, Disposition disposition) {
        if (hold.isLost().getAsBoolean()) {
            call.reportAbandoned(disposition, "the lease is lost");
            return false;
        }
        if (disposition.action() == Action.ABANDON) {
            hold.release().accept(HandlerTransactions.PAUSE.toMillis());
            call.reportAbandoned(disposition, disposition.reason());
            return false;
        }
        try {
            Kind outcome = settle(worker, hold, call, disposition);
            uncounted.forget(call);
            call.report(disposition, outcome);
            return outcome == Kind.SUCCEEDED || call.held().isShared();
        } catch (RuntimeException e) {
            boolean isLost = e instanceof StepRefusedException refused && refused.reason() == StepRefusedException.Reason.REJECTED_ACK;
            if (disposition.keepsWork() && !isLost) {
                return finish(worker, hold, call, uncounted.judge(call, call.dispositionOfStep(e)));
            }
            // the message is delivered again when the lease ends
            call.reportAbandoned(disposition, isLost ? "the lease is lost" : Disposition.text(e));
            return false;
        }
    }

    /** Waits for the end of a pause or an outage while it has the lease, because the handler's work would be done again otherwise. */
    private Kind settle(RunningHandler worker, Hold hold, HandlerCall call, Disposition disposition) {
        while (true) {
            try {
                return settlements.settleAndCommit(call, disposition);
            } catch (RuntimeException e) {
                DatabaseFailure failure = DatabaseFailure.of(e);
                boolean passes = Disposition.isPause(e) || failure == DatabaseFailure.POOL_EXHAUSTED
                    || failure == DatabaseFailure.DISCONNECTED;
                if (!passes || hold.isLost().getAsBoolean() || !worker.isWorking()) {
                    throw e;
                }
            }
            LockSupport.parkNanos(HandlerTransactions.PAUSE.toNanos());
        }
    }

    private void release(LeasedBatch batch, List<HeldMessage> messages, long delayMillis) {
        try {
            leases.release(batch, messages, delayMillis);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "a lease was not released; it will end by itself", e);
        }
    }
}
