package dev.lockstep.backlog;

import dev.lockstep.group.Backlog;
import dev.lockstep.group.Cohorts;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.message.CancellationRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.queue.BacklogBound;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Counts for {@code maxBacklog}. Consumers without a group are a reader like any other. */
@NullMarked
@ApplicationScoped
public class SlowestReaderRepository extends PipelineRepository {
    private static final String OVERTAKEN = SharedCursors.overtaken("c", "p.log_start - 1", "");

    /**
     * A count reads all partitions and open messages, the messages between a cursor's marks or among gaps, and the cancelled ones ahead
     * of a cursor. It gets the ids of the partitions, or PostgreSQL might search those of all queues.
     */
    private static final String OF_SMALL_QUEUE = Sql.of("""
        select array(select id from lockstep.partition where queue_id = q.id order by name limit ${fewPartitions}) as ids
        from (select ?::bigint as id) q
        where not ${hasManyPartitions} and not exists (
            select from lockstep.open_message
            where partition_id = (select id from lockstep.partition where queue_id = q.id and name = 'Default' limit 1)
            order by consumer_group, message_offset offset 10000) and not exists (
            select from (select * from lockstep.partition where queue_id = q.id and name = 'Default' limit 1) p
            cross join lateral (select * from lockstep.cursor where partition_id = p.id and marks is not null offset 0) c
            cross join lateral (
                select from ${overtaken} union all select from ${early}
                union all
                select from lockstep.message m where m.partition_id = p.id and m.message_offset > ${defaultMark}
                    and m.message_offset < p.swept_end) m
            offset 10000) and not exists (
            select from (select * from lockstep.partition where queue_id = q.id order by name limit ${fewPartitions}) p
            cross join lateral (
                select from lockstep.message m
                where m.partition_id = p.id and m.only_group is not null and m.message_offset < p.only_group_end and m.message_offset
                    >= greatest(p.log_start, (select min(committed) + 1 from lockstep.cursor where partition_id = p.id)) offset 0) m
            where p.only_group_end > p.log_start
            offset 10000)""")
        .with("fewPartitions", UnfinishedRepository.FEW_PARTITIONS)
        .with("hasManyPartitions", UnfinishedRepository.HAS_MANY_PARTITIONS)
        .with("overtaken", OVERTAKEN)
        .with("early", SharedCursors.early("c", "p.log_start - 1", ""))
        .with("defaultMark", SharedCursors.defaultMark("c"))
        .text();

    private static final String LARGEST = """

        select coalesce((select sum(unsettled) from backlog group by consumer_group order by 1 desc limit 1),
                        (select sum(%s) from part p), 0)::bigint as messages,
            exists (select from part where expiring_end > log_start) as may_expire""".formatted(Backlog.UNREAD);

    private static final String IS_LIVE = "coalesce(m.expires_at > statement_timestamp(), true)";

    /** The first message of each long partition that has not expired. The search goes on where the last one ended. */
    private static final String FIRST_LIVE = """
        select p.id, coalesce((select m.message_offset from lockstep.message m
            where m.partition_id = p.id and m.message_offset >= greatest(p.log_start, w.first) and %s
            order by m.message_offset limit 1), p.next_offset) as first
        from lockstep.partition p left join unnest(?, ?) as w (id, first) on w.id = p.id
        where p.queue_id = ? and p.expiring_end > p.log_start + 100""".formatted(IS_LIVE);

