package dev.lockstep.step;

/**
 * Where a consumer group reads a partition next. Setting a position releases the group's lease on the partition.
 *
 * @param partition {@code Default} if it is null or empty
 * @param offset the next offset that the group reads, at least 0; null to forget the position
 * @param metadata stored with the position, at most 4096 bytes; null or empty for none
 * @param subscriptionMode how the group is registered if it is new: {@code all} or {@code new}; null or empty for the server's default
 */
public record Position(String queue, String consumerGroup, String partition, Long offset, String metadata, String subscriptionMode) {

    public Position {
        partition = partition == null || partition.isEmpty() ? Push.DEFAULT_PARTITION : partition;
        metadata = "".equals(metadata) ? null : metadata;
        subscriptionMode = "".equals(subscriptionMode) ? null : subscriptionMode;
    }

    /** The group reads this offset next. */
    public static Position at(String queue, String consumerGroup, String partition, long offset) {
        return new Position(queue, consumerGroup, partition, offset, null, null);
    }

    /** The group has no position any more. Its next pop starts as its subscription says. */
    public static Position forgotten(String queue, String consumerGroup, String partition) {
        return new Position(queue, consumerGroup, partition, null, null, null);
    }

    /** The same position with metadata. */
    public Position metadata(String text) {
        return new Position(queue, consumerGroup, partition, offset, text, subscriptionMode);
    }

    /** The same position, and how to register the group if it is new. */
    public Position subscriptionMode(String mode) {
        return new Position(queue, consumerGroup, partition, offset, metadata, mode);
    }

    /** Whether the position is to be forgotten. */
    public boolean isForgotten() {
        return offset == null;
    }
}
