package dev.lockstep.jobs;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Where the newest message with a name is. */
@NullMarked
sealed interface Job {

    /** There is none. */
    record Absent() implements Job {
    }

    /**
     * It waits outside its partition.
     *
     * @param isDue whether its delay has ended, so that it is about to be appended
     */
    record Delayed(UUID messageId, Instant dueAt, boolean isDue) implements Job {
    }

    /** It is in its partition, and may also be a dead letter of some group. */
    record Stored(long queueId, long partitionId, long offset, boolean isDead) implements Job {
    }

    /** Only its dead letter is left. */
    record DeadLetter() implements Job {
    }
}
