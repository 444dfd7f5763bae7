package dev.lockstep.platform.database;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Protects statements that join many queues with their partitions and groups. After a vacuum has found such a table empty, PostgreSQL
 * expects one row however it has grown, and would read all of it for each row of another. With other statistics, the plans are left alone.
 */
@NullMarked
public final class QueueJoins {
    private static final String AVOID_LOOPS = """
        select set_config('enable_nestloop', 'off', true) from pg_class
        where oid = any (array['lockstep.queue', 'lockstep.partition', 'lockstep.cursor', 'lockstep.consumer_group']::regclass[])
          and reltuples = 0 and relpages > 0""";

    private QueueJoins() {
    }

    /** Adds such a statement to the pipeline of a transaction that is not shared with an application. */
    public static <T> Rows<T> add(Pipeline pipeline, Planner planner, Supplier<Rows<T>> addStatement) {
        if (!planner.makesSettings()) {
            return addStatement.get();
        }
        pipeline.query(AVOID_LOOPS, row -> true);
        Rows<T> rows = addStatement.get();
        pipeline.command("set local enable_nestloop to default");
        return rows;
    }
}
