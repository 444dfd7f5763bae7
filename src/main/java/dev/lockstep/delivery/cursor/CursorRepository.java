package dev.lockstep.delivery.cursor;

import dev.lockstep.delivery.cursor.AckState.AckedPartition;
import dev.lockstep.delivery.cursor.AckState.FoundMessage;
import dev.lockstep.delivery.cursor.AckState.MessageKey;
import dev.lockstep.delivery.cursor.AckState.RetryPolicy;
import dev.lockstep.delivery.cursor.CursorState.Lease;
import dev.lockstep.delivery.cursor.CursorState.Released;
import dev.lockstep.message.RetryBackoff;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.RowReader;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.database.TransactionIds;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Locks, loads and writes cursors. Cursors are always locked in the order of {@link CursorKey}. */
@ApplicationScoped
public class CursorRepository extends PipelineRepository {
    private static final String COLUMNS = """
        c.partition_id, c.consumer_group, c.committed, c.lease_id, c.lease_start, c.lease_end, c.lease_until, c.released_lease_id,
            c.released_from, c.released_to, c.retries_used, c.attempt_offset, c.attempt_count, c.metadata, c.total_consumed,
            c.lease_matches""";

    private static final String LOCK_EACH =
        "\ncross join lateral %s c".formatted(Newest.locked("lockstep.cursor", Cursors.KEY, Cursors.WANTED, "for no key update"));

    private static final String LOCK = "select " + COLUMNS + """

        from (select * from unnest(?, ?) as i (partition_id, consumer_group) order by i.partition_id, i.consumer_group collate "C") a"""
        + LOCK_EACH;

    /** Skips cursors that another transaction has locked, or has changed since the statement began. */
    private static final String LOCK_FREE = "select " + COLUMNS + """

        from unnest(?, ?) as a (partition_id, consumer_group)
        cross join lateral %s newest
        join lockstep.cursor c on c.ctid = newest.place
        order by c.partition_id, c.consumer_group
        for no key update of c skip locked""".formatted(Cursors.PLACE);

    /** Locks cursors by partition id, and cursors by queue and partition name, in one order. */
    private static final String LOCK_NAMED = "select " + COLUMNS + """

        from (select * from (
              select * from unnest(?, ?) as i (partition_id, consumer_group)
              union
              select p.id, n.consumer_group
              from unnest(?, ?, ?) as n (queue, partition, consumer_group)
              cross join lateral (select * from lockstep.queue o where o.tenant = ? and o.name = n.queue offset 0) q
              cross join lateral %s p) i
              order by i.partition_id, i.consumer_group collate "C") a""".formatted(
            Newest.of("lockstep.partition", "queue_id, name", "q.id, n.partition")) + LOCK_EACH;

    /** Decides which leases are live, so it comes after the statements that wait for locks. */
    private static final String NOW = "select clock_timestamp() as now";

    private static final String PARTITIONS = """
        select p.id, q.id as queue_id, q.tenant, q.name as queue, p.log_start, p.next_offset, q.retry_limit, q.dead_letter_queue,
            q.retry_backoff, q.ordered or p.name <> 'Default' as is_ordered
        from unnest(?) as a (id)
        cross join lateral %s p
        cross join lateral (
            select id, tenant, name, retry_limit, dead_letter_queue, retry_backoff, ordered
            from lockstep.queue where id = p.queue_id offset 0) q"""
        .formatted(Newest.narrow("lockstep.partition", "id", "a.id", "id", "name", "queue_id", "log_start", "next_offset"));

    /** The acked messages, with the further columns and joins that are put in. */
    private static final String FOUND = """
        select a.partition_id, a.consumer_group, a.transaction_id, m.message_offset,
            exists (select from lockstep.dead_letter d where d.partition_id = a.partition_id and d.message_offset = m.message_offset
                and d.consumer_group = a.consumer_group and d.message_offset >= 0) as is_dead_letter,
            m.only_group is not null as only_group%s
        from unnest(?, ?, ?%s) as a (partition_id, consumer_group, transaction_id%s)
        cross join lateral (
            select s.message_offset, s.encrypted, s.payload, s.message_id, s.only_group, s.expires_at
            from lockstep.message s
            where %s and (s.only_group is null or s.only_group = a.consumer_group)) m%s
        order by m.message_offset""";
    private static final String ACKED = TransactionIds.same("s", "a.partition_id", "a.transaction_id");
    private static final String MESSAGES = FOUND.formatted("", "", "", ACKED, "");

