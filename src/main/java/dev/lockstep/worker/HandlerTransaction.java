package dev.lockstep.worker;

import dev.lockstep.append.Detours;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldRepository.DatabaseSession;
import dev.lockstep.internal.PrefetchPolicy;
import dev.lockstep.platform.database.BeforeCommit;
import jakarta.transaction.RollbackException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One transaction of a handler, from its first call to its commit or rollback. Each call is a request of the application, and the
 * transaction ends within the last one. The step is applied during the commit, after the application's flush: a Java caller locks in the
 * same order.
 */
@NullMarked
final class HandlerTransaction {
    /** The beans that all transactions use. {@code reserve} keeps other consumers from a message whose cursor is about to be unlocked. */
    record Services(WorkerTransactionService transaction, HandlerSettlementService settlements, BeforeCommit beforeCommit, Detours detours,
                    UncountedFailures uncounted, Consumer<HeldMessage> reserve) {
    }

    private final RunningHandler worker;
    private final Assignment taken;
    private final Deadline deadline;
    private final Services services;
    private final WorkerTransactionService transaction;
    private final Object key;
    private final List<HandlerCall> calls = new ArrayList<>();
    private final List<Handled> completed = new ArrayList<>();
    private Supplier<Optional<CompletableFuture<?>>> appended = Optional::empty;
    /** Null if the transaction has only one message. */
    private TransactionSharing.@Nullable Shared shared;
    private boolean isFlushing;
    /** Null unless the step has failed. */
    private @Nullable Disposition ofStep;

    /** For the transaction that this thread has. */
    HandlerTransaction(RunningHandler worker, Assignment taken, Deadline deadline, Services services) {
        this.worker = worker;
        this.taken = taken;
        this.deadline = deadline;
        this.services = services;
        this.transaction = services.transaction();
        this.key = transaction.key();
        takeNext();
    }

    /** Calls the handler and ends the transaction. It has committed if the result keeps the work. */
    Disposition run() {
        // a message that has failed before is likely to fail again, and would undo the others
        shared = worker.plan().batch() > 1 && last().attempt() == 1 ? worker.sharing().begin(session()) : null;
        try {
            Optional<Disposition> outcome;
            do {
                outcome = worker.application().inRequest(this::handleLast, failure -> Optional.of(rollBack(last().dispositionOf(failure))));
            } while (outcome.isEmpty());
            return outcome.get();
        } finally {
            endSharing();
        }
    }

    DatabaseSession session() {
        return Objects.requireNonNull(last().held().session());
    }

    List<HandlerCall> calls() {
        return calls;
    }

    HandlerCall last() {
        return calls.get(calls.size() - 1);
    }

    List<Handled> completed() {
        return completed;
    }

    /** After the commit, a future that completes once the pushes that took a detour are in their queues. */
    Optional<CompletableFuture<?>> appended() {
        return appended.get();
    }

    /** Whether the commit has failed before the step was tried. */
    boolean hasFailedInFlush() {
        return isFlushing;
    }

    /** Must come before the rollback of a failed attempt. Messages that shared the transaction lose none, and need no reservation. */
    void reserve() {
        if (calls.size() == 1 && !last().held().isShared()) {
            services.reserve().accept(last().held());
        }
    }

    private boolean takeNext() {
        return taken.hasNext() && calls.add(worker.call(taken.next(), () -> transaction.isCurrent(key)));
    }

    /** Empty if another message follows. */
    private Optional<Disposition> handleLast() {
        Disposition disposition = call(last());
        if (!disposition.keepsWork()) {
            return Optional.of(rollBack(disposition));
        }
        completed.add(new Handled(last(), disposition));
        int stepsOfCall = services.settlements().stepsAtCommit();
        boolean mayShare;
        try {
            mayShare = shared != null && hasRoom() && shared.endMessage() && transaction.isActive(key);
        } catch (RuntimeException ofFlush) {
            isFlushing = true;
            return Optional.of(rollBack(last().dispositionOfStep(ofFlush)));
        }
        return mayShare && deadline.unlessExpired(this::takeNext) ? Optional.empty() : Optional.of(commit(disposition, stepsOfCall));
    }

    private Optional<Disposition> conflict() {
        return shared == null ? Optional.empty() : Optional.ofNullable(shared.conflict()).map(Disposition::abandoned);
    }

    private void endSharing() {
        if (shared != null) {
            shared.close();
        }
    }

    private Disposition call(HandlerCall call) {
        if (shared != null && calls.size() > 1) {
            shared.beginMessage(calls.get(calls.size() - 2).output());
        }
        Disposition returned = conflict().orElseGet(() -> call.run(shared == null ? null : shared.statements()));
        if (worker.isAbandoned() || !deadline.unlessExpired(() -> true)) {
            return Disposition.abandoned("stopped");
        }
        return returned.keepsWork() && !transaction.isActive(key) ? call.spoilt(whyNotActive(call)) : conflict().orElse(returned);
    }

    private String whyNotActive(HandlerCall call) {
        if (transaction.isMarkedForRollback(key)) {
            return "the handler's transaction was marked for rollback: by setRollbackOnly, by an exception that left a "
                + "transactional method, or by its timeout (after " + call.age().toMillis() + " ms)";
        }
        return "the handler's transaction had ended before the handler returned, after " + call.age().toMillis()
            + " ms: it timed out, or the handler ended it";
    }

    private boolean hasRoom() {
        return calls.size() < worker.plan().batch() && !last().output().endsTransaction() && worker.isWorking()
            && calls.get(0).age().compareTo(PrefetchPolicy.TIME_SLICE) < 0 && !taken.isStale();
    }

    private Disposition commit(Disposition returned, int stepsOfCall) {
        if (shared != null) {
            shared.beginCommit();
        }
        try {
            appended = services.detours().allowForWorker();
            Runnable step = services.settlements().completion(completed, stepsOfCall);
            services.beforeCommit().runAfterFlush(() -> apply(step));
            isFlushing = true;
            transaction.commit();
            return returned;
        } catch (RuntimeException e) {
            return ofStep != null ? ofStep : rollBack(ofFlush(e).orElseGet(() -> last().dispositionOfStep(e)));
        }
    }

    /** No commit was sent yet, so the outcome of a deadlock or a lost connection is known. */
    private Optional<Disposition> ofFlush(RuntimeException ofCommit) {
        return isFlushing && ofCommit.getCause() instanceof RollbackException rollback
            ? Optional.ofNullable(rollback.getCause()).flatMap(Disposition::ofDatabase) : Optional.empty();
    }

    /** A failure only marks the transaction, because the server would log an exception even for a step that was applied before. */
    private void apply(Runnable step) {
        endSharing();
        if (!deadline.meet() || !transaction.isActive(key) || conflict().isPresent()) {
            transaction.markForRollback();
            return;
        }
        isFlushing = false;
        try {
            step.run();
        } catch (RuntimeException e) {
            ofStep = prepareRollback(last().dispositionOfStep(e));
            transaction.markForRollback();
        }
    }

    private Disposition rollBack(Disposition disposition) {
        endSharing();
        Disposition judged = deadline.meet() ? prepareRollback(disposition) : disposition;
        transaction.rollBack();
        return judged;
    }

    private Disposition prepareRollback(Disposition disposition) {
        Disposition judged = calls.size() == 1 ? services.uncounted().judge(last(), disposition) : disposition;
        if (judged.action() != Disposition.Action.ABANDON && (transaction.isActive(key) || transaction.isMarkedForRollback(key))) {
            reserve();
        }
        return judged;
    }
}
