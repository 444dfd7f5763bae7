package dev.lockstep.consumer.server;

import dev.lockstep.consumer.job.Job;
import dev.lockstep.consumer.job.JobContext;
import dev.lockstep.queues.Queues;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.io.Serializable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Runs jobs for handlers and message-driven beans. The arguments of the word {@code ok} choose features of the container. */
@ApplicationScoped
public class ServerJobs {
    @PersistenceContext
    private EntityManager manager;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;
    @Inject
    private Connections connections;
    @Inject
    private OfRequest ofRequest;
    @Inject
    private OfTransaction ofTransaction;
    @Inject
    private Basket basket;
    @Inject
    private Transfers transfers;
    @Inject
    private TransfersBean transfersBean;

    /** Fails if a second job finds the same instance. */
    public static class SingleUse implements Serializable {
        private static final long serialVersionUID = 1;
        private boolean isUsed;

        public void use() {
            if (isUsed) {
                throw new IllegalStateException("an earlier job has used this bean");
            }
            isUsed = true;
        }
    }

    @RequestScoped
    public static class OfRequest extends SingleUse {
        private static final long serialVersionUID = 1;
    }

    @TransactionScoped
    public static class OfTransaction extends SingleUse {
        private static final long serialVersionUID = 1;
    }

    @ApplicationScoped
    public static class Connections {
        private final DataSource database;

        /** No name for {@code @Resource} works on both servers. */
        public Connections() throws NamingException {
            database = InitialContext.doLookup("jdbc/lockstep");
        }

        public void run(JobContext.SqlWork work) throws SQLException {
            try (Connection connection = database.getConnection()) {
                work.run(connection);
            }
        }

        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void runInNewTransaction(JobContext.SqlWork work) throws SQLException {
            run(work);
        }
    }

    /** For a message-driven bean. */
    public HandlerResult run(String queue, String text, int attempt) throws Exception {
        ofRequest.use();
        return runJob(text, new Call(this, queue, attempt, Optional.empty()));
    }

    /** For a handler. It ends at the first job that does not complete. */
    public HandlerResult run(List<String> texts, HandlerContext context) throws Exception {
        ofRequest.use();
        for (String text : texts) {
            HandlerResult result = runJob(text, new Call(this, context.message().queue(), context.attempt(), Optional.of(context)));
            if (!HandlerResult.completed().equals(result)) {
                return result;
            }
        }
        return HandlerResult.completed();
    }

    private HandlerResult runJob(String text, Call call) throws Exception {
        if (text.contains("ok:transactionScope")) {
            ofTransaction.use();
        }
        if (text.contains("ok:stateful")) {
            basket.add();
        }
        return Job.run(text, call);
    }

    private record Call(ServerJobs jobs, String queue, int attempt, Optional<HandlerContext> handler) implements JobContext {
        @Override
        public boolean isTransactional() {
            return !queue.contains("regular");
        }

        public boolean isStopRequested() {
            return handler.orElseThrow().isStopRequested();
        }

        public boolean isLeaseLost() {
            return handler.orElseThrow().isLeaseLost();
        }

        @Override
        public void withConnection(SqlWork work) throws SQLException {
            jobs.connections.run(work);
        }

        @Override
        public Queues queues() throws NamingException {
            return InitialContext.doLookup(Queues.JNDI_NAME);
        }

        @Override
        public void inOwnTransaction(SqlWork first, Callable<?> rest) throws Exception {
            Transfers.Transfer transfer = new Transfers.Transfer(() -> {
                withConnection(first);
                return true;
            }, rest);
            if (isTransactional() && queue.endsWith("ordered")) {
                jobs.transfers.bookApart(transfer);
            } else if (isTransactional()) {
                jobs.transfersBean.bookApart(transfer);
            } else if (queue.contains("batch")) {
                jobs.transfers.bookByHand(transfer);
            } else if (queue.endsWith("ordered")) {
                jobs.transfers.book(transfer);
            } else {
                jobs.transfersBean.book(transfer);
            }
        }

        @Override
        public void inNewTransaction(SqlWork work) throws SQLException {
            jobs.connections.runInNewTransaction(work);
        }

        @Override
        public Optional<EntityManager> entities() {
            return queue.contains("jpa") ? Optional.of(jobs.manager) : Optional.empty();
        }

        @Override
        public void synchronize(Runnable beforeCommit, Runnable afterCommit, Runnable afterRollback) {
            jobs.transaction.registerInterposedSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {
                    beforeCommit.run();
                }

                @Override
                public void afterCompletion(int status) {
                    (status == Status.STATUS_COMMITTED ? afterCommit : afterRollback).run();
                }
            });
        }
    }
}
