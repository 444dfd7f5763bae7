package dev.lockstep.claim;

import dev.lockstep.cursor.LeaseId;
import dev.lockstep.filter.Where;
import dev.lockstep.filter.WhereParser;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Booleans;
import dev.lockstep.platform.input.LenientFlag;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.step.Ack;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * How much a pop takes, for which group and for how long (contract section B.3).
 *
 * @param batch messages of all partitions together, at least 1
 * @param partitions how many partitions it may claim, 1 to 64
 * @param waits whether it waits if there are no messages
 * @param timeoutMillis how long it waits
 * @param autoAck whether the delivery settles the messages: at most once, without a lease
 * @param leaseSeconds 0 for the queue's leaseTime
 * @param subscription where the group starts if it is new
 * @param conflation whether the group, if it is new, is delivered only the newest message
 * @param where the stored form of the filter that the group must have; null for any or none
 * @param whereFault why no group may be registered with that filter; null if one may
 * @param perPartition the most messages of an ordered partition, and one if it was delivered before; 0 if the batch alone decides
 * @param maxUnordered the most unordered messages of a work queue; 0 if the batch alone decides
 * @param isOfJms whether a missing queue is created with the options of Jakarta Messaging
 * @param holder whose heartbeats keep the lease; empty if it lasts its whole time in any case
 */
