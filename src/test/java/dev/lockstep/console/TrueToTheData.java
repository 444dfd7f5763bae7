package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console shows what is stored, and changes only what it shows. */
interface TrueToTheData {
    /** JavaScript would change each of these members, by parsing and writing it. */
    String PAYLOAD = "{\"total\":12.50,\"2\":1E3,\"1\":-0,\"id\":12345678901234567890,\"s\":\"\\u00e9\\/ \\\"data\\\": [\",\"s\":[{},[]]}";
    String SPACED = "{ \"total\": 12.50,\n\t\"data\": 1.0 }";

    Browser browser();

    private void look(String name) {
        Browser browser = browser();
        browser.picture(name + "-light");
        browser.wide("dark");
        browser.picture(name + "-dark");
        browser.phone("dark");
        browser.picture(name + "-phone");
        assertEquals(0, browser.overflow(), name);
        browser.wide("light");
    }

    private List<?> texts(String selector) {
        return (List<?>) browser().run("return [...document.querySelectorAll(arguments[0])].map(one => one.textContent.trim())", selector);
    }

    private void pressAtSchedule(String schedule, String button) {
        browser().awaitText("tr", schedule);
        browser().run("[...[...document.querySelectorAll('tr')].find(row => row.textContent.includes(arguments[0]))"
            + ".querySelectorAll('button')].find(one => one.textContent === arguments[1]).click()", schedule, button);
        browser().await("dialog[open]");
    }

    private static void pushText(TestQueue queue, String payload) {
        String body = "{\"items\":[{\"queue\":\"" + queue.name() + "\",\"transactionId\":\"m\",\"payload\":" + payload + "}]}";
        assertEquals(201, Http.ofTestServer().post("/api/v1/push", body).status());
    }

    private static List<String> stored(TestQueue queue) {
        return TestDatabase.ofTestServer().texts("""
            select m.payload from lockstep.message m join lockstep.partition p on p.id = m.partition_id
            join lockstep.queue q on q.id = p.queue_id where q.name = ? order by m.message_offset""", queue.name());
    }

    private static TestQueue withDeadLetters(String... names) {
        TestQueue queue = new TestQueue();
        for (String name : names) {
            queue.push(name, "transactionId", name);
            queue.ack(queue.one(), "dlq");
        }
        return queue;
    }

    @Test
    default void showsAFailedJobAsDeadWithoutItsDeadLetter() {
        TestQueue queue = withDeadLetters("job-failed");
        queue.push("job-done", "transactionId", "job-done");
        JsonNode done = queue.one();
        queue.ack(done, "completed");
        Http.ofTestServer().delete("/api/v1/dlq?queue=" + queue.name());
        String partition = done.get("partitionId").asText();
        Browser browser = browser();
        browser.wide("light");
        assertAll(() -> {
            browser.open("#/queues/" + queue.name() + "?tab=messages");
            browser.awaitText("tbody a.code", "job-failed");
            assertEquals(List.of("settled", "dead"), texts("tr[data-row] .state"));
            browser.run("document.querySelector('.tabs').scrollIntoView()");
            look("dead-in-list");
        }, () -> {
            browser.open("#/queues/" + queue.name() + "?tab=messages&text=job-");
            browser.awaitText("tbody a.code", "job-failed");
            assertEquals(List.of("settled", "dead"), texts("tr[data-row] .state"));
        }, () -> {
            browser.open("#/partitions/" + partition);
            assertEquals(List.of("0: dead, job-failed"), texts(".lane .dead"));
            assertEquals(List.of("g has settled everything that it has not given up."), texts(".story"));
            look("dead-in-lane");
        }, () -> {
            browser.open("#/messages/" + partition + "/job-failed");
            assertEquals(List.of("dead"), texts(".heading .state"));
            browser.awaitText(".events", "g gave up on it, and has no dead letter of it");
            assertEquals(List.of("Push again…"), texts(".heading button"));
            look("dead-message");
        });
    }

