package dev.lockstep.platform.contention;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * For each row, the calls of this node that need it, in the order of their arrival. A call follows an earlier one in two cases:
 *
 * <ul>
 * <li>Both overwrite the same row. This holds from their arrival on, because the earlier call may yet give up a lock and run again.
 * <li>One of them is held up, and the later call needs all rows of the earlier one. So a call that waits for one of its rows does not
 *     block the others.
 * </ul>
 *
 * <p>Otherwise calls that append to a partition run side by side, as far as the {@link AppendOrder} allows.
 *
 * <p>Calls that arrive while a line moves again are not held up. They follow those that are, and then go on together. If they followed
 * each other, a busy partition would never return to batches.
 *
 * <p>Not thread-safe.
 */
@NullMarked
final class Lines {
    static final Comparator<Place> BY_ARRIVAL = Comparator.comparingLong(place -> place.number);

    private final Map<Object, Line> lines = new HashMap<>();

    private static final class Line {
        final NavigableSet<Place> places = new TreeSet<>(BY_ARRIVAL);
        long movedAt;
        /** Whether a call has met a lock since then. */
        boolean isHeld;
        int permits;
        int heldUp;
        /** The calls that have been queued, and have not left. */
        int delayed;

        Line(long now) {
            movedAt = now;
        }
    }

    void add(Place place) {
        place.footprint.rows().forEach(row -> lines.computeIfAbsent(row, _ -> new Line(place.since)).places.add(place));
    }

    /** The place must have no permit. */
    void remove(Place place, boolean gotLocks, long now) {
        for (Object row : place.footprint.rows()) {
            Line line = line(row);
            line.places.remove(place);
            line.heldUp -= place.isHeldUp ? 1 : 0;
            line.delayed -= place.waits > 0 ? 1 : 0;
            if (line.places.isEmpty()) {
                lines.remove(row);
            } else if (gotLocks) {
                line.movedAt = now;
                line.isHeld = false;
            }
        }
    }

    /** A call that has to end before this one may go on. */
    Optional<Place> ahead(Place place) {
        for (Object row : place.footprint.rows()) {
            Line line = line(row);
            boolean overwrites = place.footprint.overwritten().contains(row);
            if (overwrites || line.heldUp > 0) {
                for (Place earlier : overwrites ? line.places.headSet(place, false).descendingSet() : line.places.headSet(place, false)) {
                    if (overwrites || (place.isHeldUp || earlier.isHeldUp) && place.footprint.covers(earlier.footprint)) {
                        return Optional.of(earlier);
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The calls that need a row, in the order of their arrival. There must be one. */
    Iterable<Place> places(Object row) {
        return line(row).places;
    }

    /** Whether a call has run into a lock since one of these rows was last written. */
    boolean isHeld(Place place) {
        return place.footprint.rows().stream().anyMatch(row -> line(row).isHeld);
    }

    void noteQueued(Place place) {
        if (place.waits++ == 0) {
            place.footprint.rows().forEach(row -> line(row).delayed++);
        }
    }

    void noteLock(Place place) {
        place.hasMetLock = true;
        place.footprint.rows().forEach(row -> line(row).isHeld = true);
        holdUp(place);
    }

    /** Counts a waiting call as held up if one of its lines has met a lock, or has not moved since that time. */
    void holdUpIfStuck(Place place, long time) {
        if (!place.isHeldUp && (isStillSince(place, time) || isHeld(place))) {
            holdUp(place);
        }
    }

    void setPermit(Place place, boolean hasPermit) {
        place.hasPermit = hasPermit;
        place.footprint.rows().forEach(row -> line(row).permits += hasPermit ? 1 : -1);
    }

    /** Whether a call with one of these rows has a permit. */
    boolean hasPermit(Place place) {
        return place.footprint.rows().stream().anyMatch(row -> line(row).permits > 0);
    }

    /** Whether a call with one of these rows has been queued. */
    boolean hasDelayed(Place place) {
        return place.footprint.rows().stream().anyMatch(row -> line(row).delayed > 0);
    }

    /** Whether one of its lines has other calls, of which none has got through since that time. */
    boolean isStillSince(Place place, long time) {
        return place.footprint.rows().stream().map(this::line).anyMatch(line -> line.places.size() > 1 && line.movedAt - time <= 0);
    }

    private void holdUp(Place place) {
        if (!place.isHeldUp) {
            place.isHeldUp = true;
            place.footprint.rows().forEach(row -> line(row).heldUp++);
        }
    }

    private Line line(Object row) {
        return Objects.requireNonNull(lines.get(row));
    }
}
