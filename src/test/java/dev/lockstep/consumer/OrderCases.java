package dev.lockstep.consumer;

import static org.awaitility.Awaitility.await;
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

    /**
     * One job copies a cart to its order, and the next empties the cart. Each is idempotent, but their sequence is not. The last copy of
     * each round ends the lease, so that no further ack is accepted, as after a crash.
     */
    @Test
    default void aCrashLeavesNoOrderEmpty() {
        int rounds = 3;
        int jobs = 30;
        List<Trait> ackSeveral = List.of(Trait.MESSAGES_PER_ACK, Trait.LISTS);
        variants().where(variant -> !variant.has(Trait.TRANSACTIONAL) && ackSeveral.stream().noneMatch(variant::has)).each(run -> {
            String crash = "; once:sql:update lockstep.cursor set lease_until = clock_timestamp() where lease_until is not null"
                + " and partition_id in (select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id"
                + " where q.name = '" + run.queue + "'); clock";
            run.onOnePartition().startWarm();
            for (int round = 0; round < rounds; round++) {
                int before = run.notes("clock").size();
                run.push(jobs, job -> job % 2 == 1 ? "cart:empty" : "cart:copy" + (job == jobs - 2 ? crash : ""));
                await().until(() -> run.notes("clock").size() > before);
                // the server learns from a push that the partition is free
                run.push("cart:copy", "cart:empty").awaitSettled();
            }

            assertEquals(List.of(), run.notes("order").stream().filter(order -> order.endsWith("empty")).toList());
            assertEquals(rounds * (jobs + 2) + rounds, run.calls().size(), "each crash repeats one job");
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
