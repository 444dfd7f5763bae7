package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.DeadLetterPile;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestQueue;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The pages of keys and timers, and the search that leads to them. */
interface KeysAndTimers {
    Browser browser();

    private static String putKey(String namespace, String key, Object value) {
        String path = "/api/v1/kv/" + namespace + "/" + key;
        assertEquals(200, Http.ofTestServer().put(path, Map.of("value", value, "ttlSeconds", 3600)).status());
        return path;
    }

    private static JsonNode read(String path) {
        return Http.ofTestServer().get(path).json();
    }

    /** The calls that the audit log has about a name, the newest first, each with its count. */
    private static List<String> audited(String name) {
        return read("/api/v1/audit").findParents("action").stream().filter(entry -> entry.get("action").asText().contains(name))
            .map(entry -> entry.get("action").asText().split(" ")[0] + " " + entry.path("count")).toList();
    }

    private static void schedule(String queue, List<String> keys) {
        List<?> timers = IntStream.range(0, keys.size()).mapToObj(i -> Map.of("op", "schedule", "queue", queue, "timerKey", keys.get(i),
            "delayMs", 86_400_000 + i * 1000, "txn", "t" + i, "payload", "e30=")).toList();
        assertEquals(200, Http.ofTestServer().post("/api/v1/timers", timers).status());
    }

    @Test
    default void offersTheFirstKeyOfAnEmptyInstallation() {
        browser().open("#/keys");
        assertEquals("Create a key…", browser().run("""
            const [{ view }, { render }] = await Promise.all([import('/ui/keys.js'), import('/ui/lib/lit-html.js')])
            const page = document.createElement('div')
            render(view({ namespaces: [] }, { path: ['keys'], query: {}, me: { mayOperate: true } }), page)
            return page.querySelector('.heading button').textContent"""));
    }

    @Test
    default void createsAKeyInANewNamespaceAndKeepsARefusedOneInTheDialog() {
        Browser browser = browser();
        String namespace = Broker.unique("space");
        String taken = putKey(namespace + "-old", "a/b", 1);
        browser.wide("light");
        browser.open("#/keys");
        browser.press("Create a key…");
        browser.fill("field-namespace", "No Namespace!");
        browser.fill("field-key", "a/b");
        browser.fill("field-value", "\"mine\"");
        browser.press("Save");
        browser.awaitText("dialog[open] .remark", "amespace");
        assertFalse(browser.await(".remark").getText().contains("kv_bad"));
        assertTrue(browser.complaints().stream().allMatch(complaint -> complaint.contains("400")));
        browser.fill("field-namespace", namespace + "-old");
        browser.press("Save");
        browser.awaitText("dialog[open] .remark", "Not saved: this key exists already");
        browser.look("key-refused");
        assertEquals(1, read(taken).get("value").asInt());

        browser.fill("field-namespace", namespace);
        browser.press("Save");
        browser.awaitText("h1", namespace);
        browser.awaitText("aside", "mine");
        assertEquals("mine", read("/api/v1/kv/" + namespace + "/a/b").get("value").asText());
    }

    @Test
    default void changesAndDeletesAKeyWithItsExpiryAndAuditsBoth() {
        Browser browser = browser();
        String namespace = Broker.unique("space");
        String path = putKey(namespace, "k", 1);
        browser.wide("light");
        browser.open("#/keys/" + namespace + "?key=k");
        browser.press("Change…");
        putKey(namespace, "k", 2);
        JsonNode expiry = read(path).get("expiresAt");
        browser.fill("field-value", "\"secret\"");
        browser.press("Save");
        browser.awaitText("dialog[open] .remark", "somebody changed it meanwhile to 2");
        browser.awaitText("#field-expires", "as it is stored now");
        browser.look("key-changed-meanwhile");
        browser.press("Save");
        browser.awaitText("aside", "secret");
        assertEquals(expiry, read(path).get("expiresAt"));

        browser.press("Change…");
        browser.fill("field-expires", "never");
        browser.press("Save");
        browser.awaitText("aside", "never expires");
        browser.press("Change…");
        browser.fill("field-expires", "ttl");
        browser.fill("field-ttl", "600");
        browser.press("Save");
        browser.awaitText("aside", "expires in 10 min");
        browser.press("Delete…");
        browser.press("Delete the key");
        browser.awaitText("aside", "Key not found");

        assertEquals(List.of("DELETE 1", "PUT 1", "PUT 1", "PUT 1", "PUT 0"), audited(namespace));
        assertFalse(read("/api/v1/audit?limit=5").toString().contains("secret"));
        browser.open("#/audit");
        browser.awaitText("tbody tr:first-child", "Deleted the key " + namespace + " / k");
        browser.awaitText("tbody tr:nth-child(5) .state", "no change");
        browser.look("audit-keys");
    }

