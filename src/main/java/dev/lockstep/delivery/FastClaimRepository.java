package dev.lockstep.delivery;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.delivery.Claims.MessageRow;
import dev.lockstep.delivery.cursor.Cursors;
import dev.lockstep.delivery.cursor.LeaseId;
import dev.lockstep.message.AttributesRepository;
import dev.lockstep.message.QueueOptions;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Claims for a handler in one round trip where there is nothing to decide: the first attempt at the next message of a cursor at rest.
 * Everything else is left to {@link ClaimDecision}, and so is every queue with an option that is not listed here.
 */
@NullMarked
@ApplicationScoped
public class FastClaimRepository extends PipelineRepository {
    /** Options that have no say in such a claim, and those of retention, which the statement looks at. */
    private static final Set<String> KNOWN_OPTIONS = Set.of("leaseTime", "retryLimit", "deadLetterQueue", "dlqAfterMaxRetries",
        "dedupWindowSeconds", "encryptionEnabled", "priority", "retryDelay", "ttl", "maxSize", "minPopWaitTime", "retentionSinkHold",
        "retentionSinkHoldMaxSeconds", "rateInterval", "limitKey", "sharedLimits", "retentionEnabled", "retentionSeconds",
        "completedRetentionSeconds", "maxWaitTimeSeconds", "maxQueueSize", "retryBackoff", "maxBacklog");

    /** Returns no row if the cursor is missing or locked, or has changed since the statement began. */
    private static final String HOLD_NEXT = AttributesRepository.DELIVERED.in("""
        with next as materialized (
            select c.ctid as place, q.name as queue, p.name as partition, p.next_offset, m.*
            from (select ?::uuid as tenant, ?::bigint as partition_id, ?::text as consumer_group) a
            cross join lateral %s newest
            join lockstep.cursor c on c.ctid = newest.place
            cross join lateral %s p
            cross join lateral (select * from lockstep.queue where id = p.queue_id offset 0) q
            left join lateral (
                select * from lockstep.consumer_group where queue_id = p.queue_id and name = a.consumer_group offset 0) g on true
            cross join lateral (
                select * from lockstep.message where partition_id = a.partition_id and message_offset = c.committed + 1 offset 0) m
            where q.tenant = a.tenant and %s and (g.conflation = false or a.consumer_group = '__QUEUE_MODE__')
                and g.message_filter is null
                and c.scanned is null and m.only_group is null and m.expires_at is null and m.message_offset >= p.log_start
                and c.lease_id is null and c.not_before is null and c.attempt_offset is distinct from m.message_offset
                and coalesce(m.created_at >= statement_timestamp() + interval '2 minutes' - lockstep.retention_age(
                    q.retention_enabled, q.retention_seconds, q.completed_retention_seconds, q.max_wait_time_seconds), true)
            for no key update of c skip locked)
        update lockstep.cursor c
        set lease_id = ?, lease_start = n.message_offset, lease_end = n.message_offset, lease_until = 'infinity',
            lease_acquired_at = statement_timestamp(), attempt_offset = n.message_offset, attempt_count = 1, expired_offset = null
        from next n
        where c.ctid = n.place
        returning n.queue, n.partition, n.next_offset, n.partition_id, n.message_offset, n.message_id, n.transaction_id, n.payload,
            n.created_at, n.encrypted, :attributes""".formatted(Cursors.NEWEST, Newest.of("lockstep.partition", "id", "a.partition_id"),
            othersAtDefault(new ObjectMapper().convertValue(new QueueOptions(), new TypeReference<>() { }))));

    /** A statement of its own, so that it sees what was committed before the cursor was locked. */
    private static final String IS_RESERVED = """
        select from (select ?::bigint as partition_id, ?::text as consumer_group) a where %s > statement_timestamp()"""
        .formatted(ReservationRepository.UNTIL);

    @Inject
    private PayloadCipher cipher;

    /** The condition that all options of the queue {@code q} but the known ones have their defaults. */
    static String othersAtDefault(Map<String, @Nullable Object> defaults) {
        return defaults.entrySet().stream().filter(option -> !KNOWN_OPTIONS.contains(option.getKey()))
            .map(option -> "q." + option.getKey().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT)
                + (option.getValue() == null ? " is null" : " = '" + option.getValue() + "'"))
            .collect(Collectors.joining(" and "));
    }

    /** Holds the next message of a partition until this transaction ends. Empty if the general claim has to look. */
    Optional<WorkQueue.HoldAttempt> holdNext(UUID tenant, String group, long partitionId) {
        LeaseId lease = LeaseId.of(List.of(partitionId));
        Pipeline pipeline = new Pipeline();
        Rows<HeldMessage> held = pipeline.query(HOLD_NEXT, row -> {
            String queue = row.getString("queue");
            String partition = row.getString("partition");
            MessageRow message = PopRepository.message(row,
                (id, payload) -> cipher.decryptJson(payload, new PayloadCipher.Place(tenant, queue, partition, id)));
            long offset = message.offset();
            return new HeldMessage(message.popped(queue, partition, 1, lease.text(), group), group, partitionId, lease.token(),
                new HeldMessage.Origin(offset - 1, offset, row.getLong("next_offset") - offset - 1), null, null);
        }, tenant, partitionId, group, lease.token());
        Rows<Boolean> reserved = pipeline.query(IS_RESERVED, row -> true, partitionId, group);
        Rows<String> session = HeldRepository.beginHandler(pipeline, planner);
        run(pipeline);
        planner.share();
        return held.first().map(message -> WorkQueue.HoldAttempt.of(reserved.count() > 0 ? null : message.in(session.list().get(0))));
    }
}
