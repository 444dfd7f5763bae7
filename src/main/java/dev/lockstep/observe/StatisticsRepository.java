package dev.lockstep.observe;

import dev.lockstep.browse.DelayedBrowseRepository;
import dev.lockstep.group.Backlog;
import dev.lockstep.group.Cohorts;
import dev.lockstep.group.QueueHolds;
import dev.lockstep.platform.database.Citus;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads statistics about the whole database. Nothing is locked, and no message is counted. */
@ApplicationScoped
public class StatisticsRepository extends PipelineRepository {
    /** Timers and dead letters are counted up to this number, for each tenant or queue. */
    private static final int MAX_COUNTED = 100_000;
    /** Timers of one hour are counted up to this number, for each tenant. */
    private static final int MAX_COUNTED_OF_HOUR = 10_000;
    /** Characters of an error that are kept. */
    private static final int MAX_ERROR = 300;

    /**
     * How many rows of the tables were ever written, as PostgreSQL counts them, and the age of the oldest snapshot. Vacuum cannot remove
     * what was deleted after a snapshot that is still in use.
     */
    private static final String ACTIVITY = """
        select clock_timestamp() as now, %s as backlogs, %s as timers, %s as dead_letters, %s as schedules,
               %s""".formatted(
        written("'lockstep.queue', 'lockstep.partition', 'lockstep.cursor', 'lockstep.consumer_group', 'lockstep.pause', "
            + "'lockstep.open_message', 'lockstep.delayed_message', 'lockstep.intake', 'lockstep.groupless_queue'"),
        written("'lockstep.timer'"),
        written("'lockstep.dead_letter'"), written("'lockstep.schedule'"), OldestSnapshotRepository.COLUMNS);

    private static final String QUEUES = """
        select q.id, q.tenant, q.name, q.namespace, q.task, least(q.lease_time, 3155760000) as lease_time,
            least(q.delayed_processing, 3155760000) + least(q.window_buffer, 3155760000) as delay,
               coalesce(p.pushed, 0) as pushed, q.ordered, q.keep_without_readers,
               q.retention_enabled and q.completed_retention_seconds > 0 as deletes_settled,
               case when p.has_delayed then %s else 0 end as delayed
        from lockstep.queue q
        left join (select queue_id, sum(next_offset)::bigint as pushed, bool_or(has_delayed) as has_delayed
          from lockstep.partition group by queue_id) p on p.queue_id = q.id""".formatted(DelayedBrowseRepository.COUNT);

