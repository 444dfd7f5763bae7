package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the handlers of an application beside Lockstep can expect, and what their mistakes cost. */
@ArquillianTest
@RunAsClient
class NeighbourIT {
    private final Neighbour neighbour = Neighbour.ofTestServer();
    private final Broker broker = neighbour.broker();
    private final TestDatabase database = neighbour.database();

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "neighbour", order = 2, testable = false)
    static WebArchive application() {
        return Neighbour.withHandlers();
    }

    @AfterEach
    void releaseHanging() {
        neighbour.releaseHanging();
    }

    @ParameterizedTest
    @ValueSource(strings = {"leak", "leak throw", "leak error"})
    void aLeakedTransactionIsRolledBackAndCostsAnAttempt(String words) {
        String job = neighbour.start("regular", words);

        neighbour.awaitEvents(job, "FAILED1", "RETRIED1", "SUCCEEDED2");
        neighbour.awaitRows(job, "attempt2");
        neighbour.awaitNoOpenTransaction();
    }

    @ParameterizedTest
    @CsvSource({"regular, Regular, row leak:STARTED, attempt1, 1", "regular, Regular, row leak:SUCCEEDED, attempt1, 1",
        "plain, Plain, row leak:SUCCEEDED, attempt1, 1", "regular, Regular, leak:classifier throw, attempt2, 2",
        "selected, JobHandlers, row, attempt1, 1"})
    void aLeakOfOtherCodeIsRolledBackAndCounted(String queue, String handler, String words, String row, int failures) {
        double before = failures(handler);

        String job = neighbour.start(queue, words);

        neighbour.awaitRows(job, row);
        Neighbour.await().untilAsserted(() -> assertEquals(1L, broker.position("__QUEUE_MODE__", "neighbour-" + queue, job)));
        Neighbour.await().untilAsserted(() -> assertEquals(before + failures, failures(handler)));
        neighbour.awaitNoOpenTransaction();
    }

    @Test
    void theFlushComesBeforeTheLocksOfTheStep() throws SQLException {
        neighbour.assertFlushesBeforeItLocks("send change", "first");
        neighbour.assertFlushesBeforeItLocks("stepAtCommit send stepAtFlush", "early", "first", "second");
    }

    @Test
    void aMarkerOutranksAFlushThatFails() {
        String job = neighbour.start("plain", "once persist");
        neighbour.awaitEvents(job, "FAILED1", "RETRIED1", "SUCCEEDED2");

        String repeated = Broker.unique("job");
        neighbour.start("plain", repeated, "once persist row");
        neighbour.start("plain", repeated, "once persist row");
        neighbour.awaitEvents(repeated, "SUCCEEDED1", "SUCCEEDED1");
        neighbour.awaitRows(repeated, "attempt1");
    }

    @Test
    void aConnectionThatIsLostInTheFlushCostsNoAttempt() throws SQLException {
        String job = neighbour.prepare();
        try (SqlSession holder = SqlSession.open().run("update public.neighbour_parcel set changes = 0 where id = ?", job)) {
            neighbour.start("plain", job, "change");
            database.awaitWaiting(holder.connection(), "");
            // only one: the next delivery may be waiting before this statement has ended
            holder.run("select pg_terminate_backend(pid, 10000) from pg_stat_activity"
                + " where pg_backend_pid() = any (pg_blocking_pids(pid)) limit 1");
        }
        neighbour.awaitEvents(job, "ABANDONED1", "SUCCEEDED1");
    }

    @Test
    void callbacksOfTheTransactionRunInTheHandlersRequest() {
        neighbour.assertEndsTransactionsInItsContext();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "regular"})
    void observersOfEventsRunInTheApplicationsContext(String queue) {
        String job = neighbour.start(queue, "context:STARTED context:SUCCEEDED");

        neighbour.awaitNotes(job, "event nobody neighbour true", "event nobody neighbour true");
    }

    /** All at once, because each takes its three seconds. */
    @Test
    void aTimeoutCostsAnAttemptAndFreesTheMessageThoughTheThreadStays() {
        List<String> jobs = List.of(neighbour.start("timed", "row wait"), neighbour.start("timed", "row key hang note row"),
            neighbour.start("timed", "row hangInSql"), neighbour.start("timed", "row hang send"),
            neighbour.start("unordered", "row send hangAtFlush"));

        for (String job : jobs) {
            neighbour.awaitEvents(job, "FAILED1", "RETRIED1", "SUCCEEDED2");
            assertEquals(List.of("the handler timed out after 3 s"), neighbour.notes(job + "-errors"));
        }
        neighbour.awaitNotes(jobs.get(0), "interrupted");
        neighbour.awaitNoOpenTransaction();
        assertTrue(oldestCallSeconds() >= 3);

        neighbour.releaseHanging();
        neighbour.awaitNotes(jobs.get(1), "noted");
        Neighbour.await().until(() -> broker.http().get("/metrics/prometheus").text().lines()
            .anyMatch(line -> line.matches("lockstep_worker_running\\S* 0(\\.0)?")));
        assertEquals(0, oldestCallSeconds());
        for (String job : jobs) {
            neighbour.awaitRows(job, "attempt2");
            neighbour.awaitSent(job);
            neighbour.awaitEvents(job, "FAILED1", "RETRIED1", "SUCCEEDED2");
        }
    }

    @Test
    void aTimeoutInAListCostsTheOtherMessagesNoAttempt() {
        String innocent = neighbour.prepare();
        String guilty = neighbour.prepare();
        broker.push(Stream.of(innocent + " row", guilty + " row wait").map(text -> Broker.item("neighbour-lists", guilty, null, text))
            .toList());

        neighbour.awaitRows(innocent, "attempt1");
        neighbour.awaitRows(guilty, "attempt2");
    }

    @Test
    void aHandlerWithoutATimeoutHasTheServers() throws IOException {
        try (Management server = Management.ofTestServer()) {
            String usual = server.resolved("default-timeout", "subsystem", "transactions");
            String job;
            setDefaultTimeout(server, "3");
            try {
                job = neighbour.start("plain", "row note hang");
                neighbour.awaitNotes(job, "noted");
            } finally {
                setDefaultTimeout(server, usual);
            }
            neighbour.awaitEvents(job, "FAILED1", "RETRIED1", "SUCCEEDED2");
            neighbour.awaitRows(job, "attempt2");
        }
    }

    private static void setDefaultTimeout(Management server, String seconds) {
        server.execute("write-attribute", request -> {
            request.get("name").set("default-timeout");
            request.get("value").set(seconds);
        }, "subsystem", "transactions");
    }

    @ParameterizedTest
    @CsvSource({"plain, send", "plain, apply", "unordered, send", "regular, send"})
    void aQueueThatIsDeletedDuringAPushCostsNoAttempt(String queue, String word) throws SQLException {
        String job = neighbour.prepare();
        assertEquals(200, broker.http().post("/api/v1/configure", Map.of("queue", job, "options", Map.of())).status());
        long id = database.number("select id from lockstep.queue where name = ?", job);
        database.execute("delete from lockstep.partition where queue_id = ?", id);
        // stops the push after it has found the queue, and before it creates the partition
        try (SqlSession deletion = SqlSession.open().run("insert into lockstep.partition (queue_id, name) values (?, 'Default')", id)) {
            neighbour.start(queue, job, word + " row");
            database.awaitWaiting(deletion.connection(), "");
            deletion.run("delete from lockstep.partition where queue_id = ?", id).run("delete from lockstep.queue where id = ?", id)
                .commit();
        }

        neighbour.awaitRows(job, "attempt1");
        neighbour.awaitSent(job, "first");
    }

    private double oldestCallSeconds() {
        return broker.http().get("/metrics/prometheus").text().lines()
            .filter(line -> line.startsWith("lockstep_worker_oldest_running_seconds"))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).max().orElseThrow();
    }

    private double failures(String handler) {
        return broker.http().get("/metrics/prometheus").text().lines()
            .filter(line -> line.contains("handler=\"" + handler + "\"") && line.contains("event=\"failed\""))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }
}
