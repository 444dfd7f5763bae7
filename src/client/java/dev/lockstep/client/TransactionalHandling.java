package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.AckingTransaction.NotCompleted;
import dev.lockstep.client.AckingTransaction.Plan;
import dev.lockstep.client.internal.ResultAcks;
import dev.lockstep.step.Ack;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the transactions of a handler. If a shared transaction fails, each of its messages runs again in its own. The failure of a single
 * message is reported over HTTP, after the rollback.
 */
@NullMarked
final class TransactionalHandling implements Consumer.Handler {
    /** So many conflicts and lost connections in one delivery count as one failure. */
    private static final int MAX_UNCOUNTED = 10;
    private static final int MAX_UNREPORTED = 10_000;

    private record Unreported(int attempt, Ack outcome) {
    }

    private final Plan plan;
    private final TransactionPolicy policy;
    /**
     * Failures that the server has not counted, because the lease had expired: it cannot be renewed while the ack locks the message. They
     * are reported at the next delivery. Otherwise a slow handler that always fails would never reach the retry limit.
     */
    private final Map<UUID, Unreported> unreported = new ConcurrentHashMap<>();
    private volatile boolean hasEverAcked;

    TransactionalHandling(Plan plan) {
        this.plan = plan;
        this.policy = new TransactionPolicy(plan.context().subscription());
    }

    @Override
    public JsonNode handle(Assignment assignment) {
        for (Leased first = assignment.next(); first != null; first = assignment.next()) {
            new Delivery(assignment, first, false).handle(first.received().attempt() == 1);
        }
        return Settlement.NO_RESPONSE;
    }

    /** The transactions that begin with one message. */
    private final class Delivery {
        private final Assignment assignment;
        private final Leased leased;
        private final ReceivedMessage received;
        private final Settlement settlement;
        private boolean mayHaveCommitted;
        private int uncounted;

        Delivery(Assignment assignment, Leased leased, boolean mayHaveCommitted) {
            this.assignment = assignment;
            this.leased = leased;
            this.received = leased.received();
            this.settlement = new Settlement(plan.context(), leased, false);
            this.mayHaveCommitted = mayHaveCommitted;
        }

        void handle(boolean mayShare) {
            if (leased.receipt() == null) {
                throw new IllegalStateException("the server gave " + settlement.subject() + " no receipt: it is too old for an ack in SQL");
            }
            Unreported earlier = unreported.remove(leased.id());
            if (earlier != null && earlier.attempt() < received.attempt()) {
                report(earlier.outcome().lease(received.ack().leaseId()), false);
            } else {
                settlement.repeat(() -> {
                    attempt(mayShare && uncounted == 0);
                    return assignment.has(leased) ? null : leased;
                });
            }
        }

        private void attempt(boolean mayShare) {
            AckingTransaction transaction = new AckingTransaction(plan, policy, leased, mayShare ? assignment : null);
            Throwable failure = transaction.execute();
            hasEverAcked = hasEverAcked || transaction.hasAcked();
            if (failure == null) {
                assignment.settled(transaction.messages());
            } else if (transaction.messages().size() > 1) {
                oneByOne(transaction.messages(), transaction.mayHaveCommitted(failure), failure);
            } else if (transaction.hasAcked() || transaction.wasRejected()) {
                afterAck(transaction, failure);
            } else {
                beforeAck(failure);
            }
        }

        private void oneByOne(List<Leased> undone, boolean isUnknown, Throwable failure) {
            ConsumerContext.LOG.log(Level.DEBUG, "The transaction of " + undone.size() + " messages is repeated for each", failure);
            for (Leased one : undone) {
                if (assignment.has(one)) {
                    new Delivery(assignment, one, isUnknown).handle(false);
                }
            }
        }

        /** The handler has not run, so no attempt counts. An exception from here releases the message. */
        private void beforeAck(Throwable failure) {
            if (Failures.isConflict(failure) && ++uncounted < MAX_UNCOUNTED) {
                return;
            }
            if (!Failures.isLeaseLost(failure)) {
                throw new IllegalStateException("no transaction could ack " + settlement.subject() + ": " + failure, failure);
            }
            if (mayHaveCommitted) {
                ConsumerContext.LOG.log(Level.INFO,
                    "The commit of " + settlement.subject() + " got no answer. If it failed, the message comes"
                    + " again.");
                assignment.settled(List.of(leased));
                return;
            }
            // a lease of several messages may still be valid for the others, so renewing it would prove nothing
            if ((leased.lease().size() == 1 || !hasEverAcked) && leased.lease().extend()) {
                throw new IllegalStateException("the server has leased " + settlement.subject() + ", but the database knows nothing of"
                    + " that. It is the database or the schema of another Lockstep, or the token is not of the default tenant", failure);
            }
            settlement.leaseLost(failure);
            assignment.failed(leased);
        }

        private void afterAck(AckingTransaction transaction, Throwable failure) {
            // the next ack tells whether a commit without an answer has happened
            mayHaveCommitted = transaction.mayHaveCommitted(failure);
            if (failure instanceof NotCompleted returned) {
                report(ResultAcks.of(returned.result(), received.ack(), reason -> settlement.failed(reason, null)),
                    transaction.hasOutlivedLease());
            } else if (settlement.wasStopped(failure)) {
                return;
            } else if (Failures.isFull(failure)) {
                ConsumerContext.LOG.log(Level.WARNING, "The handler of " + settlement.subject() + " waits for room: " + failure);
                report(received.ack().retry().delay(ResultAcks.PAUSE), false);
            } else if (transaction.isExcused(failure) && ++uncounted < MAX_UNCOUNTED) {
                ConsumerContext.LOG.log(Level.DEBUG, "The transaction of " + settlement.subject() + " is repeated", failure);
            } else {
                report(settlement.failed(failure.toString(), failure), transaction.hasOutlivedLease());
            }
        }

        private void report(Ack outcome, boolean isLate) {
            boolean isFailure = outcome.status().isFailure();
            boolean hasCounted = isLate && isFailure && settlement.settleWithoutLease(outcome)
                || !settlement.settle(outcome).isMissingNode();
            if (isFailure && !hasCounted) {
                if (unreported.size() >= MAX_UNREPORTED) {
                    // other consumers have settled them
                    unreported.clear();
                }
                unreported.put(leased.id(), new Unreported(received.attempt(), outcome));
            }
            assignment.failed(leased);
        }
    }
}
