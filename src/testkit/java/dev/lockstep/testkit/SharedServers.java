package dev.lockstep.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The servers of this JVM, one for each set of settings. After a failed start, the other test classes fail at once. */
@NullMarked
final class SharedServers {
    private static final Map<Map<String, String>, LaunchedServer> SERVERS = new HashMap<>();
    private static final Map<Map<String, String>, String> FAILURES = new HashMap<>();

    private SharedServers() {
    }

    /** Whether there is an archive to start from. */
    static boolean canStart() {
        return archive().isPresent();
    }

    private static ServerArchive archive() {
        return new ServerArchive(System.getProperty(ServerArchive.PROPERTY, ""), SharedServers.class.getClassLoader());
    }

    /** The server with these variables besides those of {@link ServerSettings}. It is started if it does not run. */
    static synchronized LaunchedServer with(Map<String, String> variables) {
        if (FAILURES.containsKey(variables)) {
            throw new IllegalStateException(FAILURES.get(variables));
        }
        return SERVERS.computeIfAbsent(variables, SharedServers::start);
    }

    /** The running server whose own PostgreSQL has this URL. */
    static synchronized Optional<LaunchedServer> owning(String jdbcUrl) {
        return SERVERS.values().stream().filter(server -> server.jdbcUrl().equals(jdbcUrl.split("\\?")[0])).findFirst();
    }

    /** Returns the running server with this address, before all its data is deleted. */
    static synchronized LaunchedServer requireStarted(String url) {
        return SERVERS.values().stream().filter(server -> server.url().toString().equals(url)).findFirst()
            .orElseThrow(() -> new IllegalStateException("the test kit has not started the server at " + url + ", so it may hold real"
                + " data. Reset single queues with reset(queue)"));
    }

    private static LaunchedServer start(Map<String, String> variables) {
        try {
            Map<String, String> settings = new HashMap<>(ServerSettings.read(SharedServers.class.getClassLoader()));
            settings.putAll(variables);
            return LaunchedServer.start(archive(), ServerCache.ofUser(), settings, Path.of(System.getProperty("java.io.tmpdir")));
        } catch (IOException | IllegalStateException e) {
            String failure = "The embedded Lockstep does not start: " + (e instanceof IOException ? e : e.getMessage());
            FAILURES.put(variables, failure);
            throw new IllegalStateException(failure, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while the embedded Lockstep started", e);
        }
    }
}