    @Test
    default void deletesOnlyTheDeadLettersThatItShows() {
        TestQueue first = withDeadLetters("of-first");
        TestQueue second = withDeadLetters("of-second", "of-second-too");
        Browser browser = browser();
        browser.wide("light");
        browser.open("#/dead-letters?queue=" + first.name());
        browser.await(".letters input").click();
        browser.awaitText(".choice", "1 dead letter chosen");
        browser.run("location.hash = arguments[0]", "#/dead-letters?queue=" + second.name());
        browser.awaitText(".letters", "of-second-too");
        browser.await(".letters input").click();
        look("ticked");
        browser.press("Delete…");
        browser.awaitText("dialog", "now.");
        browser.press("Delete");
        browser.awaitText(".job", "Deleted");
        assertEquals(List.of(1, 1), List.of(first.deadLetters().size(), second.deadLetters().size()));

        browser.awaitText(".bar h2", "1 dead letter");
        browser.await(".letters input").click();
        browser.await(".choice");
        browser.run("location.hash = '#/traces'");
        browser.awaitText("h1", "Traces");
        browser.run("history.back()");
        browser.awaitText(".letters", "of-second");
        assertEquals(List.of(), texts(".choice"));
    }

    @Test
    default void pushesAPayloadAgainAsItsText() {
        Browser browser = browser();
        browser.wide("light");
        for (String payload : List.of(PAYLOAD, SPACED, "1.10")) {
            TestQueue queue = new TestQueue();
            pushText(queue, payload);
            browser.open("#/messages/" + queue.one().get("partitionId").asText() + "/m");
            String shown = texts(".payload").get(0).toString();
            browser.press("Push again…");
            if (payload.equals(PAYLOAD)) {
                look("push-again");
            }
            browser.press("Push");
            browser.awaitText("#results", "Pushed");
            assertEquals(List.of(payload, payload), stored(queue));
            assertEquals(payload.replaceAll("\\s", ""), shown.replaceAll("\\s", ""));
        }
    }

    @Test
    default void changesOnlyWhatWasCorrectedInAReplay() {
        TestQueue queue = new TestQueue();
        pushText(queue, PAYLOAD);
        queue.ack(queue.one(), "dlq");
        Browser browser = browser();
        browser.wide("light");
        browser.open("#/dead-letters?queue=" + queue.name());
        browser.press("Replay…");
        browser.await("#field-corrects").click();
        String offered = browser.await("#field-payload").getDomProperty("value");
        browser.fill("field-payload", offered + ",\"queue\":\"another\"");
        browser.press("Replay");
        browser.awaitText(".remark", "not JSON");
        browser.fill("field-payload", "null");
        browser.press("Replay");
        browser.awaitText(".remark", "cannot be null");
        browser.fill("field-payload", offered.replace("total", "sum"));
        browser.press("Replay");
        browser.awaitText("#results", "Replayed");

        assertEquals(List.of(PAYLOAD, PAYLOAD.replace("total", "sum")), stored(queue));
    }

    @Test
    default void savesAScheduleAndAKeyWithTheirText() {
        Http http = Http.ofTestServer();
        String name = Broker.unique("0");
        http.put("/api/v1/schedules/" + name, "{\"cron\":\"@yearly\",\"queue\":\"" + name + "\",\"payload\":" + PAYLOAD + "}");
        http.put("/api/v1/kv/console/" + name, "{\"forever\":true,\"value\":" + PAYLOAD + "}");
        Browser browser = browser();
        browser.wide("light");
        browser.open("#/schedules");
        pressAtSchedule(name, "Change…");
        browser.press("Change");
        browser.awaitText("#results", "Saved");
        browser.open("#/keys/console?prefix=" + name + "&key=" + name);
        look("key-text");
        browser.press("Change…");
        browser.press("Save");
        browser.awaitText("#results", "Saved");

        String schedule = http.get("/api/v1/schedules/" + name).text();
        String key = http.get("/api/v1/kv/console/" + name).text();
        http.delete("/api/v1/schedules/" + name);
        assertAll(() -> assertTrue(schedule.contains(PAYLOAD), schedule), () -> assertTrue(key.contains(PAYLOAD), key),
            () -> assertEquals(List.of(PAYLOAD), texts("tr[data-row] small.code")));
    }

