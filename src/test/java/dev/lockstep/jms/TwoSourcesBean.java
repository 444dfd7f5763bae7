package dev.lockstep.jms;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import javax.sql.DataSource;

/** Has a second name of Lockstep's pool, and Payara's own database. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = "two_sources"))
public class TwoSourcesBean implements MessageListener {
    @Resource(lookup = "jdbc/orders")
    private DataSource orders;

    @Resource(lookup = "jdbc/__default")
    private DataSource other;

    @Override
    public void onMessage(Message message) {
        throw new UnsupportedOperationException("nobody sends to this bean");
    }
}
