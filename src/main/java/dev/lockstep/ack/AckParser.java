package dev.lockstep.ack;

import dev.lockstep.internal.Delays;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.step.Ack;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the body of an ack call (contract section B.4). */
public final class AckParser {
    /** The partition of an ack that names none. */
    public static final long NO_PARTITION = -1;

    /** The fields of an ack. */
    public static final KnownNames FIELDS = KnownNames.of("field of an ack", "transactionId", "partitionId", "consumerGroup", "leaseId",
            "status", "error", "delayMs", "preferBackoff", "late", "offset")
        .advising("use status", "success", "ok", "failed", "requeue")
        .advising("use error", "reason", "errorMessage");
    /** For an ack that was refused and names no group. */
    public static final String WITHOUT_GROUP = "consumerGroup is missing: if a group popped the message, its ack must name that group";
    private static final KnownNames SINGLE_FIELDS = FIELDS.and("acknowledgments");
    private static final KnownNames BATCH_FIELDS = KnownNames.of("field of a batch of acks", "acknowledgments", "consumerGroup")
        .advising("it belongs into each acknowledgment", "status", "error", "leaseId", "partitionId");
    private static final Set<String> NAMES_OF_COMPLETED = Set.of("", "completed", "success");
    private static final FailureLog UNKNOWN_STATUSES = new FailureLog(System.getLogger(AckParser.class.getName()), "An ack was warned");
    private static final int BODY_DEPTH = 3;
    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,18}");

    private AckParser() {
    }

    /** @throws Refusal bad_body if the body is no JSON object, or an item or a field has the wrong type */
    public static List<Ack> parse(byte[] body) {
        JsonValue root;
        try {
            root = JsonBody.parse(body, BODY_DEPTH, ErrorCode.BAD_BODY, "error", "acknowledgments/*/error");
        } catch (Refusal e) {
            throw e.code() == ErrorCode.BAD_BODY ? bad(e.getMessage()) : e;
        }
        if (!root.is(Kind.OBJECT)) {
            throw bad("it is no object");
        }
        JsonValue list = root.fieldOrNull("acknowledgments");
        if (list != null && !list.is(Kind.ARRAY)) {
            throw bad("acknowledgments must be an array");
        }
        String group = group(root);
        if (list == null || list.elements().isEmpty()) {
            SINGLE_FIELDS.check(root);
            return List.of(item(root, group, "it"));
        }
        BATCH_FIELDS.check(root);
        List<Ack> items = new ArrayList<>();
        for (JsonValue element : list.elements()) {
            items.add(item(element, group, "acknowledgment at index " + items.size()));
            requireStatusOfFailure(root, text(element, "status", "it"), "the batch", ErrorCode.BAD_BODY);
            FIELDS.check(element);
            JsonValue ownGroup = element.fieldOrNull("consumerGroup");
            if (ownGroup != null && !items.get(0).consumerGroup().equals(ownGroup.stringOrNull())) {
                Warnings.add("consumerGroup was ignored inside an acknowledgment; it belongs beside acknowledgments");
            }
        }
        return items;
    }

    /** The group that the body names; null if it names none that is text. */
    private static String group(JsonValue body) {
        JsonValue value = body.field("consumerGroup");
        String group = value == null ? null : value.stringOrNull();
        if (group != null && group.indexOf('\0') >= 0) {
            throw bad("consumerGroup holds a NUL");
        }
        return group;
    }

    /** The partition that a text of digits names; null if no partition can have that id. */
    public static Long partitionId(String text) {
        return text != null && DIGITS.matcher(text).matches() ? Long.valueOf(text) : null;
    }

    private static Ack item(JsonValue item, String group, String where) {
        if (!item.is(Kind.OBJECT)) {
            throw bad(where + " is not an object");
        }
        String transactionId = text(item, "transactionId", where);
        Long partitionId = partitionId(text(item, "partitionId", where));
        Ack ack = new Ack(transactionId, partitionId == null ? NO_PARTITION : partitionId, group, text(item, "leaseId", where),
            knownStatus(item, where), text(item, "error", where), delay(item, where, ErrorCode.BAD_BODY));
        warnOfLongDelay(ack.delay());
        return withOptions(ack, item, where, ErrorCode.BAD_BODY);
    }

    /** Warns of a delay that a push would be refused for. It may be null. */
    public static void warnOfLongDelay(Duration delay) {
        if (delay != null && delay.compareTo(Delays.PLAUSIBLE) > 0) {
            Warnings.addOrLog("delayMs is more than 50 years, and the message waits so long; a retry's delay counts from now, not from 1970");
        }
    }

    /** Adds the fields {@code offset}, {@code preferBackoff} and {@code late} to an ack, if its JSON has them. */
    public static Ack withOptions(Ack ack, JsonValue json, String where, ErrorCode ifInvalid) {
        JsonValue value = json.fieldOrNull("offset");
        if (value != null && (!value.isLong() || value.asLong() < 0)) {
            throw new Refusal(ifInvalid, where + ": offset must be an integer from 0, as the pop returned it");
        }
        Ack placed = value == null ? ack : ack.offset(value.asLong());
        Ack delayed = flag(json, "preferBackoff", where, ifInvalid) ? placed.delayWithoutBackoff(ack.delay()) : placed;
        return flag(json, "late", where, ifInvalid) ? delayed.late() : delayed;
    }

    private static boolean flag(JsonValue ack, String field, String where, ErrorCode ifInvalid) {
        JsonValue value = ack.fieldOrNull(field);
        if (value != null && !value.isBoolean()) {
            throw new Refusal(ifInvalid, where + ": " + field + " must be true or false");
        }
        return value != null && value.is(Kind.TRUE);
    }

    /** The field {@code delayMs} of an ack; null without it. */
    public static Duration delay(JsonValue ack, String where, ErrorCode ifInvalid) {
        JsonValue value = ack.fieldOrNull("delayMs");
        if (value != null && (!value.isLong() || value.asLong() < 0 || value.asLong() > Ack.MAX_DELAY.toMillis())) {
            throw new Refusal(ifInvalid, where + ": delayMs must be an integer from 0 to " + Ack.MAX_DELAY.toMillis());
        }
        return value == null ? null : Duration.ofMillis(value.asLong());
    }

    private static Ack.Status knownStatus(JsonValue item, String where) {
        String text = text(item, "status", where);
        requireStatusOfFailure(item, text, where, ErrorCode.BAD_BODY);
        if (isUnknown(text)) {
            throw bad(where + ": status '" + Warnings.shown(text) + "' is unknown; use completed, failed, retry or dlq");
        }
        return status(text);
    }

    /** Refuses {@code "success":false} without a status, which would complete the message. */
    public static void requireStatusOfFailure(JsonValue ack, String status, String where, ErrorCode ifMissing) {
        JsonValue success = ack.fieldOrNull("success");
        if (success != null && success.is(Kind.FALSE) && (status == null || status.isEmpty())) {
            throw new Refusal(ifMissing, where + ": success is no field of an ack; give the ack the status failed, retry or dlq");
        }
    }

    private static boolean isUnknown(String text) {
        return text != null && status(text) == Ack.Status.COMPLETED && !NAMES_OF_COMPLETED.contains(text.toLowerCase(Locale.ROOT));
    }

    /** The status of a step's ack whose result has this index. The result and the log warn of an unknown word. */
    public static Ack.Status status(String text, int index) {
        if (isUnknown(text)) {
            String warning = "status '" + Warnings.shown(text) + "' is unknown and counts as completed; use failed, retry or dlq otherwise";
            Warnings.addToResult(index, warning);
            UNKNOWN_STATUSES.add(warning, null);
        }
        return status(text);
    }

    /** The status, in any letter case. Every unknown word means completed. */
    public static Ack.Status status(String text) {
        return switch (text == null ? "" : text.toLowerCase(Locale.ROOT)) {
            case "retry" -> Ack.Status.RETRY;
            case "failed" -> Ack.Status.FAILED;
            case "dlq" -> Ack.Status.DEAD_LETTER;
            default -> Ack.Status.COMPLETED;
        };
    }

    private static String text(JsonValue item, String field, String where) {
        JsonValue value = item.fieldOrNull(field);
        if (value != null && !value.is(Kind.STRING)) {
            throw bad(where + ": " + field + " must be a string");
        }
        String text = value == null ? null : value.string();
        if (text != null && text.indexOf('\0') >= 0 && !field.equals("error")) {
            throw bad(where + ": " + field + " holds a NUL");
        }
        return text;
    }

    private static Refusal bad(String why) {
        return new Refusal(ErrorCode.BAD_BODY, "bad ack body: " + why);
    }
}
