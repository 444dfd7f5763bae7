package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.Failures;
import dev.lockstep.client.internal.PoolTurn;
import dev.lockstep.client.internal.ResultAcks;
import dev.lockstep.client.internal.consumer.AckingTransaction.Plan;
import dev.lockstep.client.internal.consumer.Assignment.Turn;
import dev.lockstep.internal.LateOutcomes;
import dev.lockstep.step.Ack;
import dev.lockstep.worker.spi.RetryTable;
import dev.lockstep.worker.spi.RetryTable.Outcome;
import dev.lockstep.worker.spi.RetryTable.Verdict;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Runs the transactions of a handler, and decides what follows each. A failure is reported over HTTP, after the rollback. */
@NullMarked
public final class TransactionalHandling implements ConsumerLoops.Handler {
    private record Unreported(Ack outcome, long since) {
        /** Empty for a snooze whose time has passed. */
        Optional<Ack> remainder() {
            if (outcome.status().isFailure()) {
                return Optional.of(outcome);
            }
            return Optional.ofNullable(outcome.delay()).map(delay -> delay.minusMillis((System.nanoTime() - since) / 1_000_000))
                .filter(rest -> rest.toMillis() > 0).map(outcome::delay);
        }
    }

    private final Plan plan;
    private final Completer completer;
    private final PoolTurn.Source pool;
    private final LateOutcomes<Unreported> unreported = new LateOutcomes<>();

    public TransactionalHandling(Plan plan, Completer completer) {
        this.plan = plan;
        this.completer = completer;
        this.pool = plan.transactions() instanceof PoolTurn.Source shared ? shared : () -> PoolTurn.RESERVED;
    }

    /** The only loop: a message that has to run again goes back into the assignment. */
    @Override
    public void handle(Assignment assignment) {
        for (Optional<Turn> turn = assignment.next(); turn.isPresent(); turn = assignment.next()) {
            Delivery delivery = new Delivery(assignment, turn.get());
            if (!delivery.reportEarlierOutcome() && !delivery.run()) {
                return;
            }
        }
    }

    /** Settles the message of one turn. An exception from here releases the messages of the assignment. */
    private final class Delivery {
        private final Assignment assignment;
        private final Turn turn;
        private final Leased leased;
        private final Ack ack;
        private final Settlement settlement;
        /** Renewals leave the message out while its ack in SQL locks it. */
        private volatile long leaseEndsAt;
        private volatile Runnable ended = () -> { };

        Delivery(Assignment assignment, Turn turn) {
            this.assignment = assignment;
            this.turn = turn;
            this.leased = turn.message();
            this.ack = leased.received().ack();
            this.leaseEndsAt = leased.lease().endsAt();
            this.settlement = new Settlement(plan.context(), completer, leased, false);
        }

        /** Returns whether there was one. It has then used up this delivery. */
        boolean reportEarlierOutcome() {
            Optional<Ack> remainder = unreported.takeBefore(leased.id(), leased.received().attempt()).flatMap(Unreported::remainder);
            remainder.ifPresent(outcome -> report(outcome.lease(ack.leaseId())));
            return remainder.isPresent();
        }

        /** Returns false if the message has waited for the pool in vain. Reports and pauses follow after its turn there. */
        boolean run() {
            Attempt attempt;
            try (PoolTurn poolTurn = pool.ask()) {
                if (!assignment.awaitPool(poolTurn, turn)) {
                    return false;
                }
                leaseEndsAt = leased.lease().endsAt();
                ended = unreported.begin(leased.id(), leased.received().attempt());
                attempt = new AckingTransaction(plan, assignment, turn, settlement.mdc(), timedOut -> {
                    end(timedOut);
                    handle(assignment);
                }).execute();
            }
            end(attempt);
            return true;
        }

        private void end(Attempt attempt) {
            try {
                settle(attempt);
            } finally {
                // after a timeout, the thread that has taken over may still be reporting
                if (!(attempt instanceof Attempt.Abandoned)) {
                    ended.run();
                }
            }
        }

        private void settle(Attempt attempt) {
            switch (attempt) {
                case Attempt.Committed(List<Leased> messages) -> assignment.settled(messages);
                case Attempt.ListFailed(List<Leased> messages, Throwable failure, boolean mayHaveCommitted) -> {
                    settlement.logFailedList(failure instanceof TransactionProgress.NotCompleted ? Level.DEBUG : Level.WARNING, failure);
                    assignment.repeatEach(messages, mayHaveCommitted);
                }
                case Attempt.NotAcked(Throwable failure) -> notAcked(failure);
                case Attempt.Declined declined -> report(ResultAcks.of(declined.result(), ack, reason -> settlement.failed(reason, null)));
                case Attempt.Disrupted(Throwable failure, boolean mayHaveCommitted) ->
                    failed(failure, turn.repetitions() + 1, mayHaveCommitted);
                case Attempt.Failed(Throwable failure) -> failed(failure, 0, false);
                // after a stop its messages are released, and after a timeout another thread has them
                case Attempt.Abandoned _ -> { }
            }
        }

        private boolean mayRepeat() {
            return RetryTable.verdictOn(Outcome.DISRUPTED, turn.repetitions() + 1) == Verdict.RUN_AGAIN;
        }

        private void notAcked(Throwable failure) {
            if (Failures.isConflict(failure) && mayRepeat()) {
                assignment.repeat(turn, turn.mayHaveCommitted());
            } else if (!Failures.isLeaseLost(failure)) {
                throw new IllegalStateException("no transaction could ack " + settlement.subject() + ": " + failure, failure);
            } else if (turn.mayHaveCommitted()) {
                ConsumerContext.LOG.log(Level.INFO,
                    "The commit of " + settlement.subject() + " got no answer. If it failed, the message comes again.");
                assignment.settled(List.of(leased));
            } else if (isLeasedInAnotherDatabase()) {
                throw new IllegalStateException("the server has leased " + settlement.subject() + ", but the database knows nothing of"
                    + " that. It is the database or the schema of another Lockstep, or the token is not of the default tenant", failure);
            } else {
                settlement.leaseLost(failure.getMessage());
                assignment.failed(leased);
            }
        }

        /** A lease of several messages may still be valid for the others, so renewing it proves something only at first. */
        private boolean isLeasedInAnotherDatabase() {
            return (leased.lease().size() == 1 || !plan.policy().hasEverAcked()) && leased.lease().extend();
        }

        /** If the message runs again, its next ack tells whether a commit without an answer has happened. */
        private void failed(Throwable failure, int disruptions, boolean mayHaveCommitted) {
            Verdict verdict = settlement.verdictOn(failure, disruptions);
            settlement.ackOf(verdict, failure).ifPresent(this::report);
            if (verdict == Verdict.RUN_AGAIN) {
                assignment.repeat(turn, mayHaveCommitted);
            }
        }

        private void report(Ack outcome) {
            boolean isLate = plan.context().now() - leaseEndsAt > 0;
            if (settlement.settle(isLate ? outcome.late() : outcome) != Settlement.Result.COMMITTED) {
                unreported.keep(leased.id(), leased.received().attempt(), new Unreported(outcome, System.nanoTime()));
            }
            assignment.failed(leased);
        }
    }
}
