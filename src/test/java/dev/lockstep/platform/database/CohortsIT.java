package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.group.Backlog;
import dev.lockstep.group.Cohorts;
import dev.lockstep.testing.OldInstallation;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cohorts must not show: on a random queue, each kind of backlog agrees with one that has a row for each partition. */
class CohortsIT {
    private static final String RANDOM_STATES = """
        select setseed(%s);
        update lockstep.partition set log_start = floor(random() * 6) where random() < 0.3;
        update lockstep.partition set only_group_end = 4 where random() < 0.05;
        update lockstep.message set only_group = 'mail'
        where message_offset = 3 and partition_id in (select id from lockstep.partition where only_group_end > 0);
        delete from lockstep.cursor where random() < 0.2;
        update lockstep.cursor set committed = -1 where random() < 0.2;
        update lockstep.cursor set committed = 2 where random() < 0.03;
        update lockstep.cursor set retries_used = 1 where random() < 0.03;
        update lockstep.cursor set lease_id = gen_random_uuid(), lease_end = 4, lease_until = '2999-01-01' where random() < 0.03;
        delete from lockstep.consumer_group where name = 'shipping';
        insert into lockstep.consumer_group (queue_id, name, mode, start_at)
        select queue_id, 'late-' || id, 'new', created_at + id %% 7 * interval '1 second'
        from lockstep.partition order by random() limit 4""";
    private static final String SUMS = """
        select (consumer_group, sum(unsettled), sum(leased), sum(retrying), sum(partitions) filter (where unsettled > 0), %s)::text
        from backlog b group by consumer_group order by 1""";
    private static final String FIRST =
        "select (partition_id, consumer_group, unsettled)::text from backlog b order by %s, partition_id, consumer_group limit 20";

    private static TestDatabase database;

    @BeforeAll
    static void migrate() {
        database = TestDatabase.create("cohorts");
        new SchemaMigration(database.dataSource(), new Schema(Schema.IN_CODE), "a test's database").run(Duration.ofSeconds(60));
        database.execute("alter database cohorts set jit = off");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1", "0.2", "0.3"})
    void agreeWithSinglePartitions(String seed) {
        database.execute("truncate lockstep.queue, lockstep.cursor, lockstep.message cascade");
        database.execute("insert into lockstep.queue (tenant, name, namespace, task) values (gen_random_uuid(), 'orders', '', '')");
        OldInstallation.addOrders(database, "orders", 1000, OldInstallation.GROUPS);
        OldInstallation.addAbandonedGroups(database, "orders", 2);
        database.execute(RANDOM_STATES.formatted(seed));
        Cohorts cohorts = Cohorts.of("true");

        assertTrue(database.number(cohorts.forSums() + "select count(*) from part") < 500);
        assertAgrees(cohorts.forSums(), SUMS.formatted("(select (sum(stored), sum(partitions)) from part)"));
        assertAgrees(cohorts.forAges(), SUMS.formatted("min(" + Backlog.OLDEST + ")"));
        assertAgrees(cohorts.forOldest(20), FIRST.formatted(Backlog.OLDEST));
        assertAgrees(cohorts.forFirstAndLargest(20), FIRST.formatted("unsettled desc"));
    }

    private static void assertAgrees(String backlog, String query) {
        assertEquals(database.texts(Backlog.inPartitions("true") + query), database.texts(backlog + query));
    }
}
