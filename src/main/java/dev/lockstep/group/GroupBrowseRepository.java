package dev.lockstep.group;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.lockstep.filter.WhereParser;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.platform.security.QuotesValues;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads groups, their lag and their leases for the routes that show them (contract section E.1). Locks nothing. */
@ApplicationScoped
public class GroupBrowseRepository extends PipelineRepository {
    private static final int MAX_ROWS = 10_000;
    private static final long LAGGING_SECONDS = 300;
    private static final String KIND = "queen";

    private static final String FIRST_BY_NAME = """
        p.id = any (array(
            select v.id from chosen_queue o join lockstep.queue q on q.id = o.queue_id
            cross join lateral (select id, name from lockstep.partition where queue_id = q.id order by name limit %1$d) v
            order by q.name, v.name limit %1$d))""".formatted(MAX_ROWS + 1);

    /** Parameters are the tenant, the group twice and the number of rows. */
    private static final String DETAIL = Cohorts.of("""
        p.queue_id in (select q.id from lockstep.queue q where q.tenant = ? and exists (
            select from lockstep.partition k join lockstep.cursor c on c.partition_id = k.id and c.consumer_group = ? where k.queue_id = q.id))""")
        .forOneGroup().among(FIRST_BY_NAME).splitting("true").forSums() + """
        select q.name as queue, coalesce(g.conflation, false) as conflation, g.message_filter, b.partition, b.lease_id, b.last_consumed_at,
               coalesce(b.total_consumed, 0) as total_consumed, b.unsettled, b.leased,
               round(coalesce(extract(epoch from clock_timestamp() - (""" + Backlog.OLDEST + """
            )), 0))::bigint as time_lag,
               case when b.is_shared then (select coalesce(o.error, 'no reason given') from lockstep.open_message o
                                           where o.partition_id = b.partition_id and o.consumer_group = b.consumer_group
                                             and o.failed_at is not null order by o.failed_at desc limit 1)
                    when f.partition_id is not null then coalesce(f.error, 'no reason given') end as last_error
        from backlog b
        join lockstep.queue q on q.id = b.queue_id
        left join lockstep.failed_attempt f on f.partition_id = b.partition_id and f.consumer_group = b.consumer_group
            and f.message_offset >= b.next_read
        left join lockstep.consumer_group g on g.queue_id = b.queue_id and g.name = b.consumer_group
        order by q.name, b.partition
        limit ?""";

    /** A group without a cursor on a queue is not in the list. */
    private static final String LIST = Cohorts.of(Backlog.OF_TENANT).forAges() + Backlog.CONSUMED + """
        , summed as (
            select b.consumer_group, b.queue_id, sum(b.partitions) filter (where b.unsettled > 0)::bigint as with_lag,
                   sum(b.unsettled)::bigint as offset_lag, min(""" + Backlog.OLDEST + """
                   ) as oldest, sum(b.open_messages)::bigint as open_messages
            from backlog b
            group by b.consumer_group, b.queue_id)
        select s.consumer_group, q.name as queue, c.cursors as members, s.with_lag, s.offset_lag,
               round(coalesce(extract(epoch from clock_timestamp() - s.oldest), 0))::bigint as time_lag,
               c.messages - s.open_messages as total_consumed,
               g.mode, case when g.mode = 'timestamp' then g.start_at end as subscribed_from, g.registered_at,
               coalesce(g.conflation, false) as conflation, g.message_filter
        from summed s
        join consumed c on c.queue_id = s.queue_id and c.consumer_group = s.consumer_group
        join lockstep.queue q on q.id = s.queue_id
        left join lockstep.consumer_group g on g.queue_id = s.queue_id and g.name = s.consumer_group
        order by s.consumer_group, q.name
        limit ?""";

    private static final String LAGGING = Cohorts.of(Backlog.OF_TENANT).forOldest(MAX_ROWS + 1) + """
        , lagging as (
            select b.*, """ + Backlog.OLDEST + """
                as oldest
            from backlog b where b.unsettled > 0 offset 0)
        select l.consumer_group, q.name as queue, l.partition, l.partition_id, l.lease_id, l.unsettled,
               round(extract(epoch from clock_timestamp() - l.oldest))::bigint as time_lag, l.oldest, l.last_consumed_at
        from lagging l
        join lockstep.queue q on q.id = l.queue_id
        where round(extract(epoch from clock_timestamp() - l.oldest)) > ?
        order by l.oldest, l.partition_id, l.consumer_group
        limit ?""";

    /**
     * A group on a queue.
     *
     * @param members partitions on which the group has a cursor
     * @param maxTimeLag age of the oldest unsettled message in seconds
     * @param subscriptionMode null for a group that never registered, like queue mode
     */
    public record Group(String name, List<String> topics, String queueName, long members, long partitionsWithLag, long totalLag,
                        long maxTimeLag, String state, String storage, String kind, String subscriptionMode, String subscriptionTimestamp,
                        String subscriptionCreatedAt, boolean conflation, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean filtered,
                        @JsonInclude(JsonInclude.Include.NON_NULL) @QuotesValues String where) {
        /** The same as {@code members}: clients read both. */
        @JsonProperty
        public long partitionCursors() {
            return members;
        }
    }

