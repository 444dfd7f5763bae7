package dev.lockstep.spring.internal.listener;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Divides a connection pool among the transactional listeners of an application. */
@NullMarked
public record PoolDivision(int size, List<Demand> demands) {
    /** For the rest of the application, and for a second transaction of a listener. */
    private static final int SPARE_CONNECTIONS = 2;
    private static final int LEAST_TURNS = 4;

    /**
     * What one listener needs.
     *
     * @param calls how many it may run at once
     * @param isStated whether it keeps a connection for each of them, instead of taking turns
     */
    public record Demand(int calls, boolean isStated) {
    }

    boolean needsTurns() {
        return sharers() > 0 && turns() < calls(one -> !one.isStated());
    }

    /** How many listeners take turns. */
    int sharers() {
        return (int) demands.stream().filter(one -> !one.isStated()).count();
    }

    /** How many calls those listeners run at once. */
    int turns() {
        return Math.max(Math.max(1, leastTurns()), size - SPARE_CONNECTIONS - calls(Demand::isStated));
    }

    /** The most turns that are worth keeping for listeners that hold none. */
    int mostKept() {
        return needsTurns() ? sharers() - 1 : 0;
    }

    /** Says how large the pool has to be, and why. Empty if it is large enough. */
    Optional<String> shortfall() {
        int stated = calls(Demand::isStated);
        int needed = stated + leastTurns() + SPARE_CONNECTIONS;
        if (demands.isEmpty() || needed <= size) {
            return Optional.empty();
        }
        return Optional.of("pool has " + size + " connections, but needs " + needed + ": "
            + (stated == 0 ? "" : stated + " for listeners with a stated concurrency or their own transaction manager, ")
            + (sharers() == 0 ? "" : leastTurns() + " for listeners that take turns, ") + "and " + SPARE_CONNECTIONS
            + " for everything else. Raise spring.datasource.hikari.maximum-pool-size, "
            + (stated == 0 ? "" : "lower or remove the concurrency, ") + "or use mode = REGULAR for listeners that need no transaction");
    }

    private int leastTurns() {
        return Math.min(LEAST_TURNS, sharers());
    }

    private int calls(Predicate<Demand> which) {
        return demands.stream().filter(which).mapToInt(Demand::calls).sum();
    }
}
