package dev.lockstep.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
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
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** A purge or a deletion that waits for a partition does not deadlock with the transaction that holds it. */
@ArquillianTest
@RunAsClient
class PurgeLocksIT {
    private static final String PURGE = "/messages";
    private static final String DELETION = "";
    private static final String OF_QUEUE = " where queue_id = (select id from lockstep.queue where name = ?)";
    private static final String UPDATE = "update lockstep.partition set largest_message = largest_message" + OF_QUEUE;

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String queue = Broker.unique("purged");
    private long deadlocks;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void fill() {
        broker.push(queue, "p", null, 0);
        deadlocks = TestDatabase.deadlocksOfTestServer();
    }

    @AfterEach
    void hadNoDeadlock() {
        assertEquals(deadlocks, TestDatabase.deadlocksOfTestServer());
    }

    /** Somebody else uses the queue at first, so it is locked before the partition. */
    @ParameterizedTest
    @ValueSource(strings = {PURGE, DELETION})
    void besideAPushWithATimeToLive(String path) throws SQLException {
        try (Connection ofQueue = database.open(); Connection ofPartition = database.open()) {
            run(ofQueue, "select from lockstep.queue where name = ? for key share");
            CompletableFuture<Response> removal = remove(path);
            awaitWaiting(1);
            run(ofPartition, "select from lockstep.partition" + OF_QUEUE + " for no key update");
            CompletableFuture<Response> push = broker.http().sendAsync("POST", "/api/v1/push",
                Map.of("items", List.of(Map.of("queue", queue, "partition", "p", "payload", 1, "ttlMs", 60_000))));
            awaitWaiting(2);
            ofQueue.rollback();
            Awaitility.await().atMost(Duration.ofSeconds(20))
                .until(() -> database.number("select count(*) from pg_locks where locktype = 'tuple' and not granted") == 1);
            ofPartition.rollback();

            assertEquals(List.of(201, 200), List.of(push.join().status(), removal.join().status()));
        }
    }

    /** As a caller does that applies two steps. */
    @ParameterizedTest
    @ValueSource(strings = {PURGE, DELETION})
    void besideATransactionThatUpdatesThePartitionTwice(String path) throws SQLException {
        try (Connection caller = database.open()) {
            run(caller, UPDATE);
            CompletableFuture<Response> removal = remove(path);
            awaitWaiting(1);

            run(caller, UPDATE);
            caller.commit();

            assertEquals(200, removal.join().status());
        }
    }

    /** As a push does that creates one partition and appends to another. */
    @ParameterizedTest
    @ValueSource(strings = {PURGE, DELETION})
    void besideATransactionThatLocksTheQueueFirst(String path) throws SQLException {
        try (Connection caller = database.open()) {
            run(caller, "select from lockstep.queue where name = ? for key share");
            CompletableFuture<Response> removal = remove(path);
            awaitWaiting(1);

            run(caller, UPDATE);
            caller.commit();

            assertEquals(200, removal.join().status());
        }
    }

    /** Such an ack gets 503 only if an application's transaction has acked the message in SQL. */
    @Test
    void aFailedAckWaitsForASlowPurge() throws SQLException {
        JsonNode message = Broker.messages(broker.pop(queue, "batch=1")).get(0);
        try (Connection caller = database.open()) {
            run(caller, UPDATE);
            CompletableFuture<Response> purge = remove(PURGE);
            awaitWaiting(1);
            CompletableFuture<Response> ack = CompletableFuture.supplyAsync(() -> broker.ack(message, "failed"));
            Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> ack.isDone() || waiting() == 2);
            caller.rollback();

            assertEquals(List.of(200, 200), List.of(purge.join().status(), ack.join().status()));
        }
    }

    /** Each time the purge has the partition, a group has begun, and the holder of its cursor needs the partition too. */
    @Test
    void besideGroupsThatBeginOneAfterTheOther() throws SQLException {
        String keepPartition = "select from lockstep.partition" + OF_QUEUE + " for key share";
        try (Connection ofPartition = database.open(); Connection ofCursor = database.open()) {
            run(ofPartition, keepPartition);
            CompletableFuture<Response> purge = remove(PURGE);
            for (int group = 0; group < 8; group++) {
                awaitWaitingFor(ofPartition, purge);
                assertEquals(1, Broker.messages(broker.pop(queue + "/partition/p", "subscriptionMode=all&consumerGroup=g" + group)).size());
                run(ofCursor, "select from lockstep.cursor where partition_id in (select id from lockstep.partition" + OF_QUEUE + ")"
                    + " and consumer_group = 'g" + group + "' for no key update");
                ofPartition.rollback();
                awaitWaitingFor(ofCursor, purge);
                run(ofPartition, keepPartition);
                ofCursor.rollback();
            }
            ofPartition.rollback();

            assertEquals(1, purge.join().json().path("purged").asInt(), purge.join()::text);
        }
        broker.push(queue, "p", null, 1);
        assertEquals(1, Broker.messages(broker.pop(queue + "/partition/p", "consumerGroup=g7")).getFirst().get("data").asInt());
    }

    private void awaitWaitingFor(Connection holder, CompletableFuture<Response> purge) throws SQLException {
        int pid = holder.unwrap(PGConnection.class).getBackendPID();
        Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(10)).until(() -> purge.isDone()
            || database.number("select count(*) from pg_locks where not granted and ? = any (pg_blocking_pids(pid))", pid) > 0);
        assertFalse(purge.isDone(), () -> purge.join().text());
    }

    private CompletableFuture<Response> remove(String path) {
        return broker.http().sendAsync("DELETE", "/api/v1/resources/queues/" + queue + path, null);
    }

    private void run(Connection connection, String sql) throws SQLException {
        connection.setAutoCommit(false);
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, queue);
            statement.execute();
        }
    }

    /** For longer than a batch waits. */
    private void awaitWaiting(int calls) {
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> waiting() == calls);
    }

    private long waiting() {
        return database.number("select count(*) from pg_locks where waitstart < clock_timestamp() - interval '0.3 s'");
    }
}
