package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.TestQueue;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.AbstractJmsListenerContainerFactory;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.SimpleJmsListenerContainerFactory;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.connection.TransactionAwareConnectionFactoryProxy;
import org.springframework.jms.connection.UserCredentialsConnectionFactoryAdapter;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SimpleMessageListenerContainer;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A JMS listener is atomic in any container and behind any wrapper, or the application does not start. And it stops. */
class SpringJmsContainersIT extends OnSharedServer {
    /** Writes a row, and fails its first delivery. */
    static class Writer implements MessageListener {
        @Autowired
        private JdbcTemplate jdbc;

        @Override
        public void onMessage(Message message) {
            try {
                int delivery = message.getIntProperty("JMSXDeliveryCount");
                jdbc.update("insert into spring_row (name) values (?)", "delivery " + delivery);
                assertTrue(delivery > 1);
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    static class Annotated extends Writer {
        @JmsListener(destination = "${jobs}")
        public void run(Message message) {
            onMessage(message);
        }
    }

    static class RequiresNew extends Writer {
        @Override
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void onMessage(Message message) {
            super.onMessage(message);
        }
    }

    static class Unsupported extends Writer {
        @Override
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void onMessage(Message message) {
            super.onMessage(message);
        }
    }

    static class Ours {
        @Bean
        ConnectionFactory own(LockstepClient client) {
            return new LockstepConnectionFactory(client);
        }
    }

    static class Wrapper {
        @Bean
        @Primary
        ConnectionFactory wrapper(@Qualifier("own") ConnectionFactory own, @Value("${wrapper}") String kind) throws JMSException {
            if (kind.equals("aware")) {
                return new TransactionAwareConnectionFactoryProxy(own);
            } else if (kind.equals("proxy")) {
                return (ConnectionFactory) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ConnectionFactory.class},
                    (self, method, arguments) -> method.invoke(own, arguments));
            } else if (kind.equals("connected")) {
                CachingConnectionFactory cache = new CachingConnectionFactory(own);
                cache.createConnection().close();
                return new TransactionAwareConnectionFactoryProxy(cache);
            }
            return new CachingConnectionFactory(withCredentials(own));
        }
    }

    /** The wrapper is no bean, and gets its target from a field. */
    static class Inline {
        @Autowired
        private ConnectionFactory own;

        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory() {
            DefaultJmsListenerContainerFactory containers = new DefaultJmsListenerContainerFactory();
            containers.setConnectionFactory(new TransactionAwareConnectionFactoryProxy(own));
            return containers;
        }
    }

    /** A bridge from another broker, whose listener depends on Lockstep. */
    static class OtherBroker {
        final List<String> calls = new CopyOnWriteArrayList<>();

        @Bean
        ConnectionFactory other() {
            return withCredentials((ConnectionFactory) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {ConnectionFactory.class}, (self, method, arguments) -> {
                    calls.add(method.getName());
                    throw new JMSException("the other broker is down");
                }));
        }

        @Bean
        DefaultMessageListenerContainer bridge(@Qualifier("other") ConnectionFactory other, @Qualifier("own") ConnectionFactory own) {
            DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
            container.setConnectionFactory(other);
            container.setDestinationName("bridge");
            container.setMessageListener((MessageListener) message -> own.createContext().close());
            container.setAutoStartup(false);
            return container;
        }
    }

    /** Nothing shows that the wrapper leads to Lockstep. The property {@code hidden} lists what else is special. */
    static class HandMade {
        @Bean
        JmsListenerContainerFactory<?> jmsListenerContainerFactory(ApplicationContext context, @Value("${hidden}") String kind) {
            ConnectionFactory wrapper = withCredentials(kind.contains("no bean")
                ? new LockstepConnectionFactory(context.getBean(LockstepClient.class)) : context.getBean(ConnectionFactory.class));
            DefaultJmsListenerContainerFactory polling = new DefaultJmsListenerContainerFactory();
            AbstractJmsListenerContainerFactory<?> containers = kind.contains("simple") ? new SimpleJmsListenerContainerFactory() : polling;
            containers.setConnectionFactory(kind.contains("connected") ? connected(wrapper) : wrapper);
            containers.setSessionTransacted(kind.contains("transacted"));
            if (kind.contains("client id")) {
                containers.setClientId(context.getEnvironment().getProperty("jobs"));
            } else if (kind.contains("database")) {
                polling.setTransactionManager(context.getBean(PlatformTransactionManager.class));
            } else if (kind.contains("jms manager")) {
                polling.setTransactionManager(new JmsTransactionManager(wrapper));
            }
            return containers;
        }