    /**
     * The unsettled messages of each group on each queue. {@code first} is when the first of them was created, in microseconds, and its
     * partition. {@code held} is the same for the partition that has stood still for the longest time although a consumer has received its
     * first message; there the time starts again with each message that is settled. {@code failing} is the partition whose first message
     * has failed most often, and at least twice, if possible one where others wait behind it. It has the instant since when the message is
     * the first one, and how many wait. None of them is a partition that is paused. The group of a queue that has none is null.
     *
     * <p>In a work queue no message holds another back. {@code due} is like {@code first}, but there a message that was delivered counts
     * from the end of its back-off, or from the last pop while it is leased.
     * On other partitions it counts from the end of the back-off too. {@code due} plus the queue's delay is never before the end of the
     * {@link QueueHolds}.
     */
    private static final String GROUPS = Cohorts.of("true").forAges() + Backlog.CONSUMED + QueueHolds.RELEASED + """
        , paused as materialized (
            select r.queue_id, r.name as consumer_group, z.partition_id, min(z.created_at) as since
            from lockstep.pause z
            join queue_group r on r.queue_id = z.queue_id and (z.consumer_group is null or z.consumer_group = r.name)
            where z.until is null or z.until > clock_timestamp()
            group by r.queue_id, r.name, z.partition_id
        ), failed as materialized (
            select f.partition_id, f.consumer_group, f.attempt, left(f.error, ?) as error
            from lockstep.failed_attempt f
            join backlog b on b.partition_id = f.partition_id and b.consumer_group = f.consumer_group and b.next_read <= f.message_offset
            where not b.is_shared
            union all
            select b.partition_id, b.consumer_group, o.attempt, left(o.error, ?)
            from backlog b
            cross join lateral (
                select o.failures + coalesce(o.expiries, 0) as attempt, o.error from lockstep.open_message o
                where o.partition_id = b.partition_id and o.consumer_group = b.consumer_group and o.message_offset >= b.next_read
                order by 1 desc limit 1) o
            where b.is_shared
        ), aged as materialized (
            select b.*, (extract(epoch from (""" + Backlog.OLDEST + """
                )) * 1000000)::bigint as oldest, (extract(epoch from b.last_consumed_at) * 1000000)::bigint as settled_at,
                f.attempt, k.since as paused_at, b.unsettled > 0 and k.since is null as waits,
                   case when b.is_shared then 0 else b.unsettled - 1 end as behind,
                   case when b.is_shared then (
                       select (extract(epoch from least(min(case when o.lease_id is null then o.due_at else b.last_consumed_at end),
                           case when count(*) < b.unsettled then""" + Backlog.firstCreated("b.partition_id", "b.first_undelivered") + """
                           end)) * 1000000)::bigint
                       from lockstep.open_message o
                       where o.partition_id = b.partition_id and o.consumer_group = b.consumer_group and o.message_offset >= b.next_read)
                   else (extract(epoch from b.not_before) * 1000000)::bigint end as due, e.released, e.released - e.delay as undelayed
            from backlog b
            left join released e on e.partition_id = b.partition_id and e.consumer_group = b.consumer_group
            left join paused k on k.partition_id = b.partition_id and k.consumer_group = b.consumer_group
            left join failed f on f.partition_id = b.partition_id and f.consumer_group = b.consumer_group
        ), summed as (
            select a.queue_id, a.consumer_group, sum(a.unsettled)::bigint as unsettled, sum(a.leased)::bigint as leased,
                   sum(a.open_messages)::bigint as open_messages,
                   min(array[a.oldest, a.partition_id]) filter (where a.waits) as first,
                   min(array[greatest(a.oldest, a.settled_at), a.partition_id])
                       filter (where a.waits and a.taken and not a.is_shared) as held,
                   min(array[case when a.behind > 0 then 0 else 1 end, -a.attempt, greatest(a.oldest, a.settled_at), a.partition_id, a.behind])
                       filter (where a.waits and a.attempt > 1) as failing,
                   min(a.paused_at) filter (where a.unsettled > 0) as paused_at,
                   min(array[greatest(a.due, a.oldest, a.undelayed), a.partition_id]) filter (where a.waits) as due,
                   sum(a.retrying)::bigint as retrying, min(coalesce(a.released, a.oldest)) filter (where a.waits) as released
            from aged a
            group by a.queue_id, a.consumer_group
            union all
            select u.queue_id, null, sum(u.unsettled)::bigint, 0, 0, min(array[u.oldest, u.id]) filter (where u.unsettled > 0), null,
                   null, null, null, 0, null
            from (select p.queue_id, p.id,""" + Backlog.UNREAD + " as unsettled, (extract(epoch from coalesce("
        + Backlog.firstCreated("p.id", "p.log_start") + """
                         , p.incoming_since)) * 1000000)::bigint as oldest
                  from part p
                  where p.queue_id not in (select queue_id from queue_group)) u
            group by u.queue_id
        )
        select s.queue_id, s.consumer_group, s.unsettled, s.leased, coalesce(c.messages - s.open_messages, 0) as settled,
               c.last_at as settled_at, r.message_filter, s.retrying, v.removed, s.released,
               s.first[1] as first_at, s.first[2] as first_id, f.name as first_name,
               s.due[1] as due_at, s.due[2] as due_id, w.name as due_name,
               s.held[1] as held_at, s.held[2] as held_id, h.name as held_name, e.error as held_error,
               -s.failing[2] as attempts, s.failing[3] as failing_at, s.failing[4] as failing_id, s.failing[5] as behind,
               g.name as failing_name, d.error as failing_error, coalesce(k.since, case when s.first is null then s.paused_at end) as paused_at
        from summed s
        left join consumed c on c.queue_id = s.queue_id and c.consumer_group = s.consumer_group
        left join (select queue_id, sum(pushed + incoming - stored)::bigint as removed from part group by queue_id) v
            on v.queue_id = s.queue_id
        left join lockstep.consumer_group r on r.queue_id = s.queue_id and r.name = s.consumer_group
        left join part f on f.id = s.first[2]
        left join part w on w.id = s.due[2]
        left join part h on h.id = s.held[2]
        left join part g on g.id = s.failing[4]
        left join failed e on e.partition_id = s.held[2] and e.consumer_group = s.consumer_group
        left join failed d on d.partition_id = s.failing[4] and d.consumer_group = s.consumer_group
        left join paused k on k.queue_id = s.queue_id and k.consumer_group = s.consumer_group and k.partition_id is null
        order by s.queue_id, s.consumer_group""";

