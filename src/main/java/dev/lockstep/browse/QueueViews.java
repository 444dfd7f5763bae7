package dev.lockstep.browse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.queue.Queue;
import dev.lockstep.queue.QueueOptions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What responses show of a queue. */
@NullMarked
public final class QueueViews {
    public static final int PARTITIONS = 1000;

    public static final int MAX_PARTITIONS = 5000;

    private QueueViews() {
    }

    /** A tenant's keys and timers; bytes are estimated from the first rows. */
    public record Usage(long kvRows, long kvBytes, long timerRows, long timerBytes) {
    }

    /** @param partitions how many there are */
    public record QueueOutline(UUID id, String name, String queue, long partitions, String createdAt) {
    }

    /**
     * A queue with its partitions.
     *
     * @param partitions in name order, as many as were asked for; {@code totals.partitions} counts all
     * @param totals as the queue's slowest group sees them
     */
    public record QueueDetail(UUID id, String name, String namespace, String task, String createdAt, QueueOptions options,
                              @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<PartitionDetail> partitions,
                              @JsonInclude(JsonInclude.Include.NON_NULL) QueueSummary.@Nullable Segments segments,
                              @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable DetailTotals totals,
                              @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long retainedBytes) {
        /** Without what it holds, for a caller that may not read that. */
        static QueueDetail ofOptions(Queue queue) {
            return new QueueDetail(queue.publicId(), queue.name(), queue.namespace(), queue.task(), WireTime.micros(queue.createdAt()),
                queue.options(), null, null, null, null);
        }

        static QueueDetail of(QueueSummary queue, List<PartitionDetail> partitions) {
            return new QueueDetail(queue.id(), queue.name(), queue.namespace(), queue.task(), queue.createdAt(), queue.options(),
                partitions, queue.segments(), new DetailTotals(queue.partitions(), queue.messages()), queue.retainedBytes());
        }
    }

    /** The counts of a whole queue. */
    public record DetailTotals(long partitions, @JsonUnwrapped QueueCounts messages) {
    }

    /**
     * A partition.
     *
     * @param messages as the slowest group on this partition sees them
     * @param retainedBytes estimated from the sizes of the first and the last message
     */
    public record PartitionDetail(String id, String name, String createdAt, QueueCounts messages, Consumed cursor, String lastActivity,
            @Nullable String oldestMessage, @Nullable String newestMessage, long retainedBytes) {
        /** {@code messages} under its other name. */
        @JsonProperty
        public QueueCounts stats() {
            return messages;
        }
    }

    /** What all groups together have settled. */
    public record Consumed(long totalConsumed, @Nullable String lastConsumedAt) {
    }

    /**
     * How much a group still has to settle on a queue.
     *
     * @param group as it was asked for; null = the slowest one
     * @param pending not settled, leased or not
     * @param processing leased
     * @param ready neither settled nor leased
     * @param effectivePending what is left to deliver: for a conflating group one message for each partition
     */
    public record Depth(String queue, @Nullable String group, long pending, long processing, long ready, long partitionsPending,
            long partitionsReady, boolean conflation, long effectivePending, long effectiveReady, List<PartitionDepth> partitions,
            long delayed, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean filtered,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean truncated) {
        /** The same with the messages that wait for their delay, which no other number includes, and the mark of a filtered group. */
        public Depth with(long delayedMessages, boolean isFiltered) {
            return new Depth(queue, group, pending, processing, ready, partitionsPending, partitionsReady, conflation, effectivePending,
                effectiveReady, partitions, delayedMessages, isFiltered, truncated);
        }

        /** The same with the mark that {@code partitions} leaves some out. The sums include them. */
        Depth cut() {
            return new Depth(queue, group, pending, processing, ready, partitionsPending, partitionsReady, conflation, effectivePending,
                effectiveReady, partitions, delayed, filtered, true);
        }

        public static Depth of(String queue, @Nullable String group, long pending, long processing, long partitionsPending,
                long partitionsReady,
                        boolean conflation, List<PartitionDepth> partitions) {
            long ready = pending - processing;
            return new Depth(queue, group, pending, processing, ready, partitionsPending, partitionsReady, conflation,
                conflation ? partitionsPending : pending, conflation ? partitionsReady : ready, partitions, 0, false, false);
        }
    }

    /** The same for one partition. */
    public record PartitionDepth(String partition, long pending, long processing, long ready) {
    }

    /**
     * The bytes that each partition retains, estimated from its first and its last message.
     *
     * @param truncated true when there are more partitions, otherwise absent
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Sizes(String queue, Map<String, Long> partitions, @Nullable Boolean truncated) {
    }
}
