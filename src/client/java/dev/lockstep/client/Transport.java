package dev.lockstep.client;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests with the JDK's HTTP client, and replaces that client when it breaks. An {@link OutOfMemoryError} can end its selector
 * thread, which also enforces its timeouts. On Java 17 every call then waits forever, so a watchdog thread interrupts such calls.
 */
@NullMarked
final class Transport {
    private static final long TICK = TimeUnit.MILLISECONDS.toNanos(500);
    /** Lets a working client report a timeout itself. */
    private static final long GRACE = TimeUnit.SECONDS.toNanos(2);
    private static final String INCOMPLETE = "the HTTP client did not complete the call";

    /** The HTTP client broke during a call, which says nothing about the server. */
    static final class BrokenClientException extends IOException {
        private static final long serialVersionUID = 1;

        private BrokenClientException(Exception cause) {
            super(INCOMPLETE, cause);
        }
    }

    /** @param selector null if this JDK gives the thread another name; then only an overdue call shows that the client is broken */
    private record Client(HttpClient http, @Nullable Thread selector) {
        static Client of(HttpClient http) {
            String name = http.toString().replaceFirst(".*\\((\\d+)\\)", "HttpClient-$1-SelectorManager");
            Thread[] threads = new Thread[2 * Thread.activeCount()];
            return new Client(http, Arrays.stream(threads, 0, Thread.enumerate(threads)).filter(thread -> thread.getName().equals(name))
                .findFirst().orElse(null));
        }

        boolean isDead() {
            return selector != null && !selector.isAlive();
        }
    }

    private static final class Call {
        private final Thread thread = Thread.currentThread();
        private final long start = System.nanoTime();
        private final Client client;
        private final long timeout;
        private boolean isOver;

        Call(Client client, long timeout) {
            this.client = client;
            this.timeout = timeout;
        }

        synchronized void abortIfStuck() {
            if (!isOver && !thread.isInterrupted() && (client.isDead() || System.nanoTime() - start - GRACE > timeout)) {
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

    private final Supplier<HttpClient> factory;
    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private volatile Client current;
    private volatile boolean isWatched;
    private volatile boolean hasSucceeded;

    /** @param factory returns the same client each time if that belongs to the application */
    Transport(Supplier<HttpClient> factory) {
        this.factory = factory;
        this.current = Client.of(factory.get());
    }

    boolean hasAuthenticator() {
        return current.http().authenticator().isPresent();
    }

    boolean hasSucceeded() {
        return hasSucceeded;
    }

    /** Sends a request that has a timeout. */
    HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        Client known = current;
        Call call = new Call(known.isDead() ? replace(known) : known, TimeUnit.NANOSECONDS.convert(request.timeout().orElseThrow()));
        boolean wasAborted = false;
        try {
            try {
                calls.add(call);
                if (!isWatched) {
                    startWatchdog();
                }
                HttpResponse<String> response = call.client.http().send(request, HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() < 300) {
                    hasSucceeded = true;
                }
                return response;
            } finally {
                wasAborted = call.end();
                calls.remove(call);
            }
        } catch (IOException | InterruptedException | RejectedExecutionException e) {
            // later versions of Java fail the calls of a broken client
            if (!wasAborted && !(e instanceof RejectedExecutionException) && !e.toString().contains("selector manager closed")) {
                throw e;
            }
            replace(call.client);
            throw wasAborted && !call.client.isDead() ? new IOException(INCOMPLETE, e) : new BrokenClientException(e);
        }
    }

    private synchronized Client replace(Client broken) {
        if (current.equals(broken)) {
            current = Client.of(factory.get());
        }
        return current;
    }

    private synchronized void startWatchdog() {
        if (!isWatched) {
            Thread watchdog = new Thread(null, this::watch, "lockstep-watchdog", 0, false);
            watchdog.setDaemon(true);
            watchdog.start();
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
    }

    private synchronized boolean keepWatching() {
        // cleared first, so that a call that begins now is either seen here or starts a new watchdog
        isWatched = false;
        isWatched = !calls.isEmpty();
        return isWatched;
    }
}
