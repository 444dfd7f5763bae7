package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills the server at each phase of a transactional worker. Either everything is committed, or nothing is and the message is delivered
 * again. A message that is at work whenever the server dies becomes a dead letter.
 */
@Tag("release")
class KilledServerIT {
    private static final String WORK = "quiet-lists";

    @Test
    void settlesEachMessageOnceWithItsWorkAfterAnyKill() throws Exception {
        ServerProcess server = ServerProcess.shared();
        TestDatabase database = server.database();
        Broker broker = new Broker(server.http());
        Map<WorkerPhase, ScriptedMessages> scenes = new EnumMap<>(WorkerPhase.class);
        Map<WorkerPhase, Connection> obstacles = new EnumMap<>(WorkerPhase.class);
        for (WorkerPhase stage : WorkerPhase.values()) {
            scenes.put(stage, ScriptedMessages.of(broker, database, "scripted"));
            obstacles.put(stage, database.open());
        }
        ScriptedMessages deadly = ScriptedMessages.of(broker, database, "scripted");
        configure(broker, 1, 10, 0);
        // before any message is pushed: it waits for handlers that write to the same table
        WorkerPhase.prepare(database);
        // outside the database: a session that waits for a lock there would not notice that the server is dead
        deadly.push("own|park:600000|completed").push("insert|completed");
        for (WorkerPhase stage : WorkerPhase.values()) {
            stage.obstruct(obstacles.get(stage));
            scenes.get(stage).push(stage.attempt());
        }
        ScriptedMessages.await().until(() -> scenes.keySet().stream().allMatch(stage -> stage.held(database).size() == 1));

        awaitAttempts(deadly, 1);
        String job = beginLongLease(broker, database);
        server.kill9();
        for (ScriptedMessages messages : scenes.values()) {
            assertEquals(List.of(), messages.rows(0));
        }
        for (Connection obstacle : obstacles.values()) {
            obstacle.close();
        }
        server.start();

        for (ScriptedMessages messages : scenes.values()) {
            messages.awaitSettled(1);
            assertEquals(1, messages.rows(0).size());
            assertEquals(List.of(), messages.deadLetters());
            assertEquals("free 0", messages.cursor());
        }

        // the first crash has left no trace of this message, the second one counts
        awaitAttempts(deadly, 2);
        // the handler that dies with it has the only place, until its lease has expired
        configure(broker, 1, 10, 1);
        ScriptedMessages next = ScriptedMessages.of(broker, database, "scripted").push("insert|completed");
        String leaseEnd = database.text("select max(c.lease_until) from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id"
            + " where p.name = ?", deadly.partition());
        server.kill9();
        server.start();
        deadly.awaitSettled(2);
        assertEquals(List.of("0 Deliveries without an ack: 1. The consumer crashed, or its lease expired 0"), deadly.deadLetters());
        assertEquals(1, deadly.rows(1).size());
        next.awaitSettled(1);
        assertEquals("true", database.text("select (at >= ?::timestamptz)::text from handled where place = ?", leaseEnd, next.place(0)));
        configure(broker, 0, 60, 0);

        // the lease of the first dead node would last for an hour
        ScriptedMessages.await().until(() -> database.number("select count(*) from handled where place = ? and attempt > 1", job) == 1);
        database.execute("delete from handled where place = ?", job);
    }

    /** Returns the place of a job of a work queue, on which a transactional handler works. */
    private static String beginLongLease(Broker broker, TestDatabase database) {
        broker.http().post("/api/v1/configure", Map.of("queue", WORK, "options", Map.of("ordered", false, "leaseTime", 3600)));
        broker.push(List.of(Broker.item(WORK, null, Broker.unique("m"),
            Map.of("attempts", List.of(List.of("own", "park:600000", "completed"), List.of("insert", "completed"))))));
        return ScriptedMessages.await().until(() -> database.texts("select place from handled where word = 'own' and place like ?",
            WORK + "/%"), places -> !places.isEmpty()).getFirst();
    }

    private static void configure(Broker broker, int maxDeliveries, int leaseTime, int maxLeased) {
        Map<String, Object> options = Map.of("maxDeliveries", maxDeliveries, "leaseTime", leaseTime, "maxLeased", maxLeased);
        broker.http().post("/api/v1/configure", Map.of("queue", "scripted", "options", options));
    }

    private static void awaitAttempts(ScriptedMessages messages, int attempts) {
        ScriptedMessages.await().until(() -> messages.rows(0).size() == attempts);
    }
}
