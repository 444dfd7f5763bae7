package dev.lockstep.move;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The subscription by which the new database follows the old one. */
@NullMarked
final class Subscription {
    /** Without its slot, so this does not need the old server and may be part of a transaction. */
    static final String DROP = """
        alter subscription lockstep_move disable; alter subscription lockstep_move set (slot_name = none);
        drop subscription lockstep_move""";
    /** Also those that an interrupted command has left. */
    private static final String PROBES = "select pubname from pg_publication where pubname ~ '^lockstep_probe_[0-9a-f]{32}$'";
    private static final String ID = """
        (select oid from pg_subscription
         where subname = 'lockstep_move' and subdbid = (select oid from pg_database where datname = current_database()))""";
    private static final String HAS_RESTRICTED_OWNER = """
        exists (select from %s and (c.relrowsecurity and c.relforcerowsecurity or exists (
            select from unnest(array['select', 'insert', 'update', 'delete', 'truncate']) p
            where not has_table_privilege(c.relowner, c.oid, p))))""".formatted(Catalog.TABLES);
    private static final String HAS_SLOT = "exists (select from pg_replication_slots where wal_status is distinct from 'lost' and ";
    private static final String UNDEFINED_OBJECT = "42704";

    private final Session old;
    private final Session fresh;
    private final String connection;

    Subscription(Session old, Session fresh, String oldFromNew) {
        this.old = old;
        this.fresh = fresh;
        this.connection = old.address().conninfo(true) + " " + oldFromNew;
    }

    static boolean exists(Session fresh) {
        return fresh.is(ID + " is not null");
    }

    String slot() {
        return old.text(Catalog.SLOT, old.address().database());
    }

    /**
     * A failed copy of a table can leave the position of its origin in the server, and the next origin inherits it. If it came from another
     * server, this copy would wait for the old one to reach it. So it is reset before the worker starts.
     */
    void create() {
        fresh.execute("create subscription lockstep_move connection " + fresh.literal(connection)
            + " publication lockstep_move with (create_slot = false, slot_name = " + slot() + ", " + options() + ");"
            + " select pg_replication_origin_advance('pg_' || " + ID + ", '0/0')");
    }

    /** Takes the address and the password of this command if the stored ones no longer work. */
    void resume() {
        if (isCutOff()) {
            fresh.execute("alter subscription lockstep_move connection " + fresh.literal(connection));
        }
        fresh.execute("alter subscription lockstep_move set (" + options() + "); alter subscription lockstep_move enable");
    }

    /**
     * PostgreSQL 18 streams to parallel workers by default, and its first releases can lose a transaction if one fails. Since 16, rows are
     * written as the owner of their table. That is safer than as the superuser, so it stays unless an owner may not write them.
     */
    private String options() {
        return "streaming = off" + (fresh.majorVersion() < 16 ? "" : ", run_as_owner = " + old.is(HAS_RESTRICTED_OWNER));
    }

    /** Why the new server cannot reach the old database, if so. */
    List<String> connectionFault() {
        return exists(fresh) && !isCutOff() ? List.of() : probe(connection);
    }

    boolean isCutOff() {
        return !old.is("exists (select from pg_replication_slots where slot_name = ? and active)", slot())
            && !probe(fresh.text("subconninfo from pg_subscription where oid = " + ID)).isEmpty();
    }

    /** An address can mean another server there. So the new server must find an empty publication that only the old database has. */
    private List<String> probe(String conninfo) {
        String name = "lockstep_probe_" + UUID.randomUUID().toString().replace("-", "");
        try {
            old.execute("create publication " + name);
            List<String> warnings = fresh.rehearse("create subscription " + name + " connection " + fresh.literal(conninfo)
                + " publication " + name + " with (create_slot = false, enabled = false, slot_name = none)");
            return warnings.contains(UNDEFINED_OBJECT) ? List.of("from there, the address leads to another database") : List.of();
        } catch (MoveFailure e) {
            return List.of(Objects.toString(e.getMessage()));
        } finally {
            old.texts(PROBES).forEach(probe -> old.execute("drop publication " + probe));
        }
    }

    /** @throws MoveFailure if the old server no longer keeps the changes that the new one has yet to get */
    void requireSlots() {
        if (!old.is(HAS_SLOT + "slot_name = ?)", slot())) {
            throw lost(slot());
        }
        String catchingUp = "from pg_subscription_rel where srsubstate = 'f' and srsubid = " + ID;
        for (String table : fresh.texts("select srrelid " + catchingUp)) {
            // in this order, because a worker that is done drops the slot before it commits the table's next state
            if (!old.is(HAS_SLOT + "starts_with(slot_name, ?))", "pg_" + fresh.text(ID) + "_sync_" + table + "_")
                && !fresh.is("exists (select from pg_stat_subscription where relid = ?::oid)", table)
                && fresh.is("exists (select " + catchingUp + " and srrelid = ?::oid)", table)) {
                throw lost("of the table " + fresh.text("identity from pg_identify_object('pg_class'::regclass, ?::oid, 0)", table));
            }
        }
    }

    private static MoveFailure lost(String slot) {
        return new MoveFailure("The old server has lost the replication slot " + slot + ", and with it changes that the copy needs."
            + " Patroni drops slots unless its ignore_slots covers them, and PostgreSQL gives one up at max_slot_wal_keep_size."
            + " Use --cancel, and begin again with an empty new database.");
    }

    boolean hasAllTables() {
        return fresh.number("count(*) from pg_subscription_rel where srsubid = " + ID)
            == old.number("count(*) from pg_publication_rel r join pg_publication p on p.oid = r.prpubid where pubname = 'lockstep_move'");
    }

    long uncopiedTables() {
        return fresh.number("count(*) from pg_subscription_rel where srsubstate <> 'r' and srsubid = " + ID);
    }

    long errors() {
        return counted("apply_error_count + " + (fresh.majorVersion() < 19 ? "sync_error_count" : "sync_table_error_count"));
    }

    /**
     * The updates and deletes whose row was missing, which PostgreSQL counts since 18. Other conflicts lose nothing: they stop the
     * replication, or the change is applied.
     */
    long skippedChanges() {
        if (fresh.majorVersion() < 18) {
            return 0;
        }
        // The worker reports its counts with a delay, or when it ends. The server starts another.
        fresh.number("count(pg_terminate_backend(pid, 5000)) from pg_stat_subscription where subid = " + ID);
        return counted("confl_update_missing + confl_delete_missing");
    }

    private long counted(String counters) {
        return fresh.number("coalesce(sum(" + counters + "), 0) from pg_stat_subscription_stats where subid = " + ID);
    }
}
