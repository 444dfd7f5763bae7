package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.Gateway;
import dev.lockstep.jms.message.Failures;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Leases;
import jakarta.jms.Connection;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A busy consumer leases several messages of a message group at once, and the application sees no difference. */
@ArquillianTest
@RunAsClient
class RunsIT extends MessagingCase {
    private static final int BACKLOG = 120;
    /** A cold server commits so slowly that a consumer leases no runs at first. */
    private static final int WARM_UP = 800;
    private static final String CURSORS = " from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id"
        + " join lockstep.queue q on q.id = p.queue_id where q.name = ?";

    private Gateway gateway;
    private JMSContext session;
    private JMSConsumer consumer;

    @BeforeEach
    void createQueue() throws IOException {
        gateway = kept(new Gateway());
        jms.createConsumer(queue).close();
    }

    private void fillGroup(String group, UnaryOperator<Push> options) {
        fillGroup(group, BACKLOG, options);
    }

    private void fillGroup(String group, int messages, UnaryOperator<Push> options) {
        Step step = new Step();
        IntStream.range(0, messages).forEach(i -> step.push(options.apply(Push.to(name, i).partition(group).transactionId("job" + i))));
        client.apply(step);
    }

    private void open(int mode) {
        session = kept(gateway.factory().createContext(mode));
        consumer = session.createConsumer(queue);
    }

    private void fillAndOpen(int mode) {
        fillGroup("a", WARM_UP + BACKLOG, push -> push);
        open(mode);
    }

    private void settle() {
        Failures.run(session.getTransacted() ? session::commit : session::acknowledge);
    }

    private void receiveAndSettle(int from, int to) {
        for (String expected : firstDeliveries(from, to)) {
            assertCounted(consumer, expected);
            settle();
        }
    }

    /** Receives until two messages are leased behind one, and returns that one. Settles all before it. */
    private int receiveIntoARun() {
        for (int number = 0; number < WARM_UP; number++) {
            assertCounted(consumer, number + ":1");
            if (number % 5 == 4 && lastLeased() > number + 1) {
                return number;
            }
            settle();
        }
        throw new AssertionError("no run was leased");
    }

    /** -1 without a lease. */
    private long lastLeased() {
        return database.number("select coalesce(max(c.lease_end), -1)" + CURSORS, name);
    }

    private long lastAcknowledged() {
        return database.number("select coalesce(max(c.committed), -1)" + CURSORS, name);
    }

    private void awaitAcknowledged(int last) {
        await().atMost(SOON).until(() -> lastAcknowledged() == last);
    }

    @ParameterizedTest
    @ValueSource(ints = {Session.SESSION_TRANSACTED, Session.AUTO_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE, Session.DUPS_OK_ACKNOWLEDGE})
    void sharesPopsAndOnlyWithDupsOkAcks(int mode) {
        fillAndOpen(mode);
        int warm = receiveIntoARun();
        settle();
        awaitAcknowledged(warm);
        long popsBefore = gateway.calls("/pop/");
        long acksBefore = gateway.calls("/transaction");

        receiveAndSettle(warm + 1, warm + 1 + BACKLOG);

        awaitAcknowledged(warm + BACKLOG);
        long pops = gateway.calls("/pop/") - popsBefore;
        long acks = gateway.calls("/transaction") - acksBefore;
        assertTrue(pops < BACKLOG / 2, pops + " pops");
        assertTrue(mode == Session.DUPS_OK_ACKNOWLEDGE ? acks < BACKLOG / 2 : acks == BACKLOG, acks + " calls with acks");
    }

