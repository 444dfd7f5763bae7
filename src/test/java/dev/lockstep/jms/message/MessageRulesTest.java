package dev.lockstep.jms.message;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jms.message.MessageMapping.Sending;
import dev.lockstep.queues.Head;
import dev.lockstep.step.Push;
import jakarta.jms.BytesMessage;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotReadableException;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.lang.reflect.InvocationTargetException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the standard says of properties, bodies and selectors, on messages that were stored and read again. */
class MessageRulesTest {
    private static final List<String> TYPES = List.of("Boolean", "Byte", "Short", "Char", "Int", "Long", "Float", "Double", "String");
    private static final Map<String, Object> VALUES = Map.of("Boolean", true, "Byte", (byte) 7, "Short", (short) 7, "Char", '7', "Int", 7,
        "Long", 7L, "Float", 7f, "Double", 7d, "String", "7");

    private static Head head(Push push) {
        return new Head(UUID.randomUUID(), push.queue(), push.partition(), 0, Instant.EPOCH, push.headers());
    }

    private static Push push(Message message) throws JMSException {
        return MessageMapping.push(message, Destinations.queue("q"), Sending.USUAL);
    }

    @SuppressWarnings("unchecked")
    private static <M extends Message> M sent(M message) throws JMSException {
        Push push = push(message);
        return (M) MessageMapping.message(head(push), push.payload().text(), 1, new AllowedClasses(""));
    }

    /** The types as which it can be read. */
    private static String readable(Function<String, Callable<Object>> getter, List<String> types) throws Exception {
        List<String> readable = new ArrayList<>();
        for (String type : types) {
            try {
                Object value = getter.apply(type).call();
                assertTrue(value instanceof Boolean || value.toString().matches("7|7.0|true"), type + " " + value);
                readable.add(type);
            } catch (InvocationTargetException e) {
                assertInstanceOf(MessageFormatException.class, e.getCause());
            }
        }
        return String.join(" ", readable);
    }

    @ParameterizedTest
    @CsvSource({"Boolean,Boolean String", "Byte,Byte Short Int Long String", "Short,Short Int Long String", "Char,Char String",
        "Int,Int Long String", "Long,Long String", "Float,Float Double String", "Double,Double String",
        "String,Boolean Byte Short Int Long Float Double String"})
    void convertsOnlyToWiderTypesAndFromAndToStrings(String written, String readable) throws Exception {
        MapMessage map = new JmsMapMessage();
        map.setObject("v", VALUES.get(written));
        StreamMessage stream = new JmsStreamMessage();
        stream.writeObject(VALUES.get(written));
        assertEquals(readable,
            readable(type -> () -> MapMessage.class.getMethod("get" + type, String.class).invoke(sent(map), "v"), TYPES));
        assertEquals(readable, readable(type -> () -> StreamMessage.class.getMethod("read" + type).invoke(sent(stream)), TYPES));
        if (written.equals("Char")) {
            assertThrows(MessageFormatException.class, () -> map.setObjectProperty("v", '7'));
            return;
        }
        map.setObjectProperty("v", VALUES.get(written));
        assertEquals(readable, readable(type -> () -> Message.class.getMethod("get" + type + "Property", String.class)
            .invoke(sent(map), "v"), TYPES.stream().filter(type -> !type.equals("Char")).toList()));
    }

    @Test
    void readsWhatIsMissingAsNullWouldBeParsed() throws Exception {
        MapMessage message = sent(new JmsMapMessage());
        assertFalse(message.getBooleanProperty("v") || message.getBoolean("v") || message.propertyExists("v") || message.itemExists("v"));
        assertNull(message.getStringProperty("v"));
        assertNull(message.getBytes("v"));
        assertThrows(NumberFormatException.class, () -> message.getIntProperty("v"));
        assertThrows(NumberFormatException.class, () -> message.getLong("v"));
        assertThrows(NullPointerException.class, () -> message.getDoubleProperty("v"));
        assertThrows(NullPointerException.class, () -> message.getChar("v"));
    }

