package dev.lockstep.client.internal.consumer;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Renews the leases of a consumer side by side, so that a slow or missing response delays no other renewal. */
@NullMarked
final class Renewals {
    /** A thousand leases of 10 seconds need 300 renewals a second. These threads manage that with 300 ms for a response. */
    private static final int MAX_AT_ONCE = 128;

    private final ExecutorService threads;

    Renewals(ThreadFactory factory) {
        threads = new ThreadPoolExecutor(0, MAX_AT_ONCE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), factory);
    }

    /** Does not wait. Leases for which no thread is free stay due. */
    void sendDue(List<Lease> leases) {
        try {
            leases.forEach(lease -> lease.renewIfDue(threads));
        } catch (RejectedExecutionException e) {
            ConsumerContext.LOG.log(System.Logger.Level.DEBUG, "Some renewals wait for a thread");
        }
    }

    void close() {
        threads.shutdownNow();
    }
}
