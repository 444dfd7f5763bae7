package dev.lockstep.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Http;
import dev.lockstep.testing.OlderNode;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Histories of work queues with priorities. An upgrade from data format 9 ends after a third of their steps. */
public final class UpgradeHistories {
    private static final String MARKED = """
        select count(c.marks) from lockstep.queue q join lockstep.partition p on p.queue_id = q.id
        join lockstep.cursor c on c.partition_id = p.id where q.name = ?""";

    private final Http node;
    private final TestDatabase database;
    private final Optional<ServerProcess> released;
    private final OlderNode upgrade;
    private final AtomicLong stepsWithMarks = new AtomicLong();

    /** @param released a node of 1.6.0 that gets half of the calls, and is stopped when the upgrade ends */
    public UpgradeHistories(Http node, TestDatabase database, Optional<ServerProcess> released) {
        this.node = node;
        this.database = database;
        this.released = released;
        upgrade = new OlderNode(node, database);
    }

    /** An old node cannot start again, so all histories must share its one upgrade. */
    public void compare(int usualSeeds) {
        List<Long> seeds = Histories.seeds(usualSeeds).boxed().toList();
        int atOnce = released.isPresent() ? seeds.size() : Histories.AT_ONCE;
        List<String> failures = new ArrayList<>();
        for (int first = 0; first < seeds.size(); first += atOnce) {
            failures.addAll(failures(seeds.subList(first, Math.min(seeds.size(), first + atOnce))));
        }
        failures.forEach(System.out::println);
        assertEquals(Optional.empty(), failures.stream().min(Comparator.comparingInt(String::length)), failures.size() + " disagree");
        assertTrue(stepsWithMarks.get() > 0, "no job was overtaken");
    }

    private List<String> failures(List<Long> seeds) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        List<UpgradeWire> wires = seeds.stream().map(seed -> new UpgradeWire(seed, ended)).toList();
        List<CompletableFuture<Optional<String>>> runs;
        try (OlderNode older = upgrade.announce()) {
            runs = wires.stream().map(wire -> CompletableFuture.supplyAsync(wire::run, task -> new Thread(task).start())).toList();
            wires.forEach(wire -> wire.paused.join());
            released.ifPresent(ServerProcess::stop);
        } finally {
            ended.complete(null);
        }
        return runs.stream().flatMap(run -> run.join().stream()).toList();
    }

    private final class UpgradeWire extends Wire {
        private final CompletableFuture<Void> paused = new CompletableFuture<>();
        private final CompletableFuture<Void> ended;
        private final long seed;
        private final Random dice;

        UpgradeWire(long seed, CompletableFuture<Void> ended) {
            super(node, UpgradeHistories.this.database, false);
            this.seed = seed;
            this.ended = ended;
            dice = new Random(seed);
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
        Http.Response send(String method, String path, Object body) {
            Http to = released.filter(any -> !paused.isDone() && dice.nextBoolean()).map(ServerProcess::http).orElse(node);
            return to.send(method, API + path, body, Map.of());
        }

        @Override
        void step(History history, Runnable action) {
            if (history.step() > Histories.STEPS / 3) {
                paused.complete(null);
                ended.join();
            } else if (!paused.isDone()) {
                upgrade.beat();
            }
            action.run();
            if (database.number(MARKED, history.queue.name) > 0) {
                Judge.require(paused.isDone(), "a cursor has marks during the upgrade");
                stepsWithMarks.incrementAndGet();
            }
        }

        @Override
        boolean needsPriorities() {
            return true;
        }

        @Override
        boolean hasReleasedNode() {
            return released.isPresent();
        }
    }
}
