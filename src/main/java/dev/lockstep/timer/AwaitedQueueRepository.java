package dev.lockstep.timer;

import dev.lockstep.group.GrouplessRepository;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads what {@link AfterWarnings} needs to know of the queues of bundles. */
@NullMarked
@ApplicationScoped
public class AwaitedQueueRepository extends PipelineRepository {
    /** A warning is not worth reading more. */
    private static final String SOME_PARTITIONS = "(select * from lockstep.partition where queue_id = q.id limit 1000) p";

    /**
     * Nothing records the bundles of deleted messages. So members may be lost if retention has been at work before the group began, unless
     * that was long ago: more than the retention, the timer's delay and an hour. A pop of one partition registers no group, so a cursor
     * makes a reader too.
     */
    private static final String STATES = Sql.of("""
        select a.queue, a.consumer_group, q.id is not null as is_present,
            case when not q.dead_letter_queue then 'deadLetterQueue=false' when q.max_wait_time_seconds > 0 then 'maxWaitTimeSeconds'
                 when q.retention_enabled and q.retention_seconds > 0 then 'retentionSeconds' end as dropping_option,
            not r.is_reader and (${isRegistered} or exists (select from lockstep.consumer_group o where o.queue_id = q.id offset 0)
                or ${hasAnyCursor})
                as is_read_by_others_only,
            q.retention_enabled and q.completed_retention_seconds > 0
                and (not r.is_reader
                     or extract(epoch from statement_timestamp() - g.began_at) - q.completed_retention_seconds - a.seconds < 3600)
                and exists (select from ${somePartitions}
                            where p.log_start + p.swept_end > 0 and p.created_at < coalesce(g.began_at, 'infinity') offset 0)
                as may_have_lost_members
        from unnest(?, ?, ?) as a (queue, consumer_group, seconds)
        left join lateral (select * from lockstep.queue where tenant = ? and name = a.queue offset 0) q on true
        left join lateral (select greatest(registered_at, start_at) as began_at from lockstep.consumer_group
                           where queue_id = q.id and name = a.consumer_group offset 0) g on true
        cross join lateral (select g.began_at is not null or a.consumer_group = '${queueMode}' and ${isRegistered}
            or ${hasOwnCursor} as is_reader offset 0) r
        order by a.queue collate "C\"""")
        .with("isRegistered", GrouplessRepository.IS_REGISTERED)
        .with("queueMode", Ack.QUEUE_MODE)
        .with("somePartitions", SOME_PARTITIONS)
        .with("hasAnyCursor", hasCursor("true"))
        .with("hasOwnCursor", hasCursor("k.consumer_group = a.consumer_group"))
        .text();

    /** A timer waits up to so many seconds for a group on a queue. */
    record Awaited(String queue, String group, long seconds) {
    }

    /** @param droppingOption one by which the queue deletes messages that nobody has completed */
    record State(String queue, String group, boolean isPresent, @Nullable String droppingOption, boolean isReadByOthersOnly,
                 boolean mayHaveLostMembers) {
    }

    private static String hasCursor(String condition) {
        return """
            exists (select from %s cross join lateral (select from lockstep.cursor_key k where k.partition_id = p.id and %s limit 1) k
                    offset 0)""".formatted(SOME_PARTITIONS, condition);
    }

    List<State> states(UUID tenant, List<Awaited> all) {
        return select(STATES, row -> new State(row.getString("queue"), row.getString("consumer_group"), row.getBoolean("is_present"),
            row.getString("dropping_option"), row.getBoolean("is_read_by_others_only"), row.getBoolean("may_have_lost_members")),
            SqlArray.texts(all, Awaited::queue), SqlArray.texts(all, Awaited::group), SqlArray.bigints(all, Awaited::seconds), tenant)
            .list();
    }
}
