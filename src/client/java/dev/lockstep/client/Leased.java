package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.internal.PrefetchPolicy;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A message that a consumer has popped.
 *
 * @param receipt null if the server is too old for an ack in SQL
 * @param failures how many of its earlier deliveries have failed
 * @param ttlMillis what was left of its time to live at the pop; 0 if it has none
 */
@NullMarked
record Leased(ReceivedMessage received, @Nullable String receipt, int failures, long ttlMillis, Lease lease) {
    private static final Pattern UNSAMPLED = Pattern.compile("00-.{32}-.{16}-.[02468ace]");

    static Leased of(ReceivedMessage received, JsonNode popped, long ttlMillis, Lease lease) {
        // a server before 1.2.0 does not tell failures from other deliveries
        return new Leased(received, popped.path("receipt").textValue(), popped.path("failedAttempts").asInt(received.attempt() - 1),
            ttlMillis, lease);
    }

    /** A job in a recorded trace keeps the span of its own step. An ack that will probably be rejected must not take others with it. */
    boolean mayShareCall() {
        String trace = received.message().traceparent();
        return lease.sharesAcks() && !lease.hasLost(received.message()) && (trace == null || UNSAMPLED.matcher(trace).matches());
    }

    boolean hasExpired() {
        return PrefetchPolicy.hasExpired(lease.age(), ttlMillis);
    }

    UUID id() {
        return received.message().id();
    }

    /** Names the message in the log. */
    String subject() {
        return "message " + received.message().transactionId() + " of queue " + received.message().queue();
    }
}
