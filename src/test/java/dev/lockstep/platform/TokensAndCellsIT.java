package dev.lockstep.platform;

import dev.lockstep.testing.TokensAndCells;
import org.junit.platform.suite.api.AfterSuite;
import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The tests of {@link TokensAndCells}. */
@Suite(failIfNoTests = false)
@SelectClasses(names = {"dev.lockstep.platform.cell.CellsIT", "dev.lockstep.platform.cell.OneAddressIT",
    "dev.lockstep.platform.security.HiddenPayloadsIT", "dev.lockstep.worker.LoggedFailuresIT"})
public class TokensAndCellsIT {
    @AfterSuite
    static void stop() {
        TokensAndCells.close();
    }
}
