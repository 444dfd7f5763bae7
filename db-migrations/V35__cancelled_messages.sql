-- A cancelled message has an empty only_group. Pops find such messages, and replays for one group, without reading those between them.
create or replace function ${schema}.missing_optional_indexes(out name text, out of_table regclass, out definition text)
returns setof record
language sql stable as $$
    select w.name, ('${schema}.' || w.of_table)::regclass, w.definition
    from (values
        ('timer_awaited_bundle', 'timer', '(((waits_for ->> ''bundle'') collate "C")) where waits_for ->> ''bundle'' is not null'),
        ('buffered_message_bundle', 'buffered_message',
            '((${schema}.bundle_of(headers) collate "C")) where strpos(headers, ''"lockstep-bundle"'') > 0'),
        ('intake_bundle', 'intake',
            '((coalesce(left(options #>> ''{headers,lockstep-bundle}'', 129), ${schema}.bundle_of(headers)) collate "C"),'
            ' (-queue_id), (-id)) where options #>> ''{headers,lockstep-bundle}'' is not null'
            ' or strpos(headers, ''"lockstep-bundle"'') > 0'),
        ('message_not_for_all', 'message', '(partition_id, message_offset) where only_group is not null')) as w (name, of_table, definition)
    where not exists (select from pg_index i where i.indexrelid = to_regclass('${schema}.' || w.name) and i.indisvalid)
$$;

-- A table that has rows gets its index after the start, while it is in use.
do $$
declare
    wanted record;
begin
    select * into wanted from ${schema}.missing_optional_indexes() where name = 'message_not_for_all';
    if found and pg_relation_size(wanted.of_table) = 0 and current_setting('citus.version', true) is null then
        execute format('lock table %s in share mode nowait', wanted.of_table);
        execute format('create index %I on %s %s', wanted.name, wanted.of_table, wanted.definition);
    end if;
exception when lock_not_available then
    null;
end $$;
