package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.DeclaringService;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.Subscription;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.spi.HandlerResult;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** The client and Jakarta Messaging with rights on their own queues alone. The queues allow no retry, so a counted attempt would show. */
interface LibrariesWithLeastRights {
    long WAIT_MILLIS = 60_000;

    ServerProcess server();

    @Test
    default void aConsumerWaitsForTheRightThatItsStepLacks() {
        String in = queueWithAMessage();
        String out = in + "-out";
        AtomicReference<String> token = new AtomicReference<>(tokenOf("consume:" + in));
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        try (Consuming consumer = clientOf().token(token::get).consume(Subscription.to(in, "g"), (message, delivery) -> {
            attempts.add(delivery.attempt());
            return new Step().push(out, "done");
        })) {
            awaitMissing(consumer, "write-only", out);
            token.set(tokenOf("consume:" + in, "write-only:" + out));
            awaitDone(consumer, out);
        }
        assertEquals(List.of(1), attempts.stream().distinct().toList());
    }

    @Test
    default void aConsumerNamesTheRightThatItsPopLacks() {
        String in = queueWithAMessage();
        try (Consuming consumer = clientOf("write-only:" + in).consume(Subscription.to(in, "g"), (message, delivery) -> new Step())) {
            awaitMissing(consumer, "consume", in);
        }
    }

    @Test
    default void aConsumerWarnsOnceIfItMayNotDeclareItsDeletedQueueAgain() throws IOException {
        String queue = messagingQueue();

        String log = DeclaringService.run(URI.create("http://localhost:" + server().httpPort()), queue, tokenOf("consume:" + queue),
            tokenOf("admin"));

        assertEquals(1, log.lines().filter(line -> line.contains(queue + " was deleted and created again, and cannot be declared again")
            && line.contains("read-write") && line.contains("{\"ordered\":false}")).count(), log);
        assertTrue(log.contains("all popped"), log);
    }

    @Test
    default void aConsumerWaitsForTheRightsThatItsDatabaseUserLacks() {
        String in = queueWithAMessage();
        String out = in + "-out";
        clientOf("admin").configure(out, Map.of());
        String role = Broker.unique("least").replace('-', '_');
        TestDatabase database = server().database();
        PGSimpleDataSource own = database.dataSource();
        own.setUser(role);
        own.setPassword("secret");
        database.execute("""
            create role R login password 'secret'; grant usage on schema lockstep to R;
            grant execute on function lockstep.push, lockstep.ack to R;
            select lockstep.revoke_queue('consume', '*', 'public'), lockstep.revoke_queue('write-only', '*', 'public')"""
            .replace("R", role));
        LockstepClient client = clientOf("consume:" + in);
        try (Consuming consumer = client.consume(Subscription.to(in, "g"), own, (message, transaction) -> {
            client.push(transaction.connection(), Push.to(out, "done"));
            return HandlerResult.completed();
        })) {
            awaitMissing(consumer, "lacks the right consume", in);
            database.execute("select lockstep.grant_queue('consume', ?, ?)", in, role);
            awaitMissing(consumer, "lacks the right write-only", out);
            database.execute("select lockstep.grant_queue('write-only', ?, ?)", out, role);
            awaitDone(consumer, out);
        } finally {
            database.execute("select lockstep.grant_queue('consume', '*', 'public'), lockstep.grant_queue('write-only', '*', 'public');"
                + " drop owned by R; drop role R".replace("R", role));
        }
    }

    @Test
    default void messagingRequestsAndRepliesWithLeastRights() throws JMSException {
        String name = messagingQueue();
        try (JMSContext requester = contextOf(JMSContext.AUTO_ACKNOWLEDGE, "write-only:" + name, "consume:temporary.*");
             JMSContext replier = contextOf(JMSContext.SESSION_TRANSACTED, "consume:" + name, "write-only:temporary.*")) {
            assertEquals("Lockstep", requester.getMetaData().getJMSProviderName());
            Queue queue = requester.createQueue(name);
            Queue replies = requester.createTemporaryQueue();
            requester.createProducer().setJMSReplyTo(replies).setProperty("kind", "question").send(queue, "ping");

            assertTrue(replier.createBrowser(queue).getEnumeration().hasMoreElements());
            Message request = replier.createConsumer(queue, "kind = 'question'").receive(WAIT_MILLIS);
            replier.createProducer().send(request.getJMSReplyTo(), "pong");
            replier.commit();
            assertEquals("pong", requester.createConsumer(replies).receiveBody(String.class, WAIT_MILLIS));
            assertNames(assertThrows(JMSSecurityRuntimeException.class, () -> requester.createConsumer(queue).receiveNoWait()), "consume",
                name);
        }
    }

