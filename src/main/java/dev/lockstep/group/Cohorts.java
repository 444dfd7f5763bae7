package dev.lockstep.group;

import dev.lockstep.message.StoredMessages;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * SQL that prepares whole queues for {@link Backlog}, with one look at each partition.
 *
 * <p>On an old queue, each group has settled either all or nothing of most partitions. Partitions that agree in this for every group form
 * a <em>cohort</em>. Only one member of a cohort becomes a row of {@code part}, and stands for all of them: {@code partitions},
 * {@code stored} and {@code pushed} are those of the cohort. A partition that a group is working on always stands for itself.
 *
 * <p>The expression {@code cohort} has the {@code ids} of the members. A cohort {@code is_awaited} if some group has not read it yet, and
 * {@code is_split} if its members stand for themselves.
 *
 * <p>The parameters are those of the queues, then the group's name, then those of the partitions.
 */
@NullMarked
public final class Cohorts {
    /** When the first stored message of the partition {@code u.id} was created. */
    public static final String FIRST_MESSAGE = """
        (select (select m.created_at from lockstep.message m where m.partition_id = v.id and m.message_offset >= v.log_start
                 order by m.message_offset limit 1) from lockstep.partition v where v.id = u.id limit 1)""";

    /** A partition that only the intake names so far is an empty one with a negative id. */
    private static final String QUEUES = """
        with asked_queue as not materialized (
            select p.queue_id, p.has_window from (select id as queue_id, window_buffer > 0 as has_window from lockstep.queue) p where %s
        ), chosen_queue as materialized (
            select p.queue_id, p.has_window,
                array(select start_at from lockstep.consumer_group where queue_id = p.queue_id and mode <> 'all' order by 1) as starts
            from asked_queue p
        ), incoming as materialized (
            select coalesce((select p.id from lockstep.partition p where p.queue_id = i.queue_id and p.name = i.partition_name limit 1),
                -min(i.id)) as id, i.queue_id, i.partition_name as name, count(*) as messages, min(i.pushed_at) as since
            from lockstep.intake i
            where %s and i.payload is not null and coalesce(i.options -> 'delayMs', '0') in ('0', 'null')
              and i.queue_id in (select queue_id from chosen_queue)
            group by i.queue_id, i.partition_name
        )""";

    private static final String CHOSEN_GROUP = ", chosen_group as materialized (select ?::text collate \"C\" as name)";

    /** Of the cursor {@code c} on the partition {@code p}: 0 if it has settled all, 1 if it has touched nothing, and otherwise 2. */
    private static final String PROGRESS = """
        case when c.scanned is not null then 2 when c.committed + 1 >= p.next_offset then 0
             when c.committed >= p.log_start or c.attempt_offset >= p.log_start or c.retries_used > 0
               or c.lease_until is not null or c.not_before is not null then 2 else 1 end""";

    private static final String IS_PAUSED_OR_INCOMING = """
        (p.id in (select unnest(array(
            select id from incoming union all select partition_id from lockstep.pause where partition_id is not null))))""";

    /**
     * Where a group without a cursor starts depends on two instants, so members also agree in which registrations lie before these.
     * The traits are one value, because PostgreSQL then expects few cohorts. It cannot sort by an {@code xid}, so it hashes.
     */
    private static final String ALIKE = """
        , alike as materialized (
            select p.id, p.queue_id, s.has_window, c.groups, c.behind, c.is_busy is true or ${isPausedOrIncoming} as is_busy,
                p.next_offset > p.log_start as has_messages, p.only_group_end > p.log_start as has_exceptions,
                p.expiring_end > p.log_start as may_expire, p.created_at, s.last_created_at,
                s.partitions, s.stored, s.pushed, s.ids, s.ranks
            from (select min(id) as id, bool_or(has_window) as has_window, min(last_created_at) as last_created_at, count(*) as partitions,
                      sum(stored)::bigint as stored, sum(next_offset)::bigint as pushed, array_agg(id) as ids, ${ranks} as ranks
                  from (select p.id, k.has_window, p.created_at, p.last_created_at, p.next_offset, ${stored} as stored, array[p.queue_id,
                            (select bit_xor(hashtextextended(c.consumer_group, ${progress})) from lockstep.cursor c
                             where c.partition_id = p.id and ${cursors}),
                            width_bucket(p.created_at, k.starts), width_bucket(p.last_created_at, k.starts),
                            (p.next_offset > p.log_start)::int + 2 * (p.only_group_end > p.log_start)::int
                                + 4 * (p.expiring_end > p.log_start)::int + 8 * ${isPausedOrIncoming}::int] as traits
                        from chosen_queue k join lockstep.partition p on p.queue_id = k.queue_id
                        where ${partitions} offset 0) p
                  group by traits, case when traits is null then '0'::xid end) s
            cross join lateral (select * from lockstep.partition where id = s.id order by era desc limit 1) p
            cross join lateral (
                select array_agg(c.consumer_group) as groups, array_agg(c.consumer_group) filter (where ${progress} > 0) as behind,
                    bool_or(${progress} = 2) as is_busy
                from lockstep.cursor c where c.partition_id = p.id and ${cursors}) c
        ), used_queue as materialized (
            select queue_id from alike union select queue_id from incoming
        )""";

