package dev.lockstep.move;

import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Makes the new database a closed copy of the old one, which follows its changes. Each step is left out if it has been done. */
@NullMarked
final class Copy {
    /** Also drops the triggers. */
    static final String UNPUBLISH = "drop publication if exists lockstep_move; drop schema if exists lockstep_move cascade";

    /** Changes of definitions are not replicated, so they are refused. One that works concurrently could not be undone at its end. */
    private static final String PUBLISH = """
        create schema lockstep_move;
        create table lockstep_move.marker (id uuid primary key);
        create function lockstep_move.refuse_definitions() returns event_trigger
        language plpgsql set search_path = pg_catalog as $$
        declare
            changes boolean;
        begin
            if tg_event = 'ddl_command_start' then
                changes := tg_tag in ('CREATE INDEX', 'DROP INDEX', 'ALTER TABLE') and current_query() ~* '\\mconcurrently\\M';
            elsif tg_event = 'sql_drop' then
                changes := exists (select from pg_event_trigger_dropped_objects() where original and not is_temporary);
            else
                changes := tg_tag <> 'REINDEX'
                    and exists (select from pg_event_trigger_ddl_commands() where schema_name is distinct from 'pg_temp');
            end if;
            if changes then
                raise exception 'definitions cannot be changed while the database is being moved' using errcode = '55000',
                    hint = 'Finish the move, or end it with move-database --cancel.';
            end if;
        end $$;
        create event trigger lockstep_move_start on ddl_command_start execute function lockstep_move.refuse_definitions();
        create event trigger lockstep_move_drop on sql_drop execute function lockstep_move.refuse_definitions();
        create event trigger lockstep_move_end on ddl_command_end execute function lockstep_move.refuse_definitions();
        do $$
        begin
            execute 'create publication lockstep_move for table ' || (select string_agg('only ' || c.oid::regclass, ', ') from %s);
        end $$""".formatted(Catalog.TABLES);

    /** A session can override that the database is read-only. Replication fires no triggers. */
    private static final String GUARD = """
        drop publication lockstep_move;
        create function lockstep_move.refuse_writes() returns trigger
        language plpgsql as $$
        begin
            raise exception 'this database takes no writes until its move has ended' using errcode = '25006';
        end $$;
        do $$
        declare
            name text;
        begin
            for name in select c.oid::regclass::text from %s and c.relkind in ('r', 'p') loop
                execute format('create trigger lockstep_move before insert or update or delete or truncate on %%s'
                    ' execute function lockstep_move.refuse_writes()', name);
            end loop;
        end $$""".formatted(Catalog.RELATIONS);

    private static final String KEEPS_FAILING = "The replication keeps failing; the log of the new server says why. The old server keeps"
        + " its WAL until you fix that and repeat the command, or use --cancel. To change a constraint, index or function in the new"
        + " database, first run this in a superuser's session: set default_transaction_read_only = off;"
        + " set session_replication_role = replica;";
    private static final int MAX_ERRORS = 5;
    private static final Duration CLOSE_BEHIND = Duration.ofSeconds(1);
    private static final Duration REPORTS = Duration.ofSeconds(10);

    private final Session old;
    private final Session fresh;
    private final Subscription subscription;
    private final Programs programs;
    private final Consumer<String> out;

    Copy(Session old, Session fresh, Subscription subscription, Programs programs, Consumer<String> out) {
        this.old = old;
        this.fresh = fresh;
        this.subscription = subscription;
        this.programs = programs;
        this.out = out;
    }

    /** Pairs the two databases. The new one comes first, so that no second one can get the same id. */
    void begin() {
        String id = UUID.randomUUID().toString();
        String alter = fresh.alter(fresh.address());
        fresh.execute(alter + " set default_transaction_read_only = on; " + alter + " reset " + Mark.MOVED_IN.setting() + "; "
            + alter + " set " + Mark.MOVES_IN.setting() + " = '" + id + "'");
        out.accept("The new database is closed for writes.");
        old.execute(PUBLISH + "; " + old.alter(old.address()) + " set " + Mark.MOVES_OUT.setting() + " = '" + id + "'");
        out.accept("The old database publishes its tables, and refuses changes of definitions.");
    }

    /** Returns when the new database is close behind the old one. */
    void catchUp() {
        if (Subscription.exists(fresh)) {
            subscription.resume();
        } else {
            subscribe(subscription.slot());
        }
        if (!subscription.hasAllTables()) {
            throw new MoveFailure("The new database does not follow all tables of the old one. Use --cancel, and begin again.");
        }
        long errors = subscription.errors();
        long reported = System.nanoTime();
        for (long left = subscription.uncopiedTables(); left > 0; left = subscription.uncopiedTables()) {
            requireProgress(errors);
            if (System.nanoTime() - reported > REPORTS.toNanos()) {
                reportWait(left + " tables are left to copy.");
                reported = System.nanoTime();
            }
            Session.pause(Duration.ofMillis(200));
        }
        out.accept("All tables are copied.");
        // the planner's statistics are not replicated
        fresh.texts("select c.oid::regclass from " + Catalog.RELATIONS + " and c.relkind in ('r', 'p')"
            + " and pg_stat_get_last_analyze_time(c.oid) is null").forEach(table -> fresh.execute("analyze " + table));
        for (int round = 1; !markerArrives(CLOSE_BEHIND); round++) {
            requireProgress(errors);
            if (round % REPORTS.toSeconds() == 0) {
                reportWait("The new database is more than a second behind.");
            }
        }
        out.accept("The new database follows the old one.");
    }

    /** Not every version counts a failed connection as an error. */
    private void reportWait(String line) {
        if (subscription.isCutOff()) {
            throw new MoveFailure("The new server no longer reaches the old one. Repeat the command, or use --cancel.");
        }
        out.accept(line);
    }

    private void subscribe(String slot) {
        new TruncateGuard(old, out).install();
        if (!old.is("exists (select from pg_replication_slots where slot_name = ?)", slot)) {
            out.accept("Waiting for the open transactions of the old server.");
            old.text("pg_create_logical_replication_slot(?, 'pgoutput')", slot);
        }
        if (!Catalog.hasMoveSchema(fresh)) {
            // these may have begun before the database was read-only
            Fence.endSessions(fresh);
            out.accept("Copying the definitions.");
            programs.copyDefinitions(old.address(), fresh.address(), GUARD);
        }
        out.accept("Copying the rows.");
        subscription.create();
    }

    private void requireProgress(long earlierErrors) {
        subscription.requireSlots();
        if (subscription.errors() - earlierErrors >= MAX_ERRORS) {
            throw new MoveFailure(KEEPS_FAILING);
        }
    }

    /** Transactions are applied in the order of their commits. So when this one has arrived, all earlier ones have. */
    boolean markerArrives(Duration limit) {
        long start = System.nanoTime();
        UUID marker = UUID.randomUUID();
        old.execute("insert into lockstep_move.marker values ('" + marker + "')");
        while (!fresh.is("exists (select from lockstep_move.marker where id = ?)", marker)) {
            if (System.nanoTime() - start > limit.toNanos()) {
                return false;
            }
            Session.pause(Duration.ofMillis(10));
        }
        return true;
    }
}
