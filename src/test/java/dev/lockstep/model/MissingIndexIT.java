package dev.lockstep.model;

import static dev.lockstep.testing.TestQueue.payloads;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.jobs.TestJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * After an upgrade of a large database, a node serves while it builds the index of priorities. Until then its pops copy the jobs that they
 * overtake. The histories of the model see the end of the build after a third of their steps.
 */
@Tag("release")
class MissingIndexIT {
    private static final String OF_QUEUE =
        " where partition_id in (select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?)";
    private static final String IMPORTS = "imports";
    /** More than one pop copies. */
    private static final int IMPORTED = 5001;

    private final TestDatabase database = TestDatabase.create("missing_index");
    private final ServerProcess server = ServerProcess.named("missing-index").on(database)
        .running(LockstepArchive.fileWithJobControl("dev.lockstep.model", "dev.lockstep.testing"));
    private final TestJobs jobs = new TestJobs(new Broker(server.http()), IMPORTS);
    private final CompletableFuture<Void> built = new CompletableFuture<>();
    private final AtomicLong stepsWithMarks = new AtomicLong();

    @Test
    void prioritiesHoldBeforeAndAfterTheIndexIsBuilt() throws SQLException {
        try (server; Connection writer = database.open(); Statement statement = writer.createStatement()) {
            server.start();
            giveOneGroupMarks();
            server.stop();
            statement.execute("drop index lockstep.message_priority");
            // the build waits for this transaction
            statement.execute("begin; lock table lockstep.message in row exclusive mode");
            server.start();

            assertJobsAreCopiedUnlessTheCursorHasMarks();
            List<PausingWire> wires = Histories.seeds(Histories.AT_ONCE).mapToObj(PausingWire::new).toList();
            List<CompletableFuture<Optional<String>>> runs =
                wires.stream().map(wire -> CompletableFuture.supplyAsync(wire::run, task -> new Thread(task).start())).toList();
            try {
                wires.forEach(wire -> wire.paused.join());
                statement.execute("commit");
                await().atMost(Duration.ofMinutes(1))
                    .until(() -> database.number("select count(*) from lockstep.missing_optional_indexes()") == 0);
            } finally {
                built.complete(null);
            }
            assertEquals(List.of(), runs.stream().flatMap(run -> run.join().stream()).toList());
            assertTrue(stepsWithMarks.get() > 0, "no job was overtaken");
            assertCopiedJobsKeepTheirOrder();
        }
    }

    private void giveOneGroupMarks() {
        jobs.configure("ordered", false);
        new TreeMap<>(Map.of("a", 1, "b", 4, "c", 9, "d", 1, "e", 7, "f", 7))
            .forEach((name, priority) -> jobs.push(Map.of("priority", priority), name));
        assertEquals(List.of("c", "e"), pop("marked", 2));
        assertEquals(1, count("marks", "cursor", IMPORTS));
    }

    private void assertJobsAreCopiedUnlessTheCursorHasMarks() {
        jobs.push(Map.of("priority", 0), IntStream.range(0, IMPORTED).mapToObj(n -> "import-" + n).toArray(String[]::new));
        jobs.push(Map.of("priority", 8), "urgent");

        assertEquals(List.of("urgent"), pop("marked", 1));
        assertEquals(List.of("c"), pop("g", 1));
        assertEquals(List.of("urgent"), pop("g", 1));
        assertEquals(List.of(1L, IMPORTED + 4L, IMPORTED + 5L),
            List.of(count("marks", "cursor", IMPORTS), count("*", "open_message", IMPORTS), depth()));
    }

    private void assertCopiedJobsKeepTheirOrder() {
        assertEquals(List.of("e"), pop("g", 1));
        assertEquals(List.of(2L, IMPORTED + 4L), List.of(count("marks", "cursor", IMPORTS), depth()));
        List<String> rest = jobs.rest("g", "batch=2000");
        assertEquals(List.of("f", "b", "a", "d", "import-0"), rest.subList(0, 5));
        assertEquals(IMPORTED + 4, rest.size());
    }

    private List<String> pop(String group, int batch) {
        return payloads(jobs.pop(group, "autoAck=true&wait=true&timeout=30000&batch=" + batch));
    }

    private long depth() {
        return server.http().get("/api/v1/resources/queues/" + IMPORTS + "/depth?group=g").json().get("pending").asLong();
    }

    private long count(String column, String table, String queue) {
        return database.number("select count(" + column + ") from lockstep." + table + OF_QUEUE, queue);
    }

    private final class PausingWire extends Wire {
        private final CompletableFuture<Void> paused = new CompletableFuture<>();
        private final long seed;

        PausingWire(long seed) {
            super(server.http(), MissingIndexIT.this.database, false);
            this.seed = seed;
        }

        Optional<String> run() {
            try {
                return Histories.failure(seed, Histories.STEPS, History.Consumers.POPS, queue -> this);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            } finally {
                paused.complete(null);
            }
        }

        @Override
        void step(History history, Runnable action) {
            if (history.step() > Histories.STEPS / 3) {
                paused.complete(null);
                built.join();
            }
            action.run();
            if (count("marks", "cursor", history.queue.name) > 0) {
                Judge.require(paused.isDone(), "a cursor has marks without the index");
                stepsWithMarks.incrementAndGet();
            }
        }

        @Override
        boolean needsPriorities() {
            return true;
        }
    }
}
