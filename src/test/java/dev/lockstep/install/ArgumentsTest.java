package dev.lockstep.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArgumentsTest {
    @ParameterizedTest
    @CsvSource({"--force, PLAIN", "--check, SWITCH", "--jms --check, BESIDE", "--jms=default, SWITCH", "--check --jms=artemis, BACK"})
    void findsTheGoal(String line, Arguments.Goal goal) {
        assertEquals(goal, parse(line).goal());
    }

    @Test
    void takesTheOptionsOfWildFlysCommandLine() {
        Arguments arguments = parse("--jms --controller=a:1 -u=me -p=x=y --no-color-output -Djboss.cli.config=cli.xml");

        assertEquals(Map.of("--controller", "a:1", "--user", "me", "--password", "x=y"), arguments.connection());
        assertEquals(Map.of("jboss.cli.config", "cli.xml"), arguments.properties());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--jms=lockstep | unknown option --jms=lockstep; there are --jms, --jms=default and --jms=artemis",
        "--pasword=secret | unknown option --pasword",
        "--check=no | unknown option --check", "--jms --jms=artemis | give only one of --jms, --jms=default and --jms=artemis",
        "--jms --data-source=x | --data-source needs --jms=default or --check", "--timeout=soon | --timeout needs a number",
        "--check --data-source | --data-source needs a value after =",
        "--allowed-classes=x | --allowed-classes needs --jms, --jms=default or --check"})
    void refusesWhatItWouldNotDo(String line, String message) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, () -> parse(line)).getMessage());
    }

    private static Arguments parse(String line) {
        return Arguments.parse(List.of(line.split(" ")));
    }
}
