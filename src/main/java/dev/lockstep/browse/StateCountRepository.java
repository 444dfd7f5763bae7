package dev.lockstep.browse;

import dev.lockstep.group.Backlog;
import dev.lockstep.group.Cohorts;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.platform.security.QuotesValues;
import dev.lockstep.queue.Queue;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Counts the messages of a queue by their state, for each group. Nothing is locked. */
@NullMarked
@ApplicationScoped
public class StateCountRepository extends PipelineRepository {
    private static final int MAX_COUNTED = DelayedBrowseRepository.MAX_COUNTED;
    private static final int MAX_GROUPS = 1000;

    /** A queue without groups gets a row without a name, which has all its messages. */
    private static final String GROUPS = Cohorts.of(Backlog.OF_QUEUE).forSums() + """

        select coalesce(b.consumer_group, g.name) as consumer_group, g.message_filter, g.description, b.leased, b.retrying,
            coalesce(b.unsettled, t.unread) as unsettled
        from (select consumer_group, sum(unsettled)::bigint as unsettled, sum(leased)::bigint as leased, sum(retrying)::bigint as retrying
          from backlog group by consumer_group) b
        full join (select * from lockstep.consumer_group where queue_id = ?) g on g.name = b.consumer_group
        right join (select sum(%s)::bigint as unread from part p) t on true
        order by 1
        limit %d""".formatted(Backlog.UNREAD, MAX_GROUPS + 1);

    private static final String DEAD = """
        select consumer_group, count(*) as dead
        from (select consumer_group from lockstep.dead_letter where queue_id = ? order by failed_at desc, id desc limit %d) d
        group by consumer_group""".formatted(MAX_COUNTED);

    private static final String DELAYED =
        "select %s as delayed from lockstep.queue q where q.id = ?".formatted(DelayedBrowseRepository.COUNT);

    /**
     * The messages of a queue by state.
     *
     * @param delayed messages that wait for the end of their delay, and belong to no group yet
     * @param dead all dead letters, also those of timers and of deleted groups
     * @param maxCounted delayed messages and dead letters are counted up to this number
     * @param exact false while filters have not judged all messages. Until then those count as waiting
     * @param unread whether nobody has read the queue. Then the one group stands for the first pop without a group
     * @param truncated whether the queue has more groups
     */
    public record QueueStates(String queue, long delayed, long dead, int maxCounted, boolean exact, boolean unread,
        List<GroupStates> groups, boolean truncated) {
    }

    /**
     * The messages of a group by state.
     *
     * @param where its filter
     * @param description what its consumers say about it
     */
    public record GroupStates(String consumerGroup, @QuotesValues @Nullable String where, @QuotesValues @Nullable String description,
        long waiting, long running,
        long retrying, long dead) {
    }

    private record GroupRow(boolean exists, GroupStates states) {
    }

    QueueStates count(Queue queue, boolean exact) {
        Pipeline pipeline = Pipeline.ofSearches();
        Map<String, Long> dead = new HashMap<>();
        pipeline.query(DEAD, row -> dead.put(row.getString("consumer_group"), row.getLong("dead")), queue.id());
        Rows<GroupRow> groups = pipeline.query(GROUPS, row -> group(row, dead), queue.id(), queue.id());
        Rows<Long> delayed = pipeline.query(DELAYED, row -> row.getLong("delayed"), queue.id());
        run(pipeline);
        Listed<GroupStates> listed = Listed.of(groups.list().stream().map(GroupRow::states).toList(), MAX_GROUPS);
        return new QueueStates(queue.name(), delayed.first().orElse(0L), dead.values().stream().mapToLong(Long::longValue).sum(),
            MAX_COUNTED, exact, !groups.list().getFirst().exists(), listed.rows(), listed.truncated());
    }

    private static GroupRow group(ResultSet row, Map<String, Long> dead) throws SQLException {
        String stored = row.getString("consumer_group");
        String name = stored == null ? Ack.QUEUE_MODE : stored;
        return new GroupRow(stored != null, new GroupStates(name, PartitionBrowseRepository.where(row), row.getString("description"),
            Math.max(0, row.getLong("unsettled") - row.getLong("leased") - row.getLong("retrying")),
            row.getLong("leased"), row.getLong("retrying"), dead.getOrDefault(name, 0L)));
    }
}
