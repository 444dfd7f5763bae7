package dev.lockstep.spring;

import static dev.lockstep.spring.Application.assertSays;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Leases;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.JmsException;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.core.MessageCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What JMS sessions do inside and outside the application's transactions. */
class SpringJmsSessionsIT extends OnSharedServer {
    record Parcel(int grams) implements Serializable {
    }

    static class Events {
        @TransactionalEventListener
        public void afterCommit(Runnable event) {
            event.run();
        }

        @Transactional
        public void join(Runnable method) {
            method.run();
        }
    }

    private interface Work {
        void run(TransactionStatus status) throws Exception;
    }

    private static final List<Integer> MODES =
        List.of(Session.AUTO_ACKNOWLEDGE, Session.DUPS_OK_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE, Session.SESSION_TRANSACTED);

    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String queue = Broker.unique("jms");
    private ConfigurableApplicationContext context;
    private JmsTemplate jms;
    private Connection connection;

    private void run(Application application, Work test, Class<?>... beans) throws Exception {
        Row.createTable();
        try (ConfigurableApplicationContext started = application.start(beans);
                Connection opened = started.getBean(ConnectionFactory.class).createConnection()) {
            context = started;
            connection = opened;
            jms = context.getBean(JmsTemplate.class);
            jms.setReceiveTimeout(60_000);
            connection.start();
            test.run(null);
        }
    }

    private void run(Work test) throws Exception {
        run(new Application().withJms().with("lockstep.jms.allowed-classes", "com.example.**," + Parcel.class.getName()), test);
    }

    private TransactionTemplate transactions() {
        return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    }

