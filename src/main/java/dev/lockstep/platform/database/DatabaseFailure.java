package dev.lockstep.platform.database;

import dev.lockstep.internal.Causes;
import dev.lockstep.platform.error.ErrorCode;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a failure of the database, or of the connection to it, means for the caller. */
public enum DatabaseFailure {
    /** A deadlock or a serialization conflict. Nothing was written; a new transaction may succeed at once. */
    CONTENTION(ErrorCode.RETRY, "the database is busy with conflicting transactions"),
    /** A lock was not free before the deadline. */
    LOCKED(ErrorCode.RETRY, "another transaction holds a lock that this call needs"),
    /** A statement ran longer than its deadline. */
    DEADLINE(ErrorCode.TIMEOUT, "the database did not answer before the deadline"),
    /** No connection, a connection lost before the commit, or a server that accepts no writes. Nothing was written. */
    DISCONNECTED(ErrorCode.RETRY, "the database cannot be reached"),
    /** All pooled connections were in use for longer than callers wait, or too many calls wait for locks. */
    POOL_EXHAUSTED(ErrorCode.OVERLOADED, "too many calls wait for the database"),
    /** The server or its database ran out of memory. Nothing was written. */
    MEMORY_EXHAUSTED(ErrorCode.OVERLOADED, "the server has too little memory for this call at the moment"),
    DISK_FULL(ErrorCode.STORAGE_FULL, "the database has no space left"),
    /** The connection was lost after the commit was sent. Only the data can tell whether it happened. */
    OUTCOME_UNKNOWN(ErrorCode.OUTCOME_UNKNOWN, "the connection was lost during the commit, which may have happened or not"),
    /** Not a failure of the database. */
    NONE(ErrorCode.INTERNAL, "the server failed; its log says why");

    /** An SQLSTATE of Lockstep's own. */
    static final String TOO_MANY_WAITS = "LK429";
    private static final String INTEGRITY_CLASS = "23";
    /** WildFly's pool and Payara's report this only in their messages. */
    private static final List<String> NO_FREE_CONNECTION = List.of("IJ000655", "In-use connections equal max-pool-size");
    /** Citus reports a connection to a worker that breaks during a statement as an internal error, in the words of libpq. */
    private static final Pattern LOST_WORKER =
        Pattern.compile("(connection|SSL|data (from|to) server).*while executing command on", Pattern.DOTALL);

    private final ErrorCode code;
    private final String message;

    DatabaseFailure(ErrorCode code, String message) {
        this.code = code;
        this.message = message;
    }

    public ErrorCode code() {
        return code;
    }

    /** The text for the client. */
    public String message() {
        return message;
    }

    /** Ends a job's run if the failure is an outage, because its remaining work would fail too. */
    public static void rethrowOutage(RuntimeException failure) {
        if (of(failure).isOutage()) {
            throw failure;
        }
    }

    /** Whether every call would fail like this one, whatever it asks for. */
    public boolean isOutage() {
        return switch (this) {
            case DISCONNECTED, POOL_EXHAUSTED, MEMORY_EXHAUSTED, OUTCOME_UNKNOWN -> true;
            case CONTENTION, LOCKED, DEADLINE, DISK_FULL, NONE -> false;
        };
    }

    /** Classifies what a call threw, by the exception and its causes. */
    public static DatabaseFailure of(Throwable thrown) {
        boolean committing = false;
        boolean unreachable = false;
        for (Throwable t : Causes.of(thrown).toList()) {
            if (t instanceof ConcurrentChangeException || isStalePlan(t)) {
                return CONTENTION;
            }
            DatabaseFailure failure = t instanceof SQLException e ? ofReport(e) : NONE;
            if (NO_FREE_CONNECTION.stream().anyMatch(String.valueOf(t.getMessage())::contains)) {
                return POOL_EXHAUSTED;
            }
            if (t instanceof OutOfMemoryError && !committing) {
                return MEMORY_EXHAUSTED;
            }
            // JPA may wait for a lock as it flushes, and then nothing is committed
            if (failure == LOCKED || failure != NONE && !committing) {
                return failure;
            }
            if (committing && isConstraintViolation(t)) {
                return NONE;
            }
            unreachable |= isConnectionFailure(t);
            committing |= isCommitFailure(t);
        }
        if (committing) {
            return OUTCOME_UNKNOWN;
        }
        return unreachable ? DISCONNECTED : NONE;
    }

