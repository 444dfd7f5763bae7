package dev.lockstep.workqueue;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.Cursors;
import dev.lockstep.cursor.MarkSupport;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a cursor without marks until {@link MarkSupport} is ready. A pop then copies the messages with a priority into
 * {@code open_message}. {@code scanned} says how far that has come, and {@code ahead} counts the copies after {@code committed}.
 */
@NullMarked
@ApplicationScoped
public class CopyingRepository extends PipelineRepository {
    private static final int MAX_SCANNED = 200_000;
    private static final int MAX_COPIED = 5000;

    static final String READ = SharedCursorReadRepository.readWith(Sql.of("""
        (${fromLog} m.partition_id = s.partition_id and s.marks is null and m.priority is not null and m.message_offset > ${scanned}
             and m.message_offset <= least(s.last, least(s.last, ${scanned}) + ${maxScanned}) order by m.message_offset
                 limit ${maxCopied})""")
        .with("fromLog", SharedCursorReadRepository.FROM_LOG)
        .with("scanned", "greatest(s.scanned, s.committed)")
        .with("maxScanned", MAX_SCANNED)
        .with("maxCopied", MAX_COPIED)
        .text());

    /** Counts anew if retention has removed some of the copies. */
    private static final String AHEAD = Sql.of("""
        select case when c.committed < a.was or c.committed >= c.scanned then (${countAhead})
            else c.ahead + a.copied - (${countPassed}) end as ahead
        from (select ?::bigint as partition_id, ?::text as consumer_group, ?::bigint as was, ?::bigint as committed, ?::bigint as scanned,
                  ?::bigint as copied) a
        cross join lateral ${cursor} c""")
        .with("countAhead", count("a.committed", "a.scanned"))
        .with("countPassed", count("a.was", "a.committed"))
        .with("cursor", Cursors.narrow("committed", "scanned", "ahead"))
        .text();

    private static String count(String after, String last) {
        return """
            select count(m.priority) from lockstep.message m
            where m.partition_id = a.partition_id and m.message_offset > %s and m.message_offset <= %s""".formatted(after, last);
    }

    /** Sets the messages with a priority aside that {@link #READ} has found. What lies beyond them may have any priority, and waits. */
    static LockedCursor copying(LockedCursor read) {
        HandOutDecision.State state = read.state();
        long before = read.marks().getFirst();
        LongSummaryStatistics copied = state.items().stream().filter(Item::isFreshWithPriority).mapToLong(Item::offset).summaryStatistics();
        long scanned = copied.getCount() == MAX_COPIED ? copied.getMax()
            : state.end() <= before ? before : Math.min(state.end(), before + MAX_SCANNED);

        List<Long> readTo = new ArrayList<>(Collections.nCopies(SharedCursors.PRIORITIES, scanned));
        readTo.set(Item.USUAL_PRIORITY, Math.min(scanned, state.readTo().get(Item.USUAL_PRIORITY)));
        return read.with(readTo, state.items().stream().filter(item -> item.source() == Item.Source.OPEN || item.offset() <= scanned)
            .map(item -> item.isFreshWithPriority() ? item.passed() : item).toList());
    }

    /** The value of {@code ahead} after a decision. */
    long countAhead(CursorKey cursor, LockedCursor read, long committed, long scanned) {
        long copied = read.state().items().stream().filter(item -> item.source() == Item.Source.PASSED).count();
        return committed >= scanned ? 0 : select(AHEAD, row -> row.getLong("ahead"), cursor.partitionId(), cursor.group(),
            read.marks().get(Item.USUAL_PRIORITY), committed, scanned, copied).list().getFirst();
    }
}
