package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Pops get their responses when the application is undeployed. */
@ArquillianTest
@RunAsClient
class UndeployIT {
    private static final String GROUP = "consumerGroup=g&subscriptionMode=all";

    @ArquillianResource
    private Deployer deployer;
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment(name = "undeployed", managed = false, testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** The running pop waits for a lock, which is released when the waiting pop has its response. */
    @Test
    void answersAWaitingPopAndDeliversWhatARunningPopClaims() throws Exception {
        deployer.deploy("undeployed");
        broker.pop("running", GROUP);
        broker.push("running", "p", null, "delivered");
        CompletableFuture<Response> waiting = broker.popAsync("waiting", GROUP + "&wait=true&timeout=60000");
        // before the lock, which would keep it from waiting
        Awaitility.await().until(() -> broker.http().get("/api/v1/analytics/queue-parked-replicas").text().contains("\"waiting\""));
        try (Connection holder = database.open(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("lock table lockstep.cursor in exclusive mode");
            CompletableFuture<Response> running = broker.popAsync("running", GROUP);
            Awaitility.await().until(() ->
                database.number("select count(*) from pg_locks where relation = 'lockstep.cursor'::regclass and not granted") > 0);
            CompletableFuture<Void> released = waiting.thenRun(() -> rollback(holder));

            deployer.undeploy("undeployed");

            assertTrue(waiting.isDone(), "the waiting pop has its response before the application is gone");
            assertEquals(204, waiting.join().status());
            released.get(45, TimeUnit.SECONDS);
            assertEquals("delivered", Broker.messages(running.get(45, TimeUnit.SECONDS)).get(0).get("data").textValue());
        }
    }

    private static void rollback(Connection connection) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
