package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** The console does not show or save an earlier state as the present one, and says what it leaves out. */
interface UpToDate {
    Browser browser();

    private void awaitHits(int count) {
        Awaitility.await().until(() -> browser().all(".tabs ~ table tr[data-row]").size() == count && !browser().all(".reach").isEmpty());
    }

    private void assertGone(String what) {
        browser().awaitText(".remark", "Nothing changed: " + what);
        browser().awaitText(".remark", "is gone");
    }

    private void leaveWithout404() {
        browser().leave();
        assertEquals(List.of(), browser().complaints().stream().filter(complaint -> !complaint.contains("404")).toList());
    }

    @Test
    default void searchesAgainWhenTheSearchIsShownOrEntered() {
        Browser browser = browser();
        TestQueue queue = new TestQueue();
        queue.push("ada@example.com");
        browser.wide("light");
        browser.open("#/queues/" + queue.name() + "?tab=messages");
        browser.await("input[type=search]").sendKeys("ada@", Keys.ENTER);
        awaitHits(1);

        browser.await(".tabs ~ table a.code").click();
        browser.await(".events");
        queue.push("ada@example.com");
        browser.run("history.back()");
        awaitHits(2);

        queue.push("ada@example.com");
        browser.await("input[type=search]").sendKeys(Keys.ENTER);
        awaitHits(3);
    }

    @Test
    default void anEmptySearchSaysWhichTimeItHasCovered() {
        Browser browser = browser();
        TestQueue queue = new TestQueue();
        queue.push("ada@example.com");
        queue.age(Duration.ofHours(2));
        browser.phone("light");
        browser.open("#/queues/" + queue.name() + "?tab=messages&text=ada");
        browser.awaitText(".empty", "Nothing found in the last hour");
        browser.awaitText(".reach", "pushed since");
        browser.picture("search-empty-phone-light");
        browser.look("search-empty");
        browser.press("Search older messages");
        awaitHits(1);
        assertFalse(browser.await(".reach").getText().contains("since"));
    }

    @Test
    @Tag("release")
    default void saysThatAListOfQueuesIsCut() {
        Browser browser = browser();
        Http http = Http.ofTestServer();
        String name = Broker.unique("many");
        IntStream.range(0, 9).forEach(n -> http.post("/api/v1/configure", Map.of("queue", name + (n < 8 ? "-a" : "-b") + n)));
        Awaitility.await().atMost(Duration.ofMinutes(1))
            .until(() -> http.get("/api/v1/resources/backlogs?search=" + name).json().path("total").asInt() == 9);
        browser.wide("light");
        browser.open("#/traces");
        browser.type("/");
        browser.await("dialog[open] input").sendKeys("pause " + name);
        browser.awaitText("dialog .cut", "Only 8 of 9 queues");
        browser.type("-a");
        Awaitility.await().until(() -> browser.all("#found li").size() == 8 && browser.all("dialog .cut").isEmpty());
        browser.type(Keys.chord(Keys.CONTROL, "a"));
        browser.type("nobody@example.com");
        browser.awaitText("dialog .cut", "To search the messages of another");
        browser.look("search-cut");
    }

    @ParameterizedTest
    @CsvSource({"Configure…, Save", "Turn retention on…, Turn retention on", "Push a message…, Push"})
    @Tag("release")
    default void bringsNoDeletedQueueBack(String opens, String sends) {
        String path = "/api/v1/resources/queues/" + new TestQueue().name();
        browser().wide("light");
        browser().open("#/queues" + path.substring(path.lastIndexOf('/')) + "?tab=options");
        browser().press(opens);
        Http.ofTestServer().delete(path);
        browser().press(sends);
        assertGone("the queue");
        leaveWithout404();
        assertEquals(404, Http.ofTestServer().get(path).status());
    }

    @Test
    default void bringsNoDeletedGroupBack() {
        TestQueue queue = new TestQueue();
        queue.push(1);
        queue.drain("g");
        browser().wide("light");
        browser().open("#/queues/" + queue.name());
        browser().press("Change position…");
        Http.ofTestServer().delete("/api/v1/consumer-groups/g/queues/" + queue.name());
        browser().fill("field-where", "end");
        browser().press("Skip");
        assertGone("the group");
        assertFalse(Http.ofTestServer().get("/api/v1/resources/queues/" + queue.name() + "/states").json()
            .findValuesAsText("consumerGroup").contains("g"));
    }

