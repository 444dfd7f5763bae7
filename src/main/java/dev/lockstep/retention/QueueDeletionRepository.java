package dev.lockstep.retention;

import dev.lockstep.ack.DeadLetterWriteRepository;
import dev.lockstep.cursor.AckGateRepository;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorLockRepository;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.cursor.Cursors;
import dev.lockstep.cursor.OpenMessageLockRepository;
import dev.lockstep.cursor.OpenMessageLockRepository.HeldJob;
import dev.lockstep.cursor.PartitionPage;
import dev.lockstep.cursor.PartitionPageRepository;
import dev.lockstep.group.GrouplessRepository;
import dev.lockstep.intake.IntakeRepository;
import dev.lockstep.message.BufferedMessageRepository;
import dev.lockstep.message.DeadMarkRepository;
import dev.lockstep.message.DelayedMessageRepository;
import dev.lockstep.message.MessageRemovalRepository;
import dev.lockstep.platform.database.ConcurrentChangeException;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Planner;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.queue.LimitsEnded;
import dev.lockstep.queue.QueueRepository;
import dev.lockstep.stream.StreamRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Deletes queues, and later the messages and finished cursors of their partitions, which no statement can reach by then. */
@ApplicationScoped
public class QueueDeletionRepository extends PipelineRepository {
    private static final int MESSAGES_PER_PARTITION = 10;
    private static final String LOCK_TIMEOUT = "jakarta.persistence.lock.timeout";
    /** Hibernate's value of the hint for {@code skip locked}. */
    private static final int SKIP_LOCKED = -2;

    // in the order that all writers share, so that calls that hold a lease finish first
    private static final String LOCK_CURSORS = """
        select count(*) from (select from lockstep.cursor c where c.partition_id = any (?)
                              order by c.partition_id, c.consumer_group for %s of c) locked""";

    private static final String LOCK_CURSORS_TO_DELETE = LOCK_CURSORS.formatted("update");
    // a failed ack would take the strongest lock for that of an ack in SQL, and would not wait for it
    private static final String LOCK_CURSORS_TO_MOVE = LOCK_CURSORS.formatted("no key update");

    // keeps new partitions and registrations out; after the cursors, because a step that holds one may be about to add a partition
    private static final String LOCK_QUEUE = "select id from lockstep.queue where tenant = ? and name = ? for update";

    private static final String TRY_QUEUE = LOCK_QUEUE + " skip locked";

    // last: once they are locked, no push is under way
    private static final String LOCK_PARTITIONS = """
        select count(*) from (select from lockstep.partition p where p.id = any (?) order by p.id for update of p) locked""";

    /** Includes cursors that first pops have created before the partitions were locked. That is against the order, so it must not wait. */
    private static final String LOCK_UNFINISHED = """
        select c.partition_id, c.consumer_group, exists (
            select from lockstep.cursor v where v.partition_id = c.partition_id and v.consumer_group = c.consumer_group
            for no key update skip locked) as is_locked
        from unnest(?) as a (partition_id)
        cross join lateral %s p
        cross join lateral (select c.partition_id, c.consumer_group from lockstep.cursor c
                            where c.partition_id = a.partition_id and not (c.committed + 1 >= p.next_offset and %s) offset 0) c"""
        .formatted(Newest.narrow("lockstep.partition", "id", "a.partition_id", "next_offset"), Cursors.IS_AT_REST);

    private static final String DROP_PARTITIONS = "insert into lockstep.dropped_partition (partition_id) select unnest(?)";

    private static final String END_DROPPED = "delete from lockstep.dropped_partition where partition_id = any (?)";

    private static final String DELETE_REMOVED_MESSAGES = """
        delete from lockstep.removed_message m
        using (select partition_id, message_offset from lockstep.removed_message where partition_id = any (?) limit ?) gone
        where %s and m.message_offset = gone.message_offset"""
        .formatted(Planner.lookUp("m.partition_id", "gone.partition_id"));

    @Inject
    private QueueRepository queues;
    @Inject
    private Event<LimitsEnded> limitsEnded;

    @Inject
    private GrouplessRepository groupless;

    @Inject
    private DeadLetterWriteRepository deadLetters;

    @Inject
    private BufferedMessageRepository buffered;

    /** A queue to which no other transaction can write. */
    record LockedQueue(long id, List<PartitionPage> pages) {
    }

    /** A locked queue, and for each of its pages the cursors that a purge must move. */
    record QueueToPurge(long id, List<PageToPurge> pages) {
    }

