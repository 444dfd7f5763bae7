package dev.lockstep.spring;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.spring.ListenerDiscovery.Listener;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Declares the application's queues before its web server starts, and runs its {@link LockstepListener} methods. Inject it to start and
 * stop them yourself.
 */
@NullMarked
public final class LockstepListeners implements SmartInitializingSingleton, SmartLifecycle, DisposableBean {
    /** For the rest of the application, and for a second transaction of a listener. */
    private static final int SPARE_CONNECTIONS = 2;

    private final LockstepClient client;
    private final ListenerDiscovery discovery;
    private final DataSourcePoolMetadataProvider pools;
    private final Declarations declarations;
    private final Map<Listener, Consuming> consumers = new ConcurrentHashMap<>();
    private final ExecutorService closing = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "lockstep-stop");
        thread.setDaemon(true);
        return thread;
    });
    private List<Listener> listeners = List.of();
    private volatile boolean isRunning;

    LockstepListeners(LockstepClient client, ListenerDiscovery discovery, Declarations declarations,
                      DataSourcePoolMetadataProvider pools) {
        this.client = client;
        this.discovery = discovery;
        this.pools = pools;
        this.declarations = declarations;
    }

    @Override
    public synchronized void afterSingletonsInstantiated() {
        if (!LockstepRecording.isIn(discovery.beans().factory())) {
            listeners = discovery.listeners();
            declarations.declare();
        }
    }

    @Override
    public boolean isAutoStartup() {
        return discovery.defaults().autoStartup();
    }

    /** Throws if the pool is too small for the listeners, or if the database is not Lockstep's. */
    @Override
    public synchronized void start() {
        if (isRunning) {
            return;
        }
        requireConnections();
        isRunning = true;
        try {
            listeners.forEach(one -> consumers.put(one, one.start(client)));
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    private void requireConnections() {
        int atOnce = listeners.stream().mapToInt(listener -> listener.subscription().concurrency()).sum();
        DataSourcePoolMetadata pool = atOnce == 0 ? null : pools.getDataSourcePoolMetadata(discovery.sql().database());
        Integer size = pool == null ? null : pool.getMax();
        if (size != null && size > 0 && size < atOnce + SPARE_CONNECTIONS) {
            throw new IllegalStateException("the pool has " + size + " connections, but needs " + (atOnce + SPARE_CONNECTIONS) + ": "
                + atOnce + " for listeners, and " + SPARE_CONNECTIONS + " for everything else. Raise"
                + " spring.datasource.hikari.maximum-pool-size, or lower the concurrency");
        }
    }

    /** Stops consuming, and waits for running listeners to return. Do not call this method from a listener. */
    @Override
    public void stop() {
        closeAll().join();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Spring waits for the callback
    public void stop(Runnable whenStopped) {
        closeAll().whenComplete((nothing, failure) -> whenStopped.run());
    }

    private synchronized CompletableFuture<Void> closeAll() {
        CompletableFuture<?>[] closed = consumers.values().stream().map(consumer -> CompletableFuture.runAsync(consumer::close, closing))
            .toArray(CompletableFuture<?>[]::new);
        consumers.clear();
        isRunning = false;
        return CompletableFuture.allOf(closed);
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    /** Interrupts the listeners that have not returned within Spring's shutdown timeout, and lets them roll back. */
    @Override
    public void destroy() throws InterruptedException {
        declarations.close();
        closing.shutdownNow();
        closing.awaitTermination(1, TimeUnit.SECONDS);
    }

    /** What does not work at the moment, and why. */
    Map<String, Exception> failures() {
        Map<String, Exception> all = new LinkedHashMap<>();
        declarations.failure().ifPresent(failure -> all.put("queues", failure));
        consumers.forEach((listener, consumer) -> consumer.failure().ifPresent(failure -> all.put(listener.name(), failure)));
        return all;
    }
}
