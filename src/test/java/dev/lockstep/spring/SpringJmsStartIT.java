package dev.lockstep.spring;

import static dev.lockstep.spring.Application.assertSays;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.JmsException;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** How an application with {@code lockstep.jms.transactional} starts, or why it does not. */
class SpringJmsStartIT extends OnSharedServer {
    static class Listener {
        final List<String> got = new CopyOnWriteArrayList<>();

        @JmsListener(destination = "${queue}", concurrency = "1-3")
        void run(String text) {
            got.add(text + " " + TransactionSynchronizationManager.isActualTransactionActive());
        }
    }

    static class RequiresNew {
        @JmsListener(destination = "${queue}")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void run(String text) {
        }
    }

    @Transactional(propagation = Propagation.NESTED)
    static class Nested {
        @JmsListener(destination = "${queue}")
        public void run(String text) {
        }
    }

    static class Asynchronous {
        @JmsListener(destination = "${queue}")
        @Async
        public void run(String text) {
        }
    }

    static class OtherManager {
        @Bean
        @Primary
        static PlatformTransactionManager shop(DataSource database) {
            return new JdbcTransactionManager(database);
        }

        @Bean
        static PlatformTransactionManager reports() {
            return new JdbcTransactionManager(TestDatabase.ofTestServer().dataSource());
        }

        @JmsListener(destination = "${queue}")
        @Transactional("reports")
        public void run(String text) {
        }
    }

    static class OwnFactory {
        @Bean
        ConnectionFactory own(LockstepClient client) {
            return new LockstepConnectionFactory(client);
        }

        @Bean
        @Primary
        ConnectionFactory cached(@Qualifier("own") ConnectionFactory own) {
            return new CachingConnectionFactory(own);
        }
    }

    static class HiddenFactory {
        @Bean
        ConnectionFactory cached(LockstepClient client) {
            return new CachingConnectionFactory(new LockstepConnectionFactory(client));
        }
    }

