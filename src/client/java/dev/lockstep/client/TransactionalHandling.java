package dev.lockstep.client;

import dev.lockstep.client.AckingTransaction.Plan;
import dev.lockstep.client.Assignment.Turn;
import dev.lockstep.client.internal.ResultAcks;
import dev.lockstep.step.Ack;
import dev.lockstep.step.AckError;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Runs the transactions of a handler, and decides what follows each. A failure is reported over HTTP, after the rollback. */
@NullMarked
final class TransactionalHandling implements Consumer.Handler {
    /** So many conflicts and lost connections in one delivery count as one failure. */
    private static final int MAX_UNCOUNTED = 10;
    private static final int MAX_UNREPORTED = 10_000;

    private record Unreported(int attempt, Ack outcome, long since) {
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
    /**
     * Failures and snoozes that the server has refused, because the lease had expired: it cannot be renewed while the ack locks the
     * message. They are reported at the next delivery. Otherwise a slow handler would never reach the retry limit, or never rest.
     */
    private final Map<UUID, Unreported> unreported = new ConcurrentHashMap<>();

    TransactionalHandling(Plan plan, Completer completer) {
        this.plan = plan;
        this.completer = completer;
    }

    /** The only loop: a message that has to run again goes back into the assignment. */
    @Override
    public void handle(Assignment assignment) {
        for (Optional<Turn> turn = assignment.next(); turn.isPresent(); turn = assignment.next()) {
            Delivery delivery = new Delivery(assignment, turn.get());
            if (!delivery.reportEarlierOutcome()) {
                Attempt attempt =
                    new AckingTransaction(plan, assignment, turn.get(), delivery.settlement.mdc(), delivery::settleAndGoOn).execute();
                delivery.settle(attempt);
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

        Delivery(Assignment assignment, Turn turn) {
            this.assignment = assignment;
            this.turn = turn;
            this.leased = turn.message();
            this.ack = leased.received().ack();
            this.settlement = new Settlement(plan.context(), completer, leased, false);
            if (leased.receipt() == null) {
                throw new IllegalStateException("the server gave " + settlement.subject() + " no receipt: it is too old for an ack in SQL");
            }
        }

        /** Returns whether there was one. It has then used up this delivery. */
        boolean reportEarlierOutcome() {
            Unreported earlier = unreported.remove(leased.id());
            if (earlier == null || earlier.attempt() >= leased.received().attempt()) {
                return false;
            }
            Optional<Ack> remainder = earlier.remainder();
            remainder.ifPresent(outcome -> report(outcome.lease(ack.leaseId()), false));
            return remainder.isPresent();
        }

        void settleAndGoOn(Attempt timedOut) {
            settle(timedOut);
            handle(assignment);
        }

        /** An abandoned call needs nothing: after a stop its messages are released, and after a timeout another thread has them. */
        void settle(Attempt attempt) {
            if (attempt instanceof Attempt.Committed committed) {
                assignment.settled(committed.messages());
            } else if (attempt instanceof Attempt.ListFailed list) {
                settlement.logFailure(list.failure() instanceof TransactionProgress.NotCompleted ? Level.DEBUG : Level.WARNING,
                    "A list that begins with " + settlement.subject() + " has failed, and its messages run one by one", list.failure());
                assignment.repeatEach(list.messages(), list.mayHaveCommitted());
            } else if (attempt instanceof Attempt.NotAcked notAcked) {
                notAcked(notAcked.failure());
            } else if (attempt instanceof Attempt.Declined declined) {
                report(ResultAcks.of(declined.result(), ack, reason -> settlement.failed(reason, null)), declined.isLate());
            } else if (attempt instanceof Attempt.Disrupted disrupted) {
                disrupted(disrupted);
            } else if (attempt instanceof Attempt.Failed failed) {
                failed(failed.failure(), failed.isLate());
            }
        }

        private boolean mayRepeat() {
            return turn.repetitions() + 1 < MAX_UNCOUNTED;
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

        /** The next ack tells whether a commit without an answer has happened. */
        private void disrupted(Attempt.Disrupted attempt) {
            if (mayRepeat()) {
                settlement.logFailure(Level.DEBUG, "The transaction of " + settlement.subject() + " is repeated", attempt.failure());
                assignment.repeat(turn, attempt.mayHaveCommitted());
            } else {
                failed(attempt.failure(), attempt.isLate());
            }
        }

        private void failed(Throwable failure, boolean isLate) {
            if (settlement.wasStopped(failure)) {
                return;
            }
            if (Failures.isFull(failure)) {
                settlement.logFailure(Level.WARNING, "The handler of " + settlement.subject() + " waits for room: " + failure, null);
                report(ack.retry().delay(ResultAcks.PAUSE), isLate);
            } else {
                report(settlement.failed(AckError.describe(failure), failure), isLate);
            }
        }

        private void report(Ack outcome, boolean isLate) {
            boolean hasCounted = isLate && settlement.settleWithoutLease(outcome)
                || settlement.settle(outcome) == Settlement.Result.COMMITTED;
            if (!hasCounted) {
                if (unreported.size() >= MAX_UNREPORTED) {
                    // other consumers have settled them
                    unreported.clear();
                }
                unreported.put(leased.id(), new Unreported(leased.received().attempt(), outcome, System.nanoTime()));
            }
            assignment.failed(leased);
        }
    }
}
