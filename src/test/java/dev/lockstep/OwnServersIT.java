package dev.lockstep;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/**
 * The tests that start a server with settings of their own. In this package they come before those of Arquillian's server, which would
 * otherwise idle beside them. So the run also ends with short classes, which keep all JVMs busy.
 */
@Suite
@SelectClasses(names = {
    "dev.lockstep.platform.security.SecurityIT",
    "dev.lockstep.platform.database.ReleasedDataIT",
    "dev.lockstep.platform.database.LargeUpgradeIT",
    "dev.lockstep.platform.database.RowsReadIT",
    "dev.lockstep.platform.database.RoundTripsIT",
    "dev.lockstep.platform.database.FailoverIT",
    "dev.lockstep.platform.database.PgBouncerIT",
    "dev.lockstep.intake.IntakeOutagesIT",
    "dev.lockstep.observe.MonitoringIT",
    "dev.lockstep.operations.StorageIT",
})
public class OwnServersIT {
}
