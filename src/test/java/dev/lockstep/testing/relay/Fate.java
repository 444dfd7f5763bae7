package dev.lockstep.testing.relay;

/** What a {@link CommitRelay} does to a commit. Where something waits, it waits for {@link AimedCommit#release}. */
public enum Fate {
    /** The commit waits before it reaches PostgreSQL. */
    SLOW,
    /** PostgreSQL commits, and its answer waits. */
    ANSWERED_LATE,
    /** The connection breaks before the commit reaches PostgreSQL, which rolls back. */
    LOST,
    /** PostgreSQL commits, and the connection breaks before the answer. */
    ANSWER_LOST,
    /** The client's connection breaks. The commit waits, and then reaches PostgreSQL after all. */
    LANDS_AFTER_BREAK,
    /** PostgreSQL commits. Before the answer, all connections break, and new ones have to wait. */
    FOLLOWED_BY_OUTAGE;

    public boolean commits() {
        return this != LOST;
    }

    public boolean isAnswered() {
        return this == SLOW || this == ANSWERED_LATE;
    }
}
