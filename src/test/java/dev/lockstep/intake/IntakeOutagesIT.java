package dev.lockstep.intake;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.FullTier;
import dev.lockstep.testing.FullTier.Cost;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.PostgresCluster;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A node that freezes, and a failover that loses commits, while rows of the intake are on their way. */
@FullTier(Cost.STARTS)
class IntakeOutagesIT {
    private static final String STORED = """
        select count(*) from lockstep.message m join lockstep.partition p on p.id = m.partition_id
        join lockstep.queue q on q.id = p.queue_id where q.name = ? and m.payload like ?""";

    private static PostgresCluster cluster;
    private static ServerProcess server;
    private static Broker broker;

    @BeforeAll
    static void start() {
        cluster = PostgresCluster.start("intake-database");
        server = ServerProcess.named("intake").running(LockstepArchive.fileWith("dev.lockstep.worker.scripted")).on(cluster.primary())
            .with("LOCKSTEP_PG_URL", cluster.url());
        broker = new Broker(server.start().http());
    }

    @AfterAll
    static void stop() {
        try (PostgresCluster databases = cluster; ServerProcess process = server) {
            // resources close from right to left
        }
    }

    private static void configure(String queue) {
        assertEquals(200, broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("ordered", false))).status());
    }

    private static void whileFrozen(Runnable meanwhile) throws Exception {
        new ProcessBuilder("sh", "-c", "kill -STOP " + server.pid()).start().waitFor();
        try {
            meanwhile.run();
        } finally {
            new ProcessBuilder("sh", "-c", "kill -CONT " + server.pid()).start().waitFor();
        }
    }

    @Test
    void aNodeThatFreezesInAMoveLosesItsTurn() throws Exception {
        TestDatabase database = cluster.primary();
        configure("frozen");
        try (SqlSession sql = SqlSession.open(database)) {
            database.execute("""
                create function slow() returns trigger language plpgsql as 'begin perform pg_sleep(2); return null; end';
                create trigger slow after insert on lockstep.message for each row when (new.payload = '"slow"') execute function slow()""");
            sql.push("frozen", "slow").commit();
            await().until(() -> database.number("select count(*) from pg_stat_activity where wait_event = 'PgSleep'") == 1);

            whileFrozen(() -> sql.run("set lock_timeout = '60s'").stopMovers().rollback());
        }

        SqlSession.awaitMoved(database, "frozen");
        assertEquals(1, database.number(STORED, "frozen", "%"));
    }

    @Test
    void theIdsOfLostDetoursDoNotMeanTheRowsOfTheNewPrimary() throws Exception {
        int jobs = 8;
        configure("results");
        sendJobs("warm", 1);
        await().until(() -> cluster.primary().number(STORED, "results", "%") == 1);
        SqlSession gate = SqlSession.open(cluster.primary()).run("select pg_advisory_xact_lock(7)");
        sendJobs("job", jobs);
        cluster.addStandby();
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
    }

    private static void sendJobs(String name, int count) {
        IntStream.range(0, count).forEach(n ->
            broker.push("quiet-flow", name + n, null, Map.of("attempts", List.of(List.of("gate:7", "send:results", "completed")))));
    }
}
