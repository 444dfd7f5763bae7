package dev.lockstep.consumer.job;

import dev.lockstep.queues.Queues;
import dev.lockstep.step.Step;
import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.Callable;

/** What a consumer offers to one call of a {@link Job}. */
public interface JobContext {
    /** Work on a connection, which it must not close. */
    interface SqlWork {
        void run(Connection connection) throws SQLException;
    }

    /** The delivery attempt, from 1. */
    int attempt();

    /** Whether the call runs in the transaction of its ack. */
    boolean isTransactional();

    default boolean isStopRequested() {
        throw new UnsupportedOperationException("this consumer has no stop signal");
    }

    default boolean isLeaseLost() {
        throw new UnsupportedOperationException("this consumer does not tell of a lost lease");
    }

    /** Runs in the transaction of the call, or with autocommit if it has none. */
    void withConnection(SqlWork work) throws SQLException;

    /** Runs and commits on another connection, as {@code REQUIRES_NEW} does. */
    void inNewTransaction(SqlWork work) throws SQLException;

    /** Runs both in a new transaction, which is declared in the usual way for this kind of consumer. */
    void inOwnTransaction(SqlWork first, Callable<?> rest) throws Exception;

    /** Empty in a variant with JDBC. */
    default Optional<EntityManager> entities() {
        return Optional.empty();
    }

    /** The step that the call returns, if its jobs' rows are to be part of one. */
    default Optional<Step> step() {
        return Optional.empty();
    }

    /** Registers a synchronization with the transaction. */
    default void synchronize(Runnable beforeCommit, Runnable afterCommit, Runnable afterRollback) {
        throw new UnsupportedOperationException("this consumer has no transaction callbacks");
    }

    /** For pops and pushes outside the job's transaction. */
    Queues queues() throws Exception;
}
