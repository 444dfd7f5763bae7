package dev.lockstep.bench;

import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.PayaraMicro;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The lateness of scheduled messages on Payara Micro. This build and the baseline must have been packaged with {@code -Ppayara}. */
@NullMarked
class PayaraBenchmark {
    private final BenchOptions options = BenchOptions.of(System::getProperty);
    private final Path scripts = PayaraMicro.scriptsForLoopback();
    private final List<Process> servers = new ArrayList<>();

    @Test
    void lateness() throws Exception {
        String checkout = System.getProperty("bench.baseline", "");
        Bench own = start("own", System.getProperty("test.project.directory"));
        Bench baseline = checkout.isEmpty() ? null : start("baseline", checkout);
        List<Result> results = new ArrayList<>();
        for (LatenessScenario.Kind kind : LatenessScenario.Kind.values()) {
            LatenessScenario scenario = new LatenessScenario(kind);
            results.add(baseline == null ? scenario.measure(own) : scenario.measureBeside(own, baseline));
        }
        Report.write(Path.of(System.getProperty("test.build.directory"), "bench", "payara"), "Payara Micro", results);
        System.out.println(Report.table(results));
    }

    private Bench start(String name, String checkout) throws IOException {
        TestDatabase database = TestDatabase.create("payara-" + name);
        int port = FreePorts.next();
        Path log = scripts.resolve(name + ".log");
        ProcessBuilder script = new ProcessBuilder("sh", scripts.resolve("lockstep").toString(), "--disablephonehome")
            .redirectErrorStream(true).redirectOutput(log.toFile());
        script.environment().putAll(Map.of("LOCKSTEP_PORT", Integer.toString(port), "LOCKSTEP_PG_DATABASE", database.name(),
            "PAYARA_DIRECTORY", Path.of(checkout, "target", "payara").toAbsolutePath().toString(),
            "PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"),
            "JAVA_OPTS", "-Xmx768m -Djava.io.tmpdir=" + scripts));
        Process server = script.start();
        servers.add(server);
        Awaitility.await(log.toString()).atMost(Duration.ofMinutes(5)).failFast(() -> !server.isAlive())
            .until(() -> Files.readString(log).contains("ready in"));
        return new Bench(options, port, database, server.pid(), 0);
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.destroyForcibly().onExit().join());
    }
}
