package dev.lockstep.workqueue;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers up to where this node cannot decrypt the due retries of a cursor, so that its pops do not read them again. They stay due for
 * other nodes. A new retry is never due before it is written, so nothing comes to lie before such a place.
 */
@NullMarked
@ApplicationScoped
public class UnreadableRetries {
    /** They are read again now and then, because they may have expired. The more they are, the rarer that is. */
    private static final Duration KEPT = Duration.ofSeconds(5);
    private static final Duration KEPT_PER_JOB = Duration.ofMillis(10);
    private static final Place START = new Place(Instant.EPOCH, -1);

    private record Place(Instant dueAt, long offset) {
    }

    /** @param until by {@link System#nanoTime} */
    private record Seen(Map<Integer, Place> lastByPriority, long until) {
    }

    private final Bookmarks<Seen> bookmarks = new Bookmarks<>();

    private Optional<Seen> of(CursorKey cursor) {
        return bookmarks.of(cursor).filter(seen -> System.nanoTime() - seen.until() < 0);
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

    /** Moves over the unreadable ones at the start of each page of retries. Returns whether there were any. The cursor is locked. */
    boolean pass(CursorKey cursor, HandOutDecision.State read, Set<Long> unreadable) {
        if (unreadable.isEmpty() || read.order() == HandOutDecision.Order.BY_OFFSET) {
            return false;
        }
        Seen before = of(cursor).orElseGet(() -> new Seen(Map.of(), System.nanoTime() + KEPT.toNanos()));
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
        bookmarks.put(cursor, new Seen(last, before.until() + passed * KEPT_PER_JOB.toNanos()));
        return passed > 0;
    }
}
