package dev.lockstep.cursor;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.database.TransactionIds;
import dev.lockstep.step.Ack;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps calls from waiting for an application's transaction that has acked in SQL. Such an ack holds the strongest lock on the row of its
 * lease. Calls of Lockstep hold that one for a moment at most, and {@code for key share} waits for no other.
 */
@NullMarked
public final class LongLockRepository {
    /** Longer than a commit of Lockstep takes. */
    public static final Duration PATIENCE = Duration.ofMillis(200);

    private static final String CURSORS = """
        select from unnest(?, ?, ?) as a (partition_id, consumer_group, token)
        cross join lateral %s newest
        join lockstep.cursor c on c.ctid = newest.place and c.lease_id = a.token
        for key share of c""".formatted(Cursors.PLACE);

    private static final String OPEN_BY_OFFSET = """
        select from unnest(?, ?, ?, ?) as a (partition_id, consumer_group, token, message_offset)
        cross join lateral (select from lockstep.open_message o where %s and o.lease_id = a.token for key share) o"""
        .formatted(OpenMessageWriteRepository.SAME);

    private static final String OPEN_BY_ID = """
        select from (select i.*, m.message_offset from unnest(?, ?, ?, ?) as i (partition_id, consumer_group, token, transaction_id)
                     cross join lateral (select s.message_offset from lockstep.message s where %s offset 0) m) a
        cross join lateral (select from lockstep.open_message o where %s and o.lease_id = a.token for key share) o"""
        .formatted(TransactionIds.same("s", "i.partition_id", "i.transaction_id"), OpenMessageWriteRepository.SAME);

    private LongLockRepository() {
    }

    /** Adds statements that fail as locked if acks which give messages back would wait for long. Comes before all locks. */
    public static void failIfHeld(Pipeline pipeline, List<Ack> acks, Duration patience) {
        List<Ack> failures = acks.stream().filter(ack -> ack.status() != Ack.Status.COMPLETED && token(ack) != null).toList();
        if (!failures.isEmpty()) {
            probe(pipeline, failures.stream().map(CursorKey::of).toList(), SqlArray.uuids(failures, LongLockRepository::token), OPEN_BY_ID,
                SqlArray.texts(failures, Ack::transactionId), patience);
        }
    }

    /** The same for the release of messages. */
    public static void failIfHeld(Pipeline pipeline, UUID token, Map<CursorKey, List<Long>> offsets) {
        List<CursorKey> cursors = new ArrayList<>();
        List<Long> all = new ArrayList<>();
        offsets.forEach((cursor, own) -> (own.isEmpty() ? List.of(-1L) : own).forEach(offset -> {
            cursors.add(cursor);
            all.add(offset);
        }));
        probe(pipeline, cursors, SqlArray.uuids(cursors, _ -> token), OPEN_BY_OFFSET, SqlArray.bigints(all), PATIENCE);
    }

    private static @Nullable UUID token(Ack ack) {
        return Optional.ofNullable(ack.leaseId()).flatMap(LeaseId::parse).map(LeaseId::token).orElse(null);
    }

    /** A probe keeps no locks, so they need no order. */
    private static void probe(Pipeline pipeline, List<CursorKey> cursors, SqlArray tokens, String open, SqlArray messages,
                              Duration patience) {
        pipeline.probe(patience, () -> {
            pipeline.query(CURSORS, row -> true, Cursors.partitions(cursors), Cursors.groups(cursors), tokens);
            pipeline.query(open, row -> true, Cursors.partitions(cursors), Cursors.groups(cursors), tokens, messages);
        });
    }
}
