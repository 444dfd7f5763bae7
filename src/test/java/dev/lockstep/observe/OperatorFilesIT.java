package dev.lockstep.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files for Prometheus, Grafana, Compose and Kubernetes. MonitoringIT shows that the documented metrics are the server's. */
class OperatorFilesIT {
    private static final Path FILES = Path.of("server-config");

    @ParameterizedTest
    @ValueSource(strings = {"monitoring/alerts.yaml", "monitoring/grafana.json"})
    void nameOnlyMetricsThatExist(String file) throws IOException {
        assertKnown(file, "(lockstep_\\w+?)(_bucket)?\\b", DocumentedMetrics.names());
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", "kubernetes.yaml"})
    void nameOnlySettingsThatExist(String file) throws IOException {
        assertKnown(file, "(LOCKSTEP_\\w+?)(_FILE)?\\b", Stream.of(Setting.values()).map(Setting::environmentVariable).toList());
    }

    @Test
    void alertsFireOnlyOnFaults() {
        assumeTrue(Programs.isInstalled("promtool"), "promtool is not installed");

        Programs.assertSucceeds("promtool", "test", "rules", "src/test/resources/alerts-test.yaml");
        Programs.assertSucceeds("promtool", "test", "rules", "src/test/resources/growth-alert-test.yaml");
    }

    @Test
    void prometheusAcceptsTheQueriesOfTheDashboard(@TempDir Path folder) throws IOException {
        assumeTrue(Programs.isInstalled("promtool"), "promtool is not installed");
        String rules = Json.read(FILES.resolve("monitoring/grafana.json")).findParents("targets").stream()
            .map(panel -> "{record: panel" + panel.get("id") + ", expr: " + panel.findValue("expr") + "}")
            .collect(Collectors.joining(", ", "groups: [{name: panels, rules: [", "]}]")).replace("$__rate_interval", "5m");

        Programs.assertSucceeds("promtool", "check", "rules", Files.writeString(folder.resolve("rules.yaml"), rules));
    }

    private static void assertKnown(String file, String name, Collection<String> known) throws IOException {
        List<String> used = Pattern.compile(name).matcher(Files.readString(FILES.resolve(file))).results().map(m -> m.group(1)).toList();
        assertFalse(used.isEmpty());
        assertEquals(List.of(), used.stream().filter(one -> !known.contains(one)).toList());
    }
}
