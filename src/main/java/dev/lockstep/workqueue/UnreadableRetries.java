package dev.lockstep.workqueue;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers up to where this node cannot decrypt the due retries of a cursor, so that its pops do not read them again. They stay due for
 * other nodes. A new retry is never due before it is written, so nothing comes to lie before such a place.
 */
@NullMarked
@ApplicationScoped
public class UnreadableRetries {
    /** They are read again now and then, because they may have expired. The more they are and the longer that takes, the rarer it is. */
    private static final Duration KEPT = Duration.ofSeconds(5);
    private static final Duration KEPT_PER_JOB = Duration.ofMillis(10);
    /** The reading holds the cursor's lock, so the pause after it is at least so many times as long. */
    private static final int PAUSE_PER_READING = 10;
    private static final Place START = new Place(Instant.EPOCH, -1);

    private record Place(Instant dueAt, long offset) {
    }

    /** @param at when the last of them was read. The pause begins there, so it does not end while pops are getting further */
    private record Seen(Map<Integer, Place> lastByPriority, long at, Duration pause) {
    }

    private final Bookmarks<Seen> bookmarks = new Bookmarks<>();
    private final LongSupplier nanoTime;

    UnreadableRetries() {
        this(System::nanoTime);
    }

    UnreadableRetries(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    private Optional<Seen> of(CursorKey cursor) {
        return bookmarks.of(cursor).filter(seen -> nanoTime.getAsLong() - seen.at() < seen.pause().toNanos());
    }

    boolean hasAny(CursorKey cursor) {
        return of(cursor).isPresent();
    }

    /** The due times and the offsets behind which pops read on. Both arrays are empty if they read all. */
    List<SqlArray> lastOfEachPriority(CursorKey cursor) {
        List<Place> places = of(cursor).map(seen -> IntStream.range(0, SharedCursors.PRIORITIES)
            .mapToObj(priority -> seen.lastByPriority().getOrDefault(priority, START)).toList()).orElse(List.of());
        return List.of(SqlArray.instants(places, Place::dueAt), SqlArray.bigints(places, Place::offset));
    }

    /**
     * Moves over the unreadable ones at the start of each page of retries. Returns whether there were any. The cursor is locked.
     *
     * @param took how long the pop has read
     */
    boolean pass(CursorKey cursor, HandOutDecision.State read, Set<Long> unreadable, Duration took) {
        if (unreadable.isEmpty() || read.order() == HandOutDecision.Order.BY_OFFSET) {
            return false;
        }
        Seen before = of(cursor).orElseGet(() -> new Seen(Map.of(), 0, KEPT));
        Map<Integer, Place> last = new HashMap<>(before.lastByPriority());
        Set<Integer> ended = new HashSet<>();
        long passed = 0;
        for (Item retry : read.items().stream().filter(item -> item.kind() == Item.Kind.RETRY).sorted(Turns.URGENCY).toList()) {
            if (!unreadable.contains(retry.offset())) {
                ended.add(retry.priority());
            } else if (!ended.contains(retry.priority())) {
                last.put(retry.priority(), new Place(retry.dueAt(), retry.offset()));
                passed++;
            }
        }
        Duration longer = Collections.max(List.of(KEPT_PER_JOB.multipliedBy(passed), took.multipliedBy(PAUSE_PER_READING)));
        bookmarks.put(cursor, new Seen(last, nanoTime.getAsLong(), passed > 0 ? before.pause().plus(longer) : before.pause()));
        return passed > 0;
    }
}
