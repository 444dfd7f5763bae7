package dev.lockstep.jms.message;

import dev.lockstep.jms.message.MessageMapping.Sending;
import dev.lockstep.step.Ack;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The properties with which applications of ActiveMQ Classic schedule a message. */
@NullMarked
final class ClassicScheduling {
    /** As in ActiveMQ Classic, consumers do not see it, so a forwarded message is not delayed again. */
    static final String DELAY = "AMQ_SCHEDULED_DELAY";

    private static final List<String> REPETITIONS = List.of("AMQ_SCHEDULED_PERIOD", "AMQ_SCHEDULED_REPEAT", "AMQ_SCHEDULED_CRON");

    private ClassicScheduling() {
    }

    /** Applies the delay. As in ActiveMQ Classic, the time to live counts from the end of the delay. */
    static Sending applyTo(Sending sending, Message message) throws JMSException {
        for (String name : REPETITIONS) {
            if (!textOf(message, name).equals("0")) {
                throw new MessageFormatException("the property " + name + " is not supported; use a schedule for a recurring message");
            }
        }
        long delay = delayOf(message);
        if (delay <= sending.delay()) {
            return sending;
        }
        long timeToLive = sending.timeToLive() == 0 ? 0 : Math.min(sending.timeToLive(), Ack.MAX_DELAY.toMillis()) + delay;
        return new Sending(sending.deliveryMode(), sending.priority(), timeToLive, 0).after(delay);
    }

    private static long delayOf(Message message) throws JMSException {
        try {
            return Long.parseLong(textOf(message, DELAY));
        } catch (NumberFormatException e) {
            throw Failures.because(new MessageFormatException("the property " + DELAY + " must be a whole number of milliseconds"), e);
        }
    }

    /** A missing or blank property means the same as 0. */
    private static String textOf(Message message, String name) throws JMSException {
        String text = message.propertyExists(name) ? Objects.toString(message.getObjectProperty(name), "").strip() : "";
        return text.isEmpty() ? "0" : text;
    }
}
