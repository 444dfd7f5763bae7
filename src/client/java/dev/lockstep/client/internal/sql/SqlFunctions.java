package dev.lockstep.client.internal.sql;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.client.SqlQueueFullException;
import dev.lockstep.client.Transactor;
import dev.lockstep.client.internal.MissingRight;
import dev.lockstep.client.internal.SqlStates;
import dev.lockstep.internal.Causes;
import dev.lockstep.internal.WireText;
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
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Calls Lockstep's SQL functions in the application's transaction. */
@NullMarked
public final class SqlFunctions {
    private static final System.Logger LOG = System.getLogger("dev.lockstep.client.Consumer");
    /** With this prefix, {@code push} raises LK005 instead of 0A000, which HikariCP would take for a broken connection. */
    private static final String OF_CLIENT = "/* lockstep-client */ ";
    private static final String PUSH = "push(?::text, ?::json, ?::text, ?::text, ?::jsonb)";
    private static final String PUSH_ALL = "push(null::text, array[?::text[], ?::text[], ?::text[], ?::text[], ?::text[]])";
    private static final String ACK = "ack(?::text)";

    private static final String CITUS_TRIGGER =
        "select 1 from pg_catalog.pg_trigger where tgrelid = pg_catalog.to_regclass(?::text) and tgfoid::regproc::text like '%citus%'";
    private static final String REFUSED_COMMIT = "a handler must not commit: its consumer does that";
    /**
     * A commit runs the query of a cursor {@code with hold}, and this one fails. So nobody can commit while the cursor is open, by JDBC or
     * by SQL. A rollback drops it, and then it cannot be closed. It needs no privilege, and does not outlive the transaction.
     */
    private static final String GUARD = """
        declare lockstep_guard no scroll cursor with hold for
        select pg_catalog.concat('%s')::int""".formatted(REFUSED_COMMIT);

    /** A fault in the configuration, which a retry cannot fix. */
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

    /**
     * The arguments of the function {@code push}.
     *
     * @param isTimed whether it has a delay or a time to live, which count from the call
     */
    record PushCall(String queue, String payload, String partition, @Nullable String transactionId, @Nullable String options,
                    boolean isTimed) {
        @Nullable String[] arguments() {
            return new @Nullable String[] {queue, payload, partition, transactionId, options};
        }

        /** Leaves out the names of the queue and the partition, which are short. */
        long length() {
            return (long) payload.length() + Objects.toString(transactionId, "").length() + Objects.toString(options, "").length();
        }
    }

    private final String schema;

    public SqlFunctions(String schema) {
        this.schema = schema;
    }

    String schema() {
        return schema;
    }

    private String qualified(String name) {
        return "\"" + schema + "\"." + name;
    }

    public void push(Connection connection, Push message, @Nullable String traceparent) throws SQLException {
        PushCall push = callOf(message, traceparent);
        if (!joinsBatch(connection, push)) {
            pushAlone(connection, push);
        }
    }

    /** Checks all messages before it sends the first. */
    public void push(Connection connection, List<Push> messages, @Nullable String traceparent) throws SQLException {
        List<PushCall> pushes = messages.stream().map(message -> callOf(message, traceparent)).toList();
        pushes.stream().flatMap(push -> Arrays.stream(push.arguments())).filter(Objects::nonNull).forEach(WireText::requireUnicode);
        for (int i = 0; i < pushes.size(); i++) {
            // a handler's batch would send each timed push alone
            if (pushes.get(i).isTimed() || !joinsBatch(connection, pushes.get(i))) {
                pushNow(connection, pushes.get(i), pushes.subList(i + 1, pushes.size()));
                return;
            }
        }
    }

    /** The first push goes alone, and a {@link LentConnection} sends its collected pushes before it. */
    private void pushNow(Connection connection, PushCall first, List<PushCall> rest) throws SQLException {
        pushAlone(connection, first);
        for (List<PushCall> statement : PushBatch.split(rest)) {
            if (statement.size() > 1) {
                pushAll(connection, statement);
            } else {
                pushAlone(connection, statement.getFirst());
            }
        }
    }

    private boolean joinsBatch(Connection connection, PushCall push) throws SQLException {
        return connection.isWrapperFor(PushBatch.class) && connection.unwrap(PushBatch.class).offer(schema, push);
    }

    private void pushAlone(Connection connection, PushCall push) throws SQLException {
        call(connection, OF_CLIENT + "select " + qualified(PUSH), push.arguments());
    }

