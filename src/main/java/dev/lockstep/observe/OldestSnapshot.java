package dev.lockstep.observe;

import org.jspecify.annotations.NullMarked;

/** What keeps vacuum from removing the rows that were deleted since it began. */
@NullMarked
final class OldestSnapshot {
    /**
     * Its age, as an expression of SQL. A snapshot counts only in this database. A transaction that has written, also a prepared one,
     * counts in any: it may have no snapshot, but each new one reaches back to it.
     */
    static final String SECONDS = """
        coalesce(extract(epoch from clock_timestamp() - least(
            (select min(a.xact_start) from pg_stat_activity a
             where a.pid <> pg_backend_pid()
               and (a.backend_xid is not null or a.backend_xmin is not null and a.datname = current_database())),
            (select min(x.prepared) from pg_prepared_xacts x))), 0)""";

    private OldestSnapshot() {
    }
}
