package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.client.Gateway;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.TestQueue;
import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.SimpleJmsListenerContainerFactory;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Listeners that do not all fit into the pool take turns. */
class SpringPoolIT extends OnSharedServer {
    private static final String POOL = "spring.datasource.hikari.maximum-pool-size";

    /** Holds calls until it is opened, also those that are interrupted. */
    static class Gate {
        final AtomicInteger inside = new AtomicInteger();
        final AtomicInteger most = new AtomicInteger();
        final AtomicInteger groups = new AtomicInteger();
        final CompletableFuture<Boolean> open = new CompletableFuture<>();

        void pass(Runnable then) {
            most.accumulateAndGet(inside.incrementAndGet(), Math::max);
            try {
                open.join();
                then.run();
            } finally {
                inside.decrementAndGet();
            }
        }

        public String nextGroup() {
            return "g" + groups.getAndIncrement();
        }
    }

    static class Audit {
        @Autowired
        private JdbcTemplate jdbc;

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void write(String name) {
            jdbc.update("insert into spring_row (name) values (?)", name);
        }
    }

    static class Services {
        @Bean
        Gate gate() {
            return new Gate();
        }

        @Bean
        Audit audit() {
            return new Audit();
        }

        @Bean
        SimpleJmsListenerContainerFactory simple(ConnectionFactory factory) {
            SimpleJmsListenerContainerFactory containers = new SimpleJmsListenerContainerFactory();
            containers.setConnectionFactory(factory);
            return containers;
        }

        @Bean
        DefaultJmsListenerContainerFactory managed(ConnectionFactory factory, PlatformTransactionManager manager) {
            DefaultJmsListenerContainerFactory containers = new DefaultJmsListenerContainerFactory();
            containers.setConnectionFactory(factory);
            containers.setTransactionManager(manager);
            return containers;
        }
    }

    /** Each of its beans has a group of its own. */
    static class Part implements BeanNameAware {
        @Autowired
        private Gate gate;
        @Autowired
        private Audit audit;
        @Value("${afterCommit:false}")
        private boolean waitsAfterCommit;
        private String name;

        @Override
        public void setBeanName(String bean) {
            name = bean;
        }

