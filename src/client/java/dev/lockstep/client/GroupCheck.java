package dev.lockstep.client;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.client.internal.consumer.ConsumerContext;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Compares a subscription with its group, before the first pop. */
@NullMarked
final class GroupCheck {
    private GroupCheck() {
    }

    /**
     * Throws {@code where_mismatch} if only the group has a filter. Whatever else the server rejects is left to the pop.
     *
     * @param createsGroup whether the next call registers the group if it is new. The old messages that it will get are then logged
     * @return whether that was logged
     */
    static boolean run(RepeatableCalls server, Subscription subscription, boolean createsGroup) {
        if (subscription.group().isEmpty()) {
            return false;
        }
        String body = JsonNodeFactory.instance.objectNode().put("queue", subscription.queue()).put("consumerGroup", subscription.group())
            .put("unfiltered", subscription.where().isBlank()).put("fromStart", createsGroup && subscription.fromStart()).toString();
        try {
            long old = server.once("POST", "/api/v1/pull/check", body, Duration.ZERO).path("oldMessages").asLong();
            if (old > 0) {
                ConsumerContext.LOG.log(System.Logger.Level.WARNING, "The new group " + subscription.group() + " starts at the first"
                    + " message of the queue " + subscription.queue() + ", and gets up to " + old + " messages that others have read."
                    + " A group with fromNow gets only new messages");
            }
            return old > 0;
        } catch (CallFailedException e) {
            if (e.code().equals("where_mismatch") || FailedCalls.isOutage(e.status())) {
                throw e;
            }
            return false;
        }
    }
}
