package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.Gateway;
import dev.lockstep.jms.message.Failures;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.FreePorts;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.TextMessage;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.naming.Context;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jakarta Messaging over the client. */
@ArquillianTest
@RunAsClient
class MessagingIT extends MessagingCase {
    @Test
    void talksToOtherLanguages() throws Exception {
        jms.createProducer().setProperty("region", "north").setProperty("JMSXGroupID", "g").setJMSCorrelationID("c")
            .send(queue, "{\"a\": 1}");
        JsonNode popped = Broker.messages(broker.pop(name, "autoAck=true")).get(0);
        assertEquals(List.of("1", "g", "north", "c"), Stream.of("/data/a", "/partition", "/headers/region", "/headers/correlation-id")
            .map(path -> popped.at(path).asText()).toList());

        client.apply(new Step().push(Push.to(name, 1).header("jms-body", "map")).push(Push.to(name, new Json("[ 1.0,\n2]"))
            .header("reply-to", "topic." + name)));
        Message message = jms.createConsumer(queue).receive(PATIENCE);
        assertEquals(List.of("[ 1.0,\n2]", topic), List.of(((TextMessage) message).getText(), message.getJMSReplyTo()));
        assertEquals(1, client.deadLetters(name, 10, 0).size());
    }

    /** As a client of WildFly or Artemis is written. Its first server is gone, and its password is the old one. */
    @Test
    void servesAClientThatKnowsOnlyJndi() throws Exception {
        Context names = JndiTest.context("java.naming.provider.url=(http://localhost:" + FreePorts.next() + "," + Gateway.SERVER
            + ")?ha=true&clientID=" + name + "&deserializationAllowList=dev.lockstep", "queue.jms/queue/test=" + name);
        Queue found = (Queue) names.lookup("jms/queue/test");
        try (JMSContext remote = ((ConnectionFactory) names.lookup("jms/RemoteConnectionFactory")).createContext("guest", "guest")) {
            names.close();
            jms.createProducer().send(queue, Gateway.Mode.FORWARD);
            assertEquals(Gateway.Mode.FORWARD, remote.createConsumer(found).receiveBody(Gateway.Mode.class, PATIENCE));
            assertEquals(name, remote.getClientID());
        }
    }

