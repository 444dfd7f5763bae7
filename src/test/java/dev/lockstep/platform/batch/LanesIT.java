package dev.lockstep.platform.batch;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The server has four lanes. */
@ArquillianTest
@RunAsClient
class LanesIT {
    private static final int BACKLOG = 200;
    private static final String STORED = """
        from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
        where q.name = ?""";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String queue = Broker.unique("lanes");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void aSlowBatchOfPushesDelaysNoOtherPartition() throws Exception {
        fill();
        passesASlowOne("insert on lockstep.message", partition -> broker.push(queue, partition, null, 1));
    }

    @Test
    void aSlowBatchOfStepsDelaysNoOtherPartition() throws Exception {
        fill();
        passesASlowOne("insert on lockstep.message", partition -> broker.commit(new StepRequest().push(queue, partition, null, 1)));
    }

    @Test
    void aSlowBatchOfAcksDelaysNoOtherPartition() throws Exception {
        fill();
        Map<String, JsonNode> popped = new HashMap<>();
        Broker.messages(broker.pop(queue, "batch=2&partitions=2"))
            .forEach(message -> popped.put(message.get("partition").textValue(), message));
        passesASlowOne("update on lockstep.cursor", partition -> broker.ack(popped.get(partition), "completed"));
    }

    @Test
    void aBacklogOfTimersIsDividedAndKeepsItsOrder() {
        Response set = broker.http().post("/api/v1/timers", IntStream.range(0, BACKLOG).mapToObj(i -> Map.of("op", "schedule",
            "queue", queue, "partition", "p" + i % 8, "timerKey", name(i), "txn", name(i), "delayMs", 200, "payload", "MQ=="))
            .toList());

        assertEquals(200, set.status(), set.text());
        assertDividedInOrder();
    }

    @Test
    void aBacklogOfDelayedMessagesIsDividedAndKeepsItsOrder() {
        Response pushed = broker.push(IntStream.range(0, BACKLOG).mapToObj(i -> Map.<String, Object>of("queue", queue,
            "partition", "p" + i % 8, "transactionId", name(i), "delayMs", 200, "payload", i)).toList());

        assertEquals(201, pushed.status(), pushed.text());
        assertDividedInOrder();
    }

    private static String name(int number) {
        return "m%03d".formatted(number);
    }

    private void assertDividedInOrder() {
        await().atMost(Duration.ofSeconds(60)).until(() -> database.number("select count(*) " + STORED, queue) == BACKLOG);
        assertTrue(database.number("select count(distinct m.xmin::text) " + STORED, queue) > 1);
        assertEquals(IntStream.range(0, BACKLOG).mapToObj(LanesIT::name).toList(),
            database.texts("select m.transaction_id " + STORED + " order by m.message_offset, p.name", queue));
    }

    private void fill() {
        List.of("slow", "free").forEach(partition -> broker.push(queue, partition, null, 0));
    }

    /** A trigger holds the call for the partition {@code slow} inside its batch, until that for {@code free} has been answered. */
    private void passesASlowOne(String write, Function<String, Response> call) throws Exception {
        long slow = database.number("select p.id " + STORED + " and p.name = 'slow'", queue);
        database.execute("""
            create function slow_lane() returns trigger language plpgsql as 'begin perform pg_advisory_xact_lock(6464); return null; end';
            create trigger slow_lane after %s for each row when (new.partition_id = %d) execute function slow_lane()"""
            .formatted(write, slow));
        try (Connection holder = database.open(); Statement statement = holder.createStatement()) {
            statement.execute("select pg_advisory_lock(6464)");
            CompletableFuture<Response> waiting = CompletableFuture.supplyAsync(() -> call.apply("slow"));
            database.awaitWaiting(holder, "");

            assertSucceeded(call.apply("free"));

            assertFalse(waiting.isDone());
            statement.execute("select pg_advisory_unlock(6464)");
            assertSucceeded(waiting.get(60, TimeUnit.SECONDS));
        } finally {
            database.execute("drop function slow_lane() cascade");
        }
    }

    private static void assertSucceeded(Response response) {
        assertTrue(response.status() < 300 && !response.text().contains("\"success\":false"), response.text());
    }
}
