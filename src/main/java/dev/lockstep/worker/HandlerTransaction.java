package dev.lockstep.worker;

import dev.lockstep.append.Arrival;
import dev.lockstep.append.Detours;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.platform.database.BeforeCommit;
import dev.lockstep.platform.database.DatabaseFailure;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The transaction of one call of a handler. The call and the commit or rollback are one request of the application. The step is applied
 * during the commit, after the application's flush: a Java caller locks in the same order.
 */
@NullMarked
final class HandlerTransaction {
    /** The beans that all transactions use. {@code reserve} keeps other consumers from a message whose cursor is about to be unlocked. */
    record Services(WorkerTransactionService transaction, HandlerSettlementService settlements, BeforeCommit beforeCommit, Detours detours,
                    UncountedFailures uncounted, Consumer<HeldMessage> reserve) {
    }

    /** How the transaction ended. */
    enum Outcome {
        COMMITTED,
        ROLLED_BACK,
        /** It rolled back before the step was tried. */
        FAILED_IN_FLUSH,
        /** It rolled back after the step was applied. */
        FAILED_IN_COMMIT,
        /** The {@link Deadline} settles the messages, because the call or its rollback has hung. */
        TAKEN_OVER
    }

    record Attempt(Outcome outcome, Disposition disposition) {
    }

    private final HandlerCall call;
    private final Object key;
    private final Services services;
    private final WorkerTransactionService transaction;
    private Supplier<Optional<Arrival>> appended = Optional::empty;
    /** Why the transaction rolls back, from just before its callbacks run. */
    private volatile Optional<Disposition> rollingBack = Optional.empty();
    private final AtomicBoolean hasSettler = new AtomicBoolean();
    private boolean isFlushing;
    private boolean hasAppliedStep;
    /** True from the end of the step until the commit has succeeded. */
    private volatile boolean isCommitting;
    private volatile boolean isUnanswered;
    private Optional<Disposition> failureOfStep = Optional.empty();

    /** For the transaction with this key, which the current thread has. */
    HandlerTransaction(HandlerCall call, Object key, Services services) {
        this.call = call;
        this.key = key;
        this.services = services;
        this.transaction = services.transaction();
    }

    /** Calls the handler and ends the transaction. */
    Attempt run(ApplicationCode application) {
        Disposition disposition =
            call.inRequest(() -> callAndEnd(application), failure -> rollBack(call.dispositionOf(failure)));
        if (!call.state().finish() || hasSettler.getAndSet(true)) {
            return new Attempt(Outcome.TAKEN_OVER, disposition);
        }
        Outcome ofFailure = isFlushing ? Outcome.FAILED_IN_FLUSH : hasAppliedStep ? Outcome.FAILED_IN_COMMIT : Outcome.ROLLED_BACK;
        return new Attempt(disposition.keepsWork() ? Outcome.COMMITTED : ofFailure, disposition);
    }

    /** If the thread is in a rollback, returns its reason. The caller must then settle the messages. */
    Optional<Disposition> takeOverRollback() {
        return rollingBack.filter(_ -> !hasSettler.getAndSet(true));
    }

    /** Whether the commit was sent, and the connection broke before its answer. Only the database knows the outcome. */
    boolean isUnanswered() {
        return isUnanswered || (isCommitting && UnansweredCommitRepository.hasLostConnection(call.held()));
    }

    /** After the commit, the arrival of the pushes that took a detour. */
    Optional<Arrival> appended() {
        return appended.get();
    }

    /** Ends the transaction from another thread. A rollback would wait for a running statement, and not every server has one. */
    void disconnect(Disposition disposition) {
        reserveFor(disposition);
        Objects.requireNonNull(call.held().session()).disconnect();
    }

    private Disposition callAndEnd(ApplicationCode application) {
        Disposition returned = call.run();
        if (!returned.keepsWork() || call.state().isAbandoned()) {
            return rollBack(returned);
        }
        return transaction.isActive(key) ? commit(returned, application) : rollBack(call.spoilt(whyNotActive()));
    }

    private String whyNotActive() {
        if (transaction.isMarkedForRollback(key)) {
            return "the handler's transaction was marked for rollback: by setRollbackOnly, by an exception that left a "
                + "transactional method, or by its timeout (after " + call.state().age().toMillis() + " ms)";
        }
        return "the handler's transaction had ended before the handler returned, after " + call.state().age().toMillis()
            + " ms: it timed out, or the handler ended it";
    }

    private Disposition commit(Disposition returned, ApplicationCode application) {
        try {
            appended = services.detours().allowForWorker();
            Runnable step = services.settlements().completion(call, returned);
            services.beforeCommit().runAfterFlush(() -> apply(step));
            isFlushing = true;
            transaction.commit();
            isCommitting = false;
            return returned;
        } catch (RuntimeException e) {
            // WildFly closes the connection after a rejected commit too
            boolean isCutOff = isUnanswered() && !DatabaseFailure.hasAnswer(e);
            isUnanswered = isCutOff || e.getCause() instanceof HeuristicMixedException;
            isCommitting = false;
            if (isUnanswered) {
                // the server had to guess the outcome, and has updated the caches according to that guess
                application.evictCaches();
            }
            return failureOfStep.orElseGet(() -> rollBack(isCutOff ? Disposition.excused(e) : dispositionOf(e)));
        }
    }

    private Disposition dispositionOf(RuntimeException ofCommit) {
        return hasAppliedStep ? call.dispositionOfCommit(ofCommit) : ofFlush(ofCommit).orElseGet(() -> call.dispositionOfStep(ofCommit));
    }

    /** No commit was sent yet, so the outcome of a deadlock or a lost connection is known. */
    private Optional<Disposition> ofFlush(RuntimeException ofCommit) {
        return isFlushing && ofCommit.getCause() instanceof RollbackException rollback
            ? Optional.ofNullable(rollback.getCause()).flatMap(Disposition::ofDatabase) : Optional.empty();
    }

    /** A failure only marks the transaction, because the server would log an exception even for a step that was applied before. */
    private void apply(Runnable step) {
        if (!call.state().finish() || !transaction.isActive(key)) {
            transaction.markForRollback();
            return;
        }
        isFlushing = false;
        try {
            step.run();
            hasAppliedStep = true;
            isCommitting = true;
        } catch (RuntimeException e) {
            failureOfStep = Optional.of(prepareRollback(call.dispositionOfStep(e)));
            transaction.markForRollback();
        }
    }

    private Disposition rollBack(Disposition disposition) {
        Disposition judged = call.state().finish() ? prepareRollback(disposition) : disposition;
        transaction.rollBack();
        return judged;
    }

    private Disposition prepareRollback(Disposition disposition) {
        Disposition judged = call.hasSeveral() ? disposition : services.uncounted().judge(call, disposition);
        if (transaction.isActive(key) || transaction.isMarkedForRollback(key)) {
            reserveFor(judged);
        }
        rollingBack = Optional.of(judged);
        return judged;
    }

    /** Must come before the rollback. Only a message that is settled afterwards needs it, and those of a list are not. */
    private void reserveFor(Disposition disposition) {
        if (disposition.action() != Disposition.Action.ABANDON && !call.hasSeveral() && !call.held().isShared()) {
            services.reserve().accept(call.held());
        }
    }
}
