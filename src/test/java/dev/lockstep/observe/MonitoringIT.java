package dev.lockstep.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Programs;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StepRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.jdbc.PreferQueryMode;

/** Each metric changes with what it counts, and the health checks distinguish ready from live. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitoringIT {
    private static final String STATISTICS_AGE = "lockstep_job_success_age_seconds{job=\"statistics\",periodic_job=\"statistics\"}";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int NAMED_BACKLOGS = 20;
    private static final int WAITING_POPS = 4;
    private static final String SPAN = "b7ad6b7169203331";

    private static SpanSink spans;
    private static ServerProcess server;
    private static Broker broker;

    @BeforeAll
    static void start() throws SQLException, IOException {
        spans = new SpanSink();
        server = ServerProcess.named("operators-view").withOwnPostgres()
            .configured(Path.of("server-config", "tracing.cli")).with("OTEL_EXPORTER_OTLP_ENDPOINT", spans.url())
            .with("OTEL_EXPORTER_OTLP_HEADERS", "authorization=Basic%20a+b==,x-team=queues").with("OTEL_BSP_SCHEDULE_DELAY", "200")
            .with("LOCKSTEP_POOL_MAX", "20").with("LOCKSTEP_ENTRY_MAX_BYTES", "1024").with("LOCKSTEP_METRICS_MAX_LOAD_PERCENT", "25")
            .with("LOCKSTEP_METRICS_INTERVAL_S", "1").with("LOCKSTEP_METRICS_MAX_BACKLOGS", Integer.toString(NAMED_BACKLOGS))
            .with("LOCKSTEP_POP_MAX_WAITING", Integer.toString(WAITING_POPS))
            .with("LOCKSTEP_TIMERS_BACKOFF_MIN_MS", "50").with("LOCKSTEP_TIMERS_BACKOFF_MAX_MS", "50").start();
        broker = new Broker(server.http());
        execute("""
            create function refuse_poison() returns trigger language plpgsql as $$
            begin
                if new.payload = '"poison"' then
                    raise exception 'poison';
                end if;
                return new;
            end $$""", "create trigger refuse_poison before insert on lockstep.message for each row execute function refuse_poison()");
    }

    @AfterAll
    static void stop() throws IOException {
        try (SpanSink sink = spans; ServerProcess process = server) {
            // resources close from right to left
        }
    }

    /** Runs before any queue exists. */
    @Test
    @Order(0)
    void aHealthyNodeHasTheMetricOfEachRuleAndRaisesNoAlert(@TempDir Path folder) throws IOException {
        await(() -> !scrape().seriesOf("lockstep_requests_total").isEmpty());
        Scrape healthy = scrape();

        assertEquals(List.of(), AlertRules.metrics().stream()
            .filter(name -> !healthy.series().containsKey(name) && healthy.seriesOf(name).isEmpty()).toList());
        assertEquals(0, healthy.series().get(attention("schedule_stalled", "urgent")));
        assertEquals(List.of(), healthy.seriesOf("lockstep_attention_items").stream().filter(one -> healthy.value(one) != 0).toList());
        assumeTrue(Programs.isInstalled("promtool"), "promtool is not installed");
        AlertRules.assertRaised(folder, healthy, "");
    }

    private static String attention(String kind, String severity) {
        return "lockstep_attention_items{kind=\"" + kind + "\",severity=\"" + severity + "\"}";
    }

    /** An early test, because the exporter drops spans when there are many. */
    @Test
    @Order(1)
    void linksAPopToTheTracesOfItsMessages() {
        String atOnce = "0bf7651916cd43dd8448eb211c80319d";
        String waiting = "0af7651916cd43dd8448eb211c80319c";
        String queue = Broker.unique("traced");
        pushInTrace(queue, atOnce);
        assertEquals(1, Broker.messages(broker.pop(queue, "autoAck=true")).size());
        CompletableFuture<Http.Response> pop = broker.popAsync(queue, "wait=true&timeout=60000");
        pushInTrace(queue, waiting);
        assertEquals(1, Broker.messages(pop.join()).size());

        // the first two fields of a link in OTLP: 16 bytes and 8 bytes; the second field of a span itself has a new id
        await(() -> List.of(atOnce, waiting).stream().allMatch(trace -> spans.hasReceived("0a10" + trace + "1208" + SPAN)));
    }

    @Test
    @Order(2)
    void exportsOnlyWhatTheCallerSamples() {
        String unsampled = "1bf7651916cd43dd8448eb211c80319d";
        String sampled = "2bf7651916cd43dd8448eb211c80319d";
        broker.http().send("GET", "/api/v1/me", null, Map.of("traceparent", "00-" + unsampled + "-" + SPAN + "-00"));
        broker.http().send("GET", "/api/v1/me", null, Map.of("traceparent", "00-" + sampled + "-" + SPAN + "-01"));

        await(() -> spans.hasReceived(sampled));
        assertFalse(spans.hasReceived(unsampled));
    }

    @Test
    @Order(3)
    void exportsWithTheConfiguredHeaders() {
        broker.http().get("/api/v1/me");
        await(() -> spans.hasHeader("authorization", "Basic a+b==") && spans.hasHeader("x-team", "queues"));
    }

    @Test
    @Order(4)
    void saysInSpansWhatCallsDoWithMessages() {
        broker.commit(new StepRequest().push("described", "p", null, 1));
        broker.push("described", "p", null, 2);
        broker.ack(Broker.messages(broker.pop("described", "consumerGroup=readers&subscriptionMode=all")).get(1), "completed");

        Awaitility.await().untilAsserted(() -> assertEquals(List.of(), Stream.of("system=lockstep", "operation.type=send",
                "operation.type=receive", "operation.type=settle", "operation.name=step", "operation.name=push",
                "destination.name=described", "consumer.group.name=readers")
            .filter(pair -> !spans.hasAttribute("messaging." + pair.split("=")[0], pair.split("=")[1])).toList()));
    }

    /** The span of a waiting pop begins in one thread and ends in another. The server uses the thread that was idle last. */
    @Test
    @Order(5)
    void tracesTheCallsThatFollowAWaitingPop() {
        String queue = Broker.unique("traced");
        List<String> traces = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            assertEquals(204, broker.pop(queue, "wait=true&timeout=50").status());
            traces.add("3bf7651916cd43dd8448eb211c80319" + i);
            pushInTrace(queue + "-other", traces.get(i));
        }

        await(() -> traces.stream().allMatch(spans::hasReceived));
    }

    private static void pushInTrace(String queue, String trace) {
        assertEquals(201, broker.http().send("POST", "/api/v1/push", Map.of("items", List.of(Broker.item(queue, "p", null, 1))),
            Map.of("traceparent", "00-" + trace + "-" + SPAN + "-01")).status());
    }

    @Test
    void pushedMessagesAreCountedByOutcome() {
        String queue = Broker.unique("pushed");
        Scrape before = scrape();
        broker.push(queue, "p", "t1", 1);
        broker.push(queue, "p", "t1", 1);
        broker.push(queue, "p", "t2", "x".repeat(2000));

        assertMoved(before, 1, "lockstep_messages_pushed_total{outcome=\"queued\"}");
        assertMoved(before, 1, "lockstep_messages_pushed_total{outcome=\"duplicate\"}");
        assertMoved(before, 1, "lockstep_messages_pushed_total{outcome=\"error\"}");
    }

    @Test
    void popsAreCountedByWhatTheyDeliver() {
        String queue = Broker.unique("popped");
        broker.push(List.of(Broker.item(queue, "p", "t1", 1), Broker.item(queue, "p", "t2", 1)));
        Scrape before = scrape();
        broker.pop(queue, "autoAck=true");
        broker.pop(queue, "autoAck=true");

        assertMoved(before, 1, "lockstep_pops_total{result=\"filled\"}");
        assertMoved(before, 1, "lockstep_pops_total{result=\"empty\"}");
        assertMoved(before, 2, "lockstep_messages_popped_total");
    }

    @Test
    void popsInStepsAndTakesAreCountedToo() {
        String queue = Broker.unique("riding");
        broker.push(Stream.of("a", "b", "c").map(partition -> Broker.item(queue, partition, "t", 1)).toList());
        String work = Broker.unique("taken");
        broker.http().post("/api/v1/configure", Map.of("queue", work, "options", Map.of("ordered", false)));
        broker.push(work, "Default", "t", 1);
        Map<String, Object> step = Map.of("operations", List.of(Map.of("type", "push", "queue", Broker.unique("next"), "payload", 1)),
            "pop", Map.of("queue", queue, "consumerGroup", "g", "subscriptionMode", "all", "batch", 1));
        Scrape before = scrape();

        broker.http().post("/api/v1/transaction", step);
        JsonNode shared = broker.http().post("/api/v1/transaction/batch", Map.of("steps", Stream.of("1", "2")
            .map(key -> Map.of("idempotencyKey", queue + key, "step", step)).toList())).json();
        broker.http().post("/api/v1/pull/take", Map.of("queue", work, "partition", "Default", "offsets", List.of(0)));

        int inBatch = shared.findValues("messages").stream().mapToInt(JsonNode::size).sum();
        assertTrue(inBatch > 0, shared::toString);
        assertMoved(before, 2 + inBatch, "lockstep_messages_popped_total");
        assertMoved(before, 2 + inBatch, "lockstep_pops_total{result=\"filled\"}");
    }

    @Test
    void waitingPopsAreShownWhileTheyWait() {
        String queue = Broker.unique("waiting");
        CompletableFuture<Http.Response> pop = broker.popAsync(queue, "wait=true&timeout=60000");
        await(() -> scrape().value("lockstep_pops_parked") >= 1);

        broker.push(queue, "p", "t", 1);
        assertEquals(200, pop.join().status());
        await(() -> scrape().value("lockstep_pops_parked") == 0);
        assertTrue(scrape().value("lockstep_request_seconds_count{call=\"pop_wait\"}") >= 1);
    }

    @Test
    void countsAcksByOutcomeAndTheirDeadLetters() {
        String queue = Broker.unique("acked");
        broker.push(List.of(Broker.item(queue, "p", "t1", 1), Broker.item(queue, "p", "t2", 1)));
        Scrape before = scrape();
        JsonNode first = Broker.messages(broker.pop(queue, "batch=1")).get(0);
        broker.ack(first, "completed");
        broker.ack(first, "retry");
        JsonNode second = Broker.messages(broker.pop(queue, "batch=1")).get(0);
        broker.ack(second, "dlq");

        assertMoved(before, 1, "lockstep_acks_total{outcome=\"completed\"}");
        assertMoved(before, 1, "lockstep_acks_total{outcome=\"invalid_lease\"}");
        assertMoved(before, 1, "lockstep_acks_total{outcome=\"dlq\"}");
        assertMoved(before, 1, "lockstep_messages_dead_lettered_total");
        await(() -> scrape().value("lockstep_dead_letters") > before.value("lockstep_dead_letters"));
        await(() -> scrape().value("lockstep_queue_dead_letters{queue=\"" + queue + "\"}") == 1);
    }

    @Test
    void stepsAreCountedByOutcomeAndReason() {
        Map<String, Object> push = Map.of("type", "push", "items", List.of(Broker.item(Broker.unique("step"), "p", "t", 1)));
        Scrape before = scrape();
        broker.http().post("/api/v1/transaction", Map.of("operations", List.of(push)));
        broker.http().post("/api/v1/transaction", Map.of("operations", List.of(push)));
        broker.http().post("/api/v1/transaction", "no JSON");

        assertMoved(before, 1, "lockstep_steps_total{outcome=\"committed\",reason=\"none\"}");
        assertMoved(before, 1, "lockstep_steps_total{outcome=\"rolled_back\",reason=\"duplicate\"}");
        assertMoved(before, 1, "lockstep_steps_total{outcome=\"refused\",reason=\"bad_request\"}");
        assertMoved(before, 1, "lockstep_messages_pushed_total{outcome=\"queued\"}");
    }

    @Test
    void requestsAreCountedByStatusAndTheirTimes() {
        Scrape before = scrape();
        broker.http().get("/api/v1/nowhere/42");
        broker.http().post("/api/v1/push", "no JSON");

        assertMoved(before, 1, "lockstep_requests_total{call=\"none\",status=\"404\"}");
        assertMoved(before, 1, "lockstep_requests_total{call=\"push\",status=\"400\"}");
        assertMoved(before, 1, "lockstep_request_seconds_count{call=\"push\"}");
        assertTrue(scrape().value("lockstep_request_seconds_max{call=\"push\"}") > 0);
    }

    @Test
    void timersAreShownWhilePendingAndCountedWhenTheyFire() {
        String queue = Broker.unique("timers");
        Scrape before = scrape();
        schedule(queue, "late", 3_600_000, "MQ==");
        schedule(queue, "now", 0, "MQ==");

        await(() -> scrape().value("lockstep_timer_lateness_seconds_count") > before.value("lockstep_timer_lateness_seconds_count"));
        assertTrue(scrape().value("lockstep_timer_lateness_seconds_max") > 0);
        await(() -> scrape().value("lockstep_timers_pending") >= 1);
        broker.http().delete("/api/v1/timers/" + queue + "/late");
        await(() -> scrape().value("lockstep_timers_pending") == 0);
    }

    @Test
    void countsTheTimersOfEachHour() {
        String queue = Broker.unique("timers");
        schedule(queue, "first", 5 * 3_600_000, "MQ==");
        schedule(queue, "second", 5 * 3_600_000, "MQ==");
        schedule(queue, "tomorrow", 25 * 3_600_000, "MQ==");
        Instant due = Instant.parse(broker.http().get("/api/v1/timers/" + queue + "/first").json().get("deliverAt").asText());

        await(() -> {
            JsonNode timers = broker.http().get("/api/v1/resources/activity").json().get("timers");
            JsonNode hours = timers.get("hours");
            return hours.size() == 24
                && hours.get((int) Duration.between(Instant.parse(timers.get("hoursFrom").asText()), due).toHours()).asLong() == 2
                && IntStream.range(0, hours.size()).mapToLong(i -> hours.get(i).asLong()).sum() == 2;
        });
        List.of("first", "second", "tomorrow").forEach(key -> broker.http().delete("/api/v1/timers/" + queue + "/" + key));
        await(() -> broker.http().get("/api/v1/resources/activity").json().at("/timers/hours").isEmpty());
    }

    @Test
    void timersThatFailToFireAreCounted() {
        Scrape before = scrape();
        schedule(Broker.unique("timers"), "poison", 0, "InBvaXNvbiI=");

        await(() -> scrape().value("lockstep_timer_failures_total{outcome=\"dead_lettered\"}") == 1);
        assertTrue(scrape().value("lockstep_timer_failures_total{outcome=\"retried\"}")
            > before.value("lockstep_timer_failures_total{outcome=\"retried\"}"));
    }

    @Test
    void showsALockedTimerAsOverdue() throws SQLException {
        String queue = Broker.unique("timers");
        try (Connection holder = connect(); Statement statement = holder.createStatement()) {
            server.http().post("/api/v1/system/kv-timers", Map.of("timersFire", false));
            try {
                schedule(queue, "held", 0, "MQ==");
                holder.setAutoCommit(false);
                statement.execute("select 1 from lockstep.timer where queue_name = '" + queue + "' for update");
            } finally {
                server.http().post("/api/v1/system/kv-timers", Map.of("timersFire", true));
            }
            await(() -> scrape().value("lockstep_timers_overdue_seconds") > 0.5);
        }
        await(() -> scrape().value("lockstep_timers_overdue_seconds") == 0);
    }

    @Test
    void showsABacklogByQueueAndGroupUntilItIsSettled() {
        String queue = Broker.unique("backlog");
        String labels = "{group=\"g\",queue=\"" + queue + "\"}";
        broker.push(List.of(Broker.item(queue, "p1", "t1", 1), Broker.item(queue, "p1", "t2", 1), Broker.item(queue, "p2", "t3", 1)));
        await(() -> scrape().value("lockstep_backlog_messages{group=\"__QUEUE_MODE__\",queue=\"" + queue + "\"}") == 3);

        broker.pop(queue, "consumerGroup=g&subscriptionMode=all&autoAck=true&partitions=1&batch=1");
        await(() -> scrape().value("lockstep_backlog_messages" + labels) == 2);
        double age = scrape().value("lockstep_backlog_oldest_seconds" + labels);
        await(() -> scrape().value("lockstep_backlog_oldest_seconds" + labels) > age);
        broker.pop(queue, "consumerGroup=g&autoAck=true&partitions=64");
        await(() -> scrape().value("lockstep_backlog_oldest_seconds" + labels) == 0);
        assertEquals(0, scrape().value("lockstep_backlog_messages" + labels));
    }

    /** Creates a queue for the group {@code g}, with messages of the given ages in seconds. Returns its name. */
    private static String heldBy(String option, int seconds, int... ages) throws SQLException {
        String queue = Broker.unique("held");
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of(option, seconds)));
        broker.pop(queue, "consumerGroup=g&subscriptionMode=all");
        broker.push(IntStream.of(ages).mapToObj(age -> Broker.item(queue, "p", null, age)).toList());
        String partition =
            "(select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = '" + queue + "')";
        execute("update lockstep.message set created_at = now() - payload::int * interval '1 second' where partition_id = " + partition
            + "; update lockstep.partition set last_created_at = now() - interval '" + ages[ages.length - 1] + " s'"
            + " where id = " + partition);
        return queue;
    }

    private static double backlog(String metric, String queue) {
        return scrape().series().getOrDefault("lockstep_backlog_" + metric + "{group=\"g\",queue=\"" + queue + "\"}", Double.NaN);
    }

    @Test
    @Order(6)
    void aBacklogIsOverdueOnlyOnceItsQueueHasReleasedIt() throws SQLException {
        String delayed = heldBy("delayedProcessing", 7200, 3600);
        String neverQuiet = heldBy("windowBuffer", 1000, 3600, 2700, 1800, 900, 0);
        String delayEnded = heldBy("delayedProcessing", 600, 3600);
        String quiet = heldBy("windowBuffer", 600, 3600, 3500);
        String onceQuiet = heldBy("windowBuffer", 600, 3600, 3100, 2600, 0);

        await(() -> backlog("oldest_seconds", onceQuiet) >= 3600);
        assertEquals(3600, backlog("oldest_seconds", delayed), 90);
        assertEquals(List.of(0.0, 0.0), List.of(backlog("overdue_seconds", delayed), backlog("overdue_seconds", neverQuiet)));
        assertEquals(3000, backlog("overdue_seconds", delayEnded), 90);
        assertEquals(2900, backlog("overdue_seconds", quiet), 90);
        assertEquals(2000, backlog("overdue_seconds", onceQuiet), 90);
        await(() -> item(onceQuiet) != null);
        assertEquals(List.of(), Stream.of(delayed, neverQuiet).map(MonitoringIT::item).filter(Objects::nonNull).toList());
        Stream.of(delayed, neverQuiet, delayEnded, quiet, onceQuiet)
            .forEach(one -> broker.http().delete("/api/v1/resources/queues/" + one));
    }

    @Test
    void tellsAFullQueueFromAnOverloadedNode() {
        String queue = Broker.unique("full");
        String full = "lockstep_requests_refused_total{reason=\"queue_full\"}";
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("maxBacklog", 1)));
        Scrape before = scrape();
        await(() -> broker.push(queue, "p", null, 1).status() == 429);
        Http.Response step = broker.http().post("/api/v1/transaction",
            Map.of("operations", List.of(Map.of("type", "push", "items", List.of(Broker.item(queue, "p", "t", 1))))));

        assertEquals("429 1", step.status() + " " + step.header("Retry-After"));
        assertMoved(before, 2, full);
        assertMoved(before, 0, "lockstep_requests_refused_total{reason=\"overloaded\"}");
        broker.http().delete("/api/v1/resources/queues/" + queue);
    }

    @Test
    void countsThePopThatIsOneTooManyAsOverload() {
        String queue = Broker.unique("crowded");
        Scrape before = scrape();
        List<CompletableFuture<Http.Response>> pops =
            IntStream.rangeClosed(0, WAITING_POPS).mapToObj(i -> broker.popAsync(queue, "wait=true&timeout=60000&batch=1")).toList();
        assertEquals(429, ((Http.Response) CompletableFuture.anyOf(pops.toArray(CompletableFuture[]::new)).join()).status());
        broker.push(IntStream.range(0, WAITING_POPS).mapToObj(i -> Broker.item(queue, "p" + i, null, i)).toList());
        pops.forEach(CompletableFuture::join);

        assertMoved(before, 1, "lockstep_requests_refused_total{reason=\"overloaded\"}");
        assertMoved(before, 0, "lockstep_requests_refused_total{reason=\"queue_full\"}");
    }

    /** The schedule names no group, and the only pop without one was a trial. */
    @Test
    void exportsAScheduleThatSkipsEveryRunAsUrgent(@TempDir Path folder) throws SQLException, IOException {
        String name = Broker.unique("skipping");
        String stalled = attention("schedule_stalled", "urgent");
        broker.push(name, "Default", null, 1);
        broker.ack(Broker.messages(broker.pop(name, "batch=1")).get(0), "retry");
        broker.pop(name, "consumerGroup=billing&subscriptionMode=all&autoAck=true");
        broker.http().put("/api/v1/schedules/" + name, Map.of("everySeconds", 1, "queue", name, "payload", 1, "overlap", false));
        await(() -> broker.http().get("/api/v1/schedules/" + name).json().hasNonNull("leftOutSince"));
        execute("update lockstep.schedule set last_run_at = last_run_at - interval '1 minute' where name = '" + name + "'");

        await(() -> scrape().value(stalled) == 1);
        Scrape skipping = scrape();
        broker.http().delete("/api/v1/schedules/" + name);
        await(() -> scrape().value(stalled) == 0);
        assumeTrue(Programs.isInstalled("promtool"), "promtool is not installed");
        AlertRules.assertRaised(folder, skipping, "kind=\"schedule_stalled\"", "LockstepNeedsAttention");
    }

    @Test
    void saysWhichPartitionAGroupIsStuckOn() throws SQLException {
        String queue = Broker.unique("stuck");
        broker.push(List.of(Broker.item(queue, "held", "t1", 1), Broker.item(queue, "held", "t2", 1), Broker.item(queue, "other", "t3", 1)));
        JsonNode held = Broker.messages(broker.http().get("/api/v1/pop/queue/" + queue
            + "/partition/held?consumerGroup=g&subscriptionMode=all&batch=1")).get(0);
        broker.ack(held, "failed");
        execute("update lockstep.message set created_at = created_at - interval '10 minutes' where partition_id = " + held.get("partitionId").asText());
        // changes of messages alone are not noticed
        broker.push(queue, "other", "t4", 1);

        await(() -> Optional.ofNullable(item(queue)).filter(one -> one.path("waiting").asInt() == 4).isPresent());
        JsonNode item = item(queue);
        assertEquals("stuck held " + held.get("partitionId").asText() + " 4 urgent", item.get("kind").asText() + " "
            + item.get("partition").asText() + " " + item.get("partitionId").asText() + " " + item.get("waiting") + " "
            + item.get("severity").asText());
        JsonNode backlog = broker.http().get("/api/v1/resources/backlogs?search=" + queue).json().at("/queues/0");
        assertEquals("stuck", backlog.get("state").asText());
        await(() -> {
            broker.pop(queue, "consumerGroup=g&autoAck=true&partitions=64");
            return item(queue) == null;
        });
    }

    @Test
    void sendsFiguresAgainOnlyIfTheyAreNewer() {
        for (String path : List.of("/api/v1/attention", "/api/v1/resources/backlogs", "/api/v1/resources/activity")) {
            await(() -> {
                String seen = broker.http().get(path).header("ETag");
                Http.Response again = broker.http().send("GET", path, null, Map.of("If-None-Match", seen));
                return again.status() == 304 && again.text().isEmpty();
            });
            String old = broker.http().get(path).header("ETag");
            await(() -> broker.http().send("GET", path, null, Map.of("If-None-Match", old)).status() == 200);
        }
    }

    private static JsonNode item(String queue) {
        for (JsonNode item : broker.http().get("/api/v1/attention").json().get("items")) {
            if (item.get("queue").asText().equals(queue)) {
                return item;
            }
        }
        return null;
    }

    /** An autoscaler needs the series before any consumer runs. */
    @Test
    void showsTheBacklogOfARegisteredGroupBeforeItsFirstPop() {
        String queue = Broker.unique("backlog");
        assertEquals(200, broker.http().post("/api/v1/pull/open", Map.of("queue", queue, "consumerGroup", "billing")).status());
        broker.push(queue, "p", "t1", 1);

        await(() -> scrape().value("lockstep_backlog_messages{group=\"billing\",queue=\"" + queue + "\"}") == 1);
    }

    @Test
    void countsNoOlderMessagesForAGroupThatStartsWithNewOnes() {
        String queue = Broker.unique("backlog");
        broker.push(queue, "p", "t1", 1);
        broker.pop(queue, "consumerGroup=late&subscriptionMode=new");
        broker.push(queue, "p", "t2", 1);

        await(() -> scrape().value("lockstep_backlog_messages{group=\"late\",queue=\"" + queue + "\"}") == 1);
    }

    /** A transaction that has written holds vacuum back also while it has no snapshot, and from any database. */
    @ParameterizedTest
    @CsvSource({"set transaction isolation level repeatable read; select 1,", "select pg_current_xact_id(),",
        "select pg_current_xact_id(), template1"})
    void showsAnOldSnapshotWhileASessionHoldsIt(String sql, String otherDatabase) throws SQLException {
        PGSimpleDataSource source = server.database().dataSource();
        source.setDatabaseName(otherDatabase == null ? source.getDatabaseName() : otherDatabase);
        // the portal of the extended protocol would keep a snapshot
        source.setPreferQueryMode(PreferQueryMode.SIMPLE);
        try (Connection holder = source.getConnection(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute(sql);
            await(() -> scrape().value("lockstep_database_oldest_snapshot_seconds") > 1.5);
            await(() -> server.http().get("/api/v1/analytics/system-metrics").json().at("/connections/oldestSnapshotSeconds").asInt() > 1);
        }
        await(() -> scrape().value("lockstep_database_oldest_snapshot_seconds") < 1.5);
    }

    @Test
    void ignoresTheSnapshotsOfOtherDatabases() throws SQLException {
        PGSimpleDataSource other = server.database().dataSource();
        other.setDatabaseName("template1");
        try (Connection holder = other.getConnection(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            holder.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            statement.execute("select 1");
            long start = System.nanoTime();
            // until the statistics are from a moment at which the snapshot was old
            await(() -> (System.nanoTime() - start) / 1e9 - scrape().value(STATISTICS_AGE) > 1.5);
            await(() -> scrape().value("lockstep_database_oldest_snapshot_seconds") < 0.4);
        }
    }

    @Test
    void showsWhenEachPeriodicJobLastRan() {
        // the age of the rarest job is that of the server
        Map<String, Integer> oldest = Map.of("dropped-partition-cleanup", 60, "partition-cleanup", 3600, "poll", 60, "queue-samples", 120,
            "retention", 60, "statistics", 60, "trace-cleanup", 120);
        String age = "lockstep_job_success_age_seconds{job=\"%1$s\",periodic_job=\"%1$s\"}";
        oldest.forEach((job, seconds) -> await(() -> scrape().series().getOrDefault(age.formatted(job), Double.NaN) < seconds));
        assertTrue(scrape().value("lockstep_job_duration_seconds{job=\"statistics\",periodic_job=\"statistics\"}") > 0);
        assertEquals(0, scrape().value("lockstep_job_failures_total{job=\"statistics\",periodic_job=\"statistics\"}"));
    }

    @Test
    void showsAConnectionThatWaitsForALock() throws SQLException {
        String queue = Broker.unique("pool");
        broker.push(queue, "p", "t1", 1);
        CompletableFuture<Http.Response> push;
        try (Connection holder = connect(); Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("select 1 from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = '" + queue + "' for update of p");
            push = server.http().sendAsync("POST", "/api/v1/push", Map.of("items", List.of(Broker.item(queue, "p", "t2", 1))));
            await(() -> scrape().value("lockstep_pool_connections{state=\"in_use\"}") >= 1);
            Scrape held = scrape();
            assertEquals(20, held.value("lockstep_pool_connections{state=\"max\"}"));
            assertTrue(held.value("lockstep_pool_connections{state=\"available\"}") < 20, held.toString());
        }
        assertEquals(201, push.join().status());
    }

    @Test
    @Order(Integer.MAX_VALUE - 2)
    void limitsTheSeriesOfThousandsOfQueues() throws SQLException {
        execute("insert into lockstep.queue (tenant, name, namespace, task) select '00000000-0000-0000-0000-000000000001', 'many' || i, '', '' "
                + "from generate_series(1, 2000) i",
            "insert into lockstep.queue (tenant, name, namespace, task) values (gen_random_uuid(), 'of another tenant', '', '')",
            "insert into lockstep.partition (queue_id, name, next_offset) select id, 'p', 1000 from lockstep.queue where name ~ '^many|^of another'");

        await(() -> scrape().value("lockstep_backlog_messages{group=\"other\",queue=\"other\"}") > 1_900_000);
        Scrape scrape = scrape();
        assertTrue(scrape.seriesOf("lockstep_backlog_messages").size() <= NAMED_BACKLOGS + 1);
        assertTrue(scrape.seriesOf("lockstep_backlog_oldest_seconds").size() <= NAMED_BACKLOGS + 1);
        assertEquals(NAMED_BACKLOGS + 1, scrape.seriesOf("lockstep_queue_dead_letters").size());
        assertFalse(scrape.toString().contains("of another tenant"));
        assertEquals(Set.of("call", "event", "group", "handler", "job", "kind", "le", "outcome", "periodic_job", "queue",
            "reason", "result", "severity", "state", "status"),
            scrape.labels());
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void documentsExactlyTheMetricsOfTheServer() {
        assertEquals(String.join("\n", DocumentedMetrics.names()), String.join("\n", scrape().names()));
    }

    @Test
    void aRunningServerIsLiveReadyAndStarted() {
        assertEquals(200, server.management().get("/health/live").status());
        assertEquals(200, server.management().get("/health/started").status());
        Http.Response ready = server.management().get("/health/ready");
        assertEquals(200, ready.status(), ready.text());
        for (String check : List.of("application", "database", "schema", "connection pool", "suspend-state")) {
            assertTrue(ready.text().contains("\"" + check + "\""), () -> check + " is not among " + ready.text());
        }
    }

    @Test
    void isNotReadyWithAnotherSchema() throws SQLException {
        execute("update lockstep.flyway_schema_history set version = version || '.1'");
        try {
            await(() -> server.management().get("/health/ready").status() == 503);
            assertEquals(200, server.management().get("/health/live").status());
        } finally {
            execute("update lockstep.flyway_schema_history set version = replace(version, '.1', '')");
        }
        await(() -> server.management().get("/health/ready").status() == 200);
    }

    @Test
    void isNotReadyWithoutOneOfItsTables() throws SQLException {
        execute("alter table lockstep.message_archive rename to lost");
        try {
            await(() -> server.management().get("/health/ready").status() == 503);
        } finally {
            execute("alter table lockstep.lost rename to message_archive");
        }
        await(() -> server.management().get("/health/ready").status() == 200);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void isLiveAndShowsMetricsButIsNotReadyWithoutADatabase(@TempDir Path folder) throws IOException {
        server.postgres().close();

        // check the metric before any call can reveal the outage to the node
        await(() -> scrape().series().getOrDefault("lockstep_database_up", 1.0) == 0);
        Scrape lost = scrape();
        await(() -> server.management().get("/health/ready").status() == 503);
        assertEquals(200, server.management().get("/health/live").status());
        assertEquals(200, server.management().get("/health/started").status());
        assertEquals(503, server.http().get("/health").status());
        double age = scrape().value(STATISTICS_AGE);
        await(() -> scrape().value(STATISTICS_AGE) > age + 2);
        assumeTrue(Programs.isInstalled("promtool"), "promtool is not installed");
        AlertRules.assertRaised(folder, lost, "severity=\"critical\"", "LockstepDatabaseDown");
    }

    private static Scrape scrape() {
        return Scrape.of(server.http());
    }

    private static void assertMoved(Scrape before, double by, String series) {
        assertEquals(before.value(series) + by, scrape().value(series), series);
    }

    private static void await(java.util.concurrent.Callable<Boolean> condition) {
        Awaitility.await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(250)).until(condition);
    }

    private static void schedule(String queue, String key, int delayMs, String payload) {
        Http.Response response = broker.http().post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", queue, "timerKey", key,
            "delayMs", delayMs, "txn", key, "payload", payload)));
        assertEquals(200, response.status(), response::text);
    }

    private static Connection connect() throws SQLException {
        return server.database().open();
    }

    private static void execute(String... statements) throws SQLException {
        try (Connection connection = connect(); Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
