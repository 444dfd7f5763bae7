package dev.lockstep.browse;

import dev.lockstep.message.MessageIds;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.RowReader;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.TransactionIds;
import dev.lockstep.platform.json.WireTime;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * Searches for names and ids. Queues and groups are few, so any part of their names counts. Partitions, timers and keys are found by the
 * beginning of their names, for which their primary keys are enough: one look for each queue or namespace.
 */
@ApplicationScoped
public class SearchRepository extends PipelineRepository {
    private static final String QUEUES = """
        select name from lockstep.queue where tenant = ? and name ~ ? order by length(name), name limit ?""";

    private static final String GROUPS = """
        select g.name from lockstep.consumer_group g join lockstep.queue q on q.id = g.queue_id
        where q.tenant = ? and g.name ~ ?
        group by g.name order by length(g.name), g.name limit ?""";

    /** Names are compared byte by byte, and no character follows U+10FFFF. */
    private static final String BEGINS = "%1$s >= s.text and %1$s < s.text || U&'\\+10FFFF'";

    private static final String PARTITIONS = """
        with s as (select ?::text collate "C" as text)
        select q.name as queue, p.name as partition, p.id
        from s
        join lockstep.queue q on q.tenant = ?
        cross join lateral (
            select v.id, v.name from lockstep.partition v where v.queue_id = q.id and %s order by v.name limit ?) p
        order by length(p.name), p.name, q.name
        limit ?""".formatted(BEGINS.formatted("v.name"));

    /** Finds each queue or namespace from the one before it, so that the number of rows does not matter. */
    private static final String OWNERS = """
        with recursive s as (select ?::text collate "C" as text),
        owner (name) as (
            (select %1$s from %2$s where tenant = ? order by %1$s limit 1)
            union all
            select (select t.%1$s from %2$s t where t.tenant = ? and t.%1$s > o.name order by t.%1$s limit 1)
            from owner o where o.name is not null)
        """;

    private static final String TIMERS = OWNERS.formatted("queue_name", "lockstep.timer") + """
        select t.queue_name, t.timer_key, t.deliver_at
        from s
        cross join owner o
        cross join lateral (
            select * from lockstep.timer k where k.tenant = ? and k.queue_name = o.name and %s order by k.timer_key limit ?) t
        order by length(t.timer_key), t.timer_key, t.queue_name
        limit ?""".formatted(BEGINS.formatted("k.timer_key"));

    private static final String KEYS = OWNERS.formatted("namespace", "lockstep.kv") + """
        select t.namespace, t.key
        from s
        cross join owner o
        cross join lateral (
            select * from lockstep.kv k where k.tenant = ? and k.namespace = o.name and %s
                and coalesce(k.expires_at > clock_timestamp(), true) order by k.key limit ?) t
        order by length(t.key), t.key, t.namespace
        limit ?""".formatted(BEGINS.formatted("k.key"));

    /**
     * Searches some partitions, the newest first. The id of a message begins with the instant at which it was stored, which leads to its
     * place in a partition; only messages that were stored in maintenance or by a timer may have an earlier one. They are found by their
     * transactionId.
     */
    private static final String MESSAGES = """
        with part as materialized (
            select p.id, q.name as queue, p.name, p.log_start, p.next_offset, p.created_at, p.last_created_at
            from lockstep.partition p join lockstep.queue q on q.id = p.queue_id and q.tenant = ?
            where p.id < ?
            order by p.id desc
            limit ?
        ), sought as materialized (
            select cast(? as text) as transaction_id, cast(? as uuid) as message_id, cast(? as timestamptz) as stored_at
        ), found as (
            select p.id, p.queue, p.name, m.message_offset
            from part p cross join sought s
            cross join lateral (select m.message_offset from lockstep.message m where m.message_offset >= p.log_start and %s offset 0) m
            union
            select p.id, p.queue, p.name, m.message_offset
            from sought s
            join part p on p.last_created_at >= s.stored_at and p.created_at <= s.stored_at + interval '1 second'
                and p.next_offset > p.log_start
            cross join lateral (
                select n.message_offset, n.message_id from lockstep.message n
                where n.partition_id = p.id
                  and n.message_offset >= lockstep.first_offset_since(p.id, p.log_start, p.next_offset, s.stored_at)
                order by n.message_offset
                limit 100) m
            where m.message_id = s.message_id
        )
        select e.last_id, f.queue, f.name, f.id, m.transaction_id, m.message_id, f.message_offset, m.created_at
        from (select case when count(*) = ? then min(id) else 0 end as last_id from part) e
        left join found f on true
        left join lateral (select * from lockstep.message where partition_id = f.id and message_offset = f.message_offset offset 0) m on true
        order by m.created_at desc
        limit ?""".formatted(TransactionIds.same("m", "p.id", "s.transaction_id"));