        @LockstepListener(queue = "${events}", group = "#{@gate.nextGroup()}", timeout = "${timeout:}")
        void handle(String event, Transaction transaction) {
            Runnable work = () -> gate.pass(() -> audit.write(name + " " + event + " " + transaction.attempt()));
            if (!waitsAfterCommit) {
                work.run();
                return;
            }
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    work.run();
                }
            });
        }
    }

    static class Busy {
        @Autowired
        private Gate gate;
        @Autowired
        private Audit audit;

        @JmsListener(id = "busy", destination = "${jobs}", concurrency = "${sessions:10-10}",
            containerFactory = "${containers:jmsListenerContainerFactory}")
        public void run(String job, @Header("JMSXDeliveryCount") int delivery) {
            gate.pass(() -> audit.write(job + " " + delivery));
        }
    }

    static class Quiet {
        final List<String> calls = new CopyOnWriteArrayList<>();

        @LockstepListener(id = "quiet", queue = "${rare}", concurrency = "${concurrency:}", leaseSeconds = "3",
            messagesPerTransaction = "5")
        void handle(List<String> texts, Transaction transaction) {
            calls.add(texts + " " + transaction.attempt());
        }
    }

    static class Unreachable extends DriverManagerDataSource {
        final AtomicInteger checks = new AtomicInteger();

        @Override
        public Connection getConnection() throws SQLException {
            if (Arrays.toString(new Exception().getStackTrace()).contains(".checkDatabase(")) {
                checks.incrementAndGet();
            }
            throw new SQLException("the connection attempt has timed out", "08001");
        }
    }

    /** Opens the gate first, so that a test that fails does not wait for its calls. */
    private record Running(ConfigurableApplicationContext context) implements AutoCloseable {
        Gate gate() {
            return context.getBean(Gate.class);
        }

        List<String> quietCalls() {
            return context.getBean(Quiet.class).calls;
        }

        void awaitCalls(int running, int waiting) {
            await().until(() -> gate().inside.get() + waitingCalls() >= running + waiting && gate().inside.get() >= running);
            assertEquals(running, gate().inside.get());
        }

        @Override
        public void close() {
            gate().open.complete(true);
            context.close();
        }
    }

    private TestQueue events;
    private TestQueue jobs;
    private TestQueue rare;

    private static long waitingCalls() {
        return Thread.getAllStackTraces().values().stream().map(Arrays::toString)
            .filter(stack -> stack.contains("ListenerTurns") && stack.contains(".await(")).count();
    }

    private Application application(int modules) {
        Row.createTable();
        events = new TestQueue("retryLimit", 0);
        jobs = new TestQueue("ordered", false, "retryLimit", 0);
        rare = new TestQueue("ordered", false, "retryLimit", 0);
        return new Application().withJms().with("events", events.name()).with("jobs", jobs.name()).with("rare", rare.name())
            .initializedBy(context -> IntStream.range(0, modules)
                .forEach(i -> ((GenericApplicationContext) context).registerBean("module" + i, Part.class, Part::new)));
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    private static void awaitRows(List<String> expected) {
        await().atMost(Duration.ofMinutes(1)).until(() -> Row.names().size() >= expected.size());
        assertEquals(expected.stream().sorted().toList(), Row.names().stream().sorted().toList());
    }

    @SpringTest
    void fortyEightListenersRunOnAPoolOfTen() {
        try (Output output = new Output(); Running running = new Running(application(48).start(Services.class))) {
            events.pushAll(names("event", 3));
            running.awaitCalls(8, 40);
            running.gate().open.complete(true);

            awaitRows(names("module", 48).stream().flatMap(module -> names(module + " event", 3).stream()).map(row -> row + " 1").toList());
            assertEquals(8, running.gate().most.get());
            assertEquals(List.of(), events.deadLetters());
            assertEquals(List.of(), output.linesWith("WARN"));
        }
    }

    @SpringTest
    void tenJmsCallsLeaveRoomForTheirSecondTransactions() {
        for (String containers : List.of("jmsListenerContainerFactory", "simple")) {
            Application application = application(0).with("containers", containers)
                .with("spring.datasource.hikari.connection-timeout", 5000);
            try (Output output = new Output(); Running running = new Running(application.start(Services.class, Busy.class))) {
                jobs.pushAll(names("job", 20));
                running.awaitCalls(8, 2);
                running.gate().open.complete(true);

                awaitRows(names("job", 20).stream().map(row -> row + " 1").toList());
                assertEquals(8, running.gate().most.get());
                assertEquals(List.of(), output.linesWith("The pool has"));
            }
        }
    }

    @SpringTest
    void listenersThatFitTakeNoTurns() {
        try (Output output = new Output(); Running running = new Running(application(2).with(POOL, 14).start(Services.class, Busy.class))) {
            events.push("event");
            running.awaitCalls(2, 0);
            jobs.pushAll(names("job", 10));
            running.awaitCalls(12, 0);
            assertEquals(List.of(), output.linesWith("The pool has"));
        }
    }

    @SpringTest
    void aBusyListenerLeavesATurnToAQuietOne() {
        try (Running running = new Running(application(0).start(Services.class, Busy.class, Quiet.class))) {
            jobs.pushAll(names("job", 20));
            running.awaitCalls(7, 3);
            rare.push("rare");
            await().until(running::quietCalls, List.of("[rare] 1")::equals);
        }
    }

    @SpringTest
    void aStatedConcurrencyKeepsItsConnections() {
        try (Running running = new Running(application(9).with("concurrency", 3).start(Services.class, Quiet.class))) {
            events.push("event");
            running.awaitCalls(5, 4);
            rare.push("rare");
            await().until(running::quietCalls, List.of("[rare] 1")::equals);
        }
    }

    @SpringTest
    void aContainerWithATransactionManagerCountsAsStatedButOnlyWarns() {
        try (Output output = new Output()) {
            Application application = application(9).with("containers", "managed").with("sessions", "3-3");
            try (Running running = new Running(application.start(Services.class, Busy.class))) {
                events.push("event");
                running.awaitCalls(5, 4);
                jobs.pushAll(names("job", 3));
                running.awaitCalls(8, 4);
                assertEquals(List.of(), output.linesWith("The pool has"));
            }
            application(9).with("containers", "managed").with("sessions", "1-5").start(Services.class, Busy.class).close();
            assertEquals(1, output.linesWith("The pool has 10 connections, but needs 11").size());
        }
    }

    @SpringTest
    void theStartFailsWithoutRoomForFourTurnsUnlessOnlyJmsListenersLackIt() {
        application(9).with(POOL, 5).assertRefused("the pool has 5 connections, but needs 6", Services.class);
        application(9).with("concurrency", 5).assertRefused("the pool has 10 connections, but needs 11", Services.class, Quiet.class);
        application(9).with("lockstep.listener.concurrency", 1).assertRefused("the pool has 10 connections, but needs 11", Services.class);
        try (Output output = new Output();
             Running running = new Running(application(0).with("concurrency", 8).start(Services.class, Quiet.class, Busy.class))) {
            assertEquals(1, output.linesWith("The pool has 10 connections, but needs 11").size());
            running.gate().open.complete(true);
            jobs.push("job");
            awaitRows(List.of("job 1"));
        }
    }

    /** The holders are in a callback after their commit, where they still have their connections. */
    private Running withAllTurnsHeld() {
        Running running = new Running(application(4).with(POOL, 6).with("afterCommit", true).with("sessions", "1-1")
            .start(Services.class, Quiet.class, Busy.class));
        events.push("event");
        running.awaitCalls(4, 0);
        return running;
    }

    @SpringTest
    void aLongWaitIsLoggedAndKeepsItsLeaseAndItsList() {
        try (Output output = new Output(); Running running = withAllTurnsHeld()) {
            rare.pushAll(names("rare", 3));
            jobs.push("job");
            running.awaitCalls(4, 2);
            await().atMost(Duration.ofMinutes(1)).until(() -> !output.linesWith("The turns are held by").isEmpty());
            assertEquals(List.of(), rare.pop("consumerGroup", ""), "the lease of three seconds was renewed");
            running.gate().open.complete(true);

            await().until(() -> rare.depth(Ack.QUEUE_MODE) == 0 && jobs.depth(Ack.QUEUE_MODE) == 0);
            assertEquals(List.of("[rare0, rare1, rare2] 1"), running.quietCalls());
            assertTrue(Row.names().contains("job 1"), Row.names()::toString);
            List<String> warnings = output.linesWith("The turns are held by");
            assertEquals(1, warnings.size(), warnings::toString);
            names("module", 4).forEach(module -> assertTrue(warnings.get(0).contains(module + ".handle (1)"), warnings::toString));
        }
    }

    @SpringTest
    void aStopEndsTheWaitAndCostsNoAttempt() {
        try (Running running = withAllTurnsHeld()) {
            LockstepListeners listeners = running.context().getBean(LockstepListeners.class);
            JmsListenerEndpointRegistry containers = running.context().getBean(JmsListenerEndpointRegistry.class);
            rare.push("rare");
            jobs.push("job");
            running.awaitCalls(4, 2);

            CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> listeners.stop("quiet"), Thread::startVirtualThread);
            CompletableFuture<Boolean> jmsStopped = new CompletableFuture<>();
            containers.stop(() -> jmsStopped.complete(true));
            await().until(() -> stopped.isDone() && jmsStopped.isDone());
            assertEquals(4, running.gate().inside.get());

            running.gate().open.complete(true);
            listeners.start("quiet");
            containers.start();
            await().until(running::quietCalls, List.of("[rare] 1")::equals);
            await().until(() -> Row.names().contains("job 1"));
        }
    }

    @SpringTest
    void aMessageThatExpiresDuringTheWaitIsNotHandled() {
        try (Running running = withAllTurnsHeld()) {
            Duration life = Duration.ofSeconds(3);
            List.of(rare, jobs).forEach(queue -> queue.push("late", "ttlMs", life.toMillis(),
                "headers", Map.of("jms-expiration", Long.toString(System.currentTimeMillis() + life.toMillis()))));
            running.awaitCalls(4, 2);
            await().during(life).until(() -> waitingCalls() == 2);
            running.gate().open.complete(true);

            await().until(() -> rare.deadLetters().size() == 1 && jobs.deadLetters().size() == 1);
            assertEquals(List.of(), running.quietCalls());
            assertTrue(Row.names().stream().noneMatch(row -> row.startsWith("late")), Row.names()::toString);
        }
    }

    @SpringTest
    void aCallThatIgnoresItsTimeoutLosesItsTurnWithItsConnection() {
        try (Running running = new Running(application(9).with(POOL, 6).with("timeout", "100ms").start(Services.class))) {
            HikariDataSource pool = running.context().getBean(HikariDataSource.class);
            AtomicInteger mostInUse = new AtomicInteger();
            events.push("event");
            await().pollInterval(Duration.ofMillis(10)).until(() -> {
                mostInUse.accumulateAndGet(pool.getHikariPoolMXBean().getActiveConnections(), Math::max);
                return running.gate().inside.get() == 9;
            });
            assertTrue(mostInUse.get() <= 4, mostInUse + " connections were in use");
        }
    }

    @SpringTest
    void theStartWaitsOnlyOnceForAServerThatHasFallenSilent() throws IOException {
        String check = "/pull/check";
        try (Gateway gateway = new Gateway(); Running running = new Running(application(9).with("lockstep.listener.auto-startup", false)
                .with("lockstep.url", "http://localhost:" + gateway.port()).start(Services.class))) {
            gateway.hold(check);
            running.context().getBean(LockstepListeners.class).start();
            // each consumer checks its group again before its first pop
            await().until(() -> gateway.calls(check) >= 1 + 9);
            long calls = gateway.calls(check);
            gateway.letGo();
            assertEquals(1 + 9, calls);

            events.push("event");
            running.awaitCalls(8, 1);
        }
    }

    @SpringTest
    void theStartWaitsOnlyOnceForADatabaseThatIsAway() {
        try (Running running = new Running(application(9).start(Services.class, Unreachable.class, Busy.class))) {
            assertEquals(1, running.context().getBean(Unreachable.class).checks.get());
        }
    }
}
