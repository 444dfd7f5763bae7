package dev.lockstep.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills the server and the database while steps are committed, and while a timer waits. */
class CrashIT {
    private static final int BEFORE_EACH_KILL = 90;
    private static final String STEP = "/api/v1/transaction";
    /** Of calls with a key. */
    private static final String HANGING_COMMITS =
        "select count(*) from pg_stat_activity join pg_locks using (pid) where wait_event = 'SyncRep' and locktype = 'advisory'";

    @Test
    void stepsAreCompleteOrAbsentAfterAKill() {
        ServerProcess server = ServerProcess.shared();
        TestDatabase database = server.database();
        assertEquals("on", database.text("show fsync"));
        StepStream steps = new StepStream(new Broker(server.http()), database);

        Broker broker = new Broker(server.http());
        broker.commit(new StepRequest().timer("due-while-down", "t", 3_600_000));
        steps.interrupt(BEFORE_EACH_KILL, server::kill9);
        database.execute("update lockstep.timer set deliver_at = now(), due_at = now() where queue_name = 'due-while-down'");
        server.start();
        steps.assertWhole();
        assertEquals(1, Broker.messages(broker.pop("due-while-down", "wait=true&timeout=60000")).size());

        steps.interrupt(BEFORE_EACH_KILL, server.postgres()::kill9);
        server.awaitHealthy(Duration.ofSeconds(120));
        steps.assertWhole();

        steps.finish();
        steps.assertComplete();
    }

    /**
     * A standby that does not exist makes every commit hang after it is on the disk. So the server or the database is killed between the
     * commit and its response.
     */
    @Test
    @Tag("release")
    void aRepetitionGetsTheResponseThatACrashHasLost() {
        ServerProcess server = ServerProcess.shared();
        TestDatabase database = server.database();
        for (String killed : List.of("server", "database")) {
            Map<String, String> key = Map.of("Idempotency-Key", killed);
            StepRequest step = new StepRequest().push("lost", "p", null, killed).increment("lost", killed);
            CompletableFuture<Response> lost;
            configure(database, "set synchronous_standby_names = 'none'");
            try {
                // the checkpointer tells the sessions to wait, and it reads the change before it begins a checkpoint
                database.execute("checkpoint");
                lost = server.http().sendAsync("POST", STEP, step, key);
                Awaitility.await("the commit").atMost(60, TimeUnit.SECONDS).until(() -> database.number(HANGING_COMMITS) == 1);
                if (killed.equals("server")) {
                    server.kill9();
                } else {
                    database.execute("alter system reset synchronous_standby_names");
                    server.postgres().kill9();
                }
            } finally {
                Awaitility.await().atMost(60, TimeUnit.SECONDS).ignoreExceptions().until(() -> {
                    configure(database, "reset synchronous_standby_names");
                    return true;
                });
            }
            if (killed.equals("server")) {
                assertThrows(CompletionException.class, lost::join);
                server.start();
            } else {
                assertEquals("503 outcome_unknown", lost.join().status() + " " + lost.join().json().path("code").asText());
                server.awaitHealthy(Duration.ofSeconds(120));
            }

            Response repeated = server.http().send("POST", STEP, step, key);
            assertEquals("200 true", repeated.status() + " " + repeated.header("Idempotent-Replayed"), repeated::text);
            assertEquals(1, repeated.json().at("/results/1/value").asInt());
            assertEquals(1, new Broker(server.http()).key("lost", killed).get("value").asInt());
        }
        assertEquals(2, new Broker(server.http()).drain("lost").size());
    }

    /** The lease is on the disk, but no consumer has learnt of it. */
    @Test
    void aPopWhoseCommitIsUnknownLeavesNoLease() {
        ServerProcess server = ServerProcess.shared();
        TestDatabase database = server.database();
        Broker broker = new Broker(server.http());
        String pop = "/api/v1/pop/queue/unconfirmed?leaseSeconds=3600";
        broker.push("unconfirmed", "p", null, 0);
        broker.ack(Broker.messages(server.http().get(pop)).get(0), "completed");
        broker.push("unconfirmed", "p", null, 1);
        configure(database, "set synchronous_standby_names = 'none'");
        try {
            database.execute("checkpoint");
            CompletableFuture<Response> lost = CompletableFuture.supplyAsync(() -> server.http().get(pop));
            Awaitility.await("the commit").until(() -> database.number("""
                select count(pg_terminate_backend(pid)) from pg_stat_activity where wait_event = 'SyncRep' and pid in (
                    select pid from pg_locks where relation = 'lockstep.cursor'::regclass and mode = 'RowExclusiveLock')""") > 0);
            assertEquals(503, lost.join().status());
        } finally {
            configure(database, "reset synchronous_standby_names");
        }
        Response again = Awaitility.await("the release").until(() -> server.http().get(pop), response -> response.status() == 200);
        assertEquals(1, Broker.messages(again).get(0).get("data").asInt());
    }

    private static void configure(TestDatabase database, String change) {
        database.execute("alter system " + change);
        database.execute("select pg_reload_conf()");
    }
}
