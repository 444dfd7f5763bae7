package dev.lockstep.cursor;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The id that a pop returns with leased messages. It contains the ids of the partitions, so that a lease is found without an index that
 * every claim would have to maintain. Its first part is a UUID (version 8) whose last 62 bits are the first partition's id. The ids of
 * the other partitions follow in hexadecimal, each after a dot. The UUID is the token that the cursors store.
 */
public record LeaseId(UUID token, List<Long> partitionIds) {
    private static final long PARTITION_BITS = (1L << 62) - 1;
    private static final long HAS_HOLDER = 1L << 62;
    private static final int BITS_AFTER_HOLDER = 40;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Pattern FORM = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}(\\.[0-9a-f]{1,15}){0,63}");

    /** The id of a holder: somebody whose leases end when its heartbeats do. */
    public static final Pattern HOLDER = Pattern.compile("[0-9a-f]{6}");

    /** A century. A much longer lease would not fit a timestamp. */
    public static final long MAX_SECONDS = 3_155_760_000L;

    /** A new lease on these partitions, of which there is at least one. With several, its UUID has version 6: a cursor can tell. */
    public static LeaseId of(List<Long> partitionIds) {
        long random = RANDOM.nextLong() & ~0xF000L | (partitionIds.size() > 1 ? 0x6000L : 0x8000L);
        return new LeaseId(new UUID(random, 1L << 63 | partitionIds.get(0)), List.copyOf(partitionIds));
    }

    /** Whether the lease with this token was given on several partitions. */
    public static boolean hasSeveralPartitions(UUID token) {
        return token.version() == 6;
    }

    /** A new lease on single messages of a work queue. Its UUID has version 7, so that its acks need not lock the cursor to know that. */
    public static LeaseId ofOpenMessages(long partitionId) {
        return new LeaseId(new UUID(RANDOM.nextLong() & ~0xF000L | 0x7000L, 1L << 63 | partitionId), List.of(partitionId));
    }

    /** The same lease of a holder, or of none if that is empty. Its UUID begins with the holder, and a bit that no other has says so. */
    public LeaseId heldBy(String holder) {
        if (holder.isEmpty()) {
            return this;
        }
        long high = Long.parseLong(holder, 16) << BITS_AFTER_HOLDER | token.getMostSignificantBits() & (1L << BITS_AFTER_HOLDER) - 1;
        return new LeaseId(new UUID(high, token.getLeastSignificantBits() | HAS_HOLDER), partitionIds);
    }

    /** SQL for the holder of a token; null if it has none. */
    public static String holderOf(String token) {
        return "case when substr(%1$s::text, 20, 1) = 'c' then left(%1$s::text, 6) end".formatted(token);
    }

    /** Whether the text, which may be null, names such a lease. */
    public static boolean isOfOpenMessages(String text) {
        return text != null && text.length() == 36 && text.charAt(14) == '7';
    }

    /** The lease that a client names; empty if no pop can have returned it. */
    public static Optional<LeaseId> parse(String text) {
        if (!FORM.matcher(text).matches()) {
            return Optional.empty();
        }
        UUID token = UUID.fromString(text.substring(0, 36));
        List<Long> partitionIds = new ArrayList<>();
        partitionIds.add(token.getLeastSignificantBits() & PARTITION_BITS);
        if (text.length() > 36) {
            for (String id : text.substring(37).split("\\.")) {
                partitionIds.add(Long.parseLong(id, 16));
            }
        }
        return Optional.of(new LeaseId(token, partitionIds));
    }

    /** Names one delivery for the database's function {@code ack}, which explains the parts. */
    public static String receipt(String leaseId, long partitionId, long previous, long offset, String group) {
        long check = (7 * (partitionId % 9973) + 11 * ((previous + 1) % 9973) + 13 * (offset % 9973)
            + group.getBytes(StandardCharsets.UTF_8).length) % 9973;
        return leaseId.substring(0, 36) + '.' + partitionId + '.' + previous + '.' + offset + '.' + check + '.' + group;
    }

    /** The form on the wire. */
    public String text() {
        StringBuilder text = new StringBuilder(token.toString());
        for (int i = 1; i < partitionIds.size(); i++) {
            text.append('.').append(Long.toHexString(partitionIds.get(i)));
        }
        return text.toString();
    }
}
