package dev.lockstep.ready;

import dev.lockstep.platform.security.Caller;
import java.util.List;
import org.awaitility.Awaitility;

/** Keeps the readiness indexes of a queue from reading the database, so that only an event can tell them of a message. */
public final class HeldRefills implements AutoCloseable {
    private final List<Refill> held;

    public HeldRefills(ReadinessIndexes indexes, String queue) {
        held = indexes.of(Caller.DEFAULT_TENANT, queue).stream().filter(index -> !index.target().isDiscovery())
            .map(ReadinessIndex::refill).toList();
        held.forEach(refill -> Awaitility.await().until(() -> refill.begin() == null));
    }

    @Override
    public void close() {
        held.forEach(refill -> refill.end(0, null));
    }
}
