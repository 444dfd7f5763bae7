package dev.lockstep.platform.database;

import dev.lockstep.platform.error.LogText;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** Finds what a move or a restore may have broken among an application's objects in Lockstep's schema. Changes nothing. */
@NullMarked
final class ApplicationObjects {
    private static final System.Logger LOG = System.getLogger(ApplicationObjects.class.getName());
    private static final String OPEN_ROUTINES = """
        select p.oid::regprocedure from pg_proc p
        where p.pronamespace = ?::regnamespace and p.prosecdef and has_function_privilege('public', p.oid, 'execute')
          and %s <> all (?)
        order by p.proname""".formatted(OwnObjects.SIGNATURE);
    /**
     * For each ascending sequence of a column: its name, a query that finds a row if it is behind, and the remedy. Without an index, that
     * query reads only a sample.
     */
    private static final String SEQUENCES = """
        select s.seqrelid::regclass,
            format('select from %s where last_value::numeric + is_called::int * %s <= (select max(n) from (select %I from %s %s) t (n))',
                s.seqrelid::regclass, s.seqincrement, a.attname, c.oid::regclass,
                case when not exists (select from pg_index i where i.indrelid = c.oid and i.indkey[0] = a.attnum and i.indisvalid
                    and i.indpred is null and pg_index_column_has_property(i.indexrelid, 1, 'orderable')) then 'limit 100000' end),
            format('select setval(%L, max(%I)) from %s', s.seqrelid::regclass, a.attname, c.oid::regclass)
        from pg_sequence s
        join pg_depend d on d.classid = 'pg_class'::regclass and d.objid = s.seqrelid and d.refclassid = d.classid
        join pg_class c on c.oid = d.refobjid
        join pg_attribute a on a.attrelid = c.oid and a.attnum = d.refobjsubid
        where c.relnamespace = ?::regnamespace and c.relname <> all (?) and c.relkind in ('r', 'p')
          and s.seqincrement > 0 and not s.seqcycle and a.atttypid = any ('{smallint,integer,bigint}'::regtype[])
          and has_table_privilege(c.oid, 'select') and has_sequence_privilege(s.seqrelid, 'select') and not row_security_active(c.oid)
        order by c.relname, a.attnum""";

    private ApplicationObjects() {
    }

    /** Each warning ends with the statement that mends its cause. */
    static List<String> warnings(DataSource database, Schema schema, OwnObjects own) {
        List<String> warnings = new ArrayList<>();
        String cell = schema.quotedName();
        for (String routine : MigrationSession.call(database, session -> session.texts(OPEN_ROUTINES, cell, own.functions()))) {
            warnings.add("Every role can call your application's " + routine + ", which runs with its owner's rights."
                + " Unless that is intended, run: revoke all on routine " + routine + " from public");
        }
        for (List<String> sequence : MigrationSession.call(database, session -> session.rows(SEQUENCES, cell, own.relations()))) {
            if (findsPromptly(database, sequence.get(1))) {
                warnings.add("Your application's sequence " + sequence.get(0) + " is behind the numbers in its table, so inserts can fail."
                    + " To advance it, run: " + sequence.get(2));
            }
        }
        return warnings.stream().map(LogText::of).toList();
    }

    /** The application may be altering or dropping its table, and that must not stop Lockstep's start. */
    private static boolean findsPromptly(DataSource database, String query) {
        try {
            return MigrationSession.call(database, session -> {
                session.execute("set local lock_timeout = '100ms'");
                return session.finds(query);
            });
        } catch (DatabaseException e) {
            LOG.log(System.Logger.Level.DEBUG, "A sequence of an application was not checked", e);
            return false;
        }
    }
}
