package dev.lockstep.jobs;

import static dev.lockstep.jobs.TestJobs.PARTITION;
import static dev.lockstep.jobs.TestJobs.names;
import static dev.lockstep.jobs.TestJobs.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.group.AtWork;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cancellations beside pops, acks, filters and pushes in SQL. The HTTP cases have the plain calls. */
@ArquillianTest
@RunAsClient
class JobsIT {
    private static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(20));
    private static final Map<String, Object> FOR_AN_HOUR = Map.of("delayMs", 3_600_000);

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private void awaitWaitingForLocks(int calls) {
        SOON.until(() -> database.number(
            "select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'") >= calls);
    }

    /** Both have read the job before either gets the partition. */
    @ParameterizedTest
    @CsvSource({"true, true, false", "true, true, true", "true, false, false", "true, false, true", "false, true, false",
        "false, false, false"})
    void ofACancellationAndAFirstPopExactlyOneWins(boolean ordered, boolean cancelsFirst, boolean autoAck) {
        TestJobs jobs = TestJobs.create(broker, ordered).push("a", "b");
        String pop = "/api/v1/pop/queue/" + jobs.queue() + "/partition/Default?batch=1&autoAck=" + autoAck;
        CompletableFuture<String> cancelled;
        CompletableFuture<Response> popped;
        try (SqlSession holder = SqlSession.open()) {
            holder.run("select from lockstep.partition where id = " + PARTITION + " for update", jobs.queue());
            CompletableFuture<String> early = cancelsFirst ? jobs.cancelAsync("a") : null;
            awaitWaitingForLocks(cancelsFirst ? 1 : 0);
            popped = http.sendAsync("GET", pop, null);
            awaitWaitingForLocks(cancelsFirst ? 2 : 1);
            cancelled = cancelsFirst ? early : jobs.cancelAsync("a");
            awaitWaitingForLocks(2);
        }

        List<String> got = names(Broker.messages(popped.join()));
        assertEquals(cancelled.join().equals("cancelled") ? List.of("b") : List.of("a"), got);
        assertEquals(cancelsFirst ? "cancelled" : autoAck ? "finished" : "running", cancelled.join());
    }

    @ParameterizedTest
    @CsvSource({"true, a", "true, b", "false, a", "false, b"})
    void anAckOfAnExpiredLeaseIsRefusedAfterTheCancellation(boolean ordered, String name) {
        TestJobs jobs = TestJobs.create(broker, ordered).push("a", "b");
        JsonNode message = jobs.pop("g", "batch=2").get(name.equals("a") ? 0 : 1);
        jobs.expireLeases(database);

        assertEquals("cancelled", jobs.cancel(name));

        assertFalse(jobs.ack(message, "completed", Map.of()));
        assertFalse(jobs.ack(message, "dlq", Map.of()));
        try (SqlSession sql = SqlSession.open()) {
            assertEquals("LK002", sql.tryAck(message));
        }
        assertEquals(0, database.number("select count(lease_id) from lockstep.cursor where partition_id = " + PARTITION, jobs.queue()));
        assertEquals(name.equals("a") ? "b" : "a", jobs.pop().get("data").asText());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void waitsForATransactionThatHasAckedAndThenDecides(boolean ordered, boolean commits) throws SQLException {
        TestJobs jobs = TestJobs.create(broker, ordered).push("a", "b");
        JsonNode message = jobs.pop();
        try (SqlSession sql = SqlSession.open().ack(message)) {
            CompletableFuture<String> outcome = jobs.cancelAsync("a");
            database.awaitWaiting(sql.connection(), "");
            assertEquals("running", jobs.state("a"));
            assertEquals(ordered ? List.of() : List.of("b"), names(jobs.pop("g", "batch=1")));
            sql.run(commits ? "commit" : "rollback");

            assertEquals(commits ? "finished" : "running", outcome.join());
        }
    }

    /** The row stands for a handler that has rolled back, and is about to take its message again. */
    @Test
    void waitsUntilAHandlerHasRecordedItsFailure() throws SQLException {
        TestJobs jobs = TestJobs.create(broker, true).push("a", "b");
        assertTrue(jobs.ack(jobs.pop(), "completed", Map.of()));
        database.execute("insert into lockstep.reservation values (" + PARTITION + ", 'g', gen_random_uuid(), 'infinity')", jobs.queue());
        try (SqlSession handler = SqlSession.open()) {
            CompletableFuture<String> outcome = jobs.cancelAsync("b");
            SOON.until(() -> database.number("select count(*) from lockstep.cursor where xmax <> '0' and partition_id = " + PARTITION,
                jobs.queue()) > 0);
            handler.run("select from lockstep.cursor where partition_id = " + PARTITION + " for no key update", jobs.queue());
            database.awaitWaiting(handler.connection(), "");
            handler.run("delete from lockstep.reservation where partition_id = " + PARTITION, jobs.queue()).commit();

            assertEquals("cancelled", outcome.join());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWaitingPopGetsTheNextJobWithAllItsAttempts(boolean ordered) {
        TestJobs jobs = TestJobs.create(broker, ordered).configure("retryLimit", 1).push("a");
        assertTrue(jobs.ack(jobs.pop(), "failed", FOR_AN_HOUR));
        CompletableFuture<JsonNode> next = CompletableFuture.supplyAsync(jobs::pop);
        jobs.push("b");

        assertEquals("cancelled", jobs.cancel("a"));

        assertEquals(1, next.join().get("deliveryAttempt").asInt());
        assertTrue(jobs.ack(next.join(), "failed", Map.of()));
        assertEquals("retrying", jobs.state("b"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCancelledRunHoldsNoScheduleUp(boolean ordered) {
        TestJobs jobs = TestJobs.create(broker, ordered);
        String schedule = "/api/v1/schedules/" + jobs.queue();
        String runs = "select transaction_id from lockstep.message where partition_id = " + PARTITION;
        ok(http.put(schedule, Map.of("queue", jobs.queue(), "everySeconds", 1, "overlap", false, "payload", 1)));
        try {
            String first = SOON.until(() -> database.texts(runs, jobs.queue()), all -> !all.isEmpty()).get(0);
            assertEquals("cancelled", jobs.cancel(first));
            SOON.until(() -> database.texts(runs, jobs.queue()).size() == 2);
        } finally {
            http.delete(schedule);
        }
    }

    /** A worker of Citus stays in a subtransaction after a savepoint was rolled back and released. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheLockOfAnotherTransactionKeepsAnExpiredLeaseAtWork(boolean hasSavepoint) {
        TestJobs jobs = TestJobs.create(broker, true).push("a");
        jobs.pop();
        jobs.expireLeases(database);
        String cursor = "from lockstep.cursor c where partition_id = " + PARTITION;
        try (SqlSession own = SqlSession.open()) {
            if (hasSavepoint) {
                own.run("savepoint probe");
            }
            own.run("select " + cursor + " for no key update", jobs.queue());

            assertEquals("running", jobs.state("a"));
            assertEquals(SqlSession.OK,
                own.attempt("select 1 / count(*) " + cursor + " and not " + AtWork.cursor("c", "clock_timestamp()"), jobs.queue()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"failed", "retry"})
    void theBackOffOfABatchEndsWithTheJobThatAskedForIt(String status) {
        TestJobs jobs = TestJobs.create(broker, true).push("a", "b", "c");
        List<JsonNode> batch = jobs.pop("g", "batch=3");
        assertTrue(jobs.ack(batch.get(1), status, FOR_AN_HOUR));

        assertEquals("cancelled", jobs.cancel("c"));
        assertEquals(List.of(), jobs.pop("g", "batch=3"));
        assertEquals("cancelled", jobs.cancel("b"));

        jobs.push("d");
        assertEquals(List.of("a", "d"), jobs.rest("g", "batch=3"));
    }

    @ParameterizedTest
    @CsvSource({"true, 4", "false, 4", "false, 7"})
    void aFilterThatHasMatchedAJobDoesNotDeliverIt(boolean ordered, int priority) {
        TestJobs jobs = TestJobs.create(broker, ordered).push(Map.of("priority", priority), "a", "b", "x", "c", "d");
        String where = "where=data%21%3D%27x%27";
        assertTrue(jobs.ack(jobs.pop("g", "batch=1&" + where).get(0), "completed", Map.of()));
        // a job with a priority has become an open message instead
        SOON.until(() -> priority != 4 || database.number(
            "select count(*) from lockstep.filter_verdict where 3 = any (matches) and partition_id = " + PARTITION, jobs.queue()) > 0);

        assertEquals(List.of("waiting", "excluded"), List.of(jobs.state("x"), jobs.status("x").at("/standings/0/state").asText()));
        assertEquals("cancelled", jobs.cancel("c"));

        assertEquals(List.of("b", "d"), jobs.rest("g", where));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCancelledJobDoesNotExpireIntoADeadLetter(boolean ordered) {
        TestJobs jobs = TestJobs.create(broker, ordered).push(Map.of("ttlMs", 1), "a", "b").push("c");

        assertEquals("cancelled", jobs.cancel("a"));

        assertEquals(List.of("c"), jobs.rest("g", ""));
        assertEquals(List.of("absent", "dead"), List.of(jobs.state("a"), jobs.state("b")));
    }

    @ParameterizedTest
    @CsvSource({"true, ''", "false, ''", "true, /partition/Default", "false, /partition/Default"})
    void onePopGetsPastTenThousandCancelledJobs(boolean ordered, String partition) {
        TestJobs jobs = TestJobs.create(broker, ordered);
        jobs.push(IntStream.rangeClosed(0, 10_000).mapToObj(n -> "j" + n).toArray(String[]::new));
        assertEquals("cancelled", jobs.cancel("j9999"));
        database.execute("update lockstep.message set only_group = '' where message_offset < 9999 and partition_id = " + PARTITION,
            jobs.queue());

        assertEquals(List.of("j10000"), names(Broker.messages(http.get("/api/v1/pop/queue/" + jobs.queue() + partition + "?batch=1"))));
        http.delete("/api/v1/resources/queues/" + jobs.queue());
    }

    @Test
    void findsAPushInSqlAsSoonAsItHasCommitted() {
        TestJobs jobs = TestJobs.create(broker, false);
        try (SqlSession sql = SqlSession.open(); SqlSession movers = SqlSession.open().stopMovers()) {
            assertEquals(SqlSession.OK, sql.tryPush(jobs.queue(), "1", null, "a", null));
            assertEquals("absent", jobs.state("a"));
            sql.commit();

            CompletableFuture<Response> status = http.sendAsync("GET", jobs.path("a"), null);
            for (Response refused : List.of(http.delete(jobs.path("a")), status.join())) {
                assertEquals(List.of(503, "retry"), List.of(refused.status(), refused.json().get("code").asText()));
            }

            CompletableFuture<String> outcome = jobs.cancelAsync("a");
            movers.rollback();
            assertEquals("cancelled", outcome.join());
        }
        assertEquals(List.of(), jobs.rest("g", ""));
    }

    @Test
    void refusesWhileThePartitionHasBufferedMessages() {
        TestJobs jobs = TestJobs.create(broker, true).push("a", "b");
        Map<String, String> key = Map.of("Idempotency-Key", jobs.queue());
        assertEquals("cancelled", ok(http.send("DELETE", jobs.path("a"), null, key)).get("outcome").asText());
        http.post("/api/v1/system/maintenance", Map.of("enabled", true));
        try {
            broker.push(jobs.queue(), null, "c", "c");

            assertEquals(List.of(503, 503, 200), List.of(http.get(jobs.path("c")).status(), http.delete(jobs.path("b")).status(),
                http.get(jobs.path("c") + "?partition=other").status()));
            assertEquals("cancelled", ok(http.send("DELETE", jobs.path("a"), null, key)).get("outcome").asText());
        } finally {
            http.post("/api/v1/system/maintenance", Map.of("enabled", false));
        }
        SOON.until(() -> http.get(jobs.path("c")).status() == 200);
        assertEquals("waiting", jobs.state("c"));
    }

    @Test
    void aJobIsNeverAbsentWhileItsDelayEnds() {
        TestJobs jobs = TestJobs.create(broker, true);
        assertEquals(List.of(), jobs.pop("g", ""));
        jobs.push(Map.of("delayMs", 300), "a");

        SOON.pollInterval(Duration.ofMillis(1)).pollInSameThread().until(() -> {
            JsonNode job = jobs.status("a");
            assertEquals(job.get("dueAt").isNull() ? "waiting" : "delayed", job.get("state").asText());
            return !job.get("standings").isEmpty();
        });
    }

    @Test
    void isCountedAndAudited() {
        TestJobs jobs = TestJobs.create(broker, true).push("a");
        double before = cancelledSoFar(http);

        assertEquals(List.of("cancelled", "absent"), List.of(jobs.cancel("a"), jobs.cancel("a")));

        assertEquals(before + 1, cancelledSoFar(http));
        assertEquals(2,
            database.number("select count(*) from lockstep.audit_entry where action = ?", "DELETE " + Http.contextRoot() + jobs.path("a")));
    }

    static double cancelledSoFar(Http http) {
        return http.get("/metrics/prometheus").text().lines().filter(line -> line.startsWith("lockstep_messages_cancelled_total"))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }
}
