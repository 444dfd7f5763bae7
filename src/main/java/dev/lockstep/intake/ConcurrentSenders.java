package dev.lockstep.intake;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Counts the transactions of this node that are sending to each queue. */
@NullMarked
@ApplicationScoped
public class ConcurrentSenders {
    /** A detour takes a second commit. That is no better than waiting for one other transaction. */
    private static final int MOST_IN_LINE = 2;

    private final Map<String, Integer> senders = new ConcurrentHashMap<>();

    /** Counts one more sender. Returns whether it is one too many for the lock of the partition. */
    boolean join(String queue) {
        return senders.merge(queue, 1, Integer::sum) > MOST_IN_LINE;
    }

    void leave(String queue) {
        senders.computeIfPresent(queue, (name, count) -> count == 1 ? null : count - 1);
    }
}
