package dev.lockstep.delivery;

import dev.lockstep.delivery.ClaimDecision.Expired;
import dev.lockstep.delivery.ClaimDecision.Passed;
import dev.lockstep.delivery.Claims.MessageRow;
import dev.lockstep.delivery.cursor.AckOutcomes.DeadLettered;
import dev.lockstep.delivery.cursor.CursorKey;
import dev.lockstep.delivery.cursor.CursorRepository;
import dev.lockstep.delivery.cursor.Cursors;
import dev.lockstep.delivery.cursor.FailureRepository;
import dev.lockstep.delivery.cursor.OpenMessageRepository;
import dev.lockstep.message.AttributesRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Claims what pops deliver, and releases what was not delivered. */
@ApplicationScoped
public class PopRepository extends PipelineRepository {
    private static final String PARTITION = Newest.narrow("lockstep.partition", "id", "a.partition_id", "log_start");
    private static final String CURSOR = Cursors.PLACE;

    /**
     * Locks partitions against removal, and against nothing else, so that no message disappears while its lease is being given. Comes before
     * the statement that gives the lease, which begins with that statement and not after a wait.
     */
    private static final String KEEP = """
        select p.id
        from (select i.id from unnest(?) as i (id) order by i.id) a
        cross join lateral %s p""".formatted(Newest.locked("lockstep.partition", "id", "a.id", "for key share"));

    /** A claim of a partition whose messages may be removed for their age. What was removed before it was locked is not leased. */
    private static final String IS_LEFT = """
        (not a.is_aging or exists (select from %s p where p.log_start <= a.lease_start))""".formatted(PARTITION);

    private static final String CLAIMS = """
        (select i.*, ?::text as consumer_group, n.now, n.now + make_interval(secs => i.lease_seconds) as ends_at
         from (select statement_timestamp() as now) n
         cross join unnest(?, ?, ?, ?, ?, ?, ?) as i (partition_id, lease_start, lease_end, attempt, lease_seconds, is_aging, token)
         offset 0) a""";

    /**
     * Leases the claimed batches to a group that has cursors there, and returns their partitions. A group that was moved begins without an
     * attempt, and without the leases that had expired before.
     */
    private static final String LEASE = """
        update lockstep.cursor c
        set lease_id = a.token, lease_start = a.lease_start, lease_end = a.lease_end, lease_until = a.ends_at, lease_acquired_at = a.now,
            attempt_offset = a.lease_start, attempt_count = a.attempt, not_before = null,
            expired_offset = case when c.attempt_offset is not null then c.expired_offset end
        from %s
        cross join lateral %s newest
        where c.ctid = newest.place and %s
        returning c.partition_id""".formatted(CLAIMS, CURSOR, IS_LEFT);

    /**
     * Leases, without an end, what a worker's transaction holds until it settles it. The cursors stay locked to the end of the transaction. So
     * no other transaction ever sees such a lease.
     */
    private static final String HOLD = LEASE.replace("lease_until = a.ends_at", "lease_until = 'infinity'");

    /** The same for a group without cursors there. If another pop has created a cursor meanwhile, it has the partition. */
    private static final String LEASE_FIRST = """
        insert into lockstep.cursor (partition_id, consumer_group, committed, lease_id, lease_start, lease_end, lease_until, lease_acquired_at,
            attempt_offset, attempt_count)
        select a.partition_id, a.consumer_group, a.lease_start - 1, a.token, a.lease_start, a.lease_end, a.ends_at, a.now, a.lease_start,
            a.attempt
        from %s
        where lockstep.keep_partition(a.partition_id) and %s
        order by a.partition_id
        returning partition_id""".formatted(CLAIMS, IS_LEFT);

    /** Settles the claimed batches as they are delivered. */
    private static final String SETTLE = """
        update lockstep.cursor c
        set total_consumed = c.total_consumed + a.lease_end - a.lease_start + 1, committed = a.lease_end,
            lease_id = null, lease_start = null, lease_end = null, lease_until = null, lease_acquired_at = null,
            retries_used = 0, not_before = null, last_consumed_at = a.now
        from %s
        cross join lateral %s newest
        where c.ctid = newest.place
        returning c.partition_id""".formatted(CLAIMS, CURSOR);

