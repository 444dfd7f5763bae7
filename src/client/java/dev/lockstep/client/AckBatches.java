package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.step.Ack;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Sends the acks of completed jobs in one call. The server judges each alone, and accepts a repetition. */
@NullMarked
record AckBatches(ConsumerContext context) {
    /** Failures that the acks themselves may cause, or a gateway that passes only steps. */
    private static final Set<Integer> FAULTS_OF_BATCH = Set.of(400, 403, 404, 405, 413, 500);

    /** @param alone reports the job in a step of its own, and returns whether its message is settled */
    record Completed(Leased message, BooleanSupplier alone) {
    }

    /** Waits for the end of an outage, until the consumer is closed. Messages that it cannot settle are released. */
    void send(List<Completed> jobs) {
        int settled = 0;
        try {
            if (sendTogether(jobs)) {
                settled = jobs.size();
            }
            while (settled < jobs.size() && jobs.get(settled).alone().getAsBoolean()) {
                settled++;
            }
        } finally {
            context.releases().releaseLater(jobs.subList(settled, jobs.size()).stream().map(Completed::message).toList());
        }
    }

    /** Returns false if each has to be sent alone. */
    private boolean sendTogether(List<Completed> jobs) {
        String body = body(jobs).toString();
        long start = System.nanoTime();
        boolean hasWarned = false;
        for (int failures = 1;; failures++) {
            try {
                warnOfLost(jobs, post(body, jobs.size()));
                return true;
            } catch (CallFailedException e) {
                if (FAULTS_OF_BATCH.contains(e.status())) {
                    ConsumerContext.LOG.log(Level.DEBUG, "A batch of acks has failed", e);
                    return false;
                }
                if (!context.calls().awaitRepetition(failures, start)) {
                    if (context.isClosing()) {
                        throw e;
                    }
                    ConsumerContext.LOG.log(hasWarned ? Level.DEBUG : Level.WARNING,
                        "A batch of acks of queue " + context.subscription().queue() + " waits: " + e.getMessage());
                    hasWarned = true;
                    context.pauseAfterFailedCall(failures);
                }
            }
        }
    }

    /** Returns a result for each ack. */
    private JsonNode post(String body, int acks) {
        HttpResponse<String> response;
        try {
            response = context.calls().post("/api/v1/ack/batch", body, Map.of());
        } catch (IOException e) {
            throw new CallFailedException(0, "unreachable", "no response from " + context.calls().server(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CallFailedException(0, "interrupted", "the thread was interrupted", e);
        }
        int status = response.statusCode();
        // the response is an array, and the reader takes objects
        JsonNode results = ResponseJson.read("{\"results\":" + response.body() + "}").path("results");
        if (status != 200 || !results.isArray() || results.size() != acks) {
            throw new CallFailedException(status, "http_" + status, "acks were answered " + status + " " + response.body(), null);
        }
        return results;
    }

    private static ObjectNode body(List<Completed> jobs) {
        ObjectNode body = JsonNodeFactory.instance.objectNode()
            .put("consumerGroup", jobs.get(0).message().received().ack().consumerGroup());
        ArrayNode items = body.putArray("acknowledgments");
        for (Completed job : jobs) {
            Ack ack = job.message().received().ack();
            ObjectNode item = items.addObject().put("transactionId", ack.transactionId())
                .put("partitionId", Long.toString(ack.partitionId())).put("leaseId", ack.leaseId());
            ack.offset().ifPresent(offset -> item.put("offset", offset));
        }
        return body;
    }

    private void warnOfLost(List<Completed> jobs, JsonNode results) {
        for (int i = 0; i < jobs.size(); i++) {
            if (!results.get(i).path("success").asBoolean()) {
                new Settlement(context, jobs.get(i).message()).leaseLost(results.get(i).path("error").asText());
            }
        }
    }
}
