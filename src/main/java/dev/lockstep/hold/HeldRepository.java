package dev.lockstep.hold;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.postgresql.core.BaseConnection;

/** Guards the transactions of handlers and their database sessions, and renews their leases. */
@ApplicationScoped
public class HeldRepository extends PipelineRepository {
    /** {@code reset all} also undoes the isolation level that the pool has set, and Lockstep's statements need that level. */
    static final List<String> RESET_SESSION =
        List.of("reset role", "reset all", "set default_transaction_isolation = 'read committed'", "discard temp");

    /** Set after the claim. Without it PostgreSQL would free the cursor's lock as soon as a statement of the handler fails. */
    static final String SAVEPOINT = "savepoint lockstep_handler";

    /** What a handler may leave behind in a database session, without a look at all 350 settings, which would take a millisecond. */
    private static final String SESSION = """
        concat_ws('|', current_user, current_setting('search_path'), current_setting('TimeZone'), current_setting('DateStyle'),
            current_setting('IntervalStyle'), current_setting('statement_timeout'), current_setting('lock_timeout'),
            current_setting('default_transaction_read_only'), current_setting('work_mem'), pg_my_temp_schema()) as session""";

    /** Whether nobody has changed what {@link #SESSION} shows since the login. */
    private static final String IS_AS_AT_LOGIN = """
        select current_user = session_user and not exists (
            select from pg_catalog.pg_settings
            where source = 'session' and name in ('search_path', 'TimeZone', 'DateStyle', 'IntervalStyle', 'statement_timeout',
                'lock_timeout', 'default_transaction_read_only', 'work_mem'))""";

    /** Makes a COMMIT fail that the handler sends itself. After its own ROLLBACK there is nothing to close. */
    static final String GUARD = "declare lockstep_guard cursor with hold for select lockstep.refuse_commit()";
    private static final String END_GUARD = "close lockstep_guard";

    private static final String ARCHIVE = """
        select count(lockstep.archive_message(a.partition_id, a.message_offset, a.consumer_group))
        from unnest(?, ?, ?) as a (partition_id, message_offset, consumer_group)""";

    /** In lock order, like all statements that lock cursors. */
    private static final String RENEW = """
        select r.lease_id, r.is_live
        from (select a.lease_id, lockstep.renew_lease(a.partition_id, a.consumer_group, a.lease_id, a.seconds) as is_live
              from (select * from unnest(?, ?, ?, ?) as i (partition_id, consumer_group, lease_id, seconds)
                    order by i.partition_id, i.consumer_group collate "C") a
              offset 0) r
        where r.is_live is not null""";

    private static final String STILL_LEASED = """
        select message_offset from lockstep.open_message where uuid_hash(lease_id) = uuid_hash(?::uuid) and lease_id = ?""";

    private static final String FIRST_RETRY = """
        select message_offset, ceil(1000 * extract(epoch from due_at - statement_timestamp()))::bigint as millis
        from lockstep.open_message
        where partition_id = (select id from lockstep.partition
                              where queue_id = (select id from lockstep.queue where tenant = ? and name = ?) and name = 'Default')
          and consumer_group = ? and (lease_id is null or lease_id = ?::uuid)
          and (partition_id = ? and message_offset = ? or ? and failures > 0)
        order by message_offset limit 1""";

    /** The settings of each connection at its login. Empty for one that had others when a handler first got it. */
    private final Map<BaseConnection, Optional<String>> atLogin = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * The database session of a handler's transaction.
     *
     * @param settings which the handler must leave behind: those at the beginning of its transaction, or at the login
     */
    public record DatabaseSession(String settings, String applicationName, BaseConnection driver) {
        DatabaseSession(String settings, BaseConnection driver) {
            this(settings, driver.getParameterStatus("application_name"), driver);
        }

        /**
         * Ends the transaction from any thread: cancels the running statement and closes the connection. It must not be called after the
         * JTA transaction has ended, when somebody else may have the connection.
         */
        public void disconnect() {
            try {
                try {
                    driver.cancelQuery();
                } finally {
                    driver.abort(Runnable::run);
                }
            } catch (SQLException e) {
                System.getLogger(HeldRepository.class.getName()).log(System.Logger.Level.DEBUG, "the connection was closed already", e);
            }
        }
    }

    /** A message of a work queue that waits for its next delivery. It is due unless the time left is positive. */
    record PendingRetry(long offset, long millisLeft) {
    }

    /** A message that this consumer has had, under this lease. */
    record Own(long partitionId, long offset, UUID lease) {
    }

    /**
     * Finds the consumer's own message, or optionally the oldest failed one, in the shared partition of a queue. It ignores messages
     * that other consumers have leased.
     */
    Optional<PendingRetry> firstRetry(UUID tenant, String queue, String group, Optional<Own> own, boolean orAnyFailed) {
        return select(FIRST_RETRY, row -> new PendingRetry(row.getLong("message_offset"), row.getLong("millis")),
            tenant, queue, group, own.map(Own::lease).orElse(null), own.map(Own::partitionId).orElse(-1L),
            own.map(Own::offset).orElse(-1L), orAnyFailed).first();
    }

