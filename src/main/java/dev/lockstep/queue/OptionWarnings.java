package dev.lockstep.queue;

import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.KnownNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Tells the caller of configure which of its options do nothing or contradict each other, and what to use instead. */
@NullMarked
final class OptionWarnings {
    /** The options, and what other brokers call them. */
    static final KnownNames NAMES = KnownNames.of("option of a queue", QueueOptions.names()).and("namespace", "task")
        .advising("use retryLimit", "retries", "maxRetries", "attempts", "maxAttempts")
        .advising("use leaseTime", "leaseSeconds", "visibilityTimeout")
        .advising("use delayedProcessing", "delay", "delaySeconds")
        .advising("use maxLeased", "concurrency")
        .advising(ValueWarnings.NO_MAX_SIZE, "maxQueueSize");

    /** Options that need one of some others. */
    private static final Map<String, List<String>> NEEDS = Map.of(
        "retentionSeconds", List.of("retentionEnabled"),
        "completedRetentionSeconds", List.of("retentionEnabled"),
        "retentionEnabled", List.of("retentionSeconds", "completedRetentionSeconds"),
        "keepWithoutReaders", List.of("completedRetentionSeconds"),
        "rateInterval", List.of("rateLimit"),
        "limitKey", List.of("maxLeased", "rateLimit"),
        "sharedLimits", List.of("maxLeased", "rateLimit"));

    private OptionWarnings() {
    }

    /** For a queue that is encrypted after the request: warns if that had only one of the two things that end encryption. */
    static void ofKeptEncryption(boolean asksForPlainText, boolean mayDecrypt) {
        if (asksForPlainText) {
            Warnings.add("encryptionEnabled stays true: only a call with ?decrypt=true ends encryption");
        } else if (mayDecrypt) {
            Warnings.add("decrypt has no effect without encryptionEnabled=false");
        }
    }

    /** Warns if the mode {@code replace} has reset the option that decides in which order a queue's messages are read. */
    static void ofResets(Set<String> named, QueueOptions before, QueueOptions after) {
        if (before.ordered() != after.ordered() && !named.contains("ordered")) {
            Warnings.add("ordered is now " + after.ordered() + ", because replace resets what it does not name");
        }
    }

    /** Warns of the options of a request that do nothing beside the others that the queue has after it. */
    static void ofQueue(Set<String> named, QueueOptions options) {
        Map<String, Object> values = options.values();
        Map<String, Object> defaults = QueueOptions.configured().values();
        for (String option : new TreeSet<>(named)) {
            List<String> needed = NEEDS.get(option);
            if (needed != null && !Objects.equals(values.get(option), defaults.get(option))
                && needed.stream().map(values::get).allMatch(ValueWarnings.OFF::contains)) {
                Warnings.add(option + " has no effect without " + String.join(" or ", needed));
            }
        }
        if (named.contains("dlqAfterMaxRetries") && !Objects.equals(values.get("dlqAfterMaxRetries"), values.get("deadLetterQueue"))) {
            Warnings.add("dlqAfterMaxRetries has no effect: use deadLetterQueue");
        }
        ofDeletionBeforeDelivery(named, options);
    }

    /** Warns of each option that holds all messages back until they are old enough to be deleted. */
    static void ofDeletionBeforeDelivery(Set<String> named, QueueOptions options) {
        Map<String, Object> values = options.values();
        ofDeletion(named, values, "maxWaitTimeSeconds");
        if (Boolean.TRUE.equals(values.get("retentionEnabled"))) {
            ofDeletion(named, values, "retentionSeconds", "retentionEnabled");
        }
    }

    private static void ofDeletion(Set<String> named, Map<String, Object> values, String deletion, String... switches) {
        long age = seconds(values, deletion);
        boolean isDeletionNamed = named.contains(deletion) || Stream.of(switches).anyMatch(named::contains);
        for (String delay : List.of("delayedProcessing", "windowBuffer")) {
            if (age > 0 && seconds(values, delay) >= age && (isDeletionNamed || named.contains(delay))) {
                Warnings.addOrLog("%s (%d) is not less than %s (%d), so messages can be deleted before they are delivered"
                    .formatted(delay, seconds(values, delay), deletion, age));
            }
        }
    }

    private static long seconds(Map<String, Object> values, String option) {
        return (Long) Objects.requireNonNull(values.get(option));
    }
}
