package dev.lockstep.peak;

import dev.lockstep.testing.LockstepArchive;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** An application beside Lockstep whose requests take the whole pool. */
@ArquillianTest
@RunAsClient
class PeakLoadIT implements AfterCompletionCases, BurstCases, SecondConnectionCases {
    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "peak", order = 2, testable = false)
    static WebArchive application() {
        return Shop.archive();
    }

    @Override
    public Shop shop() {
        return Shop.ofTestServer();
    }
}
