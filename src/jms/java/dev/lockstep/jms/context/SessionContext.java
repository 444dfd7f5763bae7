package dev.lockstep.jms.context;

import dev.lockstep.jms.message.Failures;
import dev.lockstep.jms.session.JmsConnection;
import dev.lockstep.jms.session.JmsConsumer;
import dev.lockstep.jms.session.JmsSession;
import jakarta.jms.BytesMessage;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.io.Serializable;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A session with its connection. */
@NullMarked
final class SessionContext implements JMSContext {
    private final JmsConnection connection;
    private final JmsSession session;
    private volatile boolean autoStart = true;
    private volatile boolean closed;

    SessionContext(JmsConnection connection, int mode) throws JMSException {
        this.connection = connection;
        this.session = connection.session(mode, Destination.class);
    }

    private JmsConnection connection() throws JMSException {
        if (closed) {
            throw new IllegalStateException("the context is closed");
        }
        return connection;
    }

    private JmsSession session() throws JMSException {
        connection().use();
        return session;
    }

    private JMSConsumer consumer(Failures.Call<JmsConsumer> creation) {
        JMSConsumer consumer = new ContextConsumer(Failures.get(creation));
        if (autoStart) {
            start();
        }
        return consumer;
    }

    @Override
    public JMSContext createContext(int mode) {
        return Failures.get(() -> new SessionContext(connection(), mode));
    }

    @Override
    public JMSProducer createProducer() {
        return Failures.get(() -> new ContextProducer(session()));
    }

    @Override
    public void close() {
        Failures.run(() -> connection.close(session));
        closed = true;
    }

    @Override
    public boolean getAutoStart() {
        return autoStart;
    }

    @Override
    public void setAutoStart(boolean value) {
        autoStart = value;
    }

    @Override
    public int getSessionMode() {
        return Failures.get(session::getAcknowledgeMode);
    }

    @Override
    public @Nullable String getClientID() {
        return Failures.get(() -> Optional.ofNullable(connection().getClientID())).orElse(null);
    }

    @Override
    public void setClientID(String id) {
        Failures.run(() -> connection().setClientID(id));
    }

    @Override
    public ConnectionMetaData getMetaData() {
        return Failures.get(() -> connection().getMetaData());
    }

    @Override
    public @Nullable ExceptionListener getExceptionListener() {
        return Failures.get(() -> Optional.ofNullable(connection().getExceptionListener())).orElse(null);
    }

    @Override
    public void setExceptionListener(@Nullable ExceptionListener listener) {
        Failures.run(() -> connection().setExceptionListener(listener));
    }

    @Override
    public void start() {
        Failures.run(() -> connection().start());
    }

    @Override
    public void stop() {
        Failures.run(() -> connection().stop());
    }

    @Override
    public boolean getTransacted() {
        return Failures.get(() -> session().getTransacted());
    }

    @Override
    public void commit() {
        Failures.run(() -> session().commit());
    }

    @Override
    public void rollback() {
        Failures.run(() -> session().rollback());
    }

    @Override
    public void recover() {
        Failures.run(() -> session().recover());
    }

    @Override
    public void acknowledge() {
        Failures.run(() -> session().acknowledge());
    }

    @Override
    public void unsubscribe(String name) {
        Failures.run(() -> session().unsubscribe(name));
    }

    @Override
    public Message createMessage() {
        return Failures.get(() -> session().createMessage());
    }

    @Override
    public BytesMessage createBytesMessage() {
        return Failures.get(() -> session().createBytesMessage());
    }

    @Override
    public MapMessage createMapMessage() {
        return Failures.get(() -> session().createMapMessage());
    }

    @Override
    public StreamMessage createStreamMessage() {
        return Failures.get(() -> session().createStreamMessage());
    }

    @Override
    public ObjectMessage createObjectMessage() {
        return Failures.get(() -> session().createObjectMessage());
    }

    @Override
    public ObjectMessage createObjectMessage(@Nullable Serializable object) {
        return Failures.get(() -> session().createObjectMessage(object));
    }

    @Override
    public TextMessage createTextMessage() {
        return Failures.get(() -> session().createTextMessage());
    }

    @Override
    public TextMessage createTextMessage(@Nullable String text) {
        return Failures.get(() -> session().createTextMessage(text));
    }

    @Override
    public Queue createQueue(String name) {
        return Failures.get(() -> session().createQueue(name));
    }

    @Override
    public Topic createTopic(String name) {
        return Failures.get(() -> session().createTopic(name));
    }

    @Override
    public TemporaryQueue createTemporaryQueue() {
        return Failures.get(() -> session().createTemporaryQueue());
    }

    @Override
    public TemporaryTopic createTemporaryTopic() {
        return Failures.get(() -> session().createTemporaryTopic());
    }

    @Override
    public QueueBrowser createBrowser(Queue queue) {
        return Failures.get(() -> session().createBrowser(queue));
    }

    @Override
    public QueueBrowser createBrowser(Queue queue, @Nullable String selector) {
        return Failures.get(() -> session().createBrowser(queue, selector));
    }

    @Override
    public JMSConsumer createConsumer(Destination from) {
        return consumer(() -> session().createConsumer(from));
    }

    @Override
    public JMSConsumer createConsumer(Destination from, @Nullable String selector) {
        return consumer(() -> session().createConsumer(from, selector));
    }

    @Override
    public JMSConsumer createConsumer(Destination from, @Nullable String selector, boolean noLocal) {
        return consumer(() -> session().createConsumer(from, selector, noLocal));
    }

    @Override
    public JMSConsumer createDurableConsumer(Topic topic, String name) {
        return consumer(() -> session().createDurableConsumer(topic, name));
    }

    @Override
    public JMSConsumer createDurableConsumer(Topic topic, String name, @Nullable String selector, boolean noLocal) {
        return consumer(() -> session().createDurableConsumer(topic, name, selector, noLocal));
    }

    @Override
    public JMSConsumer createSharedConsumer(Topic topic, String name) {
        return consumer(() -> session().createSharedConsumer(topic, name));
    }

    @Override
    public JMSConsumer createSharedConsumer(Topic topic, String name, @Nullable String selector) {
        return consumer(() -> session().createSharedConsumer(topic, name, selector));
    }

    @Override
    public JMSConsumer createSharedDurableConsumer(Topic topic, String name) {
        return consumer(() -> session().createSharedDurableConsumer(topic, name));
    }

    @Override
    public JMSConsumer createSharedDurableConsumer(Topic topic, String name, @Nullable String selector) {
        return consumer(() -> session().createSharedDurableConsumer(topic, name, selector));
    }
}
