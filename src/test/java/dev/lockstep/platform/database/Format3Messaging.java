package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.StreamMessage;
import java.net.URI;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** What today's JMS library finds of what {@code data-formats/WriteMessaging.java} has sent with that of the release. */
final class Format3Messaging {
    private static final long PATIENCE_MILLIS = 60_000;

    private Format3Messaging() {
    }

    static void goOn(URI server) throws JMSException {
        try (JMSContext jms = new LockstepConnectionFactory(new LockstepClient(server)).clientId("shop").createContext()) {
            JMSConsumer letters = jms.createConsumer(jms.createQueue("letters"));
            Message text = letters.receive(PATIENCE_MILLIS);
            assertEquals(List.of("caf\u00e9", "north", 7L, "c-17", "letter", jms.createQueue("answers"), 6),
                List.of(text.getBody(String.class), text.getObjectProperty("region"), text.getObjectProperty("Weight"),
                    text.getJMSCorrelationID(), text.getJMSType(), text.getJMSReplyTo(), text.getJMSPriority()));
            assertArrayEquals(new byte[] {1, 2}, letters.receiveBody(byte[].class, PATIENCE_MILLIS));
            assertEquals(Map.of("total", 7L), letters.receiveBody(Map.class, PATIENCE_MILLIS));
            assertEquals(LocalDate.of(2000, 1, 2), letters.receiveBody(LocalDate.class, PATIENCE_MILLIS));
            assertEquals('a', ((StreamMessage) letters.receive(PATIENCE_MILLIS)).readObject());

            JMSConsumer north = jms.createDurableConsumer(jms.createTopic("news"), "north", "region = 'north'", false);
            assertEquals("snow", north.receiveBody(String.class, PATIENCE_MILLIS));
            assertNull(north.receiveNoWait());
        }
    }
}
