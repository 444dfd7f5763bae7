package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jms.message.Failures;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageFormatRuntimeException;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TopicSession;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the standard says of connections, sessions, producers and listeners. */
@ArquillianTest
@RunAsClient
class SessionRulesIT extends MessagingCase {
    @Test
    void deliversOnlyWhileTheConnectionIsStarted() throws Exception {
        Connection connection = kept(factory.createConnection());
        Session session = connection.createSession();
        MessageConsumer consumer = session.createConsumer(queue);
        session.createProducer(queue).send(session.createTextMessage("a"));
        send(queue, "b");
        assertNull(consumer.receive(50));
        connection.start();
        assertEquals("a:1", counted(consumer.receive(PATIENCE)));
        connection.stop();
        assertNull(consumer.receiveNoWait());
        CompletableFuture<Message> waiting = aside(consumer::receive);
        connection.start();
        assertEquals("b:1", counted(result(waiting)));
    }

    @Test
    void takesAClientIdOnceAndBeforeItsFirstUse() throws Exception {
        Connection connection = kept(factory.createConnection());
        connection.setExceptionListener(failure -> { });
        assertThrows(InvalidClientIDException.class, () -> connection.setClientID(""));
        connection.setClientID(name);
        assertEquals(name, connection.getClientID());
        assertThrows(IllegalStateException.class, () -> connection.setClientID(name + "2"));
        assertThrows(IllegalStateException.class, () -> started(factory).setClientID(name + "3"));
        assertThrows(IllegalStateException.class, () -> kept(factory.clientId("fixed").createConnection()).setClientID(name + "4"));
    }

    @Test
    void refusesWhatDoesNotFitTheSession() throws Exception {
        Session plain = started(factory).createSession();
        assertThrows(IllegalStateException.class, plain::commit);
        assertThrows(IllegalStateException.class, plain::rollback);
        assertThrows(IllegalStateException.class, started(factory).createSession(Session.SESSION_TRANSACTED)::recover);
        assertThrows(JMSException.class, () -> started(factory).createSession(7));
        assertThrows(InvalidDestinationException.class, () -> plain.createConsumer(null));
        assertThrows(InvalidSelectorException.class, () -> plain.createConsumer(queue, "a ="));
        QueueSession ofQueues = kept(factory.createQueueConnection()).createQueueSession(false, Session.AUTO_ACKNOWLEDGE);
        assertThrows(IllegalStateException.class, ofQueues::createTemporaryTopic);
        assertThrows(IllegalStateException.class, () -> ofQueues.unsubscribe(name));
        TopicSession ofTopics = kept(factory.createTopicConnection()).createTopicSession(false, Session.AUTO_ACKNOWLEDGE);
        assertThrows(IllegalStateException.class, () -> ofTopics.createBrowser(queue));
    }

    @Test
    void acknowledgesAndRecoversAllThatTheSessionHasGot() throws Exception {
        send(queue, "a", "b", "c", "d");
        JMSContext session = kept(factory.createContext(Session.CLIENT_ACKNOWLEDGE));
        JMSConsumer consumer = session.createConsumer(queue);
        Message first = consumer.receive(PATIENCE);
        assertCounted(consumer, "b:1");
        first.acknowledge();
        assertCounted(consumer, "c:1");
        session.recover();
        assertCounted(consumer, "c:2", "d:1");
        session.close();
        assertThrows(IllegalStateException.class, first::acknowledge);
        await().untilAsserted(() -> assertEquals(List.of("c", "d"), browse(null)));
    }

    @ParameterizedTest
    @ValueSource(ints = {Session.AUTO_ACKNOWLEDGE, Session.DUPS_OK_ACKNOWLEDGE})
    void recoversNothingThatItHasAcknowledgedItself(int mode) throws Exception {
        jms.createProducer().setProperty("JMSXGroupID", "g").send(queue, "a").send(queue, "b");
        JMSContext session = kept(factory.createContext(mode));
        JMSConsumer consumer = session.createConsumer(queue);
        assertCounted(consumer, "a:1");
        session.recover();
        assertGets(consumer, "b");
    }

    @Test
    void redeliversInOrderAndCountsOnlyWhatWasSeen() throws Exception {
        fill(6);
        JMSContext session = kept(factory.createContext(Session.SESSION_TRANSACTED));
        JMSConsumer consumer = session.createConsumer(queue);
        assertCounted(consumer, "0:1", "1:1");
        session.commit();
        assertCounted(consumer, "2:1", "3:1");
        session.rollback();
        assertCounted(consumer, "2:2", "3:2");
        session.rollback();
        assertCounted(consumer, "2:3", "3:3", "4:1", "5:1");
    }

