package dev.lockstep.platform.database;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.NullMarked;

/**
 * Gives all objects of Lockstep one owner, whoever logs in: its functions run with their owner's rights, and need all tables.
 */
@NullMarked
final class SchemaOwner {
    private static final System.Logger LOG = System.getLogger(SchemaOwner.class.getName());
    /**
     * The schema's owner, unless the owner of the existing tables would lose access by that: then it keeps them. No row if the user cannot
     * act as either.
     */
    private static final String OWNER = """
        select r.rolname from pg_namespace n
        left join pg_class q on q.relnamespace = n.oid and q.relname = 'queue'
        join pg_roles r on r.oid in (n.nspowner, q.relowner)
        where n.nspname = ? and r.rolname <> 'pg_database_owner'
          and (q.relowner is null or pg_has_role(q.relowner, r.oid, 'usage'))
          and has_schema_privilege(r.oid, n.oid, 'create') and pg_has_role(r.oid, 'usage')
          and pg_has_role(r.oid, case when current_setting('server_version_num')::integer < 160000 then 'member' else 'set' end)
        order by r.oid = n.nspowner desc limit 1""";
    /** Indexes and the sequences of columns follow their table. */
    private static final String OF_OTHER_OWNERS = """
        from (select c.relnamespace, c.relname::text, c.relowner, 'table', c.oid::regclass::text, c.relkind = 'r' from pg_class c
              where c.relkind in ('r', 'p', 'v') or c.relkind = 'S'
                  and not exists (select from pg_depend d where d.classid = c.tableoid and d.objid = c.oid and d.deptype in ('a', 'i'))
              union all
              select p.pronamespace, %s, p.proowner, 'routine', p.oid::regprocedure::text, false from pg_proc p)
            as o (namespace, name, owner, kind, identity, is_table)
        join (%s) r on r.rolname <> pg_get_userbyid(o.owner)
        where o.namespace = to_regnamespace(quote_ident(?))""".formatted(OwnObjects.SIGNATURE, OWNER);
    /** Tables come first, so that each function can use them at any time. */
    private static final String COMMANDS = """
        select (select coalesce(max(format('select %s(%L);', l.oid::regproc, o.identity)), '') from pg_proc l
                where o.is_table and l.pronamespace = o.namespace and l.proname = 'lock_for_migration'
                  and has_function_privilege(l.oid, 'execute'))
            || format('alter %s %s owner to %I', o.kind, o.identity, r.rolname), o.identity, o.is_table::text
        """ + OF_OTHER_OWNERS + " and o.name = any (?) and pg_has_role(o.owner, 'usage') order by o.kind desc, o.name";
    private static final String OUT_OF_REACH = "select distinct o.owner::regrole::text " + OF_OTHER_OWNERS
        + " and o.name = any (?) and not pg_has_role(o.owner, 'usage')";
    private static final String ACT = "select set_config('role', rolname, true) from (" + OWNER + ") r where rolname <> current_user";

    private final DataSource database;
    private final Schema schema;

    SchemaOwner(DataSource database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    /**
     * Hands over what has another owner: Flyway's own table, and what a member created with an earlier release. Each object has its own
     * transaction, so running nodes meet one lock at a time.
     */
    void takeOver(Flyway flyway) {
        if (!MigrationSession.call(database, session -> session.finds("select " + OF_OTHER_OWNERS, schema.name(), schema.name()))) {
            return;
        }
        Object[] values = {schema.name(), schema.name(), namesInScripts(flyway)};
        for (List<String> command : MigrationSession.call(database, session -> session.rows(COMMANDS, values))) {
            MigrationSession.run(database, session -> {
                if (Boolean.parseBoolean(command.get(2))) {
                    TableLocks.take(session, Map.of(command.get(1), LockMode.AGAINST_ALL), TableLocks.PATIENCE);
                }
                session.execute(command.get(0));
            });
        }
        List<String> others = MigrationSession.call(database, session -> session.texts(OUT_OF_REACH, values));
        if (!others.isEmpty()) {
            LOG.log(System.Logger.Level.WARNING, "Some objects in the schema {0} belong to {1}, so upgrades and pushes in SQL can fail. "
                + "Migrate as that user once: it hands them over (docs/production.md)", schema.name(), others);
        }
    }

    /** The schema may also hold objects of an application. */
    private static String[] namesInScripts(Flyway flyway) {
        OwnObjects own = new OwnObjects(MigrationScript.of(flyway.info().applied()));
        return Stream.concat(Stream.of(own.relations()), Stream.of(own.functions())).toArray(String[]::new);
    }

    /** Takes the owner's role for the rest of the transaction. */
    static void actAs(MigrationSession session, Schema schema) {
        session.texts(ACT, schema.name());
    }
}