    /** Begins the transaction of a handler whose messages only their lease holds. */
    DatabaseSession guard() {
        run(Pipeline.ofCommand(GUARD));
        planner.share();
        return runAlone(this::sessionBeforeHandler).get();
    }

    /** Adds the statements that read the session's settings, unless they are known from its login. */
    Supplier<DatabaseSession> sessionBeforeHandler(Pipeline pipeline) {
        BaseConnection driver = driverConnection();
        Optional<String> known = atLogin.getOrDefault(driver, Optional.empty());
        if (known.isPresent()) {
            return () -> new DatabaseSession(known.get(), driver);
        }
        Rows<String> settings = session(pipeline);
        Rows<Boolean> isAsAtLogin = atLogin.containsKey(driver) ? Rows.none() : pipeline.call(IS_AS_AT_LOGIN, row -> row.getBoolean(1));
        return () -> {
            isAsAtLogin.first().ifPresent(is -> atLogin.put(driver, settings.first().filter(any -> is)));
            return new DatabaseSession(settings.list().get(0), driver);
        };
    }

    /** Runs the statements of a claim, and behind them what a handler needs. */
    DatabaseSession beginHandler(Pipeline claim) {
        Supplier<DatabaseSession> session = sessionBeforeHandler(claim);
        planner.restoration().ifPresent(sql -> claim.query(sql, row -> null));
        claim.update(SAVEPOINT);
        run(claim);
        planner.share();
        return session.get();
    }

    /** Adds the statement that lets the handler's transaction commit. */
    static void endGuard(Pipeline pipeline) {
        pipeline.command(END_GUARD, "select lockstep.end_guard()");
    }

    /** Adds the statement that reads the settings of the session. */
    static Rows<String> session(Pipeline pipeline) {
        return pipeline.text("select " + SESSION);
    }

    /** Adds the statement that copies messages to the archive. Each has a cursor and an offset. */
    static void archive(Pipeline pipeline, List<CursorKey> cursors, List<Long> offsets) {
        pipeline.writeWithSettings(ARCHIVE, SqlArray.bigints(cursors, CursorKey::partitionId), SqlArray.bigints(offsets),
            SqlArray.texts(cursors, CursorKey::group));
    }

    /** Renews the leases that are live. A lease whose cursor is locked is missing in the result. */
    Map<UUID, Renewal> renew(List<RunningLease> leases) {
        Map<UUID, Renewal> renewals = renewCursors(leases.stream().filter(lease -> !lease.isOfOpenMessages()).toList());
        // the lease of a cursor has gone to its messages if the queue has become a work queue
        leases.stream().filter(lease -> lease.isOfOpenMessages() || renewals.get(lease.token()) instanceof Renewal.Lost)
            .forEach(lease -> renewals.put(lease.token(), renewOpenMessages(lease)));
        return renewals;
    }

    private Renewal renewOpenMessages(RunningLease lease) {
        Pipeline pipeline = new Pipeline();
        Rows<Instant> end =
            OpenMessageWriteRepository.extend(pipeline, null, new LeaseId(lease.token(), List.of(lease.partitionId())), lease.seconds());
        Rows<Long> offsets = pipeline.query(STILL_LEASED, row -> row.getLong("message_offset"), lease.token(), lease.token());
        run(pipeline);
        return end.count() == 0 ? new Renewal.Lost() : new Renewal.OfMessages(Set.copyOf(offsets.list()));
    }

    private Map<UUID, Renewal> renewCursors(List<RunningLease> leases) {
        Map<UUID, Renewal> renewals = new HashMap<>();
        select(RENEW, row -> Map.entry(Columns.uuid(row, "lease_id"), row.getBoolean("is_live")),
            SqlArray.bigints(leases, RunningLease::partitionId), SqlArray.texts(leases, RunningLease::group),
            SqlArray.uuids(leases, RunningLease::token), SqlArray.bigints(leases, RunningLease::seconds))
            .list().forEach(live -> renewals.put(live.getKey(), live.getValue() ? new Renewal.Whole() : new Renewal.Lost()));
        return renewals;
    }

    /** Resets the session's settings and drops its temporary tables, so that the next user of the connection does not meet them. */
    void resetSession(DatabaseSession session) {
        atLogin.remove(session.driver());
        RESET_SESSION.forEach(statement -> run(Pipeline.ofCommand(statement)));
        // the driver sets the name after the login, so the reset has removed it
        runAlone(pipeline -> pipeline.call("select set_config('application_name', ?, false)", row -> true, session.applicationName()));
    }
}
