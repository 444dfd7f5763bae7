package dev.lockstep.intake;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.PostgresCluster;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node that freezes, and a failover that loses commits, while rows of the intake are on their way. */
public interface IntakeOutages {
    String STORED = """
        select count(*) from lockstep.message m join lockstep.partition p on p.id = m.partition_id
        join lockstep.queue q on q.id = p.queue_id where q.name = ? and m.payload like ?""";

    /** It has a standby before and after each test. */
    PostgresCluster cluster();

    /** It has the scripted handlers. */
    ServerProcess server();

    private void configure(String queue, Map<String, Object> options) {
        assertEquals(200, server().http().post("/api/v1/configure", Map.of("queue", queue, "options", options)).status());
    }

    private void whileFrozen(Runnable meanwhile) throws Exception {
        new ProcessBuilder("sh", "-c", "kill -STOP " + server().pid()).start().waitFor();
        try {
            meanwhile.run();
        } finally {
            new ProcessBuilder("sh", "-c", "kill -CONT " + server().pid()).start().waitFor();
        }
    }

    @Test
    default void aNodeThatFreezesInAMoveLosesItsTurn() throws Exception {
        TestDatabase database = cluster().primary();
        configure("frozen", Map.of("ordered", false));
        try (SqlSession sql = SqlSession.open(database); SqlSession gate = SqlSession.open(database)) {
            database.execute("""
                create function slow() returns trigger language plpgsql set lock_timeout = 0
                    as 'begin perform pg_advisory_xact_lock(8); return null; end';
                create trigger slow after insert on lockstep.message for each row when (new.payload = '"slow"') execute function slow()""");
            gate.run("select pg_advisory_xact_lock(8)");
            sql.push("frozen", "slow").commit();
            database.awaitWaiting(gate.connection(), "");

            whileFrozen(() -> {
                gate.rollback();
                sql.run("set lock_timeout = '60s'").stopMovers().rollback();
            });
        }

        SqlSession.awaitMoved(database, "frozen");
        assertEquals(1, database.number(STORED, "frozen", "%"));
    }

    @Test
    default void theIdsOfLostDetoursDoNotMeanTheRowsOfTheNewPrimary() throws Exception {
        PostgresCluster cluster = cluster();
        int jobs = 8;
        configure("results", Map.of("ordered", false));
        // a wait that outlasts the deadline of its statement costs an attempt
        configure("quiet-flow", Map.of("retryLimit", 1000));
        sendJobs("warm", 1);
        await().until(() -> cluster.primary().number(STORED, "results", "%") == 1);
        SqlSession gate = SqlSession.open(cluster.primary()).run("select pg_advisory_xact_lock(7)");
        sendJobs("job", jobs);
        cluster.cutStandbyOff();
        // beyond the numbers that the standby knows to be taken
        cluster.primary().execute("select nextval('lockstep.intake_id_seq') from generate_series(1, 40)");
        SqlSession.open(cluster.primary()).run("select from lockstep.partition p join lockstep.queue q on q.id = p.queue_id"
            + " where q.name = 'results' for no key update of p");
        gate.close();
        await().until(() -> cluster.primary().number("select count(*) from lockstep.intake where is_detour") > 0);

        cluster.killPrimary();
        List<SqlSession> stopped = new ArrayList<>();
        whileFrozen(() -> {
            cluster.promote();
            try (SqlSession application = SqlSession.open(cluster.primary())) {
                application.run("select count(lockstep.push('results', n)) from generate_series(1000, 1099) n").commit();
            }
            stopped.add(SqlSession.open(cluster.primary()).stopMovers());
        });
        try (SqlSession jobsOfNodes = stopped.get(0)) {
            await().atMost(Duration.ofMinutes(2)).until(() -> cluster.primary().number(STORED, "results", "%job%") >= jobs);
        }

        SqlSession.awaitMoved(cluster.primary(), "results");
        assertEquals(List.of(100L, (long) jobs),
            List.of(cluster.primary().number(STORED, "results", "10__"), cluster.primary().number(STORED, "results", "%job%")));
        cluster.addStandby();
    }

    private void sendJobs(String name, int count) {
        Broker broker = new Broker(server().http());
        IntStream.range(0, count).forEach(n ->
            broker.push("quiet-flow", name + n, null, Map.of("attempts", List.of(List.of("gate:7", "send:results", "completed")))));
    }
}
