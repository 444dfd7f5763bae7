package dev.lockstep.spring;

import static dev.lockstep.spring.Application.push;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.spring.SpringDiscoveryIT.Mails;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.Json;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.testkit.TestedLockstep;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.test.context.DynamicPropertyRegistrar;
import org.springframework.test.context.support.DynamicPropertyRegistrarBeanInitializer;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

/** An application that names no server: it gets one, or does without. */
@Tag("release")
class SpringTestServerIT extends OnSharedServer {
    private static final String ARCHIVE = "lockstep.archive";
    private static final String H2 = "jdbc:h2:mem:lockstep";

    record Order(String name) {
    }

    static class OwnTemplate {
        @Bean
        LockstepTemplate template(LockstepClient client, DataSource database, PayloadConverter payloads) {
            return new LockstepTemplate(client, database, payloads);
        }
    }

    @Import(DynamicPropertyRegistrarBeanInitializer.class)
    static class LateUrl {
        @Bean
        DynamicPropertyRegistrar url() {
            return properties -> properties.add("lockstep.url", () -> Application.SERVER);
        }
    }

    static class FromNow {
        final List<Integer> numbers = new CopyOnWriteArrayList<>();

        @LockstepListener(queue = "${queue}", group = "g", fromNow = true)
        void add(int number) {
            numbers.add(number);
        }
    }

    private final Application application = Application.unconfigured().with("queue", "mails");

    @SpringTest
    @Tag("sample")
    void withoutLockstepPushesAreRecorded() {
        application.with("lockstep.enabled", "off");
        withArchive("none is needed", () -> {
            assertRecords(Mails.class);
            assertRecords(Mails.class, OwnTemplate.class);
        });
    }

