package dev.lockstep.consumer.server;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;

/** A message-driven bean, which the deployment descriptor declares once for each variant. */
public class ContractBean implements MessageListener {
    @Inject
    private ServerJobs jobs;
    @Inject
    private JMSContext jms;
    @Resource(lookup = "java:/jms/lockstep-local")
    private ConnectionFactory local;

    @Override
    public void onMessage(Message message) {
        try {
            String text = message.getBody(String.class);
            if (useMessaging(text.split(" "))) {
                jobs.run(((Queue) message.getJMSDestination()).getQueueName(), text, message.getIntProperty("JMSXDeliveryCount"));
            }
        } catch (Exception e) {
            throw new EJBException(e);
        }
    }

    /** Uses the queue that has the name of the run. Returns false if it expects a message there and finds none. */
    private boolean useMessaging(String[] words) throws JMSException {
        return switch (words[2]) {
            case "ok:send" -> jms.createProducer().send(jms.createQueue(words[0]), "part") != null;
            case "ok:browse" -> jms.createBrowser(jms.createQueue(words[0])).getEnumeration().hasMoreElements();
            case "ok:receive" -> receive(jms, words[0]);
            case "ok:receiveLocally" -> {
                try (JMSContext own = local.createContext()) {
                    yield receive(own, words[0]);
                }
            }
            default -> true;
        };
    }

    private static boolean receive(JMSContext context, String queue) {
        try (JMSConsumer consumer = context.createConsumer(context.createQueue(queue))) {
            return consumer.receive(5000) != null;
        }
    }
}
