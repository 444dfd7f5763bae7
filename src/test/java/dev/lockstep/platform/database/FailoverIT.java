package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.intake.IntakeOutages;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.PostgresCluster;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.SqlSession;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The database fails over while clients work. The server keeps running and finds the new primary. */
class FailoverIT implements IntakeOutages {
    private static final Duration START_LIMIT = Duration.ofSeconds(300);
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static PostgresCluster cluster;
    private static ServerProcess server;

    @BeforeAll
    static void start() {
        cluster = PostgresCluster.start("failover-database");
        server = ServerProcess.named("failover").running(LockstepArchive.fileWith("dev.lockstep.worker.scripted"))
            .on(cluster.primary()).with("LOCKSTEP_PG_URL", cluster.url())
            .with("LOCKSTEP_STATEMENT_TIMEOUT_MS", "6000").with("LOCKSTEP_PG_RESPONSE_TIMEOUT_S", "7");
        server.launch();
        cluster.addStandby();
        server.awaitHealthy(START_LIMIT);
    }

    @AfterAll
    static void stop() {
        try (PostgresCluster databases = cluster; ServerProcess process = server) {
            // resources close from right to left
        }
    }

    @Override
    public PostgresCluster cluster() {
        return cluster;
    }

    @Override
    public ServerProcess server() {
        return server;
    }

    @BeforeEach
    void awaitWrites() {
        awaitTenPushes();
    }

    @Test
    void losesAndRepeatsNothingWhenThePrimaryDiesOrHangs() {
        try (StepLoad load = new StepLoad(new Broker(server.http()))) {
            List<Consumer<PostgresCluster>> failures =
                List.of(PostgresCluster::killPrimary, PostgresCluster::killPrimary, PostgresCluster::freezePrimary);
            for (Consumer<PostgresCluster> failure : failures) {
                load.awaitSteps();
                failure.accept(cluster);
                awaitOutage();
                cluster.promote();
                load.awaitSteps();
                cluster.addStandby();
            }
            load.verify();
        }
        Awaitility.await("notifications").atMost(LIMIT).until(() -> cluster.primary()
            .number("select count(*) from pg_stat_activity where query = 'select pg_notify($1, $2)'") == 1);
    }

    /** The standby answers, but accepts no writes. */
    private static void awaitOutage() {
        Awaitility.await().atMost(LIMIT).until(() -> server.http().get("/health").status() == 503);
        assertEquals(503, server.management().get("/health/ready").status());
    }

    /** Open sessions become read-only and new ones do not. A former primary that continues as a replica looks the same. */
    @Test
    @Tag("release")
    void writesAgainSoonAfterTheFormerPrimaryBecameReadOnly() {
        try (SqlSession open = SqlSession.open(cluster.primary())) {
            cluster.primary().execute("alter role postgres set default_transaction_read_only = off");
            cluster.primary().execute("alter system set default_transaction_read_only = on");
            cluster.primary().execute("select pg_reload_conf()");
            Awaitility.await().pollInSameThread().until(() -> open.rollback().attempt("create temporary table t ()").equals("25006"));

            awaitTenPushes();
        } finally {
            cluster.primary().execute("alter system reset default_transaction_read_only");
            cluster.primary().execute("select pg_reload_conf()");
        }
    }

    /**
     * Ten in a row, because a connection that a job was using can outlast the others. Every push until then gets an error that says to
     * retry.
     */
    private static void awaitTenPushes() {
        Awaitility.await().atMost(LIMIT).pollInterval(Duration.ofMillis(100)).until(() -> IntStream.range(0, 10).allMatch(i -> {
            Response response = push();
            assertTrue(response.status() == 201 || response.status() == 503, response.status() + " " + response.text());
            return response.status() == 201;
        }));
    }

    private static Response push() {
        return new Broker(server.http()).push("outages", "p", null, 1);
    }
}
