package dev.lockstep;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The tests of the starter. In one JVM, each version of Spring Boot is loaded once. They take long, so they begin early. */
@Suite
@SelectClasses(names = {
    "dev.lockstep.spring.SpringAbortedIT",
    "dev.lockstep.spring.SpringAdviceIT",
    "dev.lockstep.spring.SpringAfterCompletionIT",
    "dev.lockstep.spring.SpringAheadOfTimeIT",
    "dev.lockstep.spring.SpringCacheIT",
    "dev.lockstep.spring.SpringChangedPayloadsIT",
    "dev.lockstep.spring.SpringConsumerIT",
    "dev.lockstep.spring.SpringConventionsIT",
    "dev.lockstep.spring.SpringDiscoveryIT",
    "dev.lockstep.spring.SpringExamplesIT",
    "dev.lockstep.spring.SpringFailureLogIT",
    "dev.lockstep.spring.SpringFallbackIT",
    "dev.lockstep.spring.SpringFromJmsIT",
    "dev.lockstep.spring.SpringGivenUpIT",
    "dev.lockstep.spring.SpringHibernateIT",
    "dev.lockstep.spring.SpringHintIT",
    "dev.lockstep.spring.SpringInterruptIT",
    "dev.lockstep.spring.SpringIsolationIT",
    "dev.lockstep.spring.SpringJmsContainersIT",
    "dev.lockstep.spring.SpringJmsCrashIT",
    "dev.lockstep.spring.SpringJmsFailuresIT",
    "dev.lockstep.spring.SpringJmsListenersIT",
    "dev.lockstep.spring.SpringJmsSessionsIT",
    "dev.lockstep.spring.SpringJmsStartIT",
    "dev.lockstep.spring.SpringJoinedIT",
    "dev.lockstep.spring.SpringKotlinIT",
    "dev.lockstep.spring.SpringLifecycleIT",
    "dev.lockstep.spring.SpringManyIT",
    "dev.lockstep.spring.SpringOneCommitIT",
    "dev.lockstep.spring.SpringOpenTelemetryIT",
    "dev.lockstep.spring.SpringOwnBeansIT",
    "dev.lockstep.spring.SpringParametersIT",
    "dev.lockstep.spring.SpringPayloadsIT",
    "dev.lockstep.spring.SpringProgramsIT",
    "dev.lockstep.spring.SpringPushAllIT",
    "dev.lockstep.spring.SpringRecipesIT",
    "dev.lockstep.spring.SpringRecordingIT",
    "dev.lockstep.spring.SpringRegularIT",
    "dev.lockstep.spring.SpringRetriedIT",
    "dev.lockstep.spring.SpringSchedulesIT",
    "dev.lockstep.spring.SpringSharedSchedulesIT",
    "dev.lockstep.spring.SpringSqlErrorsIT",
    "dev.lockstep.spring.SpringStoppingIT",
    "dev.lockstep.spring.SpringTestContextsIT",
    "dev.lockstep.spring.SpringTestServerIT",
    "dev.lockstep.spring.SpringTransactionsIT",
    "dev.lockstep.spring.SpringTyposIT",
    "dev.lockstep.spring.SpringWatchedIT",
})
public class SpringStarterIT {
}
