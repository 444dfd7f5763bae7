package dev.lockstep.jobs;

import dev.lockstep.browse.DeliveryStatus;
import dev.lockstep.browse.PartitionViews.LastError;
import dev.lockstep.bundle.MemberCopyRepository;
import dev.lockstep.message.CancellationRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.DeferredIndexes;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.database.TransactionIds;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.step.JobStatus;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Finds jobs by their names. It reads no other message, and locks nothing. */
@NullMarked
@ApplicationScoped
public class JobRepository extends PipelineRepository {

    /** Only the indexes of replays match this. If another matched too, PostgreSQL could take it and read all replays of the partition. */
    private static final String IS_REPLAY =
        "-s.partition_id = -p.id and hashtext(s.replay_of) = hashtext(p.sought) and s.replay_of = p.sought";

    /** Until those indexes are built, the prefix of a copy's own name keeps the search out of the backlog. */
    private static final String IS_REPLAY_WITHOUT_INDEX = """
        s.partition_id + 0 = p.id and s.replay_of = p.sought and left(s.transaction_id, 11) collate "C" between 'dlq:' and 'dlq:g'""";

    /** The messages and dead letters that have the name, or had it before a replay. */
    private static final String NAMED = """
        select 'stored' as kind, m.partition_id, m.message_offset, m.message_id, null::timestamptz as due_at,
            coalesce(m.pushed_at, m.created_at) as pushed_at, m.replay_of is not null or m.only_group is not null as is_replay
        from ((select * from lockstep.message s where ${hasId} offset 0)
              union all
              (select * from lockstep.message s where ${isReplay} offset 0)) m
        where m.message_offset >= p.log_start and ${isNotCancelled}
        union all
        select 'delayed', d.partition_id, null, d.message_id, d.due_at, coalesce(d.pushed_at, d.due_at), false
        from (select * from lockstep.delayed_message s where ${hasId} offset 0) d
        union all
        select distinct 'dead', d.partition_id, d.message_offset, d.message_id, null::timestamptz, d.message_created_at,
            d.replay_of is not null
        from ((select * from lockstep.dead_letter s
               where s.partition_id + 0 = p.id and hashtextextended(s.transaction_id, 0) = hashtextextended(p.sought, 0)
                 and s.transaction_id = p.sought offset 0)
              union all
              (select * from lockstep.dead_letter s where ${isReplay} offset 0)) d
        where d.message_offset < p.log_start or not exists (
            select from lockstep.message m where m.partition_id = p.id and m.message_offset = d.message_offset offset 0)""";

    /**
     * The newest pushed message and the copies behind it, with a row for each of their dead letters. One snapshot has all tables, so a job
     * that moves between them is found. The newest is the one that was pushed last, which does not change when a delayed one is appended.
     */
    private static final String FIND = """
        with named as materialized (
            select p.queue_id, p.partition, p.is_in_order, n.*, c.job_id, n.is_replay or coalesce(c.generation, 0) > 0 as is_copy
            from (select q.id as queue_id, v.id, v.log_start, a.partition, a.sought, q.ordered or a.partition <> 'Default' as is_in_order
                  from (select ?::uuid as tenant, ?::text as queue, ?::text as partition, ?::text as sought) a
                  cross join lateral (select id, ordered from lockstep.queue where tenant = a.tenant and name = a.queue offset 0) q
                  cross join lateral ${partition} v) p
            cross join lateral (${named}) n
            left join lateral ${copy} c on true),
        pushed as materialized (
            select * from named where not is_copy order by pushed_at desc, message_offset desc, message_id desc limit 1)
        select j.*, j.due_at <= statement_timestamp() as is_due, case when j.is_copy then j.job_id else j.message_id end as origin,
            d.consumer_group, d.transaction_id, d.message_created_at, coalesce(d.priority, ${defaultPriority}) as priority, d.error,
                d.retry_count,
            d.failed_at
        from (select * from pushed
              union all
              select * from named where is_copy and message_offset > all (select message_offset from pushed)) j
        left join lateral (select * from lockstep.dead_letter
                           where partition_id = j.partition_id and message_offset = j.message_offset and message_offset >= 0
                           offset 0) d on true
        order by j.message_offset, d.consumer_group""";

