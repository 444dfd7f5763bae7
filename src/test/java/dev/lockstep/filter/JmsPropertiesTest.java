package dev.lockstep.filter;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jms.message.Destinations;
import dev.lockstep.jms.message.JmsTextMessage;
import dev.lockstep.jms.message.MessageMapping;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.step.Push;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The filters read what the real mapping has stored. */
class JmsPropertiesTest {
    private static boolean cancels(String filter) throws JMSException {
        Message message = new JmsTextMessage("text");
        message.setJMSCorrelationID("c");
        message.setStringProperty("customerId", "c7");
        message.setStringProperty("region", "north");
        message.setStringProperty("JMSXGroupID", "g1");
        message.setStringProperty("nothing", null);
        message.setIntProperty("account", 7);
        message.setLongProperty("id", 1_541_815_603_606_036_481L);
        message.setByteProperty("tiny", (byte) -1);
        message.setShortProperty("small", (short) 2);
        message.setFloatProperty("share", 0.1f);
        message.setDoubleProperty("sum", 1e10);
        message.setDoubleProperty("nan", Double.NaN);
        message.setDoubleProperty("least", Double.NEGATIVE_INFINITY);
        message.setBooleanProperty("urgent", true);
        for (int n = 0; n < 50; n++) {
            message.setStringProperty("text" + n, "t" + n);
        }
        Push push = MessageMapping.push(message, Destinations.queue("q"), MessageMapping.Sending.USUAL);
        return WhereParser.ofCancellation(filter).matches(new MessageFilter.Subject("q", push.partition(), "t", push.headers(), null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"customerId = 'c7'", "region prefix 'no'", "JMSXGroupID = 'g1'", "nothing = null", "account = 7.0",
        "id = 1541815603606036481", "tiny < 0", "small in (2)", "share = 0.1", "sum = 10000000000", "nan exists", "least < -1e308",
        "urgent = true", "text0 = 't0'", "text49 = 't49'"})
    void holds(String condition) throws JMSException {
        assertTrue(cancels("properties." + condition));
    }

    @ParameterizedTest
    @ValueSource(strings = {"customerid exists", "account = '7'", "id = 1541815603606036482", "id prefix '1'", "nan > 0", "nan <= 0",
        "urgent = 'true'", "none != 1", "jms-id exists", "correlation-id exists", "id.long exists"})
    void doesNotHold(String condition) throws JMSException {
        assertFalse(cancels("properties." + condition));
    }

    @Test
    void thePartitionIsTheGroupOfAMessageFromAnotherSender() {
        Where where = WhereParser.ofCancellation("properties.JMSXGroupID exists");

        assertTrue(where.matches(new MessageFilter.Subject("q", "p", "t", Map.of("jms-properties", "no JSON"), null)));
        assertFalse(where.matches(new MessageFilter.Subject("q", Push.DEFAULT_PARTITION, "t", Map.of(), null)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"customerId = 'c7'", "account = 7"})
    void theRefusalOfAHeaderNamesThePropertyWhichGroupsLack(String condition) {
        String refusal = assertThrows(Refusal.class, () -> WhereParser.ofCancellation("headers." + condition)).getMessage();

        assertTrue(refusal.endsWith("use properties." + condition.split(" ")[0]), refusal);
        String ofGroup = assertThrows(Refusal.class, () -> WhereParser.parse("properties." + condition)).getMessage();
        assertTrue(ofGroup.endsWith("needs a selector"), ofGroup);
    }
}
