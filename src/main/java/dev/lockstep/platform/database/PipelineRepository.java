package dev.lockstep.platform.database;

import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.json.CallMemory;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hibernate.Session;
import org.postgresql.core.BaseConnection;

/** A base class for repositories. All statements of a transaction use one entity manager and one connection. */
public abstract class PipelineRepository {
    /** Like a pipeline, it sends the {@link MoveGuard} before anything else. */
    protected final EntityManager entities = (EntityManager) Proxy.newProxyInstance(PipelineRepository.class.getClassLoader(),
        new Class<?>[] {EntityManager.class}, (proxy, method, arguments) -> callGuarded(method, arguments));
    @Inject
    protected Schema schema;
    @Inject
    protected Planner planner;
    @PersistenceContext(unitName = "lockstep")
    EntityManager unguarded;
    @Inject
    private MoveGuard guard;
    @Inject
    private IsolationLevel isolation;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;

    /**
     * Sends the statements in one round trip and fills each {@link Rows}. Does nothing for an empty pipeline.
     *
     * @throws DatabaseException if a statement fails; the transaction must then roll back
     */
    public void run(Pipeline pipeline) {
        if (pipeline.isEmpty() && planner.isBorrowed()) {
            // the settings are restored behind it
            pipeline.query("select 1", row -> null);
        }
        if (!pipeline.isEmpty()) {
            if (transaction.getResource(Pipeline.class) instanceof Pipeline first) {
                transaction.putResource(Pipeline.class, null);
                pipeline.startWith(first);
            }
            if (guard.isMissing() && pipeline.namesSchema()) {
                pipeline.startWith(guard.take());
            }
            send(pipeline);
        }
    }

    /**
     * Runs the statements as one native query of JPA. Only a statement that returns rows needs a query of its own. No rows are read, and JPA
     * tells only the count of the first statement. Instants are sent as texts, so the statements must cast them. If no pipeline has run
     * before, what a transaction sends first takes a round trip. In a shared one, a pipeline must have run since the last SQL of the application.
     *
     * @throws DatabaseException if a statement fails; the transaction must then roll back
     */
    public void runAsUpdate(Pipeline writes) {
        if (!writes.isEmpty() && lacksStart()) {
            select("select from lockstep.system_switch where false", row -> true);
        }
        try {
            writes.asQueries(planner).forEach(query -> NativeQueryRepository.update(unguarded, query));
        } catch (DatabaseException e) {
            FullDisk.note(e);
            throw e;
        }
    }

    /** Runs a pipeline of the statements that are added. */
    public void run(Consumer<Pipeline> statements) {
        Pipeline pipeline = new Pipeline();
        statements.accept(pipeline);
        run(pipeline);
    }

    /** The same, and returns what the function returns, such as their rows. */
    public <T> T runAlone(Function<Pipeline, T> statements) {
        Pipeline pipeline = new Pipeline();
        T result = statements.apply(pipeline);
        run(pipeline);
        return result;
    }

    /** Runs one query whose plan is kept. */
    protected <T> Rows<T> select(String sql, RowReader<T> reader, Object... values) {
        return runAlone(pipeline -> pipeline.query(sql, reader, values));
    }

    /** Runs one statement that returns no rows, and whose plan is kept. */
    protected Rows<Void> change(String sql, Object... values) {
        return runAlone(pipeline -> pipeline.update(sql, values));
    }

    /** Runs one query that PostgreSQL plans for its values ({@link Pipeline#ofSearches}). */
    protected <T> Rows<T> search(String sql, RowReader<T> reader, Object... values) {
        Pipeline pipeline = Pipeline.ofSearches();
        Rows<T> rows = pipeline.query(sql, reader, values);
        run(pipeline);
        return rows;
    }

