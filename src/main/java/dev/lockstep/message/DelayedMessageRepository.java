package dev.lockstep.message;

import dev.lockstep.message.AttributesRepository.Written;
import dev.lockstep.message.NewMessage.StoredPayload;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.ReadMemory;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.DELETE;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.NullMarked;

/** Messages that wait for the end of their delay. Their rows need no locks: whoever writes them has locked their partition. */
@NullMarked
@ApplicationScoped
public class DelayedMessageRepository extends PipelineRepository {
    /** What one transaction takes, unless a single message has more bytes. */
    public static final int MAX_MESSAGES = 500;
    private static final long MAX_BYTES = 8L * 1024 * 1024;

    private static final String ADD = """
        insert into lockstep.delayed_message (partition_id, message_id, transaction_id, payload, encrypted, trace_id, producer_sub,
          trace_context, headers, priority, expires_at, pushed_at, due_at)
        select a.partition_id, a.message_id, a.transaction_id, convert_from(a.payload, 'UTF8'), a.encrypted, a.trace_id, a.producer_sub,
          a.trace_context, a.headers, a.priority, statement_timestamp() + a.ttl::float8 * interval '1 millisecond',
          coalesce(a.pushed_at::timestamptz, statement_timestamp()),
          coalesce(a.due_at::timestamptz, statement_timestamp() + a.delay::float8 * interval '1 millisecond')
        from unnest(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) as a (partition_id, message_id, transaction_id, payload, encrypted, trace_id,
          producer_sub, trace_context, headers, priority, ttl, pushed_at, due_at, delay)""";
    private static final String DUE_BY = """
        select from unnest(?, ?) as a (partition_id, due_at)
        cross join lateral (select from lockstep.delayed_message d
                            where d.partition_id = a.partition_id and d.due_at <= a.due_at::timestamptz limit 1) d""";
    private static final String MARK = """
        update lockstep.partition p
        set has_delayed = true
        from unnest(?) as a (id) cross join lateral %s newest
        where p.ctid = newest.place and not p.has_delayed""".formatted(Newest.of("lockstep.partition", "id", "a.id"));
    /** The test of {@code encrypted} keeps a plan for an empty table from reading and sorting the whole primary key. */
    private static final String FIRST = """
        select p.id, p.queue_id, q.tenant, q.name as queue, p.name as partition, f.messages, f.due_at,
          ceil(extract(epoch from f.due_at - statement_timestamp()) * 1000)::bigint as millis
        from (select partition_id, min(due_at) as due_at, count(*) filter (where due_at <= statement_timestamp()) as messages
              from (select d.partition_id, d.due_at from lockstep.delayed_message d
                    where d.partition_id <> all (?) and d.encrypted in (true, false)
                    order by d.due_at at time zone 'UTC' limit ?) d
              group by partition_id) f
        cross join lateral %s p
        cross join lateral (select * from lockstep.queue where id = p.queue_id offset 0) q
        order by f.due_at""".formatted(Newest.of("lockstep.partition", "id", "f.partition_id"));
    /** Groups the messages first, so that a campaign in few partitions needs few lookups. Sorts by id, which is faster for many. */
    private static final String DUE_EXCLUDING = """
        select p.id, p.queue_id, q.tenant, q.name as queue, p.name as partition, f.messages, f.due_at, 0 as millis
        from (select partition_id, min(due_at) as due_at, count(*) as messages
              from (select d.partition_id, d.due_at from lockstep.delayed_message d
                    where d.due_at at time zone 'UTC' >= ?::timestamptz at time zone 'UTC'
                      and d.due_at at time zone 'UTC' <= statement_timestamp() at time zone 'UTC' and d.encrypted in (true, false)
                    order by d.due_at at time zone 'UTC' offset 0) d
              group by partition_id order by partition_id) f
        cross join lateral %s p
        cross join lateral (select * from lockstep.queue where id = p.queue_id offset 0) q
        where p.queue_id <> all (?)
        order by f.due_at
        limit ?""".formatted(Newest.narrow("lockstep.partition", "id", "f.partition_id", "id", "queue_id", "name"));
    private static final String DUE = "select partition_id, due_at, " + AttributesRepository.WAITING_COLUMNS + """
        from (select d.*, coalesce(sum(octet_length(d.payload) + octet_length(d.transaction_id) + coalesce(octet_length(d.headers), 0))
                  over (order by d.due_at, d.message_id rows between unbounded preceding and 1 preceding), 0) as before
              from unnest(?) as a (id)
              cross join lateral (select * from lockstep.delayed_message where partition_id = a.id and due_at <= statement_timestamp()
                                  order by due_at, message_id limit ?) d) counted
        where before < ?
        order by due_at, message_id""";
    private static final String DELETE = """
        delete from lockstep.delayed_message d
        using unnest(?, ?, ?) as a (partition_id, due_at, message_id)
        cross join lateral (select k.ctid as place from lockstep.delayed_message k
          where k.partition_id = a.partition_id and k.due_at = a.due_at and k.message_id = a.message_id offset 0) found
        where d.ctid = found.place""";
    private static final String DELETE_OF_PARTITIONS = "delete from lockstep.delayed_message where partition_id = any (?)";

