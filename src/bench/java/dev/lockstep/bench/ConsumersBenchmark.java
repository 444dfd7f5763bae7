package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * Runs the steps and consumers of this build and of another checkout by turns, after {@code mvn package} there.
 * {@code bench.scenarios} selects among the names of {@link Work}, and the table goes to {@code target/bench/baseline.md}.
 *
 * <pre>
 * JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 mvn -Pbench verify -Dit.test=ConsumersBenchmark#defaults -Dbench.baseline=../other-checkout \
 *   -Dbench.slices=5 -Dbench.slice-ms=2000 -Dbench.warm-up-ms=4000 -Dbench.warm-up-reserve-ms=30000
 * </pre>
 */
@NullMarked
class ConsumersBenchmark {
    private static final List<String> LIBRARIES = List.of("api", "client", "jms", "spring");

    private final BenchOptions options = BenchOptions.of(System::getProperty);
    private final Path checkout = Path.of(System.getProperty("bench.baseline", "missing"));
    private final List<Work> rows = options.scenarios().isEmpty() ? List.of(Work.values())
        : options.scenarios().stream().map(Work::valueOf).toList();
    private final BaselineTable table = new BaselineTable();

    /** Consumers without options. Each side has the libraries and the server of its build. */
    @Test
    void defaults() throws IOException {
        String classPath = classPathOfBaseline();
        try (ServerProcess server = prepared(Bench.ownTarget(), "bench-consumers").start();
                ServerProcess othersServer = prepared(checkout.resolve("target"), "bench-baseline").start();
                ConsumerJvm own = new ConsumerJvm(Bench.of(options, server), Jvm.CLASS_PATH);
                ConsumerJvm other = new ConsumerJvm(Bench.of(options, othersServer), classPath)) {
            for (Work work : rows) {
                byTurns(work, own, other);
            }
        } finally {
            Files.writeString(Files.createDirectories(Benchmark.FOLDER).resolve("baseline.md"), table.markdown());
            System.out.println(table.markdown());
        }
    }

    private ServerProcess prepared(Path target, String name) {
        ServerProcess server = Bench.withHandlers(options, target, name);
        List<Beans.Bean> beans = rows.stream().flatMap(work -> work.bean().stream()).toList();
        // the adapter of its own build replaces that of this one
        return beans.isEmpty() ? server : Beans.addedTo(ShrinkWrap.create(WebArchive.class, "beans.war"), beans).into(server)
            .deploying(target.resolve("lockstep-jms.rar"));
    }

    private String classPathOfBaseline() {
        List<String> classPath = new ArrayList<>();
        for (String module : LIBRARIES) {
            Path classes = checkout.resolve("src", module, "target", "classes");
            assertTrue(Files.isDirectory(classes), "bench.baseline must name a checkout that has been built");
            classPath.add(classes.toString());
        }
        List.of(Jvm.CLASS_PATH.split(File.pathSeparator, -1)).stream()
            .filter(entry -> !entry.matches(".*/src/(" + String.join("|", LIBRARIES) + ")/target/.*")).forEach(classPath::add);
        return String.join(File.pathSeparator, classPath);
    }

    private void byTurns(Work work, ConsumerJvm own, ConsumerJvm other) throws IOException {
        long start = System.nanoTime();
        own.begin(work);
        other.begin(work);
        own.awaitWarm();
        other.awaitWarm();
        // the sides have shared the machine so far, so their next backlogs are too small
        own.turn();
        other.turn();
        List<BaselineTable.Round> rounds = new ArrayList<>();
        for (int i = 0; i < options.slices(); i++) {
            rounds.add(new BaselineTable.Round(own.turn(), other.turn()));
        }
        own.end();
        other.end();
        System.out.printf("%s (%.0f s)%n", table.add(work.name(), rounds), (System.nanoTime() - start) / 1e9);
    }
}
