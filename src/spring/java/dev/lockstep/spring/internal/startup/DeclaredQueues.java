package dev.lockstep.spring.internal.startup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Json;
import dev.lockstep.step.Typos;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.springframework.util.Assert;

/** Creates and configures the queues of an application. */
@NullMarked
final class DeclaredQueues {
    private static final String ENCRYPTION = "encryptionEnabled";

    private final LockstepClient client;
    private final Map<String, Map<String, JsonNode>> queues = new TreeMap<>();
    private final Map<String, Map<String, JsonNode>> declared = new HashMap<>();

    DeclaredQueues(LockstepClient client) {
        this.client = client;
    }

    /** Options are {@code name=value}. A value is JSON; a text needs no quotes. */
    void add(String queue, List<String> options) {
        Typos.checkName("queue", queue);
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

    Set<String> names() {
        return queues.keySet();
    }

    boolean isDone() {
        return queues.equals(declared);
    }

    /** Sends what the server does not have yet. Throws if it refuses a queue. */
    void declare() {
        queues.forEach(this::declare);
    }

    /** The same, but leaves encryption for later if a schedule's payload prevents it. The application may be about to empty that. */
    void declareBeforeSchedules() {
        queues.forEach((queue, options) -> {
            try {
                declare(queue, options);
            } catch (IllegalStateException e) {
                Map<String, JsonNode> others = new TreeMap<>(options);
                if (others.remove(ENCRYPTION) == null
                        || !(e.getCause() instanceof CallFailedException call && call.status() == HttpURLConnection.HTTP_CONFLICT)) {
                    throw e;
                }
                declare(queue, others);
            }
        });
    }

    private void declare(String queue, Map<String, JsonNode> options) {
        if (!options.equals(declared.get(queue))) {
            configure(queue, options);
            declared.put(queue, Map.copyOf(options));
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
                + (e.status() == 401 || e.status() == 403 ? ". Set lockstep.token to a token with the role read-write, or create the queue"
                    + " with the declared options; then any right on it is enough" : ""), e);
        }
        // over HTTP these are only warnings. The server fills in a null and what an object lacks
        options.forEach((name, value) -> {
            Assert.state(stored.has(name), () -> refusal(queue, name + " is no option of a queue"));
            Assert.state(!name.equals(ENCRYPTION) || value.asBoolean() || !stored.get(name).asBoolean(), () -> refusal(queue,
                "the queue is encrypted. Leave encryptionEnabled out, or first end encryption with POST /api/v1/configure?decrypt=true"));
            Assert.state(value.isNull() || value.isContainerNode() || value.asText().equals(stored.get(name).asText()),
                () -> refusal(queue, name + " cannot be " + value + ", and is now " + stored.get(name)));
        });
    }

    private static String refusal(String queue, String reason) {
        return "the @QueueDefinition of " + queue + " is refused: " + reason;
    }
}