    @Test
    void showsNoSendBeforeItsCommitAndDropsItAtTheClose() throws Exception {
        try (JMSContext session = factory.createContext(Session.SESSION_TRANSACTED)) {
            session.createProducer().send(queue, "a");
            assertEquals(List.of(), browse(null));
            session.commit();
            session.createProducer().send(queue, "b");
        }
        assertEquals(List.of("a"), browse(null));
    }

    @Test
    void takesABodyOfAnotherTypeAsReceivedInATransaction() throws Exception {
        send(queue, "a", "b");
        JMSContext session = kept(factory.createContext(Session.SESSION_TRANSACTED));
        JMSConsumer consumer = session.createConsumer(queue);
        assertThrows(MessageFormatRuntimeException.class, () -> consumer.receiveBody(Map.class, PATIENCE));
        assertGets(consumer, "b");
        session.rollback();
        assertCounted(consumer, "a:2", "b:2");
    }

    @Test
    void countsTheTimeToLiveAndTheDelayFromTheSend() throws Exception {
        JMSContext session = kept(factory.createContext(Session.SESSION_TRANSACTED));
        Message expired = session.createTextMessage("expired");
        session.createProducer().setTimeToLive(1000).send(queue, expired).setTimeToLive(3_600_000).send(queue, "live");
        session.createProducer().setDeliveryDelay(3_600_000).send(queue, "later");
        await().until(() -> System.currentTimeMillis() > expired.getJMSExpiration());
        session.commit();

        assertTrue(database.number("""
            select ceil(1000 * extract(epoch from max(d.due_at) - min(m.created_at))) from lockstep.queue q
            join lockstep.partition p on p.queue_id = q.id join lockstep.message m on m.partition_id = p.id
            join lockstep.delayed_message d on d.partition_id = p.id where q.name = ?""", name) < 3_599_900);
        JMSConsumer consumer = jms.createConsumer(queue);
        assertGets(consumer, "live");
        await().until(() -> consumer.receiveNoWait() == null && deadLetters(name).equals(List.of("expired")));
    }

    @Test
    void setsTheFieldsOfASendAndIgnoresThoseOfTheMessage() throws Exception {
        Message sent = jms.createTextMessage("a");
        sent.setJMSPriority(1);
        sent.setJMSMessageID("mine");
        sent.setJMSExpiration(1);
        sent.setJMSType("type");
        sent.setJMSReplyTo(topic);
        long before = System.currentTimeMillis();
        jms.createProducer().setPriority(7).setDeliveryMode(DeliveryMode.NON_PERSISTENT).setTimeToLive(600_000).send(queue, sent);
        for (Message message : List.of(sent, jms.createConsumer(queue).receive(PATIENCE))) {
            assertTrue(message.getJMSMessageID().startsWith("ID:") && message.getJMSTimestamp() >= before);
            assertEquals(List.of(sent.getJMSMessageID(), 7, DeliveryMode.NON_PERSISTENT, sent.getJMSTimestamp() + 600_000,
                    queue, topic, "type"),
                List.of(message.getJMSMessageID(), message.getJMSPriority(), message.getJMSDeliveryMode(), message.getJMSExpiration(),
                    message.getJMSDestination(), message.getJMSReplyTo(), message.getJMSType()));
        }
    }

    @Test
    void sendsOnlyWhereAndHowAProducerMay() throws Exception {
        Session session = started(factory).createSession();
        Message message = session.createMessage();
        MessageProducer bound = session.createProducer(queue);
        assertEquals(List.of(4, DeliveryMode.PERSISTENT, 0L, 0L),
            List.of(bound.getPriority(), bound.getDeliveryMode(), bound.getTimeToLive(), bound.getDeliveryDelay()));
        assertThrows(UnsupportedOperationException.class, () -> bound.send(topic, message));
        assertThrows(UnsupportedOperationException.class, () -> session.createProducer(null).send(message));
        assertThrows(InvalidDestinationException.class, () -> session.createProducer(null).send(null, message));
        assertThrows(MessageFormatException.class, () -> bound.send(null));
        bound.setPriority(0);
        bound.setPriority(9);
        assertThrows(JMSException.class, () -> bound.setPriority(-1));
        assertThrows(JMSException.class, () -> bound.setPriority(10));
        assertThrows(JMSException.class, () -> bound.setDeliveryMode(0));
    }

