package dev.lockstep.browse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The counts, the lists and a message's own answer agree with each other and with what pops get. */
@ArquillianTest
@RunAsClient
class MessageStatesIT {
    private static final String NORTH = "north&where=headers.region%3D'north'";

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final String queue = Broker.unique("states");
    private final String path = "/api/v1/resources/queues/" + queue;
    private String partition;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void deleteTheQueue() {
        http.delete(path);
    }

    private void configure(boolean ordered) {
        assertEquals(200, http.post("/api/v1/configure", Map.of("queue", queue, "options",
            Map.of("ordered", ordered, "retryBackoff", Map.of("initialMs", 600_000)))).status());
    }

    /** The messages with an even number are for the north. */
    private void push(String to, int first, int end, Map<String, Object> fields) {
        assertEquals(201, broker.push(IntStream.range(first, end).mapToObj(n -> {
            Map<String, Object> item = Broker.item(queue, to, "m" + n, n);
            item.put("headers", Map.of("region", n % 2 == 0 ? "north" : "south"));
            item.putAll(fields);
            return item;
        }).toList()).status());
    }

    private List<JsonNode> pop(String group, int batch) {
        List<JsonNode> popped = Broker.messages(broker.pop(queue, "subscriptionMode=all&batch=" + batch + "&consumerGroup=" + group));
        popped.forEach(message -> partition = message.get("partitionId").asText());
        return popped;
    }

    private void fail(JsonNode message) {
        assertTrue(http.post("/api/v1/ack", Map.of("transactionId", message.get("transactionId"), "partitionId", partition, "leaseId",
            message.get("leaseId"), "consumerGroup", message.get("consumerGroup"), "status", "failed", "error", "broken"))
            .json().at("/0/success").asBoolean());
    }

    private List<JsonNode> rows(String group, String state, int limit) {
        List<JsonNode> all = new ArrayList<>();
        for (String after = ""; after != null;) {
            Http.Response page = http.get(path + "/unsettled?group=" + group + "&state=" + state + "&limit=" + limit + "&after=" + after);
            assertEquals(200, page.status(), page.text());
            page.json().get("messages").forEach(all::add);
            after = page.json().get("next").textValue();
        }
        return all;
    }

    private static String names(List<JsonNode> messages) {
        return messages.stream().map(message -> message.get("transactionId").asText()).collect(Collectors.joining(" "));
    }

    private static JsonNode of(String group, JsonNode all) {
        return all.valueStream().filter(one -> one.get("consumerGroup").asText().equals(group)).findFirst().orElseThrow();
    }

    private void assertStates(String group, String waiting, String running, String retrying) {
        JsonNode counts = of(group, http.get(path + "/states").json().get("groups"));
        Map.of("waiting", waiting, "running", running, "retrying", retrying).forEach((state, expected) -> {
            List<JsonNode> rows = rows(group, state, 2);
            assertEquals(expected, names(rows), state);
            assertEquals(rows.size(), counts.get(state).asInt(), state);
        });
    }

    private JsonNode standing(String group, int message) {
        return of(group, http.get("/api/v1/messages/" + partition + "/m" + message).json().get("standings"));
    }

    private String states(String group, int messages) {
        return IntStream.range(0, messages).mapToObj(n -> standing(group, n).get("state").asText()).collect(Collectors.joining(" "));
    }

    private Http.Response control(String action, String group, long offset) {
        return http.post("/api/v1/resources/partitions/" + partition + "/" + action, Map.of("consumerGroup", group, "offset", offset));
    }

    @Test
    void onAWorkQueue() {
        configure(false);
        push(null, 0, 11, Map.of());
        for (String group : List.of("all", NORTH)) {
            List<JsonNode> popped = pop(group, 4);
            broker.ack(popped.get(0), "completed");
            fail(popped.get(1));
            broker.ack(popped.get(2), "dlq");
        }
        assertStates("all", "m4 m5 m6 m7 m8 m9 m10", "m3", "m1");
        assertStates("north", "m8 m10", "m6", "m2");
        assertEquals("settled retrying dead running waiting", states("all", 5));
        assertEquals("settled excluded retrying excluded dead excluded running excluded waiting excluded", states("north", 10));
        JsonNode retry = rows("north", "retrying", 1).get(0);
        assertEquals("4 1 broken", retry.get("priority") + " " + retry.get("deliveries") + " " + retry.at("/lastError/error").asText());
        assertTrue(Instant.parse(retry.get("nextAttemptAt").asText()).isAfter(Instant.now().plusSeconds(500)));
        assertEquals(1, of("north", http.get(path + "/states").json().get("groups")).get("dead").asInt());
        assertEquals("m8 m10", names(pop(NORTH, 100)));
    }