    /** The same as {@link #LARGEST} without expired messages. It reads the others, up to a limit for each reader and partition. */
    private static final String LARGEST_LIVE = Sql.of("""

        select coalesce(max(messages), 0)::bigint as messages
        from (select sum(case when p.expiring_end <= r.next_read then r.unsettled else least(r.unsettled, (select count(*) from (
                  select from lockstep.open_message o
                  cross join lateral (select * from lockstep.message where partition_id = p.id and message_offset = o.message_offset
                                      offset 0) m
                  where o.partition_id = p.id and o.consumer_group = r.consumer_group and ${isLive}
                  union all
                  select from (select m.message_offset, m.expires_at from ${overtaken}
                               union all
                               select m.message_offset, m.expires_at from lockstep.message m
                               where m.partition_id = p.id and m.message_offset >= greatest(r.next_read, ${defaultMark} + 1, w.first)
                                   and ${isAfterMark}
                                 and ${isNotCancelled}) m
                  where ${isLive}
                    and coalesce((select m.message_offset < v.first_offset or m.message_offset = any (v.matches)
                                  from lockstep.filter_verdict v
                                  where v.queue_id = p.queue_id and v.consumer_group = r.consumer_group and v.partition_id = p.id
                                    and v.end_offset > m.message_offset order by v.end_offset limit 1), true)
                  limit ?) live)) end) as messages
              from (select consumer_group, partition_id, next_read, unsettled from backlog
                    union all
                    select null, id, log_start, stored from part where not exists (select from backlog)) r
              join part p on p.id = r.partition_id
              left join lateral (select * from lockstep.cursor where partition_id = p.id and consumer_group = r.consumer_group limit 1) c
                  on true
              left join unnest(?, ?) as w (id, first) on w.id = p.id
              group by r.consumer_group) readers""")
        .with("isLive", IS_LIVE)
        .with("overtaken",
            SharedCursors.overtaken("c", "greatest(p.log_start, w.first) - 1", "and coalesce(m.only_group = c.consumer_group, true)"))
        .with("defaultMark", SharedCursors.defaultMark("c"))
        .with("isAfterMark", SharedCursors.isAfterMark("c", "m"))
        .with("isNotCancelled", CancellationRepository.isNotCancelled("m"))
        .text();

    private record Largest(long messages, boolean mayExpire) {
    }

    /** For queues that are full but for expired messages: the offset before which all have expired, by partition. */
    private final Map<Long, Map<Long, Long>> firstLive = new ConcurrentHashMap<>();

    Optional<List<Long>> partitionsIfSmall(long queueId) {
        return select(OF_SMALL_QUEUE, row -> Columns.longs(row, "ids"), queueId).first();
    }

    long largestBacklog(BacklogBound bound) {
        return largestBacklog(bound, new Conditions());
    }

    /** Counts only in these partitions. */
    long largestBacklog(BacklogBound bound, List<Long> partitionIds) {
        return largestBacklog(bound, new Conditions().and(UnfinishedRepository.AMONG, SqlArray.bigints(partitionIds)));
    }

    private long largestBacklog(BacklogBound bound, Conditions among) {
        Cohorts cohorts = Cohorts.of(Backlog.OF_QUEUE).among("true" + among.sql());
        Largest largest = search(cohorts.forSums() + LARGEST, row -> new Largest(row.getLong("messages"), row.getBoolean("may_expire")),
            among.between(List.of(bound.queueId()))).list().getFirst();
        if (largest.messages() < bound.most() || !largest.mayExpire()) {
            firstLive.remove(bound.queueId());
            return largest.messages();
        }
        Map<Long, Long> first = findFirstLive(bound.queueId(), among);
        return select(cohorts.splitting("h.is_awaited and h.may_expire").forSums() + LARGEST_LIVE, row -> row.getLong("messages"),
            among.between(List.of(bound.queueId()), bound.most(), SqlArray.bigints(first.keySet()), SqlArray.bigints(first.values())))
            .list().getFirst();
    }

    private Map<Long, Long> findFirstLive(long queueId, Conditions among) {
        Map<Long, Long> known = firstLive.getOrDefault(queueId, Map.of());
        Map<Long, Long> found = new HashMap<>();
        select(FIRST_LIVE + among.sql(), row -> found.put(row.getLong("id"), row.getLong("first")),
            among.between(List.of(SqlArray.bigints(known.keySet()), SqlArray.bigints(known.values()), queueId)));
        firstLive.put(queueId, found);
        return found;
    }
}
