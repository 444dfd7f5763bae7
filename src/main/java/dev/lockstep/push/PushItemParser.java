package dev.lockstep.push;

import dev.lockstep.internal.Delays;
import dev.lockstep.message.MemberHeader;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Bundle;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Function;

/** Reads pushed messages from JSON, and checks those of Java callers by the same rules (contract sections A.1 and B.1). */
public final class PushItemParser {
    /** The size of a transactionId in UTF-8. */
    public static final int MAX_TRANSACTION_ID_BYTES = 65_535;
    /** The fields of a message. */
    public static final KnownNames FIELDS = KnownNames.of("field of a message", "queue", "partition", "payload", "transactionId", "traceId")
        .and("headers", "delayMs", "priority", "ttlMs")
        .advising("use ttlMs", "ttl", "ttlSeconds", "expiresAt", "expiration")
        .advising("use delayMs", "delay", "delaySeconds", "deliverAt", "runAt")
        .advising("transactionId keeps a message from being stored twice", "id", "messageId", "dedupKey", "idempotencyKey")
        .advising("use partition", "key", "partitionKey");

    private static final int MAX_PRIORITY = 9;

    private final ErrorCode onFailure;
    private final Duration maxDelay;

    /** @param onFailure the code for a message that is invalid */
    public PushItemParser(ErrorCode onFailure) {
        this(onFailure, Delays.PLAUSIBLE);
    }

    /** @param maxDelay the longest delay that it accepts */
    public PushItemParser(ErrorCode onFailure, Duration maxDelay) {
        this.onFailure = onFailure;
        this.maxDelay = maxDelay;
    }

    /**
     * Reads one message.
     *
     * @param where names the message in a refusal, such as {@code item at index 3}
     * @throws Refusal if the item has no queue or payload, or a field has the wrong type
     * @throws LimitRefusal if a name or the transactionId is too long
     */
    public Push parse(JsonValue item, String where) {
        if (!item.is(Kind.OBJECT)) {
            throw new Refusal(onFailure, where + " is not an object");
        }
        String queue = text(item, "queue", where);
        requireQueue(queue, where);
        JsonValue payload = item.field("payload");
        if (payload == null) {
            throw new Refusal(onFailure, where + ": payload is required");
        }
        JsonValue traceId = item.field("traceId");
        Long delay = number(item, "delayMs", 0, maxDelay.toMillis(), where);
        Long priority = number(item, "priority", 0, MAX_PRIORITY, where);
        Long ttl = number(item, "ttlMs", 1, Ack.MAX_DELAY.toMillis(), where);
        Push push = new Push(queue, text(item, "partition", where), text(item, "transactionId", where),
            traceId == null ? null : traceId.uuidOrNull(), Json.checked(payload.text()),
            MessageHeaders.parse(item.field("headers"), refusalOfHeaders(where)), delay == null ? null : Duration.ofMillis(delay),
            priority == null ? Push.DEFAULT_PRIORITY : priority.intValue(), ttl == null ? null : Duration.ofMillis(ttl));
        checkNames(push, where);
        warnOfEarlyExpiry(push, where);
        MemberHeader.warnIfMisspelt(push.headers());
        if (!Bundle.isName(push.headers().getOrDefault(Bundle.HEADER, "none"))) {
            Warnings.add("no timer can wait for " + where + ": the name of a bundle has 1 to 128 of A-Z a-z 0-9 . _ : -");
        }
        if (push.traceId() == null && item.fieldOrNull("traceId") != null && !"".equals(traceId.stringOrNull())) {
            Warnings.add("traceId is no UUID and was ignored");
        }
        return push;
    }

    /** Checks a message of a Java caller. Throws the same refusals as {@link #parse}. */
    public void check(Push push, String where) {
        checkNames(push, where);
        MessageHeaders.check(push.headers(), refusalOfHeaders(where));
        requireTime(push.delay(), "delayMs", 0, maxDelay, where);
        requireTime(push.ttl(), "ttlMs", 1, Ack.MAX_DELAY, where);
        if (push.priority() < 0 || push.priority() > MAX_PRIORITY) {
            throw outOfRange("priority", 0, MAX_PRIORITY, where);
        }
        warnOfEarlyExpiry(push, where);
    }

    private static void warnOfEarlyExpiry(Push push, String where) {
        // a delay of a millisecond is how a JMS send that has expired before its commit is kept from consumers
        if (push.ttl() != null && push.ttl().compareTo(push.delay()) <= 0 && push.delay().toMillis() > 1) {
            Warnings.addOrLog("ttlMs of " + where + " counts from the push, so the message expires before its delayMs has ended");
        }
    }

    private void checkNames(Push push, String where) {
        requireQueue(push.queue(), where);
        requireText(push.queue(), "queue", where);
        requireText(push.partition(), "partition", where);
        Names.requireFit(push.queue(), push.partition());
        String transactionId = push.transactionId();
        if (transactionId != null) {
            requireText(transactionId, "transactionId", where);
            // no character takes more than three bytes
            if (transactionId.length() > MAX_TRANSACTION_ID_BYTES / 3
                && transactionId.getBytes(StandardCharsets.UTF_8).length > MAX_TRANSACTION_ID_BYTES) {
                throw new LimitRefusal(ErrorCode.BAD_REQUEST, where + ": transactionId has more than " + MAX_TRANSACTION_ID_BYTES
                    + " bytes");
            }
        }
    }

    private void requireQueue(String queue, String where) {
        if (queue == null || queue.isEmpty()) {
            throw new Refusal(onFailure, where + ": queue is required");
        }
    }

    private void requireText(String text, String field, String where) {
        String fault = Names.fault(text);
        if (fault != null) {
            throw new Refusal(onFailure, where + ": " + field + " holds " + fault);
        }
    }

    private String text(JsonValue item, String field, String where) {
        JsonValue value = item.fieldOrNull(field);
        if (value != null && !value.is(Kind.STRING)) {
            throw new Refusal(onFailure, where + ": " + field + " must be a string");
        }
        return value == null ? null : value.string();
    }

    private Long number(JsonValue item, String field, long least, long most, String where) {
        JsonValue value = item.fieldOrNull(field);
        if (value != null && (!value.isLong() || value.asLong() < least || value.asLong() > most)) {
            throw outOfRange(field, least, most, where);
        }
        return value == null ? null : (Long) value.asLong();
    }

    private void requireTime(Duration time, String field, long leastMillis, Duration most, String where) {
        if (time != null && (time.compareTo(Duration.ofMillis(leastMillis)) < 0 || time.compareTo(most) > 0)) {
            throw outOfRange(field, leastMillis, most.toMillis(), where);
        }
    }

    private Refusal outOfRange(String field, long least, long most, String where) {
        return new Refusal(onFailure, where + ": " + field + " must be an integer from " + least + " to " + most
            + (field.equals("delayMs") ? "; it counts from now, not from 1970" : ""));
    }

    private Function<String, Refusal> refusalOfHeaders(String where) {
        return why -> new MessageHeaders.Refused(onFailure, where + ": " + why);
    }
}
