package dev.lockstep.message;

import dev.lockstep.message.AttributesRepository.Written;
import dev.lockstep.message.NewMessage.StoredPayload;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.ReservedPayload;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.json.ReadMemory;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.queue.EncryptedQueueRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Messages that are buffered during push maintenance, until they are stored in their order. A buffer may hold hundreds of thousands, so
 * each batch is read from an index and reads no further than its own end.
 */
@ApplicationScoped
public class BufferedMessageRepository extends PipelineRepository {
    /** The ids, which are the order, are assigned in the order of the arrays. */
    private static final String ADD = """
        insert into lockstep.buffered_message (tenant, queue_name, partition_name, message_id, transaction_id, payload, encrypted,
          trace_id, producer_sub, trace_context, headers, priority, expires_at, pushed_at, due_at)
        select ?, a.queue_name, a.partition_name, a.message_id, a.transaction_id, a.payload, a.encrypted, a.trace_id, a.producer_sub,
          a.trace_context, a.headers, a.priority, statement_timestamp() + a.ttl::float8 * interval '1 millisecond',
          coalesce(a.pushed_at::timestamptz, statement_timestamp()),
          coalesce(a.due_at::timestamptz, statement_timestamp() + a.delay::float8 * interval '1 millisecond')
        from unnest(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) with ordinality as a (queue_name, partition_name, message_id,
          transaction_id, payload, encrypted, trace_id, producer_sub, trace_context, headers, priority, ttl, pushed_at, due_at, delay,
          place)
        order by a.place""";

    /** Locks the switch of push maintenance: one node at a time stores buffered messages, and the switch stays as it is until then. */
    private static final String TAKE_TOKEN = """
        select is_on from lockstep.system_switch where name = 'push_maintenance' for update skip locked""";

    /** Jumps from tenant to tenant in the index. */
    private static final String TENANTS = """
        with recursive t as (
            (select b.tenant from lockstep.buffered_message b order by b.tenant limit 1)
            union all
            select (select b.tenant from lockstep.buffered_message b where b.tenant > t.tenant order by b.tenant limit 1)
            from t where t.tenant is not null)
        select tenant from t where tenant is not null""";

    private static final String FIRST_PARTITIONS = """
        select distinct b.queue_name, b.partition_name
        from (select b.queue_name, b.partition_name from lockstep.buffered_message b
              where b.tenant::text = ?::text
                and not exists (select from unnest(?, ?) as x (queue_name, partition_name)
                                where x.queue_name = b.queue_name and x.partition_name = b.partition_name)
              order by b.id
              limit ?) b""";

    /** The first rows of some partitions that together have at most so many bytes of payload, but at least one row. */
    private static final String NEXT = "select id, queue_name, partition_name, coalesce(due_at, pushed_at) as due, "
        + AttributesRepository.WAITING_COLUMNS + """
        from (select s.*, row_number() over (order by s.id) as place,
                  sum(octet_length(s.payload) + octet_length(s.transaction_id) + coalesce(octet_length(s.headers), 0))
                      over (order by s.id) as bytes
              from unnest(?, ?) as a (queue_name, partition_name)
              cross join lateral (select b.* from lockstep.buffered_message b
                                  where b.tenant = ? and b.queue_name = a.queue_name and b.partition_name = a.partition_name
                                  order by b.id limit ?) s) counted
        where place = 1 or bytes <= ?
        order by id""";

    private static final String STILL_THERE = "select count(*) as n from lockstep.buffered_message where id = any (?)";
    private static final String DELETE = "delete from lockstep.buffered_message where id = any (?)";
    private static final String DELETE_OF_QUEUE = "delete from lockstep.buffered_message where tenant = ? and queue_name = ?";

    /** Messages of one transaction. */
    private static final int MAX_MESSAGES = 500;
    /** Bytes of payload of one transaction, unless a single message has more. */
    private static final long MAX_BYTES = 8L * 1024 * 1024;

