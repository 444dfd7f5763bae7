package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator does with a queue in the console, from its creation to its purge. */
interface QueueJobs {
    Browser browser();

    @Test
    default void createsAQueueOnceAndTakesDurationsWithUnits() {
        Browser browser = browser();
        String queue = Broker.unique("new");
        browser.wide("light");
        create(queue, "work");
        browser.press("Configure…");
        assertEquals("minutes", browser.await("#field-leaseTimeUnit").getDomProperty("value"));
        browser.fill("field-maxBacklog", "7");
        browser.await("#field-keepWithoutReaders").sendKeys(" ");
        browser.fill("field-retentionSeconds", "2");
        browser.fill("field-leaseTime", "0.001");
        browser.press("Save");
        browser.awaitText(".remark", "“Lease” must be a whole number of seconds");
        browser.fill("field-leaseTime", "1.5");
        browser.fill("field-leaseTimeUnit", "hours");
        browser.press("Save");
        browser.press("Close");
        browser.awaitText(".options", "90 minutes");
        browser.press("Turn retention on…");
        browser.press("Turn retention on");
        browser.awaitText("#results", "after 7 days");

        create(queue, "ordered");
        browser.awaitText(".remark", "is taken");
        assertTrue(browser.complaints().stream().allMatch(complaint -> complaint.contains("409")));
        JsonNode options = Http.ofTestServer().get("/api/v1/resources/queues/" + queue).json().get("options");
        assertEquals("[false, 5400, 7, true, 604800, 0]", Stream.of("ordered", "leaseTime", "maxBacklog", "retentionEnabled",
            "completedRetentionSeconds", "retentionSeconds").map(options::get).toList().toString());
        assertEquals("false", options.get("keepWithoutReaders").asText());
    }

    @Test
    default void showsTheFilterOfAGroupAsText() {
        String queue = Broker.unique("filtered");
        Broker.ofTestServer().push(queue, "p", "m", 1);
        Broker.ofTestServer().pop(queue, "consumerGroup=north&where=headers.region%3D'%3Cb%3Enorth'");
        Http.ofTestServer().post("/api/v1/stats/refresh", null);
        browser().wide("light");
        browser().open("#/queues/" + queue);
        browser().awaitText("main", "where headers.region = '<b>north'");
        browser().picture("filtered-group");
    }

    private void create(String queue, String kind) {
        browser().open("#/queues");
        browser().press("New queue…");
        browser().fill("field-queue", queue);
        browser().fill("field-kind", kind);
        browser().press("Create");
    }

    @Test
    default void purgesAQueueAndExportsItsDeadLetters(@TempDir Path folder) {
        Browser browser = browser();
        Broker broker = Broker.ofTestServer();
        String queue = Broker.unique("purged");
        List.of("a", "b").forEach(name -> broker.push(queue, "p", name, name));
        broker.ack(Broker.messages(broker.pop(queue, "batch=1")).get(0), "dlq");
        browser.wide("light");
        browser.open("#/queues/" + queue);
        browser.press("Purge…");
        browser.fill("typed", queue);
        browser.press("Delete all messages");
        browser.awaitText("#results", "Deleted 2 messages");

        browser.open("#/dead-letters?queue=" + queue);
        browser.saveDownloadsIn(folder);
        browser.press("Export");
        Awaitility.await().ignoreExceptions().until(() -> Files.readString(folder.resolve("dead-letters.jsonl")),
            text -> text.lines().count() == 1 && text.contains("\"payload\":\"a\""));
    }

    @Test
    default void chartsAWeek() {
        String queue = Broker.unique("week");
        Broker.ofTestServer().push(queue, "p", "m", 1);
        TestDatabase.ofTestServer().execute("""
            insert into lockstep.queue_sample
            select id, now() - interval '3 days', 7000000, 0, 0 from lockstep.queue where name = ?""", queue);
        browser().wide("light");
        browser().open("#/");
        browser().await("a[href$='range=7d']").click();
        browser().await("figure svg[aria-label^='Pushed: at most 7,000,000']");
    }
}
