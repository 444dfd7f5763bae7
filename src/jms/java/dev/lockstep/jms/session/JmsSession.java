package dev.lockstep.jms.session;

import dev.lockstep.jms.broker.KeepAlive;
import dev.lockstep.jms.broker.NamedSubscription;
import dev.lockstep.jms.broker.Source;
import dev.lockstep.jms.message.Destinations;
import dev.lockstep.jms.message.JmsDestination;
import dev.lockstep.jms.message.MessageSelector;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.QueueSender;
import jakarta.jms.QueueSession;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import jakarta.jms.TopicPublisher;
import jakarta.jms.TopicSession;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A session. */
@NullMarked
public final class JmsSession extends SessionMessages implements QueueSession, TopicSession {
    private static final String NO_POOLS = "server session pools are not supported; use a listener on a consumer, or a message-driven bean";

    private final ConnectionState connection;
    /** Which destinations it is for. */
    private final Class<? extends Destination> domain;
    private final Consumer<JmsSession> forget;
    private final Set<JmsConsumer> consumers = ConcurrentHashMap.newKeySet();

    JmsSession(ConnectionState connection, int mode, Class<? extends Destination> domain, Consumer<JmsSession> forget) {
        super(new SessionWork(connection, mode));
        this.connection = connection;
        this.domain = domain;
        this.forget = forget;
    }

    /** Throws if the session cannot send with a completion listener. */
    public void requireAsyncSends() throws JMSException {
        connection.requireUnmanaged("a completion listener");
    }

    static IllegalStateException noPools() {
        return new IllegalStateException(NO_POOLS);
    }

    private void requireFor(Class<? extends Destination> kind) throws JMSException {
        work.requireOpen();
        if (!domain.isAssignableFrom(kind)) {
            throw new IllegalStateException("a " + domain.getSimpleName() + "Session has no " + kind.getSimpleName());
        }
    }

    private void requireTransacted() throws JMSException {
        work.requireOpen();
        connection.requireUnmanaged("a commit or rollback of the session");
        if (!work.isTransacted()) {
            throw new IllegalStateException("the session is not transacted");
        }
        work.completions.await();
    }

    void requireOutsideListener() throws JMSException {
        if (work.listening.isHeldByCurrentThread()) {
            throw new IllegalStateException("a message listener must not stop or close its own connection or session");
        }
    }

    @Override
    public boolean getTransacted() throws JMSException {
        work.requireOpen();
        return work.isTransacted();
    }

    @Override
    public int getAcknowledgeMode() throws JMSException {
        work.requireOpen();
        return work.mode;
    }

    @Override
    public void commit() throws JMSException {
        requireTransacted();
        work.commit();
    }

    @Override
    public void rollback() throws JMSException {
        requireTransacted();
        work.rollBack("the session was rolled back");
    }

    @Override
    public void recover() throws JMSException {
        if (getTransacted()) {
            throw new IllegalStateException("the session is transacted; use rollback");
        }
        work.rollBack("the session was recovered");
    }

    /** As {@link Message#acknowledge}. */
    public void acknowledge() throws JMSException {
        work.acknowledge();
    }

    @Override
    public void close() throws JMSException {
        leave();
        work.tasks.await();
    }

    /** Closes it, without waiting for the server. */
    void leave() throws JMSException {
        requireOutsideListener();
        work.completions.await();
        consumers.forEach(JmsConsumer::end);
        consumers.forEach(JmsConsumer::leave);
        work.close();
        forget.accept(this);
    }

    @Override
    public @Nullable MessageListener getMessageListener() throws JMSException {
        work.requireOpen();
        return null;
    }

    @Override
    public void setMessageListener(MessageListener listener) throws JMSException {
        throw noPools();
    }

    @Override
    public void run() {
        throw new IllegalStateRuntimeException(NO_POOLS);
    }

    @Override
    public Queue createQueue(String name) throws JMSException {
        requireFor(Queue.class);
        return Destinations.queue(name);
    }

    @Override
    public Topic createTopic(String name) throws JMSException {
        requireFor(Topic.class);
        return Destinations.topic(name);
    }

    @Override
    public TemporaryQueue createTemporaryQueue() throws JMSException {
        requireFor(Queue.class);
        return (TemporaryQueue) work.requests.noteCreated(connection.createTemporary(false));
    }

    @Override
    public TemporaryTopic createTemporaryTopic() throws JMSException {
        requireFor(Topic.class);
        return (TemporaryTopic) work.requests.noteCreated(connection.createTemporary(true));
    }

    private JmsProducer producer(@Nullable Destination destination) throws JMSException {
        work.requireOpen();
        return new JmsProducer(work, destination == null ? null : Destinations.of(destination));
    }

