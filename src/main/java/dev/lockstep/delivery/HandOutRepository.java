package dev.lockstep.delivery;

import dev.lockstep.delivery.Claims.MessageRow;
import dev.lockstep.delivery.HandOutDecision.GivenUp;
import dev.lockstep.delivery.HandOutDecision.Item;
import dev.lockstep.delivery.HandOutDecision.Source;
import dev.lockstep.delivery.cursor.AckOutcomes.DeadLettered;
import dev.lockstep.delivery.cursor.CursorKey;
import dev.lockstep.delivery.cursor.Cursors;
import dev.lockstep.delivery.cursor.FailureRepository;
import dev.lockstep.delivery.cursor.LeaseId;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.message.AttributesRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.RowReader;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes what a locked, shared cursor hands out. */
@NullMarked
@ApplicationScoped
public class HandOutRepository extends PipelineRepository {
    private static final String OPEN = """
        insert into lockstep.open_message (partition_id, consumer_group, message_offset, priority, lease_id, due_at, attempts, failures,
            alone, expiries)
        select ?, ?, a.message_offset, a.priority, a.token, timestamptz 'epoch' + a.due_at * interval '1 microsecond', a.attempts, 0,
            a.alone, a.expiries
        from unnest(?, ?, ?, ?, ?, ?, ?) as a (message_offset, priority, token, due_at, attempts, alone, expiries)""";

    private static final String OPEN_OR_LEASE = OPEN + """

        on conflict (partition_id, consumer_group, message_offset) do update
        set lease_id = excluded.lease_id, due_at = excluded.due_at, attempts = excluded.attempts, alone = excluded.alone,
            expiries = excluded.expiries""";

    private static final String CLOSE =
        "delete from lockstep.open_message where partition_id = ? and consumer_group = ? and message_offset = any (?)";

    private static final String MOVE = """
        update lockstep.cursor c
        set committed = ?, scanned = ?, ahead = ?, next_due = least(c.next_due, ?::timestamptz), total_consumed = c.total_consumed + ?,
            lease_acquired_at = statement_timestamp(), last_consumed_at = statement_timestamp()
        from (select ?::bigint as partition_id, ?::text as consumer_group) a cross join lateral %s newest
        where c.ctid = newest.place
        returning c.next_due""".formatted(Cursors.PLACE);

    /** Over gaps, offsets do not tell how many messages with a priority the cursor has passed. */
    private static final String COUNT_AHEAD = """
        update lockstep.cursor c
        set ahead = greatest(0, a.before - (select count(m.priority) from lockstep.message m
            where m.partition_id = a.partition_id and m.message_offset > a.committed and m.message_offset <= newest.committed))
        from (select ?::bigint as partition_id, ?::text as consumer_group, ?::bigint as committed, ?::bigint as before) a
        cross join lateral %s newest
        where c.ctid = newest.place""".formatted(Cursors.narrow("committed"));

    /**
     * Raises {@code next_due} to the first open message. The index keeps the entries of settled messages until a vacuum, so a busy cursor
     * looks only up to a horizon, and no search reads what an earlier one has passed.
     */
    private static final String FIND_NEXT_DUE = """
        update lockstep.cursor c
        set next_due = coalesce(first.due_at, a.horizon)
        from (select ?::bigint as partition_id, ?::text as consumer_group, ?::timestamptz as horizon) a
        cross join lateral %s newest
        cross join lateral (
            select min(o.due_at) as due_at from generate_series(0, 10) lane
            cross join lateral (select o.due_at from lockstep.open_message o
                                where %s and o.due_at between newest.next_due and coalesce(a.horizon, 'infinity')
                                order by o.due_at limit 1) o) first
        where c.ctid = newest.place
        returning c.next_due""".formatted(Cursors.NEWEST, SharedCursors.inLane("a", "lane"));

    private static final String MESSAGES = AttributesRepository.DELIVERED.in("""
        select m.partition_id, m.message_offset, m.message_id, m.transaction_id, m.payload, m.created_at, m.encrypted, :attributes
        from unnest(?) as a (message_offset)
        cross join lateral (select * from lockstep.message where partition_id = ? and message_offset = a.message_offset offset 0) m""");

    /** The messages of one pop. Without a lease they are settled at once. */
    record Share(List<Item> items, @Nullable LeaseId lease, long leaseSeconds) {
    }

    private record Opened(Item item, @Nullable UUID token, Instant dueAt, boolean alone) {
    }

    @Inject
    private PayloadCipher cipher;

