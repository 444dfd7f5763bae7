package dev.lockstep.jobs;

import static dev.lockstep.jobs.TestJobs.PARTITION;
import static dev.lockstep.jobs.TestJobs.names;
import static dev.lockstep.jobs.TestJobs.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

/** Cancellations by a filter, beside consumers, producers and delays. The HTTP cases have the plain calls. */
@ArquillianTest
@RunAsClient
class CancelJobsIT {
    private static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(20));
    private static final Map<String, Object> FOR_AN_HOUR = Map.of("delayMs", 3_600_000);
    private static final Map<String, Object> DRY = Map.of("dryRun", true);
    private static final String BAD = "data prefix 'bad'";

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private static String[] numbered(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(n -> prefix + n).toArray(String[]::new);
    }

    private static List<Integer> cancelled(int count) {
        return List.of(count, 0, 0, 0);
    }

    private JsonNode get(TestJobs jobs, String what) {
        return ok(http.get("/api/v1/resources/queues/" + jobs.queue() + what));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void cancelsTheMessageThatHasMatchedAndNotTheNewestOfItsName(boolean ordered) {
        TestJobs jobs = TestJobs.create(broker, ordered).configure("dedupWindowSeconds", 0);
        Stream.of("first", "bad", "last").forEach(payload -> jobs.push(Map.of("payload", payload), "same"));

        assertEquals(cancelled(1), jobs.cancelAll(BAD, Map.of()));

        assertEquals(List.of("first", "last"), jobs.rest("g", ""));
    }

    /** The group {@code slow} still waits for the originals, so the walk meets each job twice. */
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aJobAndItsReplayCountOnceAndGoTogether(boolean ordered, boolean onlyFailedGroup) {
        TestJobs jobs = TestJobs.create(broker, ordered);
        assertEquals(List.of(), jobs.pop("slow", ""));
        jobs.push("bad1", "bad2", "bad3");
        IntStream.range(0, 3).forEach(n -> assertTrue(jobs.ack(jobs.pop(), "dlq", Map.of())));
        ok(http.post("/api/v1/dlq/replay", Map.of("queue", jobs.queue(), "limit", 2, "onlyFailedGroup", onlyFailedGroup)));

        assertEquals(List.of(2, 0, 1, 0), jobs.cancelAll(BAD, Map.of("dryRun", true, "limit", 1)));
        assertEquals(List.of(2, 0, 1, 0), jobs.cancelAll(BAD, Map.of()));

        assertEquals(List.of(List.of(), List.of("bad3")), List.of(jobs.rest("g", ""), jobs.rest("slow", "")));
        assertEquals(List.of("absent", "dead"), List.of(jobs.state("bad1"), jobs.state("bad3")));
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "true, 4", "false, 1", "false, 4"})
    void aDelayedJobThatBecomesDueBetweenTwoPagesCountsOnce(boolean dryRun, int limit) {
        TestJobs jobs = TestJobs.create(broker, true).push("bad0", "bad1").push(FOR_AN_HOUR, "bad2", "good", "bad3", "bad4");
        JsonNode first = ok(jobs.cancelPage(Map.of("where", BAD, "limit", limit, "dryRun", dryRun)));
        assertEquals(limit, first.get("cancelled").asInt());

        database.execute("update lockstep.delayed_message set due_at = due_at - interval '2 hours' where partition_id = " + PARTITION,
            jobs.queue());
        // the server does not know of that change, but a short delay makes it look
        jobs.push(Map.of("delayMs", 1), "last");
        SOON.until(() -> get(jobs, "/delayed").get("messages").isEmpty());

        assertEquals(cancelled(5 - limit), jobs.cancelAll(BAD, Map.of("after", first.get("next").asText(), "dryRun", dryRun)));
        assertEquals(dryRun ? 7 : 2, jobs.rest("g", "").size());
    }

    @Test
    void includesEarlierPushesInSqlAndLeavesTimersAlone() {
        TestJobs jobs = TestJobs.create(broker, false);
        ok(http.post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", jobs.queue(), "timerKey", "k", "txn", "t",
            "delayMs", 3_600_000, "payload", "MQ=="))));
        try (SqlSession sql = SqlSession.open(); SqlSession movers = SqlSession.open().stopMovers()) {
            assertEquals(SqlSession.OK, sql.tryPush(jobs.queue(), "1", "new", "a", null));
            sql.commit();

            CompletableFuture<List<Integer>> counts = CompletableFuture.supplyAsync(() -> jobs.cancelAll("data exists", Map.of()));
            SOON.during(Duration.ofMillis(300)).until(() -> !counts.isDone());
            movers.rollback();

            assertEquals(cancelled(1), counts.join());
        }
        assertEquals(1, database.number("select count(*) from lockstep.timer where queue_name = ?", jobs.queue()));
    }

    @Test
    void refusesWhileAnyPartitionHasBufferedMessages() {
        TestJobs jobs = TestJobs.create(broker, true).push("bad1");
        TestJobs other = TestJobs.create(broker, true).push("bad1");
        http.post("/api/v1/system/maintenance", Map.of("enabled", true));
        try {
            broker.push(jobs.queue(), "p", "bad2", "bad2");

            Response refused = jobs.cancelPage(Map.of("where", BAD));
            assertEquals(List.of(503, "retry"), List.of(refused.status(), refused.json().get("code").asText()));
            assertEquals(cancelled(1), other.cancelAll(BAD, Map.of()));
        } finally {
            http.post("/api/v1/system/maintenance", Map.of("enabled", false));
        }
        SOON.until(() -> jobs.cancelPage(Map.of("where", BAD, "dryRun", true)).status() == 200);
        assertEquals(cancelled(2), jobs.cancelAll(BAD, Map.of()));
    }

    @Test
    void endsAlthoughProducersAreFaster() {
        TestJobs jobs = TestJobs.create(broker, true).push("bad-a", "bad-b").push(FOR_AN_HOUR, "bad-c", "bad-d");
        Map<String, Object> body = new HashMap<>(Map.of("where", BAD, "limit", 1));
        int pages = 0;
        do {
            assertTrue(++pages < 20, "the walk follows the producers");
            body.put("after", ok(jobs.cancelPage(body)).path("next").textValue());
            jobs.push(numbered("bad" + pages, 2)).push(FOR_AN_HOUR, "bad-later" + pages).push(Map.of("partition", "p" + pages), "bad");
        } while (body.get("after") != null);

        assertEquals(List.of("absent"), Stream.of("bad-a", "bad-b", "bad-c", "bad-d").map(jobs::state).distinct().toList());
    }

    @Test
    void walksThroughManyPartitionsAndLargePayloads() {
        TestJobs jobs = TestJobs.create(broker, true);
        broker.push(IntStream.range(0, 300).mapToObj(n -> Broker.item(jobs.queue(), "ä/\n" + n, "j", n % 3 == 0 ? "good" : "bad"))
            .toList());
        jobs.push(Map.of("payload", "bad" + "x".repeat(900_000)), numbered("large", 4));
        jobs.push(Map.of("payload", "bad" + "x".repeat(900_000), "delayMs", 3_600_000), numbered("later", 4));

        assertEquals(cancelled(208), jobs.cancelAll(BAD, Map.of("dryRun", true, "limit", 30)));
        assertEquals(cancelled(208), jobs.cancelAll(BAD, Map.of()));

        assertEquals(100, get(jobs, "/depth").get("pending").asInt());
        http.delete("/api/v1/resources/queues/" + jobs.queue());
    }

    @Test
    void cancelsJobsThatNoGroupWantsYet() {
        TestJobs jobs = TestJobs.create(broker, true).push("bad1");
        assertEquals(204, broker.pop(jobs.queue(), "consumerGroup=new&subscriptionMode=new").status());
        jobs.push("bad2");
        assertEquals(List.of("bad2"), jobs.rest("new", ""));

        assertEquals(cancelled(1), jobs.cancelAll(BAD, Map.of()));

        assertEquals(List.of("bad2"), jobs.rest("g", ""));
    }

    /** The rows that one transaction has written have the same {@code xmin}. */
    @Test
    void aTransactionCancelsAHundredJobsAtMost() {
        TestJobs jobs = TestJobs.create(broker, false).push(numbered("bad", 250));

        assertEquals(cancelled(250), jobs.cancelAll(BAD, Map.of()));

        assertEquals(100, database.number("select max(jobs) from (select count(*) as jobs from lockstep.message where partition_id = "
            + PARTITION + " group by xmin::text) t", jobs.queue()));
    }

    /** The open ack stands for a handler's transaction. */
    @Test
    void aHeldPartitionEndsThePageAndHoldsNoOtherUp() throws SQLException {
        TestJobs jobs = TestJobs.create(broker, true).push("bad1", "bad2");
        JsonNode running = jobs.pop();
        jobs.push(Map.of("partition", "A"), "bad3", "good");
        try (SqlSession handler = SqlSession.open().ack(running)) {
            JsonNode page = ok(jobs.cancelPage(Map.of("where", BAD)));
            // on a slow machine, the time of the first page may end before it comes to that partition
            JsonNode held = ok(jobs.cancelPage(Map.of("where", BAD, "after", page.get("next").asText())));
            assertEquals(1, page.get("cancelled").asInt() + held.get("cancelled").asInt());

            CompletableFuture<List<Integer>> rest =
                CompletableFuture.supplyAsync(() -> jobs.cancelAll(BAD, Map.of("after", held.get("next").asText())));
            database.awaitWaiting(handler.connection(), "");
            assertEquals(List.of("good"), names(jobs.pop("g", "batch=1")));
            handler.commit();

            assertEquals(1, rest.join().get(0));
        }
        assertEquals(List.of("settled", "absent"), List.of(jobs.state("bad1"), jobs.state("bad2")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachJobIsEitherCancelledOrDelivered(boolean ordered) {
        TestJobs jobs = TestJobs.create(broker, ordered).push(numbered("bad", 300));
        List<String> delivered = new ArrayList<>(names(jobs.pop("g", "autoAck=true&batch=1")));

        CompletableFuture<List<Integer>> counts = CompletableFuture.supplyAsync(() -> jobs.cancelAll(BAD, Map.of("limit", 40)));
        while (!counts.isDone()) {
            delivered.addAll(names(jobs.pop("g", "autoAck=true&batch=3")));
        }

        assertEquals(cancelled(300 - delivered.size()), counts.join());
        assertEquals(List.of(), jobs.rest("g", ""));
    }

    @Test
    void theFirstJobBehindStartsAtOnceWithAllItsAttempts() {
        TestJobs jobs = TestJobs.create(broker, true).configure("retryLimit", 1).push(numbered("bad", 250)).push("good");
        assertTrue(jobs.ack(jobs.pop(), "failed", FOR_AN_HOUR));
        CompletableFuture<JsonNode> next = CompletableFuture.supplyAsync(jobs::pop);

        assertEquals(cancelled(250), jobs.cancelAll(BAD, DRY));
        assertFalse(next.isDone());
        String pause = http.post("/api/v1/pauses", Map.of("queue", jobs.queue())).json().get("id").asText();
        assertEquals(cancelled(250), jobs.cancelAll(BAD, Map.of()));
        ok(http.delete("/api/v1/pauses/" + pause));

        assertEquals(List.of("good", 1), List.of(next.join().get("data").asText(), next.join().get("deliveryAttempt").asInt()));
        assertTrue(jobs.ack(next.join(), "failed", Map.of()));
        assertEquals("retrying", jobs.state("good"));
    }

    /** The cancelled jobs lie behind one that waits, and are more than a pop looks ahead. */
    @ParameterizedTest
    @CsvSource({"true, none", "false, none", "true, plain", "false, plain", "true, filtered", "false, filtered"})
    void noCountHasTheCancelledJobs(boolean ordered, String group) {
        TestJobs jobs = TestJobs.create(broker, ordered);
        if (!group.equals("none")) {
            jobs.pop("g", group.equals("filtered") ? "where=data%20exists" : "");
        }
        jobs.push("good1").push(numbered("bad", 1100)).push("good2").configure("maxBacklog", 3);
        SOON.until(() -> get(jobs, "/depth").get("pending").asInt() == 1102);
        assertEquals(429, broker.push(jobs.queue(), null, "good3", "good3").status());

        assertEquals(cancelled(1100), jobs.cancelAll(BAD, Map.of()));

        assertEquals(List.of(2, 2, 2, 2), Stream.of(get(jobs, "/depth").get("pending"), get(jobs, "/states").at("/groups/0/waiting"),
            get(jobs, "").at("/totals/pending"), ok(http.get("/api/v1/resources/partitions?queue=" + jobs.queue())).findValue("pending"))
            .map(JsonNode::asInt).toList());
        SOON.until(() -> broker.push(jobs.queue(), null, "good3", "good3").status() == 201);
        SOON.until(() -> broker.push(List.of(Map.of("queue", jobs.queue(), "payload", 1, "delayMs", 3_600_000))).status() == 429);
        http.delete("/api/v1/resources/queues/" + jobs.queue());
    }

    @ParameterizedTest
    @CsvSource({"true, ''", "false, ''", "false, where=data%20exists"})
    void theLagBeginsBehindTheCancelledJobs(boolean ordered, String filter) {
        TestJobs jobs = TestJobs.create(broker, ordered);
        jobs.pop("g", filter);
        jobs.push("bad", "good");
        database.execute("update lockstep.message set created_at = now() - interval '1 day' where message_offset = 0 and partition_id = "
            + PARTITION, jobs.queue());
        assertEquals(2, get(jobs, "/depth").get("pending").asInt());

        assertEquals(cancelled(1), jobs.cancelAll(BAD, Map.of()));

        JsonNode partitions = ok(http.get("/api/v1/resources/partitions?queue=" + jobs.queue()));
        assertTrue(partitions.findValue("lagSeconds").asLong() < 3600, partitions::toString);
    }

    @Test
    void isCountedAndAuditedUnlessItIsADryRun() {
        TestJobs jobs = TestJobs.create(broker, true).push("bad1", "bad2");
        double before = JobsIT.cancelledSoFar(http);

        assertEquals(List.of(cancelled(2), cancelled(2)), List.of(jobs.cancelAll(BAD, DRY), jobs.cancelAll(BAD, Map.of())));

        assertEquals(before + 2, JobsIT.cancelledSoFar(http));
        assertEquals(List.of("count=2 {\"where\":\"" + BAD + "\"}"), database.texts(
            "select detail from lockstep.audit_entry where action = ?",
            "POST " + Http.contextRoot() + "/api/v1/resources/queues/" + jobs.queue() + "/cancel-jobs"));
    }

    /** All these accounts are the same double. */
    @Test
    void cancelsOnlyTheAccountThatItNames() {
        long account = 1_541_815_603_606_036_481L;
        TestJobs jobs = TestJobs.create(broker, false);
        Stream.of(0, 1, 2, 100).forEach(n -> jobs.push(Map.of("payload", Map.of("account", account + n)), "plus" + n));

        assertEquals(cancelled(1), jobs.cancelAll("data.account = " + account, Map.of()));
        assertEquals(1, ok(jobs.cancelPage(Map.of("where", List.of(List.of("data.account", ">", account + 2))))).get("cancelled").asInt());

        assertEquals(List.of("absent", "waiting", "waiting", "absent"),
            Stream.of(0, 1, 2, 100).map(n -> jobs.state("plus" + n)).toList());
    }

    @Test
    void readsJmsBodiesAndLeavesAloneWhatItCannotRead() {
        TestJobs jobs = TestJobs.create(broker, false)
            .push(Map.of("payload", "eyJpZCI6N30=", "headers", Map.of("jms-body", "bytes")), "seven")
            .push(Map.of("payload", "rO0=", "headers", Map.of("jms-body", "object")), "object");

        JsonNode others = ok(jobs.cancelPage(Map.of("where", "data.id != 7")));
        JsonNode seven = ok(jobs.cancelPage(Map.of("where", "data.id = 7")));

        assertEquals(List.of(0, 1, 1, 1), Stream.of(others, seven)
            .flatMap(page -> Stream.of(page.get("cancelled").asInt(), page.get("unreadable").asInt())).toList());
    }

    @Test
    void aGroupKeepsItsRoundedFilterButGetsNoNewOne() {
        TestJobs jobs = TestJobs.create(broker, true).push(Map.of("payload", 1_541_815_603_606_036_482L), "neighbour");
        String pop = "/api/v1/pop/queue/" + jobs.queue() + "?consumerGroup=g&subscriptionMode=all&where=";
        String change = "/api/v1/consumer-groups/g/subscription";

        assertTrue(http.get(pop + "data%3D1541815603606036481").text().contains("1541815603606036481 as 1541815603606036480"));
        assertEquals(400, http.get(pop + "headers.version%3D2").status());
        // this is how earlier releases have stored the first filter
        ok(http.get(pop.replace("?", "/partition/none?") + "data%3D1541815603606036480"));

        assertEquals(1, ok(http.get(pop + "data%3D1541815603606036481")).path("messages").size());
        ok(http.post(change, Map.of("queue", jobs.queue(), "where", "data = 1541815603606036481")));
        assertEquals(400, http.post(change, Map.of("queue", jobs.queue(), "where", "data != 1541815603606036481")).status());
        assertEquals(400, http.post(change, Map.of("queue", jobs.queue(), "where", "headers.version = 2")).status());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDryRunShowsTheFirstFiveJobsThatItWouldCancel(boolean ordered) {
        TestJobs jobs = TestJobs.create(broker, ordered).push("bad-running", "good", "bad1").push(FOR_AN_HOUR, "bad-later")
            .push(Map.of("payload", "x".repeat(300_000)), "bad-large").push(Map.of("partition", "p"), "bad2", "bad3", "bad4");
        ok(http.get("/api/v1/pop/queue/" + jobs.queue() + "/partition/Default?consumerGroup=g&subscriptionMode=all&batch=1"));
        String where = "transactionId prefix 'bad'";

        List<String> shown = new ArrayList<>();
        ok(jobs.cancelPage(Map.of("where", where, "dryRun", true))).path("preview").forEach(job -> shown.add(
            job.get("partition").asText() + " " + job.get("transactionId").asText() + " " + job.get("payloadAvailable") + job.get("data")));

        assertEquals(List.of("Default bad-later true\"bad-later\"", "Default bad1 true\"bad1\"", "Default bad-large falsenull",
            "p bad2 true\"bad2\"", "p bad3 true\"bad3\""), shown);
        assertFalse(ok(jobs.cancelPage(Map.of("where", where))).has("preview"));
    }

    @Test
    void cancelsByThePropertiesOfJmsMessages() {
        TestJobs jobs = TestJobs.create(broker, false);
        Map.of("a", "{\"customerId\":\"c7\"}", "b", "{\"account\":{\"long\":\"7\"}}", "c", "{\"customerId\":\"c8\",\"account\":\"7\"}")
            .forEach((name, properties) -> jobs.push(Map.of("headers", Map.of("jms-properties", properties)), name));

        assertEquals(cancelled(1), jobs.cancelAll("properties.customerId = 'c7'", Map.of()));
        assertEquals(cancelled(1), jobs.cancelAll("properties.account = 7", Map.of()));

        assertEquals(List.of("c"), jobs.rest("g", ""));
        String refusal = jobs.cancelPage(Map.of("where", "headers.customerId = 'c7'")).text();
        assertTrue(refusal.contains("properties.customerId"), refusal);
    }
}
