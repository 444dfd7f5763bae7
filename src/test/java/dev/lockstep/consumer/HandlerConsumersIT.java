package dev.lockstep.consumer;

import dev.lockstep.testing.LockstepArchive;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The contract for handlers in the server. */
@ArquillianTest
@RunAsClient
class HandlerConsumersIT implements ConsumerContract, ContainerCases {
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
}
