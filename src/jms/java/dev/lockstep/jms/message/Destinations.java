package dev.lockstep.jms.message;

import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes destinations of names. */
@NullMarked
public final class Destinations {
    /** The connection that has created a temporary destination. */
    public interface Owner {
        void delete(JmsDestination temporary) throws JMSException;
    }

    private static final class PassingQueue extends JmsQueue implements TemporaryQueue {
        private static final long serialVersionUID = 1;

        private final transient @Nullable Owner owner;

        PassingQueue(@Nullable Owner owner) {
            this.owner = owner;
        }

        @Override
        public void delete() throws JMSException {
            required(owner).delete(this);
        }
    }

    private static final class PassingTopic extends JmsTopic implements TemporaryTopic {
        private static final long serialVersionUID = 1;

        private final transient @Nullable Owner owner;

        PassingTopic(@Nullable Owner owner) {
            this.owner = owner;
        }

        @Override
        public void delete() throws JMSException {
            required(owner).delete(this);
        }
    }

    private Destinations() {
    }

    public static JmsQueue queue(@Nullable String name) throws JMSException {
        return named(name != null && JmsDestination.isTemporary(name) ? new PassingQueue(null) : new JmsQueue(), name);
    }

    public static JmsTopic topic(@Nullable String name) throws JMSException {
        return named(name != null && JmsDestination.isTemporary(name) ? new PassingTopic(null) : new JmsTopic(), name);
    }

    /** A {@link TemporaryTopic} or a {@link TemporaryQueue} with a new name. */
    public static JmsDestination temporary(boolean isTopic, Owner owner) throws JMSException {
        return named(isTopic ? new PassingTopic(owner) : new PassingQueue(owner), JmsDestination.TEMPORARY + UUID.randomUUID());
    }

    /** What a queue of Lockstep stands for. */
    static JmsDestination ofQueue(String queue) throws JMSException {
        return queue.startsWith(JmsDestination.TOPIC) ? topic(queue.substring(JmsDestination.TOPIC.length())) : queue(queue);
    }

    /** The destination of another provider stands for Lockstep's of the same name. */
    public static JmsDestination of(@Nullable Destination any) throws JMSException {
        if (any instanceof JmsDestination own && !own.getName().isEmpty()) {
            return own;
        }
        if (any instanceof TemporaryQueue || any instanceof TemporaryTopic) {
            throw new InvalidDestinationException(any + " is a temporary destination of another provider");
        }
        if (any instanceof Queue queue) {
            return ofArtemis(Objects.toString(queue.getQueueName(), ""), false);
        }
        if (any instanceof Topic topic) {
            return ofArtemis(Objects.toString(topic.getTopicName(), ""), true);
        }
        throw new InvalidDestinationException("the destination " + any + " is neither a queue nor a topic");
    }

    /** The destination of this name, without the prefix that WildFly's Artemis adds. */
    public static JmsDestination ofArtemis(String name, boolean isTopic) throws JMSException {
        return isTopic ? topic(name.replaceFirst("^jms\\.topic\\.", "")) : queue(name.replaceFirst("^jms\\.queue\\.", ""));
    }

    private static <D extends JmsDestination> D named(D destination, @Nullable String name) throws JMSException {
        destination.name(name);
        return destination;
    }

    private static Owner required(@Nullable Owner owner) throws JMSException {
        if (owner == null) {
            throw new JMSException("delete a temporary destination through the object that its session has returned");
        }
        return owner;
    }
}
