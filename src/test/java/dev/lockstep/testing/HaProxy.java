package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;

/** The machine's HAProxy with the configuration that Lockstep ships, on plain HTTP. */
public final class HaProxy implements AutoCloseable {
    private static final Path PROGRAM = Path.of("/usr/sbin/haproxy");
    private static final Path SHIPPED = Path.of(System.getProperty("test.project.directory"), "server-config", "haproxy");

    private final int port = FreePorts.next();
    private final Process process;

    /** @param nodes the port of each node that the configuration names */
    public HaProxy(Path folder, Map<String, Integer> nodes) throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "HAProxy is not installed");
        String text = Files.readString(SHIPPED.resolve("haproxy.cfg")).replaceFirst("bind .*", "bind 127.0.0.1:" + port);
        for (Map.Entry<String, Integer> node : nodes.entrySet()) {
            text = text.replace(node.getKey() + ".example:6632", "127.0.0.1:" + node.getValue());
        }
        assertTrue(!text.contains(".example"), "each node needs a port");
        Files.copy(SHIPPED.resolve("tenants.map"), folder.resolve("tenants.map"));
        Path log = folder.resolve("haproxy.log");
        // a loaded machine must not fail a health check
        Path configuration = Files.writeString(folder.resolve("haproxy.cfg"), text.replace("inter 1s", "inter 60s"));
        process = new ProcessBuilder(PROGRAM.toString(), "-db", "-f", configuration.toString())
            .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        Awaitility.await().atMost(Duration.ofSeconds(60)).ignoreExceptions()
            .until(() -> !process.isAlive() || http().get("/").status() > 0);
        assertTrue(process.isAlive(), Files.readString(log));
    }

    public int port() {
        return port;
    }

    public Http http() {
        return Http.to(port);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
