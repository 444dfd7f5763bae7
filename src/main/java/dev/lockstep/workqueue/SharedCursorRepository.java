package dev.lockstep.workqueue;

import dev.lockstep.claim.Candidate;
import dev.lockstep.claim.DeliveryRule;
import dev.lockstep.claim.PopRepository;
import dev.lockstep.claim.Sharing;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorLockRepository;
import dev.lockstep.cursor.Cursors;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.group.ExpiryRepository;
import dev.lockstep.group.MatchRun;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.workqueue.HandOutDecision.Item;
import dev.lockstep.workqueue.HandOutDecision.Order;
import dev.lockstep.workqueue.HandOutDecision.Source;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Locks a shared cursor and reads what it may hand out. The cost grows neither with the backlog nor with what waits for a retry. */
@NullMarked
@ApplicationScoped
public class SharedCursorRepository extends PipelineRepository {
    /** How far one claim looks ahead for messages with a priority of their own, and how many of them it opens. */
    private static final int MAX_SCANNED = 200_000;
    private static final int MAX_RANKED = 5000;

    private static final String WANTED = "(select ?::bigint as partition_id, ?::text as consumer_group) a";
    private static final String DELAY = "make_interval(secs => least(q.delayed_processing, 3155760000))";
    private static final String PARTITION =
        Newest.narrow("lockstep.partition", "id", "a.partition_id", "id", "queue_id", "log_start", "next_offset", "swept_end");
    private static final String CURSOR = Cursors.narrow("committed", "scanned", "ahead", "next_due");

    private static final String EXPIRY_HEADER = ExpiryRepository.headerOn("a.partition_id", "a.consumer_group") + " as expiry_header";

    /** Retention must not remove a message between its reading and its lease. */
    private static final String KEEP = "select lockstep.keep_partition(?)";

    private static final String MESSAGE = """
        m.message_id is not null and coalesce(m.only_group, s.consumer_group) = s.consumer_group as is_wanted,
        %s as is_expired, m.limit_key,
        octet_length(m.payload) + octet_length(m.transaction_id) + coalesce(octet_length(m.headers), 0) as bytes"""
        .formatted(ExpiryRepository.hasExpired("s.now", "s.expiry_header"));

    private static final String FROM_LOG = """
        select '%s', m.message_offset, coalesce(m.priority, %d), case when s.delay > '0' or m.created_at < s.now
                then m.created_at + s.delay else s.now end, 0, 0::bigint, null::int, %s
        from lockstep.message m where m.partition_id = s.partition_id and m.message_offset <= s.scan_end""";

    private static final String FROM_OPEN = """
        select 'OPEN' as source, o.message_offset, o.priority, o.due_at, o.attempts, o.failures, o.expiries, %s
        from %%s o
        left join lateral (
            select message_id, transaction_id, payload, headers, limit_key, only_group, expires_at from lockstep.message
            where partition_id = o.partition_id and message_offset = o.message_offset offset 0) m on true"""
        .formatted(MESSAGE);

    private static final String DUE_BY_PRIORITY = FROM_OPEN.formatted("""
        (select o.* from generate_series(0, 9) lane
         cross join lateral (select o.partition_id, o.message_offset, o.priority, o.due_at, o.attempts, o.failures, o.expiries
                             from lockstep.open_message o where %s and o.due_at between s.next_due and s.now
                             order by o.due_at, o.message_offset + 0 limit s.most) o)""".formatted(SharedCursors.inLane("s", "lane")));

    /**
     * The cursor in each row, with an item if there are any. Only those who lock the cursor change open messages without a lease, so these
     * are not locked. The scan ends with the first message that delayed processing holds back. A queue that is ordered again hands out
     * nothing new, but for what lies before open messages.
     */
    private static final String READ = """
        select s.*, i.*
        from (select a.partition_id, a.consumer_group, ?::bigint as most, statement_timestamp() as now, c.next_due, p.next_offset,
                  q.ordered, %6$s as delay, r.ripe_end, %10$s as expiry_header,
                  greatest(c.committed, p.log_start - 1) as committed, r.scanned,
                  case when not q.ordered then greatest(r.scanned, least(p.next_offset - 1, r.ripe_end, r.scanned + %1$d))
                       when c.ahead > 0 then c.scanned else c.committed end as scan_end,
                  case when c.ahead > 0 and (c.committed + 1 < p.log_start or c.committed >= c.scanned)
                       then (select count(m.priority) from lockstep.message m
                             where m.partition_id = p.id and m.message_offset >= greatest(c.committed + 1, p.log_start)
                               and m.message_offset <= c.scanned)
                       else c.ahead end as ahead,
                  p.swept_end > greatest(c.committed + 1, p.log_start) as has_gaps, p.log_start
              from %3$s
              cross join lateral %4$s c
              cross join lateral %5$s p
              cross join lateral (select id, ordered, delayed_processing from lockstep.queue where id = p.queue_id offset 0) q
              cross join lateral (
                  select greatest(c.scanned, c.committed, p.log_start - 1) as scanned,
                      case when q.delayed_processing > 0 then lockstep.first_offset_since(p.id, p.log_start, p.next_offset,
                          statement_timestamp() - %6$s + interval '1 microsecond') else p.next_offset end as ripe_end offset 0) r
              where c.scanned is not null offset 0) s
        left join lateral (
            %7$s where s.next_due <= s.now and not s.ordered
            union all
            (%8$s and m.message_offset > s.scanned and m.priority is not null order by m.message_offset limit %2$d)
            union all
            (%9$s and m.message_offset > s.committed and m.priority is null order by m.message_offset limit s.most)) i on true"""
        .formatted(MAX_SCANNED, MAX_RANKED, WANTED, CURSOR, PARTITION, DELAY, DUE_BY_PRIORITY,
            FROM_LOG.formatted(Source.RANKED, HandOutDecision.USUAL_PRIORITY, MESSAGE),
            FROM_LOG.formatted(Source.NEXT, HandOutDecision.USUAL_PRIORITY, MESSAGE), ExpiryRepository.header("q.id", "a.consumer_group"));