    @Test
    void withPriorities() {
        configure(false);
        push(null, 0, 4, Map.of());
        push(null, 4, 8, Map.of("priority", 9));
        push(null, 8, 10, Map.of("priority", 1));
        List.of("all", NORTH).forEach(group -> broker.ack(pop(group, 2).get(0), "completed"));
        assertStates("all", "m0 m1 m2 m3 m6 m7 m8 m9", "m5", "");
        assertStates("north", "m0 m2 m8", "m6", "");
        assertEquals(List.of(4, 4, 1), rows("north", "waiting", 9).stream().map(row -> row.get("priority").asInt()).toList());
    }

    @Test
    void onAnOrderedPartition() {
        configure(true);
        push("p", 0, 9, Map.of());
        fail(pop("all", 1).get(0));
        List<JsonNode> leased = pop(NORTH, 3);
        broker.ack(leased.get(0), "completed");
        assertStates("all", "m1 m2 m3 m4 m5 m6 m7 m8", "", "m0");
        assertStates("north", "m6 m8", "m2 m4", "");
        assertEquals("settled excluded running excluded running excluded waiting", states("north", 7));
        assertEquals("{\"north\":[1,3,5,7]}",
            http.get("/api/v1/resources/partitions/" + partition + "?excluded=true").json().get("excluded").toString());
        fail(leased.get(1));
        assertStates("north", "m4 m6 m8", "", "m2");
        assertEquals(List.of(409, 409, 400), List.of(control("retry", "north", 4).status(), control("release", "north", 2).status(),
            control("retry", "north", -1).status()));
        assertTrue(control("retry", "north", 2).json().get("wasDelayed").asBoolean());
        assertEquals("m2", names(pop(NORTH, 1)));
    }

    @Test
    void pagesThroughManyPartitions() {
        IntStream.range(0, 7).forEach(n -> push("p" + n, n, n + 1, Map.of()));
        assertTrue(http.get(path + "/states").json().get("unread").asBoolean());
        assertStates("__QUEUE_MODE__", "m0 m1 m2 m3 m4 m5 m6", "", "");
        List.of("state=settled", "after=1", "after=1_x", "limit=x")
            .forEach(query -> assertEquals(400, http.get(path + "/unsettled?" + query).status(), query));
        assertEquals(List.of(404, 404), Stream.of("states", "unsettled").map(one -> http.get(path + "x/" + one).status()).toList());
    }

    @Test
    void aMessageIsJudgedByTheFilterOfItsTime() {
        push("p", 0, 2, Map.of());
        pop(NORTH, 1);
        assertEquals(200, http.post("/api/v1/consumer-groups/north/subscription",
            Map.of("queue", queue, "where", "headers.region = 'south'")).status());
        push("p", 2, 4, Map.of());
        assertEquals("running excluded excluded waiting", states("north", 4));
        assertStates("north", "m3", "m0", "");
        assertEquals("[\"waiting\",\"excluded\",\"excluded\",\"running\"]",
            http.get("/api/v1/messages?states=true&queue=" + queue).json().get("states").toString());
    }

    @Test
    void aGroupHasNotSettledWhatCameBeforeItOrWasReplayedForAnother() {
        push("p", 0, 1, Map.of());
        broker.pop(queue, "consumerGroup=late&subscriptionMode=new");
        broker.ack(pop("all", 1).get(0), "dlq");
        assertEquals("earlier", states("late", 1));
        http.post("/api/v1/dlq/replay", Map.of("queue", queue, "onlyFailedGroup", true));
        assertEquals(List.of("excluded", "waiting"), List.of(states("late", 1), states("all", 1)));
        assertStates("late", "", "", "");
    }

    @ParameterizedTest
    @ValueSource(ints = {999, 1000})
    void aReplayForAnotherGroupDoesNotCountHoweverDeepItLies(int behind) {
        push("p", 0, 1, Map.of());
        broker.ack(pop("done", 1).get(0), "completed");
        broker.ack(pop("all", 1).get(0), "dlq");
        push("p", 1, behind + 1, Map.of());
        http.post("/api/v1/dlq/replay", Map.of("queue", queue, "onlyFailedGroup", true));
        assertEquals(behind, of("done", http.get(path + "/states").json().get("groups")).get("waiting").asInt());
    }

    @Test
    void saysThatAMessageHasExpired() {
        push("p", 0, 1, Map.of("ttlMs", 1));
        Awaitility.await().until(() -> rows("all", "waiting", 1).get(0).get("expired").asBoolean());
        assertEquals("", names(pop("all", 1)));
        assertStates("all", "", "", "");
    }

