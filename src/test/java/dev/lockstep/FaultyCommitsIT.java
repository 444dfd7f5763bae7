package dev.lockstep;

import dev.lockstep.testing.relay.RelayedServer;
import org.junit.platform.suite.api.AfterSuite;
import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The tests of {@link RelayedServer}, whose commits are slow or lost. */
@Suite
@SelectClasses(names = {
    "dev.lockstep.jms.SlowReceivesIT",
    "dev.lockstep.platform.contention.TimedOutPushesIT",
    "dev.lockstep.pop.LeavingClientsIT",
    "dev.lockstep.pop.LostLeasesIT",
    "dev.lockstep.pop.ParkedClaimsIT",
    "dev.lockstep.pop.SlowSpellIT",
    "dev.lockstep.testing.relay.CommitRelayIT",
    "dev.lockstep.worker.UnansweredCommitsIT",
})
public class FaultyCommitsIT {
    @AfterSuite
    static void stop() {
        RelayedServer.close();
    }
}
