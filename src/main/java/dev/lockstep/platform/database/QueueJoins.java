package dev.lockstep.platform.database;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Protects statements that join many queues with their partitions and groups. After a vacuum has found such a table empty, PostgreSQL
 * expects one row however it has grown, and would read all of it for each row of another. With other statistics, the plans are left alone.
 */
@NullMarked
final class QueueJoins {
    private static final String AVOID_LOOPS = """
        select set_config('enable_nestloop', 'off', true) from pg_class
        where oid = any (array['lockstep.queue', 'lockstep.partition', 'lockstep.cursor', 'lockstep.consumer_group']::regclass[])
          and reltuples = 0 and relpages > 0""";

    private QueueJoins() {
    }

    /** The statements around a pipeline of such joins. A shared transaction keeps the application's setting. */
    static Planner.Frame frame(Planner planner) {
        return planner.makesSettings() && !planner.isShared()
            ? new Planner.Frame(Optional.of(AVOID_LOOPS), Optional.of("set local enable_nestloop to default")) : Planner.Frame.NONE;
    }
}
