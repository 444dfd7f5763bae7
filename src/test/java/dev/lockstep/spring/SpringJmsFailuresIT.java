package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.spring.internal.observation.Observations;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.slf4j.MDC;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** What the failure of a {@code @JmsListener} means, and who learns of it. */
class SpringJmsFailuresIT extends OnSharedServer {
    private static final String TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    private static final String DEADLOCK = "do $$ begin raise 'deadlock' using errcode = '40P01'; end $$";

    /** Its payload says what it does. */
    static class Shop {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final List<String> seen = new CopyOnWriteArrayList<>();
        final List<DeadLetterEvent> dead = new CopyOnWriteArrayList<>();
        final CountDownLatch stopped = new CountDownLatch(1);
        @Autowired
        private JdbcTemplate jdbc;
        @Autowired
        private JmsTemplate jms;
        @Autowired
        private SpringJmsListenersIT.Service service;
        @Value("${replies}")
        private String replies;

        @JmsListener(id = "shop", destination = "${jobs}")
        void run(String script) throws InterruptedException {
            calls.add(script);
            jdbc.update("insert into spring_row (name) values (?)", script);
            boolean isEarly = Collections.frequency(calls, script) < 3;
            switch (script) {
                case "deadlock" -> jdbc.execute(isEarly ? DEADLOCK : "select 1");
                case "disconnect" -> jdbc.execute(isEarly ? "select pg_terminate_backend(pg_backend_pid())" : "select 1");
                case "deadlocks" -> jdbc.execute(DEADLOCK);
                case "send" -> jms.convertAndSend(replies, "sent");
                case "throw" -> throw new IllegalArgumentException("no stamps");
                case "catch method" -> assertThrows(IllegalStateException.class, service::fail);
                case "catch statement" -> assertThrows(DataAccessException.class, () -> jdbc.execute("select 1 / 0"));
                case "stop" -> {
                    stopped.await();
                    assertTrue(calls.size() > 1);
                }
                default -> seen.add("call " + MDC.get("messaging.destination.name"));
            }
        }

        @EventListener
        void note(DeadLetterEvent event) {
            dead.add(event);
        }
    }

    static class NotJoining {
        private final List<DeadLetterEvent> dead = new CopyOnWriteArrayList<>();

        public List<DeadLetterEvent> dead() {
            return dead;
        }

        @JmsListener(destination = "${jobs}")
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void run(String text) throws IOException {
            if (text.equals("throw")) {
                throw new IOException("no stamps", new IllegalStateException("the shop is closed"));
            }
        }

        @EventListener
        public void note(DeadLetterEvent event) {
            dead.add(event);
        }
    }

    static class Watchers {
        @Bean
        ObservationRegistry observations(ObjectProvider<Shop> shop) {
            ObservationRegistry registry = ObservationRegistry.create();
            registry.observationConfig().observationHandler(new ObservationHandler<Observations.Processing>() {
                @Override
                public boolean supportsContext(Observation.Context context) {
                    return context instanceof Observations.Processing;
                }

                @Override
                public void onStart(Observations.Processing context) {
                    shop.getObject().seen.add(context.getGetter().get(context.getCarrier(), "traceparent"));
                }
            });
            return registry;
        }

        @Bean
        ListenerInterceptor<String> tenants(Shop shop) {
            return new ListenerInterceptor<>() {
                @Override
                public String contextOf(Message message) {
                    return message.headers().get("tenant");
                }

                @Override
                public AutoCloseable open(String tenant) {
                    shop.seen.add(tenant + " " + TransactionSynchronizationManager.isActualTransactionActive());
                    return () -> shop.seen.add("closed " + Row.names().size());
                }
            };
        }
    }

    private TestQueue jobs;
    private TestQueue replies;

    /** Each failure that counts makes a dead letter. */
    private ConfigurableApplicationContext start(String container, Class<?> more) {
        Row.createTable();
        jobs = new TestQueue("ordered", false, "retryLimit", 0);
        replies = new TestQueue("maxBacklog", 1);
        return new Application().withJms().with("jobs", jobs.name()).with("replies", replies.name()).with("container", container)
            .start(Shop.class, SpringJmsListenersIT.Service.class, more);
    }

    private void run(String... scripts) {
        for (String script : scripts) {
            jobs.push(script);
            await().until(() -> jobs.depth(Ack.QUEUE_MODE) == 0);
        }
    }

    @SpringTest(BootVersion.THREE)
    void aDeadlockOrALostConnectionCountsOnlyTheTenthTime() {
        for (String container : List.of("auto", "database")) {
            try (ConfigurableApplicationContext context = start(container, SpringJmsListenersIT.Containers.class)) {
                run("deadlock", "disconnect", "deadlocks");

                assertEquals(List.of("deadlock", "disconnect"), Row.names(), container);
                assertEquals(3 + 3 + 10, context.getBean(Shop.class).calls.size(), container);
                assertEquals(1, jobs.deadLetters().size(), container);
            }
        }
    }

