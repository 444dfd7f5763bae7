package dev.lockstep.peak;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Steps in transactional observers, and in transactions that have timed out. Each queue begins with one sale. */
@NullMarked
interface AfterCompletionCases {
    Shop shop();

    @ParameterizedTest
    @CsvSource({"persist onSuccess:apply commit, 1", "insert onSuccess:applyAtCommit commit, 1", "insert onSuccess:apply, 0",
        "insert interposed:apply commit, 1", "insert apply onFailure:apply, 1", "insert onFailure:apply commit, 0"})
    default void aStepAfterTheCompletionCommitsByItself(String script, int pushed) {
        String queue = shop().queue();
        assertEquals("ok", shop().run(queue, script).join());
        assertEquals(1 + pushed, shop().messages(queue, "p").size());
    }

    @Test
    default void aRefusalAfterTheCommitLeavesTheCommitAlone() {
        String queue = shop().queue();
        String outcome = shop().run(queue, "insert apply onSuccess:apply commit").join();
        assertTrue(outcome.startsWith("dev.lockstep.step.StepRefusedException"), outcome);
        shop().assertSales(2, queue);
    }

    @Test
    default void aStepAfterTheCommitOfAHandlerCommitsByItself() {
        String queue = shop().queue();
        shop().lockstep().push("peak-announced", queue, queue, queue);
        await().until(() -> shop().messages(queue, "p").size() == 2);
    }

    @Test
    default void aStepFailsInATransactionThatHasTimedOut() {
        String queue = shop().queue();
        List<CompletableFuture<String>> requests = Stream.of("commit timedOut:apply", "commit timedOut:applyAtCommit",
            "onSuccess:timedOut:apply commit").map(script -> shop().run(queue, script)).toList();

        for (CompletableFuture<String> request : requests) {
            assertTrue(request.join().contains(Shop.ON_PAYARA ? "EJBTransactionRolledbackException" : "REQUIRES_NEW"), request.join());
        }
        shop().assertSales(1, queue);
    }

    /** Payara frees the connection before an observer only if the transaction took it before the event. */
    @Test
    default void aBurstOfObserversDoesNotExhaustThePool() {
        String queue = shop().queue();
        String script = Shop.ON_PAYARA ? "persist flush onSuccess:apply work commit" : "onSuccess:apply persist flush work commit";
        Shop.assertNoneFails(shop().burst(40, queue, script));
        shop().assertSales(81, queue);
    }

    /** An interposed synchronization runs before its transaction's connection is free. */
    @Test
    @Tag("release")
    default void aStepThatFindsThePoolEmptyNamesTheRemedy() {
        String round = shop().queue();
        CompletableFuture<String> request = shop().run(round, "insert interposed:Lockstep.apply/1 commit");
        await().until(() -> shop().application().get("/peak/run?queue=" + round).text().contains("waiting"));

        Shop.assertNoneFails(List.of(shop().run(round, "commit fillPool"), request));

        String outcome = shop().application().get("/peak/run?queue=" + round).text();
        assertTrue(outcome.contains("REQUIRES_NEW: use applyAtCommit inside the transaction"), outcome);
    }
}