    private static final String PARTITION_OF = """
        select p.name
        from lockstep.delayed_message d
        cross join lateral %s p
        cross join lateral (select * from lockstep.queue where id = p.queue_id offset 0) q
        where d.message_id = ? and q.tenant = ? and q.name = ?""".formatted(Newest.of("lockstep.partition", "id", "d.partition_id"));

    /** The cast keeps the indexes by partition out of the plan: they would lead to all its delayed messages. */
    private static final String ONE = " where message_id = ? and partition_id::numeric = ?";

    private static final String MAKE_DUE = "update lockstep.delayed_message set due_at = least(due_at, statement_timestamp())" + ONE;

    private static final String CANCEL = "delete from lockstep.delayed_message" + ONE;

    /** A partition whose first delayed message is due in so many milliseconds, and how many of those that were read are due now. */
    public record Upcoming(long partitionId, long queueId, UUID tenant, PartitionName name, Instant dueAt, long millis, int messages) {
        public Upcoming with(int count) {
            return new Upcoming(partitionId, queueId, tenant, name, dueAt, millis, count);
        }
    }

    /** A message whose delay has ended. */
    public record Due(long partitionId, Instant dueAt, NewMessage message) {
    }

    /** Adds the statements that keep messages until they are due. */
    static void add(Pipeline pipeline, UUID tenant, List<PushDecision.Delayed> all, PayloadCipher cipher) {
        List<NewMessage> messages = all.stream().map(PushDecision.Delayed::message).toList();
        List<StoredPayload> payloads = all.stream()
            .map(one -> one.message().storedPayload(tenant, one.message().messageId(), one.partition().encrypts(), cipher)).toList();
        pipeline.update(MARK, SqlArray.bigints(all.stream().map(one -> one.partition().id()).distinct().toList()));
        pipeline.update(ADD, Written.WAITING.parameters(messages, SqlArray.bigints(all, one -> one.partition().id()),
            SqlArray.uuids(messages, NewMessage::messageId), SqlArray.texts(messages, NewMessage::transactionId),
            SqlArray.bytes(payloads, StoredPayload::utf8), SqlArray.booleans(payloads, StoredPayload::encrypted)));
    }

    /**
     * Adds a statement that fails if a message would pass a delayed one that was due no later. That happens to messages which have waited
     * elsewhere, until the delayed ones of their partition have been appended.
     */
    static void requireNonePassed(Pipeline pipeline, List<PushDecision.Append> appends) {
        Map<Long, Instant> latest = new HashMap<>();
        for (PushDecision.Append append : appends) {
            Instant due = append.message().attributes().dueAt();
            if (due != null) {
                latest.merge(append.partition().id(), due, BinaryOperator.maxBy(Instant::compareTo));
            }
        }
        if (!latest.isEmpty()) {
            pipeline.query(DUE_BY, row -> {
                throw new Refusal(ErrorCode.RETRY, "delayed messages of the partition come first");
            }, SqlArray.bigints(latest.keySet()), SqlArray.instants(latest.values(), due -> due));
        }
    }

