package dev.lockstep.spring.internal.transaction;

import dev.lockstep.internal.OpenConnectionRepository;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A method that an event listener calls, and that has declared a transaction. Spring lets it join the finished one, and neither commits
 * nor rolls back its work. If it succeeds and has pushed, this commits its SQL and its pushes together. If it fails, this undoes them.
 * The work of such a method's {@code afterCommit} callbacks gets an instance too.
 */
@NullMarked
final class JoinedMethod implements TransactionSynchronization, PriorityOrdered {
    private static final Log LOG = LogFactory.getLog(JoinedMethod.class);
    private static final String SAVEPOINT = "lockstep_method";
    private static final String REMEDY = " Give the method a transaction of its own, with @Transactional(propagation = REQUIRES_NEW)";

    /** The state of the connection when the method first used it. */
    private enum InitialState {
        UNUSED,
        /** Without a push, each of its statements is stored, whatever follows. */
        AUTOCOMMIT,
        IDLE,
        /** A savepoint separates its SQL from earlier SQL. */
        SAVEPOINT,
        /**
         * The connection has earlier SQL, and no savepoint separates that, because the caller may have passed the connection to the method.
         */
        MIXED
    }

    private final ConnectionHolder holder;
    private final LateEntities entities;
    private final boolean mayPush;
    private final boolean isAfterEarlierPush;
    private final Set<TransactionSynchronization> synchronizations = new LinkedHashSet<>();
    private final Set<SessionVeto> vetoes = new HashSet<>();
    private InitialState initialState = InitialState.UNUSED;
    /** Null unless statements wait for a first push. */
    private @Nullable HeldStatements held;
    private boolean hasBegunWithAutocommit;
    /** Whether some of its SQL is stored already. */
    private boolean hasAutocommitted;
    private int pushes;
    /** Whether a method that it has called has pushed, and then failed. */
    private boolean hasFailedAfterPush;
    private boolean isSuspended;
    private boolean isRollbackOnly;
    private boolean isCompleting;
    private boolean hasEnded;
    private Runnable whenCommitted = () -> { };

    /** @param isAfterEarlierPush whether an earlier method has pushed, which may be one that this method has called */
    JoinedMethod(ConnectionHolder holder, LateEntities entities, boolean mayPush, boolean isAfterEarlierPush) {
        this.holder = holder;
        this.entities = entities;
        this.mayPush = mayPush;
        this.isAfterEarlierPush = isAfterEarlierPush;
    }

