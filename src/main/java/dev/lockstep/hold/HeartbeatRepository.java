package dev.lockstep.hold;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Sql;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.platform.wake.PartitionsReady;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Records heartbeats, and finds the leases of holders that have fallen silent. */
@NullMarked
@ApplicationScoped
public class HeartbeatRepository extends PipelineRepository {
    /** In place of the length of its leases: the holder is the node itself. */
    static final long OF_NODE = 0;

    private static final String IS_SILENT = "h.heard_at < statement_timestamp() - interval '%d seconds'"
        .formatted(Hearing.SILENCE.toSeconds());

    private static final String RECORD = """
        insert into lockstep.heartbeat (holder, node, lease_seconds, heard_at)
        select a.holder, ?, nullif(a.seconds, %d), a.now
        from (select *, statement_timestamp() as now from unnest(?, ?) as i (holder, seconds) order by i.holder offset 0) a
        on conflict (holder) do update set node = excluded.node, lease_seconds = excluded.lease_seconds, heard_at = excluded.heard_at"""
        .formatted(OF_NODE);

    /** A locked row is a heartbeat whose commit is slow. */
    private static final String SILENT = """
        select h.holder from lockstep.heartbeat h
        where %s and case when h.lease_seconds is null then h.node <> all (?::text[]) else h.node = ? end
        for update skip locked""".formatted(IS_SILENT);

    /** Nobody judges an application whose node has stopped. */
    private static final String FORGET_OLD = """
        delete from lockstep.heartbeat where holder in (
            select holder from lockstep.heartbeat where heard_at < statement_timestamp() - interval '1 hour' for update skip locked)""";

    private static final String FORGET = "delete from lockstep.heartbeat h where h.holder = any (?::text[]) and " + IS_SILENT;

    /**
     * Reads all cursors, because an index of their leases would slow down every pop. Leaves out a lease that was given or extended over
     * five seconds after the last heartbeat: its holder lives, but a gateway or an older node does not pass its heartbeats on.
     */
    private static final String LEASES = Sql.of("""
        select h.holder, l.partition_id, l.consumer_group, l.lease_id, l.is_open, q.tenant, q.name, q.id as queue_id
        from (select partition_id, consumer_group, lease_id, lease_until as until, false as is_open from lockstep.cursor
              where lease_until > statement_timestamp()
              union all
              select partition_id, consumer_group, lease_id, max(due_at), true from lockstep.open_message
              where uuid_hash(lease_id) is not null and due_at > statement_timestamp()
              group by partition_id, consumer_group, lease_id) l
        join lockstep.heartbeat h on h.holder = ${holder} and h.holder = any (?::text[]) and ${isSilent}
            and (l.until > h.heard_at + make_interval(secs => h.lease_seconds + 5)) is not true
        cross join lateral ${partition} p
        cross join lateral (select id, tenant, name from lockstep.queue where id = p.queue_id offset 0) q""")
        .with("holder", LeaseId.holderOf("l.lease_id"))
        .with("isSilent", IS_SILENT)
        .with("partition", Newest.narrow("lockstep.partition", "id", "l.partition_id", "queue_id"))
        .text();

    /** A live lease on one cursor, or on its open messages. */
    record Orphan(String holder, CursorKey cursor, UUID token, boolean isOpen, PartitionsReady freed) {
    }

    /**
     * Without a kept plan, because Citus has none for this, and a node goes on recording until it notices that its cell is distributed.
     *
     * @param leaseSeconds of each holder
     */
    void record(String node, Map<String, Long> leaseSeconds) {
        Pipeline pipeline = Pipeline.ofSearches();
        pipeline.update(RECORD, node, SqlArray.texts(leaseSeconds.keySet()), SqlArray.bigints(leaseSeconds.values()));
        run(pipeline);
    }

    /** The silent applications that this node was the last to hear, and the silent nodes that are not known to live. */
    List<String> silent(String node, List<String> livingNodes) {
        return runAlone(pipeline -> {
            pipeline.update(FORGET_OLD);
            return pipeline.query(SILENT, row -> row.getString("holder"), SqlArray.texts(livingNodes), node);
        }).list();
    }

    List<Orphan> leasesOf(List<String> silent) {
        return search(LEASES, row -> {
            CursorKey cursor = new CursorKey(row.getLong("partition_id"), row.getString("consumer_group"));
            return new Orphan(row.getString("holder"), cursor, Columns.uuid(row, "lease_id"), row.getBoolean("is_open"),
                new PartitionsReady(Columns.uuid(row, "tenant"), row.getString("name"), row.getLong("queue_id"), cursor.group(),
                    List.of(cursor.partitionId())));
        }, SqlArray.texts(silent)).list();
    }

    void forget(List<String> silent) {
        change(FORGET, SqlArray.texts(silent));
    }
}
