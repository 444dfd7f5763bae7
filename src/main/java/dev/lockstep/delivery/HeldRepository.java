package dev.lockstep.delivery;

import dev.lockstep.delivery.cursor.CursorKey;
import dev.lockstep.delivery.cursor.CursorRepository;
import dev.lockstep.delivery.cursor.Cursors;
import dev.lockstep.delivery.cursor.LeaseId;
import dev.lockstep.delivery.cursor.OpenMessageRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Planner;
import dev.lockstep.platform.database.RowReader;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Settles, renews and releases the messages that workers of this server hold. */
@ApplicationScoped
public class HeldRepository extends PipelineRepository {
    /** Set after the claim. Without it PostgreSQL would free the cursor's lock as soon as a statement of the handler fails. */
    static final String SAVEPOINT = "savepoint lockstep_handler";

    /** What a handler may leave behind in a database session, without a look at all 350 settings, which would take a millisecond. */
    static final String SESSION = """
        concat_ws('|', current_user, current_setting('search_path'), current_setting('TimeZone'), current_setting('DateStyle'),
            current_setting('IntervalStyle'), current_setting('statement_timeout'), current_setting('lock_timeout'),
            current_setting('default_transaction_read_only'), current_setting('work_mem'), pg_my_temp_schema()) as session""";
    private static final String RESET_SESSION = "reset role; reset all; discard temp";

    /** Makes a COMMIT fail that the handler sends itself. After its own ROLLBACK there is nothing to close. */
    static final String GUARD = "declare lockstep_guard cursor with hold for select lockstep.refuse_commit()";
    static final String END_GUARD = "close lockstep_guard";

    private static final String CLOSE_ONE = "select " + SESSION + " where lockstep.close_open_message(?, ?, ?, ?)";

    private static final String CREATE_CURSORS = """
        insert into lockstep.cursor (consumer_group, partition_id, committed)
        select ?, a.partition_id, a.committed
        from unnest(?, ?) as a (partition_id, committed)
        where lockstep.keep_partition(a.partition_id)
        order by a.partition_id""";

    private static final String WANTED = "(select ?::bigint as partition_id, ?::text as consumer_group) a cross join lateral "
        + Cursors.PLACE + " newest";

    /** The cursor is locked. Unless the lease must be live, it may have expired if no other consumer has the message since. */
    private static final String HOLD = """
        update lockstep.cursor c
        set lease_until = 'infinity'
        from %s
        where c.ctid = newest.place and c.lease_id = ? and (not ? or c.lease_until > statement_timestamp())""".formatted(WANTED);

    /** The claim has locked the cursor. Changes no row if this transaction does not hold the message: the handler may have ended it. */
    private static final String COMPLETE = """
        update lockstep.cursor c
        set total_consumed = c.total_consumed + a.last - c.committed, committed = a.last,
            lease_id = null, lease_start = null, lease_end = null, lease_until = null, lease_acquired_at = null,
            retries_used = 0, not_before = null, last_consumed_at = statement_timestamp()
        from (select ?::bigint as partition_id, ?::text as consumer_group, ?::bigint as last, %s offset 0) a
        cross join lateral %s newest
        where c.ctid = newest.place and c.lease_id = ? and c.lease_until = 'infinity'
        returning a.session""".formatted(SESSION, Cursors.PLACE);

    private static final String ARCHIVE = "select lockstep.archive_message(?, ?, ?)";

