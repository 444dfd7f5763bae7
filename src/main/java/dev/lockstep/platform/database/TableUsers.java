package dev.lockstep.platform.database;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Watches the transactions that keep a migration from locking a table. */
@NullMarked
final class TableUsers {
    private static final String LOCKS = """
        select distinct pid, virtualtransaction from pg_locks
        where locktype = 'relation' and relation = ?::regclass and mode <> all (?::text[]) and granted
          and pid is distinct from pg_backend_pid() and database = (select oid from pg_database where datname = current_database())""";
    private static final String USERS = """
        select l.virtualtransaction, coalesce(extract(epoch from clock_timestamp() - a.xact_start) * 1000, 0)::bigint,
            concat_ws(', ', coalesce('pid ' || l.pid, 'a prepared transaction'), 'user ' || to_json(a.usename),
                'application ' || to_json(nullif(a.application_name, '')), a.state)
        from (%s) l left join pg_stat_activity a using (pid)""".formatted(LOCKS);
    private static final String WAITING_FOR_US = """
        with recursive chain (pid) as (select pid from (%s) l union select unnest(pg_blocking_pids(pid)) from chain)
        select from chain where pid = pg_backend_pid()""".formatted(LOCKS);

    private final MigrationSession session;
    private final Map<String, Long> firstSeenNanos = new HashMap<>();

    /** PostgreSQL may hide when another role's transaction began. Its age then counts from when this class first saw it. */
    record User(String session, Duration age) {
        String description() {
            return session + ", for at least " + age.toSeconds() + " s";
        }
    }

    TableUsers(MigrationSession session) {
        this.session = session;
    }

    /** Returns the transactions that are in the way of this lock, the oldest first. */
    List<User> of(String table, LockMode mode) {
        session.execute("select pg_stat_clear_snapshot()");
        long now = System.nanoTime();
        return session.rows(USERS, table, mode.compatible()).stream().map(row -> {
            long watchedMillis = Duration.ofNanos(now - firstSeenNanos.computeIfAbsent(row.get(0), _ -> now)).toMillis();
            return new User(row.get(2), Duration.ofMillis(Math.max(watchedMillis, Long.parseLong(row.get(1)))));
        }).sorted(Comparator.comparing(User::age).reversed()).toList();
    }

    /** Whether one of those transactions waits for this session, directly or through others. */
    boolean waitForUs(String table, LockMode mode) {
        return session.finds(WAITING_FOR_US, table, mode.compatible());
    }
}
