package dev.lockstep.browse;

import dev.lockstep.browse.DeliveryStatus.State;
import dev.lockstep.browse.MessageViews.MessageView;
import dev.lockstep.browse.PartitionViews.GroupView;
import dev.lockstep.browse.PartitionViews.LastError;
import dev.lockstep.browse.PartitionViews.PartitionView;
import dev.lockstep.group.Backlog;
import dev.lockstep.group.ExpiryRepository;
import dev.lockstep.group.FilteredPartition;
import dev.lockstep.group.MatchRepository;
import dev.lockstep.group.Retries;
import dev.lockstep.group.SharedCursors;
import dev.lockstep.group.SubscriptionStart;
import dev.lockstep.message.CancellationRepository;
import dev.lockstep.message.MessageKey;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Says what groups do with messages, by the conditions and the judge of filters that deliveries use. Nothing is locked. */
@NullMarked
@ApplicationScoped
public class DeliveryStatusRepository extends PipelineRepository {
    /** {@link #excluded} and {@link #dead} look this many offsets before and after the slowest position. */
    private static final int AROUND = 60;
    /** The most pairs of a message and a group that {@link #states} looks at. */
    private static final int MAX_PAIRS = 5000;
    /** The most groups of a message that its details show. */
    private static final long MAX_GROUPS = 1000;

    private static final String GROUPS = """
        select p.id, array(
          select c.consumer_group from lockstep.cursor c where c.partition_id = p.id
          union
          select g.name from lockstep.consumer_group g where g.queue_id = p.queue_id
          order by 1 limit ?) as groups
        from unnest(?) as a (id) cross join lateral %s p""".formatted(Newest.of("lockstep.partition", "id", "a.id"));

    /** For each message and group, in the order asked: whether it is waiting, leased, settled or given up, and its attempts. */
    private static final String STANDINGS = Sql.of("""
        select q.tenant, q.id as queue_id, q.name as queue, a.partition_id, p.name as partition, a.consumer_group, g.message_filter,
          g.conflation, m.message_offset as failed_offset, m.transaction_id, m.created_at,
              coalesce(m.priority, ${defaultPriority}) as priority,
          ${hasExpired} as is_expired, m.only_group <> a.consumer_group as is_for_another,
          c.scanned is null and (q.ordered or p.name <> 'Default' or g.conflation is true or c.lease_id is not null or x.is_retry)
            as is_in_order,
          x.is_past, x.is_next, x.is_retry, x.leased_until, o.partition_id is not null as is_open,
          ${startsAfter} as is_earlier,
          d.failed_at is not null or ${isNotCancelled} and exists (select from lockstep.dead_mark k
            where k.partition_id = p.id and k.message_offset = m.message_offset and k.consumer_group = a.consumer_group offset 0)
            as is_given_up, d.error as dead_error, d.retry_count, d.failed_at as dead_at,
          coalesce(o.attempts, case when x.is_next and c.attempt_offset = m.message_offset then c.attempt_count
            when x.leased_until is not null then 1 end, 0) as deliveries,
          (select h.until from (select greatest(o.due_at, case when x.is_next then c.not_before end, ${heldUntil}) as until) h
            where h.until > clock_timestamp()) as next_attempt_at,
          coalesce(o.error, f.error) as error, coalesce(o.failures, f.attempt) as failed_attempt,
          coalesce(o.failed_at, f.failed_at) as failed_at, null as detail
        from unnest(?, ?, ?) with ordinality as a (partition_id, consumer_group, message_offset, place)
        cross join lateral ${partition} p
        cross join lateral (select * from lockstep.queue where id = p.queue_id offset 0) q
        cross join lateral (select * from lockstep.message
          where partition_id = p.id and message_offset = a.message_offset and message_offset >= p.log_start offset 0) m
        left join lateral (select * from lockstep.consumer_group where queue_id = q.id and name = a.consumer_group offset 0) g on true
        left join lateral ${cursor} c on true
        left join lateral (select *, xmax from lockstep.open_message
          where partition_id = p.id and consumer_group = a.consumer_group and message_offset = m.message_offset offset 0) o on true
        left join lateral (select * from lockstep.failed_attempt where partition_id = p.id and consumer_group = a.consumer_group
          and message_offset = m.message_offset and message_offset > c.committed offset 0) f on true
        left join lateral (select error, retry_count, failed_at from lockstep.dead_letter where partition_id = p.id
          and message_offset = m.message_offset and message_offset >= 0 and consumer_group = a.consumer_group offset 0) d on true
        cross join lateral (select ${nextRead} as next_read offset 0) n
        cross join lateral (
          select coalesce(${hasSettled}, m.message_offset < n.next_read) as is_past, ${leasedUntil} as leased_until,
            c.scanned is null and m.message_offset = n.next_read as is_next,
            coalesce(${isOpenRetry}, false) or m.message_offset = n.next_read and ${isNextRetry} as is_retry offset 0) x
        order by a.place""")
        .with("defaultPriority", Push.DEFAULT_PRIORITY)
        .with("hasExpired",
            ExpiryRepository.hasExpired("clock_timestamp()", ExpiryRepository.headerOn("m.partition_id", "a.consumer_group")))
        .with("startsAfter", SubscriptionStart.isAfter("g", "c", "m"))
        .with("isNotCancelled", CancellationRepository.isNotCancelled("m"))
        .with("heldUntil", PartitionBrowseRepository.HELD_UNTIL)
        .with("partition", Newest.of("lockstep.partition", "id", "a.partition_id"))
        .with("cursor", Newest.narrow("lockstep.cursor", "partition_id, consumer_group", "p.id, a.consumer_group", "*", "xmax"))
        .with("nextRead", Backlog.NEXT_READ)
        .with("hasSettled", SharedCursors.hasSettled("c", "m"))
        .with("leasedUntil", SharedCursors.leasedUntil("c", "m", "clock_timestamp()"))
        .with("isOpenRetry", Retries.OF_OPEN_MESSAGE)
        .with("isNextRetry", Retries.OF_NEXT_MESSAGE)
        .text();

