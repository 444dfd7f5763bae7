package dev.lockstep.programs.server.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Runs programs in the transaction of their message. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destination", propertyValue = Entry.OF_BEAN),
    @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
    @ActivationConfigProperty(propertyName = "redeliveryDelay", propertyValue = "1ms")})
public class ProgramBean implements MessageListener {
    @Inject
    private Container container;

    @Override
    public void onMessage(Message message) {
        try {
            Entries.run(container, Entry.MESSAGE_DRIVEN_BEAN, message.getBody(String.class), null);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