    /**
     * A dead letter is stored decrypted, so the payload and its place are needed if the payload is encrypted and the message may become a
     * dead letter.
     */
    private static final String MESSAGES_THAT_MAY_FAIL = FOUND.formatted("""
        , case when a.may_fail and m.encrypted then m.payload end as encrypted_payload,
            m.expires_at, m.message_id, place.tenant, place.queue, place.partition""", ", ?", ", may_fail", ACKED, """

        left join lateral (
            select q.tenant, q.name as queue, p.name as partition
            from %s p
            join lockstep.queue q on q.id = p.queue_id
            where a.may_fail and m.encrypted) place on true""".formatted(Newest.of("lockstep.partition", "id", "a.partition_id")));

    private static final String STATES = """
        unnest(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) as i (partition_id, consumer_group, committed, lease_id, released_lease_id, released_from,
                released_to, retries_used, attempt_offset, attempt_count, metadata, total_consumed)""";

    /**
     * Writes locked cursors. It keeps a lease or removes it (lease_id null), but never assigns one. The time of the last lease stays, so that
     * partitions take turns.
     */
    private static final String WRITE = """
        update lockstep.cursor c
        set committed = a.committed,
            lease_id = a.lease_id,
            lease_start = case when a.lease_id is not null then c.lease_start end,
            lease_end = case when a.lease_id is not null then c.lease_end end,
            lease_until = case when a.lease_id is not null then c.lease_until end,
            released_lease_id = a.released_lease_id, released_from = a.released_from,
            released_to = a.released_to, retries_used = a.retries_used,
            attempt_offset = a.attempt_offset, attempt_count = a.attempt_count, metadata = a.metadata,
            last_consumed_at = case when a.total_consumed > c.total_consumed then a.now else c.last_consumed_at end,
            total_consumed = a.total_consumed, not_before = null
        from (select *, statement_timestamp() as now
              from %s
              offset 0) a
        cross join lateral %s newest
        where c.ctid = newest.place""".formatted(STATES, Cursors.PLACE);

    /**
     * Creates cursors. If another transaction has created one of them, or deleted its partition, the statement fails as contention, because the
     * decision did not know that.
     */
    private static final String CREATE = """
        with created as (
            insert into lockstep.cursor (partition_id, consumer_group, committed, lease_id, released_lease_id, released_from, released_to,
                retries_used, attempt_offset, attempt_count, metadata, total_consumed)
            select *
            from %s
            where lockstep.keep_partition(i.partition_id)
            order by i.partition_id
            returning 1)
        select lockstep.require_rows(?, (select count(*) from created))""".formatted(STATES);

    private static final String DELETE = """
        delete from lockstep.cursor c
        using unnest(?, ?) as a (partition_id, consumer_group) cross join lateral %s newest
        where c.ctid = newest.place""".formatted(Cursors.PLACE);

    /** The cursors are locked. Up to 2^53 microseconds the multiplication is exact. */
    private static final String DELAY = """
        update lockstep.cursor c
        set not_before = a.due_at
        from (select *, statement_timestamp() + millis::float8 * interval '1 millisecond' as due_at
              from unnest(?, ?, ?) as i (partition_id, consumer_group, millis) offset 0) a
        cross join lateral %s newest
        where c.ctid = newest.place and c.lease_id is null and c.scanned is null""".formatted(Cursors.PLACE);

    private static final String END_DELAY = """
        update lockstep.cursor c
        set not_before = null
        from (select ?::bigint as partition_id, ?::text as consumer_group) a cross join lateral %s newest
        where c.ctid = newest.place and c.not_before > statement_timestamp()""".formatted(Cursors.PLACE);

    /** Moves groups over a message that is not for them, if they stand before it. Waits for nothing: the others pass it with their next pop. */
    private static final String PASS = """
        with free as materialized (
            select c.ctid as place, r.last
            from unnest(?, ?, ?) as r (id, first, last)
            cross join lateral (select k.* from lockstep.cursor_key k where k.partition_id = r.id and k.consumer_group <> ? offset 0) a
            cross join lateral %s newest
            join lockstep.cursor c on c.ctid = newest.place
            where c.committed = r.first - 1 and c.lease_id is null and c.scanned is null
            for no key update of c skip locked)
        update lockstep.cursor c set committed = free.last from free where c.ctid = free.place""".formatted(Cursors.PLACE);

    private static final String LOCK_LEASED = """
        select c.partition_id
        from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
        where c.partition_id = any (?) and c.lease_id = ? and q.tenant = ?
        order by c.partition_id, c.consumer_group
        for no key update of c""";

