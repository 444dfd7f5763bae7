package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** If the database admits no session, health and the log say why in its words. */
class RefusedLoginIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String DISCONNECT =
        "select pg_terminate_backend(pid, 5000) from pg_stat_activity where application_name = 'lockstep'";

    private final ServerProcess server = ServerProcess.shared();

    @AfterEach
    void recovers() {
        server.awaitHealthy(LIMIT);
    }

    @Test
    void aWrongPassword() throws SQLException, IOException {
        try (Connection admin = server.database().open(); Statement statement = admin.createStatement()) {
            statement.execute("set scram_iterations = 1; alter role postgres password 'another'");
            try {
                Awaitility.await().atMost(LIMIT).until(() -> statement.execute(DISCONNECT) && health().contains("password authentication"));

                assertFalse(health().contains("postgres"), "anybody may call this route");
                assertTrue(server.management().get("/health/ready").text().contains("password authentication failed"));
                assertLogged("password authentication failed for user \"postgres\"");
            } finally {
                statement.execute("alter role postgres password '" + server.database().password() + "'");
            }
        }
    }

    @Test
    void tooManyConnections() throws SQLException, IOException {
        List<Connection> others = new ArrayList<>();
        try (Connection admin = server.database().open(); Statement statement = admin.createStatement()) {
            Awaitility.await().atMost(LIMIT).pollInSameThread().until(() -> {
                statement.execute(DISCONNECT);
                takeAllSessions(others);
                return health().contains("too many clients");
            });

            assertLogged("too many clients");
        } finally {
            for (Connection other : others) {
                other.close();
            }
        }
    }

    private void takeAllSessions(List<Connection> taken) {
        try {
            while (true) {
                taken.add(server.database().open());
            }
        } catch (SQLException full) {
            assertEquals("53300", full.getSQLState());
        }
    }

    private String health() {
        return server.http().get("/health").text();
    }

    private void assertLogged(String reason) throws IOException {
        assertTrue(Files.readString(server.log()).lines().anyMatch(line -> line.contains("DatabaseProbe") && line.contains(reason)));
    }
}
