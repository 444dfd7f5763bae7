package dev.lockstep.spring.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;

/**
 * The statements of a {@link JoinedMethod} that autocommit would store at once. They wait in a transaction, because a push may follow.
 * Until then they behave as with autocommit: each has its constraints checked at its end, and a failure undoes only itself.
 */
@NullMarked
final class HeldStatements {
    private static final String SAVEPOINT = "lockstep_held";
    private static final int USES_PER_RELEASE = 50;

    private final Connection connection;
    private final PGConnection driver;
    private final AutoSave usualAutosave;
    private int uses;

    /** Begins to hold the statements of a connection with autocommit, which must be {@link ConnectionState#isOfDriver of the driver}. */
    HeldStatements(Connection connection) throws SQLException {
        this.connection = connection;
        this.driver = connection.unwrap(PGConnection.class);
        this.usualAutosave = driver.getAutosave();
        connection.setAutoCommit(false);
        try {
            setConstraints("immediate");
            Savepoints.set(connection, SAVEPOINT);
        } catch (SQLException e) {
            connection.setAutoCommit(true);
            throw e;
        }
        driver.setAutosave(AutoSave.ALWAYS);
    }

    /** The driver releases none of its savepoints, and each holds a lock. They go with the one before them. */
    void noteUse() throws SQLException {
        if (++uses % USES_PER_RELEASE == 0) {
            driver.setAutosave(AutoSave.NEVER);
            try {
                Savepoints.releaseIfPresent(connection, SAVEPOINT);
                Savepoints.set(connection, SAVEPOINT);
            } finally {
                driver.setAutosave(AutoSave.ALWAYS);
            }
        }
    }

    /** Goes on as an ordinary transaction. SQL cannot give each constraint its own mode back, and deferring all rejects no valid work. */
    void keepForPush() throws SQLException {
        driver.setAutosave(usualAutosave);
        setConstraints("deferred");
    }

    /** Commits, and switches autocommit on again. */
    void store() throws SQLException {
        driver.setAutosave(usualAutosave);
        try {
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        } finally {
            connection.setAutoCommit(true);
        }
    }

    private void setConstraints(String mode) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("set constraints all " + mode);
        }
    }
}