    private static final String MARKED = """
        select consumer_group, message_offset from lockstep.dead_mark
        where partition_id = ? and message_offset >= ? and message_offset < ? order by message_offset, consumer_group limit ?""";

    @Inject
    private MatchRepository matches;

    /** A message and a group. */
    record Pair(long partitionId, String group, long offset) {
    }

    /** A status that is derived from the cursor alone, with the filter that must still be applied and the dead letter's error. */
    private record Row(DeliveryStatus standing, @Nullable FilteredPartition filtered, boolean isGivenUp, @Nullable LastError deadOf) {
        DeliveryStatus judged(boolean isExcluded) {
            DeliveryStatus judged = isExcluded ? standing.excluded() : standing;
            return isGivenUp ? judged.givenUp(deadOf) : judged;
        }
    }

    /** In the order of the pairs, without messages that do not exist. The caller has checked the tenant. */
    List<DeliveryStatus> of(List<Pair> pairs) {
        Rows<Row> rows = select(STANDINGS, DeliveryStatusRepository::row, SqlArray.bigints(pairs, Pair::partitionId),
            SqlArray.texts(pairs, Pair::group), SqlArray.bigints(pairs, Pair::offset));
        Map<FilteredPartition, Set<Long>> excluded = new HashMap<>();
        for (Row row : rows.list()) {
            if (row.filtered() != null) {
                excluded.computeIfAbsent(row.filtered(), _ -> new HashSet<>()).add(row.standing().offset());
            }
        }
        excluded.forEach((place, offsets) -> matches.judge(place).matching(offsets).forEach(offsets::remove));
        return rows.list().stream()
            .map(row -> row.judged(excluded.getOrDefault(row.filtered(), Set.of()).contains(row.standing().offset()))).toList();
    }

    /** For each group that reads the partition or is registered on its queue. */
    Listed<DeliveryStatus> ofMessage(long partitionId, long offset) {
        return Listed.of(ofMessages(List.of(new MessageKey(partitionId, offset)), MAX_GROUPS + 1), MAX_GROUPS);
    }

    private List<DeliveryStatus> ofMessages(List<MessageKey> messages, long maxGroups) {
        Map<Long, List<String>> groups = groups(messages.stream().map(MessageKey::partitionId).collect(Collectors.toSet()), maxGroups);
        return of(messages.stream().flatMap(message -> groups.getOrDefault(message.partitionId(), List.of()).stream()
            .map(group -> new Pair(message.partitionId(), group, message.offset()))).toList());
    }

    /** Like {@link #ofMessage}, for several messages and however many groups there are. The caller has checked the tenant. */
    public Map<MessageKey, List<DeliveryStatus>> ofMessagesInAllGroups(List<MessageKey> messages) {
        return messages.isEmpty() ? Map.of() : ofMessages(messages, Long.MAX_VALUE).stream()
            .collect(Collectors.groupingBy(one -> new MessageKey(Long.parseLong(one.partitionId()), one.offset())));
    }

    /** The state of each message over all groups. Null if there are too many groups. */
    @Nullable List<State> states(List<MessageView> messages) {
        Map<Long, List<String>> groups =
            groups(messages.stream().map(DeliveryStatusRepository::partitionId).collect(Collectors.toSet()), MAX_PAIRS + 1);
        List<Pair> pairs = messages.stream().flatMap(message -> groups.getOrDefault(partitionId(message), List.of()).stream()
            .map(group -> new Pair(partitionId(message), group, message.offset()))).limit(MAX_PAIRS + 1L).toList();
        if (pairs.size() > MAX_PAIRS) {
            return null;
        }
        Map<String, State> first = of(pairs).stream().collect(Collectors.toMap(one -> one.partitionId() + "/" + one.offset(),
            DeliveryStatus::state, BinaryOperator.minBy(Comparator.<State>naturalOrder())));
        return messages.stream().map(message -> first.getOrDefault(message.partitionId() + "/" + message.offset(),
            message.status().equals(MessageRowRepository.CANCELLED) ? State.EXCLUDED : State.WAITING)
            .overall(message.status().equals(MessageStatus.DEAD_LETTER.wireName()))).toList();
    }

