package dev.lockstep.move;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps everybody out of the old database, superusers too: it allows no connections, and its sessions are ended. It is also read-only, so
 * that the nodes do not go back if somebody lets connections in to look at it.
 */
@NullMarked
final class Fence {
    private static final Duration END_LIMIT = Duration.ofSeconds(10);
    /** A session that is being started holds this lock, from before it looks whether it may until it is listed. */
    private static final String STARTING = """
        exists (select from pg_locks l
                where l.locktype = 'object' and l.classid = 'pg_database'::regclass and l.pid <> pg_backend_pid()
                    and l.objid = (select oid from pg_database where datname = current_database()))""";
    private static final String END_OTHERS = """
        count(pg_terminate_backend(pid)) from pg_stat_activity
        where datname = current_database() and pid <> pg_backend_pid() and backend_type <> 'autovacuum worker'
            and pid not in (select active_pid from pg_replication_slots s where active_pid is not null and %s)"""
        .formatted(Catalog.IS_OF_MOVE);

    private Fence() {
    }

    static boolean isUp(Session beside, Address database) {
        return beside.is("exists (select from pg_database where datname = ? and not datallowconn)", database.database());
    }

    /** When this returns, only the given session can write. That of the replication stays too. */
    static void raise(Session beside, Session inside) {
        String alter = beside.alter(inside.address());
        beside.execute(alter + " allow_connections false; " + alter + " set default_transaction_read_only = on; " + alter + " set "
            + Mark.FENCED.setting() + " = " + beside.literal(beside.mark(inside.address(), Mark.MOVES_OUT)));
        long start = System.nanoTime();
        while (true) {
            boolean isStarting = inside.is(STARTING);
            if (inside.number(END_OTHERS) == 0 && !isStarting) {
                return;
            }
            if (System.nanoTime() - start > END_LIMIT.toNanos()) {
                throw new MoveFailure("Sessions of the old database do not end.");
            }
            Session.pause(Duration.ofMillis(5));
        }
    }

    /** Only for one who holds the lock of the new database, and knows that it is closed. */
    static void lower(Address database) {
        try (Session beside = Session.open(database.beside())) {
            String alter = beside.alter(database);
            beside.execute(alter + " allow_connections true; " + alter + " reset default_transaction_read_only; " + alter + " reset "
                + Mark.FENCED.setting());
        }
    }

    /** Ends the sessions of other clients, without waiting. */
    static void endSessions(Session inside) {
        inside.number(END_OTHERS + " and backend_type = 'client backend'");
    }
}
