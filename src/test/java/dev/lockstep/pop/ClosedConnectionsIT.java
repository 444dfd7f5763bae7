package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.HttpLine;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that closes its connection while it waits takes no message with it (contract section B.3). */
@ArquillianTest
@RunAsClient
class ClosedConnectionsIT {
    private static final int TIMES = 25;
    private static final String WAITING = "&wait=true&timeout=30000&leaseSeconds=60";

    private final Http http = Http.ofTestServer();
    private final String queue = "gone-" + UUID.randomUUID();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void deliversNothingToAClosedConnection() {
        assertNothingIsTakenBy(HttpLine::close, TIMES);
    }

    @Test
    void deliversNothingToAResetConnection() {
        assertNothingIsTakenBy(HttpLine::reset, TIMES);
    }

    @Test
    void deliversNothingFromOnePartitionToAClosedConnection() {
        push("first");
        ack(popped("g"), "g");
        HttpLine line = HttpLine.to(port()).get("/api/v1/pop/queue/" + queue + "/partition/Default?consumerGroup=g" + WAITING);
        awaitAtTheServer();
        line.close();
        assertIsDeliveredAtOnce("second");
    }

    @Test
    void releasesAClaimForAClosedConnectionWithoutCountingTheAttempt() throws SQLException {
        for (Consumer<HttpLine> leaving : List.<Consumer<HttpLine>>of(HttpLine::close, HttpLine::reset)) {
            HttpLine line = waiting("g");
            try (Connection database = TestDatabase.ofTestServer().open()) {
                database.setAutoCommit(false);
                execute(database, "lock table lockstep.cursor in exclusive mode");
                push("claimed");
                Awaitility.await("a claim that waits").pollInterval(Duration.ofMillis(20)).until(() -> someoneWaitsForCursors());
                leaving.accept(line);
                database.commit();
            }
            JsonNode pop = popped("g");
            assertEquals("claimed", pop.at("/messages/0/data").asText());
            assertEquals(1, pop.at("/messages/0/deliveryAttempt").asInt());
            ack(pop, "g");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatAClientCouldNotBeSentGoesBackUncounted(boolean waits) {
        // more than the buffers of a connection hold
        push("x".repeat(16_000_000));
        HttpLine line = HttpLine.to(port()).get(path("g").replace("wait=true", "wait=" + waits));
        assertEquals(200, line.status());
        line.reset();
        JsonNode pop = popped("g");
        assertEquals(1, pop.get("messages").size());
        assertEquals(1, pop.at("/messages/0/deliveryAttempt").asInt());
    }

    @Test
    void whatAStepPoppedForALostClientGoesBackUncounted() {
        push("x".repeat(16_000_000));
        String step = Json.write(new StepRequest().gate("lost", queue).pop(queue, "g"));
        HttpLine line = HttpLine.to(port()).send("POST /api/v1/transaction HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                + "Content-Length: " + step.length() + "\r\n\r\n" + step);
        assertEquals(200, line.status());
        line.reset();
        JsonNode pop = popped("g");
        assertEquals(1, pop.get("messages").size());
        assertEquals(1, pop.at("/messages/0/deliveryAttempt").asInt());
        assertTrue(http.get("/api/v1/kv/lost/" + queue).json().get("found").booleanValue(), "the step itself is committed");
    }

    @Test
    void answersAPipelinedRequestAfterTheWaitingOne() {
        try (HttpLine line = waiting("g")) {
            line.get("/health");
            awaitAtTheServer();
            push("one");
            assertEquals("one", Json.read(line.response().text()).at("/messages/0/data").asText());
            assertEquals(200, line.response().status());

            line.get("/api/v1/pop/queue/" + queue + "?consumerGroup=h&subscriptionMode=all&batch=1" + WAITING);
            assertEquals("one", Json.read(line.response().text()).at("/messages/0/data").asText());
        }
    }

    @Test
    void watchesAConnectionThatWaitsRepeatedly() {
        HttpLine line = waiting("g");
        for (int i = 0; i < TIMES; i++) {
            push("kept-" + i);
            JsonNode pop = Json.read(line.response().text());
            assertEquals("kept-" + i, pop.at("/messages/0/data").asText());
            ack(pop, "g");
            line.get(path("g"));
        }
        awaitAtTheServer();
        line.close();
        assertIsDeliveredAtOnce("last");
    }

    private void assertNothingIsTakenBy(Consumer<HttpLine> leaving, int times) {
        for (int i = 0; i < times; i++) {
            HttpLine line = waiting("g");
            leaving.accept(line);
            assertIsDeliveredAtOnce("message-" + i);
        }
    }

    private void assertIsDeliveredAtOnce(String data) {
        push(data);
        long start = System.nanoTime();
        JsonNode pop = popped("g");
        assertEquals(data, pop.at("/messages/0/data").asText());
        assertEquals(1, pop.at("/messages/0/deliveryAttempt").asInt());
        assertTrue(System.nanoTime() - start < TimeUnit.SECONDS.toNanos(25), "it came late");
        ack(pop, "g");
    }

    private HttpLine waiting(String group) {
        HttpLine line = HttpLine.to(port()).get(path(group));
        awaitAtTheServer();
        return line;
    }

    private String path(String group) {
        return "/api/v1/pop/queue/" + queue + "?consumerGroup=" + group + "&subscriptionMode=all" + WAITING;
    }

    /** A pop creates its queue before it waits. The assertions do not depend on whether it waits yet. */
    private void awaitAtTheServer() {
        Awaitility.await("the queue").pollInterval(Duration.ofMillis(20))
                .until(() -> http.get("/api/v1/resources/queues/" + queue).status() == 200);
    }

    private void push(String data) {
        assertEquals(201, http.post("/api/v1/push", Map.of("items", List.of(Map.of("queue", queue, "payload", data)))).status());
    }

    private JsonNode popped(String group) {
        Http.Response response = http.get(path(group));
        assertEquals(200, response.status());
        return response.json();
    }

    private void ack(JsonNode pop, String group) {
        JsonNode message = pop.at("/messages/0");
        assertEquals(200, http.post("/api/v1/ack", Map.of("transactionId", message.get("transactionId").asText(),
                "partitionId", message.get("partitionId").asText(), "leaseId", pop.get("leaseId").asText(),
                "consumerGroup", group, "status", "completed")).status());
    }

    private static boolean someoneWaitsForCursors() throws SQLException {
        try (Connection database = TestDatabase.ofTestServer().open(); Statement statement = database.createStatement();
                ResultSet result = statement.executeQuery(
                        "select count(*) from pg_locks where relation = 'lockstep.cursor'::regclass and not granted")) {
            return result.next() && result.getInt(1) > 0;
        }
    }

    private static void execute(Connection database, String sql) throws SQLException {
        try (Statement statement = database.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int port() {
        return Integer.getInteger("test.http.port");
    }
}
