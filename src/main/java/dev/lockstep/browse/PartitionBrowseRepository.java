package dev.lockstep.browse;

import dev.lockstep.browse.PartitionViews.BlockingMessage;
import dev.lockstep.browse.PartitionViews.GroupView;
import dev.lockstep.browse.PartitionViews.LastError;
import dev.lockstep.browse.PartitionViews.LeaseView;
import dev.lockstep.browse.PartitionViews.OpenView;
import dev.lockstep.browse.PartitionViews.PartitionView;
import dev.lockstep.browse.PartitionViews.State;
import dev.lockstep.browse.PartitionViews.Work;
import dev.lockstep.filter.WhereParser;
import dev.lockstep.group.AtWork;
import dev.lockstep.group.Backlog;
import dev.lockstep.message.PartitionName;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Listed;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Reads one partition and what its groups do with it. Nothing is locked. */
@ApplicationScoped
public class PartitionBrowseRepository extends PipelineRepository {
    private static final int MAX_GROUPS = 1000;

    private static final String PARTITION = """
        select p.id, q.name as queue, p.name as partition, p.log_start, p.next_offset, nullif(p.last_created_at, 'epoch') as pushed_at
        from lockstep.partition p join lockstep.queue q on q.id = p.queue_id
        where p.id = ? and q.tenant = ?""";

    /** Until when the queue {@code q} holds back the message {@code m} of the partition {@code p}; null if it holds none back. */
    static final String HELD_UNTIL = """
        greatest(case when q.delayed_processing > 0 then m.created_at + make_interval(secs => least(q.delayed_processing, 3155760000)) end,
          case when q.window_buffer > 0 then p.last_created_at + make_interval(secs => least(q.window_buffer, 3155760000)) end)""";

    /** The delay of a failed message, delayed processing and the window buffer all hold back the next message. */
    private static final String GROUPS = Backlog.inPartitions("p.id = ?") + """
        select b.consumer_group, b.next_read, b.unsettled, b.lease_id, greatest(c.lease_start, b.next_read) as lease_from, c.lease_end,
               c.lease_acquired_at, c.lease_until, coalesce(c.retries_used, 0) as retries_used,
               least(q.retry_limit, 9223372036854775806) + 1 as attempts,
               case when c.attempt_offset = b.next_read then c.attempt_count else 0 end as deliveries,
               case when c.attempt_offset = b.next_read and c.expired_offset = b.next_read then c.expired_count else 0 end as expired,
               q.max_deliveries, b.last_consumed_at, b.leased, b.retrying, w.retry_at,
          (select g.message_filter from lockstep.consumer_group g where g.queue_id = q.id and g.name = b.consumer_group) as message_filter,
               b.is_shared or not q.ordered and p.name = 'Default' and b.lease_id is null and f.partition_id is null and not exists (
                   select from lockstep.consumer_group g where g.queue_id = q.id and g.name = b.consumer_group and g.conflation) as is_work,
               case when h.until > clock_timestamp() then h.until end as next_attempt_at,
               m.transaction_id, m.message_id, m.created_at, f.error, f.message_offset as failed_offset, f.attempt as failed_attempt,
               f.failed_at, f.detail,
               exists (select from lockstep.pause z where z.queue_id = b.queue_id and coalesce(z.partition_id = b.partition_id, true)
                       and coalesce(z.consumer_group = b.consumer_group, true) and coalesce(z.until > clock_timestamp(), true)) as is_paused,
               coalesce(l.leased, 0) + l.leased_open >= q.max_leased and q.max_leased > 0
                   or q.rate_limit > 0 and l.full_at > clock_timestamp() + make_interval(secs => q.rate_interval * (1 - 1.0 / q.rate_limit))
                   as is_limited,
               (select count(*) from lockstep.dead_letter d where d.partition_id = b.partition_id and d.message_offset >= 0
                                                     and d.consumer_group = b.consumer_group) as dead_letters,
               array(select d.message_offset from lockstep.dead_letter d
                     where d.partition_id = b.partition_id and d.message_offset >= 0 and d.consumer_group = b.consumer_group
                     order by d.message_offset desc limit 200) as dead_letter_offsets
        from backlog b
        join part p on p.id = b.partition_id
        join lockstep.queue q on q.id = b.queue_id
        left join lockstep.cursor c on c.partition_id = b.partition_id and c.consumer_group = b.consumer_group
        left join lateral (select * from lockstep.message where partition_id = b.partition_id and message_offset = b.next_read offset 0) m
            on b.unsettled > 0
        left join lockstep.failed_attempt f on f.partition_id = b.partition_id and f.consumer_group = b.consumer_group
            and (f.message_offset = b.next_read or f.message_offset > b.next_read and c.retries_used > 0)
        cross join lateral (
            select min(o.due_at) as retry_at
            from lockstep.open_message o
            where o.partition_id = b.partition_id and o.consumer_group = b.consumer_group and o.message_offset >= p.log_start
              and o.attempts > 0 and o.lease_id is null and o.due_at > clock_timestamp()) w
        cross join lateral (
            select greatest(c.not_before, %s) as until) h
        left join lateral (
            select d.full_at,
                (select sum(case when (select g.conflation from lockstep.consumer_group g
                                       where g.queue_id = b.queue_id and g.name = k.consumer_group)
                                 then 1 else k.lease_end - greatest(k.committed, k.lease_start - 1) end)
                 from unnest(d.partition_ids, d.groups) as u (partition_id, consumer_group)
                 join lockstep.cursor k on k.partition_id = u.partition_id and k.consumer_group = u.consumer_group
                 where k.lease_end > k.committed and %s
                   and (q.limit_key not like '/%%' or not exists (
                       select from lockstep.message o where o.partition_id = k.partition_id and o.message_offset = k.lease_start
                       and o.limit_key is distinct from m.limit_key))) as leased,
                   (select count(*)
                    from unnest(d.partition_ids, d.groups) as u (partition_id, consumer_group)
                    join lockstep.open_message k on k.partition_id = u.partition_id and k.consumer_group = u.consumer_group
                    join lockstep.message o on o.partition_id = k.partition_id and o.message_offset = k.message_offset
                    where %s
                      and (q.limit_key not like '/%%' or o.limit_key is not distinct from m.limit_key)) as leased_open
            from lockstep.delivery_limit d
            where d.queue_id = b.queue_id and d.consumer_group = case when q.shared_limits then '' else b.consumer_group end
              and d.limit_key = case q.limit_key when 'queue' then '' when 'partition' then p.name
                  when 'prefix' then coalesce(substring(p.name from '^[^/]*/'), p.name) else '=' || coalesce(m.limit_key::text, '') end) l
            on q.max_leased + q.rate_limit > 0
        order by b.unsettled desc, b.consumer_group
        limit %d""".formatted(HELD_UNTIL, AtWork.cursor("k", "clock_timestamp()"), AtWork.openMessage("k", "clock_timestamp()"),
            MAX_GROUPS + 1);

