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
    private static final String PUBLIC_RIGHTS = "select public_writes, public_consumes from lockstep.intake_limit where id";
    /** Serializes restores. An insert replaces the row, so two nodes must not both find it missing. */
    private static final String LOCK_LIMITS = "select pg_advisory_xact_lock(hashtext('lockstep'), hashtext('intake_limit'))";
    private static final String RESTORE_LIMITS = """
        insert into lockstep.intake_limit (id, payload_bytes, headers, header_bytes, public_writes, public_consumes)
        select true, ?::bigint, ?::bigint, ?::bigint, ?::boolean, ?::boolean
        where not exists (select from lockstep.intake_limit where id)
        on conflict (id) do nothing""";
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

    /** Whether every database role may write to all queues, and consume them. */
    record PublicRights(boolean writes, boolean consumes) {
    }

    /** Adds the statement that reads the public rights. It finds nothing if the row of the limits is missing. */
    Rows<PublicRights> readPublicRights(Pipeline pipeline) {
        return pipeline.query(PUBLIC_RIGHTS, row -> new PublicRights(row.getBoolean("public_writes"), row.getBoolean("public_consumes")));
    }

    /** Returns whether the row was still missing. */
    boolean restoreLimits(long payloadBytes, InputLimits limits, PublicRights rights) {
        Pipeline pipeline = new Pipeline();
        pipeline.query(LOCK_LIMITS, row -> true);
        Rows<Void> inserted =
            pipeline.update(RESTORE_LIMITS, payloadBytes, limits.headers(), limits.headerBytes(), rights.writes(), rights.consumes());
        run(pipeline);
        return inserted.count() > 0;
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
