package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConsumerTest {
    /** A service that closes a consumer whose pop gets no answer. */
    public static final class Service {
        public static void main(String[] arguments) throws IOException {
            try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
                silent.setSoTimeout(60_000);
                LockstepClient client = new LockstepClient(URI.create("http://localhost:" + silent.getLocalPort()));
                Consumer consumer = client.consume(Subscription.to("q", "g"), (message, delivery) -> null);
                try (Socket pop = silent.accept()) {
                    pop.getInputStream().skipNBytes(1);
                    consumer.close();
                }
            }
            System.getLogger(Consumer.class.getName()).log(System.Logger.Level.WARNING, "all closed");
        }
    }

    /** In a JVM of its own, because JBoss Modules on the class path of the tests swallows what is logged. */
    @Test
    void closingWhileAPopWaitsLogsNoFailure() throws IOException {
        String classes = classPathOfService();
        Process service = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp", classes, Service.class.getName())
            .redirectErrorStream(true).start();
        String logged = new String(service.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(logged.contains("all closed"), logged);
        assertFalse(logged.contains("a pop failed"), logged);
    }

    static String classPathOfService() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.endsWith(".jar") || new File(entry).getName().matches("(jackson|lockstep).*"))
            .collect(Collectors.joining(File.pathSeparator));
    }
}