    @SpringTest(BootVersion.THREE)
    void aFullQueueCountsNoAttempt() {
        try (ConfigurableApplicationContext context = start("auto", SpringJmsListenersIT.Containers.class)) {
            replies.push("first");
            await().untilAsserted(() ->
                assertThrows(QueueFullDataAccessException.class, () -> Application.push(context, replies.name(), 2)));
            jobs.push("send");
            await().until(() -> context.getBean(Shop.class).calls.size() >= 2 || !jobs.deadLetters().isEmpty());

            replies.configure("maxBacklog", 0);

            await().until(() -> jobs.depth(Ack.QUEUE_MODE) == 0);
            assertEquals(List.of("send"), Row.names());
        }
    }

    @SpringTest(BootVersion.THREE)
    void aFailureDuringAStopCountsNoAttempt() throws InterruptedException {
        try (ConfigurableApplicationContext context = start("auto", SpringJmsListenersIT.Containers.class)) {
            JmsListenerEndpointRegistry registry = context.getBean(JmsListenerEndpointRegistry.class);
            jobs.push("stop");
            await().until(() -> context.getBean(Shop.class).calls.size() == 1);
            CountDownLatch ended = new CountDownLatch(1);

            registry.stop(ended::countDown);
            context.getBean(Shop.class).stopped.countDown();
            ended.await();
            registry.start();

            await().until(() -> jobs.depth(Ack.QUEUE_MODE) == 0);
            assertEquals(List.of("stop"), Row.names());
        }
    }

    @SpringTest
    void aDeadLetterIsLoggedAndPublishedWithTheApplicationsOwnException() {
        for (String container : List.of("auto", "database")) {
            try (Output output = new Output();
                 ConfigurableApplicationContext context = start(container, SpringJmsListenersIT.Containers.class)) {
                List<DeadLetterEvent> dead = context.getBean(Shop.class).dead;
                for (String script : List.of("throw", "catch method", "catch statement")) {
                    run(script);
                    await().until(() -> dead.stream().anyMatch(event -> event.message().as(String.class).equals(script)));
                }

                assertEquals(List.of("no stamps", "out of stock", "ERROR: division by zero"),
                    dead.stream().map(event -> event.cause().getMessage()).toList(), container);
                assertEquals(3, output.linesWith("Dead letter: the listener Shop.run").stream().filter(line -> line.contains("ERROR"))
                    .count(), container);
            }
        }
    }

    private void assertDeadLetterHasTheException(String variant) {
        run("throw", "return");
        assertEquals(List.of("java.io.IOException: no stamps"),
            jobs.deadLetters().stream().map(dead -> dead.path("errorMessage").asText()).toList(), variant);
    }

    @SpringTest
    void theDeadLetterOfAListenerThatDoesNotJoinHasItsException() {
        for (String container : List.of("auto", "simple", "database", "jms")) {
            jobs = new TestQueue("ordered", false, "retryLimit", 1);
            try (ConfigurableApplicationContext context = new Application().withJms().with("jobs", jobs.name()).with("container", container)
                    .start(NotJoining.class, SpringJmsListenersIT.Containers.class)) {
                assertDeadLetterHasTheException(container);
                List<DeadLetterEvent> dead = context.getBean(NotJoining.class).dead();
                await().until(() -> !dead.isEmpty());
                assertEquals(List.of("no stamps"), dead.stream().map(event -> event.cause().getMessage()).toList(), container);
                assertEquals(2, context.getBean(SpringJmsListenersIT.Containers.class).handled.size(), container);
            }
        }
    }

    @SpringTest
    void soHasThatOfAnApplicationWhoseMessagesCommitSeparately() {
        jobs = new TestQueue("ordered", false, "retryLimit", 1);
        try (ConfigurableApplicationContext context = new Application().withJms().with("lockstep.jms.transactional", false)
                .with("jobs", jobs.name()).start(NotJoining.class, SpringJmsContainersIT.Ours.class)) {
            assertDeadLetterHasTheException("transacted");
        }
    }

    @SpringTest
    void aCallHasItsInterceptorsItsMdcAndTheTraceOfAnyPush() {
        try (ConfigurableApplicationContext context = start("auto", Watchers.class)) {
            List<String> seen = context.getBean(Shop.class).seen;
            Broker.ofTestServer().http().send("POST", "/api/v1/push",
                Map.of("items", List.of(Map.of("queue", jobs.name(), "payload", "look", "headers", Map.of("tenant", "ann")))),
                Map.of("traceparent", TRACE));
            await().until(() -> seen.size() == 4);
            context.getBean(JmsTemplate.class).convertAndSend(jobs.name(), "see", message -> {
                message.setStringProperty("tenant", "bob");
                message.setStringProperty("traceparent", TRACE);
                return message;
            });
            await().until(() -> seen.size() == 8);

            String call = "call " + jobs.name();
            assertEquals(List.of("ann false", TRACE, call, "closed 1", "bob false", TRACE, call, "closed 2"), seen);
        }
    }
}
