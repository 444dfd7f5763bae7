package dev.lockstep.group;

import dev.lockstep.filter.MessageFilter;
import dev.lockstep.filter.WhereParser;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.security.PayloadCipher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds out which messages match the filter of a group. Locks nothing, and has at most a few megabytes of them in memory. */
@NullMarked
@ApplicationScoped
public class MatchRepository extends PipelineRepository {
    private static final long PAGE_BYTES = 2L * 1024 * 1024;
    /** What a message counts for in {@link Judge#cost}, beside its bytes. */
    private static final int COST_OF_ROW = 512;
    private static final int COST_OF_RECORDED = 64;

    private static final String FORMER = """
        select f.replaced_at, f.message_filter from lockstep.former_filter f
        where f.queue_id = ? and f.consumer_group = ? and f.replaced_at > (
          select m.created_at from lockstep.message m where m.partition_id = ? and m.message_offset >= ?
          order by m.message_offset limit 1)""";
    private static final String RECORDED = """
        select first_offset, end_offset, array(select n from unnest(matches) n where n between ? and ?) as matches
        from (select * from lockstep.filter_verdict
              where queue_id = ? and consumer_group = ? and partition_id = ? and end_offset > ? order by end_offset limit 16) v
        where first_offset <= ?""";
    /** Has a row for each of the first offsets, also if retention has removed its message. */
    private static final String PAGE = """
        select *
        from (select a.message_offset, m.*, sum(m.bytes) over (order by a.message_offset) - m.bytes as before
              from unnest(?) as a (message_offset)
              cross join lateral (
                select s.message_id, s.transaction_id, s.headers, s.only_group, s.created_at, s.encrypted,
                  case when w.payload then s.payload end as payload,
                  coalesce(octet_length(s.transaction_id) + w.payload::int * octet_length(s.payload), 0)
                    + coalesce(octet_length(s.headers), 0) as bytes
                from (select ?::boolean as payload) w
                left join lockstep.message s on s.partition_id = ? and s.message_offset = a.message_offset offset 0) m) counted
        where before < ?""";

    @Inject
    private PayloadCipher cipher;

    /** A judge for the current transaction. */
    public Judge judge(FilteredPartition partition) {
        return new Judge(partition);
    }

    /** Judges messages of one partition, each by the filter that the group had when it was created. */
    public final class Judge {
        private final FilteredPartition place;
        private final MessageFilter current;
        private final NavigableMap<Instant, MessageFilter> former = new TreeMap<>();
        private long cost;

        private Judge(FilteredPartition place) {
            this.place = place;
            this.current = WhereParser.ofStored(place.filter());
        }

        /** The work so far, about in bytes. */
        public long cost() {
            return cost;
        }

        /** Those of the offsets that match, in order. All must lie before the end of the partition. */
        public List<Long> matching(Collection<Long> offsets) {
            NavigableSet<Long> open = new TreeSet<>(offsets);
            Set<Long> matches = new TreeSet<>();
            if (!open.isEmpty()) {
                lookUp(open, matches);
            }
            cost += (long) COST_OF_RECORDED * (offsets.size() - open.size());
            while (!open.isEmpty()) {
                readPage(open, matches);
            }
            return List.copyOf(matches);
        }

        private void lookUp(NavigableSet<Long> open, Set<Long> matches) {
            Pipeline pipeline = new Pipeline();
            pipeline.query(FORMER,
                row -> former.put(Columns.instant(row, "replaced_at"), WhereParser.ofStored(row.getString("message_filter"))),
                place.queueId(), place.group(), place.partitionId(), open.first());
            pipeline.query(RECORDED, row -> {
                Columns.longs(row, "matches").stream().filter(open::contains).forEach(matches::add);
                open.subSet(row.getLong("first_offset"), row.getLong("end_offset")).clear();
                return true;
            }, open.first(), open.last(), place.queueId(), place.group(), place.partitionId(), open.first(), open.last());
            run(pipeline);
        }

        private void readPage(Set<Long> open, Set<Long> matches) {
            boolean withPayload = current.readsPayload() || former.values().stream().anyMatch(MessageFilter::readsPayload);
            Pipeline pipeline = new Pipeline();
            pipeline.query(PAGE, row -> {
                long offset = row.getLong("message_offset");
                open.remove(offset);
                cost += COST_OF_ROW + row.getLong("bytes");
                return row.getString("transaction_id") != null && matches(row) && matches.add(offset);
            }, SqlArray.bigints(open), withPayload, place.partitionId(), PAGE_BYTES);
            run(pipeline);
        }

        /** A dead letter that is replayed for one group goes to that group, whatever its filter says by now. */
        private boolean matches(ResultSet row) throws SQLException {
            String onlyGroup = row.getString("only_group");
            if (onlyGroup != null) {
                return onlyGroup.equals(place.group());
            }
            Map.Entry<Instant, MessageFilter> earlier = former.isEmpty() ? null : former.higherEntry(Columns.instant(row, "created_at"));
            MessageFilter filter = earlier == null ? current : earlier.getValue();
            return filter.matches(new MessageFilter.Subject(place.queue(), place.partition(), row.getString("transaction_id"),
                MessageHeaders.ofText(row.getString("headers")), payload(row)));
        }

        private @Nullable String payload(ResultSet row) throws SQLException {
            String stored = row.getString("payload");
            if (stored == null || !row.getBoolean("encrypted")) {
                return stored;
            }
            UUID id = Columns.uuid(row, "message_id");
            return cipher.decrypt(stored, new PayloadCipher.Place(place.tenant(), place.queue(), place.partition(), id))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8)).orElse(null);
        }
    }
}
