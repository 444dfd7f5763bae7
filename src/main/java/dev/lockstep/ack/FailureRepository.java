package dev.lockstep.ack;

import dev.lockstep.ack.AckOutcomes.DeadLettered;
import dev.lockstep.ack.AckOutcomes.Retried;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.internal.WireText;
import dev.lockstep.message.DeadMarkRepository;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.step.AckError;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes why messages failed: their dead letters, and the last failed attempt of each group on a partition. Nothing is written for a message
 * that succeeds. The row of a failed attempt stays until the cleanup finds that the group has settled the message, so readers compare its
 * offset with the cursor.
 */
@ApplicationScoped
public class FailureRepository extends PipelineRepository {
    /** Characters of an error that a failed attempt keeps. A dead letter keeps all of them. */
    private static final int MAX_ERROR = 10_000;

    /** The cursors are locked, so no other transaction writes these rows. */
    private static final String ADD_FAILED_ATTEMPTS = """
        insert into lockstep.failed_attempt as f (partition_id, consumer_group, message_offset, attempt, error, detail, failed_at)
        select a.partition_id, a.consumer_group, a.message_offset, a.attempt, a.error, a.detail, clock_timestamp()
        from unnest(?, ?, ?, ?, ?, ?) as a (partition_id, consumer_group, message_offset, attempt, error, detail)
        on conflict (partition_id, consumer_group) do update
        set message_offset = excluded.message_offset, attempt = excluded.attempt, error = excluded.error, detail = excluded.detail,
            failed_at = excluded.failed_at,
            later_offsets = case when excluded.message_offset < f.message_offset then array_prepend(f.message_offset, f.later_offsets[:99])
                when excluded.message_offset < any (f.later_offsets) then f.later_offsets end,
            later_errors = case when excluded.message_offset < f.message_offset then array_prepend(f.error, f.later_errors[:99])
                when excluded.message_offset < any (f.later_offsets) then f.later_errors end""";

    /** Those of settled messages, and of cursors that are gone. */
    private static final String DELETE_SETTLED = """
        delete from lockstep.failed_attempt
        where (partition_id, consumer_group) in (
            select f.partition_id, f.consumer_group
            from lockstep.failed_attempt f
            left join lateral %s c on true
            where coalesce(c.committed >= f.message_offset and c.committed >= all (f.later_offsets), true)
            order by f.partition_id, f.consumer_group
            offset ? limit ?
            for update of f skip locked)""".formatted(Newest.of("lockstep.cursor", "partition_id, consumer_group", "f.partition_id, f.consumer_group"));

    private record Detailed<T>(T failure, String error, String detail) {
    }

    /** Adds the statements that write the failures of acks, if there are any. Their cursors are locked. */
    static void write(Pipeline pipeline, Collection<AckDecision> acks) {
        Map<CursorKey, Detailed<Retried>> failed = new TreeMap<>();
        Map<String, List<DeadLettered>> deadByDetail = new LinkedHashMap<>();
        for (AckDecision decision : acks) {
            deadByDetail.computeIfAbsent(decision.detail(), any -> new ArrayList<>()).addAll(decision.deadLetters());
            decision.retried().forEach(message -> {
                AckError report = AckError.read(message.error());
                failed.put(message.cursor(), new Detailed<>(message, report.error(), report.causesOr(decision.detail())));
            });
        }
        deadByDetail.forEach((detail, dead) -> DeadLetterWriteRepository.add(pipeline, dead, detail, false));
        DeadMarkRepository.add(pipeline, acks.stream().flatMap(AckDecision::givenUp).toList());
        if (!failed.isEmpty()) {
            Collection<Detailed<Retried>> rows = failed.values();
            pipeline.update(ADD_FAILED_ATTEMPTS, SqlArray.bigints(rows, row -> row.failure().cursor().partitionId()),
                SqlArray.texts(rows, row -> row.failure().cursor().group()), SqlArray.bigints(rows, row -> row.failure().offset()),
                SqlArray.bigints(rows, row -> row.failure().attempt()), SqlArray.texts(rows, row -> cut(row.error())),
                SqlArray.texts(rows, Detailed::detail));
        }
    }

    private static String cut(String error) {
        return error == null || error.length() <= MAX_ERROR ? error : WireText.storable(error.substring(0, MAX_ERROR));
    }

    /**
     * Deletes failed attempts of messages that are settled.
     *
     * @param skipped how many rows to leave alone at the front
     * @return whether there may be more
     */
    boolean deleteSettled(int skipped, int limit) {
        return change(DELETE_SETTLED, skipped, limit).count() == limit;
    }
}
