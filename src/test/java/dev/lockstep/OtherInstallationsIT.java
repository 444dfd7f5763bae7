package dev.lockstep;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/**
 * The tests of stock WildFlies and of the launcher. They take long, and in this package they come first. So their JVM has no server of
 * Arquillian yet that would idle beside them, and the run ends with short classes.
 */
@Suite
@SelectClasses(names = {
    "dev.lockstep.jms.StockWildFlyIT",
    "dev.lockstep.platform.configuration.OwnWildFlyIT",
    "dev.lockstep.install.OldWildFlyIT",
    "dev.lockstep.run.RunCommandIT",
    "dev.lockstep.documents.DistributionIT",
    "dev.lockstep.platform.image.ImageIT",
    "dev.lockstep.platform.image.DerivedImageIT",
})
public class OtherInstallationsIT {
}
