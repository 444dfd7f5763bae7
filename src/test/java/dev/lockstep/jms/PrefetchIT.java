package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.Gateway;
import dev.lockstep.jms.message.Failures;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import jakarta.jms.Connection;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Busy consumers lease messages ahead, and the application sees no difference. */
@ArquillianTest
@RunAsClient
class PrefetchIT extends MessagingCase {
    private static final int BACKLOG = 200;
    /** Longer than a message may wait in a consumer. */
    private static final Duration A_WHILE = Duration.ofSeconds(1);

    /** Receives the numbers from 0 until the next one is prefetched, and returns that. Settles all but the last. */
    private int receiveUntilPrefetched(JMSConsumer consumer, Runnable settle) {
        for (int next = 0; next < BACKLOG - 10; next++) {
            assertCounted(consumer, next + ":1");
            if (isPrefetched(next + 1)) {
                return next + 1;
            }
            settle.run();
        }
        throw new AssertionError("nothing was prefetched");
    }

    /** Looks only at every seventh, because each look makes the consumer slow. */
    private boolean isPrefetched(int number) {
        return number % 7 == 0 && isLeased(number);
    }

    private boolean isLeased(int number) {
        return database.number("""
            select count(o.lease_id) from lockstep.open_message o join lockstep.partition p on p.id = o.partition_id
            join lockstep.queue q on q.id = p.queue_id where q.name = ? and o.message_offset = ?""", name, number) > 0;
    }

    private void sendNumbers(Consumer<JMSProducer> options) {
        try (JMSContext sender = factory.createContext(Session.SESSION_TRANSACTED)) {
            JMSProducer producer = sender.createProducer();
            options.accept(producer);
            IntStream.range(0, BACKLOG).forEach(i -> producer.send(queue, String.valueOf(i)));
            sender.commit();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Session.SESSION_TRANSACTED, Session.AUTO_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE, Session.DUPS_OK_ACKNOWLEDGE})
    void getsABacklogInOrderWithFewerPops(int mode) throws Exception {
        Gateway gateway = kept(new Gateway());
        fill(BACKLOG);

        assertCounted(kept(gateway.factory().createContext(mode)).createConsumer(queue), firstDeliveries(0, BACKLOG));

        assertTrue(gateway.calls("/pop/") < BACKLOG);
    }

    @Test
    void theSessionsOfAConnectionGetEachMessageOnce() throws Exception {
        List<String> sent = fill(1000);
        List<String> got = new CopyOnWriteArrayList<>();
        List<String> counts = new CopyOnWriteArrayList<>();
        Connection connection = started(factory);
        for (int i = 0; i < 8; i++) {
            connection.createSession(Session.DUPS_OK_ACKNOWLEDGE).createConsumer(queue).setMessageListener(message -> {
                counts.add(counted(message));
                got.add(text(message));
            });
        }

        await().until(() -> got.size() >= sent.size());

        awaitEachOnce(sent, got);
        assertEquals(List.of(), counts.stream().filter(one -> !one.endsWith(":1")).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"group and selector", "group and maxDeliveries", "selector", "maxDeliveries"})
    void leasesNothingAheadWith(String what) throws Exception {
        Gateway gateway = kept(new Gateway());
        sendNumbers(producer -> producer.setProperty("Kind", "a").setProperty(what.startsWith("group") ? "JMSXGroupID" : "Other", "a"));
        client.configure(name, Map.of("maxDeliveries", what.endsWith("maxDeliveries") ? 10 : 0));
        JMSContext session = kept(gateway.factory().createContext(Session.SESSION_TRANSACTED));
        JMSConsumer consumer = session.createConsumer(queue, what.endsWith("selector") ? "Kind = 'a'" : null);

        for (String expected : firstDeliveries(0, 30)) {
            assertCounted(consumer, expected);
            session.commit();
        }
        session.close();

        assertTrue(gateway.calls("/pop/") + gateway.calls("/pull/take") >= 30);
        assertEquals(0, gateway.calls("/pull/release"));
    }

    @Test
    void keepsTheOrderOfPriorities() throws Exception {
        sendNumbers(producer -> producer.setPriority(2));
        Step urgent = new Step();
        IntStream.range(BACKLOG, BACKLOG + 25).forEach(i -> urgent.push(Push.to(name, i).priority(8)));
        client.apply(urgent);
        JMSConsumer consumer = kept(factory.createContext(Session.CLIENT_ACKNOWLEDGE)).createConsumer(queue);

        assertCounted(consumer, firstDeliveries(BACKLOG, BACKLOG + 25));
        assertCounted(consumer, firstDeliveries(0, BACKLOG));
    }

    @ParameterizedTest
    @ValueSource(strings = {"idle", "stop", "close the consumer"})
    void releasesWhatItHasNotHandedOver(String how) throws Exception {
        Gateway gateway = kept(new Gateway());
        fill(BACKLOG);
        JMSContext session = kept(gateway.factory().createContext(Session.CLIENT_ACKNOWLEDGE));
        JMSConsumer consumer = session.createConsumer(queue);
        int next = receiveUntilPrefetched(consumer, () -> { });
        long pops = gateway.calls("/pop/");

        if (!how.equals("idle")) {
            Failures.run(how.equals("stop") ? session::stop : consumer::close);
        }

        await().atMost(SOON).until(() -> leased() == next);
        await().during(A_WHILE).until(() -> gateway.calls("/pop/") == pops);
        assertCounted(jms.createConsumer(queue), firstDeliveries(next, next + 5));
    }

