package dev.lockstep.claim;

import dev.lockstep.group.ExpiryRepository;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The statements of {@link MessageSkipper}. */
@NullMarked
@ApplicationScoped
public class MatchWindowRepository extends PipelineRepository {
    private static final String LOST = """
        select a.message_offset, m.message_id is not null as is_stored, f.attempt
        from (select ?::bigint as partition_id, ?::text as consumer_group) w
        cross join unnest(?) as a (message_offset)
        left join lateral (
            select * from lockstep.message where partition_id = w.partition_id and message_offset = a.message_offset offset 0) m on true
        left join lateral (select * from lockstep.failed_attempt where partition_id = w.partition_id
            and consumer_group = w.consumer_group and message_offset = a.message_offset offset 0) f on true
        where m.message_id is null or %s"""
        .formatted(ExpiryRepository.hasExpired("statement_timestamp()", ExpiryRepository.headerOn("w.partition_id", "w.consumer_group")));

    private static final String FIRST_STORED = """
        select message_offset from lockstep.message where partition_id = ? and message_offset >= ? order by message_offset limit 1""";

    /**
     * A message that cannot be delivered any more.
     *
     * @param isStored true if it has expired, false if retention has deleted it
     * @param failures how often the group has reported that it failed
     */
    record Lost(boolean isStored, int failures) {
    }

    /** Those of the messages that have expired or are gone. */
    Map<Long, Lost> lost(Candidate partition, String group, List<Long> offsets) {
        Map<Long, Lost> lost = new HashMap<>();
        MatchWindow window = Objects.requireNonNull(partition.window());
        if ((window.mayExpire() || window.hasGaps()) && !offsets.isEmpty()) {
            select(LOST, row -> lost.put(row.getLong("message_offset"), new Lost(row.getBoolean("is_stored"), row.getInt("attempt"))),
                partition.partitionId(), group, SqlArray.bigints(offsets));
        }
        return lost;
    }

    /** The first offset that the group has not read and that has a message, or the end. */
    long firstStored(Candidate partition) {
        if (!Objects.requireNonNull(partition.window()).hasGaps()) {
            return partition.next();
        }
        Rows<Long> first = select(FIRST_STORED, row -> row.getLong("message_offset"), partition.partitionId(), partition.next());
        return Math.min(partition.nextOffset(), first.first().orElse(Long.MAX_VALUE));
    }
}