    @Test
    void refusesEmptyNamesAndForeignValues() {
        MapMessage message = new JmsMapMessage();
        assertThrows(IllegalArgumentException.class, () -> message.setIntProperty("", 1));
        assertThrows(IllegalArgumentException.class, () -> message.setIntProperty(null, 1));
        assertThrows(IllegalArgumentException.class, () -> message.setInt("", 1));
        assertThrows(MessageFormatException.class, () -> message.setObjectProperty("v", new byte[1]));
        assertThrows(MessageFormatException.class, () -> message.setObject("v", List.of()));
        assertThrows(MessageFormatException.class, () -> new JmsStreamMessage().writeObject(List.of()));
        assertThrows(MessageFormatException.class, () -> new JmsBytesMessage().writeObject(List.of()));
    }

    @Test
    void isReadOnlyAfterItsDeliveryUntilEachPartIsCleared() throws Exception {
        TextMessage original = new JmsTextMessage("a");
        original.setIntProperty("n", 1);
        TextMessage message = sent(original);
        assertThrows(MessageNotWriteableException.class, () -> message.setText("b"));
        message.clearBody();
        assertNull(message.getText());
        message.setText("b");
        assertEquals(1, message.getIntProperty("n"));
        assertThrows(MessageNotWriteableException.class, () -> message.setIntProperty("n", 2));
        message.clearProperties();
        assertFalse(message.propertyExists("n"));
        message.setIntProperty("n", 2);
        assertEquals("b", message.getText());
        assertThrows(MessageNotWriteableException.class, () -> sent(new JmsMapMessage()).setInt("n", 1));
        assertThrows(MessageNotWriteableException.class, () -> sent(new JmsStreamMessage()).writeInt(1));
        assertThrows(MessageNotWriteableException.class, () -> sent(new JmsBytesMessage()).writeInt(1));
    }

    @Test
    void readsBytesOnlyAfterAResetAndUpToTheirEnd() throws Exception {
        BytesMessage written = new JmsBytesMessage();
        written.writeShort((short) 0x01FF);
        written.writeUTF("ü");
        assertThrows(MessageNotReadableException.class, written::readByte);
        assertThrows(MessageNotReadableException.class, written::getBodyLength);
        BytesMessage message = sent(written);
        assertEquals(List.of(6L, (byte) 1, 255, "ü", -1),
            List.of(message.getBodyLength(), message.readByte(), message.readUnsignedByte(), message.readUTF(),
                message.readBytes(new byte[1])));
        assertThrows(MessageEOFException.class, message::readByte);
        message.reset();
        assertEquals(0x01FF, message.readShort());
    }

    @Test
    void readsTheBytesOfAStreamInPiecesAndCopiesThem() throws Exception {
        byte[] bytes = {1, 2, 3};
        StreamMessage written = new JmsStreamMessage();
        written.writeBytes(bytes);
        written.writeInt(4);
        bytes[0] = 9;
        assertThrows(MessageNotReadableException.class, written::readInt);
        StreamMessage message = sent(written);
        byte[] piece = new byte[2];
        assertEquals(2, message.readBytes(piece));
        assertArrayEquals(new byte[] {1, 2}, piece);
        assertThrows(MessageFormatException.class, message::readInt);
        assertEquals(List.of(1, 4), List.of(message.readBytes(piece), message.readInt()));
        assertThrows(MessageEOFException.class, message::readInt);
    }

