package dev.lockstep.group;

import dev.lockstep.message.CancellationRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
    private static final String READ_SOME = """
        select j.message_offset, j.is_match and not exists (select from lockstep.message m
            where m.partition_id = a.partition_id and m.message_offset = j.message_offset and m.only_group = '%s' offset 0) as is_match
        from (select ?::bigint as queue_id, ?::text as consumer_group, ?::bigint as partition_id) a cross join lateral (%s) j
        where j.is_match is not null"""
        .formatted(CancellationRepository.NO_GROUP, on("unnest(?) as m (message_offset)", "a.queue_id", "a.consumer_group",
            "a.partition_id"));
    private static final String FORGET = "delete from " + ROWS + " and end_offset <= ?";
    private static final String FORGET_UNLESS_CONTINUED =
        "delete from %1$s and ? <> (select end_offset from %1$s order by end_offset desc limit 1)".formatted(ROWS);
    private static final String ADD = """
        insert into lockstep.filter_verdict (queue_id, consumer_group, partition_id, first_offset, end_offset, matches)
        values (?, ?, ?, ?, ?, ?)""";

    private record Recorded(long first, long end, List<Long> matches) {
    }

    /**
     * A query that gives each {@code message_offset} of the rows {@code m} its verdict {@code is_match}, or null. They may lie far apart.
     * It collects the matches once for each stretch of 2,048 offsets, and {@code width_bucket} searches them by bisection.
     */
    static String on(String messages, String queueId, String group, String partitionId) {
        String rows = Sql.of("""
            lockstep.filter_verdict v
            where v.queue_id = ${queueId} and v.consumer_group = ${group} and v.partition_id = ${partitionId}""")
            .with("queueId", queueId)
            .with("group", group)
            .with("partitionId", partitionId)
            .text();
        return """
            select x as message_offset,
                case when x >= k.first and x < k.until then k.matches[width_bucket(x, k.matches)] is not distinct from x end as is_match
            from (select array_agg(m.message_offset) as offsets, min(m.message_offset) as low, max(m.message_offset) as high
                  from %1$s group by m.message_offset / 2048) w
            cross join lateral (
                select min(v.first_offset) as first, max(v.end_offset) as until,
                    array_agg(y order by y) filter (where y between w.low and w.high) as matches
                from ((select v.* from %2$s and v.end_offset > w.low and v.end_offset <= w.high)
                      union all
                      (select v.* from %2$s and v.end_offset > w.high order by v.end_offset limit 1)) v
                left join lateral unnest(v.matches[width_bucket(w.low, v.matches):width_bucket(w.high, v.matches)]) y on true) k
            cross join unnest(w.offsets) x""".formatted(messages, rows);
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

    /** For those of the offsets that have a verdict, whether they match. */
    Map<Long, Boolean> read(FilteredPartition place, Collection<Long> offsets) {
        Map<Long, Boolean> verdicts = new TreeMap<>();
        select(READ_SOME, row -> verdicts.put(row.getLong("message_offset"), row.getBoolean("is_match")), place.queueId(), place.group(),
            place.partitionId(), SqlArray.bigints(offsets));
        return verdicts;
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