    /** Never shortens a lease. */
    private static final String EXTEND = """
        update lockstep.cursor c
        set lease_until = greatest(c.lease_until, statement_timestamp() + make_interval(secs => ?))
        from lockstep.partition p join lockstep.queue q on q.id = p.queue_id
        where p.id = c.partition_id and p.id = any (?) and c.lease_id = ? and q.tenant = ?
          and c.lease_until > statement_timestamp()
        returning c.lease_until""";

    /** A cursor whose partition is given by name. */
    public record NamedCursor(String queue, String partition, String group) {
    }

    private record CursorRow(CursorKey key, CursorState state) {
    }

    private record FoundRow(MessageKey key, FoundMessage message) {
    }

    @Inject
    private PayloadCipher cipher;

    /**
     * Adds the statements that lock the cursors of acks and load what the acks are decided on.
     *
     * @return the state, once the pipeline has run
     */
    public Supplier<AckState> lockAndLoad(Pipeline pipeline, List<Ack> acks) {
        return load(pipeline, acks, lock(pipeline, keys(acks), LOCK));
    }

    /** The same for a batch: it skips cursors that are missing or locked by another transaction, and so waits for nothing. */
    public Supplier<AckState> lockFreeAndLoad(Pipeline pipeline, List<Ack> acks) {
        if (acks.stream().anyMatch(ack -> LeaseId.isOfOpenMessages(ack.leaseId()))) {
            // an open message that is skipped could not be told from one that is gone
            pipeline.waitAMoment();
        }
        return load(pipeline, acks, lock(pipeline, keys(acks), LOCK_FREE));
    }

    /** The same for a step that also sets positions: one statement locks all cursors, so that the order holds. */
    public Supplier<AckState> lockAndLoad(Pipeline pipeline, UUID tenant, List<Ack> acks, List<NamedCursor> positions) {
        List<CursorKey> keys = keys(acks);
        List<NamedCursor> names = positions.stream().distinct().toList();
        return load(pipeline, acks, pipeline.query(LOCK_NAMED, CursorRepository::cursor,
            SqlArray.bigints(keys, CursorKey::partitionId), SqlArray.texts(keys, CursorKey::group),
            SqlArray.texts(names, NamedCursor::queue), SqlArray.texts(names, NamedCursor::partition),
            SqlArray.texts(names, NamedCursor::group), tenant));
    }

    /**
     * Adds the statement that locks existing cursors. A cursor must be locked by an earlier statement before it is updated by its place.
     */
    public static void lock(Pipeline pipeline, List<CursorKey> keys) {
        lock(pipeline, keys, LOCK);
    }

    private static Rows<CursorRow> lock(Pipeline pipeline, List<CursorKey> keys, String lock) {
        if (keys.isEmpty()) {
            return Rows.none();
        }
        return pipeline.query(lock, CursorRepository::cursor, SqlArray.bigints(keys, CursorKey::partitionId),
            SqlArray.texts(keys, CursorKey::group));
    }

    private static List<CursorKey> keys(List<Ack> acks) {
        return acks.stream().filter(AckState::needsCursor).map(CursorKey::of).distinct().toList();
    }

    private Supplier<AckState> load(Pipeline pipeline, List<Ack> acks, Rows<CursorRow> locked) {
        List<Ack> ofOpen = acks.stream().filter(ack -> LeaseId.isOfOpenMessages(ack.leaseId())).toList();
        Supplier<AckState.Found> open = OpenMessageRepository.lock(pipeline, ofOpen);
        Rows<Instant> now = pipeline.query(NOW, row -> Columns.instant(row, "now"));
        if (acks.isEmpty()) {
            return () -> state(now, locked, Rows.none(), List.of());
        }
        Rows<AckedPartition> partitions = pipeline.query(PARTITIONS, CursorRepository::partition,
            SqlArray.bigints(acks.stream().map(Ack::partitionId).distinct().toList()));
        // whether any ack of the message says that it failed
        Map<MessageKey, Boolean> mayFail = new LinkedHashMap<>();
        acks.forEach(ack -> mayFail.merge(MessageKey.of(ack), ack.status() != Ack.Status.COMPLETED, Boolean::logicalOr));
        Supplier<List<FoundRow>> found = find(pipeline, mayFail);
        return () -> {
            AckState state = state(now, locked, partitions, found.get());
            List<Ack> all = acks.stream().filter(state::isOfOpenMessage).toList();
            return state.with(all.size() == ofOpen.size() ? open.get() : lockOpen(all));
        };
    }

