package dev.lockstep.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The running instances that declare a schedule.
 *
 * @param text {@code <instance>=<expiry>} for each, separated by spaces; null if there has never been one
 */
@NullMarked
record ScheduleLeases(@Nullable String text) {
    /** One lease is enough to keep a schedule, so beyond this number those that expire first are forgotten. */
    static final int MAX_STORED = 100;

    /** Replaces the lease of an instance. A duration of zero releases it, and the last release stays as an expired entry. */
    ScheduleLeases with(UUID instance, Duration duration, Instant now) {
        String own = instance + "=" + now.plus(duration);
        Stream<String> others = entries().filter(entry -> !entry.startsWith(instance + "="));
        String kept = Stream.concat(others, Stream.of(own)).filter(entry -> expiry(entry).isAfter(now))
            .sorted(Comparator.comparing(ScheduleLeases::expiry).reversed()).limit(MAX_STORED).collect(Collectors.joining(" "));
        return new ScheduleLeases(!kept.isEmpty() ? kept : text == null ? null : own);
    }

    boolean isAnyActive(Instant now) {
        return entries().anyMatch(entry -> expiry(entry).isAfter(now));
    }

    boolean isActive(UUID instance, Instant when) {
        return entries().anyMatch(entry -> entry.startsWith(instance + "=") && expiry(entry).isAfter(when));
    }

    private Stream<String> entries() {
        return text == null ? Stream.empty() : Stream.of(text.split(" "));
    }

    private static Instant expiry(String entry) {
        return Instant.parse(entry.substring(entry.indexOf('=') + 1));
    }
}
