package dev.lockstep.consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Step;
import dev.lockstep.testkit.TestedLockstep;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How long a failed message waits. */
public interface BackoffCases extends Cases {
    @Test
    default void theDelayDoublesWithEachFailureUnlessTheJobSetsIt() {
        variants().together(run -> run.retryLimit(5).start(), run -> {
            String first = run.has(Trait.RESULTS) ? "clock; retry:500 | " : "clock; throw | ";
            run.push(first + "clock; throw | ".repeat(4) + "clock").assertCommitted("0@6");
            List<Long> times = run.notes("clock").stream().map(note -> Long.valueOf(note.split(" ")[1])).toList();
            for (int failures = 1; failures <= 5; failures++) {
                long least = failures == 1 && run.has(Trait.RESULTS) ? 500 : Driver.FIRST_DELAY.toMillis() << (failures - 1);
                assertTrue(times.get(failures) - times.get(failures - 1) >= least, "after failure " + failures + " of " + times);
            }
        });
    }

    /** A job that cannot choose its delay fails until the back-off is five minutes. */
    @Test
    default void theTestKitEndsABackOffAndASnooze() {
        variants().each(run -> {
            TestedLockstep tested = TestedLockstep.at(run.driver.server());
            int waits = run.has(Trait.RESULTS) ? 2 : 15;
            String failures = run.has(Trait.RESULTS) ? "retry:3600000 | snooze:3600000 | " : "throw | ".repeat(waits);
            run.retryLimit(waits).start().push(failures + "ok");
            IntStream.rangeClosed(1, waits + 1).forEach(calls -> await().until(() -> {
                tested.endDelays(run.queue);
                return run.calls().size() >= calls;
            }));
            await().until(() -> tested.endDelays(run.queue) == 0 && run.pending() == 0);
            run.assertCommitted("0@" + (waits + 1));
        });
    }

    /** If the 20 earlier deliveries were taken for failures, the message would wait for an hour. */
    @Test
    default void deliveriesWithoutAFailureDoNotLengthenTheDelay() {
        variants().where(variant -> !variant.has(Trait.LISTS)).each(run -> {
            run.push("throwOnce");
            for (int i = 0; i < 20; i++) {
                // what the client sends for an abandon, without its pause
                run.client.apply(new Step().ack(await().until(run::pop, popped -> !popped.isEmpty()).get(0).ack().retry()));
            }
            run.start().assertCommitted("0@22");
        });
    }
}
