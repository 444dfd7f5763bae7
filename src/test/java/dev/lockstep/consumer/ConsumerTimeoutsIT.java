package dev.lockstep.consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.spring.SpringDriver;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A call that exceeds its timeout fails its attempt, and holds nothing up. All kinds of consumers wait for it side by side. */
@ArquillianTest
@RunAsClient
class ConsumerTimeoutsIT implements Cases {
    private static final boolean IS_PAYARA = "payara".equals(System.getProperty("test.server"));

    private static ClientDriver client;
    private static SpringDriver spring;

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "consumers", order = 2, testable = false)
    static WebArchive application() {
        return DeployedDriver.archive();
    }

    @BeforeAll
    static void start() {
        if (!IS_PAYARA) {
            client = new ClientDriver();
            spring = new SpringDriver();
        }
    }

    @AfterAll
    static void stop() {
        if (!IS_PAYARA) {
            client.close();
            spring.close();
        }
    }

    /** The timeouts of remote consumers do not depend on the kind of server. */
    @Override
    public Variants variants() {
        return IS_PAYARA ? Variants.of(new HandlerDriver()) : Variants.of(new HandlerDriver(), client, spring);
    }

    /** On Payara a transactional call keeps its slot until it returns, so the only slot of these consumers would stay taken. */
    @Test
    void aCallThatIgnoresItsTimeoutIsLeftBehind() {
        variants().with(Trait.TIMEOUT).where(variant -> !IS_PAYARA || !variant.has(Trait.TRANSACTIONAL)).together(Run::startWarm, run -> {
            run.push("ok", "hang | ok", "ok", "hang").assertCommitted("0@1", "1@2", "2@1");
            run.assertDead(Map.of(3, "the handler timed out after 5 s"));
            run.openGate();
            await().until(() -> run.notes("returned").size() == run.notes("gate").size());
            run.push("ok").awaitSettled();
            if (run.has(Trait.TRANSACTIONAL)) {
                run.assertCommitted("0@1", "1@2", "2@1", "4@1");
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_A_SLEEP", "IN_A_SOCKET", "IN_SQL", "IN_ITS_OWN_TRANSACTION"})
    void aTimeoutLeavesNothingBehind(Stuck stuck) {
        // a list hangs twice, and on Payara each call that ignores its interrupt keeps one of the two slots
        boolean keepsSlots = stuck == Stuck.IN_A_SOCKET && IS_PAYARA;
        Variants timed = variants().with(Trait.TIMEOUT).where(variant -> !keepsSlots || !variant.has(Trait.LISTS));
        timed.where(stuck::appliesTo).together(run -> run.concurrency(2).startWarm(), run -> {
            run.push(stuck.script + " | ok", "ok").assertCommitted("0@2", "1@1");
            stuck.assertNoConnectionIsLeft(run);
            run.assertCommitted("0@2", "1@1");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_A_SOCKET_IN_TWO_OWN_TRANSACTIONS", "IN_SQL_IN_ITS_OWN_TRANSACTION"})
    @DisabledIfSystemProperty(named = "test.server", matches = "payara", disabledReason = "only handlers run there")
    void theTransactionsOfSpringEndWithoutTheirThread(Stuck stuck) {
        aTimeoutLeavesNothingBehind(stuck);
    }

    /** If the first transaction rolled back without an exception, the job would go on, and the second would record its progress. */
    @Test
    void aHandlerLearnsThatItsInterruptedTransactionHasRolledBack() {
        assertHandlersCommit("own:swallowInterrupt; own:ok | ok", "0@2");
    }

    @Test
    void aTransactionThatTheInterruptHasYetToStrikeRollsBack() {
        assertHandlersCommit("swallowInterrupt:keepFlag; own:gate | ok", "0@2");
    }

    @Test
    void aHandlersTransactionsBeforeAndAfterTheInterruptCommit() {
        assertHandlersCommit("own:ok; swallowInterrupt; own:ok; throw | ok", "0@1", "0@1", "0@2");
    }

    @Test
    void withoutAnInterruptACheckedExceptionStillCommits() {
        assertHandlersCommit("own:throw | ok", "0@1", "0@2");
    }

    private static void assertHandlersCommit(String script, String... calls) {
        Variants timed = Variants.of(new HandlerDriver()).with(Trait.TIMEOUT).where(variant -> !variant.has(Trait.LISTS));
        timed.together(run -> run.concurrency(2).start(), run -> {
            run.push(script).awaitSettled();
            await().untilAsserted(() -> assertEquals(List.of(calls), run.committed().stream().sorted().toList()));
        });
    }

    @Test
    @EnabledIfSystemProperty(named = "test.server", matches = "payara")
    void saysWhyTimedOutCallsKeepTheirSlots() {
        variants().with(Trait.TIMEOUT, Trait.TRANSACTIONAL).together(Run::startWarm, run -> {
            Supplier<String> report = () -> Http.ofTestServer().get("/api/v1/workers").json().findParents("queue").stream()
                .filter(handler -> handler.get("queue").asText().equals(run.queue)).toList().toString();
            String advice = "1 of its 1 slots take no messages";
            assertFalse(report.get().contains(advice));

            run.push("hang | ok");
            await().untilAsserted(() -> assertTrue(report.get().contains(advice), report));
            await().until(() -> Files.readString(Path.of(System.getProperty("test.server.log"))).contains(advice));

            run.openGate();
            run.assertCommitted("0@2");
            await().until(() -> !report.get().contains(advice));
        });
    }

    /** A list that fails leaves its other messages with the thread, even on a machine that is too busy for prefetching. */
    @Test
    void aHangAfterTheCommitHoldsNoOtherJobUp() {
        variants().with(Trait.TIMEOUT, Trait.CALLBACKS).together(run -> run.concurrency(2).startWithLists(), run -> {
            run.push("hangAfterCommit", "throwOnce", "ok", "ok").awaitGate();
            run.push("ok").awaitSettled().openGate();
            run.stop();
            List<Integer> jobs = run.committedJobs();
            assertEquals(List.of(0, 1, 2, 3, 4), run.has(Trait.ORDERED) ? jobs : jobs.stream().sorted().toList());
            assertEquals(List.of(), run.notes("interrupted"));
        });
    }

    @Test
    void aHangAfterTheRollbackDoesNotKeepTheJob() {
        variants().with(Trait.TIMEOUT, Trait.CALLBACKS).together(run -> run.concurrency(2).startWarm(), run -> {
            run.push("hangAfterRollback; throw | ok").assertCommitted("0@2");
            run.openGate();
            run.push("ok").assertCommitted("0@2", "1@1");
        });
    }

    @Test
    void aTimeoutRaisesTheStopSignalAndTheResultDoesNotCount() {
        variants().with(Trait.TIMEOUT).together(Run::startWarm, run -> {
            run.push("untilStopped | ok").awaitSettled();
            assertEquals(List.of("0@1", "0@2"), run.calls());
            await().until(() -> run.notes("stopped").size() == 1);
            if (run.has(Trait.TRANSACTIONAL)) {
                run.assertCommitted("0@2");
            }
        });
    }
}
