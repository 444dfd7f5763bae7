package dev.lockstep.queue;

import static dev.lockstep.platform.error.Refusal.require;

import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.step.Json;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Reads the options of a queue that Java code declares. Warnings are easily missed, so a value that cannot be used is refused. */
@NullMarked
public final class DeclaredQueue {
    private DeclaredQueue() {
    }

    /** The request for options of the form {@code name=value}. Throws a {@link Refusal} if one is wrong, or has two values. */
    public static ConfigureRequest request(String queue, List<String> options) {
        Map<String, Object> all = new HashMap<>();
        for (String option : options) {
            String[] parts = option.strip().split("\\s*=\\s*", 2);
            require(parts.length == 2, "'" + option + "' is not name=value");
            Map<String, Object> one = new HashMap<>();
            List<String> warnings = Warnings.of(() -> one.putAll(parse(queue, Map.of(parts[0], value(parts[1]))).options()));
            require(warnings.isEmpty(), String.join(". ", warnings));
            require(one.containsKey(parts[0]), parts[0] + " is no option of a queue");
            require(!all.containsKey(parts[0]) || Objects.equals(all.get(parts[0]), one.get(parts[0])), parts[0] + " has two values");
            all.putAll(one);
        }
        OptionWarnings.ofDeletionBeforeDelivery(all.keySet(), QueueOptions.configured().with(all));
        return new ConfigureRequest(parse(queue, Map.of()).queue(), false, all, null, null, false);
    }

    /** Throws a {@link Refusal} if the configured queue has kept its encryption against the request. */
    public static Queue requireAsDeclared(ConfigureRequest request, Queue queue) {
        require(!request.asksForPlainText() || !queue.options().encryptionEnabled(),
            "the queue is encrypted. Leave encryptionEnabled out, or first end encryption with POST /api/v1/configure?decrypt=true");
        return queue;
    }

    private static ConfigureRequest parse(String queue, Map<String, Object> options) {
        return ConfigureRequest.parse(Json.of(Map.of("queue", queue, "options", options)).text().getBytes(StandardCharsets.UTF_8));
    }

    private static Object value(String text) {
        try {
            return new Json(text).tree();
        } catch (IllegalArgumentException noJson) {
            return text;
        }
    }
}
