package dev.lockstep.jms.habits;

import jakarta.annotation.Resource;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Sends with the classic API, in a transaction of the container. */
@Stateless
@JMSConnectionFactoryDefinition(name = "java:app/jms/ofBean", interfaceName = "jakarta.jms.QueueConnectionFactory", maxPoolSize = 30,
    minPoolSize = 2)
public class Sender {
    @Resource
    private SessionContext container;

    public void send(String habit, String factory, String destination, String[] texts, boolean commits)
        throws JMSException, NamingException {
        try (Connection connection = InitialContext.<ConnectionFactory>doLookup(factory).createConnection()) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer = session.createProducer(InitialContext.<Destination>doLookup(destination));
            for (String text : texts) {
                Message message = session.createTextMessage(text);
                message.setStringProperty("habit", habit);
                producer.send(message);
            }
        }
        if (!commits) {
            container.setRollbackOnly();
        }
    }
}
