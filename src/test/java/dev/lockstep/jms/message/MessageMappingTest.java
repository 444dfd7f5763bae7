package dev.lockstep.jms.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jms.adapter.BeanOptions;
import dev.lockstep.jms.message.MessageMapping.Sending;
import dev.lockstep.queues.Head;
import dev.lockstep.step.Push;
import jakarta.jms.BytesMessage;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import java.io.Serializable;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageMappingTest {
    private static final List<Object> VALUES = List.of(true, (byte) -1, (short) 2, 3, Long.MIN_VALUE, Float.NaN, -0.0, "a\0\"ü");

    record Order(List<Instant> times) implements Serializable {
    }

    private static Push push(Message message) throws JMSException {
        return MessageMapping.push(message, Destinations.queue("q"), Sending.USUAL);
    }

    private static Head head(Push push) {
        return new Head(UUID.randomUUID(), push.queue(), push.partition(), 0, Instant.EPOCH, push.headers());
    }

    @SuppressWarnings("unchecked")
    private static <M extends Message> M sent(M message, String allowed) throws JMSException {
        Push push = push(message);
        return (M) MessageMapping.message(head(push), push.payload().text(), 1, new AllowedClasses(allowed));
    }

    @Test
    void keepsEveryText() throws Exception {
        for (String text : Arrays.asList(null, "", "null", "7", "\"a\"", "{ \"a\": 1.0 }", " {}", "{broken}", "[] []", "\0")) {
            assertEquals(text, sent(new JmsTextMessage(text), "").getText());
        }
        assertEquals("{ }", push(new JmsTextMessage("{ }")).payload().text());
        assertThrows(MessageFormatException.class, () -> push(new JmsTextMessage("\uD800")));
    }

    @Test
    void keepsTheTypeOfEveryValue() throws Exception {
        for (Object value : VALUES) {
            MapMessage map = new JmsMapMessage();
            map.setObject("v", value);
            map.setObjectProperty("orderId", value);
            map.setObjectProperty("orderid", "other");
            StreamMessage stream = new JmsStreamMessage();
            stream.writeObject(value);
            MapMessage got = sent(map, "");
            assertEquals(List.of(value, value, "other", value), List.of(got.getObject("v"), got.getObjectProperty("orderId"),
                got.getObjectProperty("orderid"), sent(stream, "").readObject()));
        }
    }

    @Test
    void staysInPlaceAfterAFailedRead() throws Exception {
        BytesMessage bytes = new JmsBytesMessage();
        bytes.writeShort((short) 7);
        BytesMessage got = sent(bytes, "");
        assertThrows(MessageEOFException.class, got::readLong);
        assertEquals(7, got.readShort());
        assertThrows(MessageNotWriteableException.class, () -> got.writeInt(1));
    }

    @Test
    void keepsMorePropertiesThanAMessageHasHeaders() throws Exception {
        JmsMessage message = new JmsMessage();
        for (int i = 0; i < 100; i++) {
            message.setStringProperty("p" + i, "v");
        }
        assertTrue(push(message).headers().size() <= 64);
        assertTrue(sent(message, "").propertyNames().containsAll(message.propertyNames()));
    }

    @Test
    void deserializesOnlyWhatIsAllowed() throws Exception {
        Order order = new Order(List.of(Instant.EPOCH));
        ObjectMessage message = new JmsObjectMessage(new AllowedClasses(""));
        message.setObject(new HashMap<>(Map.of("a", order)));
        assertEquals(Map.of("a", order), sent(message, "com.example.*, dev.lockstep.**").getObject());
        assertTrue(assertThrows(MessageFormatException.class, sent(message, "com.example.*")::getObject).getMessage()
            .startsWith(Order.class.getName()));
    }

    @Test
    void allowsAUriButNoUrlWhichWouldLookUpItsHost() throws Exception {
        URI uri = URI.create("file:/orders");
        ObjectMessage message = new JmsObjectMessage(new AllowedClasses(""));
        message.setObject(uri);
        assertEquals(uri, sent(message, "").getObject());
        message.setObject(uri.toURL());
        assertThrows(MessageFormatException.class, sent(message, "")::getObject);
    }

    @Test
    void selectsByFieldsAndProperties() throws Exception {
        Message message = new JmsMessage();
        message.setJMSType("xpath");
        message.setLongProperty("Weight", 5);
        Head head = head(push(message));
        assertTrue(MessageSelector.of("JMSType = 'xpath' and Weight * 2 between 9 and 11 and weight is null").test(head));
        assertFalse(MessageSelector.of("Weight = '5' or JMSPriority > 4").test(head));
        for (String wrong : List.of("a = ", "XPATH '/a'", "JMSXDeliveryCount > 1")) {
            assertTrue(assertThrows(InvalidSelectorException.class, () -> MessageSelector.of(wrong)).getMessage().contains(wrong));
        }
    }

    @Test
    void refusesWhatItWouldNotDo() throws Exception {
        assertEquals(200, Destinations.queue("q".repeat(200)).queue().length());
        for (String name : List.of("q".repeat(201), " ", "a\n", "news.#", "a::b", "topic.a")) {
            assertThrows(InvalidDestinationException.class, () -> Destinations.queue(name));
        }
        assertEquals(9, Sending.USUAL.with(DeliveryMode.PERSISTENT, 9, 0).priority());
        assertThrows(JMSException.class, () -> Sending.USUAL.with(DeliveryMode.PERSISTENT, 10, 0));
        Message scheduled = new JmsMessage();
        scheduled.setLongProperty("_AMQ_SCHED_DELIVERY", 1);
        assertThrows(MessageFormatException.class, () -> push(scheduled));
        assertThrows(IllegalArgumentException.class, () -> new BeanOptions().setSubscriptionDurability("true"));
        assertThrows(IllegalArgumentException.class, () -> new BeanOptions().setMessageSelector("a ="));
    }

    @Test
    void alwaysAllowsItsOwnDestinations() throws Exception {
        ArrayList<JmsDestination> destinations = new ArrayList<>(List.of(Destinations.queue("replies"), Destinations.topic("news"),
            Destinations.temporary(false, temporary -> { }), Destinations.temporary(true, temporary -> { })));
        JmsObjectMessage message = new JmsObjectMessage(new AllowedClasses(""));
        message.setObject(destinations);
        assertEquals(destinations, sent(message, "!dev.**").getObject());

        message.setObject(Destinations.queue("topic-x"));
        Push push = push(message);
        String forged = new String(Base64.getDecoder().decode(push.payload().tree().asText()), StandardCharsets.ISO_8859_1)
            .replace("topic-x", "topic.x");
        String payload = '"' + Base64.getEncoder().encodeToString(forged.getBytes(StandardCharsets.ISO_8859_1)) + '"';
        assertThrows(MessageFormatException.class,
            ((JmsObjectMessage) MessageMapping.message(head(push), payload, 1, new AllowedClasses("")))::getObject);
    }

    @Test
    void takesTheDelayOfActiveMqClassic() throws Exception {
        Map<Object, Long> delays = Map.of(5000L, 5000L, 5001, 5001L, "5002", 5002L, -1, 0L,
            1_577_923_200_000L, 1_577_923_200_000L);
        for (Map.Entry<Object, Long> delay : delays.entrySet()) {
            Message message = new JmsTextMessage("text");
            message.setObjectProperty("AMQ_SCHEDULED_DELAY", delay.getKey());
            assertEquals(delay.getValue(), push(message).delay().toMillis());
            assertEquals(Duration.ZERO, push(sent(message, "")).delay(), "forwarded");
        }
        Message brief = new JmsTextMessage("text");
        brief.setLongProperty("AMQ_SCHEDULED_DELAY", 5000);
        assertEquals(Duration.ofSeconds(6),
            MessageMapping.push(brief, Destinations.queue("q"), Sending.USUAL.with(DeliveryMode.PERSISTENT, 4, 1000)).ttl());
    }

    @ParameterizedTest
    @CsvSource({"AMQ_SCHEDULED_CRON,0 * * * *", "AMQ_SCHEDULED_PERIOD,1000", "AMQ_SCHEDULED_REPEAT,-1", "AMQ_SCHEDULED_DELAY,soon",
        "AMQ_SCHEDULED_DELAY,1.5", "AMQ_SCHEDULED_DELAY,1799444027000", "AMQ_SCHEDULED_DELAY,9223372036854775807"})
    void refusesTheSchedulingOfActiveMqClassicThatItCannotDo(String name, String value) throws Exception {
        Message message = new JmsTextMessage("text");
        message.setStringProperty(name, value);
        assertThrows(JMSException.class, () -> push(message));

        message.setIntProperty(name, 0);
        assertEquals(Duration.ZERO, push(message).delay());
    }

    @Test
    void replacesHalfAnEmojiInAValue() throws Exception {
        Message message = new JmsTextMessage("text");
        message.setStringProperty("plain", "\ud83d\ude00\ud83d");
        message.setStringProperty("inJson", "\ud83d\ude00\ud83d");
        message.setJMSType("\ud83d");
        Message got = sent(message, "");
        assertEquals(List.of("\ud83d\ude00\ufffd", "\ud83d\ude00\ufffd", "\ufffd"),
            List.of(got.getStringProperty("plain"), got.getStringProperty("inJson"), got.getJMSType()));
    }

    @Test
    void refusesHalfAnEmojiInAPropertysName() throws Exception {
        Message withProperty = new JmsTextMessage("text");
        withProperty.setIntProperty("name\ud83d", 1);
        assertThrows(MessageFormatException.class, () -> push(withProperty));
    }
}