    @Override
    public MessageProducer createProducer(@Nullable Destination destination) throws JMSException {
        return producer(destination);
    }

    @Override
    public QueueSender createSender(@Nullable Queue queue) throws JMSException {
        return producer(queue);
    }

    @Override
    public TopicPublisher createPublisher(@Nullable Topic topic) throws JMSException {
        return producer(topic);
    }

    @Override
    public QueueBrowser createBrowser(Queue queue) throws JMSException {
        return createBrowser(queue, null);
    }

    @Override
    public QueueBrowser createBrowser(Queue queue, @Nullable String selector) throws JMSException {
        requireFor(Queue.class);
        return new JmsBrowser(work, Destinations.of(queue), MessageSelector.of(selector));
    }

    @Override
    public JmsConsumer createConsumer(Destination destination) throws JMSException {
        return createConsumer(destination, null, false);
    }

    @Override
    public JmsConsumer createConsumer(Destination destination, @Nullable String selector) throws JMSException {
        return createConsumer(destination, selector, false);
    }

    @Override
    public JmsConsumer createConsumer(Destination destination, @Nullable String selector, boolean noLocal) throws JMSException {
        work.requireOpen();
        connection.beforeDeliveries();
        JmsDestination own = Destinations.of(destination);
        KeepAlive kept = connection.keepAlive(own);
        return consumer(Source.of(connection.provider, own, MessageSelector.of(selector), connection::report).within(kept), noLocal, false);
    }

    private JmsConsumer subscribe(Topic topic, String name, @Nullable String selector, boolean durable, boolean shared, boolean noLocal)
            throws JMSException {
        requireFor(Topic.class);
        connection.beforeDeliveries();
        JmsDestination own = Destinations.of(topic);
        MessageSelector parsed = MessageSelector.of(selector);
        KeepAlive kept = connection.keepAlive(own);
        if (!shared && connection.clientId == null) {
            throw new IllegalStateException("the durable subscription " + name + " is not shared, so its connection needs a client id");
        }
        NamedSubscription subscription = new NamedSubscription(connection.provider, connection.clientId, name, durable);
        return consumer(subscription.join(own, parsed, shared, noLocal, connection::report).within(kept), noLocal, durable);
    }

    private JmsConsumer consumer(Source source, boolean noLocal, boolean durable) throws JMSException {
        JmsConsumer consumer = new JmsConsumer(work, source.joined(connection.provider, noLocal), noLocal, durable, consumers::remove);
        consumers.add(consumer);
        return consumer;
    }

    @Override
    public JmsConsumer createReceiver(Queue queue) throws JMSException {
        return createConsumer(queue);
    }

    @Override
    public JmsConsumer createReceiver(Queue queue, @Nullable String selector) throws JMSException {
        return createConsumer(queue, selector);
    }

    @Override
    public JmsConsumer createSubscriber(Topic topic) throws JMSException {
        return createConsumer(topic);
    }

    @Override
    public JmsConsumer createSubscriber(Topic topic, @Nullable String selector, boolean noLocal) throws JMSException {
        return createConsumer(topic, selector, noLocal);
    }

    @Override
    public JmsConsumer createDurableSubscriber(Topic topic, String name) throws JMSException {
        return createDurableConsumer(topic, name);
    }

    @Override
    public JmsConsumer createDurableSubscriber(Topic topic, String name, @Nullable String selector, boolean noLocal) throws JMSException {
        return createDurableConsumer(topic, name, selector, noLocal);
    }

    @Override
    public JmsConsumer createDurableConsumer(Topic topic, String name) throws JMSException {
        return createDurableConsumer(topic, name, null, false);
    }

    @Override
    public JmsConsumer createDurableConsumer(Topic topic, String name, @Nullable String selector, boolean noLocal) throws JMSException {
        return subscribe(topic, name, selector, true, false, noLocal);
    }

    @Override
    public JmsConsumer createSharedConsumer(Topic topic, String name) throws JMSException {
        return createSharedConsumer(topic, name, null);
    }

    @Override
    public JmsConsumer createSharedConsumer(Topic topic, String name, @Nullable String selector) throws JMSException {
        return subscribe(topic, name, selector, false, true, false);
    }

    @Override
    public JmsConsumer createSharedDurableConsumer(Topic topic, String name) throws JMSException {
        return createSharedDurableConsumer(topic, name, null);
    }

    @Override
    public JmsConsumer createSharedDurableConsumer(Topic topic, String name, @Nullable String selector) throws JMSException {
        return subscribe(topic, name, selector, true, true, false);
    }

    @Override
    public void unsubscribe(String name) throws JMSException {
        requireFor(Topic.class);
        new NamedSubscription(connection.provider, connection.clientId, name, true).unsubscribe();
    }
}
