package dev.lockstep.bench;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.Execution;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;

/** db-scheduler with lock-and-fetch, its strategy for high throughput. A completion handler commits the job's work with its removal. */
final class SchedulerJobs implements Jobs {
    private final Bench bench;
    private final HikariDataSource pool = new HikariDataSource();
    private Scheduler scheduler;

    SchedulerJobs(Bench bench) throws SQLException {
        this.bench = bench;
        bench.execute("""
            drop table if exists scheduled_tasks, next_tasks, jobs_scheduler;
            create table scheduled_tasks (task_name text, task_instance text, task_data bytea, execution_time timestamptz not null,
                picked boolean not null, picked_by text, last_success timestamptz, last_failure timestamptz, consecutive_failures int,
                last_heartbeat timestamptz, version bigint not null, primary key (task_name, task_instance));
            create index on scheduled_tasks (execution_time);
            create index on scheduled_tasks (last_heartbeat);
            create table next_tasks (like scheduled_tasks including all)""");
        pool.setDataSource(bench.postgres().dataSource());
        pool.setMaximumPoolSize(AT_ONCE + 2);
    }

    @Override
    public String table() {
        return "jobs_scheduler";
    }

    @Override
    public void add(int jobs) throws SQLException {
        bench.execute("""
            insert into scheduled_tasks (task_name, task_instance, task_data, execution_time, picked, version)
            select 'job', gen_random_uuid(), '%s', clock_timestamp(), false, 1 from generate_series(1, %d);
            analyze scheduled_tasks""".formatted(PAYLOAD, jobs));
    }

    @Override
    public void start() {
        scheduler = Scheduler.create(pool, Tasks.custom("job", Void.class)
                .execute((instance, context) -> (complete, operations) -> commit(complete.getExecution())))
            .threads(AT_ONCE).pollUsingLockAndFetch(1.0, 4.0).pollingInterval(Duration.ofMillis(100)).build();
        scheduler.start();
    }

    private void commit(Execution job) {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            String id = job.taskInstance.getId();
            change(connection, "insert into jobs_scheduler (job) values (?)", id);
            change(connection, "insert into next_tasks (task_name, task_instance, task_data, execution_time, picked, version)"
                + " values ('next', ?, ?, now(), false, 1)", id, PAYLOAD.getBytes(StandardCharsets.UTF_8));
            change(connection, "delete from scheduled_tasks where task_name = 'job' and task_instance = ? and version = ?", id,
                job.version);
            connection.commit();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void change(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            if (statement.executeUpdate() != 1) {
                throw new SQLException("no row: " + sql);
            }
        }
    }

    @Override
    public void stop() {
        scheduler.stop();
    }

    @Override
    public long followUps() throws SQLException {
        return Long.parseLong(bench.ask("select count(*) from next_tasks"));
    }

    @Override
    public void close() {
        pool.close();
    }
}
