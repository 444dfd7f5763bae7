package dev.lockstep.message;

import com.github.f4b6a3.uuid.UuidCreator;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;

/**
 * Creates message ids: UUIDs of version 7. Clients sort the messages of a partition by created_at, cut to milliseconds, and id, so an id
 * that is created with created_at starts with the same instant.
 */
public final class MessageIds {
    private static final long MAX_MILLIS = (1L << 48) - 1;
    private static final int MAX_PLACE = (1 << 22) - 1;
    private static final long RANDOM_BITS = (1L << 40) - 1;
    private static final SecureRandom RANDOM = new SecureRandom();

    private MessageIds() {
    }

    /**
     * The id of a message that is being stored. It sorts after the ids of all earlier instants, and of all earlier places at the same
     * instant. The database's function {@code append_message} makes the first half in the same way.
     *
     * @param createdAt microseconds since 1970
     * @param place counts the messages that a transaction stores
     */
    static UUID of(long createdAt, int place, long random) {
        long instant = createdAt / 1000 << 16 | 0x7000 | createdAt % 1000;
        return new UUID(instant, 1L << 63 | (long) Math.min(place, MAX_PLACE) << 40 | random & RANDOM_BITS);
    }

    /** An id for a message that is due at an instant. Those of one instant sort by their numbers, unless these are millions apart. */
    public static UUID dueAt(Instant due, long number) {
        return of(due.getEpochSecond() * 1_000_000 + due.getNano() / 1000, (int) (number & MAX_PLACE), random());
    }

    static long random() {
        return RANDOM.nextLong();
    }

    /** The instant that an id begins with. An id that is not from here has any instant. */
    public static Instant storedAt(UUID id) {
        long instant = id.getMostSignificantBits();
        return Instant.ofEpochMilli(instant >>> 16).plus(Math.min(instant & 0xFFF, 999), ChronoUnit.MICROS);
    }

    /**
     * An id for a message that will be stored after a delay. Messages that are stored in the order of their delays mostly have ids in that
     * order too, so that {@link PushDecision} can give them the same millisecond.
     */
    public static UUID ahead(long delayMicros) {
        UUID now = UuidCreator.getTimeOrderedEpochPlus1();
        long millis = Math.min(Math.max((now.getMostSignificantBits() >>> 16) + delayMicros / 1000, 0), MAX_MILLIS);
        return new UUID(millis << 16 | now.getMostSignificantBits() & 0xFFFF, now.getLeastSignificantBits());
    }
}