    @Test
    void callsCompletionListenersInOrderAndBeforeACloseReturns() throws Exception {
        List<String> completed = new CopyOnWriteArrayList<>();
        Thread sender = Thread.currentThread();
        try (JMSContext session = factory.createContext()) {
            JMSProducer producer = session.createProducer().setAsync(new CompletionListener() {
                @Override
                public void onCompletion(Message message) {
                    assertNotEquals(sender, Thread.currentThread());
                    assertThrows(IllegalStateRuntimeException.class, session::close);
                    completed.add(text(message));
                }

                @Override
                public void onException(Message message, Exception failure) {
                    completed.add(failure.toString());
                }
            });
            Stream.of("a", "b", "c").forEach(text -> producer.send(queue, text));
        }
        assertEquals(List.of("a", "b", "c"), completed);
    }

    @Test
    void redeliversAfterAListenerHasThrownButNotAfterItWasInterrupted() throws Exception {
        List<String> heard = new CopyOnWriteArrayList<>();
        send(queue, "a", "b");
        try (JMSContext session = factory.createContext()) {
            session.createConsumer(queue).setMessageListener(message -> {
                heard.add(counted(message));
                if (heard.size() == 1) {
                    throw new ArithmeticException("told to fail");
                }
                Thread.currentThread().interrupt();
            });
            await().until(() -> heard.size() >= 3);
        }
        assertEquals(List.of("a:1", "a:2", "b:1"), heard);
        await().atMost(SOON).until(() -> leased() == 0);
        assertEquals(List.of(), browse(null));
    }

    @Test
    void letsTheListenersOfASessionTakeTurns() throws Exception {
        fill(40);
        AtomicInteger running = new AtomicInteger();
        List<Integer> atOnce = new CopyOnWriteArrayList<>();
        Connection connection = kept(factory.createConnection());
        Session session = connection.createSession();
        for (int i = 0; i < 4; i++) {
            session.createConsumer(queue).setMessageListener(message -> {
                running.incrementAndGet();
                leased();
                atOnce.add(running.getAndDecrement());
            });
        }
        connection.start();
        await().until(() -> atOnce.size() == 40);
        assertEquals(Set.of(1), Set.copyOf(atOnce));
    }

    @Test
    void waitsForAListenerThatMayCloseOnlyItsConsumer() throws Exception {
        send(queue, "a", "b");
        Connection connection = started(factory);
        Session session = connection.createSession();
        MessageConsumer consumer = session.createConsumer(queue);
        Semaphore begun = new Semaphore(0);
        Semaphore mayEnd = new Semaphore(0);
        AtomicBoolean hasEnded = new AtomicBoolean();
        consumer.setMessageListener(message -> Failures.run(() -> {
            begun.release();
            assertThrows(IllegalStateException.class, connection::stop);
            assertThrows(IllegalStateException.class, connection::close);
            assertThrows(IllegalStateException.class, session::close);
            consumer.close();
            mayEnd.acquireUninterruptibly();
            session.createProducer(queue).send(session.createTextMessage("c"));
            hasEnded.set(true);
        }));
        assertTrue(begun.tryAcquire(PATIENCE, TimeUnit.MILLISECONDS));
        Thread closing = new Thread(() -> Failures.run(connection::close));
        closing.start();
        await().until(() -> closing.getState() == Thread.State.WAITING);
        mayEnd.release();
        closing.join();
        assertTrue(hasEnded.get());
        await().until(() -> leased() == 0);
        assertEquals(List.of("b", "c"), browse(null));
    }

    @Test
    void refusesEveryUseOfWhatIsClosed() throws Exception {
        Connection connection = started(factory);
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        JMSContext context = factory.createContext(Session.SESSION_TRANSACTED);
        Map<Class<?>, AutoCloseable> all = Map.of(Connection.class, connection, Session.class, session,
            MessageProducer.class, session.createProducer(queue), MessageConsumer.class, session.createConsumer(queue),
            QueueBrowser.class, session.createBrowser(queue), JMSContext.class, context, JMSConsumer.class, context.createConsumer(queue));
        connection.close();
        context.close();
        List<String> accepted = new ArrayList<>();
        for (Map.Entry<Class<?>, AutoCloseable> closed : all.entrySet()) {
            closed.getValue().close();
            Stream.of(closed.getKey().getMethods()).filter(method -> !method.getName().matches("close|[gs]etAutoStart"))
                .filter(method -> !isRefused(method, closed.getValue())).forEach(method -> accepted.add(method.toString()));
        }
        assertEquals(List.of(), accepted);
    }

    private static boolean isRefused(Method method, Object closed) {
        Object[] defaults = Stream.of(method.getParameterTypes()).map(type -> Array.get(Array.newInstance(type, 1), 0)).toArray();
        try {
            method.invoke(closed, defaults);
            return false;
        } catch (ReflectiveOperationException e) {
            return e.getCause() instanceof IllegalStateException || e.getCause() instanceof IllegalStateRuntimeException;
        }
    }
}
