package dev.lockstep.group;

import org.jspecify.annotations.NullMarked;

/** SQL that says whether a message that a group has received waits to be delivered to it again. */
@NullMarked
public final class Retries {
    /** For the open message {@code o} of a shared cursor. */
    public static final String OF_OPEN_MESSAGE = "(o.attempts > 0 and not " + AtWork.openMessage("o", "clock_timestamp()") + ")";

    /** For the next message of the cursor {@code c} on the partition {@code p}. False if the cursor is shared, or missing. */
    public static final String OF_NEXT_MESSAGE = """
        coalesce(c.scanned is null and c.committed + 1 >= p.log_start and c.committed + 1 < p.next_offset
          and not coalesce(%s, false)
          and (c.retries_used > 0 or c.attempt_offset = c.committed + 1 and c.attempt_count > 0 or c.not_before > clock_timestamp()),
          false)""".formatted(AtWork.cursor("c", "clock_timestamp()"));

    private Retries() {
    }
}
