package dev.lockstep.ready;

import dev.lockstep.claim.PopTarget;
import dev.lockstep.cursor.Cursors;
import dev.lockstep.group.GrouplessRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Reads for readiness indexes which partitions may have messages for a group. Locks nothing: what it returns is a hint. */
@ApplicationScoped
public class ReadinessRepository extends PipelineRepository {
    /** @param registered whether the group is registered on the queue, or does not need to be */
    record Queue(long id, UUID publicId, String name, long priority, boolean registered, Instant listedAt, boolean conflation,
                 boolean filtered) {
    }

    /**
     * A part of a queue that is still to be read: its partitions in the order of their names.
     *
     * @param from the first name
     * @param limit of partitions
     */
    record Section(long queueId, String group, String from, int limit) {
        /** The section behind a partition. Names are compared byte by byte, so no name lies between the two. */
        Section after(String name) {
            return new Section(queueId, group, name + '\u0001', limit);
        }
    }

    /**
     * What was read of a section.
     *
     * @param lastName the name of the last partition that was read, null if there was none
     * @param isLast whether the section has been read to its end
     * @param found the partitions among them that have messages for the group
     */
    record Page(boolean registered, Instant readAt, String lastName, boolean isLast, List<Found> found, Effort effort) {
    }

    /** How many partitions were read, and how long the database has worked on that, without the network, the pool and the commit. */
    record Effort(long partitions, long nanos) {
        static final Effort NONE = new Effort(0, 0);

        Effort plus(Effort more) {
            return new Effort(partitions + more.partitions, nanos + more.nanos);
        }
    }

    /**
     * @param readyIn until the messages can be claimed, zero or less if they can be now
     * @param servedAgo how long ago the group last got messages from the partition, null if it never did
     * @param shared whether consumers share it message by message
     * @param isBlocking whether it has one of the {@link BlockingLeases}
     * @param head the offset of the group's next message, or its complement if the group may have to pass that message. When it changes,
     *     the partition may count for another limit. It is 0 unless limits go by a field
     */
    record Found(long partitionId, Duration readyIn, Duration servedAgo, boolean shared, boolean isBlocking, long head) {
    }

    /** Whether the queue of the section at a place is the one meant. After a restore, or if the tables were emptied, it may be another. */
    interface Expectation {
        boolean fits(int place, UUID tenant, String queue);
    }

    private static final String QUEUES = """
        select q.id, q.public_id, q.name, q.priority, ? or g.queue_id is not null or ? and %s as registered, clock_timestamp() as now,
          g.conflation, g.message_filter is not null as filtered
        from lockstep.queue q
        left join lateral (select * from lockstep.consumer_group where queue_id = q.id and name = ? offset 0) g on true
        where q.tenant = ?""".formatted(GrouplessRepository.IS_REGISTERED);
    private static final String QUEUE = QUEUES + " and q.name = ?";
    private static final String DISCOVERED_QUEUES = QUEUES + " and (? = '' or q.namespace = ?) and (? = '' or q.task = ?)";

    /**
     * Reads the next partitions of several queues, for a group each. A partition without a cursor counts as ready if the group would read
     * any of its messages.
     */
    private static final String PARTITIONS = """
        select a.place, g.queue_id is not null or a.consumer_group = '%s' and %s as registered, clock_timestamp() as now,
            statement_timestamp() as began, s.partitions, s.last_name, s.ids, s.waits, s.served, s.shared_id, s.blocking, s.heads,
            q.tenant, q.name as queue
        from unnest(?, ?, ?, ?) with ordinality as a (queue_id, consumer_group, from_name, most, place)
        cross join lateral (select * from lockstep.queue where id = a.queue_id offset 0) q
        left join lateral (select * from lockstep.consumer_group where queue_id = a.queue_id and name = a.consumer_group offset 0) g
            on true
        cross join lateral (
            select count(*) as partitions, max(r.name) as last_name,
                max(r.id) filter (where not r.ordered and r.name = 'Default') as shared_id,
                array_agg(r.id) filter (where r.ready) as ids, array_agg(r.id) filter (where r.is_blocking) as blocking,
                array_agg(r.head) filter (where r.ready and starts_with(r.limit_key, '/')) as heads,
                array_agg(ceil(extract(epoch from r.ready_at - clock_timestamp()) * 1000)::bigint) filter (where r.ready) as waits,
                array_agg((extract(epoch from clock_timestamp() - r.served_at) * 1000)::bigint) filter (where r.ready) as served
            from (
                select p.name, p.id, q.ordered, p.next_offset > n.next_read or c.next_due is not null as ready,
                    coalesce(c.lease_acquired_at, c.last_consumed_at) as served_at,
                    c.lease_id is not null and (c.lease_end + 1 < p.next_offset or q.max_leased > 0) as is_blocking,
                    q.limit_key, coalesce(
                        (select ~n.next_read from lockstep.message m
                         where starts_with(q.limit_key, '/') and greatest(p.only_group_end, p.expiring_end) > n.next_read
                           and m.partition_id = p.id and m.message_offset = n.next_read
                           and (m.only_group is not null or m.expires_at <= statement_timestamp()) is true), n.next_read) as head,
                    greatest(case when p.next_offset <= n.next_read then c.next_due
                                  when q.ordered or p.name <> 'Default'
                                  then greatest(c.lease_until, case when c.committed + 1 >= p.log_start then c.not_before end) end,
                        case when q.window_buffer > 0
                             then p.last_created_at + make_interval(secs => least(q.window_buffer, 3155760000)) end,
                        case when q.delayed_processing > 0 and p.next_offset > n.next_read and c.next_due is null
                             then (select m.created_at from lockstep.message m where m.partition_id = p.id and m.message_offset = n.next_read)
                                  + make_interval(secs => least(q.delayed_processing, 3155760000)) end) as ready_at
                from (select * from lockstep.partition v where v.queue_id = a.queue_id and v.name >= a.from_name
                      order by v.name limit least(a.most, ?)) p
                left join lateral %s c on true
                cross join lateral (
                    select greatest(p.log_start, coalesce(c.committed + 1,
                        case when coalesce(g.mode, 'all') = 'all' or p.last_created_at >= g.start_at then p.log_start
                             else p.next_offset end)) as next_read) n) r) s"""
        .formatted(Ack.QUEUE_MODE, GrouplessRepository.IS_REGISTERED,
            Newest.of("lockstep.cursor", "partition_id, consumer_group", "p.id, a.consumer_group"));

