package dev.lockstep.spring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

/** Creates and configures the queues of an application. While the server is away, the application starts all the same, and can push. */
@NullMarked
final class DeclaredQueues implements AutoCloseable {
    private static final Log LOG = LogFactory.getLog(DeclaredQueues.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final LockstepClient client;
    private final Map<String, Map<String, JsonNode>> queues = new TreeMap<>();
    private final Thread later = new Thread(this::declareWhenPossible, "lockstep-queues");
    private volatile @Nullable RuntimeException failure;

    DeclaredQueues(LockstepClient client) {
        this.client = client;
        later.setDaemon(true);
    }

    /** Options are {@code name=value}. A value is JSON; a text needs no quotes. */
    void add(String queue, List<String> options) {
        Map<String, JsonNode> all = queues.computeIfAbsent(queue, name -> new TreeMap<>());
        for (String option : options) {
            String[] parts = option.strip().split("\\s*=\\s*", 2);
            Assert.state(parts.length == 2, () -> refusal(queue, "'" + option + "' is not name=value"));
            JsonNode value = value(parts[1]);
            Assert.state(all.computeIfAbsent(parts[0], name -> value).equals(value), () -> refusal(queue, parts[0] + " has two values"));
        }
    }

    private static JsonNode value(String text) {
        try {
            return new Json(text).tree();
        } catch (IllegalArgumentException noJson) {
            return TextNode.valueOf(text);
        }
    }

    /** Throws if the server refuses a queue. If it is away, this goes on in the background. */
    void declare() {
        if (queues.isEmpty()) {
            return;
        }
        try {
            client.checkHealth();
        } catch (CallFailedException away) {
            LOG.warn("The queues " + queues.keySet() + " will be declared when Lockstep answers: " + away.getMessage());
            failure = away;
            later.start();
            return;
        }
        queues.forEach(this::configure);
    }

    private void declareWhenPossible() {
        try {
            for (RuntimeException before = failure; before != null; before = failure) {
                Thread.sleep(PAUSE.toMillis());
                try {
                    queues.forEach(this::configure);
                    failure = null;
                } catch (RuntimeException e) {
                    failure = e;
                    if (!e.toString().equals(before.toString()) && !Thread.currentThread().isInterrupted()) {
                        LOG.error("The queues are not declared yet", e);
                    }
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void configure(String queue, Map<String, JsonNode> options) {
        JsonNode stored;
        try {
            if (options.isEmpty() && client.options(queue).isPresent()) {
                return;
            }
            stored = client.configure(queue, options).tree();
        } catch (CallFailedException e) {
            throw new IllegalStateException("the queue " + queue + " cannot be declared: " + e.getMessage()
                + (e.status() == 401 || e.status() == 403 ? ". Set lockstep.token to a token with the role read-write" : ""), e);
        }
        // over HTTP these are only warnings. The server fills in a null and what an object lacks
        options.forEach((name, value) -> {
            Assert.state(stored.has(name), () -> refusal(queue, name + " is no option of a queue"));
            Assert.state(value.isNull() || value.isContainerNode() || value.asText().equals(stored.get(name).asText()),
                () -> refusal(queue, name + " cannot be " + value + ", and is now " + stored.get(name)));
        });
    }

    private static String refusal(String queue, String reason) {
        return "the @QueueDefinition of " + queue + " is refused: " + reason;
    }

    /** Why the queues are not declared yet. */
    Optional<Exception> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public void close() {
        later.interrupt();
    }
}