    JoinedMethod register() {
        TransactionSynchronizationManager.registerSynchronization(this);
        return this;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    private boolean hasPushed() {
        return pushes > 0;
    }

    boolean hasSeenPush() {
        return hasPushed() || isAfterEarlierPush;
    }

    boolean isRollbackOnly() {
        return isRollbackOnly;
    }

    /** Records that this method, or one that it has called, has failed. That matters only if there is something to undo. */
    void noteFailure() {
        Connection connection = holder.getConnection();
        isRollbackOnly = hasPushed()
            || (held == null && !ConnectionState.isIdle(connection) && OpenConnectionRepository.hasUnfinishedWork(connection));
    }

    void forgetFailure() {
        isRollbackOnly = false;
        hasFailedAfterPush = false;
    }

    /** Called at the start of this method, and of each annotated one that it calls. */
    PushContext.MethodEnd enter() {
        int earlierPushes = pushes;
        return hasFailed -> hasFailedAfterPush |= pushes > earlierPushes && hasFailed.getAsBoolean();
    }

    /** Called before each use of the connection by the application. */
    void noteSql() {
        recordInitialState();
        if (initialState == InitialState.AUTOCOMMIT && !hasPushed()) {
            holdStatement();
            hasBegunWithAutocommit = true;
            hasAutocommitted |= held == null;
        }
    }

    private void holdStatement() {
        Connection connection = holder.getConnection();
        try {
            if (held != null) {
                held.noteUse();
            } else if (mayPush && !isSuspended && connection.getAutoCommit() && ConnectionState.isOfDriver(connection)
                    && !isDirectlyInCallback()) {
                held = new HeldStatements(connection);
            }
        } catch (SQLException e) {
            LOG.debug("The statement of the application will report this failure", e);
        }
    }

    void storeHeldStatements() {
        HeldStatements statements = held;
        held = null;
        if (statements != null) {
            hasAutocommitted = true;
            try {
                statements.store();
            } catch (SQLException e) {
                throw new UncategorizedSQLException("commit", null, e);
            }
        }
    }

    /** A second transaction must see the rows, as it would with autocommit, and must not wait for their locks. */
    @Override
    public void suspend() {
        storeHeldStatements();
        isSuspended = true;
    }

    @Override
    public void resume() {
        isSuspended = false;
    }

    private void recordInitialState() {
        if (initialState != InitialState.UNUSED) {
            return;
        }
        initialState = InitialState.MIXED;
        try {
            Connection connection = holder.getConnection();
            if (connection.getAutoCommit()) {
                initialState = InitialState.AUTOCOMMIT;
            } else if (ConnectionState.of(connection) == ConnectionState.IDLE) {
                initialState = InitialState.IDLE;
            } else if (!holder.isOpen() && ConnectionState.of(connection) == ConnectionState.OPEN) {
                Savepoints.set(connection, SAVEPOINT);
                initialState = InitialState.SAVEPOINT;
            }
        } catch (SQLException e) {
            LOG.debug("The statement of the application will report this failure", e);
        }
    }

    void beginPush() {
        recordInitialState();
        if (pushes++ > 0 || initialState != InitialState.AUTOCOMMIT) {
            return;
        }
        HeldStatements statements = held;
        held = null;
        try {
            if (statements != null) {
                statements.keepForPush();
            }
            holder.getConnection().setAutoCommit(false);
        } catch (SQLException e) {
            throw new UncategorizedSQLException("begin", null, e);
        }
    }

    /** Ends the work of a callback with its push, unless a failure or a JMS session may still have to undo that work. */
    void commitIfDirectlyInCallback() {
        if (!isRollbackOnly && vetoes.isEmpty() && isDirectlyInCallback()) {
            afterCompletion(STATUS_COMMITTED);
        }
    }

    /** A method that is suspended or {@code NESTED} goes on after the callbacks of a transaction inside it. */
    private boolean isDirectlyInCallback() {
        return CallbackStack.isDirectlyInCallback() && TransactionSynchronizationManager.getSynchronizations().contains(this);
    }

    void whenCommitted(Runnable action) {
        whenCommitted = action;
    }

    /** Calls {@code beforeCommit} and {@code afterCompletion} for this method. Spring would not if it is {@code NESTED}. */
    void add(TransactionSynchronization synchronization) {
        synchronizations.add(synchronization);
    }

    /** Undoes the work of {@code afterCommit} callbacks if this veto of a JMS session is raised at their end. */
    void undoIf(SessionVeto veto) {
        vetoes.add(veto);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** Throws no {@code TransactionException}, because another manager would not roll back after one. */
    @Override
    public void beforeCommit(boolean readOnly) {
        isCompleting = true;
        synchronizations.forEach(synchronization -> synchronization.beforeCommit(readOnly));
        if (!hasPushed()) {
            return;
        }
        if ((isRollbackOnly && !survivesCaughtFailure()) || ConnectionState.isAborted(holder.getConnection())) {
            throw new InvalidDataAccessApiUsageException("the method was rolled back: a statement or a @Transactional method has failed,"
                + " and its exception was caught. Rethrow it, or use REQUIRES_NEW for the part that may fail");
        }
        if (entities.areChanged()) {
            throw new InvalidDataAccessApiUsageException("the method was rolled back: it has joined a finished transaction, which cannot"
                + " write the JPA changes that it or its event listener has made." + REMEDY);
        }
    }

    /**
     * With autocommit, the failure of a method that has not pushed undoes nothing. And once rows are stored, a refusal would only leave
     * them without their messages.
     */
    private boolean survivesCaughtFailure() {
        return hasAutocommitted || (hasBegunWithAutocommit && !hasFailedAfterPush);
    }

    @Override
    public void beforeCompletion() {
        isCompleting = true;
    }

    /** Checks again, because later callbacks may have written. */
    @Override
    public void afterCommit() {
        try {
            beforeCommit(false);
        } catch (RuntimeException refusal) {
            rollBack();
            throw refusal;
        }
        commit();
        if (hasPushed() && isRollbackOnly) {
            LOG.warn("A method that an event listener calls has caught the failure of a @Transactional method. Nothing is rolled back,"
                + " because it has begun on a connection with autocommit." + REMEDY);
        }
    }

    /** A method that first used the connection in an {@code afterCommit} callback gets only this callback. */
    @Override
    public void afterCompletion(int status) {
        if (hasEnded) {
            return;
        }
        boolean isInCallback = !isCompleting && status != STATUS_ROLLED_BACK;
        if (isInCallback && vetoes.stream().anyMatch(SessionVeto::isRaised)) {
            noteFailure();
        }
        if (isInCallback && hasPushed() && (isRollbackOnly || ConnectionState.isAborted(holder.getConnection()))) {
            LatePushes.reportLoss();
        }
        if (!isInCallback || isRollbackOnly) {
            rollBack();
        } else {
            commit();
            if (hasPushed()) {
                entities.warnIfChanged();
            }
        }
    }

    private void commit() {
        hasEnded = true;
        storeHeldStatements();
        if (hasPushed()) {
            end(STATUS_COMMITTED, Connection::commit);
            whenCommitted.run();
        } else if (isAfterEarlierPush && !isRollbackOnly && hasOwnTransaction()) {
            end(STATUS_COMMITTED, Connection::commit);
        }
    }

    /** A method that has only written rows is undone too, or the next push would commit them. */
    void rollBack() {
        hasEnded = true;
        storeHeldStatements();
        if (!hasPushed() && !(isRollbackOnly && hasOwnTransaction())) {
            return;
        }
        if (hasPushed()) {
            entities.dropIfChanged();
        }
        end(STATUS_ROLLED_BACK, connection -> {
            if (initialState != InitialState.SAVEPOINT) {
                connection.rollback();
                return;
            }
            Savepoints.rollBackTo(connection, SAVEPOINT);
            if (hasPushed()) {
                connection.commit();
            }
        });
        if (initialState == InitialState.MIXED) {
            LOG.warn("A method that an event listener calls has failed. Its rollback has also undone the listener's earlier SQL." + REMEDY);
        } else if (hasAutocommitted) {
            LOG.warn("A method that an event listener calls has failed, and its pushes are undone. Some SQL before its first push"
                + " stays, because the connection has autocommit." + REMEDY);
        }
    }

    private boolean hasOwnTransaction() {
        return initialState == InitialState.IDLE || initialState == InitialState.SAVEPOINT;
    }

    private interface Completion {
        void apply(Connection connection) throws SQLException;
    }

    private void end(int success, Completion completion) {
        Connection connection = holder.getConnection();
        int status = STATUS_UNKNOWN;
        try {
            try {
                completion.apply(connection);
                status = success;
            } finally {
                if (initialState == InitialState.AUTOCOMMIT && !connection.isClosed()) {
                    // after a failure, switching autocommit on would commit what is left
                    connection.rollback();
                    connection.setAutoCommit(true);
                }
            }
        } catch (SQLException e) {
            throw new UncategorizedSQLException(success == STATUS_COMMITTED ? "commit" : "rollback", null, e);
        } finally {
            for (TransactionSynchronization synchronization : synchronizations) {
                synchronization.afterCompletion(status);
            }
        }
    }
}
