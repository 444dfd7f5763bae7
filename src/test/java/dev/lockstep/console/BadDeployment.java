package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WebElement;

/** An operator removes the wrong jobs that a release has pushed among the right ones. */
interface BadDeployment {
    String BROKEN = "data.template = '<b>broken'";

    Browser browser();

    /** Every hundredth job is right, and job-0 is wrong. */
    private static String queueWith(int jobs) {
        Broker broker = Broker.ofTestServer();
        String queue = Broker.unique("mails");
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("ordered", false)));
        broker.push(IntStream.range(0, jobs)
            .mapToObj(i -> Broker.item(queue, "Default", "job-" + i, Map.of("template", i % 100 == 99 ? "good" : "<b>broken"))).toList());
        return queue;
    }

    private static String stateOf(String queue, String job) {
        return Broker.ofTestServer().http().get("/api/v1/resources/queues/" + queue + "/jobs/" + job).json().get("state").asText();
    }

    private void count(String filter) {
        browser().fill("field-where", filter);
        browser().press("Count");
    }

    private void open(String queue) {
        browser().wide("light");
        browser().open("#/queues/" + queue);
        browser().press("Cancel jobs…");
    }

    /** Holds the page's requests with this text in their body back, until {@link #release()}. */
    private void hold(String text) {
        browser().run("""
            const send = fetch
            const released = new Promise(release => { window.release = release })
            window.fetch = async (address, request) => {
              if (request.body?.includes(arguments[0])) await released
              return send(address, request)
            }""", text);
    }

    private void release() {
        browser().run("release()");
    }

    @Test
    @Tag("release")
    default void countsAllPagesAndCancelsThemAfterAStopAndAFailure() {
        Browser browser = browser();
        Broker broker = Broker.ofTestServer();
        String queue = queueWith(2100);
        broker.pop(queue, "consumerGroup=mail&subscriptionMode=all&batch=1&leaseSeconds=3600");
        broker.http().post("/api/v1/pauses", Map.of("queue", queue));
        open(queue);
        count(BROKEN);
        browser.awaitText("dialog h2", "Cancel 2,078 jobs");
        browser.awaitText("dialog", BROKEN);
        browser.awaitText("dialog", "1 is running");
        assertFalse(browser.await("dialog").getText().contains("not paused"));
        assertFalse(browser.await("dialog .danger").isEnabled());
        assertEquals("waiting", stateOf(queue, "job-1"));
        assertEquals(IntStream.rangeClosed(1, 5).mapToObj(n -> "job-" + n + "\n{\"template\":\"<b>broken\"}").toList(),
            browser.all("dialog .matches li").stream().map(WebElement::getText).toList());
        browser.look("cancel-jobs-confirm");

        hold("after");
        browser.fill("typed", "2078");
        browser.press("Cancel 2,078 jobs");
        browser.awaitText(".job", "of 2,078");
        browser.picture("cancel-jobs-running");
        browser.press("Stop");
        release();
        browser.awaitText(".job .state", "stopped");
        assertEquals(List.of("absent", "waiting"), List.of(stateOf(queue, "job-1"), stateOf(queue, "job-2098")));

        try {
            browser.block("*/cancel-jobs");
            browser.press("Continue");
            browser.awaitText(".job", "the server is not responding");
            browser.look("cancel-jobs-failed");
        } finally {
            browser.block();
        }
        assertTrue(browser.complaints().stream().allMatch(complaint -> complaint.contains("cancel-jobs")));
        browser.press("Continue");
        browser.awaitText(".job .state", "done");
        browser.awaitText(".job", "Cancelled 2,078 of 2,078");
        browser.awaitText(".job", "1 is running");
        Awaitility.await().until(() -> browser.run("return document.querySelectorAll('.states b')[1].textContent"), "21"::equals);
        browser.picture("cancel-jobs-done");

        browser.press("Resume");
        browser.press("Resume");
        browser.awaitText("#results", "Resumed");
        List<String> delivered = new ArrayList<>();
        Awaitility.await().until(() -> {
            Broker.messages(broker.pop(queue, "consumerGroup=mail&batch=100"))
                .forEach(message -> delivered.add(message.get("transactionId").asText()));
            return delivered.contains("job-2099");
        });
        assertEquals(IntStream.range(0, 21).mapToObj(i -> "job-" + (100 * i + 99)).toList(), delivered);
    }

    @Test
    default void theAuditLogTellsCancellationsFromTheDeletionOfAQueue() {
        Http http = Broker.ofTestServer().http();
        String path = "/api/v1/resources/queues/" + queueWith(3);
        http.delete(path + "/jobs/job-0");
        http.delete(path + "/delayed/" + UUID.randomUUID());
        http.post(path + "/cancel-jobs", Map.of("where", BROKEN));
        http.delete(path + "/messages");
        http.delete(path);

        browser().wide("light");
        browser().open("#/audit");
        browser().awaitText("tbody tr", "Deleted the queue");
        assertEquals(
            List.of("Deleted the queue", "Purged the queue", "Cancelled jobs by a filter", "Cancelled a delayed job", "Cancelled a job"),
            browser().run("""
                return [...document.querySelectorAll('tbody summary')].slice(0, 5)
                  .map(row => row.textContent.replace(row.querySelector('b').textContent, '').trim())"""));
        browser().look("audit-cancellations");
    }

    @Test
    default void asksOnlyForTheFilterThatWasCounted() {
        Browser browser = browser();
        String queue = queueWith(1100);
        open(queue);
        count("template is broken");
        browser.await("dialog .problem");
        browser.look("cancel-jobs-filter");
        assertTrue(browser.complaints().stream().allMatch(complaint -> complaint.contains("400")));
        count("data.template = 'none'");
        browser.awaitText("dialog .counted", "No unfinished job matches");

        hold("after");
        count(BROKEN);
        browser.awaitText("dialog .counted", "so far");
        browser.fill("field-where", "data.template = 'good'");
        release();
        browser.press("Count");
        browser.awaitText("dialog h2", "Cancel 11 jobs");
        browser.awaitText("dialog", "not paused");
        browser.press("Keep them");
        assertEquals(List.of("waiting", "waiting"), List.of(stateOf(queue, "job-0"), stateOf(queue, "job-99")));
    }

    @Test
    default void stopsIfTheQuestionIsDismissedDuringTheFirstPage() {
        String queue = queueWith(1100);
        open(queue);
        count(BROKEN);
        browser().await("#typed").sendKeys("1089");
        hold("where");
        browser().press("Cancel 1,089 jobs");
        browser().press("Keep them");
        release();
        browser().awaitText(".job .state", "stopped");
        assertEquals("waiting", stateOf(queue, "job-1098"));
    }

    @Test
    default void explainsTheJobsThatStay() {
        Broker broker = Broker.ofTestServer();
        String queue = queueWith(2);
        broker.pop(queue, "consumerGroup=archive&subscriptionMode=all&batch=2&autoAck=true");
        broker.pop(queue, "consumerGroup=mail&subscriptionMode=all&batch=1&autoAck=true");
        open(queue);
        count(BROKEN);
        browser().awaitText("dialog .counted", "No job can be cancelled");
        browser().awaitText("dialog .counted", "1 is finished");
    }

    @Test
    default void cancelsOnlyTheAccountThatWasTyped() {
        long account = 1_541_815_603_606_036_481L;
        String queue = Broker.unique("accounts");
        IntStream.range(0, 3).forEach(n -> Broker.ofTestServer().push(queue, "Default", "job-" + n, Map.of("account", account + n)));
        open(queue);
        count("[[\"data.account\", \"=\", " + account + "]]");
        browser().awaitText("dialog h2", "Cancel 1 job of");
        browser().awaitText("dialog .matches", "{\"account\":" + account + "}");
        browser().fill("typed", "1");
        browser().press("Cancel 1 job");
        browser().awaitText(".job .state", "done");
        assertEquals(List.of("absent", "waiting", "waiting"), IntStream.range(0, 3).mapToObj(n -> stateOf(queue, "job-" + n)).toList());
    }

    @Test
    @Tag("release")
    default void showsLongPayloadsInPartAndSaysWhichAreLeftOut() {
        String queue = Broker.unique("long");
        Broker.ofTestServer().push(queue, "<i>customer-" + "7".repeat(60), "a".repeat(90), Map.of("text", "word ".repeat(300)));
        Broker.ofTestServer().push(queue, "Default", "large", "x".repeat(300_000));
        open(queue);
        browser().awaitText("dialog small", "properties.customerId");
        browser().phone("light");
        count("data exists");
        browser().awaitText("dialog .matches", "<i>customer-7");
        browser().awaitText("dialog .matches", "word w…");
        assertEquals(0L, browser().run("return document.querySelector('dialog').scrollTop"));
        browser().awaitText("dialog .matches", "This payload cannot be shown.");
        browser().look("cancel-jobs-long");
        browser().press("Keep them");
    }
}