    private static final String TIMERS = """
        with recursive owner as (
            (select t.tenant from lockstep.timer t order by t.tenant limit 1)
            union all
            select (select t.tenant from lockstep.timer t where t.tenant > o.tenant order by t.tenant limit 1) from owner o where o.tenant is not null
        )
        select o.tenant, lockstep.estimated_rows('lockstep.timer') as estimated,
               (select min(t.due_at) from lockstep.timer t where t.tenant::text = o.tenant::text) as next_at,
               (select count(*) from (select 1 from lockstep.timer t where t.tenant = o.tenant limit ?) c) as pending,
               (select count(*) from (select 1 from lockstep.timer t where t.tenant::text = o.tenant::text
                                          and t.due_at < clock_timestamp() - make_interval(secs => ?) limit ?) c) as overdue,
               date_trunc('hour', now()) as hours_from,
               (select array_agg(c.due order by h.start)
                from generate_series(date_trunc('hour', now()), now() + interval '23 hours', interval '1 hour') h(start)
                cross join lateral (
                    select count(*) as due from (select 1 from lockstep.timer t where t.tenant::text = o.tenant::text
                                                     and t.due_at >= h.start and t.due_at < h.start + interval '1 hour' limit ?) t) c) as hours
        from owner o
        where o.tenant is not null""";

    private static final String DEAD_LETTERS = """
        with recursive owner as (
            (select d.queue_id from lockstep.dead_letter d order by d.queue_id limit 1)
            union all
            select (select d.queue_id from lockstep.dead_letter d where d.queue_id > o.queue_id order by d.queue_id limit 1)
            from owner o where o.queue_id is not null
        )
        select o.queue_id, lockstep.estimated_rows('lockstep.dead_letter') as estimated,
               (select count(*) from (select 1 from lockstep.dead_letter d where d.queue_id = o.queue_id limit ?) c) as kept,
               r.recent, r.since, n.failed_at, n.consumer_group, left(n.error, ?) as error
        from owner o
        cross join lateral (
            select count(*) as recent, min(d.failed_at) as since
            from (select d.failed_at from lockstep.dead_letter d
                  where d.queue_id = o.queue_id and d.failed_at > clock_timestamp() - interval '1 hour' and d.skip_reason is null
                  limit ?) d) r
        left join lateral (
            select d.failed_at, d.consumer_group, d.error from lockstep.dead_letter d
            where d.queue_id = o.queue_id and d.failed_at > clock_timestamp() - interval '1 hour' and d.skip_reason is null
            order by d.failed_at desc, d.id desc
            limit 1) n on true""";

    /** A queue's samples of the last hour, each with its growth since the one before. */
    private static final String HISTORY = """
        select s.queue_id, s.sampled_at, greatest(s.pushed - coalesce(s.pushed_before, b.pushed, q.pushed), 0) as pushed,
               greatest(s.consumed - coalesce(s.consumed_before, b.consumed, q.consumed), 0) as settled
        from (select queue_id, sampled_at, pushed, consumed, lag(pushed) over w as pushed_before, lag(consumed) over w as consumed_before
              from lockstep.queue_sample
              where sampled_at > clock_timestamp() - interval '1 hour'
              window w as (partition by queue_id order by sampled_at)) s
        left join lateral (
            select b.pushed, b.consumed from lockstep.queue_sample b
            where s.pushed_before is null and b.queue_id = s.queue_id and b.sampled_at < s.sampled_at
            order by b.sampled_at desc
            limit 1) b on true
        cross join lateral (
            select case when n.created_at > s.sampled_at - interval '1 hour' then 0 else s.pushed end as pushed,
                   case when n.created_at > s.sampled_at - interval '1 hour' then 0 else s.consumed end as consumed
            from lockstep.queue n where n.id = s.queue_id) q""";

