package dev.lockstep.fetch;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.platform.wake.RemotePartitionsReady;
import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Fetches that wait for messages. Each reads again when something was pushed to one of its queues. If a notification is lost, the fetch
 * still returns the messages, at the end of its time.
 */
@ApplicationScoped
public class WaitingFetches {
    private static final System.Logger LOG = System.getLogger(WaitingFetches.class.getName());

    /** A fetch that waits. It holds no thread and no database connection. */
    static final class WaitingFetch {
        private final UUID tenant;
        private final List<String> queues;
        private final Predicate<Boolean> attempt;
        private final AtomicBoolean isWoken = new AtomicBoolean();

        /** @param attempt reads again, and returns whether it has answered the fetch; with true it answers in any case */
        WaitingFetch(UUID tenant, List<String> queues, Predicate<Boolean> attempt) {
            this.tenant = tenant;
            this.queues = queues;
            this.attempt = attempt;
        }
    }

    private final Set<WaitingFetch> waiting = ConcurrentHashMap.newKeySet();
    @Resource(lookup = "java:module/concurrent/lockstep")
    private ManagedExecutorService executor;

    /** Creates this bean. The first push may come from an application beside this one, where the name of the executor means nothing. */
    void start(@Observes @Initialized(ApplicationScoped.class) Object application) {
        // nothing else to do
    }

    void await(WaitingFetch fetch) {
        waiting.add(fetch);
        // a push may have committed since the fetch read the partition
        wake(fetch);
    }

    /** Answers with what there is. */
    void end(WaitingFetch fetch) {
        waiting.remove(fetch);
        fetch.attempt.test(true);
    }

    /** Answers all fetches before the application goes. */
    void stop(@Observes @Priority(Interceptor.Priority.APPLICATION) @BeforeDestroyed(ApplicationScoped.class) Object application) {
        waiting.forEach(this::end);
    }

    void wake(@Observes PartitionsReady event) {
        if (event.group() == null) {
            waiting.stream().filter(fetch -> fetch.tenant.equals(event.tenant()) && fetch.queues.contains(event.queue())).forEach(this::wake);
        }
    }

    /** The notification names no queue, so all fetches look. */
    void wake(@Observes RemotePartitionsReady event) {
        if (event.groupHash() == null) {
            waiting.forEach(this::wake);
        }
    }

    /** Reads once for all pushes that commit before the read begins. */
    private void wake(WaitingFetch fetch) {
        if (fetch.isWoken.compareAndSet(false, true)) {
            executor.execute(Cell.bind(() -> attempt(fetch)));
        }
    }

    private void attempt(WaitingFetch fetch) {
        fetch.isWoken.set(false);
        try {
            if (waiting.contains(fetch) && fetch.attempt.test(false)) {
                waiting.remove(fetch);
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "a waiting fetch could not read; it goes on waiting", e);
        }
    }
}
