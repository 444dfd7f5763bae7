package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.junit.jupiter.api.Test;

/** An operator deletes a queue that is in use. */
@ArquillianTest
@RunAsClient
class DeletedQueuesIT extends MessagingCase {
    private JsonNode options(String of) {
        return client.options(of).orElseThrow().tree();
    }

    private JsonNode delete(String stored) {
        JsonNode before = options(stored);
        assertEquals(200, broker.http().send("DELETE", "/api/v1/resources/queues/" + stored, null, Map.of()).status());
        return before;
    }

    @Test
    void aConsumerCreatesItAgainAsItWas() {
        Map.<String, Destination>of(name, queue, "topic." + name, topic).forEach((stored, destination) -> {
            JMSConsumer consumer = jms.createConsumer(destination);
            consumer.receiveNoWait();
            JsonNode before = delete(stored);

            await().until(() -> consumer.receiveNoWait() == null && client.options(stored).isPresent());

            assertEquals(before, options(stored));
            send(destination, "again");
            assertGets(consumer, "again");
        });
    }

    @Test
    void soDoesOneWithASelector() {
        JMSConsumer consumer = jms.createConsumer(queue, "Kind = 'a'");
        JsonNode before = delete(name);

        await().until(() -> consumer.receiveNoWait() == null && client.options(name).isPresent());

        assertEquals(before, options(name));
    }

    @Test
    void aProducerCreatesItAgainAsItWas() {
        Map.<String, Destination>of(name, queue, "topic." + name, topic).forEach((stored, destination) -> {
            send(destination, "first");
            JsonNode before = delete(stored);

            send(destination, "again");

            assertEquals(before, options(stored));
        });
        assertGets(jms.createConsumer(queue), "again");
    }

    @Test
    void otherQueuesOfTheSameStepStayOrdered() {
        client.apply(new Step().push(Push.to(name, "sent").header("jms-id", "ID:1")).push(name + "-plain", 1));
        broker.pop(name + "-popped", "");

        assertEquals(false, options(name).get("ordered").asBoolean());
        List.of("-plain", "-popped").forEach(other -> assertTrue(options(name + other).get("ordered").asBoolean(), other));
    }
}
