package trial;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;

/** A poller fails before it acknowledges, and its session goes back to pooled-jms. The next acknowledge must not cover that message. */
public final class PooledClientAcknowledge {
    public static void main(String[] args) throws JMSException {
        String queue = "trial-" + UUID.randomUUID();
        JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
        pool.setConnectionFactory(new LockstepConnectionFactory(new LockstepClient(WorkQueue.SERVER)));
        try (JMSContext context = pool.createContext()) {
            List.of("one", "two").forEach(text -> context.createProducer().send(context.createQueue(queue), text));
        }
        List<String> done = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            try (Connection connection = pool.createConnection(); Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE)) {
                connection.start();
                Message message = session.createConsumer(session.createQueue(queue)).receive(30_000);
                String text = message.getBody(String.class);
                System.out.println("= received " + text + ", delivery " + message.getIntProperty("JMSXDeliveryCount"));
                if (round > 0) {
                    done.add(text);
                    message.acknowledge();
                }
            }
        }
        System.out.println("= done: " + done);
        System.exit(0);
    }
}
