package dev.lockstep.group;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Records which messages that lie before a filtered group match its filter, so that {@link Backlog} can count them. */
@NullMarked
@ApplicationScoped
public class MatchCountRepository extends PipelineRepository {
    /** The longest list of outdated partitions. */
    static final int MAX_PARTITIONS = 1000;

    /** What one transaction reads. */
    private static final long MAX_MESSAGES = 2000;
    private static final long MAX_COST = 8L * 1024 * 1024;

    private static final String VERDICTS = """
        select first_offset, end_offset from lockstep.filter_verdict
        where queue_id = g.queue_id and consumer_group = g.name and partition_id = p.id""";

    /** Partitions with messages that have no verdict, or with verdicts that the group has passed. After a seek back it begins anew. */
    private static final String OUTDATED = Sql.of("""
        select q.tenant, g.queue_id, q.name as queue, p.id, p.name as partition, g.name as consumer_group, g.message_filter,
          p.next_offset,
          case when v.first > n.next_read then n.next_read else greatest(v.last_end, n.next_read) end as first,
          case when v.first > n.next_read then v.last_end else n.next_read end as useless_end
        from lockstep.consumer_group g
        join lockstep.queue q on q.id = g.queue_id
        join lockstep.partition p on p.queue_id = q.id
        left join lateral ${cursor} c on true
        cross join lateral (select ${nextRead} as next_read offset 0) n
        cross join lateral (
          select min(first_offset) as first, min(end_offset) as first_end, max(end_offset) as last_end
          from ((${verdicts} order by end_offset limit 1) union all (${verdicts} order by end_offset desc limit 1)) ends) v
        where g.message_filter is not null
          and (greatest(v.last_end, n.next_read) < p.next_offset or v.first > n.next_read or v.first_end <= n.next_read)
        """)
        .with("cursor", Newest.narrow("lockstep.cursor", "partition_id, consumer_group", "p.id, g.name", "committed"))
        .with("nextRead", Backlog.NEXT_READ)
        .with("verdicts", VERDICTS)
        .text();
    /** By chance, so that busy partitions do not keep others from their turn. */
    private static final String SOME = OUTDATED + "%s order by random() limit " + MAX_PARTITIONS;
    private static final String FILTERED = """
        select queue_id, string_agg(xmin::text, ' ' order by name) as versions from lockstep.consumer_group
        where message_filter is not null group by queue_id""";
    private static final String ONE = OUTDATED + "and g.queue_id = ? and g.name = ? and p.id = ?";
    private static final String LOCK_GROUP = "select from lockstep.consumer_group where queue_id = ? and name = ? for no key update";

    /** How far the verdicts on a partition are. {@code BUSY}: a claim is judging it. */
    enum Progress { DONE, UNFINISHED, BUSY }

    private record Outdated(FilteredPartition place, long uselessEnd, long first, long end) {
    }

    @Inject
    private VerdictRepository verdicts;
    @Inject
    private MatchRepository matches;

    /** For each queue with filtered groups, the versions of their rows. */
    Map<Long, String> filteredQueues() {
        Map<Long, String> queues = new HashMap<>();
        search(FILTERED, row -> queues.put(row.getLong("queue_id"), row.getString("versions")));
        return queues;
    }

    /** Some of the partitions whose verdicts are not up to date. Null stands for all queues. */
    List<FilteredPartition> outdated(UUID tenant, @Nullable String queue) {
        return outdated(new Conditions().and("q.tenant = ?", tenant).and("q.name = ?", queue));
    }

    /** Some of those in these places. */
    List<FilteredPartition> outdated(PendingFilterScans.Places places) {
        return Stream.concat(outdatedAmong("g.queue_id", places.queueIds()), outdatedAmong("p.id", places.partitionIds())).toList();
    }

    private Stream<FilteredPartition> outdatedAmong(String column, Set<Long> ids) {
        return ids.isEmpty() ? Stream.of()
            : outdated(new Conditions().and(column + " = any (?)", SqlArray.bigints(List.copyOf(ids)))).stream();
    }

    private List<FilteredPartition> outdated(Conditions asked) {
        return search(SOME.formatted(asked.sql()), MatchCountRepository::place, asked.between(List.of())).list();
    }

    /** Records the next verdicts, under the lock of the group's registration. */
    Progress recordNext(FilteredPartition place) {
        Pipeline reading = Pipeline.ofSearches();
        reading.query(LOCK_GROUP, row -> true, place.queueId(), place.group());
        Rows<Boolean> hasTurn = VerdictRepository.tryTurn(reading, place);
        Rows<Outdated> found = reading.query(ONE,
            row -> new Outdated(place(row), row.getLong("useless_end"), row.getLong("first"), row.getLong("next_offset")),
            place.queueId(), place.group(), place.partitionId());
        run(reading);
        return found.first().map(next -> hasTurn.list().getFirst() ? write(next) : Progress.BUSY).orElse(Progress.DONE);
    }

    private Progress write(Outdated next) {
        verdicts.forgetBefore(next.place(), next.uselessEnd());
        long end = Math.min(next.end() - MAX_MESSAGES, next.first()) + MAX_MESSAGES;
        MatchRepository.Judge judge = matches.judge(next.place());
        MatchRun judged = judge.next(next.first(), end, MAX_MESSAGES, MAX_COST);
        return judged.end() < next.end() && !judge.lacksKey() ? Progress.UNFINISHED : Progress.DONE;
    }

    private static FilteredPartition place(ResultSet row) throws SQLException {
        return new FilteredPartition(Columns.uuid(row, "tenant"), row.getLong("queue_id"), row.getString("queue"), row.getLong("id"),
            row.getString("partition"), row.getString("consumer_group"), row.getString("message_filter"));
    }
}
