package dev.lockstep.browse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.DelayedMessages;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.TestDatabase;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Delayed messages can be listed, found, run and cancelled. */
@ArquillianTest
@RunAsClient
class DelayedMessagesIT {
    private static final long HOUR = 3_600_000;

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String queue = Broker.unique("later");
    private final String delayed = "/api/v1/resources/queues/" + queue + "/delayed";

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void deleteTheQueue() {
        http.delete("/api/v1/resources/queues/" + queue);
    }

    private String delay(String partition, String transactionId, Object payload, long millis) {
        Map<String, Object> item = Broker.item(queue, partition, transactionId, payload);
        item.put("delayMs", millis);
        JsonNode pushed = broker.push(List.of(item)).json().get(0);
        assertEquals("queued", pushed.get("status").asText());
        return pushed.get("message_id").asText();
    }

    private boolean run(String id) {
        return http.post(delayed + "/" + id + "/run", Map.of()).json().get("found").asBoolean();
    }

    private boolean cancel(String id) {
        return http.delete(delayed + "/" + id).json().get("found").asBoolean();
    }

    private List<List<String>> pages(int limit) {
        List<List<String>> pages = new ArrayList<>();
        for (String after = ""; after != null;) {
            JsonNode page = http.get(delayed + "?limit=" + limit + "&after=" + after).json();
            pages.add(page.get("messages").findValuesAsText("transactionId"));
            after = page.get("next").textValue();
        }
        return pages;
    }

    private Set<String> delivered() {
        Awaitility.await().until(() -> http.get(delayed).json().get("messages").isEmpty());
        return broker.drain(queue).stream().map(message -> message.get("id").asText()).collect(Collectors.toSet());
    }

    @Test
    void listsThoseOfAllPartitionsSoonestFirst() {
        List.of(5, 1, 6, 3, 2, 4).forEach(n -> delay(n < 4 ? "a" : "p" + n, "m" + n, n, n * HOUR));
        assertEquals(List.of(List.of("m1", "m2"), List.of("m3", "m4"), List.of("m5", "m6")), pages(2));
        assertEquals(List.of(List.of("m1", "m2", "m3", "m4", "m5"), List.of("m6")), pages(5));
    }

    @Test
    void pagesThroughMessagesThatAreDueTogether() {
        broker.push(IntStream.range(0, 9).mapToObj(n -> Map.<String, Object>of("queue", queue, "partition", "p" + n % 4,
            "transactionId", "m" + n, "payload", n, "delayMs", 1_577_923_200_000L)).toList());
        assertEquals(IntStream.range(0, 9).mapToObj(n -> "m" + n).toList(), pages(2).stream().flatMap(List::stream).sorted().toList());
    }

    @Test
    void endsAPageWhosePayloadsAreLarge() {
        IntStream.range(0, 6).forEach(n -> delay("p", "m" + n, "x".repeat(900_000), HOUR + n * 60_000L));
        assertEquals(List.of(List.of("m0", "m1", "m2", "m3", "m4"), List.of("m5")), pages(100));
    }

    @Test
    void refusesWhatItCannotRead() {
        assertEquals(404, http.get(delayed).status());
        String id = delay("p", "m", 1, HOUR);
        List.of("after=x", "after=1_x", "after=999999999999999999_" + id, "limit=many", "id=m")
            .forEach(query -> assertEquals(400, http.get(delayed + "?" + query).status(), query));
        assertEquals(200, http.get(delayed + "?after=99999999999999999_" + id).status());
        assertFalse(run("m") || cancel("m") || cancel(UUID.randomUUID().toString()));
        assertFalse(http.delete("/api/v1/resources/queues/another/delayed/" + id).json().get("found").asBoolean());
        assertEquals(List.of(List.of("m")), pages(1));
    }

    @Test
    void runsOneNow() {
        String id = delay("p", "now", 1, HOUR);
        delay("p", "later", 2, HOUR);
        assertTrue(run(id));
        assertEquals(id, Broker.messages(broker.pop(queue, "wait=true")).get(0).get("id").asText());
        assertFalse(run(id) || cancel(id));
        assertEquals(List.of(List.of("later")), pages(5));
    }

