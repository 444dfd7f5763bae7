package dev.lockstep.model;

import java.util.Set;

/**
 * A message as the model knows it. Times are minutes since the history began.
 *
 * @param number tells it from all other pushes; a replay keeps it
 * @param id the transactionId, which several messages may have
 * @param firstId the transactionId of the push, which filters also see in a replay
 * @param kind what filters look at
 * @param createdAt when it was appended; while it is delayed, when it is due
 * @param groups those that get it
 */
record Message(int number, String partition, long offset, String id, String firstId, int kind, int priority, long createdAt, long expiresAt,
               boolean isReplay, Set<String> groups) {
    static final int USUAL_PRIORITY = 4;
    /** Each payload has this plus its number, which a double cannot tell from its neighbours. */
    static final long FIRST_ACCOUNT = 1_541_815_603_606_036_481L;
    static final long NEVER = Long.MAX_VALUE;

    Message appended(long place, long now) {
        return new Message(number, partition, place, id, firstId, kind, priority, now, expiresAt, isReplay, groups);
    }

    Message sentTo(Set<String> receivers) {
        return new Message(number, partition, offset, id, firstId, kind, priority, createdAt, expiresAt, isReplay, receivers);
    }

    Message replayed(String newId) {
        return new Message(number, partition, offset, newId, firstId, kind, priority, createdAt, NEVER, true, groups);
    }

    @Override
    public String toString() {
        return id + "@" + offset;
    }
}
