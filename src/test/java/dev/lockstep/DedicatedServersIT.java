package dev.lockstep;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/**
 * The long tests that start servers of their own. In one JVM they do not starve each other. They come first, so no server of Arquillian
 * idles beside them. The suite must stay shorter than a third of all tests, or the other forks would wait for it.
 */
@Suite
@SelectClasses(names = {
    "dev.lockstep.platform.security.SecurityIT",
    "dev.lockstep.jms.LargeTopicIT",
    "dev.lockstep.model.FaultyModelIT",
    "dev.lockstep.model.MissingIndexIT",
    "dev.lockstep.observe.MonitoringIT",
    "dev.lockstep.operations.StorageIT",
    "dev.lockstep.progress.ProgressIT",
    "dev.lockstep.platform.database.FailoverIT",
    "dev.lockstep.platform.database.MoveIT",
    "dev.lockstep.platform.database.QueryCountsIT",
    "dev.lockstep.platform.database.ReleasedDataIT",
    "dev.lockstep.platform.database.RestrictedNodeIT",
    "dev.lockstep.platform.database.RoundTripsIT",
    "dev.lockstep.platform.database.RowsReadIT",
})
public class DedicatedServersIT {
}
