package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.DeadLetterPile;
import dev.lockstep.testing.TestQueue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Somebody in support looks for a customer's job among the dead letters. */
interface FindingFailedJobs {
    String OF_OTHERS = "'{\"to\":\"customer-' || n || '@example.com\",\"subject\":\"' || repeat('Your invoice ', 20) || '\"}'";

    Browser browser();

    @Test
    @Tag("release")
    default void findsCorrectsAndReplaysOneJobAmongThoseOfSeveralQueues() {
        List<TestQueue> queues = List.of(new TestQueue(), new TestQueue(), new TestQueue());
        String address = Broker.unique("<b>ada") + "@exmaple.com";
        DeadLetterPile.fail(queues.get(1), Map.of("to", address));
        queues.forEach(queue -> DeadLetterPile.add(queue, Integer.getInteger("console.deadLetters", 21_000) / 3, OF_OTHERS));
        Browser browser = browser();
        try {
            browser.wide("light");
            browser.open("#/dead-letters");
            browser.awaitText(".letters summary", "{\"to\":\"customer-");
            browser.look("dead-letters-with-payloads");
            browser.search(address, "Search the dead letters");
            browser.awaitText(".searched", "Searched all");
            browser.awaitText(".letters summary", address);
            assertEquals(1, browser.all(".letters li").size());
            browser.look("found-dead-letter");
            browser.await(".letters summary").click();
            browser.awaitText(".letters pre", "connection refused");
            browser.look("found-dead-letter-open");

            browser.press("Replay…");
            browser.await("#field-corrects").click();
            browser.fill("field-payload", "{\"to\":\"ada@example.com\"}");
            browser.press("Replay");
            browser.awaitText(".empty", "None match");
            browser.look("no-dead-letter-found");
            assertEquals("ada@example.com", queues.get(1).one().at("/data/to").asText());
        } finally {
            browser.leave();
            queues.forEach(DeadLetterPile::remove);
        }
    }

    @Test
    default void deletesOnlyWhatASearchHasFound() {
        TestQueue queue = new TestQueue();
        List.of("ada 1", "bob", "ada 2").forEach(payload -> DeadLetterPile.fail(queue, payload));
        Browser browser = browser();
        browser.open("#/dead-letters?queue=" + queue.name());
        browser.await("#letter-text").sendKeys(" ada ");
        browser.press("Delete all…");
        browser.awaitText(".searched", "Searched all 3 dead letters");
        assertEquals(List.of(), browser.all("dialog[open]"));

        DeadLetterPile.fail(queue, "ada 3");
        browser.press("Delete the 2 found…");
        browser.awaitText("dialog", "2 dead letters match now");
        browser.press("Delete");
        browser.awaitText(".job", "Deleted 2 of 2");
        browser.awaitText(".letters", "ada 3");
        assertEquals(List.of("ada 3", "bob"), TestQueue.payloads(queue.deadLetters()));

        DeadLetterPile.fail(queue, "ada 4");
        browser.await("#letter-text").sendKeys(Keys.ENTER);
        browser.awaitText(".letters", "ada 4");
        browser.run("location.hash = '#/traces'");
        browser.awaitText("h1", "Traces");
        DeadLetterPile.fail(queue, "ada 5");
        browser.run("history.back()");
        browser.awaitText(".letters", "ada 5");
    }

    @Test
    default void saysThatASearchHasStoppedAtManyMatches() {
        TestQueue queue = new TestQueue();
        DeadLetterPile.add(queue, 1001, OF_OTHERS);
        Browser browser = browser();
        try {
            browser.open("#/dead-letters?payloadContains=customer&queue=" + queue.name());
            browser.awaitText(".searched", "Searched only the newest 1,000 dead letters");
            browser.look("many-dead-letters-found");
            browser.press("Replay the 1,000 found…");
            browser.press("Replay");
            browser.awaitText(".job", "Replayed 1,000 of 1,000");
            browser.awaitText(".bar h2", "1 dead letter found");
        } finally {
            browser.leave();
            DeadLetterPile.remove(queue);
        }
    }

    @Test
    default void rejectsAResponseThatHasIgnoredTheSearch() {
        TestQueue queue = new TestQueue();
        DeadLetterPile.fail(queue, "ada");
        Browser browser = browser();
        browser.open("#/dead-letters?payloadContains=ada&queue=" + queue.name());
        browser.await(".letters li");
        browser.run("const real = fetch; window.fetch = (url, rest) => real(String(url).replace('payloadContains=', 'unknown='), rest)");

        browser.press("Export");
        browser.awaitText("#results", "Nothing was saved: a node before 2.0.0");
        browser.press("Search again");
        browser.awaitText(".searched", "a node before 2.0.0");
        assertEquals(List.of(), browser.all(".letters li"));
    }

    @Test
    default void showsThePageBeforeOnceTheLastOneIsReplayed() {
        TestQueue queue = new TestQueue();
        DeadLetterPile.add(queue, 51, "n");
        Browser browser = browser();
        browser.open("#/dead-letters?offset=50&queue=" + queue.name());
        browser.awaitText(".pages", "51–51 of 51");
        browser.press("Replay…");
        browser.press("Replay");

        browser.awaitText(".pages", "26–50 of 50");
        assertTrue(browser.hash().contains("offset=25"), browser.hash());
    }
}
