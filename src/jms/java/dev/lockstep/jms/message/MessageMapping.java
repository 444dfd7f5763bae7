package dev.lockstep.jms.message;

import dev.lockstep.internal.Delays;
import dev.lockstep.internal.JmsQueues;
import dev.lockstep.internal.TypedJson;
import dev.lockstep.internal.WireText;
import dev.lockstep.queues.Head;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a message is in Lockstep, and back. A header is left out where it would say the default. */
@NullMarked
public final class MessageMapping {
    public static final String GROUP = "JMSXGroupID";
    public static final String DELIVERY_COUNT = "JMSXDeliveryCount";
    public static final String EXPIRATION = "jms-expiration";

    private static final String CORRELATION_ID = "correlation-id";
    private static final String REPLY_TO = "reply-to";
    private static final String ID = JmsQueues.ID_HEADER;
    private static final String BODY = "jms-body";
    private static final String TYPE = "jms-type";
    private static final String TIMESTAMP = "jms-timestamp";
    private static final String DELIVERY_TIME = "jms-delivery-time";
    private static final String DELIVERY_MODE = "jms-delivery-mode";
    private static final String PRIORITY = "jms-priority";
    /** Leaves room for the headers above. */
    private static final int MAX_PLAIN = 48;
    /** Orders to Artemis that Lockstep would not follow, and what to use instead. */
    private static final Map<String, String> OF_ARTEMIS = Map.of("_AMQ_SCHED_DELIVERY", "setDeliveryDelay", "_AMQ_GROUP_ID", GROUP,
        "_AMQ_DUPL_ID", "a step with a transactionId", "_AMQ_LVQ_NAME", "a group with conflation");

    /** How a message is sent. The times are milliseconds, and 0 for none. */
    public record Sending(int deliveryMode, int priority, long timeToLive, long delay) {
        public static final Sending USUAL = new Sending(Message.DEFAULT_DELIVERY_MODE, Message.DEFAULT_PRIORITY, 0, 0);

        /** The same with other values, if they are in range. */
        public Sending with(int mode, int rank, long life) throws JMSException {
            if (mode != DeliveryMode.PERSISTENT && mode != DeliveryMode.NON_PERSISTENT) {
                throw new JMSException(mode + " is no delivery mode");
            }
            return new Sending(mode, (int) upTo(9, rank, "priority"), upTo(Long.MAX_VALUE, life, "time to live"), delay);
        }

        /** The same with another delay, if it is in range. */
        public Sending after(long millis) throws JMSException {
            return new Sending(deliveryMode, priority, timeToLive, upTo(Delays.PLAUSIBLE.toMillis(), millis, "delivery delay"));
        }

        private static long upTo(long most, long value, String what) throws JMSException {
            if (value < 0 || value > most) {
                throw new JMSException("a " + what + " is 0 to " + most + ", not " + value);
            }
            return value;
        }
    }

    private MessageMapping() {
    }

    /** Sets the fields of the message that a send sets, and returns its push. */
    public static Push push(Message message, JmsDestination to, Sending asked) throws JMSException {
        Sending how = ClassicScheduling.applyTo(asked, message);
        long now = System.currentTimeMillis();
        long life = Math.min(how.timeToLive(), Ack.MAX_DELAY.toMillis());
        message.setJMSMessageID("ID:" + UUID.randomUUID());
        message.setJMSTimestamp(now);
        message.setJMSExpiration(life == 0 ? 0 : now + life);
        message.setJMSDeliveryTime(now + how.delay());
        message.setJMSDeliveryMode(how.deliveryMode());
        message.setJMSPriority(how.priority());
        if (message instanceof JmsMessage) {
            message.setJMSDestination(to);
        } else {
            offerDestination(message, to);
        }

        try {
            JmsMessage body = Bodies.own(message);
            return new Push(to.queue(), message.propertyExists(GROUP) ? message.getStringProperty(GROUP) : null, null, null, body.payload(),
                headers(message, body.kind()), Duration.ofMillis(how.delay()), how.priority(), life == 0 ? null : Duration.ofMillis(life));
        } catch (IllegalArgumentException e) {
            throw Failures.because(new MessageFormatException("the message cannot be sent: " + e.getMessage()), e);
        }
    }

    private static void offerDestination(Message foreign, JmsDestination to) throws JMSException {
        try {
            foreign.setJMSDestination(to);
        } catch (InvalidDestinationException refused) {
            // some providers' messages take only their own destinations
        }
    }

    private static Map<String, String> headers(Message message, String kind) throws JMSException {
        Map<String, String> headers = properties(message);
        put(headers, ID, message.getJMSMessageID(), null);
        put(headers, BODY, kind, "text");
        put(headers, TYPE, message.getJMSType(), null);
        put(headers, CORRELATION_ID, message.getJMSCorrelationID(), null);
        put(headers, REPLY_TO, message.getJMSReplyTo() == null ? null : Destinations.of(message.getJMSReplyTo()).queue(), null);
        put(headers, TIMESTAMP, message.getJMSTimestamp(), null);
        put(headers, EXPIRATION, message.getJMSExpiration(), 0L);
        put(headers, DELIVERY_TIME, message.getJMSDeliveryTime(), message.getJMSTimestamp());
        put(headers, DELIVERY_MODE, message.getJMSDeliveryMode(), Message.DEFAULT_DELIVERY_MODE);
        put(headers, PRIORITY, message.getJMSPriority(), Message.DEFAULT_PRIORITY);
        return headers;
    }