public record PopRequest(int batch, int partitions, boolean waits, long timeoutMillis, String group, boolean autoAck,
                         long leaseSeconds, Subscription subscription, boolean conflation, String where, String whereFault,
                         Autopilot autopilot, int perPartition, int maxUnordered, boolean isOfJms, MessageMemory memory, String holder) {
    private static final Pattern INTEGER = Pattern.compile("[+-]?[0-9]{1,30}");

    /** Whether the client leaves sizes to the server. */
    public enum Autopilot { OFF, WITH_GIVEN_PARTITIONS, CHOOSES_PARTITIONS }

    /** A pop without a filter that says its sizes. */
    public PopRequest(int batch, int partitions, boolean waits, long timeoutMillis, String group, boolean autoAck, long leaseSeconds,
                      Subscription subscription, boolean conflation) {
        this(batch, partitions, waits, timeoutMillis, group, autoAck, leaseSeconds, subscription, conflation, null, null, Autopilot.OFF, 0, 0,
            false, MessageMemory.NONE, "");
    }

    /**
     * Where a new group starts to read.
     *
     * @param from the instant of mode {@code timestamp}. Null in the other modes, but not for a pinned pop that waits for new messages
     */
    public record Subscription(SubscriptionMode mode, Instant from) {
    }

    /** The parameters of all pops. Clients send namespace, task and autopilot unasked. */
    public static final KnownNames PARAMETERS = KnownNames.of("parameter of a pop", "batch", "partitions", "wait", "timeout", "consumerGroup",
            "autoAck", "commitOnDelivery", "leaseSeconds", "subscriptionMode", "subscriptionFrom", "conflation", "namespace", "task",
            "autopilot", "where", "frames", "perPartition", "maxUnordered", "jms", "holder")
        .advising("the path names it: /api/v1/pop/queue/{queue}/partition/{partition}", "queue", "partition")
        .advising("use batch", "limit", "count", "max", "batchSize")
        .advising("use leaseSeconds", "leaseTime", "visibilityTimeout");
    static final int DEFAULT_BATCH = 200;
    static final int AUTOPILOT_BATCH = 100;
    public static final int MAX_PARTITIONS = 64;
    public static final long MAX_TIMEOUT_MILLIS = 60_000;
    /** The lease of a discovery that names none: it may find queues with different leaseTimes. */
    private static final long DISCOVERY_LEASE_SECONDS = 60;

    /**
     * Reads the parameters of a pop.
     *
     * @param query returns the text of a parameter, null if it is absent
     * @throws Refusal bad_request if a parameter cannot be read
     */
    public static PopRequest of(UnaryOperator<String> query, Settings settings) {
        String group = text(query, "consumerGroup");
        String where = Objects.requireNonNullElse(query.apply("where"), "");
        if (!where.isBlank() && (group.isEmpty() || group.equals(Ack.QUEUE_MODE))) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "where needs a consumerGroup: the filter belongs to the group");
        }
        Optional<Where> filter = where.isBlank() ? Optional.empty() : Optional.of(WhereParser.parse(where));
        return new PopRequest(
            (int) number(query, "batch", DEFAULT_BATCH, 1, Integer.MAX_VALUE),
            (int) number(query, "partitions", 1, 1, MAX_PARTITIONS),
            flag(query, "wait"),
            number(query, "timeout", Math.min(settings.number(Setting.POP_DEFAULT_TIMEOUT_MS), MAX_TIMEOUT_MILLIS), 1, MAX_TIMEOUT_MILLIS),
            group.isEmpty() ? Ack.QUEUE_MODE : group,
            flag(query, "autoAck") || flag(query, "commitOnDelivery"),
            number(query, "leaseSeconds", 0, 0, LeaseId.MAX_SECONDS),
            subscription(query, settings),
            flag(query, "conflation"),
            filter.map(Where::stored).orElse(null),
            filter.flatMap(Where::fault).orElse(null),
            Autopilot.OFF,
            (int) number(query, "perPartition", 0, 1, Integer.MAX_VALUE),
            (int) number(query, "maxUnordered", 0, 1, Integer.MAX_VALUE),
            flag(query, "jms"),
            MessageMemory.NONE,
            holder(text(query, "holder")));
    }

    private static String holder(String text) {
        if (!text.isEmpty() && !LeaseId.HOLDER.matcher(text).matches()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "holder must be 6 of 0-9 and a-f");
        }
        return text;
    }

    /** The pop of a handler in the server: it leases up to a batch of one partition, and waits without a timeout. */
    public static PopRequest ofHandler(String group, SubscriptionMode mode, int batch, long leaseSeconds, String where) {
        int partitions = 1;
        boolean waits = true;
        long timeoutMillis = 0;
        boolean autoAck = false;
        boolean conflation = false;
        return new PopRequest(batch, partitions, waits, timeoutMillis, group, autoAck, leaseSeconds, new Subscription(mode, null),
            conflation, where, null, Autopilot.OFF, batch, 0, false, MessageMemory.NONE, "");
    }

    /** A query parameter as it was sent, empty if it is absent. */
    public static String text(UnaryOperator<String> query, String name) {
        String text = query.apply(name);
        if (text != null && text.indexOf('\0') >= 0) {
            throw new Refusal(ErrorCode.BAD_REQUEST, name + " holds a NUL");
        }
        return text == null ? "" : text;
    }

    private static Subscription subscription(UnaryOperator<String> query, Settings settings) {
        String from = text(query, "subscriptionFrom");
        if ("now".equalsIgnoreCase(from)) {
            return new Subscription(SubscriptionMode.NEW, null);
        }
        String word = text(query, "subscriptionMode");
        SubscriptionMode mode = word.isEmpty() ? SubscriptionMode.byDefault(settings) : SubscriptionMode.of(word);
        if (!from.isEmpty()) {
            if (mode != SubscriptionMode.ALL || WireTime.parse(from).isPresent()) {
                return new Subscription(SubscriptionMode.TIMESTAMP, WireTime.read("subscriptionFrom", from));
            }
            Warnings.add("subscriptionFrom is no time such as 2026-10-01T09:00:00Z and was ignored; a new group gets all messages");
        }
        if (!word.isEmpty() && !SubscriptionMode.isKnown(word)) {
            Warnings.add("subscriptionMode '" + Warnings.shown(word) + "' is unknown and counts as all; use new or all");
        }
        return new Subscription(mode, null);
    }

    private static long number(UnaryOperator<String> query, String name, long absent, long least, long most) {
        String text = text(query, name);
        if (text.isEmpty()) {
            return absent;
        }
        if (!INTEGER.matcher(text).matches()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, name + " must be an integer");
        }
        BigInteger number = new BigInteger(text);
        return number.max(BigInteger.valueOf(least)).min(BigInteger.valueOf(most)).longValue();
    }

    private static boolean flag(UnaryOperator<String> query, String name) {
        return Booleans.read(name, text(query, name), false);
    }

    /** Whether the text of a flag, null if it is absent, sets it. */
    public static boolean isTrue(String text) {
        return Booleans.parse(text).orElse(false);
    }

    /** The same request with the sizes left to the server that the query does not name, if it asks for that. */
    public PopRequest withAutopilot(UnaryOperator<String> query) {
        boolean isOn = LenientFlag.isSet("autopilot", query.apply("autopilot"));
        return !isOn ? this : sized(text(query, "batch").isEmpty() ? AUTOPILOT_BATCH : batch, partitions,
            text(query, "partitions").isEmpty() ? Autopilot.CHOOSES_PARTITIONS : Autopilot.WITH_GIVEN_PARTITIONS);
    }

    /** The same request for a fair share of the ready partitions. */
    public PopRequest sharing(int ready, int pops) {
        return sized(batch, Math.max(1, Math.min(MAX_PARTITIONS, (ready + pops - 1) / pops)), autopilot);
    }

    /** The same request for another number of messages. */
    public PopRequest withBatch(int messages) {
        return sized(messages, partitions, autopilot);
    }

    /** The same request as a consumer of Jakarta Messaging makes it. */
    public PopRequest ofJms() {
        return new PopRequest(batch, partitions, waits, timeoutMillis, group, autoAck, leaseSeconds, subscription, conflation, where,
            whereFault, autopilot, perPartition, maxUnordered, true, memory, holder);
    }

    /** The same request of another holder. */
    public PopRequest heldBy(String other) {
        return new PopRequest(batch, partitions, waits, timeoutMillis, group, autoAck, leaseSeconds, subscription, conflation, where,
            whereFault, autopilot, perPartition, maxUnordered, isOfJms, memory, other);
    }

    /** The same request once it is served from the unordered messages of a work queue. */
    PopRequest ofUnordered() {
        return maxUnordered > 0 && maxUnordered < batch ? withBatch(maxUnordered) : this;
    }

    /** The same request for so many messages of an ordered partition, or one of a work queue. */
    public PopRequest forRun(int messages) {
        return new PopRequest(messages, partitions, waits, timeoutMillis, group, autoAck, leaseSeconds, subscription, conflation, where,
            whereFault, autopilot, messages, 1, isOfJms, memory, holder);
    }

    private PopRequest sized(int messages, int claimed, Autopilot by) {
        return new PopRequest(messages, claimed, waits, timeoutMillis, group, autoAck, leaseSeconds, subscription, conflation, where,
            whereFault, by, perPartition, maxUnordered, isOfJms, memory, holder);
    }

    /** The same request for one claim of a handler. */
    public PopRequest reserving(MessageMemory ofClaim) {
        return new PopRequest(batch, partitions, waits, timeoutMillis, group, autoAck, leaseSeconds, subscription, conflation, where,
            whereFault, autopilot, perPartition, maxUnordered, isOfJms, ofClaim, holder);
    }

    /** Whether it may get the messages of a group with this filter, which is null for none. */
    public boolean accepts(String filter) {
        return where == null || (filter != null && WhereParser.isSame(filter, where));
    }

    /** The same request as a discovery makes it. */
    public PopRequest discovering() {
        long seconds = leaseSeconds > 0 ? leaseSeconds : DISCOVERY_LEASE_SECONDS;
        return new PopRequest(batch, partitions, waits, timeoutMillis, group, autoAck, seconds, subscription, conflation, where,
            whereFault, autopilot, perPartition, maxUnordered, isOfJms, memory, holder);
    }

    /**
     * The same request of a pinned pop that has found nothing and waits for messages created from this instant on. Such pops register no
     * group, so nothing else says which messages are new.
     */
    public PopRequest waitingFrom(Instant start) {
        return !subscription.mode().isNew() ? this : new PopRequest(batch, partitions, waits, timeoutMillis, group, autoAck,
            leaseSeconds, new Subscription(SubscriptionMode.NEW, start), conflation, where, whereFault, autopilot, perPartition, maxUnordered,
            isOfJms, memory, holder);
    }

    /** Why the parameters contradict each other, null if they do not (contract section B.3). */
    public String contradiction() {
        if (!conflation) {
            return null;
        }
        if (group.equals(Ack.QUEUE_MODE)) {
            return "conflation needs a consumerGroup";
        }
        return autoAck ? "conflation cannot be combined with autoAck" : null;
    }
}