    @Test
    void aGroupHasADescriptionOfLimitedLength() {
        http.post("/api/v1/pull/open", Map.of("queue", queue, "consumerGroup", "g"));
        assertEquals(List.of(200, 400, 400), Stream.of("x".repeat(1000), "x".repeat(1001), "a\0").map(text ->
            http.post("/api/v1/pull/join", Map.of("queue", queue, "consumerGroup", "g", "description", text)).status()).toList());
        assertEquals("x".repeat(1000), http.get(path + "/states").json().at("/groups/0/description").asText());
    }

    @Test
    void retriesAndReleasesOneMessageOfAWorkQueue() {
        configure(false);
        push(null, 0, 4, Map.of());
        pop("all", 4).subList(0, 2).forEach(this::fail);
        assertTrue(control("retry", "all", 1).json().get("wasDelayed").asBoolean());
        assertEquals(1, control("release", "all", 3).json().get("released").asInt());
        assertEquals(409, control("release", "all", 0).status());
        assertEquals("m1 m3", names(pop("all", 4)));
    }

    @Test
    void aBackOffIsNoSignOfMissingConsumers() {
        configure(true);
        push("p", 0, 3, Map.of());
        fail(pop("all", 1).get(0));
        TestDatabase.ofTestServer().execute(
            "update lockstep.message set created_at = created_at - interval '2 minutes' where partition_id = ?::bigint", partition);
        push("p", 3, 4, Map.of());
        JsonNode figures = Awaitility.await().atMost(Duration.ofSeconds(60)).until(
            () -> http.get("/api/v1/resources/backlogs?queue=" + queue).json().at("/queues/0"), one -> one.path("waiting").asInt() == 4);
        assertEquals("retrying 1", figures.get("state").asText() + " " + figures.get("retrying"));
        assertEquals(0, http.get("/api/v1/attention?queue=" + queue).json().get("total").asInt());
    }

    @Test
    void errorsThatDifferInAnAddressAreOneReason() {
        push("p", 0, 6, Map.of());
        List<String> addresses = List.of("ann@example.com", "bartholomew.smith+17@mail.example.org", "4711@sms-7.example.de");
        String tail = " in the virtual mailbox table, which the server of the recipient has searched twice before it gave up";
        for (int n = 0; n < 6; n++) {
            JsonNode message = pop("all", 1).get(0);
            http.post("/api/v1/ack", Map.of("transactionId", "m" + n, "partitionId", partition, "leaseId", message.get("leaseId"),
                "consumerGroup", "all", "status", "dlq", "error", "550 <" + addresses.get(n % 3) + "> is unknown" + (n < 3 ? "" : tail)));
        }
        JsonNode reasons = http.get("/api/v1/dlq/reasons?queue=" + queue).json().get("reasons");
        assertEquals(List.of("550 <<email>> is unknown", ("550 <<email>> is unknown" + tail).substring(0, 120)),
            reasons.findValuesAsText("label"));
        Stream.concat(reasons.findValuesAsText("reason").stream(), Stream.of("<n> <ann@example.com> is unknown"))
            .forEach(reason -> assertEquals(reason.contains("ann@") ? 1 : 3, http.post("/api/v1/dlq/delete",
                Map.of("queue", queue, "reason", reason, "dryRun", true)).json().get("matched").asInt(), reason));
    }

    @Test
    void listsTheWaitingPopsOfAllNodes() {
        TestDatabase database = TestDatabase.ofTestServer();
        CompletableFuture<Http.Response> pop = broker.popAsync(queue, "consumerGroup=all&subscriptionMode=all&wait=true&timeout=60000");
        Awaitility.await().atMost(Duration.ofSeconds(30))
            .until(() -> database.number("select count(*) from lockstep.worker_node where strpos(waiting_pops, ?) > 0", queue) == 1);
        database.execute("""
            insert into lockstep.worker_node (node, handlers, waiting_pops, reported_at)
            select name, '[]', waiting_pops, now() - age
            from lockstep.worker_node, (values ('states-alive', interval '0'), ('states-dead', interval '31 s')) other (name, age)
            where strpos(waiting_pops, ?) > 0""", queue);
        List<String> nodes = http.get("/api/v1/workers?queue=" + queue).json().get("waitingPops").valueStream()
            .filter(one -> one.get("queue").isTextual()).map(one -> one.get("node").asText() + " " + one.get("pops")).toList();
        database.execute("delete from lockstep.worker_node where node like 'states-%'");
        assertEquals(List.of("states-alive 1"), nodes.subList(1, nodes.size()));
        push("p", 0, 1, Map.of());
        assertEquals(200, pop.join().status());
        assertFalse(http.get("/api/v1/workers").text().contains(queue));
    }
}
