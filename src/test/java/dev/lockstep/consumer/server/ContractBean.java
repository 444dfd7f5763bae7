package dev.lockstep.consumer.server;

import jakarta.ejb.EJBException;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;

/** A message-driven bean, which the deployment descriptor declares once for each variant. */
public class ContractBean implements MessageListener {
    @Inject
    private ServerJobs jobs;
    @Inject
    private JMSContext jms;

    @Override
    public void onMessage(Message message) {
        // the injected context is transaction-scoped, and must not keep messages from sharing a transaction
        jms.createProducer();
        try {
            jobs.run(((Queue) message.getJMSDestination()).getQueueName(), message.getBody(String.class),
                message.getIntProperty("JMSXDeliveryCount"));
        } catch (Exception e) {
            throw new EJBException(e);
        }
    }
}
