package dev.lockstep.group;

import dev.lockstep.platform.database.Sql;
import org.jspecify.annotations.NullMarked;

/** SQL about the instant from which a group reads a queue. */
@NullMarked
public final class SubscriptionStart {
    private SubscriptionStart() {
    }

    /**
     * Whether a group began behind a message, and no seek has gone back to it. A later change of the start moves no cursor, so a cursor
     * that does not know where it began goes by the group's first start. The rows of the group and of the cursor may be missing.
     */
    public static String isAfter(String group, String cursor, String message) {
        return Sql.of("""
            coalesce(case when ${message}.message_offset >= ${cursor}.seek_offset then false
                          when ${cursor}.start_offset is not null then ${message}.message_offset < ${cursor}.start_offset
                          when ${cursor}.committed is not null and ${group}.first_start_at is not null
                              then ${message}.created_at < ${group}.first_start_at
                          else ${group}.mode <> 'all' and ${message}.created_at < least(${group}.start_at, ${group}.registered_at) end,
                              false)""")
            .with("group", group)
            .with("cursor", cursor)
            .with("message", message)
            .text();
    }
}
