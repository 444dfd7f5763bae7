package dev.lockstep.queue;

import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.KnownNames;
import java.util.Map;

/**
 * The body of configure. Unknown fields get a warning.
 *
 * @param replace whether everything that the request does not name returns to its default; otherwise it keeps its value
 * @param options the new values, by option
 * @param namespace null if the request does not name it
 * @param task null if the request does not name it
 * @param mayDecrypt whether it may end the queue's encryption
 */
public record ConfigureRequest(String queue, boolean replace, Map<String, Object> options, String namespace, String task,
                               boolean mayDecrypt) {
    private static final String ENCRYPTION = "encryptionEnabled";
    private static final int DEPTH = 2;
    private static final KnownNames FLAT_FIELDS = OptionWarnings.NAMES.and("queue", "mode", "options");
    private static final KnownNames FIELDS = KnownNames.of("field beside options", "queue", "mode", "options", "namespace", "task")
        .advising("it belongs into options", QueueOptions.names().toArray(String[]::new));

    /** @throws Refusal bad_request or name_too_long */
    static ConfigureRequest parse(byte[] bytes) {
        return parse(bytes, QueueOptions.configured());
    }

    /** The same, with what null stands for. */
    static ConfigureRequest parse(byte[] bytes, QueueOptions defaults) {
        JsonValue body = JsonBody.parse(bytes, DEPTH, ErrorCode.BAD_REQUEST);
        if (!body.is(JsonValue.Kind.OBJECT)) {
            throw refused("the body must be a JSON object");
        }
        String queue = queue(body);
        boolean replace = isReplace(body.fieldOrNull("mode"));
        JsonValue options = options(body);
        if (body.fieldOrNull("from") != null || options.fieldOrNull("from") != null) {
            throw refused("from is not supported: no queue reads other queues. Pop the source with a consumerGroup and where instead");
        }
        ConfigureRequest request = new ConfigureRequest(queue, replace, QueueOptions.parse(options, defaults),
            label("namespace", body, options), label("task", body, options), false);
        Names.requireFit(queue, "");
        return request;
    }

    /** The object that has the options. */
    private static JsonValue options(JsonValue body) {
        JsonValue nested = body.fieldOrNull("options");
        if (nested == null) {
            FLAT_FIELDS.check(body);
            return body;
        }
        if (!nested.is(JsonValue.Kind.OBJECT)) {
            throw refused("options must be a JSON object" + (nested.is(JsonValue.Kind.STRING) ? ", not a string that holds one" : ""));
        }
        FIELDS.check(body);
        OptionWarnings.NAMES.check(nested);
        return nested;
    }

    private static String queue(JsonValue body) {
        JsonValue value = body.fieldOrNull("queue");
        String queue = value == null ? null : value.stringOrNull();
        if (queue == null || queue.isEmpty()) {
            throw refused("queue is required");
        }
        return withoutNul("queue", queue);
    }

    private static boolean isReplace(JsonValue mode) {
        String text = mode == null ? "merge" : mode.stringOrNull();
        if ("merge".equals(text) || "replace".equals(text)) {
            return text.equals("replace");
        }
        throw refused("mode must be \"merge\" or \"replace\", got " + mode.compact());
    }

    /** Inside the options object, null and the empty string clear a label. At the top level beside it, they are ignored. */
    private static String label(String name, JsonValue body, JsonValue options) {
        JsonValue inner = options == body ? null : options.field(name);
        if (inner != null) {
            return inner.is(JsonValue.Kind.NULL) ? "" : labelText(name, inner);
        }
        JsonValue outer = body.field(name);
        if (outer == null) {
            return null;
        }
        if (outer.is(JsonValue.Kind.NULL)) {
            return options == body ? "" : null;
        }
        String text = labelText(name, outer);
        return text.isEmpty() ? null : text;
    }

    private static String labelText(String name, JsonValue value) {
        String text = value.stringOrNull();
        if (text == null) {
            throw refused(name + " must be a string");
        }
        Names.requireFit(text, "");
        return withoutNul(name, text);
    }

    private static String withoutNul(String name, String text) {
        if (text.indexOf('\0') >= 0) {
            throw refused(name + " must not hold a NUL");
        }
        return text;
    }

    private static Refusal refused(String message) {
        return new Refusal(ErrorCode.BAD_REQUEST, message);
    }

    ConfigureRequest allowingDecryption(boolean isAllowed) {
        return new ConfigureRequest(queue, replace, options, namespace, task, isAllowed);
    }

    /** Whether it sets or resets {@code encryptionEnabled} to false. */
    boolean asksForPlainText() {
        return Boolean.FALSE.equals(options.getOrDefault(ENCRYPTION, !replace));
    }

    /** What a queue that the request creates begins with. It keeps the encryption of a deleted one, unless the request may end that. */
    QueueOptions optionsOfNewQueue(QueueOptions defaults, boolean wasEncrypted) {
        return defaults.with(Map.of(ENCRYPTION, wasEncrypted && !mayDecrypt));
    }

    /** The options after the request, given those before it. Queen's clients ask for plain text by default, so that ends no encryption. */
    QueueOptions optionsAfter(QueueOptions before, QueueOptions defaults) {
        QueueOptions asked = (replace ? defaults : before).with(options);
        return before.encryptionEnabled() && !mayDecrypt ? asked.with(Map.of(ENCRYPTION, true)) : asked;
    }

    /** A label after the request, given the one before it and the one that the request names. */
    String labelAfter(String before, String named) {
        return named != null ? named : replace ? "" : before;
    }
}