    private static void in(TransactionTemplate transactions, Work work) {
        transactions.executeWithoutResult(status -> {
            try {
                work.run(status);
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private void commit(Work work) {
        in(transactions(), work);
    }

    private void rollBack(Work work) {
        commit(status -> {
            work.run(status);
            status.setRollbackOnly();
        });
    }

    private void insert(String name) {
        context.getBean(JdbcTemplate.class).update("insert into spring_row (name) values (?)", name);
    }

    private void send(Session session, String text) throws JMSException {
        session.createProducer(session.createQueue(queue)).send(session.createTextMessage(text));
    }

    /** Takes all messages of the queue. The last one shows that none is still on its way. */
    private List<Object> drain() {
        SqlSession.awaitMoved(database, queue);
        jms.convertAndSend(queue, "end");
        return Stream.generate(() -> jms.receiveAndConvert(queue)).takeWhile(body -> !body.equals("end")).toList();
    }

    @SpringTest
    void aSendJoinsInEverySessionMode() throws Exception {
        run(none -> {
            for (int mode : MODES) {
                Session session = connection.createSession(mode);
                rollBack(status -> {
                    send(session, "undone");
                    if (session.getTransacted()) {
                        session.commit();
                    }
                });
                commit(status -> send(session, "kept " + mode));
            }
            assertEquals(MODES.stream().map(mode -> "kept " + mode).toList(), drain());
        });
    }

    @SpringTest
    void withFalseNothingJoins() throws Exception {
        run(new Application().withJms().with("lockstep.jms.transactional", false).initializedBy(starting -> starting.getBeanFactory()
            .registerSingleton("factory", new LockstepConnectionFactory(new LockstepClient(URI.create(Application.SERVER))))), none -> {
                rollBack(status -> jms.convertAndSend(queue, "sent"));
                assertEquals(List.of("sent"), drain());
            });
    }

    @SpringTest
    void aMessageArrivesAsOverHttp() throws Exception {
        run(none -> {
            jms.setExplicitQosEnabled(true);
            jms.setPriority(7);
            jms.setTimeToLive(600_000);
            jms.setDeliveryDelay(50);
            jms.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            for (Object body : List.of("caf\u00e9 \0", "{\"a\": 1.10}", new byte[] {0, -1}, Map.of("n", 5L), new Parcel(3))) {
                List<String> ids = new ArrayList<>();
                sendWithFields(body, ids);
                List<Object> overHttp = describe(jms.receive(queue), ids.get(0));
                commit(status -> sendWithFields(body, ids));
                assertEquals(overHttp, describe(jms.receive(queue), ids.get(1)));
            }
        });
    }

    private void sendWithFields(Object body, List<String> ids) throws JMSException {
        List<Message> sent = new ArrayList<>();
        jms.convertAndSend(queue, body, message -> {
            message.setStringProperty("JMSXGroupID", "ada");
            message.setStringProperty("region", "north");
            message.setLongProperty("Weight", 5);
            message.setJMSCorrelationID("order 7");
            message.setJMSType("parcel");
            message.setJMSReplyTo(connection.createSession().createQueue("replies"));
            sent.add(message);
            return message;
        });
        ids.add(sent.get(0).getJMSMessageID());
    }

    private List<Object> describe(Message message, String id) throws JMSException {
        assertEquals(id, message.getJMSMessageID());
        assertTrue(System.currentTimeMillis() >= message.getJMSDeliveryTime());
        Map<Object, Object> properties = new TreeMap<>();
        for (Object name : Collections.list((Enumeration<?>) message.getPropertyNames())) {
            properties.put(name, message.getObjectProperty((String) name));
        }
        Object body = jms.getMessageConverter().fromMessage(message);
        return List.of(body instanceof byte[] bytes ? Arrays.toString(bytes) : body, properties, message.getJMSPriority(),
            message.getJMSCorrelationID(), message.getJMSType(), message.getJMSReplyTo(), message.getJMSDeliveryMode(),
            message.getJMSExpiration() - message.getJMSTimestamp(), message.getJMSDeliveryTime() - message.getJMSTimestamp());
    }

    @SpringTest
    void prioritiesDelaysLifetimesAndTopicsTakeEffect() throws Exception {
        run(none -> {
            Session session = connection.createSession();
            MessageConsumer subscriber = session.createConsumer(session.createTopic(queue));
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            rollBack(status -> session.createProducer(session.createTopic(queue)).send(session.createTextMessage("undone")));
            commit(status -> {
                session.createProducer(session.createTopic(queue)).send(session.createTextMessage("news"));
                producer.send(session.createTextMessage("usual"));
                producer.send(session.createTextMessage("urgent"), DeliveryMode.PERSISTENT, 9, 0);
                producer.send(session.createTextMessage("expired"), DeliveryMode.PERSISTENT, 9, 1);
                producer.setDeliveryDelay(600_000);
                producer.send(session.createTextMessage("delayed"));
            });
            assertEquals("news", subscriber.receive(60_000).getBody(String.class));
            assertEquals(List.of("urgent", "usual"), drain());
        });
    }

    @SpringTest
    void aQueueThatWasDeletedIsCreatedAgainAfterOneFailure() throws Exception {
        run(none -> {
            commit(status -> jms.convertAndSend(queue, "first"));
            assertEquals(200, Broker.ofTestServer().http().delete("/api/v1/resources/queues/" + queue).status());
            assertSays("there is no queue", assertThrows(JmsException.class, () -> commit(status -> jms.convertAndSend(queue, "lost"))));
            commit(status -> jms.convertAndSend(queue, "second"));
            assertEquals(List.of("second"), drain());
        });
    }

    @SpringTest
    void withoutTheServerASendCommitsIfItsQueueExistsAndElseNothingDoes() throws Exception {
        Broker.ofTestServer().http().post("/api/v1/configure", Map.of("queue", queue));
        run(new Application().withJms().with("lockstep.url", Application.SERVER + "/nowhere"), none -> {
            for (String name : List.of("first", "second")) {
                commit(status -> {
                    insert(name);
                    jms.convertAndSend(queue, name);
                });
            }
            Runnable swallowed = () -> assertThrows(JmsException.class, () -> jms.convertAndSend(queue + "-missing", "swallowed"));
            assertSays("nothing was committed", assertThrows(UnexpectedRollbackException.class, () -> commit(status -> {
                insert("without its message");
                swallowed.run();
            })));
            assertSays("nothing was committed", assertThrows(UnexpectedRollbackException.class, () -> commit(status -> {
                insert("without the message of its last callback");
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCompletion() {
                        swallowed.run();
                    }
                });
            })));
        });
        assertEquals(List.of("first", "second"), Row.names());
        run(none -> assertEquals(List.of("first", "second"), drain()));
    }

    @SpringTest
    void aSwallowedSendUndoesAMethodThatAnEventListenerCalls() throws Exception {
        List<RuntimeException> refusals = new ArrayList<>();
        Runnable method = () -> {
            insert("without its message");
            assertThrows(JmsException.class, () -> jms.convertAndSend(queue, "swallowed"));
        };
        Runnable listener = () -> refusals.add(assertThrows(RuntimeException.class, () -> context.getBean(Events.class).join(method)));

        run(new Application().withJms().with("lockstep.url", Application.SERVER + "/nowhere"),
            none -> commit(status -> context.publishEvent(listener)), Events.class);

        assertEquals(List.of(), Row.names());
        assertSays("the transaction cannot commit", refusals.get(0));
        assertSays("a send has failed", refusals.get(0));
    }

    @SpringTest
    void aReadOnlyTransactionAndARequestSendAtOnce() throws Exception {
        run(none -> {
            TransactionTemplate readOnly = transactions();
            readOnly.setReadOnly(true);
            in(readOnly, status -> {
                jms.convertAndSend(queue, "read-only");
                status.setRollbackOnly();
            });
            assertEquals(List.of("read-only"), drain());

            Session server = connection.createSession();
            server.createConsumer(server.createQueue(queue)).setMessageListener(request -> reply(server, request));
            commit(status -> insert(jms.sendAndReceive(queue, session -> session.createTextMessage("?")).getBody(String.class)));
            assertEquals(List.of("!"), Row.names());
            server.close();

            Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
            rollBack(status -> {
                Message request = transacted.createTextMessage("undone");
                request.setJMSReplyTo(transacted.createTemporaryQueue());
                transacted.createProducer(transacted.createQueue(queue)).send(request);
                transacted.commit();
            });
            assertEquals(List.of(), drain());
        });
    }

    private void request(Session session, Destination replyTo, String text) throws JMSException {
        Message request = session.createTextMessage(text);
        request.setJMSReplyTo(replyTo);
        session.createProducer(session.createQueue(queue)).send(request);
    }

    private void answerRequests() throws JMSException {
        Session server = connection.createSession();
        server.createConsumer(server.createQueue(queue)).setMessageListener(request -> reply(server, request));
    }

    @SpringTest
    void aRequestJoinsIfItsSenderDoesNotWait() throws Exception {
        run(none -> {
            Session session = connection.createSession();
            Destination temporary = session.createTemporaryQueue();
            connection.createSession().createConsumer(temporary);
            Destination fixed = session.createQueue(queue + "-replies");
            session.createConsumer(fixed);
            for (Destination replyTo : List.of(temporary, fixed)) {
                rollBack(status -> request(session, replyTo, "undone"));
                commit(status -> request(session, replyTo, "kept"));
            }
            assertEquals(List.of("kept", "kept"), drain());
        });
    }

    @SpringTest
    void aSenderThatWaitsGetsItsReplyAtAnyIsolation() throws Exception {
        run(none -> {
            answerRequests();
            TransactionTemplate strict = transactions();
            strict.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
            in(strict, status -> {
                insert("first");
                insert(jms.sendAndReceive(queue, session -> session.createTextMessage("?")).getBody(String.class));
            });
            assertEquals(List.of("!", "first"), Row.names().stream().sorted().toList());
            for (int mode : List.of(Session.AUTO_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE)) {
                Session session = connection.createSession(mode);
                Destination earlier = session.createTemporaryQueue();
                MessageConsumer waiting = session.createConsumer(earlier);
                Work asking = status -> {
                    insert("asked " + UUID.randomUUID());
                    request(session, earlier, "?");
                    waiting.receive(60_000).acknowledge();
                    Destination created = session.createTemporaryQueue();
                    request(session, created, "?");
                    session.createConsumer(created).receive(60_000).acknowledge();
                    insert("answered " + UUID.randomUUID());
                };
                in(strict, asking);
                commit(finished -> afterCompletion(() -> commit(asking)));
            }
            assertEquals(4, Row.names().stream().filter(name -> name.startsWith("answered")).count());
        });
    }

    /** Fails if Spring renames {@code JmsTemplate.doSendAndReceive}. Only Spring 7 takes a fixed reply queue. */
    @SpringTest(BootVersion.FOUR)
    void sendAndReceiveGetsItsReplyFromAFixedQueue() throws Exception {
        run(none -> {
            answerRequests();
            Method ask = JmsTemplate.class.getMethod("sendAndReceive", String.class, String.class, MessageCreator.class);
            MessageCreator question = session -> session.createTextMessage("?");
            commit(status -> insert(((Message) ask.invoke(jms, queue, queue + "-replies", question)).getBody(String.class)));
            assertEquals(List.of("!"), Row.names());
        });
    }

    @SpringTest
    void waitingForTheReplyToARequestThatHasJoinedThrows() throws Exception {
        run(none -> {
            answerRequests();
            Session session = connection.createSession();
            Destination replies = session.createQueue(queue + "-replies");
            MessageConsumer waiting = session.createConsumer(replies);
            for (long timeout : List.of(1L, 10_000L)) {
                rollBack(status -> {
                    assertNull(waiting.receive(1));
                    request(session, replies, "?");
                    JMSException refusal = assertThrows(JMSException.class, () -> waiting.receive(timeout));
                    assertSays("sendAndReceive", refusal);
                    assertSays("NOT_SUPPORTED", refusal);
                });
            }
            commit(status -> request(session, replies, "?"));
            commit(status -> insert(waiting.receive(60_000).getBody(String.class)));
            assertEquals(List.of("!"), Row.names());
        });
    }

    @SpringTest
    void underAutosaveACaughtFailedSendRollsTheRowsBack() throws Exception {
        run(new Application().withJms().with("spring.datasource.hikari.data-source-properties.autosave", "always"), none -> {
            commit(status -> {
                insert("kept");
                jms.convertAndSend(queue, "kept");
            });
            assertThrows(UnexpectedRollbackException.class, () -> commit(status -> {
                insert("without its message");
                assertThrows(JmsException.class, () -> jms.convertAndSend(queue, new byte[790_000]));
            }));
            assertEquals(List.of(List.of("kept"), List.of("kept")), List.of(Row.names(), drain()));
        });
    }

    private static void reply(Session session, Message request) {
        try {
            Message reply = session.createTextMessage("!");
            reply.setJMSCorrelationID(Objects.requireNonNullElse(request.getJMSCorrelationID(), request.getJMSMessageID()));
            session.createProducer(request.getJMSReplyTo()).send(reply);
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The receives before each transaction lease a run, and leave acks in the background. */
    @SpringTest
    void anAckInATransactionLeavesNothingOfItsMessageGroupLeased() throws Exception {
        run(none -> {
            Session session = connection.createSession(Session.DUPS_OK_ACKNOWLEDGE);
            MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
            Broker.ofTestServer().push(IntStream.range(0, 60).mapToObj(i -> Broker.item(queue, "ada", null, i)).toList());
            Work next = new Work() {
                private int number;

                @Override
                public void run(TransactionStatus status) throws JMSException {
                    Message message = consumer.receive(60_000);
                    assertEquals(number++ + ":1", message.getBody(String.class) + ":" + message.getIntProperty("JMSXDeliveryCount"));
                }
            };
            for (int number = 0; number < 50; number++) {
                if (number % 25 < 20) {
                    next.run(null);
                    continue;
                }
                long own = number;
                commit(status -> {
                    next.run(status);
                    assertEquals(own, database.number("select c.lease_end from lockstep.cursor c join lockstep.partition p"
                        + " on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id where q.name = ?", queue));
                });
            }
        });
    }

    @SpringTest
    void aReceiveIsAckedInTheTransaction() throws Exception {
        run(none -> {
            for (int mode : MODES) {
                jms.convertAndSend(queue, "job");
                try (Session session = connection.createSession(mode)) {
                    // a selector takes its messages by another route
                    MessageConsumer consumer = session.createConsumer(session.createQueue(queue), mode % 2 == 0 ? "JMSPriority = 4" : null);
                    rollBack(status -> {
                        consumer.receive(60_000).acknowledge();
                        if (session.getTransacted()) {
                            session.commit();
                        }
                    });
                    commit(status -> {
                        Message again = consumer.receive(10_000);
                        assertEquals(2, again.getIntProperty("JMSXDeliveryCount"));
                        again.acknowledge();
                    });
                }
                Leases.end(queue);
                assertEquals(List.of(), drain());
            }

            jms.convertAndSend(queue, "not acknowledged");
            try (Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE)) {
                commit(status -> assertNotNull(session.createConsumer(session.createQueue(queue)).receive(60_000)));
            }
            assertEquals("not acknowledged", jms.receiveAndConvert(queue));
        });
    }

    @SpringTest
    void aReceiveGoesBackAtOnceWithItsSavepointOrItsOuterTransaction() throws Exception {
        run(none -> {
            jms.setReceiveTimeout(10_000);
            TransactionTemplate nested = transactions();
            nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
            jms.convertAndSend(queue, "job");
            commit(outer -> in(nested, status -> {
                assertEquals("job", jms.receiveAndConvert(queue));
                status.setRollbackOnly();
            }));
            rollBack(outer -> in(onOtherDataSource(true), status -> assertEquals("job", jms.receiveAndConvert(queue))));
            commit(outer -> {
                assertEquals("job", jms.receiveAndConvert(queue));
                in(nested, TransactionStatus::setRollbackOnly);
            });
            assertEquals(List.of(), drain());
        });
    }

    @SpringTest
    void aRollbackOrARecoveryStopsTheCommitWithJdbc() throws Exception {
        run(none -> assertSessionsStopCommits());
    }

    @SpringTest
    void aRollbackOrARecoveryStopsTheCommitWithJpa() throws Exception {
        run(withJpa(), none -> assertSessionsStopCommits());
    }

    private static Application withJpa() {
        return new Application().withJms().withJpa().initializedBy(starting -> AutoConfigurationPackages.register(
            (BeanDefinitionRegistry) starting.getBeanFactory(), Row.class.getPackageName()));
    }

    @SpringTest
    void aRollbackInACallbackStopsTheCommitOfAManagerThatIsNoBean() throws Exception {
        run(none -> {
            TransactionTemplate own = new TransactionTemplate(new JdbcTransactionManager(context.getBean(DataSource.class)));
            Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
            Work undoneSend = status -> {
                insert("undone");
                send(transacted, "undone");
                transacted.rollback();
            };
            assertThrows(UnexpectedRollbackException.class, () -> in(own, status -> beforeCommit(undoneSend)));
            assertEquals(List.of(List.of(), List.of()), List.of(Row.names(), drain()));
            assertThrows(UnexpectedRollbackException.class, () -> in(own, status -> {
                jms.convertAndSend(queue, "earlier");
                beforeCompletion(undoneSend);
            }));
            assertEquals(List.of(List.of(), List.of()), List.of(Row.names(), drain()));
        });
    }

    private void assertSessionsStopCommits() throws JMSException {
        Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
        Work undoneSend = status -> {
            insert("undone");
            send(transacted, "undone");
            transacted.rollback();
        };
        assertSays("was rolled back or recovered", assertThrows(IllegalStateException.class, () -> commit(undoneSend)));
        assertThrows(RuntimeException.class, () -> commit(status -> beforeCommit(undoneSend)));
        assertThrows(IllegalStateException.class, () -> commit(status -> beforeCompletion(undoneSend)));
        assertThrows(IllegalStateException.class, () -> commit(outer -> {
            in(onOtherDataSource(true), status -> send(transacted, "undone"));
            transacted.rollback();
        }));

        jms.convertAndSend(queue, "job");
        for (int mode : List.of(Session.AUTO_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE)) {
            try (Session session = connection.createSession(mode)) {
                assertSays("was rolled back or recovered", assertThrows(IllegalStateException.class, () -> commit(status -> {
                    insert("recovered");
                    assertNotNull(session.createConsumer(session.createQueue(queue)).receive(10_000));
                    session.recover();
                })));
            }
        }
        commit(status -> {
            insert("kept");
            send(transacted, "kept");
            transacted.commit();
            // as a pool does when it gets a session back
            transacted.rollback();
        });
        assertEquals(List.of("kept"), Row.names());
        assertEquals(List.of("job", "kept"), drain().stream().sorted().toList());
    }

    @SpringTest
    void aMethodThatJoinsAFinishedTransactionReceivesAndSendsWithItsRows() throws Exception {
        run(none -> {
            jms.setReceiveTimeout(10_000);
            Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
            for (int propagation : List.of(TransactionDefinition.PROPAGATION_REQUIRED, TransactionDefinition.PROPAGATION_NESTED)) {
                TransactionTemplate method = transactions();
                method.setPropagationBehavior(propagation);
                jms.convertAndSend(queue, "job");
                for (String name : List.of("undone", "kept " + propagation)) {
                    commit(finished -> afterCompletion(() -> in(method, status -> {
                        insert(name + " " + jms.receiveAndConvert(queue));
                        send(transacted, name);
                        if (name.equals("undone")) {
                            transacted.rollback();
                        }
                    })));
                }
                assertEquals(List.of("kept " + propagation), drain());
            }
            assertEquals(List.of("kept 0 job", "kept 6 job"), Row.names());
        });
    }

    @SpringTest
    void theCallbackOfAJoinedMethodObeysItsSessionsWithJdbc() throws Exception {
        run(none -> assertCallbacksObeySessions(this::inCallbackOfJoinedMethod));
    }

    @SpringTest
    void theCallbackOfAJoinedMethodObeysItsSessionsWithJpa() throws Exception {
        run(withJpa().with("spring.datasource.hikari.auto-commit", false),
            none -> assertCallbacksObeySessions(this::inCallbackOfJoinedMethod));
    }

    @SpringTest
    void theCallbackOfAManagerThatIsNoBeanObeysItsSessions() throws Exception {
        run(none -> {
            TransactionTemplate own = new TransactionTemplate(new JdbcTransactionManager(context.getBean(DataSource.class)));
            assertCallbacksObeySessions(work -> in(own, status -> afterCommit(work)));
        });
    }

    private void assertCallbacksObeySessions(Consumer<Work> inCallback) throws JMSException {
        Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
        try (Output log = new Output()) {
            inCallback.accept(none -> {
                insert("undone");
                send(transacted, "undone");
                transacted.rollback();
            });
            assertEquals(List.of(List.of(), List.of()), List.of(Row.names(), drain()));
            assertEquals(1, log.linesWith(ProgramBooks.LOSS_REPORT).size());

            inCallback.accept(none -> {
                insert("kept");
                send(transacted, "kept");
                transacted.commit();
                transacted.rollback();
            });
            assertEquals(List.of(List.of("kept"), List.of("kept")), List.of(Row.names(), drain()));
            assertEquals(1, log.linesWith(ProgramBooks.LOSS_REPORT).size());
        }
        jms.setReceiveTimeout(10_000);
        for (int mode : List.of(Session.AUTO_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE)) {
            jms.convertAndSend(queue, "job");
            try (Session session = connection.createSession(mode)) {
                inCallback.accept(none -> {
                    insert("recovered " + session.createConsumer(session.createQueue(queue)).receive(10_000).getBody(String.class));
                    session.recover();
                });
            }
            assertEquals("job", jms.receiveAndConvert(queue));
            assertEquals(List.of("kept"), Row.names());
        }
    }

    @SpringTest
    void aFailedSendInTheCallbackOfAJoinedMethodLeavesTheOthers() throws Exception {
        run(none -> {
            inCallbackOfJoinedMethod(callback -> {
                insert("first");
                jms.convertAndSend(queue, "first");
                assertThrows(JmsException.class, () -> jms.convertAndSend(queue, new byte[790_000]));
            });
            assertEquals(List.of(List.of("first"), List.of("first")), List.of(Row.names(), drain()));
        });
    }

    private void inCallbackOfJoinedMethod(Work work) {
        commit(finished -> afterCompletion(() -> commit(method -> afterCommit(work))));
    }

    private static void afterCommit(Work work) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                assertDoesNotThrow(() -> work.run(null));
            }
        });
    }

    private static void afterCompletion(Runnable listener) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                listener.run();
            }
        });
    }

    private void beforeCommit(Work work) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                commit(work);
            }
        });
    }

    private void beforeCompletion(Work work) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCompletion() {
                commit(work);
            }
        });
    }

    private TransactionTemplate onOtherDataSource(boolean isBean) {
        JdbcTransactionManager other = new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:other"));
        if (isBean) {
            context.getBeanFactory().initializeBean(other, "other");
        }
        return new TransactionTemplate(other);
    }

    @SpringTest
    void whatCannotBeAtomicIsRefused() throws Exception {
        run(none -> {
            jms.convertAndSend(queue, "job");
            for (boolean isBean : List.of(true, false)) {
                for (Work use : List.<Work>of(status -> jms.convertAndSend(queue, "refused"), status -> jms.receive(queue))) {
                    assertSays("not on Lockstep's data source", assertThrows(JmsException.class, () -> in(onOtherDataSource(isBean), use)));
                }
            }
            assertEquals(1, jms.receive(queue).getIntProperty("JMSXDeliveryCount"));

            String encrypted = new TestQueue("encryptionEnabled", true).name();
            for (Work send : List.<Work>of(status -> jms.convertAndSend(encrypted, "secret"),
                    status -> jms.convertAndSend(queue, new byte[790_000]))) {
                assertThrows(UnexpectedRollbackException.class, () -> commit(status -> {
                    insert("undone");
                    assertSays("Send it outside", assertThrows(JmsException.class, () -> send.run(status)));
                }));
            }
            assertEquals(List.of(), Row.names());
            jms.convertAndSend(queue, new byte[790_000]);
            commit(status -> jms.convertAndSend(queue, new byte[780_000]));
            assertEquals(List.of(790_000, 780_000), drain().stream().map(body -> ((byte[]) body).length).toList());
        });
    }
}
