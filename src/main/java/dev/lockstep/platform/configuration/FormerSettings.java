package dev.lockstep.platform.configuration;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The deprecated names of settings that were renamed after a release. */
@NullMarked
final class FormerSettings {
    private static final Map<String, List<String>> BY_PROPERTY = Map.of(
        "lockstep.notifications", List.of("lockstep.hints", "LOCKSTEP_HINTS"),
        "lockstep.timers.max-attempts", List.of("lockstep.sweeper.max-attempts", "LOCKSTEP_SWEEPER_MAX_ATTEMPTS"),
        "lockstep.timers.backoff-min-ms", List.of("lockstep.sweeper.backoff-min-ms", "LOCKSTEP_SWEEPER_BACKOFF_MIN_MS"),
        "lockstep.timers.backoff-max-ms", List.of("lockstep.sweeper.backoff-max-ms", "LOCKSTEP_SWEEPER_BACKOFF_MAX_MS"),
        "lockstep.timers.transient-backoff-ms", List.of("lockstep.sweeper.transient-backoff-ms", "LOCKSTEP_SWEEPER_TRANSIENT_BACKOFF_MS"));

    private FormerSettings() {}

    static List<String> namesOf(String property) {
        return BY_PROPERTY.getOrDefault(property, List.of());
    }
}