        private static ConnectionFactory connected(ConnectionFactory target) {
            CachingConnectionFactory cache = new CachingConnectionFactory(target);
            assertDoesNotThrow(() -> cache.createConnection().close());
            return new TransactionAwareConnectionFactoryProxy(cache);
        }
    }

    /** Another broker that works. Like some real ones, it takes a client id only before any other call. */
    static class RunningBroker {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final CompletableFuture<Boolean> hadTransaction = new CompletableFuture<>();
        final ConnectionFactory factory = withCredentials(fake(ConnectionFactory.class));
        final MessageListener listener = message -> hadTransaction.complete(TransactionSynchronizationManager.isActualTransactionActive());

        private <T> T fake(Class<T> type) {
            return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                Class<?> result = method.getReturnType();
                if (method.getDeclaringClass() == Object.class) {
                    return method.invoke(this, arguments);
                } else if (method.getName().equals("receive") && hadTransaction.isDone()) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos((long) arguments[0]));
                    return null;
                }
                calls.add(method.getName());
                return result.isInterface() ? fake(result)
                    : result.isPrimitive() && result != void.class ? Array.get(Array.newInstance(result, 1), 0) : null;
            }));
        }

        @Bean
        DefaultMessageListenerContainer bridge() {
            DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
            container.setConnectionFactory(factory);
            container.setClientId("bridge");
            container.setDestinationName("bridge");
            container.setMessageListener(listener);
            return container;
        }
    }

    static class Container {
        @Bean
        AbstractMessageListenerContainer container(ConnectionFactory factory, Writer listener, Environment settings) {
            AbstractMessageListenerContainer container = settings.getProperty("simple", boolean.class, false)
                ? new SimpleMessageListenerContainer() : new DefaultMessageListenerContainer();
            container.setConnectionFactory(factory);
            container.setDestinationName(settings.getProperty("jobs"));
            container.setSessionAcknowledgeMode(settings.getProperty("mode", int.class, Session.AUTO_ACKNOWLEDGE));
            container.setAcknowledgeAfterListener(settings.getProperty("acknowledges", boolean.class, true));
            container.setAutoStartup(!settings.getProperty("late", boolean.class, false));
            container.setMessageListener(container.isAutoStartup() ? listener : null);
            return container;
        }
    }

    static class Blocked {
        final CountDownLatch entered = new CountDownLatch(1);
        final CountDownLatch released = new CountDownLatch(1);
        @Autowired
        private JdbcTemplate jdbc;

        @JmsListener(destination = "${jobs}")
        void run(String text) throws InterruptedException {
            jdbc.update("insert into spring_row (name) values (?)", text);
            entered.countDown();
            released.await();
        }
    }

    private static final String GRACE = "spring.lifecycle.timeout-per-shutdown-phase";

    private TestQueue jobs;

    private static ConnectionFactory withCredentials(ConnectionFactory target) {
        UserCredentialsConnectionFactoryAdapter adapter = new UserCredentialsConnectionFactoryAdapter();
        adapter.setTargetConnectionFactory(target);
        adapter.setUsername("shop");
        adapter.setPassword("secret");
        return adapter;
    }

    private Application application() {
        Row.createTable();
        jobs = new TestQueue("ordered", false, "retryLimit", 1);
        return new Application().withJms().with("jobs", jobs.name());
    }

    private List<String> rowsOfAJob() {
        jobs.push("job");
        await().until(() -> jobs.depth(Ack.QUEUE_MODE) == 0 && !Row.names().isEmpty());
        return Row.names();
    }

    @SpringTest
    void aListenerBehindAWrapperIsAtomic() {
        for (String kind : List.of("credentials", "aware", "proxy", "connected")) {
            try (ConfigurableApplicationContext context =
                    application().with("wrapper", kind).start(Ours.class, Wrapper.class, Annotated.class)) {
                assertEquals(List.of("delivery 2"), rowsOfAJob(), kind);
            }
        }
        try (ConfigurableApplicationContext context = application().start(Ours.class, Inline.class, Annotated.class)) {
            assertEquals(List.of("delivery 2"), rowsOfAJob());
        }
    }

    @SpringTest
    void aListenerBehindAHandMadeWrapperIsAtomicFromItsFirstMessage() {
        for (String kind : List.of("auto", "transacted", "simple", "connected", "client id", "transacted, database")) {
            Application application = application().with("hidden", kind);
            jobs.push("job");
            try (ConfigurableApplicationContext context = application.start(HandMade.class, Annotated.class)) {
                await().until(() -> jobs.depth(Ack.QUEUE_MODE) == 0 && !Row.names().isEmpty());
                assertEquals(List.of("delivery 2"), Row.names(), kind);
            }
        }
    }

    @SpringTest
    void aContainerThatCannotJoinStopsBeforeItsListenerRunsAndLosesNothing() {
        for (String kind : List.of("no bean", "jms manager")) {
            Application application = application().with("hidden", kind);
            jobs.configure("ordered", false, "retryLimit", 0);
            jobs.push("job");
            try (Output output = new Output();
                    ConfigurableApplicationContext context = application.start(HandMade.class, Annotated.class)) {
                JmsListenerEndpointRegistry registry = context.getBean(JmsListenerEndpointRegistry.class);
                await().until(() -> !registry.isRunning() || !Row.names().isEmpty());
                assertEquals(List.of(), Row.names(), kind);
                assertTrue(output.linesWith("JMS listener Annotated.run is stopped").get(0).contains("ERROR"), kind);
                assertFalse(output.linesWith(kind.equals("no bean") ? "Make it a bean of its own" : "whose @Bean method").isEmpty(), kind);
            }
            assertEquals(0, jobs.deadLetters().size(), kind);
            jobs.configure("ordered", false, "retryLimit", 1);
            try (ConfigurableApplicationContext context = application.start(Annotated.class)) {
                await().until(() -> jobs.depth(Ack.QUEUE_MODE) == 0);
                assertEquals(List.of("delivery 2"), Row.names(), kind);
            }
        }
        application().with("hidden", "no bean, simple").assertRefused("Make it a bean of its own", HandMade.class, Annotated.class);
    }

    @SpringTest
    void theContainerOfAnotherBrokerRunsAsItIs() {
        try (ConfigurableApplicationContext context = application().start(RunningBroker.class)) {
            RunningBroker broker = context.getBean(RunningBroker.class);
            DefaultMessageListenerContainer bridge = context.getBean(DefaultMessageListenerContainer.class);
            await().until(broker.hadTransaction::isDone);
            assertFalse(broker.hadTransaction.join());
            assertEquals(List.of("createConnection", "setClientID"), List.copyOf(broker.calls).subList(0, 2));
            assertEquals(Session.AUTO_ACKNOWLEDGE, bridge.getSessionAcknowledgeMode());
            assertSame(broker.factory, bridge.getConnectionFactory());
            assertSame(broker.listener, bridge.getMessageListener());
        }
    }

    @SpringTest
    void anotherBrokerIsNotCalledAndItsContainerIsNotChanged() {
        try (Output output = new Output(); ConfigurableApplicationContext context = application().start(Ours.class, OtherBroker.class)) {
            DefaultMessageListenerContainer bridge = context.getBean(DefaultMessageListenerContainer.class);
            assertEquals(List.of(), context.getBean(OtherBroker.class).calls);
            assertEquals(Session.AUTO_ACKNOWLEDGE, bridge.getSessionAcknowledgeMode());
            assertInstanceOf(MessageListener.class, bridge.getMessageListener());
            assertEquals(1, output.linesWith("bridge does not use a LockstepConnectionFactory").size());
        }
    }

    @SpringTest
    void theListenerOfAContainerThatIsABeanIsAtomicHoweverLateItIsSet() {
        for (boolean isSimple : List.of(false, true)) {
            for (boolean isLate : List.of(false, true)) {
                try (ConfigurableApplicationContext context =
                        application().with("simple", isSimple).with("late", isLate).start(Container.class, Writer.class)) {
                    if (isLate) {
                        startLate(context);
                    }
                    assertEquals(List.of("delivery 2"), rowsOfAJob(), "simple " + isSimple + ", late " + isLate);
                }
            }
        }
    }

    private static AbstractMessageListenerContainer startLate(ConfigurableApplicationContext context) {
        AbstractMessageListenerContainer container = context.getBean(AbstractMessageListenerContainer.class);
        container.setMessageListener(context.getBean(Writer.class));
        container.start();
        return container;
    }

    @SpringTest
    void aContainerThatIsABeanObeysTheTransactionalOfItsListener() {
        application().assertRefused("container is refused: its @Transactional must join", Container.class, RequiresNew.class);
        try (Output output = new Output();
                ConfigurableApplicationContext context = application().with("late", true).start(Container.class, RequiresNew.class)) {
            AbstractMessageListenerContainer container = startLate(context);
            await().until(() -> !container.isRunning());
            assertFalse(output.linesWith("its @Transactional must join").isEmpty());
        }
        try (ConfigurableApplicationContext context = application().with("simple", true).start(Container.class, Unsupported.class)) {
            assertEquals(List.of("delivery 1", "delivery 2"), rowsOfAJob());
        }
    }

    @SpringTest
    void onlyAListenerWithoutOurTransactionMayAcknowledgeByItself() {
        Application application = application().with("acknowledges", false);
        application.assertRefused("with acknowledgeAfterListener=false", Container.class, Unsupported.class);
        application.with("mode", Session.CLIENT_ACKNOWLEDGE);
        application.assertRefused("with acknowledgeAfterListener=false", Container.class, Writer.class);
        application.start(Container.class, Unsupported.class).close();
    }

    private void closeWhileBlocked(String grace, Consumer<ConfigurableApplicationContext> meanwhile) {
        ConfigurableApplicationContext context = application().with(GRACE, grace).start(Blocked.class);
        Blocked listener = context.getBean(Blocked.class);
        try {
            jobs.push("job");
            await().until(() -> listener.entered.getCount() == 0);
            meanwhile.accept(context);
        } finally {
            listener.released.countDown();
            context.close();
        }
    }

    @SpringTest
    void aShutdownWaitsForAListenerOnlyDuringTheGracePeriod() {
        closeWhileBlocked("100ms", context -> await().until(CompletableFuture.runAsync(context::close)::isDone));
        assertEquals(List.of(), Row.names());

        closeWhileBlocked("5m", context -> {
            Blocked listener = context.getBean(Blocked.class);
            JmsListenerEndpointRegistry registry = context.getBean(JmsListenerEndpointRegistry.class);
            CompletableFuture<Void> closed = CompletableFuture.runAsync(context::close);
            await().until(() -> !registry.isRunning());
            listener.released.countDown();
            await().until(closed::isDone);
        });
        assertEquals(List.of("job"), Row.names());
    }

    @SpringTest
    void aListenerThatWaitsForASilentServerDoesNotKeepTheApplicationFromStopping() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            ConfigurableApplicationContext context = application().with(GRACE, "100ms")
                .with("lockstep.url", "http://localhost:" + silent.getLocalPort()).start(Annotated.class);
            await().until(() -> Thread.getAllStackTraces().values().stream().map(Arrays::toString)
                .anyMatch(stack -> stack.contains("Provider.require") && stack.contains("DefaultMessageListenerContainer")));
            await().until(CompletableFuture.runAsync(context::close)::isDone);
        }
    }
}