    /** By filtered group that reads in order, the offsets near the slowest position that it does not get. */
    Map<String, List<Long>> excluded(PartitionView partition) {
        long id = Long.parseLong(partition.partitionId());
        long slowest = slowest(partition);
        return offsets(State.EXCLUDED, partition.groups().stream().filter(group -> group.where() != null && group.work() == null)
            .flatMap(group -> LongStream.range(slowest - AROUND, slowest + AROUND).mapToObj(at -> new Pair(id, group.consumerGroup(), at)))
            .toList());
    }

    /** Returns the offsets near the slowest position that each group has given up, with or without a dead letter. */
    Map<String, List<Long>> dead(PartitionView partition) {
        long id = Long.parseLong(partition.partitionId());
        long slowest = slowest(partition);
        List<Pair> marked = select(MARKED, row -> new Pair(id, row.getString("consumer_group"), row.getLong("message_offset")), id,
            slowest - AROUND, slowest + AROUND, MAX_PAIRS).list();
        Stream<Pair> filed = partition.groups().stream().flatMap(group -> group.deadLetterOffsets().stream()
            .filter(at -> at >= slowest - AROUND && at < slowest + AROUND).map(at -> new Pair(id, group.consumerGroup(), at)));
        return offsets(State.DEAD, Stream.concat(marked.stream(), filed).distinct().limit(MAX_PAIRS).toList());
    }

    private static long slowest(PartitionView partition) {
        return partition.groups().stream().mapToLong(GroupView::position).min().orElse(0);
    }

    private Map<String, List<Long>> offsets(State state, List<Pair> pairs) {
        return of(pairs).stream().filter(one -> one.state() == state)
            .collect(Collectors.groupingBy(DeliveryStatus::consumerGroup, Collectors.mapping(DeliveryStatus::offset, Collectors.toList())));
    }

    private static long partitionId(MessageView message) {
        return Long.parseLong(message.partitionId());
    }

    private Map<Long, List<String>> groups(Set<Long> partitionIds, long most) {
        Map<Long, List<String>> groups = new HashMap<>();
        select(GROUPS, row -> groups.put(row.getLong("id"), Columns.texts(row, "groups")), most, SqlArray.bigints(partitionIds));
        return groups;
    }

    private static Row row(ResultSet row) throws SQLException {
        State state = state(row);
        boolean isUnsettled = !row.getBoolean("is_past");
        String group = row.getString("consumer_group");
        DeliveryStatus standing = new DeliveryStatus(group, state, row.getString("partition_id"), row.getString("partition"),
            row.getLong("failed_offset"), row.getString("transaction_id"), micros(row, "created_at"), row.getInt("priority"),
            row.getLong("deliveries"), state == State.RUNNING ? micros(row, "leased_until") : null,
            isUnsettled && state != State.RUNNING ? micros(row, "next_attempt_at") : null, PartitionBrowseRepository.lastError(row),
            row.getBoolean("is_expired"), row.getBoolean("is_in_order"), row.getBoolean("is_in_order") && row.getBoolean("is_next"),
            row.getBoolean("conflation"), PartitionBrowseRepository.where(row));
        boolean isGivenUp = row.getBoolean("is_given_up");
        String deadAt = micros(row, "dead_at");
        LastError deadOf = deadAt == null ? null
            : LastError.ofDeadLetter(row.getString("dead_error"), standing.offset(), row.getLong("retry_count"), deadAt);
        if (row.getBoolean("is_for_another")) {
            return new Row(standing.excluded(), null, isGivenUp, deadOf);
        }
        String filter = row.getString("message_filter");
        // a delivery does not judge again what it has handed out
        return new Row(standing, filter == null || (isGivenUp && !isUnsettled) || row.getBoolean("is_open") ? null
            : new FilteredPartition(Columns.uuid(row, "tenant"), row.getLong("queue_id"), row.getString("queue"),
                row.getLong("partition_id"), row.getString("partition"), group, filter), isGivenUp, deadOf);
    }

    private static State state(ResultSet row) throws SQLException {
        if (row.getBoolean("is_past")) {
            return row.getBoolean("is_earlier") ? State.EARLIER : State.SETTLED;
        }
        return row.getObject("leased_until") != null ? State.RUNNING : row.getBoolean("is_retry") ? State.RETRYING : State.WAITING;
    }

    private static String micros(ResultSet row, String column) throws SQLException {
        return WireTime.micros(Columns.instant(row, column));
    }
}
