package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.bench.ConsumerJvm.Work;
import dev.lockstep.run.JvmTuning;
import dev.lockstep.testing.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Runs the consumers of this build and of the baseline by turns: {@code mvn -Pbench verify -Dit.test=ConsumersBenchmark}. */
@NullMarked
class ConsumersBenchmark {
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final List<String> TUNING = JvmTuning.ofThisJvm().optionsBeside(List.of());

    /** Consumers without options. Each side has the libraries and the server of its build. */
    @Test
    void defaults() throws IOException {
        BenchOptions options = BenchOptions.of(System::getProperty);
        String classPath = classPathOfBaseline();
        List<Work> kinds = options.scenarios().isEmpty() ? List.of(Work.values())
            : options.scenarios().stream().map(Work::valueOf).toList();
        Path target = Path.of(System.getProperty("bench.baseline"), "target");
        try (ServerProcess server = Bench.withHandlers(options, Bench.ownTarget(), "bench-consumers").start();
                ServerProcess othersServer = Bench.withHandlers(options, target, "bench-baseline").start()) {
            Bench bench = Bench.of(options, server);
            Bench baseline = Bench.of(options, othersServer);
            for (Work work : kinds) {
                try (ConsumerJvm own = new ConsumerJvm(bench, work, TUNING, CLASS_PATH);
                        ConsumerJvm other = new ConsumerJvm(baseline, work, TUNING, classPath)) {
                    System.out.println(work + ", against the baseline: " + byTurns(own, other, options.slices()));
                }
            }
        }
    }

    private static String classPathOfBaseline() {
        List<String> classPath = new ArrayList<>();
        for (String module : List.of("api", "client", "spring")) {
            Path classes = Path.of(System.getProperty("bench.baseline", "missing"), "src", module, "target", "classes");
            assertTrue(Files.isDirectory(classes), "bench.baseline must name a checkout that has been built");
            classPath.add(classes.toString());
        }
        List.of(CLASS_PATH.split(File.pathSeparator, -1)).stream()
            .filter(entry -> !entry.matches(".*/src/(api|client|spring)/target/.*")).forEach(classPath::add);
        return String.join(File.pathSeparator, classPath);
    }

    private static String byTurns(ConsumerJvm own, ConsumerJvm other, int slices) throws IOException {
        // one side may still be warming up
        own.turn();
        other.turn();
        Totals owns = Totals.none();
        Totals others = Totals.none();
        for (int i = 0; i < slices; i++) {
            owns = owns.plus(own.turn());
            others = others.plus(other.turn());
        }
        Result result = Result.of("defaults", "jobs", "baseline", Jobs.AT_ONCE, owns, others);
        double cpu = result.databaseCpuS();
        double othersCpu = result.limitDatabaseCpuS();
        return String.format(Locale.ROOT, "ratio %.2f, %.0f jobs a second; database CPU %.3f ms a job against %.3f, ratio %.2f;"
            + " compilers %.1f %% against %.1f %%%s", result.ratio(), result.perS(), cpu, othersCpu,
            cpu / othersCpu, 100 * result.compilerShare(), 100 * result.limitCompilerShare(), Report.mark(result));
    }
}