    record PageToPurge(PartitionPage partitions, List<CursorKey> cursors) {
    }

    private record Unfinished(CursorKey cursor, boolean isLocked) {
    }

    Optional<LockedQueue> lockToDelete(UUID tenant, String name) {
        lockCursors(tenant, name, LOCK_CURSORS_TO_DELETE);
        return lockRest(tenant, name, Optional::of);
    }

    Optional<QueueToPurge> lockToPurge(UUID tenant, String name) {
        lockCursors(tenant, name, LOCK_CURSORS_TO_MOVE);
        return lockRest(tenant, name, queue -> {
            List<PageToPurge> locked = queue.pages().stream().map(this::tryCursors).takeWhile(Optional::isPresent).map(Optional::get).toList();
            return locked.size() == queue.pages().size() ? Optional.of(new QueueToPurge(queue.id(), locked)) : Optional.empty();
        });
    }

    /**
     * Locks the partitions, and then what consumers can still hold: leased jobs, and the cursors that pops have created meanwhile. Their
     * holder may be waiting for a partition, so this gives the partitions back before it waits for one of them. Nor does it keep a job while
     * it waits for the partitions, because a handler that applies a step has its partition before it acks. It does keep the cursors, so no
     * further jobs are leased, and the attempts come to an end.
     *
     * @param tryMore locks more without waiting; empty if it cannot
     * @return empty if there is no such queue
     * @throws ConcurrentChangeException if another transaction keeps a new cursor locked
     */
    private <T> Optional<T> lockRest(UUID tenant, String name, Function<LockedQueue, Optional<T>> tryMore) {
        while (true) {
            run(pipeline -> pipeline.command("savepoint lockstep_purge"));
            Optional<LockedQueue> queue = lockPartitions(tenant, name);
            Optional<HeldJob> held = queue.flatMap(this::tryJobs);
            Optional<T> locked = held.isEmpty() ? queue.flatMap(tryMore) : Optional.empty();
            if (queue.isEmpty() || locked.isPresent()) {
                run(pipeline -> pipeline.command("release savepoint lockstep_purge"));
                return locked;
            }
            Pipeline back = new Pipeline();
            back.command("rollback to savepoint lockstep_purge");
            back.command("release savepoint lockstep_purge");
            lockNewCursors(back, tenant, name);
            held.ifPresent(job -> run(pipeline -> OpenMessageLockRepository.awaitFree(pipeline, job)));
        }
    }

    /** Returns a leased job that could not be locked; empty if all are locked now. */
    private Optional<HeldJob> tryJobs(LockedQueue queue) {
        for (PartitionPage page : queue.pages()) {
            Optional<HeldJob> held = runAlone(pipeline -> OpenMessageLockRepository.tryLock(pipeline, page.ids())).first();
            if (held.isPresent()) {
                return held;
            }
        }
        return Optional.empty();
    }

    private void lockCursors(UUID tenant, String name, String lock) {
        Pipeline pipeline = new Pipeline();
        AckGateRepository.close(pipeline, tenant, name, null);
        lockAll(pipeline, tenant, name, lock);
    }

    private void lockNewCursors(Pipeline first, UUID tenant, String name) {
        first.waitAtMost(CursorLockRepository.OUT_OF_ORDER_WAIT);
        try {
            lockAll(first, tenant, name, LOCK_CURSORS_TO_MOVE);
        } catch (RuntimeException e) {
            throw DatabaseFailure.isLockTimeout(e) ? new ConcurrentChangeException("a group has begun to read the queue") : e;
        }
        run(Pipeline::waitAsBefore);
    }

    /**
     * A transaction that holds a partition may still need its queue, for the check of a foreign key: at a second update of the partition, or
     * for a dead letter. So this waits for the partitions without the queue, and keeps them if the queue is free then. If it is not, somebody
     * is adding to the queue and may need a partition next, so it gives them back and waits for the queue first.
     */
    private Optional<LockedQueue> lockPartitions(UUID tenant, String name) {
        Pipeline trying = new Pipeline();
        trying.command("savepoint lockstep_partitions");
        lockAll(trying, tenant, name, LOCK_PARTITIONS);

        Pipeline rest = new Pipeline();
        if (select(TRY_QUEUE, row -> true, tenant, name).count() == 0) {
            rest.command("rollback to savepoint lockstep_partitions");
        }
        // the savepoint stays: whoever waits for a lock of a released one waits for the whole transaction, even after a rollback
        Rows<Long> queue = rest.query(LOCK_QUEUE, row -> row.getLong("id"), tenant, name);
        List<PartitionPage> pages = lockAll(rest, tenant, name, LOCK_PARTITIONS);
        return queue.first().map(id -> new LockedQueue(id, pages));
    }