    /** A buffered message; the ids are the order. */
    public record Buffered(long id, NewMessage message) {
    }

    @Inject
    private PayloadCipher cipher;

    /** Which of these queues encrypt payloads. */
    public Set<String> encryptingQueues(UUID tenant, List<String> queues) {
        return Set.copyOf(runAlone(pipeline -> EncryptedQueueRepository.among(pipeline, tenant, queues)).list());
    }

    /** Adds the statement that buffers messages of a tenant, in their order. They have ids. */
    public void add(Pipeline pipeline, UUID tenant, List<NewMessage> messages, Set<String> encryptingQueues) {
        if (messages.isEmpty()) {
            return;
        }
        List<StoredPayload> payloads = messages.stream()
            .map(message -> message.storedPayload(tenant, message.messageId(), encryptingQueues.contains(message.queue()), cipher))
            .toList();
        pipeline.update(ADD, Written.WAITING.parameters(messages, tenant, SqlArray.texts(messages, NewMessage::queue),
            SqlArray.texts(messages, NewMessage::partition), SqlArray.uuids(messages, NewMessage::messageId),
            SqlArray.texts(messages, NewMessage::transactionId), SqlArray.texts(payloads, StoredPayload::text),
            SqlArray.booleans(payloads, StoredPayload::encrypted)));
    }

    /** The tenants that have buffered messages. */
    public List<UUID> tenants() {
        return select(TENANTS, row -> Columns.uuid(row, "tenant")).list();
    }

    /**
     * Adds the statement that makes this transaction the only one that stores buffered messages. It returns whether push maintenance is on,
     * or no row while another node has the token.
     */
    public Rows<Boolean> takeToken(Pipeline pipeline) {
        return pipeline.query(TAKE_TOKEN, row -> row.getBoolean("is_on"));
    }

    /** The partitions of a tenant's first messages, without some. */
    public List<PartitionName> firstPartitions(UUID tenant, Collection<PartitionName> skipped) {
        return select(FIRST_PARTITIONS, row -> new PartitionName(row.getString("queue_name"), row.getString("partition_name")), tenant,
            SqlArray.texts(skipped, PartitionName::queue), SqlArray.texts(skipped, PartitionName::partition), MAX_MESSAGES).list();
    }

    /** Adds the statement that reads the first messages of some partitions. */
    public PayloadRows<Buffered> next(Pipeline pipeline, UUID tenant, List<PartitionName> partitions, ReadMemory memory) {
        return new PayloadRows<>(pipeline, memory, NEXT, AttributesRepository.WAITING_BYTES, BufferedMessageRepository::buffered,
            SqlArray.texts(partitions, PartitionName::queue), SqlArray.texts(partitions, PartitionName::partition), tenant,
            Math.max(1, MAX_MESSAGES / partitions.size()), MAX_BYTES);
    }

    private static Buffered buffered(ResultSet row, ReservedPayload payload) throws SQLException {
        return new Buffered(row.getLong("id"),
            AttributesRepository.waiting(row, payload, new PartitionName(row.getString("queue_name"), row.getString("partition_name")),
                Columns.instant(row, "due")));
    }

    /** Adds the statement that counts how many of these messages still exist. */
    public Rows<Integer> stillThere(Pipeline pipeline, List<Buffered> messages) {
        return pipeline.query(STILL_THERE, row -> row.getInt("n"), SqlArray.bigints(messages, Buffered::id));
    }

    /** Adds the statement that deletes messages that were stored. */
    public void delete(Pipeline pipeline, List<Buffered> messages) {
        pipeline.update(DELETE, SqlArray.bigints(messages, Buffered::id));
    }

    /** Adds the statement that deletes the messages of a queue. */
    public Rows<Void> deleteOfQueue(Pipeline pipeline, UUID tenant, String queue) {
        return pipeline.update(DELETE_OF_QUEUE, tenant, queue);
    }

    public long count() {
        return entities.createQuery("select count(b) from BufferedMessage b", Long.class).getSingleResult();
    }
}
