package dev.lockstep.timer;

import static dev.lockstep.platform.input.Warnings.shown;

import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.step.Push;
import dev.lockstep.step.Timer;
import dev.lockstep.step.Timer.Cancel;
import dev.lockstep.step.Timer.Schedule;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Reads timers from JSON (contract section D.2), and checks those of Java callers by the same rules. Refuses a call for its first invalid timer.
 * The timers route has limits of its own, which it checks first; a step has none of them.
 */
public final class TimerParser {
    /** The year 9999 is the last one in responses. */
    static final Duration MAX_DELAY = Duration.ofDays(8_000 * 366L);
    /** The database has no timestamps before the year -4713. */
    static final Duration MIN_DELAY = Duration.ofDays(-1_000 * 366L);
    /** What the compressed payloads of one call may decompress to: the default limit of a body. */
    static final int MAX_DECOMPRESSED_BYTES = 64 * 1024 * 1024;
    /** The most that the index of the primary key can hold beside the longest queue name. */
    private static final int MAX_KEY_BYTES = 2048;
    private static final int MAX_TRANSACTION_ID_BYTES = 65_535;
    /** No delay needs more, and the time to read a number grows with the square of its length. */
    private static final int MAX_NUMBER_CHARACTERS = 400;
    /** More than any delay in milliseconds has before or behind its point. */
    private static final int MAX_DIGITS = 20;
    private static final KnownNames CANCEL_FIELDS = KnownNames.of("field of this timer operation", "op", "queue", "timerKey", "txn");
    private static final KnownNames SCHEDULE_FIELDS = CANCEL_FIELDS.and("partition", "delayMs", "payload", "payloadZstd", "encrypted")
        .and("headers", "after")
        .advising("a timer fires once, a schedule again and again", "cron", "repeat", "everySeconds", "interval");
    private static final Set<String> SERVER_FIELDS = Set.of("producerSub", "producer_sub", "messageId", "message_id", "tenant", "tenantId",
        "_tenant", "tenant_id", "deliverAt", "deliver_at", "delaySeconds", "delay_seconds", "attempts", "claimToken", "claim_token",
        "claimedUntil");

    private final Limits limits;
    private final ZstdBudget zstd;

    /** What the timers route allows: operations, the longest delay, and the size of a payload, decoded and decompressed. */
    record Limits(int maxOperations, long maxDelayMillis, int maxPayloadBytes) {
        static Limits of(Settings settings) {
            return new Limits((int) settings.number(Setting.TIMERS_MAX_OPS_PER_CALL),
                TimeUnit.SECONDS.toMillis(settings.number(Setting.TIMERS_MAX_HORIZON_S)),
                (int) settings.number(Setting.TIMERS_MAX_PAYLOAD_BYTES));
        }
    }

    private TimerParser(Limits limits) {
        this.limits = limits;
        this.zstd = new ZstdBudget(limits == null ? MAX_DECOMPRESSED_BYTES : limits.maxPayloadBytes(), MAX_DECOMPRESSED_BYTES);
    }

    /**
     * Reads the timers of a step.
     *
     * @throws Refusal bad_request or timers_server_owned_field
     */
    public static List<Timer> parse(List<JsonValue> elements) {
        return elements.isEmpty() ? List.of() : new TimerParser(null).timers(elements);
    }

    /** Reads the timers of the route, whose refusals have more specific codes. */
    static List<Timer> parse(List<JsonValue> elements, Limits limits) {
        if (elements.size() > limits.maxOperations()) {
            throw new Refusal(ErrorCode.TIMERS_TOO_MANY_OPS,
                "%d ops in one call, the ceiling is %d".formatted(elements.size(), limits.maxOperations()));
        }
        return new TimerParser(limits).timers(elements);
    }

    /**
     * Checks the timers of a Java caller's step.
     *
     * @throws Refusal for the first one that is invalid
     */
    public static void check(List<Timer> timers) {
        for (int i = 0; i < timers.size(); i++) {
            Timer timer = timers.get(i);
            Rules rules = new Rules(i, true);
            rules.queue(timer.queue());
            rules.timerKey(timer.timerKey());
            if (timer instanceof Schedule schedule) {
                rules.partition(schedule.partition());
                rules.transactionId(schedule.transactionId());
                MessageHeaders.check(schedule.headers(), rules::refusal);
                rules.names(schedule.queue(), schedule.partition(), schedule.timerKey());
                AfterParser.check(schedule, rules::refusal);
            }
        }
        requireEachOnce(timers, true);
    }

    /** The first timer whose payload its sender has encrypted although its queue encrypts what it stores. */
    public static OptionalInt encryptedTwice(List<Timer> timers, Set<String> encryptingQueues) {
        return timers.isEmpty() ? OptionalInt.empty() : IntStream.range(0, timers.size())
            .filter(i -> timers.get(i) instanceof Schedule schedule && schedule.isEncrypted() && encryptingQueues.contains(schedule.queue()))
            .findFirst();
    }

