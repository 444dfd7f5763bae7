package dev.lockstep.message;

import dev.lockstep.message.AttributesRepository.Written;
import dev.lockstep.message.PushState.LockedPartition;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.queue.QueueVersionRepository;
import dev.lockstep.queue.QueueVersionRepository.Version;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Appends a single message in the round trip that locks its partition, where there is nothing to decide. Other transactions wait for that
 * lock until the commit, so a round trip less lets more of them through. The push is still decided, and a refusal rolls it back.
 */
@NullMarked
@ApplicationScoped
public class FastAppendRepository extends PipelineRepository {
    /** Options that have no say before a message is stored. A queue with any other takes the general way. */
    private static final Set<String> KNOWN_OPTIONS = Set.of("leaseTime", "retryLimit", "deadLetterQueue", "dlqAfterMaxRetries",
        "dedupWindowSeconds", "delayedProcessing", "windowBuffer", "retentionEnabled", "retentionSeconds", "completedRetentionSeconds",
        "maxWaitTimeSeconds", "priority", "retryDelay", "ttl", "maxSize", "minPopWaitTime", "retentionSinkHold",
        "retentionSinkHoldMaxSeconds", "maxDeliveries", "maxLeased", "rateLimit", "rateInterval", "sharedLimits", "ordered", "retryBackoff",
        "keepWithoutReaders");
    /** A larger message may be refused, and gains nothing. */
    private static final int MAX_CHARACTERS = 65_536;

    private static final String APPEND = """
        select concat_ws(' ', f.partition_id, f.message_offset, f.created_micros, f.was_empty)
        from (select ?::bigint, ?::tid, ?::xid, ?::text, ?::bigint, ?::text, ?::text, ?::bigint)
            as m (queue_id, place, writer, partition, id_end, transaction_id, payload, bytes)
        cross join unnest(?, ?, ?, ?, ?, ?) as a (trace_id, producer_sub, trace_context, headers, priority, ttl)
        cross join lateral lockstep.append_message(
            m.queue_id, m.place, m.writer, m.partition, m.id_end, m.transaction_id, m.payload, m.bytes, a.trace_id, a.producer_sub,
            a.trace_context, a.headers, a.priority, statement_timestamp() + a.ttl::float8 * interval '1 millisecond') f
        where f.created_micros is not null""";

    /** Each commit wakes all who wait for a row, but only the next one who waits for an advisory lock. The row's holder never waits. */
    static final String WAIT_IN_LINE = """
        select pg_advisory_xact_lock(hashtextextended('lockstep.partition', p.id))
        from lockstep.queue q cross join lateral %s p
        where q.tenant = ? and q.name = ?
            and not exists (select from lockstep.partition f where f.id = p.id and f.era >= p.era
                            order by f.era desc for no key update skip locked)"""
        .formatted(Newest.narrow("lockstep.partition", "queue_id, name", "q.id, ?", "id", "era"));

    @Inject
    private QueueVersionRepository queues;
    @Inject
    private MessageRepository messages;

    /** Like {@link MessageRepository#lockAndLoad}, but the message may be stored when the pipeline has run. The state tells. */
    public Supplier<PushState> appendOrLoad(Pipeline pipeline, UUID tenant, List<NewMessage> all) {
        // if other writes follow, the message goes with them
        if (all.size() > 1 || pipeline.expectsAnother() || !planner.prefersFunctions()) {
            pipeline.expectAnother();
            if (planner.prefersFunctions() && all.stream().allMatch(one -> one.target().equals(all.getFirst().target()))) {
                pipeline.query(WAIT_IN_LINE, row -> true, all.getFirst().partition(), tenant, all.getFirst().queue());
            }
            return messages.lockAndLoad(pipeline, tenant, all);
        }
        NewMessage message = all.getFirst();
        Version queue = queues.lastSeen(tenant, message.queue()).orElse(null);
        if (queue == null || !knows(queue.setOptions()) || !isPlain(message)) {
            return load(pipeline, tenant, message);
        }
        long random = MessageIds.random();
        Rows<LockedPartition> appended = pipeline.write(APPEND, row -> beforeAppend(queue, row.split(" ", -1)),
            Written.PUSHED.parameters(List.of(message), queue.queueId(), queue.place(), queue.writer(), message.partition(),
                MessageIds.of(0, 0, random).getLeastSignificantBits(), message.transactionId(), message.payload(),
                message.storedBytes(message.payload().getBytes(StandardCharsets.UTF_8))));
        return () -> appended.first().map(before -> new PushState(Map.of(message.target(), before), Map.of(), random, Set.of()))
            .orElseGet(() -> runAlone(general -> load(general, tenant, message)).get());
    }

    private static LockedPartition beforeAppend(Version queue, String[] row) {
        long offset = Long.parseLong(row[1]);
        long createdMicros = Long.parseLong(row[2]);
        boolean wasEmpty = row[3].equals("t");
        return new LockedPartition(Long.parseLong(row[0]), queue.queueId(), offset, createdMicros, false,
            queue.retentionSeconds() != null && wasEmpty, false, null, 0, queue.isOrdered(), 0);
    }

    /** Whether a queue that has set these options has no say before a message is stored, so that it can be stored unseen. */
    public static boolean knows(List<String> options) {
        return KNOWN_OPTIONS.containsAll(options);
    }

    private static boolean isPlain(NewMessage message) {
        return !message.isDelayed() && message.messageId() == null && message.encryption() == NewMessage.Encryption.AS_QUEUE
            && message.attributes().ttlMillis() == null && message.payload().length() <= MAX_CHARACTERS;
    }

    private Supplier<PushState> load(Pipeline pipeline, UUID tenant, NewMessage message) {
        pipeline.expectAnother();
        queues.renew(pipeline, tenant, message.queue());
        return messages.lockAndLoad(pipeline, tenant, List.of(message));
    }
}
