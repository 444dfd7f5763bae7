package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.PayaraServer;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.setup.HeldStart;
import dev.lockstep.worker.setup.Starts;
import dev.lockstep.worker.setup.StartsBean;
import java.time.Duration;
import java.util.List;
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

    @Deployment(name = "sources", testable = false, managed = false)
    static WebArchive sources() {
        return ShrinkWrap.create(WebArchive.class, "sources.war").addClass(TwoSourcesBean.class);
    }

    @Deployment(name = "migrating", testable = false, managed = false)
    static WebArchive migrating() {
        return HeldStart.war("migrating.war", StartsBean.class, Starts.InListener.class);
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

    @Test
    @Order(2)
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