    private static final String SETTLE_FIRST = """
        insert into lockstep.cursor (partition_id, consumer_group, committed, total_consumed, last_consumed_at)
        select a.partition_id, a.consumer_group, a.lease_end, a.lease_end - a.lease_start + 1, a.now
        from %s
        where lockstep.keep_partition(a.partition_id)
        order by a.partition_id
        returning partition_id""".formatted(CLAIMS);

    private static final String MESSAGES = AttributesRepository.DELIVERED.in("""
        select m.*
        from unnest(?, ?, ?) as a (partition_id, first, last)
        cross join lateral (
            select partition_id, message_offset, message_id, transaction_id, payload, created_at, encrypted, :attributes
            from lockstep.message where partition_id = a.partition_id and message_offset between a.first and a.last
            order by message_offset offset 0) m""");
    /** The database would copy each payload to sort it. */
    private static final Comparator<MessageRow> IN_ORDER =
        Comparator.comparingLong(MessageRow::partitionId).thenComparingLong(MessageRow::offset);

    /** Tells acks which messages the leases of a filtered group have. The cursors are locked. */
    private static final String NOTE_MATCHES = """
        update lockstep.cursor c
        set lease_matches = a.matches
        from (select partition_id, matches::bigint[], ?::text as consumer_group from unnest(?, ?) as i (partition_id, matches) offset 0) a
        cross join lateral %s newest
        where c.ctid = newest.place""".formatted(CURSOR);

    /** Moves locked cursors without a live lease over messages that are not delivered, and forgets their failures and their delay. */
    private static final String PASS = """
        update lockstep.cursor c
        set committed = a.committed, retries_used = 0, not_before = null,
            lease_id = null, lease_start = null, lease_end = null, lease_until = null
        from (select *, ?::text as consumer_group from unnest(?, ?) as i (partition_id, committed)) a
        cross join lateral %s newest
        where c.ctid = newest.place""".formatted(CURSOR);

    private static final String PASS_FIRST = """
        insert into lockstep.cursor (consumer_group, partition_id, committed)
        select ?, i.partition_id, i.committed
        from unnest(?, ?) as i (partition_id, committed)
        where lockstep.keep_partition(i.partition_id)
        order by i.partition_id""";

    /**
     * Removes leases whose messages were not delivered, and does not count the attempt. Only if nothing was settled under them. A batch
     * may start far behind what is settled, because messages have been removed. The cursors are locked.
     */
    private static final String RELEASE = """
        update lockstep.cursor c
        set lease_id = null, lease_start = null, lease_end = null, lease_until = null, lease_acquired_at = null,
            attempt_count = c.attempt_count - 1
        from (select *, ?::text as consumer_group from unnest(?, ?) as i (partition_id, lease_start)) a cross join lateral %s newest
        where c.ctid = newest.place and c.lease_id = ? and c.committed < a.lease_start""".formatted(CURSOR);

    /** Moves cursors back that a delivery settled at once, if the group has not read on. The cursors are locked. */
    private static final String RELEASE_SETTLED = """
        update lockstep.cursor c
        set committed = a.lease_start - 1, total_consumed = greatest(0, c.total_consumed - (a.lease_end - a.lease_start + 1))
        from (select *, ?::text as consumer_group from unnest(?, ?, ?) as i (partition_id, lease_start, lease_end)) a
        cross join lateral %s newest
        where c.ctid = newest.place and c.committed = a.lease_end and c.lease_id is null""".formatted(CURSOR);