    @Test
    void aListenerInALongJobReleasesOnceAndLeasesNothing() throws Exception {
        Gateway gateway = kept(new Gateway());
        fill(BACKLOG);
        CompletableFuture<Integer> slow = new CompletableFuture<>();
        Semaphore mayEnd = new Semaphore(0);
        List<String> heard = new CopyOnWriteArrayList<>();
        kept(gateway.factory().createContext(Session.CLIENT_ACKNOWLEDGE)).createConsumer(queue).setMessageListener(message -> {
            heard.add(counted(message));
            if (!slow.isDone() && isPrefetched(heard.size())) {
                slow.complete(heard.size());
                mayEnd.acquireUninterruptibly();
            }
        });
        kept((AutoCloseable) mayEnd::release);
        int handed = result(slow);

        await().atMost(SOON).until(() -> leased() == handed);
        long calls = gateway.calls("/pop/") + gateway.calls("/pull/release");
        await().during(A_WHILE).until(() -> gateway.calls("/pop/") + gateway.calls("/pull/release") == calls);
        mayEnd.release();

        await().untilAsserted(() -> assertEquals(List.of(firstDeliveries(0, BACKLOG)), heard));
    }

    @ParameterizedTest
    @CsvSource({"true, true, false", "true, false, true", "false, true, false", "false, false, false", "false, true, true"})
    void nothingOvertakesAMessageThatGoesBack(boolean isOfJms, boolean isTransacted, boolean isReleasedBefore) throws Exception {
        if (isOfJms) {
            sendNumbers(producer -> { });
        } else {
            fill(BACKLOG);
        }
        JMSContext session = kept(factory.createContext(isTransacted ? Session.SESSION_TRANSACTED : Session.CLIENT_ACKNOWLEDGE));
        JMSConsumer consumer = session.createConsumer(queue);
        int last = receiveUntilPrefetched(consumer, isTransacted ? session::commit : session::acknowledge) - 1;
        await().until(() -> !isReleasedBefore || leased() == 1);

        for (int delivery = 2; delivery <= 4; delivery++) {
            Failures.run(isTransacted ? session::rollback : session::recover);
            assertCounted(consumer, last + ":" + delivery);
        }

        assertCounted(consumer, firstDeliveries(last + 1, BACKLOG));
    }

    @Test
    void theNextSessionBeginsWithWhatAClosedOneHadNotAcknowledged() throws Exception {
        fill(BACKLOG);
        JMSContext session = kept(factory.createContext(Session.SESSION_TRANSACTED));
        int last = receiveUntilPrefetched(session.createConsumer(queue), session::commit) - 1;

        session.close();

        await().atMost(SOON).until(() -> leased() == 0);
        assertCounted(jms.createConsumer(queue), last + ":2", (last + 1) + ":1", (last + 2) + ":1");
    }

    @Test
    void anUnreadableMessageAmongThePrefetchedBecomesADeadLetter() throws Exception {
        fill(50);
        client.apply(new Step().push(Push.to(name, "garbled").header("jms-body", "unknown")).push(Push.to(name, 50)));

        assertCounted(kept(factory.createContext(Session.CLIENT_ACKNOWLEDGE)).createConsumer(queue), firstDeliveries(0, 51));

        assertEquals(List.of("garbled"), deadLetters(name));
    }

    @Test
    void anAutoAcknowledgeSessionGetsNothingBeforeItsLastAckIsConfirmed() throws Exception {
        Gateway gateway = kept(new Gateway());
        fill(BACKLOG);
        JMSConsumer consumer = kept(gateway.factory().createContext()).createConsumer(queue);
        assertCounted(consumer, firstDeliveries(0, 30));
        await().until(() -> !isLeased(29));
        // the answer of that ack may be held too
        gateway.hold("/transaction");

        List<Message> more = Stream.generate(() -> consumer.receive(100)).limit(2).takeWhile(message -> message != null).toList();

        assertTrue(more.size() <= 1, more::toString);
        gateway.letGo();
        assertCounted(consumer, firstDeliveries(30 + more.size(), 40));
    }

    @Test
    void aDupsOkSessionSharesCallsForItsAcks() throws Exception {
        Gateway gateway = kept(new Gateway());
        List<String> sent = fill(BACKLOG);

        assertCounted(kept(gateway.factory().createContext(Session.DUPS_OK_ACKNOWLEDGE)).createConsumer(queue),
            firstDeliveries(0, BACKLOG));

        awaitEachOnce(sent, sent);
        assertTrue(gateway.calls("/transaction") < BACKLOG);
    }

    @Test
    void anAbortedMessageDoesNotUndoTheAcksThatShareItsCall() throws Exception {
        jms.createConsumer(queue).close();
        Step step = new Step();
        IntStream.range(0, BACKLOG).forEach(i -> step.push(Push.to(name, i).transactionId("job" + i)));
        client.apply(step);
        List<String> heard = new CopyOnWriteArrayList<>();

        kept(factory.createContext(Session.DUPS_OK_ACKNOWLEDGE)).createConsumer(queue).setMessageListener(message -> {
            if (heard.size() % 40 == 39) {
                client.jobs().abort(name, "job" + text(message));
            }
            heard.add(counted(message));
        });

        await().atMost(SOON).until(() -> heard.size() == BACKLOG && leased() == 0);
        assertEquals(List.of(firstDeliveries(0, BACKLOG)), heard);
    }
}
