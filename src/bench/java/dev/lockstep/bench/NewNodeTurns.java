package dev.lockstep.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Lets a new node work in turns, and keeps it frozen between them. Its age is the sum of its turns, in seconds. */
@NullMarked
final class NewNodeTurns {
    static final String HEAD = """
        | node | steps a second, first 3 minutes | relative | at the end | relative | compilers quiet after | compilers' CPU s \
        | most resident MiB | longest pause ms | CPU ms a step at the end: server, database, client |
        |---|--:|--:|--:|--:|--:|--:|--:|--:|--:|
        """;
    private static final int MINUTE = 60;
    /** After this age the compilers get a higher priority, so that a longer run ends with warm nodes. */
    private static final int NEW = 3 * MINUTE;
    /** The compilers are quiet once they take less than a twentieth of a core over so many turns. */
    private static final int QUIET_TURNS = 3;
    private static final double QUIET_CORES = 0.05;

    private record Turn(double startAge, double seconds, Totals done, double compilerSeconds, double longestPause) {}

    private final String name;
    private final NewNode node;
    private final Callable<Totals> work;
    private final List<Turn> turns = new ArrayList<>();

    NewNodeTurns(String name, NewNode node, Callable<Totals> work) {
        this.name = name;
        this.node = node;
        this.work = work;
        node.freeze();
    }

    void takeTurn() throws Exception {
        List<Path> compilers = WarmUp.compilerThreads(node.pid());
        List<Long> before = compilers.stream().map(WarmUp::cpuNanos).toList();
        if (age() > NEW) {
            WarmUp.raisePriority(compilers);
        }
        node.thaw();
        long start = System.currentTimeMillis();
        Totals done = work.call();
        double seconds = (System.currentTimeMillis() - start) / 1e3;
        node.freeze();
        // the JVM starts and ends compiler threads as it needs them
        long compiled = WarmUp.compilerThreads(node.pid()).stream()
            .mapToLong(thread -> WarmUp.cpuNanos(thread) - (compilers.contains(thread) ? before.get(compilers.indexOf(thread)) : 0)).sum();
        Turn turn = new Turn(age(), seconds, done, compiled / 1e9, node.longestPauseMillis(start));
        turns.add(turn);
        System.out.printf(Locale.ROOT, "At %3.0f s: %5.0f steps a second, compilers %.2f cores: %s%n", age(), done.perSecond(),
            cores(List.of(turn)), name);
    }

    double age() {
        return turns.stream().mapToDouble(Turn::seconds).sum();
    }

    /** A line of the table. */
    String comparedWith(NewNodeTurns reference) throws IOException {
        return String.format(Locale.ROOT, "| %s | %.0f | %.2f | %.0f | %.2f | %s | %.0f | %d | %.0f | %s |%n", name,
            firstRate(), firstRate() / reference.firstRate(), lastRate(), lastRate() / reference.lastRate(), quietAfter(),
            turns.stream().mapToDouble(Turn::compilerSeconds).sum(), node.peakResidentMegabytes(),
            turns.stream().mapToDouble(Turn::longestPause).max().orElseThrow(), cpuAtTheEnd());
    }

    private double firstRate() {
        return between(0, NEW).perSecond();
    }

    private double lastRate() {
        return end().perSecond();
    }

    private String cpuAtTheEnd() {
        Totals end = end();
        return String.format(Locale.ROOT, "%.2f, %.2f, %.2f", end.perThousand(end.usage().serverCpu()),
            end.perThousand(end.usage().databaseCpu()), end.perThousand(end.usage().clientCpu()));
    }

    /** The last minute, or the last third of a short run. */
    private Totals end() {
        return between(age() - Math.min(MINUTE, age() / 3), age());
    }

    private Totals between(double fromAge, double toAge) {
        return turns.stream().filter(turn -> turn.startAge() + turn.seconds() > fromAge && turn.startAge() < toAge).map(Turn::done)
            .reduce(Totals.none(), Totals::plus);
    }

    private String quietAfter() {
        return IntStream.rangeClosed(0, turns.size() - QUIET_TURNS).filter(i -> cores(turns.subList(i, i + QUIET_TURNS)) < QUIET_CORES)
            .mapToObj(i -> Math.round(turns.get(i).startAge()) + " s").findFirst().orElse("not yet");
    }

    private static double cores(List<Turn> some) {
        return some.stream().mapToDouble(Turn::compilerSeconds).sum() / some.stream().mapToDouble(Turn::seconds).sum();
    }
}
