package dev.lockstep.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.OldInstallation;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Pops, seeks, purges, deletions and retention on a queue that has more finished partitions than one statement takes. */
@ArquillianTest
@RunAsClient
class OldQueueIT {
    private static final int ORDERS = 2100;
    private static final String BILLING = "consumerGroup=billing&subscriptionMode=all&batch=10";
    private static final String TO_END = "{\"toEnd\":true}";
    private static final String TO_START = "{\"timestamp\":\"2000-01-01T00:00:00Z\"}";
    private static final String HOLDS = RetentionHoldRepository.HOLDS.replace("?",
        "array(" + RetentionHoldRepository.CHOSEN.replace("between ? and ?", "> 0") + ")");

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final BackgroundJobs jobs = BackgroundJobs.ofTestServer();
    private final String queue = Broker.unique("old");
    private final String path = "/api/v1/resources/queues/" + queue;
    private String partitionIds;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void deleteQueue() {
        ok(broker.http().delete(path));
    }

    @Test
    void aSeekWritesOnlyTheCursorsThatItChanges() {
        fill(ORDERS);
        leaseInLastOrder();

        ok(seek("billing", TO_END).join());
        assertEquals(1, cursors("changes > 0"));
        assertEquals(1, cursors("committed = 5 and lease_id is null"));

        ok(seek("billing", TO_START).join());
        assertEquals(ORDERS, cursors("committed = -1"));
        ok(seek("audit", TO_END).join());
        assertEquals(ORDERS, cursors("consumer_group = 'audit' and committed >= 4"));
    }

    /** The seek waits in its first page for a consumer that is creating a cursor. */
    @Test
    void aSeekTakesTheEndsOfAllPartitionsAtOneMoment() throws SQLException {
        fill(ORDERS);
        try (Connection consumer = database.open(); Statement statement = consumer.createStatement()) {
            consumer.setAutoCommit(false);
            statement.execute("insert into lockstep.cursor (partition_id, consumer_group, committed) values ((" + partitionIds
                + ")[1], 'audit', 0)");
            CompletableFuture<Response> seek = seek("audit", TO_END);
            database.awaitWaiting(consumer, "0");
            assertEquals(201, broker.push(queue, "order-" + ORDERS, null, "late").status());
            consumer.commit();
            ok(seek.join());
        }

        assertEquals(ORDERS, cursors("consumer_group = 'audit' and committed = 4"));
    }

    @Test
    void aSeekThatFailsInItsLastPageMovesNothing() throws SQLException {
        fill(ORDERS);
        String mark = "((" + partitionIds + ")[" + ORDERS + "], 0, 'billing')";
        database.execute("insert into lockstep.dead_mark values " + mark);
        try (Connection holder = database.open(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("delete from lockstep.dead_mark where (partition_id, message_offset, consumer_group) = " + mark);
            CompletableFuture<Response> seek = seek("billing", TO_START);
            database.text("select pg_cancel_backend(pid) from pg_stat_activity where xact_start::text = ?",
                database.awaitWaiting(holder, "0"));
            assertEquals(503, seek.join().status());
        }

        assertEquals(0, cursors("committed <> 4"));
    }

    @Test
    void aPurgeLeavesFinishedCursorsAlone() {
        fill(ORDERS);
        leaseInLastOrder();

        assertEquals(ORDERS * OldInstallation.MESSAGES_PER_ORDER + 1, ok(broker.http().delete(path + "/messages")).get("purged").asInt());

        assertEquals(3, cursors("changes > 0"));
        assertEquals(3, cursors("committed = 5 and lease_id is null"));
        assertEquals(List.of(), Broker.messages(broker.pop(queue, "consumerGroup=audit&subscriptionMode=all")));
    }

    @Test
    void finishedCursorsGoAfterTheirQueueAndANewQueueIsUntouched() {
        fill(ORDERS);
        leaseInLastOrder();
        try (BackgroundJobs.Pause paused = jobs.pause("dropped-partition-cleanup")) {
            ok(broker.http().delete(path));
            assertEquals(3 * (ORDERS - 1), cursors("true"));
            broker.push(queue, "order-1", null, "new");
        }

        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> {
            jobs.runOnce("dropped-partition-cleanup");
            return cursors("true") == 0;
        });
        assertEquals(List.of("new"), ok(broker.pop(queue, BILLING)).findValuesAsText("data"));
    }

