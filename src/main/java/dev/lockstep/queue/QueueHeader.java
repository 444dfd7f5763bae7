package dev.lockstep.queue;

import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The response header by which a consumer notices that its queue was deleted and created again. */
@NullMarked
public final class QueueHeader {
    public static final String NAME = "x-lockstep-queue";

    private QueueHeader() {
    }

    /** Names the tenant too, because one client may use queues of the same name in several tenants. */
    public static String value(UUID tenant, UUID queueId) {
        return tenant + "/" + queueId;
    }
}
