package dev.lockstep.intake;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.message.MessageAttributes;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/**
 * No route of an append drops a component of {@link MessageAttributes}. Each is sent alone, with a delay, and with all others. A route
 * lists those that it lacks, so a new one is demanded of all.
 */
@ArquillianTest
class AttributeRoutesIT extends AbstractDetourIT {
    private static final UUID TRACE_ID = UUID.fromString("0199a7c2-5e1b-7f3a-8c21-4d9e0b6a1f37");
    private static final String TRACEPARENT = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    private static final String PRODUCER = "producerSub";
    private static final String TRACE = "trace";
    private static final String DELAY = "delayMillis";
    private static final String OF_QUEUE =
        " m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id where q.name = ?";

    /** What senders choose. */
    private static final Map<String, Field> SENT = Map.of(
        "traceId", new Field(Map.of("traceId", TRACE_ID), push -> push.traceId(TRACE_ID), "m.trace_id = '" + TRACE_ID + "'"),
        "headers", new Field(Map.of("headers", Map.of("kind", "x")), push -> push.header("kind", "x"), "m.headers::json->>'kind' = 'x'"),
        "priority", new Field(Map.of("priority", 7), push -> push.priority(7), "m.priority = 7"),
        "ttlMillis", new Field(Map.of("ttlMs", 86_400_000), push -> push.ttl(Duration.ofDays(1)),
            "m.expires_at between now() + interval '23 hours' and now() + interval '25 hours'"),
        DELAY, new Field(Map.of("delayMs", 3_600_000), push -> push.delay(Duration.ofHours(1)), "m.pushed_at is not null"),
        PRODUCER, new Field(Map.of(), push -> push, "m.producer_sub = 'postgres'"),
        TRACE, new Field(Map.of(), push -> push, "m.trace_context = '" + TRACEPARENT + "'"));
    /** What some routes add. */
    private static final Map<String, String> ADDED = Map.of("pushedAt", "m.pushed_at is not null", "dueAt", "m.window_from is not null",
        "replayOf", "m.replay_of is not null", "onlyGroup", "m.only_group = 'g'");

    private static final List<String> NONE = List.of();
    /** This server has no tokens. */
    private static final List<String> HTTP_LACKS = List.of(PRODUCER);
    private static final List<String> JAVA_LACKS = List.of(TRACE);
    private static final List<String> SQL_LACKS = List.of("traceId");
    private static final List<String> TIMER_LACKS = List.of("traceId", "priority", "ttlMillis", DELAY);
    private static final List<String> WAITED = List.of("pushedAt", "dueAt");

    /** @param stored the condition that the row of such a message meets */
    private record Field(Map<String, Object> json, UnaryOperator<Push> java, String stored) {
    }

    /** A message with these components. Its payload names them. */
    private record Sample(Set<String> components) {
        static Sample named(String name) {
            return new Sample(Set.of(name.split("-")));
        }

        String name() {
            return String.join("-", new TreeSet<>(components));
        }

        Map<String, Object> json(Map<String, ?> more) {
            Map<String, Object> json = new HashMap<>(more);
            components.forEach(component -> json.putAll(SENT.get(component).json()));
            return json;
        }

        Map<String, Object> item(TestQueue queue) {
            return json(Map.of("queue", queue.name(), "payload", name()));
        }

        Map<String, Object> timer(TestQueue queue, long delayMillis) {
            return json(Map.of("op", "schedule", "queue", queue.name(), "timerKey", name(), "txn", name(), "delayMs", delayMillis,
                "payload", Base64.getEncoder().encodeToString(Json.write(name()).getBytes(StandardCharsets.UTF_8))));
        }

        Map<String, String> trace() {
            return components.contains(TRACE) ? Map.of("traceparent", TRACEPARENT) : Map.of();
        }

        Push push(TestQueue queue) {
            Push push = Push.to(queue.name(), name());
            for (String component : components) {
                push = SENT.get(component).java().apply(push);
            }
            return push;
        }

        Step step(TestQueue queue) {
            Step step = new Step().push(push(queue));
            return components.contains(PRODUCER) ? step.producer("postgres") : step;
        }
    }

    private final Http http = Http.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void everyComponentIsKnownHere() {
        assertEquals(Stream.of(MessageAttributes.class.getRecordComponents()).map(RecordComponent::getName).sorted().toList(),
            Stream.concat(SENT.keySet().stream(), ADDED.keySet().stream()).sorted().toList());
    }

    @Test
    void aPush() throws Exception {
        TestQueue queue = known();
        assertStored(queue, push(queue), NONE);
    }

    @Test
    void aStep() throws Exception {
        TestQueue queue = known();
        List<Sample> samples = samples(HTTP_LACKS);
        samples.forEach(one -> call("POST", "/api/v1/transaction",
            Map.of("operations", List.of(Map.of("type", "push", "items", List.of(one.item(queue))))), one));
        assertStored(queue, samples, NONE);
    }

