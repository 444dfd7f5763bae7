package dev.lockstep.jms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.Gateway;
import dev.lockstep.jms.message.Failures;
import dev.lockstep.spring.OnNewestSpring;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/** Spring, Camel and pooled-jms, with their default settings. */
@ArquillianTest
@RunAsClient
@ExtendWith(OnNewestSpring.class)
class FrameworksIT extends MessagingCase implements AutoCloseable {
    private final List<String> handled = new CopyOnWriteArrayList<>();

    @Override
    public void close() throws Exception {
        closeAll();
    }

    private DefaultMessageListenerContainer container(ConnectionFactory from) {
        DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
        container.setConnectionFactory(from);
        container.setDestinationName(name);
        container.setMessageListener((MessageListener) message -> handled.add(text(message)));
        kept((AutoCloseable) container::shutdown);
        return container;
    }

    private CamelContext camel(ConnectionFactory from) throws Exception {
        CamelContext camel = kept(new DefaultCamelContext());
        camel.addComponent("jms", JmsComponent.jmsComponent(from));
        RouteBuilder.addRoutes(camel, routes -> routes.from("jms:queue:" + name).routeId("route")
            .process(exchange -> handled.add(exchange.getMessage().getBody(String.class))));
        camel.start();
        return camel;
    }

    private JmsPoolConnectionFactory pool(ConnectionFactory from) {
        JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
        pool.setConnectionFactory(from);
        kept((AutoCloseable) pool::stop);
        return pool;
    }

    private void awaitMore() {
        int before = handled.size();
        await().pollInterval(Duration.ofMillis(1)).until(() -> handled.size() > before + 1);
    }

    /**
     * A container drops the message if it is stopped in the microseconds between the return of receive and its own check. No provider can
     * see that, and of twenty stops it may hit one or two.
     */
    private void assertNothingLost(List<String> sent) throws JMSException {
        await().until(() -> leased() == 0);
        List<String> found = Stream.concat(handled.stream(), browse(null).stream()).toList();
        assertEquals(found.size(), Set.copyOf(found).size(), "none twice");
        assertTrue(sent.size() - found.size() <= 2, () -> "lost " + sent.stream().filter(one -> !found.contains(one)).toList());
    }

    @Test
    void springsContainerStopsUnderTraffic() throws Exception {
        List<String> sent = fill(1000);
        for (int round = 0; round < 20; round++) {
            DefaultMessageListenerContainer container = container(factory);
            container.afterPropertiesSet();
            container.start();
            awaitMore();
            container.shutdown();
        }
        assertNothingLost(sent);
    }

