package dev.lockstep.group;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.DELETE;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Registers consumers without a group on queues. They have no subscription, and the limit of groups does not count them. */
@NullMarked
@ApplicationScoped
public class GrouplessRepository extends PipelineRepository {
    /** The condition that they are registered on the queue {@code q}. */
    public static final String IS_REGISTERED = "exists (select from lockstep.groupless_queue l where l.queue_id = q.id offset 0)";

    private static final String REGISTER = """
        insert into lockstep.groupless_queue (queue_id)
        select q.id
        from unnest(?) as a (queue)
        cross join lateral (select o.id from lockstep.queue o where o.tenant = ? and o.name = a.queue offset 0) q
        where not %s""".formatted(IS_REGISTERED);

    private static final String REGISTER_BY_CURSORS = """
        insert into lockstep.groupless_queue (queue_id)
        select q.id from lockstep.queue q
        where q.completed_retention_seconds > 0 and not %s
          and exists (select from lockstep.partition p join lockstep.cursor c on c.partition_id = p.id
                      where p.queue_id = q.id and c.consumer_group = '%s' offset 0)""".formatted(IS_REGISTERED, Ack.QUEUE_MODE);

    private static final String DELETE = """
        delete from lockstep.groupless_queue l
        using lockstep.queue q
        where l.queue_id = q.id and q.tenant = ? and (?::text is null or q.name = ?)
        returning q.name""";

    /** Adds the statement that registers them on those of the queues that exist. It locks nothing. */
    public static void register(Pipeline pipeline, UUID tenant, Collection<String> queues) {
        pipeline.update(REGISTER, SqlArray.texts(queues, queue -> queue), tenant);
    }

    /** Adds the statement that registers them where they have a position from elsewhere: an import, or a node of an earlier version. */
    public static void registerByCursors(Pipeline pipeline) {
        pipeline.update(REGISTER_BY_CURSORS);
    }

    /**
     * Deletes their registrations, and returns the names of the queues.
     *
     * @param queue null for all queues of the tenant
     */
    List<String> delete(UUID tenant, @Nullable String queue) {
        return select(DELETE, row -> row.getString("name"), tenant, queue, queue).list();
    }

    public void deleteOfQueue(long queueId) {
        entities.createQuery("delete from GrouplessQueue l where l.queueId = :id").setParameter("id", queueId).executeUpdate();
    }
}
