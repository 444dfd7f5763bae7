package dev.lockstep.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jms.message.Destinations;
import dev.lockstep.jms.message.JmsBytesMessage;
import dev.lockstep.jms.message.JmsMapMessage;
import dev.lockstep.jms.message.JmsStreamMessage;
import dev.lockstep.jms.message.JmsTextMessage;
import dev.lockstep.jms.message.MessageMapping;
import dev.lockstep.step.Push;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.StreamMessage;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JmsBodiesTest {
    private static Optional<String> read(Message message) throws JMSException {
        Push push = MessageMapping.push(message, Destinations.queue("q"), MessageMapping.Sending.USUAL);
        return JmsBodies.read(push.headers(), push.payload().text());
    }

    private static boolean cancels(String filter, Message message) throws JMSException {
        return WhereParser.ofCancellation(filter).matches(new MessageFilter.Subject("q", "p", "t", Map.of(), read(message).orElseThrow()));
    }

    private static Message bytes(byte[] body) throws JMSException {
        BytesMessage message = new JmsBytesMessage();
        message.writeBytes(body);
        return message;
    }

    @Test
    void readsJsonInBytesAndInText() throws JMSException {
        String json = "{\"id\": 1541815603606036481, \"to\": \"J\u00fcrgen\"}\n";
        for (Message message : new Message[] {bytes(json.getBytes(StandardCharsets.UTF_8)), new JmsTextMessage(json)}) {
            assertTrue(cancels("data.id = 1541815603606036481 and data.to = 'J\u00fcrgen'", message));
            assertFalse(cancels("data.id != 1541815603606036481", message));
        }
    }

    @Test
    void readsOtherTextAsAString() throws JMSException {
        assertTrue(cancels("data prefix '<order'", bytes("<order/>".getBytes(StandardCharsets.UTF_8))));
        assertTrue(cancels("data = '42'", new JmsTextMessage("42")));
        assertEquals(Optional.of("\" {}\""), JmsBodies.read(Map.of(), "\" {}\""));
    }

    @Test
    void readsTheValuesOfMapsAndStreams() throws JMSException {
        MapMessage map = new JmsMapMessage();
        map.setLong("id", 1_541_815_603_606_036_481L);
        map.setChar("grade", 'A');
        map.setInt("count", 2);
        map.setString("name", "Ada");
        assertTrue(cancels("data.id = 1541815603606036481 and data.grade = 'A' and data.count = 2 and data.name = 'Ada'", map));
        assertFalse(cancels("data.id != 1541815603606036481", map));

        StreamMessage stream = new JmsStreamMessage();
        stream.writeDouble(2.5);
        assertTrue(cancels("data.0 = 2.5", stream));
    }

    @Test
    void cannotReadObjectsBinaryDataOrDamagedBodies() throws JMSException {
        assertEquals(Optional.empty(), read(bytes(new byte[] {-1, -2})));
        assertEquals(Optional.empty(), JmsBodies.read(Map.of("jms-body", "object"), "\"rO0=\""));
        assertEquals(Optional.empty(), JmsBodies.read(Map.of("jms-body", "bytes"), "\"no Base64\""));
        assertEquals(Optional.empty(), JmsBodies.read(Map.of("jms-body", "map"), "7"));
    }
}
