package dev.lockstep.message;

import org.jspecify.annotations.NullMarked;

/** SQL that counts the messages of a partition. Offsets have no gaps from {@code swept_end} on, so only rows before it are counted. */
@NullMarked
public final class StoredMessages {
    private StoredMessages() {
    }

    /** How many messages a row of {@code partition} has. */
    public static String count(String partition) {
        return count(partition, partition + ".log_start");
    }

    /** The same from an offset on, which is not before its {@code log_start}. */
    public static String count(String partition, String first) {
        return """
            (%1$s.next_offset - greatest(%2$s, %1$s.swept_end) + case when %1$s.swept_end <= %2$s then 0 else (
                select count(*) from lockstep.message kept
                where kept.partition_id = %1$s.id and kept.message_offset >= %2$s and kept.message_offset < %1$s.swept_end) end)"""
            .formatted(partition, first);
    }
}
