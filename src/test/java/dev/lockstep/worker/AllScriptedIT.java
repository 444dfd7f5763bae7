package dev.lockstep.worker;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The tests of {@code LockstepArchive.withHandlers()}. */
@Suite
@SelectClasses({HandlerStepIT.class, HandlerTransactionsIT.class, HandlerWorkQueuesIT.class, KilledConnectionsIT.class,
    LeaseRenewalIT.class, RegularModeIT.class, TransactionalOutcomesIT.class})
public class AllScriptedIT {
}
