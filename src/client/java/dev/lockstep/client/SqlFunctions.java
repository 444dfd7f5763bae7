package dev.lockstep.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepBody;
import dev.lockstep.step.Timer;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Calls Lockstep's SQL functions in the application's transaction. */
@NullMarked
final class SqlFunctions {
    /** To a statement that begins so, {@code push} answers LK005 instead of 0A000, which HikariCP takes for a broken connection. */
    private static final String OF_CLIENT = "/* lockstep-client */ ";

    private static final String REFUSED_COMMIT = "a handler must not commit: its consumer does that";
    /**
     * A commit runs the query of a cursor {@code with hold}, and this one fails. So nobody can commit while the cursor is open, by JDBC or
     * by SQL. A rollback drops it, and then it cannot be closed. It needs no privilege, and does not outlive the transaction.
     */
    private static final String GUARD = """
        declare lockstep_guard no scroll cursor with hold for
        select pg_catalog.concat('%s')::int""".formatted(REFUSED_COMMIT);

    /** The database will answer the same again until somebody changes it. */
    private static class SetUpException extends SQLException {
        private static final long serialVersionUID = 1;

        SetUpException(String reason, @Nullable String state, @Nullable Throwable cause) {
            super(reason, state, cause);
        }
    }

    private static final class DeniedException extends SetUpException implements MissingRight.InSql {
        private static final long serialVersionUID = 1;

        DeniedException(String reason, SQLException cause) {
            super(reason, "42501", cause);
        }
    }

    private final String schema;
    private final String push;
    private final String ack;
    private final String ackAll;

    SqlFunctions(String schema) {
        this.schema = schema;
        this.push = OF_CLIENT + "select \"" + schema + "\".push(?::text, ?::json, ?::text, ?::text, ?::jsonb)";
        this.ack = "select \"" + schema + "\".ack(?::text)";
        this.ackAll = "select \"" + schema + "\".ack(?::text[]::text)";
    }

    void push(Connection connection, Push message, @Nullable String traceparent) throws SQLException {
        if (message.traceId() != null) {
            throw new IllegalArgumentException("a push in SQL cannot have a trace id; put it into a header");
        }
        ObjectNode options = ((ObjectNode) StepBody.of(new Step().push(message)).at("/operations/0"))
            .remove(List.of("type", "queue", "payload", "partition", "transactionId"));
        if (traceparent != null) {
            options.put("traceparent", traceparent);
        }
        call(connection, push, message.queue(), message.payload().text(), message.partition(), message.transactionId(),
            options.isEmpty() ? null : options.toString());
    }

    /** Returns false if there was no timer to cancel. */
    boolean timer(Connection connection, Timer timer, @Nullable String traceparent) throws SQLException {
        String select = OF_CLIENT + "select \"" + schema + "\".";
        if (!(timer instanceof Timer.Schedule schedule)) {
            return "true".equals(call(connection, select + "cancel_timer(?::text, ?::text)::text", timer.queue(), timer.timerKey()));
        }
        if (schedule.isEncrypted()) {
            throw new IllegalArgumentException("a timer in SQL cannot have an encrypted payload; set it over HTTP");
        }
        ObjectNode options = (ObjectNode) StepBody.of(new Step().timer(timer)).at("/timers/0");
        BigDecimal millis = options.get("delayMs").decimalValue().max(BigDecimal.ZERO).min(BigDecimal.valueOf(Long.MAX_VALUE));
        call(connection, select + "set_timer(?::text, ?::text, ?::bigint, ?::json, ?::text, ?::text, ?::jsonb)", timer.queue(),
            timer.timerKey(), millis.setScale(0, RoundingMode.UP).toPlainString(), text(schedule.payload()), schedule.partition(),
            timer.transactionId(), options.retain("headers", "after").put("traceparent", traceparent).toString());
        return true;
    }

