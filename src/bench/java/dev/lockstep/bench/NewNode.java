package dev.lockstep.bench;

import dev.lockstep.testing.Folders;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Programs;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** A node that the launcher of some checkout runs on its embedded PostgreSQL. Its JVM can be frozen, and with it the compilers. */
@NullMarked
final class NewNode implements AutoCloseable {
    private static final String JAVA_HOME = System.getProperty("bench.java-home", System.getProperty("java.home"));
    private static final Pattern PAUSE = Pattern.compile("\\[(\\d+)ms].* Total: (\\d+) ns");
    private static final Pattern PEAK_MEMORY = Pattern.compile("VmHWM:\\s+(\\d+) kB");

    private final int port = FreePorts.next();
    private final int databasePort = FreePorts.next();
    private final Path home;
    private final Process launcher;

    /** Launches it. Each of the words is an option of the JVM, or an environment variable as {@code NAME=value}. */
    NewNode(Path checkout, Path war, List<String> words, Path home) throws IOException {
        this.home = home;
        Folders.delete(home);
        Programs.assertSucceeds("sh", checkout.resolve("server-config/image.sh"), checkout.resolve("target/server"),
            checkout.resolve("target/lockstep.war"), home);
        Files.copy(war, home.resolve("standalone/deployments/lockstep.war"), StandardCopyOption.REPLACE_EXISTING);
        // the archive's bin/lockstep, without the defaults of a container
        ProcessBuilder command = new ProcessBuilder(home.resolve("bin/launcher").toString()).directory(home.toFile())
            .redirectErrorStream(true).redirectOutput(home.resolve("output.log").toFile());
        Map<String, String> environment = command.environment();
        environment.keySet().retainAll(List.of("PATH", "JAVA_OPTS"));
        environment.putAll(Map.of("JAVA_HOME", JAVA_HOME, "LOCKSTEP_PORT", Integer.toString(port),
            "LOCKSTEP_MANAGEMENT_PORT", Integer.toString(FreePorts.next()), "LOCKSTEP_EMBEDDED_PORT", Integer.toString(databasePort),
            "JAVA_TOOL_OPTIONS", "-Xlog:safepoint:file=pauses.log:timemillis:filecount=0"));
        for (String word : words) {
            if (word.matches("\\w+=.*")) {
                String[] variable = word.split("=", 2);
                environment.put(variable[0], variable[1]);
            } else {
                environment.merge("JAVA_TOOL_OPTIONS", " " + word, String::concat);
            }
        }
        launcher = command.start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    Bench awaitHealthy(BenchOptions options) throws IOException {
        Awaitility.await().atMost(Duration.ofMinutes(15)).pollInterval(Duration.ofMillis(500)).ignoreException(UncheckedIOException.class)
            .failFast("The node has ended; see " + home.resolve("output.log"), () -> !launcher.isAlive())
            .until(() -> Http.to(port).get("/health").status() == 200);
        Path data = home.resolve(".lockstep-data");
        return new Bench(options, port, TestDatabase.at(databasePort, Files.readString(data.resolve("password")).strip()), pid(),
            Long.parseLong(Files.readAllLines(data.resolve("pg/postmaster.pid")).get(0)));
    }

    void freeze() {
        signal("STOP");
    }

    void thaw() {
        signal("CONT");
    }

    private void signal(String name) {
        server().forEach(server -> Programs.assertSucceeds("sh", "-c", "kill -" + name + " " + server.pid()));
    }

    long peakResidentMegabytes() throws IOException {
        String status = Files.readString(Path.of("/proc", Long.toString(pid()), "status"));
        return Long.parseLong(PEAK_MEMORY.matcher(status).results().findFirst().orElseThrow().group(1)) / 1024;
    }

    /** Of the pauses that began after this time. An earlier one may include a freeze. */
    double longestPauseMillis(long sinceEpochMillis) throws IOException {
        return PAUSE.matcher(Files.readString(home.resolve("pauses.log"))).results().mapToDouble(pause -> {
            double millis = Long.parseLong(pause.group(2)) / 1e6;
            return millis <= Long.parseLong(pause.group(1)) - sinceEpochMillis ? millis : 0;
        }).max().orElse(0);
    }

    long pid() {
        return server().findFirst().orElseThrow().pid();
    }

    private Stream<ProcessHandle> server() {
        return launcher.children().filter(child -> child.info().command().orElse("").endsWith("/java"));
    }

    @Override
    public void close() {
        if (launcher.isAlive()) {
            thaw();
            launcher.destroy();
            launcher.onExit().join();
        }
    }
}
