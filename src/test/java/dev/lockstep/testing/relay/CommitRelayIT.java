package dev.lockstep.testing.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that each fate has its effect. Otherwise the tests that use it would prove nothing. */
class CommitRelayIT {
    private static TestDatabase database;
    private static CommitRelay relay;

    @BeforeAll
    static void start() {
        database = TestDatabase.create("commit-relay");
        database.execute("create table note (text text)");
        relay = CommitRelay.to(database.port());
    }

    @AfterAll
    static void stop() throws Exception {
        relay.close();
    }

    @ParameterizedTest
    @EnumSource(Fate.class)
    void onlyTheChosenCommitMeetsItsFate(Fate fate) throws Exception {
        try (Connection connection = connect(); AimedCommit commit = relay.aim(fate, "insert into note", fate.name())) {
            assertTrue(write(connection, "another"));
            assertFalse(commit.isCaught());

            CompletableFuture<Boolean> answer = CompletableFuture.supplyAsync(() -> write(connection, fate.name()));
            commit.awaitCaught();
            assertEquals(fate.commits() && fate != Fate.SLOW && fate != Fate.LANDS_AFTER_BREAK, isStored(fate));
            if (fate.isAnswered()) {
                assertFalse(answer.isDone());
            } else {
                assertFalse(answer.get(60, TimeUnit.SECONDS));
            }
            if (fate == Fate.FOLLOWED_BY_OUTAGE) {
                assertThrows(SQLException.class, CommitRelayIT::connect);
            }

            commit.release().awaitEnd();
            assertEquals(fate.isAnswered(), answer.get(60, TimeUnit.SECONDS));
            assertEquals(fate.commits(), isStored(fate));
        }
    }

    private static Connection connect() throws SQLException {
        String url = "jdbc:postgresql://localhost:" + relay.port() + "/commit-relay";
        return DriverManager.getConnection(url, "postgres", database.password());
    }

    private static boolean write(Connection connection, String text) {
        try (PreparedStatement insert = connection.prepareStatement("insert into note values (?)")) {
            connection.setAutoCommit(false);
            insert.setString(1, text);
            insert.execute();
            connection.commit();
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private static boolean isStored(Fate fate) {
        return database.number("select count(*) from note where text = ?", fate.name()) == 1;
    }
}