    /** {@code is true} keeps PostgreSQL from searching all queues by the index of due times. */
    private static final String CHOSEN_DUE = """
        select i.* from (select a.*, ?::timestamptz as now, %s from %s) s cross join unnest(?) wanted (message_offset)
        cross join lateral (%s) i""".formatted(EXPIRY_HEADER, WANTED, FROM_OPEN.formatted("""
            (select * from lockstep.open_message o where o.partition_id = s.partition_id and o.consumer_group = s.consumer_group
             and o.message_offset = wanted.message_offset and o.lease_id is null and (o.due_at <= s.now) is true offset 0)"""));

    /** The open message with the lowest offset that retention has not removed, due or not. */
    private static final String FIRST_OPEN = """
        select i.*, first.lease_id is not null as is_leased
        from (select a.*, ?::timestamptz as now, ?::bigint as log_start, %s from %s) s
        cross join lateral (select * from lockstep.open_message o where o.partition_id = s.partition_id
            and o.consumer_group = s.consumer_group and o.message_offset >= s.log_start order by o.message_offset limit 1) first
        cross join lateral (%s) i""".formatted(EXPIRY_HEADER, WANTED, FROM_OPEN.formatted("(select first.*)"));

    private static final String READ_MATCHES = """
        select i.*
        from (select a.*, ?::timestamptz as now, ?::bigint as scan_end, %s as delay, %s
              from %s cross join lockstep.queue q where q.id = ? offset 0) s
        cross join unnest(?) wanted (message_offset)
        cross join lateral (%s and m.message_offset = wanted.message_offset offset 0)
            i (source, message_offset, priority, due_at, attempts, failures, expiries)"""
        .formatted(DELAY, EXPIRY_HEADER, WANTED, FROM_LOG.formatted(Source.NEXT, HandOutDecision.USUAL_PRIORITY, MESSAGE));

    /**
     * A locked cursor.
     *
     * @param hasDue whether open messages may have been due
     * @param end the last offset that it may hand out
     * @param ripeAt when delayed processing ends for the message behind that; null if there is none, or it was not read
     * @param hasGaps whether retention may have deleted some of the messages behind it
     */
    record Locked(HandOutDecision.State state, boolean hasDue, long end, @Nullable Instant ripeAt, boolean hasGaps,
                  long logStart) {
        /** Whether its queue is ordered again, and it has nothing left that needs sharing. */
        boolean isDrained() {
            return state.order() == Order.BY_OFFSET && state.ahead() == 0
                && state.items().stream().noneMatch(item -> item.source() == Source.OPEN);
        }

        /** The same for a group that wants only these of the messages that are not open yet. */
        Locked matching(Set<Long> offsets) {
            return with(state.hasAllNext(), state.items().stream()
                .map(item -> item.source() == Source.OPEN || offsets.contains(item.offset()) ? item : item.unwanted()).toList());
        }

        /** Whether messages with a priority of their own lie behind the cursor. */
        boolean hasPriorities() {
            return state.ahead() > 0 || state.items().stream().anyMatch(item -> item.source() == Source.RANKED);
        }

        private Locked with(boolean hasAllNext, List<Item> items) {
            return new Locked(new HandOutDecision.State(state.now(), state.committed(), state.scanned(), state.ahead(), hasAllNext,
                state.page(), state.rule(), state.order(), items), hasDue, end, ripeAt, hasGaps, logStart);
        }
    }

