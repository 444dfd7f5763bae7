package dev.lockstep.intake;

import dev.lockstep.intake.IntakeRow.Lane;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How far this node has read the intake. Each row that its snapshot shows is moved, or lies between {@code next} and {@code last}, or
 * belongs to a lane that is set aside. So no row is read twice, even while an old snapshot keeps the deleted ones. Losing it only costs
 * time. Instants are those of {@link System#nanoTime}.
 */
@NullMarked
final class Progress {
    private static final long FIRST_WAIT_MILLIS = 50;
    private static final long LONGEST_WAIT_MILLIS = 250;
    /** Lanes that are set aside take at most a fifth of the time, unless there are very many. */
    private static final int PAUSES_PER_WAIT = 4;
    private static final long LONGEST_PAUSE_MILLIS = 10_000;

    /**
     * A snapshot of the database, and the rows that it shows for the first time.
     *
     * @param server tells a restart or a failover, after which snapshots cannot be compared
     * @param first the lowest id; above {@code last} if there are none
     */
    record News(String snapshot, String server, long first, long last) {
    }

    /** @param first no row of the lane has a lower id */
    private record Aside(long first, int failures, long until, boolean isTried) {
    }

    private final Map<Lane, Aside> aside = new HashMap<>();
    private @Nullable News seen;
    private long next = 1;
    private long last;

    /** Null at the start. */
    @Nullable News seen() {
        return seen;
    }

    long next() {
        return next;
    }

    long last() {
        return last;
    }

    boolean isDone() {
        return next > last;
    }

    /** Goes on to a later snapshot, once all rows of the last one are read. */
    void take(News news) {
        aside.values().removeIf(Aside::isTried);
        seen = news;
        next = news.first();
        last = news.last();
        if (!isDone()) {
            // a transaction that commits late brings low ids
            aside.replaceAll((lane, was) -> new Aside(Math.min(was.first(), next), was.failures(), was.until(), false));
        }
    }

    /** Makes the next look one at all rows. */
    void forgetSnapshot() {
        seen = null;
    }

    /** Notes that the rows up to this one are moved or set aside. */
    void passed(long id) {
        next = id + 1;
    }

    void passedAll() {
        next = 1;
        last = 0;
    }

    /** Goes back to the lanes whose pause has ended. */
    void reopen(long now) {
        aside.replaceAll((lane, was) -> {
            if (was.isTried() || now - was.until() < 0) {
                return was;
            }
            next = isDone() ? was.first() : Math.min(next, was.first());
            last = Long.MAX_VALUE;
            return new Aside(was.first(), was.failures(), now, true);
        });
    }

    /** Leaves a lane out for a while, from this row on. */
    void setAside(IntakeRow first, long now) {
        int failures = failures(first.lane()) + 1;
        long pause = Math.min(LONGEST_PAUSE_MILLIS, PAUSES_PER_WAIT * waitMillis(failures - 1) * (waiting().size() + 1));
        aside.put(first.lane(), new Aside(first.id(), failures, now + TimeUnit.MILLISECONDS.toNanos(pause), false));
    }

    /** The lanes that are left out. */
    List<Lane> waiting() {
        return aside.keySet().stream().filter(this::isWaiting).toList();
    }

    boolean isWaiting(Lane lane) {
        Aside one = aside.get(lane);
        return one != null && !one.isTried();
    }

    /** How often the lane has been set aside in a row. */
    int failures(Lane lane) {
        Aside one = aside.get(lane);
        return one == null ? 0 : one.failures();
    }

    /** How long a transaction may wait for a lock, after so many failures. */
    static long waitMillis(int failures) {
        return Math.min(LONGEST_WAIT_MILLIS, FIRST_WAIT_MILLIS * (failures + 1L));
    }
}
