package dev.lockstep.worker;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The {@link BankHistory} on one node. */
@ArquillianTest
@RunAsClient
class BankHistoryIT {
    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "bank", order = 2, testable = false)
    static WebArchive bank() {
        return Bank.archive();
    }

    @Test
    void nothingIsLostDoneTwiceOrOutOfOrder() {
        new BankHistory(List.of(Integer.parseInt(System.getenv("LOCKSTEP_PORT"))), TestDatabase.ofTestServer()).run(group -> { });
    }
}
