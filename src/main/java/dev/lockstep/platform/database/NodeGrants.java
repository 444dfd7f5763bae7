package dev.lockstep.platform.database;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Grants and checks the permissions of a node that owns nothing.
 *
 * <p>A grant on the column {@code disk_reserve.filler} marks the roles whose permissions later migrations extend. Like the permissions
 * themselves, that mark follows a renamed role, moves with a dump, and ends with {@code drop owned}. A {@code grant all} does not set it.
 */
@NullMarked
final class NodeGrants {
    private static final int NAMED_RIGHTS = 5;
    private static final String NEEDED = """
        with cell as (select * from pg_namespace where nspname = ?),
        relations as (select c.* from pg_class c join cell on cell.oid = c.relnamespace where c.relname = any (?)),
        objects (place, kind, id, name, acl, privileges) as (
            select 1, 'schema', oid, quote_ident(nspname), nspacl, '{usage}'::text[] from cell
            union all
            select 2, 'table', oid, oid::regclass::text, relacl,
                case when relkind = 'v' or relname = 'flyway_schema_history' then '{select}'
                     when relname = 'disk_reserve' then '{select,insert,update,delete,truncate}'
                     else '{select,insert,update,delete}' end::text[]
            from relations where relkind in ('r', 'p', 'v')
            union all
            select 3, 'sequence', oid, oid::regclass::text, relacl, '{usage,select,update}' from pg_class
            where relkind = 'S' and oid in (
                select oid from relations
                union all
                select d.objid from pg_depend d join relations r on r.oid = d.refobjid
                where d.classid = 'pg_class'::regclass and d.refclassid = d.classid)
            union all
            select 4, 'function', p.oid, p.oid::regprocedure::text, p.proacl, '{execute}'
            from pg_proc p join cell on cell.oid = p.pronamespace
            where %s = any (?) and p.prorettype <> 'trigger'::regtype
              and p.proname not in ('lock_for_migration', 'grant_queue', 'revoke_queue', 'set_right')),
        needed as (select o.*, privilege, r.oid as role from objects o, unnest(o.privileges) privilege, pg_roles r where r.rolname = ?)
        """.formatted(OwnObjects.SIGNATURE);
    private static final String COMMANDS = NEEDED + """
        select format('grant %s on %s %s to %s', string_agg(privilege, ', '), kind, name, role::regrole) from needed
        where not exists (select from aclexplode(acl) a where a.grantee = role and lower(a.privilege_type collate "C") = privilege)
        group by kind, name, role""";
    private static final String MISSING = NEEDED + """
        select format('%s on the %s %s', string_agg(privilege, ', '), kind, name) from needed
        where not case kind when 'schema' then has_schema_privilege(role, id, privilege)
                            when 'table' then has_table_privilege(role, id, privilege)
                            when 'sequence' then has_sequence_privilege(role, id, privilege)
                            else has_function_privilege(role, id, privilege) end
        group by place, kind, name order by place, name""";
    private static final String MARK = "select format('grant update (filler) on lockstep.disk_reserve to %I', ?::text)";
    private static final String MARKED = """
        select distinct r.rolname from pg_attribute c, aclexplode(c.attacl) a, pg_roles r
        where c.attrelid = to_regclass('lockstep.disk_reserve') and c.attname = 'filler'
          and a.privilege_type = 'UPDATE' and r.oid = a.grantee""";

    private final MigrationSession session;
    private final Schema schema;
    private final OwnObjects own;

    /** Covers the schema, its history, and the objects of these scripts. */
    NodeGrants(MigrationSession session, Schema schema, List<MigrationScript> scripts) {
        this.session = session;
        this.schema = schema;
        this.own = new OwnObjects(scripts);
    }

    static void requireRole(MigrationSession session, String role) {
        if (!session.finds("select from pg_roles where rolname::text = ?", role)) {
            throw new IllegalStateException("There is no role " + shown(session, role) + ". Create it first; nothing was changed");
        }
    }

    /** Grants the role a node's permissions, and marks it so that later migrations extend them. */
    void give(String role) {
        find(COMMANDS, role).forEach(session::execute);
        // a database that is being moved refuses even a grant that changes nothing
        if (!isMarked(role)) {
            session.texts(schema.sql(MARK), role).forEach(session::execute);
        }
        // PostgreSQL only warns of a grant that the user may not give
        require(role, "Run lockstep migrate --grant as the owner of these objects");
        if (!isMarked(role)) {
            throw new IllegalStateException("Only the owner of the tables in the cell " + schema.name() + " can use --grant");
        }
    }

    private boolean isMarked(String role) {
        return session.texts(schema.sql(MARKED)).contains(role);
    }

    /** Grants the missing permissions to all marked roles. */
    void extend() {
        session.texts(schema.sql(MARKED)).forEach(role -> find(COMMANDS, role).forEach(session::execute));
    }

    /** Fails if the session's user lacks one of the permissions. */
    void requireOwn() {
        String role = session.texts("select current_user").getFirst();
        require(role, "As the schema's owner, run lockstep migrate --grant=" + role);
    }

    private void require(String role, String remedy) {
        List<String> missing = find(MISSING, role);
        if (!missing.isEmpty()) {
            throw new IllegalStateException("The role " + shown(session, role) + " lacks rights in the cell " + schema.name() + ": "
                + String.join("; ", missing.stream().limit(NAMED_RIGHTS).toList())
                + (missing.size() > NAMED_RIGHTS ? "; and " + (missing.size() - NAMED_RIGHTS) + " more" : "")
                + ". " + remedy + " (docs/install.md)");
        }
    }

    private List<String> find(String query, String role) {
        return session.texts(query, schema.name(), own.relations(), own.functions(), role);
    }

    /** Quotes a name for the log, on one line. */
    static String shown(MigrationSession session, String role) {
        return session.texts("select to_json(?::text)", role).getFirst();
    }
}
