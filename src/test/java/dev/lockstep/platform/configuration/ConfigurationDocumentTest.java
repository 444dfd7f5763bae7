package dev.lockstep.platform.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the documentation and the server's configuration with the code. */
class ConfigurationDocumentTest {

    @Test
    void documentsEachSettingAsTheCodeDefinesIt() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("docs/configuration.md")).stream()
                .filter(line -> line.startsWith("| `lockstep."))
                .toList();

        assertEquals(Arrays.stream(Setting.values()).map(ConfigurationDocumentTest::row).collect(Collectors.joining("\n")),
                String.join("\n", rows));
    }

    @Test
    void usesTheSameAliasesAndDefaultsInTheServersConfiguration() throws IOException {
        String server = Files.readString(Path.of("server-config/lockstep.cli")) + Files.readString(Path.of("server-config/dedicated-server.cli"))
                + Files.readString(Path.of("src/build/archive-jms.cli"))
                + Files.readString(Path.of("src/main/webapp/WEB-INF/jboss-web.xml")).replace(",env.LOCKSTEP_CONTEXT_ROOT", "");

        Arrays.stream(Setting.values()).filter(setting -> setting.effect().contains("(the server's)"))
                .filter(setting -> setting != Setting.PG_URL)
                // the subsystem reads these itself, so that they also work with the configuration of an earlier release
                .filter(setting -> setting != Setting.APPLICATION_MAX_JSON_BYTES && setting != Setting.DATA_SOURCE_ALIASES)
                .forEach(setting -> assertTrue(Pattern.compile(expression(setting)).matcher(server).find(),
                        () -> "the server's configuration lacks " + expression(setting)));
    }

    private static String expression(Setting setting) {
        String opening = Stream.concat(Stream.of(setting.property()), setting.aliases().stream().map(alias -> "env." + alias))
                .map(name -> Pattern.quote("${" + name + ":"))
                .collect(Collectors.joining());
        return opening + Pattern.quote(setting.shape().fallback() + "}");
    }

    private static String row(Setting setting) {
        String aliases = setting.aliases().stream().map(alias -> "`" + alias + "`").collect(Collectors.joining(", "));
        String fallback = setting.shape().fallback();
        String range = setting.shape().range().replaceFirst("^(any text|true, false)$", "");
        return Stream.of("`" + setting.property() + "`", "`" + setting.environmentVariable() + "`", aliases,
                        fallback.isEmpty() ? "" : "`" + fallback + "`", range, setting.effect())
                .map(cell -> cell.isEmpty() ? " " : " " + cell + " ")
                .collect(Collectors.joining("|", "|", "|"));
    }

    @Test
    void givesTheListenerForTlsTheAttributesOfThePlainOne() throws IOException {
        List<String> dedicated = Files.readAllLines(Path.of("server-config/dedicated-server.cli"));

        assertEquals(Files.readAllLines(Path.of("server-config/lockstep.cli")).stream()
                .filter(line -> line.contains("http-listener=lockstep:write-attribute"))
                .map(line -> line.replace("http-listener=lockstep", "https-listener=lockstep-tls")).toList(),
            dedicated.stream().filter(line -> line.contains("https-listener=lockstep-tls:write-attribute")).toList());
    }
}
