package trial;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.util.List;
import java.util.UUID;

/** Selectors work although the application brings the artemis-commons of Spring Boot's BOM, as any Artemis client does. */
public final class SelectorBesideOlderArtemis {
    public static void main(String[] args) {
        try (JMSContext context = new LockstepConnectionFactory(new LockstepClient(WorkQueue.SERVER)).createContext()) {
            for (String selector : List.of("region = 'eu'", "region LIKE 'e%'")) {
                String topic = "trial-" + UUID.randomUUID();
                try (JMSConsumer consumer = context.createConsumer(context.createTopic(topic), selector)) {
                    List.of("us", "eu")
                        .forEach(region -> context.createProducer().setProperty("region", region).send(context.createTopic(topic), region));
                    System.out.println("= " + selector + ": " + consumer.receiveBody(String.class, 30_000));
                }
            }
        }
        System.exit(0);
    }
}
