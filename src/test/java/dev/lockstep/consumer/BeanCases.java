package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What only message-driven beans do. */
public interface BeanCases extends Cases {
    @ParameterizedTest
    @ValueSource(strings = {"ok:receive", "ok:browse"})
    default void aBeanFindsWhatAnEarlierMessageHasSent(String script) {
        variants().with(Trait.UNUSED_LIST_OPTION).each(run -> run.startWarm().push("ok:send", script).assertCommitted("0@1", "1@1"));
    }

    @Test
    default void anAutoAcknowledgedMessageSurvivesTheFailureOfAnotherJob() {
        variants().with(Trait.UNUSED_LIST_OPTION).each(run -> {
            run.startWarm().push("ok:send").awaitSettled();
            run.push("ok:receiveLocally", "throw | ok").assertCommitted("0@1", "1@1", "2@2");
        });
    }

    /** Job 8 is so slow that the messages that were prefetched behind it are released before the outage. */
    @Test
    default void anOutageThatOutlastsTheLeaseKeepsTheOrder() {
        variants().with(Trait.FIFO, Trait.PREFETCH).together(
            run -> run.leaseSeconds(3).retryLimit(20).startWarm().push(16, job -> job == 8 ? "work:700; gate" : "ok").awaitGate(),
            OutageCases::interruptDatabase,
            run -> assertEquals(IntStream.range(0, 16).boxed().toList(), run.awaitSettled().committedJobs().stream().distinct().toList()));
    }
}
