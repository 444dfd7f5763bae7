select ${schema}.lock_for_migration('${schema}.cursor');
select ${schema}.lock_for_migration('${schema}.open_message');

-- How many jobs a shared cursor has handed out since the last retry that had waited out a delay. It counts up to three.
alter table ${schema}.cursor add column since_retry smallint;

-- Whether the message has last come back after a delay, or at once. Null if it has not come back, or by a node of an earlier release.
alter table ${schema}.open_message add column after_delay boolean;

-- A job of the usual priority that succeeds is in neither index. The expressions keep them out of the plans of other statements.
create index open_message_returned on ${schema}.open_message
    ((-partition_id), ('' || consumer_group), (priority + 10 * after_delay::int), (due_at at time zone 'UTC'), (-message_offset) desc)
    where lease_id is null and after_delay is not null;
create index open_message_ranked_lease on ${schema}.open_message
    ((-partition_id), ('' || consumer_group), (priority + 0), (due_at at time zone 'UTC'))
    where lease_id is not null and priority <> 4;

-- message_priority tells a pop the highest priority in a backlog that it has not read.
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
        ('message_not_for_all', 'message', '(partition_id, message_offset) where only_group is not null'),
        ('message_replay', 'message', '((-partition_id), hashtext(replay_of)) where replay_of is not null'),
        ('dead_letter_replay', 'dead_letter', '((-partition_id), hashtext(replay_of)) where replay_of is not null'),
        ('message_priority', 'message', '((-partition_id), (priority + 0), (message_offset + 0)) where priority >= 0')
        ) as w (name, of_table, definition)
    where not exists (select from pg_index i where i.indexrelid = to_regclass('${schema}.' || w.name) and i.indisvalid)
$$;

-- A table that has rows gets its index after the start, while it is in use.
do $$
declare
    wanted record;
begin
    select * into wanted from ${schema}.missing_optional_indexes() where name = 'message_priority';
    if found and pg_relation_size(wanted.of_table) = 0 and current_setting('citus.version', true) is null then
        execute format('lock table %s in share mode nowait', wanted.of_table);
        execute format('create index %I on %s %s', wanted.name, wanted.of_table, wanted.definition);
    end if;
exception when lock_not_available then
    null;
end $$;
