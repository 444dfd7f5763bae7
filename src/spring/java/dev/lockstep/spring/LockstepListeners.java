package dev.lockstep.spring;

import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.spring.internal.Recording;
import dev.lockstep.spring.internal.startup.Declarations;
import dev.lockstep.spring.internal.startup.ListenerDiscovery;
import dev.lockstep.spring.internal.startup.ListenerDiscovery.Listener;
import dev.lockstep.spring.internal.startup.ListenerStarter;
import dev.lockstep.spring.internal.startup.ListenerStops;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.Assert;

/**
 * Declares the application's queues before its web server starts, and runs its {@link LockstepListener} methods. Inject it to start and
 * stop them yourself, all together or one by its {@link LockstepListener#id}.
 */
@NullMarked
public final class LockstepListeners implements SmartInitializingSingleton, SmartLifecycle, DisposableBean {
    private final ListenerStarter starter;
    private final ListenerDiscovery discovery;
    private final Declarations declarations;
    private final Map<Listener, Consuming> consumers = new ConcurrentHashMap<>();
    private final ListenerStops stops;
    private volatile List<Listener> listeners = List.of();
    private volatile boolean isRunning;

    LockstepListeners(ListenerStarter starter, ListenerDiscovery discovery, Declarations declarations, ListenerStops stops) {
        this.starter = starter;
        this.discovery = discovery;
        this.declarations = declarations;
        this.stops = stops;
    }

    @Override
    public synchronized void afterSingletonsInstantiated() {
        if (!Recording.isIn(discovery.beans().factory())) {
            listeners = discovery.listeners();
            if (!listeners.isEmpty()) {
                declarations.watch(consumers.keySet());
            }
            declarations.declare();
            if (isAutoStartup()) {
                // JMS listeners may start first, and must not take the connections of these
                admit(listeners.stream());
            }
        }
    }

    @Override
    public boolean isAutoStartup() {
        return discovery.defaults().autoStartup();
    }

    /** The ids of all listeners, running or not. */
    public List<String> ids() {
        return listeners.stream().map(Listener::name).distinct().toList();
    }

    /** Starts all stopped listeners. Throws if the pool is too small, the database is not Lockstep's, or a group has another filter. */
    @Override
    public void start() {
        startConsumers(listeners);
    }

    /** Starts one listener, unless it is running. Throws an {@link IllegalArgumentException} if the id is unknown. */
    public void start(String id) {
        startConsumers(withId(id));
    }

    private synchronized void startConsumers(List<Listener> chosen) {
        List<Listener> stopped = chosen.stream().filter(one -> !consumers.containsKey(one)).toList();
        admit(Stream.concat(stopped.stream(), consumers.keySet().stream()));
        discovery.pool().divide();
        if (declarations.failure().isEmpty()) {
            starter.registerGroups(stopped);
        }
        try {
            stopped.forEach(one -> consumers.put(one, starter.start(one)));
        } catch (RuntimeException e) {
            close(stopped).join();
            throw e;
        }
        isRunning = true;
    }

    private void admit(Stream<Listener> running) {
        discovery.pool().admitListeners(running.map(Listener::demand).flatMap(Optional::stream).toList());
    }

    /** Stops consuming, and waits for running listeners to return. Do not call this method from a listener. */
    @Override
    public void stop() {
        closeAll().join();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Spring waits for the callback
    public void stop(Runnable whenStopped) {
        closeAll().whenComplete((_, failure) -> whenStopped.run());
    }

    /**
     * Stops one listener, raises its stop signal, and waits until its calls have returned. Called by a listener, it does not wait.
     *
     * @throws IllegalArgumentException if the id is unknown
     */
    public void stop(String id) {
        CompletableFuture<Void> closed = close(withId(id));
        if (!ListenerStarter.isListenerThread()) {
            closed.join();
        }
    }

    private synchronized CompletableFuture<Void> closeAll() {
        isRunning = false;
        return close(listeners);
    }

    private synchronized CompletableFuture<Void> close(List<Listener> chosen) {
        for (Listener listener : chosen) {
            Consuming consumer = consumers.remove(listener);
            if (consumer != null) {
                stops.begin(listener.name(), consumer);
            }
        }
        return stops.endOf(chosen.stream().map(Listener::name).toList()::contains);
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    /** Whether one listener is started. Throws an {@link IllegalArgumentException} if the id is unknown. */
    public boolean isRunning(String id) {
        return withId(id).stream().anyMatch(consumers::containsKey);
    }

    private List<Listener> withId(String id) {
        List<Listener> found = listeners.stream().filter(one -> one.name().equals(id)).toList();
        Assert.isTrue(!found.isEmpty() || Recording.isIn(discovery.beans().factory()),
            () -> "no listener has the id " + id + "; the ids are " + ids());
        return found;
    }

    /** Gives up the calls of stopping listeners, unless Spring's shutdown has done that already. */
    @Override
    public void destroy() throws InterruptedException {
        stops.stop();
        declarations.close();
    }

    ListenerDiscovery discovery() {
        return discovery;
    }

    /** Zero if no call is running. */
    Duration ageOfOldestCall(String id) {
        return Stream.concat(withId(id).stream().map(consumers::get).filter(Objects::nonNull), stops.consumersOf(id))
            .map(Consuming::ageOfOldestCall).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    /** What does not work at the moment, and why. */
    Map<String, Exception> failures() {
        Map<String, Exception> all = new LinkedHashMap<>();
        declarations.failure().ifPresent(failure -> all.put("queues", failure));
        consumers.forEach((listener, consumer) -> consumer.failure().ifPresent(failure -> all.put(listener.name(), failure)));
        return all;
    }
}
