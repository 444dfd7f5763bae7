package dev.lockstep.fetch;

import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.step.Push;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Reads the bodies of {@link FetchResource}. Each is an object with {@code entries}, at most {@value #MAX_ENTRIES}. */
final class FetchRequest {
    static final int MAX_ENTRIES = 1024;
    static final int MAX_PARTITIONS = 1000;
    static final long DEFAULT_BYTES = 1 << 20;
    static final long MAX_BYTES = 8 << 20;
    static final long NO_LIMIT = Long.MAX_VALUE;
    static final long MAX_WAIT_MILLIS = 30_000;
    private static final int BODY_DEPTH = 3;
    private static final KnownNames FIELDS = KnownNames.of("field of this call's body", "entries");
    private static final KnownNames FETCH_FIELDS = FIELDS.and("maxWaitMs", "minBytes", "maxBytes");
    private static final KnownNames READ_FIELDS = KnownNames.of("field of an entry", "queue", "partition", "offset", "maxBytes");
    private static final KnownNames LOOKUP_FIELDS = KnownNames.of("field of an entry", "queue", "partition", "timestamp");
    private static final KnownNames CHANGED_FIELDS = KnownNames.of("field of an entry", "queue", "since", "after", "limit");

    /** Reads a partition from an offset. {@code maxBytes} of payloads, but always one message. */
    record Read(String queue, String partition, long offset, long maxBytes) {
    }

    /**
     * A read of several partitions.
     *
     * @param maxWaitMillis how long to wait for {@code minBytes} of payloads
     * @param maxBytes of the whole response, or {@link #NO_LIMIT}
     */
    record Fetch(List<Read> reads, long maxWaitMillis, long minBytes, long maxBytes) {
    }

    /** Looks for the first message that was pushed at an instant or later. */
    record Lookup(String queue, String partition, Instant since) {
    }

    /**
     * Lists the partitions of a queue.
     *
     * @param since only those with a message that was pushed at this instant or later; null for all
     * @param after the name behind which the page starts, null for the first page
     * @param hasBadCursor whether {@code after} was no cursor of this route
     */
    record Changed(String queue, Instant since, String after, boolean hasBadCursor, int limit) {
    }

    private FetchRequest() {
    }

    static Fetch fetch(byte[] body) {
        JsonValue root = object(body, FETCH_FIELDS);
        return new Fetch(entries(root, READ_FIELDS, (entry, at) -> new Read(queue(entry, at), partition(entry, at),
            integer(entry, "offset", at, null), clamp(integer(entry, "maxBytes", at, DEFAULT_BYTES), 1, MAX_BYTES))),
            clamp(integer(root, "maxWaitMs", "", 0L), 0, MAX_WAIT_MILLIS), clamp(integer(root, "minBytes", "", 1L), 0, MAX_BYTES),
            integer(root, "maxBytes", "", NO_LIMIT));
    }

    static List<Lookup> lookups(byte[] body) {
        return entries(object(body, FIELDS), LOOKUP_FIELDS,
            (entry, at) -> new Lookup(queue(entry, at), partition(entry, at), timestamp(entry, at)));
    }

    static List<Changed> changed(byte[] body) {
        return entries(object(body, FIELDS), CHANGED_FIELDS, (entry, at) -> {
            JsonValue since = entry.fieldOrNull("since");
            String cursor = entry.fieldOrNull("after") == null ? "" : text(entry, "after", at);
            String after = cursor.isEmpty() ? null : nameOf(cursor);
            return new Changed(queue(entry, at), since == null ? null : instant(since)
                .orElseThrow(() -> refusal(at + "since must be an instant such as 2026-10-01T09:00:00Z")), after,
                !cursor.isEmpty() && after == null, (int) clamp(integer(entry, "limit", at, (long) MAX_PARTITIONS), 1, MAX_PARTITIONS));
        });
    }

    /** The cursor of the page behind a partition. */
    static String cursor(String lastName) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(("p" + lastName).getBytes(StandardCharsets.UTF_8));
    }

    /** Null if the text is no cursor. */
    private static String nameOf(String cursor) {
        try {
            String name = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
            return name.startsWith("p") && cursor(name.substring(1)).equals(cursor) ? name.substring(1) : null;
        } catch (IllegalArgumentException notOne) {
            return null;
        }
    }

    private static JsonValue object(byte[] body, KnownNames fields) {
        JsonValue root = JsonBody.parse(body, BODY_DEPTH, ErrorCode.BAD_REQUEST);
        if (!root.is(Kind.OBJECT)) {
            throw refusal("the body must be a JSON object");
        }
        fields.check(root);
        return root;
    }

    private static <T> List<T> entries(JsonValue root, KnownNames fields, BiFunction<JsonValue, String, T> reader) {
        JsonValue list = root.fieldOrNull("entries");
        if (list == null) {
            return List.of();
        }
        if (!list.is(Kind.ARRAY)) {
            throw refusal("entries must be an array");
        }
        if (list.elements().size() > MAX_ENTRIES) {
            throw refusal("too many entries: at most " + MAX_ENTRIES);
        }
        List<T> entries = new ArrayList<>();
        for (JsonValue entry : list.elements()) {
            String at = "entry at index " + entries.size() + ": ";
            if (!entry.is(Kind.OBJECT)) {
                throw refusal(at + "it is not an object");
            }
            fields.check(entry);
            entries.add(reader.apply(entry, at));
        }
        return entries;
    }

    private static String queue(JsonValue entry, String at) {
        String queue = entry.fieldOrNull("queue") == null ? "" : text(entry, "queue", at);
        if (queue.isEmpty()) {
            throw refusal(at + "queue is required");
        }
        return queue;
    }

    /** A number or boolean counts as its text: clients name partitions {@code 0}. */
    private static String partition(JsonValue entry, String at) {
        JsonValue partition = entry.fieldOrNull("partition");
        if (partition == null || "".equals(partition.stringOrNull())) {
            return Push.DEFAULT_PARTITION;
        }
        return partition.is(Kind.STRING) ? text(entry, "partition", at) : partition.compact();
    }

    private static String text(JsonValue entry, String field, String at) {
        String text = entry.field(field).stringOrNull();
        if (text == null || Names.fault(text) != null) {
            throw refusal(at + field + " must be a string without a NUL");
        }
        return text;
    }

    /** @param absent the value of an absent field; null if the field is required */
    private static long integer(JsonValue object, String field, String at, Long absent) {
        JsonValue value = object.fieldOrNull(field);
        if (value == null && absent != null) {
            return absent;
        }
        if (value == null || !value.isLong() || value.asLong() < 0) {
            throw refusal(at + field + " must be a non-negative integer");
        }
        return value.asLong();
    }

    /** Milliseconds since 1970, or an ISO 8601 instant. */
    private static Instant timestamp(JsonValue entry, String at) {
        JsonValue value = entry.fieldOrNull("timestamp");
        Optional<Instant> fromNumber = value != null && value.isLong() && value.asLong() >= 0 ? WireTime.ofMillis(value.asLong())
            : Optional.empty();
        return fromNumber.or(() -> instant(value))
            .orElseThrow(() -> refusal(at + "timestamp must be milliseconds since 1970, or an instant such as 2026-10-01T09:00:00Z"));
    }

    private static Optional<Instant> instant(JsonValue value) {
        return Optional.ofNullable(value).map(JsonValue::stringOrNull).flatMap(WireTime::parse);
    }

    private static long clamp(long value, long least, long most) {
        return Math.max(least, Math.min(value, most));
    }

    private static Refusal refusal(String message) {
        return new Refusal(ErrorCode.BAD_REQUEST, message);
    }
}
