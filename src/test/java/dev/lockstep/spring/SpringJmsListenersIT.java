package dev.lockstep.spring;

import static dev.lockstep.spring.Application.assertSays;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.Gateway;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.CountingProxy;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.AbstractJmsListenerContainerFactory;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.SimpleJmsListenerContainerFactory;
import org.springframework.jms.config.SimpleJmsListenerEndpoint;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Each call of a {@code @JmsListener} is one transaction. */
class SpringJmsListenersIT extends OnSharedServer {
    static class Service {
        @Transactional
        public void fail() {
            throw new IllegalStateException("out of stock");
        }
    }

    /** Writes a row and sends a message. Its payload says what else it does. */
    static class Shop {
        private final List<String> calls = new CopyOnWriteArrayList<>();
        @Autowired
        private JdbcTemplate jdbc;
        @Autowired
        private JmsTemplate jms;
        @Autowired
        private Service service;
        @Value("${replies}")
        private String replies;
        @Value("${jobs}")
        private String jobs;

        public List<String> calls() {
            return calls;
        }

        String handle(String script, int delivery, Session session) throws Exception {
            calls.add(script + " " + delivery);
            jdbc.update("insert into spring_row (name) values (?)", script + " " + delivery);
            jms.convertAndSend(replies, "sent " + script);
            if (script.equals("always") || (script.equals("once") && delivery == 1) || (script.equals("twice") && calls.size() < 3)) {
                throw new IOException("no stamps");
            } else if (script.equals("rollback")) {
                if (session.getTransacted()) {
                    session.rollback();
                } else {
                    session.recover();
                }
            } else if (script.equals("catch")) {
                assertThrows(IllegalStateException.class, service::fail);
            } else if (script.startsWith("fetch")) {
                try (MessageConsumer consumer = session.createConsumer(session.createQueue(jobs + "-parts"))) {
                    calls.add(consumer.receive(60_000).getBody(String.class));
                }
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        // as a crash would, this gives back what the transaction has not acked
                        assertDoesNotThrow(session::recover);
                    }
                });
            } else if (script.equals("isolation")) {
                return jdbc.queryForObject("show transaction_isolation", String.class);
            } else if (script.equals("slow")) {
                jdbc.execute("select pg_sleep(30)");
            } else if (script.equals("late")) {
                await().atMost(Duration.ofMinutes(2)).until(() -> TestDatabase.ofTestServer().number(EXPIRED, jobs) == 1);
                throw new IOException("too late");
            }
            return "reply " + script;
        }
    }

    static class Plain extends Shop {
        @JmsListener(id = "shop", destination = "${jobs}")
        @SendTo("${replies}")
        public String run(String script, @Header("JMSXDeliveryCount") int delivery, Session session) throws Exception {
            return handle(script, delivery, session);
        }
    }

    static class Strict extends Shop {
        @JmsListener(destination = "${jobs}")
        @SendTo("${replies}")
        @Transactional(isolation = Isolation.SERIALIZABLE, timeout = 3)
        public String run(String script, @Header("JMSXDeliveryCount") int delivery, Session session) throws Exception {
            return handle(script, delivery, session);
        }
    }

    static class AtLeastOnce {
        final List<String> calls = new CopyOnWriteArrayList<>();

        public List<String> calls() {
            return calls;
        }

        private void note(String name, int delivery) {
            calls.add(name + " " + delivery + " " + TransactionSynchronizationManager.isActualTransactionActive());
            assertTrue(delivery > 1);
        }

        @JmsListener(destination = "${jobs}", selector = "kind = 'never'")
        @Transactional(propagation = Propagation.NEVER)
        public void never(@Header("JMSXDeliveryCount") int delivery) {
            note("never", delivery);
        }

        @JmsListener(destination = "${jobs}", selector = "kind = 'unsupported'")
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void unsupported(@Header("JMSXDeliveryCount") int delivery) {
            note("unsupported", delivery);
        }

        @JmsListener(destination = "${jobs}", selector = "kind = 'reading'")
        @Transactional(readOnly = true)
        public void reading(@Header("JMSXDeliveryCount") int delivery) {
            note("reading", delivery);
        }
    }

    public interface Subscriber {
        void onNews(String text);
    }

    static class BehindInterface implements Subscriber {
        @Autowired
        private JdbcTemplate jdbc;

        @Override
        @Transactional
        @JmsListener(destination = "${jobs}", subscription = "${jobs}")
        public void onNews(String text) {
            jdbc.update("insert into spring_row (name) values (?)", "subscriber " + text);
            assertEquals("good", text);
        }
    }

    /** The application's own container, of the kind that a property names. */
    static class Containers {
        final List<Throwable> handled = new CopyOnWriteArrayList<>();

        @Bean
        JmsListenerContainerFactory<?> jmsListenerContainerFactory(@Value("${container}") String kind, ConnectionFactory factory,
                                                                   PlatformTransactionManager database, ApplicationContext context) {
            DefaultJmsListenerContainerFactory polling = new DefaultJmsListenerContainerFactory();
            AbstractJmsListenerContainerFactory<?> containers = kind.equals("simple") ? new SimpleJmsListenerContainerFactory() : polling;
            containers.setConnectionFactory(factory);
            containers.setErrorHandler(failure -> {
                handled.add(failure);
                if (kind.equals("reporting")) {
                    context.getBean(JmsTemplate.class).convertAndSend(context.getEnvironment().getProperty("replies"), "report");
                }
            });
            containers.setSessionAcknowledgeMode(kind.equals("client") ? Session.CLIENT_ACKNOWLEDGE : Session.AUTO_ACKNOWLEDGE);
            if (kind.equals("database")) {
                polling.setTransactionManager(database);
            } else if (kind.equals("uncached")) {
                // a stop does not end the receive of such a container
                polling.setCacheLevel(DefaultMessageListenerContainer.CACHE_NONE);
                polling.setReceiveTimeout(60_000L);
            } else if (kind.equals("jms")) {
                polling.setTransactionManager((PlatformTransactionManager) context.getAutowireCapableBeanFactory()
                    .initializeBean(new JmsTransactionManager(factory), "jms"));
            }
            return containers;
        }
    }

    /** Calls a listener up to three times, and then answers for it. */
    static class Retries {
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor retries() {
            NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> {
                for (int i = 0; i < 3; i++) {
                    try {
                        return ((ProxyMethodInvocation) call).invocableClone().proceed() + "!";
                    } catch (IOException e) {
                        assertEquals("no stamps", e.getMessage());
                    }
                }
                return "fallback";
            });
            advisor.setMappedName("run");
            advisor.setClassFilter(Shop.class::isAssignableFrom);
            advisor.setOrder(0);
            return advisor;
        }
    }

    private static final String EXPIRED = """
        select count(*) from lockstep.open_message o join lockstep.partition p on p.id = o.partition_id
        join lockstep.queue q on q.id = p.queue_id where q.name = ? and o.due_at < now()""";

    private TestQueue jobs;
    private TestQueue replies;

    private Application application(int retryLimit) {
        Row.createTable();
        jobs = new TestQueue("ordered", false, "retryLimit", retryLimit);
        replies = new TestQueue();
        return new Application().withJms().with("jobs", jobs.name()).with("replies", replies.name());
    }

    /** Runs the scripts one after the other, and returns what they have sent. */
    private List<String> run(String... scripts) {
        for (String script : scripts) {
            jobs.push(script);
            await().atMost(Duration.ofMinutes(2)).until(() -> jobs.depth(Ack.QUEUE_MODE) == 0);
        }
        SqlSession.awaitMoved(TestDatabase.ofTestServer(), replies.name());
        return replies.drain("g");
    }

    private String deadLetters() {
        return jobs.deadLetters().stream().map(dead -> dead.path("errorMessage").asText()).toList().toString();
    }

    @SpringTest
    void aCallCommitsWithItsAckAndItsReplyInEveryContainer() {
        for (String kind : List.of("auto", "client", "simple", "database", "jms")) {
            try (Output output = new Output(); ConfigurableApplicationContext context =
                    application(1).with("container", kind).start(Plain.class, Service.class, Containers.class)) {
                assertEquals(List.of("sent ok", "reply ok", "sent once", "reply once"), run("ok", "once", "always", "rollback", "catch"),
                    kind);
                assertEquals(List.of("ok 1", "once 2"), Row.names(), kind);
                assertEquals(List.of("ok 1", "once 1", "once 2", "always 1", "always 2", "rollback 1", "rollback 2", "catch 1", "catch 2"),
                    context.getBean(Plain.class).calls(), kind);
                assertEquals(3, jobs.deadLetters().size(), kind);
                assertEquals(List.of(), output.linesWith("The pool has"), kind);
                assertTrue(deadLetters().contains("out of stock"), deadLetters());
                assertTrue(deadLetters().contains("no stamps") && deadLetters().contains("REQUIRES_NEW"), deadLetters());
                assertEquals(2, output.linesWith("give that part a transaction of its own").stream().filter(line -> line.contains("WARN"))
                    .count(), kind);
                assertSays("no stamps", context.getBean(Containers.class).handled.get(0));
            }
        }
    }

    @SpringTest
    void whatAnErrorHandlerSendsSurvivesTheNextFailure() {
        try (ConfigurableApplicationContext context =
                application(2).with("container", "reporting").start(Plain.class, Service.class, Containers.class)) {
            assertEquals(List.of("report", "report", "report", "sent ok", "reply ok"), run("always", "ok"));
            assertEquals(3, context.getBean(Containers.class).handled.size());
        }
    }

    @SpringTest
    void whatAListenerReceivesThroughItsSessionCommitsWithIt() {
        try (ConfigurableApplicationContext context =
                application(0).with("container", "auto").start(Plain.class, Service.class, Containers.class)) {
            List.of("first", "second").forEach(part -> context.getBean(JmsTemplate.class).convertAndSend(jobs.name() + "-parts", part));
            run("fetch", "fetch again");
            assertEquals(List.of("fetch 1", "first", "fetch again 1", "second"), context.getBean(Plain.class).calls());
        }
    }

    @SpringTest
    void aSubscriberBehindAnInterfaceAndAListenerThatIsRegisteredLateAreAtomicToo() {
        try (ConfigurableApplicationContext context = application(0).with("spring.aop.proxy-target-class", false)
                .with("spring.jms.pub-sub-domain", true).with("spring.jms.subscription-durable", true)
                .with("spring.jms.client-id", jobs.name()).start(BehindInterface.class)) {
            JmsListenerEndpointRegistry registry = context.getBean(JmsListenerEndpointRegistry.class);
            await().until(((DefaultMessageListenerContainer) registry.getListenerContainers().iterator().next())
                ::isRegisteredWithDestination);
            List.of("bad", "good").forEach(text -> context.getBean(JmsTemplate.class).convertAndSend(jobs.name(), text));

            SimpleJmsListenerEndpoint late = new SimpleJmsListenerEndpoint();
            late.setId("late");
            late.setDestination(jobs.name());
            late.setMessageListener(message -> {
                context.getBean(JdbcTemplate.class).update("insert into spring_row (name) values ('late')");
                throw new IllegalStateException("no stamps");
            });
            DefaultJmsListenerContainerFactory containers = new DefaultJmsListenerContainerFactory();
            containers.setConnectionFactory(context.getBean(ConnectionFactory.class));
            registry.registerListenerContainer(late, containers, true);
            run("job");
            String ofTopic = "/api/v1/dlq?queue=topic." + jobs.name();
            await().until(() -> Broker.ofTestServer().http().get(ofTopic).json().get("messages").size() == 1 && !Row.names().isEmpty());
            assertTrue(deadLetters().contains("no stamps"), deadLetters());
            assertEquals(List.of("subscriber good"), Row.names());
        }
    }

    @SpringTest
    void transactionalChoosesTheIsolationAndTheTimeout() {
        try (ConfigurableApplicationContext context = application(0).start(Strict.class, Service.class)) {
            assertEquals(List.of("sent isolation", "serializable"), run("isolation", "slow", "always"));
            assertEquals(List.of("isolation 1"), Row.names());
            assertEquals(List.of("isolation 1", "slow 1", "always 1"), context.getBean(Strict.class).calls());
            assertTrue(deadLetters().contains("canceling statement"), deadLetters());
        }
    }

    @SpringTest
    void someListenersRunAtLeastOnceWithoutATransactionOfOurs() {
        try (ConfigurableApplicationContext context =
                application(1).with("container", "auto").start(AtLeastOnce.class, Containers.class)) {
            List.of("never", "unsupported", "reading").forEach(kind -> jobs.push("", "headers", Map.of("kind", kind)));
            await().until(() -> jobs.depth(Ack.QUEUE_MODE) == 0);
            assertEquals(List.of("never 1 false", "never 2 false", "reading 1 true", "reading 2 true", "unsupported 1 false",
                "unsupported 2 false"), context.getBean(AtLeastOnce.class).calls().stream().sorted().toList());
        }
    }

    @SpringTest
    void adviceCommitsNoWorkOfAFailedCall() {
        try (ConfigurableApplicationContext context = application(0).start(Strict.class, Service.class, Retries.class)) {
            assertEquals(List.of("sent twice", "reply twice!", "fallback"), run("twice", "always"));
            assertEquals(List.of("twice 1"), Row.names());
            assertEquals(6, context.getBean(Strict.class).calls().size());
            assertEquals("[]", deadLetters());
        }
        try (ConfigurableApplicationContext context =
                application(0).with("container", "database").start(Plain.class, Service.class, Retries.class, Containers.class)) {
            assertEquals(List.of("sent ok", "reply ok!"), run("always", "ok"));
            assertEquals(List.of("ok 1"), Row.names());
            assertEquals(List.of("always 1", "ok 1"), context.getBean(Plain.class).calls());
        }
    }

    @SpringTest
    void aWaitingListenerHoldsNoConnectionAndGettingNoneCountsNoAttempt() throws Exception {
        try (Output output = new Output(); ConfigurableApplicationContext context = application(0).with("container", "auto")
                .with("spring.datasource.hikari.maximum-pool-size", 1).with("spring.datasource.hikari.connection-timeout", 1000)
                .start(Plain.class, Service.class, Containers.class)) {
            try (java.sql.Connection only = context.getBean(DataSource.class).getConnection()) {
                jobs.push("ok");
                await().until(() -> context.getBean(Containers.class).handled.size() >= 2);
                assertTrue(only.isValid(0));
            }
            await().until(() -> jobs.depth(Ack.QUEUE_MODE) == 0);
            assertEquals(List.of("ok 1"), Row.names());
            assertEquals(1, output.linesWith("The pool has").size());
        }
    }

    @SpringTest(BootVersion.THREE)
    void aMessageThatArrivesDuringAStopCountsNoAttempt() {
        try (ConfigurableApplicationContext context =
                application(0).with("container", "uncached").start(Plain.class, Service.class, Containers.class)) {
            DefaultMessageListenerContainer container =
                (DefaultMessageListenerContainer) context.getBean(JmsListenerEndpointRegistry.class).getListenerContainer("shop");
            run("first");
            await().until(() -> Thread.getAllStackTraces().values().stream().map(Arrays::toString)
                .anyMatch(stack -> stack.contains("JmsConsumer.receive") && stack.contains("DefaultMessageListenerContainer")));
            CompletableFuture<Boolean> stopped = new CompletableFuture<>();
            container.stop(() -> stopped.complete(true));
            jobs.push("second");
            await().until(stopped::isDone);
            assertEquals(List.of("first 1"), Row.names());
            container.setReceiveTimeout(500);
            container.start();
            await().until(() -> jobs.depth(Ack.QUEUE_MODE) == 0);
            assertEquals(List.of("first 1", "second 1"), Row.names());
        }
    }

    @SpringTest
    void aCallTakesOnlyTheRoundTripsOfItsWork() throws IOException {
        TestDatabase database = TestDatabase.ofTestServer();
        try (CountingProxy proxy = CountingProxy.to(database.port()); ConfigurableApplicationContext context = application(0)
                .with("spring.datasource.url", database.url().replace(":" + database.port() + "/", ":" + proxy.port() + "/"))
                .start(Plain.class, Service.class)) {
            run("first", CountingProxy.MARK);
            assertEquals(2, context.getBean(Plain.class).calls().size());
            // the ack, the row, the send, the reply and the commit
            await().until(proxy::markedTransactions, List.of(5)::equals);
        }
    }

    @SpringTest
    void busyListenersSharePopsAndMakeNoOtherCall() throws IOException {
        Application application = application(0).with("spring.jms.listener.min-concurrency", 8);
        List<String> scripts = IntStream.range(0, 400).mapToObj(i -> "job" + i).toList();
        jobs.pushAll(scripts);
        try (Gateway gateway = new Gateway(); ConfigurableApplicationContext context = application
                .with("lockstep.url", "http://localhost:" + gateway.port()).start(Plain.class, Service.class)) {
            List<String> calls = context.getBean(Plain.class).calls();
            await().atMost(Duration.ofMinutes(1)).until(() -> calls.size() >= scripts.size());

            assertTrue(gateway.calls("/") < scripts.size());
            assertEquals(scripts.stream().map(script -> script + " 1").sorted().toList(), calls.stream().sorted().toList());
        }
    }

    /** The lease takes 30 seconds, and the ack's lock keeps a test from shortening it. */
    @Tag("release")
    @SpringTest(BootVersion.THREE)
    void aFailureCountsAfterItsLeaseHasExpired() {
        try (Output output = new Output(); ConfigurableApplicationContext context = application(1)
                .with("spring.jms.listener.min-concurrency", 6).start(Plain.class, Service.class)) {
            assertEquals(List.of(), run("late"));
            assertEquals(2, context.getBean(Plain.class).calls().size(), context.getBean(Plain.class).calls()::toString);
            assertTrue(deadLetters().contains("too late"), deadLetters());
            assertEquals(List.of(), output.linesWith("A connection has a problem"));
        }
    }
}
