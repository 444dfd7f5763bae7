-- On while nodes of data format 8 may still be running. If they may, the server has added the row before it began to migrate.
insert into ${schema}.system_switch (name, is_on)
select 'format_8_nodes', false
where not exists (select from ${schema}.system_switch where name = 'format_8_nodes');
