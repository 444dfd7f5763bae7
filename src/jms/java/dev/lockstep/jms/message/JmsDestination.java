package dev.lockstep.jms.message;

import dev.lockstep.internal.JmsQueues;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.Topic;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A queue or a topic. Both are a queue of Lockstep, whose name tells which. */
@NullMarked
public abstract class JmsDestination implements Destination, Serializable {
    static final String TOPIC = JmsQueues.TOPIC_PREFIX;
    /** The server keeps these names for temporary queues. */
    static final String TEMPORARY = "temporary.lockstep.";
    /** Leaves room for the name of a subscription or a message group. */
    static final int MAX_NAME_BYTES = 200;

    private static final long serialVersionUID = 1;

    private String name = "";

    JmsDestination() {
    }

    public String getName() {
        return name;
    }

    /** For the server, which configures administered objects as beans. */
    public void setName(String value) {
        name = Failures.get(() -> checked(value));
    }

    final void name(@Nullable String value) throws InvalidDestinationException {
        name = checked(value);
    }

    private String checked(@Nullable String value) throws InvalidDestinationException {
        if (value == null || value.isBlank() || value.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES || value.chars()
                .anyMatch(Character::isISOControl) || !StandardCharsets.UTF_8.newEncoder().canEncode(value)) {
            throw new InvalidDestinationException("the destination '" + value + "' needs a name of 1 to " + MAX_NAME_BYTES
                + " bytes without control characters");
        }
        if (Stream.of("*", "#", "?", "::").anyMatch(value::contains)) {
            throw new InvalidDestinationException("the destination '" + value + "' has a wildcard, ? or ::, which are not supported");
        }
        if (!isTopic() && value.startsWith(TOPIC)) {
            throw new InvalidDestinationException("the queue '" + value + "' has a name that is kept for topics");
        }
        return value;
    }

    /** Any sender can put a destination into an {@code ObjectMessage}. */
    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        try {
            name = "".equals(name) ? name : checked(name);
        } catch (InvalidDestinationException e) {
            throw new InvalidObjectException("a destination has an invalid name");
        }
    }

    /** The name in Lockstep. */
    public final String queue() {
        return isTopic() ? TOPIC + name : name;
    }

    public final boolean isTopic() {
        return this instanceof Topic;
    }

    public final boolean isTemporary() {
        return isTemporary(name);
    }

    /** Clients of an earlier release leave out the second word. */
    static boolean isTemporary(String name) {
        return name.matches("temporary[.](lockstep[.])?[0-9a-f-]{36}");
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof JmsDestination that && queue().equals(that.queue());
    }

    @Override
    public final int hashCode() {
        return queue().hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
