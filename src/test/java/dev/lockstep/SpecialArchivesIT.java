package dev.lockstep;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** These tests deploy other archives of Lockstep. They run before their JVM has the usual deployment, so it need not be restored. */
@Suite(failIfNoTests = false)
@SelectClasses(names = {
    "dev.lockstep.documents.QuickstartIT",
    "dev.lockstep.model.ModelWithRightsIT",
})
public class SpecialArchivesIT {
}
