package dev.lockstep.group;

import dev.lockstep.message.CancellationRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps which messages match the filter of a group, so that nobody reads them again. The rows of a group on a partition follow each other
 * without a gap, and one transaction at a time adds to them. A claim takes that turn after the cursor's lock; the job never waits for it.
 */
@NullMarked
@ApplicationScoped
public class VerdictRepository extends PipelineRepository {
    /** The table's name keeps schemas apart. */
    private static final String TURN = "hashtextextended('lockstep.filter_verdict ' || ?::text, ?)";
    private static final String AWAIT_TURN = "select pg_advisory_xact_lock(" + TURN + ")";
    private static final String TRY_TURN = "select pg_try_advisory_xact_lock(" + TURN + ") as is_ours";
    private static final String KEEP_GROUP =
        "select from lockstep.consumer_group where queue_id = ? and name = ? and message_filter = ? for key share skip locked";

    private static final String ROWS = "lockstep.filter_verdict where queue_id = ? and consumer_group = ? and partition_id = ?";
    /** A match may have been cancelled since it was recorded. */
    private static final String READ = """
        select first_offset, end_offset, array(
            select n from unnest(matches) n
            where n >= ? and n < ? and not exists (select from lockstep.message m
                where m.partition_id = filter_verdict.partition_id and m.message_offset = n and m.only_group = '%s' offset 0)
            limit ?) as matches
        from %s and end_offset > ? order by end_offset limit ?""".formatted(CancellationRepository.NO_GROUP, ROWS);
    private static final String FORGET = "delete from " + ROWS + " and end_offset <= ?";
    private static final String FORGET_UNLESS_CONTINUED =
        "delete from %1$s and ? <> (select end_offset from %1$s order by end_offset desc limit 1)".formatted(ROWS);
    private static final String ADD = """
        insert into lockstep.filter_verdict (queue_id, consumer_group, partition_id, first_offset, end_offset, matches)
        values (?, ?, ?, ?, ?, ?)""";

    private record Recorded(long first, long end, List<Long> matches) {
    }

    /** Waits until nobody else judges the partition. Returns whether verdicts may be added: not if the group changes meanwhile. */
    boolean awaitTurn(FilteredPartition place) {
        Pipeline pipeline = new Pipeline();
        pipeline.query(AWAIT_TURN, row -> true, place.group(), place.partitionId());
        Rows<Boolean> group = pipeline.query(KEEP_GROUP, row -> true, place.queueId(), place.group(), place.filter());
        run(pipeline);
        return group.first().isPresent();
    }

    static Rows<Boolean> tryTurn(Pipeline pipeline, FilteredPartition place) {
        return pipeline.query(TRY_TURN, row -> row.getBoolean("is_ours"), place.group(), place.partitionId());
    }

    /** What so many rows say from {@code first} on. The run ends at {@code first} if that message has no verdict. */
    MatchRun read(FilteredPartition place, long first, long end, long wanted, int rows) {
        Rows<Recorded> recorded = select(READ,
            row -> new Recorded(row.getLong("first_offset"), row.getLong("end_offset"), Columns.longs(row, "matches")),
            first, end, wanted + 1, place.queueId(), place.group(), place.partitionId(), first, rows);
        List<Long> matches = new ArrayList<>();
        long at = first;
        for (Recorded row : recorded.list()) {
            if (row.first() <= at) {
                matches.addAll(row.matches());
                at = Math.min(end, row.end());
            }
        }
        return new MatchRun(matches, at).atMost(wanted);
    }

    /** Needs the turn. A run that does not continue the others, as after a seek, replaces them. */
    void add(FilteredPartition place, long first, MatchRun judged) {
        Pipeline pipeline = new Pipeline();
        pipeline.update(FORGET_UNLESS_CONTINUED, place.queueId(), place.group(), place.partitionId(), first,
            place.queueId(), place.group(), place.partitionId());
        pipeline.update(ADD, place.queueId(), place.group(), place.partitionId(), first, judged.end(), SqlArray.bigints(judged.offsets()));
        run(pipeline);
    }

    /** Needs the turn. */
    void forgetBefore(FilteredPartition place, long end) {
        change(FORGET, place.queueId(), place.group(), place.partitionId(), end);
    }
}
