package dev.lockstep.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class MigrateCommandTest {
    @ParameterizedTest
    @CsvSource({"--chek, not --chek", "--grant=, not --grant=", "--grant node, takes --grant=ROLE",
        "--check --grant=node, cannot be combined", "--check, starts no PostgreSQL"})
    void refusesBadInputBeforeItConnects(String arguments, String reason) {
        String refusal = assertThrows(IllegalStateException.class,
            () -> MigrateCommand.run(List.of(arguments.split(" ")), Settings.of(Map.of()))).toString();

        assertTrue(refusal.contains(reason), refusal);
    }

    @Test
    void getsTheSettingsOfTheServerButNothingThatOpensAPort() {
        List<String> line = new ServerCommand(
            Map.of("JAVA_OPTS", "-Dlockstep.schema=a -javaagent:metrics.jar -Dcom.sun.management.jmxremote.port=9010"),
            List.of("--check", "-Dlockstep.cells=b")).buildTool(Path.of("home"), MigrateCommand.class).command();

        assertEquals(List.of("-Dlockstep.schema=a", "-Dlockstep.cells=b", MigrateCommand.class.getName(), "--check"),
            line.subList(line.indexOf("-cp") + 2, line.size()));
    }
}
