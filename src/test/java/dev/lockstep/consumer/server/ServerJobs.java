package dev.lockstep.consumer.server;

import dev.lockstep.consumer.job.Job;
import dev.lockstep.consumer.job.JobContext;
import dev.lockstep.queues.Queues;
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
import java.util.Optional;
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

        @Transactional(Transactional.TxType.NOT_SUPPORTED)
        public void runWithAutocommit(JobContext.SqlWork work) throws SQLException {
            run(work);
        }
    }

    public HandlerResult run(String queue, String text, int attempt) throws Exception {
        ofRequest.use();
        if (text.contains("ok:transactionScope")) {
            ofTransaction.use();
        }
        if (text.contains("ok:stateful")) {
            basket.add();
        }
        return Job.run(text, new Call(this, attempt, !queue.contains("regular"), queue.contains("jpa"), text.contains("ok:autocommit")));
    }

    private record Call(ServerJobs jobs, int attempt, boolean isTransactional, boolean usesJpa, boolean autocommits) implements JobContext {
        @Override
        public void withConnection(SqlWork work) throws SQLException {
            jobs.connections.run(work);
        }

        @Override
        public Queues queues() throws NamingException {
            return InitialContext.doLookup(Queues.JNDI_NAME);
        }

        @Override
        public void inNewTransaction(SqlWork work) throws SQLException {
            if (autocommits) {
                jobs.connections.runWithAutocommit(work);
            } else {
                jobs.connections.runInNewTransaction(work);
            }
        }

        @Override
        public Optional<EntityManager> entities() {
            return usesJpa ? Optional.of(jobs.manager) : Optional.empty();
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
