package dev.lockstep.observe;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.DatabaseProbe;
import dev.lockstep.platform.database.ProbeQuery;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the transactions that others have long waited for. It needs no free connection of the pool, which they may have filled. */
@NullMarked
@ApplicationScoped
public class LockHolderRepository {
    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * Follows the long waits of Lockstep's user to the sessions that wait for nobody. Every user may read these columns. An index build
     * waits for a {@code virtualxid} and delays no call. A prepared transaction has the pid 0.
     */
    private static final String HOLDERS = """
        with recursive chain (pid, since) as (
            select unnest(pg_blocking_pids(l.pid)), l.waitstart
            from pg_locks l join pg_stat_activity a on a.pid = l.pid
            where not l.granted and l.locktype <> 'virtualxid' and l.waitstart < clock_timestamp() - interval '3 seconds'
              and a.datname = current_database() and a.usename = session_user
            union
            select unnest(pg_blocking_pids(c.pid)), c.since from chain c)
        select h.pid, h.since, a.usename, a.application_name
        from (select pid, min(since) as since from chain group by pid) h left join pg_stat_activity a on a.pid = h.pid
        where cardinality(pg_blocking_pids(h.pid)) = 0
        order by h.since, h.pid""";

    /**
     * A transaction that holds a lock. A prepared one has no user and no application.
     *
     * @param since when the longest of the present waits for it began
     */
    record Holder(int pid, @Nullable String user, @Nullable String application, Instant since) {
        String description() {
            return "Calls are waiting for a lock that " + (pid == 0 ? "a prepared transaction holds: see pg_prepared_xacts"
                : "an open transaction holds: database user " + user + ", application \"" + application + "\", process " + pid);
        }
    }

    @Inject
    private DatabaseProbe probe;

    private @Nullable ProbeQuery<List<Holder>> query;
    private volatile List<Holder> latest = List.of();
    private volatile long readAt = System.nanoTime() - MAX_AGE_NANOS;

    private synchronized ProbeQuery<List<Holder>> query() {
        if (query == null) {
            query = probe.query(LockHolderRepository::read, List.of());
        }
        return query;
    }

    /** Asks the database at most once a second. Empty if that does not answer. */
    List<Holder> holders() {
        if (System.nanoTime() - readAt >= MAX_AGE_NANOS) {
            latest = query().ask().exceptionally(failure -> List.of()).join();
            readAt = System.nanoTime();
        }
        return latest;
    }

    /** Like {@link #holders}, but may return a result that is ten seconds old, which is enough for a periodic job. */
    List<Holder> recentHolders() {
        return System.nanoTime() - readAt < RECENT_NANOS ? latest : holders();
    }

    private static List<Holder> read(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(HOLDERS); ResultSet row = statement.executeQuery()) {
            List<Holder> holders = new ArrayList<>();
            while (row.next()) {
                holders.add(new Holder(row.getInt("pid"), row.getString("usename"), row.getString("application_name"),
                    Columns.instant(row, "since")));
            }
            return holders;
        }
    }
}
