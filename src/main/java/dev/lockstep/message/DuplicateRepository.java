package dev.lockstep.message;

import dev.lockstep.message.PushState.Original;
import dev.lockstep.message.PushState.StoredKey;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.database.TransactionIds;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Finds the messages, inside the dedup window, whose transactionIds a push repeats. The partitions are locked before. */
@NullMarked
@ApplicationScoped
public class DuplicateRepository extends PipelineRepository {
    /**
     * The lowest offset of each transactionId, which names its partition by the place in the arrays of partitions, from 1. It is chosen
     * from all messages that were found, which are few: choosing in each lookup would take a third of the statement's time. A push that has
     * waited is judged at the instant of its call, so it does not repeat what was pushed a window later. A delayed message counts as
     * long as it waits, and one that retention has removed for the rest of its window.
     */
    private static final String FIND = Sql.of("""
        with target as materialized (
            select a.place, p.id, p.has_removed, p.has_delayed, make_interval(secs => least(p.dedup_window_seconds, 100000000000)) as span
            from unnest(?, ?) with ordinality as a (queue, partition, place)
            cross join lateral (
                select p.id, p.log_start + p.swept_end > 0 as has_removed, p.has_delayed, q.dedup_window_seconds
                from lockstep.queue q
                cross join lateral ${partition} p
                where q.tenant = ? and q.name = a.queue and q.dedup_window_seconds > 0
                offset 0) p)
        select distinct on (t.id, m.transaction_id, a.pushed_at) t.id as partition_id, m.transaction_id, m.message_id, m.message_offset,
            a.pushed_at::timestamptz as pushed_at
        from unnest(?, ?, ?) as a (place, transaction_id, pushed_at)
        join target t on t.place = a.place
        cross join lateral (
            select s.transaction_id, s.message_id, s.message_offset
            from lockstep.message s
            where ${isStored} and s.only_group is null
              and coalesce(s.window_from, s.created_at) > coalesce(a.pushed_at::timestamptz, clock_timestamp()) - t.span
              and coalesce(coalesce(s.pushed_at, s.created_at) < a.pushed_at::timestamptz + t.span, true)
            union all
            select d.transaction_id, d.message_id, -1
            from lockstep.delayed_message d
            where t.has_delayed and ${isDelayed}
            union all
            select r.transaction_id, r.message_id, r.message_offset
            from lockstep.removed_message r
            where t.has_removed and ${isRemoved}
              and r.created_at > coalesce(a.pushed_at::timestamptz, clock_timestamp()) - t.span
            offset 0) m
        order by t.id, m.transaction_id, a.pushed_at, m.message_offset""")
        .with("partition",
            Newest.narrow("lockstep.partition", "queue_id, name", "q.id, a.partition", "id", "log_start", "swept_end", "has_delayed"))
        .with("isStored", same("s"))
        .with("isDelayed", same("d"))
        .with("isRemoved", same("r"))
        .text();

    private static String same(String message) {
        return TransactionIds.same(message, "t.id", "a.transaction_id");
    }

    /** Adds the search behind the statement that locks the partitions of the messages. The map fills when the pipeline runs. */
    Map<StoredKey, Original> search(Pipeline pipeline, UUID tenant, List<NewMessage> messages) {
        List<NewMessage> keyed = messages.stream().filter(message -> message.transactionId() != null).toList();
        if (keyed.isEmpty()) {
            return Map.of();
        }
        List<PartitionName> targets = new ArrayList<>();
        Map<PartitionName, Long> places = new HashMap<>();
        SqlArray ofMessages = SqlArray.bigints(keyed, message -> places.computeIfAbsent(message.target(), target -> {
            targets.add(target);
            return (long) targets.size();
        }));
        Object[] values = {SqlArray.texts(targets, PartitionName::queue), SqlArray.texts(targets, PartitionName::partition), tenant,
            ofMessages, SqlArray.texts(keyed, NewMessage::transactionId),
            SqlArray.instants(keyed, message -> message.attributes().pushedAt()).emptyIfAllNull()};
        Map<StoredKey, Original> found = new HashMap<>();
        pipeline.query(FIND, row -> found.put(
            new StoredKey(row.getLong("partition_id"), row.getString("transaction_id"), Columns.instant(row, "pushed_at")),
            new Original(Columns.uuid(row, "message_id"), row.getLong("message_offset"))), values);
        return Collections.unmodifiableMap(found);
    }
}
