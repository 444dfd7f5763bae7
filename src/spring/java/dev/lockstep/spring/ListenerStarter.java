package dev.lockstep.spring;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.Subscription;
import dev.lockstep.internal.PayloadCodecs;
import dev.lockstep.spring.ListenerDiscovery.Listener;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/** Checks that listeners can run, and starts their consumers. */
@NullMarked
record ListenerStarter(LockstepClient client, DataSourcePoolMetadataProvider pools, ApplicationCodec codec, boolean usesVirtualThreads) {
    private static final Log LOG = LogFactory.getLog(LockstepListener.class);
    /** For the rest of the application, and for a second transaction of a listener. */
    static final int SPARE_CONNECTIONS = 2;
    private static final ThreadLocal<Boolean> IS_LISTENER_THREAD = ThreadLocal.withInitial(() -> false);

    static boolean isListenerThread() {
        return IS_LISTENER_THREAD.get();
    }

    static DataSourcePoolMetadataProvider pools(BeanFactory beans) {
        return new CompositeDataSourcePoolMetadataProvider(
            beans.getBeanProvider(DataSourcePoolMetadataProvider.class).orderedStream().toList());
    }

    /** Empty if the pool is unknown, or has no limit. */
    static Optional<Integer> sizeOfPool(DataSourcePoolMetadataProvider pools, DataSource database) {
        return Optional.ofNullable(pools.getDataSourcePoolMetadata(database)).map(DataSourcePoolMetadata::getMax).filter(size -> size > 0);
    }

    void requireConnections(List<Listener> listeners, Supplier<DataSource> database) {
        int atOnce = listeners.stream().mapToInt(Listener::connections).sum();
        Integer size = atOnce == 0 ? null : sizeOfPool(pools, database.get()).orElse(null);
        if (size != null && size < atOnce + SPARE_CONNECTIONS) {
            throw new IllegalStateException("the pool has " + size + " connections, but needs " + (atOnce + SPARE_CONNECTIONS) + ": "
                + atOnce + " for listeners, and " + SPARE_CONNECTIONS + " for everything else. Raise"
                + " spring.datasource.hikari.maximum-pool-size, lower the concurrency, or use mode = REGULAR for listeners that need no"
                + " transaction");
        }
    }

    /** Throws if the server rejects the listener's filter. Other failures may pass, and the consumer reports them. */
    void registerGroup(Listener listener) {
        Subscription subscription = listener.subscription();
        try {
            if (!subscription.group().isEmpty()) {
                client.registerGroup(subscription);
            }
        } catch (CallFailedException e) {
            String refusal = "the @LockstepListener " + listener.name() + " is refused: its where ";
            switch (e.code()) {
                case "bad_where" -> throw new IllegalStateException(refusal + "is invalid: " + e.getMessage(), e);
                case "where_mismatch" -> throw new IllegalStateException(refusal + "differs from that of the group " + subscription.group()
                    + " on the queue " + subscription.queue() + ": " + e.getMessage() + " (docs/filters.md#changing-a-filter)", e);
                default -> LOG.debug("The group of " + listener.name() + " is left to its first pop", e);
            }
        }
    }

    Consuming start(Listener listener) {
        // of the applications that a test framework has cached, the one in use starts its listeners
        PayloadCodecs.register(codec);
        String prefix = "lockstep-" + listener.subscription().queue() + "-";
        ThreadFactory threads = usesVirtualThreads ? new VirtualThreadTaskExecutor(prefix).getVirtualThreadFactory()
            : new CustomizableThreadFactory(prefix);
        return listener.start(client.handlerThreads(work -> {
            Thread thread = threads.newThread(() -> {
                IS_LISTENER_THREAD.set(true);
                PayloadCodecs.runWith(codec, work);
            });
            thread.setContextClassLoader(codec.classLoader());
            return thread;
        }));
    }
}
