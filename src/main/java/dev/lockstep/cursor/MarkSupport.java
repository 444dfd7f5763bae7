package dev.lockstep.cursor;

import dev.lockstep.platform.database.DeferredIndexes;
import dev.lockstep.platform.upgrade.OlderFormat;
import dev.lockstep.platform.upgrade.OlderNodes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.jspecify.annotations.NullMarked;

/** Whether shared cursors may get marks. Older nodes would overlook them, and reading by them needs an index. */
@NullMarked
@ApplicationScoped
public class MarkSupport {
    @Inject
    private OlderNodes olderNodes;
    @Inject
    private DeferredIndexes indexes;

    /** Needs no round trip. Another node may know it earlier, so a cursor can have marks while this is false. */
    public boolean isReady() {
        return !olderNodes.mayBeRunning(OlderFormat.NINE) && indexes.has("message_priority");
    }
}
