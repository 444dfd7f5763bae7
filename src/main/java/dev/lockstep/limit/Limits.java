package dev.lockstep.limit;

/**
 * The limits of a queue.
 *
 * @param maxLeased how many messages of a key consumers may have at once, 0 for any number
 * @param rate how many messages of a key are delivered in an interval, 0 for any number. After a pause so many may be delivered at once
 * @param interval in seconds
 * @param countedBy the option {@code limitKey}: {@code queue}, {@code partition}, {@code prefix} or a field of the payload
 * @param shared whether all groups share the limits; otherwise each has its own
 */
public record Limits(long maxLeased, long rate, long interval, String countedBy, boolean shared) {
    /**
     * Messages that count together, for one group or for all: those of the partitions whose names lie in a range, or those with the same value
     * in a field.
     *
     * @param group empty for all groups
     * @param field a JSON Pointer, so that the messages of a partition may have different keys; null for a range
     * @param first the start of the range, or what stands for the value. It identifies the key among those of the queue
     * @param last the end of the range, included; null for a value
     */
    public record Key(long queueId, String group, String field, String first, String last) {
    }

    private static final String WHOLE_QUEUE = "";
    /** No name begins with a later character. */
    private static final String LAST_CHARACTER = "\uDBFF\uDFFF";
    private static final char PREFIX_END = '/';

    /** What messages of a partition count for when the group gets them. @param value stands for that of their field, empty without one */
    public Key key(long queueId, String partition, String value, String group) {
        if (countedBy.startsWith("/")) {
            return new Key(queueId, shared ? "" : group, countedBy, "=" + value, null);
        }
        String first = switch (countedBy) {
            case "partition" -> partition;
            case "prefix" -> partition.indexOf(PREFIX_END) < 0 ? partition : partition.substring(0, partition.indexOf(PREFIX_END) + 1);
            default -> WHOLE_QUEUE;
        };
        boolean isOnePartition = countedBy.equals("partition") || countedBy.equals("prefix") && partition.indexOf(PREFIX_END) < 0;
        String last = isOnePartition ? first : first + LAST_CHARACTER;
        return new Key(queueId, shared ? "" : group, null, first, last);
    }

    /** The time after which the rate allows another message. */
    long microsPerMessage() {
        return microsFor(1);
    }

    /** The time in which the rate allows so many messages, rounded up. */
    long microsFor(long messages) {
        return -Math.floorDiv(-messages * intervalMicros(), rate);
    }

    long intervalMicros() {
        return interval * 1_000_000;
    }
}
