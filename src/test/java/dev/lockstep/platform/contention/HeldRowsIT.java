package dev.lockstep.platform.contention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that wait for a held row leave the node to the others, and get their usual results afterwards. */
@ArquillianTest
@RunAsClient
class HeldRowsIT {
    /** Of the calls that need one row. */
    private static final int IN_DATABASE = 1;
    /** More than may wait in the database and in their threads together. */
    private static final int CALLS = 28;
    private static final String OF_QUEUE = "lockstep.partition p join lockstep.queue q on q.id = p.queue_id and q.name = ?";
    private static final String PARTITION = "select from " + OF_QUEUE + " for no key update of p";
    private static final String QUEUE = "select from lockstep.queue where name = ? for update";

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String name = Broker.unique("held");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void aHundredPushesWaitForAPartitionAndAreStoredAndCountedOnce() throws SQLException {
        broker.push(name, "p", "first", 0);
        long counted = metric("lockstep_requests_total{call=\"push\"");

        List<Response> pushes = whileHeld(PARTITION, 100, i -> push(name, i));

        assertEquals(Map.of(201, 100L), statuses(pushes));
        assertEquals(IntStream.rangeClosed(1, 100).boxed().toList(),
            pushes.stream().map(push -> push.json().at("/0/offset").asInt()).sorted().toList());
        assertEquals(101, database.number("select next_offset from " + OF_QUEUE, name));
        assertEquals(counted + 101, metric("lockstep_requests_total{call=\"push\""));
    }

