package dev.lockstep.browse;

import dev.lockstep.platform.json.WireTime;
import dev.lockstep.queue.Queue;
import dev.lockstep.queue.QueueOptions;
import java.util.UUID;

/**
 * A queue with what it holds, as lists show it (contract section F.3).
 *
 * @param partitions how many there are
 * @param retainedBytes estimated from the sizes of a few messages
 */
public record QueueSummary(UUID id, String name, String queue, String namespace, String task, String storage, long partitions,
                           Segments segments, QueueCounts messages, long retainedBytes, QueueOptions options, String createdAt) {
    private static final String STORAGE = "segments";

    /** How messages are stored: in one log for each partition that has any. */
    public record Segments(long segments, long messages) {
    }

    static QueueSummary of(Queue queue, long partitions, long nonEmptyPartitions, QueueCounts messages, long meanBytes) {
        return new QueueSummary(queue.publicId(), queue.name(), queue.name(), queue.namespace(), queue.task(), STORAGE, partitions,
            new Segments(nonEmptyPartitions, messages.total()), messages, messages.total() * meanBytes, queue.options(),
            WireTime.micros(queue.createdAt()));
    }
}