    /** Like {@link #FIND}, for all jobs with the given transactionIds. */
    private static final String FIND_ALL = """
        select p.queue_id, p.partition, p.is_in_order, p.sought, n.*, x.is_copy, n.due_at <= statement_timestamp() as is_due,
            case when x.is_copy then c.job_id else n.message_id end as origin, d.consumer_group, d.transaction_id, d.message_created_at,
            coalesce(d.priority, ${defaultPriority}) as priority, d.error, d.retry_count, d.failed_at
        from (select v.queue_id, v.id, v.log_start, v.name as partition, a.sought, q.ordered or v.name <> 'Default' as is_in_order
              from unnest(?, ?) as a (id, sought)
              cross join lateral ${partition} v
              cross join lateral (select ordered from lockstep.queue where id = v.queue_id offset 0) q offset 0) p
        cross join lateral (${named}) n
        left join lateral ${copy} c on true
        cross join lateral (select n.is_replay or coalesce(c.generation, 0) > 0 as is_copy) x
        left join lateral (select * from lockstep.dead_letter
                           where partition_id = n.partition_id and message_offset = n.message_offset and message_offset >= 0
                           offset 0) d on true
        where coalesce(n.message_offset >= 0, true)
        order by n.message_offset, d.consumer_group""";

    private static final String BY_NAME = Newest.narrow("lockstep.partition", "queue_id, name", "q.id, a.partition", "id", "log_start");
    private static final String BY_ID = Newest.narrow("lockstep.partition", "id", "a.id", "id", "queue_id", "name", "log_start");

    private static final String FIND_BY_INDEX = compose(FIND, BY_NAME, IS_REPLAY);
    private static final String FIND_WITHOUT_INDEX = compose(FIND, BY_NAME, IS_REPLAY_WITHOUT_INDEX);
    private static final String FIND_ALL_BY_INDEX = compose(FIND_ALL, BY_ID, IS_REPLAY);
    private static final String FIND_ALL_WITHOUT_INDEX = compose(FIND_ALL, BY_ID, IS_REPLAY_WITHOUT_INDEX);

    private static final String LAST_IN_INTAKE = """
        select i.queue_id, i.id
        from (select id from lockstep.queue where tenant = ? and name = ? offset 0) q
        cross join lateral (select queue_id, id from lockstep.intake where queue_id = q.id and payload is not null
                            order by id desc limit 1) i""";

    /** The rows are appended from the lowest id on, so the search begins where few have been deleted. */
    private static final String IS_IN_INTAKE =
        "select from lockstep.intake where queue_id = ? and id <= ? and payload is not null order by id desc limit 1";

    /** Of several pushes with the name, the first one counts, and the others are duplicates. */
    private static final String NAMED_IN_INTAKE = """
        select i.due_at, i.due_at > statement_timestamp() as is_delayed,
            current_setting('transaction_isolation') = 'read committed' and i.writer is distinct from pg_current_xact_id_if_assigned()
                as may_leave
        from (select id from lockstep.queue where tenant = ? and name = ? offset 0) q
        cross join lateral (select writer, pushed_at + (options ->> 'delayMs')::float8 * interval '1 millisecond' as due_at
                            from lockstep.intake where queue_id = q.id and partition_name = ? and transaction_id = ?
                            order by id limit 1) i""";

    private static final String IS_BUFFERED =
        "select from lockstep.buffered_message where tenant = ? and queue_name = ? and partition_name = ? order by id limit 1";

    private static final String HAS_BUFFERED =
        "select from lockstep.buffered_message where tenant = ? and queue_name = ? order by partition_name, id limit 1";

    private record Name(long partitionId, String transactionId) {
    }

    /** The last of the pushes to a queue that were in the intake at some moment. */
    record IntakeMark(long queueId, long id) {
    }

    /**
     * A job that has not been appended yet.
     *
     * @param mayLeave whether the current transaction can see that happen
     */
    record InIntake(JobView view, boolean mayLeave) {
    }

    @Inject
    private DeferredIndexes indexes;

    private static String compose(String find, String partition, String isReplay) {
        String named = Sql.of(NAMED)
            .with("hasId", TransactionIds.same("s", "p.id", "p.sought"))
            .with("isReplay", isReplay)
            .with("isNotCancelled", CancellationRepository.isNotCancelled("m"))
            .text();
        return Sql.of(find)
            .with("partition", partition)
            .with("named", named)
            .with("copy", MemberCopyRepository.rowOf("n"))
            .with("defaultPriority", Push.DEFAULT_PRIORITY)
            .text();
    }

    private boolean isIndexed() {
        return indexes.has("message_replay") && indexes.has("dead_letter_replay");
    }

    /** The newest job with a name. */
    Job find(JobName name) {
        Map<Long, JobMessage> messages = new LinkedHashMap<>();
        Job job = select(isIndexed() ? FIND_BY_INDEX : FIND_WITHOUT_INDEX, row -> {
            collect(row, messages);
            return place(row, name.transactionId());
        }, name.tenant(), name.queue(), name.partition(), name.transactionId()).first().orElseGet(Job.Absent::new);
        return job instanceof Job.Appended at ? at.with(JobMessage.ofNewestJob(List.copyOf(messages.values()))) : job;
    }

