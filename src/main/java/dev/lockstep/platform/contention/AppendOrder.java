package dev.lockstep.platform.contention;

import dev.lockstep.platform.contention.Place.Stage;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a call from overtaking an <i>older</i> one. A call is older if it appends to one of the same partitions, and arrived so much
 * earlier that its client may have timed out. Calls that arrive closer together run side by side.
 *
 * <p>A call waits until the older call has ended, with two exceptions:
 *
 * <ul>
 * <li>It may join the older call's queue of batches, if every lock that drops that call from a batch drops this one too.
 * <li>An older call that seems to wait for a lock does not block those that need only some of its rows: the application that holds the
 *     lock may be waiting for one of them. It does block them if a slow batch of this node explains its wait, and it overwrites no rows.
 * </ul>
 *
 * <p>Not thread-safe.
 */
@NullMarked
final class AppendOrder {
    static final Duration SHORTEST_CLIENT_TIMEOUT = Duration.ofMillis(250);

    private final Lines lines;
    private final Duration usualWait;

    /** @param usualWait a transaction that takes longer is assumed to wait for a lock */
    AppendOrder(Lines lines, Duration usualWait) {
        this.lines = lines;
        this.usualWait = usualWait;
    }

    boolean hasOlder(Place place) {
        return older(place, _ -> true).isPresent();
    }

    /** Whether an older call waits for a row that a slow batch is using. A batch never waits for an application's lock. */
    boolean isBehindSlowBatch(Place place, long now) {
        return older(place, older -> older.footprint.rows().stream().map(row -> lines.places(row).iterator().next())
            .anyMatch(first -> first.number < older.number && first.stage == Stage.BATCHED
                && now - first.stageSince >= usualWait.toNanos())).isPresent();
    }

    /** An older call that has to end first, however long it takes. */
    Optional<Place> ahead(Place place) {
        return older(place, older -> !sharesBatches(place, older) && alwaysBlocks(older, place));
    }

    /** An older call that has to end first, unless it turns out to wait for a lock. */
    Optional<Place> runningAhead(Place place, long now) {
        return older(place, older -> !sharesBatches(place, older) && isRunning(older, now));
    }

    /** Whether a batch may store the call after these calls. */
    boolean mayCommitAfter(Place place, Collection<Place> before, long now) {
        return older(place, older -> !before.contains(older) && (alwaysBlocks(older, place) || isRunning(older, now))).isEmpty();
    }

    /** Whether the call has run into a lock, waits behind a call that has, or has been in its own transaction since {@code time}. */
    static boolean waitsForLock(Place place, long time) {
        return switch (place.stage) {
            case QUEUED -> true;
            case ARRIVED, ALONE -> place.hasMetLock || place.stageSince - time <= 0;
            case FOLLOWING, BATCHED -> false;
        };
    }

    private static boolean alwaysBlocks(Place older, Place place) {
        return (place.wasBehindSlowBatch && older.footprint.overwritten().isEmpty()) || place.footprint.covers(older.footprint);
    }

    private boolean isRunning(Place place, long now) {
        return !waitsForLock(place, now - usualWait.toNanos());
    }

    private static boolean sharesBatches(Place place, Place older) {
        return place.batches != null && older.stage == Stage.BATCHED && place.batches.equals(older.batches)
            && place.footprint.covers(older.footprint);
    }

    private Optional<Place> older(Place place, Predicate<Place> wanted) {
        for (Object partition : place.footprint.partitions()) {
            for (Place earlier : lines.places(partition)) {
                if (place.since - earlier.since < SHORTEST_CLIENT_TIMEOUT.toNanos()) {
                    break;
                }
                if (!earlier.isAnswered && wanted.test(earlier)) {
                    return Optional.of(earlier);
                }
            }
        }
        return Optional.empty();
    }
}
