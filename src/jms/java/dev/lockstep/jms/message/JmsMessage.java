package dev.lockstep.jms.message;

import dev.lockstep.step.Json;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotReadableException;
import jakarta.jms.MessageNotWriteableException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A message without a body, and what all others have in common. */
@NullMarked
public class JmsMessage extends MessageProperties {
    boolean bodyReadOnly;

    private @Nullable String id;
    private @Nullable String correlationId;
    private @Nullable String type;
    private @Nullable Destination destination;
    private @Nullable Destination replyTo;
    private long timestamp;
    private long expiration;
    private long deliveryTime;
    private int deliveryMode = DEFAULT_DELIVERY_MODE;
    private int priority = DEFAULT_PRIORITY;
    private boolean redelivered;
    private Failures.Action acknowledgement = () -> { };
    private @Nullable JmsDelivery delivery;

    /** The kind of body, as the header {@code jms-body} names it. */
    String kind() {
        return "none";
    }

    /** The body as it is stored. */
    Json payload() {
        return Json.checked("null");
    }

    /** The body for {@link #getBody}; null without one. */
    @Nullable Object body() throws JMSException {
        return null;
    }

    final void requireWritable() throws JMSException {
        if (bodyReadOnly) {
            throw new MessageNotWriteableException("the body is read-only until it is cleared");
        }
    }

    final void requireReadable() throws JMSException {
        if (!bodyReadOnly) {
            throw new MessageNotReadableException("the body is write-only until it is reset");
        }
    }

    /** Says what {@link #acknowledge} does. */
    public void acknowledgeBy(Failures.Action session) {
        acknowledgement = session;
    }

    public void deliverAs(JmsDelivery received) {
        delivery = received;
    }

    /** Empty unless the message was received. */
    public Optional<JmsDelivery> delivery() {
        return Optional.ofNullable(delivery);
    }

    @Override
    public void acknowledge() throws JMSException {
        acknowledgement.run();
    }

    @Override
    public void clearBody() {
        bodyReadOnly = false;
    }

    @Override
    public <T> @Nullable T getBody(Class<T> wanted) throws JMSException {
        Object body = body();
        if (body != null && !wanted.isInstance(body)) {
            throw new MessageFormatException("the body is a " + body.getClass().getName() + ", not a " + wanted.getName());
        }
        return wanted.cast(body);
    }

    @SuppressWarnings("rawtypes")
    @Override
    public boolean isBodyAssignableTo(Class wanted) throws JMSException {
        try {
            Object body = body();
            return body == null || wanted.isInstance(body);
        } catch (MessageFormatException unreadable) {
            return false;
        }
    }

    /** Each byte is a character of ISO 8859-1. */
    @Override
    public byte @Nullable [] getJMSCorrelationIDAsBytes() {
        return correlationId == null ? null : correlationId.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public void setJMSCorrelationIDAsBytes(byte @Nullable [] value) {
        correlationId = value == null ? null : new String(value, StandardCharsets.ISO_8859_1);
    }

    @Override
    public @Nullable String getJMSMessageID() {
        return id;
    }

    @Override
    public void setJMSMessageID(@Nullable String value) {
        id = value;
    }

    @Override
    public @Nullable String getJMSCorrelationID() {
        return correlationId;
    }

    @Override
    public void setJMSCorrelationID(@Nullable String value) {
        correlationId = value;
    }

    @Override
    public @Nullable String getJMSType() {
        return type;
    }

    @Override
    public void setJMSType(@Nullable String value) {
        type = value;
    }

    @Override
    public @Nullable Destination getJMSDestination() {
        return destination;
    }

    @Override
    public void setJMSDestination(@Nullable Destination value) {
        destination = value;
    }

    @Override
    public @Nullable Destination getJMSReplyTo() {
        return replyTo;
    }

    @Override
    public void setJMSReplyTo(@Nullable Destination value) {
        replyTo = value;
    }

    @Override
    public long getJMSTimestamp() {
        return timestamp;
    }

    @Override
    public void setJMSTimestamp(long value) {
        timestamp = value;
    }

    @Override
    public long getJMSExpiration() {
        return expiration;
    }

    @Override
    public void setJMSExpiration(long value) {
        expiration = value;
    }

    @Override
    public long getJMSDeliveryTime() {
        return deliveryTime;
    }

    @Override
    public void setJMSDeliveryTime(long value) {
        deliveryTime = value;
    }

    @Override
    public int getJMSDeliveryMode() {
        return deliveryMode;
    }

    @Override
    public void setJMSDeliveryMode(int value) {
        deliveryMode = value;
    }

    @Override
    public int getJMSPriority() {
        return priority;
    }

    @Override
    public void setJMSPriority(int value) {
        priority = value;
    }

    @Override
    public boolean getJMSRedelivered() {
        return redelivered;
    }

    @Override
    public void setJMSRedelivered(boolean value) {
        redelivered = value;
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + "[" + id + " of " + destination + "]";
    }
}
