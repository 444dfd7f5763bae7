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
import org.junit.jupiter.api.Test;

/** Runs the scenarios. {@code mvn verify} skips this class because of its name; the profile {@code bench} runs only this class. */
class Benchmark {
    private static final Path FOLDER = Path.of(System.getProperty("test.build.directory"), "bench");

    private static final int WARMING = 8;
    private static final int WARM_UP_GROUP = 20;

    private final BenchOptions options = BenchOptions.of(System::getProperty);
    private final List<Scenario> scenarios = Scenarios.chosen(options);
    private final String checkout = System.getProperty("bench.baseline", "");

    @Test
    void run() throws Exception {
        String head = head();
        List<Result> results = measure(head);
        Report.write(FOLDER, head, results);
        System.out.println(head + System.lineSeparator() + Report.table(results));
    }

    private List<Result> measure(String head) throws Exception {
        List<Result> results = new ArrayList<>();
        boolean hasOnlyJobs = scenarios.stream().allMatch(one -> one.needs() == Needs.JOB_SERVER);
        try (ServerProcess server = hasOnlyJobs ? null : Bench.prepared(options, ServerProcess.named("bench")).start();
                Baseline baseline = hasOnlyJobs || checkout.isEmpty() ? null : new Baseline(options, Path.of(checkout))) {
            Bench bench = hasOnlyJobs ? jobServer() : Bench.of(options, server);
            assertDurable(bench);
            boolean mustPrepare = scenarios.stream().anyMatch(one -> one.needs() == Needs.WARM_SERVER);
            for (Scenario scenario : scenarios) {
                if (mustPrepare && scenario.needs() != Needs.UNUSED_SERVER) {
                    prepare(bench, baseline);
                    mustPrepare = false;
                }
                long start = System.nanoTime();
                results.add(scenario.needs() == Needs.JOB_SERVER ? measureJobs(scenario)
                    : baseline == null ? scenario.measure(bench) : baseline.measure(scenario, bench));
                System.out.printf("%s (%.0f s)%n", Report.line(results.get(results.size() - 1)), (System.nanoTime() - start) / 1e9);
                // keep the results so far, even if the next scenario fails
                Report.write(FOLDER, head, results);
            }
        } finally {
            JobScenario.end();
        }
        return results;
    }

    private void prepare(Bench bench, Baseline baseline) throws Exception {
        // its tables would keep the vacuum busy on this side alone
        if (baseline == null || !scenarios.stream().allMatch(one -> one instanceof ClosedLoop || one.needs() != Needs.WARM_SERVER)) {
            bench.makeLimit();
        }
        for (Bench build : baseline == null ? List.of(bench) : List.of(bench, baseline.bench())) {
            build.fillSource();
            warmUp(build);
        }
    }

    private Result measureJobs(Scenario scenario) throws Exception {
        return !checkout.isEmpty() && scenario instanceof JobScenario jobs
            ? jobs.measureBeside(jobServer(), JobScenario.serverOf(Path.of(checkout, "target"), options)) : scenario.measure(jobServer());
    }

    private Bench jobServer() {
        return JobScenario.serverOf(Path.of(System.getProperty("test.war")).getParent(), options);
    }

    /** Without durability the results would mean nothing. */
    private static void assertDurable(Bench bench) throws Exception {
        for (String setting : List.of("fsync", "synchronous_commit", "full_page_writes")) {
            assertEquals("on", bench.ask("show " + setting), setting);
        }
    }

    /** Runs all kinds of calls side by side until the JVM has compiled the hot code. On two processors that takes minutes. */
    private void warmUp(Bench bench) throws Exception {
        List<Worker> workers = new ArrayList<>();
        for (Comparison sides : List.of(new PushComparison("warm-up-push", 10, WARMING),
                new StepComparison("warm-up", true, WARM_UP_GROUP))) {
            sides.prepare(bench);
            for (int i = 0; i < WARMING; i++) {
                workers.add(sides.product(bench, i));
            }
        }
        WarmUp.run(bench, options.firstWarmUp(), length -> Load.closedLoop(workers, length));
        for (Worker worker : workers) {
            worker.close();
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
