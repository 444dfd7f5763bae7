package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.hold.LeaseService;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.worker.Disposition.Action;
import dev.lockstep.worker.LeaseRenewals.RenewedLease;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Regular mode: the handler runs outside any transaction, under a lease that is renewed while it runs. The settlement is a transaction of its
 * own that checks the lease.
 */
@ApplicationScoped
public class RegularMode {
    private static final System.Logger LOG = System.getLogger(RegularMode.class.getName());

    @Inject
    private LeaseService leases;
    @Inject
    private HandlerSettlementService settlements;
    @Inject
    private Transactions transactions;
    @Inject
    private UncountedFailures uncounted;
    @Inject
    private LeaseRenewals renewals;

    /** Handles the messages of a lease in order, up to the first that is not completed. That one and the rest are delivered again. */
    void handle(RunningHandler worker, LeasedBatch batch) {
        RenewedLease lease = renewals.begin(batch);
        Runnable release = () -> release(batch, lease, 0);
        worker.addLease(release);
        try {
            List<HeldMessage> messages = batch.messages();
            int handled = 0;
            boolean leased = true;
            while (leased && handled < messages.size() && worker.isWorking()) {
                leased = handle(worker, batch, messages.get(handled), lease);
                handled++;
            }
            if (leased && handled < messages.size()) {
                release.run();
            }
        } finally {
            worker.removeLease(release);
            renewals.end(lease);
        }
    }

    /** Returns whether the rest of the lease can be handled. */
    private boolean handle(RunningHandler worker, LeasedBatch batch, HeldMessage held, RenewedLease lease) {
        HandlerCall call = worker.call(held, lease::isLost, null);
        return finish(worker, batch, lease, call, call.run());
    }

    private boolean finish(RunningHandler worker, LeasedBatch batch, RenewedLease lease, HandlerCall call, Disposition disposition) {
        if (lease.isLost()) {
            call.reportAbandoned(disposition, "the lease is lost");
            return false;
        }
        if (disposition.action() == Action.ABANDON) {
            release(batch, lease, HandlerTransactions.PAUSE.toMillis());
            call.reportAbandoned(disposition, disposition.reason());
            return false;
        }
        try {
            Kind outcome = settle(worker, lease, call, disposition);
            uncounted.forget(call);
            call.report(disposition, outcome);
            return outcome == Kind.SUCCEEDED || batch.isShared();
        } catch (RuntimeException e) {
            boolean isLost = e instanceof StepRefusedException refused && refused.reason() == StepRefusedException.Reason.REJECTED_ACK;
            if (disposition.keepsWork() && !isLost) {
                return finish(worker, batch, lease, call, uncounted.judge(call, call.dispositionOfStep(e)));
            }
            // the message is delivered again when the lease ends
            call.reportAbandoned(disposition, isLost ? "the lease is lost" : Disposition.text(e));
            return false;
        }
    }

    /** Waits for the end of a pause or an outage while it has the lease, because the handler's work would be done again otherwise. */
    private Kind settle(RunningHandler worker, RenewedLease lease, HandlerCall call, Disposition disposition) {
        while (true) {
            try {
                return transactions.retry(() -> settlements.settle(call, disposition));
            } catch (RuntimeException e) {
                DatabaseFailure failure = DatabaseFailure.of(e);
                boolean passes = Disposition.isPause(e) || failure == DatabaseFailure.POOL_EXHAUSTED
                    || failure == DatabaseFailure.DISCONNECTED;
                if (!passes || lease.isLost() || !worker.isWorking()) {
                    throw e;
                }
            }
            LockSupport.parkNanos(HandlerTransactions.PAUSE.toNanos());
        }
    }

    /** Releases what is not settled yet. From now on the handler's result has no effect. */
    private void release(LeasedBatch batch, RenewedLease lease, long delayMillis) {
        renewals.end(lease);
        try {
            leases.release(batch, delayMillis);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "a lease was not released; it will end by itself", e);
        }
    }
}