    @Test
    void givesItsBodyOnlyAsItsOwnType() throws Exception {
        MapMessage map = new JmsMapMessage();
        map.setInt("n", 1);
        assertEquals(Map.of("n", 1), sent(map).getBody(Map.class));
        assertEquals("a", sent(new JmsTextMessage("a")).getBody(CharSequence.class));
        assertNull(sent(new JmsTextMessage(null)).getBody(Integer.class));
        assertFalse(sent(map).isBodyAssignableTo(String.class));
        assertThrows(MessageFormatException.class, () -> sent(map).getBody(String.class));
        assertThrows(MessageFormatException.class, () -> sent(new JmsStreamMessage()).getBody(Object.class));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        color = 'red'                                   | true
        COLOR = 'red'                                   | false
        color = 'Red'                                   | false
        color <> 'red'                                  | false
        color In ('blue', 'red') aNd urgent             | true
        color not in ('red')                            | false
        color like 'r_d' and color like '%d'            | true
        Path like 'a!_%' escape '!'                     | true
        color like 'r!_d' escape '!'                    | false
        Path = 'a_b''s'                                 | true
        size = 7 and size = 7.0 and weight = 25E-1      | true
        size between 7 and 8 and size not between 8 and 9 | true
        -size + 2 * weight = -2 and size / 7 = 1        | true
        size > 7 or weight >= 2.5 and urgent = false    | false
        digits = 7                                      | false
        size = '7'                                      | false
        missing is null and color is not null           | true
        missing = 1                                     | false
        not (missing = 1)                               | false
        missing not in ('a') or missing not like 'a'    | false
        missing = 1 or urgent                           | true
        not (missing = 1 and size = 8)                  | true
        JMSPriority = 4 and JMSDeliveryMode = 'PERSISTENT' | true
        JMSType = 'order' and JMSCorrelationID is null  | true
        JMSMessageID like 'ID:%' and JMSTimestamp > 0   | true
        NOT color = 'blue'                              | true
        not color = 'red'                               | false
        NOT size > 9 AND NOT color LIKE 'b%'            | true
        NOT size > 9 AND color = 'blue'                 | false
        NOT size = 7 OR urgent                          | true
        NOT missing IS NULL                             | false
        NOT color IS NOT NULL                           | false
        NOT missing = 'red'                             | false
        NOT NOT color = 'red'                           | true
        NOT size BETWEEN 1 AND (2 + 3) AND urgent       | true
        NOT size NOT BETWEEN 1 AND 9                    | true
        NOT color IN ('blue', 'not or (')               | true
        urgent AND (NOT (size + 1) * 2 = 7 OR missing)  | true
        NOT (urgent AND NOT color = 'red') AND size = 7 | true
        NOT /* or */ color = 'a--b'                     | true
        """)
    void selects(String selector, boolean isSelected) throws Exception {
        Message message = new JmsTextMessage("a");
        message.setJMSType("order");
        Map<String, Object> properties = Map.of("color", "red", "Path", "a_b's", "digits", "7", "size", 7, "weight", 2.5, "urgent", true);
        for (Map.Entry<String, Object> property : properties.entrySet()) {
            message.setObjectProperty(property.getKey(), property.getValue());
        }
        assertEquals(isSelected, MessageSelector.of(selector).test(head(push(message))));
    }

    /** Each further wildcard multiplies the time that a match can take. */
    @Test
    void refusesAPatternWithMoreThanFiveWildcards() throws Exception {
        Message message = new JmsTextMessage("a");
        message.setStringProperty("name", "a-b-c-d-e-f-123456");
        assertTrue(MessageSelector.of("name like 'a%b%c%d%e%f-______'").test(head(push(message))));

        String refusal = assertThrows(InvalidSelectorException.class, () -> MessageSelector.of("name like 'a%b%c%d%e%f%'")).getMessage();
        assertTrue(refusal.contains("too many '%' wildcards"), refusal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"color =", "color == 'red'", "color = 'red", "(size = 1", "size between 1", "color in ()",
        "color like 7", "and = 1", "not", "not size = 7)", "size = 7 -- small"})
    void refusesASelectorThatIsNone(String selector) {
        assertThrows(InvalidSelectorException.class, () -> MessageSelector.of(selector));
    }
}
