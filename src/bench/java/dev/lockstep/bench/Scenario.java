package dev.lockstep.bench;

import java.util.Optional;

/** A measurement. */
interface Scenario {

    /** The name, as in {@code -Dbench.scenarios}. */
    String name();

    /** Whether the short mode includes it. */
    boolean inShortMode();

    /** Runs the measurement. */
    Result measure(Bench bench) throws Exception;

    /**
     * The work whose round trips are counted.
     *
     * @return empty if they are not counted
     */
    default Optional<Comparison> duel() {
        return Optional.empty();
    }
}