    @Test
    void aDeletedGroupStartsAgain() {
        fill(ORDERS);

        assertEquals(ORDERS, ok(broker.http().delete("/api/v1/consumer-groups/billing/queues/" + queue)).get("deletedPartitions").asInt());

        assertEquals(List.of(0L, 2L * ORDERS), List.of(cursors("consumer_group = 'billing'"), cursors("true")));
        assertEquals(5, Broker.messages(broker.pop(queue, BILLING + "&partitions=1")).size());
    }

    /** A pop that read the finished partitions would find the message of which no event tells. */
    @Test
    void theJobReadsFinishedPartitionsInPlaceOfPops() {
        fill(2 * ORDERS);
        try (BackgroundJobs.Pause paused = jobs.pause("readiness-refill")) {
            assertEquals(List.of(), Broker.messages(broker.pop(queue, BILLING)));
            database.execute("update lockstep.cursor set committed = 3 where partition_id = (" + partitionIds + ")[999]");
            assertEquals(List.of(), Broker.messages(broker.pop(queue, BILLING)));
            leaseInLastOrder();
        }

        assertEquals(1, Broker.messages(broker.pop(queue, BILLING + "&wait=true&timeout=30000")).size());
    }

    @Test
    void groupsWithoutCursorsDoNotMultiplyTheSearchForWhatHoldsRetention() throws SQLException {
        fill(500);
        ok(broker.http().post("/api/v1/configure",
            Map.of("queue", queue, "options", Map.of("retentionEnabled", true, "completedRetentionSeconds", 100_000_000))));
        long before = messageLookUpsOfHolds();
        OldInstallation.addAbandonedGroups(database, queue, 30);

        long more = messageLookUpsOfHolds() - before;
        assertTrue(more < 1000, "look-ups: " + more);
        assertEquals(15, database.number("select count(*) from (" + HOLDS + ") h "
            + "where oldest_at = (select min(created_at) from lockstep.message where partition_id = any (" + partitionIds + "))"));
    }

    private long messageLookUpsOfHolds() throws SQLException {
        try (Connection connection = database.open(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("set local jit = off; set local enable_seqscan = off; " + HOLDS);
            try (ResultSet row =
                     statement.executeQuery("select idx_scan from pg_stat_xact_user_tables where relid = 'lockstep.message'::regclass")) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    private void fill(int orders) {
        ok(broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of())));
        OldInstallation.addOrders(database, queue, orders, OldInstallation.GROUPS);
        partitionIds = database.text("""
            select quote_literal(array_agg(id order by id)) || '::bigint[]' from lockstep.partition
            where queue_id = (select id from lockstep.queue where name = ?)""", queue);
    }

    private void leaseInLastOrder() {
        broker.push(queue, "order-" + ORDERS, null, "more");
        assertEquals(List.of("more"), ok(broker.pop(queue, BILLING)).findValuesAsText("data"));
    }

    private CompletableFuture<Response> seek(String group, String target) {
        return broker.http().sendAsync("POST", "/api/v1/consumer-groups/" + group + "/queues/" + queue + "/seek", target);
    }

    private long cursors(String condition) {
        return database.number("select count(*) from lockstep.cursor where partition_id = any (" + partitionIds + ") and " + condition);
    }

    private static JsonNode ok(Response response) {
        assertEquals(200, response.status(), response::toString);
        return response.json();
    }
}
