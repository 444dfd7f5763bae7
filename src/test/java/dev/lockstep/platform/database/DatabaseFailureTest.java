package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.platform.error.ErrorCode;
import jakarta.ejb.EJBException;
import jakarta.ejb.EJBTransactionRolledbackException;
import jakarta.persistence.PersistenceException;
import jakarta.resource.ResourceException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.net.SocketException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseFailureTest {
    private static SQLException sql(String state) {
        return new SQLException("ERROR: relation \"secret\" does not exist", state);
    }

    private static <T extends Throwable> T causedBy(T outer, Throwable cause) {
        outer.initCause(cause);
        return outer;
    }

    @ParameterizedTest
    @CsvSource({"40P01,CONTENTION", "40001,CONTENTION", "23503,CONTENTION", "55P03,LOCKED", "57014,DEADLINE", "25P04,DEADLINE", "53100,DISK_FULL",
        "53200,MEMORY_EXHAUSTED",
        "57P01,DISCONNECTED", "57P02,DISCONNECTED", "57P03,DISCONNECTED", "57P05,DISCONNECTED", "25P03,DISCONNECTED", "25006,DISCONNECTED", "53300,DISCONNECTED",
        "08000,DISCONNECTED", "08001,DISCONNECTED", "08003,DISCONNECTED", "08004,DISCONNECTED", "08006,DISCONNECTED", "08P01,DISCONNECTED"})
    void findsTheSqlStateAnywhereAmongTheCauses(String state, DatabaseFailure failure) {
        assertEquals(failure, DatabaseFailure.of(sql(state)));
        assertEquals(failure, DatabaseFailure.of(new DatabaseException(sql(state))));
        assertEquals(failure, DatabaseFailure.of(new EJBException(new PersistenceException(new DatabaseException(sql(state))))));
        assertEquals(failure, DatabaseFailure.of(new EJBTransactionRolledbackException("rolled back", new DatabaseException(sql(state)))));
        assertEquals(failure, DatabaseFailure.of(causedBy(new BatchUpdateException(), sql(state))));
    }

    @ParameterizedTest
    @CsvSource({"server closed the connection unexpectedly,DISCONNECTED", "SSL SYSCALL error: EOF detected,DISCONNECTED",
        "could not receive data from server: No route to host,DISCONNECTED", "cache lookup failed for type 0,NONE"})
    void tellsALostWorkerOfCitusFromItsInternalErrors(String text, DatabaseFailure failure) {
        String message = "ERROR: " + text + "\n  Where: while executing command on db1:5432";
        assertEquals(failure, DatabaseFailure.of(new SQLException(message, "XX000")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"23505", "23514", "22021", "22P02", "42601", "42P01", "42501", "XX000", "00000", "P0001", "25P02"})
    void treatsOtherStatesAsFaultsOfTheServer(String state) {
        assertEquals(DatabaseFailure.NONE, DatabaseFailure.of(new DatabaseException(sql(state))));
    }

    @Test
    void tellsMemoryExhaustionFromALostConnection() {
        SQLException ofThePool = new SQLException("Error", new OutOfMemoryError("Java heap space"));
        assertEquals(DatabaseFailure.MEMORY_EXHAUSTED, DatabaseFailure.of(new DatabaseException(ofThePool)));
        assertEquals(DatabaseFailure.MEMORY_EXHAUSTED, DatabaseFailure.of(new EJBException("unexpected", new RuntimeException(new OutOfMemoryError()))));
        assertEquals(DatabaseFailure.OUTCOME_UNKNOWN,
            DatabaseFailure.of(causedBy(new RollbackException(), new DatabaseException(ofThePool))));
    }

    @Test
    void returnsNoneForOtherExceptions() {
        assertEquals(DatabaseFailure.NONE, DatabaseFailure.of(new IllegalStateException("a fault")));
        assertEquals(DatabaseFailure.NONE, DatabaseFailure.of(new EJBException(new NullPointerException())));
        assertEquals(DatabaseFailure.NONE, DatabaseFailure.of(null));
    }

    @Test
    void treatsAConcurrentChangeAsContention() {
        assertEquals(DatabaseFailure.CONTENTION, DatabaseFailure.of(new EJBException(new ConcurrentChangeException("a partition was deleted"))));
    }

    @Test
    void treatsAMissingStateAsALostConnection() {
        assertEquals(DatabaseFailure.DISCONNECTED, DatabaseFailure.of(new SQLException("closed", (String) null)));
        assertEquals(DatabaseFailure.DISCONNECTED, DatabaseFailure.of(new SQLException("closed", "")));
        assertEquals(DatabaseFailure.DISCONNECTED, DatabaseFailure.of(new PersistenceException(new SQLException("no", null, new SocketException()))));
        assertEquals(DatabaseFailure.DISCONNECTED, DatabaseFailure.of(new SQLException("no", null, new ResourceException("IJ031084: no connection"))));
        assertEquals(DatabaseFailure.DISCONNECTED, DatabaseFailure.of(new PersistenceException(new ResourceException("IJ000453"))));
    }

    @Test
    void prefersTheStateOfTheDatabaseToTheExceptionOfThePool() {
        ResourceException pool = new ResourceException("IJ031084: unable to create connection");
        assertEquals(DatabaseFailure.DISCONNECTED, DatabaseFailure.of(new SQLException(causedBy(pool, sql("57P03")))));
        assertEquals(DatabaseFailure.NONE, DatabaseFailure.of(new EJBException(sql("42P01"))));
    }

    @Test
    void recognizesAnExhaustedPool() {
        ResourceException full = new ResourceException("IJ000655: No managed connections available within configured blocking timeout (5000 [ms])");
        SQLException acquire = new SQLException("IJ031070", causedBy(new ResourceException("IJ000453: Unable to get managed connection"), full));
        assertEquals(DatabaseFailure.POOL_EXHAUSTED, DatabaseFailure.of(new EJBException(new PersistenceException(acquire))));
        SQLException ofPayara = new SQLException("Error in allocating a connection. Cause: In-use connections equal max-pool-size and expired "
            + "max-wait-time. Cannot allocate more connections.");
        assertEquals(DatabaseFailure.POOL_EXHAUSTED, DatabaseFailure.of(new PersistenceException(ofPayara)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"08006", "57P01", "40001", "40P01", "53100", "57014", "25P03"})
    void leavesTheOutcomeOfAFailedCommitUnknown(String state) {
        for (Exception commit : new Exception[] {new RollbackException("ARJUNA016053: Could not commit transaction."), new SystemException("XAER"),
            new HeuristicMixedException("mixed"), new HeuristicRollbackException("rolled back")}) {
            Throwable failure = new EJBException("commit", causedBy(commit, sql(state)));
            assertEquals(DatabaseFailure.OUTCOME_UNKNOWN, DatabaseFailure.of(failure));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"23505", "23514", "23503", "23000"})
    void knowsThatAConstraintViolationRollsTheCommitBack(String state) {
        RollbackException commit = causedBy(new RollbackException("ARJUNA016053"), new PersistenceException(sql(state)));
        assertEquals(DatabaseFailure.NONE, DatabaseFailure.of(new EJBException(commit)));
    }

    @Test
    void leavesTheOutcomeUnknownWithoutAResponseToTheCommit() {
        assertEquals(DatabaseFailure.OUTCOME_UNKNOWN, DatabaseFailure.of(new EJBException(new RollbackException("ARJUNA016053"))));
        RollbackException commit = causedBy(new RollbackException("commit"), new SQLException("An I/O error occurred", (String) null, new SocketException()));
        assertEquals(DatabaseFailure.OUTCOME_UNKNOWN, DatabaseFailure.of(new EJBException(commit)));
    }

    @Test
    void knowsThatALockTimeoutRollsTheCommitBack() {
        assertEquals(DatabaseFailure.LOCKED, DatabaseFailure.of(new EJBException(causedBy(new RollbackException(), sql("55P03")))));
    }

    @Test
    void recognizesAFailureBeforeTheCommit() {
        DatabaseException before = new DatabaseException(causedBy(sql("40P01"), new RollbackException("marked")));
        assertEquals(DatabaseFailure.CONTENTION, DatabaseFailure.of(new EJBException(before)));
    }

    @Test
    void stopsAtACauseThatNamesItself() {
        RuntimeException strange = new RuntimeException("strange") {
            @Override
            public synchronized Throwable getCause() {
                return this;
            }
        };
        assertEquals(DatabaseFailure.NONE, DatabaseFailure.of(strange));
    }

    @ParameterizedTest
    @CsvSource({"CONTENTION,RETRY", "LOCKED,RETRY", "DEADLINE,TIMEOUT", "DISCONNECTED,RETRY", "POOL_EXHAUSTED,OVERLOADED", "MEMORY_EXHAUSTED,OVERLOADED", "DISK_FULL,STORAGE_FULL",
        "OUTCOME_UNKNOWN,OUTCOME_UNKNOWN", "NONE,INTERNAL"})
    void hasAnErrorCodeForEachFailure(DatabaseFailure failure, ErrorCode code) {
        assertEquals(code, failure.code());
    }

    @ParameterizedTest
    @EnumSource(DatabaseFailure.class)
    void revealsNothingOfTheDatabaseToTheClient(DatabaseFailure failure) {
        assertFalse(failure.message().isBlank() || failure.message().contains("SQL") || failure.message().contains("Exception"));
    }

    @Test
    void keepsTheSqlState() {
        assertEquals("40P01", new DatabaseException(sql("40P01")).sqlState());
        assertEquals("", new DatabaseException(new SQLException("closed", (String) null)).sqlState());
    }

    @Test
    void statementThatAMigrationOutdatedIsRepeated() {
        assertEquals(DatabaseFailure.CONTENTION,
            DatabaseFailure.of(new SQLException("ERROR: cached plan must not change result type", "0A000")));
        assertEquals(DatabaseFailure.NONE, DatabaseFailure.of(new SQLException("ERROR: FOR UPDATE is not allowed with UNION", "0A000")));
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void causesThatFormACircleAreNoFailureOfTheDatabase() {
        Exception inner = new Exception();
        Exception outer = new Exception(inner);
        inner.initCause(outer);
        assertEquals(DatabaseFailure.NONE, DatabaseFailure.of(outer));
        assertFalse(DatabaseFailure.isViolation(outer) || DatabaseFailure.isIdleTimeout(outer));
        assertFalse(DatabaseFailure.isReportedByDatabase(outer));
    }
}
