package dev.lockstep.delivery.cursor;

import dev.lockstep.delivery.cursor.AckState.MessageKey;
import dev.lockstep.delivery.cursor.AckState.Open;
import dev.lockstep.delivery.cursor.OpenAcks.GivenBack;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.database.TransactionIds;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Settles, gives back and renews the open messages of work queues. They are locked after their cursor, in the order of their keys. Whoever
 * makes one due earlier must have locked the cursor, and lowers its {@code next_due}.
 */
@NullMarked
public final class OpenMessageRepository {
    private static final String SAME = """
        o.partition_id = a.partition_id and o.consumer_group = a.consumer_group and o.message_offset = a.message_offset""";

    private static final String ACKED = """
        (select i.*, m.message_offset, m.priority
         from unnest(?, ?, ?, ?) as i (partition_id, consumer_group, transaction_id, token)
         cross join lateral (select s.message_offset, s.priority from lockstep.message s where %s offset 0) m
         order by i.partition_id, i.consumer_group collate "C", m.message_offset) a"""
        .formatted(TransactionIds.same("s", "i.partition_id", "i.transaction_id"));

    /** An ack under a lost lease does not wait for the consumer that has the message now. */
    private static final String LOCK = """
        select a.transaction_id, o.*
        from %s
        cross join lateral (
            select o.partition_id, o.consumer_group, o.message_offset, o.lease_id, o.due_at, o.failures
            from lockstep.open_message o where %s and (a.token is null or o.lease_id = a.token) for update) o""".formatted(ACKED, SAME);

    private static final String FACTS = """
        select a.partition_id, a.consumer_group, a.transaction_id, c.scanned is not null and %s as is_settled,
            (select q.max_leased > 0 or q.ordered from %s p join lockstep.queue q on q.id = p.queue_id) as is_limited
        from %s cross join lateral %s c""".formatted(SharedCursors.hasSettled("c", "a"),
            Newest.of("lockstep.partition", "id", "a.partition_id"), ACKED, Cursors.NEWEST);

    private static final String CLOSE = """
        delete from lockstep.open_message o
        using unnest(?, ?, ?, ?) as a (partition_id, consumer_group, message_offset, token)
        where %s and o.lease_id is not distinct from a.token""".formatted(SAME);

    private static final String GIVE_BACK = """
        update lockstep.open_message o
        set lease_id = null, due_at = a.due_at,
            failures = o.failures + a.failed::int, error = coalesce(left(a.error, 10000), o.error),
            detail = case when a.error is null then o.detail else ? end,
            failed_at = case when a.failed or a.error is not null then a.now else o.failed_at end
        from (select *, statement_timestamp() as now, statement_timestamp() + millis::float8 * interval '1 millisecond' as due_at
              from unnest(?, ?, ?, ?, ?, ?) as i (partition_id, consumer_group, message_offset, failed, millis, error) offset 0) a
        where %s""".formatted(SAME);

    /** Runs before the messages become due, so that it has the earlier clock. */
    private static final String EXPECT = """
        update lockstep.cursor c
        set next_due = least(c.next_due, statement_timestamp() + a.millis::float8 * interval '1 millisecond')
        from (select ?::bigint as partition_id, ?::text as consumer_group, ?::bigint as millis) a cross join lateral %s newest
        where c.ctid = newest.place and c.scanned is not null""".formatted(Cursors.NEWEST);

    private static final String RELEASE = """
        update lockstep.open_message o
        set lease_id = null, attempts = o.attempts - 1, due_at = statement_timestamp() + ?::bigint * interval '1 millisecond'
        where o.partition_id = ? and o.consumer_group = ? and o.message_offset = any (?) and o.lease_id = ?""";

    /** Unless a seek has moved the group since. */
    private static final String REOPEN = """
        insert into lockstep.open_message (partition_id, consumer_group, message_offset, priority, due_at, attempts, failures, alone)
        select a.partition_id, a.consumer_group, m.message_offset, coalesce(m.priority, %d), (select clock_timestamp()), 0, 0, false
        from (select ?::bigint as partition_id, ?::text as consumer_group) a
        cross join lateral %s c
        join lockstep.message m on m.partition_id = a.partition_id and m.message_offset = any (?)
        where c.scanned is not null and %s"""
        .formatted(Push.DEFAULT_PRIORITY, Cursors.NEWEST, SharedCursors.hasSettled("c", "m"));

