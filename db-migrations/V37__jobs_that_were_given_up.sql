-- The stored messages that a group has given up. Unlike a dead letter, the row stays for as long as its message.
create table ${schema}.dead_mark (
    partition_id bigint not null,
    message_offset bigint not null,
    consumer_group text collate "C" not null,
    primary key (partition_id, message_offset, consumer_group)
);

-- Like is_held_by, but also false for a subtransaction that the caller is in. A worker of Citus stays in one after a rollback to a savepoint.
create function ${schema}.is_held_by_another(holder xid) returns boolean
language plpgsql stable as $$
begin
    if not ${schema}.is_held_by(holder) then
        return false;
    elsif pg_current_xact_id_if_assigned() is null then
        return true;
    end if;
    return not exists (select from pg_catalog.pg_locks l where l.transactionid = holder and l.pid = pg_backend_pid());
end $$;

-- The status of a job finds its replays by the name of the first message.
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
        ('dead_letter_replay', 'dead_letter', '((-partition_id), hashtext(replay_of)) where replay_of is not null')
        ) as w (name, of_table, definition)
    where not exists (select from pg_index i where i.indexrelid = to_regclass('${schema}.' || w.name) and i.indisvalid)
$$;

-- A table that has rows gets its index after the start, while it is in use.
do $$
declare
    wanted record;
begin
    for wanted in select * from ${schema}.missing_optional_indexes() where name in ('message_replay', 'dead_letter_replay') loop
        if pg_relation_size(wanted.of_table) = 0 and current_setting('citus.version', true) is null then
            execute format('lock table %s in share mode nowait', wanted.of_table);
            execute format('create index %I on %s %s', wanted.name, wanted.of_table, wanted.definition);
        end if;
    end loop;
exception when lock_not_available then
    null;
end $$;
