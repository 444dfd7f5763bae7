package dev.lockstep.client;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The lease of the messages of one pop. Times are those of {@link System#nanoTime}. */
@NullMarked
final class Lease {
    private final ConsumerContext context;
    private final String id;
    private final int size;
    private final boolean isOrdered;
    private final long length;
    private final long poppedAt = System.nanoTime();
    private volatile long renewedAt = poppedAt;

    Lease(ConsumerContext context, String id, int size, boolean isOrdered) {
        this.context = context;
        this.id = id;
        this.size = size;
        this.isOrdered = isOrdered;
        this.length = TimeUnit.SECONDS.toNanos(context.subscription().leaseSeconds());
    }

    /** How many messages the pop had. */
    int size() {
        return size;
    }

    /** Whether it covers partitions. On each, it ends with the first outcome other than success. */
    boolean isOrdered() {
        return isOrdered;
    }

    long age() {
        return System.nanoTime() - poppedAt;
    }

    boolean isStale() {
        return context.prefetch().isStale(poppedAt);
    }

    /** When it expires unless it is renewed. The server cannot renew it for a message that a transaction has acked. */
    long endsAt() {
        return renewedAt + length;
    }

    /** Returns whether the server still knows the lease, for any of its messages. */
    boolean extend() {
        long now = System.nanoTime();
        String body = JsonNodeFactory.instance.objectNode().put("seconds", context.subscription().leaseSeconds()).toString();
        boolean isKnown = context.briefCalls().once("POST", "/api/v1/lease/" + Calls.encoded(id) + "/extend", body, Duration.ZERO)
            .path("success").asBoolean();
        renewedAt = now;
        return isKnown;
    }

    void renewIfDue() {
        try {
            if (System.nanoTime() - renewedAt >= length / 3) {
                extend();
            }
        } catch (RuntimeException e) {
            ConsumerContext.LOG.log(System.Logger.Level.DEBUG, "a lease was not renewed; the next renewal may be in time", e);
        }
    }

    /** Undoes the delivery, including its attempt number. On an ordered partition, pass all unsettled messages of the lease. */
    void release(List<ReceivedMessage> messages) {
        if (!isOrdered || messages.size() == size) {
            context.briefCalls().post("/api/v1/pull/release", releaseBody(messages));
        } else {
            messages.stream().collect(Collectors.groupingBy(one -> one.message().partitionId())).forEach((partition, own) ->
                context.briefCalls().post("/api/v1/pull/release", releaseBody(own).put("partitionId", partition.toString())));
        }
    }

    private ObjectNode releaseBody(List<ReceivedMessage> messages) {
        return JsonNodeFactory.instance.objectNode().put("consumerGroup", context.subscription().group()).put("leaseId", id)
            .putPOJO("offsets", messages.stream().map(one -> one.message().offset()).toList());
    }
}
