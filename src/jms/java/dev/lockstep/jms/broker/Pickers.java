package dev.lockstep.jms.broker;

import dev.lockstep.queues.Picker;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Hands a long search for a selector's messages from a closed consumer to the next one. Otherwise consumers that live for one
 * {@code receive} each would never get behind a large backlog.
 */
@NullMarked
final class Pickers {
    private static final int MAX_KEPT = 100;

    private final Map<List<String>, Picker> kept = new LinkedHashMap<>();

    /** Returns a picker that no other open consumer has. */
    synchronized Picker take(Source source, Transport transport) {
        Picker left = kept.remove(key(source));
        return left != null ? left : new Picker(source.destination().queue(), page -> {
            BackgroundTask.expectAnswer(Duration.ZERO);
            return transport.queues().peek(page);
        }, source.selector());
    }

    synchronized void leave(Source source, Picker picker) {
        if (picker.isWorthKeeping()) {
            kept.put(key(source), picker);
        }
        if (kept.size() > MAX_KEPT) {
            kept.remove(kept.keySet().iterator().next());
        }
    }

    private static List<String> key(Source source) {
        return List.of(source.destination().queue(), String.valueOf(source.selector().text()));
    }
}
