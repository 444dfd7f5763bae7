package dev.lockstep.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jboss.as.controller.client.ModelControllerClient;
import org.jboss.as.controller.client.ModelControllerClientConfiguration;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;

/** Reads the state of the server that Arquillian runs, over its management port. */
public final class Management implements AutoCloseable {
    private final ModelControllerClient client;

    private Management(ModelControllerClient client) {
        this.client = client;
    }

    /** Connects. The server trusts users of its own machine. */
    public static Management ofTestServer() {
        return of(Integer.getInteger("test.management.port"));
    }

    /** Connects to another server of this machine. */
    public static Management of(int port) {
        // on a busy machine, the handshake can take longer than the default of five seconds
        return new Management(ModelControllerClient.Factory.create(new ModelControllerClientConfiguration.Builder()
            .setHostName(InetAddress.getLoopbackAddress().getHostAddress()).setPort(port).setConnectionTimeout(60_000).build()));
    }

    /** The value that an attribute of the configuration has after its expressions are resolved. */
    public String resolved(String name, String... address) {
        return execute("resolve-expression", node -> node.get("expression").set(attribute(name, address).asString())).asString();
    }

    /** The number of live threads in the server's JVM. */
    public int threads() {
        return attribute("thread-count", "core-service", "platform-mbean", "type", "threading").asInt();
    }

    /** The names of the live threads in the server's JVM. */
    public List<String> threadNames() {
        return dumpThreads().stream().map(thread -> thread.get("thread-name").asString()).toList();
    }

    /** The number of threads that are inside a method with one of these names. */
    public long threadsIn(String... methods) {
        return dumpThreads().stream().filter(thread -> thread.get("stack-trace").asListOrEmpty().stream()
            .anyMatch(frame -> List.of(methods).contains(frame.get("method-name").asString()))).count();
    }

    private List<ModelNode> dumpThreads() {
        return execute("dump-all-threads", node -> {
            node.get("locked-monitors").set(false);
            node.get("locked-synchronizers").set(false);
        }, "core-service", "platform-mbean", "type", "threading").asList();
    }

    /** Suspends the server, so that it accepts no new work. */
    public void suspend() {
        execute("suspend", node -> { });
    }

    /** Resumes it. */
    public void resume() {
        execute("resume", node -> { });
    }

    /** The number of threads that process requests now. */
    public int busyTaskThreads() {
        return attribute("busy-task-thread-count", "subsystem", "io", "worker", "lockstep").asInt();
    }

    /** The number of database connections in use. */
    public int databaseConnectionsInUse() {
        return attribute("InUseCount", "subsystem", "datasources", "data-source", "LockstepDS", "statistics", "pool").asInt();
    }

    /** The class of the connection pool. */
    public String databasePool() {
        return attribute("mcp", "subsystem", "datasources", "data-source", "LockstepDS").asString();
    }

    /** The server's log. */
    public Path log() {
        return Path.of(attribute("path", "path", "jboss.server.log.dir").asString(), "server.log");
    }

    /** Deploys an application, or replaces the one of its name. Throws an {@link AssertionError} with the reason if it fails. */
    public void deploy(Archive<?> application) {
        try {
            byte[] bytes = application.as(ZipExporter.class).exportAsInputStream().readAllBytes();
            boolean isThere = execute("read-children-names", request -> request.get("child-type").set("deployment")).asList()
                .contains(new ModelNode(application.getName()));
            Consumer<ModelNode> content = request -> {
                request.get("content").add().get("bytes").set(bytes);
                request.get("enabled").set(true);
            };
            if (isThere) {
                execute("full-replace-deployment", content.andThen(request -> request.get("name").set(application.getName())));
            } else {
                execute("add", content, "deployment", application.getName());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ModelNode attribute(String name, String... address) {
        return execute("read-attribute", node -> node.get("name").set(name), address);
    }

    /** Runs an operation, and returns its result. */
    public ModelNode execute(String operation, Consumer<ModelNode> details, String... address) {
        ModelNode request = new ModelNode();
        request.get("operation").set(operation);
        for (int i = 0; i < address.length; i += 2) {
            request.get("address").add(address[i], address[i + 1]);
        }
        details.accept(request);
        try {
            ModelNode response = client.execute(request);
            if (!"success".equals(response.get("outcome").asString())) {
                throw new AssertionError(response.toString());
            }
            return response.get("result");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
