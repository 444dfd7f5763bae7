package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.testing.HttpLine;
import io.undertow.Undertow;
import io.undertow.server.HttpHandler;
import io.undertow.server.handlers.BlockingHandler;
import io.undertow.server.handlers.PathHandler;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xnio.Options;

/** A listener with Lockstep's kind of timeouts. Its one thread reads the body, and responds with the timeout for writes. */
@NullMarked
class StockTimeoutsTest {
    private static final String UPLOAD = " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\na";

    private final CompletableFuture<String> reading = new CompletableFuture<>();
    private final HttpHandler reader = new BlockingHandler(exchange -> {
        reading.complete(exchange.getRequestPath());
        exchange.getInputStream().readAllBytes();
        exchange.getResponseSender().send(String.valueOf(exchange.getConnection().getOption(Options.WRITE_TIMEOUT)));
    });
    private final Undertow server = Undertow.builder().addHttpListener(0, "localhost").setIoThreads(1).setWorkerThreads(1)
        .setSocketOption(Options.WRITE_TIMEOUT, 15_000).setHandler(new PathHandler(reader).addExactPath("/shop", new StockTimeouts(reader))
            .addExactPath("/impatient", new StockTimeouts(reader, Duration.ofMillis(50)))).build();

    @BeforeEach
    void start() {
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    @Test
    void theNextRequestOfTheConnectionHasLockstepsTimeoutAgain() {
        try (HttpLine line = line()) {
            assertEquals("90000", line.get("/shop").response().text());
            assertEquals("15000", line.get("/health").response().text());
        }
    }

    @Test
    void aStalledUploadGivesItsThreadBack() {
        try (HttpLine stalled = line().send("POST /impatient" + UPLOAD); HttpLine other = line()) {
            assertEquals("/impatient", reading.join());
            assertEquals(200, other.get("/health").status());
            assertThrows(UncheckedIOException.class, stalled::status);
        }
    }

    @Test
    void anUploadMayPause() {
        try (HttpLine line = line().send("POST /shop" + UPLOAD)) {
            assertEquals("/shop", reading.join());
            assertEquals(200, line.send("b").status());
        }
    }

    private HttpLine line() {
        return HttpLine.to(((InetSocketAddress) server.getListenerInfo().get(0).getAddress()).getPort());
    }
}
