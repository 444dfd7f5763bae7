package dev.lockstep.platform.security;

import dev.lockstep.platform.error.FailureLog;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Logs the encrypted payloads that no key of this node opens, and remembers the latest one of each queue for the console. */
@NullMarked
final class UnreadablePayloads {
    static final int MAX_QUEUES = 1000;
    static final Duration REMEMBERED = Duration.ofHours(1);

    private record Queue(UUID tenant, String name) {
    }

    private record Report(long nanos, String text) {
    }

    private final FailureLog log = new FailureLog(System.getLogger(UnreadablePayloads.class.getName()), "No key opens a payload");
    private final Map<Queue, Report> latest = new LinkedHashMap<>();
    private final LongSupplier nanos;

    UnreadablePayloads(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized void add(UUID tenant, String name, UUID messageId, String reason) {
        String text = "Message " + messageId + " cannot be decrypted, so this node does not deliver it. " + reason;
        log.add("tenant " + tenant + ", queue " + name + ". " + text, null);
        Queue queue = new Queue(tenant, name);
        latest.remove(queue);
        latest.put(queue, new Report(nanos.getAsLong(), text));
        if (latest.size() > MAX_QUEUES) {
            latest.remove(latest.keySet().iterator().next());
        }
    }

    /** What to tell a person, by the name of the queue. */
    synchronized Map<String, String> of(UUID tenant) {
        latest.values().removeIf(report -> nanos.getAsLong() - report.nanos() > REMEMBERED.toNanos());
        return latest.entrySet().stream().filter(entry -> entry.getKey().tenant().equals(tenant))
            .collect(Collectors.toMap(entry -> entry.getKey().name(), entry -> entry.getValue().text()));
    }
}