    private static final String WITHOUT_LEASE = """
        select a.partition_id
        from (select ?::text as consumer_group, unnest(?::bigint[]) as partition_id) a
        left join lateral %s c on true
        where c.lease_id is null""".formatted(Cursors.narrow("lease_id"));

    /** Those of the partitions where the group's cursor has no lease. A shared cursor never has one, so there only a claim can tell. */
    List<Long> withoutLease(String group, List<Long> partitionIds) {
        return select(WITHOUT_LEASE, row -> row.getLong("partition_id"), group, SqlArray.bigints(partitionIds)).list();
    }

    /** Adds the statement that lists the queues of a target. */
    Rows<Queue> list(Pipeline pipeline, UUID tenant, PopTarget target, String group) {
        boolean needsNone = target.isPinned();
        boolean isGroupless = group.equals(Ack.QUEUE_MODE);
        return target.isDiscovery()
            ? pipeline.query(DISCOVERED_QUEUES, ReadinessRepository::queue, needsNone, isGroupless, group, tenant, target.namespace(),
                target.namespace(), target.task(), target.task())
            : pipeline.query(QUEUE, ReadinessRepository::queue, needsNone, isGroupless, group, tenant, target.queue());
    }

    private static Queue queue(ResultSet row) throws SQLException {
        return new Queue(row.getLong("id"), Columns.uuid(row, "public_id"), row.getString("name"), row.getLong("priority"),
            row.getBoolean("registered"), Columns.instant(row, "now"), row.getBoolean("conflation"), row.getBoolean("filtered"));
    }

    /** Reads at most so many partitions of each section. Returns a page for each, null if the queue is gone. */
    List<Page> read(List<Section> sections, int limit, Expectation expected) {
        Page[] pages = new Page[sections.size()];
        List<Instant> readAt = new ArrayList<>();
        select(PARTITIONS, row -> {
            int place = row.getInt("place") - 1;
            Instant began = readAt.isEmpty() ? Columns.instant(row, "began") : readAt.get(readAt.size() - 1);
            Page page = page(row, Math.min(limit, sections.get(place).limit()), began);
            pages[place] = expected.fits(place, Columns.uuid(row, "tenant"), row.getString("queue")) ? page : null;
            readAt.add(page.readAt());
            return null;
        }, SqlArray.bigints(sections, Section::queueId), SqlArray.texts(sections, Section::group), SqlArray.texts(sections, Section::from),
            SqlArray.bigints(sections, section -> (long) section.limit()), limit);
        return Arrays.asList(pages);
    }

    private static Page page(ResultSet row, int limit, Instant began) throws SQLException {
        Long[] ids = longs(row, "ids");
        Long[] waits = longs(row, "waits");
        Long[] served = longs(row, "served");
        Long[] heads = longs(row, "heads");
        Set<Long> blocking = Set.copyOf(Arrays.asList(longs(row, "blocking")));
        List<Found> found = new ArrayList<>();
        for (int i = 0; i < ids.length; i++) {
            found.add(new Found(ids[i], Duration.ofMillis(waits[i] == null ? 0 : waits[i]),
                served[i] == null ? null : Duration.ofMillis(served[i]), ids[i] == row.getLong("shared_id"), blocking.contains(ids[i]),
                heads.length == 0 ? 0 : heads[i]));
        }
        Instant readAt = Columns.instant(row, "now");
        int partitions = row.getInt("partitions");
        return new Page(row.getBoolean("registered"), readAt, row.getString("last_name"), partitions < limit, found,
            new Effort(partitions, Duration.between(began, readAt).toNanos()));
    }

    private static Long[] longs(ResultSet row, String column) throws SQLException {
        return row.getArray(column) == null ? new Long[0] : (Long[]) row.getArray(column).getArray();
    }
}
