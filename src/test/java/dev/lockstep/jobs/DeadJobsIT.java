package dev.lockstep.jobs;

import static dev.lockstep.jobs.TestJobs.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

/** The status and the cancellation of jobs that a group has given up, whatever operators do with their dead letters. */
@ArquillianTest
@RunAsClient
class DeadJobsIT {
    private static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(50));

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private TestJobs jobs;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private TestJobs create(boolean ordered) {
        jobs = TestJobs.create(broker, ordered).configure("retryLimit", 0);
        return jobs;
    }

    private JsonNode next(String group) {
        return jobs.pop(group, "batch=1&wait=true&timeout=30000").get(0);
    }

    private JsonNode fail(String group) {
        JsonNode message = next(group);
        assertTrue(jobs.ack(message, "failed", Map.of("error", "no paper")));
        return message;
    }

    private void complete(String group) {
        assertTrue(jobs.ack(next(group), "completed", Map.of()));
    }

    private String newestLetter(String group) {
        return ok(http.get("/api/v1/dlq?queue=" + jobs.queue() + "&consumerGroup=" + group)).at("/messages/0/id").asText();
    }

    /** Returns the name of the copy. */
    private String replay(String group, boolean onlyFailedGroup) {
        return replay(newestLetter(group), Map.of("onlyFailedGroup", onlyFailedGroup));
    }

    private String replay(String letter, Map<String, Object> target) {
        return ok(http.post("/api/v1/dlq/" + letter + "/replay", target)).at("/replayedAs/transaction_id").asText();
    }

    private void deleteLetters() {
        ok(http.delete("/api/v1/dlq?queue=" + jobs.queue()));
    }

    private void purge() {
        ok(http.delete("/api/v1/resources/queues/" + jobs.queue() + "/messages"));
    }

    private void seek(Map<String, Object> target) {
        ok(http.post("/api/v1/consumer-groups/g/queues/" + jobs.queue() + "/seek", target));
    }

    /** The state of the job {@code a}, and then that of each group with its error. */
    private void assertStatus(String... expected) {
        JsonNode status = jobs.status("a");
        List<String> all = new ArrayList<>(List.of(status.get("state").asText()));
        status.get("standings").forEach(one -> all.add(
            String.join(" ", one.get("consumerGroup").asText(), one.get("state").asText(), one.at("/lastError/error").asText()).strip()));
        assertEquals(List.of(expected), all);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void staysDeadWithoutItsDeadLetterUntilItsMessageIsGone(boolean ordered) {
        create(ordered).push("a", "b");
        fail("g");
        complete("g");
        assertStatus("dead", "g dead no paper");
        deleteLetters();
        seek(Map.of("toEnd", true));

        assertStatus("dead", "g dead");
        assertEquals(List.of("finished", "settled"), List.of(jobs.cancel("a"), jobs.state("b")));
        purge();
        assertStatus("absent");
    }

    /** Asserts the {@code status} and the state of the oldest message in a list, and then the state of each group in its details. */
    private void assertListed(String... expected) {
        JsonNode list = ok(http.get("/api/v1/messages?states=true&queue=" + jobs.queue()));
        int oldest = list.get("messages").size() - 1;
        JsonNode message = list.get("messages").get(oldest);
        List<String> all = new ArrayList<>(List.of(message.get("status").asText(), list.get("states").get(oldest).asText()));
        ok(http.get("/api/v1/messages/" + message.get("partitionId").asText() + "/a?offset=0")).get("standings")
            .forEach(one -> all.add(one.get("consumerGroup").asText() + " " + one.get("state").asText()));
        assertEquals(List.of(expected), all);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void isDeadInListsWhileItsStatusKeepsItsMeaning(boolean ordered) {
        create(ordered).push("a");
        fail("g");
        complete("h");
        assertListed("dead_letter", "dead", "g dead", "h settled");
        deleteLetters();

        assertListed("completed", "dead", "g dead", "h settled");
        assertEquals(1, ok(http.get("/api/v1/messages?status=completed&queue=" + jobs.queue())).get("total").asInt());
        assertEquals("[\"dead\"]",
            ok(http.get("/api/v1/messages/search?states=true&text=a&queue=" + jobs.queue())).path("states").toString());
        seek(Map.of("timestamp", "2000-01-01T00:00:00Z"));
        assertListed("pending", "waiting", "g waiting", "h settled");
    }

    @Test
    void isDeadInListsWhileADeadLetterOutlivesASeekOrItsGroup() {
        create(true).push("a");
        fail("g");
        complete("h");
        seek(Map.of("timestamp", "2000-01-01T00:00:00Z"));
        assertListed("dead_letter", "dead", "g waiting", "h settled");
        ok(http.delete("/api/v1/consumer-groups/g/queues/" + jobs.queue()));

        assertListed("dead_letter", "dead", "h settled");
        assertEquals("dead", jobs.state("a"));
    }

    @Test
    void isNotDeadInListsOnceItIsCancelled() {
        create(true).push("a");
        fail("g");
        replay("g", true);
        assertListed("completed", "dead", "g dead");
        assertEquals("cancelled", jobs.cancel("a"));

        assertListed("cancelled", "excluded", "g excluded");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void isDeadOnAQueueThatKeepsNoDeadLetters(boolean ordered) {
        create(ordered).configure("deadLetterQueue", false).configure("maxDeliveries", 1);
        jobs.push(Map.of("ttlMs", 1), "expired").push("a", "crashed", "done");
        fail("g");
        next("g");
        jobs.expireLeases(database);

        SOON.until(() -> jobs.rest("g", "").isEmpty() && !List.of("waiting", "retrying").contains(jobs.state("crashed")));

        assertEquals(List.of("dead", "dead", "dead", "settled"),
            List.of(jobs.state("expired"), jobs.state("a"), jobs.state("crashed"), jobs.state("done")));
        assertEquals("", newestLetter("g"));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void followsItsReplays(boolean ordered, boolean onlyFailedGroup) {
        create(ordered).push("a");
        fail("g");
        replay("g", onlyFailedGroup);
        assertStatus("waiting", "g waiting");
        fail("g");
        assertStatus("dead", "g dead no paper");
        String copy = replay("g", !onlyFailedGroup);
        JsonNode message = next("g");
        assertEquals(List.of("running", "running", "running"), List.of(jobs.state("a"), jobs.cancel("a"), jobs.state(copy)));
        jobs.ack(message, "completed", Map.of());
        assertStatus("settled", "g settled");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void isCancelledWithAllItsMessages(boolean ordered, boolean onlyFailedGroup) {
        create(ordered).push("a");
        fail("g");
        String copy = replay("g", onlyFailedGroup);
        for (String group : List.of("g", "h")) {
            assertTrue(jobs.ack(next(group), "retry", Map.of("delayMs", 3_600_000)));
        }

        assertEquals("cancelled", jobs.cancel("a"));

        assertEquals(List.of("absent", "absent"), List.of(jobs.state("a"), jobs.state(copy)));
        jobs.push(Map.of("payload", "anew"), "a");
        List.of("g", "h", "later").forEach(group -> assertEquals(List.of("anew"), jobs.rest(group, "")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplayForOneGroupHidesNoOther(boolean ordered) {
        create(ordered).pop("h", "");
        jobs.push("a");
        fail("g");
        replay("g", true);
        complete("g");
        assertStatus("waiting", "g settled", "h waiting");
        fail("h");
        assertStatus("dead", "g settled", "h dead no paper");
        deleteLetters();
        assertStatus("dead", "g settled", "h dead");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplayForAllGroupsIsTheNewestMessageOfEach(boolean ordered) {
        create(ordered).push("a");
        fail("g");
        JsonNode original = next("h");
        replay("g", false);
        assertStatus("waiting", "g waiting", "h waiting");
        assertEquals("running", jobs.cancel("a"));
        jobs.ack(original, "dlq", Map.of());
        complete("g");
        complete("h");
        assertStatus("settled", "g settled", "h settled");
    }

    @Test
    void theDeadLetterOfACopyOutlivesAllMessages() {
        create(true).push("a");
        fail("g");
        replay("g", false);
        fail("g");
        fail("h");
        purge();
        assertStatus("dead", "g dead no paper", "h dead no paper");
        replay("g", true);
        assertStatus("dead", "g waiting", "h dead no paper");
    }

    @Test
    void cancellingACopyByItsOwnNameLeavesTheJobDead() {
        create(true).push("a");
        fail("g");
        assertEquals("cancelled", jobs.cancel(replay("g", false)));
        assertStatus("dead", "g dead");
    }

    @Test
    void aDeadLetterThatIsMovedContinuesNeitherItsJobNorANamesake() {
        create(true).push(Map.of("partition", "other"), "a");
        complete("g");
        jobs.push("a");
        fail("g");
        replay(newestLetter("g"), Map.of("partition", "other"));

        assertStatus("dead", "g dead");
        assertEquals("settled", ok(http.get(jobs.path("a") + "?partition=other")).get("state").asText());
    }

    @ParameterizedTest
    @CsvSource({"false, 0, dead", "true, 0, dead", "false, 1, settled", "true, 1, settled"})
    void ofTwoJobsWithOneNameOnlyTheNewerIsFollowed(boolean isPurged, int replayed, String state) {
        create(true).configure("dedupWindowSeconds", 0);
        List<String> letters = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            jobs.push("a");
            fail("g");
            letters.add(newestLetter("g"));
        }
        if (isPurged) {
            purge();
        }
        replay(letters.get(replayed), Map.of());
        complete("g");

        assertEquals(state, jobs.state("a"));
    }

    @ParameterizedTest
    @CsvSource({"true, seek", "false, seek", "true, position", "false, position", "true, deletion", "false, deletion"})
    void aGroupThatGoesBackForgetsThatItGaveTheJobUp(boolean ordered, String way) {
        create(ordered).push("b").push(Map.of("priority", 9), "a");
        if (ordered) {
            complete("g");
        }
        fail("g");
        ok(switch (way) {
            case "seek" ->
                http.post("/api/v1/consumer-groups/g/queues/" + jobs.queue() + "/seek", Map.of("timestamp", "2000-01-01T00:00:00Z"));
            case "position" -> broker.commit(new StepRequest().position(jobs.queue(), "g", "Default", 0));
            default -> http.delete("/api/v1/consumer-groups/g/queues/" + jobs.queue());
        });
        assertEquals("dead", jobs.state("a"));
        complete("g");
        complete("g");
        assertStatus("dead", "g dead no paper");
        deleteLetters();
        assertStatus("settled", "g settled");
    }

    @Test
    void goingBackForgetsNothingOfEarlierJobsOrOtherGroups() {
        create(true).configure("deadLetterQueue", false).push("earlier", "a");
        fail("g");
        fail("g");
        complete("h");
        fail("h");
        ok(broker.commit(new StepRequest().position(jobs.queue(), "g", "Default", 1)));
        complete("g");

        assertStatus("dead", "g settled", "h dead");
        assertEquals("dead", jobs.state("earlier"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCancellationFreesTheNameOfAJobWhoseFirstMessageIsGone(boolean isPurged) {
        create(false).push("a");
        long partition = fail("g").get("partitionId").asLong();
        if (isPurged) {
            purge();
        } else {
            jobs.configure("completedRetentionSeconds", 1).configure("retentionEnabled", true);
            SOON.until(() -> rows("message", partition) == 0);
            assertEquals(0, rows("dead_mark", partition));
        }
        replay("g", false);

        assertEquals("cancelled", jobs.cancel("a"));

        jobs.push("a");
        assertEquals(List.of("a"), jobs.rest("g", ""));
    }

    @Test
    void aDeletedQueueLeavesNoMark() {
        create(true).push("a");
        long partition = fail("g").get("partitionId").asLong();
        assertEquals(1, rows("dead_mark", partition));
        ok(http.delete("/api/v1/resources/queues/" + jobs.queue()));
        SOON.until(() -> rows("dead_mark", partition) == 0);
    }

    private long rows(String table, long partition) {
        return database.number("select count(*) from lockstep." + table + " where partition_id = ?", partition);
    }
}
