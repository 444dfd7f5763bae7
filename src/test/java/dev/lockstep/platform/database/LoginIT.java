package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The passwords and time limits of new connections. */
class LoginIT {
    private static TestDatabase database;

    private Path file;
    private LoginDriver driver;

    @BeforeAll
    static void createRole() {
        database = TestDatabase.create("login");
        database.execute("drop role if exists rotating; create role rotating login");
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        changePassword("first");
        file = Files.writeString(folder.resolve("password"), "first");
        driver = new LoginDriver(LoginDriver.variables("PG_PASSWORD", file, "first"));
    }

    @Test
    void followsTheFileAndKeepsItsLastValueWhileItIsRewritten() throws IOException, SQLException {
        changePassword("${second}");
        assertEquals("28P01", assertThrows(SQLException.class, () -> connect("first")).getSQLState());

        Files.writeString(file, "\"${second}\"\r\n");
        assertLogsIn("first");
        Files.writeString(file, "");
        assertLogsIn("first");
        Files.delete(file);
        assertLogsIn("first");
    }

    @Test
    void keepsAPasswordThatDidNotComeFromTheFile() throws SQLException {
        changePassword("of the URL");

        assertLogsIn("of the URL");
    }

    @ParameterizedTest
    @CsvSource({LoginDriver.HIDES_ROWS + ", '', false", LoginDriver.HIDES_ROWS + ", ?logServerErrorDetail=true, true", "OTHER, '', true"})
    void errorsQuoteTheFailingRowUnlessItIsHidden(String variable, String parameter, boolean isQuoted) throws SQLException {
        Properties login = new Properties();
        login.putAll(Map.of("user", "rotating", "password", "first"));
        try (Connection connection = new LoginDriver(Map.of(variable, "true")).connect(database.url() + parameter, login);
                Statement statement = connection.createStatement()) {
            statement.execute("create temp table patient (name text check (name = ''))");
            statement.addBatch("insert into patient values ('Lovelace')");

            String error = assertThrows(SQLException.class, statement::executeBatch).getMessage();
            assertEquals(isQuoted, error.contains("Lovelace"), error);
        }
    }

    @Test
    void theUserCanSetWhatTheWarningNames() {
        TestDatabase user = TestDatabase.at(database.url() + "?user=rotating&password=first");
        database.execute("alter database login set default_transaction_isolation = serializable");

        user.execute(SessionDefaults.missing(user.dataSource(), 45_000).orElseThrow());

        assertEquals("45s", user.text("show statement_timeout"));
        assertEquals("read committed", user.text("show transaction_isolation"));
        assertEquals(Optional.empty(), SessionDefaults.missing(user.dataSource(), 45_000));
    }

    @Test
    void aCommandWithoutLimitsRestoresThemEvenIfItFails() throws SQLException {
        try (Connection connection = connect("first"); Statement statement = connection.createStatement()) {
            assertEquals("22012",
                assertThrows(SQLException.class, () -> UnlimitedCommand.execute(statement, "select 1 / 0")).getSQLState());
            assertEquals("29s", limitOf(connection));

            statement.execute("set statement_timeout = '17s'");
            UnlimitedCommand.execute(statement, "drop index concurrently if exists missing");
            assertEquals("17s", limitOf(connection));
        }
    }

    @Test
    void indexBuildsAndOtherPartsOfAMigrationHaveNoTransactionTimeout() throws SQLException {
        PGSimpleDataSource limited = database.dataSource();
        limited.setOptions("-c transaction_timeout=1h");
        String limit = "current_setting('transaction_timeout')";

        assertEquals(List.of("0"), MigrationSession.call(limited, session -> session.texts("select " + limit)));
        try (Connection connection = limited.getConnection(); Statement statement = connection.createStatement()) {
            UnlimitedCommand.execute(statement, "create temporary table seen as select " + limit + " as during");
            try (ResultSet row = statement.executeQuery("select during || ' and then ' || " + limit + " from seen")) {
                row.next();
                assertEquals("0 and then 1h", row.getString(1));
            }
        }
    }

    private void assertLogsIn(String configuredPassword) throws SQLException {
        try (Connection connection = connect(configuredPassword)) {
            assertEquals("29s", limitOf(connection));
        }
    }

    private static String limitOf(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery("show statement_timeout")) {
            row.next();
            return row.getString(1);
        }
    }

    private Connection connect(String configuredPassword) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(Map.of("user", "rotating", "password", configuredPassword, "options", "-c statement_timeout=29000"));
        return driver.connect(database.url(), properties);
    }

    private static void changePassword(String password) {
        database.execute("alter role rotating password '" + password + "'");
    }
}