    /** Returns the job of each match, also if a delayed message has been appended since the match was found. */
    List<Job> find(List<Match> matches) {
        List<Name> names = matches.stream().map(match -> new Name(match.partitionId(), match.transactionId())).distinct().toList();
        Map<Name, Map<Long, JobMessage>> named = new HashMap<>();
        Map<Match, Job> places = new HashMap<>();
        select(isIndexed() ? FIND_ALL_BY_INDEX : FIND_ALL_WITHOUT_INDEX, row -> {
            Name name = new Name(row.getLong("partition_id"), row.getString("sought"));
            if (!row.getString("kind").equals("delayed")) {
                collect(row, named.computeIfAbsent(name, _ -> new LinkedHashMap<>()));
            }
            places.put(new Match(name.partitionId(), name.transactionId(), Columns.uuid(row, "message_id")),
                place(row, name.transactionId()));
            return true;
        }, SqlArray.bigints(names, Name::partitionId), SqlArray.texts(names, Name::transactionId));
        return matches.stream().map(match -> {
            Job job = places.getOrDefault(match, new Job.Absent());
            Map<Long, JobMessage> messages = named.getOrDefault(new Name(match.partitionId(), match.transactionId()), Map.of());
            return job instanceof Job.Appended at ? at.with(JobMessage.ofJobWith(match.messageId(), List.copyOf(messages.values()))) : job;
        }).toList();
    }

    /** Where the job is, without its messages. */
    private static Job place(ResultSet row, String transactionId) throws SQLException {
        long partitionId = row.getLong("partition_id");
        if (row.getString("kind").equals("delayed")) {
            return new Job.Delayed(partitionId, Columns.uuid(row, "message_id"), Columns.instant(row, "due_at"), row.getBoolean("is_due"));
        }
        return row.getLong("message_offset") < 0 ? new Job.DeadLetter()
            : new Job.Appended(row.getLong("queue_id"), partitionId, transactionId, List.of());
    }

    private static void collect(ResultSet row, Map<Long, JobMessage> messages) throws SQLException {
        JobMessage read = new JobMessage(row.getLong("message_offset"), Columns.uuid(row, "message_id"), Columns.uuid(row, "origin"),
            row.getBoolean("is_copy"), row.getString("kind").equals("stored"), new ArrayList<>());
        JobMessage message = messages.computeIfAbsent(read.offset(), _ -> read);
        if (row.getString("consumer_group") != null) {
            message.letters().add(letter(row));
        }
    }

    private static DeliveryStatus letter(ResultSet row) throws SQLException {
        long offset = row.getLong("message_offset");
        LastError error = LastError.ofDeadLetter(row.getString("error"), offset, row.getLong("retry_count"),
            WireTime.micros(Columns.instant(row, "failed_at")));
        return new DeliveryStatus(row.getString("consumer_group"), DeliveryStatus.State.DEAD, row.getString("partition_id"),
            row.getString("partition"), offset, row.getString("transaction_id"),
            WireTime.micros(Columns.instant(row, "message_created_at")), row.getInt("priority"), 0, null, null, error, false,
            row.getBoolean("is_in_order"), false, false, null);
    }

    /** Empty if the intake has no push to the queue. */
    Optional<IntakeMark> markIntake(UUID tenant, String queue) {
        return select(LAST_IN_INTAKE, row -> new IntakeMark(row.getLong("queue_id"), row.getLong("id")), tenant, queue).first();
    }

    /** Reads the queue's rows in the intake. */
    Optional<InIntake> findInIntake(JobName name) {
        return select(NAMED_IN_INTAKE, row -> new InIntake(row.getBoolean("is_delayed")
                ? new JobView(JobStatus.State.DELAYED, Columns.instant(row, "due_at"), List.of())
                : new JobView(JobStatus.State.WAITING, null, List.of()), row.getBoolean("may_leave")),
            name.tenant(), name.queue(), name.partition(), name.transactionId()).first();
    }

    /** Whether all pushes up to the mark have left the intake. */
    boolean hasPassed(IntakeMark mark) {
        return select(IS_IN_INTAKE, row -> true, mark.queueId(), mark.id()).count() == 0;
    }

    /** Whether push maintenance holds back messages for the job's partition. */
    boolean hasBuffered(JobName name) {
        return select(IS_BUFFERED, row -> true, name.tenant(), name.queue(), name.partition()).count() > 0;
    }

    /** The same for any partition of a queue. */
    boolean hasBuffered(UUID tenant, String queue) {
        return select(HAS_BUFFERED, row -> true, tenant, queue).count() > 0;
    }
}
