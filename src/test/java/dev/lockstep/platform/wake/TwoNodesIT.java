package dev.lockstep.platform.wake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.jobs.TestJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.SqlSession;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two servers on one database: each learns what commits on the other, and together they do nothing twice. */
@TestMethodOrder(OrderAnnotation.class)
class TwoNodesIT {
    private static final int WORKERS = 8;
    /**
     * How much longer a notification may take than the time on one node, which shows how busy this machine is. Without notifications it
     * would be half a second.
     */
    private static final long HINT_MILLIS = 250;
    private static final long UNHINTED_MILLIS = 1500;
    private static final long PUSH_EVERY_MILLIS = 50;
    private static ServerProcess here;
    private static ServerProcess there;

    @BeforeAll
    static void start() {
        here = ServerProcess.shared();
        there = ServerProcess.named("node-there").on(here.database()).start();
    }

    @AfterAll
    static void stop() {
        there.close();
    }

    @Test
    @Order(1)
    void aPushWakesAPopThatWaitsOnTheOtherNode() {
        report("of one node", wakeMillis(there, "warm", 10));
        long onOneNode = report("of one node", wakeMillis(there, "unneeded", 20));
        long onTwoNodes = report("of two nodes", wakeMillis(here, "notified", 30));
        assertTrue(onTwoNodes <= onOneNode + HINT_MILLIS, () -> "median " + onTwoNodes + " ms, on one node " + onOneNode);
    }

