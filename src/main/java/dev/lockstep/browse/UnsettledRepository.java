package dev.lockstep.browse;

import dev.lockstep.browse.DeliveryStatus.State;
import dev.lockstep.browse.DeliveryStatusRepository.Pair;
import dev.lockstep.browse.UnsettledPayloadRepository.UnsettledMessage;
import dev.lockstep.cursor.Cursors;
import dev.lockstep.group.AtWork;
import dev.lockstep.group.Backlog;
import dev.lockstep.group.Cohorts;
import dev.lockstep.group.FilteredPartition;
import dev.lockstep.group.MatchRepository;
import dev.lockstep.group.MatchRun;
import dev.lockstep.group.Retries;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.RowReader;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.queue.Queue;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lists the messages that a group has not settled, partition by partition and in the order of their offsets. Cursors and open messages say
 * where to look, and {@link DeliveryStatusRepository} says what is there. Nothing is locked.
 */
@NullMarked
@ApplicationScoped
public class UnsettledRepository extends PipelineRepository {
    /** After so many messages, or so much reading for a filter, a page ends although it is not full. */
    private static final int MAX_EXAMINED = 5000;
    private static final long MAX_COST = 64L * 1024 * 1024;

    private static final String PLACES = """

        select b.partition_id, b.partition, b.is_shared, b.next_read, b.after_mark, p.next_offset, g.message_filter,
          case when b.lease_id is not null then (select max(c.lease_end) + 1 from lockstep.cursor c
            where c.partition_id = b.partition_id and c.consumer_group = b.consumer_group) end as behind_lease
        from backlog b
        join part p on p.id = b.partition_id
        left join lockstep.consumer_group g on g.queue_id = b.queue_id and g.name = b.consumer_group
        where %s > 0
        order by b.partition_id
        limit ?""";

    private static final String OPEN = """
        select n.message_offset
        from (select ?::bigint as partition_id, ?::text as consumer_group, ?::bigint as first, ?::bigint as until, ?::bigint as most) a
        cross join lateral (
            (select o.message_offset from lockstep.open_message o
             where o.partition_id = a.partition_id and o.consumer_group = a.consumer_group
               and o.message_offset >= a.first and o.message_offset < a.until and %s
             order by o.message_offset limit a.most)
            %s) n
        order by n.message_offset
        limit ?""";

    private static final String WITH_OVERTAKEN = "union all select m.message_offset from %s c cross join lateral %s".formatted(
        Cursors.NEWEST,
        SharedCursors.overtaken("c", "a.first - 1", "and m.message_offset + 0 < a.until order by m.message_offset + 0 limit a.most"));

    private static final String STORED = """
        select m.message_offset from lockstep.message m
        where m.partition_id = ? and m.message_offset >= ? and m.message_offset < ?
        order by m.message_offset
        limit ?""";

    private static final String IS_LEASED = AtWork.openMessage("o", "clock_timestamp()");

    @Inject
    private DeliveryStatusRepository standings;

    @Inject
    private MatchRepository matches;

    @Inject
    private UnsettledPayloadRepository payloads;

    /** The states that can be listed, with their number in a row {@code b} of the backlog and their condition on an open message. */
    enum Kind {
        WAITING(State.WAITING, "b.unsettled - b.leased - b.retrying", "not " + IS_LEASED + " and not " + Retries.OF_OPEN_MESSAGE),
        RUNNING(State.RUNNING, "b.leased", IS_LEASED),
        RETRYING(State.RETRYING, "b.retrying", Retries.OF_OPEN_MESSAGE);

        private final State state;
        private final String places;
        private final String open;

        Kind(State state, String count, String isOpen) {
            this.state = state;
            this.places = PLACES.formatted(count);
            this.open = OPEN.formatted(isOpen, state == State.WAITING ? WITH_OVERTAKEN : "");
        }
    }

    /**
     * A page of messages. It may have fewer than were asked for and still not be the last.
     *
     * @param next the {@code after} of the next page; null if this is the last
     */
    public record UnsettledList(List<UnsettledMessage> messages, @Nullable String next) {
    }

    /** Where a page begins. */
    record Start(long partitionId, long offset) {
        private static final Pattern FORM = Pattern.compile("([0-9]{1,18})_([0-9]{1,18})");

        static Start of(@Nullable String text) {
            Matcher parts = FORM.matcher(text == null || text.isEmpty() ? "0_0" : text);
            if (!parts.matches()) {
                throw new Refusal(ErrorCode.BAD_REQUEST, "after must be the next of an earlier response");
            }
            return new Start(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
        }

        private static String text(Object partitionId, long offset) {
            return partitionId + "_" + offset;
        }
    }

