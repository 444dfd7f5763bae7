package programs;

import dev.lockstep.jms.LockstepConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;

public class JmsProgram {
    public static void main(String[] arguments) {
        String result = System.getenv("RESULT");
        ConnectionFactory factory = new LockstepConnectionFactory(Numbers.client(System.getenv("SERVERS")));
        try (JMSContext sender = factory.createContext(); JMSContext forwarder = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            Queue in = sender.createQueue(result + "-in");
            forwarder.createConsumer(in).setMessageListener(message -> forward(message, forwarder, result));
            Numbers.read(number -> sender.createProducer().setProperty("JMSXGroupID", "all").send(in, Integer.toString(number)));
        }
    }

    private static void forward(Message message, JMSContext context, String result) {
        try {
            String number = message.getBody(String.class);
            context.createProducer().send(context.createQueue(result), number);
            if (Numbers.fails(result, Integer.parseInt(number))) {
                context.rollback();
            } else {
                context.commit();
            }
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
