package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class ConsumerTest {
    /** How a cancelled call ends is a race in the HTTP client, so this closes many. */
    @Test
    void closingWhileAPopWaitsLogsNoFailure() throws IOException {
        List<String> logged = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(Consumer.class.getName());
        log.setFilter(entry -> logged.add(entry.getMessage()));
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            LockstepClient client = new LockstepClient(URI.create("http://localhost:" + silent.getLocalPort()));
            for (int i = 0; i < 50; i++) {
                Consumer consumer = client.consume(Subscription.to("q", "g"), (message, delivery) -> null);
                try (Socket pop = silent.accept()) {
                    assertEquals('G', pop.getInputStream().read());
                    consumer.close();
                }
            }
        } finally {
            log.setFilter(null);
        }
        assertEquals(List.of(), logged);
    }
}
