package dev.lockstep.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** Ends a turn when the database shows its result. */
@NullMarked
final class CountWatch implements AutoCloseable {
    private final String queue;
    private final Connection connection;
    private final PreparedStatement query;

    /** The query has the queue as its parameter. It is run once, so that the turn does not pay for a cold connection. */
    CountWatch(Bench bench, String sql, String queue) throws SQLException {
        this.queue = queue;
        connection = bench.database();
        query = connection.prepareStatement(sql);
        query.setString(1, queue);
        count();
    }

    /** Returns the turn that began at {@code start} and moved so many messages. */
    Totals await(long expected, long messages, long start) {
        await(found -> found == expected);
        return new Totals(messages, messages, (System.nanoTime() - start) / 1e9, new Latencies(), Usage.NONE);
    }

    void await(Predicate<Long> condition) {
        Awaitility.await(queue).atMost(Duration.ofMinutes(1)).pollInSameThread().pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(5)).until(this::count, condition);
    }

    private long count() throws SQLException {
        try (ResultSet result = query.executeQuery()) {
            result.next();
            return result.getLong(1);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
