package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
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
}
