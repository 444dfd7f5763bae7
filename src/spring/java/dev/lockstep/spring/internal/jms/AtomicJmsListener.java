package dev.lockstep.spring.internal.jms;

import dev.lockstep.client.Transactor;
import dev.lockstep.client.internal.PoolTurn;
import dev.lockstep.client.internal.ResultAcks;
import dev.lockstep.client.internal.SqlStates;
import dev.lockstep.jms.message.JmsDelivery;
import dev.lockstep.jms.message.JmsMessage;
import dev.lockstep.spring.internal.listener.AdviceGuard;
import dev.lockstep.spring.internal.listener.InterceptorScope;
import dev.lockstep.spring.internal.listener.SpringTransactor;
import dev.lockstep.spring.internal.transaction.CommitCheck;
import dev.lockstep.spring.internal.transaction.ConnectionState;
import dev.lockstep.spring.internal.transaction.SqlPushes;
import dev.lockstep.step.AckError;
import dev.lockstep.step.LoggedFailure;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.RetryTable.Verdict;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.jms.listener.adapter.ListenerExecutionFailedException;
import org.springframework.transaction.UnexpectedRollbackException;

/** Runs each call of a JMS listener in one transaction, which begins with its ack and includes its reply. */
@NullMarked
record AtomicJmsListener(String name, Object listener, BooleanSupplier accepts, SpringTransactor transactions, SqlPushes sql,
                         JmsOutcomes outcomes, JmsTurns turns) implements SessionAwareMessageListener<Message> {
    private static final Log LOG = LogFactory.getLog(AtomicJmsListener.class);
    private static final String CONFLICT = "40001|40P01";
    private static final String DISCONNECT = "08...|57P0[123]";
    private static final String SESSION_TIMEOUT = "25P0[34]";

    /** Also takes over the rejection of messages during a stop, because the container's rollback would count as an attempt. */
    static void install(String name, AbstractMessageListenerContainer container, boolean acceptsWhileStopping,
                        SpringTransactor transactions, SqlPushes sql, JmsOutcomes outcomes, JmsTurns turns) {
        container.setAcceptMessagesWhileStopping(true);
        container.setMessageListener(new AtomicJmsListener(name, Objects.requireNonNull(container.getMessageListener()),
            () -> acceptsWhileStopping || container.isRunning(), transactions, sql, outcomes, turns));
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

    private enum Stage { ACKING, CALLING, COMMITTING }

    private final class Call implements Transactor.Work, Transactor.Ending {
        private final Message message;
        private final Session session;
        private final JmsDelivery delivery;
        private Stage stage = Stage.ACKING;
        private boolean isDisrupted;
        private @Nullable Throwable caught;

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
            outcomes.expectRollback(delivery);
            try (InterceptorScope scope = new InterceptorScope(); AdviceGuard guard = AdviceGuard.open()) {
                scope.open(transactions.interceptors(), delivery.received().message());
                outcomes.observer().around(_ -> callListener()).transact(this);
            } catch (JMSException | RuntimeException | Error e) {
                pauseIf(judge(e) == Verdict.RELEASE_AND_REPORT);
                throw e;
            } catch (Exception e) {
                pauseIf(judge(e) == Verdict.RELEASE_AND_REPORT);
                throw new ListenerExecutionFailedException("an interceptor of the JMS listener " + name + " has failed", e);
            }
        }

        /** Throws no {@code JMSException}, because the container would take that for a broken connection. */
        void runInOwnTransaction() {
            boolean mayRun;
            try (PoolTurn turn = turns.ask()) {
                mayRun = turns.await(turn, message);
                if (mayRun) {
                    outcomes.observer().around(transactions).transact(this);
                } else {
                    delivery.excuse();
                }
            } catch (RuntimeException | Error e) {
                giveBack(e);
                throw e;
            } catch (Exception e) {
                giveBack(e);
                throw new ListenerExecutionFailedException("the transaction of the JMS listener " + name + " has failed", e);
            }
            delivery.end(mayRun);
        }

        private void giveBack(Throwable failure) {
            boolean isBlameless = stage == Stage.ACKING;
            if (isBlameless) {
                delivery.excuse();
            }
            boolean pauses = isBlameless || judge(failure) == Verdict.RELEASE_AND_REPORT;
            delivery.end(false);
            pauseIf(pauses);
        }

        /** For deliveries that no retry limit ends. */
        private void pauseIf(boolean isNeeded) {
            LockSupport.parkNanos(isNeeded ? ResultAcks.PAUSE.toNanos() : 0);
        }

        private Verdict judge(Throwable thrown) {
            Throwable failure = JmsOutcomes.ofListener(thrown);
            boolean hasDisruptedCommit = stage == Stage.COMMITTING && SqlStates.hasState(failure, CONFLICT + "|" + DISCONNECT);
            return outcomes.failed(delivery, failure, Objects.requireNonNullElse(caught, failure),
                (isDisrupted || hasDisruptedCommit) && !SqlStates.hasState(failure, SESSION_TIMEOUT));
        }

        @Override
        public void run(Connection connection) throws Exception {
            delivery.acknowledge();
            callListener();
        }

        private void callListener() throws Exception {
            stage = Stage.CALLING;
            isDisrupted = false;
            caught = null;
            CommitCheck check = CommitCheck.of(sql.database());
            try {
                outcomes.observer().aroundCall(List.of(delivery.received()), () -> invoke(check));
            } catch (Exception e) {
                // only this transaction's own conflict or lost connection is excused
                isDisrupted = check.probe().filter(error -> ConnectionState.IN_ABORTED.equals(error.getSQLState())
                    ? SqlStates.hasState(e, CONFLICT) : !SqlStates.hasState(error, SESSION_TIMEOUT)).isPresent();
                throw e;
            }
            stage = Stage.COMMITTING;
        }

        @SuppressWarnings("unchecked")
        private HandlerResult invoke(CommitCheck check) throws JMSException {
            if (listener instanceof SessionAwareMessageListener<?> aware) {
                ((SessionAwareMessageListener<Message>) aware).onMessage(message, session);
            } else {
                ((MessageListener) listener).onMessage(message);
            }
            if (check.isRollbackOnly() || check.readIsAborted()) {
                caught = check.caughtFailure().orElse(null);
                String reason = "The JMS listener " + name + " has returned, but its transaction can only roll back, so the attempt fails."
                    + " If it catches the exception of a statement or a @Transactional method, give that part a transaction of its own"
                    + " with REQUIRES_NEW, give the listener NOT_SUPPORTED, or rethrow the exception"
                    + (caught == null ? "" : ". It has caught " + AckError.describe(caught));
                LOG.warn(reason, LoggedFailure.withoutPayload(caught));
                throw caught == null ? new UnexpectedRollbackException(reason) : new UnexpectedRollbackException(reason, caught);
            }
            // for what the listener has received through its session, which the container would ack after the commit
            message.acknowledge();
            return HandlerResult.completed();
        }

        @Override
        public Optional<dev.lockstep.worker.spi.Message> firstMessage() {
            return Optional.of(delivery.received().message());
        }

        @Override
        public void rejectFirstMessage() {
            stage = Stage.CALLING;
        }

        @Override
        public boolean mayRepeatAfter(Throwable failure) {
            return accepts.getAsBoolean();
        }

        @Override
        public Transactor.Ending begin(Connection connection) throws Exception {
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
