package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.LockstepArchive;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The contract for handlers in the server. */
@ArquillianTest
@RunAsClient
class HandlerConsumersIT implements FullContract, ContainerCases {
    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "consumers", order = 2, testable = false)
    static WebArchive application() {
        return DeployedDriver.archive();
    }

    @Override
    public Variants variants() {
        return Variants.of(new HandlerDriver());
    }

    @Test
    void theMessagesOfAFailedListStayAloneBehindARetry() {
        variants().with(Trait.LISTS, Trait.ORDERED).each(run -> {
            run.startWithLists().push("ok", "throw | ok", "ok", "throw | ok", "ok").assertCommitted("0@1", "1@2", "2@1", "3@2", "4@1");
            assertEquals(List.of("0@1", "1@1", "0@1", "1@1", "1@2", "2@1", "3@1", "3@2", "4@1"), run.calls());
            run.push("ok", "ok").awaitSettled();
            assertEquals(1, run.database.number("select count(distinct writer) from public.consumer_row where run = ? and job > 4",
                run.id));
        });
    }

    @Test
    void anUnreadablePayloadCostsOnlyItsOwnMessageOfAList() {
        variants().with(Trait.LISTS).each(run -> {
            Step step = new Step();
            Stream.of(run.id + " 0 ok", List.of("no text"), run.id + " 1 ok")
                .forEach(payload -> step.push(Push.to(run.queue, payload).partition(run.has(Trait.ORDERED) ? "p0" : null)));
            run.retryLimit(0).startWithLists().client.apply(step);
            run.assertCommitted("0@1", "1@1");
            assertEquals(List.of("[\"no text\"]"),
                run.client.deadLetters(run.queue, 10, 0).stream().map(dead -> dead.payload().text()).toList());
        });
    }
}