    @Test
    void aCancellationFreesTheTransactionIdAndIsAudited() {
        String id = delay("p", "reminder", "old", HOUR);
        assertEquals(List.of(true, false, false), List.of(cancel(id), cancel(id), run(id)));
        assertEquals(Set.of(delay("p", "reminder", "new", 1)), delivered());
        assertTrue(http.get("/api/v1/audit").text().contains("DELETE " + delayed + "/" + id));
    }

    @Test
    void ofACancellationAndTheDueTimeOneWins() {
        List<Map.Entry<String, Boolean>> outcomes = Race.of(4, caller -> IntStream.range(0, 20).mapToObj(n -> {
            String id = delay("p" + caller % 2, caller + "-" + n, n, 1 + 2L * n);
            return Map.entry(id, cancel(id));
        }).toList()).stream().flatMap(List::stream).toList();
        assertEquals(outcomes.stream().filter(one -> !one.getValue()).map(Map.Entry::getKey).collect(Collectors.toSet()), delivered());
    }

    /** The test holds the partition, as the job does while it appends the message. */
    @Test
    void aCancellationWaitsForWhoeverAppendsTheMessage() throws SQLException {
        String id = delay("p", "m", 1, HOUR);
        try (Connection job = database.open(); Statement sql = job.createStatement()) {
            job.setAutoCommit(false);
            sql.execute("select from lockstep.partition where id = (select partition_id from lockstep.delayed_message where message_id = '"
                + id + "') for no key update");
            CompletableFuture<Http.Response> cancellation = http.sendAsync("DELETE", delayed + "/" + id, null);
            database.awaitWaiting(job, "0");
            assertEquals(1, sql.executeUpdate("delete from lockstep.delayed_message where message_id = '" + id + "'"));
            job.commit();
            assertFalse(cancellation.join().json().get("found").asBoolean());
        }
    }

    @Test
    void theSearchFindsThemByBothIds() {
        String id = delay("p", queue + "-m", 1, HOUR);
        for (String text : List.of(id, queue + "-m")) {
            JsonNode found = http.get("/api/v1/search?q=" + text).json();
            assertEquals(List.of(id), found.get("delayed").findValuesAsText("messageId"));
        }
        assertEquals(List.of(id), http.get(delayed + "?id=" + id).json().findValuesAsText("id"));
    }

    @Test
    void aGaugeCountsThem() {
        String id = delay("p", "a", 1, HOUR);
        IntStream.range(0, 2).forEach(n -> delay("q", "m" + n, n, HOUR));
        cancel(id);
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> http.get("/metrics/prometheus").text().lines()
            .anyMatch(line -> line.startsWith("lockstep_queue_delayed_messages{") && line.contains(queue) && line.endsWith(" 2.0")));
    }

    @Test
    void theJavaClientDoesTheSame() {
        LockstepClient client = new LockstepClient(URI.create("http://localhost:" + System.getenv("LOCKSTEP_PORT") + Http.contextRoot()));
        client.apply(new Step().push(Push.to(queue, 1).delay(Duration.ofHours(1)).priority(7).headers(Map.of("region", "north")))
            .push(Push.to(queue, 2).delay(Duration.ofHours(2))));
        DelayedMessages page = client.delayed(queue, 1, null);
        DelayedMessages.Entry first = page.messages().get(0);
        DelayedMessages.Entry second = client.delayed(queue, 1, page.next()).messages().get(0);
        assertEquals(List.of(7, Map.of("region", "north"), "1", 4, Map.of(), Duration.ofHours(1)), List.of(first.priority(),
            first.headers(), first.payload().text(), second.priority(), second.headers(),
            Duration.between(first.dueAt(), second.dueAt())));
        assertEquals(List.of(true, false, true), List.of(client.cancelDelayed(queue, first.id()), client.runDelayed(queue, first.id()),
            client.runDelayed(queue, second.id())));
        assertEquals(Set.of(second.id().toString()), delivered());
    }
}