    private static final String ALL_GROUPS = """
        , queue_group as materialized (
            select queue_id, unnest(groups) as name from alike
            union
            select g.queue_id, g.name from lockstep.consumer_group g where g.queue_id in (select queue_id from used_queue)
        )""";

    private static final String ONE_GROUP = """
        , queue_group as materialized (
            select queue_id, (select name from chosen_group) as name from used_queue
        )""";

    /** A cohort is split if a group reads only some of its messages, or if a window holds each member back for another time. */
    private static final String COHORT = """
        , awaited as materialized (
            select h.id, bool_or(h.has_window or h.has_exceptions or g.message_filter is not null
                or not k.has_cursor and g.mode <> 'all' and h.created_at < g.start_at) as is_uneven
            from alike h
            left join queue_group r on r.queue_id = h.queue_id
            left join lateral (select * from lockstep.consumer_group where queue_id = r.queue_id and name = r.name offset 0) g on true
            cross join lateral (select (r.name = any (h.groups)) is true as has_cursor) k
            where case when not h.has_messages then false when k.has_cursor then r.name = any (h.behind)
                else coalesce(g.mode, 'all') = 'all' or greatest(h.created_at, h.last_created_at) >= g.start_at end
            group by h.id
        ), cohort as not materialized (
            select h.*, (h.is_busy or h.id in (select unnest(array(select id from awaited where is_uneven))) or %s) as is_split
            from (select *, id in (select unnest(array(select id from awaited))) as is_awaited from alike) h
        )""";

    /** The partitions that are measured. One stands for its whole cohort, unless that is split. */
    private static final String PART = """
        , member (id, cohort, partitions, stored, pushed) as materialized (
            select unnest(h.ids), null::bigint, null::bigint, null::bigint, null::bigint from cohort h where h.is_split
            union all
            ${members}
        ), part as materialized (
            select coalesce(p.id, i.id) as id, coalesce(p.queue_id, i.queue_id) as queue_id, coalesce(p.name, i.name) as name,
                coalesce(p.log_start, 0) as log_start, coalesce(p.next_offset, 0) as next_offset, p.last_created_at,
                coalesce(p.created_at, statement_timestamp()) as created_at, coalesce(p.swept_end, 0) as swept_end,
                coalesce(p.expiring_end, 0) as expiring_end, p.only_group_end, m.cohort, coalesce(m.partitions, 1) as partitions,
                coalesce(m.stored, ${stored}, 0) + coalesce(i.messages, 0) as stored, coalesce(m.pushed, p.next_offset, 0) as pushed,
                coalesce(i.messages, 0) as incoming, i.since as incoming_since
            from member m
            full join incoming i on i.id = m.id
            left join lateral ${partition} p on true
        )""";

    private static final String STANDS_FOR_ALL = "select %s, h.id, h.partitions, h.stored, h.pushed from cohort h where not h.is_split";
    private static final String STAND_FOR_THEMSELVES = "select id, null, null, null, null from (%s) listed";

