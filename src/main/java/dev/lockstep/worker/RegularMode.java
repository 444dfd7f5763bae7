package dev.lockstep.worker;

import dev.lockstep.hold.Recheck;
import dev.lockstep.internal.CallState;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.worker.Assignment.Done;
import dev.lockstep.worker.Disposition.Action;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Regular mode: the handler runs outside any transaction, under a lease. The settlement is a step that checks the lease. */
@NullMarked
@ApplicationScoped
public class RegularMode {
    @Inject
    private HandlerSettlementService settlements;
    @Inject
    private UncountedFailures uncounted;

    /** The messages that a slot has leased. */
    private record Lease(RunningHandler worker, LeaseReleases releases, Assignment taken) {
        void redeliver() {
            releases.redeliver(taken.messages());
        }

        void releaseRest() {
            if (taken.hasNext()) {
                releases.release(taken.messages(), Duration.ZERO);
            }
        }
    }

    /**
     * Calls the handler and settles. On an ordered partition it stops at the first message that is not completed.
     *
     * @param watch gets the deadline of each call. If that takes a call over, it settles instead
     */
    void handle(RunningHandler worker, LeaseReleases releases, Assignment taken, Consumer<Deadline> watch) {
        Lease lease = new Lease(worker, releases, taken);
        boolean isHandedOver = false;
        try {
            boolean goesOn = true;
            while (goesOn && taken.hasNext() && worker.isWorking() && !taken.isStale()) {
                CallState state = new CallState();
                HandlerCall call = worker.call(List.of(taken.next()), state, null);
                Disposition disposition;
                try {
                    watch.accept(Deadline.withoutTransaction(state, worker.plan().timeout(), call::timeOut,
                        late -> settleAndEnd(lease, call, late)));
                    disposition = call.inRequest(call::run, call::dispositionOf);
                } finally {
                    isHandedOver = !state.finish();
                }
                if (isHandedOver) {
                    return;
                }
                isHandedOver = call.held().isShared() && !taken.hasNext() && worker.buffer().size() > 0 && !worker.keepsOrder();
                if (isHandedOver) {
                    worker.completer().submit(() -> settleAndEnd(lease, call, disposition));
                } else {
                    worker.completer().awaitRoom();
                    goesOn = settle(lease, call, disposition);
                    recordDuration(worker, state.age());
                }
            }
            if (goesOn) {
                lease.releaseRest();
            }
        } catch (RuntimeException | Error e) {
            if (!isHandedOver) {
                lease.redeliver();
            }
            throw e;
        } finally {
            if (!isHandedOver) {
                taken.end(new Done(Recheck.ON_EVENT));
            }
        }
    }

    /** This sizes the batches that {@code maxInFlight} allows. */
    private static void recordDuration(RunningHandler worker, Duration took) {
        if (worker.plan().batch() > 1) {
            worker.buffer().recordDuration(took);
        }
    }

    /** Finishes an assignment in another thread than that of its last call. */
    private void settleAndEnd(Lease lease, HandlerCall call, Disposition disposition) {
        try {
            if (settle(lease, call, disposition)) {
                lease.releaseRest();
            }
        } catch (RuntimeException | Error e) {
            lease.redeliver();
            throw e;
        } finally {
            lease.taken().end(new Done(Recheck.ON_EVENT));
        }
    }

    /** Returns whether the rest of the lease can be handled. */
    private boolean settle(Lease lease, HandlerCall call, Disposition disposition) {
        if (call.isLeaseLost()) {
            lease.releases().awaitRedelivery(call.held());
            // the other messages may still have the lease
            lease.releaseRest();
            call.reportLeaseLost(disposition);
            return false;
        }
        if (disposition.action() == Action.ABANDON) {
            lease.redeliver();
            call.reportAbandoned(disposition, disposition.reason());
            return false;
        }
        try {
            Kind outcome = commit(call, disposition, () -> lease.worker().isWorking() && !call.isLeaseLost());
            if (outcome == Kind.RETRIED) {
                lease.releases().awaitRedelivery(call.held());
            }
            uncounted.forget(call);
            call.report(disposition, outcome);
            return outcome == Kind.SUCCEEDED || call.held().isShared();
        } catch (RuntimeException e) {
            boolean isLost = Disposition.isRejectedAck(e);
            if (disposition.keepsWork() && !isLost) {
                return settle(lease, call, uncounted.judge(call, call.dispositionOfStep(e)));
            }
            lease.redeliver();
            if (isLost) {
                call.reportLeaseLost(disposition);
            } else {
                call.reportAbandoned(disposition, Disposition.text(e));
            }
            return false;
        }
    }

    /** Waits for the end of a pause or an outage, because the handler's work would be done again otherwise. */
    private Kind commit(HandlerCall call, Disposition disposition, BooleanSupplier mayWait) {
        while (true) {
            try {
                return settlements.settleAndCommit(call, disposition);
            } catch (RuntimeException e) {
                DatabaseFailure failure = DatabaseFailure.of(e);
                boolean passes = Disposition.isPause(e) || failure == DatabaseFailure.POOL_EXHAUSTED
                    || failure == DatabaseFailure.DISCONNECTED;
                if (!passes || !mayWait.getAsBoolean()) {
                    throw e;
                }
            }
            LockSupport.parkNanos(MessageSource.PAUSE.toNanos());
        }
    }
}
