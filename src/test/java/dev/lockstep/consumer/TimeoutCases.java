package dev.lockstep.consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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

    @Test
    default void aTimeoutCancelsAStatement() {
        variants().with(Trait.TIMEOUT, Trait.TRANSACTIONAL).together(Run::startWarm, run -> {
            run.push("sql:select pg_sleep(300), '" + run.id + "' | ok", "ok").assertCommitted("0@2", "1@1");
            await().until(() -> run.database.number("select count(*) from pg_stat_activity where state = 'active' and query like ?",
                "select pg_sleep(300), '" + run.id + "%") == 0);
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
