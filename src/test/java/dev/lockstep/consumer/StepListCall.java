package dev.lockstep.consumer;

import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.consumer.job.JobContext;
import dev.lockstep.queues.Queues;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/** The jobs of a list that returns a step. Like the parts of a step, their rows are written together, and only if all jobs succeed. */
final class StepListCall implements JobContext {
    private final DataSource pool;
    private final JobContext single;
    private final Delivery delivery;
    private final List<SqlWork> rows = new ArrayList<>();

    StepListCall(DataSource pool, JobContext single, Delivery delivery) {
        this.pool = pool;
        this.single = single;
        this.delivery = delivery;
    }

    void writeRows() throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            for (SqlWork row : rows) {
                row.run(connection);
            }
            connection.commit();
        }
    }

    @Override
    public void withConnection(SqlWork work) {
        rows.add(work);
    }

    @Override
    public Queues queues() throws Exception {
        return single.queues();
    }

    @Override
    public boolean isStopRequested() {
        return delivery.isStopRequested();
    }

    @Override
    public boolean isLeaseLost() {
        return delivery.isLeaseLost();
    }

    @Override
    public int attempt() {
        return delivery.attempt();
    }

    @Override
    public boolean isTransactional() {
        return false;
    }

    @Override
    public void inOwnTransaction(SqlWork first, Callable<?> rest) throws Exception {
        single.inOwnTransaction(first, rest);
    }

    @Override
    public void inNewTransaction(SqlWork work) throws SQLException {
        single.inNewTransaction(work);
    }
}
