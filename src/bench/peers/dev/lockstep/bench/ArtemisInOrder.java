package dev.lockstep.bench;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.concurrent.FutureTask;
import java.util.function.IntConsumer;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.jspecify.annotations.NullMarked;

/**
 * Plain jobs for one consumer of Artemis, which keeps their order. It acknowledges by committing its session, which waits for the sync of
 * the journal. By default, the other modes of acknowledgement do not wait. The consumer prefetches as usual.
 */
@NullMarked
final class ArtemisInOrder implements PlainJobs.Side, PlainJobs {
    private static final String QUEUE = "plain";
    private static final String NUMBER = "number";
    private static final int SENT_PER_COMMIT = 500;
    private static final long RECEIVE_MILLIS = 60_000;
    /** Very short, because a single consumer has nobody to share a sync with. */
    private static final int BUFFER_NANOS = 20_000;

    private final int messagesPerAck;
    private final ArtemisBroker broker = new ArtemisBroker(ArtemisBroker.newFolder(), BUFFER_NANOS, QUEUE);
    private final ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(ArtemisBroker.URL);
    private int added;

    ArtemisInOrder(int messagesPerAck) throws Exception {
        this.messagesPerAck = messagesPerAck;
    }

    /** Each turn leaves the queue empty. */
    @Override
    public PlainJobs open(Bench bench) {
        return this;
    }

    @Override
    public void add(int jobs) throws JMSException {
        try (Connection connection = factory.createConnection(); Session session = connection.createSession(Session.SESSION_TRANSACTED)) {
            MessageProducer producer = session.createProducer(session.createQueue(QUEUE));
            for (int number = 0; number < jobs; number++) {
                Message message = session.createTextMessage(Jobs.PAYLOAD);
                message.setIntProperty(NUMBER, number);
                producer.send(message);
                if ((number + 1) % SENT_PER_COMMIT == 0) {
                    session.commit();
                }
            }
            session.commit();
        }
        added = jobs;
    }

    @Override
    public AutoCloseable start(IntConsumer job) {
        FutureTask<Integer> consumer = new FutureTask<>(() -> consume(job));
        new Thread(consumer, "artemis-consumer").start();
        return consumer::get;
    }

    /** Returns how many jobs it ran. */
    private int consume(IntConsumer job) throws JMSException {
        int done = 0;
        try (Connection connection = factory.createConnection(); Session session = connection.createSession(Session.SESSION_TRANSACTED)) {
            MessageConsumer consumer = session.createConsumer(session.createQueue(QUEUE));
            connection.start();
            while (done < added) {
                job.accept(consumer.receive(RECEIVE_MILLIS).getIntProperty(NUMBER));
                if (++done % messagesPerAck == 0) {
                    session.commit();
                }
            }
            session.commit();
        }
        return done;
    }

    @Override
    public boolean isOrdered() {
        return true;
    }

    @Override
    public long left() {
        return broker.messagesIn(QUEUE);
    }

    @Override
    public void close() throws Exception {
        factory.close();
        broker.stop();
    }
}
