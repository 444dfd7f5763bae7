package dev.lockstep.jobs;

import static dev.lockstep.jobs.TestJobs.names;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how aborts interact with leases, acks, limits and open transactions. The consumer suite shows what consumers see. */
@ArquillianTest
@RunAsClient
class AbortIT {
    private final Broker broker = Broker.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAbortedJobIsGoneAndItsAckIsRejected(boolean ordered) {
        TestJobs jobs = TestJobs.create(broker, ordered).push("a");
        JsonNode leased = jobs.pop();
        assertEquals("running", jobs.cancel("a?abort=yes"));

        assertEquals(List.of("cancelled", "absent", "absent"), List.of(jobs.abort("a"), jobs.state("a"), jobs.abort("a")));

        assertFalse(broker.http().post("/api/v1/lease/" + leased.get("leaseId").asText() + "/extend", Map.of()).json().get("success")
            .asBoolean());
        jobs.push("a");
        assertEquals("rejected_ack", broker.commit(new StepRequest().ack(leased)).json().path("reason").asText());
        try (SqlSession application = SqlSession.open()) {
            assertEquals("LK002", application.tryAck(leased));
        }
        assertEquals(List.of("a"), jobs.rest("g", ""));
        assertEquals(List.of("a"), jobs.rest("later", ""));
    }

    @Test
    void onAWorkQueueTheOtherJobsKeepTheLease() {
        TestJobs jobs = TestJobs.create(broker, false).push("a", "b", "c");
        List<JsonNode> leased = jobs.pop("g", "batch=3");

        assertEquals("cancelled", jobs.abort("b"));

        assertEquals(List.of(), jobs.pop("g", ""));
        assertTrue(broker.commit(new StepRequest().ack(leased.get(0)).ack(leased.get(2))).json().get("success").asBoolean());
    }

    @Test
    void inOrderOnlyTheFirstJobOfALeaseIsAbortedAndTheRestComesAgain() {
        TestJobs jobs = TestJobs.create(broker, true).push("a", "b").push(Map.of("partition", "other"), "c");
        assertEquals(3, jobs.pop("g", "batch=3&partitions=2").size());

        assertEquals(List.of("running", "cancelled"), List.of(jobs.abort("b"), jobs.abort("a")));

        List<JsonNode> again = jobs.pop("g", "batch=3&partitions=2");
        assertEquals(List.of("b"), names(again));
        assertEquals(1, again.get(0).get("deliveryAttempt").asInt());
    }

    @Test
    void aConflatedJobKeepsRunningAndOneThatAGroupHasSettledIsFinished() {
        TestJobs jobs = TestJobs.create(broker, true).push("a");
        jobs.pop("newest", "conflation=true");
        assertEquals("running", jobs.abort("a"));

        broker.ack(jobs.pop(), "completed");
        assertEquals("finished", jobs.abort("a"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itFreesThePlaceUnderALimitAndInABundle(boolean ordered) {
        String bundle = Broker.unique("bundle");
        TestJobs jobs = TestJobs.create(broker, ordered).configure("maxLeased", 1)
            .push(Map.of("headers", Map.of("lockstep-bundle", bundle)), "a");
        jobs.pop();
        assertEquals(List.of(), jobs.push(Map.of("partition", "other"), "b").pop("g", ""));

        assertEquals("cancelled", jobs.abort("a"));

        assertEquals(List.of("b"), names(jobs.pop("g", "")));
        assertEquals(0, broker.http().get("/api/v1/bundles/" + bundle + "?consumerGroup=g&queue=" + jobs.queue()).json()
            .get("open").asInt());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void itAnswersWhileATransactionHoldsTheJobAndACancelWaits(boolean ordered, boolean commits) throws SQLException {
        TestJobs jobs = TestJobs.create(broker, ordered).push("a");
        try (SqlSession application = SqlSession.open().ack(jobs.pop())) {
            CompletableFuture<String> cancel = jobs.cancelAsync("a");
            TestDatabase.ofTestServer().awaitWaiting(application.connection(), "");

            assertEquals(List.of("running", "running"), Race.of(2, caller -> jobs.abort("a")));
            assertFalse(cancel.isDone());
            if (commits) {
                application.commit();
            }
        }
        assertEquals(commits ? "finished" : "cancelled", jobs.abort("a"));
    }

    @Test
    void aProducersTransactionDoesNotMakeAJobRunning() {
        TestJobs jobs = TestJobs.create(broker, true).push("a");
        try (SqlSession producer = SqlSession.open()) {
            producer.run("select from lockstep.partition where id = " + TestJobs.PARTITION + " for no key update", jobs.queue());
            assertEquals("retry", broker.http().delete(jobs.path("a?abort=true")).json().path("code").asText());
        }
        assertEquals("cancelled", jobs.abort("a"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ofAnAbortAndAnAckExactlyOneWins(boolean ordered) {
        TestJobs jobs = TestJobs.create(broker, ordered);
        for (int round = 0; round < 15; round++) {
            String name = "job-" + round;
            JsonNode leased = jobs.push(name).pop();
            List<String> outcomes = Race.of(2, caller -> caller == 0 ? jobs.abort(name)
                : broker.commit(new StepRequest().ack(leased)).json().get("success").asText());
            assertEquals(outcomes.get(1).equals("true") ? "finished" : "cancelled", outcomes.get(0));
        }
    }

    @ParameterizedTest
    @CsvSource({"True, cancelled, false", "1, cancelled, false", "False, running, false", "'', running, false", "yes, running, true"})
    void readsAbortLikeOtherBooleans(String value, String outcome, boolean warns) {
        TestJobs jobs = TestJobs.create(broker, false).push("a");
        jobs.pop();
        JsonNode response = broker.http().delete(jobs.path("a?abort=" + value)).json();
        assertEquals(outcome, response.path("outcome").asText());
        assertEquals(warns, response.at("/warnings/0").asText().startsWith("abort"), response::toString);
    }
}
