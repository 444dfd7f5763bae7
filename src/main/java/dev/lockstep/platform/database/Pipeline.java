package dev.lockstep.platform.database;

import dev.lockstep.platform.contention.LockWait;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Statements that a {@link PipelineRepository} sends to the database in one round trip. A {@link #write} may divide them into more.
 *
 * <p>Under READ COMMITTED each statement has its own snapshot, so a statement sees what the one before it waited for. Lock rows first and
 * read them in a later statement. Tables and functions are named with their {@link Schema}: {@code lockstep.message}. A parameter is a
 * {@code ?}. Its value may be null, a number, text, a boolean, a UUID, bytes, an {@link Instant} or a {@link SqlArray}. Null is sent as
 * text; the statement must cast it if it needs another type.
 */
public final class Pipeline {
    private static final String READ_ONLY_SERVER = "25006";
    private static final String UNDO_PROBE = "rollback to savepoint lockstep_probe";

    private final Planner.Mode planning;
    private final List<Object> parameters = new ArrayList<>();
    private final List<Result<?>> results = new ArrayList<>();
    private boolean isFollowed;
    private boolean readsTables;
    private boolean setsIsolationLevel;
    private boolean hasProbe;
    private boolean joinsQueues;

    private record Result<T>(String sql, Object[] values, Rows<T> rows, RowReader<T> reader, Optional<NativeForm<T>> nativeForm) {
        boolean isWrite() {
            return nativeForm.isPresent() && nativeForm.get().isWrite();
        }

        void take(List<String> texts) {
            rows.fill(texts.stream().map(nativeForm.orElseThrow().reader()).toList());
        }

        void take(PreparedStatement statement) throws SQLException {
            if (reader == null) {
                rows.changed(statement.getUpdateCount());
                return;
            }
            List<T> read = new ArrayList<>();
            try (ResultSet result = statement.getResultSet()) {
                while (result.next()) {
                    read.add(reader.read(result));
                }
            }
            rows.fill(read);
        }
    }

    /** Creates a pipeline for statements that PostgreSQL plans once for each connection, with the joins in the order of the SQL. */
    public Pipeline() {
        this(Planner.Mode.KEPT_PLANS);
    }

    private Pipeline(Planner.Mode planning) {
        this.planning = planning;
    }

    /** Creates a pipeline for statements whose best plan depends on their values, such as optional filters. PostgreSQL decides. */
    public static Pipeline ofSearches() {
        return new Pipeline(Planner.Mode.SEARCHES);
    }

    /** Creates a pipeline for statements that join whole tables, and must read only a few rows of other, large ones. */
    public static Pipeline ofIndexedSearches() {
        return new Pipeline(Planner.Mode.INDEXED_SEARCHES);
    }

    /** Creates a pipeline for a statement without a plan, such as {@code reset all}. */
    public static Pipeline ofCommand(String command) {
        Pipeline pipeline = new Pipeline(Planner.Mode.COMMANDS);
        pipeline.update(command);
        return pipeline;
    }

    /**
     * Says that the statements join many queues with their partitions and groups. PostgreSQL may then have to do without nested loops, so
     * they must look up messages in lateral subqueries with {@code offset 0}, or it could read all of them.
     */
    public Pipeline joiningQueues() {
        joinsQueues = true;
        return this;
    }

    /** Promises that another pipeline with kept plans runs before any SQL of an application, or that the transaction rolls back. */
    public void expectAnother() {
        isFollowed = true;
    }

    /** Whether {@link #expectAnother} was called. */
    public boolean expectsAnother() {
        return isFollowed;
    }

    /** Limits the wait for each lock to 50 ms, from here to the end of the transaction. */
    public void waitAMoment() {
        waitAtMost(Duration.ofMillis(50));
    }

    /** Limits the wait for each lock, from here to the end of the transaction. Then the call fails as {@link DatabaseFailure#LOCKED}. */
    public void waitAtMost(Duration limit) {
        // Citus passes this on to its workers, but not set_config
        update("set local lock_timeout = " + limit.toMillis());
    }

    /** Undoes {@link #waitAtMost}. */
    public void waitAsBefore() {
        Optional.ofNullable(LockWait.timeout()).ifPresentOrElse(this::waitAtMost, () -> update("set local lock_timeout = default"));
    }

    /**
     * Adds statements that find out whether locks are free, and keep none. If they wait for longer than the patience, the call fails as
     * {@link DatabaseFailure#LOCKED} and is not tried again. The statements behind them have the former limit.
     */
    public void probe(Duration patience, Runnable addStatements) {
        command("savepoint lockstep_probe");
        waitAtMost(patience);
        addStatements.run();
        command(UNDO_PROBE);
        command("release savepoint lockstep_probe");
        hasProbe = true;
    }

    /** Puts {@link IsolationLevel#SET} in front of all statements, also of the planner's. */
    void setIsolationLevel() {
        setsIsolationLevel = true;
    }

    /** For a transaction that all nodes wait for: the database ends it if this node sends nothing for ten seconds. */
    public void endIfFrozen() {
        command("set local idle_in_transaction_session_timeout = '10s'");
    }

    /** Adds a statement that returns rows. */
    public <T> Rows<T> query(String statement, RowReader<T> reader, Object... values) {
        readsTables = true;
        return add(statement, reader, values);
    }

    /** Adds a statement that returns no rows. {@link Rows#count()} is the number of rows that it changed. */
    public Rows<Void> update(String statement, Object... values) {
        readsTables = true;
        return add(statement, null, values);
    }

    /** Adds a query that needs no planner settings: it reads no table, or only by functions that carry their own. */
    public <T> Rows<T> call(String statement, RowReader<T> reader, Object... values) {
        return add(statement, reader, values);
    }

    /** Adds a statement without a plan, such as {@code savepoint}. */
    public void command(String statement) {
        add(statement, null);
    }

    /** The same for a constant one that a query can replace, so that it can share the round trip of a {@link #write}. */
    public void command(String statement, String asQuery) {
        add(new Result<>(statement, new Object[0], new Rows<>(), null, Optional.of(NativeForm.ofEffect(asQuery))));
    }

    /** Adds a query of one text that reads no table. It can share the round trip of a {@link #write}. */
    public Rows<String> text(String query) {
        return add(new NativeForm<>(query, text -> text, false));
    }

    /**
     * Adds a {@link #call} that writes a part of a step, and that JPA therefore sends. It must obey the rules of {@link NativeForm}.
     * Ordinary statements before and behind it take round trips of their own.
     */
    public <T> Rows<T> write(String query, Function<String, T> reader, Object... values) {
        return add(new NativeForm<>(query, reader, true), values);
    }

    /** Adds a {@link #write} whose function needs the planner's settings. It must return one row, which nobody reads. */
    public void writeWithSettings(String query, Object... values) {
        readsTables = true;
        write(query, text -> text, values);
    }

    private <T> Rows<T> add(NativeForm<T> form, Object... values) {
        return add(new Result<>(form.query(), values, new Rows<>(), row -> form.reader().apply(row.getString(1)), Optional.of(form)));
    }

    private <T> Rows<T> add(String statement, RowReader<T> reader, Object... values) {
        return add(new Result<>(statement, values, new Rows<>(), reader, Optional.empty()));
    }

    private <T> Rows<T> add(Result<T> result) {
        Collections.addAll(parameters, result.values());
        results.add(result);
        return result.rows();
    }

    public boolean isEmpty() {
        return results.isEmpty();
    }

    boolean namesSchema() {
        return results.stream().anyMatch(result -> result.sql().contains(Schema.IN_CODE + "."));
    }

    /** Puts the statements of another pipeline in front. */
    void startWith(Pipeline first) {
        parameters.addAll(0, first.parameters);
        results.addAll(0, first.results);
        readsTables |= first.readsTables;
        hasProbe |= first.hasProbe;
    }

    /** Divides the statements, with what the planner needs around them, into queries of JPA: several in one only if none returns rows. */
    List<Pipeline> asQueries(Planner planner) {
        List<Pipeline> queries = new ArrayList<>();
        for (Result<?> one : isEmpty() ? results : framed(planner.frame(planning, isFollowed).withoutRows(), planner).results) {
            // Citus allows no volatile function in the silent form
            Result<?> next = one.isWrite() && planner.makesSettings()
                ? new Result<>(Planner.Frame.silent(one.sql()), one.values(), new Rows<>(), null, Optional.empty()) : one;
            if (queries.isEmpty() || next.reader() != null || queries.get(queries.size() - 1).returnsRows()) {
                queries.add(new Pipeline());
            }
            queries.get(queries.size() - 1).add(next);
        }
        return queries;
    }

    /** Divides the statements, with what the planner needs around them, into those that JPA sends and those between them. */
    List<Pipeline> asRoundTrips(Planner planner) {
        Pipeline all = framed(planner.frame(readsTables || planner.isBorrowed() ? planning : Planner.Mode.COMMANDS, isFollowed), planner);
        List<Pipeline> trips = hasWrite() ? all.divided(planner.makesSettings()) : List.of(all);
        trips.forEach(trip -> trip.hasProbe = hasProbe);
        return trips;
    }

    /** @param takesNeighbours whether a write takes the statements beside it along, as far as they have a native form */
    private List<Pipeline> divided(boolean takesNeighbours) {
        List<Pipeline> trips = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            if (i == 0 || isNative(i, takesNeighbours) != isNative(i - 1, takesNeighbours)) {
                trips.add(another());
            }
            trips.get(trips.size() - 1).add(results.get(i));
        }
        return trips;
    }

    private boolean isNative(int index, boolean takesNeighbours) {
        return takesNeighbours ? reachesWrite(index, 1) || reachesWrite(index, -1) : results.get(index).isWrite();
    }

    private boolean reachesWrite(int from, int direction) {
        for (int i = from; i >= 0 && i < results.size() && results.get(i).nativeForm().isPresent(); i += direction) {
            if (results.get(i).isWrite()) {
                return true;
            }
        }
        return false;
    }

    boolean hasWrite() {
        return results.stream().anyMatch(Result::isWrite);
    }

    /** The one query of a round trip that has a write. */
    SingleRow union() {
        return form(NativeForm.union(results.stream().map(result -> result.nativeForm().orElseThrow().query()).toList()));
    }

    /** Gives each statement its rows of the {@link #union}. */
    void takeUnion(List<Object[]> rows) {
        for (int i = 0; i < results.size(); i++) {
            Integer part = i;
            results.get(i).take(rows.stream().filter(row -> part.equals(row[0])).map(row -> (String) row[1]).toList());
        }
    }

    private Pipeline framed(Planner.Frame frame, Planner planner) {
        Planner.Frame joins = joinsQueues ? QueueJoins.frame(planner) : Planner.Frame.NONE;
        Pipeline framed = another();
        if (setsIsolationLevel) {
            framed.command(IsolationLevel.SET);
        }
        frame.before().ifPresent(query -> framed.command(query, query));
        joins.before().ifPresent(framed::command);
        results.forEach(framed::add);
        joins.after().ifPresent(framed::command);
        frame.after().ifPresent(query -> framed.command(query, query));
        return framed;
    }

    /** An empty one that is planned in the same way. */
    Pipeline another() {
        Pipeline another = new Pipeline(planning);
        another.joinsQueues = joinsQueues;
        return another;
    }

    boolean returnsRows() {
        return results.get(0).reader() != null;
    }

    void countFirst(int changed) {
        results.get(0).rows().changed(changed);
    }

    List<Object> parameters() {
        return parameters;
    }

    SingleRow form() {
        List<String> statements = new ArrayList<>(results.size());
        results.forEach(result -> statements.add(result.sql()));
        if (planning != Planner.Mode.KEPT_PLANS) {
            return new SingleRow(JoinedStatements.join(statements), new BitSet());
        }
        return form(JoinedStatements.of(statements));
    }

    private SingleRow form(String sql) {
        return SingleRow.fits(parameters) ? SingleRow.of(sql, parameters) : new SingleRow(sql, new BitSet());
    }

    /** Runs one of {@link #asRoundTrips} that has no write. */
    void runOn(Connection connection, Schema schema) {
        SingleRow form = form();
        try (PreparedStatement statement = connection.prepareStatement(schema.sql(form.sql()))) {
            // with a defaultRowFetchSize, each statement would lock only so many rows before the next one runs
            statement.setFetchSize(0);
            for (int i = 0; i < parameters.size(); i++) {
                bind(statement, form, i);
            }
            statement.execute();
            for (Result<?> result : results) {
                result.take(statement);
                statement.getMoreResults();
            }
        } catch (SQLException e) {
            dropIfReadOnly(connection, e.getSQLState());
            if (hasProbe && LockWait.isShort() && DatabaseFailure.isLockTimeout(e) && endedInProbe(connection)) {
                LockWait.exceededOwnTimeout();
            }
            throw new DatabaseException(e);
        }
    }

    static void dropIfReadOnly(Connection connection, String sqlState) {
        if (READ_ONLY_SERVER.equals(sqlState)) {
            drop(connection);
        }
    }

    /** The error does not say which statement has failed, but the savepoint exists only during the probe. */
    private static boolean endedInProbe(Connection connection) {
        try (Statement statement = connection.createStatement()) {
            statement.execute(UNDO_PROBE);
            return true;
        } catch (SQLException noSavepoint) {
            return false;
        }
    }

    /**
     * Drops a connection to a read-only server. After a failover the pool may still hold connections to the former primary, on which
     * every write fails. A dropped connection makes the pool close its idle ones too.
     */
    static void drop(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            System.getLogger(Pipeline.class.getName()).log(System.Logger.Level.DEBUG, "the connection is closed already", e);
        }
    }

    private void bind(PreparedStatement statement, SingleRow form, int index) throws SQLException {
        int place = index + 1;
        Object value = parameters.get(index);
        if (form.elements().get(index)) {
            ((SqlArray) value).bindElement(statement, place);
        } else if (value instanceof SqlArray array) {
            array.bind(statement, place);
        } else if (value instanceof Instant at) {
            statement.setObject(place, at.atOffset(ZoneOffset.UTC));
        } else if (value instanceof String text) {
            statement.setString(place, text);
        } else if (value instanceof byte[] bytes) {
            statement.setBytes(place, bytes);
        } else if (value == null) {
            // without a type the driver would ask the database for it, which costs a round trip for each statement
            statement.setNull(place, Types.VARCHAR);
        } else {
            statement.setObject(place, value);
        }
    }
}