    /** The same for a query that joins many queues with their partitions and groups ({@link Pipeline#joiningQueues}). */
    protected <T> Rows<T> searchQueues(String sql, RowReader<T> reader, Object... values) {
        Pipeline pipeline = Pipeline.ofSearches().joiningQueues();
        Rows<T> rows = pipeline.query(sql, reader, values);
        run(pipeline);
        return rows;
    }

    /** The database's clock. */
    public Instant now() {
        return select("select clock_timestamp() as now", row -> Columns.instant(row, "now")).list().get(0);
    }

    /** The driver's connection of the current transaction. This sends no statement. */
    protected BaseConnection driverConnection() {
        return unguarded.unwrap(Session.class).doReturningWork(DriverConnection::of);
    }

    private boolean lacksStart() {
        return transaction.getResource(Pipeline.class) != null || lacksLockTimeout() || lacksIsolationLevel()
            || guard.isMissing() && !planner.isShared();
    }

    private boolean lacksLockTimeout() {
        return LockWait.timeout() != null && transaction.getResource(LockWait.class) == null;
    }

    /** A transaction that an application has begun keeps the application's level. */
    private boolean lacksIsolationLevel() {
        return isolation.isSetPerTransaction() && transaction.getTransactionStatus() == Status.STATUS_ACTIVE
            && transaction.getResource(IsolationLevel.class) == null && !planner.isShared();
    }

    private void send(Pipeline pipeline) {
        if (lacksIsolationLevel()) {
            transaction.putResource(IsolationLevel.class, true);
            pipeline.setIsolationLevel();
        }
        if (lacksLockTimeout()) {
            transaction.putResource(LockWait.class, true);
            Pipeline limit = new Pipeline();
            limit.waitAtMost(LockWait.timeout());
            pipeline.startWith(limit);
        }
        try {
            for (Pipeline trip : pipeline.asRoundTrips(planner)) {
                unguarded.unwrap(Session.class).doWork(connection -> send(trip, connection));
            }
        } catch (DatabaseException e) {
            FullDisk.note(e);
            throw e;
        }
    }

    private void send(Pipeline trip, Connection connection) {
        if (!trip.hasWrite()) {
            trip.runOn(connection, schema);
            return;
        }
        try {
            // Hibernate closes the pool's handle after the query
            sendByJpa(trip, DriverConnection.of(connection));
        } catch (SQLException e) {
            throw new DatabaseException(e);
        }
    }

    private void sendByJpa(Pipeline trip, Connection ofDriver) {
        try {
            NativeQueryRepository.select(unguarded, trip);
        } catch (DatabaseException e) {
            Pipeline.dropIfReadOnly(ofDriver, e.sqlState());
            throw e;
        }
    }

    private Object callGuarded(Method method, Object[] arguments) throws Throwable {
        if (guard.isMissing()) {
            send(guard.take());
        } else if (lacksLockTimeout() && LockWait.mayLockEntities() || lacksIsolationLevel()) {
            send(Pipeline.ofCommand("select"));
        }
        try {
            return method.invoke(unguarded, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /**
     * Begins a transaction that another one waits for. A move of the cell may be waiting for that one, so this one fails as
     * {@link DatabaseFailure#LOCKED} rather than wait for the move.
     */
    protected void giveWayToMove() {
        if (guard.isMissing()) {
            Pipeline limit = new Pipeline();
            limit.waitAtMost(Duration.ofMillis(200));
            send(limit);
        }
    }

    /** Sends the statements in front of the next pipeline of the transaction, whichever repository runs it. So they need no round trip. */
    public void runWithNext(Pipeline pipeline) {
        if (!pipeline.isEmpty()) {
            transaction.putResource(Pipeline.class, pipeline);
        }
    }

    /** Takes the {@link CallMemory} for entities that are read next. The query returns the bytes of each. */
    protected void takeMemoryFor(String sizes, Object... values) {
        CallMemory.takeForStored(search(sizes, row -> row.getLong(1), values).list().stream().mapToLong(Long::longValue).sum());
    }
}
