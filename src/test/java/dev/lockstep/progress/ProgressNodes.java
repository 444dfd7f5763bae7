package dev.lockstep.progress;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.progress.app.Outcome;
import dev.lockstep.progress.app.TestLink;
import dev.lockstep.testing.BeanDeployment;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.BesideArchive;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Two nodes with the test's application, and the endpoint at which that application runs its jobs. */
final class ProgressNodes implements AutoCloseable {
    static final String HANDLERS = "/progress/handlers";

    final List<ServerProcess> all;
    /** For transactional consumers of the client. */
    final HikariDataSource pool = new HikariDataSource();

    private final Map<String, Ledger> ledgers = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    ProgressNodes() throws IOException {
        TestDatabase database = TestDatabase.create("progress");
        pool.setDataSource(database.dataSource());
        pool.setMaximumPoolSize(20);
        pool.setMinimumIdle(0);
        endpoint.setExecutor(threads);
        endpoint.createContext("/", this::runJob);
        endpoint.start();
        BeanDeployment application = new BeanDeployment(BesideArchive.named("progress.war").addPackage(TestLink.class.getPackage()));
        all = Stream.of("progress-1", "progress-2").map(name -> application.into(ServerProcess.named(name)).on(database)
            .with("LOCKSTEP_POOL_MAX", "64").with(TestLink.PORT, Integer.toString(endpoint.getAddress().getPort()))).toList();
    }

    void start() {
        all.forEach(ServerProcess::launch);
        for (ServerProcess node : all) {
            node.awaitHealthy(Duration.ofMinutes(5));
            Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> node.http().get(HANDLERS).status() == 200);
        }
    }

    void register(Group group) {
        ledgers.put("/" + group.queue() + "/" + group.name(), group.ledger());
    }

    private void runJob(HttpExchange call) throws IOException {
        try (call) {
            Outcome outcome = ledgers.get(call.getRequestURI().getPath()).run(call.getRequestURI().getQuery());
            call.getResponseHeaders().set(TestLink.OUTCOME, outcome.name());
            call.sendResponseHeaders(204, -1);
        }
    }

    @Override
    public void close() {
        try (pool; ServerProcess first = all.get(0)) {
            all.get(1).close();
        } finally {
            endpoint.stop(0);
            threads.shutdownNow();
        }
    }
}