    @Inject
    private OldestSnapshotRepository snapshots;
    @Inject
    private Citus citus;

    /**
     * What happened in the database.
     *
     * @param backlogs grows with every row that is written to a table that backlogs depend on; the other counts also for theirs
     */
    record Activity(Instant now, long backlogs, long timers, long deadLetters, long schedules, double oldestSnapshotSeconds) {
    }

    /**
     * A queue.
     *
     * @param leaseSeconds its option {@code leaseTime}
     * @param delaySeconds how long it holds messages back on purpose
     * @param pushed messages, ever
     * @param delayed messages; at most {@value DelayedBrowseRepository#MAX_COUNTED} are counted
     */
    record QueueRow(long id, UUID tenant, String name, String namespace, String task, long leaseSeconds, long delaySeconds, long pushed,
            boolean ordered, long delayed, boolean keepWithoutReaders, boolean deletesSettled) {
    }

    /**
     * A group on a queue.
     *
     * @param group null for a queue that nobody has read
     * @param unsettled messages, including leased ones
     * @param settled messages, ever
     * @param first the first unsettled message; null without one
     * @param held the partition that has stood still for the longest time although a consumer has received its first message, and since
     *     when; null without one
     * @param failing the partition whose first message has failed most often, and since when it is the first; null if none has failed twice
     * @param attempts how often it has failed
     * @param behind how many messages wait behind it in its partition
     * @param pausedAt since when nothing is delivered to the group because an operator has paused it; null if it is not paused
     * @param due the message that has waited longest for a consumer, and since when; null if that is {@code first}
     * @param retrying unsettled messages that wait for another attempt
     * @param releasedAt when the queue's options first made a waiting message deliverable; null without one, or without a group
     */
    record GroupRow(long queueId, String group, long unsettled, long leased, long settled, Instant settledAt, Place first, Place held,
                    Place failing, long attempts, long behind, Instant pausedAt, Place due, String filter, long retrying,
                    Instant releasedAt) {
        GroupRow {
            due = due == null ? first : due;
        }

        private static GroupRow of(ResultSet row) throws SQLException {
            return new GroupRow(row.getLong("queue_id"), row.getString("consumer_group"), row.getLong("unsettled"), row.getLong("leased"),
                row.getLong("settled"), Columns.instant(row, "settled_at"), Place.of(row, "first", null),
                Place.of(row, "held", row.getString("held_error")), Place.of(row, "failing", row.getString("failing_error")),
                row.getLong("attempts"), row.getLong("behind"), Columns.instant(row, "paused_at"), Place.of(row, "due", null),
                row.getString("message_filter"), row.getLong("retrying"), ofMicros(Columns.longOrNull(row, "released")));
        }
    }

    /** A partition and an instant. @param error of the last attempt; null without one */
    record Place(Instant at, long partitionId, String partition, String error) {
        private static Place of(ResultSet row, String column, String error) throws SQLException {
            Long micros = Columns.longOrNull(row, column + "_at");
            return micros == null ? null : new Place(ofMicros(micros), row.getLong(column + "_id"), row.getString(column + "_name"), error);
        }
    }

    /**
     * The timers of a tenant.
     *
     * @param pending at most {@value #MAX_COUNTED} are counted, also of {@code overdue}
     * @param estimated all timers of the table, as the database estimates
     * @param hours how many are due in each hour of a day that began at {@code hoursFrom}; at most {@value #MAX_COUNTED_OF_HOUR} are counted
     */
    record TimerRow(UUID tenant, long pending, long overdue, Instant nextAt, long estimated, Instant hoursFrom, List<Long> hours) {
        static final TimerRow NONE = new TimerRow(null, 0, 0, null, 0, null, List.of());
    }