    @Test
    @Order(2)
    void stepsOfBothNodesLeaveNoGapInAPartition() {
        ExecutorService workers = Executors.newFixedThreadPool(WORKERS);
        List<CompletableFuture<Boolean>> steps = IntStream.range(0, 100)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> isCommitted(i % 2 == 0 ? here : there, "step-" + i / 2), workers))
                .toList();
        long committed = steps.stream().filter(CompletableFuture::join).count();
        workers.shutdown();

        assertEquals(50, committed);
        assertEquals("50 0 49", text("select count(*) || ' ' || min(message_offset) || ' ' || max(message_offset)" + messagesOf("dense")));
    }

    @Test
    @Order(2)
    void pushesInSqlAreAppendedOnceAndInOrderByEitherNode() {
        here.http().post("/api/v1/configure", Map.of("queue", "intake"));
        Race.of(WORKERS, caller -> {
            try (SqlSession sql = SqlSession.open(here.database())) {
                IntStream.range(0, 400).forEach(n -> sql.run("select lockstep.push('intake', ?, ?)", n, "p" + caller).commit());
            }
            return true;
        });
        SqlSession.awaitMoved(here.database(), "intake");

        assertEquals(WORKERS * 400 + " true",
            text("select count(*) || ' ' || bool_and(payload = message_offset::text)" + messagesOf("intake")));
    }

    /** One node cancels while the other appends and delivers. */
    @Test
    @Order(2)
    void aPushInSqlThatIsCancelledAtOnceIsEitherCancelledOrDelivered() {
        for (boolean ordered : List.of(true, false)) {
            TestJobs sender = TestJobs.create(new Broker(here.http()), ordered);
            TestJobs consumer = new TestJobs(new Broker(there.http()), sender.queue());
            List<String> notCancelled = new ArrayList<>();
            List<String> delivered = new ArrayList<>();
            try (SqlSession sql = SqlSession.open(here.database())) {
                for (int n = 0; n < 20; n++) {
                    String name = "export-" + n;
                    sql.run("select lockstep.push(?, ?::text, null, ?)", sender.queue(), '"' + name + '"', name).commit();
                    String waits = "autoAck=true&wait=true&timeout=100";
                    CompletableFuture<List<JsonNode>> popped = n % 4 == 0 ? CompletableFuture.completedFuture(List.of())
                        : CompletableFuture.supplyAsync(() -> consumer.pop("g", waits));
                    String outcome = sender.cancel(name);
                    assertTrue(outcome.equals("cancelled") || n % 4 > 0 && outcome.equals("finished"), outcome);
                    if (outcome.equals("finished")) {
                        notCancelled.add(name);
                    }
                    popped.join().forEach(message -> delivered.add(message.get("data").asText()));
                }
            }
            // a pop that times out while it claims puts its message back
            Awaitility.await().atMost(Duration.ofSeconds(30)).pollInSameThread().until(() -> {
                delivered.addAll(consumer.rest("g", ""));
                return delivered.size() >= notCancelled.size();
            });
            assertEquals(notCancelled.stream().sorted().toList(), delivered.stream().sorted().toList());
            assertEquals(notCancelled, consumer.rest("later", ""));
        }
    }

    @Test
    @Order(3)
    void firesEachTimerOnceOnEitherNode() {
        for (int i = 0; i < 100; i++) {
            Http.Response response = (i % 2 == 0 ? here : there).http().post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue",
                "timed",
                    "timerKey", "timer-" + i, "delayMs", 1500 - 10 * i, "txn", "timer-" + i,
                    "payload", Base64.getEncoder().encodeToString("1".getBytes()))));
            assertTrue(response.json().at("/results/0/ok").asBoolean(), response::text);
        }
        Awaitility.await("the timers").until(() -> text("select count(*) from lockstep.timer where queue_name = 'timed'").equals("0"));

        assertEquals("100 100", text("select count(*) || ' ' || count(distinct transaction_id)" + messagesOf("timed")));
    }

    @Test
    @Order(4)
    void aPauseStopsTheOtherNodeSoon() {
        String pop = "/api/v1/pop/queue/paused?autoAck=true";
        push("paused", 0);
        assertEquals(200, there.http().get(pop).status());
        assertEquals(201, here.http().post("/api/v1/pauses", Map.of("queue", "paused")).status());

        Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> {
            push("paused", 1);
            return there.http().get(pop).status() == 204;
        });
    }

    @Test
    @Order(4)
    void aMessageThatCrashesConsumersOfBothNodesBecomesADeadLetter() {
        here.http().post("/api/v1/configure", Map.of("queue", "deadly", "options", Map.of("maxDeliveries", 2)));
        // in plain text, so that the node without the key delivers it too
        push("deadly", "poison");
        here.http().post("/api/v1/configure", Map.of("queue", "deadly", "options", Map.of("encryptionEnabled", true)));
        push("deadly", "harmless");
        String pop = "/api/v1/pop/queue/deadly?batch=1&leaseSeconds=1&wait=true&timeout=30000";
        assertEquals("poison", here.http().get(pop).json().at("/messages/0/data").asText());
        assertEquals(200, there.http().get(pop).status());

        JsonNode harmless = here.http().get(pop.replace("leaseSeconds=1", "leaseSeconds=60")).json().at("/messages/0");
        assertEquals("harmless", harmless.get("data").asText());
        // an ack needs no key
        assertEquals(200, new Broker(there.http()).ack(harmless, "dlq").status());
        assertEquals(List.of("harmless", "poison"), here.http().get("/api/v1/dlq?queue=deadly").json().findValuesAsText("data"));
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertEquals("2", text("select count(*)::text"
            + " from lockstep.dead_letter d join lockstep.queue q on q.id = d.queue_id"
            + " where q.name = 'deadly' and d.payload like '%authTag%'")));
    }

    private static void push(String queue, Object payload) {
        here.http().post("/api/v1/push", Map.of("items", List.of(Map.of("queue", queue, "payload", payload))));
    }

    @Test
    @Order(4)
    void commitsACallWithAKeyOnceOnEitherNode() {
        for (int i = 0; i < 20; i++) {
            Map<String, String> key = Map.of("Idempotency-Key", "both-" + i);
            Map<String, Object> push = Map.of("items", List.of(Map.of("queue", "keyed", "payload", i)));
            List<String> responses = Race.of(4, caller -> (caller % 2 == 0 ? here : there).http().send("POST", "/api/v1/push", push, key).text());
            assertEquals(1, Set.copyOf(responses).size(), responses::toString);
        }
        assertEquals("20", text("select count(*)" + messagesOf("keyed")));
    }

    @Test
    @Order(5)
    void listensAgainAfterLostConnections() {
        assertEquals("2", text("select count(pg_terminate_backend(pid)) from pg_stat_activity where datname = current_database()"
                + " and query = 'select pg_notify($1, $2)'"));
        long median = report("after the cut", wakeMillis(here, "cut", 10));
        assertTrue(median <= UNHINTED_MILLIS, () -> "median " + median + " ms");
    }

    /** It refuses queues that ask for encryption, because it must and cannot encrypt. */
    @Test
    @Order(6)
    void aNodeWithoutTheKeyDeliversNoEncryptedPayload() {
        Map<String, Object> encrypting = Map.of("queue", "sealed", "options", Map.of("encryptionEnabled", true));
        assertEquals(200, here.http().post("/api/v1/configure", encrypting).status());
        push("sealed", "secret");

        assertEquals(List.of(), new Broker(there.http()).drain("sealed"));
        assertFalse(there.http().post("/api/v1/configure", encrypting).json().get("encryptionActive").asBoolean());
        assertEquals(200, there.http().post("/api/v1/configure", Map.of("queue", "sealed", "options", Map.of("encryptionEnabled", false))).status());
        assertEquals("secret", new Broker(here.http()).drain("sealed").get(0).get("data").asText());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Order(6)
    void whatANodeWithoutTheKeyHasMetIsDeliveredByTheOtherAtOnce(boolean isOrdered) {
        String queue = Broker.unique("left");
        here.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("ordered", isOrdered, "encryptionEnabled", true)));
        push(queue, "secret");
        assertEquals(204, new Broker(there.http()).pop(queue, "wait=true&timeout=500").status());

        JsonNode message = Broker.messages(new Broker(here.http()).pop(queue, "")).get(0);
        assertEquals("secret 1", message.get("data").asText() + " " + message.get("deliveryAttempt"));
    }

    /** One node is killed while schedules run and consumers work, then the other, so that for some seconds there is none. */
    @Test
    @Order(7)
    @Tag("release")
    void keepsLimitsAndRunsEachScheduleOnceWhicheverNodeIsKilled() {
        List<String> names = IntStream.range(0, 10).mapToObj(i -> "punctual-" + i).toList();
        Map<String, Object> schedule = Map.of("everySeconds", 1, "queue", "punctual", "payload", 1, "missed", 1000);
        names.forEach(name -> assertEquals(200, (name.endsWith("1") ? there : here).http().put("/api/v1/schedules/" + name, schedule).status()));
        awaitRuns(names, 3);
        AtomicBoolean isKilled = new AtomicBoolean();
        CyclicBarrier kill = new CyclicBarrier(2, () -> {
            there.kill9();
            isKilled.set(true);
        });
        assertEquals(List.of(5L, 5L), Race.of(2, i -> mostLeasedOfAKey("limited" + i, i == 0 ? "prefix" : "/customer", kill, isKilled)));
        awaitRuns(names, 3);
        here.kill9();
        here.start();
        awaitRuns(names, 3);
        names.forEach(name -> here.http().delete("/api/v1/schedules/" + name));

        for (String name : names) {
            List<Long> runs = here.database().texts("select extract(epoch from split_part(m.transaction_id, '@', 2)::timestamptz)::bigint"
                + messagesOf("punctual") + " and m.transaction_id like '" + name + "@%' order by m.message_offset").stream().map(Long::valueOf).toList();
            assertEquals(LongStream.rangeClosed(runs.get(0), runs.get(runs.size() - 1)).boxed().toList(), runs, name);
        }
    }

    /** Waits until each schedule has run so many times from now on, without a run that is late. */
    private static void awaitRuns(List<String> names, int runs) {
        String now = text("select clock_timestamp()");
        Awaitility.await("runs").atMost(Duration.ofSeconds(90)).until(() -> here.database().number("select count(*) from lockstep.schedule"
            + " where name like 'punctual-%' and last_run_at > ?::timestamptz + ? * interval '1 second'", now, runs) == names.size());
    }

    @Test
    @Order(6)
    void bothNodesTogetherDeliverNoMoreMessagesThanTheRateAllows() {
        here.http().post("/api/v1/configure", Map.of("queue", "rated", "options", Map.of("rateLimit", 50, "rateInterval", 86_400)));
        new Broker(here.http()).push(IntStream.range(0, 200).mapToObj(i -> Broker.item("rated", "p" + i, "m" + i, i)).toList());
        List<Integer> delivered = Race.of(2 * WORKERS, worker -> {
            Broker node = new Broker((worker % 2 == 0 ? here : there).http());
            int own = 0;
            for (int more = 1; more > 0; own += more) {
                more = Broker.messages(node.pop("rated", "batch=3&partitions=3&autoAck=true")).size();
            }
            return own;
        });
        assertEquals(50, delivered.stream().mapToInt(Integer::intValue).sum(), delivered::toString);
    }

    /** 16 workers take turns on both nodes, and one node is killed. What was leased there counts until it expires. */
    private static long mostLeasedOfAKey(String queue, String limitKey, CyclicBarrier kill, AtomicBoolean isKilled) throws Exception {
        int messages = 600;
        here.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("maxLeased", 5, "limitKey", limitKey)));
        new Broker(here.http()).push(IntStream.range(0, messages)
            .mapToObj(i -> Broker.item(queue, i % 2 + "/" + i % 40, "m" + i, Map.of("customer", i % 2))).toList());
        AtomicLong settled = new AtomicLong();
        ExecutorService workers = Executors.newFixedThreadPool(2 * WORKERS);
        for (int i = 0; i < 2 * WORKERS; i++) {
            ServerProcess own = i % 2 == 0 ? here : there;
            workers.execute(() -> {
                while (settled.get() < messages) {
                    work(isKilled.get() ? here : own, queue);
                }
            });
        }
        long most = mostLeased(queue, settled, messages / 2);
        kill.await();
        most = Math.max(most, mostLeased(queue, settled, messages));
        workers.shutdown();
        return most;
    }

    /** The most messages of a key that were leased at once until so many of the queue are settled. */
    private static long mostLeased(String queue, AtomicLong settled, long end) throws SQLException {
        AtomicLong most = new AtomicLong();
        String cursors = " from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id"
            + " where q.name = '" + queue + "'";
        try (Connection connection = here.database().open(); PreparedStatement look = connection.prepareStatement(
                "select (select coalesce(max(leased), 0) from (select sum(c.lease_end - greatest(c.committed, c.lease_start - 1)) as leased"
                + cursors + " and c.lease_until > clock_timestamp() group by left(p.name, 1)) k), coalesce(sum(c.committed + 1), 0)" + cursors)) {
            Awaitility.await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofMillis(10)).until(() -> {
                try (ResultSet row = look.executeQuery()) {
                    row.next();
                    most.accumulateAndGet(row.getLong(1), Math::max);
                    settled.set(row.getLong(2));
                }
                return settled.get() >= end;
            });
        }
        return most.get();
    }

    private static void work(ServerProcess node, String queue) {
        try {
            Broker broker = new Broker(node.http());
            Broker.messages(broker.pop(queue, "batch=3&partitions=2&leaseSeconds=3&wait=true&timeout=1000"))
                .forEach(message -> broker.ack(message, "completed"));
        } catch (RuntimeException | AssertionError killed) {
            // the lease expires, and another worker gets the message
        }
    }

    private static boolean isCommitted(ServerProcess node, String transactionId) {
        Http.Response response = node.http().post("/api/v1/transaction", Map.of("operations",
                List.of(Map.of("type", "push", "queue", "dense", "payload", 1, "transactionId", transactionId))));
        assertEquals(200, response.status(), response::text);
        return response.json().get("success").asBoolean();
    }

    /** Pushes to one node at a steady rate while a client of the other pops. The pop always waits before the next push. */
    private static List<Long> wakeMillis(ServerProcess pushedTo, String queue, int pushes) {
        long[] sentAt = new long[pushes];
        int[] next = new int[1];
        List<Long> millis = new ArrayList<>();
        there.http().get("/api/v1/pop/queue/" + queue + "?autoAck=true");
        ScheduledExecutorService pushing = Executors.newSingleThreadScheduledExecutor();
        try {
            pushing.scheduleWithFixedDelay(() -> {
                synchronized (millis) {
                    if (next[0] < pushes && millis.size() == next[0]) {
                        sentAt[next[0]] = System.nanoTime();
                        pushedTo.http().post("/api/v1/push", Map.of("items", List.of(Map.of("queue", queue, "payload", next[0]++))));
                    }
                }
            }, PUSH_EVERY_MILLIS, PUSH_EVERY_MILLIS, TimeUnit.MILLISECONDS);
            for (int i = 0; i < pushes; i++) {
                Http.Response response = there.http().get("/api/v1/pop/queue/" + queue + "?wait=true&timeout=20000&autoAck=true");
                long arrivedAt = System.nanoTime();
                assertEquals(i, response.json().at("/messages/0/data").asInt());
                synchronized (millis) {
                    millis.add(TimeUnit.NANOSECONDS.toMillis(arrivedAt - sentAt[i]));
                }
            }
        } finally {
            pushing.shutdownNow();
        }
        return millis;
    }

    private static long percentile(List<Long> millis, int percent) {
        List<Long> sorted = new ArrayList<>(millis);
        Collections.sort(sorted);
        return sorted.get((sorted.size() - 1) * percent / 100);
    }

    /** Prints the durations and returns the median. */
    private static long report(String what, List<Long> millis) {
        System.out.printf("From push to delivery, %s: p50 %d ms, p99 %d ms, longest %d ms (%d pushes)%n", what,
                percentile(millis, 50), percentile(millis, 99), percentile(millis, 100), millis.size());
        return percentile(millis, 50);
    }

    private static String messagesOf(String queue) {
        return " from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id where q.name = '" + queue + "'";
    }

    private static String text(String sql) {
        return here.database().text(sql);
    }
}
