package dev.lockstep.quick;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.Select;
import org.junit.platform.suite.api.Suite;

/** The integration tests of {@code mvn verify} that start a server of their own, or need only a database. */
@Suite
@IncludeClassNamePatterns(".*IT")
@Select({
    "class:dev.lockstep.platform.database.ReleasedSqlIT",
    "method:dev.lockstep.platform.database.ReleasedDataIT#opensRelease20",
    "method:dev.lockstep.platform.security.SecurityIT#aReaderOfOneQueueLearnsNothingOfTheOthers",
    "method:dev.lockstep.platform.security.SecurityIT#aTokenForOtherQueuesReadsNothingAndChangesNothing",
    // last, because its server runs until the JVM ends
    "method:dev.lockstep.transaction.CrashIT#stepsAreCompleteOrAbsentAfterAKill",
})
public class OwnServersSuite {
}
