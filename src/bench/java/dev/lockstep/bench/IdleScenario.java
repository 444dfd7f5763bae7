package dev.lockstep.bench;

import dev.lockstep.bench.Scenario.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** What a node costs that has just started, and has no clients. An operation is a second. */
@NullMarked
record IdleScenario(String name) implements Scenario {
    /** PostgreSQL counts the transactions of a session up to ten seconds late. */
    private static final Duration SETTLING = Duration.ofSeconds(12);
    private static final String TRANSACTIONS =
        "select xact_commit + xact_rollback from pg_stat_database where datname = current_database()";

    @Override
    public Needs needs() {
        return Needs.UNUSED_SERVER;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        int seconds = 20;
        Thread.sleep(SETTLING.toMillis());
        long earlier = bench.postgres().number(TRANSACTIONS);
        Usage before = bench.usage();
        Thread.sleep(seconds * 1000L);
        Usage used = bench.usage().minus(before);
        long transactions = bench.postgres().number(TRANSACTIONS) - earlier;
        return Result.of(name, "transactions", "nothing", 0, new Totals(seconds, transactions, seconds, new Latencies(), used),
            Totals.none()).withNote(String.format(Locale.ROOT, "server %.1f %% of a core and %d MiB resident, database %.1f %% of a core",
                100 * used.serverCpu() / seconds, residentMebibytes(bench.serverPid()), 100 * used.databaseCpu() / seconds));
    }

    private static long residentMebibytes(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream().filter(line -> line.startsWith("VmRSS:"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).findAny().orElseThrow() / 1024;
    }
}
