package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.step.Step;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which messages may pass each other. */
public interface OrderCases extends Cases {
    /** The slow jobs take so long that the messages that were prefetched behind them are released. */
    @Test
    default void slowJobsAndFailuresKeepTheOrder() {
        variants().where(variant -> variant.has(Trait.ORDERED) || variant.has(Trait.FIFO)).together(Run::startWarm, run -> {
            run.push(40, job -> job % 13 == 12 ? "work:" + (150 + 10 * job) : job == 1 ? "throw | ok" : "ok").awaitSettled();
            assertEquals(IntStream.range(0, 40).mapToObj(job -> job + (job == 1 ? "@2" : "@1")).toList(), run.committed());
        });
    }

    @Test
    default void aRetryFromBeforeTheStartKeepsItsPlace() {
        variants().where(variant -> variant.has(Trait.ORDERED) || variant.has(Trait.FIFO)).together(run -> run.push("ok"), run -> {
            run.client.apply(new Step().ack(run.pop().get(0).ack().failed("earlier").delay(Duration.ofSeconds(1))));
            run.push("ok").start().awaitSettled();
            assertEquals(List.of("0@2", "1@1"), run.committed());
        });
    }
}