    private static final String OPEN = """
        select o.*
        from (select * from lockstep.cursor where partition_id = ? and scanned is not null order by consumer_group limit 1000) c
        cross join lateral (
            select o.consumer_group, m.transaction_id, o.attempts, o.lease_id is not null as has_lease,
                   case when o.due_at > clock_timestamp() then o.due_at end as until,
                   left(o.error, 1000) as error, o.message_offset as failed_offset, o.failures as failed_attempt, o.failed_at,
                   null as detail
            from lockstep.open_message o join lockstep.message m on m.partition_id = o.partition_id and m.message_offset = o.message_offset
            where o.partition_id = c.partition_id and o.consumer_group = c.consumer_group and o.attempts > 0
            order by o.message_offset
            limit 25) o
        order by o.failed_offset""";

    /** Empty if the tenant has no such partition. */
    Optional<PartitionView> find(UUID tenant, long partitionId) {
        Pipeline pipeline = Pipeline.ofSearches();
        Map<String, List<OpenView>> open = new HashMap<>();
        pipeline.query(OPEN, row -> open.computeIfAbsent(row.getString("consumer_group"), any -> new ArrayList<>()).add(open(row)),
            partitionId);
        Rows<GroupView> groups = pipeline.query(GROUPS, row -> row.getBoolean("is_work") ? workers(row, open) : group(row), partitionId);
        Rows<PartitionView> partition = pipeline.query(PARTITION, row -> partition(row, Listed.of(groups.list(), MAX_GROUPS)), partitionId,
            tenant);
        run(pipeline);
        return partition.first();
    }

    private static PartitionView partition(ResultSet row, Listed<GroupView> groups) throws SQLException {
        return new PartitionView(row.getString("id"), row.getString("queue"), row.getString("partition"), row.getLong("log_start"),
            row.getLong("next_offset"), micros(row, "pushed_at"), groups.rows(), groups.truncated(), null, null);
    }

