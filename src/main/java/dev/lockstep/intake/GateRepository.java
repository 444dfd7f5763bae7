package dev.lockstep.intake;

import dev.lockstep.platform.configuration.InputLimits;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.queue.BacklogBound;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Writes what the function {@code push} has to know of the nodes: their limits, and what they refuse at the moment. */
@NullMarked
@ApplicationScoped
public class GateRepository extends PipelineRepository {
    /** The row of all queues. */
    static final long STORAGE = 0;

    private static final String SET_LIMITS = "update lockstep.intake_limit set payload_bytes = ?, headers = ?, header_bytes = ? where id";
    private static final String BOUNDS = "select id, name, max_backlog from lockstep.queue where tenant = ? and max_backlog > 0";
    private static final String REFUSED = "select queue_id from lockstep.intake_refusal";
    private static final String REFUSE = """
        insert into lockstep.intake_refusal (queue_id, reason) select * from unnest(?, ?) as a (queue_id, reason) order by 1
        on conflict (queue_id) do nothing""";
    private static final String ACCEPT = "delete from lockstep.intake_refusal where queue_id = any (?)";
    private static final String REFRESH_RIGHTS = "select unnest(lockstep.refresh_rights()) as role_name";

    /** The queues with a {@code maxBacklog}, and the rows that refuse pushes now. */
    record Gates(List<BacklogBound> bounds, List<Long> refused) {
    }

    void setLimits(long payloadBytes, InputLimits limits) {
        change(SET_LIMITS, payloadBytes, limits.headers(), limits.headerBytes());
    }

    /** Returns the roles that had rights and do not exist. */
    List<String> refreshRights() {
        return search(REFRESH_RIGHTS, row -> row.getString("role_name")).list();
    }

    /** Adds the statements that read the gates. */
    Supplier<Gates> read(Pipeline pipeline) {
        Rows<BacklogBound> bounds = pipeline.query(BOUNDS,
            row -> new BacklogBound(row.getLong("id"), row.getString("name"), row.getLong("max_backlog")), Caller.DEFAULT_TENANT);
        Rows<Long> refused = pipeline.query(REFUSED, row -> row.getLong("queue_id"));
        return () -> new Gates(bounds.list(), refused.list());
    }

    void set(Map<Long, String> closed, List<Long> opened) {
        Pipeline pipeline = new Pipeline();
        if (!opened.isEmpty()) {
            pipeline.update(ACCEPT, SqlArray.bigints(opened));
        }
        if (!closed.isEmpty()) {
            pipeline.update(REFUSE, SqlArray.bigints(closed.keySet()), SqlArray.texts(closed.values()));
        }
        run(pipeline);
    }
}
