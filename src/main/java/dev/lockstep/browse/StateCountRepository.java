package dev.lockstep.browse;

import dev.lockstep.group.Backlog;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.security.QuotesValues;
import dev.lockstep.queue.Queue;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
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

    private static final String GROUPS = Backlog.of(Backlog.OF_QUEUE) + """

        select coalesce(b.consumer_group, g.name) as consumer_group, g.message_filter, g.description, b.unsettled, b.leased, b.retrying
        from (select consumer_group, sum(unsettled)::bigint as unsettled, sum(leased)::bigint as leased, sum(retrying)::bigint as retrying
          from backlog group by consumer_group) b
        full join (select * from lockstep.consumer_group where queue_id = ?) g on g.name = b.consumer_group
        order by 1
        limit 1000""";

    private static final String DEAD = """
        select consumer_group, count(*) as dead
        from (select consumer_group from lockstep.dead_letter where queue_id = ? order by failed_at desc, id desc limit %d) d
        group by consumer_group""".formatted(MAX_COUNTED);

    private static final String QUEUE = Backlog.partitionsOf(Backlog.OF_QUEUE) + """

        select %s as delayed, (select sum(stored)::bigint from part) as stored
        from lockstep.queue q where q.id = ?""".formatted(DelayedBrowseRepository.COUNT);

    /**
     * The messages of a queue by state.
     *
     * @param delayed messages that wait for the end of their delay, and belong to no group yet
     * @param dead all dead letters, also those of timers and of deleted groups
     * @param maxCounted delayed messages and dead letters are counted up to this number
     * @param exact false while filters have not judged all messages. Until then those count as waiting
     * @param unread whether nobody has read the queue. Then the one group stands for the first pop without a group
     */
    public record QueueStates(String queue, long delayed, long dead, int maxCounted, boolean exact, boolean unread,
        List<GroupStates> groups) {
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

    private record OfQueue(long delayed, long stored) {
    }

    QueueStates count(Queue queue, boolean exact) {
        Pipeline pipeline = Pipeline.ofSearches();
        Map<String, Long> dead = new HashMap<>();
        pipeline.query(DEAD, row -> dead.put(row.getString("consumer_group"), row.getLong("dead")), queue.id());
        Rows<GroupStates> groups = pipeline.query(GROUPS, row -> new GroupStates(row.getString("consumer_group"),
            PartitionBrowseRepository.where(row), row.getString("description"),
            Math.max(0, row.getLong("unsettled") - row.getLong("leased") - row.getLong("retrying")),
            row.getLong("leased"), row.getLong("retrying"), dead.getOrDefault(row.getString("consumer_group"), 0L)),
            queue.id(), queue.id());
        Rows<OfQueue> rows = pipeline.query(QUEUE, row -> new OfQueue(row.getLong("delayed"), row.getLong("stored")), queue.id(),
            queue.id());
        run(pipeline);
        OfQueue all = rows.first().orElse(new OfQueue(0, 0));
        boolean unread = groups.list().isEmpty();
        return new QueueStates(queue.name(), all.delayed(), dead.values().stream().mapToLong(Long::longValue).sum(), MAX_COUNTED, exact,
            unread, !unread ? groups.list()
                : List.of(new GroupStates(Ack.QUEUE_MODE, null, null, all.stored(), 0, 0, dead.getOrDefault(Ack.QUEUE_MODE, 0L))));
    }
}
