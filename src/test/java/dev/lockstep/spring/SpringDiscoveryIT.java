package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.QueueDefinition;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.samples.lockstep.SampleBeans;

/** Which listeners and queues the starter finds, and when. */
class SpringDiscoveryIT extends OnSharedServer {
    interface Notifier extends Supplier<List<String>> {
    }

    @QueueDefinition(name = "${queue}-sent")
    static class Mails implements Notifier {
        private final List<String> sent = new CopyOnWriteArrayList<>();

        @LockstepListener(queue = "${queue}", group = "g")
        void send(String text) {
            sent.add(text);
        }

        @Override
        public List<String> get() {
            return sent;
        }
    }

    interface Unused {
    }

    static class Notifiers {
        @Bean
        Notifier notifier() {
            return new Mails();
        }

        @Bean
        @Lazy
        Unused unused() {
            throw new IllegalStateException("a lazy bean without a listener stays lazy");
        }
    }

    static class LazyNotifiers {
        @Bean
        @Lazy
        Notifier notifier() {
            return new Mails();
        }
    }

    static class ClientFromDatabase {
        @Bean
        LockstepClient client(JdbcTemplate jdbc) {
            return new LockstepClient(URI.create(jdbc.queryForObject("select ?", String.class, Application.SERVER)));
        }
    }

    private final String name = Broker.unique("spring");
    private final Application application = new Application().with("queue", name);

    @SpringTest
    void theListenerOfALazyBeanRunsWhateverTypeItIsDeclaredAs() {
        assertRuns(new Application().with("spring.main.lazy-initialization", true), Notifiers.class);
        assertRuns(new Application().with("spring.main.lazy-initialization", true), Mails.class);
        assertRuns(new Application(), Notifiers.class);
        assertRuns(new Application(), LazyNotifiers.class);
    }

    @SpringTest
    void anApplicationMayHaveAPackageOfSpring() {
        TestQueue queue = new TestQueue();
        queue.push("hello");
        try (ConfigurableApplicationContext context = new Application().with("queue", queue.name()).start(SampleBeans.class)) {
            assertTrue(context.getBean(LockstepClient.class).options(queue.name() + "-sent").isPresent());
            await().until(() -> queue.depth("g") == 0);
        }
    }

    private static void assertRuns(Application lazy, Class<?> beans) {
        TestQueue queue = new TestQueue();
        queue.push("hello");
        try (ConfigurableApplicationContext context = lazy.with("queue", queue.name()).start(beans)) {
            assertTrue(context.getBean(LockstepClient.class).options(queue.name() + "-sent").isPresent());
            await().until(() -> queue.depth("g") == 0);
            assertEquals(List.of("hello"), context.getBean(Notifier.class).get());
        }
    }

    @SpringTest
    void flywayMayPush() {
        assertInitialises(application.using("Flyway").with("spring.flyway.locations", "classpath:spring/flyway"));
    }

    @SpringTest
    void liquibaseMayPush() {
        assertInitialises(application.using("Liquibase").with("spring.liquibase.change-log", "classpath:spring/liquibase.yaml")
            .with("spring.liquibase.analytics-enabled", false).with("spring.liquibase.show-summary", "off"));
    }

    @SpringTest
    void aSchemaScriptMayPush() {
        assertInitialises(withScript());
    }

    private Application withScript() {
        return application.using("SqlInitialization", "DataSourceInitialization").with("spring.sql.init.mode", "always")
            .with("spring.sql.init.schema-locations", "classpath:spring/flyway/V1__customers.sql");
    }

    private void assertInitialises(Application initialising) {
        TestDatabase database = TestDatabase.ofTestServer();
        database.execute("drop schema if exists spring_first cascade; create schema spring_first");
        initialising.with("spring.datasource.hikari.connection-init-sql", "set search_path = spring_first; set test.queue = '" + name + "'")
            .with("spring.flyway.default-schema", "spring_first");
        try (ConfigurableApplicationContext context = initialising.start(Mails.class)) {
            await().until(() -> context.getBean(Notifier.class).get().equals(List.of("seed")));
        } finally {
            database.execute("drop schema spring_first cascade");
        }
    }

    @SpringTest
    void aClientMayNeedTheInitialisedDatabase() {
        withScript().with("spring.sql.init.schema-locations", "optional:classpath:spring/nothing.sql");
        try (ConfigurableApplicationContext context = application.start(ClientFromDatabase.class, Mails.class)) {
            assertFalse(context.getBean(LockstepClient.class).options(name).isEmpty());
        }
    }
}
