package dev.lockstep;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/**
 * The tests whose work must be done before a real timeout or the end of a real lease. Maven runs them in one JVM after all other forks
 * have ended. The first class warms the server up, and its deployment serves all others but the last.
 */
@Suite
@SelectClasses(names = {
    "dev.lockstep.released.TrialProgramsIT",
    "dev.lockstep.client.ConsumerFaultsIT",
    "dev.lockstep.client.LeasingAheadIT",
    "dev.lockstep.client.LongCallsIT",
    "dev.lockstep.client.LostLeaseIT",
    "dev.lockstep.consumer.ConsumerTimeoutsIT",
    "dev.lockstep.http.MisbehavingClientsIT",
    "dev.lockstep.jms.RunsIT",
    "dev.lockstep.platform.contention.HeldRowsIT",
    "dev.lockstep.platform.contention.HeldRowsOfJavaCallersIT",
    "dev.lockstep.pop.SlowClaimsIT",
    "dev.lockstep.spring.SpringJmsRunsIT",
    "dev.lockstep.worker.RegularLeaseAheadIT",
    "dev.lockstep.worker.ShortHandlersIT",
    "dev.lockstep.platform.database.MillionOrdersBeforeRelease",
})
public class DeadlinesSuite {
}
