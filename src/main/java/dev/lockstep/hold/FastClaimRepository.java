package dev.lockstep.hold;

import dev.lockstep.claim.ClaimedMessageRepository;
import dev.lockstep.claim.Claims.MessageRow;
import dev.lockstep.claim.MessageMemory;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.hold.HeldRepository.DatabaseSession;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.queue.QueueVersionRepository;
import dev.lockstep.queue.QueueVersionRepository.Version;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Claims for a handler in one round trip where there is nothing to decide: the first attempt at the next message of a cursor at rest.
 * Everything else is left to {@code ClaimDecision}, and so is every queue with an option that is not listed here.
 *
 * <p>The claim also completes the message, so the cursor is written once. A guard keeps the handler from committing that by itself.
 */
@NullMarked
@ApplicationScoped
public class FastClaimRepository extends PipelineRepository {
    /** Options that have no say in such a claim, and those of retention, which the statement looks at. */
    private static final Set<String> KNOWN_OPTIONS = Set.of("leaseTime", "retryLimit", "deadLetterQueue", "dlqAfterMaxRetries",
        "dedupWindowSeconds", "encryptionEnabled", "priority", "retryDelay", "ttl", "maxSize", "minPopWaitTime", "retentionSinkHold",
        "retentionSinkHoldMaxSeconds", "rateInterval", "limitKey", "sharedLimits", "retentionEnabled", "retentionSeconds",
        "completedRetentionSeconds", "maxWaitTimeSeconds", "retryBackoff", "maxBacklog", "keepWithoutReaders");

    /** A message that retention may remove so soon is left to the general claim. */
    private static final long AGING_SECONDS = 120;

    private static final String TAKE_NEXT = """
        select ?::bigint as partition_id, partition, next_offset, message_offset, message_id, transaction_id, created_at, encrypted,
            trace_id, producer_sub, trace_context, headers, is_large, case when not is_large then payload end as payload
        from lockstep.take_next_message(?, ?::tid, ?::xid, ?, ?, ?::bigint)
        cross join lateral (select %s >= %d as is_large) size
        where message_offset is not null""".formatted(PayloadRows.MESSAGE, MessageMemory.LARGE);

    /** The outcome of a fast claim. */
    sealed interface Next {
    }

    record Held(HeldMessage message) implements Next {
    }

    enum NotHeld implements Next {
        /** The general claim has to look, and must follow. */
        UNDECIDED,
        /** No key of this node opens the message. The transaction must be rolled back. */
        UNREADABLE,
        /** The message was not read, because it needs {@link MessageMemory}. The transaction must be rolled back. */
        LARGE
    }

    @Inject
    private PayloadCipher cipher;
    @Inject
    private QueueVersionRepository queues;
    @Inject
    private HeldRepository sessions;

    /** Whether a queue that has set these options can be claimed from. */
    static boolean knows(List<String> options) {
        return KNOWN_OPTIONS.containsAll(options);
    }

    /** Holds the next message of a partition until this transaction ends. */
    Next holdNext(UUID tenant, String queue, String group, long partitionId) {
        if (!planner.makesSettings()) {
            return NotHeld.UNDECIDED;
        }
        Optional<Version> version = queues.lastSeen(tenant, queue).filter(seen -> knows(seen.setOptions()))
            .filter(seen -> seen.retentionSeconds() == null || seen.retentionSeconds() > AGING_SECONDS);
        Next held = version.map(seen -> take(tenant, queue, seen, new CursorKey(partitionId, group))).orElse(NotHeld.UNDECIDED);
        if (held != NotHeld.UNDECIDED) {
            planner.share();
        } else {
            Pipeline beforeGeneralClaim = new Pipeline();
            version.ifPresent(tried -> HeldRepository.endGuard(beforeGeneralClaim));
            queues.renew(beforeGeneralClaim, tenant, queue);
            runWithNext(beforeGeneralClaim);
        }
        return held;
    }

    private Next take(UUID tenant, String queue, Version version, CursorKey cursor) {
        LeaseId lease = LeaseId.of(List.of(cursor.partitionId()));
        Long retention = version.retentionSeconds();
        Pipeline pipeline = new Pipeline();
        Supplier<DatabaseSession> beforeHandler = sessions.sessionBeforeHandler(pipeline);
        Rows<Function<DatabaseSession, Next>> held = pipeline.call(TAKE_NEXT, PayloadRows.ofClaim((row, stored) -> {
            if (row.getBoolean("is_large")) {
                return session -> NotHeld.LARGE;
            }
            String partition = row.getString("partition");
            // the message does not wait, so its time to live is not needed
            MessageRow message = ClaimedMessageRepository.message(row, stored, 0,
                (id, payload) -> cipher.decryptForConsumer(payload, new PayloadCipher.Place(tenant, queue, partition, id)));
            if (!message.isReadable()) {
                return session -> NotHeld.UNREADABLE;
            }
            long offset = message.offset();
            HeldMessage.Taken taken = new HeldMessage.Taken(message.popped(queue, partition, 1, 0, lease.text(), cursor.group()), cursor,
                lease.token(), offset - 1, offset, row.getLong("next_offset") - offset - 1, MessageMemory.NONE);
            return session -> new Held(new HeldMessage.Locked(taken, session, true, null));
        }), cursor.partitionId(), version.queueId(), version.place(), version.writer(), cursor.partitionId(), cursor.group(),
            retention == null ? null : Long.toString(retention - AGING_SECONDS));
        pipeline.command(HeldRepository.GUARD);
        pipeline.command(HeldRepository.SAVEPOINT);
        run(pipeline);
        DatabaseSession session = beforeHandler.get();
        return held.first().map(read -> read.apply(session)).orElse(NotHeld.UNDECIDED);
    }
}
