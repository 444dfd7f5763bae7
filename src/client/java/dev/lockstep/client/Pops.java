package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.client.internal.consumer.PopResult;
import dev.lockstep.client.internal.consumer.PopSizer.Sizes;
import dev.lockstep.internal.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The requests and responses of pops. */
@NullMarked
final class Pops {
    private static final int MAX_PARTITIONS = 64;

    private Pops() {
    }

    /** The field {@code pop} of a step that takes the next messages. */
    static ObjectNode ofStep(Subscription of, Sizes sizes) {
        ObjectNode pop = JsonNodeFactory.instance.objectNode().put("queue", of.queue()).put("consumerGroup", of.group())
            .put("batch", sizes.batch()).put("partitions", Math.min(sizes.partitions(), MAX_PARTITIONS))
            .put("perPartition", sizes.perPartition()).put("leaseSeconds", of.leaseSeconds()).put("subscriptionMode", mode(of))
            .put("where", of.where().isBlank() ? null : of.where());
        return sizes.hasRuns() ? pop.put("maxUnordered", sizes.partitions()) : pop;
    }

    static String path(Subscription of, Sizes sizes, Duration wait) {
        return path(of, sizes.batch(), sizes.partitions(), wait) + "&perPartition=" + sizes.perPartition()
            + (sizes.hasRuns() ? "&maxUnordered=" + sizes.partitions() : "");
    }

    static String path(Subscription of, int batch, int partitions, Duration wait) {
        return queuePath(of) + query(of, batch, partitions, wait);
    }

    /** A pop that takes nothing, because no partition has this name. */
    static String emptyPath(Subscription of) {
        return queuePath(of) + "/partition/" + UUID.randomUUID() + query(of, 1, 1, Duration.ZERO);
    }

    static String readyPath(Subscription of, Duration wait) {
        return queuePath(of) + "/ready?timeout=" + wait.toMillis() + groupQuery(of);
    }

    private static String queuePath(Subscription of) {
        return "/api/v1/pop/queue/" + Calls.encoded(of.queue());
    }

    private static String query(Subscription of, int batch, int partitions, Duration wait) {
        return "?batch=" + batch + "&partitions=" + Math.min(partitions, MAX_PARTITIONS)
            + (wait.isZero() ? "" : "&wait=true&timeout=" + wait.toMillis()) + "&leaseSeconds=" + of.leaseSeconds() + groupQuery(of);
    }

    private static String groupQuery(Subscription of) {
        return "&subscriptionMode=" + mode(of) + "&consumerGroup=" + Calls.encoded(of.group())
            + (of.where().isBlank() ? "" : "&where=" + Calls.encoded(of.where()));
    }

    private static String mode(Subscription of) {
        return of.fromStart() ? "all" : "new";
    }

    /** Empty if the response has no messages. */
    static Optional<PopResult> read(JsonNode response) {
        JsonNode all = response.path("messages");
        if (all.isEmpty()) {
            return Optional.empty();
        }
        JsonNode mark = response.path("prefetch");
        List<ReceivedMessage> received = StepJson.receivedAll(all);
        List<PopResult.Delivery> messages = IntStream.range(0, all.size()).mapToObj(i -> {
            int failures = all.get(i).path("failedAttempts").asInt(received.get(i).attempt() - 1);
            return new PopResult.Delivery(received.get(i), all.get(i).path("receipt").asText(), failures,
                failures < mark.path("retryLimit").asLong(), mark.path("ttlMs").path(i).asLong());
        }).toList();
        PopResult.Prefetch prefetch =
            new PopResult.Prefetch(mark.path("ordered").asBoolean(), mark.path("allowed").asBoolean(), mark.path("backlog").asLong());
        return Optional.of(new PopResult(all.get(0).path("leaseId").asText(), messages, prefetch, mark.path("sharedAcks").asBoolean(),
            Optional.ofNullable(mark.get("retries")).map(Pops::retries)));
    }

    private static PopResult.Retries retries(JsonNode retries) {
        JsonNode backoff = retries.path("backoff");
        return new PopResult.Retries(retries.path("limit").asLong(Long.MAX_VALUE), new Backoff(backoff.path("initialMs").asLong(),
            backoff.path("factor").asDouble(), backoff.path("maxMs").asLong(), backoff.path("jitter").asDouble()));
    }
}
