package dev.lockstep.message;

import dev.lockstep.message.AttributesRepository.Written;
import dev.lockstep.message.NewMessage.StoredPayload;
import dev.lockstep.message.PushDecision.Append;
import dev.lockstep.message.PushDecision.Tail;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.security.PayloadCipher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The statements that append decided messages to their locked partitions. */
@NullMarked
final class AppendRepository {
    /**
     * The partitions are locked. Instants are microseconds since 1970. It is one update, because a second one makes PostgreSQL check the
     * foreign key again, and lock the queue after its partition.
     */
    private static final String GROW = """
        update lockstep.partition p
        set next_offset = a.next_offset, last_created_at = a.last_created_at,
            largest_message = greatest(p.largest_message, a.largest_message),
            only_group_end = case when ? then a.next_offset else p.only_group_end end,
            expiring_end = case when a.has_ttl then a.next_offset else p.expiring_end end
        from (select i.id, i.next_offset, timestamptz 'epoch' + i.last_created_at * interval '1 microsecond' as last_created_at,
                  i.largest_message, i.has_ttl
              from unnest(?, ?, ?, ?, ?) as i (id, next_offset, last_created_at, largest_message, has_ttl)
              offset 0) a
        cross join lateral %s newest
        where p.ctid = newest.place""".formatted(Newest.narrow("lockstep.partition", "id", "a.id"));

    /**
     * Instants are microseconds since 1970. Payloads are sent as bytes: the driver copies an array of bytes once, an array of texts four
     * times.
     */
    private static final String APPEND_BASIC = """
        insert into lockstep.message (partition_id, message_offset, created_at, message_id, transaction_id, payload, encrypted, limit_key,
          trace_id, producer_sub, trace_context)
        select a.partition_id, a.message_offset, timestamptz 'epoch' + a.created_at * interval '1 microsecond', a.message_id,
          a.transaction_id, convert_from(a.payload, 'UTF8'), a.encrypted, a.limit_key, a.trace_id, a.producer_sub, a.trace_context
        from unnest(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) as a (partition_id, message_offset, created_at, message_id, transaction_id, payload,
          encrypted, limit_key, trace_id, producer_sub, trace_context)""";

    private static final String APPEND_ANY = """
        insert into lockstep.message (partition_id, message_offset, created_at, message_id, transaction_id, payload, encrypted, limit_key,
          trace_id, producer_sub, trace_context, headers, priority, expires_at, pushed_at, window_from, replay_of, only_group)
        select a.partition_id, a.message_offset, timestamptz 'epoch' + a.created_at * interval '1 microsecond', a.message_id,
          a.transaction_id, convert_from(a.payload, 'UTF8'), a.encrypted, a.limit_key, a.trace_id, a.producer_sub, a.trace_context,
          a.headers, a.priority, statement_timestamp() + a.ttl::float8 * interval '1 millisecond', a.pushed_at::timestamptz,
          a.window_from::timestamptz, a.replay_of, a.only_group
        from unnest(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) as a (partition_id, message_offset, created_at, message_id,
          transaction_id, payload, encrypted, limit_key, trace_id, producer_sub, trace_context, headers, priority, ttl, pushed_at,
          window_from, replay_of, only_group)""";

    /** The partitions are locked. Retention takes the same lock before it stops checking an empty partition. */
    private static final String EXPECT_EXPIRY = """
        insert into lockstep.retention_due (partition_id, due_at)
        select p.id, clock_timestamp() + r.age
        from lockstep.partition p
        cross join lateral (select * from lockstep.queue where id = p.queue_id offset 0) q
        cross join lateral (select lockstep.retention_age(
            q.retention_enabled, q.retention_seconds, q.completed_retention_seconds, q.max_wait_time_seconds) as age) r
        where p.id = any (?) and r.age is not null
        order by p.id
        on conflict (partition_id) do nothing""";

    private AppendRepository() {
    }

    /** Adds the statements. */
    static void add(Pipeline pipeline, UUID tenant, PushDecision decision, PayloadCipher cipher) {
        if (!decision.appends().isEmpty() && !decision.isAppended()) {
            append(pipeline, tenant, decision, cipher);
        }
        List<Long> expiring = decision.expiring();
        if (!expiring.isEmpty()) {
            pipeline.update(EXPECT_EXPIRY, SqlArray.bigints(expiring));
        }
    }

    private static void append(Pipeline pipeline, UUID tenant, PushDecision decision, PayloadCipher cipher) {
        List<Append> appends = decision.appends();
        List<StoredPayload> payloads = appends.stream()
            .map(append -> append.message().storedPayload(tenant, append.messageId(), append.partition().encrypts(), cipher)).toList();
        List<byte[]> texts = payloads.stream().map(StoredPayload::utf8).toList();
        Map<Long, Long> largest = largest(appends, texts);
        Set<Long> withTtl = appends.stream().filter(append -> append.message().attributes().ttlMillis() != null)
            .map(append -> append.partition().id()).collect(Collectors.toSet());
        pipeline.update(GROW, appends.getFirst().message().attributes().onlyGroup() != null,
            SqlArray.bigints(decision.tails(), Tail::partitionId), SqlArray.bigints(decision.tails(), Tail::nextOffset),
            SqlArray.bigints(decision.tails(), Tail::lastCreatedAt),
            SqlArray.bigints(decision.tails(), tail -> largest.get(tail.partitionId())),
            SqlArray.booleans(decision.tails(), tail -> withTtl.contains(tail.partitionId())));
        List<NewMessage> messages = appends.stream().map(Append::message).toList();
        boolean areBasic = messages.stream().allMatch(message -> message.attributes().isBasic());
        pipeline.update(areBasic ? APPEND_BASIC : APPEND_ANY, (areBasic ? Written.BASIC : Written.STORED).parameters(messages,
            SqlArray.bigints(appends, append -> append.partition().id()), SqlArray.bigints(appends, Append::offset),
            SqlArray.bigints(appends, Append::createdAt), SqlArray.uuids(appends, Append::messageId),
            SqlArray.texts(appends, Append::transactionId), SqlArray.bytes(texts, text -> text),
            SqlArray.booleans(payloads, StoredPayload::encrypted),
            SqlArray.uuids(appends, append -> limitKey(tenant, append, cipher)).emptyIfAllNull()));
    }

    private static @Nullable UUID limitKey(UUID tenant, Append append, PayloadCipher cipher) {
        String field = append.partition().limitField();
        return field == null ? null : append.message().limitKey(field, tenant, append.messageId(), cipher);
    }

    /** The bytes of the largest message for each partition. */
    private static Map<Long, Long> largest(List<Append> appends, List<byte[]> payloads) {
        Map<Long, Long> largest = new HashMap<>();
        for (int i = 0; i < appends.size(); i++) {
            largest.merge(appends.get(i).partition().id(), appends.get(i).message().storedBytes(payloads.get(i)), Math::max);
        }
        return largest;
    }
}
