package dev.lockstep.consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.step.Cancellation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When a job is asked to stop. */
public interface StopSignalCases extends Cases {
    @Test
    default void aStopRaisesTheSignalAndACallThatEndsInTimeIsAcked() {
        variants().with(Trait.STOP_SIGNAL).each(run -> {
            run.start().push("untilStopped").awaitGate();
            assertEquals(List.of(), run.notes("stopped"));
            run.stop();
            assertEquals(List.of("0"), run.notes("stopped"));
            run.assertCommitted("0@1");
        });
    }

    /** The jobs wait before the consumer starts, so that several of them get one lease. */
    @Test
    default void anOperatorWhoTakesOneMessageStopsOnlyItsJob() {
        variants().with(Trait.STOP_SIGNAL).where(variant -> !variant.has(Trait.TRANSACTIONAL) && !variant.has(Trait.MAX_IN_FLIGHT))
            .where(variant -> variant.has(Trait.ORDERED) || !variant.has(Trait.LISTS)).each(run -> {
                run.concurrency(4).partitions(4).leaseSeconds(12).push(4, job -> "untilStopped | ok").start();
                await().until(() -> run.notes("gate").size() == 4);
                run.control("release", 1);
                run.control("skip", 2);
                await().until(() -> run.notes("stopped").size() >= 2 && run.calls().contains("1@2"));
                run.openGate();
                run.awaitSettled().assertDead(Map.of(2, ""));
                assertEquals(List.of("1 lost", "2 lost"), run.notes("stopped").stream().sorted().toList());
            });
    }

    @Test
    default void anAbortRaisesTheSignal() {
        variants().with(Trait.STOP_SIGNAL).together(run -> run.leaseSeconds(12), run -> {
            if (!AbortCases.locksItsJob(run)) {
                run.startWarm().push("untilStopped", "ok", "ok").awaitGate();
                assertEquals(Cancellation.CANCELLED, run.abort(0));
                await().until(() -> !run.notes("stopped").isEmpty());
                run.awaitSettled().assertDead(Map.of());
                assertEquals(List.of(run.has(Trait.TRANSACTIONAL) ? "0" : "0 lost"), run.notes("stopped"));
                assertEquals(List.of("1@1", "2@1"), run.committed().stream().filter(call -> !call.startsWith("0@")).sorted().toList());
            }
        });
    }

    @Test
    default void aTransactionalCallIsNotStoppedByTheEndOfItsLease() {
        variants().with(Trait.STOP_SIGNAL, Trait.TRANSACTIONAL).together(run -> run.leaseSeconds(2).startWarm(), run -> {
            run.push("work:3000; untilStopped").awaitGate();
            run.openGate();
            run.awaitSettled();
            assertEquals(List.of(0), run.committedJobs());
            assertEquals(List.of(), run.notes("stopped"));
        });
    }
}