    /** Ends expired leases and counts them. A message that is given up is settled. The cursors are locked. */
    private static final String COUNT_EXPIRED = """
        update lockstep.cursor c
        set lease_id = null, lease_start = null, lease_end = null, lease_until = null,
            expired_offset = a.message_offset, expired_count = a.expired,
            committed = case when a.given_up then a.message_offset else c.committed end,
            total_consumed = c.total_consumed + case when a.given_up then a.message_offset - c.committed else 0 end,
            retries_used = case when a.given_up then 0 else c.retries_used end
        from (select *, ?::text as consumer_group from unnest(?, ?, ?, ?) as i (partition_id, message_offset, expired, given_up)) a
        cross join lateral %s newest
        where c.ctid = newest.place""".formatted(Cursors.PLACE);

    @Inject
    private PayloadCipher cipher;
    @Inject
    private LimitRepository limits;

    /**
     * Claims what was decided, with a lease for each pop, and returns what each is delivered. A partition that another pop has claimed
     * meanwhile is left out.
     *
     * @param together whether the pops wait for locks no longer than a moment
     */
    List<Delivery> claim(List<ClaimDecision> decisions, boolean together) {
        Collection<Allowance> allowances = limits.apply(decisions, together);
        Claims claims = Claims.of(decisions);
        Pipeline pipeline = new Pipeline();
        if (together && (claims.mayWait() || decisions.stream().anyMatch(ClaimDecision::movesCursors))) {
            pipeline.waitAMoment();
        }
        move(pipeline, decisions);
        Supplier<List<Delivery>> deliveries = claims.settlesAtOnce() ? claim(pipeline, claims, SETTLE, SETTLE_FIRST)
            : claim(pipeline, claims, LEASE, LEASE_FIRST);
        LimitRepository.write(pipeline, allowances);
        run(pipeline);
        return deliveries.get();
    }

    /** @param first the statement for partitions on which the group has no cursor yet */
    private Supplier<List<Delivery>> claim(Pipeline pipeline, Claims claims, String claim, String first) {
        if (claims.isEmpty()) {
            return () -> claims.deliveries(List.of());
        }
        List<Long> toKeep = claims.toKeep();
        if (!toKeep.isEmpty() && !claims.settlesAtOnce()) {
            pipeline.query(KEEP, row -> null, SqlArray.bigints(toKeep));
        }
        Set<Long> claimed = new HashSet<>();
        if (claims.any(true)) {
            pipeline.query(claim, row -> claimed.add(row.getLong("partition_id")), claims.parameters(true));
        }
        if (claims.any(false)) {
            pipeline.query(first, row -> claimed.add(row.getLong("partition_id")), claims.parameters(false));
        }
        List<Claim> withGaps = claims.withGaps();
        if (!withGaps.isEmpty() && !claims.settlesAtOnce()) {
            pipeline.update(NOTE_MATCHES, claims.group(), SqlArray.bigints(withGaps, Claim::partitionId),
                SqlArray.texts(withGaps, one -> one.matches().stream().map(String::valueOf).collect(Collectors.joining(",", "{", "}"))));
        }
        Rows<MessageRow> messages = pipeline.query(MESSAGES, row -> message(row, claims), claims.batches());
        return () -> claims.deliveries(
            messages.list().stream().filter(message -> claimed.contains(message.partitionId())).sorted(IN_ORDER).toList());
    }

    /** Moves the group over messages that are not for it or are given up, without a claim. */
    void move(ClaimDecision decision) {
        Pipeline pipeline = new Pipeline();
        move(pipeline, List.of(decision));
        run(pipeline);
    }

    private static void move(Pipeline pipeline, List<ClaimDecision> decisions) {
        String group = decisions.get(0).request().group();
        List<Passed> passed = decisions.stream().flatMap(decision -> decision.passed().stream()).toList();
        pass(pipeline, PASS, group, passed.stream().filter(one -> one.candidate().hasCursor()).toList());
        pass(pipeline, PASS_FIRST, group, passed.stream().filter(one -> !one.candidate().hasCursor()).toList());
        countExpired(pipeline, group, decisions.stream().flatMap(decision -> decision.expired().stream()).toList());
    }

    /** Moves locked cursors of a group over messages that are not delivered. */
    void pass(String group, List<Passed> passed) {
        Pipeline pipeline = new Pipeline();
        pass(pipeline, PASS, group, passed);
        run(pipeline);
    }