    @Test
    @Tag("release")
    default void showsAnExactIntervalAndBringsNoDeletedScheduleBack() {
        Http http = Http.ofTestServer();
        String name = Broker.unique("00");
        String path = "/api/v1/schedules/" + name;
        http.put(path, Map.of("everySeconds", 90, "queue", name, "payload", 1));
        browser().wide("light");
        browser().open("#/schedules");
        browser().awaitText("tr", "every 90 seconds");
        browser().run("[...[...document.querySelectorAll('tr')].find(row => row.textContent.includes(arguments[0]))"
            + ".querySelectorAll('button')].find(one => one.textContent === 'Change…').click()", name);
        http.delete(path);
        browser().press("Change");
        assertGone("the schedule");
        browser().look("schedule-gone");
        leaveWithout404();
        assertEquals(404, http.get(path).status());
    }

    @Test
    @Tag("release")
    default void opensTheJobsOfACancellationOnAPhoneAndAuditsTheirNumber() {
        Browser browser = browser();
        TestQueue queue = new TestQueue();
        IntStream.range(0, 7).forEach(n -> queue.push(List.of("x".repeat(300), "<b>customer-" + n)));
        queue.one();
        browser.wide("light");
        browser.open("#/queues/" + queue.name() + "?state=waiting");
        browser.await(".jobs summary").click();
        assertTrue(browser.await(".jobs pre").getText().contains("<b>customer-1"));
        browser.look("jobs-payloads");

        browser.phone("light");
        browser.press("Cancel jobs…");
        browser.fill("field-where", "data exists");
        browser.press("Count");
        browser.await("#typed");
        browser.picture("cancel-jobs-phone-light");
        assertEquals(List.of(true, true, true), browser.run("""
            const edge = name => document.querySelector(name).getBoundingClientRect()
            return ['#typed', 'dialog .warn', 'dialog .staying']
              .map(name => edge(name).top >= edge('dialog').top && edge(name).bottom <= edge('dialog footer').top)"""));
        browser.wide("light");
        browser.all(".matches summary").get(1).click();
        assertTrue(browser.await(".matches [open] pre").getText().contains("<b>customer-2"));
        browser.look("cancel-jobs-opened");
        browser.fill("typed", "6");
        browser.press("Cancel 6 jobs");
        browser.awaitText(".job .state", "done");

        browser.open("#/audit");
        assertEquals("6 jobs", browser.run("return [...document.querySelectorAll('tr')]"
            + ".find(row => row.textContent.includes(arguments[0] + '/cancel-jobs')).querySelector('.amount').textContent", queue.name()));
        browser.look("audit-count");
    }

    @ParameterizedTest
    @CsvSource({"a, b, false", "b, a, false", "a, b, true"})
    @Tag("release")
    default void countsWhatWaitsForAnyGroup(String busy, String idle, boolean fails) {
        Http http = Http.ofTestServer();
        TestQueue queue = new TestQueue("ordered", false);
        List.of(busy, idle).forEach(group -> Broker.ofTestServer().pop(queue.name(), "subscriptionMode=all&consumerGroup=" + group));
        queue.pushAll(List.of(1, 2, 3));
        List<JsonNode> leased = queue.pop("consumerGroup", busy, "batch", 3);
        leased.stream().filter(any -> fails).forEach(message -> queue.ack(message, "failed", "delayMs", 600_000));
        String state = fails ? "retrying" : "leased";
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> http.get("/api/v1/resources/backlogs?queue=" + queue.name()).json()
            .at("/queues/0/groups").findValuesAsText(state).contains("3"));
        assertEquals(2, http.get("/api/v1/resources/backlogs?queue=" + queue.name()).json().at("/queues/0/groups").size());
        browser().wide("light");
        browser().open("#/queues?search=" + queue.name());
        assertEquals(fails ? "3\n3 retrying" : "3", browser().await("[data-label=Waiting]").getText());
        browser().look("queues-waiting");
        if (fails) {
            browser().await("[data-label=Waiting] a").click();
            browser().await(".jobs .failure[data-label]");
        }
    }
}
