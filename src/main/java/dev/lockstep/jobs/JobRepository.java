package dev.lockstep.jobs;

import dev.lockstep.message.CancellationRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.TransactionIds;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds jobs by their names. It reads no other message, and locks nothing. */
@NullMarked
@ApplicationScoped
public class JobRepository extends PipelineRepository {

    /**
     * One snapshot has all tables, so a job that moves between them is found. The newest is the one that was pushed last, which does not
     * change when a delayed message is appended.
     */
    private static final String FIND = """
        select q.id as queue_id, p.id as partition_id, j.*, j.due_at <= statement_timestamp() as is_due,
            exists (select from lockstep.dead_letter d
                    where d.partition_id = p.id and d.message_offset = j.message_offset and d.message_offset >= 0 offset 0) as is_dead
        from (select ?::uuid as tenant, ?::text as queue, ?::text as partition, ?::text as transaction_id) a
        cross join lateral (select id from lockstep.queue where tenant = a.tenant and name = a.queue offset 0) q
        cross join lateral %s p
        cross join lateral (
            select 'stored' as kind, m.message_id, m.message_offset, null::timestamptz as due_at,
                coalesce(m.pushed_at, m.created_at) as pushed_at
            from (select * from lockstep.message s where %s offset 0) m
            where m.message_offset >= p.log_start and %s
            union all
            select 'delayed', d.message_id, null, d.due_at, coalesce(d.pushed_at, d.due_at)
            from (select * from lockstep.delayed_message s where %2$s offset 0) d
            union all
            select 'dead', d.message_id, d.message_offset, null, d.message_created_at
            from (select * from lockstep.dead_letter s
                  where s.partition_id + 0 = p.id and hashtextextended(s.transaction_id, 0) = hashtextextended(a.transaction_id, 0)
                    and s.transaction_id = a.transaction_id offset 0) d
            where d.message_offset < p.log_start or not exists (
                select from lockstep.message m where m.partition_id = p.id and m.message_offset = d.message_offset offset 0)
            order by pushed_at desc, message_offset desc, message_id desc
            limit 1) j""".formatted(Newest.narrow("lockstep.partition", "queue_id, name", "q.id, a.partition", "id", "log_start"),
            TransactionIds.same("s", "p.id", "a.transaction_id"), CancellationRepository.isNotCancelled("m"));

    private static final String LAST_IN_INTAKE = """
        select i.queue_id, i.id
        from (select id from lockstep.queue where tenant = ? and name = ? offset 0) q
        cross join lateral (select queue_id, id from lockstep.intake where queue_id = q.id and payload is not null
                            order by id desc limit 1) i""";

    /** The rows are appended from the lowest id on, so the search begins where few have been deleted. */
    private static final String IS_IN_INTAKE =
        "select from lockstep.intake where queue_id = ? and id <= ? and payload is not null order by id desc limit 1";

    private static final String IS_BUFFERED =
        "select from lockstep.buffered_message where tenant = ? and queue_name = ? and partition_name = ? order by id limit 1";

    /** The last of the pushes to a queue that were in the intake at some moment. */
    record IntakeMark(long queueId, long id) {
    }

    Job find(JobName name) {
        return select(FIND, JobRepository::job, name.tenant(), name.queue(), name.partition(), name.transactionId()).first()
            .orElseGet(Job.Absent::new);
    }

    private static Job job(ResultSet row) throws SQLException {
        return switch (row.getString("kind")) {
            case "stored" -> new Job.Stored(row.getLong("queue_id"), row.getLong("partition_id"), row.getLong("message_offset"),
                row.getBoolean("is_dead"));
            case "delayed" -> new Job.Delayed(Columns.uuid(row, "message_id"), Columns.instant(row, "due_at"), row.getBoolean("is_due"));
            default -> new Job.DeadLetter();
        };
    }

    /** Empty if the intake has no push to the job's queue. */
    Optional<IntakeMark> markIntake(JobName name) {
        return select(LAST_IN_INTAKE, row -> new IntakeMark(row.getLong("queue_id"), row.getLong("id")), name.tenant(), name.queue())
            .first();
    }

    /** Whether all pushes up to the mark have left the intake. */
    boolean hasPassed(IntakeMark mark) {
        return select(IS_IN_INTAKE, row -> true, mark.queueId(), mark.id()).count() == 0;
    }

    /** Whether push maintenance holds back messages for the job's partition. */
    boolean hasBuffered(JobName name) {
        return select(IS_BUFFERED, row -> true, name.tenant(), name.queue(), name.partition()).count() > 0;
    }
}