    @Test
    void commitsASessionAsOneStep() throws Exception {
        send(queue, "a", "b");
        JMSConsumer results = jms.createConsumer(topic);
        try (JMSContext session = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSConsumer consumer = session.createConsumer(queue);
            assertGets(consumer, "a", "b");
            session.createProducer().send(topic, "rolled back");
            session.rollback();
            assertGets(consumer, "a", "b");
            session.createProducer().send(topic, "lease lost");
            broker.http().post("/api/v1/consumer-groups/__QUEUE_MODE__/queues/" + name + "/seek", Map.of("timestamp", "2020-01-01"));
            assertThrows(TransactionRolledBackRuntimeException.class, session::commit);
            assertGets(consumer, "a", "b");
            session.createProducer().send(topic, "committed");
            session.commit();
        }
        assertGets(results, "committed");
        assertGets(jms.createConsumer(queue));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "4, false", "7, false", "7, true"})
    void keepsTheOrderAfterARollbackARecoveryAndAClose(int priority, boolean withoutTimestamps) throws Exception {
        Stream.of("a", "b", "c", "d")
            .forEach(text -> jms.createProducer().setPriority(priority).setDisableMessageTimestamp(withoutTimestamps).send(queue, text));
        try (JMSContext session = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            assertEquals("a", session.createConsumer(queue).receiveBody(String.class, PATIENCE));
            session.rollback();
        }
        try (JMSContext session = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            JMSConsumer consumer = session.createConsumer(queue);
            assertEquals("a", consumer.receiveBody(String.class, PATIENCE));
            session.recover();
            assertEquals("a", consumer.receiveBody(String.class, PATIENCE));
        }
        assertGets(jms.createConsumer(queue), "a", "b", "c", "d");
    }

    @Test
    void givesBackWhatAClosedSessionHasNotAcknowledged() throws Exception {
        send(queue, "a", "b");
        try (JMSContext session = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            JMSConsumer consumer = session.createConsumer(queue);
            consumer.receive(PATIENCE).acknowledge();
            assertGets(consumer, "b");
        }
        Message again = jms.createConsumer(queue).receive(PATIENCE);
        assertEquals("b 2", again.getBody(String.class) + " " + again.getIntProperty("JMSXDeliveryCount"));
    }

    @Test
    void leavesWhatASelectorDoesNotWantInOrder() throws Exception {
        send(queue, "a1", "b1", "a2", "b2", "a3");
        jms.createProducer().setProperty("Kind", "b").setPriority(1).send(queue, "low").setPriority(9).send(queue, "high");
        assertEquals(List.of("a1", "a2", "a3"), browse("Kind = 'a'"));
        try (JMSContext session = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSConsumer consumer = session.createConsumer(queue, "Kind = 'b'");
            assertGets(consumer, "high", "b1", "b2", "low");
            session.rollback();
            assertGets(consumer, "high", "b1", "b2", "low");
            session.commit();
        }
        assertEquals(List.of("a1", "a2", "a3"), browse(null));
        assertGets(jms.createConsumer(queue), "a1", "a2", "a3");
    }

    @Test
    void givesEachMessageToOneOfManySelectingListeners() throws Exception {
        List<String> got = new CopyOnWriteArrayList<>();
        List<JMSContext> sessions = new ArrayList<>();
        for (String selector : List.of("n = '0'", "n = '0'", "n <> '2'", "")) {
            sessions.add(factory.createContext());
            sessions.get(sessions.size() - 1).createConsumer(queue, selector).setMessageListener(message ->
                got.add(Failures.get(() -> message.getBody(String.class))));
        }
        Step step = new Step();
        IntStream.range(0, 150).forEach(i -> step.push(Push.to(name, i).header("n", "" + i % 3).priority(i % 7 == 0 ? i % 10 : 4)
            .partition(i % 11 == 0 ? "group" : null)));
        client.apply(step);
        await().until(() -> Set.copyOf(got).size() == 150);
        sessions.parallelStream().forEach(JMSContext::close);
        assertEquals(150, got.size());
        assertEquals(List.of(), browse(null));
    }

    @Test
    void delaysAndExpires() throws Exception {
        jms.createProducer().setTimeToLive(1).send(queue, "expired");
        jms.createProducer().setProperty("n", 1).setDeliveryDelay(3_600_000).send(queue, "later").setDeliveryDelay(50).send(queue, "soon");
        assertGets(jms.createConsumer(queue, "n = 1"), "soon");
        assertEquals(1, client.deadLetters(name, 10, 0).size());
    }

    @Test
    void keepsOnlyDurableSubscriptions() throws Exception {
        send(topic, "a0");
        jms.createSharedDurableConsumer(topic, name, "Kind = 'a'").close();
        try (JMSConsumer one = jms.createSharedConsumer(topic, name); JMSConsumer two = jms.createSharedConsumer(topic, name);
             JMSConsumer noLocal = jms.createConsumer(topic, null, true)) {
            send(topic, "b1", "a1");
            assertEquals(3, groups());
            assertGets(one, "b1", "a1");
            assertGets(two);
            assertGets(noLocal);
        }
        await().atMost(SOON).until(() -> groups() == 1);
        try (JMSConsumer durable = jms.createSharedDurableConsumer(topic, name, "Kind = 'a'")) {
            assertThrows(JMSRuntimeException.class, () -> jms.createSharedDurableConsumer(topic, name));
            assertThrows(IllegalStateRuntimeException.class, () -> jms.unsubscribe(name));
            assertGets(durable, "a1");
        }
        jms.unsubscribe(name);
        assertEquals(0, groups());
    }

    @Test
    void boundsTheNamesOfSubscriptions() throws Exception {
        String longest = (name + "s".repeat(200)).substring(0, 200);
        jms.createSharedDurableConsumer(jms.createTopic(longest), longest).close();
        assertThrows(InvalidDestinationRuntimeException.class, () -> jms.createSharedDurableConsumer(topic, longest + "s"));
    }

    @Test
    void endsTemporaryQueuesAndClientIdsWithTheirConnection() throws Exception {
        Queue temporary;
        try (JMSContext owner = factory.createContext()) {
            owner.setClientID(name);
            assertThrows(InvalidClientIDRuntimeException.class, () -> factory.createContext().setClientID(name));
            temporary = owner.createTemporaryQueue();
            send(temporary, "a");
            assertGets(owner.createConsumer(temporary), "a");
        }
        assertThrows(InvalidDestinationRuntimeException.class, () -> send(temporary, "b"));
        try (JMSContext next = factory.createContext()) {
            next.setClientID(name);
        }
    }
}
