select ${schema}.lock_for_migration('${schema}.dead_letter');

-- On while nodes of data format 10 may still be running. If they may, the server has added the row before it began to migrate.
insert into ${schema}.system_switch (name, is_on)
select 'format_10_nodes', false
where not exists (select from ${schema}.system_switch where name = 'format_10_nodes');

-- An encrypted payload is bound to the name of its partition, which may be deleted before the dead letter.
alter table ${schema}.dead_letter add column encrypted boolean not null default false, add column partition_name text;
