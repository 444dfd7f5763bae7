package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.Gateway;
import dev.lockstep.jms.broker.BackgroundTask;
import dev.lockstep.jms.message.Failures;
import jakarta.jms.Connection;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageFormatRuntimeException;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A message is consumed only if the application got it, however a receive ends. */
@ArquillianTest
@RunAsClient
class StoppingConsumersIT extends MessagingCase {
    @ParameterizedTest
    @ValueSource(strings = {"stop", "close the consumer", "close the session", "close the connection"})
    void givesBackWhatAPopBringsAfterTheEnd(String end) throws Exception {
        Gateway gateway = kept(new Gateway());
        Connection connection = started(gateway.factory());
        Session session = connection.createSession();
        MessageConsumer consumer = session.createConsumer(queue);
        send(queue, "a", "b");
        gateway.hold("leaseId");
        CompletableFuture<Optional<Message>> received = aside(() -> Optional.ofNullable(consumer.receive()));
        await().until(gateway::hasHeld);
        Thread ending = new Thread(() -> Failures.run(switch (end) {
            case "stop" -> connection::stop;
            case "close the consumer" -> consumer::close;
            case "close the session" -> session::close;
            default -> connection::close;
        }));
        ending.start();
        await().until(() -> Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING, Thread.State.TERMINATED).contains(ending.getState()));
        gateway.letGo();
        ending.join();
        connection.close();

