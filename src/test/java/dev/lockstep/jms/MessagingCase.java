package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.lockstep.client.Gateway;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.message.Failures;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;

/** A queue and a topic of its own for each test, a context to send with, and a gateway that can take the server away. */
abstract class MessagingCase {
    static final long PATIENCE = 60_000;
    /** Shorter than a lease, a lifetime and the client's patience, so that the end of none of these can pass for the work of a close. */
    static final Duration SOON = Duration.ofSeconds(20);

    final LockstepClient client = new LockstepClient(Gateway.SERVER);
    final LockstepConnectionFactory factory = new LockstepConnectionFactory(client);
    final Broker broker = Broker.ofTestServer();
    final TestDatabase database = TestDatabase.ofTestServer();
    final String name = Broker.unique("jms");
    final JMSContext jms = factory.createContext();
    final Queue queue = jms.createQueue(name);
    final Topic topic = jms.createTopic(name);

    private final List<AutoCloseable> opened = new CopyOnWriteArrayList<>(List.of(jms));

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void closeAll() throws Exception {
        Thread.interrupted();
        opened.stream().filter(Gateway.class::isInstance).map(Gateway.class::cast).forEach(gateway -> {
            gateway.set(Gateway.Mode.FORWARD);
            gateway.letGo();
        });
        for (AutoCloseable one : opened) {
            one.close();
        }
    }

    /** Closes it after the test. */
    <T extends AutoCloseable> T kept(T resource) {
        opened.add(0, resource);
        return resource;
    }

    Connection started(ConnectionFactory from) throws JMSException {
        Connection connection = kept(from.createConnection());
        connection.start();
        return connection;
    }

    static ConditionFactory await() {
        return Awaitility.await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20)).atMost(Duration.ofMillis(PATIENCE));
    }

    /** Runs it in a thread of its own. */
    static <T> CompletableFuture<T> aside(Failures.Call<T> call) {
        return CompletableFuture.supplyAsync(() -> Failures.get(call), task -> new Thread(task).start());
    }

    static <T> T result(Future<T> future) throws Exception {
        return future.get(PATIENCE, TimeUnit.MILLISECONDS);
    }

    /** The property {@code Kind} of each is its first letter. */
    void send(Destination to, String... texts) {
        Stream.of(texts).forEach(text -> jms.createProducer().setProperty("Kind", text.substring(0, 1)).send(to, text));
    }

    /** Pushes the numbers from 0 to the queue, and returns them. */
    List<String> fill(int count) throws JMSException {
        jms.createConsumer(queue).close();
        Step step = new Step();
        IntStream.range(0, count).forEach(i -> step.push(Push.to(name, i)));
        client.apply(step);
        return IntStream.range(0, count).mapToObj(String::valueOf).toList();
    }

    static String text(Message message) {
        return Failures.get(() -> message.getBody(String.class));
    }

    /** As {@code text:JMSXDeliveryCount}. */
    static String counted(Message message) {
        return Failures.get(() -> {
            int count = message.getIntProperty("JMSXDeliveryCount");
            assertEquals(count > 1, message.getJMSRedelivered());
            return text(message) + ":" + count;
        });
    }

    /** The numbers of this range, as {@link #counted} returns them. */
    static String[] firstDeliveries(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> i + ":1").toArray(String[]::new);
    }

    static void assertGets(JMSConsumer consumer, String... texts) {
        Stream.of(texts).forEach(text -> assertEquals(text, consumer.receiveBody(String.class, PATIENCE)));
        assertNull(consumer.receiveNoWait());
    }

    static void assertCounted(JMSConsumer consumer, String... texts) {
        Stream.of(texts).forEach(text -> assertEquals(text, counted(consumer.receive(PATIENCE))));
    }

    /** What waits in the queue, and is not leased. */
    List<String> browse(String selector) throws JMSException {
        return Collections.list((Enumeration<?>) jms.createBrowser(queue, selector).getEnumeration()).stream()
            .map(message -> text((Message) message)).toList();
    }

    /** Each of these numbers was handled or waits. A close leaves a slow pop behind, which may still lease one and give it back. */
    void awaitEachOnce(List<String> sent, List<String> handled) {
        await().atMost(SOON).untilAsserted(() -> {
            assertEquals(0, leased());
            assertEquals(sent, Stream.concat(handled.stream(), browse(null).stream())
                .sorted(Comparator.comparing(Integer::valueOf)).toList());
        });
    }

    /** How many messages of the queue are leased. */
    long leased() {
        return database.number("""
            select count(o.lease_id) from lockstep.open_message o join lockstep.partition p on p.id = o.partition_id
            join lockstep.queue q on q.id = p.queue_id where q.name = ?""", name);
    }

    /** How many subscriptions the topic has. */
    long groups() {
        return database.number("select count(*) from lockstep.consumer_group g join lockstep.queue q on q.id = g.queue_id where q.name = ?",
            "topic." + name);
    }

    List<String> deadLetters(String of) {
        return database.texts("select trim('\"' from payload) from lockstep.dead_letter where queue_id ="
            + " (select id from lockstep.queue where name = ?) order by 1", of);
    }
}
