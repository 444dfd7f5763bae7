package dev.lockstep.released;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.Subscription;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.worker.spi.HandlerResult;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;

/** Keeps a node busy with transactions of 0.5 to 5 seconds: eight handlers on ordered partitions, and eight consumers of a work queue. */
@NullMarked
public final class SlowJobs implements AutoCloseable {
    private static final String WORK_QUEUE = "slow-work";

    private final ServerProcess node;
    private final List<Long> attemptsOfConsumers = new CopyOnWriteArrayList<>();
    private final Consuming consumers;

    /** The node must have the application of {@link #war}. */
    SlowJobs(ServerProcess node) {
        this.node = node;
        LockstepClient client = LockstepClient.builder(URI.create("http://localhost:" + node.httpPort())).build();
        client.configure(WORK_QUEUE, Map.of("ordered", false));
        Random random = new Random(1);
        for (String queue : List.of(SlowHandler.QUEUE, WORK_QUEUE)) {
            assertEquals(201, node.http().post("/api/v1/push", Map.of("items", IntStream.range(0, 1000).mapToObj(job -> Map.of(
                "queue", queue, "partition", queue.equals(WORK_QUEUE) ? "Default" : "p" + job % 16, "payload", random.nextInt(500, 5000)))
                .toList())).status());
        }
        consumers = client.consume(Subscription.to(WORK_QUEUE, "g").concurrency(8), node.database().dataSource(), (message, work) -> {
            Thread.sleep(message.as(Integer.class));
            attemptsOfConsumers.add((long) work.attempt());
            return HandlerResult.completed();
        });
    }

    /** An application with the {@link SlowHandler}. */
    public static Path war() {
        Path file = Path.of(System.getProperty("test.build.directory"), "slow.war");
        ShrinkWrap.create(WebArchive.class).addClass(SlowHandler.class)
            .addAsWebInfResource(Path.of("docs/quickstart/src/main/webapp/WEB-INF/jboss-all.xml").toFile())
            .as(ZipExporter.class).exportTo(file.toFile(), true);
        return file;
    }

    /** What the handlers have committed. */
    public static List<String> attemptsOfHandlers(ServerProcess node) {
        return node.database().texts("""
            select m.payload from lockstep.message m join lockstep.partition p on p.id = m.partition_id
            join lockstep.queue q on q.id = p.queue_id where q.name = ?""", SlowHandler.ATTEMPTS);
    }

    /** Waits for more jobs of both kinds. A deadlock or an expired lease would cause a second attempt. */
    void assertUndisturbed() {
        int handled = attemptsOfHandlers(node).size();
        int consumed = attemptsOfConsumers.size();
        await().atMost(ResultQueue.PATIENCE)
            .until(() -> attemptsOfHandlers(node).size() > handled + 16 && attemptsOfConsumers.size() > consumed + 16);
        assertEquals(Set.of("1"), Set.copyOf(attemptsOfHandlers(node)));
        assertEquals(Set.of(1L), Set.copyOf(attemptsOfConsumers));
        assertEquals(0, node.database().number("select deadlocks from pg_stat_database where datname = current_database()"));
    }

    @Override
    public void close() {
        consumers.close();
    }
}
