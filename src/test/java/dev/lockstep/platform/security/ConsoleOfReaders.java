package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.console.Browser;
import dev.lockstep.testing.ServerProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.openqa.selenium.Keys;

/** The console asks for a token, and has no button that the server would refuse to its user. */
interface ConsoleOfReaders {
    List<String> PAGES = List.of("#/", "#/queues", "#/queues/seen", "#/queues/seen?tab=messages&all=1", "#/queues/seen?tab=options", "#/queues/seen?state=retrying",
        "#/queues/seen?state=dead", "#/partitions/P", "#/messages/P/first",
        "#/messages/P/dead", "#/dead-letters", "#/timers", "#/steps", "#/keys/seen?key=k", "#/traces", "#/workers", "#/system", "#/audit", "#/storage");

    ServerProcess server();

    @Test
    @EnabledIf(value = "dev.lockstep.console.Browser#isWanted", disabledReason = "there is no chromium or no chromedriver on the PATH")
    @Tag("release")
    default void showsReadersNoButtonThatChangesAnything() {
        TestCaller admin = TestCaller.with(server().http(), Map.of("role", "admin"));
        String partition = fill(admin);
        try (Browser browser = Browser.start(server().httpPort())) {
            assertTrue(buttons(browser, "admin", partition).containsAll(List.of("Pause the queue…", "Skip the message…", "Replay…", "Fire now…", "Record steps…", "Cancel jobs…", "Delete…")));
            assertTrue(commands(browser).contains("Pause a queue"));
        }
        try (Browser browser = Browser.start(server().httpPort())) {
            assertEquals(List.of(), buttons(browser, "read-only", partition));
            browser.awaitText(".foot", "read-only");
            assertFalse(commands(browser).contains("Pause a queue"));
        }
    }

    private static String commands(Browser browser) {
        browser.open("#/");
        browser.run("document.querySelector('.find').click()");
        browser.awaitText("#found", "Keyboard shortcuts");
        return browser.await("#found").getText();
    }

    /** Makes something to act on for each page, and returns the id of a partition with a message that fails. */
    private static String fill(TestCaller admin) {
        admin.post("/api/v1/push", Map.of("items", List.of(item("dead"), item("first"), item("second"))));
        for (String status : List.of("dlq", "failed")) {
            JsonNode message = admin.get("/api/v1/pop/queue/seen?consumerGroup=g&subscriptionMode=all&batch=1").json().at("/messages/0");
            admin.post("/api/v1/ack", Map.of("transactionId", message.get("transactionId"), "partitionId", message.get("partitionId"), "leaseId",
                message.get("leaseId"), "consumerGroup", "g", "status", status));
        }
        admin.post("/api/v1/kv", List.of(Map.of("op", "put", "ns", "seen", "key", "k", "value", 1, "forever", true)));
        admin.post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", "seen", "timerKey", "k", "txn", "t", "delayMs", 3_600_000, "payload", "MQ==")));
        return admin.get("/api/v1/resources/partitions?queue=seen").json().at("/partitions/0/partitionId").asText();
    }

    private static Map<String, Object> item(String transactionId) {
        return Map.of("queue", "seen", "transactionId", transactionId, "payload", 1);
    }

    /** The buttons that open a question, on all pages. */
    private static List<String> buttons(Browser browser, String role, String partition) {
        browser.wide("light");
        browser.open("#/");
        browser.await("#token").sendKeys(TestCaller.token(Map.of("sub", "eve", "role", role)), Keys.ENTER);
        browser.awaitText(".foot", role);
        // the browser reports the response that asked for the token
        browser.complaints();
        List<String> found = new ArrayList<>();
        for (String page : PAGES) {
            browser.open(page.replace("P", partition));
            ((List<?>) browser.run("return [...document.querySelectorAll('main button')].map(button => button.textContent.trim())")).stream()
                .map(Object::toString).filter(text -> text.endsWith("…") || text.equals("Resume")).forEach(found::add);
            assertEquals(List.of(), browser.complaints(), page);
        }
        return found;
    }
}
