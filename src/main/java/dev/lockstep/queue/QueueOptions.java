package dev.lockstep.queue;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonValue;
import jakarta.persistence.Embeddable;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The options of a queue (contract section B.2), one field each. The field's name is the option's name in JSON and, in snake case, its
 * column. Its value here is the default of a queue that a push, a pop or a timer creates, and of the column. The body of configure, the
 * responses and the SQL follow from this list: a new option needs a field here, a column, and a line in {@code openapi.yaml}.
 */
@Embeddable
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
public class QueueOptions {
    /** Seconds for which a pop leases messages, unless the pop says otherwise. */
    private long leaseTime = 60;
    /** How often a message may fail and be delivered again before it becomes a dead letter. */
    private long retryLimit = 3;
    /** Whether a message that has used up its retries becomes a dead letter; otherwise it is dropped (contract section K.11). */
    private boolean deadLetterQueue = true;
    /** Has no effect: {@link #deadLetterQueue} decides. */
    private boolean dlqAfterMaxRetries = true;
    /** Seconds for which a stored transactionId makes another push of it a duplicate; 0 = never. */
    private long dedupWindowSeconds = 3600;
    /** Seconds before a new message is delivered. */
    private long delayedProcessing;
    /** Seconds without a push before a partition delivers anything. */
    private long windowBuffer;
    /** Whether the next two options apply. */
    private boolean retentionEnabled;
    /** Seconds after which a message is removed, consumed or not; 0 = never. */
    private long retentionSeconds;
    /** Seconds after which a message is removed that every group has consumed; 0 = never. */
    private long completedRetentionSeconds;
    /** Seconds after which a message is removed, whatever {@link #retentionEnabled} says; 0 = never. */
    private long maxWaitTimeSeconds;
    /** Whether payloads are stored encrypted. */
    private boolean encryptionEnabled;
    /** Has no effect, like the next four. */
    @Accepts(min = Long.MIN_VALUE)
    private long priority;
    private long retryDelay = 1000;
    private long ttl = 3600;
    private long maxSize;
    @Accepts(max = 60_000)
    private long minPopWaitTime;
    /** The name of the sink that delays retention; empty = none. Has no effect, like the next one. */
    @Accepts(pattern = "[A-Za-z0-9._-]{0,64}")
    private String retentionSinkHold = "";
    @Accepts(min = 60, max = 31_536_000, refuses = true)
    private long retentionSinkHoldMaxSeconds = 604_800;
    /** How many deliveries of a message may end without an ack or a failure before it becomes a dead letter; 0 = any number. */
    private long maxDeliveries;
    /** How many messages of a {@link #limitKey} consumers may have at once, on all nodes; 0 = any number. Each claim looks at all of them. */
    @Accepts(max = 1000, refuses = true)
    private long maxLeased;
    /** How many messages of a {@link #limitKey} are delivered in {@link #rateInterval}; 0 = any number. */
    @Accepts(max = 1_000_000, refuses = true)
    private long rateLimit;
    /** In seconds. */
    @Accepts(min = 1, max = 86_400, refuses = true)
    private long rateInterval = 1;
    /**
     * Whose messages count together: those of the queue, of a partition, or of the partitions whose names begin alike up to a slash; or, with a
     * JSON Pointer, those with the same value in this field of the payload.
     */
    @Accepts(pattern = "queue|partition|prefix|/.{1,100}")
    private String limitKey = "queue";
    /** Whether all groups share the limits; otherwise each group has its own. */
    private boolean sharedLimits;
    /** Whether the partition {@code Default} keeps its order like the others; otherwise consumers share it message by message. */
    private boolean ordered = true;
    /** How long a failed message waits; null = not at all. */
    @jakarta.persistence.Convert(converter = RetryBackoff.AsText.class)
    private RetryBackoff retryBackoff;
    /** Pushes are refused while the slowest reader has so many unsettled messages; 0 = never. */
    @Accepts(refuses = true)
    private long maxBacklog;
    /** Whether messages wait for a first reader; otherwise those that no registered group will get count as consumed. */
    private boolean keepWithoutReaders = true;

    /** What configure accepts for an option; without it any text, any boolean, or any integer; a negative one counts as 0. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.FIELD)
    @interface Accepts {
        long min() default 0;

        long max() default Long.MAX_VALUE;

        /** Whether a number outside the range is refused; otherwise it counts as the nearest one inside. */
        boolean refuses() default false;

