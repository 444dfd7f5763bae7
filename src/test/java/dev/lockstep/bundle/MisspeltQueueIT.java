package dev.lockstep.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.Gateway;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Bundle;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** A timer that would report a bundle as done because it looks into the wrong queue. */
@ArquillianTest
@RunAsClient
class MisspeltQueueIT {
    private final LockstepClient client = new LockstepClient(Gateway.SERVER);
    private final TestBundle x = new TestBundle();
    private final String name = x.bundle().name();
    private final String missing = Broker.unique("missing");
    private final Push member = Push.to(x.jobs().name(), 1).bundle(name);

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private Step awaiting(String... queues) {
        return new Step().timer(x.timer().after(Bundle.of(name, queues)));
    }

    @Test
    void isRefusedWithBothNames() {
        Timer nested = Timer.schedule(x.jobs().name(), "nested", Duration.ofHours(1), "t", 1).headers(x.header());
        for (Step step : new Step[] {awaiting(missing).push(member), awaiting(new TestQueue().name(), missing).push(member),
            awaiting(missing).timer(nested)}) {
            StepRefusedException refused = assertThrows(StepRefusedException.class, () -> client.apply(step));

            assertEquals("bad_request", refused.code());
            assertTrue(refused.getMessage().contains(missing) && refused.getMessage().contains(x.jobs().name()), refused::getMessage);
        }
        assertEquals(0, x.jobs().total());
        assertEquals(false, x.shown().get("found").asBoolean());
    }

    @Test
    void aQueueMayComeLaterOrBeLeftOutOnPurpose() {
        String created = Broker.unique("created");
        for (Step step : new Step[] {
            awaiting(missing),
            awaiting(missing).push(Push.to(x.jobs().name(), 1).bundle("another")).push(x.jobs().name(), 1),
            awaiting(x.jobs().name(), missing).push(member),
            awaiting(new TestQueue().name()).push(member),
            awaiting(created).push(member).push(created, 1),
            new Step().timer(x.timer().headers(x.header()).after(Bundle.of(name, missing)))}) {
            assertEquals(1, client.apply(step).timers().size());
        }
    }
}
