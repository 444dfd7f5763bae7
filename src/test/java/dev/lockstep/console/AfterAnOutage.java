package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.security.Caller;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** An operator sorts the dead letters of an outage by their causes and dates. */
interface AfterAnOutage {
    String INSERT = "org.springframework.dao.DataIntegrityViolationException: PreparedStatementCallback; SQL [insert into invoice\n"
        + "(id, customer, total) values (?, ?, ?)]; ERROR: ";

    Browser browser();

    private static TestQueue failedWith(String... errors) {
        TestQueue queue = new TestQueue();
        for (String error : errors) {
            queue.push(1);
            queue.ack(queue.one(), "dlq", "error", error);
        }
        return queue;
    }

    private String text(String selector) {
        return browser().await(selector).getDomProperty("textContent");
    }

    private void inspect(String name) {
        browser().picture(name);
        assertEquals(List.of(), browser().accessibilityFaults());
        browser().phone("dark");
        browser().picture(name + "-phone");
        assertEquals(0, browser().overflow(), name);
        browser().wide("light");
    }

    @Test
    @Tag("release")
    default void saysWhenTheTimersOfAnHourAreNotAllCounted() {
        TestDatabase database = TestDatabase.ofTestServer();
        database.execute("""
            insert into lockstep.timer (tenant, queue_name, timer_key, partition_name, deliver_at, due_at, transaction_id, message_id,
                payload, created_at, updated_at)
            select ?, 'reminders-of-an-outage', 'k' || i, 'p', at, at, 't' || i, gen_random_uuid(), '1', now(), now()
            from generate_series(1, 10001) i, (select now() + interval '5 hours' as at) due""", Caller.DEFAULT_TENANT);
        try {
            browser().wide("light");
            browser().open("#/timers");
            browser().awaitText(".sample", "at most 10,000");
            inspect("many-timers");
        } finally {
            database.execute("delete from lockstep.timer where queue_name = 'reminders-of-an-outage'");
        }
        Awaitility.await().until(() -> browser().all(".sample").isEmpty());
    }

    @Test
    @Tag("release")
    default void showsTheErrorsOfAReasonAndDeletesOneOfThem() {
        TestQueue queue = failedWith(INSERT + "violates foreign key constraint \"<b>customer\"", INSERT + "violates not-null constraint",
            INSERT + "violates check constraint\n  Detail: Failing row contains (1, Ada).",
            INSERT + "violates check constraint\n  Detail: Failing row contains (2, Bob).");
        Browser browser = browser();
        browser.wide("light");
        browser.open("#/dead-letters?queue=" + queue.name());
        assertEquals(List.of(), browser.all(".sample"));
        browser.await(".reasons a").click();
        browser.awaitText(".chip", "Reason");
        browser.press("Delete all…");
        browser.awaitText("dialog", "4 dead letters match now");
        String dialog = text("dialog[open]");
        assertTrue(Stream.of("3 different errors", "\"<b>customer\"", "not-null", "check constraint").allMatch(dialog::contains), dialog);
        inspect("errors-of-a-reason");
        browser.press("Cancel");

        browser.fill("letter-scope", "errorContains");
        browser.await("#letter-text").sendKeys("check constraint", Keys.ENTER);
        browser.awaitText(".bar h2", "2 dead letters");
        inspect("error-contains");
        browser.press("Delete all…");
        browser.awaitText("dialog", "2 dead letters match now");
        assertEquals(1, browser.all(".errors li").size());
        browser.press("Delete");
        browser.awaitText(".job", "Deleted 2 of 2");
        assertEquals(2, queue.deadLetters().size());
        assertFalse(queue.deadLetters().toString().contains("check constraint"));
    }

    @Test
    default void obeysATextThatWasTypedWithoutEnter() {
        TestQueue queue = failedWith("no such customer", "the bank is down");
        browser().open("#/dead-letters?queue=" + queue.name());
        browser().fill("letter-scope", "errorContains");
        browser().await("#letter-text").sendKeys("bank");
        browser().press("Delete all…");
        browser().awaitText(".counted", "now.");
        assertEquals("1 dead letter matches now.", text(".counted"));
    }

    @Test
    @Tag("release")
    default void saysThatTheReasonsAreASample() {
        TestQueue queue = failedWith("no such customer");
        TestDatabase.ofTestServer().execute("""
            insert into lockstep.dead_letter (id, queue_id, partition_id, message_offset, consumer_group, message_id, transaction_id,
                payload, message_created_at, error, retry_count)
            select gen_random_uuid(), queue_id, partition_id, n, consumer_group, gen_random_uuid(), n, payload, message_created_at,
                'the bank is down', 0
            from lockstep.dead_letter, generate_series(1, 10050) n
            where queue_id = (select id from lockstep.queue where name = ?)""", queue.name());
        Browser browser = browser();
        try {
            browser.wide("light");
            browser.open("#/dead-letters?queue=" + queue.name());
            assertEquals("10,000+", text(".reasons .number"));
            assertTrue(text(".sample").contains("newest 10,000 of 10,051 dead letters"));
            inspect("sample-of-reasons");
            browser.await(".reasons a").click();
            browser.press("Replay all 10,050");
            browser.awaitText("dialog", "newest 10,000 of 10,050");
            browser.open("#/dead-letters?errorContains=customer&queue=" + queue.name());
            assertEquals("no such customer", text(".reasons b"));
            assertEquals("1", text(".reasons .number"));
        } finally {
            browser.leave();
            Http.ofTestServer().delete("/api/v1/dlq?queue=" + queue.name());
        }
    }

    @Test
    default void marksACountThatTheServerHasCut() {
        browser().open("#/queues");
        assertEquals(List.of("99,999", "100K+", "250K+"),
            browser().run("return import('./ui/format.js').then(({ capped }) => [99999, 100000, 250000].map(capped))"));
    }

    @Test
    default void namesTheDayOfADeadLetterWestOfGreenwich() {
        TestQueue queue = failedWith("no such customer");
        String day = OffsetDateTime.parse(queue.deadLetters().get(0).path("failedAt").asText())
            .format(DateTimeFormatter.ofPattern("MMM d", Locale.US));
        browser().timeZone("America/New_York");
        try {
            browser().open("#/dead-letters?queue=" + queue.name());
            String bar = text(".days rect[height='16']");
            assertTrue(bar.matches(day + "(, \\d{4})? \\(UTC\\): 1"), bar);
        } finally {
            browser().timeZone("");
        }
    }

    @Test
    default void givesADateItsYearUnlessItIsThisOne() {
        String name = Broker.unique("a-yearly");
        Http.ofTestServer().put("/api/v1/schedules/" + name, Map.of("cron", "@yearly", "queue", name, "payload", 1));
        try {
            browser().wide("light");
            browser().open("#/schedules");
            List<?> runs = (List<?>) browser().run("""
                const runs = [...document.querySelectorAll('tr')].find(row => row.textContent.includes(arguments[0]))
                  .querySelector('details:has(summary time)')
                runs.open = true
                return [...runs.querySelectorAll('small')].map(run => run.textContent)""", name);
            browser().picture("yearly");
            assertEquals(10, Set.copyOf(runs).size(), runs.toString());
            String today = (String) browser().run("return import('./ui/format.js').then(({ date }) => date(Date.now()))");
            assertTrue(today.matches("\\w+ \\d{1,2}"), today);
        } finally {
            Http.ofTestServer().delete("/api/v1/schedules/" + name);
        }
    }
}
