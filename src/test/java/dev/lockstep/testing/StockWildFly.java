package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.Archive;

/** A WildFly as it is distributed, with Artemis and a PostgreSQL of its own. It gets Lockstep from the installer of the archive. */
public final class StockWildFly implements AutoCloseable {
    private final int applicationsPort = FreePorts.next();
    private final ServerProcess server;

    /** Uses the newest supported WildFly. */
    public StockWildFly() {
        this(WildFlyDownload.NEWEST.home(), "stock-wildfly");
    }

    /** Uses the WildFly that is unpacked in this folder. */
    public StockWildFly(Path unpacked, String name) {
        server = ServerProcess.distributed(unpacked, name, applicationsPort).withArtemis().withOwnPostgres();
    }

    public StockWildFly start() {
        server.launch();
        awaitRunning();
        return this;
    }

    public ServerProcess server() {
        return server;
    }

    public int applicationsPort() {
        return applicationsPort;
    }

    /** A client for the port of the applications. */
    public Http applications() {
        return Http.to(applicationsPort);
    }

    /** Makes Lockstep the default provider, unless it is that already. */
    public StockWildFly onLockstep() {
        if (!attribute("default-resource-adapter-name", "subsystem", "ejb3").asString().equals("lockstep-jms")) {
            server.install("--jms=default");
        }
        return this;
    }

    public void deploy(Archive<?> application) {
        try (Management management = Management.of(server.managementPort())) {
            management.deploy(application);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void undeploy(String name) {
        execute("undeploy", request -> { }, "deployment", name);
        execute("remove", request -> { }, "deployment", name);
    }

    /** Returns when the server runs again. */
    public void reload() {
        long before = starts();
        try {
            execute("reload", request -> { });
        } catch (UncheckedIOException closedBeforeItsAnswer) {
            // the reload closes the management connection, and the log shows whether it has happened
        }
        await().untilAsserted(() -> assertTrue(starts() > before));
        awaitRunning();
    }

    /** Runs a management operation, which is far cheaper than {@link ServerProcess#administer}. */
    public ModelNode execute(String operation, Consumer<ModelNode> details, String... address) {
        try (Management management = Management.of(server.managementPort())) {
            return management.execute(operation, details, address);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ModelNode attribute(String name, String... address) {
        return execute("read-attribute", request -> request.get("name").set(name), address);
    }

    private long starts() {
        try (Stream<String> lines = Files.lines(server.log())) {
            return lines.filter(line -> line.matches(".*WFLYSRV002[56].*")).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitRunning() {
        await().until(() -> starts() > 0);
        await().untilAsserted(() -> assertEquals("RUNNING", attribute("suspend-state").asString()));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(300)).pollInterval(Duration.ofMillis(500)).ignoreExceptions();
    }

    @Override
    public void close() {
        server.close();
    }
}
