package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BenchOptionsTest {
    private static BenchOptions options(Map<String, String> properties) {
        return BenchOptions.of(properties::get);
    }

    private static List<String> chosen(Map<String, String> properties) {
        return Scenarios.chosen(options(properties)).stream().map(Scenario::name).toList();
    }

    @Test
    void runsEverythingByDefault() {
        assertEquals(Scenarios.all().size(), chosen(Map.of()).size());
    }

    @Test
    void runsNamedScenariosInTheUsualOrder() {
        assertEquals(List.of("idle", "storm"), chosen(Map.of("bench.scenarios", " storm, idle ")));
    }

    @Test
    void namesAreUnique() {
        List<String> names = chosen(Map.of());
        assertEquals(names.size(), new HashSet<>(names).size());
    }

    @Test
    void refusesUnknownScenarios() {
        assertThrows(IllegalArgumentException.class, () -> chosen(Map.of("bench.scenarios", "push-2x2")));
        assertThrows(IllegalArgumentException.class, () -> options(Map.of("bench.slices", "0")));
        assertEquals(1, options(Map.of("bench.slices", "1")).slices());
    }
}
