package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.step.Ack;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A schedule that an application has declared, and that still runs although no instance leases it. */
@NullMarked
public final class AbandonedSchedule {
    private final String name;
    private final String queue;
    private final @Nullable String group;
    private final String advice;

    AbandonedSchedule(JsonNode row) {
        name = row.path("name").asText();
        queue = row.path("queue").asText();
        group = row.path("consumerGroup").textValue();
        advice = row.path("advice").asText();
    }

    public String name() {
        return name;
    }

    /** What has happened and what to do, for a log. */
    public String advice() {
        return advice;
    }

    /** Whether it was declared for this subscription's queue, and for its group or an unknown one. */
    public boolean feeds(Subscription subscription) {
        return queue.equals(subscription.queue())
            && (group == null || group.equals(subscription.group().isEmpty() ? Ack.QUEUE_MODE : subscription.group()));
    }

    @Override
    public String toString() {
        return name;
    }
}
