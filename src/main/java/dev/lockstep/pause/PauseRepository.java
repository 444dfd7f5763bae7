package dev.lockstep.pause;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.json.Descriptive;
import dev.lockstep.platform.json.WireTime;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Reads and writes pauses. */
@ApplicationScoped
public class PauseRepository extends PipelineRepository {
    /** A group is known if it is registered on the queue or has read a partition of it. */
    private static final String TARGET = """
        select q.id as queue_id, p.id as partition_id,
            ?::text is null or exists (select from lockstep.consumer_group g where g.queue_id = q.id and g.name = ?)
                or exists (select from lockstep.partition k join lockstep.cursor c on c.partition_id = k.id and c.consumer_group = ? where k.queue_id = q.id)
                as knows_group,
            ?::timestamptz is null or ?::timestamptz > clock_timestamp() as is_ahead,
            (select count(*) from lockstep.pause z join lockstep.queue o on o.id = z.queue_id
             where o.tenant = q.tenant and coalesce(z.until > clock_timestamp(), true)
               and (z.queue_id, z.consumer_group, z.partition_id) is distinct from (q.id, ?::text, p.id)) as pauses
        from lockstep.queue q
        left join lockstep.partition p on p.queue_id = q.id and p.name = ?
        where q.tenant = ? and q.name = ?
        for key share of q""";

    /** So that the partition is not dropped meanwhile because it is unused. */
    private static final String KEEP_PARTITION = "select id from lockstep.partition where id = ? for key share";

    private static final String ADD = """
        insert into lockstep.pause (queue_id, consumer_group, partition_id, until, reason, author)
        values (?, ?, ?::bigint, ?::timestamptz, ?, ?)
        on conflict (queue_id, consumer_group, partition_id) do update
        set until = excluded.until, reason = excluded.reason, author = excluded.author, created_at = excluded.created_at
        returning id""";

    private static final String ALL = """
        select z.id, z.queue_id, z.consumer_group, z.partition_id
        from lockstep.pause z
        where z.until is null or z.until > clock_timestamp()
        order by z.id""";

    /** Nothing reads pauses that have ended, so there is no hurry. */
    private static final String REMOVE_ENDED = "delete from lockstep.pause where until <= statement_timestamp()";

    /**
     * What a pause is to apply to.
     *
     * @param partitionId null if there is no such partition
     * @param isAhead whether the pause ends in the future
     * @param pauses how many the tenant has, beside one that this would replace
     */
    record Target(long queueId, Long partitionId, boolean knowsGroup, boolean isAhead, long pauses) {
    }

    /**
     * A pause as each node keeps it in memory.
     *
     * @param group null for all groups
     * @param partitionId null for all partitions
     */
    record Stored(long id, long queueId, String group, Long partitionId) {
        boolean covers(long partition, String ofGroup) {
            return (group == null || group.equals(ofGroup)) && (partitionId == null || partitionId == partition);
        }
    }

    /**
     * What to pause.
     *
     * @param consumerGroup null for all groups
     * @param partition null for all partitions
     * @param until null until the pause is removed
     * @param reason for others who look at it; may be null
     */
    record Request(@NotNull(message = "queue (string) is required") String queue, String consumerGroup, String partition, String until,
                   @Descriptive String reason) {
        Request {
            reason = "".equals(reason) ? null : reason;
        }

        /** @throws Refusal bad_request if the text is not an instant */
        Instant end() {
            return until == null ? null : WireTime.inMicroseconds(WireTime.read("until", until));
        }
    }

    /** @param author the subject of the token; null without one */
    public record PauseView(String id, String queue, String consumerGroup, String partition, String partitionId, String until,
            String reason, String author, String createdAt) {
    }

    /** A pause with the names of its target. */
    public record Listed(Long id, String queue, String group, String partition, Long partitionId, Instant until, String reason,
                         String author, Instant createdAt) {
        PauseView view() {
            return new PauseView(id.toString(), queue, group, partition, Objects.toString(partitionId, null), WireTime.micros(until),
                reason, author, WireTime.micros(createdAt));
        }
    }

    /** Empty if there is no such queue. */
    Optional<Target> target(UUID tenant, Request pause) {
        String group = pause.consumerGroup();
        return search(TARGET, row -> new Target(row.getLong("queue_id"), Columns.longOrNull(row, "partition_id"),
            row.getBoolean("knows_group"), row.getBoolean("is_ahead"), row.getLong("pauses")), group, group, group, pause.end(), pause.end(),
            group, pause.partition(), tenant, pause.queue()).first();
    }

    /** Adds a pause, or changes the one with the same target. Returns its id. */
    long add(Target target, Request pause, String author) {
        Pipeline pipeline = new Pipeline();
        Long partitionId = pause.partition() == null ? null : target.partitionId();
        pipeline.update(REMOVE_ENDED);
        pipeline.query(KEEP_PARTITION, row -> null, partitionId == null ? 0L : partitionId);
        Rows<Long> id = pipeline.query(ADD, row -> row.getLong("id"), target.queueId(), pause.consumerGroup(), partitionId, pause.end(),
            pause.reason(), author);
        run(pipeline);
        return id.first().orElseThrow();
    }

    /** The tenant's pauses, the oldest first. @param id null for all */
    List<PauseView> list(UUID tenant, Long id) {
        return entities.createQuery("""
            select z.id, q.name, z.consumerGroup, p.name, z.partitionId, z.until, z.reason, z.author, z.createdAt
            from Pause z join Queue q on q.id = z.queueId left join Partition p on p.id = z.partitionId
            where q.tenant = :tenant and (z.until is null or z.until > instant) and (:id is null or z.id = :id)
            order by z.id""", Listed.class)
            .setParameter("tenant", tenant).setParameter("id", id).getResultList().stream().map(Listed::view).toList();
    }

    /** Returns whether there was such a pause. */
    boolean remove(UUID tenant, long id) {
        return entities.createQuery("delete from Pause z where z.id = :id and z.queueId in (select q.id from Queue q where q.tenant = :t)")
            .setParameter("id", id).setParameter("t", tenant).executeUpdate() > 0;
    }

    /** Adds the statement that reads the pauses of all tenants that have not ended. */
    Rows<Stored> all(Pipeline pipeline) {
        return pipeline.query(ALL, row -> new Stored(row.getLong("id"), row.getLong("queue_id"), row.getString("consumer_group"),
            Columns.longOrNull(row, "partition_id")));
    }
}