    @Test
    void aCycleOfAStream() throws Exception {
        TestQueue queue = known();
        TestQueue source = known();
        String query = http.post("/streams/v1/queries", Map.of("name", queue.name(), "source_queue", source.name(), "config_hash", "1"))
            .json().get("query_id").asText();
        String partition = database.text("select p.id from lockstep.message" + OF_QUEUE, source.name());
        List<Sample> samples = samples(HTTP_LACKS);
        samples.forEach(one -> call("POST", "/streams/v1/cycle",
            Map.of("query_id", query, "partition_id", partition, "consumer_group", "g", "push_items", List.of(one.item(queue))), one));
        assertStored(queue, samples, NONE);
    }

    @Test
    void aJavaCaller() throws Exception {
        TestQueue queue = known();
        List<Sample> samples = samples(JAVA_LACKS);
        for (Sample one : samples) {
            transaction.begin();
            lockstep.apply(one.step(queue));
            transaction.commit();
        }
        assertStored(queue, samples, NONE);
    }

    @Test
    void aJavaCallerOnADetour() throws Exception {
        TestQueue queue = crowded("ordered", false);
        List<Sample> samples = samples(JAVA_LACKS);
        for (Sample one : samples) {
            assertEquals(!one.components().contains(DELAY), commit(one.step(queue)), one.name());
        }
        assertStored(queue, samples, NONE);
    }

    @Test
    void aHandler() throws Exception {
        passOn(known());
    }

    @Test
    void aHandlerOnADetour() throws Exception {
        TestQueue queue = crowded("ordered", false);
        long before = detours();
        passOn(queue);
        assertTrue(detours() > before);
    }

    /** A handler has no name as a producer, and continues the trace of its message. */
    private void passOn(TestQueue queue) {
        TestQueue source = new TestQueue();
        List<Sample> samples = samples(List.of(PRODUCER));
        samples.forEach(one ->
            call("POST", "/api/v1/push", Map.of("items", List.of(Map.of("queue", source.name(), "payload", one.name()))), one));
        HandlerRegistration handler = HandlerRegistration.start(getClass(), Map.of("queue", source.name()), (message, context) -> {
            context.push(Sample.named(message.as(String.class)).push(queue));
            return HandlerResult.completed();
        });
        try (handler) {
            assertStored(queue, samples, NONE);
        }
    }

    @Test
    void aPushInSql() throws Exception {
        TestQueue queue = known();
        assertStored(queue, pushInSql(queue), WAITED);
    }

    @Test
    void pushesDuringMaintenance() throws Exception {
        TestQueue overHttp = known();
        TestQueue inSql = known();
        List<Sample> ofHttp;
        List<Sample> ofSql;
        http.post("/api/v1/system/maintenance", Map.of("enabled", true));
        try {
            ofHttp = push(overHttp);
            ofSql = pushInSql(inSql);
            Quiet.await(inSql.name());
            assertEquals(List.of(1L, 1L), List.of(count("message", overHttp), count("message", inSql)));
        } finally {
            http.post("/api/v1/system/maintenance", Map.of("enabled", false));
        }
        assertStored(overHttp, ofHttp, WAITED);
        assertStored(inSql, ofSql, WAITED);
    }

    @Test
    void aTimer() throws Exception {
        TestQueue queue = known();
        List<Sample> samples = samples(with(TIMER_LACKS, PRODUCER));
        samples.forEach(one -> call("POST", "/api/v1/timers", List.of(one.timer(queue, 0)), one));
        assertStored(queue, samples, NONE);
    }

    @Test
    void aTimerInAStep() throws Exception {
        TestQueue queue = known();
        List<Sample> samples = samples(with(TIMER_LACKS, PRODUCER));
        samples.forEach(one -> call("POST", "/api/v1/transaction", Map.of("timers", List.of(one.timer(queue, 0))), one));
        assertStored(queue, samples, NONE);
    }

    @Test
    void aTimerThatIsSetAgainHasTheTraceOfTheLastCall() throws Exception {
        TestQueue queue = known();
        Sample traced = Sample.named(TRACE);
        Sample plain = Sample.named("headers");
        for (Sample one : List.of(traced, plain)) {
            http.send("POST", "/api/v1/timers", List.of(one.timer(queue, 3_600_000)), Map.of("traceparent", TRACEPARENT.replace('4', '5')));
        }

        http.send("POST", "/api/v1/timers", List.of(traced.timer(queue, 0)), Map.of("traceparent", TRACEPARENT, "tracestate", "shop=1"));
        call("POST", "/api/v1/timers", List.of(plain.timer(queue, 0)), plain);

        await().until(() -> meets(queue, traced, "m.trace_context = '" + TRACEPARENT + "\nshop=1'"));
        await().until(() -> meets(queue, plain, "m.trace_context is null"));
    }

