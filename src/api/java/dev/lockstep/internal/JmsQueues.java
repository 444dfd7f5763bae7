package dev.lockstep.internal;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What the server must know of Jakarta Messaging to create its queues again after a deletion. */
@NullMarked
public final class JmsQueues {
    public static final int LEASE_SECONDS = 30;
    public static final String TOPIC_PREFIX = "topic.";
    /** The header that each message of a JMS producer has. */
    public static final String ID_HEADER = "jms-id";

    /** Marks the handler that calls a message-driven bean. */
    public interface Bean {
    }

    private JmsQueues() {
    }

    /** The options of a new queue, each as {@code name=value}. */
    public static List<String> options(String queue) {
        return List.of("ordered=false", "retryLimit=9", "leaseTime=" + LEASE_SECONDS, "retentionEnabled=true",
            "completedRetentionSeconds=1", "keepWithoutReaders=" + !queue.startsWith(TOPIC_PREFIX));
    }
}
