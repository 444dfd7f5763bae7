package dev.lockstep.jms.team;

import jakarta.annotation.Resource;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import javax.sql.DataSource;

/** A descriptor makes many beans of it. */
@JMSDestinationDefinition(name = "java:app/idle", interfaceName = "jakarta.jms.Queue", destinationName = "idle",
    properties = "durable=true")
public class IdleBean implements MessageListener {
    @Resource
    DataSource database;

    @Override
    public void onMessage(Message message) {
        throw new AssertionError("got " + message);
    }
}