    private Supplier<List<FoundRow>> find(Pipeline pipeline, Map<MessageKey, Boolean> mayFail) {
        Set<MessageKey> messages = mayFail.keySet();
        SqlArray partitions = SqlArray.bigints(messages, message -> message.cursor().partitionId());
        SqlArray groups = SqlArray.texts(messages, message -> message.cursor().group());
        SqlArray ids = SqlArray.texts(messages, MessageKey::transactionId);
        if (!mayFail.containsValue(true)) {
            return pipeline.query(MESSAGES, row -> found(row, null, null), partitions, groups, ids)::list;
        }
        Object[] values = {partitions, groups, ids, SqlArray.booleans(mayFail.values())};
        RowReader<FoundRow> reader = row -> found(row, decrypted(row), Columns.instant(row, "expires_at"));
        if (cipher.isActive() && CallMemory.isCounting()) {
            PayloadRows<FoundRow> rows = new PayloadRows<>(pipeline, MESSAGES_THAT_MAY_FAIL, "octet_length(encrypted_payload)", reader, values);
            return () -> rows.read(this, Pipeline::new);
        }
        return pipeline.query(MESSAGES_THAT_MAY_FAIL, reader, values)::list;
    }

    /** For acks whose lease does not tell that the cursor is shared: they have none, or got it before. */
    private AckState.Found lockOpen(List<Ack> acks) {
        Pipeline pipeline = new Pipeline();
        Supplier<AckState.Found> open = OpenMessageRepository.lock(pipeline, acks);
        run(pipeline);
        return open.get();
    }

    private static AckState state(Rows<Instant> now, Rows<CursorRow> locked, Rows<AckedPartition> partitions, List<FoundRow> found) {
        Map<CursorKey, CursorState> cursors = new HashMap<>();
        locked.list().forEach(row -> cursors.put(row.key(), row.state()));
        Map<Long, AckedPartition> partitionsById = new HashMap<>();
        partitions.list().forEach(partition -> partitionsById.put(partition.id(), partition));
        Map<MessageKey, List<FoundMessage>> messages = new HashMap<>();
        found.forEach(row -> messages.computeIfAbsent(row.key(), key -> new ArrayList<>()).add(row.message()));
        return new AckState(now.first().orElseThrow(), cursors, partitionsById, messages);
    }

    private static CursorRow cursor(ResultSet row) throws SQLException {
        UUID token = Columns.uuid(row, "lease_id");
        Lease lease = token == null ? null
            : new Lease(token, row.getLong("lease_start"), row.getLong("lease_end"), Columns.instant(row, "lease_until"),
                Objects.requireNonNullElse(Columns.longs(row, "lease_matches"), List.of()));
        UUID releasedToken = Columns.uuid(row, "released_lease_id");
        Released released = releasedToken == null ? null
            : new Released(releasedToken, row.getLong("released_from"), row.getLong("released_to"));
        return new CursorRow(new CursorKey(row.getLong("partition_id"), row.getString("consumer_group")),
            new CursorState(row.getLong("committed"), lease, released, row.getLong("retries_used"),
                Columns.longOrNull(row, "attempt_offset"), row.getInt("attempt_count"), row.getString("metadata"),
                row.getLong("total_consumed")));
    }

    private static AckedPartition partition(ResultSet row) throws SQLException {
        return new AckedPartition(row.getLong("id"), row.getLong("queue_id"), Columns.uuid(row, "tenant"), row.getString("queue"),
            row.getLong("log_start"), row.getLong("next_offset"),
            new RetryPolicy(row.getLong("retry_limit"), row.getBoolean("dead_letter_queue"), RetryBackoff.ofColumn(row.getString("retry_backoff"))),
            row.getBoolean("is_ordered"));
    }

    private String decrypted(ResultSet row) throws SQLException {
        String encrypted = row.getString("encrypted_payload");
        return encrypted == null ? null : cipher.decryptJson(encrypted, new PayloadCipher.Place(Columns.uuid(row, "tenant"),
            row.getString("queue"), row.getString("partition"), Columns.uuid(row, "message_id")));
    }

    private static FoundRow found(ResultSet row, String decrypted, Instant expiresAt) throws SQLException {
        CursorKey cursor = new CursorKey(row.getLong("partition_id"), row.getString("consumer_group"));
        return new FoundRow(new MessageKey(cursor, row.getString("transaction_id")),
            new FoundMessage(row.getLong("message_offset"), row.getBoolean("is_dead_letter"), row.getBoolean("only_group"), decrypted,
                expiresAt));
    }

