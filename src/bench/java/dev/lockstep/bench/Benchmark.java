package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.bench.Scenario.Needs;
import dev.lockstep.testing.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Runs the scenarios. {@code mvn verify} skips this class because of its name; the profile {@code bench} runs only this class. */
class Benchmark {
    static final Path FOLDER = Path.of(System.getProperty("test.build.directory"), "bench");

    private final BenchOptions options = BenchOptions.of(System::getProperty);
    private final String checkout = System.getProperty("bench.baseline", "");
    private final List<Result> results = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();

    @Test
    void run() throws Exception {
        String head = head();
        Map<Boolean, List<Scenario>> byUnused = Scenarios.chosen(options).stream()
                .collect(Collectors.partitioningBy(scenario -> scenario.needs() == Needs.UNUSED_SERVER));
        if (!byUnused.get(true).isEmpty()) {
            try (ServerProcess server = Bench.prepared(options, ServerProcess.named("bench-unused")).start()) {
                measure(head, byUnused.get(true), Bench.of(options, server), null);
            }
        }
        if (!byUnused.get(false).isEmpty()) {
            try (ServerProcess server = Bench.withHandlers(options, Bench.ownTarget(), "bench").start();
                    ServerProcess baseline = checkout.isEmpty() ? null
                        : Bench.withHandlers(options, Path.of(checkout, "target"), "bench-baseline").start()) {
                measure(head, byUnused.get(false), Bench.of(options, server), baseline == null ? null : Bench.of(options, baseline));
            } finally {
                SharedKafka.stop();
            }
        }
        System.out.println(head + System.lineSeparator() + Report.table(results));
        assertEquals(List.of(), failed, "scenarios that failed");
    }

    private void measure(String head, List<Scenario> scenarios, Bench bench, Bench baseline) throws Exception {
        assertDurable(bench);
        boolean isFilled = false;
        for (Scenario scenario : scenarios) {
            long start = System.nanoTime();
            if (scenario.needs() != Needs.SERVER_AND_KAFKA) {
                SharedKafka.stop();
            }
            if (scenario.needs() == Needs.FILLED_SERVER && !isFilled) {
                for (Bench build : baseline == null ? List.of(bench) : List.of(bench, baseline)) {
                    build.makeLimit();
                    build.fillSource();
                }
                isFilled = true;
            }
            try {
                Result result = baseline == null ? scenario.measure(bench) : scenario.measureBeside(bench, baseline);
                results.add(result);
                System.out.printf("%s (%.0f s)%n", Report.line(result), (System.nanoTime() - start) / 1e9);
            } catch (Exception | AssertionError failure) {
                // the next scenarios still get the warm server
                failure.printStackTrace();
                failed.add(scenario.name());
            }
            Report.write(FOLDER, head, results);
        }
    }

    /** Without durability the results would mean nothing. */
    private static void assertDurable(Bench bench) throws Exception {
        for (String setting : List.of("fsync", "synchronous_commit", "full_page_writes")) {
            assertEquals("on", bench.ask("show " + setting), setting);
        }
    }

    private static String head() throws IOException {
        return "%d processors, load %s before the start, Java %s, commit %s".formatted(Runtime.getRuntime().availableProcessors(),
                Files.readString(Path.of("/proc/loadavg")).split(" ")[0], Runtime.version().feature(), commit());
    }

    private static String commit() throws IOException {
        Process git = new ProcessBuilder("git", "describe", "--always", "--dirty")
                .directory(Path.of(System.getProperty("test.project.directory")).toFile()).redirectErrorStream(true).start();
        String response = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        return response.isEmpty() || response.contains(" ") ? "unknown" : response;
    }
}
