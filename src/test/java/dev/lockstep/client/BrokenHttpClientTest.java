package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The JDK's HTTP client loses its selector thread during a call, as it can on a full heap. */
class BrokenHttpClientTest {
    private static Set<Thread> selectors() {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().endsWith("-SelectorManager"))
            .collect(Collectors.toCollection(HashSet::new));
    }

    @Test
    void theHealthCheckDoesNotBlameTheServer() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        Set<Thread> others = selectors();
        LockstepClient client = LockstepClient.builder(URI.create("http://127.0.0.1:" + server.getAddress().getPort())).build();
        Set<Thread> own = selectors();
        own.removeAll(others);
        AtomicInteger requests = new AtomicInteger();
        server.createContext("/health", exchange -> {
            if (requests.incrementAndGet() == 1) {
                own.forEach(Thread::interrupt);
            } else {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{\"version\":\"7\"}".getBytes(StandardCharsets.UTF_8));
                exchange.close();
            }
        });
        server.start();
        try {
            assertEquals("7", client.checkHealth());
            assertEquals(2, requests.get());
        } finally {
            server.stop(0);
        }
    }

    /** If the heap is still full while that thread ends, the client does not even know that it has terminated. */
    @Test
    void norIfTheClientFallsSilent() throws IOException {
        CompletableFuture<Void> secondCall = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        // the selector thread calls the executor, and each call asks for its proxy
        HttpClient silent = HttpClient.newBuilder().executor(task -> {
            secondCall.join();
            Thread.ofVirtual().start(task);
        }).proxy(new ProxySelector() {
            @Override
            public List<Proxy> select(URI uri) {
                if (calls.incrementAndGet() == 2) {
                    secondCall.complete(null);
                }
                return List.of(Proxy.NO_PROXY);
            }

            @Override
            public void connectFailed(URI uri, SocketAddress address, IOException failure) {
            }
        }).build();
        HttpServer server = serving(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"version\":\"7\"}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        try {
            assertEquals("7", clientOf(server).httpClient(silent).build().checkHealth());
        } finally {
            secondCall.complete(null);
            silent.shutdownNow();
            server.stop(0);
        }
    }

    @Test
    void butAServerThatStallsInItsBodyIsNotAskedAgain() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = serving(exchange -> {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().flush();
        });
        try {
            assertEquals("unreachable", assertThrows(CallFailedException.class, clientOf(server).build()::checkHealth).code());
            assertEquals(1, requests.get());
        } finally {
            server.stop(0);
        }
    }

    private static HttpServer serving(HttpHandler health) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/health", health);
        server.start();
        return server;
    }

    private static LockstepClient.Builder clientOf(HttpServer server) {
        return LockstepClient.builder(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
    }
}
