package dev.lockstep.bench;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The options of the benchmark.
 *
 * @param brief whether to run the short mode, which compares two commits
 * @param scenarios names of scenarios; empty for all of the mode
 * @param slices how many slices each side of a scenario gets
 * @param slice the length of a slice
 * @param firstWarmUp the longest warm-up of a system before its first measurement
 * @param warmUp the longest warm-up of each side before each later measurement
 * @param roundTrips whether to count the round trips to the database, in a second, shorter pass on its own server
 * @param stored how many stored messages the scenario {@code stored} adds
 * @param partitions the number of partitions of {@code many-partitions}
 * @param snapshot how long {@code old-snapshot} holds its snapshot
 * @param commitDelay how much longer each commit in the database takes
 * @param postgres the folder with the programs of an installed PostgreSQL; empty for the embedded one
 * @param tokens whether the servers ask for tokens
 * @param medians names of the scenarios that run three times
 */
record BenchOptions(boolean brief, List<String> scenarios, int slices, Duration slice, Duration firstWarmUp, Duration warmUp,
        boolean roundTrips, long stored, int partitions, Duration snapshot, Duration commitDelay, String postgres, boolean tokens,
        List<String> medians) {

    /** Reads the options from system properties such as {@code bench.mode}. */
    static BenchOptions of(UnaryOperator<String> property) {
        String mode = text(property, "bench.mode", "full");
        if (!List.of("short", "full").contains(mode)) {
            throw new IllegalArgumentException("bench.mode must be short or full, not " + mode);
        }
        boolean brief = "short".equals(mode);
        return new BenchOptions(brief, names(text(property, "bench.scenarios", "")),
                (int) number(property, "bench.slices", brief ? 2 : 4),
                Duration.ofMillis(number(property, "bench.slice-ms", brief ? 1500 : 5000)),
                Duration.ofMillis(number(property, "bench.first-warm-up-ms", brief ? 35_000 : 300_000)),
                Duration.ofMillis(number(property, "bench.warm-up-ms", brief ? 1000 : 30_000)),
                Boolean.parseBoolean(text(property, "bench.round-trips", Boolean.toString(!brief))),
                number(property, "bench.stored", brief ? 200_000 : 10_000_000),
                (int) number(property, "bench.partitions", brief ? 10_000 : 100_000),
                Duration.ofSeconds(number(property, "bench.snapshot-s", brief ? 20 : 3600)),
                Duration.ofMillis(Integer.parseUnsignedInt(text(property, "bench.commit-delay-ms", "0"))),
                text(property, "bench.postgres", ""),
                Boolean.parseBoolean(text(property, "bench.tokens", "false")),
                names(text(property, "bench.medians", "")));
    }

    int runsOf(Scenario scenario) {
        return medians.contains(scenario.name()) ? 3 : 1;
    }

    /** Returns the larger number in full mode. */
    int sized(int inShortMode, int inFullMode) {
        return brief ? inShortMode : inFullMode;
    }

    private static List<String> names(String list) {
        return Arrays.stream(list.split(",")).map(String::strip).filter(name -> !name.isEmpty()).toList();
    }

    private static long number(UnaryOperator<String> property, String name, long otherwise) {
        long value = Long.parseLong(text(property, name, Long.toString(otherwise)));
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be at least 1, not " + value);
        }
        return value;
    }

    private static String text(UnaryOperator<String> property, String name, String otherwise) {
        String value = property.apply(name);
        return value == null || value.isBlank() ? otherwise : value.strip();
    }
}