    /** Adds the statements that write a decision. Their row says when an open message may be due next. */
    Rows<Optional<Instant>> write(Pipeline pipeline, CursorKey cursor, SharedCursorRepository.Locked locked, HandOutDecision decision,
                                  List<Share> shares) {
        Instant now = locked.state().now();
        List<Item> closed = new ArrayList<>(decision.dropped());
        List<Opened> opened = new ArrayList<>();
        decision.ranked().forEach(item -> opened.add(new Opened(item, null, item.dueAt(), false)));
        for (Share share : shares) {
            LeaseId lease = share.lease();
            if (lease == null) {
                closed.addAll(share.items());
            } else {
                Instant until = now.plusSeconds(share.leaseSeconds());
                share.items().forEach(item -> opened.add(new Opened(item, lease.token(), until, share.items().size() == 1)));
            }
        }
        closed.removeIf(item -> item.source() != Source.OPEN);
        if (!closed.isEmpty()) {
            pipeline.update(CLOSE, cursor.partitionId(), cursor.group(), SqlArray.bigints(closed, Item::offset));
        }
        open(pipeline, cursor, opened);
        RowReader<Optional<Instant>> nextDue = row -> Optional.ofNullable(Columns.instant(row, "next_due"));
        Rows<Optional<Instant>> moved = pipeline.query(MOVE, nextDue, decision.committed(), locked.state().scanned(), decision.ahead(),
            opened.stream().map(Opened::dueAt).min(Comparator.naturalOrder()).orElse(null), decision.passed(), cursor.partitionId(),
            cursor.group());
        if (locked.hasGaps()) {
            HandOutDecision.State read = locked.state();
            pipeline.update(COUNT_AHEAD, cursor.partitionId(), cursor.group(), read.committed(),
                read.ahead() + read.items().stream().filter(item -> item.source() == Source.RANKED).count());
        }
        return !locked.hasDue() ? moved
            : pipeline.query(FIND_NEXT_DUE, nextDue, cursor.partitionId(), cursor.group(), opened.isEmpty() ? null : now.plusSeconds(1));
    }

    private static void open(Pipeline pipeline, CursorKey cursor, List<Opened> all) {
        if (!all.isEmpty()) {
            pipeline.update(all.stream().anyMatch(one -> one.item().source() == Source.OPEN) ? OPEN_OR_LEASE : OPEN,
                cursor.partitionId(), cursor.group(), SqlArray.bigints(all, one -> one.item().offset()),
                SqlArray.bigints(all, one -> (long) one.item().priority()), SqlArray.uuids(all, Opened::token),
                SqlArray.bigints(all, one -> ChronoUnit.MICROS.between(Instant.EPOCH, one.dueAt())),
                SqlArray.bigints(all, one -> one.item().attempts() + (one.token() == null ? 0L : 1L)),
                SqlArray.booleans(all, Opened::alone),
                SqlArray.bigints(all, one -> Optional.ofNullable(one.item().expiries()).map(Long::valueOf).orElse(null)));
        }
    }

    /** Adds the statement that reads messages. */
    Rows<MessageRow> read(Pipeline pipeline, Candidate partition, List<Long> offsets) {
        return offsets.isEmpty() ? Rows.none() : pipeline.query(MESSAGES, row -> PopRepository.message(row, (id, payload) ->
                cipher.decryptJson(payload, new PayloadCipher.Place(partition.tenant(), partition.queue(), partition.partition(), id))),
            SqlArray.bigints(offsets), partition.partitionId());
    }

    /** Writes dead letters. They are stored decrypted, so encrypted messages pass through memory, one by one. */
    void giveUp(Candidate partition, CursorKey cursor, List<GivenUp> all) {
        Pipeline pipeline = new Pipeline();
        FailureRepository.giveUp(pipeline,
            all.stream().filter(one -> !one.isEncrypted()).map(one -> deadLetter(cursor, one, null)).toList());
        for (GivenUp one : all.stream().filter(any -> any.isEncrypted()).toList()) {
            Rows<MessageRow> message = read(pipeline, partition, List.of(one.offset()));
            run(pipeline);
            pipeline = new Pipeline();
            FailureRepository.giveUp(pipeline, message.list().stream().map(row -> deadLetter(cursor, one, row.payload())).toList());
        }
        run(pipeline);
    }

    private static DeadLettered deadLetter(CursorKey cursor, GivenUp message, @Nullable String decrypted) {
        return new DeadLettered(cursor, message.offset(), Math.max(0, message.attempts() - 1), message.why(), decrypted,
            null);
    }
}
