package dev.lockstep.jms.broker;

import dev.lockstep.jms.message.JmsDestination;
import dev.lockstep.jms.message.MessageMapping;
import dev.lockstep.jms.message.MessageSelector;
import dev.lockstep.queues.Head;
import dev.lockstep.queues.Queues;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a consumer reads: a queue, or a subscription of a topic.
 *
 * @param group empty for a queue
 * @param ofConsumer released when the consumer closes
 * @param ofMessages released then too, but also held by each message until it is settled: without its group it could not be acknowledged
 * @param since when the subscription began
 * @param judgesExpiry whether it gets messages that have expired: Lockstep cannot tell which of them it would have wanted
 */
@NullMarked
public record Source(JmsDestination destination, String group, MessageSelector selector, KeepAlive ofConsumer, KeepAlive ofMessages,
        Instant since, boolean judgesExpiry) {
    /** The error of the dead letter, in Lockstep's own words. */
    public static final String EXPIRED = "The message expired before it was delivered";

    /** Creates a source that is not {@link #joined} yet. */
    public Source(JmsDestination destination, String group, MessageSelector selector, KeepAlive ofConsumer, KeepAlive ofMessages) {
        this(destination, group, selector, ofConsumer, ofMessages, Instant.EPOCH, false);
    }

    /** A queue, or a new subscription of a topic for one consumer alone. */
    public static Source of(Provider provider, JmsDestination destination, MessageSelector selector, ExceptionListener failures)
            throws JMSException {
        provider.require(destination);
        String group = destination.isTopic() ? newGroup() : "";
        return new Source(destination, group, selector, KeepAlive.nothing(),
            group.isEmpty() ? KeepAlive.nothing() : KeepAlive.temporary(provider, destination, group, failures));
    }

    static String newGroup() {
        return "temporary.lockstep." + UUID.randomUUID();
    }

    /** This source on a temporary destination, which is kept as long as its messages need it. */
    public Source within(KeepAlive temporary) {
        temporary.hold();
        return new Source(destination, group, selector, ofConsumer, new KeepAlive(() -> {
            ofMessages.release();
            temporary.release();
        }), since, judgesExpiry);
    }

    /** Opens this source for reading, and closes it if that fails. */
    public Source joined(Provider provider, boolean noLocal) throws JMSException {
        if (group.isEmpty()) {
            return this;
        }
        boolean leavesOut = noLocal || selector.text() != null;
        try {
            Optional<Instant> start = provider.call(queues -> queues.join(destination.queue(), group,
                leavesOut ? MessageMapping.EXPIRATION : null, description()));
            return new Source(destination, group, selector, ofConsumer, ofMessages, start.orElse(since), leavesOut);
        } catch (JMSException e) {
            provider.tasks().await(provider.tasks().start(this::close));
            throw e;
        }
    }

    /** Returns a key that is equal for all consumers that compete for the same messages. */
    public Object name() {
        return List.of(destination.queue(), group);
    }

    /** The selector, as far as the console can show it. */
    private @Nullable String description() {
        String text = selector.text();
        if (text == null) {
            return null;
        }
        String whole = "selector " + text;
        return (whole.length() <= Queues.MAX_DESCRIPTION ? whole : whole.substring(0, Queues.MAX_DESCRIPTION - 1) + "…")
            .replaceAll("[\\p{Cntrl}\\p{Cs}]", " ");
    }

    /** Whether a subscription passes over the message without a trace. */
    public boolean passes(Head message) {
        return !group.isEmpty() && (wasSentBefore(message) || !selector.test(message));
    }

    /**
     * A delayed message joins its topic when it is due. Its id begins with the millisecond for which that was planned, by the server's
     * clock; that of any other message, a replay for example, with the one in which it was stored.
     */
    private boolean wasSentBefore(Head message) {
        long delay = MessageMapping.delay(message);
        long planned = message.id().getMostSignificantBits() >>> 16;
        return delay > 0 && planned != message.createdAt().toEpochMilli() && planned - delay < since.toEpochMilli();
    }

    /** Whether a selected message has expired and becomes a dead letter. A replay, which has a new id, does not expire. */
    public boolean hasExpired(Head message, String transactionId) {
        long expiration = judgesExpiry ? MessageMapping.expiration(message) : 0;
        return expiration > 0 && expiration <= System.currentTimeMillis()
            && (transactionId.equals(message.id().toString()) || message.createdAt().toEpochMilli() < expiration);
    }

    /** Whether the messages that it does not select are left to other consumers. A subscription passes over them instead. */
    public boolean leavesOthers() {
        return group.isEmpty() && selector.text() != null;
    }

    /** Whether its consumers may prefetch. Those that choose their messages do not. */
    public boolean takesAll() {
        return selector.text() == null && !judgesExpiry;
    }

    public void close() {
        ofConsumer.release();
        ofMessages.release();
    }
}
