package dev.lockstep.group;

import dev.lockstep.filter.MessageFilter;
import dev.lockstep.filter.WhereParser;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PayloadRows;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.ReservedPayload;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds out which messages match the filter of a group. Has at most a few megabytes of them in memory. */
@NullMarked
@ApplicationScoped
public class MatchRepository extends PipelineRepository {
    private static final long PAGE_BYTES = 2L * 1024 * 1024;
    /** What a message counts for in {@link Judge#cost}, beside its bytes. */
    private static final int COST_OF_ROW = 512;
    private static final int COST_OF_RECORDED = 64;
    private static final int MIN_PAGE = 16;
    private static final int MAX_PAGE = 2000;
    /** How many rows of verdicts are read at first, which is enough for most pops, and then. */
    private static final int FEW_ROWS = 2;
    private static final int MANY_ROWS = 32;

    private static final String FORMER =
        "select f.replaced_at, f.message_filter from lockstep.former_filter f where f.queue_id = ? and f.consumer_group = ?";

    /** Has the payloads of the messages that were pushed before an instant, or of all without one. */
    private static final String PAGE = """
        select *
        from (select m.*, sum(m.bytes) over (order by m.message_offset rows unbounded preceding) as total
              from (select message_offset, message_id, coalesce(replay_of, transaction_id) as transaction_id, headers, only_group,
                      encrypted, j.pushed_at, case when j.has_payload then payload end as payload,
                      octet_length(transaction_id) + j.has_payload::int * octet_length(payload)
                        + coalesce(octet_length(headers), 0) as bytes
                    from lockstep.message s
                    cross join lateral (select coalesce(s.pushed_at, s.created_at) as pushed_at,
                      coalesce(coalesce(s.pushed_at, s.created_at) < ?::timestamptz, true) as has_payload) j
                    where partition_id = ? and %s order by message_offset limit ?) m) counted
        where total - bytes < %d order by message_offset""";
    private static final String PAGE_OF_RANGE = PAGE.formatted("message_offset >= ? and message_offset < ?", PAGE_BYTES);
    private static final String PAGE_OF_LIST = PAGE.formatted("message_offset = any (?)", PAGE_BYTES);

    private record Judged(long offset, boolean matches, boolean fillsPage) {
    }

    @Inject
    private VerdictRepository verdicts;
    @Inject
    private PayloadCipher cipher;

    /** A judge for the current transaction. */
    public Judge judge(FilteredPartition partition) {
        return new Judge(partition);
    }

    /** Judges messages of one partition, each by the filter that the group had when it was pushed. */
    public final class Judge {
        private final FilteredPartition place;
        private final MessageFilter current;
        private final NavigableMap<Instant, MessageFilter> former = new TreeMap<>();
        /** These count as matches, so that no group passes them, but a node with the key may judge otherwise. */
        private final NavigableSet<Long> unreadable = new TreeSet<>();
        private long cost;

        private Judge(FilteredPartition place) {
            this.place = place;
            this.current = WhereParser.ofStored(place.filter());
        }

        /** The work so far, about in bytes. */
        public long cost() {
            return cost;
        }

        /** Whether it has met a message whose verdict depends on a payload that this node cannot decrypt. */
        boolean lacksKey() {
            return !unreadable.isEmpty();
        }

        /**
         * The next matches from {@code first} on. Reads only messages that have no verdict yet, and records theirs.
         *
         * @param end not behind the end of the partition
         * @param maxCost at this {@link #cost} it stops, if it has come forward at all
         */
        public MatchRun next(long first, long end, long wanted, long maxCost) {
            return find(first, end, wanted, maxCost, true);
        }

        /** Like {@link #next}, but it records nothing and waits for nobody. */
        public MatchRun peek(long first, long end, long wanted, long maxCost) {
            return find(first, end, wanted, maxCost, false);
        }

        private MatchRun find(long first, long end, long wanted, long maxCost, boolean mayRecord) {
            List<Long> found = new ArrayList<>();
            boolean hasTurn = false;
            boolean records = false;
            long at = first;
            while (at < end && found.size() < wanted && (at == first || cost < maxCost)) {
                MatchRun run = verdicts.read(place, at, end, wanted - found.size(), at == first ? FEW_ROWS : MANY_ROWS);
                cost += COST_OF_RECORDED * (run.end() - at);
                if (run.end() == at && mayRecord && !hasTurn) {
                    // whoever had the turn may have judged these messages meanwhile
                    records = verdicts.awaitTurn(place);
                    hasTurn = true;
                } else if (run.end() == at) {
                    run = read(at, end, wanted - found.size(), maxCost);
                    MatchRun certain = run.before(Objects.requireNonNullElse(unreadable.ceiling(at), run.end()));
                    if (records && certain.end() > at) {
                        verdicts.add(place, at, certain);
                    }
                    records &= certain.end() == run.end();
                }
                found.addAll(run.offsets());
                at = run.end();
            }
            return new MatchRun(found, at).atMost(wanted);
        }

