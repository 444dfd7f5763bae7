package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.CountingProxy;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.passing.GrouplessHandler;
import dev.lockstep.worker.passing.PassingHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts the round trips to the database for each kind of call. The server has another schema than the default one, which exists too. So
 * this also shows that all statements find the configured schema.
 */
@Tag("release")
class RoundTripsIT {
    private static final int CALLS = 30;
    private static final int WARM_UP = 8;
    private static final Schema SCHEMA = new Schema("order");

    private static TestDatabase database;
    private static CountingProxy proxy;
    private static ServerProcess server;
    private static Broker broker;

    private final List<String> table = new ArrayList<>();
    private final List<String> tooMany = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        database = TestDatabase.create("round-trips");
        new SchemaMigration(database.dataSource(), new Schema(Schema.IN_CODE), "a test's database").run(Duration.ofSeconds(60));
        proxy = CountingProxy.to(database.port());
        server = ServerProcess.named("round-trips").running(LockstepArchive.fileWithJobControl(PassingHandler.class.getPackageName()))
                .on(database).with("LOCKSTEP_PG_PORT", Integer.toString(proxy.port()))
                .with("LOCKSTEP_SCHEMA", SCHEMA.name()).start();
        broker = new Broker(server.http());
    }

    @AfterAll
    static void stop() throws IOException {
        try (CountingProxy wire = proxy; ServerProcess process = server) {
            // resources close from right to left
        }
    }

    @Test
    void needsFewRoundTripsForEachCall() {
        try (BackgroundJobs.Pause paused = new BackgroundJobs(server.http()).pauseAll()) {
            pushes();
            popsAndAcks();
            keys();
            steps();
            timers();
            keyed();
            handlers();
        }
        System.out.printf("round trips to the database per call%n%s%n", String.join(System.lineSeparator(), table));
        assertEquals(List.of(), tooMany, "calls that take more round trips than they may");
        assertEquals(0, database.number("select count(*) from lockstep.queue"));
    }

    /** Some seconds have more: those after a start or after calls, and those in which several of the rarer jobs meet. */
    @Test
    void anIdleServerNeedsFewRoundTripsPerSecond() {
        double rate = Awaitility.await().atMost(Duration.ofMinutes(2))
            .until(RoundTripsIT::roundTripsPerSecond, perSecond -> perSecond < 12);
        System.out.printf("%.1f round trips to the database per second of an idle server%n", rate);
    }

    private static double roundTripsPerSecond() {
        long before = proxy.roundTrips();
        long start = System.nanoTime();
        long after = Awaitility.await().until(proxy::roundTrips, count -> count - before >= 40);
        return (after - before) * 1e9 / (System.nanoTime() - start);
    }

    private void pushes() {
        broker.push("push", "p", null, 0);
        atMost(3, "push of one message", i -> broker.push("push", "p", "m" + i, i));
        atMost(3, "push of 100 messages to 10 partitions", i -> broker.push(hundred(i)));
        broker.push(List.of(Map.of("queue", "delays", "payload", 0, "delayMs", 86_400_000)));
        atMost(3, "push beside a delayed message", i -> broker.push("delays", null, "m" + i, i));
        atMost(4, "push that makes a partition", i -> broker.push("push", "new" + i, null, i));
        atMost(4, "push that makes a queue", i -> broker.push("push-" + i, "p", null, i));
    }

    private static List<Map<String, Object>> hundred(int call) {
        List<Map<String, Object>> items = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            items.add(Broker.item("push", "ten" + i % 10, call + "-" + i, i));
        }
        return items;
    }

    private void popsAndAcks() {
        List<JsonNode> taken = fill("pop", "consumerGroup=g&subscriptionMode=all&batch=1");
        atMost(3, "pop of a message", i -> {
            Response pop = broker.pop("pop", "consumerGroup=g&batch=1");
            taken.addAll(Broker.messages(pop));
            return pop;
        });
        atMost(3, "pop of a message, autoAck", i -> broker.pop("pop", "consumerGroup=other&subscriptionMode=all&autoAck=true&batch=1"));
        broker.http().post("/api/v1/configure",
            Map.of("queue", "limited", "options", Map.of("maxLeased", 9, "rateLimit", 9, "limitKey", "partition")));
        fill("limited", "consumerGroup=g&subscriptionMode=all&batch=1");
        atMost(4, "pop of a message of a queue with limits", i -> broker.pop("limited", "consumerGroup=g&batch=1"));
        broker.http().post("/api/v1/configure", Map.of("queue", "at-its-limit", "options", Map.of("maxLeased", 1)));
        broker.push(IntStream.range(0, 100).mapToObj(i -> Broker.item("at-its-limit", "p" + i, null, i)).toList());
        atMost(2, "pop of 100 partitions at their limit", i -> broker.pop("at-its-limit", "batch=1"));
        broker.http().post("/api/v1/configure", Map.of("queue", "capped", "options", Map.of("maxDeliveries", 5)));
        fill("capped", "consumerGroup=capped&subscriptionMode=all&batch=1");
        atMost(3, "pop of a message of a queue with maxDeliveries", i -> broker.pop("capped", "consumerGroup=capped&batch=1"));
        atMost(3, "pop of one partition", i -> broker.http().get("/api/v1/pop/queue/pop/partition/p" + i
                + "?consumerGroup=pinned&subscriptionMode=all"));
        atMost(3, "pop of nothing", i -> broker.pop("push-0", "consumerGroup=g"));
        atMost(3, "ack", i -> broker.ack(taken.get(i), "completed"));
        atMost(3, "ack of a message that was acked", i -> broker.ack(taken.get(i), "completed"));
        atMost(2, "extension of a lease", i -> broker.http().post("/api/v1/lease/" + taken.get(i).get("leaseId").textValue() + "/extend", "{}"));
        atMost(3, "positions read", i -> broker.http().post("/api/v1/consumer-groups/positions", Map.of("consumerGroup", "g")));
    }

    /** Pushes each message to a partition of its own, and pops once so that the group exists. */
    private static List<JsonNode> fill(String queue, String pop) {
        List<Map<String, Object>> items = new ArrayList<>();
        for (int i = 0; i < 4 * CALLS; i++) {
            items.add(Broker.item(queue, "p" + i, queue + i, i));
        }
        broker.push(items);
        return new ArrayList<>(Broker.messages(broker.pop(queue, pop)));
    }

    private void keys() {
        atMost(3, "KV put", i -> broker.http().put("/api/v1/kv/keys/k" + i, Map.of("value", i, "forever", true)));
        atMost(3, "KV incr", i -> broker.http().post("/api/v1/kv",
                List.of(Map.of("op", "incr", "ns", "keys", "key", "counter", "delta", 1, "forever", true))));
        atMost(3, "KV get", i -> broker.http().get("/api/v1/kv/keys/k" + i));
        atMost(3, "KV page of a prefix", i -> broker.http().post("/api/v1/kv",
                List.of(Map.of("op", "getPrefix", "ns", "keys", "prefix", "k"))));
        atMost(3, "KV delete", i -> broker.http().delete("/api/v1/kv/keys/k" + i));
    }

    private void steps() {
        List<JsonNode> taken = fill("step", "consumerGroup=g&subscriptionMode=all&partitions=64&batch=64");
        taken.addAll(Broker.messages(broker.pop("step", "consumerGroup=g&partitions=64&batch=64")));
        taken.addAll(Broker.messages(broker.pop("step", "consumerGroup=g&partitions=64&batch=64")));
        broker.push("out", "p", null, 0);
        atMost(3, "step: ack, push, 2 KV, timer, position", i -> broker.commit(whole(taken.get(i), "p", i)));
        atMost(4, "the same, which makes a partition", i -> broker.commit(whole(taken.get(WARM_UP + CALLS + i), "new" + i, i)));
        broker.http().post("/api/v1/system/steps", Map.of("enabled", true));
        atMost(4, "step that is recorded", i -> broker.commit(new StepRequest().push("out", "p", null, i)));
        assertTrue(database.number(SCHEMA.sql("select count(*) from lockstep.recorded_step")) >= CALLS);
        broker.http().post("/api/v1/system/steps", Map.of("enabled", false));
        broker.commit(new StepRequest().gate("steps", "passed"));
        atMost(4, "step that loses its gate", i -> broker.commit(new StepRequest().push("out", "p", null, i).gate("steps", "passed")));
        atMost(4, "step: one push", i -> broker.commit(new StepRequest().push("out", "p", null, i)));
        atMost(3, "step: push and KV", i -> broker.commit(new StepRequest().push("out", "p", null, i).put("steps", "k" + i, i)));
    }

    private static StepRequest whole(JsonNode message, String partition, int i) {
        return new StepRequest().ack(message).push("out", partition, "of-" + message.get("transactionId").textValue(), i)
                .increment("steps", "counter").put("steps", "k" + i, i).timer("out", "t" + i, 86_400_000).position("out", "readers", "p", i);
    }

    private void timers() {
        atMost(3, "timer scheduled", i -> broker.http().post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", "out",
                "timerKey", "k" + i, "delayMs", 86_400_000, "txn", "t" + i, "payload", "e30="))));
        atMost(3, "timer cancelled", i -> broker.http().delete("/api/v1/timers/out/k" + i));
        atMost(5, "configure", i -> broker.http().post("/api/v1/configure", Map.of("queue", "push", "options", Map.of("leaseTime", i))));
    }

    /** An Idempotency-Key needs one, to keep the response. A step keeps it with its writes. */
    private void keyed() {
        atMost(4, "push with a key", i -> keyed("push", "/api/v1/push", i, Map.of("items", List.of(Broker.item("push", "p", null, i)))));
        atMost(3, "step with a key", i -> keyed("step", "/api/v1/transaction", i, new StepRequest().push("out", "p", null, i).increment("steps", "n")));
        atMost(4, "KV incr with a key", i -> keyed("kv", "/api/v1/kv", i,
            List.of(Map.of("op", "incr", "ns", "keys", "key", "counter", "delta", 1, "forever", true))));
        atMost(6, "repetition of a push", i -> keyed("push", "/api/v1/push", i, Map.of("items", List.of(Broker.item("push", "p", null, i)))));
    }

    private static Response keyed(String kind, String path, int i, Object body) {
        return broker.http().send("POST", path, body, Map.of("Idempotency-Key", kind + i));
    }

    /** The push needs three of them, and the handler five: claim, its own statement, ack and load for its push, the push, commit. */
    private void handlers() {
        database.execute(PassingHandler.TABLE);
        broker.push(PassingHandler.QUEUE, "p", null, 0);
        broker.push(PassingHandler.NEXT_QUEUE, "p", null, 0);
        handled(7, "push and a handler's row and push", PassingHandler.QUEUE, i -> "p");
        handled(8, "the same, each to a new partition", PassingHandler.QUEUE, i -> "order" + i);
        handled(6, "push and a handler that does nothing", GrouplessHandler.QUEUE, i -> "p");
    }

    /** Counts only the two transactions that see the message: this takes so long that the server's periodic queries often join in. */
    private void handled(long most, String kind, String queue, IntFunction<String> partition) {
        compare(most, kind, i -> {
            int before = proxy.markedTransactions().size();
            broker.push(queue, partition.apply(i), "m" + i, CountingProxy.MARK);
            return Awaitility.await().pollInterval(Duration.ofMillis(5)).until(proxy::markedTransactions, all -> all.size() >= before + 2)
                .stream().skip(before).mapToLong(Integer::longValue).sum();
        });
    }

    private void atMost(long most, String kind, IntFunction<Response> call) {
        compare(most, kind, i -> {
            long before = proxy.roundTrips();
            Response response = call.apply(i);
            assertTrue(response.status() < 300, kind + " answered " + response.status() + " " + response.text());
            return proxy.roundTrips() - before;
        });
    }

    /**
     * Compares the lower quartile of the calls: on a busy machine, the server's periodic queries meet more than half of them. The first
     * calls do not count: they open connections and prepare statements.
     */
    private void compare(long most, String kind, IntToLongFunction call) {
        long[] roundTrips = Arrays.copyOfRange(IntStream.range(0, WARM_UP + CALLS).mapToLong(call).toArray(), WARM_UP, WARM_UP + CALLS);
        Arrays.sort(roundTrips);
        long usual = roundTrips[CALLS / 4];
        table.add("  %-45s %d (at most %d)".formatted(kind, usual, most));
        if (usual > most) {
            tooMany.add(kind);
        }
    }
}
