package dev.lockstep.spring;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The tests of the starter. In one JVM, each {@link BootVersion} is loaded once. */
@Suite
@SelectClasses({SpringAbortedIT.class, SpringAdviceIT.class, SpringConsumerIT.class, SpringDiscoveryIT.class, SpringLifecycleIT.class,
    SpringManyIT.class, SpringSchedulesIT.class, SpringTestContextsIT.class, SpringTestServerIT.class, SpringTransactionsIT.class,
    SpringWatchedIT.class})
public class AllSpringIT {
}