    @Test
    @Tag("release")
    default void warnsThatAnApplicationUndoesAChangeOfItsSchedule() {
        Http http = Http.ofTestServer();
        String name = Broker.unique("0");
        String path = "/api/v1/schedules/" + name;
        http.put(path, Map.of("cron", "@yearly", "queue", name, "payload", 1));
        Browser browser = browser();
        browser.wide("light");
        browser.open("#/schedules");
        pressAtSchedule(name, "Change…");
        assertFalse(texts("dialog").toString().contains("undoes"));

        // the application has run, and is being restarted
        UUID instance = UUID.randomUUID();
        List.of(60, 0).forEach(seconds -> http.post(path + "/lease", Map.of("instance", instance, "seconds", seconds)));
        browser.open("#/schedules");
        look("leased-schedule");
        pressAtSchedule(name, "Change…");
        assertTrue(texts("dialog").toString().contains("The next deployment undoes your change"));
        look("leased-schedule-change");
        browser.open("#/schedules");
        pressAtSchedule(name, "Delete…");
        assertTrue(texts("dialog").toString().contains("recreates the schedule"));
        http.delete(path);
    }

    @Test
    @Tag("release")
    default void namesTheWholeOwnerAndWarnsOfAnAbandonedScheduleThatIsRead() {
        Broker broker = Broker.ofTestServer();
        String name = Broker.unique("0");
        broker.http().put("/api/v1/schedules/" + name, Map.of("cron", "@yearly", "queue", name, "payload", 1));
        TestDatabase.ofTestServer().execute("update lockstep.schedule set declared_by = 'shop-1.0/shop-1.0' where name = ?", name);
        Browser browser = browser();
        browser.wide("light");
        try {
            browser.open("#/schedules");
            browser.awaitText("tr", "declared by shop-1.0/shop-1.0");
            assertFalse(texts(".attention li").toString().contains(name));

            CompletableFuture<Http.Response> pop = broker.popAsync(name, "wait=true&timeout=60000");
            Awaitility.await().until(() -> broker.waitingPops(name) == 1);
            browser.open("#/schedules");
            browser.awaitText(".attention li", "DELETE /api/v1/schedules/" + name);
            browser.awaitText(".attention li", "<module-name>");
            look("abandoned-schedule");
            broker.push(name, "p", null, 1);
            pop.join();
        } finally {
            broker.http().delete("/api/v1/schedules/" + name);
        }
    }

    @Test
    default void namesTheGroupThatRetentionWaitsFor() {
        Broker broker = Broker.ofTestServer();
        TestQueue queue = new TestQueue("retentionEnabled", true, "completedRetentionSeconds", 600);
        broker.pop(queue.name(), "batch=1");
        queue.push(1);
        queue.age(Duration.ofHours(1));
        queue.drain("g");
        Awaitility.await().until(() -> broker.http().get("/api/v1/attention?queue=" + queue.name()).json().get("total").asInt() > 0);
        browser().wide("light");
        browser().open("#/queues/" + queue.name());
        browser().awaitText(".attention h2", "Blocks retention");
        browser().awaitText(".attention p", "DELETE /api/v1/consumer-groups/__QUEUE_MODE__/queues/" + queue.name());
        look("blocks-retention");
        browser().leave();
        broker.http().delete("/api/v1/resources/queues/" + queue.name());
    }

    /** The server divides by five full minutes and the one that has begun. */
    @Test
    default void theOverviewCountsTheCurrentMinuteAsItsTableDoes() {
        browser().open("#/");
        assertEquals("20", browser().run("""
            return (async () => {
              const [{ view }, { render }] = await Promise.all([import('/ui/overview.js'), import('/ui/lib/lit-html.js')])
              const capturedAt = '2027-01-01T10:59:30.000Z', minutes = [...Array(59).fill(0), 110], page = document.createElement('div')
              render(view({ attention: { items: [], capturedAt, total: 0, urgent: 0 }, backlogs: { total: 1, queues: [], capturedAt },
                activity: { capturedAt, from: '2027-01-01T10:00:00.000Z', pushed: minutes, settled: minutes, waiting: 0, deadLetters: 0 }
              }, { me: {} }), page)
              return page.querySelectorAll('.tile b')[1].textContent
            })()"""));
    }
}