    @Test
    void stepsWaitForAKey() throws SQLException {
        broker.commit(new StepRequest().increment("held", name));
        long counted = metric("lockstep_steps_total");

        whileHeld("select from lockstep.kv where key = ? for update", CALLS,
            i -> post("transaction", new StepRequest().increment("held", name).push(name, "p", "t" + i, i)));

        assertEquals(CALLS + 1, http.get("/api/v1/kv/held/" + name).json().get("value").asInt());
        assertEquals(CALLS, database.number("select next_offset from " + OF_QUEUE, name));
        assertEquals(counted + CALLS, metric("lockstep_steps_total"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cursor", "open_message"})
    void acksWaitForTheirLease(String table) throws SQLException {
        http.post("/api/v1/configure", Map.of("queue", name, "options", Map.of("ordered", table.equals("cursor"))));
        broker.push(name, "Default", "t", 0);
        JsonNode message = Broker.messages(broker.pop(name, "wait=true")).get(0);
        Map<String, Object> ack =
            Map.of("transactionId", "t", "partitionId", message.get("partitionId"), "leaseId", message.get("leaseId"));

        List<Response> acks = whileHeld(
            "select from " + OF_QUEUE + " join lockstep." + table + " t on t.partition_id = p.id for update of t",
            CALLS, i -> post("ack", ack));

        assertEquals(Map.of(200, (long) CALLS), statuses(acks));
        assertTrue(acks.stream().anyMatch(one -> one.json().at("/0/success").asBoolean()));
    }

    @Test
    void callsWithAnEncodedPathWaitForATimer() throws SQLException {
        broker.commit(new StepRequest().timer(name, "a/b;c %41", 3_600_000));

        List<Response> moves = whileHeld("select from lockstep.timer where queue_name = ? for update", CALLS,
            i -> post("timers/" + name + "/a%2Fb;c%20%2541", Map.of("delayMs", 7_200_000)));

        moves.forEach(move -> assertEquals("rescheduled", move.json().path("status").asText(), move::text));
        http.delete("/api/v1/timers/" + name + "/a%2Fb;c%20%2541");
    }

    @Test
    void changesWaitForAQueueAndAreAuditedOnce() throws SQLException {
        broker.push(name, "p", "first", 0);

        List<Response> changes =
            whileHeld(QUEUE, CALLS, i -> post("configure", Map.of("queue", name, "options", Map.of("leaseTime", 900 + i))));

        assertEquals(Map.of(200, (long) CALLS), statuses(changes));
        assertEquals(List.of("200 " + CALLS),
            database.texts("select status || ' ' || count(*) from lockstep.audit_entry where subject = ? group by status", name));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void popsOfANewGroupWaitForAQueue(boolean waits) throws SQLException {
        broker.push(name, "p", "first", 0);

        List<Response> pops =
            whileHeld(QUEUE, CALLS, i -> broker.popAsync(name, "consumerGroup=g&subscriptionMode=all&timeout=200&wait=" + waits));

        assertEquals(Map.of(200, 1L, 204, CALLS - 1L), statuses(pops));
    }

    @Test
    void repetitionsWaitForTheirIdempotencyKey() throws SQLException {
        broker.push(name, "p", "first", 0);
        Object body = Map.of("items", List.of(Map.of("queue", name, "partition", "p", "payload", 1)));

        List<Response> pushes =
            whileHeld(PARTITION, CALLS, i -> http.sendAsync("POST", "/api/v1/push", body, Map.of("Idempotency-Key", name)));

        assertEquals(Map.of(201, (long) CALLS), statuses(pushes));
        assertEquals(2, database.number("select next_offset from " + OF_QUEUE, name));
    }

    @Test
    void aCallGoesOnIfItsTurnComesBeforeItsLastThreadHasReturned() throws SQLException {
        broker.push(name, "p", "first", 0);
        Map<String, String> slow = Map.of(SlowDispatches.HEADER, "yes");
        try (Connection holder = hold(PARTITION, name)) {
            // each has a partition of its own too, so none follows another, and all try again and again
            List<CompletableFuture<Response>> calls = IntStream.range(0, 10).mapToObj(i -> http.sendAsync("POST", "/api/v1/push",
                Map.of("items", List.of(Broker.item(name, "p", null, i), Broker.item(name, "p" + i, null, i))), slow)).toList();
            await(() -> Integer.parseInt(http.send("GET", "/api/v1/me", null, slow).header(SlowDispatches.HEADER)) > 0);
            holder.rollback();

            await(() -> calls.stream().allMatch(CompletableFuture::isDone));
            assertEquals(Map.of(201, 10L), statuses(calls.stream().map(CompletableFuture::join).toList()));
        }
    }

    @Test
    void purgesWaitForAnAckInSql() throws SQLException {
        broker.push(name, "p", "first", 0);

        List<Response> purges = whileHeld("select pg_advisory_xact_lock_shared(lockstep.ack_gate(?, null))", CALLS,
            i -> http.sendAsync("DELETE", "/api/v1/resources/queues/" + name + "/messages", null));

        assertEquals(Map.of(200, (long) CALLS), statuses(purges));
    }

    /** A second run would find the first lock taken. */
    @Test
    void aCallThatHasCommittedAPartDoesNotRunAgain() throws SQLException {
        long token = http.post("/api/v1/locks", List.of(acquire(name))).json().at("/results/0/token").asLong();

        List<Response> calls = whileHeld("select from lockstep.kv where starts_with(key, ?) for update", 12,
            i -> post("locks", List.of(acquire(i + name), Map.of("op", "release", "name", name, "token", token))));

        calls.forEach(call -> assertTrue(call.json().at("/results/0/acquired").asBoolean(), call::text));
    }

    @Test
    void aCallGoesOnWhenItsOwnRowIsFreeThoughOthersStillWait() throws SQLException {
        String other = Broker.unique("briefly-held");
        broker.push(name, "p", "first", 0);
        broker.push(other, "p", "first", 0);
        try (Connection holder = hold(PARTITION, name); Connection brief = hold(PARTITION, other)) {
            List<CompletableFuture<Response>> calls = IntStream.range(0, CALLS).mapToObj(i -> push(name, i)).toList();
            awaitQueued(CALLS - IN_DATABASE);
            CompletableFuture<Response> last = push(other, 0);
            await(() -> database.number("select count(*) from pg_locks where not granted") > IN_DATABASE);

            brief.rollback();

            assertEquals(201, last.join().status());
            assertFalse(calls.stream().anyMatch(CompletableFuture::isDone));
            holder.rollback();
            calls.forEach(CompletableFuture::join);
        }
    }

    @Test
    void callsBeyondTheLimitGet429AndTheOthersEndAtTheirDeadline() throws SQLException {
        broker.push(name, "p", "first", 0);
        try (Connection holder = hold(PARTITION, name)) {
            Http many = http.overNewConnections();
            List<Response> pushes = IntStream.range(0, IN_DATABASE + 1000 + 3)
                .mapToObj(i -> many.sendAsync("POST", "/api/v1/push", Map.of("items", List.of(Broker.item(name, "p", "t" + i, i)))))
                .toList().stream().map(CompletableFuture::join).toList();

            assertEquals(Map.of(429, 3L, 503, IN_DATABASE + 1000L), statuses(pushes));
            pushes.forEach(push -> assertEquals("1", push.header("Retry-After")));
            holder.rollback();
        }
        assertEquals(1, broker.push(name, "p", "last", 0).json().at("/0/offset").asInt());
    }

    @Test
    void attentionNamesTheHolderAndNotThoseInBetween() throws SQLException {
        broker.push(name, "p", "first", 0);
        try (Connection holder = hold(PARTITION, name)) {
            holder.setClientInfo("ApplicationName", "billing");
            List<CompletableFuture<Response>> calls = List.of(push(name, 1), push(name, 2));
            await(() -> !lockItems().isEmpty());

            List<JsonNode> items = lockItems();
            assertEquals(List.of("billing"), items.stream().map(item -> item.get("name").asText()).toList());
            assertTrue(items.get(0).get("message").asText().contains("database user postgres, application \"billing\""), items::toString);
            holder.rollback();
            calls.forEach(CompletableFuture::join);
        }
        await(() -> lockItems().isEmpty());
    }

    private List<JsonNode> lockItems() {
        return http.get("/api/v1/attention").json().findParents("kind").stream()
            .filter(item -> item.get("kind").asText().equals("lock_held")).toList();
    }

    /** Sends the calls while the lock is held, checks that the node serves others, and returns the responses after its release. */
    private List<Response> whileHeld(String lock, int count, IntFunction<CompletableFuture<Response>> call) throws SQLException {
        try (Connection holder = hold(lock, name)) {
            List<CompletableFuture<Response>> calls = IntStream.range(0, count).mapToObj(call).toList();
            awaitQueued(count - IN_DATABASE);
            await(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
                + "and (wait_event_type = 'Lock' or wait_event = 'PgSleep')") <= IN_DATABASE);

            assertEquals(201, broker.push(Broker.unique("other"), "p", "t", 0).status());
            assertEquals(200, http.get("/health").status());
            assertEquals(List.of(), calls.stream().filter(CompletableFuture::isDone).map(CompletableFuture::join).toList());
            holder.rollback();
            return calls.stream().map(CompletableFuture::join).toList();
        }
    }

    private Connection hold(String lock, String value) throws SQLException {
        Connection holder = database.open();
        holder.setAutoCommit(false);
        try (PreparedStatement statement = holder.prepareStatement(lock)) {
            statement.setString(1, value);
            assertTrue(statement.executeQuery().next(), "there is a row to hold");
        }
        return holder;
    }

    private void awaitQueued(long calls) {
        await(() -> metric("lockstep_lock_waits") == calls);
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(50)).until(condition);
    }

    private long metric(String start) {
        return http.get("/metrics/prometheus").text().lines().filter(line -> line.startsWith(start))
            .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }

    private CompletableFuture<Response> push(String queue, int number) {
        return post("push", Map.of("items", List.of(Broker.item(queue, "p", "t" + number, number))));
    }

    private CompletableFuture<Response> post(String route, Object body) {
        return http.sendAsync("POST", "/api/v1/" + route, body);
    }

    private static Map<String, Object> acquire(String lock) {
        return Map.of("op", "acquire", "name", lock, "ttlSeconds", 60);
    }

    private static Map<Integer, Long> statuses(List<Response> responses) {
        return responses.stream().collect(Collectors.groupingBy(Response::status, Collectors.counting()));
    }
}