    @Test
    @Tag("release")
    void camelsRouteStopsUnderTraffic() throws Exception {
        List<String> sent = fill(1000);
        CamelContext camel = camel(factory);
        for (int round = 0; round < 20; round++) {
            camel.getRouteController().startRoute("route");
            awaitMore();
            camel.getRouteController().stopRoute("route");
        }
        assertNothingLost(sent);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Spring", "Spring with its cache", "Camel"})
    void aMessageThatArrivesAfterTheStopWaitsForTheNextStart(String framework) throws Exception {
        Gateway gateway = kept(new Gateway());
        Callable<?> stop;
        Callable<?> start;
        if (framework.equals("Camel")) {
            CamelContext camel = camel(gateway.factory());
            stop = () -> camel.getRouteController().stopRoute("route", 1, TimeUnit.MINUTES, false);
            start = () -> {
                camel.getRouteController().startRoute("route");
                return true;
            };
        } else {
            DefaultMessageListenerContainer container = container(framework.equals("Spring") ? gateway.factory()
                : new CachingConnectionFactory(gateway.factory()));
            container.afterPropertiesSet();
            container.start();
            stop = Executors.callable((Runnable) container::stop);
            start = Executors.callable(container::start);
        }
        await().until(() -> gateway.calls("/pop/") > 0);
        gateway.hold("leaseId");
        send(queue, "a");
        await().until(gateway::hasHeld);
        FutureTask<?> stopping = new FutureTask<>(stop);
        new Thread(stopping).start();
        await().until(() -> stopping.isDone() || Thread.getAllStackTraces().values().stream().flatMap(Stream::of)
            .anyMatch(frame -> frame.getClassName().endsWith("JmsConnection") && frame.getMethodName().equals("stop")));
        gateway.letGo();
        result(stopping);
        await().until(() -> leased() == 0);
        assertEquals(List.of("a"), browse(null));
        start.call();
        await().until(() -> handled.equals(List.of("a")));
    }

    @Test
    void runsSpringsTemplateAndListenerContainer() throws Exception {
        JmsTemplate template = new JmsTemplate(factory);
        template.setReceiveTimeout(PATIENCE);
        DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
        container.setConnectionFactory(factory);
        container.setDestinationName(name);
        container.setSessionTransacted(true);
        container.setErrorHandler(expected -> { });
        container.setMessageListener((MessageListener) message -> Failures.run(() -> {
            template.convertAndSend(message.getJMSReplyTo(), Map.of("delivery", message.getIntProperty("JMSXDeliveryCount")));
            if (!message.getJMSRedelivered()) {
                throw new JMSException("undoes the reply");
            }
        }));
        container.afterPropertiesSet();
        container.start();
        try {
            assertEquals(Map.of("delivery", 2), template.sendAndReceive(name, Session::createTextMessage).getBody(Map.class));
        } finally {
            container.shutdown();
        }
    }

    @Test
    void aTransactedContainerBehindAPoolLosesNothing() throws Exception {
        List<String> sent = fill(300);
        JmsPoolConnectionFactory pool = pool(factory);
        for (int round = 0; round < 5; round++) {
            DefaultMessageListenerContainer container = container(pool);
            container.setSessionTransacted(true);
            container.afterPropertiesSet();
            container.start();
            awaitMore();
            container.shutdown();
        }
        awaitEachOnce(sent, handled);
    }

    @ParameterizedTest
    @ValueSource(strings = {"while it waits", "after its timeout", "before its ack"})
    @Tag("release")
    void aReceiveBehindAPoolResumesAfterAnOutage(String failure) throws Exception {
        Gateway gateway = kept(new Gateway());
        Connection connection = started(pool(new LockstepConnectionFactory(gateway.client(Duration.ZERO))));
        CompletableFuture<JMSException> told = new CompletableFuture<>();
        connection.setExceptionListener(told::complete);
        MessageConsumer consumer = connection.createSession().createConsumer(queue);
        if (failure.equals("before its ack")) {
            send(queue, "a");
            gateway.hold("leaseId");
            CompletableFuture<Message> received = aside(consumer::receive);
            await().until(gateway::hasHeld);
            gateway.set(Gateway.Mode.REFUSE);
            gateway.letGo();
            assertEquals("a", text(result(received)));
        }
        if (failure.equals("after its timeout")) {
            gateway.set(Gateway.Mode.FREEZE);
            assertNull(consumer.receive(1));
            gateway.set(Gateway.Mode.REFUSE);
        } else {
            gateway.set(Gateway.Mode.REFUSE);
            assertEquals("http_503", assertThrows(JMSException.class, consumer::receive).getErrorCode());
        }
        assertEquals("http_503", result(told).getErrorCode());

        gateway.set(Gateway.Mode.FORWARD);
        send(queue, "a");
        assertEquals("a", text(consumer.receive(PATIENCE)));
    }

    @Test
    void aPoolTakesAClientIdAndServesATemplate() throws Exception {
        JmsPoolConnectionFactory pool = pool(factory);
        try (Connection connection = pool.createConnection()) {
            connection.setClientID(name);
            connection.start();
            MessageConsumer durable = connection.createSession().createDurableConsumer(topic, name);
            send(topic, "a");
            assertEquals("a", text(durable.receive(PATIENCE)));
        }
        JmsTemplate template = new JmsTemplate(pool);
        template.setReceiveTimeout(PATIENCE);
        Stream.of("b", "c").forEach(text -> template.convertAndSend(name, text));
        assertEquals(List.of("b", "c"), List.of(template.receiveAndConvert(name), template.receiveAndConvert(name)));
    }

    /** If the pool kept the session, its next user would acknowledge the message. */
    @Test
    void aPooledSessionGivesBackWhatItHasNotAcknowledged() throws JMSException {
        send(queue, "a");
        try (Session failing = started(pool(factory)).createSession(Session.CLIENT_ACKNOWLEDGE)) {
            assertEquals("a", text(failing.createConsumer(queue).receive(PATIENCE)));
        }

        assertEquals("a", text(started(factory).createSession().createConsumer(queue).receive(PATIENCE)));
    }

    @Test
    void camelGetsItsReplyOverATemporaryQueue() throws Exception {
        CamelContext camel = camel(factory);
        assertEquals("a", camel.createProducerTemplate().requestBody("jms:queue:" + name, "a"));
        assertEquals(List.of("a"), handled);
    }

    /** The calls of Spring Boot's health indicator. */
    private static String health(ConnectionFactory of) throws JMSException {
        try (Connection connection = of.createConnection()) {
            connection.start();
            return connection.getMetaData().getJMSProviderName();
        }
    }

    @Test
    void aHealthCheckAsksTheServerAndAStartDoesNot() throws Exception {
        Gateway gateway = kept(new Gateway());
        gateway.set(Gateway.Mode.REFUSE);
        JmsPoolConnectionFactory pool = pool(gateway.factory());
        started(pool);
        assertEquals(0, gateway.calls(""));
        assertThrows(JMSException.class, () -> health(pool));

        gateway.set(Gateway.Mode.FORWARD);
        // a check has only three seconds
        assertEquals("Lockstep", await().ignoreException(JMSException.class).until(() -> health(pool), Objects::nonNull));
        // a pool that could not read the version would take the provider for one of JMS 1.1, and refuse this
        started(pool).createSession().createSharedConsumer(topic, name).close();
    }
}