    /** Never shortens a lease. Skips messages that are being settled, and returns them too. */
    private static final String EXTEND = """
        with leased as materialized (
            select o.partition_id, o.consumer_group, o.message_offset,
                greatest(o.due_at, statement_timestamp() + make_interval(secs => ?)) as until
            from (select ?::uuid as token, unnest(?) as partition_id offset 0) k
            cross join lateral (select * from lockstep.open_message o
                                where uuid_hash(o.lease_id) = uuid_hash(k.token) and o.lease_id = k.token offset 0) o
            where o.partition_id = k.partition_id and o.due_at > statement_timestamp() and exists (
                select from %2$s p join lockstep.queue q on q.id = p.queue_id where q.tenant = coalesce(?::uuid, q.tenant) offset 0)),
        free as materialized (
            select a.* from leased a
            cross join lateral (select from lockstep.open_message o where %1$s and o.lease_id = ? for update skip locked) o),
        extended as (update lockstep.open_message o set due_at = a.until from free a where %1$s)
        select min(until) as until from leased group by partition_id"""
        .formatted(SAME, Newest.of("lockstep.partition", "id", "k.partition_id"));

    private static final String END_LEASES = """
        update lockstep.open_message set lease_id = null, due_at = statement_timestamp()
        where partition_id = ? and consumer_group = ? and due_at > statement_timestamp() and (lease_id is not null) = ? and attempts > 0
          and message_offset between ? and ?""";

    /** Skips messages that are being settled. */
    private static final String END_EXPIRED = """
        with expired as materialized (
            select o.* from (select ?::bigint as partition_id, ?::text as consumer_group) a
            cross join lateral %s c
            cross join lateral (select o.partition_id, o.consumer_group, o.message_offset from lockstep.open_message o
                                where %s and o.due_at between c.next_due and statement_timestamp() for update skip locked) o)
        update lockstep.open_message o set lease_id = null, expiries = coalesce(o.expiries, 0) + o.alone::int from expired a where %s"""
        .formatted(Cursors.narrow("next_due"), SharedCursors.inLane("a", SharedCursors.LEASED), SAME);

    private static final String DROP = "delete from lockstep.open_message where partition_id = ? and consumer_group = ?";

    private static final String UNSHARE = """
        update lockstep.cursor c
        set scanned = null, ahead = null, next_due = null, attempt_offset = null
        from (select ?::bigint as partition_id, ?::text as consumer_group) a cross join lateral %s newest
        where c.ctid = newest.place""".formatted(Cursors.NEWEST);

    private OpenMessageRepository() {
    }

    /** Adds the statements that lock and read the open messages of acks. The result is there once the pipeline has run. */
    static Supplier<AckState.Found> lock(Pipeline pipeline, List<Ack> acks) {
        if (acks.isEmpty()) {
            return () -> AckState.Found.NOTHING;
        }
        Object[] acked = {SqlArray.bigints(acks, Ack::partitionId), SqlArray.texts(acks, Ack::consumerGroup),
            SqlArray.texts(acks, Ack::transactionId),
            SqlArray.uuids(acks, ack -> Optional.ofNullable(ack.leaseId()).flatMap(LeaseId::parse).map(LeaseId::token).orElse(null))};
        Map<MessageKey, List<Open>> open = new HashMap<>();
        Map<MessageKey, Boolean> settled = new HashMap<>();
        Set<Long> limited = new HashSet<>();
        pipeline.query(LOCK, row -> open.computeIfAbsent(key(row), any -> new ArrayList<>()).add(new Open(key(row).cursor(),
            row.getLong("message_offset"), Columns.uuid(row, "lease_id"), Columns.instant(row, "due_at"), row.getLong("failures"))), acked);
        pipeline.query(FACTS, row -> {
            settled.merge(key(row), row.getBoolean("is_settled"), Boolean::logicalAnd);
            return row.getBoolean("is_limited") && limited.add(row.getLong("partition_id"));
        }, acked);
        return () -> {
            settled.values().removeIf(all -> !all);
            return new AckState.Found(open, settled.keySet(), limited);
        };
    }

    private static MessageKey key(ResultSet row) throws SQLException {
        return new MessageKey(new CursorKey(row.getLong("partition_id"), row.getString("consumer_group")), row.getString("transaction_id"));
    }

