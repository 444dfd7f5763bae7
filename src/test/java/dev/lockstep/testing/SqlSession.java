package dev.lockstep.testing;

import com.fasterxml.jackson.databind.JsonNode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import org.awaitility.Awaitility;

/** An application's connection to Lockstep's database. Its statements are one transaction until {@link #commit}. */
public final class SqlSession implements AutoCloseable {
    /** The SQLSTATE of a statement that succeeds. */
    public static final String OK = "00000";

    private final Connection connection;

    public SqlSession(Connection connection) {
        this.connection = connection;
        succeed(() -> connection.setAutoCommit(false));
    }

    public static SqlSession open() {
        return open(TestDatabase.ofTestServer());
    }

    public static SqlSession open(TestDatabase database) {
        try {
            return new SqlSession(database.open());
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    public Connection connection() {
        return connection;
    }

    /** Runs a statement, and returns its SQLSTATE. After a failure the transaction is rolled back. */
    public String attempt(String sql, Object... values) {
        try {
            execute(sql, values);
            return OK;
        } catch (SQLException e) {
            rollback();
            return e.getSQLState();
        }
    }

    public SqlSession run(String sql, Object... values) {
        return succeed(() -> execute(sql, values));
    }

    private void execute(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.execute();
        }
    }

    /** Pushes a JSON string to the partition {@code Default}. */
    public SqlSession push(String queue, String text) {
        return run("select lockstep.push(?, ?)", queue, Json.write(text));
    }

    /** The payload and the options are JSON text. */
    public String tryPush(String queue, String payload, String partition, String transactionId, String options) {
        return attempt("select lockstep.push(?, ?::text, ?, ?, ?::jsonb)", queue, payload, partition, transactionId, options);
    }

    public SqlSession ack(JsonNode message) {
        return run("select lockstep.ack(?)", message.get("receipt").asText());
    }

    public String tryAck(JsonNode message) {
        return attempt("select lockstep.ack(?)", message.get("receipt").asText());
    }

    public SqlSession commit() {
        return succeed(connection::commit);
    }

    public SqlSession rollback() {
        return succeed(connection::rollback);
    }

    /** Keeps all nodes from moving rows of the intake, until this transaction ends. */
    public SqlSession stopMovers() {
        return run("select pg_advisory_xact_lock(hashtextextended('lockstep.intake', 0))");
    }

    /** Waits until what was committed for a queue has left the intake. */
    public static void awaitMoved(TestDatabase database, String queue) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).pollInSameThread().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10))
            .until(() -> database.number(
                "select count(*) from lockstep.intake i join lockstep.queue q on q.id = i.queue_id where q.name = ?", queue) == 0);
    }

    private interface Call {
        void run() throws SQLException;
    }

    private SqlSession succeed(Call call) {
        try {
            call.run();
            return this;
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        succeed(connection::close);
    }
}
