package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An idle client ends its threads, which refer to the class loader of its application. */
class IdleHttpClientTest {
    private static final Duration MAX_IDLE = Duration.ofMillis(50);

    private final CompletableFuture<Void> slowCallEnds = new CompletableFuture<>();
    private final ClassLoader application = new ClassLoader() { };
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(work -> new Thread(work).start());
        server.createContext("/", exchange -> {
            if (exchange.getRequestURI().getPath().equals("/slow")) {
                slowCallEnds.join();
            }
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        slowCallEnds.complete(null);
        server.stop(0);
    }

    private static Transport transport() {
        return Transport.building(HttpClient.newBuilder(), MAX_IDLE);
    }

    private int get(Transport transport, String path) throws IOException, InterruptedException {
        return transport.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path))
            .timeout(Duration.ofMinutes(2)).build()).statusCode();
    }

    private static <T> FutureTask<T> runIn(ClassLoader loader, Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = new Thread(task);
        thread.setContextClassLoader(loader);
        thread.start();
        return task;
    }

    @Test
    void idleClientsLeaveNoThreadAndWorkAgainWhileALongCallGoesOn() throws Exception {
        FutureTask<Integer> slowCall = runIn(getClass().getClassLoader(), () -> get(transport(), "/slow"));
        Transport unused = runIn(application, IdleHttpClientTest::transport).get();
        Transport used = runIn(application, IdleHttpClientTest::transport).get();
        assertEquals(200, runIn(application, () -> get(used, "/")).get());

        await().atMost(Duration.ofSeconds(50))
            .until(() -> Thread.getAllStackTraces().keySet().stream().map(Thread::getContextClassLoader).noneMatch(application::equals));

        assertEquals(200, get(used, "/"));
        assertEquals(200, get(unused, "/"));
        slowCallEnds.complete(null);
        assertEquals(200, slowCall.get());
    }
}
