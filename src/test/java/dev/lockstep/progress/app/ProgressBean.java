package dev.lockstep.progress.app;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;

/** Has two sessions, because a single one waits for each retry to keep the order. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destination", propertyValue = ProgressBean.QUEUE),
    @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "2"),
    @ActivationConfigProperty(propertyName = "redeliveryDelay", propertyValue = "200"),
    @ActivationConfigProperty(propertyName = "maxRedeliveryDelay", propertyValue = "500")})
public class ProgressBean implements MessageListener {
    public static final String QUEUE = "beans";

    @Resource
    private MessageDrivenContext context;

    @Override
    public void onMessage(Message message) {
        try {
            if (!TestLink.run(QUEUE, "", message.getStringProperty(TestLink.JOB)).isFinal()) {
                context.setRollbackOnly();
            }
        } catch (IOException | JMSException e) {
            throw new EJBException(e);
        }
    }
}