    /** In a large cohort, a partition that was created well after the last push to another one cannot have the oldest message. */
    private static final String OLDEST_MEMBER = """
        case when not h.is_awaited or h.partitions = 1 then h.id else (
            select u.id from (select unnest(h.ids) as id, unnest(h.ranks) as created_at) u
            where h.partitions <= 1000 or u.created_at <= h.last_created_at + interval '1 minute'
            order by %s, u.id limit 1) end""".formatted(FIRST_MESSAGE);

    private static final String OLDEST_AWAITED = """
        select u.id from (select unnest(h.ids) as id from cohort h where h.is_awaited and not h.is_split) u order by %s, u.id limit %d""";

    private static final String FIRST_AND_LARGEST = """
        select u.id from cohort h
        cross join lateral (
            (select unnest(h.ids) as id order by 1 limit %1$d)
            union
            (select id from (select unnest(h.ids) as id, unnest(h.ranks) as stored) v
             where h.is_awaited order by stored desc, id limit %1$d)) u
        where not h.is_split""";

    private final String queues;
    private boolean isOfOneGroup;
    private boolean hasIncoming = true;
    private String partitions = "true";
    private String split = "false";

    private Cohorts(String queues) {
        this.queues = queues;
    }

    /** Takes all groups on the queues whose {@code p.queue_id} meets a condition, with the pushes that are not appended yet. */
    public static Cohorts of(String queues) {
        return new Cohorts(queues);
    }

    /** Takes only the group that a parameter names. */
    public Cohorts forOneGroup() {
        isOfOneGroup = true;
        return this;
    }

    /** Leaves out the pushes that are not appended yet. */
    public Cohorts withoutIncoming() {
        hasIncoming = false;
        return this;
    }

    /** Looks only at the partitions {@code p} that meet a condition. */
    public Cohorts among(String condition) {
        partitions = condition;
        return this;
    }

    /** Also splits the cohorts {@code h} that meet a condition. */
    public Cohorts splitting(String condition) {
        split = condition;
        return this;
    }

    /** Defines {@code cohort}, but no backlog. */
    public String sql() {
        return cohorts("null");
    }

    /** Defines a backlog whose sums are right. */
    public String forSums() {
        return backlog("null", STANDS_FOR_ALL.formatted("h.id"));
    }

    /** Defines a backlog whose sums are right, and that has the oldest unsettled message of each group. */
    public String forAges() {
        return backlog("array_agg(least(created_at, last_created_at))", STANDS_FOR_ALL.formatted(OLDEST_MEMBER));
    }

    /** Defines a backlog of single partitions, which includes those with the oldest unsettled messages. */
    public String forOldest(long limit) {
        return backlog("null", STAND_FOR_THEMSELVES.formatted(OLDEST_AWAITED.formatted(FIRST_MESSAGE, limit)));
    }

    /** Defines a backlog of single partitions, which includes those with the lowest ids and the most messages of each cohort. */
    public String forFirstAndLargest(long limit) {
        return backlog("array_agg(stored)", STAND_FOR_THEMSELVES.formatted(FIRST_AND_LARGEST.formatted(limit)));
    }

    private String backlog(String ranks, String members) {
        return cohorts(ranks)
            + Sql.of(PART)
                .with("members", members)
                .with("stored", StoredMessages.count("p"))
                .with("partition", Newest.of("lockstep.partition", "id", "coalesce(m.id, i.id)"))
                .text()
            + Backlog.BACKLOG;
    }

    private String cohorts(String ranks) {
        String cursors = isOfOneGroup ? "c.consumer_group = (select name from chosen_group)" : "true";
        // PostgreSQL must see the id of a single queue, or it takes a small one for as large as the others
        String ofQueue = queues.equals(Backlog.OF_QUEUE) ? " and p.queue_id in (select queue_id from asked_queue)" : "";
        return QUEUES.formatted(queues, hasIncoming) + (isOfOneGroup ? CHOSEN_GROUP : "")
            + Sql.of(ALIKE)
                .with("ranks", ranks)
                .with("stored", StoredMessages.count("p"))
                .with("cursors", cursors)
                .with("partitions", partitions + ofQueue)
                .with("isPausedOrIncoming", IS_PAUSED_OR_INCOMING)
                .with("progress", PROGRESS)
                .text()
            + (isOfOneGroup ? ONE_GROUP : ALL_GROUPS) + COHORT.formatted(split);
    }
}
