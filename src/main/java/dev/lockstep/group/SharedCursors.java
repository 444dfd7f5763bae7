package dev.lockstep.group;

import org.jspecify.annotations.NullMarked;

/**
 * SQL for readers of shared cursors: those of the partition {@code Default} of a work queue. Such a cursor says what was handed out, and
 * the rows of {@code open_message} say what of that is not settled.
 */
@NullMarked
public final class SharedCursors {
    /** The lane of open messages that have a lease. The others are in the lane of their priority. */
    public static final int LEASED = 10;

    private SharedCursors() {
    }

    /** The condition on open messages {@code o} that finds a lane of a cursor in the index, in the order of {@code due_at}. */
    public static String inLane(String cursor, Object lane) {
        return """
            o.partition_id + 0 = %1$s.partition_id and o.consumer_group || '' = %1$s.consumer_group collate "C"
                and case when o.lease_id is null then o.priority else 10 end = %2$s""".formatted(cursor, lane);
    }

    /**
     * Returns a condition that selects a cursor's open messages {@code o} by their due time. It matches the expressions of partial indexes
     * such as {@code open_message_returned}.
     */
    public static String dueInPartialIndex(String cursor, String from, String until) {
        return """
            -o.partition_id = -%1$s.partition_id and '' || o.consumer_group = %1$s.consumer_group collate "C"
                and (o.due_at at time zone 'UTC') between (%2$s at time zone 'UTC') and (%3$s at time zone 'UTC')"""
            .formatted(cursor, from, until);
    }

    /** Whether the group of a cursor, shared or not, has settled a message. */
    public static String hasSettled(String cursor, String message) {
        return """
            (case when %1$s.scanned is null then %2$s.message_offset <= %1$s.committed
                  else %2$s.message_offset <= case when %2$s.priority is null then %1$s.committed else %1$s.scanned end
                      and not exists (select from lockstep.open_message o where o.partition_id = %1$s.partition_id
                          and o.consumer_group = %1$s.consumer_group and o.message_offset = %2$s.message_offset offset 0) end)"""
            .formatted(cursor, message);
    }

    /** The end of the lease under which the group of a cursor, shared or not, is {@link AtWork} on a message; else null. */
    public static String leasedUntil(String cursor, String message, String now) {
        return """
            (case when %1$s.scanned is not null
                  then (select o.due_at from lockstep.open_message o
                        where o.partition_id = %1$s.partition_id and o.consumer_group = %1$s.consumer_group
                          and o.message_offset = %2$s.message_offset and %3$s)
                  when %4$s and %1$s.committed < %2$s.message_offset and %1$s.lease_end >= %2$s.message_offset
                  then %1$s.lease_until end)""".formatted(cursor, message, AtWork.openMessage("o", now), AtWork.cursor(cursor, now));
    }

    /** How many messages the group of a cursor, shared or not, has ever settled. */
    public static String settledCount(String cursor) {
        return """
            (%1$s.total_consumed - case when %1$s.scanned is null then 0 else (select count(*) from lockstep.open_message o
                where o.partition_id = %1$s.partition_id and o.consumer_group = %1$s.consumer_group) end)""".formatted(cursor);
    }
}
