package dev.lockstep.browse;

import dev.lockstep.browse.QueueViews.Consumed;
import dev.lockstep.browse.QueueViews.PartitionDetail;
import dev.lockstep.browse.QueueViews.QueueDetail;
import dev.lockstep.browse.QueueViews.QueueOutline;
import dev.lockstep.browse.QueueViews.Sizes;
import dev.lockstep.browse.QueueViews.Usage;
import dev.lockstep.group.Backlog;
import dev.lockstep.group.Cohorts;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.message.StoredMessages;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.queue.Queue;
import dev.lockstep.queue.QueueFilter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.TypedQuery;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads queues and what they hold. Nothing is locked, and no message is counted: offsets are dense, so a number of messages is the
 * difference of two offsets, and bytes are the number of messages times the mean size of a few.
 */
@ApplicationScoped
public class QueueBrowseRepository extends PipelineRepository {
    /** Queues that one response lists at most. */
    public static final int MAX_QUEUES = 10_000;
    private static final int MAX_SIZES = 10_000;

    /** Bytes of a stored message: its long columns as stored (compressed), and 130 for header, other columns and two index entries. */
    private static final String BYTES = "pg_column_size(payload) + pg_column_size(transaction_id) + 130";

    /** Follows {@link Cohorts}: the partitions of each queue, added up. */
    static final String PARTITION_SUMS = """
        (select queue_id, sum(partitions)::bigint as partitions,
                sum(partitions) filter (where next_offset > log_start)::bigint as non_empty, sum(stored)::bigint as total,
                sum(%s)::bigint as unread
         from part p group by queue_id)""".formatted(Backlog.UNREAD);

    /** The mean size of a message of queue {@code q} is that of the newest four of each of eight partitions. */
    static final String MEAN_BYTES = """
        (select avg(m.bytes)::bigint
         from (select p.id, p.log_start from lockstep.partition p where p.queue_id = q.id and p.next_offset > p.log_start limit 8) p
         cross join lateral (
             select %s as bytes from lockstep.message
             where partition_id = p.id and message_offset >= p.log_start
             order by message_offset desc
             limit 4) m)""".formatted(BYTES);

    private static final String SUMMARIES = Cohorts.of("p.queue_id = any (?)").forSums() + BacklogRepository.SLOWEST_OF_QUEUE + """
        select q.id, coalesce(t.partitions, 0) as partitions, coalesce(t.non_empty, 0) as non_empty, coalesce(t.total, 0) as total,
               coalesce(s.unsettled, t.unread, 0) as unsettled, coalesce(s.leased, 0) as leased, coalesce(%s, 0) as bytes,
               (select count(*) from lockstep.dead_letter d where d.queue_id = q.id) as dead_letters
        from unnest(?) with ordinality as q (id, place)
        left join %s t on t.queue_id = q.id
        left join slowest s on s.queue_id = q.id
        order by q.place""".formatted(MEAN_BYTES, PARTITION_SUMS);

    /** Joins the first and the last message of partition {@code p}, with their sizes. */
    private static final String FIRST_AND_LAST = """
        left join lateral (
            select created_at, %1$s as bytes
            from lockstep.message where partition_id = p.id and message_offset = p.log_start and p.log_start < p.next_offset) first on true
        left join lateral (
            select created_at, %1$s as bytes
            from lockstep.message where partition_id = p.id and message_offset >= p.log_start
            order by message_offset desc limit 1) last on true
        """.formatted(BYTES);

    private static final String PARTITIONS = Backlog.inPartitions("""
        p.id = any (array(select i.id from lockstep.partition i where i.queue_id = ? order by i.name limit ? offset ?))""")
        + BacklogRepository.SLOWEST_OF_PARTITION + """
        select p.id, p.name, p.created_at, p.stored as total,
               coalesce(b.unsettled, %s) as unsettled, coalesce(b.leased, 0) as leased, l.dead_letters,
               coalesce(c.consumed, 0) as consumed, c.consumed_at, first.created_at as oldest, last.created_at as newest,
               greatest(p.created_at, p.last_created_at, c.consumed_at, c.leased_at) as last_activity,
               coalesce(p.stored * (first.bytes + last.bytes) / 2, 0) as bytes
        from part p
        left join slowest b on b.partition_id = p.id
        cross join lateral (select count(*) as dead_letters from lockstep.dead_letter d where d.partition_id + 0 = p.id) l
        cross join lateral (
            select sum(%s)::bigint as consumed, max(last_consumed_at) as consumed_at, max(lease_acquired_at) as leased_at
            from lockstep.cursor k where partition_id = p.id) c
        """.formatted(Backlog.UNREAD, SharedCursors.settledCount("k")) + FIRST_AND_LAST + "order by p.name";

    private static final String LANES = """
        select q.public_id, q.name, q.created_at, (select count(*) from lockstep.partition p where p.queue_id = q.id) as partitions
        from lockstep.queue q
        where q.tenant = ?
        order by q.name
        limit ? offset ?""";

    private static final String SIZES = """
        select p.name, coalesce(p.stored * (first.bytes + last.bytes) / 2, 0) as bytes
        from (select id, name, log_start, next_offset, %s as stored from lockstep.partition v where queue_id = ? order by name limit ?) p
        """.formatted(StoredMessages.count("v")) + FIRST_AND_LAST + "order by p.name";

