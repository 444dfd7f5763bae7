package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.consumer.BeanCases;
import dev.lockstep.consumer.BeanDriver;
import dev.lockstep.consumer.ConsumerContract;
import dev.lockstep.consumer.ContainerCases;
import dev.lockstep.consumer.Stuck;
import dev.lockstep.consumer.Variants;
import dev.lockstep.host.FailingRow;
import dev.lockstep.host.HostRules;
import dev.lockstep.host.StockComparison;
import dev.lockstep.host.Visitor;
import dev.lockstep.host.WebApplications;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StockWildFly;
import dev.lockstep.worker.Neighbour;
import dev.lockstep.worker.setup.HeldStart;
import dev.lockstep.worker.setup.Starts;
import dev.lockstep.worker.setup.StartsBean;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The newest supported WildFly, which starts once for all tests. Those with an order take it from Artemis to Lockstep. The others come
 * after them, call {@link StockWildFly#onLockstep}, and undeploy what they deploy.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StockWildFlyIT implements LeavingArtemis {
    private static StockWildFly wildFly;

    @BeforeAll
    static void start() {
        wildFly = new StockWildFly();
        wildFly.start();
    }

    @AfterAll
    static void stop() {
        wildFly.close();
    }

    @Override
    public StockWildFly wildFly() {
        return wildFly;
    }

    @Test
    void namesASecondDataSourceUntilItIsMended() throws IOException {
        try (Ledger ledger = new Ledger(wildFly.onLockstep())) {
            ledger.namesASecondDataSourceUntilItIsMended();
        }
    }

    @Test
    void findsADataSourceThatASenderLooksUp() throws IOException {
        try (Ledger ledger = new Ledger(wildFly.onLockstep())) {
            ledger.findsADataSourceThatASenderLooksUp();
        }
    }

    @Test
    void namesTheBeansThatThePoolHasNoRoomFor() throws IOException {
        try (Ledger ledger = new Ledger(wildFly.onLockstep())) {
            ledger.namesTheBeansThatThePoolHasNoRoomFor();
        }
    }

    @Test
    void beansHaveTheirContextAndPayForTheirOwnMistakes() {
        ServerProcess server = wildFly.onLockstep().server();
        Neighbour neighbour = new Neighbour(new Broker(server.http()), wildFly.applications(), server.database());
        wildFly.deploy(Neighbour.withBeans());
        try {
            assertAll(
                () -> neighbour.assertFlushesBeforeItLocks("send sendAtFlush", "first", "second"),
                neighbour::assertEndsTransactionsInItsContext,
                () -> neighbour.awaitRows(neighbour.start("timed", "row hang"), "attempt2"),
                () -> neighbour.awaitRows(neighbour.start("regular", "leak throw"), "attempt2"),
                () -> neighbour.awaitRows(neighbour.start("listened", "leak"), "attempt2"),
                () -> neighbour.awaitNotes(neighbour.start("plain", "async"), "refused"),
                () -> neighbour.awaitNotes(neighbour.start("plain", "asyncLocal"), "accepted", "sent"),
                neighbour::awaitNoOpenTransaction);
        } finally {
            neighbour.releaseHanging();
            wildFly.undeploy("neighbour.war");
        }
    }

    @Test
    void beansThatAcceptDuplicatesShareTheirAcks() {
        ServerProcess server = wildFly.onLockstep().server();
        wildFly.deploy(DuplicateBeans.archive());
        try {
            new DuplicateBeans(server.http(), wildFly.applications(), server.database()).assertOnlyTheyShareAcks();
        } finally {
            wildFly.undeploy("duplicates.war");
        }
    }

    /** The measure for the same comparison in {@code DistributionIT}. */
    @Test
    @Tag("release")
    void runsWebApplicationsOnItsOwnListener() throws IOException {
        WebApplications.compared().forEach(wildFly.onLockstep()::deploy);
        try {
            new StockComparison(StockComparison.Server.STOCK, Visitor.of(wildFly.applicationsPort()), wildFly.server().log())
                .assertLikeStock();
            try (Management management = Management.of(wildFly.server().managementPort())) {
                HostRules.add(management, "default-server", "default-host");
            }
            HostRules.assertHold(Visitor.of(wildFly.applicationsPort()));
        } finally {
            WebApplications.compared().forEach(application -> wildFly.undeploy(application.getName()));
        }
    }

    @Test
    void errorsQuoteNoFailingRow() throws IOException {
        wildFly.onLockstep().deploy(FailingRow.application());
        try {
            FailingRow.assertQuoted(false, Visitor.of(wildFly.applicationsPort()));
        } finally {
            wildFly.undeploy("failing-row.war");
        }
    }

    /** Before Lockstep is installed, when its schema does not exist. */
    @Test
    @Order(0)
    void theInstallerRefusesASearchPathWithLockstepsSchema() {
        ServerProcess server = wildFly.server();
        List<String> before = server.configuration();
        server.database().execute("alter role postgres set search_path = shop, lockstep, public");
        try {
            server.installer("--force").assertEnded(1, "search_path of the role postgres has the schema lockstep", "Nothing was changed");
        } finally {
            server.database().execute("alter role postgres reset search_path");
        }
        assertEquals(before, server.configuration());
    }

    @Test
    void logsAnOutageOnce() throws IOException {
        try (Ledger ledger = new Ledger(wildFly.onLockstep())) {
            ledger.logsAnOutageOnce();
        }
    }

    @Test
    void beansTakeJobsOnlyAfterASuccessfulStart() {
        ServerProcess server = wildFly.onLockstep().server();
        new HeldStart(new Broker(server.http()), server.database()).assertOnlyASuccessfulStartTakesJobs(
            () -> wildFly.deploy(HeldStart.war("migrating.war", StartsBean.class, Starts.InListener.class)));
        wildFly.undeploy("migrating.war");
    }

    @Test
    void losesNoAttemptToAnUndeploymentOrAReload() throws IOException {
        try (Ledger ledger = new Ledger(wildFly.onLockstep())) {
            ledger.losesNoAttemptToAnUndeploymentOrAReload();
        }
    }

    /** The contract of all consumers, for message-driven beans. */
    @Nested
    class Beans implements ConsumerContract, ContainerCases, BeanCases {
        private static BeanDriver driver;

        @BeforeAll
        static void deploy() {
            driver = new BeanDriver(wildFly.onLockstep());
        }

        @AfterAll
        static void undeploy() {
            driver.close();
        }

        @Override
        public Variants variants() {
            return Variants.of(driver);
        }

        /** Slow here, because each kind of bean must be stopped separately. */
        @Override
        @Tag("release")
        @ParameterizedTest
        @EnumSource(names = {"IN_A_SLEEP", "IN_A_SOCKET", "IN_SQL", "IN_ITS_OWN_TRANSACTION"})
        public void aShutdownLeavesNothingBehind(Stuck stuck) {
            ConsumerContract.super.aShutdownLeavesNothingBehind(stuck);
        }

        @Override
        @Tag("release")
        @Test
        public void aShutdownDoesNotWaitForACallbackThatHangsAfterTheCommit() {
            ConsumerContract.super.aShutdownDoesNotWaitForACallbackThatHangsAfterTheCommit();
        }

        /** No test here, because a bean returns no result. */
        @Override
        public void anAbandonDoesNotCountTowardTheRetryLimit() {
            throw new UnsupportedOperationException();
        }

        /** No test here, because a bean returns no result. */
        @Override
        public void aResultDecidesTheOutcomeOfItsOwnMessage() {
            throw new UnsupportedOperationException();
        }
    }
}
