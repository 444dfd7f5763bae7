package dev.lockstep.group;

import dev.lockstep.platform.database.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * SQL that says whether a consumer works on messages: their lease is live, or an open transaction holds its row, as one that has acked
 * does. The row must have its {@code xmax}.
 */
@NullMarked
public final class AtWork {
    private AtWork() {
    }

    /** For the lease of a cursor. Null without one. */
    public static String cursor(String row, String now) {
        return Sql.of("(${row}.lease_until > ${now} or ${row}.lease_until is not null and ${isHeld})")
            .with("row", row)
            .with("now", now)
            .with("isHeld", isHeld(row))
            .text();
    }

    /** For an open message. */
    public static String openMessage(String row, String now) {
        return Sql.of("(${row}.lease_id is not null and (${row}.due_at > ${now} or ${isHeld}))")
            .with("row", row)
            .with("now", now)
            .with("isHeld", isHeld(row))
            .text();
    }

    private static String isHeld(String row) {
        return "%1$s.xmax <> '0' and lockstep.is_held_by_another(%1$s.xmax)".formatted(row);
    }
}
