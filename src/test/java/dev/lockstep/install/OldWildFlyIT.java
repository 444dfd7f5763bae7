package dev.lockstep.install;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.testing.Folders;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Installation;
import dev.lockstep.testing.WildFlyDownload;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A WildFly as it is distributed, of a version that Lockstep does not run on. */
@Tag("release")
class OldWildFlyIT {
    /** The server need not run: the installer does not get as far as connecting to it. */
    @Test
    void isRefusedBeforeAnyChange() {
        Path home = Folders.linkedWildFly(WildFlyDownload.REFUSED.home(), "old-wildfly");

        Installation.run(home, FreePorts.next(), "--force")
            .assertEnded(1, "This is WildFly 31, and Lockstep needs WildFly 35 to 39", "Nothing was changed");

        assertFalse(Files.exists(home.resolve("modules/dev")));
    }
}
