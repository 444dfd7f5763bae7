package dev.lockstep.bench;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The options of the benchmark.
 *
 * @param scenarios names of scenarios; empty for all
 * @param slices how many slices each side of a scenario gets
 * @param slice the length of a slice
 * @param warmUp the time that each side has for its warm-up
 * @param warmUpReserve further time, which all warm-ups on a server share. What a side does not need of its own is added
 * @param commitDelay how much longer each commit in the database takes
 * @param postgres the folder with the programs of an installed PostgreSQL; empty for the embedded one
 */
record BenchOptions(List<String> scenarios, int slices, Duration slice, Duration warmUp, Duration warmUpReserve, Duration commitDelay,
        String postgres) {

    /** Reads the options from system properties such as {@code bench.slices}. */
    static BenchOptions of(UnaryOperator<String> property) {
        return new BenchOptions(names(text(property, "bench.scenarios", "")),
                (int) number(property, "bench.slices", 3),
                Duration.ofMillis(number(property, "bench.slice-ms", 3000)),
                Duration.ofMillis(number(property, "bench.warm-up-ms", 12_000)),
                Duration.ofMillis(number(property, "bench.warm-up-reserve-ms", 600_000)),
                Duration.ofMillis(Integer.parseUnsignedInt(text(property, "bench.commit-delay-ms", "0"))),
                text(property, "bench.postgres", ""));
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
