package dev.lockstep.limit;

import dev.lockstep.cursor.CursorKey;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** Says that no transaction holds a message of a shared cursor whose lease expired before a given time. */
@NullMarked
public record Abandoned(CursorKey cursor, Instant before) {
    public static final Abandoned NONE = new Abandoned(new CursorKey(-1, ""), Instant.EPOCH);
}