    /** The names of a partition and its queue; empty if it does not exist. */
    Optional<PartitionName> name(long partitionId) {
        return entities.createQuery("select q.name, p.name from Partition p join Queue q on q.id = p.queueId where p.id = :id", PartitionName.class)
            .setParameter("id", partitionId).getResultStream().findFirst();
    }

    private static GroupView group(ResultSet row) throws SQLException {
        long waiting = row.getLong("unsettled");
        boolean leased = row.getString("lease_id") != null;
        boolean hasFailed = row.getLong("retries_used") > 0 || row.getObject("failed_offset") != null;
        Instant nextAttemptAt = waiting == 0 || leased ? null : Columns.instant(row, "next_attempt_at");
        LeaseView lease = leased ? new LeaseView(row.getString("lease_id"), row.getLong("lease_from"), row.getLong("lease_end"),
            micros(row, "lease_acquired_at"), micros(row, "lease_until")) : null;
        BlockingMessage next = waiting == 0 ? null : new BlockingMessage(row.getLong("next_read"), row.getString("transaction_id"),
            Columns.uuid(row, "message_id"), micros(row, "created_at"));
        State state = state(waiting, leased, row.getBoolean("is_paused"), hasFailed, nextAttemptAt, row.getBoolean("is_limited"));
        return new GroupView(row.getString("consumer_group"), state.wireName(), row.getLong("next_read"), waiting,
            row.getLong("dead_letters"), Columns.longs(row, "dead_letter_offsets"), lease, row.getLong("deliveries"),
            waiting == 0 ? 0 : row.getLong("retries_used") + (leased ? 1 : 0), row.getLong("attempts"), row.getLong("expired"),
            row.getLong("max_deliveries"), WireTime.micros(nextAttemptAt), micros(row, "last_consumed_at"), next, lastError(row), null,
            row.getLong("leased"), row.getLong("retrying"), where(row));
    }

    /** A group on a work queue. No message is the next one, so none blocks. */
    private static GroupView workers(ResultSet row, Map<String, List<OpenView>> open) throws SQLException {
        String group = row.getString("consumer_group");
        long waiting = row.getLong("unsettled");
        Work work = new Work(row.getLong("leased"), row.getLong("retrying"), open.getOrDefault(group, List.of()));
        Instant delayed = waiting == 0 ? null : Columns.instant(row, "next_attempt_at");
        State state = state(waiting, work.leased() > 0, row.getBoolean("is_paused"), work.retrying() == waiting, delayed,
            row.getBoolean("is_limited"));
        return new GroupView(group, state.wireName(), row.getLong("next_read"), waiting, row.getLong("dead_letters"),
            Columns.longs(row, "dead_letter_offsets"), null, 0, 0, row.getLong("attempts"), 0, row.getLong("max_deliveries"),
            delayed == null ? micros(row, "retry_at") : WireTime.micros(delayed), micros(row, "last_consumed_at"), null, null, work,
            work.leased(), work.retrying(), where(row));
    }

    /** The filter of a row's group as clients write it; null without one. */
    static String where(ResultSet row) throws SQLException {
        String stored = row.getString("message_filter");
        return stored == null ? null : WhereParser.ofStored(stored).text();
    }

    private static OpenView open(ResultSet row) throws SQLException {
        String until = micros(row, "until");
        boolean hasLease = row.getBoolean("has_lease");
        return new OpenView(row.getLong("failed_offset"), row.getString("transaction_id"), row.getLong("attempts"), hasLease ? until : null,
            hasLease ? null : until, lastError(row));
    }

    static State state(long waiting, boolean leased, boolean paused, boolean hasFailed, Instant nextAttemptAt, boolean limited) {
        if (waiting == 0) {
            return State.IDLE;
        }
        if (leased) {
            return State.LEASED;
        }
        if (paused) {
            return State.PAUSED;
        }
        if (limited && nextAttemptAt == null) {
            return State.LIMITED;
        }
        return hasFailed ? State.RETRYING : nextAttemptAt != null ? State.DELAYED : State.READY;
    }

    /** Null if the row of {@code failed_attempt} that was joined is null. */
    static LastError lastError(ResultSet row) throws SQLException {
        return LastError.of(row.getString("error"), row.getLong("failed_offset"), row.getLong("failed_attempt"), micros(row, "failed_at"),
            row.getString("detail"));
    }

    private static String micros(ResultSet row, String column) throws SQLException {
        return WireTime.micros(Columns.instant(row, column));
    }
}
