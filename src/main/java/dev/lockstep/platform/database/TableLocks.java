package dev.lockstep.platform.database;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Locks tables for a migration while nodes work on them. New transactions queue behind a request for a lock, so a try succeeds if it
 * outlasts the running jobs. The tries grow longer, and the nodes work in the pauses between them.
 *
 * <p>A try waits long only for its first table. If a later table is in use, the try releases all its locks, and the next try begins with
 * that table.
 */
@NullMarked
final class TableLocks {
    /** The migration gives up when one table has blocked it for this long. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final System.Logger LOG = System.getLogger(TableLocks.class.getName());
    private static final long BRIEF_MILLIS = 200;
    private static final long LONGEST_MILLIS = 8000;
    private static final long SHORTEST_PAUSE_MILLIS = 800;
    private static final int NAMED_SESSIONS = 10;
    private static final String DEADLOCK_MILLIS = "select setting from pg_settings where name = 'deadlock_timeout'";

    private final MigrationSession session;
    private final TableUsers users;
    private final Map<String, LockMode> modes;
    private final List<String> order;
    private final long patienceMillis;
    /** A wait of this length ends before a session that starts waiting for the migration meanwhile checks for deadlocks. */
    private final long safeWaitMillis;
    private final Map<String, Long> lostMillis = new HashMap<>();
    /** The tables that blocked one try, but that a later try could lock. */
    private final Set<String> usedByShortJobs = new HashSet<>();

    /** The migration has given up. */
    static final class TableInUse extends IllegalStateException {
        private static final long serialVersionUID = 1;

        TableInUse(String message) {
            super(message);
        }
    }

    private TableLocks(MigrationSession session, SequencedMap<String, LockMode> tables, Duration patience) {
        this.session = session;
        this.users = new TableUsers(session);
        this.modes = tables;
        this.order = new ArrayList<>(tables.keySet());
        this.patienceMillis = patience.toMillis();
        this.safeWaitMillis = Math.min(BRIEF_MILLIS, Long.parseLong(session.texts(DEADLOCK_MILLIS).getFirst()) / 2);
    }

    /**
     * Locks the tables until the transaction ends, and skips missing ones. Does nothing on Citus, whose locks are on the workers.
     *
     * @param tables by their names in SQL syntax, in the order of the first try
     */
    static void take(MigrationSession session, Map<String, LockMode> tables, Duration patience) {
        SequencedMap<String, LockMode> existing = new LinkedHashMap<>(tables);
        existing.keySet().removeIf(table -> !session.finds("select where to_regclass(?) is not null", table));
        if (!existing.isEmpty() && !session.finds(Citus.INSTALLED)) {
            String limit = session.texts("show lock_timeout").getFirst();
            TableLocks locks = new TableLocks(session, existing, patience);
            locks.stopVacuums();
            locks.tryUntilLocked();
            session.texts("select set_config('lock_timeout', ?, true)", limit);
        }
    }

    /** Takes a lock that blocks no writer, but makes PostgreSQL cancel an autovacuum. */
    private void stopVacuums() {
        for (String table : order) {
            if (!lock(table, "share update exclusive", patienceMillis)) {
                throw givingUp(table);
            }
        }
    }

    private void tryUntilLocked() {
        long budgetMillis = BRIEF_MILLIS;
        while (true) {
            long start = System.nanoTime();
            // a long try beside a long transaction would stop the queues in vain
            boolean isWorthWaiting = order.stream().flatMap(table -> users.of(table, modeOf(table)).stream())
                .allMatch(user -> user.age().toMillis() < LONGEST_MILLIS);
            Optional<String> obstacle = tryAll(isWorthWaiting ? budgetMillis : BRIEF_MILLIS);
            if (obstacle.isEmpty()) {
                return;
            }
            beginWith(obstacle.get());
            session.texts("select pg_sleep(? / 1000.0)", Math.max(SHORTEST_PAUSE_MILLIS, 2 * millisSince(start)));
            lostMillis.merge(obstacle.get(), millisSince(start), Long::sum);
            if (isWorthWaiting) {
                budgetMillis = Math.min(LONGEST_MILLIS, 2 * budgetMillis);
            }
        }
    }

    private void beginWith(String obstacle) {
        if (lostMillis.getOrDefault(obstacle, 0L) >= patienceMillis) {
            throw givingUp(obstacle);
        }
        if (!lostMillis.containsKey(obstacle)) {
            LOG.log(System.Logger.Level.INFO, "The migration waits for the transactions that use the table {0}", obstacle);
        }
        usedByShortJobs.remove(obstacle);
        order.remove(obstacle);
        order.add(0, obstacle);
    }

    /** Locks all tables, or locks none and returns the one that was in use. */
    private Optional<String> tryAll(long budgetMillis) {
        long start = System.nanoTime();
        session.execute("savepoint all_tables");
        for (String table : order) {
            if (!(table.equals(order.getFirst()) ? lockFirst(table, budgetMillis) : lockNext(table, budgetMillis - millisSince(start)))) {
                session.execute("rollback to all_tables; release all_tables");
                return Optional.of(table);
            }
        }
        session.execute("release all_tables");
        return Optional.empty();
    }

    private boolean lockFirst(String table, long millis) {
        boolean isLocked = lock(table, modeOf(table).sql(), millis);
        if (isLocked && lostMillis.containsKey(table)) {
            usedByShortJobs.add(table);
        }
        return isLocked;
    }

    /**
     * Never waits for a transaction that waits for us, because PostgreSQL could end that one as a deadlock. Repeats the brief wait for a
     * table of short jobs: on a busy work queue, {@code open_message} becomes free only while {@code cursor} holds the pops back.
     */
    private boolean lockNext(String table, long leftMillis) {
        long start = System.nanoTime();
        do {
            if (users.waitForUs(table, modeOf(table))) {
                return false;
            }
            if (lock(table, modeOf(table).sql(), Math.min(safeWaitMillis, leftMillis - millisSince(start)))) {
                return true;
            }
        } while (usedByShortJobs.contains(table) && millisSince(start) < leftMillis);
        return false;
    }

    private LockMode modeOf(String table) {
        return Objects.requireNonNull(modes.get(table));
    }

    private boolean lock(String table, String mode, long millis) {
        session.execute("savepoint one_table");
        try {
            session.execute(Sql.of("set local lock_timeout = ${millis}; lock table ${table} in ${mode} mode; release one_table")
                .with("millis", Math.max(1, millis))
                .with("table", table)
                .with("mode", mode)
                .text());
            return true;
        } catch (DatabaseException e) {
            if (!DatabaseFailure.isLockTimeout(e)) {
                throw e;
            }
            session.execute("rollback to one_table; release one_table");
            return false;
        }
    }

    private TableInUse givingUp(String table) {
        return new TableInUse("The migration could not lock the table " + table + " in " + patienceMillis / 1000 + " s. These "
            + "transactions use it: " + users.of(table, modeOf(table)).stream().limit(NAMED_SESSIONS).map(TableUsers.User::description)
                .collect(Collectors.joining("; ", "[", "]"))
            + ". End the long ones or pause their queues, and try again (docs/upgrading.md)");
    }

    private static long millisSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
    }
}
