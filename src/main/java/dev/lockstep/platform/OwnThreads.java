package dev.lockstep.platform;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.cell.ServerWide;
import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.concurrent.ManagedTask;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.util.Map;
import java.util.concurrent.ThreadFactory;

/**
 * Creates managed threads that have the class loader and the naming context of Lockstep's own deployment, also for calls from others: an
 * application that starts its handlers, or a health check of the server. On Payara, the threads of a managed factory have the context of
 * the caller.
 */
@ServerWide
@ApplicationScoped
public class OwnThreads implements ThreadFactory {
    @Resource
    private ManagedThreadFactory threads;
    @Resource(lookup = "java:comp/DefaultContextService")
    private ContextService contexts;
    private volatile ThreadFactory inContext;

    /** Remembers the context while it is surely Lockstep's. */
    void start(@Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE) @Initialized(ApplicationScoped.class) Object started) {
        // a callback after a commit may need a thread, and Payara cannot resume a distributed transaction that has ended
        inContext = contexts.createContextualProxy(threads::newThread,
            Map.of(ManagedTask.TRANSACTION, ManagedTask.USE_TRANSACTION_OF_EXECUTION_THREAD), ThreadFactory.class);
    }

    @Override
    public Thread newThread(Runnable task) {
        ThreadFactory factory = inContext == null ? threads : inContext;
        return factory.newThread(Cell.bind(task));
    }
}