        /** Pages grow, so that little is read beyond the last match that is wanted. */
        private MatchRun read(long first, long end, long wanted, long maxCost) {
            Instant payloadsUntil = loadFilters();
            List<Long> found = new ArrayList<>();
            long at = first;
            long size = Math.max(MIN_PAGE, wanted);
            do {
                long most = Math.min(size, MAX_PAGE);
                MatchRun page = readPage(end, most, PAGE_OF_RANGE, payloadsUntil, place.partitionId(), at, end, most);
                found.addAll(page.offsets());
                size = page.end() - at < most ? page.end() - at : 2 * most;
                at = page.end();
            } while (at < end && found.size() < wanted && cost < maxCost);
            return new MatchRun(found, at);
        }

        /** Those of the offsets that match, for messages that are wanted out of their order. Records nothing. */
        public List<Long> matching(Collection<Long> offsets) {
            if (offsets.isEmpty()) {
                return List.of();
            }
            NavigableSet<Long> open = new TreeSet<>(offsets);
            long end = open.last() + 1;
            Map<Long, Boolean> recorded = verdicts.read(place, open);
            List<Long> found = new ArrayList<>(open.stream().filter(offset -> recorded.getOrDefault(offset, false)).toList());
            open.removeAll(recorded.keySet());
            cost += (long) COST_OF_RECORDED * (offsets.size() - open.size());
            Instant payloadsUntil = open.isEmpty() ? null : loadFilters();
            while (!open.isEmpty()) {
                MatchRun page = readPage(end, open.size(), PAGE_OF_LIST, payloadsUntil, place.partitionId(), SqlArray.bigints(open),
                    (long) open.size());
                found.addAll(page.offsets());
                open.headSet(page.end()).clear();
            }
            return Collections.unmodifiableList(found);
        }

        /** Loads the filters that the group has had. Returns until when they read payloads; null if the current one does. */
        private @Nullable Instant loadFilters() {
            select(FORMER, row -> former.put(Columns.instant(row, "replaced_at"), WhereParser.ofStored(row.getString("message_filter"))),
                place.queueId(), place.group());
            return current.readsPayload() ? null : former.descendingMap().entrySet().stream()
                .filter(filter -> filter.getValue().readsPayload()).map(Map.Entry::getKey).findFirst().orElse(Instant.EPOCH);
        }

        /** The run reaches {@code end}, unless the messages before it fill a page by their number or their bytes. */
        private MatchRun readPage(long end, long most, String sql, @Nullable Object... values) {
            List<Judged> rows = PayloadRows.judge(MatchRepository.this, sql, "bytes", (row, payload) -> {
                cost += COST_OF_ROW + row.getLong("bytes");
                return new Judged(row.getLong("message_offset"), matches(row, payload),
                    row.getLong("total") >= PAGE_BYTES || row.getRow() == most);
            }, values);
            return new MatchRun(rows.stream().filter(Judged::matches).map(Judged::offset).toList(),
                rows.stream().filter(Judged::fillsPage).mapToLong(last -> last.offset() + 1).findFirst().orElse(end));
        }

        /** A dead letter that is replayed for one group goes to that group, whatever its filter says by now. */
        private boolean matches(ResultSet row, ReservedPayload reserved) throws SQLException {
            String onlyGroup = row.getString("only_group");
            if (onlyGroup != null) {
                return onlyGroup.equals(place.group());
            }
            Map.Entry<Instant, MessageFilter> earlier = former.isEmpty() ? null : former.higherEntry(Columns.instant(row, "pushed_at"));
            MessageFilter filter = earlier == null ? current : earlier.getValue();
            String payload = payload(row, reserved.textOrNull());
            boolean matches = filter.matches(new MessageFilter.Subject(place.queue(), place.partition(), row.getString("transaction_id"),
                MessageHeaders.ofText(row.getString("headers")), payload));
            if (matches && payload == null && filter.readsPayload()) {
                unreadable.add(row.getLong("message_offset"));
            }
            return matches;
        }

        private @Nullable String payload(ResultSet row, @Nullable String stored) throws SQLException {
            if (stored == null || !row.getBoolean("encrypted")) {
                return stored;
            }
            UUID id = Columns.uuid(row, "message_id");
            return cipher.decryptForConsumer(stored, new PayloadCipher.Place(place.tenant(), place.queue(), place.partition(), id))
                .orElse(null);
        }
    }
}
