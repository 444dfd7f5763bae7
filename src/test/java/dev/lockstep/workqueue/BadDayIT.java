package dev.lockstep.workqueue;

import static dev.lockstep.testing.TestQueue.payloads;
import static java.util.Collections.nCopies;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the order of delivery in a work queue with many retries, many expired leases or a deep backlog. */
@ArquillianTest
@RunAsClient
class BadDayIT {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String OF_QUEUE = " where partition_id = (select id from lockstep.partition where queue_id = "
        + "(select id from lockstep.queue where name = ?))";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final TestQueue queue = new TestQueue("ordered", false, "leaseTime", 600);

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @CsvSource({"4, 1", "4, 3", "4, 20", "7, 1", "7, 20", "1, 2"})
    void everyFourthJobIsARetryWhileOlderJobsWait(int priority, int batch) {
        failForAMinute(8, priority);
        queue.pushAll(nCopies(10, "f"), "priority", priority);
        queue.age(HOUR);

        assertEquals("rfffrfffrfffrfrrrr", order(batch));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 7, 1})
    void retriesGoBeforeJobsThatCameAfterTheyWereDue(int priority) {
        failForAMinute(5, priority);
        queue.age(HOUR);
        queue.pushAll(nCopies(3, "f"), "priority", priority);

        assertEquals("rrrrrfff", order(2));
    }

    @Test
    void aRetryOvertakesNoHigherPriority() {
        failForAMinute(2, 3);
        failForAMinute(2, 4);
        queue.pushAll(nCopies(5, "h"), "priority", 5);
        queue.pushAll(nCopies(5, "f"));
        queue.age(HOUR);

        assertEquals("hhhhhrfffrffrr", order(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"failed", "retry", "released", "expired", "operator", "operator, when it was due"})
    void whatComesBackAtOnceGoesBeforeRetriesAndFreshJobs(String how) {
        failForAMinute(6, 4);
        queue.push("b");
        JsonNode back = queue.one("leaseSeconds", how.equals("expired") ? 600 : 86_400);
        queue.pushAll(nCopies(4, "f"));
        if (how.startsWith("operator")) {
            assertTrue(queue.ack(back, "failed", "delayMs", how.equals("operator") ? 86_400_000 : 120_000));
        }
        queue.age(HOUR);
        switch (how) {
            case "failed", "retry" -> assertTrue(queue.ack(back, how));
            case "released" -> assertEquals(204, broker.http().post("/api/v1/pull/release",
                Map.of("leaseId", back.get("leaseId"), "consumerGroup", "g", "offsets", List.of(back.get("offset")))).status());
            case "expired" -> { }
            default -> assertEquals(200, queue.control("retry", "offset", back.get("offset")).status());
        }

        assertEquals("brfffrfrrrr", order(1));
    }

    @ParameterizedTest
    @CsvSource({"4, retry, region, brbbbrbb", "4, failed, region, brbbbrbb", "7, retry, jms-timestamp, brbbbrbb",
        "1, retry, jms-timestamp, brbbbrbb", "7, retry, region, rbrbbbbb", "1, retry, region, rbrbbbbb"})
    void atLeastEveryFourthJobIsARetryWhileAnotherKeepsReturning(int priority, String status, String header, String expected) {
        queue.configure("retryLimit", 100);
        failForAMinute(2, priority);
        queue.push("b", "priority", priority, "headers", Map.of(header, "1"));
        assertTrue(queue.ack(queue.one(), status));
        queue.age(HOUR);

        assertEquals(expected, orderWhileReturning(8, status));
    }

    @Test
    void theRetriesOfAHigherPriorityDoNotUseUpThatTurn() {
        failForAMinute(1, 4);
        queue.push("b");
        queue.push("h", "priority", 7);
        StringBuilder order = new StringBuilder();
        for (int round = 0; round < 5; round++) {
            assertTrue(queue.ack(queue.one(), "retry", "delayMs", 60_000));
            order.append(orderWhileReturning(1, "retry"));
            queue.age(HOUR);
        }

        assertEquals("bbrbb", order.toString());
    }

    /** Gives the job "b" back each time, and completes all others. */
    private String orderWhileReturning(int deliveries, String status) {
        StringBuilder order = new StringBuilder();
        while (order.length() < deliveries) {
            JsonNode job = queue.one();
            order.append(job.get("data").asText());
            assertTrue(queue.ack(job, job.get("data").asText().equals("b") ? status : "completed"));
        }
        return order.toString();
    }

    @ParameterizedTest
    @CsvSource({"failed, /api/v1/ack", "retry, /api/v1/ack", "dlq, /api/v1/ack", "failed, /api/v1/transaction"})
    void failuresShareACommitAndKeepTheirOwnErrors(String status, String route) throws Exception {
        queue.pushAll(nCopies(16, "r"));
        try (HeldBatch held = new HeldBatch()) {
            held.send(queue.pop("batch", 16), job -> fail(route, job, status));
            assertAllButTheFirstShareACommit(held.release(), status.equals("dlq") ? "dead_letter" : "open_message");
        }
    }

    /** If each failed ack locked the cursor in its own transaction, they would block all later batches. */
    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/ack", "/api/v1/transaction"})
    void failuresStayTogetherWhileASlowPopHasTheCursor(String route) throws Exception {
        queue.pushAll(nCopies(16, "r"));
        List<JsonNode> jobs = queue.pop("batch", 16);
        try (HeldBatch held = new HeldBatch()) {
            held.send(jobs, job -> fail(route, job, "failed"));
            CompletableFuture<Void> pop = CompletableFuture.runAsync(() -> popSlowly(jobs.get(0).get("partitionId").asLong()));
            Awaitility.await().until(() -> database.number(
                "select count(*) from pg_stat_activity where wait_event_type = 'Lock' and starts_with(query, 'do $pop$')") == 1);
            assertAllButTheFirstShareACommit(held.release(), "open_message");
            pop.join();
        }
    }

    /** Keeps the cursor until a batch has waited 200 ms for it. The database measures that time, so a slow JVM cannot stretch it. */
    private void popSlowly(long partition) {
        database.execute("""
            do $pop$ begin
                perform from lockstep.cursor where partition_id = %1$d for no key update;
                while exists (select from lockstep.open_message where partition_id = %1$d and lease_id is not null)
                    and not exists (select from pg_locks where waitstart < clock_timestamp() - interval '200 ms'
                        and pg_backend_pid() = any (pg_blocking_pids(pid))) loop
                    assert clock_timestamp() < now() + interval '1 minute', 'no batch has waited for the cursor';
                    perform pg_sleep(0.01);
                end loop;
            end $pop$""".formatted(partition));
    }

    private void assertAllButTheFirstShareACommit(List<Http.Response> answers, String table) {
        answers.forEach(answer -> assertEquals("true", answer.json().findValue("success").asText(), answer.text()));
        String count = "select count(*) from lockstep." + table + OF_QUEUE;
        assertEquals(0, database.number(count + " and error is distinct from 'error of ' || message_offset", queue.name()));
        assertEquals(List.of("1", "15"), database.texts(count + " group by xmin::text order by 1", queue.name()));
    }

    private CompletableFuture<Http.Response> fail(String route, JsonNode job, String status) {
        Map<String, Object> ack = new HashMap<>(Map.of("status", status, "error", "error of " + job.get("offset")));
        List.of("transactionId", "partitionId", "leaseId", "consumerGroup").forEach(field -> ack.put(field, job.get(field)));
        if (!status.equals("dlq")) {
            ack.put("delayMs", 600_000);
        }
        if (route.endsWith("ack")) {
            return broker.http().sendAsync("POST", route, ack);
        }
        ack.put("type", "ack");
        return broker.http().sendAsync("POST", route, Map.of("operations", List.of(ack)));
    }

    @Test
    void nothingPassesAnExpiredJobBehindMoreThanAPopEnds() {
        abandon(2500, "low", 1, 60);
        abandon(1, "usual", 4, 120);
        abandon(1, "urgent", 8, 180);
        queue.push("high", "priority", 6);
        queue.push("new");
        queue.age(HOUR);

        assertEquals(List.of("urgent"), payloads(queue.pop()));
        assertTrue(open("lease_id is not null") > 1000, "one pop ends only some of the leases");
        assertEquals(List.of("high", "usual", "new", "low"), payloads(List.of(queue.one(), queue.one(), queue.one(), queue.one())));
        assertEquals(nCopies(2499, "low"), queue.drain("g"));
    }

    @Test
    void aLimitHoldsAfterMoreLeasesHaveExpiredThanAPopEnds() {
        abandon(2500, "crashed", 4, 60);
        queue.configure("maxLeased", 3);
        queue.age(HOUR);

        assertEquals(3, queue.pop("batch", 10).size());
        assertEquals(List.of(), queue.pop());
    }

    @Test
    void aLimitDeliversBeforeAllExpiredLeasesAreEndedAndCountsOneThatIsHeld() {
        abandon(4500, "crashed", 4, 60);
        queue.push("held");
        JsonNode held = queue.one("leaseSeconds", 120);
        queue.configure("maxLeased", 3);
        queue.age(HOUR);

        try (SqlSession application = SqlSession.open()) {
            application.run("delete from lockstep.open_message" + OF_QUEUE + " and message_offset = ?", queue.name(),
                held.get("offset").asLong());
            assertEquals(2, queue.pop("batch", 10).size());
            assertEquals(List.of(), queue.pop());
            application.commit();
        }
        assertEquals(1, queue.pop("batch", 10).size());
        assertTrue(open("lease_id is not null") > 1000, "the pops have ended only some of the leases");
    }

    @ParameterizedTest
    @CsvSource({"4, ''", "2, ''", "4, data exists"})
    void aBacklogOfLowJobsStartsAtOnceAndYieldsToALaterJob(int priority, String filter) {
        pushLow();

        assertEquals(nCopies(10, "1"), payloads(queue.pop("batch", 10, "where", filter)));
        assertEquals(10, open("true"));
        queue.push("later", "priority", priority);
        assertEquals(List.of("later", "1"), payloads(List.of(queue.one(), queue.one())));
        assertEquals(18_001, queue.depth("g"));
    }

    /** After a failover to a standby that was behind, new messages get the offsets of the lost ones. The later pop is lost too. */
    @Test
    void aUsualJobIsFoundWhereANodeHasSeenALowOne() {
        pushLow();
        queue.one();
        database.execute("delete from lockstep.cursor" + OF_QUEUE, queue.name());
        database.execute("update lockstep.message set priority = null, payload = '4', message_id = gen_random_uuid()" + OF_QUEUE
            + " and message_offset = 17999", queue.name());

        assertEquals(List.of("4"), payloads(queue.pop()));
    }

    private void pushLow() {
        IntStream.range(0, 3).forEach(i -> queue.pushAll(nCopies(6000, "1"), "priority", 1));
    }

    @Test
    void aChosenJobIsTakenBehindMoreExpiredLeasesThanAPopEnds() {
        Object[] withoutGroup = {"consumerGroup", "__QUEUE_MODE__", "batch", 1500};
        queue.pushAll(nCopies(1500, "crashed"));
        assertEquals(1500, queue.pop(withoutGroup).size());
        queue.push("chosen");
        assertEquals(1, queue.pop(withoutGroup).size());
        queue.age(HOUR);

        assertEquals(List.of("chosen"), payloads(take(1500)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "data exists"})
    void aDeepBacklogStartsAtOnceAndKeepsItsPriorities(String filter) {
        pushRanked(18_000);

        assertEquals(nCopies(10, "7"), payloads(queue.pop("batch", 10, "where", filter)));
        assertEquals(nCopies(10, "7"), payloads(queue.pop("batch", 10)));
        assertEquals(20, open("true"));

        queue.push("9", "priority", 9);
        List<String> rest = drain(1500);
        assertEquals(18_000 + 1 - 20, rest.size());
        assertEquals(rest.stream().sorted(Comparator.reverseOrder()).toList(), rest);
        assertEquals(20, queue.depth("g"));
    }

    @Test
    void retriesDoNotKeepADeepBacklogFromBeingRead() {
        failForAMinute(40, 7);
        queue.pushAll(nCopies(6000, "f"), "priority", 7);
        queue.age(HOUR);

        assertEquals("rfffrfff", String.join("", payloads(queue.pop("batch", 8))));
    }

    @Test
    void aChosenJobIsTakenFromADeepBacklog() {
        pushRanked(18_000);
        assertEquals(1, queue.pop("consumerGroup", "__QUEUE_MODE__").size());

        assertEquals(17_000, Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> take(17_000), taken -> !taken.isEmpty())
            .get(0).get("offset").asInt());
    }

    @Test
    void usualJobsFarApartGoBeforeTheLowOnesBetweenThem() {
        for (int i = 0; i < 2; i++) {
            queue.push("4");
            queue.pushAll(nCopies(7000, "1"), "priority", 1);
        }
        queue.push("4");
        queue.push("9", "priority", 9);

        assertEquals(List.of("9", "4", "4", "4", "1"), payloads(IntStream.range(0, 5).mapToObj(i -> queue.one()).toList()));
        assertEquals(14_004, queue.depth("g"));
        assertEquals(nCopies(13_999, "1"), drain(1500));
    }

    private void failForAMinute(int jobs, int priority) {
        queue.pushAll(nCopies(jobs, "r"), "priority", priority);
        queue.pop("batch", jobs).forEach(job -> assertTrue(queue.ack(job, "failed", "delayMs", 60_000)));
    }

    private void abandon(int jobs, String payload, int priority, int leaseSeconds) {
        queue.pushAll(nCopies(jobs, payload), "priority", priority);
        for (int leased = 0; leased < jobs;) {
            leased += queue.pop("batch", 1000, "leaseSeconds", leaseSeconds).size();
        }
    }

    /** The payload of each job is its priority: 1, 4 and 7 in rotation. */
    private void pushRanked(int jobs) {
        for (int first = 0; first < jobs; first += 6000) {
            assertEquals(201, broker.push(IntStream.range(0, 6000).map(i -> 1 + i % 3 * 3)
                .mapToObj(rank -> Map.<String, Object>of("queue", queue.name(), "payload", rank, "priority", rank)).toList()).status());
        }
    }

    private String order(int batch) {
        return String.join("", drain(batch));
    }

    private List<String> drain(int batch) {
        List<String> all = new ArrayList<>();
        List<JsonNode> some;
        do {
            some = queue.pop("batch", batch, "autoAck", true);
        } while (all.addAll(payloads(some)));
        return all;
    }

    private List<JsonNode> take(long offset) {
        return Broker.messages(broker.http().post("/api/v1/pull/take",
            Map.of("queue", queue.name(), "offsets", List.of(offset), "leaseSeconds", 60)));
    }

    private long open(String condition) {
        return database.number("select count(*) from lockstep.open_message" + OF_QUEUE + " and " + condition, queue.name());
    }
}
