package dev.lockstep.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The threads of the JIT compilers in a server and in this JVM. */
@NullMarked
final class Compilers {
    /** The last reading of each thread, by server. A JVM with many processors ends compiler threads, whose time must stay in the sum. */
    private static final Map<Long, Map<Path, Long>> BUSY_NANOS = new HashMap<>();

    private Compilers() {
    }

    /** Includes the time spent waiting for a CPU, so that a starved compiler does not look idle. */
    static synchronized double busySeconds(long serverPid) {
        Map<Path, Long> readings = BUSY_NANOS.computeIfAbsent(serverPid, pid -> new HashMap<>());
        threads(serverPid).forEach(thread -> readings.merge(thread, busyNanos(thread), Math::max));
        return readings.values().stream().mapToLong(Long::longValue).sum() / 1e9;
    }

    /** Among dozens of busy threads, a compiler gets little CPU. Only root may change that; for others the warm-up takes longer. */
    static void raisePriority(long serverPid) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("renice", "-n", "-20", "-p"));
        threads(serverPid).forEach(thread -> command.add(String.valueOf(thread.getFileName())));
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start().waitFor();
    }

    private static List<Path> threads(long serverPid) {
        List<Path> compilers = new ArrayList<>();
        for (long pid : List.of(serverPid, ProcessHandle.current().pid())) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
                threads.filter(thread -> read(thread.resolve("comm")).contains("CompilerThre")).forEach(compilers::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return compilers;
    }

    private static long busyNanos(Path thread) {
        return Stream.of(read(thread.resolve("schedstat")).split(" ", -1)).limit(2).filter(field -> !field.isEmpty())
            .mapToLong(Long::parseLong).sum();
    }

    /** Empty if the thread has ended. */
    private static String read(Path fileOfThread) {
        try {
            return Files.readString(fileOfThread);
        } catch (IOException ended) {
            return "";
        }
    }
}
