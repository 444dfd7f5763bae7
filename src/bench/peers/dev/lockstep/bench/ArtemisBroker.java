package dev.lockstep.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.jspecify.annotations.NullMarked;

/** Artemis in this JVM, with durable queues and a journal that each commit syncs. Only one can run at a time. */
@NullMarked
final class ArtemisBroker {
    static final String URL = "vm://0";

    private final EmbeddedActiveMQ broker = new EmbeddedActiveMQ();

    /** @param bufferNanos how long the journal may wait for further writes before a sync */
    ArtemisBroker(Path folder, int bufferNanos, String... queues) throws Exception {
        Configuration configuration = new ConfigurationImpl().setSecurityEnabled(false).addAcceptorConfiguration("vm", URL)
            .setJournalBufferTimeout_NIO(bufferNanos).setJournalBufferTimeout_AIO(bufferNanos).setJournalMinFiles(10).setMaxDiskUsage(-1)
            .setPersistenceEnabled(true).setJournalSyncTransactional(true).setJournalDatasync(true);
        configuration.setBrokerInstance(folder.toFile());
        for (String queue : queues) {
            configuration.addQueueConfiguration(QueueConfiguration.of(queue).setRoutingType(RoutingType.ANYCAST).setDurable(true));
        }
        broker.setConfiguration(configuration).start();
    }

    static Path newFolder() throws IOException {
        return Files.createTempDirectory(Path.of(System.getProperty("test.build.directory")), "artemis");
    }

    /** How many messages of the queue are not acknowledged. */
    long messagesIn(String queue) {
        return broker.getActiveMQServer().locateQueue(queue).getMessageCount();
    }

    void stop() throws Exception {
        broker.stop();
    }
}
