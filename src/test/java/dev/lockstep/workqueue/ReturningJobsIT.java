package dev.lockstep.workqueue;

import static dev.lockstep.testing.TestQueue.payloads;
import static java.util.Collections.nCopies;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Quiet;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a job goes that comes back without a delay. The job "b" comes back, "w" was waiting then, and "l" is pushed later. */
@ArquillianTest
@RunAsClient
class ReturningJobsIT {
    private static final Duration HOUR = Duration.ofHours(1);

    private final Broker broker = Broker.ofTestServer();
    private final TestQueue queue = new TestQueue("ordered", false, "leaseTime", 600, "retryLimit", 100);

    enum Way {
        RELEASE, EXPIRY, EXPIRY_AFTER_SQL_ROLLBACK, OPERATORS_RELEASE, HASTENED_RETRY, HASTENED_FROM_BEHIND,
        ACK_FAILED, ACK_RETRY, ACK_FAILED_IN_STEP, ACK_RETRY_IN_STEP
    }

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "ACK_.*")
    void aJobThatIsReleasedLostOrHastenedGoesFirst(Way way) {
        assertEquals(List.of("bwwl", "bwwl", "bwwl"), ordersAtLowDefaultAndHighPriority(way, Map.of()));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "ACK_.*")
    void anAckedJobGoesFirstOnlyAtTheDefaultPriority(Way way) {
        assertEquals(List.of("wwbl", "bwwl", "wwbl"), ordersAtLowDefaultAndHighPriority(way, Map.of()));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "ACK_.*")
    void aJobOfJmsGoesFirstAtEveryPriority(Way way) {
        assertEquals(List.of("bwwl", "bwwl", "bwwl"), ordersAtLowDefaultAndHighPriority(way, Map.of("jms-timestamp", "1")));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 7})
    void jobsOfJmsKeepTheirOrderHoweverOftenEachComesBack(int priority) {
        queue.pushAll(List.of("a", "b", "c", "d"), "priority", priority, "headers", Map.of("jms-timestamp", "1"));
        List<JsonNode> jobs = queue.pop("batch", 3);
        List.of(1, 0, 2).forEach(one -> bringBack(jobs.get(one), Way.ACK_FAILED));
        bringBack(queue.one(), Way.ACK_RETRY);

        assertEquals("abcd", drainSingly());
    }

    @ParameterizedTest
    @CsvSource({"4, ACK_FAILED, abcd", "4, ACK_RETRY_IN_STEP, abcd", "7, ACK_FAILED, bcda"})
    void releasedJobsDoNotOvertakeAnOlderOneThatGoesFirst(int priority, Way way, String expected) {
        queue.pushAll(List.of("a", "b", "c", "d"), "priority", priority);
        List<JsonNode> jobs = queue.pop("batch", 3);
        List.of(1, 2).forEach(one -> bringBack(jobs.get(one), Way.RELEASE));
        bringBack(jobs.get(0), way);

        assertEquals(expected, drainSingly());
    }

    @Test
    void withoutReleasedJobsFailedOnesGoInTheOrderOfTheirReturn() {
        queue.pushAll(List.of("a", "b", "c"));
        List<JsonNode> jobs = queue.pop("batch", 2);
        List.of(1, 0).forEach(one -> bringBack(jobs.get(one), Way.ACK_FAILED));

        assertEquals("bac", drainSingly());
    }

    @Test
    void aJobThatCameBackBeforeFormat9KeepsItsPlace() {
        queue.pushAll(List.of("b", "w"));
        JsonNode job = queue.one();
        bringBack(job, Way.ACK_FAILED);
        TestDatabase.ofTestServer().execute("update lockstep.open_message set after_delay = null where partition_id = ?",
            job.get("partitionId").asLong());

        assertEquals("bw", drainSingly());
    }

    @Test
    void similarHeadersMakeNoJobOfJms() {
        assertEquals("wwbl", order(Way.ACK_RETRY, 7, Map.of("x-jms-timestamp", "jms-timestamp", "copy", "{\"jms-timestamp\":\"1\"}")));
    }

    @ParameterizedTest
    @CsvSource({"jms-timestamp, bwwl", "region, wwbl"})
    void theHeadersOfAPushInSqlCountToo(String header, String expected) {
        try (SqlSession session = SqlSession.open()) {
            assertEquals(SqlSession.OK, session.tryPush(queue.name(), "\"b\"", null, null,
                "{\"priority\": 7, \"headers\": {\"a\": \"1\", \"%s\": \"1\"}}".formatted(header)));
            session.commit();
        }
        Quiet.await(queue.name());

        assertEquals(expected, orderAfter(Way.ACK_FAILED, 7));
    }

    @ParameterizedTest
    @CsvSource({"ACK_RETRY, 8, ACK_RETRY, region, bwwl", "ACK_RETRY, 9, ACK_RETRY, region, wwbl", "EXPIRY, 9, ACK_RETRY, region, wwbl",
        "ACK_FAILED, 10, ACK_RETRY, region, bwwl", "RELEASE, 10, ACK_RETRY, region, bwwl", "ACK_RETRY, 10, ACK_FAILED, region, bwwl",
        "ACK_RETRY, 10, HASTENED_FROM_BEHIND, region, bwwl", "ACK_RETRY, 10, ACK_RETRY, jms-timestamp, bwwl"})
    void aRetryGoesBehindFromTheTenthDeliveryWithoutAFailure(Way earlier, int times, Way last, String header, String expected) {
        queue.push("b", "headers", Map.of(header, "1"));
        for (int i = 0; i < times; i++) {
            bringBack(queue.one(), earlier);
        }

        assertEquals(expected, orderAfter(last, 4));
    }

    @ParameterizedTest
    @CsvSource({"4, 1, 30", "4, 3, 30", "7, 1, 3", "1, 3, 3"})
    void invoicesLetTheirPaymentStart(int priority, int batch, int expected) {
        queue.pushAll(List.of("invoice", "invoice", "invoice", "payment"), "priority", priority);
        int invoices = 0;
        for (List<JsonNode> jobs = queue.pop("batch", batch); !payloads(jobs).contains("payment"); jobs = queue.pop("batch", batch)) {
            assertEquals(batch, jobs.size());
            invoices += batch;
            assertTrue(invoices <= expected, "the payment still waits");
            jobs.forEach(job -> bringBack(job, Way.ACK_RETRY));
        }
        assertEquals(expected, invoices);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 7})
    void aJobThatGoesBehindKeepsItsPriority(int priority) {
        queue.push("b", "priority", priority);
        JsonNode job = tenthDelivery();
        queue.push("-", "priority", priority - 1);
        queue.push("w", "priority", priority);
        bringBack(job, Way.ACK_RETRY);
        queue.push("+", "priority", priority + 1);

        assertEquals(List.of("+", "w", "b", "-"), queue.drain("g"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobGoesBehindOneThatAFilterHasYetToFind(boolean amongPriorities) {
        queue.pop("where", "data <> 'unwanted'");
        queue.push("b");
        JsonNode job = tenthDelivery();
        queue.pushAll(nCopies(100, "unwanted"));
        queue.push("w");
        queue.push("unwanted", "priority", amongPriorities ? 1 : 4);
        bringBack(job, Way.ACK_RETRY);

        assertEquals("wb", drainSingly());
    }

    @Test
    void aJobGoesBehindABacklogThatNoPopHasRead() {
        queue.push("b", "priority", 7);
        JsonNode job = queue.one();
        queue.pushAll(nCopies(5001, "w"), "priority", 7);
        bringBack(job, Way.ACK_RETRY);

        assertEquals(List.of("w"), payloads(queue.pop()));
    }

    @Test
    void aJobThatFailedWhileTheQueueWasOrderedStaysFirst() {
        assertEquals(200, queue.configure("ordered", true));
        queue.pushAll(List.of("b", "w"));
        bringBack(queue.one(), Way.ACK_FAILED);
        assertEquals(200, queue.configure("ordered", false));

        assertEquals("bw", drainSingly());
    }

    private JsonNode tenthDelivery() {
        for (int i = 0; i < 9; i++) {
            bringBack(queue.one(), Way.ACK_RETRY);
        }
        return queue.one();
    }

    private List<String> ordersAtLowDefaultAndHighPriority(Way way, Map<String, String> headers) {
        return List.of(order(way, 1, headers), order(way, 4, headers), order(way, 7, headers));
    }

    private String order(Way way, int priority, Map<String, String> headers) {
        queue.push("b", "priority", priority, "headers", headers);
        return orderAfter(way, priority);
    }

    private String orderAfter(Way way, int priority) {
        JsonNode job = queue.one();
        queue.pushAll(List.of("w", "w"), "priority", priority);
        bringBack(job, way);
        queue.push("l", "priority", priority);
        return drainSingly();
    }

    private String drainSingly() {
        StringBuilder order = new StringBuilder();
        for (List<JsonNode> jobs = queue.pop("autoAck", true); !jobs.isEmpty(); jobs = queue.pop("autoAck", true)) {
            payloads(jobs).forEach(order::append);
        }
        return order.toString();
    }

    private void bringBack(JsonNode job, Way way) {
        switch (way) {
            case RELEASE -> assertEquals(204, broker.http().post("/api/v1/pull/release",
                Map.of("leaseId", job.get("leaseId"), "consumerGroup", "g", "offsets", List.of(job.get("offset")))).status());
            case EXPIRY -> queue.age(HOUR);
            case EXPIRY_AFTER_SQL_ROLLBACK -> {
                try (SqlSession session = SqlSession.open()) {
                    session.ack(job).rollback();
                }
                queue.age(HOUR);
            }
            case OPERATORS_RELEASE -> assertEquals(200, queue.control("release").status());
            case HASTENED_RETRY, HASTENED_FROM_BEHIND -> {
                assertTrue(queue.ack(job, "retry", "delayMs", way == Way.HASTENED_RETRY ? HOUR.toMillis() : 0));
                assertEquals(200, queue.control("retry").status());
            }
            case ACK_FAILED -> assertTrue(queue.ack(job, "failed"));
            case ACK_RETRY -> assertTrue(queue.ack(job, "retry"));
            case ACK_FAILED_IN_STEP -> ackInStep(job, "failed");
            case ACK_RETRY_IN_STEP -> ackInStep(job, "retry");
        }
    }

    private void ackInStep(JsonNode job, String status) {
        Map<String, Object> ack = new HashMap<>(Map.of("type", "ack", "status", status));
        List.of("transactionId", "partitionId", "leaseId", "consumerGroup").forEach(field -> ack.put(field, job.get(field)));
        assertTrue(broker.http().post("/api/v1/transaction", Map.of("operations", List.of(ack))).json().get("success").asBoolean());
    }
}
