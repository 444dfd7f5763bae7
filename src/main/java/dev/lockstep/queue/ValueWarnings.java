package dev.lockstep.queue;

import dev.lockstep.platform.input.Warnings;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Warnings about the value of one option, whatever the others are. */
@NullMarked
final class ValueWarnings {
    static final String NO_MAX_SIZE = "use maxBacklog; retentionEnabled with retentionSeconds removes old messages";

    private static final String NO_SINK = "there are no sinks; completedRetentionSeconds keeps messages until all groups have them";

    /** Options that are only stored, because clients send them. */
    private static final Map<String, String> WITHOUT_EFFECT = Map.of(
        "retryDelay", "use retryBackoff, or delayMs in the ack",
        "ttl", "use retentionEnabled with retentionSeconds, or maxWaitTimeSeconds, or ttlMs of a message",
        "maxSize", NO_MAX_SIZE,
        "minPopWaitTime", "use windowBuffer to let messages gather",
        "retentionSinkHold", NO_SINK,
        "retentionSinkHoldMaxSeconds", NO_SINK);

    static final Set<Object> OFF = Set.of(0L, false, "");

    private ValueWarnings() {
    }

    /** Warns of a value that is only stored, or cut short. To turn an option off is no mistake. */
    static void ofValue(String option, Object value) {
        if (WITHOUT_EFFECT.containsKey(option) && !OFF.contains(value)) {
            Warnings.add(option + " has no effect: " + WITHOUT_EFFECT.get(option));
        }
        if (value instanceof RetryBackoff backoff && backoff.maxMs() < backoff.initialMs()) {
            Warnings.add(option + " waits only " + backoff.maxMs() + " ms, because maxMs is less than initialMs");
        }
    }

    /** Warns of a null that gives an option the operator's default, where it would otherwise turn it off. */
    static void ofReset(String option, @Nullable Object value) {
        if (value instanceof RetryBackoff backoff && backoff.initialMs() > 0) {
            Warnings.add(option + " is now the default of this server, which waits; for no wait set initialMs to 0");
        }
    }

    /** Warns of a number that counts as another one. */
    static void ofClamped(String option, long sent, long stored) {
        Warnings.add(option + " cannot be " + sent + " and was set to " + stored
            + (option.equals("retryLimit") ? ", so the first failure is final; for retries without end use a large number" : ""));
    }
}
