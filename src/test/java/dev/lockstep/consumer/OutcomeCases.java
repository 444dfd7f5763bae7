package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What becomes of a message and of its job's work. */
public interface OutcomeCases extends Cases {
    @Test
    default void aFailureIsUndoneAndRetriedUpToTheLimit() {
        variants().each(run -> {
            run.startWarm().push("ok", "throw", "ok", "throw | ok", "error", "final | ok", "ok");
            run.assertCommitted("0@1", "2@1", "3@2", "6@1");
            run.assertDead(Map.of(1, "the bank is down", 4, "an error", 5, "FinalException"));
            assertEquals(List.of("1@2", "3@2", "4@2"), run.calls().stream().filter(call -> !call.endsWith("@1")).sorted().toList());
            assertTrue(run.has(Trait.LISTS) || run.calls().size() == 10, () -> run.calls().toString());
        });
    }

    @Test
    default void theErrorLeavesOutTheTextOfAMapper() {
        variants().each(run -> {
            run.startWarm().push("mapper", "ok");
            run.assertCommitted("1@1");
            run.assertDead(Map.of(0, "MessageConversionException: (left out, because it may quote the payload)"));
        });
    }

    @Test
    default void aResultDecidesTheOutcomeOfItsOwnMessage() {
        variants().with(Trait.RESULTS).each(run -> {
            run.startWarm().push("ok", "dead:no such customer | ok", "retry:0 | ok", "ok", "retry:0", "null", "retry:-1 | ok", "ok");
            run.assertCommitted("0@1", "2@2", "3@1", "7@1");
            run.assertDead(Map.of(1, "no such customer", 4, "", 5, run.driver.errorOfNullResult(), 6, "a delay is"));
            assertEquals(List.of("2@2", "4@2", "5@2"), run.calls().stream().filter(call -> !call.endsWith("@1")).sorted().toList());
            assertTrue(run.has(Trait.LISTS) || run.calls().size() == 11, () -> run.calls().toString());
        });
    }

    /**
     * The first jobs make the consumer prefetch, and the slow one ends before those messages become stale. This leaves out variants that
     * pop during a job, because a slow response can deliver any message late. A list gets all its messages at once.
     */
    @Test
    default void aMessageThatExpiresBehindASlowJobIsNotHandled() {
        Variants single = variants().where(variant -> !variant.has(Trait.LISTS));
        single.where(variant -> variant.has(Trait.ORDERED) || variant.has(Trait.FIFO) || variant.has(Trait.JMS_CONTAINER)
                || !variant.has(Trait.PREFETCH)).each(run -> {
            run.startWarm().pushExpiring(3, Duration.ofMillis(200), "ok", "ok", "work:220", "ok", "ok");
            run.assertCommitted("0@1", "1@1", "2@1", "4@1");
            run.assertDead(Map.of(3, "expired before it was delivered"));
        });
    }
}
