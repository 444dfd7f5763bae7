package dev.lockstep.spring.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Stands in for the connection holder of a finished transaction while its event listeners run. The holder learns when a method that has
 * joined this transaction uses the connection, and when it fails.
 */
@NullMarked
final class FinishedConnection extends ConnectionHolder {
    private final DataSource database;
    private final ConnectionHolder original;
    private final ThreadTransactions.Tracked transaction;
    private final boolean isOfJdbcManager;
    private final LateEntities entities;
    /** More than one if a listener's method publishes an event. */
    private int runningListeners;
    /** Whether the running listener has pushed outside a method. Before the first, whether a callback has pushed. */
    private boolean hasPushed;
    /** The outermost method that has declared a transaction. */
    private @Nullable JoinedMethod method;
    /** The transaction of that method if it is {@code NESTED}, which gets no synchronizations. */
    private @Nullable TransactionExecution nested;
    /** The transactions of other managers that have suspended the synchronizations of a method. */
    private final List<TransactionExecution> suspenders = new ArrayList<>();

    private FinishedConnection(DataSource database, ConnectionHolder original, ThreadTransactions.Tracked transaction) {
        super(Objects.requireNonNull(original.getConnectionHandle()));
        this.database = database;
        this.original = original;
        this.transaction = transaction;
        this.isOfJdbcManager = PushContext.hasJdbcTransaction(database);
        this.entities = new LateEntities(database);
        this.hasPushed = transaction.hasPushedAfterCommit();
        setSynchronizedWithTransaction(original.isSynchronizedWithTransaction());
        Date deadline = original.getDeadline();
        if (deadline != null) {
            setTimeoutInMillis(deadline.toInstant().toEpochMilli() - System.currentTimeMillis());
        }
    }

    static void bind(DataSource database, ThreadTransactions.Tracked transaction) {
        if (TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder original) {
            rebind(database, new FinishedConnection(database, original, transaction));
        }
    }

    private static void rebind(DataSource database, ConnectionHolder holder) {
        TransactionSynchronizationManager.unbindResource(database);
        TransactionSynchronizationManager.bindResource(database, holder);
    }

    /** All instances that are bound to this thread. */
    static Stream<FinishedConnection> all() {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
            .filter(FinishedConnection.class::isInstance).map(FinishedConnection.class::cast).toList().stream();
    }

    ThreadTransactions.Tracked transaction() {
        return transaction;
    }

    LateEntities entities() {
        return entities;
    }

    void notePush() {
        hasPushed = true;
        transaction.notePush(database);
    }

    void beginListener() {
        separateListeners();
        runningListeners++;
    }

    void endListener() {
        runningListeners--;
        separateListeners();
    }

    /** A listener inside another one, or inside a method, is a part of that. */
    private void separateListeners() {
        if (runningListeners == 0 && running().isEmpty() && !hidesMethod() && !transaction.isReadOnly()
                && !TransactionSynchronizationManager.isSynchronizationActive()) {
            warnOfLostEntities();
            entities.attributeToOthers();
        }
    }

    private void warnOfLostEntities() {
        if (hasPushed) {
            hasPushed = false;
            entities.warnIfChanged();
        }
    }

    /** Binds the original holder again, when all event listeners have run. */
    void end() {
        rebind(database, original);
        // a method that the application has begun by hand, and never ended
        running().ifPresent(JoinedMethod::storeHeldStatements);
        if (transaction.hasPushedAfterCommit() || (method != null && method.hasSeenPush())) {
            LatePushes.commitRemainingSql(original);
        }
        warnOfLostEntities();
    }

    /**
     * The running {@code @Transactional} method. The finished transaction has no synchronizations left, so active ones indicate such a
     * method.
     */
    Optional<JoinedMethod> method() {
        if (running().isEmpty() && TransactionSynchronizationManager.isSynchronizationActive()) {
            method = nextMethod().register();
        }
        return running();
    }

    /** Finds a method before it uses the connection, which may happen in another manager's transaction or in one of its own callbacks. */
    static Stream<PushContext.MethodEnd> beginMethod() {
        return all().filter(finished -> !finished.hidesMethod()).flatMap(finished -> finished.method().stream()).map(JoinedMethod::enter);
    }

    private Optional<JoinedMethod> running() {
        return Optional.ofNullable(method).filter(one -> !one.hasEnded());
    }

    private JoinedMethod nextMethod() {
        return new JoinedMethod(original, entities, !transaction.isReadOnly(), method != null && method.hasSeenPush());
    }

    void noteSuspensionBy(TransactionExecution other) {
        suspenders.removeIf(TransactionExecution::isCompleted);
        suspenders.add(other);
    }

    /** Whether a method may be running that {@link #method} cannot find, because another manager has taken its synchronizations away. */
    boolean hidesMethod() {
        return running().isEmpty() && suspenders.stream().anyMatch(other -> !other.isCompleted());
    }

    void beginNested(TransactionExecution savepoint) {
        if (method().isEmpty()) {
            method = nextMethod();
            nested = savepoint;
        }
    }

    void endNested(TransactionExecution savepoint, boolean hasSucceeded) {
        if (savepoint.equals(nested)) {
            running().ifPresent(hasSucceeded ? JoinedMethod::afterCommit : JoinedMethod::rollBack);
        }
    }

    @Override
    protected boolean isTransactionActive() {
        return isOfJdbcManager;
    }

    @Override
    public Connection getConnection() {
        return original.getConnection();
    }

    @Override
    public void requested() {
        method().ifPresent(JoinedMethod::noteSql);
        original.requested();
    }

    @Override
    public void released() {
        original.released();
    }

    @Override
    public Savepoint createSavepoint() throws SQLException {
        if (running().filter(JoinedMethod::isRollbackOnly).isPresent()) {
            throw new CannotCreateTransactionException("Cannot create a savepoint in a transaction that is marked as rollback-only");
        }
        method().ifPresent(JoinedMethod::noteSql);
        return original.createSavepoint();
    }

    /**
     * The rollback-only mark of an earlier failure must not undo a running method. A method that fails itself gets an exception at its end.
     */
    @Override
    public boolean isRollbackOnly() {
        return method().isEmpty() && original.isRollbackOnly();
    }

    @Override
    public void setRollbackOnly() {
        method().ifPresent(JoinedMethod::noteFailure);
        original.setRollbackOnly();
    }

    @Override
    public void resetRollbackOnly() {
        running().ifPresent(JoinedMethod::forgetFailure);
        original.resetRollbackOnly();
    }
}