    private static Map<String, String> properties(Message message) throws JMSException {
        Map<String, String> headers = new HashMap<>();
        Map<String, @Nullable Object> typed = new LinkedHashMap<>();
        for (Object element : Collections.list((Enumeration<?>) message.getPropertyNames())) {
            String name = (String) element;
            if (OF_ARTEMIS.containsKey(name) && message instanceof JmsMessage) {
                throw new MessageFormatException("the property " + name + " is not supported; use " + OF_ARTEMIS.get(name));
            }
            // on a message of Artemis, its own properties tell of what it has done already
            if (name.equals(DELIVERY_COUNT) || name.equals(ClassicScheduling.DELAY)
                    || !(message instanceof JmsMessage) && name.matches("__?AMQ_.*")) {
                continue;
            }
            Object value = Conversions.ofProperty(message.getObjectProperty(name));
            if (value instanceof String text && headers.size() < MAX_PLAIN && TypedJson.PLAIN.matcher(name).matches()) {
                headers.put(name, text);
            } else {
                typed.put(WireText.requireUnicode(name), value);
            }
        }
        put(headers, TypedJson.PROPERTIES, typed.isEmpty() ? null : TypedJson.ofMap(typed), null);
        return headers;
    }

    private static void put(Map<String, String> headers, String name, @Nullable Object value, @Nullable Object usual) {
        if (value != null && !value.equals(usual)) {
            headers.put(name, value.toString());
        }
    }

    /**
     * A stored message as a consumer gets it.
     *
     * @throws MessageFormatException if another producer has given it headers that are wrong, or that do not fit its payload
     */
    public static JmsMessage message(Head head, String payload, int attempt, AllowedClasses allowed) throws JMSException {
        JmsMessage message = read(head, () -> Bodies.read(head.headers().getOrDefault(BODY, "text"), Json.checked(payload), allowed));
        message.setJMSRedelivered(attempt > 1);
        message.properties.put(DELIVERY_COUNT, attempt);
        return message;
    }

    /** The same with any body, and without what changes from one delivery to the next. */
    static JmsMessage read(Head head, Supplier<JmsMessage> body) throws JMSException {
        try {
            JmsMessage message = body.get();
            readFields(head, message);
            readProperties(head, message.properties);
            message.propertiesReadOnly = true;
            message.bodyReadOnly = true;
            return message;
        } catch (IllegalArgumentException | InvalidDestinationException e) {
            throw Failures.because(new MessageFormatException("the message is none of Jakarta Messaging: " + e.getMessage()), e);
        }
    }

    private static void readFields(Head head, JmsMessage message) throws JMSException {
        Map<String, String> headers = head.headers();
        String replyTo = headers.get(REPLY_TO);
        message.setJMSMessageID(Objects.requireNonNullElseGet(headers.get(ID), () -> "ID:" + head.id()));
        message.setJMSDestination(Destinations.ofQueue(head.queue()));
        message.setJMSType(headers.get(TYPE));
        message.setJMSCorrelationID(headers.get(CORRELATION_ID));
        message.setJMSReplyTo(replyTo == null ? null : Destinations.ofQueue(replyTo));
        message.setJMSTimestamp(number(headers.get(TIMESTAMP), head.createdAt().toEpochMilli()));
        message.setJMSExpiration(number(headers.get(EXPIRATION), 0));
        message.setJMSDeliveryTime(number(headers.get(DELIVERY_TIME), message.getJMSTimestamp()));
        message.setJMSDeliveryMode((int) number(headers.get(DELIVERY_MODE), Message.DEFAULT_DELIVERY_MODE));
        message.setJMSPriority((int) number(headers.get(PRIORITY), Message.DEFAULT_PRIORITY));
    }

    private static void readProperties(Head head, Map<String, @Nullable Object> properties) {
        head.headers().forEach((name, value) -> {
            if (name.equals(TypedJson.PROPERTIES)) {
                properties.putAll(TypedJson.map(new Json(value).tree()));
            } else if (TypedJson.PLAIN.matcher(name).matches()) {
                properties.putIfAbsent(name, value);
            }
        });
        if (!head.partition().equals(Push.DEFAULT_PARTITION)) {
            properties.putIfAbsent(GROUP, head.partition());
        }
    }

    /** Its {@code JMSExpiration}; 0 if it has none that can be read. */
    public static long expiration(Head head) {
        return time(head, EXPIRATION);
    }

    /** The delivery delay of its send, in milliseconds; 0 if it has none that can be read. */
    public static long delay(Head head) {
        long sent = time(head, TIMESTAMP);
        return sent == 0 ? 0 : Math.max(0, time(head, DELIVERY_TIME) - sent);
    }

    private static long time(Head head, String header) {
        try {
            return Math.max(0, number(head.headers().get(header), 0));
        } catch (NumberFormatException unreadable) {
            return 0;
        }
    }

    private static long number(@Nullable String header, long absent) {
        return header == null ? absent : Long.parseLong(header);
    }
}
