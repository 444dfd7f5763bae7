package dev.lockstep.limit;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.Cursors;
import dev.lockstep.group.AtWork;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.limit.Allowance.Leased;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.queue.LimitsEnded;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies the limits of queues to claims. A claim under a limit locks the limit's key until it commits, so the claims of all nodes follow one
 * another. Acks do not touch the limit: the cursors that its row names say what consumers still have.
 */
@ApplicationScoped
public class LimitRepository extends PipelineRepository {
    private static final String NEWEST = Newest.of("lockstep.delivery_limit", "queue_id, consumer_group, limit_key",
        "w.queue_id, w.consumer_group, w.limit_key");

    /**
     * Not the rows: one that does not exist yet can be locked too, without another round trip. Such locks belong to the whole database, so the
     * name of the schema is in them.
     */
    private static final String LOCK = """
        select pg_advisory_xact_lock(k.queue, k.rest)
        from (select hashint8(i.queue_id) as queue, hashtext('lockstep.' || i.consumer_group || ' ' || i.limit_key) as rest
              from unnest(?, ?, ?) as i (queue_id, consumer_group, limit_key)
              order by 1, 2) k""";

    /** Whether the message of {@code c} at an offset has the value that a limit counts. A partition may have several values. */
    private static final String HAS_VALUE = """
        not exists (select from lockstep.message m where m.partition_id = c.partition_id and m.message_offset = %s
                    and '=' || coalesce(m.limit_key::text, '') <> %s.limit_key)""";

    /**
     * What each limit has let through. If nobody has counted leases yet, all of the key count, except those of claims that were not committed
     * when the limit was set. A lease that has expired counts as long as a transaction still holds its message.
     */
    private static final String READ = """
        select w.place::int as place, coalesce(l.full_at, n.now) as full_at, n.now, l.partition_ids is not null as is_counted,
            c.partition_id, c.consumer_group, c.messages, c.ends_in
        from unnest(?, ?, ?, ?) with ordinality as w (queue_id, consumer_group, limit_key, last_name, place)
        cross join lateral (select clock_timestamp() as now) n
        left join lateral %s l on true
        left join lateral (
            select c.partition_id, c.consumer_group,
                case when c.scanned is not null then s.messages
                     when (select g.conflation from lockstep.consumer_group g where g.queue_id = w.queue_id and g.name = c.consumer_group)
                     then 1 else coalesce(array_position(c.lease_matches, c.lease_end)
                         - array_position(c.lease_matches, c.committed + 1) + 1,
                       c.lease_end - greatest(c.committed, c.lease_start - 1)) end as messages,
                ceil(extract(epoch from coalesce(s.until, c.lease_until) - n.now) * 1000)::bigint as ends_in
            from (select * from unnest(l.partition_ids, l.groups) as k (partition_id, consumer_group)
                  union all
                  select o.partition_id, o.consumer_group
                  from lockstep.partition p
                  cross join lateral (select * from lockstep.cursor k where k.partition_id = p.id offset 0) o
                  where l.partition_ids is null and p.queue_id = w.queue_id and p.name between w.limit_key and w.last_name
                    and (o.lease_id is not null or o.scanned is not null) and w.consumer_group in ('', o.consumer_group)) a
            cross join lateral %s c
            cross join lateral (
                select count(*) as messages, min(o.due_at) as until from lockstep.open_message o
                where c.scanned is not null and %s and %s and (w.last_name is not null or %s)
                  and o.due_at >= greatest(least(c.next_due, n.now),
                      case when c.partition_id = ? and c.consumer_group = ? then ?::timestamptz end)) s
            where s.messages > 0 or c.lease_end > c.committed and (w.last_name is not null or %s)
              and (c.lease_until > clock_timestamp()
                   or (select e.lease_until <= clock_timestamp() from lockstep.cursor e where e.ctid = c.place
                       for no key update skip locked) is not true)) c on true
        order by w.place""".formatted(NEWEST, Cursors.NEWEST, SharedCursors.inLane("c", SharedCursors.LEASED),
            AtWork.openMessage("o", "n.now"),
            HAS_VALUE.formatted("o.message_offset", "w"), HAS_VALUE.formatted("c.lease_start", "w"));

    private static final String VALUES = """
        (select ?::bigint as queue_id, ?::text as consumer_group, ?::text as limit_key, ?::bigint[] as partition_ids, ?::text[] as groups,
            ?::timestamptz as full_at) w""";

    /** The limit is locked, but its row may have been deleted as unused. */
    private static final String WRITE = """
        update lockstep.delivery_limit l
        set partition_ids = w.partition_ids, groups = w.groups, full_at = w.full_at
        from %s
        cross join lateral %s newest
        where l.ctid = newest.place""".formatted(VALUES, NEWEST);

