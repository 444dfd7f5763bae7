package dev.lockstep.workqueue;

import dev.lockstep.cursor.CursorKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Remembers how far a search has come on the most recently used cursors. A search without a bookmark starts over. */
@NullMarked
final class Bookmarks<T> {
    private static final int MAX_CURSORS = 4096;

    private final Map<CursorKey, T> byCursor = new LinkedHashMap<>(16, 0.75f, true);

    synchronized Optional<T> of(CursorKey cursor) {
        return Optional.ofNullable(byCursor.get(cursor));
    }

    synchronized void put(CursorKey cursor, T bookmark) {
        byCursor.put(cursor, bookmark);
        if (byCursor.size() > MAX_CURSORS) {
            byCursor.remove(byCursor.keySet().iterator().next());
        }
    }

    synchronized void remove(CursorKey cursor) {
        byCursor.remove(cursor);
    }
}