    /** Adds the statements that write what acks have decided. */
    static void write(Pipeline pipeline, List<AckDecision> acks) {
        List<Open> closed = acks.stream().flatMap(decision -> decision.open().closed().stream()).toList();
        if (!closed.isEmpty()) {
            pipeline.update(CLOSE, SqlArray.bigints(closed, open -> open.cursor().partitionId()),
                SqlArray.texts(closed, open -> open.cursor().group()), SqlArray.bigints(closed, Open::offset),
                SqlArray.uuids(closed, Open::lease));
        }
        acks.stream().filter(decision -> !decision.open().givenBack().isEmpty())
            .forEach(decision -> giveBack(pipeline, decision.open().givenBack(), decision.detail()));
    }

    private static void giveBack(Pipeline pipeline, List<GivenBack> all, @Nullable String detail) {
        Map<CursorKey, Long> earliest = new HashMap<>();
        all.forEach(back -> earliest.merge(back.message().cursor(), back.delay().toMillis(), Math::min));
        earliest.forEach((cursor, millis) -> pipeline.update(EXPECT, cursor.partitionId(), cursor.group(), millis));
        pipeline.update(GIVE_BACK, detail, SqlArray.bigints(all, back -> back.message().cursor().partitionId()),
            SqlArray.texts(all, back -> back.message().cursor().group()), SqlArray.bigints(all, back -> back.message().offset()),
            SqlArray.booleans(all, GivenBack::failed), SqlArray.bigints(all, back -> back.delay().toMillis()),
            SqlArray.texts(all, GivenBack::error));
    }

    /** Adds the statement that completes messages of handlers. It counts those that still have their lease. */
    public static Rows<Void> complete(Pipeline pipeline, List<CursorKey> cursors, List<Long> offsets, List<UUID> tokens) {
        return pipeline.update(CLOSE, SqlArray.bigints(cursors, CursorKey::partitionId), SqlArray.texts(cursors, CursorKey::group),
            SqlArray.bigints(offsets), SqlArray.uuids(tokens));
    }

    /**
     * Adds the statements that undo the delivery of messages, so that the attempt does not count. The cursor is locked.
     *
     * @param token null if the delivery has settled them
     */
    public static void release(Pipeline pipeline, CursorKey cursor, @Nullable UUID token, List<Long> offsets, long delayMillis) {
        pipeline.update(EXPECT, cursor.partitionId(), cursor.group(), delayMillis);
        if (token == null) {
            pipeline.update(REOPEN, cursor.partitionId(), cursor.group(), SqlArray.bigints(offsets));
        } else {
            pipeline.update(RELEASE, delayMillis, cursor.partitionId(), cursor.group(), SqlArray.bigints(offsets), token);
        }
    }

    /** Adds the statement that extends a lease of a tenant, or of any. It has a row with the new end if the lease is live. */
    public static Rows<Instant> extend(Pipeline pipeline, @Nullable UUID tenant, LeaseId lease, long seconds) {
        return pipeline.query(EXTEND, row -> Columns.instant(row, "until"), seconds, lease.token(), SqlArray.bigints(lease.partitionIds()),
            tenant, lease.token());
    }

    /**
     * Adds the statements that make the leased messages of a locked cursor due now, or those that wait for a retry, and count them.
     *
     * @param offset of the only message; null for all
     */
    static Rows<Void> makeDue(Pipeline pipeline, CursorKey cursor, boolean leased, @Nullable Long offset) {
        pipeline.update(EXPECT, cursor.partitionId(), cursor.group(), 0L);
        return pipeline.update(END_LEASES, cursor.partitionId(), cursor.group(), leased,
            offset == null ? 0L : offset, offset == null ? Long.MAX_VALUE : offset);
    }

    /** Adds the statement that ends and counts the expired leases of a locked cursor. Their messages wait by their priority again. */
    public static void endExpiredLeases(Pipeline pipeline, CursorKey cursor) {
        pipeline.update(END_EXPIRED, cursor.partitionId(), cursor.group());
    }

    /** Adds the statements that make a locked cursor an ordinary one, without leases and retries. */
    public static void unshare(Pipeline pipeline, CursorKey cursor) {
        pipeline.update(DROP, cursor.partitionId(), cursor.group());
        pipeline.update(UNSHARE, cursor.partitionId(), cursor.group());
    }
}
