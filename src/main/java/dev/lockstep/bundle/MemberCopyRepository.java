package dev.lockstep.bundle;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Records which messages are copies of one job, for bundles and for the status of jobs. Only replays write here. */
@NullMarked
@ApplicationScoped
public class MemberCopyRepository extends PipelineRepository {
    /** A dead letter without an offset leaves no message behind, so its copy is the first of its job. */
    private static final String ADD_ORIGINALS = """
        insert into lockstep.member_copy (partition_id, message_offset, job_id, generation, queue_id)
        select d.partition_id, d.message_offset, d.message_id, 0, d.queue_id
        from unnest(?) as a (id)
        cross join lateral (select * from lockstep.dead_letter where id = a.id offset 0) d
        where d.message_offset >= 0
        order by d.partition_id, d.message_offset
        on conflict (partition_id, message_offset) do nothing""";

    private static final String ADD_COPIES = """
        insert into lockstep.member_copy (partition_id, message_offset, job_id, generation, queue_id, only_group)
        select a.partition_id, a.message_offset, own.job_id,
            (select max(generation) from lockstep.member_copy where job_id = own.job_id) + a.place, a.queue_id, ?::text
        from unnest(?, ?, ?, ?) with ordinality as a (id, queue_id, partition_id, message_offset, place)
        cross join lateral (select * from lockstep.dead_letter where id = a.id offset 0) d
        cross join lateral %s own""".formatted(rowOf("d"));

    private static final String JOBS = "select distinct job_id from lockstep.member_copy where job_id > ? order by job_id limit ?";

    /** A row is needed while its own copy or an earlier one is stored, as a message or as a dead letter. */
    private static final String FORGET = """
        delete from lockstep.member_copy c
        where c.job_id = any (?) and not exists (
            select from lockstep.member_copy e
            where e.job_id = c.job_id and e.generation <= c.generation and (
                exists (select from lockstep.message m
                        where m.partition_id = e.partition_id and m.message_offset = e.message_offset offset 0)
                or exists (select from lockstep.dead_letter d
                           where d.partition_id = e.partition_id and d.message_offset = e.message_offset and d.message_offset >= 0
                           offset 0))
            offset 0)""";

    /** A dead letter, and where its replay appends the copy. */
    public record Copy(UUID deadLetter, long queueId, long partitionId, long offset) {
    }

    /** A subquery for the row of a message or dead letter. Nodes before format 8 wrote one only for members of bundles. */
    public static String rowOf(String message) {
        return "(select * from lockstep.member_copy where partition_id = %1$s.partition_id and message_offset = %1$s.message_offset"
            .formatted(message) + " offset 0)";
    }

    /**
     * Whether a group gets a later copy of a message or dead letter. Concurrent replays to two partitions may have one generation.
     *
     * @param condition what else must hold for the row {@code later}
     */
    static String hasLaterCopy(String message, String group, String condition) {
        return Sql.of("""
            exists (select from ${ownRow} own
                    cross join lateral (select * from lockstep.member_copy
                                        where job_id = own.job_id and generation >= own.generation offset 0) later
                    where (later.generation, later.partition_id) > (own.generation, own.partition_id)
                        and coalesce(later.only_group = ${group}, true) and ${condition} offset 0)""")
            .with("ownRow", rowOf(message))
            .with("group", group)
            .with("condition", condition)
            .text();
    }

    /**
     * Records replays, before their dead letters are deleted.
     *
     * @param onlyGroup null if all groups get the copies
     */
    public void add(List<Copy> copies, @Nullable String onlyGroup) {
        if (!copies.isEmpty()) {
            Pipeline pipeline = new Pipeline();
            SqlArray deadLetters = SqlArray.uuids(copies, Copy::deadLetter);
            pipeline.update(ADD_ORIGINALS, deadLetters);
            pipeline.update(ADD_COPIES, onlyGroup, deadLetters, SqlArray.bigints(copies, Copy::queueId),
                SqlArray.bigints(copies, Copy::partitionId), SqlArray.bigints(copies, Copy::offset));
            run(pipeline);
        }
    }

    /** Deletes the needless rows of the next jobs, and returns the ids of these jobs in their order. */
    List<UUID> forgetAfter(UUID job, int limit) {
        List<UUID> jobs = select(JOBS, row -> Columns.uuid(row, "job_id"), job, limit).list();
        if (!jobs.isEmpty()) {
            change(FORGET, SqlArray.uuids(jobs));
        }
        return jobs;
    }
}
