package dev.lockstep.workqueue;

import dev.lockstep.claim.Candidate;
import dev.lockstep.workqueue.HandOutDecision.State;
import dev.lockstep.workqueue.Item.Source;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Lets a shared cursor reach chosen messages. What it moves over becomes open without a lease, and waits there for other consumers. */
@NullMarked
final class Choice {
    /** The most messages that one transaction moves over. */
    private static final long MAX_PASSED = 5000;

    private Choice() {
    }

    /** How many of the next messages to read. */
    static long reach(Candidate partition, List<Long> offsets) {
        return Math.max(0, Math.min(MAX_PASSED - 1, Collections.max(offsets) - partition.next()) + 1);
    }

    /**
     * The state behind the messages that were read, up to the last chosen one. They count like those with a priority of their own, which
     * become open too.
     *
     * @param open the chosen messages that are open and due
     */
    static State passing(State read, List<Long> offsets, List<Item> open) {
        if (read.order() == HandOutDecision.Order.BY_OFFSET) {
            return read;
        }
        List<Item> items = new ArrayList<>(open);
        long last = Collections.max(offsets);
        List<Item> reached = read.items().stream().filter(item -> item.source() != Source.NEXT || item.offset() <= last).toList();
        boolean hasAllNext = read.hasAllNext() && reached.size() == read.items().size();
        long committed = hasAllNext ? Math.max(read.committed(), read.scanned()) : read.committed();
        for (Item item : reached) {
            if (item.source() != Source.OPEN) {
                committed = item.source() == Source.NEXT ? Math.max(committed, item.offset()) : committed;
                items.add(item.ranked());
            }
        }
        return new State(read.now(), committed, read.scanned(), read.ahead() - (committed - read.committed()), hasAllNext,
            read.page(), read.rule(), read.order(), read.unseen(), read.sinceRetry(), items);
    }
}
