package dev.lockstep.append;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Where messages come from, and which guards apply to them for that reason. {@link Appends} follows this table. */
@NullMarked
public enum Origin {
    PUSH(Guard.MAINTENANCE, Guard.BACKLOG, Guard.STORAGE, Guard.DUPLICATES),
    /** A step that settles no message. */
    STEP(Guard.BACKLOG, Guard.STORAGE, Guard.DUPLICATES),
    /** A consumer's step. Consumers must go on when storage is full, or nothing could be deleted. */
    SETTLING_STEP(Guard.BACKLOG, Guard.DUPLICATES),
    STREAM(Guard.BACKLOG, Guard.DUPLICATES),
    SCHEDULE(Guard.MAINTENANCE, Guard.DUPLICATES),
    /** A push in an application's own transaction. The function has refused it there if its queue or the storage was full. */
    SQL(Guard.MAINTENANCE, Guard.DUPLICATES),
    /** Messages of steps that have come by {@link Detours}. They passed the other guards there. */
    DETOUR(Guard.DUPLICATES),
    TIMER(Guard.DUPLICATES),
    /** Messages that were buffered during maintenance. */
    BUFFER(Guard.DUPLICATES),
    /** Messages whose delay has ended. They passed the guards of their push. */
    DELAY,
    REPLAY(Guard.DUPLICATES),
    /** A replay for one group keeps its transactionId, and the first message may still be there. */
    REPLAY_FOR_GROUP;

    /** What may keep a message from being appended. */
    enum Guard {
        /** It is buffered during push maintenance, and while messages from then wait for its partition. */
        MAINTENANCE,
        /** It is refused if its queue has reached {@code maxBacklog}, unless the call also settles a message of that queue. */
        BACKLOG,
        /** It is refused if the storage budget is used up or the disk is full. */
        STORAGE,
        /** It is left out if its partition has had its transactionId within the dedup window. */
        DUPLICATES
    }

    private final Set<Guard> guards;

    Origin(Guard... guards) {
        this.guards = Set.of(guards);
    }

    boolean has(Guard guard) {
        return guards.contains(guard);
    }
}