    /** Adds the statement that finds the partitions of the messages that are due first, in that order. */
    public Rows<Upcoming> first(Pipeline pipeline, int messages, List<Long> skipped) {
        return pipeline.query(FIRST, DelayedMessageRepository::upcoming, SqlArray.bigints(skipped), messages);
    }

    /** The partitions with messages that have become due since an instant, the longest due first, without those of some queues. */
    public List<Upcoming> dueExcluding(Instant from, List<Long> queueIds, int partitions) {
        return select(DUE_EXCLUDING, DelayedMessageRepository::upcoming, from, SqlArray.bigints(queueIds), partitions).list();
    }

    private static Upcoming upcoming(ResultSet row) throws SQLException {
        return new Upcoming(row.getLong("id"), row.getLong("queue_id"), Columns.uuid(row, "tenant"),
            new PartitionName(row.getString("queue"), row.getString("partition")), Columns.instant(row, "due_at"), row.getLong("millis"),
            row.getInt("messages"));
    }

    /** How many messages a transaction takes from each partition, if it covers this many partitions. */
    public static int messagesPerPartition(int partitions) {
        return 1 + MAX_MESSAGES / Math.max(1, partitions);
    }

    /** The first messages of locked partitions that are due, in order. */
    public List<Due> due(PushState locked, ReadMemory memory) {
        Map<Long, PartitionName> names = new HashMap<>();
        locked.partitions().forEach((name, partition) -> names.put(partition.id(), name));
        return PayloadRows.read(this, new Pipeline(), memory, DUE, AttributesRepository.WAITING_BYTES,
            (row, payload) -> new Due(row.getLong("partition_id"), Columns.instant(row, "due_at"),
                AttributesRepository.waiting(row, payload, Objects.requireNonNull(names.get(row.getLong("partition_id"))), null)),
            SqlArray.bigints(names.keySet()), messagesPerPartition(names.size()), MAX_BYTES);
    }

    public void delete(Pipeline pipeline, List<Due> all) {
        pipeline.update(DELETE, SqlArray.bigints(all, Due::partitionId), SqlArray.instants(all, Due::dueAt),
            SqlArray.uuids(all, due -> due.message().messageId()));
    }

    /** The partition in which a message of a queue waits. Locks nothing. */
    public Optional<PartitionName> partitionOf(UUID tenant, String queue, UUID messageId) {
        return select(PARTITION_OF, row -> new PartitionName(queue, row.getString("name")), messageId, tenant, queue).first();
    }

    /** Ends the delay of a message of a locked partition. False if it is not there. */
    public boolean makeDue(long partitionId, UUID messageId) {
        return changes(MAKE_DUE, partitionId, messageId);
    }

    /** Deletes a message of a locked partition. False if it is not there. */
    public boolean cancel(long partitionId, UUID messageId) {
        return changes(CANCEL, partitionId, messageId);
    }

    /** Adds the statement that does the same. */
    public static void cancel(Pipeline pipeline, long partitionId, UUID messageId) {
        pipeline.update(CANCEL, messageId, partitionId);
    }

    private boolean changes(String statement, long partitionId, UUID messageId) {
        return change(statement, messageId, partitionId).count() > 0;
    }

    /** Adds the statement that deletes all delayed messages of locked partitions. */
    public static void deleteOfPartitions(Pipeline pipeline, List<Long> partitionIds) {
        pipeline.update(DELETE_OF_PARTITIONS, SqlArray.bigints(partitionIds));
    }

    /** How many messages of a queue are delayed. */
    public long count(long queueId) {
        return entities.createQuery("""
            select count(d) from Partition p join DelayedMessage d on d.partitionId = p.id
            where p.queueId = :queue and p.hasDelayed = true""", Long.class).setParameter("queue", queueId).getSingleResult();
    }
}
