package dev.lockstep.platform.database;

import static dev.lockstep.platform.database.OldNode.ORDERS;
import static dev.lockstep.platform.database.OldNode.SOON;
import static dev.lockstep.platform.database.OldNode.ok;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.console.Browser;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.OldInstallation;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** With a million finished partitions and a heap of 256 MB, no call or job runs into its deadline. The output has their times. */
@Tag("release")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MillionOrdersBeforeRelease {
    private static final int FINISHED = 1_000_000;

    private static OldNode node;

    @BeforeAll
    static void start() {
        TestDatabase database = TestDatabase.create("million");
        new SchemaMigration(database.dataSource(), new Schema(Schema.IN_CODE), "a test's database").run(Duration.ofSeconds(60));
        database.execute("insert into lockstep.queue (tenant, name, namespace, task, max_backlog) values (?, 'orders', '', '', 1000)",
            Caller.DEFAULT_TENANT);
        OldInstallation.addOrders(database, "orders", FINISHED, OldNode.GROUPS);
        OldInstallation.vacuum(database);
        node = new OldNode(ServerProcess.named("million").withHeap("256m").on(database)
            .running(LockstepArchive.fileWithJobControl("dev.lockstep.platform.database.orders")).start());
    }

    @AfterAll
    static void stop() {
        node.server().close();
    }

    @Test
    @Order(1)
    void eachKindOfConsumerGetsANewOrder() throws JMSException {
        try (JMSContext jms = node.messaging()) {
            Queue orders = jms.createQueue("orders");
            jms.createProducer().setProperty("JMSXGroupID", "new").setProperty("region", "eu").send(orders, "paid");

            assertEquals("paid", jms.createConsumer(orders, "region = 'eu'").receiveBody(String.class, 120_000));
            assertFalse(jms.createBrowser(orders).getEnumeration().hasMoreElements());
        }
        ok(node.broker().ack(ok(node.broker().pop("orders", "consumerGroup=billing&wait=true")).at("/messages/0"), "completed"));
        SOON.until(() -> Long.valueOf(1).equals(node.broker().position("mail", "orders", "new")));
    }

    @Test
    @Order(2)
    void eachRouteAnswersAndEachJobSucceeds() throws IOException {
        node.periodicJobs().forEach(job -> timed(job, () -> node.jobs().runOnce(job)));
        assertAll(node.routes().stream().map(route -> () -> timed(route, () -> node.visit(route))));
        assertTrue(node.get("/api/v1/messages/search?queue=orders&text=paid").get("searched").asInt() > 0);
        assertNoJobHasFailed();
    }

    @Test
    @Order(3)
    void theConsoleOpensAndSaysHowOldItsFiguresAre() {
        Assumptions.assumeTrue(Browser.isWanted());
        try (Browser browser = Browser.start(node.server().httpPort())) {
            browser.wide("light");
            for (String page : List.of("dead-letters", "timers", "schedules", "workers", "steps", "keys", "traces", "system", "storage",
                    "audit", "partitions/1", "messages/1/order-1%2F0")) {
                timed("#/" + page, () -> browser.open("#/" + page));
            }
            for (String page : List.of("", "queues", "queues/orders")) {
                timed("#/" + page, () -> browser.open("#/" + page));
                browser.awaitText("main", page.endsWith("orders") ? "As of" : "as of");
                browser.picture("million-" + page.replace('/', '-'));
            }
        }
    }

    @Test
    @Order(4)
    void groupsComeMoveAndGo() {
        String billing = "/api/v1/consumer-groups/billing/queues/orders";
        timed("a group for new orders", () -> assertEquals(204, node.broker().pop("orders", "consumerGroup=late").status()));
        timed("a group for all orders", () -> ok(node.broker().pop("orders", "consumerGroup=audit&subscriptionMode=all")));
        timed("a seek to the end", () -> node.change("POST", billing + "/seek", "{\"toEnd\":true}"));
        timed("a seek to the start", () -> node.change("POST", billing + "/seek", "{\"timestamp\":\"2000-01-01T00:00:00Z\"}"));
        assertEquals(FINISHED * OldInstallation.MESSAGES_PER_ORDER + 1, node.get(ORDERS + "/depth?group=billing").get("pending").asInt());
        timed("the groups' lag", () -> node.get("/api/v1/consumer-groups"));
        timed("deleting a group", () -> node.change("DELETE", billing, ""));
    }

    @Test
    @Order(5)
    void theQueueIsDeletedAndANewOneHasItsName() {
        timed("deleting the queue", () -> node.change("DELETE", ORDERS, ""));

        assertEquals(201, node.broker().push("orders", "order-1", "order-1/0", 1).status());
        assertEquals(0, ok(node.broker().pop("orders", "wait=true")).at("/messages/0/offset").asInt(-1));
        assertNoJobHasFailed();
    }

    private static void assertNoJobHasFailed() {
        assertEquals(List.of(), node.server().http().get("/metrics/prometheus").text().lines()
            .filter(line -> line.startsWith("lockstep_job_failures_total") && !line.matches(".* 0(\\.0)?")).toList());
    }

    private static void timed(String name, Runnable call) {
        long start = System.nanoTime();
        call.run();
        System.out.printf("%5.1f s  %s%n", (System.nanoTime() - start) / 1e9, name);
    }
}
