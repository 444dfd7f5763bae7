package dev.lockstep.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule that the node, the archive and the installer share, as the role postgres, and before any of the schemas exists. */
class SearchPathRuleIT {
    private static TestDatabase database;

    @BeforeAll
    static void createDatabase() {
        database = TestDatabase.create("search_path");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        lockstep                    | lockstep,           | lockstep
        shop, lockstep, public      | lockstep,           | lockstep
        public,"lockstep"           | lockstep,           | lockstep
        LOCKSTEP                    | lockstep,           | lockstep
        "$user", public             | postgres,           | postgres
        shop,$user                  | postgres,           | postgres
        "a""b", second              | queues,first, second | second
        queues                      | "queues",           | queues
        lockstep                    | ,                   | lockstep
        "$user", public             | lockstep,           |
        shop, public                | postgres,lockstep   |
        lockstep                    | queues,             |
        lockstep_shop, my_lockstep  | lockstep,           |
        "Lockstep", "a,lockstep"    | lockstep,           |
        ""                          | lockstep,           |
        """)
    void findsASchemaAnywhereOnThePath(String path, String schemas, String found) throws SQLException {
        try (Connection connection = withPath(path)) {
            assertEquals(Optional.ofNullable(found),
                SearchPathRule.fault(connection, schemas).map(text -> text.replaceFirst(".* has the schema (\\w+)\\..*", "$1")));
        }
    }

    @Test
    void exemptsCitus() throws SQLException {
        try (Connection connection = withPath("lockstep"); Statement statement = connection.createStatement()) {
            assertTrue(SearchPathRule.fault(connection, "lockstep,").isPresent());
            connection.setAutoCommit(false);
            statement.execute("update pg_extension set extname = 'citus' where extname = 'plpgsql'");

            assertEquals(Optional.empty(), SearchPathRule.fault(connection, "lockstep,"));
            connection.rollback();
        }
    }

    private static Connection withPath(String path) throws SQLException {
        Connection connection = database.dataSource().getConnection();
        try (PreparedStatement statement = connection.prepareStatement("select set_config('search_path', ?, false)")) {
            statement.setString(1, path);
            statement.execute();
        }
        return connection;
    }
}
