package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.PayaraServer;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.setup.HeldStart;
import dev.lockstep.worker.setup.Starts;
import dev.lockstep.worker.setup.StartsBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Message-driven beans on Payara Server. Only the profile {@code payara} runs this class; on WildFly, {@code OwnWildFlyIT} has its cases.
 */
@ArquillianTest
@RunAsClient
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MessagingOnPayara {
    private static boolean isSwitched;

    private final PayaraServer server = new PayaraServer();
    private final LeavingOpenMq habits = new LeavingOpenMq();

    @ArquillianResource
    private Deployer deployer;

    @Deployment(name = "lockstep", testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "shop", testable = false, managed = false)
    static WebArchive shop() {
        return MessageDrivenShop.archive();
    }

    @Deployment(name = "crowd", testable = false, managed = false)
    static WebArchive crowd() {
        return ManyBeans.archive("jdbc/lockstep");
    }

    @Deployment(name = "sources", testable = false, managed = false)
    static WebArchive sources() {
        return ShrinkWrap.create(WebArchive.class, "sources.war").addClass(TwoSourcesBean.class);
    }

    @Deployment(name = "migrating", testable = false, managed = false)
    static WebArchive migrating() {
        return HeldStart.war("migrating.war", StartsBean.class, Starts.InListener.class);
    }

    @Deployment(name = "stopping", testable = false, managed = false)
    static WebArchive stopping() {
        return ShrinkWrap.create(WebArchive.class, "stopping.war").addClass(SlowStop.class);
    }

    /** No earlier test may have switched the domain. The shop's crash is also the restart that the switch needs. */
    @Test
    @Order(1)
    void runsMessageDrivenBeans() throws Exception {
        habits.runOnOpenMq();
        isSwitched = true;
        try {
            assertAll(habits::switchToLockstep, this::runOtherApplications, habits::assertSameEffects);
        } finally {
            server.undeploy("habits");
        }
    }

    /** Before a test gives the adapter a {@code maxSession}. */
    @Test
    @Order(2)
    void manyBeansTakeTurns() {
        if (!isSwitched) {
            server.installJms();
        }
        deployer.deploy("crowd");
        try {
            new ManyBeans(Http.ofTestServer(), Http.to(Integer.getInteger("test.http.port")), TestDatabase.ofTestServer())
                .assertTakeTurns(() -> { });
        } finally {
            deployer.undeploy("crowd");
        }
    }

    @Test
    @Order(3)
    void anUpdateMovesFactoriesOnlyOnRequest() throws Exception {
        if (!isSwitched) {
            runsMessageDrivenBeans();
        }
        try {
            assertAll(habits::assertAnUpdateOnlyWarns, habits::assertTheOptionMovesFactories, habits::assertAnEarlySenderNamesTheRemedy,
                habits::assertAStoppedAdapterNamesItsBeans);
        } finally {
            server.undeploy("habits");
        }
    }

    @Test
    @Order(4)
    void aFailureCountsUnlessTheApplicationIsStopping() {
        if (!isSwitched) {
            server.installJms();
        }
        Broker broker = Broker.ofTestServer();
        TestDatabase database = TestDatabase.ofTestServer();
        database.execute("create table public.stop_books (); create sequence public.stop_calls");
        broker.http().post("/api/v1/configure", Map.of("queue", SlowStop.QUEUE, "options", Map.of("ordered", false, "retryLimit", 0)));
        Callable<List<String>> deadLetters = () -> broker.http().get("/api/v1/dlq?queue=" + SlowStop.QUEUE).json()
            .findValuesAsText("transactionId");
        deployer.deploy("stopping");
        broker.push(SlowStop.QUEUE, "Default", "running", "job");
        Awaitility.await().until(deadLetters, List.of("running")::equals);

        CompletableFuture<Void> undeployment;
        try (SqlSession holder = SqlSession.open(database).run("lock table public.stop_books")) {
            undeployment = CompletableFuture.runAsync(() -> server.undeploy("stopping"));
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> database.number(
                "select count(*) from pg_locks where relation = 'public.stop_books'::regclass and not granted") > 0);
            long calls = database.number("select last_value from public.stop_calls");
            broker.push(SlowStop.QUEUE, "Default", "stopping", "job");
            Awaitility.await().until(() -> database.number("select last_value from public.stop_calls") > calls);
        }
        undeployment.join();

        List<JsonNode> left = Broker.messages(broker.pop(SlowStop.QUEUE, "wait=true&timeout=5000"));
        assertEquals(List.of("stopping"), left.stream().map(job -> job.get("transactionId").asText()).toList());
    }

    private void runOtherApplications() throws Exception {
        server.nameThePool("jdbc/orders");
        new HeldStart(Broker.ofTestServer(), TestDatabase.ofTestServer())
            .assertOnlyASuccessfulStartTakesJobs(() -> deployer.deploy("migrating"));
        deployer.undeploy("migrating");
        deployer.deploy("sources");
        try {
            Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertEquals(List.of("jdbc/__default"),
                Broker.ofTestServer().http().get("/api/v1/attention").json().findParents("kind").stream()
                    .filter(item -> item.get("kind").asText().equals("second_data_source")).map(item -> item.get("name").asText())
                    .toList()));
        } finally {
            deployer.undeploy("sources");
        }
        deployer.deploy("shop");
        try {
            new MessageDrivenShop(Broker.ofTestServer(), Http.to(Integer.getInteger("test.http.port")), TestDatabase.ofTestServer())
                .check(server::kill9, server::startAgain);
            assertEquals(4, habits.concurrency("shop.OrderBean"), "Payara's default pool raises nothing");
        } finally {
            deployer.undeploy("shop");
        }
    }
}
