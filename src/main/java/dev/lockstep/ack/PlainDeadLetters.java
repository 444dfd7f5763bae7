package dev.lockstep.ack;

import dev.lockstep.platform.upgrade.OlderFormat;
import dev.lockstep.platform.upgrade.OlderNodes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.jspecify.annotations.NullMarked;

/** Says when dead letters must be stored decrypted: a node of format 10 would replay an envelope as the payload, and delete its row. */
@NullMarked
@ApplicationScoped
public class PlainDeadLetters {
    @Inject
    private OlderNodes olderNodes;

    /** Needs no round trip. */
    public boolean areNeeded() {
        return olderNodes.mayBeRunning(OlderFormat.TEN);
    }
}
