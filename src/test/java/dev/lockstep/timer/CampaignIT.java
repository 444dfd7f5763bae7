package dev.lockstep.timer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Messages that are due just after another queue's campaign pass it. A trigger makes a small campaign last on any machine. */
@ArquillianTest
@RunAsClient
class CampaignIT {
    private static final int CAMPAIGN = 4000;
    private static final int TIMEOUTS = 3;
    private static final int PER_CALL = 250;
    private static final String PARTITIONS =
        "(select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?)";
    private static final String MESSAGES = " from lockstep.message where partition_id in " + PARTITIONS;

    private final Http http = Http.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String campaign = Broker.unique("campaign");
    private final String orders = Broker.unique("orders");

    private enum Kind { TIMER, DELAY }

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void slowDown() {
        database.execute("create function public.slowly() returns trigger language plpgsql as"
            + " $$ begin perform pg_sleep(0.04); return new; end $$");
        database.execute("create trigger slowly before insert on lockstep.message for each row"
            + " when (new.transaction_id like 'campaign-%00') execute function public.slowly()");
    }

    @AfterEach
    void cleanUp() {
        database.execute("drop function public.slowly cascade");
        http.delete("/api/v1/resources/queues/" + campaign);
    }

    @Test
    void timersPassACampaignInOnePartition() {
        assertPassed(Kind.TIMER, 1);
    }

    @Test
    @Tag("release")
    void timersPassACampaignWithAPartitionForEachReader() {
        assertPassed(Kind.TIMER, CAMPAIGN);
    }

    @Test
    @Tag("release")
    void delayedMessagesPassACampaignInOnePartition() {
        assertPassed(Kind.DELAY, 1);
    }

    @Test
    void delayedMessagesPassACampaignWithAPartitionForEachReader() {
        assertPassed(Kind.DELAY, CAMPAIGN);
    }

    private void assertPassed(Kind kind, int partitions) {
        send(kind, campaign, CAMPAIGN, partitions);
        send(kind, orders, TIMEOUTS, 1);
        try (BackgroundJobs.Pause paused = BackgroundJobs.ofTestServer().pause("timers", "delayed-messages")) {
            makeDue(campaign, 2);
            makeDue(orders, 1);
        }
        await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(300))
            .until(() -> database.number("select count(*)" + MESSAGES, campaign) == CAMPAIGN
                && database.number("select count(*)" + MESSAGES, orders) == TIMEOUTS);

        long passed = database.number("select count(*)" + MESSAGES + " and created_at > (select max(created_at)" + MESSAGES + ")",
            campaign, orders);
        assertTrue(passed >= CAMPAIGN / 4, "the timeouts passed " + passed + " messages");
        assertEquals(ids(orders, TIMEOUTS), inOrder(orders));
        if (partitions == 1) {
            assertEquals(ids(campaign, CAMPAIGN), inOrder(campaign));
        }
    }

    private List<String> inOrder(String queue) {
        return database.texts("select transaction_id" + MESSAGES + " order by message_offset", queue);
    }

    private static List<String> ids(String queue, int count) {
        return IntStream.range(0, count).mapToObj(i -> id(queue, i)).toList();
    }

    private static String id(String queue, int number) {
        return "%s-%04d".formatted(queue, number);
    }

    private void send(Kind kind, String queue, int count, int partitions) {
        IntFunction<Map<String, Object>> item = i -> kind == Kind.TIMER
            ? Map.of("op", "schedule", "queue", queue, "partition", "p" + i % partitions, "timerKey", "k" + i, "txn", id(queue, i),
                "delayMs", 3_600_000, "payload", "MQ==")
            : Map.of("queue", queue, "partition", "p" + i % partitions, "transactionId", id(queue, i), "delayMs", 3_600_000, "payload", 1);
        for (int first = 0; first < count; first += PER_CALL) {
            List<Map<String, Object>> items = IntStream.range(first, Math.min(count, first + PER_CALL)).mapToObj(item).toList();
            Http.Response response = kind == Kind.TIMER ? http.post("/api/v1/timers", items) : new Broker(http).push(items);
            assertEquals(2, response.status() / 100, response::text);
        }
    }

    private void makeDue(String queue, int secondsAgo) {
        String due = "due_at = now() - interval '" + secondsAgo + " seconds' + right(transaction_id, 4)::int * interval '1 microsecond'";
        database.execute("update lockstep.timer set " + due + " where queue_name = ?", queue);
        database.execute("update lockstep.delayed_message set " + due + " where partition_id in " + PARTITIONS, queue);
    }
}
