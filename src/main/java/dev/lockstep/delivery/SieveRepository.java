package dev.lockstep.delivery;

import dev.lockstep.delivery.cursor.Cursors;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The statements of {@link Sifter}. */
@NullMarked
@ApplicationScoped
public class SieveRepository extends PipelineRepository {
    private static final String EXPIRED = """
        select a.message_offset, m.encrypted
        from unnest(?) as a (message_offset)
        cross join lateral (select * from lockstep.message where partition_id = ? and message_offset = a.message_offset offset 0) m
        where m.expires_at <= statement_timestamp()""";
    /** The cursors are locked, and have no live lease. Their retries were those of a message that is passed. */
    private static final String PASS = """
        update lockstep.cursor c
        set committed = a.committed, retries_used = 0, not_before = null,
          lease_id = null, lease_start = null, lease_end = null, lease_until = null
        from (select *, ?::text as consumer_group from unnest(?, ?) as i (partition_id, committed)) a
        cross join lateral %s newest
        where c.ctid = newest.place""".formatted(Cursors.PLACE);

    /** Those of the messages that have expired, and whether each is stored encrypted. */
    Map<Long, Boolean> expired(Candidate partition, List<Long> offsets) {
        Map<Long, Boolean> expired = new HashMap<>();
        if (Objects.requireNonNull(partition.sieve()).mayExpire() && !offsets.isEmpty()) {
            Pipeline pipeline = new Pipeline();
            pipeline.query(EXPIRED, row -> expired.put(row.getLong("message_offset"), row.getBoolean("encrypted")),
                SqlArray.bigints(offsets), partition.partitionId());
            run(pipeline);
        }
        return expired;
    }

    void createCursors(String group, List<Candidate> partitions) {
        Pipeline pipeline = new Pipeline();
        HeldRepository.createCursors(pipeline, group, partitions);
        run(pipeline);
    }

    /** Sets {@code committed} on these partitions. */
    void pass(String group, Map<Long, Long> committed) {
        if (!committed.isEmpty()) {
            Pipeline pipeline = new Pipeline();
            pipeline.update(PASS, group, SqlArray.bigints(committed.keySet()), SqlArray.bigints(committed.values()));
            run(pipeline);
        }
    }
}
