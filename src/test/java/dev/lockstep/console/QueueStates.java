package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.jobs.TestJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A queue's page by state, for a group that gets everything and one with a filter. */
interface QueueStates {
    String NORTH = "north&where=headers.region%3D'north'";

    Browser browser();

    /** Each group has settled one job, failed with one, given one up, and has one. The jobs with an even number are for the north. */
    private static String workQueue() {
        Broker broker = Broker.ofTestServer();
        String queue = Broker.unique("mails");
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options",
            Map.of("ordered", false, "retryBackoff", Map.of("initialMs", 600_000))));
        broker.push(IntStream.range(0, 12).mapToObj(n -> Map.<String, Object>of("queue", queue, "transactionId", "job-" + n, "payload", n,
            "priority", n < 10 ? 7 : 2, "headers", Map.of("region", n % 2 == 0 ? "north" : "south"))).toList());
        broker.push(IntStream.range(0, 2).mapToObj(n -> Map.<String, Object>of("queue", queue, "transactionId", queue + "-later-" + n,
            "payload", Map.of("to", "ann@example.com"), "delayMs", 3_600_000 * (n + 1), "priority", 9)).toList());
        for (String group : List.of("all", NORTH)) {
            List<JsonNode> popped = pop(queue, group, 4);
            broker.ack(popped.get(0), "completed");
            fail(popped.get(1), "failed", "<b>timeout</b> after 30 s");
            fail(popped.get(2), "dlq", "550 <user" + popped.get(2).get("data") + "@example.com> is unknown");
        }
        return queue;
    }

    private static List<JsonNode> pop(String queue, String group, int batch) {
        return Broker.messages(Broker.ofTestServer().pop(queue,
            "subscriptionMode=all&leaseSeconds=3600&batch=" + batch + "&consumerGroup=" + group));
    }

    private static void fail(JsonNode message, String status, String error) {
        Http.ofTestServer().post("/api/v1/ack", Map.of("transactionId", message.get("transactionId"), "partitionId",
            message.get("partitionId"), "leaseId", message.get("leaseId"), "consumerGroup", message.get("consumerGroup"), "status", status,
            "error", error));
    }

    private String texts(String selector) {
        return (String) browser().run("return [...document.querySelectorAll(arguments[0])].map(e => e.textContent.trim()).join(' ')",
            selector);
    }

    private void awaitTexts(String selector, String expected) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertEquals(expected, texts(selector)));
    }

    /** Presses a count, and compares the messages of its list. */
    private void choose(String state, String messages) {
        browser().run("document.querySelector(`.states a[href*='state=${arguments[0]}']`).click()", state);
        awaitTexts(".states [aria-current] span", Character.toUpperCase(state.charAt(0)) + state.substring(1));
        awaitTexts(".jobs tbody th > .code:first-child", messages);
    }

    private void act(String button, String confirmation, String result) {
        browser().press(button);
        browser().await("dialog[open]");
        browser().press(confirmation);
        browser().awaitText("#results", result);
    }

    @ParameterizedTest
    @CsvSource({"all, 2 8 1 1 1, job-4 job-5 job-6 job-7 job-8 job-9 job-10 job-11, job-3, job-1, job-2",
        "north, 2 2 1 1 1, job-8 job-10, job-6, job-2, job-4"})
    @Tag("release")
    default void showsAndChangesTheJobsOfEachState(String group, String counts, String waiting, String running, String retrying,
                                                   String dead) {
        String queue = workQueue();
        browser().wide("light");
        browser().open("#/queues/" + queue + "?group=" + group);
        awaitTexts(".states b", counts);
        choose("waiting", waiting);
        assertTrue(texts(".jobs [data-label=Priority]").matches("(7 )+2( 2)?"));
        choose("retrying", retrying);
        assertEquals("1 <b>timeout</b> after 30 s", texts(".jobs :is([data-label=Attempts], .error)"));
        assertTrue(texts(".jobs [data-label='Next attempt']").matches("in (9|10|11) min"));
        browser().look("retrying-" + group);
        act("Retry now…", "Retry now", "back-off has ended");
        awaitTexts(".jobs [data-label='Next attempt']", "due");
        choose("running", running);
        act("Release…", "Release", "Released 1");
        browser().awaitText(".of-state", "No message is running");
        choose("dead", dead);
        browser().awaitText(".jobs .error", "@example.com> is unknown");
        act("Replay…", "Replay", "Replayed");
        browser().awaitText(".of-state", "No message is dead");
        choose("delayed", queue + "-later-0 " + queue + "-later-1");
        act("Cancel…", "Cancel the message", "Cancelled");
        awaitTexts(".jobs tbody th > .code:first-child", queue + "-later-1");
        act("Run now…", "Run now", "due now");
        browser().awaitText(".of-state", "No message is delayed");
        browser().leave();
        Http.ofTestServer().delete("/api/v1/resources/queues/" + queue);
    }

    @Test
    @Tag("release")
    default void cancelsAWaitingOrRetryingMessage() {
        TestJobs jobs = TestJobs.create(Broker.ofTestServer(), true).configure("dedupWindowSeconds", 0)
            .push("export-1", "export-2", "export-3").push(Map.of("delayMs", 3_600_000), "export-3");
        JsonNode first = jobs.pop("g", "batch=1&leaseSeconds=3600").get(0);
        String page = "#/messages/" + first.get("partitionId").asText();
        browser().wide("light");
        browser().open(page + "/export-1");
        browser().awaitText(".events", "is processing it");
        assertFalse(texts(".heading .actions").contains("Cancel"));
        fail(first, "failed", "no paper");

        browser().open("#/queues/" + jobs.queue() + "?group=g&state=retrying");
        awaitTexts(".jobs tbody th > .code:first-child", "export-1");
        browser().look("cancel-in-list");
        act("Cancel…", "Cancel the message", "Cancelled.");
        browser().awaitText(".of-state", "No message is retrying");

        browser().open(page + "/export-3");
        browser().awaitText(".events", "as offset 2");
        browser().press("Cancel…");
        browser().awaitText("#results", "names another message");

        browser().open(page + "/export-2");
        browser().awaitText(".events", "as offset 1");
        browser().press("Cancel…");
        browser().await("dialog[open]");
        browser().awaitText("dialog", "If a later message has it by the time you confirm, that one is cancelled instead.");
        browser().picture("cancel-dialog");
        browser().press("Cancel the message");
        browser().awaitText(".events", "g does not receive it: it was cancelled");
        assertEquals("cancelled Push again…", texts(".heading > .state, .heading .actions"));
        browser().look("cancelled-message");

        assertEquals(List.of("export-3"), jobs.rest("g", ""));
        assertEquals("delayed", jobs.state("export-3"));
        browser().leave();
        Http.ofTestServer().delete("/api/v1/resources/queues/" + jobs.queue());
    }

    @Test
    @Tag("release")
    default void saysWhatAFilteredGroupDoesNotGet() {
        String queue = Broker.unique("regions");
        Broker.ofTestServer().push(IntStream.range(0, 9).mapToObj(n -> Map.<String, Object>of("queue", queue, "partition", "p",
            "transactionId", "m" + n, "payload", n, "headers", Map.of("region", n % 2 == 0 ? "north" : "south"))).toList());
        List<JsonNode> leased = pop(queue, NORTH, 3);
        Broker.ofTestServer().ack(leased.get(0), "completed");
        fail(pop(queue, "all", 1).get(0), "failed", "no such customer");
        String partition = leased.get(0).get("partitionId").asText();
        browser().wide("light");
        for (String message : List.of("m1", "m3", "m7")) {
            browser().open("#/messages/" + partition + "/" + message);
            browser().awaitText(".events", "north does not receive it: the filter does not match");
            browser().awaitText(".events", "all gets it after m0");
        }
        browser().look("excluded-message");
        browser().open("#/partitions/" + partition);
        assertEquals("8 waiting · 1 retrying 2 waiting · 2 running", texts(".positions .bar > .soft"));
        assertEquals(List.of(4, 2), Stream.of("excluded", "leased").map(kind -> browser().all(".lane ." + kind).size()).toList());
        browser().look("filtered-partition");
        browser().open("#/queues/" + queue + "?group=north");
        assertEquals("0 2 2 0 0", texts(".states b"));
        choose("running", "m2 m4");
        browser().fill("group", "all");
        awaitTexts(".states b", "0 8 0 1 0");
        choose("retrying", "m0");
    }

    @Test
    @Tag("release")
    default void pushesADelayedJobFindsItAndWarnsOfItsLoss() {
        String queue = Broker.unique("pushed");
        Http.ofTestServer().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("ordered", false)));
        browser().wide("light");
        browser().open("#/queues/" + queue);
        browser().press("Push a message…");
        browser().fill("field-headers", "{region}");
        browser().press("Push");
        browser().awaitText(".field:has(#field-headers) + .remark", "are not JSON");
        Map.of("headers", "{\"region\": \"north\"}", "priority", "8", "delayMs", "90")
            .forEach((field, value) -> browser().fill("field-" + field, value));
        browser().look("push");
        browser().press("Push");
        awaitTexts(".states b", "1 0 0 0 0");
        JsonNode message = Http.ofTestServer().get("/api/v1/resources/queues/" + queue + "/delayed").json().at("/messages/0");
        assertEquals("8 {\"region\":\"north\"}", message.get("priority") + " " + message.get("headers"));
        browser().open("#/");
        browser().search(message.get("id").asText(), "delayed message in " + queue);
        Awaitility.await().until(() -> texts(".jobs [data-label=Due]"), due -> due.matches("in (89|90) min"));
        for (String button : List.of("Purge…", "Delete…")) {
            browser().press(button);
            browser().awaitText("dialog .counted", "1 delayed, 0 waiting");
            browser().press("Cancel");
            Awaitility.await().until(() -> browser().all("dialog form").isEmpty());
        }
    }

    @Test
    default void showsATopicAndWhoWaitsForIt() {
        Broker broker = Broker.ofTestServer();
        String queue = Broker.unique("topic.news");
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("ordered", false, "keepWithoutReaders", false)));
        CompletableFuture<Http.Response> waiting = broker.popAsync(queue, "wait=true&timeout=60000&consumerGroup=" + NORTH);
        browser().wide("light");
        browser().open("#/queues/" + queue);
        browser().awaitText(".consumers", "1 is waiting");
        assertEquals(broker.http().get("/api/v1/workers?queue=" + queue).json().at("/waitingPops/0/node").asText(),
            texts(".consumers [data-label=Node]"));
        assertEquals("topic", texts(".heading > .soft"));
        awaitTexts(".groups small", "where headers.region = 'north'");
        browser().open("#/workers");
        browser().awaitText(".consumers", queue + " → north");
        broker.push(List.of(Map.of("queue", queue, "payload", 1, "headers", Map.of("region", "north"))));
        assertEquals(200, waiting.join().status());
    }

    /** The test writes what another node would report. */
    @Test
    default void showsTheHandlersOfOtherNodes() {
        String queue = Broker.unique("handled");
        Broker.ofTestServer().push(queue, "p", "m", 1);
        List<Map<String, Object>> handlers = Stream.of(queue, queue + "-other").map(name -> Map.<String, Object>of("queue", name,
            "consumerGroup", "billing", "handler", "shop.BillingBean", "mode", "transactional", "concurrency", 4, "started", true,
            "running", 1, "messages", List.of())).toList();
        pop(queue, "billing&where=data%3D2", 1);
        TestDatabase.ofTestServer().execute("insert into lockstep.worker_node (node, handlers, reported_at) values (?, ?, now())", queue,
            Json.write(handlers));
        try {
            browser().wide("light");
            browser().open("#/queues/" + queue + "?state=running");
            assertEquals("BillingBean billing " + queue + " 1 of 4 running", texts(".consumers tbody :is(th > span, td)"));
            browser().awaitText(".of-state", "in their transactions");
            browser().picture("consumers");
        } finally {
            TestDatabase.ofTestServer().execute("delete from lockstep.worker_node where node = ?", queue);
        }
    }

    @Test
    default void callsConsumersWithoutAGroupByThatName() {
        String queue = Broker.unique("groupless");
        Broker.ofTestServer().push(queue, "p", "m", 1);
        IntStream.range(0, 2).forEach(n -> fail(Broker.messages(Broker.ofTestServer().pop(queue, "")).get(0), "failed", "broken"));
        browser().wide("light");
        browser().open("#/queues/" + queue);
        browser().awaitText(".attention h2", "default group");
        assertFalse(texts("main").contains("__QUEUE_MODE__"));
    }
}
