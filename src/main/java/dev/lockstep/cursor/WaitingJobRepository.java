package dev.lockstep.cursor;

import dev.lockstep.cursor.OpenMessageWriteRepository.Opened;
import dev.lockstep.group.FilteredPartition;
import dev.lockstep.group.MatchRepository;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Opens a waiting job that has a priority, so that an operator can skip it. Its mark has to pass the earlier jobs of that priority, so
 * those become open too, and keep waiting there.
 */
@NullMarked
@ApplicationScoped
public class WaitingJobRepository extends PipelineRepository {
    private static final int PAGE = 2000;

    /** The first of the given messages that has a priority and has not been handed out, with what decides whether it can be. */
    private static final String FIRST = Sql.of("""
        select m.message_offset, m.priority, ${marks} as marks, greatest(c.committed, p.log_start - 1) as passed, g.message_filter,
            q.tenant, q.id as queue_id, q.name as queue, p.name as partition, least(q.delayed_processing, 3155760000) as delay
        from (select ?::bigint as partition_id, ?::text as consumer_group, unnest(?::bigint[]) as message_offset) a
        cross join lateral ${cursor} c
        cross join lateral ${partition} p
        cross join lateral (select * from lockstep.queue where id = p.queue_id offset 0) q
        left join lateral (select * from lockstep.consumer_group where queue_id = q.id and name = a.consumer_group offset 0) g on true
        cross join lateral (select * from lockstep.message where partition_id = p.id and message_offset = a.message_offset offset 0) m
        where c.scanned is not null and (? or c.marks is not null) and m.priority is not null and m.message_offset >= p.log_start
            and ${isAfterMark}
        order by m.message_offset limit 1""")
        .with("marks", SharedCursors.marks("c"))
        .with("cursor", Cursors.NEWEST)
        .with("partition", Newest.of("lockstep.partition", "id", "a.partition_id"))
        .with("isAfterMark", SharedCursors.isAfterMark("c", "m"))
        .text();

    private static final String OF_PRIORITY = """
        select m.message_offset, least(m.created_at, statement_timestamp()) as created_at from lockstep.message m
        where %s and coalesce(m.only_group = ?, true) order by m.message_offset + 0 limit %d"""
        .formatted(SharedCursors.ofPriority("?::bigint", "?::int", "?", "?"), PAGE);

    @Inject
    private MarkSupport support;
    @Inject
    private MatchRepository matches;

    private record Job(long offset, int priority, List<Long> marks, long delaySeconds, Optional<FilteredPartition> filtered) {
    }

    /** Opens the first of these messages that has a priority and is not handed out. Returns whether there is one. The cursor is locked. */
    public boolean openFirst(CursorKey cursor, List<Long> offsets) {
        Optional<Job> first = select(FIRST, row -> job(cursor, row), cursor.partitionId(), cursor.group(), SqlArray.bigints(offsets),
            support.isReady()).first();
        first.ifPresent(job -> openUpTo(cursor, job));
        return first.isPresent();
    }

    private void openUpTo(CursorKey cursor, Job job) {
        List<Long> marks = new ArrayList<>(job.marks());
        for (List<Opened> page = next(cursor, job, marks); !page.isEmpty(); page = next(cursor, job, marks)) {
            List<Long> offsets = page.stream().map(Opened::offset).toList();
            Set<Long> wanted = Set.copyOf(job.filtered().map(place -> matches.judge(place).matching(offsets)).orElse(offsets));
            marks.set(job.priority(), Collections.max(offsets));

            Pipeline pipeline = new Pipeline();
            OpenMessageWriteRepository.open(pipeline, cursor, page.stream().filter(one -> wanted.contains(one.offset())).toList(), false);
            CursorWriteRepository.pass(pipeline, cursor, CursorWrites.Progress.of(marks), page.getFirst().dueAt(), page.size());
            run(pipeline);
        }
    }

    private List<Opened> next(CursorKey cursor, Job job, List<Long> marks) {
        return select(OF_PRIORITY, row -> new Opened(row.getLong("message_offset"), job.priority(), null,
            Columns.instant(row, "created_at").plusSeconds(job.delaySeconds()), 0, false, null),
            cursor.partitionId(), job.priority(), marks.get(job.priority()), job.offset(), cursor.group()).list();
    }

    private static Job job(CursorKey cursor, ResultSet row) throws SQLException {
        long passed = row.getLong("passed");
        String filter = row.getString("message_filter");
        return new Job(row.getLong("message_offset"), row.getInt("priority"),
            Columns.longs(row, "marks").stream().map(mark -> Math.max(mark, passed)).toList(), row.getLong("delay"),
            filter == null ? Optional.empty() : Optional.of(new FilteredPartition(Columns.uuid(row, "tenant"), row.getLong("queue_id"),
                row.getString("queue"), cursor.partitionId(), row.getString("partition"), cursor.group(), filter)));
    }
}
