package dev.lockstep.client;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests with the JDK's HTTP client, and replaces that client when it breaks. An {@link OutOfMemoryError} can end its selector
 * thread, which also enforces its timeouts. A watchdog thread interrupts the calls that such a client leaves waiting, and overdue ones.
 *
 * <p>An idle HTTP client is closed, and the next call builds another. Its selector thread refers to the application that has built it,
 * through the context class loader. That would keep an undeployed WAR in memory.
 */
@NullMarked
final class Transport {
    private static final long TICK = TimeUnit.MILLISECONDS.toNanos(500);
    /** Lets a working client report a timeout itself. */
    private static final long GRACE = TimeUnit.SECONDS.toNanos(2);
    private static final long IDLE_THREAD_SECONDS = 5;
    private static final String INCOMPLETE = "the HTTP client did not complete the call";

    /** The HTTP client broke during a call, which says nothing about the server. */
    static final class BrokenClientException extends IOException {
        private static final long serialVersionUID = 1;

        private BrokenClientException(Exception cause) {
            super(INCOMPLETE, cause);
        }
    }

    private static final class Call {
        private final Thread thread = Thread.currentThread();
        private final long start = System.nanoTime();
        private final long timeout;
        private volatile @Nullable HttpClient client;
        private volatile boolean hasHeaders;
        private boolean isOver;

        Call(long timeout) {
            this.timeout = timeout;
        }

        synchronized void abortIfStuck() {
            HttpClient used = client;
            boolean isOverdue = System.nanoTime() - start - GRACE > timeout;
            if (!isOver && used != null && !thread.isInterrupted() && (used.isTerminated() || isOverdue)) {
                isOver = true;
                thread.interrupt();
            }
        }

        /** Returns whether the watchdog has aborted the call, and clears its interrupt. */
        synchronized boolean end() {
            boolean wasAborted = isOver;
            isOver = true;
            if (wasAborted) {
                Thread.interrupted();
            }
            return wasAborted;
        }
    }

    final SendLimit sendLimit = new SendLimit();
    private final Supplier<HttpClient> factory;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    /** Empty for a client of the application, which is never closed. */
    private final Optional<Duration> maxIdle;
    private final ScheduledThreadPoolExecutor idleTimer = new ScheduledThreadPoolExecutor(1, daemons("HttpClient-IdleTimer"));
    private Optional<Future<?>> closing = Optional.empty();
    private final ConfiguredQueues configured = new ConfiguredQueues();
    private volatile @Nullable HttpClient current;
    private volatile boolean isWatched;
    private volatile boolean hasSucceeded;

    private Transport(HttpClient first, Supplier<HttpClient> factory, Optional<Duration> maxIdle) {
        this.factory = factory;
        this.maxIdle = maxIdle;
        this.current = first;
        idleTimer.setKeepAliveTime(IDLE_THREAD_SECONDS, TimeUnit.SECONDS);
        idleTimer.allowCoreThreadTimeOut(true);
        idleTimer.setRemoveOnCancelPolicy(true);
        restartIdleTimer();
    }

    static Transport over(HttpClient ofApplication) {
        return new Transport(ofApplication, () -> ofApplication, Optional.empty());
    }

    static Transport building(HttpClient.Builder builder, Duration maxIdle) {
        // the JDK's own pool keeps its threads for a minute
        HttpClient first = builder.executor(new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_THREAD_SECONDS, TimeUnit.SECONDS,
            new SynchronousQueue<>(), daemons("HttpClient-Worker"))).build();
        // later clients are like the first, even if the JVM's defaults change
        builder.sslContext(first.sslContext()).proxy(Objects.requireNonNullElse(ProxySelector.getDefault(), HttpClient.Builder.NO_PROXY));
        return new Transport(first, builder::build, Optional.of(maxIdle));
    }

    private static ThreadFactory daemons(String name) {
        return Thread.ofPlatform().name(name).daemon().inheritInheritableThreadLocals(false)::unstarted;
    }

    ConfiguredQueues configured() {
        return configured;
    }

    boolean hasSucceeded() {
        return hasSucceeded;
    }

    /** Sends a request that has a timeout. */
    HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        Call call = new Call(TimeUnit.NANOSECONDS.convert(request.timeout().orElseThrow()));
        boolean wasAborted = false;
        try {
            try {
                calls.add(call);
                if (!isWatched) {
                    startWatchdog();
                }
                // from here on, the client is not closed as idle
                HttpClient known = current;
                HttpClient client = known == null || known.isTerminated() ? replace(known) : known;
                call.client = client;
                HttpResponse<String> response = client.send(request, headers -> {
                    call.hasHeaders = true;
                    return HttpResponse.BodyHandlers.ofString().apply(headers);
                });
                if (response.statusCode() < 300) {
                    hasSucceeded = true;
                }
                return response;
            } finally {
                wasAborted = call.end();
                calls.remove(call);
            }
        } catch (IOException | InterruptedException | RejectedExecutionException e) {
            // how the JDK fails the calls of a broken client
            if (!wasAborted && !(e instanceof RejectedExecutionException) && !e.toString().contains("selector manager closed")) {
                throw e;
            }
            HttpClient broken = Objects.requireNonNull(call.client);
            replace(broken);
            // a working client times out by itself, except in a body. A broken one may not know that it has terminated
            throw wasAborted && call.hasHeaders && !broken.isTerminated() ? new IOException(INCOMPLETE, e) : new BrokenClientException(e);
        }
    }

    private synchronized HttpClient replace(@Nullable HttpClient broken) {
        HttpClient client = current;
        if (client == null || client.equals(broken)) {
            client = factory.get();
            current = client;
            restartIdleTimer();
        }
        return client;
    }

    /** The timer does not keep a transport that the application has dropped. */
    private synchronized void restartIdleTimer() {
        WeakReference<Transport> self = new WeakReference<>(this);
        Runnable close = () -> Optional.ofNullable(self.get()).ifPresent(Transport::closeIfIdle);
        closing.ifPresent(earlier -> earlier.cancel(false));
        closing = maxIdle.map(delay -> idleTimer.schedule(close, delay.toNanos(), TimeUnit.NANOSECONDS));
    }

    private synchronized void closeIfIdle() {
        HttpClient idle = current;
        if (!isWatched && idle != null) {
            current = null;
            idle.shutdownNow();
        }
    }

    private synchronized void startWatchdog() {
        if (!isWatched) {
            daemons("lockstep-watchdog").newThread(this::watch).start();
            isWatched = true;
        }
    }

    /** Ends when no call is in flight, because a client has no method to close it. */
    private void watch() {
        boolean isNeeded = true;
        while (isNeeded) {
            try {
                LockSupport.parkNanos(TICK);
                for (Call call : calls) {
                    call.abortIfStuck();
                }
                isNeeded = keepWatching();
            } catch (Throwable ignored) {
                // the heap is full, and the next round tries again
            }
        }
        restartIdleTimer();
    }

    private synchronized boolean keepWatching() {
        // cleared first, so that a call that begins now is either seen here or starts a new watchdog
        isWatched = false;
        isWatched = !calls.isEmpty();
        return isWatched;
    }
}
