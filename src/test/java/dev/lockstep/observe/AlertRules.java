package dev.lockstep.observe;

import dev.lockstep.testing.Json;
import dev.lockstep.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The shipped alert rules, applied to what a real node exports. */
final class AlertRules {
    private static final Path FILE = Path.of("server-config", "monitoring", "alerts.yaml").toAbsolutePath();

    private AlertRules() {
    }

    static List<String> metrics() throws IOException {
        return Pattern.compile("lockstep_\\w+").matcher(Files.readString(FILE)).results().map(MatchResult::group).distinct().toList();
    }

    /**
     * Asserts which alerts are pending or firing if a node exports these values for a minute.
     *
     * @param labels selects the alerts that count, such as {@code severity="critical"}
     */
    static void assertRaised(Path folder, Scrape scrape, String labels, String... alerts) throws IOException {
        List<?> series = scrape.series().entrySet().stream().filter(one -> !one.getValue().isNaN())
            .map(one -> Map.of("series", one.getKey(), "values", one.getValue() + " " + one.getValue())).toList();
        Map<String, Object> expectation = Map.of("eval_time", "1m", "expr", "group by (alertname) (ALERTS{" + labels + "})",
            "exp_samples", Stream.of(alerts).map(alert -> Map.of("labels", "{alertname=\"" + alert + "\"}", "value", 1)).toList());
        Map<String, Object> test = Map.of("interval", "1m", "input_series", series, "promql_expr_test", List.of(expectation));
        Programs.assertSucceeds("promtool", "test", "rules", Files.writeString(folder.resolve("scrape.yaml"),
            Json.write(Map.of("rule_files", List.of(FILE.toString()), "tests", List.of(test)))));
    }
}
