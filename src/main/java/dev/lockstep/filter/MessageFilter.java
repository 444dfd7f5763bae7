package dev.lockstep.filter;

import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Says which messages a group gets. The verdict on a message never changes. */
@NullMarked
public interface MessageFilter {
    /**
     * What a filter sees of a message.
     *
     * @param partition null if a dead letter has outlived it
     * @param payload JSON text; null if the filter does not read it, or if it cannot be decrypted
     */
    record Subject(String queue, @Nullable String partition, String transactionId, Map<String, String> headers,
                   @Nullable String payload) {
    }

    boolean matches(Subject message);

    /** Whether the payload has to be loaded. */
    boolean readsPayload();
}