    /** The cursor is locked. Does not count the attempt, and keeps what was settled under the lease. A lost lease delays nobody. */
    private static final String RELEASE = """
        update lockstep.cursor c
        set lease_id = null, lease_start = null, lease_end = null, lease_until = null, lease_acquired_at = null,
            attempt_count = greatest(0, c.attempt_count - 1),
            not_before = (select statement_timestamp() + nullif(?::bigint, 0) * interval '1 millisecond')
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

    /** Adds the statement that creates the cursors of a group that is new on partitions, before their first messages. */
    static void createCursors(Pipeline pipeline, String group, List<Candidate> partitions) {
        pipeline.update(CREATE_CURSORS, group, SqlArray.bigints(partitions, Candidate::partitionId),
            SqlArray.bigints(partitions, partition -> partition.nextRead() - 1));
    }

    /** Begins the transaction of a handler whose messages only their lease holds. Returns the settings of the session. */
    String guard() {
        Pipeline pipeline = Pipeline.ofCommand(GUARD);
        Rows<String> session = pipeline.query("select " + SESSION, row -> row.getString("session"));
        run(pipeline);
        planner.share();
        return session.list().get(0);
    }

    /** Adds what follows the claim for a handler, and returns the settings of the session. */
    static Rows<String> beginHandler(Pipeline pipeline, Planner planner) {
        Rows<String> session = pipeline.query("select " + SESSION, row -> row.getString("session"));
        planner.restoration().ifPresent(sql -> pipeline.query(sql, row -> null));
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

    /**
     * Adds the statements that settle a handler's messages and let its transaction commit.
     *
     * @return once the pipeline has run, the settings of the session; empty unless the worker still had all of the messages
     */
    Supplier<Optional<String>> complete(Pipeline pipeline, List<HeldMessage> all) {
        HeldMessage last = all.get(all.size() - 1);
        RowReader<String> settings = row -> row.getString("session");
        if (!last.isShared() && !last.origin().isSettled()) {
            return pipeline.query(COMPLETE, settings, last.partitionId(), last.group(), last.message().offset(), last.token())::first;
        }
        pipeline.command(END_GUARD);
        if (last.isShared() && all.size() == 1 && planner.makesSettings()) {
            return pipeline.call(CLOSE_ONE, settings, last.partitionId(), last.group(), last.message().offset(), last.token())::first;
        }
        Rows<String> session = pipeline.call("select " + SESSION, settings);
        if (!last.isShared()) {
            return session::first;
        }
        Rows<Void> closed = OpenMessageRepository.complete(pipeline, all.stream().map(HeldMessage::cursor).toList(),
            all.stream().map(one -> one.message().offset()).toList(), all.stream().map(HeldMessage::token).toList());
        return () -> session.first().filter(any -> closed.count() == all.size());
    }

    /** Adds the statement that copies the message to the archive. */
    void archive(Pipeline pipeline, HeldMessage held) {
        pipeline.query(ARCHIVE, row -> null, held.partitionId(), held.message().offset(), held.group());
    }

    /** Whether each lease was live, and is renewed. A lease whose cursor is locked is missing. */
    Map<UUID, Boolean> renew(List<RunningLease> leases) {
        Map<UUID, Boolean> live = renewCursors(leases.stream().filter(lease -> !lease.isOfOpenMessages()).toList());
        // the lease of a cursor has gone to its messages if the queue has become a work queue
        leases.stream().filter(lease -> lease.isOfOpenMessages() || !live.getOrDefault(lease.token(), true)).forEach(lease -> {
            Pipeline pipeline = new Pipeline();
            Rows<Instant> end = OpenMessageRepository.extend(pipeline, null, new LeaseId(lease.token(), List.of(lease.partitionId())),
                lease.seconds());
            run(pipeline);
            live.put(lease.token(), end.count() > 0);
        });
        return live;
    }

    private Map<UUID, Boolean> renewCursors(List<RunningLease> leases) {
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
    void release(RunningLease lease, List<Long> offsets, long delayMillis) {
        Pipeline pipeline = new Pipeline();
        CursorRepository.lock(pipeline, List.of(new CursorKey(lease.partitionId(), lease.group())));
        pipeline.update(RELEASE, delayMillis, lease.partitionId(), lease.group(), lease.token());
        OpenMessageRepository.release(pipeline, new CursorKey(lease.partitionId(), lease.group()), lease.token(), offsets, delayMillis);
        run(pipeline);
    }

    /** Resets the session's settings and drops its temporary tables, so that the next user of the connection does not meet them. */
    void resetSession() {
        for (String statement : RESET_SESSION.split("; ")) {
            run(Pipeline.ofCommand(statement));
        }
    }
}
