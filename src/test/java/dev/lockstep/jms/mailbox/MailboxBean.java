package dev.lockstep.jms.mailbox;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.ObjectMessage;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.NullMarked;

/** Remembers the body of each message. */
@NullMarked
@JMSDestinationDefinition(name = "java:app/jms/mailbox", interfaceName = "jakarta.jms.Queue", destinationName = "mailbox")
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:app/jms/mailbox"))
public class MailboxBean implements MessageListener {
    static final Set<String> RECEIVED = new ConcurrentSkipListSet<>();

    @Override
    public void onMessage(Message message) {
        try {
            RECEIVED.add(message instanceof ObjectMessage object ? object.getObject().toString() : message.getBody(String.class));
        } catch (JMSException e) {
            RECEIVED.add("refused");
        }
    }
}
