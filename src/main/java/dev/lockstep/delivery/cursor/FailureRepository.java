package dev.lockstep.delivery.cursor;

import dev.lockstep.delivery.cursor.AckOutcomes.DeadLettered;
import dev.lockstep.delivery.cursor.AckOutcomes.Retried;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes why messages failed: their dead letters, and the last failed attempt of each group on a partition. Nothing is written for a message
 * that succeeds. The row of a failed attempt stays until the cleanup finds that the group has settled the message, so readers compare its
 * offset with the cursor.
 */
@ApplicationScoped
public class FailureRepository extends PipelineRepository {
    /** Characters of an error that a failed attempt keeps. A dead letter keeps all of them. */
    private static final int MAX_ERROR = 10_000;

    private static final String EXPIRED = "The message expired before it was ";

    /**
     * Without an error of its own, a dead letter has that of the last attempt. If a pop gives the message up, that error follows the pop's
     * reason. A message that fails again after a seek replaces its dead letter, but one that has only expired since does not.
     */
    private static final String ADD_DEAD_LETTERS = """
        insert into lockstep.dead_letter (id, queue_id, partition_id, message_offset, consumer_group, message_id, transaction_id, trace_id,
            producer_sub, headers, priority, replay_of, payload, message_created_at, error, detail, skip_reason, retry_count)
        select gen_random_uuid(), p.queue_id, m.partition_id, m.message_offset, a.consumer_group, m.message_id, m.transaction_id,
            m.trace_id, m.producer_sub, m.headers, m.priority, m.replay_of, coalesce(a.payload, m.payload), m.created_at,
            case when w.is_of_pop then concat_ws('. Last error: ', a.error, coalesce(o.error, f.error))
                 else coalesce(a.error, o.error, f.error, nullif(a.skip_reason, ''),
                     case when a.skip_reason is null then 'Retries exhausted' else 'Skipped' end) end,
            case when a.error is null or w.is_of_pop then coalesce(o.detail, f.detail) else a.detail end, a.skip_reason, a.retry_count
        from (select ?::boolean as is_of_pop) w
        cross join unnest(?, ?, ?, ?, ?, ?, ?, ?)
            as a (partition_id, message_offset, consumer_group, error, detail, skip_reason, retry_count, payload)
        join lockstep.message m on m.partition_id = a.partition_id and m.message_offset = a.message_offset
        cross join lateral %s p
        left join lockstep.failed_attempt f on f.partition_id = a.partition_id and f.consumer_group = a.consumer_group
            and f.message_offset = a.message_offset
        left join lateral (select o.error, o.detail from lockstep.open_message o where o.partition_id = a.partition_id
            and o.consumer_group = a.consumer_group and o.message_offset = a.message_offset offset 0) o on true
        order by m.partition_id, m.message_offset, a.consumer_group collate "C"
        on conflict (partition_id, message_offset, consumer_group) where message_offset >= 0 do update
        set error = excluded.error, detail = excluded.detail, skip_reason = excluded.skip_reason, retry_count = excluded.retry_count,
            failed_at = excluded.failed_at
        where not starts_with(excluded.error, '%s')"""
        .formatted(Newest.of("lockstep.partition", "id", "a.partition_id"), EXPIRED);

    /** The cursors are locked, so no other transaction writes these rows. */
    private static final String ADD_FAILED_ATTEMPTS = """
        insert into lockstep.failed_attempt (partition_id, consumer_group, message_offset, attempt, error, detail, failed_at)
        select a.partition_id, a.consumer_group, a.message_offset, a.attempt, a.error, a.detail, clock_timestamp()
        from unnest(?, ?, ?, ?, ?, ?) as a (partition_id, consumer_group, message_offset, attempt, error, detail)
        on conflict (partition_id, consumer_group) do update
        set message_offset = excluded.message_offset, attempt = excluded.attempt, error = excluded.error, detail = excluded.detail,
            failed_at = excluded.failed_at""";

    /** Those of settled messages, and of cursors that are gone. */
    private static final String DELETE_SETTLED = """
        delete from lockstep.failed_attempt
        where (partition_id, consumer_group) in (
            select f.partition_id, f.consumer_group
            from lockstep.failed_attempt f
            left join lateral %s c on true
            where coalesce(c.committed >= f.message_offset, true)
            order by f.partition_id, f.consumer_group
            offset ? limit ?
            for update of f skip locked)""".formatted(Newest.of("lockstep.cursor", "partition_id, consumer_group", "f.partition_id, f.consumer_group"));

    public static final String NO_ACK = "Deliveries without an ack: %d. The consumer crashed, or its lease expired";

    private record Detailed<T>(T failure, String detail) {
    }

    /** Adds the statements that write the failures of acks, if there are any. Their cursors are locked. */
    static void write(Pipeline pipeline, Collection<AckDecision> acks) {
        List<Detailed<DeadLettered>> dead = new ArrayList<>();
        Map<CursorKey, Detailed<Retried>> failed = new TreeMap<>();
        for (AckDecision decision : acks) {
            decision.deadLetters().forEach(message -> dead.add(new Detailed<>(message, decision.detail())));
            decision.retried().forEach(message -> failed.put(message.cursor(), new Detailed<>(message, decision.detail())));
        }
        addDeadLetters(pipeline, false, dead);
        if (!failed.isEmpty()) {
            Collection<Detailed<Retried>> rows = failed.values();
            pipeline.update(ADD_FAILED_ATTEMPTS, SqlArray.bigints(rows, row -> row.failure().cursor().partitionId()),
                SqlArray.texts(rows, row -> row.failure().cursor().group()), SqlArray.bigints(rows, row -> row.failure().offset()),
                SqlArray.bigints(rows, row -> row.failure().attempt()), SqlArray.texts(rows, row -> cut(row.failure().error())),
                SqlArray.texts(rows, Detailed::detail));
        }
    }

    /** Why a message whose time to live has ended is given up. */
    public static String expired(boolean wasDelivered) {
        return EXPIRED + (wasDelivered ? "completed" : "delivered");
    }

    /** Adds the statement that makes dead letters of messages that a pop gives up. */
    public static void giveUp(Pipeline pipeline, List<DeadLettered> messages) {
        addDeadLetters(pipeline, true, messages.stream().map(message -> new Detailed<>(message, null)).toList());
    }

    private static void addDeadLetters(Pipeline pipeline, boolean isOfPop, List<Detailed<DeadLettered>> dead) {
        if (!dead.isEmpty()) {
            pipeline.update(ADD_DEAD_LETTERS, isOfPop, SqlArray.bigints(dead, row -> row.failure().cursor().partitionId()),
                SqlArray.bigints(dead, row -> row.failure().offset()), SqlArray.texts(dead, row -> row.failure().cursor().group()),
                SqlArray.texts(dead, row -> row.failure().error()), SqlArray.texts(dead, Detailed::detail),
                SqlArray.texts(dead, row -> row.failure().skipReason()),
                SqlArray.bigints(dead, row -> row.failure().retryCount()), SqlArray.texts(dead, row -> row.failure().decryptedPayload()));
        }
    }

    private static String cut(String error) {
        return error == null || error.length() <= MAX_ERROR ? error : error.substring(0, MAX_ERROR);
    }

    /**
     * Deletes failed attempts of messages that are settled.
     *
     * @param skipped how many rows to leave alone at the front
     * @return whether there may be more
     */
    boolean deleteSettled(int skipped, int limit) {
        Pipeline pipeline = new Pipeline();
        Rows<Void> deleted = pipeline.update(DELETE_SETTLED, skipped, limit);
        run(pipeline);
        return deleted.count() == limit;
    }
}
