package dev.lockstep.observe;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.PostgresCluster;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a user without privileges sees on the primary of a long query on a standby. */
@Tag("release")
class StandbySnapshotIT {
    private final OldestSnapshotRepository snapshots = new OldestSnapshotRepository();

    @Test
    void aStandbyCountsAndSoDoesTheSlotThatItLeaves() throws SQLException {
        try (PostgresCluster cluster = PostgresCluster.start("standby-snapshot")) {
            TestDatabase primary = cluster.primary();
            primary.execute("create role watcher login password 'secret'");
            primary.execute("alter system set hot_standby_feedback = on");
            primary.execute("alter system set wal_receiver_status_interval = 1");
            cluster.addStandby();
            TestDatabase standby = TestDatabase.at(cluster.url() + "?targetServerType=secondary&password=" + primary.password());
            try (Connection watcher = TestDatabase.at(primary.url() + "?user=watcher&password=secret").open();
                    SqlSession report = SqlSession.open(standby)) {
                report.run("set transaction isolation level repeatable read").run("select 1");
                primary.execute("create table written ()");
                await().until(() -> seconds(watcher) > 2);

                primary.execute("select pg_create_physical_replication_slot('standby')");
                standby.execute("alter system set primary_slot_name = 'standby'");
                standby.execute("select pg_reload_conf()");
                await().until(() -> primary.number("select count(xmin) from pg_replication_slots") == 1);
                cluster.cutStandbyOff();
                double before = seconds(watcher);
                await().until(() -> seconds(watcher) > before + 0.2);

                primary.execute("select pg_drop_replication_slot('standby')");
                assertEquals(0, seconds(watcher));
            }
        }
    }

    private double seconds(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select " + OldestSnapshotRepository.COLUMNS)) {
            row.next();
            return snapshots.seconds(row);
        }
    }
}