    /** Runs a pipeline, and then a statement for each page of the partitions that the queue has by then. */
    private List<PartitionPage> lockAll(Pipeline first, UUID tenant, String name, String lock) {
        Rows<PartitionPage> pages = PartitionPageRepository.list(first, tenant, name);
        run(first);
        pages.list().forEach(page -> select(lock, row -> true, SqlArray.bigints(page.ids())));
        return pages.list();
    }

    /** Empty if another transaction holds one of the cursors. The partitions are locked, so nobody can create one. */
    private Optional<PageToPurge> tryCursors(PartitionPage page) {
        List<Unfinished> cursors = lockUnfinished(SqlArray.bigints(page.ids()));
        return cursors.stream().allMatch(Unfinished::isLocked)
            ? Optional.of(new PageToPurge(page, cursors.stream().map(Unfinished::cursor).toList())) : Optional.empty();
    }

    private List<Unfinished> lockUnfinished(SqlArray partitionIds) {
        return select(LOCK_UNFINISHED, row -> new Unfinished(new CursorKey(row.getLong("partition_id"), row.getString("consumer_group")),
            row.getBoolean("is_locked")), partitionIds).list();
    }

    /** A finished cursor has nothing to deliver or to ack, so it can wait for the cleanup. */
    private void drop(List<Long> partitionIds) {
        SqlArray ids = SqlArray.bigints(partitionIds);
        List<CursorKey> cursors = lockUnfinished(ids).stream().filter(Unfinished::isLocked).map(Unfinished::cursor).toList();
        Pipeline pipeline = new Pipeline();
        DelayedMessageRepository.deleteOfPartitions(pipeline, partitionIds);
        pipeline.update(DROP_PARTITIONS, ids);
        CursorWriteRepository.delete(pipeline, cursors);
        MessageRemovalRepository.drop(pipeline, ids);
        run(pipeline);
    }

    void delete(LockedQueue queue) {
        queue.pages().forEach(page -> drop(page.ids()));
        deadLetters.deleteOfQueue(queue.id());
        limitsEnded.fire(new LimitsEnded(queue.id()));
        groupless.deleteOfQueue(queue.id());
        queues.delete(queue.id());
    }

    /** Deletes and counts what was pushed in SQL and is not appended yet. Comes before the buffered messages, which it may become. */
    long deleteIncoming(long queueId) {
        return runAlone(pipeline -> IntakeRepository.deleteOfQueue(pipeline, queueId)).count();
    }

    /** Deletes what was pushed in maintenance mode and is not stored yet; the queue itself may not exist. False if there was nothing. */
    boolean deleteBuffered(UUID tenant, String queue) {
        return runAlone(pipeline -> buffered.deleteOfQueue(pipeline, tenant, queue)).count() > 0;
    }

    /**
     * Deletes some messages of dropped partitions. Partitions that another node works on are skipped.
     *
     * @param bad how many partitions to skip at the front
     * @param size how many partitions to take after them
     * @return whether there were any
     */
    boolean clearDropped(int bad, int size) {
        List<DroppedPartition> dropped = entities
            .createQuery("select d from DroppedPartition d order by d.partitionId", DroppedPartition.class)
            .setFirstResult(bad).setMaxResults(size).setLockMode(LockModeType.PESSIMISTIC_WRITE).setHint(LOCK_TIMEOUT, SKIP_LOCKED)
            .getResultList();
        if (dropped.isEmpty()) {
            return false;
        }
        SqlArray ids = SqlArray.bigints(dropped, DroppedPartition::partitionId);
        int most = size * MESSAGES_PER_PARTITION;
        Pipeline pipeline = new Pipeline();
        Rows<Void> deleted = MessageRemovalRepository.deleteSome(pipeline, ids, most);
        Rows<Void> removed = pipeline.update(DELETE_REMOVED_MESSAGES, ids, most);
        Rows<Void> marks = DeadMarkRepository.deleteSome(pipeline, ids, most);
        run(pipeline);
        if (deleted.count() < most && removed.count() < most && marks.count() < most) {
            Pipeline rest = new Pipeline();
            CursorWriteRepository.deleteOfPartitions(rest, ids);
            StreamRepository.deleteOfPartitions(rest, ids);
            rest.update(END_DROPPED, ids);
            run(rest);
        }
        return true;
    }
}
