package dev.lockstep.client.internal;

import dev.lockstep.step.Ack;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What the client's {@code Queues} also do for the JMS library. */
@NullMarked
public interface FailureReports {
    /**
     * Commits acks that may have error texts, and returns whether one has made a dead letter. If a gateway refuses them, they are split,
     * and a single one gets a plain text.
     */
    boolean report(List<Ack> acks);
}
