package dev.lockstep.spring.internal.jms;

import dev.lockstep.client.internal.SqlAcks;
import dev.lockstep.client.internal.SqlStates;
import dev.lockstep.jms.broker.SqlTransaction;
import dev.lockstep.spring.QueueFullDataAccessException;
import dev.lockstep.spring.internal.transaction.PushContext;
import dev.lockstep.spring.internal.transaction.SessionVeto;
import dev.lockstep.spring.internal.transaction.SqlPushes;
import dev.lockstep.spring.internal.transaction.ThreadTransactions;
import dev.lockstep.step.Push;
import dev.lockstep.step.StepFailedException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Writes the sends and acks of JMS sessions in this thread's transaction. */
@NullMarked
record JmsTransaction(SqlPushes sql, SqlAcks acks, PushContext context) implements SqlTransaction {
    /** By the object that stands for a transaction, and is dropped at its end. */
    private static final Map<Object, Set<Object>> NOTES = Collections.synchronizedMap(new WeakHashMap<>());

    /** Empty if there are no rows to commit with: outside a transaction, after its commit, or in a read-only one. */
    static Optional<SqlTransaction> current(SqlPushes sql, SqlAcks acks) {
        PushContext context = sql.context();
        context.requireEntities(sql.database());
        if (context.admitsJms()) {
            return Optional.of(new JmsTransaction(sql, acks, context));
        }
        if (!TransactionSynchronizationManager.isCurrentTransactionReadOnly() && isOpenOnAnotherDataSource()) {
            throw new IllegalTransactionStateException("the open transaction is not on Lockstep's data source, so a JMS message cannot"
                + " commit with it. Use a transaction on Lockstep's data source, or send and receive outside this one");
        }
        if (PushContext.mayStillWrite(sql.database())) {
            throw new IllegalTransactionStateException("inside another manager's transaction, or its event listener, JMS cannot join the"
                + " database transaction that is still open around it. Begin a new one, with REQUIRES_NEW");
        }
        return Optional.empty();
    }

    static Set<Object> notes(SqlPushes sql) {
        return sql.context().identity(sql.database())
            .map(transaction -> NOTES.computeIfAbsent(transaction, _ -> new HashSet<>())).orElseGet(HashSet::new);
    }

    /** With a fixed reply queue, Spring 7 opens its consumer after the send, so only the stack shows that it will wait. */
    @Override
    public boolean isInSendAndReceive() {
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(
            frame -> frame.getClassName().equals(JmsTemplate.class.getName()) && frame.getMethodName().equals("doSendAndReceive")));
    }

    /** The transaction of a {@code JmsTransactionManager} has no rows. A manager that is no bean shows only by its connection. */
    private static boolean isOpenOnAnotherDataSource() {
        if (ThreadTransactions.isCurrentTracked()) {
            return ThreadTransactions.open()
                .filter(open -> open.getTransaction().getClass().getNestHost() != JmsTransactionManager.class).isPresent();
        }
        return TransactionSynchronizationManager.isActualTransactionActive() && TransactionSynchronizationManager.isSynchronizationActive()
            && !PushContext.followsTransaction()
            && TransactionSynchronizationManager.getResourceMap().values().stream().anyMatch(ConnectionHolder.class::isInstance);
    }

    @Override
    public void send(Push message) {
        write(message, () -> {
            sql.send(message);
            return true;
        });
    }

    @Override
    public boolean sendIfQueueExists(Push message) {
        return write(message, () -> sql.sendIfQueueExists(message));
    }

    private boolean write(Push message, BooleanSupplier push) {
        try {
            return explained(message, push);
        } catch (RuntimeException e) {
            context.noteFailedSend(sql.database());
            throw e;
        }
    }

    private static boolean explained(Push message, BooleanSupplier push) {
        try {
            return push.getAsBoolean();
        } catch (QueueFullDataAccessException e) {
            throw new StepFailedException("queue_full", String.valueOf(e.getMessage()), true, false, e);
        } catch (DataAccessException e) {
            if (SqlStates.hasState(e, "0A000|22023")) {
                throw new IllegalStateException("a message to " + message.queue() + " cannot be sent in a transaction: "
                    + e.getMostSpecificCause().getMessage() + ". Send it outside, or store its body in a row and send that row's id", e);
            }
            throw e;
        }
    }

    @Override
    public void acknowledge(String receipt) {
        try {
            sql.ack(acks, receipt);
        } catch (DataAccessException e) {
            if (SqlStates.hasState(e, "LK002")) {
                throw new IllegalStateException("the database does not know the lease of the message. If this repeats, check that it is"
                    + " the database of this server, and that the token is of the default tenant. Above READ COMMITTED, receive before"
                    + " any other statement of the transaction", e);
            }
            throw e;
        }
    }

    @Override
    public void whenEnded(Consumer<Boolean> callback) {
        BooleanSupplier wasUndone = context.watchLateVeto(sql.database());
        context.register(new Ending(isCommitted -> callback.accept(isCommitted && !wasUndone.getAsBoolean())));
    }

    @Override
    public void rollBackIf(AtomicBoolean isUndone) {
        context.rollBackIf(new SessionVeto(isUndone), sql.database());
    }

    /** Only the database decides about an ack. A wrong report here costs the wait for a lease, or a rejected call. */
    private static final class Ending implements TransactionSynchronization {
        private final Consumer<Boolean> callback;
        private final Set<Object> laterSavepoints = new HashSet<>();
        private boolean isUndone;

        Ending(Consumer<Boolean> callback) {
            this.callback = callback;
        }

        @Override
        public void savepoint(Object savepoint) {
            laterSavepoints.add(savepoint);
        }

        @Override
        public void savepointRollback(Object savepoint) {
            isUndone |= !laterSavepoints.contains(savepoint);
        }

        @Override
        public void afterCompletion(int status) {
            callback.accept(!isUndone && status == STATUS_COMMITTED);
        }
    }
}
