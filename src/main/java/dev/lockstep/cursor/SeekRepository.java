package dev.lockstep.cursor;

import dev.lockstep.cursor.CursorWrites.NewCursor;
import dev.lockstep.group.Backlog;
import dev.lockstep.group.GroupCursors;
import dev.lockstep.group.GroupCursors.QueuePartition;
import dev.lockstep.message.DeadMarkRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.ConcurrentChangeException;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Moves and deletes all cursors of a group. */
@NullMarked
@ApplicationScoped
public class SeekRepository extends PipelineRepository implements GroupCursors {
    private static final String KEEP_QUEUE = "select id from lockstep.queue where tenant = ? and name = ? for key share";

    private static final String PAGE = "(select ?::text as consumer_group, unnest(?::bigint[]) as partition_id) a";

    private static final String LOCK_TO_MOVE = locking("for no key update");

    private static final String LOCK_TO_DELETE = locking("for update");

    /** Where the cursors go. A partition without an end has its current one. Only one with messages on both sides needs a search. */
    private static final String TARGETS = Sql.of("""
        select a.partition_id, t.committed, t.committed + 1 < p.next_offset as has_more, c.committed = t.committed and ${isAtRest} as stays,
            c.scanned is not null as is_shared, coalesce(c.committed < t.committed, true) as is_behind,
            t.committed >= p.log_start as has_earlier,
            (select lockstep.first_offset_since(a.partition_id, p.log_start, p.next_offset, g.start_at) from lockstep.consumer_group g
             where c.place is null and g.queue_id = p.queue_id and g.name = a.consumer_group
               and g.first_start_at is not null) as changed_start
        from (select ?::text as consumer_group, ?::timestamptz as since, unnest(?::bigint[]) as partition_id,
                  unnest(?::bigint[]) as log_end) a
        cross join lateral ${partition} p
        left join lateral ${cursor} c on true
        cross join lateral (
            select case when a.since is null or p.last_created_at < a.since then greatest(p.log_start, coalesce(a.log_end, p.next_offset))
                        when (select m.created_at from lockstep.message m
                              where m.partition_id = a.partition_id and m.message_offset = p.log_start) >= a.since then p.log_start
                        else lockstep.first_offset_since(a.partition_id, p.log_start, coalesce(a.log_end, p.next_offset), a.since)
                   end - 1 as committed offset 0) t""")
        .with("isAtRest", Cursors.IS_AT_REST)
        .with("partition", Newest.of("lockstep.partition", "id", "a.partition_id"))
        .with("cursor", Cursors.NEWEST)
        .text();

    private static final String QUEUES = """
        select p.queue_id, (select q.name from lockstep.queue q where q.id = p.queue_id) as queue, array_agg(a.partition_id) as ids
        from unnest(?) as a (partition_id) cross join lateral %s p
        group by p.queue_id""".formatted(Newest.narrow("lockstep.partition", "id", "a.partition_id", "queue_id"));

    private record Seek(String group, @Nullable Instant from, boolean onlyForward, Consumer<Long> ready) {
    }

    /**
     * Where a cursor goes.
     *
     * @param stays whether it is there already, and has nothing to reset
     * @param isBehind whether it is missing, or stands before the target
     * @param hasEarlier whether the partition has messages before the target
     */
    private record Target(NewCursor to, boolean stays, boolean hasMore, boolean isShared, boolean isBehind, boolean hasEarlier) {
        long partitionId() {
            return to.cursor().partitionId();
        }

        boolean maySkip() {
            return hasEarlier && (isBehind || isShared);
        }
    }

    /**
     * What became of a page.
     *
     * @param contested the partitions where a consumer has created the cursor first. They are not moved, and not counted
     */
    private record Moved(long skipped, List<Long> contested) {
    }

    /** In the order of the page; waits until a transaction that holds a cursor has settled. */
    private static String locking(String lock) {
        return "select c.partition_id from " + PAGE + " cross join lateral "
            + Newest.locked("lockstep.cursor", Cursors.KEY, Cursors.WANTED, lock) + " c";
    }

