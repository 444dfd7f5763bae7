package dev.lockstep.group;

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
        return "(%1$s.lease_until > %2$s or %1$s.lease_until is not null and %3$s)".formatted(row, now, isHeld(row));
    }

    /** For an open message. */
    public static String openMessage(String row, String now) {
        return "(%1$s.lease_id is not null and (%1$s.due_at > %2$s or %3$s))".formatted(row, now, isHeld(row));
    }

    private static String isHeld(String row) {
        return "%1$s.xmax <> '0' and lockstep.is_held_by_another(%1$s.xmax)".formatted(row);
    }
}
