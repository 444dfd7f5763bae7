package dev.lockstep.consumer;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.consumer.job.Job;
import dev.lockstep.consumer.job.JobContext;
import dev.lockstep.queues.Queues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The Java client, with a {@code DataSource} or with a handler that returns steps. */
final class ClientDriver implements Driver, AutoCloseable {
    private final LockstepClient client = new LockstepClient(server());
    private final HikariDataSource pool = new AdjustablePool();

    @Override
    public List<Variant> variants() {
        Variant plain = Variant.of(Trait.TRANSACTIONAL, Trait.RESULTS);
        return Variant.onBothQueues(Variant.of(), plain, plain.with(Trait.PREFETCH), plain.with(Trait.UNUSED_LIST_OPTION),
            plain.with(Trait.PREFETCH, Trait.UNUSED_LIST_OPTION));
    }

    @Override
    public AutoCloseable start(Variant variant, Settings settings) {
        if (variant.has(Trait.TRANSACTIONAL)) {
            return client.consume(settings.subscription(variant), pool, (message, transaction) ->
                Job.run(message.as(String.class), new Call(pool, client.queues(), transaction.attempt(), transaction.connection())));
        }
        return client.consume(settings.subscription(variant), (message, delivery) -> {
            Job.run(message.as(String.class), new Call(pool, client.queues(), delivery.attempt(), null));
            return null;
        });
    }

    @Override
    public void connectionTimeout(Duration limit) {
        pool.setConnectionTimeout(limit.toMillis());
    }

    @Override
    public void close() {
        pool.close();
    }

    private record Call(DataSource pool, Queues queues, int attempt, @Nullable Connection connection) implements JobContext {
        @Override
        public boolean isTransactional() {
            return connection != null;
        }

        @Override
        public void withConnection(SqlWork work) throws SQLException {
            if (connection == null) {
                inNewTransaction(work);
            } else {
                work.run(connection);
            }
        }

        @Override
        public void inNewTransaction(SqlWork work) throws SQLException {
            try (Connection other = pool.getConnection()) {
                work.run(other);
            }
        }
    }
}
