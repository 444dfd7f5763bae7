package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Each page of the console, as people see and use it. */
@ArquillianTest
@RunAsClient
@EnabledIf(value = "dev.lockstep.console.Browser#isWanted", disabledReason = "there is no chromium or no chromedriver on the PATH")
class ConsoleIT implements AfterAnOutage, BadDeployment, BehindProxies, ConfirmedActions, CutLists, FindingFailedJobs, KeysAndTimers,
        QueueJobs, QueueStates, TrueToTheData, UpToDate, WaitingTimers {
    private static final String ODD = "a \"b\"/c&d='e' <script>alert(1)</script> \uD83D\uDED2";
    /** No name of another test has it. */
    private static final String SOUGHT = Broker.unique("sought");

    private static Browser browser;
    private static String queue;
    private static String partition;
    private static String step;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeAll
    static void start() {
        Broker broker = Broker.ofTestServer();
        queue = Broker.unique("console");
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("retryLimit", 5)));
        for (int i = 0; i < 5; i++) {
            broker.push(queue, ODD, i == 3 ? SOUGHT : "order-" + i, Map.of("total", 120.5));
        }
        JsonNode first = Broker.messages(broker.pop(queue, "consumerGroup=billing&subscriptionMode=all&batch=1")).get(0);
        partition = first.get("partitionId").textValue();
        fail(broker, first, "dlq");
        fail(broker, Broker.messages(broker.pop(queue, "consumerGroup=billing&batch=1")).get(0), "failed");
        broker.http().post("/api/v1/traces", Map.of("transactionId", "order-1", "partitionId", partition, "traceNames", List.of(queue), "eventType", "info",
            "data", Map.of("step", "charged")));
        broker.http().put("/api/v1/kv/console/" + queue, Map.of("value", Map.of("paid", true), "forever", true));
        broker.http().post("/api/v1/timers", Map.of("operations", List.of(Map.of("op", "schedule", "queue", queue, "timerKey", "reminder", "delayMs", 3_600_000,
            "txn", "reminder", "payload", "e30="))));
        broker.http().put("/api/v1/schedules/" + queue, Map.of("cron", "30 2 * * MON-FRI", "timeZone", "Europe/Berlin", "queue", queue, "payload", 1,
            "overlap", false, "consumerGroup", "billing"));
        step = settle(broker);
        browser = Browser.start(Integer.getInteger("test.http.port"));
    }

    /** Settles a message in a recorded step, which pushes another, and returns the id of the step. */
    private static String settle(Broker broker) {
        broker.http().post("/api/v1/system/steps", Map.of("enabled", true));
        broker.push(queue + "-paid", "p", "order-7", 1);
        JsonNode order = Broker.messages(broker.pop(queue + "-paid", "consumerGroup=billing&subscriptionMode=all")).get(0);
        broker.commit(new StepRequest().ack(order).push(queue + "-receipts", "p", "receipt-7", 1).put("console", "paid", true)
            .timer(queue, "reminder-7", 3_600_000));
        return broker.http().get("/api/v1/steps?limit=1").json().at("/steps/0/id").textValue();
    }

    private static void fail(Broker broker, JsonNode message, String status) {
        broker.http().post("/api/v1/ack", Map.of("transactionId", message.get("transactionId"), "partitionId", message.get("partitionId"), "leaseId",
            message.get("leaseId"), "consumerGroup", "billing", "status", status, "error", "no such customer"));
    }

    @Override
    public Browser browser() {
        return browser;
    }

    @AfterAll
    static void stop() {
        browser.close();
    }

    @AfterEach
    void browserDidNotComplain() {
        assertEquals(List.of(), browser.complaints());
    }

    /** {@code Q} stands for the queue, {@code P} for its partition. */
    @ParameterizedTest
    @ValueSource(strings = {"#/", "#/queues", "#/queues/Q", "#/queues/Q?tab=messages", "#/queues/Q?tab=options", "#/partitions/P", "#/messages/P/order-1",
            "#/dead-letters", "#/timers", "#/timers?queue=Q", "#/schedules", "#/steps", "#/steps/S", "#/keys", "#/keys/console?key=Q", "#/traces", "#/traces/Q", "#/workers", "#/system", "#/audit", "#/storage"})
    @Tag("release")
    void isReadableForEverybody(String page) {
        String name = page.equals("#/") ? "overview" : page.replaceAll("[^A-Za-z]+", "-").replaceAll("^-|-$", "");
        String address = page.replace("Q", queue).replace("P", partition).replace("S", step);
        browser.wide("light");
        browser.open(address);
        browser.picture(name + "-light");
        List<?> light = browser.accessibilityFaults();
        browser.phone("dark");
        browser.picture(name + "-phone");
        List<?> dark = browser.contrastFaults();
        long overflow = browser.overflow();

        assertAll(() -> assertEquals(List.of(), light), () -> assertEquals(List.of(), dark), () -> assertEquals(0, overflow, "scrolls sideways"),
            () -> assertEquals(List.of(), browser.all("h1").stream().map(element -> element.getText()).filter("Not found"::equals).toList()));
    }

    @Test
    @Tag("release")
    void needsNoMouse() {
        browser.wide("light");
        browser.open("#/");
        browser.type("gq");
        browser.awaitText("h1", "Queues");
        assertEquals("#/queues", browser.hash());

        // nothing waits here, so no row for a stuck group can appear
        Broker broker = Broker.ofTestServer();
        String settled = Broker.unique("keyboard");
        broker.push(settled, ODD, "order", 1);
        fail(broker, Broker.messages(broker.pop(settled, "consumerGroup=billing&subscriptionMode=all")).get(0), "dlq");
        browser.open("#/queues/" + settled);
        browser.await("tbody [data-row]");
        browser.awaitText(".attention", "no such customer");
        browser.type("jj");
        browser.type(Keys.ENTER);
        browser.awaitText("h1", ODD);
        browser.type("?");
        browser.awaitText("dialog[open]", "Next and previous row");
        browser.type(Keys.ESCAPE);
        browser.search(SOUGHT, "message in " + queue);
        browser.awaitText("h1 .code", SOUGHT);
    }

    @Test
    void followsAMessageFromWorkerToWorker() {
        Broker broker = Broker.ofTestServer();
        JsonNode receipts = broker.http().get("/api/v1/resources/partitions?queue=" + queue + "-receipts").json().get("partitions");
        browser.wide("light");
        browser.open("#/messages/" + receipts.get(0).get("partitionId").textValue() + "/receipt-7");
        browser.awaitText(".events", "that settled order-7");
        browser.picture("message-of-a-step");
        browser.await(".events a.code").click();
        browser.awaitText("h1", "order-7");
        browser.awaitText(".events", "that pushed receipt-7, wrote 1 key, set 1 timer");
        browser.await(".events a[href*=steps]").click();
        browser.awaitText("h1", "Step " + step);
        browser.awaitText(".events", "Scheduled reminder-7");
    }

    @Test
    void pausesAndResumesAQueue() {
        Broker broker = Broker.ofTestServer();
        String paused = Broker.unique("paused");
        broker.push(paused, "p", "m", 1);
        browser.wide("light");
        browser.open("#/queues/" + paused);
        browser.press("Pause the queue…");
        browser.press("Pause");
        browser.awaitText(".band", paused + " is paused");
        assertTrue(broker.http().get("/api/v1/pauses").toString().contains(paused));

        browser.press("Resume");
        browser.press("Resume");
        browser.awaitText("#results", "Resumed");
        assertFalse(broker.http().get("/api/v1/pauses").toString().contains(paused));
    }

    @Test
    @Tag("release")
    void makesAWorkQueueAndShowsEachOpenMessage() {
        Broker broker = Broker.ofTestServer();
        String jobs = Broker.unique("jobs");
        List.of(0, 1, 2, 3).forEach(i -> broker.push(jobs, "Default", "job-" + i, i));
        browser.wide("light");
        browser.open("#/queues/" + jobs + "?tab=options");
        browser.press("Configure…");
        browser.await("#field-ordered").click();
        browser.await("#field-retryBackoff").click();
        browser.await("#field-initialMs").sendKeys("000");
        browser.picture("work-configure");
        browser.press("Save");
        browser.awaitText(".options", "then × 2");
        List<JsonNode> popped = Broker.messages(broker.pop(jobs, "consumerGroup=billing&subscriptionMode=all&batch=3&leaseSeconds=3600"));
        fail(broker, popped.get(0), "failed");
        broker.ack(popped.get(1), "completed");
        String id = popped.get(0).get("partitionId").textValue();

        browser.open("#/messages/" + id + "/job-1");
        browser.awaitText(".events", "has settled it");
        browser.open("#/messages/" + id + "/job-0");
        browser.awaitText(".events", "no such customer");
        browser.picture("work-message");
        browser.open("#/partitions/" + id);
        browser.awaitText(".story", "1 message running, 1 retrying");
        assertFalse(browser.await("main").getText().contains("lock"));
        assertEquals(List.of(), browser.accessibilityFaults());
        browser.picture("work-partition");
        browser.phone("dark");
        browser.picture("work-partition-phone");
        assertEquals(0, browser.overflow());
        browser.wide("light");
        browser.press("Skip…");
        browser.press("Skip it");
        browser.awaitText(".story", "0 retrying");
        browser.press("Release all");
        browser.press("Release");
        browser.awaitText(".story", "0 messages running, 1 retrying");
        browser.open("#/queues/" + jobs + "?tab=options");
        browser.awaitText(".heading", "work queue");
        browser.picture("work-queue");
        browser.open("#/queues?search=" + jobs);
        browser.awaitText("tbody", "work queue");
        browser.picture("work-queues");
    }

    @Test
    void limitsAQueue() {
        Broker broker = Broker.ofTestServer();
        String limited = Broker.unique("limited");
        broker.push(limited, "p", "m", 1);
        browser.wide("light");
        browser.open("#/queues/" + limited + "?tab=options");
        browser.press("Configure…");
        browser.await("dialog[open]");
        String change = "const field = document.getElementById(arguments[0]); field.value = arguments[1]; field.dispatchEvent(new Event(arguments[2]))";
        browser.run(change, "field-maxLeased", "5", "input");
        browser.run(change, "field-limitKey", "prefix", "change");
        browser.press("Save");
        browser.awaitText(".options", "all partitions with the same name up to a slash");
        JsonNode options = broker.http().get("/api/v1/resources/queues/" + limited).json().findValue("options");
        assertEquals("5 prefix", options.get("maxLeased").asText() + " " + options.get("limitKey").asText());

        browser.press("Configure…");
        browser.run(change, "field-limitKey", "field", "change");
        browser.run(change, "field-field", "customer/id", "input");
        browser.press("Save");
        browser.awaitText(".options", "each value of /customer/id");
    }

    @Test
    @Tag("release")
    void runsCommandsFromTheSearch() {
        Broker broker = Broker.ofTestServer();
        String commanded = Broker.unique("commanded");
        broker.push(commanded, "p", "m", 1);
        browser.wide("light");
        browser.open("#/queues/" + commanded);
        browser.awaitText("h1", commanded);
        // commands find the queues that have figures
        browser.await("main figure");
        // names of queues of other tests have the start of this command
        browser.search("a queue", "Pause a queue");
        browser.type(commanded);
        browser.awaitText("#found [aria-selected=true]", "Pause " + commanded);
        browser.picture("command");
        browser.type(Keys.ENTER);
        browser.awaitText("dialog h2", "Pause " + commanded);
        browser.press("Pause");
        browser.awaitText(".band", commanded + " is paused");

        browser.search("resume " + commanded, "Resume " + commanded);
        browser.awaitText("dialog h2", "Resume " + commanded);
        browser.press("Resume");
        browser.awaitText("#results", "Resumed");
        assertFalse(broker.http().get("/api/v1/pauses").toString().contains(commanded));
        browser.search("go to dead", "Dead letters");
        browser.awaitText("h1", "Dead letters");
    }

    @Test
    void showsTheTimersOfEachHour() {
        browser.wide("light");
        browser.open("#/timers");
        browser.await("figure rect[height]:not([height='0'])");
        browser.run("document.querySelector('figure').focus()");
        browser.type(Keys.ARROW_LEFT);
        assertFalse(browser.await("figure .legend b").getText().isEmpty());
        browser.type(Keys.ENTER);
        browser.awaitPage();
        assertTrue(browser.hash().startsWith("#/timers?from="), browser.hash());
    }

    @Test
    void actsOnNamesThatAreDots() {
        Broker broker = Broker.ofTestServer();
        broker.push("..", "..", "skipped", 1);
        broker.push("..", "other", "kept", 1);
        JsonNode skipped = Broker.messages(broker.http().get("/api/v1/pop/queue/%2E%2E/partition/%2E%2E")).get(0);
        browser.wide("light");
        browser.open("#/partitions/" + skipped.get("partitionId").asText());
        browser.press("Change position…");
        browser.fill("field-where", "end");
        browser.press("Skip 1 message");
        browser.awaitText("#results", "Changed");
        assertEquals("kept", Broker.messages(broker.http().get("/api/v1/pop/queue/%2E%2E")).get(0).get("transactionId").asText());

        browser.open("#/queues/..");
        browser.press("Delete…");
        browser.fill("typed", "..");
        browser.press("Delete the queue");
        browser.awaitText("#results", "was deleted");
        assertEquals(404, broker.http().get("/api/v1/resources/queues/%2E%2E").status());
        browser.leave();
        // a refresh of the page may have met the deletion
        assertEquals(List.of(), browser.complaints().stream().filter(line -> !line.contains("status of 404")).toList());
    }

    @Test
    void endsEncryptionWithAButtonThatSaysSo() {
        String queue = Broker.unique("sealed");
        Broker.ofTestServer().http().post("/api/v1/configure", Map.of("queue", queue, "encryptionEnabled", true));
        browser.wide("light");
        browser.open("#/queues/" + queue + "?tab=options");
        browser.press("Configure…");
        browser.run("const box = document.querySelector('#field-encryptionEnabled'); box.scrollIntoView(); box.click()");
        browser.awaitText("dialog footer", "Save and stop encrypting");
        browser.picture("stop-encrypting");
        browser.press("Save and stop encrypting");
        browser.awaitText("#results", "Saved");
        assertEquals("false",
            Broker.ofTestServer().http().get("/api/v1/resources/queues/" + queue).json().at("/options/encryptionEnabled").asText());
    }

    @Test
    void saysAtTheFieldThatAnOptionDoesNothing() {
        String plain = Broker.unique("plain");
        Broker.ofTestServer().http().post("/api/v1/configure", Map.of("queue", plain));
        browser.wide("light");
        browser.open("#/queues/" + plain + "?tab=options");
        browser.press("Configure…");
        browser.fill("field-retentionSeconds", "60");
        browser.press("Save");
        browser.awaitText(".field:has(#field-retentionSeconds) + .remark", "has no effect without “Delete old messages”");
        browser.picture("option-without-effect");
        browser.press("Close");
        browser.awaitText(".options", "“Delete old messages” is off");
        browser.run("document.querySelector('.options').scrollIntoView()");
        browser.picture("options-without-effect");
    }

    @Test
    void replacesAScheduleOnlyWhenAskedTo() {
        Broker broker = Broker.ofTestServer();
        String schedule = Broker.unique("0");
        String path = "/api/v1/schedules/" + schedule;
        broker.http().put(path, Map.of("everySeconds", 86_400, "queue", schedule, "payload", 1));
        browser.wide("light");
        browser.open("#/schedules");
        browser.press("New schedule…");
        browser.fill("field-name", schedule);
        browser.fill("field-queue", "another");
        browser.press("Create");
        browser.awaitText(".field:has(#field-name) + .remark", "is taken");
        browser.picture("schedule-exists");
        assertTrue(browser.complaints().stream().allMatch(complaint -> complaint.contains("409")));
        assertEquals(schedule, broker.http().get(path).json().get("queue").asText());
        browser.press("Cancel");

        pressAt(schedule, "Change…");
        browser.fill("field-kind", "cron");
        browser.fill("field-cron", "0 7 * * SAT");
        browser.press("Change");
        browser.awaitText("main", "at 07:00, on Saturday");
        broker.http().delete(path);
    }

    /** A browser tells of a dialog's end with its next frame. On a busy machine, the next dialog may be open by then. */
    @Test
    void aDialogThatOpensRightAfterAnotherKeepsItsOwnContent() {
        browser.open("#/schedules");
        assertEquals(List.of("Second, b", "palette: Search, ", "Third, c", "Help, "), browser.run("""
            const [{ ask, show }, search] = await Promise.all([import('/ui/actions.js'), import('/ui/search.js')])
            const dialog = document.querySelector('dialog')
            const question = (title, value) => () => ask({ title, fields: [{ name: 'x', value }] })
            question('First', 'b')()
            const seen = []
            const dialogs = [question('Second', 'b'), () => search.open(null, []), question('Third', 'c'), () => show('Help', '')]
            for (const next of dialogs) {
              dialog.querySelectorAll('input').forEach(input => { input.value = 'typed' })
              const told = new Promise(done => dialog.addEventListener('close', () => setTimeout(done), { once: true }))
              dialog.close()
              next()
              await told
              seen.push((dialog.className && `${dialog.className}: `) + dialog.querySelector('h2')?.textContent + ', '
                + (dialog.querySelector('input')?.value ?? ''))
            }
            return seen"""));
    }

    @Test
    void aLateAnswerIsShownAndLeavesTheNextDialogOpen() {
        browser.open("#/schedules");
        Map.of("api/v1/me", "Asked.", "api/v1/schedules/" + Broker.unique("none"), "not found").forEach((path, answer) -> {
            browser.run("""
                const { ask } = await import('/ui/actions.js')
                ask({ title: 'First', request: () => ['GET', arguments[0]], told: () => 'Asked.' })
                document.querySelector('dialog form').requestSubmit()
                document.querySelector('dialog').close()
                ask({ title: 'Second' })""", path);
            browser.awaitText("#results", answer);
            browser.awaitText("dialog[open] h2", "Second");
            browser.press("Cancel");
        });
        assertTrue(browser.complaints().stream().allMatch(complaint -> complaint.contains("404")));
    }

    @Test
    @Tag("release")
    void createsRunsPausesAndDeletesASchedule() {
        Broker broker = Broker.ofTestServer();
        String schedule = Broker.unique("0");
        browser.wide("light");
        browser.open("#/schedules");
        browser.press("New schedule…");
        browser.type(schedule);
        browser.run("const queue = document.getElementById('field-queue'); queue.value = arguments[0]; queue.dispatchEvent(new Event('input'))", schedule);
        browser.picture("new-schedule");
        browser.press("Create");
        browser.awaitText("#results", "The next run is");
        String path = "/api/v1/schedules/" + schedule;
        assertEquals("0 9 * * MON-FRI", broker.http().get(path).json().get("cron").asText());
        browser.awaitText("tr", schedule);
        browser.run("[...document.querySelectorAll('tr')].find(row => row.textContent.includes(arguments[0])).querySelector('summary').click()", schedule);
        browser.picture("next-runs");

        pressAt(schedule, "Run now…");
        browser.press("Run now");
        browser.awaitText("#results", "Pushed");
        assertEquals(1, Broker.messages(broker.pop(schedule, "autoAck=true")).size());
        pressAt(schedule, "Pause…");
        browser.press("Pause");
        browser.awaitText("#results", "Paused");
        assertTrue(broker.http().get(path).json().get("paused").asBoolean());
        browser.awaitText("tr", "Resume…");
        pressAt(schedule, "Resume…");
        browser.press("Resume");
        browser.awaitText("#results", "The next run is");
        pressAt(schedule, "Delete…");
        browser.press("Delete");
        browser.awaitText("#results", "Deleted");
        assertEquals(404, broker.http().get(path).status());
    }

    /** Presses a button in the row of a schedule, and waits for the question. */
    private static void pressAt(String schedule, String button) {
        browser.awaitText("tr", schedule);
        browser.run("[...[...document.querySelectorAll('tr')].find(row => row.textContent.includes(arguments[0])).querySelectorAll('button')]"
            + ".find(one => one.textContent === arguments[1]).click()", schedule, button);
        browser.await("dialog[open]");
    }

    @Test
    void showsAnyNameAsItIs() {
        browser.wide("light");
        Broker.ofTestServer().push(ODD, ODD, ODD, ODD);
        browser.open("#/queues/" + encoded(ODD));
        browser.awaitText("h1", ODD);
        browser.await("tbody [data-row] a").click();
        browser.awaitText("nav[aria-label=Breadcrumb]", ODD);
        browser.await("tbody [data-row] a").click();
        browser.awaitText("h1 .code", ODD);
        browser.awaitText(".payload", "a \\\"b\\\"/c&d='e' <script>alert(1)</script> \uD83D\uDED2");
    }

    @Test
    @Tag("release")
    void replaysOneAndThenAllThatMatch() {
        Broker broker = Broker.ofTestServer();
        String failed = Broker.unique("failed");
        // more than one request replays those that were not chosen
        int many = 130;
        broker.push(IntStream.range(0, many).mapToObj(i -> Broker.item(failed, "p", "m" + i, i)).toList());
        List<Map<String, Object>> acks = Broker.messages(broker.pop(failed, "consumerGroup=billing&subscriptionMode=all&batch=" + many)).stream()
            .map(message -> Map.<String, Object>of("transactionId", message.get("transactionId"), "partitionId", message.get("partitionId"), "leaseId",
                message.get("leaseId"), "status", "dlq", "error", "no customer " + message.get("offset"))).toList();
        broker.http().post("/api/v1/ack/batch", Map.of("consumerGroup", "billing", "acknowledgments", acks));
        browser.wide("light");
        browser.open("#/dead-letters?queue=" + failed);
        browser.await(".reasons a").click();
        browser.awaitText(".chip", "no customer");
        browser.await(".letters input").click();
        browser.awaitText(".choice", "1 dead letter chosen");
        browser.press("Choose all 25 here");
        browser.awaitText(".choice", "25 dead letters chosen");
        browser.picture("chosen");
        browser.press("Replay…");
        browser.awaitText("dialog", "25 dead letters match now");
        browser.press("Replay");
        browser.awaitText(".job", "Replayed 25 of 25");

        int rest = many - 25;
        browser.press("Replay all " + rest);
        browser.awaitText("dialog", rest + " dead letters match now");
        browser.fill("field-rate", "100");
        browser.press("Replay");
        browser.awaitText(".job", "Replayed " + rest + " of " + rest);
        browser.picture("replayed");

        assertEquals(0, broker.http().get("/api/v1/dlq?queue=" + failed).json().get("total").intValue());
    }

    @Test
    void saysThatAQueueIsGone() {
        browser.wide("light");
        browser.open("#/queues/" + Broker.unique("gone"));
        browser.awaitText("h1", "Not found");
        browser.awaitText(".foot", "Version");
        browser.open("#/");
        // the browser reports each response with 404
        assertFalse(browser.complaints().isEmpty());
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** The replay has the same transactionId, and the group has never settled the first message. */
    @Test
    @Tag("release")
    void tellsAReplayFromTheMessageThatFailed() {
        Broker broker = Broker.ofTestServer();
        String replayed = Broker.unique("again");
        broker.push(replayed, "p", "order-7", 7);
        JsonNode message = Broker.messages(broker.pop(replayed, "consumerGroup=billing&subscriptionMode=all")).get(0);
        fail(broker, message, "dlq");
        String address = "#/messages/" + message.get("partitionId").textValue() + "/order-7";
        browser.wide("light");
        browser.open(address);
        browser.awaitText(".events", "billing gave up on it. The last error: no such customer");
        browser.press("Replay…");
        browser.awaitText("dialog", "can block the partition again");
        browser.press("Replay");
        browser.awaitText(".events", "billing did not settle it, and got it again as offset 1");
        browser.picture("replayed-message");
        assertEquals("replayed", browser.await(".heading .state").getText());

        browser.await(".events a[href$='offset=1']").click();
        browser.awaitText(".events", "Replayed for billing, first pushed as offset 0");
        browser.awaitText(".events", "billing gets it next");
        browser.open("#/partitions/" + message.get("partitionId").textValue());
        assertEquals(1, browser.all(".lane .replayed").size());
    }

    /** It may crash its workers, and has no error then. */
    @Test
    void skipsAMessageThatNobodyAcks() {
        Broker broker = Broker.ofTestServer();
        String hanging = Broker.unique("hanging");
        broker.http().post("/api/v1/configure", Map.of("queue", hanging, "options", Map.of("leaseTime", 1)));
        broker.push(hanging, "p", "bad", 1);
        JsonNode message = Broker.messages(broker.pop(hanging, "consumerGroup=billing&subscriptionMode=all")).get(0);
        browser.wide("light");
        browser.open("#/partitions/" + message.get("partitionId").textValue());
        browser.awaitText(".story", "is waiting for a consumer");
        browser.press("Skip the message");
        browser.press("Skip it");
        browser.awaitText(".story", "has settled everything");
    }

    @Test
    void skipsTheShownMessageOfTwoWithOneId() {
        Broker broker = Broker.ofTestServer();
        String twins = Broker.unique("twins");
        broker.http().post("/api/v1/configure", Map.of("queue", twins, "options", Map.of("ordered", false, "dedupWindowSeconds", 0)));
        broker.push(twins, "Default", "twin", "first");
        broker.push(twins, "Default", "twin", "second");
        JsonNode message = Broker.messages(broker.pop(twins, "batch=2")).get(0);
        browser.wide("light");
        browser.open("#/messages/" + message.get("partitionId").textValue() + "/twin?offset=1");
        browser.press("Skip the message");
        browser.press("Skip it");
        browser.awaitText("#results", "Skipped");

        assertEquals("second", broker.http().get("/api/v1/dlq?queue=" + twins).json().at("/messages/0/data").textValue());
    }

    /** Somebody who has never seen Lockstep gets a stuck partition moving. */
    @Test
    void findsWhatBlocksAPartitionAndSkipsIt() {
        Broker broker = Broker.ofTestServer();
        String stuck = Broker.unique("stuck");
        broker.http().post("/api/v1/configure", Map.of("queue", stuck, "options", Map.of("retryLimit", 5)));
        broker.push(stuck, "p", "bad", 1);
        broker.push(stuck, "p", "good", 2);
        for (int attempt = 0; attempt < 2; attempt++) {
            fail(broker, Broker.messages(broker.pop(stuck, "consumerGroup=billing&subscriptionMode=all&batch=1&wait=true&timeout=30000")).get(0), "failed");
        }
        browser.wide("light");
        // the overview shows the same, but the queues of other tests may be more urgent
        browser.open("#/queues/" + stuck);
        browser.awaitText(".attention", stuck);
        browser.run("[...document.querySelectorAll('.attention li')].find(one => one.textContent.includes(arguments[0])).querySelector('a').click()", stuck);
        browser.awaitText(".story", "no such customer");
        assertEquals(1, browser.all(".lane .blocked").size());
        browser.press("Skip the message");
        browser.awaitText("dialog", "1 message behind it");
        browser.type("the customer left");
        browser.picture("skip");
        browser.press("Skip it");
        browser.awaitText("#results", "Skipped");
        browser.awaitText(".story", "1 message is waiting for a consumer");
        assertEquals(0, browser.all(".lane .blocked").size());
        assertEquals(1, browser.all(".lane .dead").size());
        assertFalse(browser.await("main").getText().contains("Skip the message"), "the next message has not failed");
        browser.open("#/dead-letters?queue=" + stuck);
        browser.awaitText(".letters b", "no such customer");
        browser.awaitText(".letters small", "skipped by an operator: “the customer left”");
        JsonNode problems = broker.http().get("/api/v1/attention?queue=" + stuck).json();
        assertEquals(0, problems.get("urgent").intValue(), problems::toString);

        assertEquals("good", Broker.messages(broker.pop(stuck, "consumerGroup=billing&batch=1")).get(0).get("transactionId").textValue());
        JsonNode letters = broker.http().get("/api/v1/dlq?queue=" + stuck).json();
        assertEquals(1, letters.get("total").intValue());
        assertEquals("no such customer", letters.at("/messages/0/errorMessage").textValue());
    }
}