    /**
     * Locks the group's cursor, after it has created or shared it if need be. Empty if a seek or a deletion came first.
     *
     * @param most how many messages to read of each priority
     * @param together whether to wait for locks no longer than a moment
     */
    Optional<Locked> lock(Candidate partition, CursorKey cursor, long most, boolean together) {
        Pipeline pipeline = new Pipeline();
        Sharing sharing = Objects.requireNonNull(partition.sharing());
        if (together && (!partition.locked() || sharing.mayBeRemoved())) {
            pipeline.waitAMoment();
        }
        if (!partition.hasCursor()) {
            PopRepository.createCursors(pipeline, cursor.group(), List.of(partition));
        }
        if (!partition.locked()) {
            CursorLockRepository.lock(pipeline, List.of(cursor));
        }
        if (!sharing.hasBegun()) {
            OpenMessageWriteRepository.share(pipeline, cursor);
        }
        if (sharing.hasDue() || !sharing.hasBegun()) {
            OpenMessageWriteRepository.endExpiredLeases(pipeline, cursor);
        }
        if (sharing.mayBeRemoved()) {
            pipeline.query(KEEP, row -> true, cursor.partitionId());
        }
        List<Item> items = new ArrayList<>();
        List<Locked> locked = new ArrayList<>();
        pipeline.query(READ, row -> {
            if (row.getString("source") != null) {
                items.add(item(row));
            }
            return row.isLast() && locked.add(locked(row, items, most, partition.rule()));
        }, most, cursor.partitionId(), cursor.group());
        run(pipeline);
        return locked.stream().findFirst().map(read -> read.state().order() == Order.BY_OFFSET ? withFirstOpen(cursor, read) : read);
    }

    private Locked withFirstOpen(CursorKey cursor, Locked locked) {
        Instant now = locked.state().now();
        List<Item> items = new ArrayList<>(locked.state().items());
        select(FIRST_OPEN, row -> items.add(row.getBoolean("is_leased") ? item(row).leasedAt(now) : item(row)), now,
            locked.logStart(), cursor.partitionId(), cursor.group());
        return locked.with(locked.state().hasAllNext(), items);
    }

    /** A cursor without priorities, with the matches behind it in place of all next messages. */
    Locked withMatches(Candidate partition, CursorKey cursor, Locked locked, MatchRun matches) {
        HandOutDecision.State state = locked.state();
        List<Item> items = new ArrayList<>(state.items().stream().filter(item -> item.source() == Source.OPEN).toList());
        long last = matches.end() - 1;
        if (!matches.offsets().isEmpty()) {
            select(READ_MATCHES, row -> items.add(item(row)), state.now(), last, cursor.partitionId(), cursor.group(),
                partition.queueId(), SqlArray.bigints(matches.offsets()));
        }
        if (last > Math.max(state.committed(), offsets(items, Source.NEXT).getMax())) {
            // takes the cursor to the end of what was judged
            items.add(new Item(Source.NEXT, last, HandOutDecision.USUAL_PRIORITY, state.now(), false, false, 0, "", 0, 0, null));
        }
        return locked.with(last >= state.scanned(), items);
    }

    /** Those of the messages that are open and due. The cursor is locked. */
    List<Item> due(CursorKey cursor, List<Long> offsets, Instant now) {
        List<Item> items = new ArrayList<>();
        select(CHOSEN_DUE, row -> items.add(item(row)), now, cursor.partitionId(), cursor.group(), SqlArray.bigints(Set.copyOf(offsets)));
        return items;
    }

    private static Item item(ResultSet row) throws SQLException {
        return new Item(Source.valueOf(row.getString("source")), row.getLong("message_offset"), row.getInt("priority"),
            Columns.instant(row, "due_at"), row.getBoolean("is_wanted"), row.getBoolean("is_expired"),
            row.getLong("bytes"), Objects.toString(Columns.uuid(row, "limit_key"), ""), row.getInt("attempts"),
            row.getInt("failures"), row.getObject("expiries", Integer.class));
    }

    private static Locked locked(ResultSet row, List<Item> items, long most, DeliveryRule rule) throws SQLException {
        LongSummaryStatistics ranked = offsets(items, Source.RANKED);
        LongSummaryStatistics next = offsets(items, Source.NEXT);
        boolean ordered = row.getBoolean("ordered");
        long committed = row.getLong("committed");
        long end = ordered ? row.getLong("next_offset") - 1 : Math.max(row.getLong("scanned"), row.getLong("ripe_end") - 1);
        long read = ranked.getCount() == MAX_RANKED ? ranked.getMax() : row.getLong("scan_end");
        long scanned = Math.max(committed, Math.min(read, end));
        Instant now = Columns.instant(row, "now");
        Instant due = Columns.instant(row, "next_due");
        Order order = ordered ? Order.BY_OFFSET : scanned < end ? Order.NOT_KNOWN_YET : Order.BY_PRIORITY;
        Map<Boolean, List<Item>> byRipeness = items.stream()
            .collect(Collectors.groupingBy(item -> item.source() == Source.OPEN || item.offset() <= scanned));
        HandOutDecision.State state = new HandOutDecision.State(now, committed, scanned, row.getLong("ahead"),
            next.getCount() < most || next.getMax() >= scanned, most, rule, order,
            byRipeness.getOrDefault(true, List.of()));
        Instant ripeAt = byRipeness.getOrDefault(false, List.of()).stream().filter(item -> item.offset() > end).map(Item::dueAt)
            .findAny().orElse(null);
        return new Locked(state, due != null && !due.isAfter(now), end, ripeAt,
            row.getBoolean("has_gaps"), row.getLong("log_start"));
    }

    private static LongSummaryStatistics offsets(List<Item> items, Source source) {
        return items.stream().filter(item -> item.source() == source).mapToLong(Item::offset).summaryStatistics();
    }
}
