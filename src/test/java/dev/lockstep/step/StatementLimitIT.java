package dev.lockstep.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On a connection whose limits are short. */
@SuppressWarnings("try") // a limit works without being called
class StatementLimitIT {
    private static final TestDatabase DATABASE = TestDatabase.create("statement-limit");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void allowsALongStatementUntilItIsClosed(boolean autoCommit) throws SQLException {
        try (Connection connection = DATABASE.open(); Statement statement = connection.createStatement()) {
            statement.execute("set statement_timeout = 400");
            connection.setAutoCommit(autoCommit);
            try (StatementLimit limit = StatementLimit.set(connection, Duration.ofDays(1))) {
                assertTrue(statement.execute("select pg_sleep(0.5)"));
            }
            assertEquals("57014", assertThrows(SQLException.class, () -> statement.execute("select pg_sleep(30)")).getSQLState());
        }
    }

    @Test
    void refusesALimitOutOfRange() throws SQLException {
        try (Connection connection = DATABASE.open()) {
            StatementLimit.set(connection, Duration.ofSeconds(1)).close();
            assertThrows(IllegalArgumentException.class, () -> StatementLimit.set(connection, Duration.ofMillis(999)));
            assertThrows(IllegalArgumentException.class, () -> StatementLimit.set(connection, Duration.ofDays(1).plusMillis(1)));
        }
    }
}
