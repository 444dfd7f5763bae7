package dev.lockstep.spring.internal.startup;

import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.spring.LockstepListeners;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.SmartLifecycle;

/**
 * Closes the consumers of listeners, each in a thread of its own. Spring stops this bean right after the grace period of
 * {@link LockstepListeners}, and before it destroys any bean. It then gives up the calls that are still running.
 *
 * <p>It must not depend on the listeners: Spring stops dependent beans first, whatever their phase.
 */
@NullMarked
public final class ListenerStops implements SmartLifecycle {
    /** A consumer waits 3 seconds for interrupted calls. The rest is for releasing their messages. */
    private static final long GIVING_UP_SECONDS = 10;

    private record Stop(String id, Thread thread, CompletableFuture<Void> ended) {
    }

    private final Map<Consuming, Stop> stops = new ConcurrentHashMap<>();

    /** The consumer takes no message and counts no failure once this has returned. */
    public void begin(String id, Consuming consumer) {
        consumer.requestStop();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().name("lockstep-stop").daemon().unstarted(() -> {
            try {
                consumer.close();
            } finally {
                stops.remove(consumer);
                ended.complete(null);
            }
        });
        stops.put(consumer, new Stop(id, thread, ended));
        thread.start();
    }

    /** Completes when the consumers that are stopping now, and whose listeners have such ids, are closed. */
    public CompletableFuture<Void> endOf(Predicate<String> ids) {
        return CompletableFuture.allOf(
            stops.values().stream().filter(stop -> ids.test(stop.id())).map(Stop::ended).toArray(CompletableFuture<?>[]::new));
    }

    public Stream<Consuming> consumersOf(String id) {
        return stops.entrySet().stream().filter(one -> one.getValue().id().equals(id)).map(Map.Entry::getKey);
    }

    @Override
    public int getPhase() {
        return DEFAULT_PHASE - 1;
    }

    @Override
    public void start() {
        // it runs whenever a consumer is stopping
    }

    @Override
    public boolean isRunning() {
        return !stops.isEmpty();
    }

    @Override
    public void stop() {
        stops.values().forEach(stop -> stop.thread().interrupt());
        endOf(_ -> true).completeOnTimeout(null, GIVING_UP_SECONDS, TimeUnit.SECONDS).join();
    }
}