    private List<Timer> timers(List<JsonValue> elements) {
        List<Timer> timers = new ArrayList<>(elements.size());
        for (JsonValue element : elements) {
            Rules rules = new Rules(timers.size(), limits == null);
            if (!element.is(Kind.OBJECT)) {
                throw rules.refusal(ErrorCode.TIMERS_BAD_OP, "is not an object");
            }
            timers.add(new Element(rules, element.fields()).timer());
        }
        requireEachOnce(timers, limits == null);
        return timers;
    }

    private static void requireEachOnce(List<Timer> timers, boolean inStep) {
        Set<TimerKey> seen = new HashSet<>();
        for (int i = 0; i < timers.size(); i++) {
            if (!seen.add(TimerKey.of(timers.get(i)))) {
                throw new Rules(i, inStep).refusal("a (queue, timerKey) appears more than once in one call");
            }
        }
    }

    /** The rules for names, for JSON and for Java callers, and the form of a refusal. */
    private record Rules(int index, boolean inStep) {
        String queue(String queue) {
            requireText("queue", queue);
            if (queue == null || queue.isEmpty()) {
                throw refusal(ErrorCode.TIMERS_QUEUE_REQUIRED, "queue is required");
            }
            return queue;
        }

        String timerKey(String key) {
            requireText("timerKey", key);
            if (key == null || key.isEmpty()) {
                throw refusal("timerKey is required");
            }
            return key;
        }

        String partition(String partition) {
            requireText("partition", partition);
            if (partition == null || partition.isEmpty()) {
                throw refusal("partition must be a string that is not empty");
            }
            return partition;
        }

        String transactionId(String transactionId) {
            requireText("txn", transactionId);
            if (transactionId == null || transactionId.isEmpty()) {
                throw refusal("txn is required");
            }
            if (isLonger(transactionId, MAX_TRANSACTION_ID_BYTES)) {
                throw new LimitRefusal(ErrorCode.BAD_REQUEST, message("txn has more than " + MAX_TRANSACTION_ID_BYTES + " bytes"));
            }
            return transactionId;
        }

        void names(String queue, String partition, String timerKey) {
            if (!Names.fit(queue, partition)) {
                throw new LimitRefusal(ErrorCode.NAME_TOO_LONG,
                    message("queue and partition have more than " + Names.BUDGET_BYTES + " bytes together"));
            }
            if (isLonger(timerKey, MAX_KEY_BYTES)) {
                throw new LimitRefusal(ErrorCode.NAME_TOO_LONG, message("timerKey has more than " + MAX_KEY_BYTES + " bytes"));
            }
        }

        private void requireText(String field, String text) {
            if (text != null && Names.fault(text) != null) {
                throw refusal(field + " holds " + Names.fault(text));
            }
        }

        private static boolean isLonger(String text, int maxBytes) {
            // no character takes more than three bytes
            return text.length() > maxBytes / 3 && text.getBytes(StandardCharsets.UTF_8).length > maxBytes;
        }

        Refusal refusal(String what) {
            return refusal(ErrorCode.TIMERS_BAD_REQUEST, what);
        }

        /** @param onRoute the code of the timers route; a step has one code for all */
        Refusal refusal(ErrorCode onRoute, String what) {
            return new Refusal(inStep ? ErrorCode.BAD_REQUEST : onRoute, message(what));
        }

        String message(String what) {
            return "QTIMER op " + index + ": " + what;
        }
    }

    /** One element of a body. */
    private final class Element {
        private final Rules rules;
        private final Map<String, JsonValue> fields;
        private byte[] payload;

        Element(Rules rules, Map<String, JsonValue> fields) {
            this.rules = rules;
            this.fields = fields;
        }

        Timer timer() {
            Timer.Type type = type();
            if (limits != null) {
                requireWithinLimits(type);
            }
            if (type == null) {
                JsonValue op = fields.get("op");
                throw rules.refusal("unknown operation " + (op == null ? "NULL" : "'" + shown(op.is(Kind.STRING) ? op.string() : op.text()) + "'"));
            }
            refuseServerFields(false);
            (type == Timer.Type.CANCEL ? CANCEL_FIELDS : SCHEDULE_FIELDS).check(fields);
            String queue = rules.queue(text("queue"));
            String timerKey = rules.timerKey(text("timerKey"));
            return switch (type) {
                case SCHEDULE -> schedule(queue, timerKey);
                case CANCEL -> new Cancel(queue, timerKey, transactionIdOfCancel());
            };
        }

        /** Null if the operation is unknown. */
        private Timer.Type type() {
            String op = text("op");
            return switch (op == null ? "" : op) {
                case "schedule", "reschedule" -> Timer.Type.SCHEDULE;
                case "cancel" -> Timer.Type.CANCEL;
                default -> null;
            };
        }

        private void requireWithinLimits(Timer.Type type) {
            refuseServerFields(true);
            rules.queue(text("queue"));
            if (type == Timer.Type.SCHEDULE) {
                if (delayMillis().compareTo(BigDecimal.valueOf(limits.maxDelayMillis())) > 0) {
                    throw rules.refusal(ErrorCode.TIMERS_HORIZON, "delayMs is more than " + limits.maxDelayMillis() + " ahead");
                }
                if (payload().length > limits.maxPayloadBytes()) {
                    throw payloadTooLarge(limits.maxPayloadBytes());
                }
            }
        }

