package dev.lockstep.peak;

import static org.awaitility.Awaitility.await;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.PayaraServer;
import java.time.Duration;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The remedy of two connections for each request, on Payara Server. Only the profile {@code payara} runs this class. */
@ArquillianTest
@RunAsClient
class LargerPoolOnPayara {
    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "peak", order = 2, testable = false)
    static WebArchive application() {
        return Shop.archive();
    }

    @Test
    void callersThatHaveFlushedAllWaitAndLeaveRoomForOthers() {
        Shop shop = Shop.ofTestServer();
        resizePool(shop, 96);
        try {
            shop.assertAllWaitForAHolder(40, 40, "persist flush apply commit");
            String queue = shop.queue();
            Shop.assertNoneFails(shop.burst(40, queue, "persist flush mark apply work commit"));
            shop.assertSales(81, queue);
        } finally {
            resizePool(shop, 32);
        }
    }

    private static void resizePool(Shop shop, int connections) {
        new PayaraServer().resizePool(connections);
        await().atMost(Duration.ofMinutes(5)).ignoreExceptions().until(() -> shop.run("any", "mark").join().equals("ok"));
    }
}
