import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.StreamMessage;
import jakarta.jms.Topic;
import java.net.URI;
import java.time.LocalDate;
import java.util.Map;

/** The part of write.sh for Jakarta Messaging: a message of each type, and a durable subscription with a selector and a backlog. */
final class WriteMessaging {
    private WriteMessaging() {
    }

    public static void main(String[] arguments) throws JMSException {
        try (JMSContext jms =
            new LockstepConnectionFactory(new LockstepClient(URI.create(arguments[0]))).clientId("shop").createContext()) {
            Queue letters = jms.createQueue("letters");
            jms.createProducer().setProperty("region", "north").setProperty("Weight", 7L).setJMSCorrelationID("c-17").setJMSType("letter")
                .setJMSReplyTo(jms.createQueue("answers")).setPriority(6).send(letters, "caf\u00e9");
            StreamMessage stream = jms.createStreamMessage();
            stream.writeChar('a');
            jms.createProducer().send(letters, new byte[] {1, 2}).send(letters, Map.<String, Object>of("total", 7L))
                .send(letters, LocalDate.of(2000, 1, 2)).send(letters, stream);

            Topic news = jms.createTopic("news");
            jms.createDurableConsumer(news, "north", "region = 'north'", false).close();
            jms.createProducer().setProperty("region", "south").send(news, "sun").setProperty("region", "north").send(news, "snow");
        }
    }
}
