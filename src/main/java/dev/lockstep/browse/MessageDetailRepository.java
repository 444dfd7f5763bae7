package dev.lockstep.browse;

import dev.lockstep.browse.MessageRowRepository.Row;
import dev.lockstep.browse.MessageViews.Copy;
import dev.lockstep.browse.MessageViews.GivenUp;
import dev.lockstep.browse.MessageViews.GroupProgress;
import dev.lockstep.browse.MessageViews.MessageDetail;
import dev.lockstep.browse.MessageViews.Readers;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.message.CancellationRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.TransactionIds;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.queue.Queue;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads one message, and what each group has done with it. Nothing is locked. */
@NullMarked
@ApplicationScoped
public class MessageDetailRepository extends PipelineRepository {
    /** The newest message with a transactionId, or the one at an offset: replays and pushes outside the dedup window repeat it. */
    private static final String MESSAGE = MessageRowRepository.COLUMNS.formatted("m.payload") + """
        from lockstep.partition p
        join lockstep.queue q on q.id = p.queue_id and q.tenant = ?
        cross join (select cast(? as text) as transaction_id) sought
        join lockstep.message m on m.message_offset >= p.log_start and %s
        """.formatted(TransactionIds.same("m", "p.id", "sought.transaction_id")) + MessageRowRepository.PROGRESS + """
        where p.id = ? and coalesce(m.message_offset = ?::bigint, true)
        order by m.message_offset desc
        limit 1""";

    private static final String COPIES = """
        select * from (
            select m.message_offset, m.only_group, m.created_at
            from lockstep.partition p
            cross join (select cast(? as text) as transaction_id) sought
            join lockstep.message m on m.message_offset >= p.log_start and m.message_offset <> ? and %s
            where p.id = ? and %s
            order by m.message_offset desc
            limit 100) newest
        order by message_offset"""
        .formatted(TransactionIds.same("m", "p.id", "sought.transaction_id"), CancellationRepository.isNotCancelled("m"));

    private static final String GROUPS = """
        select c.consumer_group, c.committed, %s as consumed, %s as lease_until, m.message_offset as failed_offset,
               coalesce(o.error, f.error) as error, coalesce(o.failures, f.attempt) as failed_attempt,
               coalesce(o.failed_at, f.failed_at) as failed_at, coalesce(o.detail, f.detail) as detail, o.attempts as deliveries,
               case when o.lease_id is null and o.due_at > clock_timestamp() then o.due_at end as next_attempt_at,
               d.id as dead_id, d.error as dead_error, d.skip_reason, d.retry_count, d.failed_at as dead_at
        from lockstep.cursor c
        join lockstep.message m on m.partition_id = c.partition_id and m.message_offset = ?
        left join lockstep.dead_letter d on d.partition_id = c.partition_id and d.consumer_group = c.consumer_group
             and d.message_offset = m.message_offset and d.message_offset >= 0
        left join lockstep.failed_attempt f on f.partition_id = c.partition_id and f.consumer_group = c.consumer_group
             and f.message_offset = m.message_offset and f.message_offset > c.committed
        left join lockstep.open_message o on o.partition_id = c.partition_id and o.consumer_group = c.consumer_group
             and o.message_offset = m.message_offset
        where c.partition_id = ?
        order by c.consumer_group
        limit 1000""".formatted(SharedCursors.hasSettled("c", "m"), SharedCursors.leasedUntil("c", "m", "clock_timestamp()"));

    private static final String NEWEST_DEAD_LETTER = """
        select error, detail, retry_count
        from lockstep.dead_letter
        where partition_id = ? and message_offset = ? and message_offset >= 0
        order by failed_at desc
        limit 1""";

    @Inject
    private MessageRowRepository messages;

    @Inject
    private DeliveryStatusRepository standings;

    /** Empty if the message does not exist. Without an offset it is the newest message with the transactionId */
    Optional<MessageDetail> detail(UUID tenant, long partitionId, String transactionId, @Nullable Long offset) {
        return PayloadRows.read(this, Pipeline.ofSearches(), MESSAGE, MessageRowRepository.BYTES,
            (row, payload) -> messages.read(row, payload, tenant, WireTime::micros), tenant, transactionId, partitionId, offset).stream()
            .findFirst().map(row -> detail(row, partitionId));
    }

    private MessageDetail detail(Row message, long partitionId) {
        record Failure(String error, String detail, long retries) {
        }
        long offset = message.view().offset();
        Pipeline pipeline = Pipeline.ofSearches();
        Rows<GroupProgress> groups = pipeline.query(GROUPS, row -> new GroupProgress(row.getString("consumer_group"),
            row.getLong("committed"), row.getBoolean("consumed"), WireTime.micros(Columns.instant(row, "lease_until")),
            PartitionBrowseRepository.lastError(row),
            GivenUp.of(Columns.uuid(row, "dead_id"), row.getString("dead_error"), row.getString("skip_reason"),
                row.getLong("retry_count"), WireTime.micros(Columns.instant(row, "dead_at"))),
            row.getObject("deliveries", Integer.class), WireTime.micros(Columns.instant(row, "next_attempt_at"))), offset, partitionId);
        Rows<Copy> copies = pipeline.query(COPIES, row -> new Copy(row.getLong("message_offset"), row.getString("only_group"),
            WireTime.micros(Columns.instant(row, "created_at"))), message.view().transactionId(), offset, partitionId);
        Rows<Failure> failure = pipeline.query(NEWEST_DEAD_LETTER, row -> new Failure(row.getString("error"), row.getString("detail"),
            row.getLong("retry_count")), partitionId, offset);
        run(pipeline);
        Queue queue = entities.find(Queue.class, message.queueId());
        Listed<DeliveryStatus> ofGroups = standings.ofMessage(partitionId, offset);
        return new MessageDetail(message.view(), failure.first().map(Failure::error).orElse(null),
            failure.first().map(Failure::detail).orElse(null),
            failure.first().map(Failure::retries).orElse(0L), queue == null ? null : queue.options(),
            Readers.of(message.progress().queueMode(), message.progress().groups()), groups.list(), copies.list(),
            ofGroups.rows(), ofGroups.truncated());
    }
}
