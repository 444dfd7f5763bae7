package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills the connection of a transactional worker at each phase of its work. Either everything is committed, or nothing is and the message
 * is delivered again.
 */
@ArquillianTest
@RunAsClient
class KilledConnectionsIT {
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.withHandlers();
    }

    @ParameterizedTest
    @EnumSource(WorkerPhase.class)
    void deliversTheMessageAgainAndCommitsItsWorkOnce(WorkerPhase stage) throws SQLException {
        ScriptedMessages messages = ScriptedMessages.of(broker, database, "scripted");
        WorkerPhase.prepare(database);
        try (Connection obstacle = database.open()) {
            stage.obstruct(obstacle);
            messages.push(stage.attempt());
            ScriptedMessages.await().until(() -> stage.held(database).size() == 1);
            String killed = stage.held(database).get(0);
            assertEquals(List.of(), messages.rows(0));
            database.execute("select pg_terminate_backend(?)", Integer.valueOf(killed));
            ScriptedMessages.await().until(() -> !stage.held(database).contains(killed) && !stage.held(database).isEmpty());
            assertEquals(List.of(), messages.rows(0));
            WorkerPhase.clear(obstacle);
        }
        messages.awaitSettled(1);
        assertEquals(1, messages.rows(0).size());
        assertEquals(List.of(), messages.deadLetters());
        ScriptedMessages.await().until(() -> messages.events(0).stream().anyMatch(event -> event.startsWith("succeeded")));
        assertTrue(messages.archived().size() == (stage == WorkerPhase.BEFORE_COMMIT ? 1 : 0));
    }
}
