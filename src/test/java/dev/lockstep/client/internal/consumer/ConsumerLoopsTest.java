package dev.lockstep.client.internal.consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.client.StepHandler;
import dev.lockstep.client.Subscription;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a consumer with one thread begins its jobs, and what it gives back. */
class ConsumerLoopsTest {
    private final ScriptedCalls server = new ScriptedCalls();
    private ConsumerLoops consumer;

    private void consume(PopResult popped) {
        ConsumerContext context = server.context(Subscription.to("jobs", "g"), false);
        StepHandler handler = (message, _) -> {
            server.calls.add("run " + message.transactionId());
            return null;
        };
        consumer = new ConsumerLoops(context, null, null, StepHandling.of(context, handler));
        server.pops.add(popped);
    }

    private void awaitCalls(String... calls) {
        await().pollInterval(Duration.ofMillis(5)).untilAsserted(() -> assertEquals(List.of(calls), server.calls));
    }

    @AfterEach
    void stop() {
        server.commits.release(100);
        consumer.close();
    }

    @Test
    void aShortUnorderedJobBeginsWhileTheAckBeforeItIsUnderWay() {
        consume(ScriptedCalls.popOf(2, false));

        await().until(() -> server.calls.contains("run job1"));

        assertEquals(0, server.commits.availablePermits());
    }

    @Test
    void anOrderedJobBeginsWhenTheAckBeforeItIsConfirmed() {
        consume(ScriptedCalls.popOf(2, true));
        awaitCalls("run job0", "ack [job0]");

        server.commits.release();

        awaitCalls("run job0", "ack [job0]", "run job1", "ack [job1]");
    }

    @Test
    void aStopReleasesWhatHasNotBegun() {
        consume(ScriptedCalls.popOf(3, true));
        awaitCalls("run job0", "ack [job0]");

        consumer.requestStop();
        server.commits.release();

        await().until(() -> server.calls.contains("release [1, 2]"));
        assertFalse(server.calls.contains("run job1"));
    }
}
