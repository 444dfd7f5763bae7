package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.Gateway;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which messages of a topic a subscription gets, and what becomes of the others. */
@ArquillianTest
@RunAsClient
class SubscriptionsIT extends MessagingCase {
    private final String stored = "topic." + name;

    private void awaitExpiry() {
        await().until(() -> database.number("""
            select count(*) from lockstep.message m join lockstep.partition p on p.id = m.partition_id
            join lockstep.queue q on q.id = p.queue_id
            where q.name = ? and m.expires_at between now() and now() + '1 minute'""", stored) == 0);
    }

    @ParameterizedTest
    @CsvSource({",kind = 'mine'", "group,kind = 'mine'", ",Size * 2 > 10 or kind like 'm%'"})
    void makesADeadLetterOnlyOfWhatItSelects(String group, String selector) throws Exception {
        jms.createSharedDurableConsumer(topic, name, selector).close();
        JMSProducer producer = group == null ? jms.createProducer() : jms.createProducer().setProperty("JMSXGroupID", group);
        producer.setTimeToLive(1).setProperty("kind", "other").setProperty("Size", 1);
        IntStream.range(0, 12).forEach(i -> producer.send(topic, "other"));
        IntStream.range(0, 3).forEach(i -> producer.setProperty("kind", "mine").send(topic, "expired").send(topic, "expired")
            .setProperty("kind", "other").send(topic, "other"));
        producer.setProperty("kind", "mine").setTimeToLive(3_600_000).send(topic, "live");
        awaitExpiry();

        JMSConsumer consumer = jms.createSharedDurableConsumer(topic, name, selector);
        assertCounted(consumer, "live:1");
        assertEquals(Collections.nCopies(6, "expired"), deadLetters(stored));
        client.replay(client.deadLetters(stored, 1, 0).get(0).id());
        assertGets(consumer, "expired");
    }

    @Test
    void describesItsGroupByItsSelector() {
        jms.createSharedDurableConsumer(topic, name + "a", "Kind = 'a'").close();
        jms.createSharedDurableConsumer(topic, name + "b", "Kind = '\n" + "b".repeat(2000) + "'").close();
        assertEquals(List.of("selector Kind = 'a'", "selector Kind = ' " + "b".repeat(981) + "…"),
            broker.http().get("/api/v1/resources/queues/" + stored + "/states").json().findValuesAsText("description"));
    }

    @Test
    void leavesTheExpiryOfOtherReadersAsItIs() throws Exception {
        JMSConsumer selecting = jms.createConsumer(topic, "Kind = 'a'");
        JMSConsumer local = jms.createConsumer(topic, null, true);
        client.queues().open(stored, "http", List.of(), 0);
        jms.createProducer().setTimeToLive(1).send(topic, "expired");
        awaitExpiry();
        assertGets(selecting);
        assertGets(local);
        assertEquals(List.of(), deadLetters(stored));
        assertEquals(Optional.empty(), client.queues().pop(stored, "http", 30, Duration.ZERO));
        assertEquals(List.of("expired"), deadLetters(stored));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Default", "group"})
    void passesThousandsInAFewCallsAndKeepsTheOrderOfTheRest(String partition) throws Exception {
        Gateway gateway = kept(new Gateway());
        JMSConsumer consumer = kept(gateway.factory().createContext()).createConsumer(topic, "kind = 'mine'");
        Set<Integer> mine = Set.of(3000, 3001, 3005, 3100);
        Step step = new Step();
        IntStream.range(0, 3200).forEach(i -> step.push(Push.to(stored, i).partition(partition)
            .header("kind", mine.contains(i) ? "mine" : "other")));
        client.apply(step);

        long before = gateway.calls("");
        assertCounted(consumer, "3000:1");
        assertTrue(gateway.calls("") - before <= 30, () -> gateway.calls("") - before + " calls");
        assertCounted(consumer, "3001:1", "3005:1", "3100:1");
        assertNull(consumer.receiveNoWait());
    }

    @Test
    void givesADelayedMessageOnlyToSubscriptionsThatExistedAtTheSend() throws Exception {
        jms.createSharedDurableConsumer(topic, name).close();
        JMSConsumer earlier = jms.createConsumer(topic);
        jms.createProducer().setDeliveryDelay(3_600_000).send(topic, "before");
        List<JMSConsumer> later = List.of(jms.createConsumer(topic), jms.createSharedConsumer(topic, name),
            jms.createSharedDurableConsumer(topic, name + "-later"));
        jms.createProducer().setDeliveryDelay(3_600_000).send(topic, "after");
        assertNull(earlier.receiveNoWait());
        database.execute("""
            update lockstep.delayed_message set due_at = due_at - interval '1 hour' where partition_id in (
                select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?)""", stored);
        // the job sleeps until the first message that it knows of
        jms.createProducer().setDeliveryDelay(1).send(topic, "last");

        assertGets(earlier, "before", "after", "last");
        assertGets(jms.createSharedDurableConsumer(topic, name), "before", "after", "last");
        later.forEach(consumer -> assertGets(consumer, "after", "last"));
    }

    @Test
    void keepsADurableSubscriptionForItsClientUntilItIsRedefined() throws Exception {
        assertThrows(IllegalStateRuntimeException.class, () -> jms.createDurableConsumer(topic, name));
        JMSContext owner = kept(factory.createContext());
        owner.setClientID(name);
        owner.createDurableConsumer(topic, "s").close();
        send(topic, "a1", "b1");
        try (JMSConsumer consumer = owner.createDurableConsumer(topic, "s")) {
            assertThrows(JMSRuntimeException.class, () -> owner.createDurableConsumer(topic, "s"));
            assertThrows(JMSRuntimeException.class, () -> owner.createSharedDurableConsumer(topic, "s"));
            assertCounted(consumer, "a1:1");
        }
        try (JMSConsumer redefined = owner.createDurableConsumer(topic, "s", "Kind = 'b'", false)) {
            send(topic, "a2", "b2");
            assertGets(redefined, "b2");
        }
        assertThrows(InvalidDestinationRuntimeException.class, () -> jms.unsubscribe("s"));
        owner.unsubscribe("s");
        assertThrows(InvalidDestinationRuntimeException.class, () -> owner.unsubscribe("s"));
    }

    @Test
    void leavesOutWhatItsOwnConnectionOrClientHasSent() throws Exception {
        try (JMSContext owner = factory.createContext()) {
            owner.setClientID(name);
            owner.createDurableConsumer(topic, "s", null, true).close();
            JMSConsumer passing = owner.createConsumer(topic, null, true);
            owner.createProducer().send(topic, "own");
            send(topic, "foreign");
            assertGets(passing, "foreign");
        }
        JMSContext again = kept(factory.createContext());
        again.setClientID(name);
        assertGets(again.createDurableConsumer(topic, "s", null, true), "foreign");
    }

    @Test
    void ignoresNoLocalOnAQueue() throws Exception {
        send(queue, "a");
        assertGets(jms.createConsumer(queue, null, true), "a");
    }

    @Test
    void dropsTheMessagesOfASharedSubscriptionWithItsLastConsumer() throws Exception {
        JMSConsumer first = jms.createSharedConsumer(topic, name);
        JMSConsumer second = jms.createSharedConsumer(topic, name);
        send(topic, "a", "b");
        first.close();
        assertCounted(second, "a:1");
        second.close();
        assertGets(jms.createSharedConsumer(topic, name));
    }
}