    /**
     * The dead letters of a queue.
     *
     * @param kept at most {@value #MAX_COUNTED} are counted
     * @param estimated all dead letters of the table, as the database estimates
     * @param recent those of the last hour, the first of them at {@code since}; without those that an operator skipped on purpose
     * @param lastAt when the newest of them was written, null without one; {@code group} and {@code error} are its own
     */
    record DeadLetterRow(long queueId, long kept, long recent, Instant since, Instant lastAt, String group, String error,
                         long estimated) {
    }

    /** What happened to the messages of a queue in the minute before an instant. */
    record Sample(long queueId, Instant at, long pushed, long settled) {
    }

    /** The rows of all queues and groups at one moment, and how many messages were ever removed, by the id of their queue. */
    record Backlogs(List<QueueRow> queues, List<GroupRow> groups, Map<Long, Long> removed) {
    }

    private static Instant ofMicros(Long micros) {
        return micros == null ? null : Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    /** The clock stands in for the count if there is none, or if the parameter says that the tables are on another machine. */
    private static String written(String tables) {
        return """
            (select coalesce(nullif(sum(pg_stat_get_tuples_inserted(t) + pg_stat_get_tuples_updated(t) + pg_stat_get_tuples_deleted(t)), 0),
                             extract(epoch from clock_timestamp()) * 1000000)::bigint
             from unnest(array[%s]::regclass[]) t where not ?)""".formatted(tables);
    }

    Activity activity() {
        boolean away = citus.isDistributed();
        return select(ACTIVITY, row -> new Activity(Columns.instant(row, "now"), row.getLong("backlogs"),
            row.getLong("timers"), row.getLong("dead_letters"), row.getLong("schedules"), snapshots.seconds(row)),
            away, away, away, away).list().get(0);
    }

    Backlogs backlogs() {
        Rows<QueueRow> queues = searchQueues(QUEUES, row -> new QueueRow(row.getLong("id"), Columns.uuid(row, "tenant"),
            row.getString("name"), row.getString("namespace"), row.getString("task"), row.getLong("lease_time"), row.getLong("delay"),
            row.getLong("pushed"), row.getBoolean("ordered"), row.getLong("delayed"), row.getBoolean("keep_without_readers"),
            row.getBoolean("deletes_settled")));
        Map<Long, Long> removed = new HashMap<>();
        Rows<GroupRow> groups = searchQueues(GROUPS, row -> {
            removed.put(row.getLong("queue_id"), row.getLong("removed"));
            return GroupRow.of(row);
        }, MAX_ERROR, MAX_ERROR);
        return new Backlogs(queues.list(), groups.list(), removed);
    }

    /** @param overdueSeconds how late a timer is that counts as overdue */
    List<TimerRow> timers(long overdueSeconds) {
        return select(TIMERS, row -> new TimerRow(Columns.uuid(row, "tenant"), row.getLong("pending"), row.getLong("overdue"),
            Columns.instant(row, "next_at"), row.getLong("estimated"), Columns.instant(row, "hours_from"),
            Columns.longs(row, "hours")), MAX_COUNTED, overdueSeconds, MAX_COUNTED, MAX_COUNTED_OF_HOUR).list();
    }

    List<DeadLetterRow> deadLetters() {
        return select(DEAD_LETTERS, row -> new DeadLetterRow(row.getLong("queue_id"), row.getLong("kept"),
            row.getLong("recent"), Columns.instant(row, "since"), Columns.instant(row, "failed_at"), row.getString("consumer_group"),
            row.getString("error"), row.getLong("estimated")), MAX_COUNTED, MAX_ERROR, MAX_COUNTED).list();
    }

    List<Sample> lastHour() {
        return search(HISTORY, row -> new Sample(row.getLong("queue_id"), Columns.instant(row, "sampled_at"),
            row.getLong("pushed"), row.getLong("settled"))).list();
    }

    /** A sum of counts, or the database's estimate if one of them was cut off. */
    static long total(List<Long> counts, long estimated) {
        long sum = counts.stream().mapToLong(Long::longValue).sum();
        return counts.contains((long) MAX_COUNTED) ? Math.max(sum, estimated) : sum;
    }
}
