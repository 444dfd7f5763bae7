package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PushHintsTest {
    private static final String HINT = "POST /api/v1/intake/hint Bearer t";
    private static final int NO_RESPONSE = 0;

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    private final List<Thread> senders = new ArrayList<>();
    private volatile CompletableFuture<Integer> status = CompletableFuture.completedFuture(204);
    private HttpServer server;
    private LockstepClient client;
    private long now;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        server.createContext("/", call -> {
            try (call) {
                calls.add(call.getRequestMethod() + " " + call.getRequestURI() + " " + call.getRequestHeaders().getFirst("Authorization"));
                if (status.join() != NO_RESPONSE) {
                    call.sendResponseHeaders(status.join(), -1);
                }
            }
        });
        server.start();
        client = new LockstepClient(URI.create("http://localhost:" + server.getAddress().getPort()), () -> "t").patience(Duration.ZERO);
    }

    @AfterEach
    void stop() {
        status.complete(204);
        server.stop(0);
        assertEquals(List.of(), uncaught);
    }

    @Test
    void hintsAfterAQuietPeriodAndNeverWhileBusy() throws InterruptedException {
        PushHints hints = hints(true);
        commitAfter(0, hints);
        assertEquals(List.of(HINT), calls);

        for (int i = 0; i < 10; i++) {
            commitAfter(PushHints.QUIET - 1, hints);
        }
        assertEquals(List.of(HINT), calls);

        commitAfter(PushHints.QUIET, hints);
        assertEquals(List.of(HINT, HINT), calls);
    }

    @ParameterizedTest
    @CsvSource({"401,1", "403,1", "404,1", "400,2", "429,2", "500,2", "503,2", NO_RESPONSE + ",2"})
    void stopsAfterARefusalButNotAfterAFailure(int answer, int sent) throws InterruptedException {
        status = CompletableFuture.completedFuture(answer);
        PushHints hints = hints(true);

        commitAfter(0, hints);
        commitAfter(PushHints.QUIET, hints);

        assertEquals(sent, calls.size());
    }

    @Test
    void aSilentServerHoldsOneDaemonThreadAndNoCaller() throws InterruptedException {
        status = new CompletableFuture<>();
        PushHints hints = hints(true);

        hints.afterCommit();
        now += PushHints.QUIET;
        hints.afterCommit();

        assertEquals(1, senders.size());
        assertTrue(senders.get(0).isDaemon());
        status.complete(204);
        senders.get(0).join();
        commitAfter(PushHints.QUIET, hints);
        assertEquals(List.of(HINT, HINT), calls);
    }

    @Test
    void ignoresASupplierOfTokensThatThrows() throws InterruptedException {
        client = client.token(() -> {
            throw new IllegalStateException("no user on this thread");
        });

        commitAfter(0, hints(true));

        assertEquals(1, senders.size());
        assertEquals(List.of(), calls);
    }

    @Test
    void callsADefaultAddressOnlyAfterAnotherCallHasSucceeded() throws InterruptedException {
        PushHints hints = hints(false);
        status = CompletableFuture.completedFuture(404);
        assertThrows(CallFailedException.class, client::checkHealth);
        commitAfter(0, hints);
        assertFalse(calls.contains(HINT));

        status = CompletableFuture.completedFuture(204);
        client.checkHealth();
        commitAfter(PushHints.QUIET, hints);
        assertTrue(calls.contains(HINT));
    }

    @Test
    void leavesASubstituteOfTheClientAlone() {
        Object substitute = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {RemoteLockstep.class},
            (proxy, method, arguments) -> {
                throw new AssertionError(method);
            });

        assertTrue(PushHints.of((RemoteLockstep) substitute, true).isEmpty());
        assertTrue(PushHints.of(client, true).isPresent());
    }

    @Test
    void theThreadOfAHintHasTheClassLoaderOfTheApplication() {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        ClassLoader application = new ClassLoader(before) { };
        Thread.currentThread().setContextClassLoader(application);
        try {
            assertEquals(application, PushHints.newThread(() -> { }).getContextClassLoader());
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private PushHints hints(boolean isAddressKnown) {
        return new PushHints(client.calls, isAddressKnown, () -> now, hint -> {
            Thread sender = PushHints.newThread(hint);
            sender.setUncaughtExceptionHandler((thread, failure) -> uncaught.add(failure));
            senders.add(sender);
            return sender;
        });
    }

    private void commitAfter(long nanos, PushHints hints) throws InterruptedException {
        now += nanos;
        hints.afterCommit();
        for (Thread sender : senders) {
            sender.join();
        }
    }
}