    /** Offsets of a partition that may have the state: among its open and overtaken messages, or in its log. */
    private record Range(long partitionId, @Nullable FilteredPartition filtered, boolean isOfOpen, long first, long end) {
    }

    UnsettledList list(Queue queue, String group, Kind kind, Start start, int limit) {
        // one more partition, because the first may have nothing left, and another to learn where the next page begins
        String backlog = Cohorts.of(Backlog.OF_QUEUE).forOneGroup().withoutIncoming().among("p.id >= ?").forFirstAndLargest(limit + 2L);
        Rows<List<Range>> places = search(backlog + kind.places, row -> ranges(queue, group, kind, row), queue.id(), group,
            start.partitionId(), limit + 2);
        Walk walk = new Walk(group, kind, limit);
        for (Range range : places.list().stream().flatMap(List::stream).toList()) {
            long at = walk.through(range, range.partitionId() == start.partitionId() ? start.offset() : 0);
            if (walk.found.size() > limit) {
                DeliveryStatus next = walk.found.get(limit);
                return new UnsettledList(payloads.add(queue, walk.found.subList(0, limit)), Start.text(next.partitionId(), next.offset()));
            }
            if (at < range.end()) {
                return new UnsettledList(payloads.add(queue, walk.found), Start.text(range.partitionId(), at));
            }
        }
        return new UnsettledList(payloads.add(queue, walk.found),
            places.count() < limit + 2 ? null : Start.text(places.list().get(limit + 1).getFirst().partitionId() + 1, 0));
    }

    private static List<Range> ranges(Queue queue, String group, Kind kind, ResultSet row) throws SQLException {
        long id = row.getLong("partition_id");
        String filter = row.getString("message_filter");
        FilteredPartition filtered = filter == null ? null
            : new FilteredPartition(queue.tenant(), queue.id(), queue.name(), id, row.getString("partition"), group, filter);
        long first = row.getLong("next_read");
        long end = row.getLong("next_offset");
        if (row.getBoolean("is_shared")) {
            long behindCursor = Math.max(first, row.getLong("after_mark"));
            return kind != Kind.WAITING ? List.of(new Range(id, null, true, first, end))
                : List.of(new Range(id, null, true, first, behindCursor), new Range(id, filtered, false, behindCursor, end));
        }
        long behindLease = Math.max(first, Math.min(end, row.getLong("behind_lease")));
        return List.of(switch (kind) {
            case WAITING -> new Range(id, filtered, false, behindLease, end);
            case RUNNING -> new Range(id, filtered, false, first, behindLease);
            case RETRYING -> new Range(id, null, false, first, first + 1);
        });
    }

    /** Collects one message more than a page has. */
    private final class Walk {
        private final String group;
        private final Kind kind;
        private final int limit;
        private final List<DeliveryStatus> found = new ArrayList<>();
        private int examined;
        private long cost;

        Walk(String group, Kind kind, int limit) {
            this.group = group;
            this.kind = kind;
            this.limit = limit;
        }

        /** Returns the offset at which it has stopped. */
        long through(Range range, long from) {
            long at = Math.max(range.first(), from);
            int wanted = limit + 1 - found.size();
            while (at < range.end() && found.size() <= limit && examined < MAX_EXAMINED && cost < MAX_COST) {
                MatchRun run = candidates(range, at, wanted);
                standings.of(run.offsets().stream().map(offset -> new Pair(range.partitionId(), group, offset)).toList()).stream()
                    .filter(one -> one.state() == kind.state).forEach(found::add);
                examined += run.offsets().size();
                at = run.end();
                wanted *= 2;
            }
            return at;
        }

        private MatchRun candidates(Range range, long first, int wanted) {
            FilteredPartition filtered = range.filtered();
            if (filtered == null) {
                Pipeline pipeline = new Pipeline();
                RowReader<Long> offset = row -> row.getLong("message_offset");
                Rows<Long> some = range.isOfOpen()
                    ? pipeline.query(kind.open, offset, range.partitionId(), group, first, range.end(), wanted, wanted)
                    : pipeline.query(STORED, offset, range.partitionId(), first, range.end(), wanted);
                run(pipeline);
                return new MatchRun(some.list(), some.count() < wanted ? range.end() : some.list().get(wanted - 1) + 1);
            }
            MatchRepository.Judge judge = matches.judge(filtered);
            MatchRun run = judge.peek(first, range.end(), wanted, MAX_COST - cost);
            cost += judge.cost();
            return run;
        }
    }
}
