package dev.lockstep.spring;

import dev.lockstep.client.Transactor;
import dev.lockstep.client.internal.ResultAcks;
import dev.lockstep.jms.message.JmsDelivery;
import dev.lockstep.jms.message.JmsMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.sql.Connection;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.jms.listener.adapter.ListenerExecutionFailedException;
import org.springframework.transaction.UnexpectedRollbackException;

/** Runs each call of a JMS listener in one transaction, which begins with its ack and includes its reply. */
@NullMarked
record JmsCalls(String name, Object listener, BooleanSupplier accepts, SpringTransactor transactions, SqlPushes sql)
        implements SessionAwareMessageListener<Message> {
    private static final Log LOG = LogFactory.getLog(JmsCalls.class);

    /** Also takes over the rejection of messages during a stop, because the container's rollback would count as an attempt. */
    static void install(String name, AbstractMessageListenerContainer container, boolean acceptsWhileStopping,
                        SpringTransactor transactions, SqlPushes sql) {
        container.setAcceptMessagesWhileStopping(true);
        container.setMessageListener(new JmsCalls(name, Objects.requireNonNull(container.getMessageListener()),
            () -> acceptsWhileStopping || container.isRunning(), transactions, sql));
    }

    @Override
    public void onMessage(Message message, Session session) throws JMSException {
        JmsDelivery delivery = ((JmsMessage) message).delivery().orElseThrow();
        Call call = new Call(message, session, delivery);
        if (sql.context().hasManager()) {
            call.runInTransactionOfContainer();
        } else if (!delivery.takeOver()) {
            throw new IllegalStateException("the session of the JMS listener " + name + " has settled the message before the call");
        } else if (accepts.getAsBoolean()) {
            call.runInOwnTransaction();
        } else {
            delivery.excuse();
            delivery.end(false);
        }
    }

    private final class Call implements Transactor.Work, Transactor.Ending {
        private final Message message;
        private final Session session;
        private final JmsDelivery delivery;
        private boolean hasCalled;

        Call(Message message, Session session, JmsDelivery delivery) {
            this.message = message;
            this.session = session;
            this.delivery = delivery;
        }

        /** That transaction cannot be repeated, so a failure that advice has handled fails the call. */
        @SuppressWarnings("try")
        void runInTransactionOfContainer() throws JMSException {
            // only a session with CLIENT_ACKNOWLEDGE has not acked yet
            message.acknowledge();
            if (!accepts.getAsBoolean()) {
                delivery.excuse();
                throw new IllegalStateException("the JMS listener " + name + " has been stopped, so the message goes back to its queue");
            }
            try (AdviceGuard guard = AdviceGuard.open()) {
                callListener();
            } catch (JMSException | RuntimeException | Error e) {
                blame(e);
                throw e;
            }
        }

        /** Throws no {@code JMSException}, because the container would take that for a broken connection. */
        void runInOwnTransaction() {
            try {
                transactions.transactCall(this, new InterceptorScope());
            } catch (RuntimeException | Error e) {
                giveBack(e);
                throw e;
            } catch (Exception e) {
                giveBack(e);
                throw new ListenerExecutionFailedException("the transaction of the JMS listener " + name + " has failed", e);
            }
            delivery.end(true);
        }

        private void giveBack(Throwable failure) {
            if (hasCalled) {
                blame(failure);
                delivery.end(false);
            } else {
                delivery.excuse();
                delivery.end(false);
                // no retry limit ends these deliveries
                LockSupport.parkNanos(ResultAcks.PAUSE.toNanos());
            }
        }

        private void blame(Throwable failure) {
            Throwable cause = failure instanceof ListenerExecutionFailedException ? failure.getCause() : null;
            delivery.blame(cause == null ? failure : cause);
        }

        @Override
        public void run(Connection connection) throws JMSException {
            delivery.acknowledge();
            callListener();
        }

        @SuppressWarnings("unchecked")
        private void callListener() throws JMSException {
            hasCalled = true;
            if (listener instanceof SessionAwareMessageListener<?> aware) {
                ((SessionAwareMessageListener<Message>) aware).onMessage(message, session);
            } else {
                ((MessageListener) listener).onMessage(message);
            }
            CommitCheck check = CommitCheck.of(sql.database());
            if (check.isRollbackOnly() || check.readIsAborted()) {
                String reason = "The JMS listener " + name + " has returned, but its transaction can only roll back, so the attempt fails."
                    + " If it catches the exception of a statement or a @Transactional method, give that part a transaction of its own"
                    + " with REQUIRES_NEW, or rethrow the exception";
                LOG.warn(reason);
                throw new UnexpectedRollbackException(reason);
            }
            // for what the listener has received through its session, which the container would ack after the commit
            message.acknowledge();
        }

        @Override
        public boolean mayRepeatAfter(Throwable failure) {
            return accepts.getAsBoolean();
        }

        @Override
        public Transactor.Ending begin(Connection connection) throws JMSException {
            run(connection);
            return this;
        }

        /** Needs no statement: the {@link CommitCheck} finds an aborted transaction. */
        @Override
        public void allowCommit() {
        }

        @Override
        public void commit() {
            throw new UnsupportedOperationException("only the transaction manager commits");
        }
    }
}
