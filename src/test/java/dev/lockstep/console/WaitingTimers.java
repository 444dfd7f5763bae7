package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.step.Bundle;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepBody;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Timers that wait for a bundle, on the page of timers. */
interface WaitingTimers {
    Browser browser();

    private static Timer.Schedule timer(TestQueue queue, String key, int hours) {
        return Timer.schedule(queue.name(), key, Duration.ofHours(hours), key, 1);
    }

    private static void commit(Step step) {
        Http.Response response = Http.ofTestServer().post("/api/v1/transaction", StepBody.of(step).toString());
        assertTrue(response.json().path("success").asBoolean(), response::text);
    }

    /** Timers that wait for ever would keep the shared server busy. */
    private static void delete(TestQueue... queues) {
        List.of(queues).forEach(queue -> Http.ofTestServer().delete("/api/v1/resources/queues/" + queue.name()));
    }

    private static String row(int number) {
        return "tbody tr:nth-child(" + number + ") .bundle";
    }

    @Test
    @Tag("release")
    default void showsWhatATimerWaitsFor() {
        TestQueue rows = new TestQueue();
        TestQueue reports = new TestQueue();
        for (int i = 0; i < 4; i++) {
            rows.push(i, "transactionId", "<b>row</b>/" + i, "headers", Map.of(Bundle.HEADER, "import-7"));
        }
        rows.ack(rows.one(), "completed");
        rows.ack(rows.one(), "dlq");
        commit(new Step().timer(timer(reports, "report-7", 1).after(Bundle.of("import-7", rows.name(), "a&b").group("g").waitForReplay()))
            .push(Push.to(rows.name(), 1).transactionId("later").delay(Duration.ofHours(1)).bundle(".."))
            .timer(timer(reports, "report-8", 2).after(Bundle.of("..", rows.name())))
            .timer(timer(rows, "inner", 3).headers(Map.of(Bundle.HEADER, "outer")))
            .timer(timer(reports, "report-9", 4).after(Bundle.of("outer", rows.name()))).timer(timer(reports, "reminder", 5)));
        Browser browser = browser();
        browser.wide("light");
        browser.open("#/timers?queue=" + reports.name());
        browser.awaitText(row(1), "in " + rows.name() + ", a&b, for g; also waits for dead letters");
        browser.awaitText(row(1), "2 open, 1 settled, 1 dead");
        browser.awaitText(row(2) + ":has(a[href*='state=delayed'])", "later, which is delayed");
        browser.awaitText(row(3) + ":has(a[href='#/timers?queue=" + rows.name() + "'])", "the timer inner");
        browser.picture("timers-bundles-light");
        assertEquals(List.of(), browser.accessibilityFaults());
        browser.wide("dark");
        browser.picture("timers-bundles-dark");
        browser.phone("dark");
        browser.picture("timers-bundles-phone");
        assertEquals(List.of(), browser.contrastFaults());
        assertEquals(0, browser.overflow());

        browser.wide("light");
        rows.ack(rows.one(), "completed");
        browser.awaitText(row(1), "1 open, 2 settled, 1 dead");
        browser.await(row(1) + " a.code").click();
        browser.awaitText("h1", "<b>row</b>/3");

        browser.open("#/timers?queue=" + reports.name());
        browser.press("Fire now");
        browser.awaitText("dialog", "the outcome is timeout");
        browser.press("Fire now");
        browser.awaitText("#results", "Fired.");
        JsonNode report = Awaitility.await().until(reports::pop, popped -> !popped.isEmpty()).get(0);
        assertEquals("timeout", report.path("headers").path(Bundle.OUTCOME_HEADER).asText());
        delete(rows, reports);
    }

    @Test
    @Tag("release")
    default void countsFewBundlesOfALongListAndOutlivesTheirFailure() {
        TestQueue rows = new TestQueue();
        TestQueue reports = new TestQueue();
        Step step = new Step();
        for (int i = 1; i <= 8; i++) {
            step.push(Push.to(rows.name(), i).bundle("b" + i))
                .timer(timer(reports, "t" + i, i).after(Bundle.of("b" + i, rows.name()).group("g")));
        }
        commit(step);
        Browser browser = browser();
        browser.wide("light");
        browser.open("#/timers?queue=" + reports.name());
        browser.awaitText(row(5), "1 open");
        browser.block("*/bundles/b2*");
        browser.awaitText(row(2), "Not counted: the server is not responding");
        browser.await(row(7) + " button").click();
        browser.awaitText(row(7), "1 open");
        browser.picture("timers-bundles-error");
        assertEquals(8, browser.all("tbody tr").size());
        assertTrue(browser.all("main.old").isEmpty());

        browser.block();
        browser.awaitText(row(2), "1 open");
        assertFalse(browser.await(row(2)).getText().contains("Not counted"));
        assertTrue(browser.complaints().stream().allMatch(complaint -> complaint.contains("bundles/b2")));
        assertEquals(List.of("b7"), browser.run(
            "return performance.getEntriesByType('resource').flatMap(one => one.name.match(/(?<=bundles.)b[678]/) ?? [])"));
        delete(rows, reports);
        browser.open("#/timers?queue=" + reports.name());
        browser.awaitText(".empty", "No timers here");
        browser.picture("timers-empty");
    }
}