    /** Adds the statements that write changed cursors, and the failures and dead letters of acks. No two changes are of the same cursor. */
    public void write(Pipeline pipeline, List<CursorChanges> changes, List<AckDecision> acks) {
        FailureRepository.write(pipeline, acks);
        OpenMessageRepository.write(pipeline, acks);
        changes.forEach(one -> one.unshared().forEach(cursor -> OpenMessageRepository.unshare(pipeline, cursor)));
        List<CursorKey> removed = changes.stream().flatMap(one -> one.removed().stream()).toList();
        if (!removed.isEmpty()) {
            pipeline.update(DELETE, SqlArray.bigints(removed, CursorKey::partitionId), SqlArray.texts(removed, CursorKey::group));
        }
        TreeMap<CursorKey, CursorState> changed = new TreeMap<>();
        changes.forEach(one -> changed.putAll(one.changed()));
        TreeMap<CursorKey, CursorState> created = new TreeMap<>();
        changes.forEach(one -> one.created().forEach(key -> created.put(key, changed.remove(key))));
        if (!changed.isEmpty()) {
            pipeline.update(WRITE, parameters(changed).toArray());
        }
        if (!created.isEmpty()) {
            List<Object> parameters = parameters(created);
            parameters.add(created.size());
            pipeline.query(CREATE, row -> null, parameters.toArray());
        }
        Map<CursorKey, Duration> delays = new HashMap<>();
        changes.forEach(one -> delays.putAll(one.delays()));
        delay(pipeline, delays);
    }

    /** Adds the statement that delays the next deliveries of locked cursors, unless they have a lease. */
    private static void delay(Pipeline pipeline, Map<CursorKey, Duration> delays) {
        if (!delays.isEmpty()) {
            pipeline.update(DELAY, SqlArray.bigints(delays.keySet(), CursorKey::partitionId),
                SqlArray.texts(delays.keySet(), CursorKey::group), SqlArray.bigints(delays.values(), Duration::toMillis));
        }
    }

    private static List<Object> parameters(TreeMap<CursorKey, CursorState> cursors) {
        Collection<CursorKey> keys = cursors.keySet();
        Collection<CursorState> states = cursors.values();
        return new ArrayList<>(List.of(SqlArray.bigints(keys, CursorKey::partitionId), SqlArray.texts(keys, CursorKey::group),
            SqlArray.bigints(states, CursorState::committed),
            SqlArray.uuids(states, state -> state.lease() == null ? null : state.lease().token()),
            SqlArray.uuids(states, released(Released::token)), SqlArray.bigints(states, released(Released::start)),
            SqlArray.bigints(states, released(Released::end)), SqlArray.bigints(states, CursorState::retriesUsed),
            SqlArray.bigints(states, CursorState::attemptOffset), SqlArray.bigints(states, state -> (long) state.attemptCount()),
            SqlArray.texts(states, CursorState::metadata), SqlArray.bigints(states, CursorState::totalConsumed)));
    }

    private static <T> Function<CursorState, T> released(Function<Released, T> field) {
        return state -> state.released() == null ? null : field.apply(state.released());
    }

    /**
     * Adds the statement that moves all other groups over messages that one group alone gets, where they have settled all before them.
     * Without it they would seem to be behind until their next pop.
     */
    public void pass(Pipeline pipeline, Map<Long, LongSummaryStatistics> offsetsByPartition, String onlyGroup) {
        pipeline.update(PASS, SqlArray.bigints(offsetsByPartition.keySet()),
            SqlArray.bigints(offsetsByPartition.values(), LongSummaryStatistics::getMin),
            SqlArray.bigints(offsetsByPartition.values(), LongSummaryStatistics::getMax), onlyGroup);
    }

    /**
     * Ends the delay before the next delivery of a locked cursor.
     *
     * @return whether there was one
     */
    boolean endDelay(CursorKey key) {
        Pipeline pipeline = new Pipeline();
        Rows<Void> ended = pipeline.update(END_DELAY, key.partitionId(), key.group());
        run(pipeline);
        return ended.count() > 0;
    }

    /**
     * Extends the live leases with this id.
     *
     * @param seconds from now; a lease that ends later keeps its end
     * @return the ends; none if the lease is unknown, expired or another tenant's
     */
    public List<Instant> extend(UUID tenant, LeaseId lease, long seconds) {
        Pipeline pipeline = new Pipeline();
        SqlArray partitionIds = SqlArray.bigints(lease.partitionIds());
        pipeline.query(LOCK_LEASED, row -> null, partitionIds, lease.token(), tenant);
        Rows<Instant> ends = pipeline.query(EXTEND, row -> Columns.instant(row, "lease_until"), seconds, partitionIds, lease.token(),
            tenant);
        Rows<Instant> ofOpen = OpenMessageRepository.extend(pipeline, tenant, lease, seconds);
        run(pipeline);
        return Stream.concat(ends.list().stream(), ofOpen.list().stream()).toList();
    }
}
