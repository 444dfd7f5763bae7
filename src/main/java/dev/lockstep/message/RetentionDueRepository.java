package dev.lockstep.message;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Planner;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.queue.RemovalChanged;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import org.jspecify.annotations.NullMarked;

/** Changes when retention checks partitions next. */
@NullMarked
@ApplicationScoped
public class RetentionDueRepository extends PipelineRepository {
    private static final String CHECK_NOW = "update lockstep.retention_due set due_at = statement_timestamp() where partition_id = any (?)";

    /**
     * Checks partitions again when their first message is old enough for one of the two rules. If it is, but stays because it is leased or
     * not read by all groups, the pause grows with its age, from the pause of the job to ten minutes.
     */
    private static final String CHECK_LATER = """
        update lockstep.retention_due d
        set due_at = f.next_at
        from unnest(?, ?, ?, ?) as a (partition_id, log_start, any_s, read_s)
        cross join (select statement_timestamp() as now, ? * interval '1 millisecond' as pause) n
        left join lockstep.message m on m.partition_id = a.partition_id and m.message_offset = a.log_start
        cross join lateral (select n.now - m.created_at as age) o
        cross join lateral (select coalesce(least(
            case when a.any_s is null then null when o.age < make_interval(secs => a.any_s)
                 then n.now + (make_interval(secs => a.any_s) - o.age)
                 else n.now + least(greatest((o.age - make_interval(secs => a.any_s)) / 8, n.pause), interval '10 minutes') end,
            case when a.read_s is null then null when o.age < make_interval(secs => a.read_s)
                 then n.now + (make_interval(secs => a.read_s) - o.age)
                 else n.now + least(greatest((o.age - make_interval(secs => a.read_s)) / 8, n.pause), interval '10 minutes') end),
            n.now + n.pause) as next_at
            offset 0) f
        where %s"""
        .formatted(Planner.lookUp("d.partition_id", "a.partition_id"));

    private static final String REVISIT = """
        update lockstep.retention_due d set revisit_from = a.first, due_at = a.due_at
        from (select ?::bigint as partition_id, ?::bigint as first,
                  statement_timestamp() + ? * interval '1 millisecond' as due_at offset 0) a
        where %s"""
        .formatted(Planner.lookUp("d.partition_id", "a.partition_id"));

    /** A push that adds a partition again at this moment waits for this transaction's lock. */
    private static final String CHECK_NEVER = "delete from lockstep.retention_due where partition_id = any (?)";

    /**
     * Adds partitions that are missing: if a queue gets its rules at the very moment of a push, neither transaction may see the other.
     * Reads every partition of queues with rules.
     */
    private static final String ADD_MISSING = """
        insert into lockstep.retention_due (partition_id, due_at)
        select p.id, clock_timestamp()
        from lockstep.queue q join lockstep.partition p on p.queue_id = q.id
        where lockstep.retention_age(q.retention_enabled, q.retention_seconds, q.completed_retention_seconds, q.max_wait_time_seconds)
              is not null
          and p.next_offset > p.log_start
          and not exists (select from lockstep.retention_due d where d.partition_id = p.id)
        order by p.id
        on conflict (partition_id) do nothing""";

    /** The due time is a second away: pops that still claim by the old options have finished by then. */
    private static final String CHECK_RETENTION = """
        insert into lockstep.retention_due as d (partition_id, due_at)
        select p.id, clock_timestamp() + interval '1 second'
        from lockstep.partition p
        where p.queue_id = ? and p.next_offset > p.log_start
        order by p.id
        on conflict (partition_id) do update set due_at = least(d.due_at, excluded.due_at)""";

    /** Makes retention check all partitions of the queue that have messages. */
    void checkAll(@Observes RemovalChanged changed) {
        change(CHECK_RETENTION, changed.queueId());
    }

    /** Adds the statement that makes partitions due. */
    public static Rows<Void> checkNow(Pipeline pipeline, SqlArray partitionIds) {
        return pipeline.update(CHECK_NOW, partitionIds);
    }

    /** Adds the statement that plans the next check of partitions. */
    public static Rows<Void> checkLater(Pipeline pipeline, SqlArray partitionIds, SqlArray starts, SqlArray anySeconds,
            SqlArray readSeconds, long pauseMillis) {
        return pipeline.update(CHECK_LATER, partitionIds, starts, anySeconds, readSeconds, pauseMillis);
    }

    /** Adds the statement that plans the next look at the messages that were left in a partition with gaps. */
    public static void revisit(Pipeline pipeline, long partitionId, long first, long pauseMillis) {
        pipeline.update(REVISIT, partitionId, first, pauseMillis);
    }

    /** Adds the statement that removes partitions from the list. */
    public static Rows<Void> checkNever(Pipeline pipeline, SqlArray partitionIds) {
        return pipeline.update(CHECK_NEVER, partitionIds);
    }

    /** Adds the statement that completes the list. */
    public static Rows<Void> addMissing(Pipeline pipeline) {
        return pipeline.update(ADD_MISSING);
    }

    /** Checks a partition again in 30 seconds. */
    public int postpone(long partitionId) {
        return entities.createQuery("update RetentionDue d set d.dueAt = instant + 30 second where d.partitionId = :id")
            .setParameter("id", partitionId).executeUpdate();
    }
}
