package dev.lockstep.released;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The names that stand in the configuration of servers and applications. */
class ReleasedNamesTest {
    @Test
    void keepsEveryNameThatStandsInTheConfigurationOfAServer() throws Exception {
        new Baseline("server-names.txt").assertKeptBy(ServerNames.offer());
    }

    @Test
    void keepsEveryPropertyAndBeanOfTheStarter() throws IOException {
        new Baseline("starter-names.txt").assertKeptBy(StarterNames.offer());
    }
}
