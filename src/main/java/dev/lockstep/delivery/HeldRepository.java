package dev.lockstep.delivery;

import dev.lockstep.delivery.LeaseService.RunningLease;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Planner;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Settles, renews and releases the messages that workers of this server hold. */
@ApplicationScoped
public class HeldRepository extends PipelineRepository {
    /** Set after the claim. Without it PostgreSQL would free the cursor's lock as soon as a statement of the handler fails. */
    private static final String SAVEPOINT = "savepoint lockstep_handler";

    /** What a handler may leave behind in a database session, without a look at all 350 settings, which would take a millisecond. */
    private static final String SESSION = """
        concat_ws('|', current_user, current_setting('search_path'), current_setting('TimeZone'), current_setting('DateStyle'),
            current_setting('IntervalStyle'), current_setting('statement_timeout'), current_setting('lock_timeout'),
            current_setting('default_transaction_read_only'), current_setting('work_mem'), pg_my_temp_schema()) as session""";
    private static final String RESET_SESSION = "reset role; reset all; discard temp";

    private static final String CREATE_CURSOR = """
        insert into lockstep.cursor (partition_id, consumer_group, committed)
        select a.partition_id, a.consumer_group, a.committed
        from (select ?::bigint as partition_id, ?::text as consumer_group, ?::bigint as committed) a
        where lockstep.keep_partition(a.partition_id)""";

    private static final String WANTED = "(select ?::bigint as partition_id, ?::text as consumer_group) a cross join lateral "
        + CursorRepository.NEWEST + " newest";

    /** The cursor is locked. Unless the lease must be live, it may have expired if no other consumer has the message since. */
    private static final String HOLD = """
        update lockstep.cursor c
        set lease_until = 'infinity'
        from %s
        where c.ctid = newest.place and c.lease_id = ? and (not ? or c.lease_until > statement_timestamp())""".formatted(WANTED);

    /** The claim has locked the cursor. Changes no row if this transaction does not hold the message: the handler may have ended it. */
    private static final String COMPLETE = """
        update lockstep.cursor c
        set total_consumed = c.total_consumed + c.lease_end - c.committed, committed = c.lease_end,
            lease_id = null, lease_start = null, lease_end = null, lease_until = null, lease_acquired_at = null,
            retries_used = 0, not_before = null, last_consumed_at = statement_timestamp()
        from (select ?::bigint as partition_id, ?::text as consumer_group, %s offset 0) a
        cross join lateral %s newest
        where c.ctid = newest.place and c.lease_id = ? and c.lease_until = 'infinity'
        returning a.session""".formatted(SESSION, CursorRepository.NEWEST);

    private static final String ARCHIVE = "select lockstep.archive_message(?, ?, ?)";

    /** The cursor is locked. Does not count the attempt, and keeps what was settled under the lease. */
    private static final String RELEASE = """
        update lockstep.cursor c
        set lease_id = null, lease_start = null, lease_end = null, lease_until = null, lease_acquired_at = null,
            attempt_count = greatest(0, c.attempt_count - 1)
        from %s
        where c.ctid = newest.place and c.lease_id = ?""".formatted(WANTED);

    /** In lock order, like all statements that lock cursors. */
    private static final String RENEW = """
        select r.lease_id, r.is_live
        from (select a.lease_id, lockstep.renew_lease(a.partition_id, a.consumer_group, a.lease_id, a.seconds) as is_live
              from (select * from unnest(?, ?, ?, ?) as i (partition_id, consumer_group, lease_id, seconds)
                    order by i.partition_id, i.consumer_group collate "C") a
              offset 0) r
        where r.is_live is not null""";

    private record Renewal(UUID token, boolean isLive) {
    }

    /** Creates the cursor of a group that is new on a partition, before its first message. */
    void createCursor(String group, long partitionId, long firstOffset) {
        Pipeline pipeline = new Pipeline();
        pipeline.update(CREATE_CURSOR, partitionId, group, firstOffset - 1);
        run(pipeline);
    }

    /** Adds what follows the claim for a handler, and returns the settings of the session. */
    static Rows<String> beginHandler(Pipeline pipeline, Planner planner) {
        Rows<String> session = pipeline.query("select " + SESSION, row -> row.getString("session"));
        planner.restore(pipeline);
        pipeline.update(SAVEPOINT);
        return session;
    }

    /** Holds a leased message until this transaction ends. Returns the settings of the session; empty if the lease is lost. */
    Optional<String> hold(HeldMessage leased, boolean mustBeLive) {
        Pipeline pipeline = new Pipeline();
        CursorRepository.lock(pipeline, List.of(leased.cursor()));
        Rows<Void> held = pipeline.update(HOLD, leased.partitionId(), leased.group(), leased.token(), mustBeLive);
        Rows<String> session = beginHandler(pipeline, planner);
        run(pipeline);
        planner.share();
        return held.count() == 1 ? session.first() : Optional.empty();
    }

    /** Adds the statement that settles a message that this transaction holds. If it does, the row has the settings of the session. */
    Rows<String> complete(Pipeline pipeline, HeldMessage held) {
        return pipeline.query(COMPLETE, row -> row.getString("session"), held.partitionId(), held.group(), held.token());
    }

    /** Adds the statement that copies the message to the archive. */
    void archive(Pipeline pipeline, HeldMessage held) {
        pipeline.query(ARCHIVE, row -> null, held.partitionId(), held.message().offset(), held.group());
    }

    /** Whether each lease was live, and is renewed. A lease whose cursor is locked is missing. */
    Map<UUID, Boolean> renew(List<RunningLease> leases) {
        Pipeline pipeline = new Pipeline();
        Rows<Renewal> renewals = pipeline.query(RENEW, row -> new Renewal(Columns.uuid(row, "lease_id"), row.getBoolean("is_live")),
            SqlArray.bigints(leases, RunningLease::partitionId), SqlArray.texts(leases, RunningLease::group),
            SqlArray.uuids(leases, RunningLease::token), SqlArray.bigints(leases, RunningLease::seconds));
        run(pipeline);
        Map<UUID, Boolean> live = new HashMap<>();
        renewals.list().forEach(renewal -> live.put(renewal.token(), renewal.isLive()));
        return live;
    }

    /** @param delayMillis before the next delivery of the partition */
    void release(RunningLease lease, long delayMillis) {
        Pipeline pipeline = new Pipeline();
        CursorRepository.lock(pipeline, List.of(new CursorKey(lease.partitionId(), lease.group())));
        pipeline.update(RELEASE, lease.partitionId(), lease.group(), lease.token());
        if (delayMillis > 0) {
            CursorRepository.delay(pipeline, Map.of(new CursorKey(lease.partitionId(), lease.group()), Duration.ofMillis(delayMillis)));
        }
        run(pipeline);
    }

    /** Resets the session's settings and drops its temporary tables, so that the next user of the connection does not meet them. */
    void resetSession() {
        for (String statement : RESET_SESSION.split("; ")) {
            run(Pipeline.ofCommand(statement));
        }
    }
}
