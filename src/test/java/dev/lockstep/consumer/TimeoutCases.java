package dev.lockstep.consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A call that exceeds its timeout fails its attempt, and holds nothing up. */
public interface TimeoutCases extends Cases {
    /** On Payara a transactional call keeps its slot until it returns, so the only slot of these consumers would stay taken. */
    @Test
    default void aCallThatIgnoresItsTimeoutIsLeftBehind() {
        boolean isPayara = "payara".equals(System.getProperty("test.server"));
        variants().with(Trait.TIMEOUT).where(variant -> !isPayara || !variant.has(Trait.TRANSACTIONAL)).together(Run::startWarm, run -> {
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
    default void aTimeoutLeavesNothingBehind(Stuck stuck) {
        // a list hangs twice, and on Payara each call that ignores its interrupt keeps one of the two slots
        boolean keepsSlots = stuck == Stuck.IN_A_SOCKET && "payara".equals(System.getProperty("test.server"));
        Variants timed = variants().with(Trait.TIMEOUT).where(variant -> !keepsSlots || !variant.has(Trait.LISTS));
        timed.where(stuck::appliesTo).together(run -> run.concurrency(2).startWarm(), run -> {
            run.push(stuck.script + " | ok", "ok").assertCommitted("0@2", "1@1");
            stuck.assertNoConnectionIsLeft(run);
            run.assertCommitted("0@2", "1@1");
        });
    }

    /** A list that fails leaves its other messages with the thread, even on a machine that is too busy for prefetching. */
    @Test
    default void aHangAfterTheCommitHoldsNoOtherJobUp() {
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
    default void aHangAfterTheRollbackDoesNotKeepTheJob() {
        variants().with(Trait.TIMEOUT, Trait.CALLBACKS).together(run -> run.concurrency(2).startWarm(), run -> {
            run.push("hangAfterRollback; throw | ok").assertCommitted("0@2");
            run.openGate();
            run.push("ok").assertCommitted("0@2", "1@1");
        });
    }

    @Test
    default void aTimeoutRaisesTheStopSignalAndTheResultDoesNotCount() {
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
