package dev.lockstep.delivery.cursor;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Deletes dead letters, and adds those of timers. Their rows are locked last, after partitions. */
@NullMarked
@ApplicationScoped
public class DeadLetterWriteRepository extends PipelineRepository {
    private static final String ADD_DEAD_LETTER = """
        insert into lockstep.dead_letter (id, queue_id, partition_id, message_offset, consumer_group, message_id, transaction_id,
            producer_sub, payload, message_created_at, error, retry_count, headers)
        select ?, ?, ?, -1, '__timer__', t.message_id, t.transaction_id, t.producer_sub, ?, t.deliver_at, ?, t.attempts + 1, t.headers
        from lockstep.timer t
        where t.tenant = ? and t.queue_name = ? and t.timer_key = ?""";

    // the hash is what the index of transactionIds is made of
    public static final String OF_MESSAGE = """
         d.partitionId + 0 = :partition and d.transactionId = :txn
         and function('hashtextextended', d.transactionId, 0) = function('hashtextextended', :txn, 0)
        """;

    /** Adds the statement that copies a locked timer. */
    public static Rows<Void> addOfTimer(Pipeline pipeline, UUID id, long queueId, long partitionId, String payload, String error,
            UUID tenant, String queue, String timerKey) {
        return pipeline.update(ADD_DEAD_LETTER, id, queueId, partitionId, payload, error, tenant, queue, timerKey);
    }

    /** Whether all of them were there. */
    public boolean delete(List<UUID> ids) {
        Pipeline pipeline = new Pipeline();
        Rows<Void> deleted = pipeline.update("delete from lockstep.dead_letter where id = any (?)", SqlArray.uuids(ids));
        run(pipeline);
        return deleted.count() == ids.size();
    }

    /** Deletes the oldest of those that failed more than so many seconds ago, and returns whether there may be more. */
    public boolean deleteOld(long seconds, int skipped, int limit) {
        Pipeline pipeline = Pipeline.ofSearches();
        Rows<Void> deleted = deleteSelected(pipeline, """
            select id from lockstep.dead_letter where failed_at < statement_timestamp() - make_interval(secs => ?)
            order by failed_at, id offset ? limit ? for update skip locked""", seconds, skipped, limit);
        run(pipeline);
        return deleted.count() == limit;
    }

    /** Deletes the dead letters of a message, of all groups; returns how many. */
    public int delete(UUID tenant, long partitionId, String transactionId) {
        return entities.createQuery("delete from DeadLetter d where d.queueId in (select q.id from Queue q where q.tenant = :tenant) and"
                + OF_MESSAGE)
            .setParameter("tenant", tenant).setParameter("partition", partitionId).setParameter("txn", transactionId).executeUpdate();
    }

    /** Adds the statement that deletes the dead letters whose ids a query selects. */
    public static Rows<Void> deleteSelected(Pipeline pipeline, String query, Object... parameters) {
        return pipeline.update("delete from lockstep.dead_letter where id = any (array(" + query + "))", parameters);
    }

    public void deleteOfQueue(long queueId) {
        entities.createQuery("delete from DeadLetter d where d.queueId = :id").setParameter("id", queueId).executeUpdate();
    }
}
