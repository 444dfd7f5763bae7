package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Step;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing that is temporary outlives its owner. */
@ArquillianTest
@RunAsClient
class TemporariesIT extends MessagingCase {
    /** Waits until it has a lifetime, and lets that end. */
    private void outlive(String stored, String group) {
        String same = " where name = ? and queue_id = (select id from lockstep.queue where name = ?)";
        await().until(() -> database.number("select count(*) from lockstep.lifetime" + same, group, stored) == 1);
        database.execute("update lockstep.lifetime set seconds = 1, ends_at = now()" + same, group, stored);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplyThatIsCommittedTooLateLeavesNothingBehind(boolean isTopic) throws Exception {
        JMSContext owner = kept(factory.createContext());
        Destination replies = isTopic ? owner.createTemporaryTopic() : owner.createTemporaryQueue();
        String stored = (isTopic ? "topic." : "") + replies;
        JMSContext replier = kept(factory.createContext(Session.SESSION_TRANSACTED));
        replier.createProducer().send(replies, "late");
        owner.close();
        await().until(() -> !client.queues().exists(stored));
        replier.commit();

        outlive(stored, "");
        await().until(() -> !client.queues().exists(stored));
    }

    @Test
    void aPopThatComesTooLateLeavesNoSubscriptionBehind() throws Exception {
        String group;
        try (JMSConsumer consumer = jms.createConsumer(topic)) {
            assertGets(consumer);
            group = database.text("select g.name from lockstep.consumer_group g join lockstep.queue q on q.id = g.queue_id"
                + " where q.name = ?", "topic." + name);
        }
        await().until(() -> groups() == 0);
        await().until(() -> client.queues().pop("topic." + name, group, 30, Duration.ZERO).isEmpty() && groups() == 1);

        outlive("topic." + name, group);
        await().until(() -> groups() == 0);
    }

    @Test
    void anOwnerTakesBackAndDeletesWhatAPushHasCreatedAgain() throws Exception {
        String stored = "temporary.lockstep." + UUID.randomUUID();
        client.apply(new Step().push(stored, 1));
        client.queues().open(stored, "", List.of(), 60);
        client.queues().close(stored, "");
        client.apply(new Step().push(stored, 1));
        client.queues().close(stored, "");
        assertFalse(client.queues().exists(stored));
    }

    @Test
    void aSimilarNameIsNotTemporary() throws Exception {
        String reserved = "temporary.lockstep." + UUID.randomUUID();
        List<String> others = List.of("my." + reserved, reserved + "0", "temporary." + name, "temporary." + UUID.randomUUID());
        Step step = new Step().push(reserved, 1);
        others.forEach(other -> step.push(other, 1));
        client.apply(step);
        outlive(reserved, "");
        for (String other : others) {
            client.queues().close(other, "");
            assertTrue(client.queues().exists(other), other);
        }
    }

    @Test
    void onlyItsOwnerConsumesAndDeletesIt() throws Exception {
        TemporaryQueue replies = jms.createTemporaryQueue();
        JMSContext other = kept(factory.createContext());
        assertThrows(InvalidDestinationRuntimeException.class, () -> other.createConsumer(replies));
        other.createProducer().send(replies, "a");
        try (JMSContext sibling = jms.createContext(Session.AUTO_ACKNOWLEDGE)) {
            assertGets(sibling.createConsumer(replies), "a");
            assertThrows(JMSException.class, replies::delete);
        }
        replies.delete();
        assertThrows(InvalidDestinationRuntimeException.class, () -> other.createProducer().send(replies, "b"));
        assertThrows(InvalidDestinationRuntimeException.class, () -> jms.createSharedDurableConsumer(jms.createTemporaryTopic(), name));
    }

    @Test
    void aSubscriptionLastsUntilItsMessagesAreSettled() throws Exception {
        JMSContext session = kept(factory.createContext(Session.SESSION_TRANSACTED));
        try (JMSConsumer consumer = session.createConsumer(topic)) {
            send(topic, "a");
            assertGets(consumer, "a");
        }
        assertEquals(1, groups());
        session.commit();
        await().until(() -> groups() == 0);
    }

    @Test
    void aLateCloseLeavesTheClientIdToItsNextOwner() throws Exception {
        Connection first = kept(factory.createConnection());
        first.setClientID(name);
        client.apply(new Step().key(KeyOperation.delete("jms.clients", name)));
        kept(factory.createConnection()).setClientID(name);
        first.close();
        assertThrows(InvalidClientIDException.class, () -> kept(factory.createConnection()).setClientID(name));
    }
}
