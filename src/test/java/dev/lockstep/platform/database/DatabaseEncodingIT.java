package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DatabaseEncodingIT {
    @Test
    void keepsOnlyNewInstallationsOutOfALatin1Database() throws SQLException {
        TestDatabase latin = TestDatabase.create("latin");
        TestDatabase first = TestDatabase.create("beside_latin");
        first.execute("drop database latin");
        first.execute("create database latin encoding 'LATIN1' locale 'C' template template0");
        SchemaMigration migration = new SchemaMigration(latin.dataSource(), new Schema("lockstep"), "a test's database");
        assertTrue(assertThrows(IllegalStateException.class, () -> migration.run(Duration.ofSeconds(60))).getMessage().contains("LATIN1"));

        try (Connection connection = latin.open(); Statement statement = connection.createStatement()) {
            statement.execute("create schema lockstep; create table lockstep.queue (name text)");
            DatabaseEncoding.check(connection, "lockstep");
            assertTrue(DatabaseEncoding.lacksCharacter(assertThrows(SQLException.class, () -> statement.execute("select '5 €'"))));
        }
    }
}
