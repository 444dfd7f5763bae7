package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the guides work, and answer what their pages say. */
@ArquillianTest
@RunAsClient
class GuidesIT {
    private static final String NAMES = "\\b(payments|mails|welcomed|carts|monthly-report|unpaid|receipts|morning-report|reports|rows"
        + "|thumbnails|greetings|statements|newsletters|parcels|north|reminders|exports)\\b";

    private final Broker broker = Broker.ofTestServer();
    @TempDir
    private Path folder;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private String run(String page) throws IOException, InterruptedException {
        String output = PageCommands.run(PageCommands.of(page).replaceAll(NAMES, Broker.unique("$1"))
            .replace("\"initialMs\":1000", "\"initialMs\":1"), folder);
        assertFalse(output.contains("\"warnings\""), output);
        return output;
    }

    private static void assertInOrder(String output, String... parts) {
        assertTrue(Pattern.compile(Stream.of(parts).map(Pattern::quote).collect(Collectors.joining(".*")), Pattern.DOTALL)
            .matcher(output).find(), output);
    }

    @Test
    void theStepOfTheReadmePushesAndCounts() throws IOException, InterruptedException {
        assertInOrder(run("../README.md"), "\"success\":true", "\"value\":1", "\"data\":\"hello\"");
    }

    @Test
    void theSixthFailureMakesADeadLetter() throws IOException, InterruptedException {
        assertInOrder(run("retries.md"), "\"errorMessage\":\"the bank is down\"", "\"done\":1");
    }

    @Test
    void limitsAreSet() throws IOException, InterruptedException {
        assertInOrder(run("work-queues.md"), "\"ordered\":false", "\"rateLimit\":100", "\"limitKey\":\"/customer/id\"", "\"queued\"");
    }

    @Test
    void aLargeCustomerLeavesAConsumerFreeForASmallOne() throws IOException, InterruptedException {
        String queue = fairQueueWithOrdersOf("customer-7");
        assertEquals(3, popForFourConsumers(queue).size());

        broker.push(queue, "small/0", null, 0);
        assertEquals("small/0", pop(queue).get(0).get("partition").asText());
    }

    @Test
    void aSmallCustomerWaitsForOneTurnOfTheLargeOnesPartitions() throws IOException, InterruptedException {
        String queue = fairQueueWithOrdersOf("customer-7", "customer-8");
        Deque<JsonNode> running = new ArrayDeque<>(popForFourConsumers(queue));
        assertEquals(4, running.size());

        broker.push(queue, "small/0", null, 0);
        for (int turns = 0; !running.getLast().get("partition").asText().equals("small/0"); turns++) {
            assertTrue(turns <= 8, "the small customer still waits");
            broker.ack(running.remove(), "completed");
            running.addAll(Broker.messages(broker.pop(queue, "batch=1&wait=true")));
        }
    }

    /** Sets up the queue of "Fairness between customers", with 150 orders of each customer. */
    private String fairQueueWithOrdersOf(String... customers) throws IOException, InterruptedException {
        String queue = Pattern.compile("\"(statements[^\"]*)\"").matcher(run("work-queues.md")).results().findFirst().orElseThrow()
            .group(1);
        for (String customer : customers) {
            broker.push(IntStream.range(0, 150).mapToObj(order -> Broker.item(queue, customer + "/" + order % 4, null, order)).toList());
        }
        return queue;
    }

    private List<JsonNode> popForFourConsumers(String queue) {
        return IntStream.range(0, 4).mapToObj(consumer -> pop(queue)).flatMap(List::stream).toList();
    }

    private List<JsonNode> pop(String queue) {
        return Broker.messages(broker.pop(queue, "batch=1"));
    }

    @Test
    void aMarkerRefusesTheSecondStep() throws IOException, InterruptedException {
        String output = run("keys-and-locks.md");
        assertInOrder(output, "\"success\":true", "\"success\":false", "\"acquired\":true", "\"guard\"");
        assertTrue(output.lines().anyMatch(line -> line.contains("\"applied\":true") && line.contains("{\"items\":2}")), output);
    }

    @Test
    void aReportFollowsTheLastRow() throws IOException, InterruptedException {
        assertInOrder(run("bundles.md"), "\"scheduled\"", "\"open\":2", "\"lockstep-outcome\":\"done\"");
    }

    @Test
    void aTimerIsCancelledAndAScheduleShowsItsRuns() throws IOException, InterruptedException {
        assertInOrder(run("timers.md"), "\"scheduled\"", "\"cancelled\"", "\"nextRuns\"");
    }

    @Test
    void aFilteredGroupGetsOnlyTheHeavyParcel() throws IOException, InterruptedException {
        String output = run("filters.md");
        assertInOrder(output, "\"queued\"", "\"data\":{\"weight\":3}");
        assertFalse(output.contains("{\"weight\":1}"), output);
    }

    @Test
    void aReminderWaitsAmongTheDelayedMessages() throws IOException, InterruptedException {
        assertInOrder(run("messages.md"), "{\"order\":\"order-7\"}", "\"maxBacklog\":10000");
    }

    @Test
    void retentionIsSetAndTheStorageIsShown() throws IOException, InterruptedException {
        assertInOrder(run("storage.md"), "\"completedRetentionSeconds\":604800", "\"queues\"");
    }

    @Test
    void troubleshootingFindsAJobThatIsOlderThanItsGroup() throws IOException, InterruptedException {
        String queue = Broker.unique("reports");
        broker.push(queue, "Default", "report-7", "report-7");
        broker.pop(queue, "consumerGroup=late");

        String output = PageCommands.run(PageCommands.of("troubleshooting.md").replace("reports", queue), folder);

        assertInOrder(output, "\"verdict\"", "\"earlier\"", "\"late\"", "\"report-7\"", "\"distinctReasons\"");
    }
}