    /**
     * Consumers may create missing cursors before the seek does, and busy ones would do so again if it started over. So the seek keeps its
     * locks, and moves those cursors in a second pass.
     */
    @Override
    public Reach seek(UUID tenant, String group, String queue, @Nullable String partition, @Nullable Instant from, boolean onlyForward,
                      Consumer<QueuePartition> ready) {
        long[] locked = lockToMove(tenant, group, queue, partition);

        // the ends are read after the cursors are locked, so that no message settled in the meantime comes back
        Pipeline listing = new Pipeline();
        Rows<Long> queueId = listing.query(KEEP_QUEUE, row -> row.getLong("id"), tenant, queue);
        Rows<PartitionPage> pages = PartitionPageRepository.list(listing, tenant, queue, partition);
        run(listing);

        Seek seek = new Seek(group, from, onlyForward, id -> ready.accept(new QueuePartition(queueId.first().orElse(0L), queue, id)));
        List<Moved> moved = pages.list().stream().map(page -> move(seek, page.ids(), page.ends(), locked)).toList();
        long skipped = 0;
        for (Moved page : moved) {
            skipped += page.skipped() + (page.contested().isEmpty() ? 0 : moveContested(seek, page.contested()));
        }
        return new Reach(size(pages), skipped);
    }

    @Override
    public Reach preview(UUID tenant, String group, String queue, @Nullable String partition, Instant from) {
        Rows<PartitionPage> pages = runAlone(listing -> PartitionPageRepository.list(listing, tenant, queue, partition));
        return new Reach(size(pages), pages.list().stream()
            .mapToLong(page -> sum(skipped(group, targets(group, from, page.ids(), page.ends())))).sum());
    }

    private static int size(Rows<PartitionPage> pages) {
        return pages.list().stream().mapToInt(page -> page.ids().size()).sum();
    }

    private List<Target> targets(String group, @Nullable Instant from, List<Long> partitionIds, List<Long> ends) {
        return select(TARGETS, row -> new Target(target(row, group), row.getBoolean("stays"), row.getBoolean("has_more"),
                row.getBoolean("is_shared"), row.getBoolean("is_behind"), row.getBoolean("has_earlier")),
            group, from, SqlArray.bigints(partitionIds), SqlArray.bigints(ends)).list();
    }

    /** How many unsettled messages lie before the targets, by partition. */
    private Map<Long, Long> skipped(String group, List<Target> targets) {
        Map<Long, Long> skipped = new HashMap<>();
        List<Target> skipping = targets.stream().filter(Target::maySkip).toList();
        if (!skipping.isEmpty()) {
            select(Backlog.BEFORE_OFFSETS, row -> Map.entry(row.getLong("partition_id"), row.getLong("unsettled")),
                SqlArray.bigints(skipping, Target::partitionId), SqlArray.bigints(skipping, target -> target.to().committed() + 1), group)
                .list().forEach(counted -> skipped.put(counted.getKey(), counted.getValue()));
        }
        return skipped;
    }

    private static long sum(Map<Long, Long> skipped) {
        return skipped.values().stream().mapToLong(Long::longValue).sum();
    }

    private long[] lockToMove(UUID tenant, String group, String queue, @Nullable String partition) {
        Pipeline pipeline = new Pipeline();
        // in any other partition there is one row to wait for
        if (partition == null || partition.equals(Push.DEFAULT_PARTITION)) {
            AckGateRepository.close(pipeline, tenant, queue, group);
        }
        Rows<PartitionPage> pages = PartitionPageRepository.list(pipeline, tenant, queue, partition);
        run(pipeline);
        return pages.list().stream().flatMapToLong(page -> Arrays.stream(lock(LOCK_TO_MOVE, group, page.ids()))).toArray();
    }

    /** Returns the partitions on which the group has a cursor, sorted. */
    private long[] lock(String statement, String group, List<Long> partitionIds) {
        return select(statement, row -> row.getLong("partition_id"), group, SqlArray.bigints(partitionIds)).list().stream()
            .mapToLong(Long::longValue).sorted().toArray();
    }

    /** Returns how many messages it has skipped. */
    private long moveContested(Seek seek, List<Long> partitionIds) {
        run(pipeline -> pipeline.waitAtMost(CursorLockRepository.OUT_OF_ORDER_WAIT));
        try {
            Moved moved = move(seek, partitionIds, List.of(), lock(LOCK_TO_MOVE, seek.group(), partitionIds));
            if (moved.contested().isEmpty()) {
                return moved.skipped();
            }
        } catch (RuntimeException e) {
            if (!DatabaseFailure.isLockTimeout(e)) {
                throw e;
            }
        }
        throw new ConcurrentChangeException("consumers have begun on partitions during the seek");
    }

