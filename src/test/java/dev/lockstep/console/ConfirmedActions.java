package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.DeadLetterPile;
import dev.lockstep.testing.TestQueue;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No action takes more than its dialog has shown, and none happens twice. */
interface ConfirmedActions {
    Browser browser();

    private TestQueue openQueueOfGroup(Object... waiting) {
        TestQueue queue = new TestQueue();
        queue.push("settled");
        queue.drain("g");
        queue.pushAll(List.of(waiting));
        browser().wide("light");
        browser().open("#/queues/" + queue.name());
        return queue;
    }

    @ParameterizedTest
    @ValueSource(strings = {"end", "time"})
    default void skipsOnlyTheMessagesThatItHasCounted(String where) {
        Browser browser = browser();
        TestQueue queue = openQueueOfGroup("counted");
        browser.press("Change position…");
        browser.fill("field-where", where);
        if (where.equals("time")) {
            browser.fill("field-time", "2999-01-01T00:00");
        }
        browser.awaitText("dialog button.danger:enabled", "Skip 1 message");
        browser.look("position-" + where);
        queue.pushAll(IntStream.range(0, 50).boxed().toList());
        browser.press("Skip 1 message");
        browser.awaitText("#results", "Skipped 1 message.");
        assertEquals(50, queue.drain("g").size());

        browser.open("#/audit");
        browser.awaitText("tbody tr:first-child", queue.name() + "/seek");
        browser.awaitText("tbody tr:first-child .amount", "1 skipped message");
    }

    @Test
    default void countsAgainIfMoreWouldBeSkippedAndGoesBackToTheStart() {
        Browser browser = browser();
        TestQueue queue = openQueueOfGroup("waiting");
        browser.press("Change position…");
        browser.fill("field-where", "end");
        browser.awaitText("dialog button.danger:enabled", "Skip 1 message");
        queue.seekToStart("g");
        browser.press("Skip 1 message");
        browser.awaitText(".remark", "nothing has changed");
        browser.press("Skip 2 messages");
        browser.awaitText("#results", "Skipped 2 messages.");
        assertTrue(browser.complaints().stream().allMatch(complaint -> complaint.contains("409")));

        browser.press("Change position…");
        browser.fill("field-where", "start");
        browser.awaitText("dialog button.primary:enabled", "Change position");
        browser.press("Change position");
        browser.awaitText("#results", "Skipped 0 messages.");
        assertEquals(List.of("settled", "waiting"), queue.drain("g"));
    }

    @Test
    default void skipsNothingWithoutACount() {
        Browser browser = browser();
        openQueueOfGroup("waiting");
        browser.press("Change position…");
        browser.block("*/seek");
        try {
            browser.fill("field-where", "end");
            browser.awaitText(".counted", "Counting failed");
            assertFalse(browser.await("dialog footer button:last-child").isEnabled());
        } finally {
            browser.block();
        }
        browser.press("Count again");
        browser.awaitText("dialog button.danger:enabled", "Skip 1 message");
        assertTrue(browser.complaints().stream().allMatch(complaint -> complaint.contains("/seek")));
    }

    @ParameterizedTest
    @CsvSource({"Pause the queue…, pause, Pushes and acks", "Purge…, purge, before you confirm are deleted too",
        "Delete…, delete, before you confirm are deleted too"})
    @Tag("release")
    default void countsTheMessagesOfEachGroup(String button, String picture, String later) {
        Browser browser = browser();
        TestQueue queue = openQueueOfGroup(1, 2);
        queue.one("consumerGroup", "<b>audit");
        browser.press(button);
        browser.awaitText(".group-counts", "<b>audit: 2 waiting, 1 running, 0 retrying");
        browser.awaitText(".group-counts", "g: 2 waiting, 0 running, 0 retrying");
        browser.awaitText("dialog .text", later);
        browser.look("groups-" + picture);
    }

    @ParameterizedTest
    @CsvSource({"true, Release the lease…", "false, Release all leases…", "false, Retry all now…"})
    @Tag("release")
    default void saysThatAnActionOnLeasesAlsoTakesLaterOnes(boolean isOrdered, String button) {
        TestQueue queue = new TestQueue("ordered", isOrdered);
        queue.pushAll(List.of(1, 2));
        JsonNode running = queue.one();
        queue.pop().forEach(next -> queue.ack(next, "failed", "delayMs", 600_000));
        browser().open("#/partitions/" + running.get("partitionId").asText());
        browser().press(button);
        browser().awaitText("dialog .text", "you confirm");
    }

    /** The page takes the server's clock from a header with whole seconds, so its own idea of now may be ahead. */
    @Test
    default void deletesNoDeadLetterThatCameAfterTheCount() {
        Browser browser = browser();
        TestQueue queue = new TestQueue();
        List.of("first", "second").forEach(payload -> DeadLetterPile.fail(queue, payload));
        browser.open("#/dead-letters?queue=" + queue.name());
        browser.run("const real = Date.now; Date.now = () => real() + 60_000; document.querySelector('.actions .danger-text').click()");
        browser.awaitText(".counted", "2 dead letters match now");
        DeadLetterPile.fail(queue, "later");
        browser.press("Delete");
        browser.awaitText(".job", "Deleted 2 of 2");
        assertEquals(List.of("later"), TestQueue.payloads(queue.deadLetters()));
    }

    @Test
    default void storesAPushOnceIfItsAnswerWasLost() {
        Browser browser = browser();
        TestQueue queue = new TestQueue();
        browser.open("#/queues/" + queue.name());
        browser.run("""
            const real = fetch
            window.fetch = async (url, rest) => {
              const response = await real(url, rest)
              if (!String(url).endsWith('/push')) return response
              window.fetch = real
              throw new TypeError('lost')
            }""");
        browser.press("Push a message…");
        browser.press("Push");
        browser.awaitText(".remark", "the outcome is unknown");
        browser.press("Push");
        browser.awaitText("#results", "Pushed at offset 0");
        assertEquals(1, queue.total());

        browser.press("Push a message…");
        browser.press("Push");
        browser.awaitText("#results", "Pushed at offset 1");
    }

    @Test
    default void forgetsAnErrorOnceTheInputChanges() {
        Browser browser = browser();
        browser.open("#/queues/" + new TestQueue().name());
        browser.press("Push a message…");
        browser.fill("field-payload", "{");
        browser.press("Push");
        browser.awaitText(".remark", "not JSON");
        browser.fill("field-payload", "{}");
        assertEquals(List.of(), browser.all(".remark"));
    }
}
