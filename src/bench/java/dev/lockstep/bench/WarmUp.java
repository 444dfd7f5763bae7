package dev.lockstep.bench;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Repeats some work until the JIT compilers of the server and of the benchmark's own JVM have little left to do. */
@NullMarked
final class WarmUp {
    private static final Duration TURN = Duration.ofSeconds(3);
    /** The share of a turn for which the compilers may still be busy. They never stop altogether. */
    private static final double QUIET = 0.05;

    interface Work {
        void runFor(Duration length) throws Exception;
    }

    private WarmUp() {
    }

    /** Gives up after {@code longest}. The line that it prints shows whether that was enough. */
    static void run(Bench bench, Duration longest, Work work) throws Exception {
        long start = System.nanoTime();
        double busy;
        do {
            List<Path> compilers = compilerThreads(bench.serverPid(), ProcessHandle.current().pid());
            raisePriority(compilers);
            List<Long> before = compilers.stream().map(WarmUp::busyNanos).toList();
            long turnStart = System.nanoTime();
            work.runFor(Collections.min(List.of(TURN, longest)));
            long nanos = 0;
            for (int i = 0; i < compilers.size(); i++) {
                nanos += Math.max(0, busyNanos(compilers.get(i)) - before.get(i));
            }
            busy = (double) nanos / (System.nanoTime() - turnStart);
        } while (busy > QUIET && System.nanoTime() - start < longest.toNanos());
        System.out.printf(Locale.ROOT, "Warmed up for %.0f s. The compilers were busy for %.0f %% of the last turn%n",
            (System.nanoTime() - start) / 1e9, 100 * busy);
    }

    static List<Path> compilerThreads(long... pids) throws IOException {
        List<Path> compilers = new ArrayList<>();
        for (long pid : pids) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
                threads.filter(thread -> read(thread.resolve("comm")).contains("CompilerThre")).forEach(compilers::add);
            }
        }
        return compilers;
    }

    /** Among dozens of busy threads, a compiler gets little CPU. Only root may change that; for others the warm-up takes longer. */
    static void raisePriority(List<Path> threads) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("renice", "-n", "-20", "-p"));
        threads.forEach(thread -> command.add(String.valueOf(thread.getFileName())));
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start().waitFor();
    }

    /** Includes the time spent waiting for a CPU, so that a starved compiler does not look idle. */
    private static long busyNanos(Path thread) {
        return scheduledNanos(thread, 2);
    }

    static long cpuNanos(Path thread) {
        return scheduledNanos(thread, 1);
    }

    private static long scheduledNanos(Path thread, int fields) {
        return Stream.of(read(thread.resolve("schedstat")).split(" ", -1)).limit(fields).filter(field -> !field.isEmpty())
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
