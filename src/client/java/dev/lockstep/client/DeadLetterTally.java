package dev.lockstep.client;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** What an export, a replay or a deletion by a {@link DeadLetterFilter} has done. */
@NullMarked
public final class DeadLetterTally {
    private final long done;
    private final Map<String, Long> failures;
    private final long unreadable;

    /** Creates a tally. The constructor is public so that test doubles can return one. */
    public DeadLetterTally(long done, Map<String, Long> failures, long unreadable) {
        this.done = done;
        this.failures = Map.copyOf(failures);
        this.unreadable = unreadable;
    }

    /** How many dead letters were exported, replayed or deleted. */
    public long done() {
        return done;
    }

    /** How many matches could not be replayed or deleted, by the reason. They stay. */
    public Map<String, Long> failures() {
        return failures;
    }

    /** How many dead letters were left out because the server cannot decrypt or read their payloads. */
    public long unreadable() {
        return unreadable;
    }

    @Override
    public String toString() {
        return "DeadLetterTally[done=" + done + ", failures=" + failures + ", unreadable=" + unreadable + "]";
    }
}
