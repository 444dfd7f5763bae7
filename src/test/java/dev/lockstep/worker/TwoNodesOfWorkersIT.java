package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two servers on one database handle messages while handlers throw and retry, connections are killed and a server is killed. Each message
 * is completed once, in the order of its partition. Set {@code -Dworker.messages=10000} for more messages.
 */
@Tag("release")
class TwoNodesOfWorkersIT {
    private static final int MESSAGES = Integer.getInteger("worker.messages", 1000);
    private static final int PARTITIONS = 40;
    private static final long SEED = Long.getLong("worker.seed", 7);
    private static final String QUEUE = "quiet-flow";
    /** A work queue, whose handler has several messages in a transaction. */
    private static final String WORK = "quiet-lists";
    private static final List<List<List<String>>> SCRIPTS = List.of(
        List.of(List.of("insert", "completed")), List.of(List.of("insert", "completed")), List.of(List.of("insert", "archived")),
        List.of(List.of("insert", "throw:x"), List.of("insert", "completed")),
        List.of(List.of("insert", "retry:3"), List.of("jpa", "retry:0"), List.of("insert", "completed")),
        List.of(List.of("insert", "rollbackOnly", "completed"), List.of("insert", "completed")),
        List.of(List.of("insert", "swallow:commit", "completed"), List.of("insert", "completed")));

    @Test
    void handlesEachMessageOnceAndInOrder() {
        ServerProcess here = ServerProcess.shared();
        try (ServerProcess there = ServerProcess.named("workers-there").running(LockstepArchive.fileWith("dev.lockstep.worker.scripted"))
            .on(here.database()).start()) {
            TestDatabase database = here.database();
            ScriptedMessages.of(new Broker(here.http()), database, QUEUE);
            Broker broker = new Broker(here.http());
            broker.http().post("/api/v1/configure", Map.of("queue", QUEUE, "options", Map.of("retryLimit", 1000, "maxDeliveries", 3, "leaseTime", 5)));
            broker.http().post("/api/v1/configure", Map.of("queue", WORK, "options",
                Map.of("retryLimit", 1000, "ordered", false, "leaseTime", 2)));
            long start = System.nanoTime();
            push(broker);
            interfere(database, there);
            Awaitility.await().atMost(Duration.ofMinutes(10)).pollInterval(Duration.ofMillis(200)).until(() -> settled(database) == MESSAGES);
            System.out.printf("workers: %d messages through two nodes, with kills, in %d ms; %d archived%n", MESSAGES,
                (System.nanoTime() - start) / 1_000_000, archived(database));
            assertWhole(database);
            Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> broker.http()
                .get("/api/v1/resources/queues/" + WORK + "/depth?group=" + ScriptedMessages.GROUP).json().path("pending").asInt(-1) == 0);
            assertEquals((MESSAGES + 3) / 4 + " 0",
                database.text("select count(*) || ' ' || count(*) - count(distinct place) from handled where place like ?", WORK + "/%"));
        }
    }

    private static void push(Broker broker) {
        Random random = new Random(SEED);
        List<Map<String, Object>> items = new ArrayList<>();
        for (int i = 0; i < MESSAGES; i++) {
            items.add(Broker.item(QUEUE, "p" + i % PARTITIONS, "m" + i, Map.of("attempts", SCRIPTS.get(random.nextInt(SCRIPTS.size())))));
            if (i % 4 == 0) {
                items.add(Broker.item(WORK, null, "m" + i, Map.of("attempts", SCRIPTS.get(random.nextInt(SCRIPTS.size())))));
            }
            if (items.size() >= 200 || i == MESSAGES - 1) {
                assertEquals(201, broker.push(items).status());
                items.clear();
            }
        }
    }

    /** Kills connections of workers all the time, and one server once. */
    private static void interfere(TestDatabase database, ServerProcess there) {
        ScheduledExecutorService killer = Executors.newSingleThreadScheduledExecutor();
        try {
            AtomicBoolean starting = new AtomicBoolean();
            killer.scheduleAtFixedRate(() -> killOne(database, starting.get()), 100, 400, TimeUnit.MILLISECONDS);
            Awaitility.await().atMost(Duration.ofMinutes(8)).until(() -> settled(database) >= MESSAGES / 4);
            there.kill9();
            starting.set(true);
            there.start();
            starting.set(false);
            Awaitility.await().atMost(Duration.ofMinutes(8)).until(() -> settled(database) >= MESSAGES * 9 / 10);
        } finally {
            killer.shutdownNow();
        }
    }

    private static void killOne(TestDatabase database, boolean spared) {
        if (!spared) {
            database.texts("select pg_terminate_backend(pid)::text from pg_stat_activity"
                + " where datname = current_database() and application_name = 'lockstep' and xact_start is not null order by random() limit 1");
        }
    }

    private static long settled(TestDatabase database) {
        return database.number("select coalesce(sum(c.committed + 1), 0) from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id"
            + " join lockstep.queue q on q.id = p.queue_id where q.name = ? and c.consumer_group = ?", QUEUE, ScriptedMessages.GROUP);
    }

    private static void assertWhole(TestDatabase database) {
        String handled = " from handled where place like '" + QUEUE + "/%'";
        assertEquals(MESSAGES + " " + MESSAGES, database.text("select count(*) || ' ' || count(distinct place)" + handled));
        assertEquals(0, database.number("select count(*) from handled_row where place like ?", QUEUE + "/%"));
        assertEquals(0, database.number("select count(*) from lockstep.dead_letter d join lockstep.queue q on q.id = d.queue_id where q.name = ?", QUEUE));
        assertEquals(0, database.number("select count(*) from (select split_part(place, '/', 3)::bigint as at,"
            + " lag(split_part(place, '/', 3)::bigint) over (partition by split_part(place, '/', 2) order by id) as before" + handled + ") s"
            + " where at <> coalesce(before, -1) + 1"));
        String ofQueue = " join lockstep.partition p on p.id = partition_id join lockstep.queue q on q.id = p.queue_id where q.name = ?";
        assertEquals(0, database.number("select count(*) from lockstep.cursor" + ofQueue + " and lease_id is not null", QUEUE));
        assertEquals(database.number("select count(*) from lockstep.message" + ofQueue + " and payload like '%archived%'", QUEUE), archived(database));
    }

    private static long archived(TestDatabase database) {
        return database.number("select count(*) from lockstep.message_archive where queue_name = ?", QUEUE);
    }
}
