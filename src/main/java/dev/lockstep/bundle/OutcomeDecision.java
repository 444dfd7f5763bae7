package dev.lockstep.bundle;

import dev.lockstep.step.Bundle;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides whether the wait of a timer ends, and how. */
@NullMarked
final class OutcomeDecision {
    /**
     * What one snapshot shows of a bundle.
     *
     * @param isPurged whether one of its queues was purged or deleted while the timer waited
     * @param holder a member that keeps the timer waiting
     * @param dead counted only without such a member
     */
    record Sight(boolean isPurged, @Nullable Member holder, long dead) {
    }

    private OutcomeDecision() {
    }

    /**
     * The headers that tell the outcome; none while the timer waits.
     *
     * @param isLate whether its time had come before the snapshot
     */
    static Map<String, String> headers(Sight sight, boolean isLate) {
        if (sight.isPurged()) {
            return Map.of(Bundle.OUTCOME_HEADER, "purged");
        }
        if (sight.holder() == null) {
            return Map.of(Bundle.OUTCOME_HEADER, sight.dead() == 0 ? "done" : "failed", Bundle.DEAD_HEADER, Long.toString(sight.dead()));
        }
        return isLate ? Map.of(Bundle.OUTCOME_HEADER, "timeout") : Map.of();
    }
}
