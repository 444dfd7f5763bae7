package dev.lockstep.jms.stock;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** Names the default adapter of a stock WildFly, as does its definition. */
@ResourceAdapter("activemq-ra")
@JMSDestinationDefinition(name = "java:app/named", interfaceName = "jakarta.jms.Queue", resourceAdapter = "activemq-ra")
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = "named"))
public class NamingBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        PlainBean.note(message);
    }
}