    private static PushCall callOf(Push message, @Nullable String traceparent) {
        if (message.traceId() != null) {
            throw new IllegalArgumentException("a push in SQL cannot have a trace id; put it into a header");
        }
        ObjectNode options = ((ObjectNode) StepBody.of(new Step().push(message)).at("/operations/0"))
            .remove(List.of("type", "queue", "payload", "partition", "transactionId"));
        if (traceparent != null) {
            options.put("traceparent", traceparent);
        }
        return new PushCall(message.queue(), message.payload().text(), message.partition(), message.transactionId(),
            options.isEmpty() ? null : options.toString(), options.has("delayMs") || options.has("ttlMs"));
    }

    /** Pushes, and returns {@link #countIntakeRows}. */
    long pushAndCount(Connection connection, PushCall push) throws SQLException {
        return Long.parseLong(Objects.requireNonNull(
            call(connection, OF_CLIENT + "select " + countIntakeRows() + " from " + qualified(PUSH), push.arguments())));
    }

    /** Pushes in the order of the list, and returns {@link #countIntakeRows}. */
    long pushAll(Connection connection, List<PushCall> pushes) throws SQLException {
        return Long.parseLong(Objects.requireNonNull(call(connection, OF_CLIENT + "select " + countIntakeRows() + " from "
            + qualified(PUSH_ALL), array(pushes, PushCall::queue), array(pushes, PushCall::payload), array(pushes, PushCall::partition),
            array(pushes, PushCall::transactionId), array(pushes, PushCall::options))));
    }

    /** A counter that rises with each push of this transaction, also with those of triggers. Reading it needs no privilege. */
    private String countIntakeRows() {
        return "pg_catalog.pg_stat_get_xact_tuples_inserted('" + qualified("intake") + "'::regclass)";
    }

    private static <T> String array(List<T> items, Function<T, @Nullable String> element) {
        StringJoiner array = new StringJoiner(",", "{", "}");
        for (T item : items) {
            String text = element.apply(item);
            array.add(text == null ? "NULL" : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
        }
        return array.toString();
    }

    /** Returns false if there was no timer to cancel. */
    public boolean timer(Connection connection, Timer timer, @Nullable String traceparent) throws SQLException {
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

    public void ack(Connection connection, String receipt) throws SQLException {
        call(connection, "select " + qualified(ACK), receipt);
    }

    /** Acks messages. From here on the transaction cannot commit until {@link #allowCommit}. */
    public void ackAndGuard(Connection connection, List<String> receipts) throws SQLException {
        call(connection, "select " + qualified(ACK) + "; " + GUARD,
            receipts.size() == 1 ? receipts.getFirst() : array(receipts, one -> one));
    }

    /** Fails unless the transaction of {@link #ackAndGuard} is still open, and able to commit. */
    public static void allowCommit(Connection connection, boolean commits) throws SQLException {
        check(connection, commits ? "close lockstep_guard; commit" : "close lockstep_guard");
    }

    /** Whether the guard has rejected a commit. That rolls the transaction back, and the guard with it. */
    static boolean isRefusedCommit(Throwable failure) {
        return failure instanceof SQLException && Objects.toString(failure.getMessage()).contains(REFUSED_COMMIT);
    }

    /** Ends a transaction that has no ack. Its SQL works on any database. */
    public static Transactor.Ending unguarded(Connection connection) {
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

    /** Throws if acks cannot work in this database. If it is unavailable, this only logs a warning. */
    public void requireIn(Transactor transactions) {
        require(transactions, connection -> requireGrant(connection, "ack", "text"));
    }

    /** The same for pushes. It also finds a schema that Citus distributes. */
    public void requirePushesIn(Transactor transactions) {
        require(transactions, connection -> {
            requireGrant(connection, "push", "text, anycompatible, text, text, jsonb");
            if (call(connection, CITUS_TRIGGER, qualified("intake")) != null) {
                throw new SetUpException("Citus distributes the schema " + schema + ", so its SQL functions do not work. Send over HTTP,"
                    + " or keep the schema on the coordinator", "0A000", null);
            }
        });
    }

    private static void require(Transactor transactions, Transactor.Work check) {
        try {
            transactions.transact(check);
        } catch (SetUpException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (Exception e) {
            if (Causes.of(e).noneMatch(SQLException.class::isInstance)) {
                throw e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
            }
            LOG.log(System.Logger.Level.WARNING, "The database of a consumer cannot be checked now: " + e, e);
        }
    }

    private void requireGrant(Connection connection, String function, String parameters) throws SQLException {
        requireTransaction(connection);
        try (PreparedStatement statement = connection.prepareStatement("select pg_catalog.has_function_privilege(?::text, 'execute')")) {
            statement.setString(1, qualified(function) + "(" + parameters + ")");
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next() || !row.getBoolean(1)) {
                    throw new SQLException("permission denied for function " + function, "42501");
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
                String argument = arguments[i];
                statement.setString(i + 1, argument == null ? null : WireText.requireUnicode(argument));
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
        if (state.equals(SqlStates.QUEUE_FULL)) {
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
