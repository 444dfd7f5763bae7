package dev.lockstep.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A message that a group has given up, from {@link TestedLockstep#deadLetters}. */
@NullMarked
public final class DeadLetter {
    private final JsonNode listed;

    DeadLetter(JsonNode listed) {
        this.listed = listed;
    }

    /** The group in which it failed; null for queue mode. */
    public @Nullable String group() {
        String group = listed.path("consumerGroup").asText();
        return TestedLockstep.QUEUE_MODE.equals(group) ? null : group;
    }

    /** Empty if the partition does not exist any more. */
    public String partition() {
        return listed.path("partition").asText("");
    }

    public String transactionId() {
        return listed.path("transactionId").asText();
    }

    public JsonNode payload() {
        return listed.path("data");
    }

    /** The error of its last attempt, or the reason that the consumer gave; empty without one. */
    public String error() {
        return listed.path("errorMessage").asText("");
    }

    @Override
    public String toString() {
        return "message " + transactionId() + ": " + error();
    }
}