    @Test
    void aTimerInSql() throws Exception {
        TestQueue queue = known();
        List<Sample> samples = samples(TIMER_LACKS);
        try (SqlSession sql = SqlSession.open()) {
            samples.forEach(one -> sql.run("select lockstep.set_timer(?, ?, 0, ?::text, options => ?::jsonb)", queue.name(), one.name(),
                Json.write(one.name()), Json.write(one.json(one.trace()))).commit());
        }
        assertStored(queue, samples, NONE);
    }

    @Test
    void aSchedule() throws Exception {
        TestQueue queue = known();
        List<Sample> samples = samples(with(TIMER_LACKS, PRODUCER, TRACE));
        for (Sample one : samples) {
            String schedule = "/api/v1/schedules/" + queue.name();
            call("PUT", schedule, one.json(Map.of("queue", queue.name(), "payload", one.name(), "everySeconds", 1)), one);
            try {
                await().until(() -> meets(queue, one, "true"));
            } finally {
                http.delete(schedule);
            }
        }
        assertKept(queue, samples, NONE);
    }

    @Test
    void aReplay() throws Exception {
        replay(false, "replayOf");
    }

    @Test
    void aReplayForOneGroup() throws Exception {
        replay(true, "onlyGroup");
    }

    /** A replayed message does not wait or expire, and begins a new trace. */
    private void replay(boolean onlyFailedGroup, String added) throws Exception {
        TestQueue queue = known("ordered", false);
        List<Sample> samples = samples(List.of(TRACE, DELAY, "ttlMillis"));
        samples.forEach(one -> lockstep.apply(one.step(queue)));
        queue.pop("batch", 100).forEach(message -> assertTrue(queue.ack(message, "dlq")));
        assertEquals(samples.size(), http.post("/api/v1/dlq/replay", Map.of("queue", queue.name(), "onlyFailedGroup", onlyFailedGroup))
            .json().get("done").asInt());
        assertKept(queue, samples, List.of(added));
    }

    private List<Sample> push(TestQueue queue) {
        List<Sample> samples = samples(HTTP_LACKS);
        samples.forEach(one -> call("POST", "/api/v1/push", Map.of("items", List.of(one.item(queue))), one));
        return samples;
    }

    private List<Sample> pushInSql(TestQueue queue) {
        List<Sample> samples = samples(SQL_LACKS);
        try (SqlSession sql = SqlSession.open()) {
            samples.forEach(one -> sql.run("select lockstep.push(?, ?::text, options => ?::jsonb)", queue.name(), Json.write(one.name()),
                Json.write(one.json(one.trace()))).commit());
        }
        return samples;
    }

    private void call(String method, String path, Object body, Sample sample) {
        Http.Response response = http.send(method, path, body, sample.trace());
        assertTrue(response.status() < 300 && !response.text().contains("\"success\":false"), response::text);
    }

    private static List<String> with(List<String> some, String... more) {
        return Stream.concat(some.stream(), Stream.of(more)).toList();
    }

    private static List<Sample> samples(List<String> lacking) {
        List<String> all = SENT.keySet().stream().filter(component -> !lacking.contains(component)).toList();
        List<List<String>> sets = new ArrayList<>(List.of(all, all.stream().filter(component -> !component.equals(DELAY)).toList()));
        all.forEach(component -> sets.add(List.of(component)));
        all.stream().filter(any -> all.contains(DELAY)).forEach(component -> sets.add(List.of(component, DELAY)));
        return sets.stream().map(set -> new Sample(Set.copyOf(set))).distinct().toList();
    }

    private long count(String table, TestQueue queue) {
        return database.number("select count(*) from lockstep." + table + OF_QUEUE, queue.name());
    }

    /** The queue has had one message before. */
    private void assertStored(TestQueue queue, List<Sample> samples, List<String> added) {
        long delayed = samples.stream().filter(one -> one.components().contains(DELAY)).count();
        await().untilAsserted(() -> assertEquals(List.of(1 + samples.size() - delayed, delayed),
            List.of(count("message", queue), count("delayed_message", queue))));
        queue.endDelays();
        assertKept(queue, samples, added);
    }

    private void assertKept(TestQueue queue, List<Sample> samples, List<String> added) {
        List<String> dropped = new ArrayList<>();
        for (Sample one : samples) {
            Map<String, String> conditions = new HashMap<>();
            one.components().forEach(component -> conditions.put(component, SENT.get(component).stored()));
            added.forEach(component -> conditions.put(component, ADDED.get(component)));
            if (one.components().contains(DELAY)) {
                // it is stored when it is due
                conditions.remove("dueAt");
            }
            conditions.forEach((component, condition) -> {
                if (!meets(queue, one, condition)) {
                    dropped.add(component + " of " + one.name());
                }
            });
        }
        assertEquals(List.of(), dropped);
    }

    /** Whether there is such a message, and the newest meets the condition. */
    private boolean meets(TestQueue queue, Sample sample, String condition) {
        return database.texts("select " + condition + " from lockstep.message" + OF_QUEUE
            + " and m.payload = ? order by m.message_offset desc limit 1", queue.name(), Json.write(sample.name())).contains("t");
    }
}
