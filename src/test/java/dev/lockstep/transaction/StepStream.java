package dev.lockstep.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * Workers that apply one step to each message of a queue. The step acks the message, pushes another, counts, writes a marker key and
 * schedules a timer, all with the message's transactionId. Each worker has its own partition and works in order. The workers record the
 * response to each step.
 */
final class StepStream {
    private static final int WORKERS = 6;
    private static final int EACH = 70;
    private static final long A_DAY_MILLIS = 86_400_000;
    /** In seconds. After this time the messages of a killed worker are delivered again. */
    private static final int LEASE = 3;

    private final Broker broker;
    private final TestDatabase database;
    private final Set<String> committed = ConcurrentHashMap.newKeySet();
    private final Set<String> notBegun = ConcurrentHashMap.newKeySet();
    /** For each worker, the offset behind its last step that is known to be committed. */
    private final long[] next = new long[WORKERS];

    StepStream(Broker broker, TestDatabase database) {
        this.broker = broker;
        this.database = database;
        List<Map<String, Object>> items = new ArrayList<>();
        for (int i = 0; i < WORKERS * EACH; i++) {
            items.add(Broker.item("in", "p" + i % WORKERS, "m" + i, i));
        }
        assertEquals(201, broker.push(items).status());
    }

    /** Runs until this many more steps have a response, kills the server, and lets each worker continue until its first failure. */
    void interrupt(int steps, Runnable kill) {
        int until = committed.size() + steps;
        CompletableFuture<Void> work = CompletableFuture.runAsync(() -> Race.of(WORKERS, this::workUntilFailure));
        Awaitility.await("steps").atMost(120, TimeUnit.SECONDS).until(() -> committed.size() >= until || work.isDone());
        kill.run();
        work.join();
        assertTrue(committed.size() < WORKERS * EACH, "nothing was left to be interrupted");
    }

    /** Runs until every message has had its step. */
    void finish() {
        Race.of(WORKERS, worker -> {
            assertTrue(workUntilFailure(worker), "worker " + worker + " was not answered");
            return null;
        });
    }

    /** Returns whether the partition has no more messages. */
    private boolean workUntilFailure(int worker) {
        String pop = "/api/v1/pop/queue/in/partition/p" + worker + "?wait=true&timeout=20000&consumerGroup=g&subscriptionMode=all&batch=4"
                + "&leaseSeconds=" + LEASE;
        boolean answered = true;
        while (answered && next[worker] < EACH) {
            List<JsonNode> batch = List.of();
            try {
                Response response = broker.http().get(pop);
                answered = response.status() == 200;
                batch = answered ? Broker.messages(response) : batch;
            } catch (UncheckedIOException connectionLost) {
                answered = false;
            }
            for (JsonNode message : batch) {
                answered = answered && step(worker, message);
            }
        }
        return answered;
    }

    /** Returns whether the step has a response: committed, or rejected because the lease had expired. */
    private boolean step(int worker, JsonNode message) {
        String id = message.get("transactionId").textValue();
        try {
            Response response = broker.commit(new StepRequest().ack(message).push("out", "p" + worker % 2, id, worker)
                    .increment("crash", "count-" + worker % 2).gate("markers", id).timer("later", id, A_DAY_MILLIS));
            if (response.status() == 200 && response.json().get("success").booleanValue()) {
                assertTrue(committed.add(id), "two steps of " + id + " committed");
                next[worker] = message.get("offset").longValue() + 1;
            } else if (response.status() == 503 && response.json().get("code").textValue().equals("retry")) {
                notBegun.add(id);
            } else {
                assertTrue(response.status() == 503 || "rejected_ack".equals(response.json().path("reason").textValue()), response.text());
            }
            return response.status() == 200;
        } catch (UncheckedIOException connectionLost) {
            return false;
        }
    }

    /** Checks that each step is complete or absent, as its response said. */
    void assertWhole() {
        Set<String> pushed = ids("select m.transaction_id from lockstep.message m join lockstep.partition p on p.id = m.partition_id "
                + "join lockstep.queue q on q.id = p.queue_id where q.name = 'out'");
        assertEquals(pushed, ids("select key from lockstep.kv where namespace = 'markers'"), "markers");
        assertEquals(pushed, ids("select timer_key from lockstep.timer where queue_name = 'later'"), "timers");
        assertEquals(pushed, ids("select m.transaction_id from lockstep.message m join lockstep.cursor c on c.partition_id = m.partition_id "
                + "join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id "
                + "where q.name = 'in' and c.consumer_group = 'g' and m.message_offset <= c.committed"), "acks");
        assertEquals(pushed.size(), database.number("select coalesce(sum(value::bigint), 0) from lockstep.kv where namespace = 'crash'"), "count");
        assertTrue(pushed.containsAll(committed), "a step that was answered with a commit is lost");
        Set<String> both = new TreeSet<>(pushed);
        both.retainAll(notBegun);
        assertEquals(Set.of(), both, "steps that were answered with retry, and are there");
        notBegun.clear();
    }

    /** Checks that every message has had exactly one step. */
    void assertComplete() {
        assertWhole();
        assertEquals(WORKERS * EACH, database.number("select count(*) from lockstep.kv where namespace = 'markers'"));
    }

    private Set<String> ids(String sql) {
        List<String> ids = database.texts(sql);
        Set<String> distinct = new TreeSet<>(ids);
        assertEquals(ids.size(), distinct.size(), "more than one row of a step: " + sql);
        return distinct;
    }
}