    static class ForeignFactory {
        @Bean
        ConnectionFactory foreign() {
            return (ConnectionFactory) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ConnectionFactory.class},
                (self, method, arguments) -> method.invoke(this, arguments));
        }
    }

    static class OwnRegistry {
        @Bean
        JmsListenerEndpointRegistry registry() {
            return new JmsListenerEndpointRegistry();
        }
    }

    public static class WithoutLibrary implements Runnable {
        @Override
        public void run() {
            new Application().withJms().start().close();
        }
    }

    public static class BesideOtherBrokers implements Runnable {
        @Override
        public void run() {
            new Application().withJms().using("ActiveMQ").assertRefused("Remove spring-boot-starter-activemq");
            new Application().withJms().using("Artemis").assertRefused("Remove spring-boot-starter-artemis");
            // without their auto-configurations, or with a factory that the application has chosen, nothing is replaced
            new Application().withJms().start().close();
            new Application().withJms().using("ActiveMQ", "Artemis").start(OwnFactory.class).close();
        }
    }

    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String queue = Broker.unique("jms");

    private Application application() {
        return new Application().withJms().with("queue", queue);
    }

    @SpringTest
    void listenersThatCannotBeAtomicAreRefused() {
        application().assertRefused("RequiresNew.run is refused: its @Transactional must join", RequiresNew.class);
        application().assertRefused("Nested.run is refused: its @Transactional must join", Nested.class);
        application().assertRefused("Asynchronous.run is refused: with @Async", Asynchronous.class);
        application().assertRefused("does not manage the data source", OtherManager.class);
        application().assertRefused("Inject the one of @EnableJms", OwnRegistry.class);
    }

    @SpringTest
    void theApplicationsFactoryJoinsIfItIsABean() {
        application().assertRefused("no bean is a LockstepConnectionFactory", ForeignFactory.class);
        application().assertRefused("Make it a bean of its own", HiddenFactory.class);
        try (Output output = new Output(); ConfigurableApplicationContext context =
                application().with("spring.datasource.hikari.maximum-pool-size", 2).start(OwnFactory.class, Listener.class)) {
            assertEquals(1, output.linesWith("The pool has 2 connections, but needs 3").size());
            sendTwo(context);
            await().until(() -> context.getBean(Listener.class).got.equals(List.of("kept true")));
        }
    }

    private void sendTwo(ConfigurableApplicationContext context) {
        for (String text : List.of("undone", "kept")) {
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                context.getBean(JmsTemplate.class).convertAndSend(queue, text);
                if (text.equals("undone")) {
                    status.setRollbackOnly();
                }
            });
        }
    }

    @SpringTest
    void thePropertyIsReadAsAnyBoolean() {
        for (String value : List.of("true ", "on")) {
            try (ConfigurableApplicationContext context = application().with("lockstep.jms.transactional", value).start(Listener.class)) {
                sendTwo(context);
                await().until(() -> context.getBean(Listener.class).got.equals(List.of("kept true")));
            }
        }
        try (ConfigurableApplicationContext context = application().with("lockstep.jms.transactional", "false ").start()) {
            assertFalse(context.containsBean("jmsConnectionFactory"));
        }
    }

    @SpringTest
    void thePropertyHasNoDefaultWhereThatWouldBeADualWrite() {
        Application unset = application().without("lockstep.jms.transactional");
        unset.assertRefused("With true, JMS sends and acks commit with your rows", OwnFactory.class);
        unset.start(ForeignFactory.class).close();
        unset.withoutDatabase().start(OwnFactory.class).close();
    }

    @SpringTest(BootVersion.THREE)
    void theFactoryOfAnotherBrokerIsNotReplaced() throws Exception {
        BootVersion.runWith("THREE,BROKERS", BesideOtherBrokers.class);
    }

    @SpringTest
    void aMissingLibraryIsNamed() {
        assertSays("add the dependency org.springframework:spring-jms",
            assertThrows(RuntimeException.class, () -> BootVersion.runWithout("spring-jms|spring-boot-jms", WithoutLibrary.class)));
        assertSays("add the dependency dev.lockstep:lockstep-jms",
            assertThrows(RuntimeException.class, () -> BootVersion.runWithout("lockstep-jms", WithoutLibrary.class)));
    }

    @SpringTest
    void theDatabaseMustTakePushesAndAcks() {
        String name = Broker.unique("jms").replace('-', '_');
        database.execute("create role " + name + " login password 'secret'; grant usage on schema lockstep to " + name);
        Application restricted = application().with("spring.datasource.username", name).with("spring.datasource.password", "secret");
        restricted.assertRefused("permission denied for function push");
        database.execute("grant execute on function lockstep.push to " + name);
        restricted.start().close();
        restricted.assertRefused("permission denied for function ack", Listener.class);
        database.execute("grant execute on function lockstep.ack to " + name);
        restricted.start(Listener.class).close();
        database.execute("drop owned by " + name + "; drop role " + name);

        application().with("lockstep.schema", name).assertRefused("this is not Lockstep's database");
        // as far as the catalog shows a schema that Citus distributes
        database.execute("""
            create schema NAME; create table NAME.intake ();
            create function NAME.push(text, anycompatible, text, text, jsonb) returns int language sql as 'select 1';
            create function NAME.citus_truncate_trigger() returns trigger language plpgsql as 'begin end';
            create trigger distributed after truncate on NAME.intake execute function NAME.citus_truncate_trigger()"""
            .replace("NAME", name));
        application().with("lockstep.schema", name).assertRefused("Citus distributes the schema");
        database.execute("drop schema " + name + " cascade");
    }

    @SpringTest
    void theServerMayBeDownAtTheStart() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress()); ConfigurableApplicationContext context =
                application().with("lockstep.url", "http://localhost:" + silent.getLocalPort()).start(Listener.class)) {
            assertTrue(context.getBean(JmsListenerEndpointRegistry.class).isRunning());
        }
    }

    @SpringTest
    void withoutLockstepSendsAreRecordedAndNoListenerRuns() {
        try (ConfigurableApplicationContext context =
                Application.unconfigured().withJms().with("queue", queue).with("lockstep.enabled", false).start(Listener.class)) {
            JmsTemplate jms = context.getBean(JmsTemplate.class);
            sendTwo(context);
            jms.convertAndSend(queue, "outside");
            jms.setSessionTransacted(true);
            sendTwo(context);
            assertEquals(List.of("kept", "outside", "kept"), context.getBean(RecordedPushes.class).payloads(queue, String.class));
            assertFalse(context.getBean(JmsListenerEndpointRegistry.class).isRunning());
            context.getBean(JmsListenerEndpointRegistry.class).stop();
            context.getBean(JmsListenerEndpointRegistry.class).start();
            assertFalse(context.getBean(JmsListenerEndpointRegistry.class).isRunning());
            assertSays("Lockstep is not enabled", assertThrows(JmsException.class, () -> jms.receive(queue)));
        }
    }
}
