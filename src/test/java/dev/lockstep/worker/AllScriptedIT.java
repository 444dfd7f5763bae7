package dev.lockstep.worker;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The tests of {@code LockstepArchive.withHandlers()}, and three others that replace the deployment. So it is restored only once. */
@Suite(failIfNoTests = false)
@SelectClasses(names = {"dev.lockstep.pop.UndeployIT", "dev.lockstep.platform.security.UndeclaredRouteIT",
    "dev.lockstep.intake.WrittenByJpaIT"}, value = {
    HandlerStepIT.class, HandlerTransactionsIT.class, HandlerWorkQueuesIT.class, KilledConnectionsIT.class,
    LeaseRenewalIT.class, RegularModeIT.class, TransactionalOutcomesIT.class})
public class AllScriptedIT {
}
