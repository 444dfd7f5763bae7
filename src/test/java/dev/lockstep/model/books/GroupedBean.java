package dev.lockstep.model.books;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Gets messages with a {@code JMSXGroupID}. */
@MessageDriven(name = "GROUPED_BEAN", activationConfig = {
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "GROUPED_BEAN"),
    @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "2"),
    @ActivationConfigProperty(propertyName = "transactionTimeout", propertyValue = Bookkeepers.TIMEOUT_SECONDS),
    @ActivationConfigProperty(propertyName = "redeliveryDelay", propertyValue = "20"),
    @ActivationConfigProperty(propertyName = "maxRedeliveryDelay", propertyValue = "200")})
public class GroupedBean implements MessageListener {
    @Inject
    private Books books;

    @Override
    public void onMessage(Message message) {
        try {
            books.bookAndDebit(message.getBody(String.class));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
