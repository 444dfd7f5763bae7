package dev.lockstep.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.history.TraceCleanup;
import dev.lockstep.limit.LimitCleanup;
import dev.lockstep.observe.SampleJob;
import dev.lockstep.platform.idempotency.KeptResponseCleanup;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.testing.LockstepArchive;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Deletion of old traces, samples, kept responses and states of limits. */
@ArquillianTest
class AgeingIT {
    private static final String TENANT = "'aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee'";

    private static final PeriodicJob.Run RUN = new PeriodicJob.Run() {
        @Override
        public boolean continues() {
            return true;
        }

        @Override
        public void failed(String what, Throwable why) {
            throw new AssertionError(what, why);
        }

        @Override
        public void repeat() {
            // one run is enough
        }
    };

    @Inject
    private TraceCleanup traces;
    @Inject
    private SampleJob samples;
    @Inject
    private KeptResponseCleanup responses;
    @Inject
    private LimitCleanup limits;
    @Resource(lookup = "java:comp/env/jdbc/lockstep")
    private DataSource database;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with(AgeingIT.class);
    }

    @Test
    void deletesResponsesWhoseTimeIsOver() throws SQLException {
        for (String left : new String[] {"1 minute", "-1 second"}) {
            execute("insert into lockstep.kept_response values (" + TENANT + ", '" + left + "', gen_random_uuid(), '1', clock_timestamp() + interval '"
                + left + "')");
        }

        responses.run(RUN);

        assertEquals(1, number("select count(*) from lockstep.kept_response where tenant = " + TENANT));
        execute("delete from lockstep.kept_response where tenant = " + TENANT);
    }

    @Test
    void deletesWhatNobodyNeedsOfLimits() throws SQLException {
        for (String age : new String[] {"23 hours", "25 hours"}) {
            execute("insert into lockstep.delivery_limit (queue_id, consumer_group, limit_key, full_at) values (-1, 'g', '" + age
                + "', clock_timestamp() - interval '" + age + "')");
        }

        limits.run(RUN);

        assertEquals(1, number("select count(*) from lockstep.delivery_limit where queue_id = -1"));
        execute("delete from lockstep.delivery_limit where queue_id = -1");
    }

    @Test
    void deletesTracesAndRecordedStepsAfterSevenDays() throws SQLException {
        for (String age : new String[] {"6 days 23 hours", "7 days 1 minute"}) {
            execute("insert into lockstep.recorded_step (tenant, parts, links, created_at) values (" + TENANT + ", '[]', '{}', clock_timestamp() - interval '"
                + age + "')");
            execute("insert into lockstep.trace (id, tenant, transaction_id, event_type, names, data, created_at) values (gen_random_uuid(), " + TENANT
                + ", 't', 'e', '{n}', '1', clock_timestamp() - interval '" + age + "')");
        }
        execute("insert into lockstep.trace_name (tenant, name, created_at, trace_id, message_hash) select tenant, 'n', created_at, id, 1 from lockstep.trace "
            + "where tenant = " + TENANT);

        traces.run(RUN);

        assertEquals(1, number("select count(*) from lockstep.trace where tenant = " + TENANT));
        assertEquals(1, number("select count(*) from lockstep.trace_name where tenant = " + TENANT));
        assertEquals(0, number("select count(*) from lockstep.trace where created_at < clock_timestamp() - interval '7 days'"));
        assertEquals(1, number("select count(*) from lockstep.recorded_step where tenant = " + TENANT));
        execute("delete from lockstep.recorded_step where tenant = " + TENANT);
        execute("delete from lockstep.trace where tenant = " + TENANT);
        execute("delete from lockstep.trace_name where tenant = " + TENANT);
    }

    @Test
    void takesASampleWhenACounterHasChangedAndDeletesItAfterNinetyDays() throws SQLException {
        execute("insert into lockstep.queue (tenant, name, namespace, task) values (" + TENANT + ", 'sampled', '', '');"
            + " insert into lockstep.partition (queue_id, name, next_offset, log_start)"
            + " select id, 'p', 5, 2 from lockstep.queue where tenant = " + TENANT);
        execute("insert into lockstep.queue_sample select id, clock_timestamp() - interval '91 days', 1, 1, 1 from lockstep.queue where tenant = " + TENANT);
        execute("insert into lockstep.queue_sample select id, clock_timestamp() - interval '89 days', 2, 0, 1 from lockstep.queue where tenant = " + TENANT);
        // the job skips a sample while PostgreSQL's statistics show no write, and a session reports its writes late
        execute("update lockstep.queue set task = '' where tenant = " + TENANT + "; select pg_stat_force_next_flush()");

        samples.run(RUN);
        samples.run(RUN);

        String mine = " from lockstep.queue_sample s join lockstep.queue q on q.id = s.queue_id where q.tenant = " + TENANT;
        assertEquals(2, number("select count(*)" + mine));
        assertEquals(5, number("select max(pushed)" + mine));
        assertEquals(2, number("select max(removed)" + mine));
        assertTrue(number("select count(*) from lockstep.queue_sample where sampled_at > clock_timestamp() - interval '5 minutes'") > 0);
        execute("delete from lockstep.partition where queue_id = (select id from lockstep.queue where tenant = " + TENANT + ")");
        execute("delete from lockstep.queue where tenant = " + TENANT);
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private long number(String sql) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getLong(1);
        }
    }
}
