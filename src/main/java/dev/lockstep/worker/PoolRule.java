package dev.lockstep.worker;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Says how much of the connection pool the transactional beans without {@code maxSession} get.
 *
 * @param reserved the connections that the node and its other handlers need
 * @param sharing the concurrency of each such bean
 */
@NullMarked
record PoolRule(int reserved, List<Integer> sharing, int poolMax) {
    private static final int LEAST_TURNS = 4;

    /** The beans count together as one handler of this concurrency. */
    int leastTurns() {
        return Math.min(LEAST_TURNS, sharingSlots());
    }

    /** The smallest pool in which no slot waits for a turn. */
    int fullPool() {
        return reserved + sharingSlots();
    }

    boolean needsTurns() {
        return turns() < sharingSlots();
    }

    /** How many messages the beans handle at once. If they do not all fit, a quarter of the pool stays free for other calls. */
    int turns() {
        return fullPool() <= poolMax ? sharingSlots() : Math.max(leastTurns(), poolMax - reserved - poolMax / 4);
    }

    private int sharingSlots() {
        return sharing.stream().mapToInt(Integer::intValue).sum();
    }
}