        private Timer schedule(String queue, String timerKey) {
            String partition = isNull("partition") ? Push.DEFAULT_PARTITION : rules.partition(text("partition"));
            Duration delay = delay(delayMillis());
            String transactionId = rules.transactionId(text("txn"));
            byte[] sent = payload();
            boolean isCompressed = flag("payloadZstd");
            boolean isEncrypted = flag("encrypted");
            rules.names(queue, partition, timerKey);
            return AfterParser.check(new Schedule(queue, timerKey, partition, delay, transactionId, isCompressed ? decompressed(sent) : sent,
                isEncrypted, MessageHeaders.parse(fields.get("headers"), rules::refusal),
                AfterParser.parse(fields.get("after"), rules::refusal)), rules::refusal);
        }

        /** @param underscoreOnly whether to look only at names that start with an underscore */
        private void refuseServerFields(boolean underscoreOnly) {
            for (String name : fields.keySet()) {
                boolean isOwn = name.startsWith("_") || name.equals("producerSub");
                if (name.startsWith("_") || !underscoreOnly && SERVER_FIELDS.contains(name)) {
                    String message = rules.message("the field '" + shown(name) + "' is the server's own");
                    throw isOwn ? new Refusal(ErrorCode.TIMERS_SERVER_OWNED_FIELD, message)
                        : new Refusal(rules.inStep() ? ErrorCode.BAD_REQUEST : ErrorCode.TIMERS_BAD_REQUEST, message);
                }
            }
        }

        private BigDecimal delayMillis() {
            JsonValue delay = fields.get("delayMs");
            BigDecimal millis = delay == null || delay.text().length() > MAX_NUMBER_CHARACTERS ? null : delay.numberOrNull();
            if (millis == null) {
                throw rules.refusal(ErrorCode.TIMERS_DELAY_REQUIRED, "delayMs is required and must be a number");
            }
            return millis;
        }

        private String transactionIdOfCancel() {
            if (!isNull("txn") && !fields.get("txn").is(Kind.STRING)) {
                throw rules.refusal("txn must be a string");
            }
            return text("txn");
        }

        private byte[] payload() {
            if (payload == null) {
                String base64 = text("payload");
                if (base64 == null) {
                    throw rules.refusal(ErrorCode.TIMERS_PAYLOAD_REQUIRED, "payload is required and must be a base64 string");
                }
                try {
                    // the base64 command and MIME encoders break their lines
                    payload = Base64.getDecoder().decode(base64.replace("\n", "").replace("\r", ""));
                } catch (IllegalArgumentException notBase64) {
                    throw rules.refusal(ErrorCode.TIMERS_PAYLOAD_NOT_BASE64, "payload is not base64");
                }
            }
            return payload;
        }

        private byte[] decompressed(byte[] compressed) {
            try {
                return zstd.decompress(compressed)
                    .orElseThrow(() -> payloadTooLarge(limits == null ? MAX_DECOMPRESSED_BYTES : limits.maxPayloadBytes()));
            } catch (IOException e) {
                throw rules.refusal("payloadZstd is true, but payload is not valid zstd: " + e.getMessage());
            }
        }

        private Refusal payloadTooLarge(int maxBytes) {
            return rules.refusal(ErrorCode.TIMERS_PAYLOAD_TOO_LARGE, "payload has more than " + maxBytes + " bytes");
        }

        private boolean flag(String name) {
            if (!isNull(name) && !fields.get(name).isBoolean()) {
                throw rules.refusal(name + " must be a boolean");
            }
            return !isNull(name) && fields.get(name).is(Kind.TRUE);
        }

        private boolean isNull(String name) {
            JsonValue value = fields.get(name);
            return value == null || value.is(Kind.NULL);
        }

        /** Null if the field is absent or not a string. */
        private String text(String name) {
            JsonValue value = fields.get(name);
            return value == null ? null : value.stringOrNull();
        }
    }

    /** The delay in microseconds, half a microsecond rounded up, and not beyond {@link #MIN_DELAY} and {@link #MAX_DELAY}. */
    static Duration delay(BigDecimal millis) {
        long integerDigits = (long) millis.precision() - millis.scale();
        // checked before any arithmetic: 1e2000000000 has few digits to read and too many to calculate with
        if (millis.signum() == 0 || integerDigits < -MAX_DIGITS) {
            return Duration.ZERO;
        }
        if (integerDigits > MAX_DIGITS) {
            return millis.signum() > 0 ? MAX_DELAY : MIN_DELAY;
        }
        BigDecimal cut = millis.min(BigDecimal.valueOf(MAX_DELAY.toMillis())).max(BigDecimal.valueOf(MIN_DELAY.toMillis()));
        return Duration.of(cut.movePointRight(3).setScale(0, RoundingMode.HALF_UP).longValueExact(), ChronoUnit.MICROS);
    }
}
