package dev.lockstep.bench;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.logging.LogLevel;
import com.github.kagkarlsson.scheduler.task.FailureHandler.OnFailureRetryLater;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.IntConsumer;

/** One-time tasks of db-scheduler, with the settings of {@link SchedulerJobs}. */
final class SchedulerPlainJobs implements PlainJobs {
    private final Bench bench;

    SchedulerPlainJobs(Bench bench) throws SQLException {
        this.bench = bench;
        bench.execute("""
            drop table if exists plain_tasks;
            create table plain_tasks (task_name text, task_instance text, task_data bytea, execution_time timestamptz not null,
                picked boolean not null, picked_by text, last_success timestamptz, last_failure timestamptz, consecutive_failures int,
                last_heartbeat timestamptz, version bigint not null, primary key (task_name, task_instance));
            create index on plain_tasks (execution_time);
            create index on plain_tasks (last_heartbeat)""");
    }

    @Override
    public void add(int jobs) throws SQLException {
        bench.execute("""
            insert into plain_tasks (task_name, task_instance, task_data, execution_time, picked, version)
            select 'job', n, '%s', clock_timestamp(), false, 1 from generate_series(0, %d) n""".formatted(Jobs.PAYLOAD, jobs - 1));
        bench.execute("analyze plain_tasks");
    }

    @Override
    public AutoCloseable start(IntConsumer job) {
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(bench.postgres().dataSource());
        pool.setMaximumPoolSize(Jobs.AT_ONCE + 2);
        Scheduler scheduler = Scheduler.create(pool, Tasks.oneTime("job").onFailure(new OnFailureRetryLater<>(Duration.ofSeconds(1)))
                .execute((instance, context) -> job.accept(Integer.parseInt(instance.getId()))))
            .tableName("plain_tasks").threads(Jobs.AT_ONCE).pollUsingLockAndFetch(1.0, 4.0).pollingInterval(Duration.ofMillis(100))
            .failureLogging(LogLevel.OFF, false).build();
        scheduler.start();
        return () -> {
            try (pool) {
                scheduler.stop();
            }
        };
    }

    @Override
    public boolean isOrdered() {
        return false;
    }

    @Override
    public long left() {
        return bench.postgres().number("select count(*) from plain_tasks");
    }
}
