package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.Recheck;
import dev.lockstep.internal.AckWindow;
import dev.lockstep.internal.CallState;
import dev.lockstep.internal.PrefetchPolicy;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.worker.Assignment.Done;
import dev.lockstep.worker.BackgroundAcks.Finished;
import dev.lockstep.worker.Disposition.Action;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

    /** Who settles a message. */
    private enum Way { IN_SLOT, COMPLETER, SHARED_ACK }

    /** The messages that a slot has leased. */
    private record Lease(RunningHandler worker, LeaseReleases releases, Assignment taken, AckWindow window) {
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
    void handle(RunningHandler worker, LeaseReleases releases, Assignment taken, AckWindow window, Consumer<Deadline> watch) {
        Lease lease = new Lease(worker, releases, taken, window);
        window.beginRun();
        boolean isHandedOver = false;
        try {
            boolean goesOn = true;
            while (goesOn && worker.isWorking() && !window.isRunRefused()) {
                Optional<HeldMessage> next = taken.next();
                if (next.isEmpty()) {
                    break;
                }
                CallState state = new CallState();
                HandlerCall call = worker.call(List.of(next.get()), state, null);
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
                long took = state.age().toNanos();
                recordJob(lease, call, took);
                Way way = wayOf(lease, call, disposition, took);
                isHandedOver = way != Way.IN_SLOT && call.held().isShared();
                if (way != Way.SHARED_ACK && worker.plan().concurrency() == 1) {
                    // the events of a single slot stay in order
                    window.awaitEmpty();
                }
                if (way == Way.COMPLETER) {
                    worker.completer().submit(() -> settleAndEnd(lease, call, disposition));
                    return;
                }
                worker.completer().awaitRoom();
                if (way == Way.SHARED_ACK) {
                    ackInBackground(lease, call, disposition, took);
                } else {
                    goesOn = settleInTurn(lease, call, disposition);
                }
                recordDuration(worker, state.age());
                if (call.output().movesGroups()) {
                    // that may have ended the lease
                    break;
                }
            }
            if (taken.hasNext() || confirmsEachJob(lease)) {
                recordRun(lease);
            }
            if (goesOn && taken.hasNext()) {
                // a release ends the lease that those acks need
                window.awaitEmpty();
                lease.releaseRest();
            }
        } catch (RuntimeException | Error e) {
            if (!isHandedOver) {
                window.awaitEmpty();
                lease.redeliver();
            }
            throw e;
        } finally {
            if (!isHandedOver) {
                taken.end(new Done(Recheck.ON_EVENT));
            }
        }
    }

    /**
     * A slot goes on only if it has another job. On an ordered partition that needs {@code messagesPerAck}, because a repeated sequence is
     * not idempotent, even if its jobs are. Otherwise the job must be short.
     */
    private static Way wayOf(Lease lease, HandlerCall call, Disposition disposition, long took) {
        RunningHandler worker = lease.worker();
        Assignment taken = lease.taken();
        if (!call.held().isShared()) {
            boolean mayGoOn = taken.hasNext() && taken.begun() % worker.messagesPerAck() != 0;
            return mayGoOn && mayShareAck(call, disposition) ? Way.SHARED_ACK : Way.IN_SLOT;
        }
        if (taken.hasNext() || worker.buffer().size() == 0 || !(worker.isBean() || PrefetchPolicy.isShort(took))) {
            return Way.IN_SLOT;
        }
        if (worker.speedsUpShortJobs() && PrefetchPolicy.isShort(took) && mayShareAck(call, disposition)) {
            return Way.SHARED_ACK;
        }
        return worker.keepsOrder() ? Way.IN_SLOT : Way.COMPLETER;
    }

    private static boolean mayShareAck(HandlerCall call, Disposition disposition) {
        return disposition.action() == Action.COMPLETE && call.output().isEmpty() && !call.isLeaseLost();
    }

    /** Whether each job of an ordered partition waits for its ack. */
    private static boolean confirmsEachJob(Lease lease) {
        return !lease.taken().messages().getFirst().isShared() && lease.worker().messagesPerAck() == 1;
    }

    private void ackInBackground(Lease lease, HandlerCall call, Disposition disposition, long took) {
        AckWindow window = lease.window();
        boolean isShared = call.held().isShared();
        // messagesPerAck limits the number of jobs instead
        long work = isShared ? took : 0;
        lease.worker().acks().submit(new Finished(call, disposition, window, () -> settle(lease, call, disposition), isConfirmed -> {
            try {
                if (isShared) {
                    lease.taken().end(new Done(Recheck.ON_EVENT));
                } else if (!isConfirmed) {
                    window.refuseRun();
                }
            } finally {
                window.remove(work);
            }
        }));
        window.add(work);
        window.awaitRoom();
    }

    /** Acks the jobs in one step. If that fails, each gets its own, which finds out why. */
    void confirm(List<Finished> jobs) {
        int ended = 0;
        try {
            boolean areAcked = ackTogether(jobs);
            while (ended < jobs.size()) {
                Finished job = jobs.get(ended);
                boolean isConfirmed = areAcked ? reportSuccess(job) : settleAlone(job);
                ended++;
                job.onEnd().accept(isConfirmed);
            }
        } finally {
            while (ended < jobs.size()) {
                jobs.get(ended++).onEnd().accept(false);
            }
        }
    }

    private boolean ackTogether(List<Finished> jobs) {
        try {
            settlements.ackAndCommit(jobs.stream().map(Finished::call).toList());
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    private boolean reportSuccess(Finished job) {
        uncounted.forget(job.call());
        job.call().report(job.disposition(), Kind.SUCCEEDED);
        return true;
    }

    private static boolean settleAlone(Finished job) {
        return !reportIfRefused(job.window(), job.call(), job.disposition()) && job.settleAlone().getAsBoolean();
    }

    /** The ack that has ended the run has logged why. */
    private static boolean reportIfRefused(AckWindow window, HandlerCall call, Disposition disposition) {
        boolean isRefused = !call.held().isShared() && window.isRunRefused();
        if (isRefused) {
            call.reportAbandoned(disposition, "an earlier ack of its partition has failed");
        }
        return isRefused;
    }

    private static void recordJob(Lease lease, HandlerCall call, long took) {
        lease.worker().buffer().recordJob(took);
        if (!lease.taken().hasNext() && !call.held().isShared() && !confirmsEachJob(lease)) {
            recordRun(lease);
        }
    }

    private static void recordRun(Lease lease) {
        if (lease.worker().speedsUpShortJobs()) {
            Assignment run = lease.taken();
            lease.worker().buffer().recordRun(run.begun(), run.messages().size(), run.age());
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
            if (settleInTurn(lease, call, disposition)) {
                lease.releaseRest();
            }
        } catch (RuntimeException | Error e) {
            lease.redeliver();
            throw e;
        } finally {
            lease.taken().end(new Done(Recheck.ON_EVENT));
        }
    }

    /** On an ordered partition, this waits for the earlier acks. Returns whether the rest of the lease can be handled. */
    private boolean settleInTurn(Lease lease, HandlerCall call, Disposition disposition) {
        if (!call.held().isShared()) {
            lease.window().awaitEmpty();
        }
        if (reportIfRefused(lease.window(), call, disposition)) {
            lease.redeliver();
            return false;
        }
        return settle(lease, call, disposition);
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