        String pattern() default ".*";
    }

    private static final List<Field> OPTIONS = Arrays.stream(QueueOptions.class.getDeclaredFields())
        .filter(field -> !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())).toList();

    /** The defaults of a queue that configure creates. */
    static QueueOptions configured() {
        QueueOptions options = new QueueOptions();
        options.leaseTime = 300;
        return options;
    }

    /**
     * Reads the options that a JSON object names. JSON null stands for the default.
     *
     * @return the new values by option
     * @throws Refusal bad_request if a value has the wrong type or is not accepted
     */
    static Map<String, Object> parse(JsonValue object, QueueOptions defaults) {
        Map<String, Object> values = new HashMap<>();
        for (Field option : OPTIONS) {
            JsonValue value = object.field(option.getName());
            if (value != null) {
                values.put(option.getName(), value.is(JsonValue.Kind.NULL) ? defaults.get(option) : parse(option, value));
                if (value.is(JsonValue.Kind.NULL)) {
                    ValueWarnings.ofReset(option.getName(), values.get(option.getName()));
                } else {
                    ValueWarnings.ofValue(option.getName(), values.get(option.getName()));
                }
            }
        }
        return values;
    }

    private static Object parse(Field option, JsonValue value) {
        Accepts accepts = option.getAnnotation(Accepts.class);
        if (option.getType() == RetryBackoff.class) {
            return RetryBackoff.parse(value);
        }
        if (option.getType() == boolean.class) {
            require(value.isBoolean(), option, "be a boolean");
            return value.is(JsonValue.Kind.TRUE);
        }
        if (option.getType() == String.class) {
            String text = value.stringOrNull();
            require(text != null, option, "be a string");
            require(text.indexOf('\0') < 0, option, "have no NUL character");
            require(accepts == null || text.matches(accepts.pattern()), option, "match " + (accepts == null ? "" : accepts.pattern()));
            return text;
        }
        require(value.isLong(), option, "be an integer");
        long least = accepts == null ? 0 : accepts.min();
        long most = accepts == null ? Long.MAX_VALUE : accepts.max();
        long number = Math.min(Math.max(value.asLong(), least), most);
        require(accepts == null || !accepts.refuses() || number == value.asLong(), option, "be between " + least + " and " + most);
        if (number != value.asLong()) {
            ValueWarnings.ofClamped(option.getName(), value.asLong(), number);
        }
        return number;
    }

    private static void require(boolean accepted, Field option, String rule) {
        if (!accepted) {
            throw new Refusal(ErrorCode.BAD_REQUEST, option.getName() + " must " + rule);
        }
    }

    static List<String> names() {
        return OPTIONS.stream().map(Field::getName).toList();
    }

    /** The values by option. */
    Map<String, Object> values() {
        Map<String, Object> values = new HashMap<>();
        OPTIONS.forEach(option -> values.put(option.getName(), get(option)));
        return values;
    }

    /** These options with some values replaced. */
    QueueOptions with(Map<String, Object> values) {
        QueueOptions changed = new QueueOptions();
        for (Field option : OPTIONS) {
            try {
                option.set(changed, values.getOrDefault(option.getName(), get(option)));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
        return changed;
    }

    private Object get(Field option) {
        try {
            return option.get(this);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** {@link #maxSize} under its second name in responses. */
    @JsonProperty
    long maxQueueSize() {
        return maxSize;
    }

    public long priority() {
        return priority;
    }

    public boolean ordered() {
        return ordered;
    }

    long maxBacklog() {
        return maxBacklog;
    }

    boolean encryptionEnabled() {
        return encryptionEnabled;
    }

    long delayedProcessing() {
        return delayedProcessing;
    }

    /** Whether messages become ready earlier with these options than with others. */
    boolean deliversEarlierThan(QueueOptions other) {
        return delayedProcessing < other.delayedProcessing || windowBuffer < other.windowBuffer || ordered != other.ordered;
    }

    /**
     * Whether what was counted for the limits with other options is wrong for these: because other messages count together, or because
     * nothing was counted.
     */
    boolean countsOtherwiseThan(QueueOptions other) {
        return !limitKey.equals(other.limitKey) || sharedLimits != other.sharedLimits || isLimited() && !other.isLimited();
    }

    private boolean isLimited() {
        return maxLeased > 0 || rateLimit > 0;
    }

    /** Whether messages are removed by age, and at other ages than with other options. */
    boolean changesRemovalOf(QueueOptions other) {
        boolean removes = maxWaitTimeSeconds > 0 || retentionEnabled && (retentionSeconds > 0 || completedRetentionSeconds > 0);
        return removes && (maxWaitTimeSeconds != other.maxWaitTimeSeconds || retentionEnabled != other.retentionEnabled
            || retentionSeconds != other.retentionSeconds || completedRetentionSeconds != other.completedRetentionSeconds
            || keepWithoutReaders != other.keepWithoutReaders);
    }
}