    @ParameterizedTest
    @ValueSource(ints = {Session.AUTO_ACKNOWLEDGE, Session.DUPS_OK_ACKNOWLEDGE})
    void theSessionsOfAConnectionKeepTheOrderOfEachGroup(int mode) throws Exception {
        List<String> groups = List.of("a", "b", "c");
        groups.forEach(group -> fillGroup(group, push -> push.header("kind", group)));
        Map<String, List<String>> heard = new ConcurrentHashMap<>();
        groups.forEach(group -> heard.put(group, new CopyOnWriteArrayList<>()));
        Connection connection = started(factory);

        for (int i = 0; i < 2; i++) {
            Session shared = connection.createSession(mode);
            for (int j = 0; j < 2; j++) {
                shared.createConsumer(queue).setMessageListener(message ->
                    heard.get(Failures.get(() -> message.getStringProperty("kind"))).add(counted(message)));
            }
        }

        await().atMost(SOON).until(() -> database.number("select count(*)" + CURSORS + " and c.committed = ?", name, BACKLOG - 1) == 3);
        groups.forEach(group -> assertEquals(List.of(firstDeliveries(0, BACKLOG)), heard.get(group)));
    }

    @ParameterizedTest
    @CsvSource({"idle, 1", "stop, 1", "close, 1", "idle, 3", "stop, 3", "close, 3"})
    void givesTheRestBackAndRepeatsNothing(String how, int mode) {
        fillAndOpen(mode);
        int last = receiveIntoARun();

        end(how);

        await().atMost(SOON).until(() -> lastLeased() == -1);
        assertCounted(jms.createConsumer(queue), firstDeliveries(last + 1, last + 5));
    }

