package dev.lockstep.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.PGConnection;

/** A call that ends the leases of a work queue does not deadlock with a transaction that acks a job and pushes another. */
@ArquillianTest
@RunAsClient
class OpenMessageLocksIT {
    enum Call { PURGE, DELETION, SEEK, GROUP_DELETION, POSITION }

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final TestQueue queue = new TestQueue("ordered", false);
    private final String group = Broker.unique("workers");
    private final long deadlocks = TestDatabase.deadlocksOfTestServer();
    private List<JsonNode> jobs = List.of();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void leaseTwoJobs() {
        queue.pushAll(List.of(0, 1));
        jobs = queue.pop("consumerGroup", group, "batch", 2);
    }

    @AfterEach
    void hadNoDeadlock() {
        assertEquals(deadlocks, TestDatabase.deadlocksOfTestServer());
    }

    @ParameterizedTest
    @EnumSource
    void besideAStepThatHasAckedAndPushesNext(Call call) throws SQLException {
        try (Connection step = database.open()) {
            ack(step, group, 0);
            CompletableFuture<Response> response = start(call);
            awaitWaitingFor(step, response);

            ack(step, group, 1);
            lockPartition(step);
            step.commit();

            assertSucceeds(response);
        }
    }

    /** As a handler does that calls {@code Lockstep.apply}. */
    @ParameterizedTest
    @EnumSource(names = {"PURGE", "DELETION"})
    void besideAHandlerThatHasPushedAndAcksNext(Call call) throws SQLException {
        try (Connection handler = database.open()) {
            lockPartition(handler);
            CompletableFuture<Response> response = start(call);
            awaitWaitingFor(handler, response);

            ack(handler, group, 0);
            handler.commit();

            assertSucceeds(response);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PURGE", "DELETION"})
    void besideAStepOfAGroupThatBeginsMeanwhile(Call call) throws SQLException {
        try (Connection other = database.open(); Connection step = database.open()) {
            run(other, "select from lockstep.partition where id = " + partitionId() + " for key share");
            CompletableFuture<Response> response = start(call);
            awaitWaitingFor(other, response);
            queue.one("consumerGroup", "late");
            ack(step, "late", 0);
            other.rollback();
            awaitWaitingFor(step, response);

            lockPartition(step);
            step.commit();

            assertSucceeds(response);
        }
    }

    @Test
    void aPurgeTakesThePushOfTheStepThatItHasWaitedFor() throws SQLException {
        try (Connection producer = database.open()) {
            lockPartition(producer);
            CompletableFuture<Response> purge = start(Call.PURGE);
            awaitWaitingFor(producer, purge);
            CompletableFuture<Response> step = broker.http().sendAsync("POST", "/api/v1/transaction",
                new StepRequest().ack(jobs.getFirst()).push(queue.name(), "Default", "next", 2));
            Awaitility.await().atMost(Duration.ofSeconds(20))
                .until(() -> database.number("select count(*) from pg_locks where waitstart < clock_timestamp() - interval '0.3 s'") == 2);
            producer.rollback();

            assertTrue(step.join().json().path("success").asBoolean(), step.join()::text);
            assertEquals(3, purge.join().json().path("purged").asInt(), purge.join()::text);
        }
        assertFalse(queue.ack(jobs.getLast(), "failed"));
        assertEquals(List.of(), queue.pop("consumerGroup", group));
    }

    private CompletableFuture<Response> start(Call call) {
        String ofQueue = "/api/v1/resources/queues/" + queue.name();
        String ofGroup = "/api/v1/consumer-groups/" + group + "/queues/" + queue.name();
        return switch (call) {
            case PURGE -> broker.http().sendAsync("DELETE", ofQueue + "/messages", null);
            case DELETION -> broker.http().sendAsync("DELETE", ofQueue, null);
            case SEEK -> broker.http().sendAsync("POST", ofGroup + "/seek", Map.of("toEnd", true));
            case GROUP_DELETION -> broker.http().sendAsync("DELETE", ofGroup, null);
            case POSITION -> broker.http().sendAsync("POST", "/api/v1/transaction",
                new StepRequest().position(queue.name(), group, "Default", 2).push(queue.name(), "Default", "next", 2));
        };
    }

    private void assertSucceeds(CompletableFuture<Response> response) {
        assertEquals(200, response.join().status(), response.join()::text);
        assertTrue(response.join().json().path("success").asBoolean(true), response.join()::text);
    }

    private void ack(Connection connection, String ofGroup, int offset) throws SQLException {
        run(connection, "delete from lockstep.open_message where partition_id = %s and consumer_group = '%s' and message_offset = %d"
            .formatted(partitionId(), ofGroup, offset));
    }

    private void lockPartition(Connection connection) throws SQLException {
        run(connection, "select from lockstep.partition where id = " + partitionId() + " for no key update");
    }

    private String partitionId() {
        return jobs.getFirst().get("partitionId").asText();
    }

    private static void run(Connection connection, String sql) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** For longer than a first attempt waits, so that the call does not give its locks up by itself. */
    private void awaitWaitingFor(Connection holder, CompletableFuture<Response> call) throws SQLException {
        int pid = holder.unwrap(PGConnection.class).getBackendPID();
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> call.isDone() || database.number("""
            select count(*) from pg_locks
            where waitstart < clock_timestamp() - interval '0.3 s' and ? = any (pg_blocking_pids(pid))""", pid) > 0);
        assertFalse(call.isDone(), () -> call.join().text());
    }
}