    @Test
    default void keepsTheDialogOfARefusedDeletionOpen() {
        String namespace = Broker.unique("space");
        String path = putKey(namespace, "k", 1);
        browser().open("#/keys/" + namespace + "?key=k");
        browser().press("Delete…");
        putKey(namespace, "k", 2);
        browser().press("Delete the key");
        browser().awaitText("dialog[open] .remark", "Not deleted: somebody changed it meanwhile");
        assertEquals(2, read(path).get("value").asInt());
    }

    @Test
    default void saysHowFarATimerCanBeMoved() {
        String queue = Broker.unique("far");
        schedule(queue, List.of("k".repeat(92)));
        browser().wide("light");
        browser().open("#/timers?queue=" + queue);
        browser().press("Move…");
        browser().fill("field-at", "2999-01-01T00:00");
        browser().press("Move");
        browser().awaitText("dialog[open] .remark", "A timer can be set at most 90 days ahead.");
        browser().picture("timer-too-far");
        List<String> complaints = browser().complaints();
        assertTrue(complaints.size() == 1 && complaints.getFirst().contains("403"), complaints::toString);
    }

    @Test
    default void showsATappedKeyAndLongNamesOnAPhone() {
        Browser browser = browser();
        String namespace = Broker.unique("n".repeat(30));
        String tail = "k".repeat(200);
        IntStream.range(10, 50).forEach(i -> putKey(namespace, i + tail, i));
        browser.phone("light");
        browser.open("#/keys/" + namespace);
        browser.all("tbody a").get(20).click();
        browser.awaitText("aside h2", "30" + tail);
        Awaitility.await().until(() -> (Boolean) browser.run("""
            const { top } = document.querySelector('aside').getBoundingClientRect()
            return top >= document.querySelector('.side').getBoundingClientRect().bottom && top < innerHeight / 2"""));
        browser.picture("key-tapped-phone-light");
        assertEquals(0, browser.overflow());
        browser.wide("light");
        browser.look("key-long");

        browser.phone("light");
        for (String page : List.of("#/keys", "#/keys/" + namespace + "?prefix=" + tail, "#/timers?queue=" + tail + "&prefix=" + tail)) {
            browser.open(page);
            assertEquals(0, browser.overflow(), page);
        }
    }

    @Test
    @Tag("release")
    default void opensFiltersAndCancelsTheTimerThatTheSearchHasFound() {
        Browser browser = browser();
        String queue = Broker.unique("timed");
        String sought = Broker.unique("k".repeat(80));
        schedule(queue, Stream.concat(IntStream.range(0, 55).mapToObj(i -> sought + "-" + i), Stream.of(sought)).toList());
        browser.wide("light");
        browser.open("#/traces");
        browser.search(sought, "timer for " + queue);
        browser.await("input[aria-label='Key prefix']");
        assertEquals(List.of(sought), browser.all("tbody th").stream().map(row -> row.getText()).toList());
        browser.look("timer-found");
        browser.press("Cancel…");
        browser.awaitText("dialog h2", "Cancel the timer " + sought + "?");
        browser.awaitText("dialog .text", "set again before you confirm");
        browser.look("timer-cancel");
        browser.press("Cancel the timer");
        browser.awaitText(".empty", "No timers here");

        browser.open("#/timers");
        browser.await("input[aria-label='Key prefix']").sendKeys(sought + "-5", Keys.ENTER);
        Awaitility.await().until(() -> browser.all("tbody th").size() == 6);
        IntStream.range(0, 55).forEach(i -> Http.ofTestServer().delete("/api/v1/timers/" + queue + "/" + sought + "-" + i));
        assertEquals(List.of("DELETE 1"), audited(queue));
        browser.open("#/audit");
        browser.awaitText("tbody tr:first-child", "Cancelled the timer " + queue + " / " + sought);
    }

    @Test
    default void theSearchTakesTheFirstKeysAndAnEarlyEnter() {
        Browser browser = browser();
        TestQueue queue = new TestQueue();
        browser.wide("light");
        browser.open("#/traces");
        assertEquals("combobox", browser.run("""
            document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '/', bubbles: true }))
            const field = document.activeElement
            field.value = arguments[0]
            field.dispatchEvent(new Event('input'))
            field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }))
            return field.role""", queue.name()));
        browser.awaitText("h1", queue.name());
    }

    @Test
    @Tag("release")
    default void theSearchRunsAgainForTheSameTextAndFindsADeadLetterByItsId() {
        Browser browser = browser();
        TestQueue queue = new TestQueue();
        String address = Broker.unique("ada") + "@example.com";
        browser.wide("light");
        browser.open("#/traces");
        for (String id : List.of(Broker.unique("first"), Broker.unique("second"))) {
            DeadLetterPile.fail(queue, address, "transactionId", id);
            browser.search(address, "Search the dead letters");
            browser.awaitText(".letters", id);
        }

        String id = Broker.unique("third");
        DeadLetterPile.fail(queue, 3, "transactionId", id);
        browser.fill("letter-text", id);
        browser.awaitText(".letters", id);
        browser.awaitText(".bar h2", "1 dead letter found");
        browser.look("dead-letter-by-id");
        browser.leave();
        DeadLetterPile.remove(queue);
    }
}