    private static String text(byte[] payload) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(payload)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the payload of a timer in SQL must be JSON in UTF-8", e);
        }
    }

    /** Acks messages. From here on the transaction cannot commit until {@link #allowCommit}. */
    void ackAndGuard(Connection connection, List<String> receipts) throws SQLException {
        ack(connection, receipts, "; " + GUARD);
    }

    void ack(Connection connection, List<String> receipts) throws SQLException {
        ack(connection, receipts, "");
    }

    private void ack(Connection connection, List<String> receipts, String then) throws SQLException {
        if (receipts.size() == 1) {
            call(connection, ack + then, receipts.get(0));
        } else {
            call(connection, ackAll + then, receipts.stream().map(one -> one.replace("\\", "\\\\").replace("\"", "\\\""))
                .collect(Collectors.joining("\",\"", "{\"", "\"}")));
        }
    }

    /** Fails unless the transaction of {@link #ackAndGuard} is still open, and able to commit. */
    static void allowCommit(Connection connection, boolean commits) throws SQLException {
        check(connection, commits ? "close lockstep_guard; commit" : "close lockstep_guard");
    }

    /** After that the transaction is rolled back, and its guard is gone. */
    static boolean isRefusedCommit(Throwable failure) {
        return failure instanceof SQLException && Objects.toString(failure.getMessage()).contains(REFUSED_COMMIT);
    }

    /** For a transaction without an ack, which may be one of any database. */
    static Transactor.Ending unguarded(Connection connection) {
        return new Transactor.Ending() {
            @Override
            public void allowCommit() throws SQLException {
                check(connection, "select 1");
            }

            @Override
            public void commit() throws SQLException {
                allowCommit();
                connection.commit();
            }
        };
    }

    private static void check(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
        } catch (SQLException e) {
            throw switch (Objects.toString(e.getSQLState())) {
                case "34000" -> new SQLException("the handler has ended its transaction, which only its consumer may do", "2D000", e);
                // the driver would answer a commit with success, and roll back
                case "25P02" -> new SQLException("the work went on after a failed statement had aborted its transaction", "25P02", e);
                default -> e;
            };
        }
    }

    /** Throws if the database says that acks cannot work. One that is away may come back, so that is left to the first message. */
    void requireIn(Transactor transactions) {
        try {
            transactions.transact(this::requireIn);
        } catch (SetUpException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (Exception e) {
            if (Failures.causes(e).noneMatch(SQLException.class::isInstance)) {
                throw e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
            }
            ConsumerContext.LOG.log(System.Logger.Level.WARNING, "The database of a consumer cannot be checked now: " + e, e);
        }
    }

    private void requireIn(Connection connection) throws SQLException {
        requireTransaction(connection);
        try (PreparedStatement statement = connection.prepareStatement("select pg_catalog.has_function_privilege(?::text, 'execute')")) {
            statement.setString(1, "\"" + schema + "\".ack(text)");
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next() || !row.getBoolean(1)) {
                    throw new SQLException("permission denied for function ack", "42501");
                }
            }
        } catch (SQLException e) {
            throw explained(connection, e);
        }
    }

    /** Returns the function's result as text. */
    private @Nullable String call(Connection connection, String sql, @Nullable String... arguments) throws SQLException {
        requireTransaction(connection);
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < arguments.length; i++) {
                statement.setString(i + 1, arguments[i]);
            }
            statement.execute();
            ResultSet result = statement.getResultSet();
            return result.next() ? result.getString(1) : null;
        } catch (SQLException e) {
            throw explained(connection, e);
        }
    }

    private static void requireTransaction(Connection connection) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new SetUpException("the connection is in autocommit mode, so the message would not commit together with your rows",
                "25P01", null);
        }
    }

    private SQLException explained(Connection connection, SQLException failure) {
        String state = Objects.toString(failure.getSQLState());
        if (state.equals(SqlQueueFullException.STATE)) {
            return new SqlQueueFullException(Objects.toString(failure.getMessage()), failure);
        }
        if (state.equals("LK005") || state.equals("0A000")) {
            return new SQLFeatureNotSupportedException(failure.getMessage(), "0A000", failure);
        }
        if (state.equals("3F000") || state.equals("42883") || isOtherProduct(connection)) {
            return new SetUpException("this is not Lockstep's database: it lacks a function in the schema " + schema
                + ". Connect to the database of a current Lockstep, and name its schema", failure.getSQLState(), failure);
        }
        if (!state.equals("42501")) {
            return failure;
        }
        String reason = Objects.toString(failure.getMessage());
        return new DeniedException(reason.contains(" lacks the right ") ? reason
            : "the database user needs usage on the schema " + schema + " and execute on its functions: " + reason, failure);
    }

    private static boolean isOtherProduct(Connection connection) {
        try {
            return !connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
        } catch (SQLException broken) {
            return false;
        }
    }
}