    /** Whether a wait for a lock took too long. If the lock comes in that very moment, PostgreSQL may report a cancel request instead. */
    public static boolean isLockTimeout(Throwable thrown) {
        DatabaseFailure failure = of(thrown);
        return failure == LOCKED || failure == DEADLINE && String.valueOf(thrown.getMessage()).contains("due to user request");
    }

    /** Whether the database ended the session because of {@code idle_in_transaction_session_timeout}. */
    public static boolean isIdleTimeout(Throwable thrown) {
        return Causes.of(thrown).anyMatch(t -> t instanceof SQLException e && "25P03".equals(e.getSQLState()));
    }

    /** Whether the database refused a row that violates a constraint. The same row would be refused again. */
    public static boolean isViolation(Throwable thrown) {
        return Causes.of(thrown).anyMatch(DatabaseFailure::isConstraintViolation);
    }

    /** Whether the database or its driver reported the failure by an SQLSTATE. Without one, anybody may have thrown the exception. */
    public static boolean isReportedByDatabase(Throwable thrown) {
        return Causes.of(thrown).anyMatch(t -> t instanceof SQLException e && ofReport(e) != NONE);
    }

    /** Whether the database has refused a commit, and not ended its connection. WildFly attaches the refusal as a suppressed exception. */
    public static boolean hasAnswer(Throwable ofCommit) {
        return Causes.of(ofCommit).flatMap(t -> Stream.concat(Stream.of(t), Stream.of(t.getSuppressed()).flatMap(Causes::of)))
            .anyMatch(t -> t instanceof SQLException e && !isConnectionFailure(e) && ofReport(e) != DISCONNECTED);
    }

    /** An SQL exception without a state comes from the driver or the pool, not from the database. */
    private static boolean isConnectionFailure(Throwable t) {
        return t instanceof SQLException e && (e.getSQLState() == null || e.getSQLState().isEmpty())
            || t.getClass().getName().startsWith("jakarta.resource.");
    }

    /** A migration has changed the columns of a prepared statement. The driver prepares it anew after this failure. */
    private static boolean isStalePlan(Throwable t) {
        return t instanceof SQLException e && "0A000".equals(e.getSQLState()) && String.valueOf(e.getMessage()).contains("cached plan");
    }

    private static boolean isConstraintViolation(Throwable t) {
        return t instanceof SQLException e && e.getSQLState() != null && e.getSQLState().startsWith(INTEGRITY_CLASS);
    }

    private static boolean isCommitFailure(Throwable t) {
        return t instanceof RollbackException || t instanceof HeuristicMixedException || t instanceof HeuristicRollbackException
            || t instanceof SystemException;
    }

    private static DatabaseFailure ofReport(SQLException e) {
        boolean isLostWorker = "XX000".equals(e.getSQLState()) && LOST_WORKER.matcher(String.valueOf(e.getMessage())).find();
        return isLostWorker ? DISCONNECTED : ofState(e.getSQLState());
    }

    private static DatabaseFailure ofState(String state) {
        if (state == null) {
            return NONE;
        }
        return switch (state) {
            // deadlock, serialization failure, and a foreign key whose row was deleted after the call had read it
            case "40P01", "40001", "23503" -> CONTENTION;
            case "55P03" -> LOCKED;
            case TOO_MANY_WAITS -> POOL_EXHAUSTED;
            // statement timeout, transaction timeout
            case "57014", "25P04" -> DEADLINE;
            case "53100" -> DISK_FULL;
            // of the database, or of the driver that reads a result
            case "53200" -> MEMORY_EXHAUSTED;
            // too many connections, idle-in-transaction timeout, read-only server
            case "53300", "25P03", "25006" -> DISCONNECTED;
            // connection failures; shutdown, crash and start of the server
            default -> state.startsWith("08") || state.startsWith("57P") ? DISCONNECTED : NONE;
        };
    }
}