    @Test
    default void messagingSubscribesWithLeastRights() {
        String name = Broker.unique("least");
        try (JMSContext admin = contextOf(JMSContext.AUTO_ACKNOWLEDGE, "admin");
             JMSContext plain = contextOf(JMSContext.AUTO_ACKNOWLEDGE, "consume:topic." + name, "write-only:topic." + name);
             JMSContext named = contextOf(JMSContext.AUTO_ACKNOWLEDGE, "consume:topic." + name, "read-write:jms.*")) {
            Topic topic = admin.createTopic(name);
            admin.createProducer().send(topic, "creates it");
            assertNames(assertThrows(JMSSecurityRuntimeException.class, () -> plain.createSharedDurableConsumer(topic, name)), "read-write",
                "jms.");
            List<JMSConsumer> consumers = List.of(plain.createConsumer(topic), named.createSharedDurableConsumer(topic, name));
            plain.createProducer().send(topic, "news");
            consumers.forEach(consumer -> assertEquals("news", consumer.receiveBody(String.class, WAIT_MILLIS)));
        }
    }

    @Test
    default void aMissingRightCostsAMessageOfMessagingNoAttempt() {
        String name = messagingQueue();
        String out = messagingQueue();
        String[] rights = {"consume:" + name, "write-only:" + name, "consume:" + out};
        try (JMSContext jms = contextOf(JMSContext.SESSION_TRANSACTED, rights)) {
            jms.createProducer().send(jms.createQueue(name), "kept");
            jms.commit();
            assertEquals("kept", jms.createConsumer(jms.createQueue(name)).receiveBody(String.class, WAIT_MILLIS));
            jms.createProducer().send(jms.createQueue(out), "refused");
            assertNames(assertThrows(JMSRuntimeException.class, jms::commit), "write-only", out);
        }
        List<JMSException> reported = new CopyOnWriteArrayList<>();
        try (JMSContext jms = contextOf(JMSContext.AUTO_ACKNOWLEDGE, rights)) {
            JMSProducer producer = jms.createProducer();
            Queue target = jms.createQueue(out);
            jms.setExceptionListener(reported::add);
            jms.createConsumer(jms.createQueue(name)).setMessageListener(message -> producer.send(target, "refused"));
            awaitThat(() -> !reported.isEmpty());
            assertNames(reported.get(0), "write-only", out);
        }
        try (JMSContext jms = contextOf(JMSContext.AUTO_ACKNOWLEDGE, rights)) {
            assertEquals("kept", jms.createConsumer(jms.createQueue(name)).receiveBody(String.class, WAIT_MILLIS));
        }
    }

    private String queueWithAMessage() {
        String queue = Broker.unique("least");
        clientOf("admin").configure(queue, Map.of("retryLimit", 0, "maxDeliveries", 1));
        clientOf("write-only:" + queue).apply(new Step().push(queue, "work"));
        return queue;
    }

    private String messagingQueue() {
        String queue = Broker.unique("least");
        clientOf("admin").configure(queue, Map.of("ordered", false, "retryLimit", 0));
        return queue;
    }

    private void awaitDone(Consuming consumer, String out) {
        assertEquals(1, clientOf("consume:" + out).pop(Subscription.to(out, "g"), 10, Duration.ofMillis(WAIT_MILLIS)).size());
        awaitThat(() -> consumer.failure().isEmpty());
    }

    private static void awaitMissing(Consuming consumer, String right, String queue) {
        awaitThat(() -> consumer.failure().map(Exception::getMessage).filter(text -> text.contains(right) && text.contains(queue))
            .isPresent());
    }

    private static void assertNames(Exception refusal, String right, String queue) {
        assertTrue(refusal.getMessage().contains(right) && refusal.getMessage().contains(queue), refusal::toString);
    }

    private static void awaitThat(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofMillis(WAIT_MILLIS)).pollInterval(Duration.ofMillis(20)).until(condition);
    }

    private JMSContext contextOf(int mode, String... roles) {
        return new LockstepConnectionFactory(clientOf()).createContext("anybody", tokenOf(roles), mode);
    }

    private LockstepClient clientOf(String... roles) {
        String token = tokenOf(roles);
        return new LockstepClient(URI.create("http://localhost:" + server().httpPort()), () -> token);
    }

    private static String tokenOf(String... roles) {
        return TestCaller.token(Map.of("roles", List.of(roles)));
    }
}
