package dev.lockstep.jms.mailbox;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jspecify.annotations.NullMarked;

/** Is activated before its queue has a JNDI name. */
@NullMarked
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/jms/late"))
public class EarlyBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        MailboxBean.RECEIVED.add("late");
    }
}
