package dev.lockstep.jms.message;

import dev.lockstep.jms.message.MessageMapping.Sending;
import dev.lockstep.step.Ack;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** The properties with which applications of ActiveMQ Classic schedule a message. */
@NullMarked
final class ClassicScheduling {
    /** As in ActiveMQ Classic, consumers do not see it, so a forwarded message is not delayed again. */
    static final String DELAY = "AMQ_SCHEDULED_DELAY";

    private static final System.Logger LOG = System.getLogger("dev.lockstep.jms");
    private static final List<String> IGNORED = List.of("AMQ_SCHEDULED_PERIOD", "AMQ_SCHEDULED_REPEAT", "AMQ_SCHEDULED_CRON");
    private static final long MAX_DELAY = Ack.MAX_DELAY.toMillis();
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private ClassicScheduling() {
    }

    /** Applies the delay. As in ActiveMQ Classic, the time to live counts from the end of the delay. */
    static Sending applyTo(Sending sending, Message message) throws JMSException {
        for (String name : IGNORED) {
            if (message.propertyExists(name)) {
                warn("Lockstep ignores the property " + name + ", and delivers the message once. Use a schedule for a recurring message");
            }
        }
        long delay = message.propertyExists(DELAY) ? delayOf(message) : 0;
        if (delay <= sending.delay()) {
            return sending;
        }
        long timeToLive = sending.timeToLive() == 0 ? 0 : Math.min(sending.timeToLive(), MAX_DELAY) + delay;
        return new Sending(sending.deliveryMode(), sending.priority(), timeToLive, delay);
    }

    private static long delayOf(Message message) throws JMSException {
        try {
            long delay = Long.parseLong(String.valueOf(message.getObjectProperty(DELAY)).strip());
            if (delay > MAX_DELAY) {
                warn("Lockstep shortens an " + DELAY + " to its longest delay, " + MAX_DELAY + " ms");
            }
            return Math.min(delay, MAX_DELAY);
        } catch (NumberFormatException e) {
            warn("Lockstep ignores an " + DELAY + " that is no whole number of milliseconds");
            return 0;
        }
    }

    private static void warn(String text) {
        if (WARNED.add(text)) {
            LOG.log(System.Logger.Level.WARNING, text);
        }
    }
}
