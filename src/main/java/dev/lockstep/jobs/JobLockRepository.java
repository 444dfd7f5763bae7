package dev.lockstep.jobs;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorLockRepository;
import dev.lockstep.cursor.CursorLockRepository.CursorRow;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.cursor.OpenMessageWriteRepository.Closed;
import dev.lockstep.jobs.JobHeldException.Holder;
import dev.lockstep.message.CancellationRepository;
import dev.lockstep.message.MessageKey;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Locks the stored messages of jobs against all consumers until the transaction ends. */
@NullMarked
@ApplicationScoped
public class JobLockRepository extends PipelineRepository {
    private static final String GROUPS = """
        select k.partition_id, k.consumer_group
        from unnest(?) as i (id) cross join lateral (select * from lockstep.cursor_key where partition_id = i.id offset 0) k""";
    private static final String OF_GROUPS = """
        (select k.partition_id, k.consumer_group, i.message_offset
         from unnest(?, ?) as i (partition_id, message_offset)
         cross join lateral (select * from lockstep.cursor_key where partition_id = i.partition_id offset 0) k offset 0) a""";

    /** Waits for the transactions that have acked the jobs on a work queue. */
    private static final String AWAIT_ACKS = """
        select from %s cross join lateral (select from lockstep.open_message o where %s offset 0 for key share) o"""
        .formatted(OF_GROUPS, OpenMessageWriteRepository.SAME);

    /** Only an abort takes a live lease from its consumer, who may be renewing it. */
    private static final String LOCK_OPEN = """
        select a.partition_id, a.consumer_group, a.message_offset, seen.lease_id, free.is_locked
        from %1$s
        cross join lateral (select o.lease_id from lockstep.open_message o where %2$s offset 0) seen
        left join lateral (
            select true as is_locked from lockstep.open_message o
            where %2$s and (?::boolean or o.lease_id is null or o.due_at <= statement_timestamp())
            offset 0 for update skip locked) free on true"""
        .formatted(OF_GROUPS, OpenMessageWriteRepository.SAME);

    private static final String RESERVED = """
        select i.id from unnest(?) as i (id)
        where exists (select from lockstep.reservation where partition_id = i.id and until > statement_timestamp() offset 0)""";

    /**
     * What was locked.
     *
     * @param unprotected the partitions on which a group has just made its first pop, or a handler has rolled back and not yet recorded its
     *     failure
     */
    record Locks(List<CursorRow> cursors, List<Open> open, Set<Long> unprotected) {
        /** False if a consumer may have one of the messages in a way that these locks do not show or stop. */
        boolean protect(Set<MessageKey> messages) {
            return messages.stream().noneMatch(message -> unprotected.contains(message.partitionId()))
                && openAmong(messages).allMatch(Open::isLocked);
        }

        List<Closed> openRowsOf(Set<MessageKey> messages) {
            return openAmong(messages).map(Open::row).toList();
        }

        private Stream<Open> openAmong(Set<MessageKey> messages) {
            return open.stream().filter(one -> messages.contains(one.message()));
        }
    }

    record Open(MessageKey message, Closed row, boolean isLocked) {
    }

    /**
     * Locks the cursors, open messages and partitions of the jobs. A delayed job needs only its partition.
     *
     * @throws JobHeldException if the removal limits the wait, and a lock does not come in time
     */
    Locks lock(List<Job> jobs, Removal removal) {
        List<MessageKey> stored = new ArrayList<>();
        Set<Long> read = new TreeSet<>();
        Set<Long> all = new TreeSet<>();
        for (Job job : jobs) {
            switch (job) {
                case Job.Appended appended -> {
                    stored.addAll(appended.stored());
                    read.add(appended.partitionId());
                }
                case Job.Delayed delayed -> all.add(delayed.partitionId());
                case Job.Absent _, Job.DeadLetter _ -> { }
            }
        }
        all.addAll(read);
        SqlArray partitions = SqlArray.bigints(stored, MessageKey::partitionId);
        SqlArray offsets = SqlArray.bigints(stored, MessageKey::offset);
        // an application may keep its ack open for long, and the group's other jobs must not wait behind a locked cursor meanwhile
        Pipeline waiting = pipeline(removal, Holder.CONSUMER);
        waiting.command("savepoint lockstep_probe");
        waiting.query(AWAIT_ACKS, row -> true, partitions, offsets);
        waiting.command("rollback to savepoint lockstep_probe");
        waiting.command("release savepoint lockstep_probe");
        Rows<CursorKey> before = cursors(waiting, read);
        run(waiting, removal, Holder.CONSUMER);

        Pipeline locking = pipeline(removal, Holder.CONSUMER);
        Rows<CursorRow> cursors = CursorLockRepository.lock(locking, before.list());
        Rows<Open> open = locking.query(LOCK_OPEN, JobLockRepository::open, partitions, offsets, removal instanceof Removal.Abort);
        run(locking, removal, Holder.CONSUMER);

        Pipeline closing = pipeline(removal, Holder.PRODUCER);
        CancellationRepository.lock(closing, all);
        Rows<CursorKey> after = cursors(closing, read);
        Rows<Long> reserved = closing.query(RESERVED, row -> row.getLong("id"), SqlArray.bigints(read));
        run(closing, removal, Holder.PRODUCER);
        Set<CursorKey> locked = cursors.list().stream().map(CursorRow::key).collect(Collectors.toSet());
        return new Locks(cursors.list(), open.list(), Stream.concat(reserved.list().stream(),
            after.list().stream().filter(key -> !locked.contains(key)).map(CursorKey::partitionId)).collect(Collectors.toSet()));
    }

    private static Pipeline pipeline(Removal removal, Holder awaited) {
        Pipeline pipeline = new Pipeline();
        switch (removal) {
            case Removal.Abort abort -> pipeline.waitAtMost(abort.lockTimeout());
            case Removal.Bulk(Duration timeout) -> pipeline.waitAtMost(awaited == Holder.CONSUMER ? timeout
                : Collections.min(List.of(timeout, Removal.Bulk.MAX_PARTITION_WAIT)));
            case Removal.Cancel _ -> { }
        }
        return pipeline;
    }

    private void run(Pipeline locking, Removal removal, Holder awaited) {
        try {
            run(locking);
        } catch (RuntimeException e) {
            throw !(removal instanceof Removal.Cancel) && DatabaseFailure.isLockTimeout(e) ? new JobHeldException(awaited) : e;
        }
    }

    private static Rows<CursorKey> cursors(Pipeline pipeline, Set<Long> partitionIds) {
        return pipeline.query(GROUPS, JobLockRepository::cursor, SqlArray.bigints(partitionIds));
    }

    private static CursorKey cursor(ResultSet row) throws SQLException {
        return new CursorKey(row.getLong("partition_id"), row.getString("consumer_group"));
    }

    private static Open open(ResultSet row) throws SQLException {
        MessageKey message = new MessageKey(row.getLong("partition_id"), row.getLong("message_offset"));
        return new Open(message, new Closed(cursor(row), message.offset(), Columns.uuid(row, "lease_id")), row.getBoolean("is_locked"));
    }
}
