package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.testing.Folders;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

class PasswordlessDataIT {
    private final Path folder = Path.of(System.getProperty("test.build.directory"), "processes", "passwordless");

    @Test
    void anEmbeddedFolderOfFormat1KeepsItsDataAndGetsAPassword() throws IOException {
        Folders.delete(folder);
        try (LocalPostgres old = new LocalPostgres(folder, FreePorts.next(), 20).start()) {
            TestDatabase.of(old).execute("create table kept as select 7 as n; alter role postgres password null");
        }
        Path rules = folder.resolve("pg/pg_hba.conf");
        Files.writeString(rules, Files.readString(rules).replace("scram-sha-256", "trust"));
        Files.delete(folder.resolve("password"));
        Files.copy(rules, Files.createDirectory(folder.resolve("pg.unused-1")).resolve("pg_hba.conf"));
        Files.createDirectory(folder.resolve("pg.unused-2"));
        assertEquals(List.of(folder.resolve("pg.unused-1")), PasswordlessData.setAsideIn(folder));
        // a start that ends before PostgreSQL runs
        new LocalPostgres(folder, FreePorts.next(), 20).close();

        try (LocalPostgres current = new LocalPostgres(folder, FreePorts.next(), 20).start()) {
            PGSimpleDataSource stranger = TestDatabase.of(current).dataSource();
            stranger.setPassword("postgres");
            Awaitility.await().untilAsserted(() -> assertThrows(SQLException.class, () -> stranger.getConnection().close()));
            assertEquals(7, TestDatabase.of(current).number("select n from kept"));
        }
    }
}