    private static final String DELAYED = """
        with s as materialized (select ?::uuid as tenant, ?::text as transaction_id, ?::uuid as message_id)
        select q.name as queue, p.name as partition, d.transaction_id, d.message_id, d.due_at
        from s
        cross join lateral (
          select k.partition_id, k.transaction_id, k.message_id, k.due_at from lockstep.delayed_message k where k.message_id = s.message_id
          union
          select k.partition_id, k.transaction_id, k.message_id, k.due_at
          from (select v.id from lockstep.queue o join lockstep.partition v on v.queue_id = o.id and v.has_delayed
                where o.tenant = s.tenant offset 0) v
          cross join lateral (select * from lockstep.delayed_message k where %s offset 0) k) d
        cross join lateral (select name, queue_id from lockstep.partition where id = d.partition_id offset 0) p
        cross join lateral (select name, tenant from lockstep.queue where id = p.queue_id offset 0) q
        where q.tenant = s.tenant
        order by d.due_at, d.message_id
        limit ?""".formatted(TransactionIds.same("k", "v.id", "s.transaction_id"));

    /** Of each kind. */
    static final int MAX_RESULTS = 20;

    /** @param lastPartition the partition to go on behind, 0 if all are searched */
    record Messages(List<FoundMessage> found, long lastPartition) {
    }

    private record Row(long lastPartition, FoundMessage message) {
    }

    public record FoundPartition(String queue, String partition, String partitionId) {
    }

    public record FoundMessage(String queue, String partition, String partitionId, String transactionId, UUID messageId, long offset,
                               String createdAt) {
    }

    public record FoundDelayed(String queue, String partition, String transactionId, UUID messageId, String dueAt) {
    }

    public record FoundTimer(String queue, String timerKey, String deliverAt) {
    }

    public record FoundKey(String namespace, String key) {
    }

    private <T> List<T> list(long millis, String sql, RowReader<T> reader, Object... values) {
        Pipeline pipeline = Pipeline.ofSearches().joiningQueues();
        pipeline.query("select set_config('statement_timeout', ?, true)", row -> null, Long.toString(millis));
        Rows<T> rows = pipeline.query(sql, reader, values);
        run(pipeline);
        return rows.list();
    }

    List<String> queues(UUID tenant, String text, long millis) {
        return list(millis, QUEUES, row -> row.getString("name"), tenant, NameSearch.pattern(text), MAX_RESULTS);
    }

    List<String> groups(UUID tenant, String text, long millis) {
        return list(millis, GROUPS, row -> row.getString("name"), tenant, NameSearch.pattern(text), MAX_RESULTS);
    }

    List<FoundPartition> partitions(UUID tenant, String text, long millis) {
        return list(millis, PARTITIONS, row -> new FoundPartition(row.getString("queue"), row.getString("partition"), row.getString("id")),
            text, tenant, MAX_RESULTS, MAX_RESULTS);
    }

    List<FoundTimer> timers(UUID tenant, String text, long millis) {
        return list(millis, TIMERS, row -> new FoundTimer(row.getString("queue_name"), row.getString("timer_key"),
            WireTime.micros(Columns.instant(row, "deliver_at"))), text, tenant, tenant, tenant, MAX_RESULTS,
            MAX_RESULTS);
    }

    /** @param messageId null if the text is no id */
    List<FoundDelayed> delayed(UUID tenant, String transactionId, UUID messageId, long millis) {
        return list(millis, DELAYED, row -> new FoundDelayed(row.getString("queue"), row.getString("partition"),
            row.getString("transaction_id"), Columns.uuid(row, "message_id"), WireTime.micros(Columns.instant(row, "due_at"))),
            tenant, transactionId, messageId, MAX_RESULTS);
    }

    List<FoundKey> keys(UUID tenant, String text, long millis) {
        return list(millis, KEYS, row -> new FoundKey(row.getString("namespace"), row.getString("key")), text, tenant, tenant, tenant,
            MAX_RESULTS, MAX_RESULTS);
    }

    /**
     * Searches partitions for a message.
     *
     * @param messageId null if the text is no id
     * @param before only partitions with a lower id
     * @param partitions how many
     */
    Messages messages(UUID tenant, String transactionId, UUID messageId, long before, int partitions, long millis) {
        List<Row> rows = list(millis, MESSAGES, row -> new Row(row.getLong("last_id"), row.getString("id") == null ? null
            : new FoundMessage(row.getString("queue"), row.getString("name"), row.getString("id"), row.getString("transaction_id"),
                Columns.uuid(row, "message_id"), row.getLong("message_offset"), WireTime.micros(Columns.instant(row, "created_at")))),
            tenant, before, partitions, transactionId, messageId, messageId == null ? null : MessageIds.storedAt(messageId), partitions,
            MAX_RESULTS);
        return new Messages(rows.stream().map(Row::message).filter(Objects::nonNull).toList(), rows.get(0).lastPartition());
    }
}
