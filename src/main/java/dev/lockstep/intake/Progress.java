package dev.lockstep.intake;

import dev.lockstep.intake.IntakeRow.Destination;
import dev.lockstep.intake.IntakeScan.Waiting;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How far this node has read the intake. Each row that its last scan could see is moved, or is not below the bound of its queue, or belongs
 * to a destination that is set aside. So no row is read twice, even while an old snapshot keeps the deleted ones. Losing it only costs
 * time. Instants are those of {@link System#nanoTime}.
 */
@NullMarked
final class Progress {
    private static final long FIRST_WAIT_MILLIS = 50;
    private static final long LONGEST_WAIT_MILLIS = 250;
    /** Destinations that are set aside take at most a fifth of the time, unless there are very many. */
    private static final int PAUSES_PER_WAIT = 4;
    private static final long LONGEST_PAUSE_MILLIS = 10_000;

    /** @param first no row of the destination has a lower id */
    private record Aside(long first, int failures, long until, boolean isTried) {
    }

    /** The queues that may have rows. The one that has waited longest for its turn is the first. */
    private final Map<Long, Long> bounds = new LinkedHashMap<>();
    private final Map<Destination, Aside> aside = new HashMap<>();
    private @Nullable IntakeScan seen;

    /** Null at the start. */
    @Nullable IntakeScan seen() {
        return seen;
    }

    /** By the id of the queue. */
    Map<Long, Long> bounds() {
        return bounds;
    }

    /** Goes on to a later scan. */
    void take(IntakeScan scan) {
        seen = scan;
        Map<Long, Long> news = new HashMap<>();
        for (Waiting queue : scan.queues()) {
            if (queue.ids().isEmpty()) {
                bounds.remove(queue.id());
            } else {
                bounds.put(queue.id(), queue.ids().getFirst());
            }
            news.put(queue.id(), queue.firstNew());
        }
        // a transaction that commits late brings low ids
        aside.replaceAll((destination, was) ->
            new Aside(Math.min(was.first(), news.getOrDefault(destination.queueId(), was.first())), was.failures(), was.until(),
                was.isTried()));
        aside.entrySet().removeIf(one -> one.getValue().isTried() && !bounds.containsKey(one.getKey().queueId()));
    }

    /** Makes the next scan read all rows. */
    void forgetSnapshot() {
        seen = null;
    }

    /** Notes that the rows of a round are moved or set aside. */
    void passed(Round round) {
        round.rows().forEach(row -> bounds.remove(row.queueId()));
        round.next().forEach(bounds::putIfAbsent);
    }

    /** Goes back to the destinations whose pause has ended. */
    void reopen(long now) {
        aside.replaceAll((destination, was) -> {
            if (was.isTried() || now - was.until() < 0) {
                return was;
            }
            bounds.merge(destination.queueId(), was.first(), Math::min);
            return new Aside(was.first(), was.failures(), now, true);
        });
    }

    /** Leaves a destination out for a while, from this row on. */
    void setAside(IntakeRow first, long now) {
        int failures = failures(first.destination()) + 1;
        long pause = Math.min(LONGEST_PAUSE_MILLIS, PAUSES_PER_WAIT * waitMillis(failures - 1) * (waiting().size() + 1));
        aside.put(first.destination(), new Aside(first.id(), failures, now + TimeUnit.MILLISECONDS.toNanos(pause), false));
    }

    /** Notes that a destination has got through. */
    void moved(Destination destination) {
        aside.remove(destination);
    }

    /** The destinations that are left out. */
    List<Destination> waiting() {
        return aside.keySet().stream().filter(this::isWaiting).toList();
    }

    boolean isWaiting(Destination destination) {
        Aside one = aside.get(destination);
        return one != null && !one.isTried();
    }

    /** How often the destination has been set aside in a row. */
    int failures(Destination destination) {
        Aside one = aside.get(destination);
        return one == null ? 0 : one.failures();
    }

    /** How long a transaction may wait for a lock, after so many failures. */
    static long waitMillis(int failures) {
        return Math.min(LONGEST_WAIT_MILLIS, FIRST_WAIT_MILLIS * (failures + 1L));
    }
}