    private static void pass(Pipeline pipeline, String statement, String group, List<Passed> passed) {
        if (!passed.isEmpty()) {
            pipeline.update(statement, group, SqlArray.bigints(passed, one -> one.candidate().partitionId()),
                SqlArray.bigints(passed, Passed::end));
        }
    }

    /** @param session the settings of the database session at the claim, see {@link HeldRepository#beginHandler} */
    record HeldDelivery(Delivery delivery, String session) {
    }

    /** Claims what was decided until this transaction ends, and sets a savepoint behind the claim. The cursors exist. */
    HeldDelivery hold(ClaimDecision decision) {
        Claims claims = Claims.of(List.of(decision));
        Pipeline pipeline = new Pipeline();
        Supplier<List<Delivery>> deliveries = claim(pipeline, claims, HOLD, LEASE_FIRST);
        Rows<String> session = HeldRepository.beginHandler(pipeline, planner);
        run(pipeline);
        planner.share();
        return new HeldDelivery(deliveries.get().get(0), session.first().orElseThrow());
    }

    private MessageRow message(ResultSet row, Claims claims) throws SQLException {
        long partitionId = row.getLong("partition_id");
        return message(row, (id, payload) -> cipher.decryptJson(payload, claims.place(partitionId, id)));
    }

    /** @param decrypt for the payload of an encrypted message, by its id */
    static MessageRow message(ResultSet row, BiFunction<UUID, String, String> decrypt) throws SQLException {
        UUID id = Columns.uuid(row, "message_id");
        String stored = row.getString("payload");
        return new MessageRow(row.getLong("partition_id"), row.getLong("message_offset"), id, row.getString("transaction_id"),
            row.getBoolean("encrypted") ? decrypt.apply(id, stored) : stored, Columns.instant(row, "created_at"),
            AttributesRepository.read(row));
    }

    /** Releases a delivery that no client received. */
    void release(PopRequest request, Delivery delivery) {
        List<Claim> claims = delivery.claims();
        Pipeline pipeline = new Pipeline();
        CursorRepository.lock(pipeline, claims.stream().map(claim -> new CursorKey(claim.partitionId(), request.group())).toList());
        if (delivery.decision().shared() != null) {
            OpenMessageRepository.release(pipeline, new CursorKey(claims.get(0).partitionId(), request.group()), delivery.leaseToken(),
                delivery.messages().stream().map(PoppedMessage::offset).toList(), 0);
        } else if (delivery.leaseToken() == null) {
            pipeline.update(RELEASE_SETTLED, request.group(), SqlArray.bigints(claims, Claim::partitionId),
                SqlArray.bigints(claims, Claim::start), SqlArray.bigints(claims, Claim::end));
        } else {
            pipeline.update(RELEASE, request.group(), SqlArray.bigints(claims, Claim::partitionId),
                SqlArray.bigints(claims, Claim::start), delivery.leaseToken());
        }
        run(pipeline);
    }

    /** Adds the statements that count expired leases of a group, and make dead letters of the messages that are given up. */
    static void countExpired(Pipeline pipeline, String group, List<Expired> expired) {
        if (expired.isEmpty()) {
            return;
        }
        FailureRepository.giveUp(pipeline, expired.stream().filter(one -> one.givenUp() && one.cap().deadLetters())
            .map(one -> new DeadLettered(new CursorKey(one.candidate().partitionId(), group), one.cap().offset(),
                one.cap().expired() - 1L, FailureRepository.NO_ACK.formatted(one.cap().expired()), one.cap().decryptedPayload(),
                        null)).toList());
        pipeline.update(COUNT_EXPIRED, group, SqlArray.bigints(expired, one -> one.candidate().partitionId()),
            SqlArray.bigints(expired, one -> one.cap().offset()), SqlArray.bigints(expired, one -> (long) one.cap().expired()),
            SqlArray.booleans(expired, Expired::givenUp));
    }
}
