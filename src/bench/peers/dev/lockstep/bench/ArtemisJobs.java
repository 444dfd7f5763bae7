package dev.lockstep.bench;

import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.internal.arjuna.objectstore.hornetq.HornetqJournalEnvironmentBean;
import com.arjuna.ats.internal.arjuna.objectstore.hornetq.HornetqObjectStoreAdaptor;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.XASession;
import jakarta.transaction.TransactionManager;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.XAConnection;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.postgresql.xa.PGXADataSource;

/**
 * Artemis in this JVM with a synced journal, and two-phase commit with PostgreSQL by Narayana. Sessions and connections are reused, the
 * journal's buffer waits no longer than a fast disk needs, and Narayana logs into a journal instead of a file for each transaction.
 */
final class ArtemisJobs implements Jobs {
    private static final int BUFFER_NANOS = 200_000;

    private final ArtemisBroker broker;
    private final ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(ArtemisBroker.URL + "?consumerWindowSize=16384");
    private final List<XAConnection> databases = new ArrayList<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    private final List<Future<?>> consumers = new ArrayList<>();
    private volatile boolean running;
    private long added;

    ArtemisJobs(Bench bench) throws Exception {
        bench.execute("drop table if exists " + table());
        Path folder = ArtemisBroker.newFolder();
        broker = new ArtemisBroker(folder, BUFFER_NANOS, "jobs", "next");
        logTransactionsIn(folder.resolve("transactions").toString());
        PGXADataSource source = new PGXADataSource();
        source.setUrl(bench.postgres().dataSource().getUrl());
        source.setUser("postgres");
        source.setPassword(bench.postgres().password());
        for (int i = 0; i < AT_ONCE; i++) {
            databases.add(source.getXAConnection());
        }
    }

    private static void logTransactionsIn(String folder) {
        arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
        HornetqJournalEnvironmentBean journal = BeanPopulator.getDefaultInstance(HornetqJournalEnvironmentBean.class);
        journal.setStoreDir(folder);
        journal.setBufferFlushesPerSecond(1_000_000_000 / BUFFER_NANOS);
        ObjectStoreEnvironmentBean store = BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class);
        store.setObjectStoreDir(folder);
        store.setObjectStoreType(HornetqObjectStoreAdaptor.class.getName());
    }

    @Override
    public String table() {
        return "jobs_artemis";
    }

    @Override
    public void add(int jobs) throws JMSException {
        try (var connection = factory.createConnection(); Session session = connection.createSession(Session.SESSION_TRANSACTED)) {
            MessageProducer producer = session.createProducer(session.createQueue("jobs"));
            for (int i = 0; i < jobs; i++) {
                TextMessage message = session.createTextMessage(PAYLOAD);
                message.setJMSCorrelationID("job-" + added++);
                producer.send(message);
            }
            session.commit();
        }
    }

    @Override
    public void start() {
        running = true;
        databases.forEach(database -> consumers.add(threads.submit(() -> consume(database))));
    }

    private Void consume(XAConnection database) throws Exception {
        TransactionManager transactions = com.arjuna.ats.jta.TransactionManager.transactionManager();
        try (var connection = factory.createXAConnection(); XASession session = connection.createXASession();
             PreparedStatement insert = database.getConnection().prepareStatement("insert into jobs_artemis (job) values (?)")) {
            MessageConsumer consumer = session.createConsumer(session.createQueue("jobs"));
            MessageProducer producer = session.createProducer(session.createQueue("next"));
            producer.setDisableMessageID(true);
            producer.setDisableMessageTimestamp(true);
            connection.start();
            while (running) {
                transactions.begin();
                transactions.getTransaction().enlistResource(session.getXAResource());
                if (consumer.receive(100) instanceof TextMessage job) {
                    transactions.getTransaction().enlistResource(database.getXAResource());
                    insert.setString(1, job.getJMSCorrelationID());
                    insert.execute();
                    producer.send(session.createTextMessage(job.getText()));
                }
                transactions.commit();
            }
        }
        return null;
    }

    @Override
    public void stop() throws Exception {
        running = false;
        for (Future<?> consumer : consumers) {
            consumer.get();
        }
        consumers.clear();
    }

    @Override
    public long followUps() {
        return broker.messagesIn("next");
    }

    @Override
    public void close() throws Exception {
        threads.shutdownNow();
        for (XAConnection database : databases) {
            database.close();
        }
        factory.close();
        broker.stop();
    }
}