    private static final String KV_USAGE = """
        select (select count(*) from lockstep.kv where tenant = ?) as rows, avg(s.bytes) as bytes
        from (select octet_length(key) + octet_length(value) as bytes from lockstep.kv where tenant = ? limit 10000) s""";

    private static final String TIMER_USAGE = """
        select (select count(*) from lockstep.timer where tenant = ?) as rows, avg(s.bytes) as bytes
        from (select octet_length(timer_key) + octet_length(payload) as bytes from lockstep.timer where tenant = ? limit 10000) s""";

    Optional<Queue> find(UUID tenant, String name) {
        return entities.createQuery("select q from Queue q where q.tenant = :tenant and q.name = :name", Queue.class)
            .setParameter("tenant", tenant).setParameter("name", name).getResultStream().findFirst();
    }

    /** @throws Refusal not_found if there is no such queue */
    Queue require(UUID tenant, String name) {
        return find(tenant, name).orElseThrow(() -> new Refusal(ErrorCode.NOT_FOUND, "Queue not found"));
    }

    /** A page of the filter's queues, in name order. */
    public Listed<QueueSummary> summaries(UUID tenant, QueueFilter filter, Page page) {
        Map<String, String> asked = new TreeMap<>();
        asked.put("name", filter.queue());
        asked.put("namespace", filter.namespace());
        asked.put("task", filter.task());
        asked.values().removeIf(Objects::isNull);
        TypedQuery<Queue> query = entities.createQuery("select q from Queue q where q.tenant = :tenant"
            + asked.keySet().stream().map(" and q.%1$s = :%1$s"::formatted).collect(Collectors.joining()) + " order by q.name", Queue.class);
        asked.forEach(query::setParameter);
        Listed<Queue> queues = Listed.of(query.setParameter("tenant", tenant)
            .setFirstResult((int) Math.min(page.offset(), Integer.MAX_VALUE)).setMaxResults((int) page.limit() + 1).getResultList(), page.limit());
        return new Listed<>(summaries(queues.rows()), queues.truncated());
    }

    private List<QueueSummary> summaries(List<Queue> queues) {
        Map<Long, Queue> byId = queues.stream().collect(Collectors.toMap(Queue::id, Function.identity()));
        SqlArray ids = SqlArray.bigints(queues, Queue::id);
        return searchQueues(SUMMARIES, row -> QueueSummary.of(byId.get(row.getLong("id")), row.getLong("partitions"),
            row.getLong("non_empty"), counts(row), row.getLong("bytes")), ids, ids).list();
    }

    static QueueCounts counts(ResultSet row) throws SQLException {
        return QueueCounts.of(row.getLong("total"), row.getLong("unsettled"), row.getLong("leased"), row.getLong("dead_letters"));
    }

    /** Empty when there is no such queue. The page is that of its partitions. */
    public Optional<QueueDetail> detail(UUID tenant, String name, Page page) {
        return find(tenant, name).map(queue -> {
            Rows<PartitionDetail> partitions = search(PARTITIONS, row -> new PartitionDetail(row.getString("id"),
                row.getString("name"), micros(row, "created_at"), counts(row),
                new Consumed(row.getLong("consumed"), micros(row, "consumed_at")), micros(row, "last_activity"), micros(row, "oldest"),
                micros(row, "newest"), row.getLong("bytes")), queue.id(), page.limit(), page.offset());
            return QueueDetail.of(summaries(List.of(queue)).get(0), partitions.list());
        });
    }

    private static String micros(ResultSet row, String column) throws SQLException {
        return WireTime.micros(Columns.instant(row, column));
    }

    /** A page of the tenant's queues, with nothing but the numbers of their partitions. */
    Listed<QueueOutline> lanes(UUID tenant, Page page) {
        return Listed.of(search(LANES, row -> new QueueOutline(Columns.uuid(row, "public_id"), row.getString("name"),
            row.getString("name"), row.getLong("partitions"), micros(row, "created_at")), tenant, page.limit() + 1, page.offset()).list(),
            page.limit());
    }

    Sizes sizes(Queue queue) {
        Map<String, Long> sizes = new LinkedHashMap<>();
        search(SIZES, row -> sizes.put(row.getString("name"), row.getLong("bytes")), queue.id(), MAX_SIZES + 1);
        boolean truncated = sizes.size() > MAX_SIZES;
        sizes.keySet().stream().skip(MAX_SIZES).findFirst().ifPresent(sizes::remove);
        return new Sizes(queue.name(), sizes, truncated ? Boolean.TRUE : null);
    }

    private record RowUsage(long rows, long bytes) {
        static RowUsage of(ResultSet row) throws SQLException {
            return new RowUsage(row.getLong("rows"), Math.round(row.getLong("rows") * row.getDouble("bytes")));
        }
    }

    Usage usage(UUID tenant) {
        Pipeline pipeline = Pipeline.ofSearches();
        Rows<RowUsage> kv = pipeline.query(KV_USAGE, RowUsage::of, tenant, tenant);
        Rows<RowUsage> timers = pipeline.query(TIMER_USAGE, RowUsage::of, tenant, tenant);
        run(pipeline);
        RowUsage ofKv = kv.first().orElseThrow();
        RowUsage ofTimers = timers.first().orElseThrow();
        return new Usage(ofKv.rows(), ofKv.bytes(), ofTimers.rows(), ofTimers.bytes());
    }
}
