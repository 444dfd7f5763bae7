package dev.lockstep.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.step.Ack;
import dev.lockstep.testing.LockstepArchive;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The samples of a work queue. Each test has a transaction that is rolled back, so the server's own jobs never see its queue. */
@ArquillianTest
class SamplesIT {
    private static final int MANY = 5000;
    private static final String ROWS_READ = """
        select sum(seq_tup_read + idx_tup_fetch) from pg_stat_xact_user_tables
        where schemaname = 'lockstep' and relname in ('open_message', 'message')""";

    @Inject
    private SampleRepository samples;
    @Inject
    private StatisticsRepository statistics;
    @Inject
    private UserTransaction transaction;
    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource database;
    private long queue;
    private long partition;
    private int sampled;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void begin() throws Exception {
        transaction.begin();
        queue = number("""
            insert into lockstep.queue (tenant, name, namespace, task, ordered) values (gen_random_uuid(), 'sampled', '', '', false)
            returning id""");
        partition = number("insert into lockstep.partition (queue_id, name) values (" + queue + ", 'Default') returning id");
        execute("insert into lockstep.cursor (partition_id, consumer_group, committed, scanned, ahead) values (%d, '%s', -1, -1, 0)"
            .formatted(partition, Ack.QUEUE_MODE));
    }

    @AfterEach
    void rollBack() throws Exception {
        transaction.rollback();
    }

    @Test
    void doesNotCountManyOpenMessagesAgain() throws SQLException {
        lease(0, MANY);
        settleAndRemove(1, 7);
        List<QueueTotals> totals = totals();
        // an index also seems that dear when a vacuum has found only two rows left in it
        execute("set local random_page_cost = 1000000");

        long before = number(ROWS_READ);
        assertEquals(List.of(7L, 7L), sample(totals));
        long read = number(ROWS_READ) - before;

        long cursorsAndPartitions = number("""
            select (select count(scanned) from lockstep.cursor) + (select count(*) from lockstep.partition where swept_end > 0)""");
        assertTrue(read <= 2 * cursorsAndPartitions, "rows: " + read);
    }

    @Test
    void isExactUpToTheBoundAndFollowsTheStatisticsAbove() throws SQLException {
        List<QueueTotals> early = totals();
        lease(0, QueueTotals.MAX_COUNTED + 7);
        settleAndRemove(1, 7);
        assertEquals(List.of(7L, 7L), sample(early));

        lease(QueueTotals.MAX_COUNTED + 7, 3);
        settleAndRemove(8, 9);
        assertEquals(List.of(7L, 7L), sample(early));
        assertEquals(List.of(7L, 7L), sample(List.of()));
        assertEquals(List.of(9L, 9L), sample(totals()));
    }

    private List<QueueTotals> totals() {
        return QueueTotals.of(statistics.backlogs()).stream().filter(totals -> totals.queueId() == queue).toList();
    }

    /** Returns how many messages were settled and removed, by a new sample. */
    private List<Long> sample(List<QueueTotals> totals) throws SQLException {
        execute("update lockstep.queue_sample set sampled_at = sampled_at - interval '%d days' where queue_id = %d"
            .formatted(1 << sampled++, queue));
        samples.sample(totals);
        String newest = " from lockstep.queue_sample where queue_id = " + queue + " order by sampled_at desc limit 1";
        return List.of(number("select consumed" + newest), number("select removed" + newest));
    }

    private void lease(int first, int messages) throws SQLException {
        execute("""
            insert into lockstep.message (partition_id, message_offset, created_at, message_id, transaction_id, payload)
            select %1$d, n, now(), gen_random_uuid(), n, '1' from generate_series(%2$d, %3$d - 1) n;
            insert into lockstep.open_message (partition_id, consumer_group, message_offset, priority, lease_id, due_at, attempts, failures,
                alone)
            select %1$d, c.consumer_group, n, 4, gen_random_uuid(), now() + interval '1 hour', 1, 0, true
            from lockstep.cursor c, generate_series(%2$d, %3$d - 1) n where c.partition_id = %1$d;
            update lockstep.partition set next_offset = %3$d, swept_end = %3$d where id = %1$d;
            update lockstep.cursor set committed = %3$d - 1, scanned = %3$d - 1, total_consumed = %3$d where partition_id = %1$d"""
            .formatted(partition, first, first + messages));
    }

    private void settleAndRemove(int first, int last) throws SQLException {
        for (String table : List.of("open_message", "message")) {
            execute("delete from lockstep.%s where partition_id = %d and message_offset between %d and %d"
                .formatted(table, partition, first, last));
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private long number(String sql) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            assertTrue(result.next(), sql);
            return result.getLong(1);
        }
    }
}