    /** Moves the locked cursors of a page, and creates the others. */
    private Moved move(Seek seek, List<Long> partitionIds, List<Long> ends, long[] locked) {
        List<Target> targets = targets(seek.group(), seek.from(), partitionIds, ends);
        Map<Long, Long> skipped = skipped(seek.group(), targets);

        Map<CursorKey, Long> moved = new LinkedHashMap<>();
        Map<CursorKey, Long> passed = new LinkedHashMap<>();
        List<NewCursor> missing = new ArrayList<>();
        for (Target target : targets) {
            CursorKey cursor = target.to().cursor();
            if (Arrays.binarySearch(locked, cursor.partitionId()) < 0) {
                missing.add(target.to());
            } else if (seek.onlyForward() && target.isShared()) {
                passed.put(cursor, target.to().committed());
            } else if (seek.onlyForward() ? target.isBehind() : !target.stays()) {
                moved.put(cursor, target.to().committed());
            }
            if (!target.stays() || target.hasMore()) {
                seek.ready().accept(cursor.partitionId());
            }
        }

        Pipeline writing = new Pipeline();
        OpenMessageWriteRepository.reset(writing, moved, false);
        OpenMessageWriteRepository.skipUpTo(writing, passed);
        DeadMarkRepository.deleteAfter(writing, targets.stream().filter(target -> target.hasMore() && !seek.onlyForward())
            .map(target -> target.to().cursor().at(target.to().committed())).toList());
        Rows<Long> created = CursorWriteRepository.create(writing, missing);
        run(writing);

        Set<Long> own = new HashSet<>(created.list());
        List<Long> contested = missing.stream().map(one -> one.cursor().partitionId()).filter(id -> !own.contains(id)).toList();
        contested.forEach(skipped::remove);
        return new Moved(sum(skipped), contested);
    }

    @Override
    public int deleteCursors(UUID tenant, String group, @Nullable String queue, Consumer<QueuePartition> deleted) {
        Pipeline listing = new Pipeline();
        AckGateRepository.close(listing, tenant, queue, group);
        Rows<PartitionPage> pages = PartitionPageRepository.list(listing, tenant, queue);
        run(listing);

        // all are locked first, because a deletion also locks open messages
        List<long[]> locked = pages.list().stream().map(page -> lock(LOCK_TO_DELETE, group, page.ids())).toList();
        locked.stream().filter(ids -> ids.length > 0).forEach(ids -> delete(group, Arrays.stream(ids).boxed().toList()).forEach(deleted));
        return locked.stream().mapToInt(ids -> ids.length).sum();
    }

    private List<QueuePartition> delete(String group, List<Long> partitionIds) {
        List<CursorKey> cursors = partitionIds.stream().map(id -> new CursorKey(id, group)).toList();
        Pipeline pipeline = new Pipeline();
        Rows<List<QueuePartition>> byQueue = pipeline.query(QUEUES, SeekRepository::queuePartitions, SqlArray.bigints(partitionIds));
        CursorWriteRepository.delete(pipeline, cursors);
        DeadMarkRepository.deleteAfter(pipeline, cursors.stream().map(cursor -> cursor.at(-1)).toList());
        run(pipeline);
        return byQueue.list().stream().flatMap(List::stream).toList();
    }

    /** A cursor without a start goes by the group's first one, so it needs its own if that was changed. */
    private static NewCursor target(ResultSet row, String group) throws SQLException {
        CursorKey cursor = new CursorKey(row.getLong("partition_id"), group);
        long committed = row.getLong("committed");
        Long start = Columns.longOrNull(row, "changed_start");
        return start == null ? NewCursor.positioned(cursor, committed, null)
            : NewCursor.startingAt(cursor, Math.min(start, committed + 1), committed);
    }

    private static List<QueuePartition> queuePartitions(ResultSet row) throws SQLException {
        long queueId = row.getLong("queue_id");
        String queue = row.getString("queue");
        return Columns.longs(row, "ids").stream().map(id -> new QueuePartition(queueId, queue, id)).toList();
    }
}
