package dev.lockstep.jms.session;

import dev.lockstep.jms.broker.KeepAlive;
import dev.lockstep.jms.broker.Provider;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A connection. It holds no socket, so it is cheap, and outlasts a restart of the server. */
@NullMarked
public final class JmsConnection implements QueueConnection, TopicConnection {
    private final ConnectionState state;
    private final Set<JmsSession> sessions = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile @Nullable KeepAlive clientId;
    private volatile boolean used;

    /**
     * A connection that is stopped.
     *
     * @param managed whether its work joins JTA transactions, and is acknowledged at once without one
     * @param clientId of its factory, whose connections share it
     */
    public JmsConnection(Provider provider, boolean managed, @Nullable String clientId) {
        state = new ConnectionState(provider, managed, clientId);
    }

    private void requireOpen() throws JMSException {
        if (closed.get()) {
            throw new IllegalStateException("the connection is closed");
        }
    }

    /** From now on it is too late to set the client id. */
    public void use() throws JMSException {
        requireOpen();
        used = true;
    }

    /** A session that does not count as a {@link #use} yet. */
    public JmsSession session(int mode, Class<? extends Destination> domain) throws JMSException {
        requireOpen();
        if (mode < Session.SESSION_TRANSACTED || mode > Session.DUPS_OK_ACKNOWLEDGE) {
            throw new JMSException(mode + " is no mode of a session");
        }
        boolean isOverruled = state.managed && mode != Session.DUPS_OK_ACKNOWLEDGE;
        JmsSession session = new JmsSession(state, isOverruled ? Session.AUTO_ACKNOWLEDGE : mode, domain, sessions::remove);
        sessions.add(session);
        return session;
    }

    private JmsSession session(boolean transacted, int mode, Class<? extends Destination> domain) throws JMSException {
        use();
        if (!transacted && mode == Session.SESSION_TRANSACTED && !state.managed) {
            throw new JMSException("a session that is not transacted needs an acknowledge mode");
        }
        return session(transacted ? Session.SESSION_TRANSACTED : mode, domain);
    }

    @Override
    public Session createSession() throws JMSException {
        return createSession(Session.AUTO_ACKNOWLEDGE);
    }

    @Override
    public Session createSession(int mode) throws JMSException {
        return createSession(mode == Session.SESSION_TRANSACTED, mode);
    }

    @Override
    public Session createSession(boolean transacted, int mode) throws JMSException {
        return session(transacted, mode, Destination.class);
    }

    @Override
    public QueueSession createQueueSession(boolean transacted, int mode) throws JMSException {
        return session(transacted, mode, Queue.class);
    }

    @Override
    public TopicSession createTopicSession(boolean transacted, int mode) throws JMSException {
        return session(transacted, mode, Topic.class);
    }

    @Override
    public @Nullable String getClientID() throws JMSException {
        requireOpen();
        return state.clientId;
    }

    @Override
    public void setClientID(@Nullable String id) throws JMSException {
        requireOpen();
        if (used || state.clientId != null) {
            throw new IllegalStateException("the connection has a client id, or was used already");
        }
        if (id == null || id.isBlank()) {
            throw new InvalidClientIDException("a client id must not be empty");
        }
        clientId = KeepAlive.clientId(state.provider, id, state::report);
        state.clientId = id;
    }

    @Override
    public ConnectionMetaData getMetaData() throws JMSException {
        requireOpen();
        return new JmsMetaData(state.provider);
    }

    @Override
    public @Nullable ExceptionListener getExceptionListener() throws JMSException {
        requireOpen();
        return state.listener;
    }

    @Override
    public void setExceptionListener(@Nullable ExceptionListener listener) throws JMSException {
        requireOpen();
        state.listener = listener;
    }

    @Override
    public void start() throws JMSException {
        use();
        state.beforeDeliveries();
        state.gate.start();
    }

    @Override
    public void stop() throws JMSException {
        use();
        for (JmsSession session : sessions) {
            session.requireOutsideListener();
        }
        state.stop();
        state.tasks.await();
    }

    @Override
    public void close() throws JMSException {
        for (JmsSession session : sessions) {
            session.requireOutsideListener();
            session.work.completions.await();
        }
        state.stop();
        for (JmsSession session : sessions) {
            session.leave();
        }
        if (closed.compareAndSet(false, true)) {
            state.deleteTemporaries();
            // last, so that the next owner of the id finds its subscriptions free
            Optional.ofNullable(clientId).ifPresent(id -> state.tasks.startAfter(id::release, state.tasks));
        }
        state.tasks.await();
    }

    /** Closes one of its sessions, and itself if that was the last one. */
    public void close(JmsSession session) throws JMSException {
        session.leave();
        closeIfUnused();
        session.work.tasks.await();
    }

    /** Closes it if its last session is closed. */
    public void closeIfUnused() throws JMSException {
        if (sessions.isEmpty()) {
            close();
        }
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(Destination from, String selector, ServerSessionPool pool, int most)
            throws JMSException {
        throw JmsSession.noPools();
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(Queue from, String selector, ServerSessionPool pool, int most) throws JMSException {
        throw JmsSession.noPools();
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(Topic from, String selector, ServerSessionPool pool, int most) throws JMSException {
        throw JmsSession.noPools();
    }

    @Override
    public ConnectionConsumer createSharedConnectionConsumer(Topic from, String name, String selector, ServerSessionPool pool, int most)
            throws JMSException {
        throw JmsSession.noPools();
    }

    @Override
    public ConnectionConsumer createDurableConnectionConsumer(Topic from, String name, String selector, ServerSessionPool pool, int most)
            throws JMSException {
        throw JmsSession.noPools();
    }

    @Override
    public ConnectionConsumer createSharedDurableConnectionConsumer(Topic from, String name, String selector, ServerSessionPool pool,
            int most) throws JMSException {
        throw JmsSession.noPools();
    }
}