        assertEquals(Optional.empty(), result(received));
        await().until(() -> leased() == 0);
        assertCounted(jms.createConsumer(queue), "a:1", "b:1");
    }

    @Test
    void givesBackWhatAPopBringsAfterAnInterrupt() throws Exception {
        Gateway gateway = kept(new Gateway());
        MessageConsumer consumer = started(gateway.factory()).createSession().createConsumer(queue);
        send(queue, "a");
        gateway.hold("leaseId");
        ExecutorService thread = Executors.newSingleThreadExecutor();
        Future<Boolean> staysInterrupted = thread.submit(() -> {
            assertThrows(JMSException.class, consumer::receive);
            return Thread.interrupted();
        });
        await().until(gateway::hasHeld);
        thread.shutdownNow();
        assertTrue(result(staysInterrupted));
        gateway.letGo();
        assertCounted(jms.createConsumer(queue), "a:1");
    }

    @Test
    void aPopThatHangsDelaysOnlyItsOwnQueueAndNotForEver() throws Exception {
        Gateway gateway = kept(new Gateway());
        LockstepConnectionFactory slow = gateway.factory();
        send(queue, "a", "b");
        send(jms.createQueue(name + "-other"), "other");
        gateway.hold("\"a\"");
        try (JMSContext first = slow.createContext()) {
            assertNull(first.createConsumer(queue).receive(100));
            await().until(gateway::hasHeld);
        }
        JMSContext next = kept(slow.createContext());

        try (JMSConsumer impatient = next.createConsumer(queue)) {
            assertNull(impatient.receive(1));
        }
        assertEquals("other", next.createConsumer(next.createQueue(name + "-other")).receiveBody(String.class, PATIENCE));
        assertCounted(next.createConsumer(queue), "b:1");
    }

    @Test
    void receiveNoWaitWaitsForASlowAnswer() throws Exception {
        Gateway gateway = kept(new Gateway());
        MessageConsumer consumer = started(gateway.factory()).createSession().createConsumer(queue);
        send(queue, "a");
        gateway.hold("leaseId");
        CompletableFuture<Message> received = aside(consumer::receiveNoWait);
        await().until(gateway::hasHeld);

        await().during(BackgroundTask.GRACE.multipliedBy(3).dividedBy(2)).atMost(Duration.ofSeconds(5)).until(() -> !received.isDone());
        gateway.letGo();

        assertEquals("a:1", counted(result(received)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"receive", "stop", "close", "roll back"})
    void keepsAMessageThatArrivesLateForTheNextReceive(String next) throws Exception {
        Gateway gateway = kept(new Gateway());
        Connection connection = started(gateway.factory());
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue);
        send(queue, "a", "b");
        assertEquals("a", text(consumer.receive(PATIENCE)));
        gateway.hold("leaseId");
        assertNull(consumer.receive(100));
        await().until(gateway::hasHeld);
        gateway.letGo();
        await().until(() -> Thread.getAllStackTraces().values().stream().flatMap(Stream::of)
            .noneMatch(frame -> frame.getClassName().endsWith("MessagePoller")));
        assertEquals(2, leased());

        if (next.equals("receive")) {
            gateway.set(Gateway.Mode.FREEZE);
            assertEquals("b:1", counted(consumer.receive(100)));
        } else if (next.equals("roll back")) {
            session.rollback();
            assertEquals(Set.of("a:2", "b:1"), Set.of(counted(consumer.receive(PATIENCE)), counted(consumer.receive(PATIENCE))));
            assertEquals(1, gateway.calls("/pull/release"));
        } else {
            Failures.run(next.equals("stop") ? connection::stop : consumer::close);
            await().atMost(SOON).until(() -> leased() == 1);
            assertCounted(jms.createConsumer(queue), "b:1");
        }
    }

    @Test
    void pollingWithoutAServerTellsTheExceptionListener() throws Exception {
        Gateway gateway = kept(new Gateway());
        Connection connection = started(new LockstepConnectionFactory(gateway.client(Duration.ofMillis(1500))));
        BlockingQueue<JMSException> told = new LinkedBlockingQueue<>();
        connection.setExceptionListener(told::add);
        MessageConsumer consumer = connection.createSession().createConsumer(queue);
        gateway.set(Gateway.Mode.REFUSE);

        assertNull(consumer.receive(1));
        await().atMost(SOON).until(() -> told.size() == 1);

        assertEquals("http_503", assertThrows(JMSException.class, consumer::receiveNoWait).getErrorCode());
        await().atMost(SOON).until(() -> told.size() == 2);
        assertEquals("http_503", told.remove().getErrorCode());
    }

    @Test
    void returnsAMessageWhoseAckGetsNoAnswer() throws Exception {
        Gateway gateway = kept(new Gateway());
        MessageConsumer consumer = started(gateway.factory()).createSession().createConsumer(queue);
        send(queue, "a");
        gateway.hold("/transaction");
        assertEquals("a", text(aside(consumer::receive).get(SOON.toSeconds(), TimeUnit.SECONDS)));
        await().until(gateway::hasHeld);
        gateway.letGo();
        assertEquals(0, leased());
        assertEquals(List.of(), browse(null));
    }

    @Test
    void repeatsAnAckBeyondThePatienceOfItsClient() throws Exception {
        Gateway gateway = kept(new Gateway());
        send(queue, "a");
        started(new LockstepConnectionFactory(gateway.client(Duration.ZERO))).createSession().createConsumer(queue)
            .setMessageListener(message -> gateway.set(Gateway.Mode.REFUSE));
        await().until(() -> gateway.calls("/transaction") > 1);
        gateway.set(Gateway.Mode.FORWARD);
        await().atMost(SOON).until(() -> leased() == 0);
        assertEquals(List.of(), browse(null));
    }

    @Test
    void losesNothingToInterrupts() throws Exception {
        List<String> sent = fill(300);
        List<String> got = new CopyOnWriteArrayList<>();
        Random random = new Random(1);
        for (int round = 0; round < 30; round++) {
            Semaphore messages = new Semaphore(0);
            ExecutorService thread = Executors.newSingleThreadExecutor();
            thread.execute(() -> assertThrows(JMSRuntimeException.class, () -> {
                try (JMSContext context = factory.createContext()) {
                    for (JMSConsumer consumer = context.createConsumer(queue);; messages.release()) {
                        got.add(consumer.receiveBody(String.class));
                    }
                }
            }));
            assertTrue(messages.tryAcquire(1 + round % 3, PATIENCE, TimeUnit.MILLISECONDS));
            // only chooses the moment
            LockSupport.parkNanos(random.nextInt(8_000_000));
            thread.shutdownNow();
            assertTrue(thread.awaitTermination(PATIENCE, TimeUnit.MILLISECONDS));
        }
        awaitEachOnce(sent, got);
    }

    @ParameterizedTest
    @ValueSource(ints = {Session.SESSION_TRANSACTED, Session.CLIENT_ACKNOWLEDGE})
    void countsADeliveryWhoseSessionIsClosed(int mode) throws Exception {
        send(queue, "a", "b");
        for (int delivery = 1; delivery <= 10; delivery++) {
            try (JMSContext session = factory.createContext(mode)) {
                assertCounted(session.createConsumer(queue), "a:" + delivery);
            }
            await().until(() -> leased() == 0);
        }
        assertEquals(List.of("a"), deadLetters(name));
        assertCounted(jms.createConsumer(queue), "b:1");
    }

    @ParameterizedTest
    @CsvSource({",", "group,", ",Kind = 'a'", "group,Kind = 'a'"})
    void countsNoDeliveryOfABodyOfAnotherType(String group, String selector) throws Exception {
        JMSProducer producer = jms.createProducer().setProperty("Kind", "a");
        (group == null ? producer : producer.setProperty("JMSXGroupID", group)).send(queue, "a").send(queue, "b");
        JMSConsumer consumer = jms.createConsumer(queue, selector);
        for (int i = 0; i < 12; i++) {
            assertThrows(MessageFormatRuntimeException.class, () -> consumer.receiveBody(Map.class, PATIENCE));
        }
        assertCounted(consumer, "a:1", "b:1");
    }

    @Test
    void keepsThePlaceOfAMessageThatWasNotHandedOver() throws Exception {
        send(queue, "a", "b", "c");
        try (JMSContext session = factory.createContext(Session.SESSION_TRANSACTED)) {
            assertGets(session.createConsumer(queue), "a", "b", "c");
        }
        await().until(() -> leased() == 0);
        JMSConsumer consumer = jms.createConsumer(queue);
        assertThrows(MessageFormatRuntimeException.class, () -> consumer.receiveBody(Map.class, PATIENCE));
        assertCounted(consumer, "a:2", "b:2", "c:2");
    }

    @Test
    void freesEverythingOnAnInterruptedThread() throws Exception {
        Connection connection = kept(factory.createConnection());
        connection.setClientID(name);
        connection.start();
        Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
        String temporary = session.createTemporaryQueue().getQueueName();
        session.createConsumer(topic);
        session.createDurableConsumer(topic, name);
        send(queue, "a");
        assertNotNull(session.createConsumer(queue).receive(PATIENCE));

        Thread.currentThread().interrupt();
        connection.close();
        assertTrue(Thread.interrupted());

        try (Connection next = factory.createConnection()) {
            next.setClientID(name);
            next.createSession().unsubscribe(name);
        }
        await().atMost(SOON).until(() -> List.of(groups(), leased(), client.queues().exists(temporary)), List.of(0L, 0L, false)::equals);
    }

    @ParameterizedTest
    @ValueSource(strings = {"REFUSE", "FREEZE"})
    void neitherWaitsForAnAbsentServerNorForgetsWhatItHolds(Gateway.Mode away) throws Exception {
        Gateway gateway = kept(new Gateway());
        Connection connection = kept(gateway.factory().createConnection());
        connection.setClientID(name);
        connection.start();
        Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(queue);
        for (int i = 0; i < 12; i++) {
            connection.createSession().createConsumer(topic).setMessageListener(message -> { });
        }
        session.createTemporaryQueue();
        send(queue, "a");
        assertNotNull(consumer.receive(PATIENCE));

        gateway.set(away);
        aside(() -> {
            assertNull(consumer.receive(100));
            connection.close();
            return true;
        }).get(SOON.toSeconds(), TimeUnit.SECONDS);

        gateway.set(Gateway.Mode.FORWARD);
        await().atMost(SOON).until(() -> groups() == 0 && leased() == 0 && client.key("jms.clients", name).isEmpty());
    }

    @Test
    void goesOnAfterAnOutageAndTellsOfALongOne() throws Exception {
        Gateway gateway = kept(new Gateway());
        Connection connection = started(new LockstepConnectionFactory(gateway.client(Duration.ofMillis(100))));
        CompletableFuture<JMSException> told = new CompletableFuture<>();
        CompletableFuture<Message> heard = new CompletableFuture<>();
        connection.setExceptionListener(told::complete);
        connection.createSession().createConsumer(topic).setMessageListener(heard::complete);
        MessageConsumer consumer = connection.createSession().createConsumer(queue);

        gateway.set(Gateway.Mode.REFUSE);
        assertEquals("http_503", assertThrows(JMSException.class, consumer::receive).getErrorCode());
        assertEquals("http_503", result(told).getErrorCode());
        send(topic, "a");
        send(queue, "b");
        gateway.set(Gateway.Mode.FORWARD);
        assertEquals(List.of("a:1", "b:1"), List.of(counted(result(heard)), counted(consumer.receive(PATIENCE))));
    }
}
