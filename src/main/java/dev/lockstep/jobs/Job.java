package dev.lockstep.jobs;

import dev.lockstep.message.MessageKey;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Where a pushed message is, and its replays. */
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
    record Delayed(long partitionId, UUID messageId, Instant dueAt, boolean isDue) implements Job {
    }

    /**
     * It has reached its partition.
     *
     * @param messages those that are stored or have a dead letter, oldest first
     */
    record Appended(long queueId, long partitionId, String transactionId, List<JobMessage> messages) implements Job {

        Appended with(List<JobMessage> own) {
            return new Appended(queueId, partitionId, transactionId, own);
        }

        List<MessageKey> stored() {
            return messages.stream().filter(JobMessage::isStored).map(one -> new MessageKey(partitionId, one.offset())).toList();
        }

        boolean hasOriginal() {
            return messages.stream().anyMatch(JobMessage::isStoredOriginal);
        }
    }

    /** It became a dead letter before it reached its partition. */
    record DeadLetter() implements Job {
    }
}
