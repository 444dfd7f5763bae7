package dev.lockstep.internal;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the outcomes that were refused because their lease was lost, which cannot be renewed while a transaction locks the message. Each
 * is reported at the next delivery, in place of a call. Otherwise a slow job might never reach the retry limit.
 *
 * @param <T> what the consumer needs to report an outcome
 */
@NullMarked
public final class LateOutcomes<T> {
    /** Entries of messages that other processes settle are never removed. */
    private static final int MAX_MESSAGES = 10_000;
    private static final int MAX_WAIT_SECONDS = 5;

    private record OfAttempt<V>(int attempt, V value) {
    }

    private final Map<Object, OfAttempt<T>> kept = new ConcurrentHashMap<>();
    private final Map<Object, OfAttempt<CompletableFuture<Boolean>>> running = new ConcurrentHashMap<>();

    /**
     * Notes an attempt until the returned action runs. Its rollback frees the message before its outcome is known, so a later attempt waits
     * for that action.
     */
    public Runnable begin(Object message, int attempt) {
        OfAttempt<CompletableFuture<Boolean>> call = new OfAttempt<>(attempt, new CompletableFuture<>());
        put(running, message, call);
        return () -> {
            running.remove(message, call);
            call.value().complete(true);
        };
    }

    public void keep(Object message, int attempt, T outcome) {
        put(kept, message, new OfAttempt<>(attempt, outcome));
    }

    /** Removes the outcome of an earlier attempt. After a seek, the attempts begin anew. */
    public Optional<T> takeBefore(Object message, int attempt) {
        Optional.ofNullable(running.get(message)).filter(call -> call.attempt() < attempt)
            .ifPresent(call -> call.value().copy().completeOnTimeout(false, MAX_WAIT_SECONDS, TimeUnit.SECONDS).join());
        return Optional.ofNullable(kept.remove(message)).filter(late -> late.attempt() < attempt).map(OfAttempt::value);
    }

    private static <V> void put(Map<Object, V> map, Object message, V value) {
        if (map.size() >= MAX_MESSAGES) {
            map.clear();
        }
        map.put(message, value);
    }
}