    /** A group's partitions of one queue. */
    public record Detail(boolean conflation, String kind, List<Partition> partitions,
                         @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean filtered) {
    }

    /**
     * @param workerId the live lease; null without one
     * @param timeLagSeconds age of the first unsettled message
     * @param lastError why the last attempt failed, null if the group has gone on since
     */
    public record Partition(String partition, String workerId, String lastConsumedAt, long totalConsumed, long offsetLag,
                            long timeLagSeconds, boolean leaseActive, String lastError) {
    }

    /**
     * A partition on which a group lags.
     *
     * @param workerId the live lease; null without one
     * @param timeLagSeconds age of the first unsettled message
     */
    public record Lagging(@JsonProperty("consumer_group") String group, @JsonProperty("queue_name") String queue,
                          @JsonProperty("partition_name") String partition, @JsonProperty("partition_id") String partitionId,
                          @JsonProperty("worker_id") String workerId, String kind, @JsonProperty("offset_lag") long offsetLag,
                          @JsonProperty("time_lag_seconds") long timeLagSeconds,
                          @JsonProperty("oldest_unconsumed_at") String oldestUnconsumedAt,
                          @JsonProperty("last_consumed_at") String lastConsumedAt) {
        /** Rounded to two decimals. */
        @JsonProperty("lag_hours")
        public double lagHours() {
            return Math.round(timeLagSeconds / 36.0) / 100.0;
        }
    }

    private record DetailRow(String queue, boolean conflation, boolean filtered, Partition partition) {
    }

    /** Each group on each queue, sorted by group and queue. */
    Listed<Group> list(UUID tenant) {
        return Listed.of(searchQueues(LIST, GroupBrowseRepository::group, tenant, MAX_ROWS + 1).list(), MAX_ROWS);
    }

    private static Group group(ResultSet row) throws SQLException {
        String queue = row.getString("queue");
        String filter = row.getString("message_filter");
        long timeLag = row.getLong("time_lag");
        String state = timeLag > LAGGING_SECONDS ? "Lagging" : row.getLong("total_consumed") > 0 ? "Stable" : "Dead";
        return new Group(row.getString("consumer_group"), List.of(queue), queue, row.getLong("members"), row.getLong("with_lag"),
            row.getLong("offset_lag"), timeLag, state, "segments", KIND, row.getString("mode"),
            WireTime.micros(Columns.instant(row, "subscribed_from")), WireTime.micros(Columns.instant(row, "registered_at")),
            row.getBoolean("conflation"), filter != null, filter == null ? null : WhereParser.ofStored(filter).text());
    }

    /** The group's partitions by queue, sorted by name; empty if the group has no cursor. */
    Listed<Map.Entry<String, Detail>> detail(UUID tenant, String group) {
        Map<String, Detail> byQueue = new LinkedHashMap<>();
        Listed<DetailRow> listed = Listed.of(searchQueues(DETAIL, GroupBrowseRepository::detailRow, tenant, group, group, MAX_ROWS + 1).list(),
            MAX_ROWS);
        for (DetailRow row : listed.rows()) {
            byQueue.computeIfAbsent(row.queue(), queue ->
                new Detail(row.conflation(), KIND, new ArrayList<>(), row.filtered())).partitions()
                .add(row.partition());
        }
        return new Listed<>(List.copyOf(byQueue.entrySet()), listed.truncated());
    }

    private static DetailRow detailRow(ResultSet row) throws SQLException {
        String lease = row.getString("lease_id");
        return new DetailRow(row.getString("queue"), row.getBoolean("conflation"), row.getString("message_filter") != null,
            new Partition(row.getString("partition"), lease,
            WireTime.micros(Columns.instant(row, "last_consumed_at")), row.getLong("total_consumed"), row.getLong("unsettled"),
            row.getLong("time_lag"), lease != null || row.getLong("leased") > 0, row.getString("last_error")));
    }

    /** The partitions on which groups have left a message unsettled for longer than this, the oldest message first. */
    Listed<Lagging> lagging(UUID tenant, long minLagSeconds) {
        return Listed.of(searchQueues(LAGGING, row -> new Lagging(row.getString("consumer_group"), row.getString("queue"), row.getString("partition"),
            row.getString("partition_id"), row.getString("lease_id"), KIND, row.getLong("unsettled"), row.getLong("time_lag"),
            WireTime.millis(Columns.instant(row, "oldest")), WireTime.millis(Columns.instant(row, "last_consumed_at"))),
            tenant, minLagSeconds, MAX_ROWS + 1).list(), MAX_ROWS);
    }
}
