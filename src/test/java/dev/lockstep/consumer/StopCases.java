package dev.lockstep.consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.step.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a stop leaves behind. */
public interface StopCases extends Cases {
    @Test
    default void aStopUnderLoadLeavesNoLeaseAndCostsNoAttempt() {
        variants().each(run -> {
            run.concurrency(3).partitions(4).startWarm().push(40, job -> job < 12 ? "ok" : "gate; work:20").awaitGate();
            run.openGate();
            run.stop();
            assertEquals(run.calls().stream().sorted().toList(), run.committed().stream().sorted().toList());
            assertAvailable(run, 40 - run.committed().size());
        });
    }

    @Test
    default void anIdleConsumerTakesNothingAfterItsStop() {
        variants().together(run -> run.start().push("ok").awaitSettled(), run -> {
            run.stop();
            assertAvailable(run.push("ok"), 1);
            assertEquals(List.of("0@1"), run.calls());
        });
    }

    @Test
    default void anInterruptedCallIsNeverAcked() {
        variants().where(variant -> !variant.has(Trait.JMS_CONTAINER)).stopping(run -> {
            run.retryLimit(0).start().push(run.has(Trait.ORDERED) ? "swallowInterrupt:keepFlag" : "swallowInterrupt").awaitGate();
        }, run -> {
            run.stopAndInterrupt();
            await().until(() -> run.notes("interrupted").size() == 1);
            assertAvailable(run, 1);
            if (run.has(Trait.TRANSACTIONAL)) {
                assertEquals(List.of(), run.committed());
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_A_SLEEP", "IN_A_SOCKET", "IN_SQL", "IN_ITS_OWN_TRANSACTION"})
    default void aShutdownLeavesNothingBehind(Stuck stuck) {
        variants().where(stuck::appliesTo).stopping(run -> stuck.awaitCall(run.retryLimit(0).start().push(stuck.script)), run -> {
            run.stopAndInterrupt();
            assertAvailable(run, 1);
            stuck.assertNoConnectionIsLeft(run);
            assertEquals(List.of(), run.committed());
        });
    }

    @Test
    default void aShutdownDoesNotWaitForACallbackThatHangsAfterTheCommit() {
        variants().with(Trait.CALLBACKS, Trait.PREFETCH).where(variant -> !variant.has(Trait.LISTS) && !variant.has(Trait.JMS_CONTAINER))
            .stopping(run -> run.startWarm().push("hangAfterCommit", "ok", "ok").awaitGate(), run -> {
                run.stopAndInterrupt();
                assertAvailable(run, 2);
                assertEquals(List.of("0@1"), run.committed());
            });
    }

    /** Another consumer gets that many messages, each for the first time. */
    private static void assertAvailable(Run run, int count) {
        List<ReceivedMessage> rest = new ArrayList<>();
        await().untilAsserted(() -> {
            rest.addAll(run.pop());
            assertEquals(count, rest.size());
        });
        assertEquals(Collections.nCopies(count, 1), rest.stream().map(ReceivedMessage::attempt).toList());
        if (count > 0) {
            Step acks = new Step();
            rest.forEach(message -> acks.ack(message.ack()));
            run.client.apply(acks);
        }
    }
}