    /** A new row keeps the queue from being deleted before it can be deleted with it. */
    private static final String CREATE = """
        insert into lockstep.delivery_limit (queue_id, consumer_group, limit_key, partition_ids, groups, full_at)
        select w.queue_id, w.consumer_group, w.limit_key, w.partition_ids, w.groups, coalesce(w.full_at, clock_timestamp())
        from %s
        cross join lateral (select 1 from lockstep.queue q where q.id = w.queue_id for key share) kept
        where not exists %s""".formatted(VALUES, NEWEST);

    /** Without a row, the rate allows as many messages as ever, and leases are counted anew. Those of a field's value cannot be found without it. */
    private static final String DELETE_UNUSED = """
        delete from lockstep.delivery_limit
        where (queue_id, consumer_group, limit_key) in (
            select l.queue_id, l.consumer_group, l.limit_key from lockstep.delivery_limit l
            where l.full_at < statement_timestamp() - interval '1 day'
              and not exists (select from unnest(l.partition_ids, l.groups) as a (partition_id, consumer_group)
                              cross join lateral %s c
                              where c.lease_until > statement_timestamp() and %s)
            order by l.queue_id, l.consumer_group, l.limit_key
            offset ? limit ?
            for update skip locked)""".formatted(Cursors.NEWEST, HAS_VALUE.formatted("c.lease_start", "l"));

    private record LimitRow(int place, Instant fullAt, Instant now, boolean isCounted, Leased leased) {
    }

    /**
     * Locks limits, and returns what each allows. That has to be passed to {@link #write}.
     *
     * @param together whether the pops wait for locks no longer than a moment
     */
    public Map<Limits.Key, Allowance> lock(Map<Limits.Key, Limits> limits, boolean together) {
        return lock(limits, together, Abandoned.NONE);
    }

    /** Locks the limits, but does not read the abandoned leases, which do not count toward them. */
    public Map<Limits.Key, Allowance> lock(Map<Limits.Key, Limits> limits, boolean together, Abandoned abandoned) {
        List<Limits.Key> keys = List.copyOf(limits.keySet());
        SqlArray queues = SqlArray.bigints(keys, Limits.Key::queueId);
        SqlArray groups = SqlArray.texts(keys, Limits.Key::group);
        SqlArray names = SqlArray.texts(keys, Limits.Key::first);
        Pipeline pipeline = new Pipeline();
        if (together) {
            pipeline.waitAMoment();
        }
        pipeline.query(LOCK, row -> null, queues, groups, names);
        // where only the rate is limited, no partition is in the range
        Rows<LimitRow> rows = pipeline.query(READ, row -> new LimitRow(row.getInt("place"), Columns.instant(row, "full_at"),
            Columns.instant(row, "now"), row.getBoolean("is_counted"), row.getString("consumer_group") == null ? null
                : new Leased(new CursorKey(row.getLong("partition_id"), row.getString("consumer_group")), row.getLong("messages"),
                    row.getLong("ends_in"))),
            queues, groups, names, SqlArray.texts(keys, key -> limits.get(key).maxLeased() == 0 ? null : key.last()),
            abandoned.cursor().partitionId(), abandoned.cursor().group(), abandoned.before());
        long askedAt = Uptime.now();
        run(pipeline);
        Map<Integer, List<LimitRow>> byPlace = new HashMap<>();
        rows.list().forEach(row -> byPlace.computeIfAbsent(row.place(), place -> new ArrayList<>()).add(row));
        Map<Limits.Key, Allowance> allowances = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            List<LimitRow> own = byPlace.get(i + 1);
            LimitRow any = own.get(0);
            allowances.put(keys.get(i), new Allowance(limits.get(keys.get(i)), keys.get(i), askedAt, any.now(), any.fullAt(), any.isCounted(),
                own.stream().map(LimitRow::leased).filter(leased -> leased != null).toList()));
        }
        return allowances;
    }

    /** Adds the statements that record what was claimed. They come last, so that the claim waits for nobody while it has their rows. */
    public static void write(Pipeline pipeline, Collection<Allowance> allowances) {
        allowances.stream().filter(Allowance::isChanged).forEach(allowance -> {
            Limits.Key key = allowance.key();
            List<CursorKey> cursors = allowance.cursors();
            Object[] values = {key.queueId(), key.group(), key.first(),
                cursors == null ? null : SqlArray.bigints(cursors, CursorKey::partitionId),
                cursors == null ? null : SqlArray.texts(cursors, CursorKey::group), allowance.fullAt()};
            pipeline.update(WRITE, values);
            pipeline.update(CREATE, values);
        });
    }

    /**
     * Deletes what limits have let through more than a day ago.
     *
     * @param skipped how many rows to leave alone at the front
     * @return whether there may be more
     */
    boolean deleteUnused(int skipped, int limit) {
        return change(DELETE_UNUSED, skipped, limit).count() == limit;
    }

    /** Forgets what the limits of the queue have let through. The next claims count what consumers have. */
    void reset(@Observes LimitsEnded ended) {
        entities.createQuery("delete from DeliveryLimit l where l.queueId = :id").setParameter("id", ended.queueId()).executeUpdate();
    }
}
