package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.step.Ack;
import dev.lockstep.worker.spi.HandlerResult;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link TransactionalHandler}. The ack is the first statement of its transaction, so the handler never runs for a message that is
 * lost or settled. Any other outcome than success is reported over HTTP, after the rollback.
 */
@NullMarked
final class TransactionalHandling implements Consumer.Handler {
    /** So many conflicts and lost connections in one delivery count as one failure. */
    private static final int MAX_UNCOUNTED = 10;
    private static final int MAX_UNREPORTED = 10_000;
    /** Before a message comes again whose attempt does not count. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Rolls the transaction back. */
    private static final class NotCompleted extends Exception {
        private static final long serialVersionUID = 1;

        private final transient @Nullable HandlerResult result;

        NotCompleted(@Nullable HandlerResult result) {
            super("the handler returned " + result, null, true, false);
            this.result = result;
        }
    }

    private record Unreported(int attempt, Ack outcome) {
    }

    private final SqlFunctions sql;
    private final Transactor transactions;
    private final TransactionalHandler handler;
    /**
     * A lease cannot be renewed under the lock of its ack, so the failure of a slow handler finds it expired. It is reported at the next
     * delivery instead. Otherwise no attempt would count, and the message would come back for ever.
     */
    private final Map<UUID, Unreported> unreported = new ConcurrentHashMap<>();

    TransactionalHandling(SqlFunctions sql, Transactor transactions, TransactionalHandler handler) {
        this.sql = sql;
        this.transactions = transactions;
        this.handler = handler;
    }

    @Override
    public JsonNode handle(Settlement settlement, Lease lease, @Nullable String receipt) {
        if (receipt == null) {
            settlement.giveBack();
            throw new IllegalStateException("the server gave " + settlement.subject() + " no receipt: it is too old for an ack in SQL");
        }
        ReceivedMessage received = settlement.received();
        Unreported earlier = unreported.remove(received.message().id());
        if (earlier != null && earlier.attempt() < received.attempt()) {
            return settlement.settle(earlier.outcome().lease(received.ack().leaseId()));
        }
        return settlement.repeat(new Delivery(settlement, lease, receipt)::attempt);
    }

    /** The transactions for one lease. */
    private final class Delivery implements Transactor.Work {
        private final Settlement settlement;
        private final ReceivedMessage received;
        private final Lease lease;
        private final String receipt;
        private boolean isAcked;
        private boolean mayHaveCommitted;
        private int uncounted;

        Delivery(Settlement settlement, Lease lease, String receipt) {
            this.settlement = settlement;
            this.received = settlement.received();
            this.lease = lease;
            this.receipt = receipt;
        }

        /** Returns null if another transaction is to follow. */
        @Nullable JsonNode attempt() {
            isAcked = false;
            try {
                transactions.transact(this);
                return Settlement.NO_RESPONSE;
            } catch (Throwable e) {
                lease.resume();
                return isAcked ? afterHandler(e) : beforeHandler(e);
            }
        }

        @Override
        public void run(Connection connection) throws Exception {
            begin(connection).allowCommit();
        }

        @Override
        public Transactor.Ending begin(Connection connection) throws Exception {
            lease.pause();
            sql.ack(connection, receipt);
            isAcked = true;
            mayHaveCommitted = false;
            HandlerResult result = call(connection);
            if (result == null || result.kind() != HandlerResult.Kind.COMPLETED) {
                throw new NotCompleted(result);
            }
            return new Transactor.Ending() {
                @Override
                public void allowCommit() throws SQLException {
                    SqlFunctions.allowCommit(connection, false);
                    mayHaveCommitted = true;
                }

                @Override
                public void commit() throws SQLException {
                    mayHaveCommitted = true;
                    SqlFunctions.allowCommit(connection, true);
                }
            };
        }

        private @Nullable HandlerResult call(Connection connection) throws Exception {
            Transaction transaction = new Transaction(LentConnection.of(connection), received.attempt());
            try {
                return settlement.call(() -> handler.onMessage(received.message(), transaction));
            } catch (Exception e) {
                // the exception need not tell: Hibernate's find returns null on a broken connection
                throw connection.isClosed() ? new SQLException("the connection is lost, and the handler threw " + e, "08006", e) : e;
            }
        }

        /** The message is not to blame. An exception makes the consumer wait before it takes the next one. */
        private @Nullable JsonNode beforeHandler(Throwable failure) {
            if (Failures.isConflict(failure) && ++uncounted < MAX_UNCOUNTED) {
                return null;
            }
            boolean isLost = Failures.isLeaseLost(failure);
            if (isLost && mayHaveCommitted) {
                Settlement.LOG.log(Level.INFO, "The commit of " + settlement.subject() + " got no answer. If it failed, the message comes"
                    + " again.");
                return Settlement.NO_RESPONSE;
            }
            if (isLost && !lease.extend()) {
                return settlement.leaseLost(failure);
            }
            settlement.giveBack();
            throw new IllegalStateException(!isLost ? "no transaction could ack " + settlement.subject() + ": " + failure
                : "the server has leased " + settlement.subject() + ", but the database knows nothing of that. It is the database or the"
                + " schema of another Lockstep, or the token is not of the default tenant", failure);
        }

        private @Nullable JsonNode afterHandler(Throwable failure) {
            if (failure instanceof NotCompleted returned) {
                return report(outcome(returned.result));
            }
            if (settlement.isClosing()) {
                // it may have been interrupted, or have lost what it depends on
                Settlement.LOG.log(Level.INFO, "The handler of " + settlement.subject() + " was stopped: " + failure);
                return null;
            }
            if (Failures.isFull(failure)) {
                Settlement.LOG.log(Level.WARNING, "The handler of " + settlement.subject() + " waits for room: " + failure);
                return report(received.ack().retry().delay(PAUSE));
            }
            // the next ack tells whether a commit without an answer has happened
            if ((Failures.isConflict(failure) || Failures.isDisconnect(failure)) && ++uncounted < MAX_UNCOUNTED) {
                Settlement.LOG.log(Level.DEBUG, "The transaction of " + settlement.subject() + " is repeated", failure);
                mayHaveCommitted &= Failures.isDisconnect(failure);
                return null;
            }
            Ack failed = settlement.failed(failure.toString(), failure);
            return report(Failures.isFinal(failure) ? failed.deadLetter(failure.toString()) : failed);
        }

        private Ack outcome(@Nullable HandlerResult result) {
            if (result == null || result.kind() == null) {
                return settlement.failed("the handler returned no result", null);
            }
            return switch (result.kind()) {
                case RETRY -> retry(result.delay());
                case DEAD_LETTER -> deadLetter(result.reason());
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
                return deadLetter(invalid.getMessage());
            }
        }

        private Ack deadLetter(@Nullable String reason) {
            return received.ack().deadLetter(reason);
        }

        private JsonNode report(Ack outcome) {
            JsonNode response = settlement.settle(outcome);
            if (response.isMissingNode() && outcome.status().isFailure()) {
                if (unreported.size() >= MAX_UNREPORTED) {
                    // other consumers have settled them
                    unreported.clear();
                }
                unreported.put(received.message().id(), new Unreported(received.attempt(), outcome));
            }
            return response;
        }
    }
}
