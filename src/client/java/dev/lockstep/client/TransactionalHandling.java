package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.AckingTransaction.NotCompleted;
import dev.lockstep.client.AckingTransaction.Plan;
import dev.lockstep.step.Ack;
import dev.lockstep.worker.spi.HandlerResult;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the transactions of a handler. If one has several messages and does not commit, each gets its own. Any other outcome of a single
 * message than success is reported over HTTP, after the rollback.
 */
@NullMarked
final class TransactionalHandling implements Consumer.Handler {
    /** So many conflicts and lost connections in one delivery count as one failure. */
    private static final int MAX_UNCOUNTED = 10;
    private static final int MAX_UNREPORTED = 10_000;
    /** Before a message comes again whose attempt does not count. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private record Unreported(int attempt, Ack outcome) {
    }

    private final Plan plan;
    /**
     * A lease cannot be renewed under the lock of its ack, so the failure of a slow handler finds it expired. If it cannot be reported
     * without a lease either, it is at the next delivery. Otherwise no attempt might count, and the message would come back for ever.
     */
    private final Map<UUID, Unreported> unreported = new ConcurrentHashMap<>();
    private volatile boolean hasEverAcked;

    TransactionalHandling(Plan plan) {
        this.plan = plan;
    }

    @Override
    public JsonNode handle(Assignment assignment) {
        for (Leased first = assignment.next(); first != null; first = assignment.next()) {
            new Delivery(assignment, first, false).handle(first.received().attempt() == 1 ? assignment::another : () -> null);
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
            this.settlement = new Settlement(plan.context(), received, false);
            this.mayHaveCommitted = mayHaveCommitted;
        }

        void handle(Supplier<@Nullable Leased> others) {
            if (leased.receipt() == null) {
                throw new IllegalStateException("the server gave " + settlement.subject() + " no receipt: it is too old for an ack in SQL");
            }
            Unreported earlier = unreported.remove(leased.id());
            if (earlier != null && earlier.attempt() < received.attempt()) {
                report(earlier.outcome().lease(received.ack().leaseId()), false);
            } else {
                settlement.repeat(() -> {
                    attempt(uncounted == 0 ? others : () -> null);
                    return assignment.has(leased) ? null : leased;
                });
            }
        }

        private void attempt(Supplier<@Nullable Leased> others) {
            AckingTransaction transaction = new AckingTransaction(plan, leased, others);
            Throwable failure = transaction.execute();
            hasEverAcked = hasEverAcked || transaction.hasAcked();
            if (failure == null) {
                assignment.settled(transaction.messages());
            } else if (transaction.messages().size() > 1) {
                oneByOne(transaction.messages(), transaction.mayHaveCommitted(failure), failure);
            } else if (transaction.hasAcked()) {
                afterAck(transaction, failure);
            } else {
                beforeAck(failure);
            }
        }

        private void oneByOne(List<Leased> undone, boolean isUnknown, Throwable failure) {
            ConsumerContext.LOG.log(Level.DEBUG, "The transaction of " + undone.size() + " messages is repeated for each", failure);
            for (Leased one : undone) {
                if (assignment.has(one)) {
                    new Delivery(assignment, one, isUnknown).handle(() -> null);
                }
            }
        }

        /** The message is not to blame. An exception gives it back. */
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
            // a lease of several messages may live on for the others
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
                report(outcome(returned.result()), transaction.hasOutlivedLease());
            } else if (settlement.wasStopped(failure)) {
                return;
            } else if (Failures.isFull(failure)) {
                ConsumerContext.LOG.log(Level.WARNING, "The handler of " + settlement.subject() + " waits for room: " + failure);
                report(received.ack().retry().delay(PAUSE), false);
            } else if (transaction.isExcused(failure) && ++uncounted < MAX_UNCOUNTED) {
                ConsumerContext.LOG.log(Level.DEBUG, "The transaction of " + settlement.subject() + " is repeated", failure);
            } else {
                report(settlement.failed(failure.toString(), failure), transaction.hasOutlivedLease());
            }
        }

        private Ack outcome(@Nullable HandlerResult result) {
            if (result == null || result.kind() == null) {
                return settlement.failed("the handler returned no result", null);
            }
            return switch (result.kind()) {
                case RETRY -> retry(result.delay());
                case DEAD_LETTER -> received.ack().deadLetter(result.reason());
                case ABANDON -> received.ack().retry().delay(PAUSE);
                default -> settlement.failed("only a handler in the server can archive a message", null);
            };
        }

        /** Checks the delay, because the constructor of a result does not. */
        private Ack retry(Duration delay) {
            try {
                Duration roundedUp = Duration.ofMillis(HandlerResult.requireDelay(delay).plusNanos(999_999).toMillis());
                return received.ack().failed("the handler asked for another attempt").delay(roundedUp);
            } catch (IllegalArgumentException invalid) {
                return received.ack().deadLetter(invalid.getMessage());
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
