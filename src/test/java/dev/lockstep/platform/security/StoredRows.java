package dev.lockstep.platform.security;

import dev.lockstep.testing.TestDatabase;
import java.util.List;

/** All that is stored of the things whose names have a certain text, in whichever table. */
record StoredRows(TestDatabase database, String query) {
    /** Periodic jobs write those that are left out. */
    private static final String QUERY = """
        select string_agg(format('select %L || t::text from lockstep.%I t where t::text like %L%s%s', table_name, table_name,
            '%' || ? || '%',
            case when 'queue_id' = any (columns) then ' or queue_id in (select id from q)' end,
            case when 'partition_id' = any (columns) then ' or partition_id in (select id from p)' end), ' union all ')
        from (select table_name::text, array_agg(column_name::text) as columns from information_schema.columns
              where table_schema = 'lockstep' and table_name in (select tablename from pg_tables where schemaname = 'lockstep')
                and table_name not in ('queue_sample', 'storage_sample', 'worker_node', 'retention_due')
              group by table_name) tables""";

    static StoredRows named(TestDatabase database, String text) {
        return new StoredRows(database, "with q as (select id from lockstep.queue where name like '%" + text + "%'), "
            + "p as (select id from lockstep.partition where queue_id in (select id from q)) "
            + database.text(QUERY, text) + " union all select t::text from lockstep.system_switch t order by 1");
    }

    List<String> read() {
        return database.texts(query);
    }
}