    /** The client gives a call up at once, so the outage outlasts its patience. */
    @Test
    void releasesTheRestAfterAnOutage() {
        fillGroup("a", WARM_UP + BACKLOG, push -> push);
        session = kept(new LockstepConnectionFactory(gateway.client(Duration.ZERO)).createContext(Session.SESSION_TRANSACTED));
        consumer = session.createConsumer(queue);
        gateway.refuse(503, body -> body.contains("\"offsets\"") || body.contains("\"lastOffset\""));
        int last = receiveIntoARun();
        session.commit();
        long refused = gateway.calls("/pull/release");
        consumer.close();
        await().atMost(SOON).until(() -> gateway.calls("/pull/release") > refused);

        gateway.refuse(503, _ -> false);

        await().atMost(SOON).until(() -> lastLeased() == -1);
        assertCounted(jms.createConsumer(queue), firstDeliveries(last + 1, last + 5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"idle", "stop", "close"})
    void keepsOnlyTheMessageThatIsNotCommitted(String how) {
        fillAndOpen(Session.SESSION_TRANSACTED);
        int last = receiveIntoARun();

        end(how);

        await().atMost(SOON).until(() -> lastLeased() == last);
        JMSConsumer other = jms.createConsumer(queue);
        assertNull(other.receiveNoWait());
        session.commit();
        assertEquals((last + 1) + ":1", counted(other.receiveNoWait()));
    }

    private void end(String how) {
        if (!how.equals("idle")) {
            Failures.run(how.equals("stop") ? session::stop : consumer::close);
        }
    }

    @Test
    void aCommitReleasesTheRestIfTheLeaseWasNotShortened() {
        gateway.without("/api/v1/pull/shorten");
        fillAndOpen(Session.SESSION_TRANSACTED);
        int last = receiveIntoARun();
        consumer.close();

        session.commit();

        await().atMost(SOON).until(() -> lastLeased() == -1);
        assertCounted(jms.createConsumer(queue), firstDeliveries(last + 1, last + 5));
    }

    @ParameterizedTest
    @ValueSource(ints = {Session.SESSION_TRANSACTED, Session.CLIENT_ACKNOWLEDGE})
    void aRollbackCountsOnlyForItsOwnMessage(int mode) {
        fillAndOpen(mode);
        int last = receiveIntoARun();

        for (int delivery = 2; delivery <= 3; delivery++) {
            Failures.run(session.getTransacted() ? session::rollback : session::recover);
            assertCounted(consumer, last + ":" + delivery);
        }

        settle();
        receiveAndSettle(last + 1, last + 15);
    }

    @Test
    void theNextSessionBeginsWithWhatAClosedOneHadNotCommitted() {
        fillAndOpen(Session.SESSION_TRANSACTED);
        int last = receiveIntoARun();

        session.close();

        await().atMost(SOON).until(() -> lastLeased() == -1);
        assertCounted(jms.createConsumer(queue), last + ":2", (last + 1) + ":1", (last + 2) + ":1");
    }

    /** The acks of {@code DUPS_OK_ACKNOWLEDGE} are still under way when the listener throws. */
    @ParameterizedTest
    @ValueSource(ints = {Session.AUTO_ACKNOWLEDGE, Session.DUPS_OK_ACKNOWLEDGE})
    void failuresKeepTheirPlaceAndCostNoOtherDelivery(int mode) {
        client.configure(name, Map.of("retryLimit", 1));
        fillGroup("a", push -> "job100".equals(push.transactionId()) ? push.header("jms-body", "unknown") : push);
        List<String> heard = new CopyOnWriteArrayList<>();
        open(mode);

        consumer.setMessageListener(message -> {
            heard.add(counted(message));
            if (List.of("40:1", "70:1", "70:2").contains(heard.getLast())) {
                throw new IllegalStateException("the listener fails");
            }
        });

        awaitAcknowledged(BACKLOG - 1);
        assertEquals(IntStream.range(0, BACKLOG).filter(i -> i != 100).boxed()
            .flatMap(i -> i == 40 || i == 70 ? Stream.of(i + ":1", i + ":2") : Stream.of(i + ":1")).toList(), heard);
        assertEquals(List.of("100", "70"), deadLetters(name));
    }

    @Test
    void aSessionStillGetsOneMessageOfAGroupForEachCommit() {
        fillAndOpen(Session.SESSION_TRANSACTED);
        int last = receiveIntoARun();

        assertNull(consumer.receiveNoWait());

        session.commit();
        assertEquals((last + 1) + ":1", counted(consumer.receiveNoWait()));
    }

    @Test
    void aSessionThatCommitsSeveralMessagesLeasesNoRuns() {
        Stream.of("a", "b").forEach(group -> fillGroup(group, push -> push));
        open(Session.SESSION_TRANSACTED);

        for (String expected : firstDeliveries(0, 15)) {
            assertCounted(consumer, expected, expected);
            session.commit();
        }
        session.close();

        assertEquals(0, gateway.calls("/pull/shorten") + gateway.calls("/pull/release"));
    }

    @Test
    void nothingOfARunFollowsACommitThatHasLostItsLease() {
        fillAndOpen(Session.SESSION_TRANSACTED);
        int last = receiveIntoARun();
        Leases.end(name);
        JMSContext other = kept(factory.createContext(Session.SESSION_TRANSACTED));
        assertCounted(other.createConsumer(queue), last + ":2");

        assertThrows(TransactionRolledBackRuntimeException.class, session::commit);

        assertNull(consumer.receiveNoWait());
        other.commit();
        assertCounted(consumer, (last + 1) + ":1");
    }

    @Test
    void nothingOfARunFollowsAnAutomaticAckThatHasFailed() {
        fillAndOpen(Session.AUTO_ACKNOWLEDGE);
        int next = receiveIntoARun() + 1;
        gateway.refuse(403, body -> body.contains("\"job" + next + "\""));

        assertCounted(consumer, next + ":1");

        assertNull(consumer.receiveNoWait());
        Leases.end(name);
        assertCounted(jms.createConsumer(queue), next + ":2", (next + 1) + ":1");
    }

    /** To the server, a consumer whose calls no longer arrive has crashed. */
    @Test
    void aCrashOfAnAutoAcknowledgeSessionRepeatsOneMessage() {
        fillAndOpen(Session.AUTO_ACKNOWLEDGE);
        int last = receiveIntoARun();
        awaitAcknowledged(last);
        gateway.set(Gateway.Mode.FREEZE);

        List<Message> more = Stream.generate(() -> consumer.receive(100)).limit(2).takeWhile(Objects::nonNull).toList();

        assertTrue(more.size() <= 1, more::toString);
        Leases.end(name);
        JMSConsumer other = jms.createConsumer(queue);
        assertEquals(String.valueOf(last + 1), text(other.receive(PATIENCE)));
        assertCounted(other, firstDeliveries(last + 2, last + 6));
    }
}