    private void assertRecords(Class<?>... beans) {
        try (Output output = new Output(); ConfigurableApplicationContext context = application.start(beans)) {
            assertEquals(1, output.linesWith("Nothing is delivered").size());
            assertFalse(context.containsBean("lockstepHealthIndicator"));
            assertEquals("LOCKSTEP", context.getBean(JdbcTemplate.class).queryForObject("select 'LOCKSTEP' from dual", String.class));
            LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
            RecordedPushes recorded = context.getBean(RecordedPushes.class);
            push(context, "mails", new Order("kept"));
            push(context, "others", new Order("other"));
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                lockstep.push("mails", new Order("undone"), push -> push.partition("ada"));
                assertEquals("ada", recorded.to("mails").get(1).partition());
                status.setRollbackOnly();
            });
            assertThrows(IllegalTransactionStateException.class, () -> lockstep.push("mails", new Order("outside")));
            assertEquals(List.of(new Order("kept")), recorded.payloads("mails", Order.class));
            assertEquals(List.of(), context.getBean(Mails.class).get());
        }
    }

    @SpringTest
    void aListIsRecordedWhollyOrNotAtAll() {
        try (ConfigurableApplicationContext context = application.with("lockstep.enabled", false).start()) {
            LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
            RecordedPushes recorded = context.getBean(RecordedPushes.class);
            TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
            transactions.executeWithoutResult(status -> {
                lockstep.pushAll("numbers", List.of(1, 2), (push, n) -> push.priority(n));
                assertThrows(ArithmeticException.class,
                    () -> lockstep.pushAll("numbers", List.of(1, 0), (push, n) -> push.priority(1 / n)));
            });
            transactions.executeWithoutResult(status -> {
                lockstep.pushAll("numbers", List.of(3, 4));
                status.setRollbackOnly();
            });
            assertThrows(IllegalTransactionStateException.class, () -> lockstep.pushAll("numbers", List.of(5)));
            assertEquals(List.of(1, 2), recorded.to("numbers").stream().map(Push::priority).toList());

            List<Integer> many = IntStream.rangeClosed(0, RecordedPushes.MOST).boxed().toList();
            transactions.executeWithoutResult(status -> lockstep.pushAll("numbers", many));
            assertEquals(many.subList(1, many.size()), recorded.payloads("numbers", Integer.class));
        }
    }

    @SpringTest
    void timersAreRecordedToo() {
        try (ConfigurableApplicationContext context = application.with("lockstep.enabled", false).start()) {
            LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
            TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
            Timer.Schedule kept = Timer.schedule("mails", "kept", Duration.ofHours(1), "t", 1);
            transactions.executeWithoutResult(status -> {
                lockstep.timer(kept);
                lockstep.timer(Timer.schedule("mails", "cancelled", Duration.ofHours(1), "t", 1));
                assertTrue(lockstep.timer(Timer.cancel("mails", "cancelled")));
                assertFalse(lockstep.timer(Timer.cancel("mails", "cancelled")));
            });
            transactions.executeWithoutResult(status -> {
                lockstep.timer(Timer.cancel("mails", "kept"));
                status.setRollbackOnly();
            });
            assertEquals(List.of(kept), context.getBean(RecordedPushes.class).timers("mails"));
        }
    }

    @SpringTest
    void aSliceRecordsTheLastPushesWithoutADatabase() {
        try (ConfigurableApplicationContext context = new AnnotationConfigApplicationContext(LockstepRecording.class)) {
            LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
            RecordedPushes recorded = context.getBean(RecordedPushes.class);
            IntStream.range(0, RecordedPushes.MOST).forEach(i -> lockstep.push("numbers", i));
            assertEquals(new Json("0"), recorded.to("numbers").get(0).payload());
            lockstep.push("numbers", -1);
            assertEquals(new Json("1"), recorded.to("numbers").get(0).payload());
            recorded.clear();
            assertEquals(List.of(), recorded.to("numbers"));
        }
    }

    @SpringTest
    void anApplicationWithoutListenersNeedsNoDataSource() {
        try (ConfigurableApplicationContext context = new Application().withoutDatabase().start()) {
            assertTrue(context.getBean(LockstepListeners.class).isRunning());
        }
    }

    @SpringTest
    void noServerStartsIfOneIsNamedOrTheDatabaseIsNoPostgres() {
        withArchive("none is needed", () -> {
            try (ConfigurableApplicationContext context = application.start(LateUrl.class)) {
                TestQueue queue = new TestQueue();
                queue.push(1);
                assertEquals(1, context.getBean(TestedLockstep.class).pushed(queue.name()).size());
            }
            application.with("spring.datasource.url", H2).assertRefused("Or set lockstep.enabled=false", Mails.class);
        });
    }

    /** The shop does this with Spring Boot 4. */
    @SpringTest(BootVersion.THREE)
    @Tag("sample")
    void anApplicationGetsAServerAndItsDatabase() {
        application.using("SqlInitialization").with("spring.sql.init.schema-locations", "classpath:spring/flyway/V1__customers.sql")
            .with("spring.datasource.username", "of production")
            .with("spring.datasource.hikari.connection-init-sql", "set test.queue = 'mails'");
        withArchive(System.getProperty("test.distribution"), () -> {
            assertDelivers("seed", "hello");
            assertDelivers("hello");
            assertResets();
            assertDelivers("seed", "hello");
            assertDeliversWithJms();
        });
    }

    private void assertDeliversWithJms() {
        try (ConfigurableApplicationContext context = application.withJms().with("queue", "jms").start(SpringJmsStartIT.Listener.class)) {
            context.getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> context.getBean(JmsTemplate.class).convertAndSend("jms", "hello"));
            await().until(() -> context.getBean(SpringJmsStartIT.Listener.class).got.equals(List.of("hello true")));
            // longer than a JMS queue and the usual retention would keep it
            await().during(Duration.ofSeconds(7)).atMost(Duration.ofSeconds(30))
                .until(() -> context.getBean(TestedLockstep.class).pushed("jms").size() == 1);
        }
    }

    private void assertResets() {
        try (ConfigurableApplicationContext context = application.start(Mails.class)) {
            LockstepClient client = context.getBean(LockstepClient.class);
            TestedLockstep tested = context.getBean(TestedLockstep.class);
            IntStream.range(0, 51).forEach(i -> client.apply(new Step().push("left/" + i, i)
                .key(KeyOperation.put("left", "a/" + i, i, Expiry.NEVER))
                .timer(Timer.schedule("no queue", "t" + i, Duration.ofHours(1), "t" + i, i))));
            tested.reset();
            JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
            IntStream.range(0, 51).forEach(i -> assertEquals(List.of(), tested.pushed("left/" + i)));
            assertEquals(List.of(0, 0, 1), Stream.of("lockstep.timer", "lockstep.kv", "customer")
                .map(table -> jdbc.queryForObject("select count(*) from " + table, Integer.class)).toList());
            jdbc.execute("create schema orders");
            tested.resetDatabase();
            assertEquals(true, jdbc.queryForObject("select to_regnamespace('orders') is null", Boolean.class));
        }
    }

    @SpringTest
    void aResetLeavesOnlyTheOptionsOfAQueue() {
        TestQueue queue = new TestQueue("retryLimit", 7, "ordered", false, "retryBackoff", Map.of("initialMs", 5));
        TestQueue other = new TestQueue();
        other.push(1);
        try (ConfigurableApplicationContext context = new Application().with("queue", queue.name()).start(FromNow.class)) {
            LockstepClient client = context.getBean(LockstepClient.class);
            TestedLockstep tested = context.getBean(TestedLockstep.class);
            Json options = client.options(queue.name()).orElseThrow();
            queue.push(1, "transactionId", "same");
            queue.push("no number");
            client.apply(new Step().timer(Timer.schedule(queue.name(), "later", Duration.ofHours(1), "t", 1)));
            tested.awaitSettled(queue.name(), "g");
            assertEquals(1, queue.deadLetters().size());

            tested.reset(queue.name());
            queue.push(2, "transactionId", "same");
            await().until(() -> context.getBean(FromNow.class).numbers, List.of(1, 2)::equals);
            assertEquals(List.of(1, 0, 0),
                List.of(tested.pushed(queue.name()).size(), queue.deadLetters().size(), tested.fireTimers(queue.name())));
            assertEquals(options, client.options(queue.name()).orElseThrow());
            Application.assertSays("may hold real data", assertThrows(IllegalStateException.class, tested::reset));
            assertThrows(IllegalStateException.class, tested::resetDatabase);
            assertEquals(1, other.total());
        }
    }

    @SpringTest(BootVersion.FOUR)
    @Tag("release")
    void theServerStartsOnTheDatabaseOfTheApplication() {
        TestDatabase shared = TestDatabase.ofTestServer();
        String name = Broker.unique("spring").replace('-', '_');
        shared.execute("create database " + name);
        TestDatabase own = TestDatabase.at("jdbc:postgresql://localhost:" + shared.port() + "/" + name + "?password=" + shared.password());
        application.with("spring.datasource.url", own.url().split("\\?")[0]).with("spring.datasource.username", "postgres")
            .with("spring.datasource.password", own.password()).with("lockstep.schema", "queues");
        withArchive(System.getProperty("test.distribution"), () -> {
            assertDelivers("hello");
            try (ConfigurableApplicationContext context = application.start()) {
                Application.assertSays("has not created this database",
                    assertThrows(IllegalStateException.class, context.getBean(TestedLockstep.class)::resetDatabase));
            }
        });
        assertEquals(1, own.number("select count(*) from queues.message"));
    }

    private void assertDelivers(String... expected) {
        try (ConfigurableApplicationContext context = application.start(Mails.class)) {
            push(context, "mails", "hello");
            await().until(context.getBean(Mails.class)::get, List.of(expected)::equals);
        }
    }

    /** Afterwards it ends the servers, as the end of the JVM would. */
    private static void withArchive(String archive, Runnable test) {
        System.setProperty(ARCHIVE, archive);
        try {
            test.run();
        } finally {
            System.clearProperty(ARCHIVE);
            Class<?> servers = ClassUtils.resolveClassName("dev.lockstep.testkit.SharedServers", null);
            Map<?, ?> running = (Map<?, ?>) ReflectionTestUtils.getField(servers, "SERVERS");
            running.values().forEach(server -> ReflectionTestUtils.invokeMethod(server, "stop"));
            running.clear();
        }
    }
}
