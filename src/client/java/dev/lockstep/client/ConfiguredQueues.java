package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.client.internal.consumer.ConsumerContext;
import java.lang.System.Logger.Level;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;

/**
 * The options that a client has given to queues. If such a queue is deleted, the next pop or push creates it with the defaults. The
 * response to a pop tells that by the queue's id, and the client then configures the queue again.
 */
@NullMarked
final class ConfiguredQueues {
    private static final String PATH = "/api/v1/configure";
    private static final String HEADER = "x-lockstep-queue";
    /** Beyond this number, the queue that was used least recently is forgotten. */
    private static final int MAX_QUEUES = 10_000;
    /** The popped messages wait meanwhile. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private record Name(String tenant, String queue) {
    }

    private record Sighting(Name name, String queueId) {
        /** Empty for a server of 2.0.0. */
        static Optional<Sighting> of(String queue, HttpResponse<?> response) {
            return response.headers().firstValue(HEADER).map(value -> value.split("/", 2)).filter(parts -> parts.length == 2)
                .map(parts -> new Sighting(new Name(parts[0], queue), parts[1]));
        }
    }

    /** Guarded by itself, so that other consumers of the queue wait for its options too. */
    private static final class Configured {
        private final ObjectNode options = JsonNodeFactory.instance.objectNode();
        private String queueId = "";
        /** The id that has last caused a call. It differs from the other if the call was refused, or the node was out of date. */
        private String handledId = "";
    }

    private final SequencedMap<Name, Configured> queues = new LinkedHashMap<>(16, 0.75f, true);

    /** Configures a queue, and returns the server's response. */
    JsonNode configure(RepeatableCalls server, String queue, Map<String, ?> options) {
        String body = body(queue).putPOJO("options", options).toString();
        return server.post(PATH, body, response -> Sighting.of(queue, response)
            .ifPresent(sighting -> remember(sighting, ResponseJson.value(ResponseJson.read(body).get("options")).tree())));
    }

    private void remember(Sighting sighting, JsonNode options) {
        Configured configured;
        synchronized (queues) {
            configured = queues.computeIfAbsent(sighting.name(), _ -> new Configured());
            if (queues.size() > MAX_QUEUES) {
                queues.pollFirstEntry();
            }
        }
        synchronized (configured) {
            if (!configured.queueId.equals(sighting.queueId())) {
                // the application itself has set up the new queue
                configured.options.removeAll();
                configured.queueId = sighting.queueId();
            }
            if (options instanceof ObjectNode named) {
                configured.options.setAll(named);
            }
        }
    }

    /** Configures the queue again if a pop has met a new one. Throws no exception, because the pop may have leased messages. */
    void follow(Calls calls, String queue, HttpResponse<?> pop) {
        Sighting.of(queue, pop).ifPresent(sighting -> find(sighting.name()).ifPresent(configured -> renew(calls, sighting, configured)));
    }

    private Optional<Configured> find(Name name) {
        synchronized (queues) {
            return Optional.ofNullable(queues.get(name));
        }
    }

    private static void renew(Calls calls, Sighting sighting, Configured configured) {
        synchronized (configured) {
            String id = sighting.queueId();
            if (configured.options.isEmpty() || id.equals(configured.queueId) || id.equals(configured.handledId)) {
                return;
            }
            String news = "The queue " + sighting.name().queue() + " was deleted and created again";
            try {
                String body = body(sighting.name().queue()).set("options", configured.options).toString();
                configured.queueId = new RepeatableCalls(calls.waitingAtMost(TIMEOUT))
                    .once("POST", PATH + "?redeclare=true", body, Duration.ZERO).path("queueId").asText();
                configured.handledId = id;
                ConsumerContext.LOG.log(Level.INFO, news + ", and has got its options back");
            } catch (RuntimeException e) {
                if (e instanceof CallFailedException failed && isFinal(failed.status())) {
                    configured.handledId = id;
                    ConsumerContext.LOG.log(Level.WARNING, news + ", and cannot be declared again: " + e.getMessage()
                        + ". Give it these options with POST " + PATH + ": " + configured.options);
                } else {
                    ConsumerContext.LOG.log(Level.DEBUG, news + ". The next pop tries again to declare it", e);
                }
            }
        }
    }

    /** A token that has expired is followed by another. */
    private static boolean isFinal(int status) {
        return status != 401 && !FailedCalls.isOutage(status);
    }

    private static ObjectNode body(String queue) {
        return JsonNodeFactory.instance.objectNode().put("queue", queue);
    }
}
