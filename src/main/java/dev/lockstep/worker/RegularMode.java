package dev.lockstep.worker;

import dev.lockstep.hold.Recheck;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.worker.Assignment.Ending;
import dev.lockstep.worker.Disposition.Action;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Regular mode: the handler runs outside any transaction, under a lease. The settlement is a step that checks the lease. */
@NullMarked
@ApplicationScoped
public class RegularMode {
    @Inject
    private HandlerSettlementService settlements;
    @Inject
    private UncountedFailures uncounted;

    /** Calls the handler and settles. On an ordered partition it stops at the first message that is not completed. */
    void handle(RunningHandler worker, LeasingSource source, Assignment taken) {
        boolean isHandedOver = false;
        try {
            boolean goesOn = true;
            while (goesOn && taken.hasNext() && worker.isWorking() && !taken.isStale()) {
                HandlerCall call = worker.call(taken.next(), null);
                Disposition disposition = worker.application().inRequest(call::run, call::dispositionOf);
                isHandedOver = call.held().isShared() && !taken.hasNext() && source.buffered() > 0 && !worker.keepsOrder();
                if (isHandedOver) {
                    worker.completer().submit(() -> settleAndEnd(worker, source, taken, new Handled(call, disposition)));
                } else {
                    worker.completer().awaitRoom();
                    goesOn = settle(worker, source, taken, new Handled(call, disposition));
                    source.recordDuration(call.age());
                }
            }
            if (goesOn && taken.hasNext()) {
                source.release(taken.messages(), Duration.ZERO);
            }
        } catch (RuntimeException | Error e) {
            source.redeliver(taken.messages());
            throw e;
        } finally {
            if (!isHandedOver) {
                taken.end(Ending.of(Recheck.ON_EVENT));
            }
        }
    }

    private void settleAndEnd(RunningHandler worker, LeasingSource source, Assignment taken, Handled last) {
        try {
            settle(worker, source, taken, last);
        } catch (RuntimeException | Error e) {
            source.redeliver(taken.messages());
            throw e;
        } finally {
            taken.end(Ending.of(Recheck.ON_EVENT));
        }
    }

    /** Returns whether the rest of the lease can be handled. */
    private boolean settle(RunningHandler worker, LeasingSource source, Assignment taken, Handled handled) {
        HandlerCall call = handled.call();
        Disposition disposition = handled.disposition();
        if (source.isLost(call.held())) {
            source.awaitRedelivery(call.held());
            call.reportAbandoned(disposition, "the lease is lost");
            return false;
        }
        if (disposition.action() == Action.ABANDON) {
            source.redeliver(taken.messages());
            call.reportAbandoned(disposition, disposition.reason());
            return false;
        }
        try {
            Kind outcome = commit(handled, () -> worker.isWorking() && !source.isLost(call.held()));
            if (outcome == Kind.RETRIED) {
                source.awaitRedelivery(call.held());
            }
            uncounted.forget(call);
            call.report(disposition, outcome);
            return outcome == Kind.SUCCEEDED || call.held().isShared();
        } catch (RuntimeException e) {
            boolean isLost = e instanceof StepRefusedException refused && refused.reason() == StepRefusedException.Reason.REJECTED_ACK;
            if (disposition.keepsWork() && !isLost) {
                return settle(worker, source, taken, new Handled(call, uncounted.judge(call, call.dispositionOfStep(e))));
            }
            source.redeliver(taken.messages());
            call.reportAbandoned(disposition, isLost ? "the lease is lost" : Disposition.text(e));
            return false;
        }
    }

    /** Waits for the end of a pause or an outage, because the handler's work would be done again otherwise. */
    private Kind commit(Handled handled, BooleanSupplier mayWait) {
        while (true) {
            try {
                return settlements.settleAndCommit(handled.call(), handled.disposition());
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
