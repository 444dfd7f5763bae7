package dev.lockstep.jms.context;

import dev.lockstep.jms.broker.Transport;
import dev.lockstep.jms.session.JmsMetaData;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** What the Spring starter does with a factory. It is here so that it is no part of the factory's own API. */
@NullMarked
public final class RemoteFactories {
    /** Bound during {@link #probe}. It collects the answer. */
    private static final ScopedValue<List<Transport>> PROBE = ScopedValue.newInstance();
    /** Bound during {@link #open}. */
    private static final ScopedValue<List<Transport>> OPENED = ScopedValue.newInstance();

    /** @param transport empty for a connection of another broker */
    public record Opened(Connection connection, Optional<Transport> transport) {
    }

    private RemoteFactories() {
    }

    public static RemoteFactory decorate(RemoteFactory factory, UnaryOperator<Transport> decorator) {
        return factory.decorated(decorator);
    }

    public static Transport transportOf(RemoteFactory factory) {
        return factory.transport();
    }

    private static Optional<Transport> transportOf(Connection connection) {
        try {
            return connection.getMetaData() instanceof JmsMetaData own ? Optional.of(own.transport()) : Optional.empty();
        } catch (JMSException | RuntimeException ofAnotherBroker) {
            return Optional.empty();
        }
    }

    /** Asks a wrapper for a connection, to learn which of our factories is behind it. That one does not call its server. */
    public static Optional<Transport> probe(ConnectionFactory wrapper) {
        List<Transport> answers = new ArrayList<>();
        // only a cache or a pool returns one of ours
        try (Connection connection = ScopedValue.where(PROBE, answers).call(wrapper::createConnection)) {
            return transportOf(connection);
        } catch (JMSException | RuntimeException e) {
            return answers.stream().findFirst();
        }
    }

    /**
     * Opens a connection through any wrappers, and learns whether it is one of ours.
     *
     * @param needsClientId whether the caller will set one, which a broker may allow only before any other call
     */
    public static Opened open(ScopedValue.CallableOp<Connection, JMSException> opening, boolean needsClientId) throws JMSException {
        List<Transport> answers = new ArrayList<>();
        Connection connection = ScopedValue.where(OPENED, answers).call(opening);
        // a cache or a pool may have opened it earlier
        return new Opened(connection, answers.stream().findFirst().or(() -> needsClientId ? Optional.empty() : transportOf(connection)));
    }

    /** Precedes each new connection. Throws during a {@link #probe}, so that no wrapper keeps the connection, or sets its client id. */
    public static void answerProbe(RemoteFactory factory) throws JMSException {
        if (OPENED.isBound()) {
            OPENED.get().add(factory.transport());
        }
        if (PROBE.isBound()) {
            PROBE.get().add(factory.transport());
            throw new JMSException("no connection is opened: Lockstep has only looked for its own factory");
        }
    }
}
