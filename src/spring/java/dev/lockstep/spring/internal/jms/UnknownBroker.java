package dev.lockstep.spring.internal.jms;

import dev.lockstep.jms.broker.Transport;
import dev.lockstep.jms.context.RemoteFactories;
import dev.lockstep.jms.message.JmsDelivery;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.springframework.core.InfrastructureProxy;
import org.springframework.jms.connection.DelegatingConnectionFactory;
import org.springframework.jms.connection.SmartConnectionFactory;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.support.JmsUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Stands in for the factory of a container that {@link FactoryLookup} cannot see through, until its first connection shows the broker. That
 * comes before the first session, whose mode may have to change. Another broker's container then gets its factory and its listener back.
 *
 * <p>A container with a {@code JmsTransactionManager} opens no connection itself. So the listener is guarded too, and one of our messages
 * stops the container.
 */
@NullMarked
final class UnknownBroker extends DelegatingConnectionFactory implements InfrastructureProxy {
    private enum Broker { UNKNOWN, LOCKSTEP, ANOTHER }

    private final AbstractMessageListenerContainer container;
    private final ConnectionFactory factory;
    private final Consumer<Transport> adoption;
    private final Consumer<RuntimeException> stop;
    private volatile Broker broker = Broker.UNKNOWN;

    private UnknownBroker(AbstractMessageListenerContainer container, Consumer<Transport> adoption, Consumer<RuntimeException> stop) {
        this.container = container;
        this.factory = Objects.requireNonNull(container.getConnectionFactory());
        this.adoption = adoption;
        this.stop = stop;
        setTargetConnectionFactory(factory);
    }

    /**
     * Replaces the container's factory.
     *
     * @param adoption runs if the broker is Lockstep, and throws if the container cannot join
     * @param stop stops the container because of a refusal
     */
    static UnknownBroker watch(AbstractMessageListenerContainer container, Consumer<Transport> adoption, Consumer<RuntimeException> stop) {
        UnknownBroker watch = new UnknownBroker(container, adoption, stop);
        container.setConnectionFactory(watch);
        return watch;
    }

    /** Guards the container's current listener while the broker is unknown. Returns whether it is Lockstep. */
    synchronized boolean isOursOrGuard() {
        if (broker == Broker.UNKNOWN) {
            WrappedListener.beforeCalls(container, this::refuse);
        }
        return broker == Broker.LOCKSTEP;
    }

    @Override
    public Connection createConnection() throws JMSException {
        return open(factory::createConnection);
    }

    @Override
    public Connection createConnection(String user, String password) throws JMSException {
        return open(() -> factory.createConnection(user, password));
    }

    private Connection open(ScopedValue.CallableOp<Connection, JMSException> opening) throws JMSException {
        if (broker != Broker.UNKNOWN) {
            return opening.call();
        }
        RemoteFactories.Opened opened = RemoteFactories.open(opening, container.getClientId() != null);
        try {
            opened.transport().ifPresentOrElse(this::adopt, this::leave);
        } catch (RuntimeException refusal) {
            JmsUtils.closeConnection(opened.connection());
            // Spring's default container ignores a failure at its start, and connects again once it runs
            if (container.isRunning()) {
                stop.accept(refusal);
            }
            throw refusal;
        }
        return opened.connection();
    }

    private synchronized void adopt(Transport transport) {
        adoption.accept(transport);
        broker = Broker.LOCKSTEP;
    }

    private synchronized void leave() {
        broker = Broker.ANOTHER;
        container.setConnectionFactory(factory);
        WrappedListener.unwrapped(container).ifPresent(container::setMessageListener);
    }

    private void refuse(JmsDelivery delivery) {
        IllegalStateException refusal = new IllegalStateException("the container has received a message of Lockstep through a wrapper that"
            + " hides its factory, so its listener would get no transaction. Make the wrapper a bean whose @Bean method takes the factory");
        boolean isUnacked = delivery.takeOver();
        // otherwise the container would roll back the messages of its other consumers, and that would count
        container.setAcceptMessagesWhileStopping(true);
        stop.accept(refusal);
        delivery.excuse();
        if (isUnacked) {
            delivery.end(false);
        }
        // a message that its session has acked already would be lost
        if (isUnacked || TransactionSynchronizationManager.isActualTransactionActive()) {
            throw refusal;
        }
    }

    @Override
    public boolean shouldStop(Connection connection) {
        return factory instanceof SmartConnectionFactory smart && smart.shouldStop(connection);
    }

    /** Spring finds the thread's session under the application's factory. */
    @Override
    public Object getWrappedObject() {
        return factory;
    }
}
