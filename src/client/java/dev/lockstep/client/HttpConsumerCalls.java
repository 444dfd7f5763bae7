package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.client.Submission.Remedy;
import dev.lockstep.client.internal.consumer.ConsumerCalls;
import dev.lockstep.client.internal.consumer.PopResult;
import dev.lockstep.client.internal.consumer.PopSizer.Sizes;
import dev.lockstep.client.internal.sharing.SharedCalls;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The calls of one consumer over HTTP. */
@NullMarked
final class HttpConsumerCalls implements ConsumerCalls {
    private static final int OK = 200;
    private static final int NOTHING = 204;

    final Calls calls;
    final Subscription subscription;

    private final boolean isTransactional;
    private final Heartbeat heartbeat;
    private final LeaseCalls releases;
    private final LeaseCalls renewals;
    private boolean hasPopped;
    private boolean hasToldOfOldMessages;

    HttpConsumerCalls(Calls ofClient, Subscription subscription, boolean isTransactional) {
        this.calls = ofClient.markingMissingTokens();
        this.subscription = subscription;
        this.isTransactional = isTransactional;
        this.heartbeat = ofClient.heartbeat();
        this.releases = new LeaseCalls(new RepeatableCalls(calls.with(Duration.ofSeconds(2)))::post);
        RepeatableCalls timely =
            new RepeatableCalls(calls.waitingAtMost(Duration.ofMillis(Math.max(1000, 250L * subscription.leaseSeconds()))));
        this.renewals = new LeaseCalls((path, body) -> timely.once("POST", path, body.toString(), Duration.ZERO));
    }

    @Override
    public Optional<PopResult> pop(Sizes sizes, Duration wait) throws IOException, InterruptedException {
        if (!hasPopped) {
            hasToldOfOldMessages |= GroupCheck.run(new RepeatableCalls(calls), subscription, !hasToldOfOldMessages);
        }
        String path = Pops.path(subscription, sizes, wait) + (isTransactional ? "&holder=" + heartbeat.holderOf(subscription) : "");
        HttpResponse<String> response;
        try {
            response = calls.send("GET", path, "", Map.of(), wait);
        } catch (IOException e) {
            throw new IOException("a pop failed: " + e, e);
        }
        JsonNode body = ResponseJson.read(response.body());
        if (response.statusCode() != NOTHING && !(response.statusCode() == OK && body.has("messages"))) {
            throw new IOException("a pop was answered " + response.statusCode() + " " + response.body());
        }
        hasPopped = true;
        calls.follow(subscription.queue(), response);
        return Pops.read(body);
    }

    @Override
    public boolean awaitReady(Duration wait) throws IOException, InterruptedException {
        String body = calls.send("GET", Pops.readyPath(subscription, wait), "", Map.of(), wait).body();
        JsonNode ready = ResponseJson.read(body).path("ready");
        if (!ready.isBoolean()) {
            throw new IOException("the response was " + body);
        }
        return ready.asBoolean();
    }

    @Override
    public Sendable prepare(Step step) {
        ObjectNode body = StepJson.body(step);
        if (subscription.group().isEmpty()) {
            // without an explicit group, the server warns of a missing one whenever a lease is lost
            StepJson.stream(body.path("operations")).filter(part -> part.path("type").asText().equals("ack") && !part.has("consumerGroup"))
                .forEach(ack -> ((ObjectNode) ack).put("consumerGroup", Ack.QUEUE_MODE));
        }
        return new Prepared(step, body);
    }

    private final class Prepared implements Sendable {
        private final Step step;
        private final ObjectNode body;

        Prepared(Step step, ObjectNode body) {
            this.step = step;
            this.body = body;
        }

        @Override
        public Supplier<Committed> ofJob(Optional<Sizes> pop, @Nullable String traceparent, Optional<SharedCalls.Member> job) {
            Submission submission = submission(pop, traceparent).ifBodyIsRefused(Remedy.PLAIN_TEXT);
            return tries(job.isPresent() ? submission.sharingItsCall(job) : submission);
        }

        @Override
        public Supplier<Committed> ofJobs(Optional<Sizes> pop) {
            return tries(submission(pop, null).ifBodyIsRefused(Remedy.SPLIT));
        }

        private Submission submission(Optional<Sizes> pop, @Nullable String traceparent) {
            body.remove("pop");
            pop.ifPresent(sizes -> body.set("pop", Pops.ofStep(subscription, sizes)));
            return new Submission(calls, step, body, calls.newKey(), traceparent);
        }

        private Supplier<Committed> tries(Submission submission) {
            return () -> {
                JsonNode response = submission.commit();
                List<Step.Operation> operations = step.operations();
                Set<Integer> deadLetters = IntStream.range(0, operations.size()).filter(i -> operations.get(i) instanceof Ack ack
                    && ack.status().isFailure() && response.path("results").path(i).path("dlq").asBoolean()).boxed()
                    .collect(Collectors.toSet());
                return new Committed(deadLetters, Pops.read(response.path("pop")));
            };
        }
    }

    @Override
    public Map<Integer, String> ackAll(List<Ack> acks) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("consumerGroup", acks.getFirst().consumerGroup());
        ArrayNode items = body.putArray("acknowledgments");
        acks.forEach(ack -> {
            ObjectNode item = items.addObject().put("transactionId", ack.transactionId())
                .put("partitionId", Long.toString(ack.partitionId())).put("leaseId", ack.leaseId());
            ack.offset().ifPresent(offset -> item.put("offset", offset));
        });
        HttpResponse<String> response =
            new RepeatableCalls(calls).exchange("POST", "/api/v1/ack/batch", body.toString(), Map.of(), Duration.ZERO);
        int status = response.statusCode();
        // the response is an array, and the reader takes objects
        JsonNode results = ResponseJson.read("{\"results\":" + response.body() + "}").path("results");
        if (status != OK || !results.isArray() || results.size() != acks.size()) {
            throw new CallFailedException(status, "http_" + status, "acks were answered " + status + " " + response.body(), null);
        }
        return IntStream.range(0, acks.size()).filter(i -> !results.get(i).path("success").asBoolean()).boxed()
            .collect(Collectors.toMap(i -> i, i -> results.get(i).path("error").asText()));
    }

    @Override
    public boolean awaitRepetition(int failures, long firstFailureNanos) {
        return calls.awaitRepetition(failures, firstFailureNanos);
    }

    @Override
    public Renewal extend(String leaseId, boolean listsHeld) {
        return renewals.extend(leaseId, subscription.leaseSeconds(), listsHeld);
    }

    @Override
    public void release(String leaseId, OptionalLong partitionId, List<Long> offsets) {
        releases.release(subscription.group(), leaseId, partitionId, offsets);
    }

    @Override
    public void shorten(String leaseId, long partitionId, long lastOffset) {
        releases.shorten(subscription.group(), leaseId, partitionId, lastOffset);
    }

    @Override
    public void startHeartbeats() {
        heartbeat.add(this);
    }

    @Override
    public void stopHeartbeats() {
        heartbeat.remove(this);
    }

    @Override
    public boolean areHeartbeatsUnheard() {
        return heartbeat.isUnheard();
    }
}
