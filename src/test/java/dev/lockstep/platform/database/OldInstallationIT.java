package dev.lockstep.platform.database;

import static dev.lockstep.platform.database.OldNode.SOON;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.console.Browser;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.OldInstallation;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what calls and jobs cost before and after an installation has aged. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class OldInstallationIT {
    private static final int ORDERS = 2000;
    /** An order has a partition and three cursors. */
    private static final int ROWS_OF_A_LOOK = 4;

    private static TestDatabase database;
    private static OldNode node;
    private static Management management;

    /** Rows read, and bytes written to temporary files. */
    private record Cost(long rows, long bytes) {
        Cost minus(Cost other) {
            return new Cost(rows - other.rows, bytes - other.bytes);
        }
    }

    @BeforeAll
    static void start() {
        database = TestDatabase.create("old");
        new SchemaMigration(database.dataSource(), new Schema(Schema.IN_CODE), "a test's database").run(Duration.ofSeconds(60));
        // a few thousand rows then spill to the disk as a million do
        database.execute("alter database old set work_mem = '64kB'");
        // for the first test
        database.execute("alter function lockstep.first_offset_since rename to hidden");
        node = new OldNode(ServerProcess.named("old").running(LockstepArchive.fileWithJobControl()).on(database)
            .with("LOCKSTEP_METRICS_MAX_LOAD_PERCENT", "100").start());
        management = Management.of(node.server().managementPort());
        node.jobs().runOnce("bundle-indexes");
        node.jobs().pauseAll();
        node.jobs().pause("readiness-refill");
        age("orders", 1_000_000);
    }

    @AfterAll
    static void stop() throws IOException {
        try (ServerProcess process = node.server(); Management client = management) {
            // resources close from right to left
        }
    }

    @Test
    @Order(1)
    void aNodeWithoutStatisticsSaysSo() {
        try {
            assertEquals(List.of("statistics_old"), node.get("/api/v1/attention").findValuesAsText("kind"));
            JsonNode summary = node.get("/api/v1/resources/summary");
            assertEquals("attention", summary.at("/attention/verdict").asText());
            assertTrue(summary.get("backlogs").isNull(), "unknown is not empty");
            assertEquals(503, node.server().http().get("/api/v1/resources/backlogs").status());
            node.jobs().runOnce("attention");
            assertTrue(node.server().http().get("/metrics/prometheus").text().lines()
                .anyMatch(line -> line.matches("lockstep_attention_items.*statistics_old.*urgent.* 1(\\.0)?")));
        } finally {
            database.execute("alter function lockstep.hidden rename to first_offset_since");
        }
        if (Browser.isWanted()) {
            try (Browser browser = Browser.start(node.server().httpPort())) {
                browser.wide("light");
                browser.open("#/");
                browser.awaitText("main", "have not been read");
                browser.picture("no-figures");
                browser.open("#/queues/orders");
                browser.awaitText("main", "billing");
            }
        }
        node.jobs().runOnce("statistics");
        assertEquals(1, node.get("/api/v1/resources/summary").at("/backlogs/total").asInt());
    }

    @Test
    @Order(2)
    void aFinishedPartitionCostsHotCallsNothingAndAllElseAFewLooks() throws IOException {
        node.bound("small", 1000);
        Map<String, Runnable> hot = Map.of("an order", OldInstallationIT::order, "a selector's peek", () -> deliverable("orders"),
            "a push to a small queue", () -> assertEquals(201, node.broker().push("small", "p", null, 1).status()),
            "the depth of a small queue", () -> node.get("/api/v1/resources/queues/small/depth"));
        Map<String, Runnable> all = new TreeMap<>(hot);
        node.routes().forEach(route -> all.put(route, () -> node.visit(route)));
        node.periodicJobs().forEach(job -> all.put(job, () -> node.jobs().runOnce(job)));
        node.jobs().runOnce("statistics");
        hot.values().forEach(Runnable::run);
        Map<String, Cost> young = costs(all);

        age("orders", 1_000_000);

        Map<String, Cost> old = costs(all);
        assertTrue(old.get("statistics").rows() >= ORDERS * ROWS_OF_A_LOOK);
        assertAll(all.keySet().stream().map(name -> () -> {
            Cost more = old.get(name).minus(young.get(name));
            assertTrue(more.rows() < (hot.containsKey(name) ? ORDERS / 4 : 7 * ROWS_OF_A_LOOK * ORDERS) && more.bytes() < 1200 * ORDERS,
                name + ": " + more);
        }));
    }

    @Test
    @Order(3)
    void abandonedGroupsDoNotMultiplyTheLook() {
        age("abandoned", 0);
        OldInstallation.addAbandonedGroups(database, "abandoned", 2);
        Map<String, Runnable> counts = new TreeMap<>(Map.of("statistics", () -> node.jobs().runOnce("statistics")));
        Stream.of("resources/queues/abandoned/states", "resources/queues/abandoned/depth", "resources/queues", "consumer-groups")
            .forEach(route -> counts.put(route, () -> node.get("/api/v1/" + route)));
        Map<String, Cost> withFew = costs(counts);

        database.execute("delete from lockstep.consumer_group where name like 'abandoned%'");
        OldInstallation.addAbandonedGroups(database, "abandoned", 30);

        Map<String, Cost> withMany = costs(counts);
        assertAll(counts.keySet().stream().map(name -> () -> {
            Cost more = withMany.get(name).minus(withFew.get(name));
            assertTrue(more.rows() < 3 * ROWS_OF_A_LOOK * ORDERS && more.bytes() < 200 * ORDERS, name + ": " + more);
        }));
        assertEquals(ORDERS * OldInstallation.MESSAGES_PER_ORDER,
            node.get("/api/v1/resources/queues/abandoned/depth").get("pending").asInt());
    }

    @Test
    void aLargeQueueRefusesPushesOnlyWhileItIsFull() {
        age("bounded", 3);
        for (String order : List.of("order-7", "new", "order-1999")) {
            assertEquals(201, node.broker().push("bounded", order, null, 1).status());
            node.jobs().runOnce("full-queues");
        }
        SOON.until(() -> isFull("bounded"));
        assertEquals(429, node.broker().push("bounded", "refused", null, 1).status());

        node.settle("bounded", "order-7");

        SOON.until(() -> !isFull("bounded"));
        assertEquals(201, node.broker().push("bounded", "accepted", null, 1).status());
    }

    @Test
    void aSelectorSeesAllThatWaitsInALargeQueue() {
        age("selected", 0);
        node.broker().push("selected", "order-1", null, 1);
        assertEquals(List.of("order-1"), deliverable("selected"));

        node.broker().push("selected", "order-2", null, 1);
        JsonNode leased = Broker.messages(node.broker().pop("selected/partition/order-1", "batch=1")).get(0);
        assertEquals(List.of("order-2"), deliverable("selected"));

        // neither is announced
        String ofOrder = " where partition_id = " + leased.get("partitionId").asText();
        node.jobs().runOnce("unfinished-partitions");
        database.execute("update lockstep.cursor set lease_until = now()" + ofOrder + " and lease_id is not null");
        assertEquals(List.of("order-1", "order-2"), deliverable("selected"));
        database.execute("update lockstep.cursor set committed = 3" + ofOrder + " + 2");
        node.jobs().resume("unfinished-partitions");
        SOON.pollInterval(Duration.ofMillis(250)).until(() -> deliverable("selected").contains("order-3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&status=completed"})
    void aListHasTheNewestMessagesOfAllPartitions(String status) {
        String queue = Broker.unique("listed");
        node.bound(queue, 0);
        OldInstallation.addOrders(database, queue, 50, OldNode.GROUPS);

        assertEquals(List.of("order-50/0", "order-49/4"), node.get("/api/v1/messages?from=2000-01-01T00:00:00Z&limit=2&offset=4&queue="
            + queue + status).get("messages").findValuesAsText("transactionId"));
    }

    private static void age(String queue, int maxBacklog) {
        node.bound(queue, maxBacklog);
        OldInstallation.addOrders(database, queue, ORDERS, OldNode.GROUPS);
        OldInstallation.vacuum(database);
    }

    private static void order() {
        String order = Broker.unique("new");
        assertEquals(201, node.broker().push("orders", order, null, 1).status());
        node.settle("orders", order);
    }

    /** Asks with a delayed message, which does not count. */
    private static boolean isFull(String queue) {
        node.jobs().runOnce("full-queues");
        return node.broker().push(List.of(Map.of("queue", queue, "payload", 1, "delayMs", 3_600_000))).status() == 429;
    }

    private static List<String> deliverable(String queue) {
        return node.post("/api/v1/pull/peek", Map.of("queue", queue, "partition", "", "deliverable", true)).findValuesAsText("partition");
    }

    private static Map<String, Cost> costs(Map<String, Runnable> calls) {
        Map<String, Cost> costs = new TreeMap<>();
        Cost before = total();
        for (Map.Entry<String, Runnable> call : calls.entrySet()) {
            call.getValue().run();
            Cost after = total();
            costs.put(call.getKey(), after.minus(before));
            before = after;
        }
        return costs;
    }

    /** PostgreSQL adds a session's counts when the session ends. */
    private static Cost total() {
        String sessions = "select pid from pg_stat_activity where datname = current_database() and application_name = 'lockstep'";
        List<String> ending = database.texts(sessions);
        management.execute("flush-all-connection-in-pool", request -> { }, "subsystem", "datasources", "data-source", "LockstepDS");
        SOON.pollDelay(Duration.ZERO).until(() -> Collections.disjoint(ending, database.texts(sessions)));
        List<String> sums = database.texts("""
            select sum(pg_stat_get_tuples_returned(oid)) from pg_class where relnamespace = 'lockstep'::regnamespace
            union all
            select temp_bytes from pg_stat_database where datname = current_database()""");
        return new Cost(Long.parseLong(sums.get(0)), Long.parseLong(sums.get(1)));
    }
}
