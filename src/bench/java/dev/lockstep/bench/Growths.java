package dev.lockstep.bench;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;

/** What can grow during a scenario. */
final class Growths {
    private static final int PER_STATEMENT = 500_000;

    private Growths() {
    }

    /** Adds messages that are settled and retained. SQL inserts them into partitions of the same queue, which is faster than pushing. */
    static AutoCloseable stored(Bench bench, List<Worker> load) throws Exception {
        long all = bench.options().stored();
        for (long done = 0; done < all; done += PER_STATEMENT) {
            bench.execute("""
                    with grown as (
                        update lockstep.partition p set next_offset = next_offset + %1$d, last_created_at = clock_timestamp()
                        from lockstep.queue q where q.id = p.queue_id and q.name = 'stored'
                        returning p.id, p.next_offset - %1$d as first
                    ), passed as (
                        update lockstep.cursor c set committed = g.first + %1$d - 1 from grown g where c.partition_id = g.id
                    )
                    insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload)
                    select g.id, g.first + i, gen_random_uuid(), 'stored-' || g.first + i, clock_timestamp(),
                        '{"n":' || i || ',"pad":"' || repeat('x', 100) || '"}'
                    from grown g, generate_series(0, %1$d - 1) i
                    """.formatted(Math.min(PER_STATEMENT, all - done) / 10));
        }
        bench.execute("vacuum analyze lockstep.message");
        return () -> { };
    }

    /** Holds one snapshot, so that the load leaves dead row versions behind. */
    static AutoCloseable snapshot(Bench bench, List<Worker> load) throws Exception {
        Connection holder = bench.database();
        holder.setAutoCommit(false);
        holder.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        try (Statement statement = holder.createStatement(); ResultSet row = statement.executeQuery("select count(*) from lockstep.cursor")) {
            row.next();
        }
        Load.closedLoop(load, bench.options().snapshot());
        return holder;
    }
}
