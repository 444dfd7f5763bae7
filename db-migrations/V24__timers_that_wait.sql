-- Timers in any program's own transaction, and timers that wait for a bundle (docs/bundles.md).
select ${schema}.lock_for_migration('${schema}.timer');

alter table ${schema}.timer
    -- the bundle, as the field "after" of the HTTP API; null once its outcome is in the headers
    add column waits_for jsonb,
    add column trace_context text;

-- The waiting timers of which a queue was purged or deleted. The timer itself may be locked for long.
create table ${schema}.purged_bundle (
    message_id uuid primary key
);

-- Headers are not read as JSON, because one may hold \u0000. A quote inside a value is escaped, so no value can pass for this name.
create function ${schema}.bundle_of(headers text) returns text
language sql immutable parallel safe as $$
    select left(split_part(split_part(replace(headers, '": "', '":"'), '"lockstep-bundle":"', 2), '"', 1), 129)
$$;

-- The indexes that bundles need and that are not ready. Their expressions keep them out of the plans of other statements.
create function ${schema}.missing_indexes(out name text, out of_table regclass, out definition text) returns setof record
language sql stable as $$
    select w.name, ('${schema}.' || w.of_table)::regclass, w.definition
    from (select 'timer_waiting', 'timer', '((message_id::text collate "C")) where waits_for is not null'
          union all
          select t.name || '_bundle', t.name,
              '((${schema}.bundle_of(headers) collate "C")' || t.rest || ') where strpos(headers, ''"lockstep-bundle"'') > 0'
          from (values ('timer', ''), ('delayed_message', ''), ('dead_letter', ''), ('message', ', (-partition_id), (-message_offset)'))
              as t (name, rest)) as w (name, of_table, definition)
    where not exists (select from pg_index i where i.indexrelid = to_regclass('${schema}.' || w.name) and i.indisvalid)
$$;

-- A table that has rows gets its index after the start, while it is in use.
do $$
declare
    wanted record;
begin
    for wanted in select * from ${schema}.missing_indexes() loop
        begin
            if pg_relation_size(wanted.of_table) = 0 and current_setting('citus.version', true) is null then
                execute format('lock table %s in share mode nowait', wanted.of_table);
                execute format('create index %I on %s %s', wanted.name, wanted.of_table, wanted.definition);
            end if;
        exception when lock_not_available then
            null;
        end;
    end loop;
end $$;

-- What is wrong with the option "after" of a timer, or null.
create function ${schema}.after_fault(after jsonb, queue text, headers jsonb) returns text
language plpgsql immutable as $$
begin
    if jsonb_typeof(after) <> 'object' then
        return 'after must be an object';
    elsif after - array['bundle', 'queues', 'consumerGroup', 'waitForReplay'] <> '{}' then
        return 'after has the fields bundle, queues, consumerGroup and waitForReplay, and no other';
    elsif jsonb_typeof(after -> 'bundle') is distinct from 'string' or after ->> 'bundle' collate "C" !~ '^[A-Za-z0-9._:-]{1,128}$' then
        return 'the name of a bundle has 1 to 128 of A-Z a-z 0-9 . _ : -';
    elsif jsonb_typeof(after -> 'consumerGroup') not in ('string', 'null') then
        return 'after: consumerGroup must be a string';
    elsif jsonb_typeof(after -> 'waitForReplay') not in ('boolean', 'null') then
        return 'after: waitForReplay must be a boolean';
    elsif jsonb_typeof(after -> 'queues') is distinct from 'array' then
        return 'after: queues must be an array of names';
    elsif jsonb_array_length(after -> 'queues') not between 1 and 16 then
        return 'a bundle has 1 to 16 queues';
    elsif exists (select from jsonb_array_elements(after -> 'queues') q (name)
                  where jsonb_typeof(q.name) <> 'string' or q.name = '""'
                      or octet_length(q.name #>> '{}') + coalesce(octet_length(after ->> 'consumerGroup'), 0) > 411) then
        return 'after: each queue is a name that takes at most 411 bytes together with the group';
    elsif headers ?| array['lockstep-outcome', 'lockstep-dead'] then
        return 'the server sets the headers lockstep-outcome and lockstep-dead of a timer with after';
    elsif headers -> 'lockstep-bundle' = after -> 'bundle' and after -> 'queues' ? queue then
        return 'the timer would be a member of the bundle that it waits for';
    end if;
    return null;
end $$;

-- The signatures of set_timer and cancel_timer never change, because that would drop the grants of their users.
create function ${schema}.set_timer(queue text, timer_key text, delay_ms bigint, payload anycompatible, partition text default null,
    transaction_id text default null, options jsonb default null) returns void
language plpgsql security definer set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off as $$
#variable_conflict use_variable
declare
    body text := ${schema}.payload_text(payload);
    given jsonb := coalesce(nullif(options, 'null'), '{}');
    after jsonb := nullif(given -> 'after', 'null');
    called_at timestamptz := clock_timestamp();
    deliver_at timestamptz := least(called_at + least(greatest(delay_ms, 0), 253402300800000)::float8 * interval '1 millisecond',
        '9999-12-31 23:59:59.999999+00');
    random_id text := replace(gen_random_uuid()::text, '-', '');
    -- of version 7, which begins with the time for which the message is planned
    message_id uuid := lpad(to_hex(floor(extract(epoch from deliver_at) * 1000)::bigint), 12, '0') || '7' || substr(random_id, 14);
    queue_id bigint;
    fault text := case
        when coalesce(timer_key, '') = '' then 'timer_key is required'
        when octet_length(timer_key) > 2048 then 'timer_key has more than 2048 bytes'
        when delay_ms is null then 'delay_ms is required'
        when partition = '' or transaction_id = '' then 'partition and transaction_id must not be empty; leave them out instead'
        when starts_with(partition collate "C", '{"') then 'the fifth argument is the partition; write options => before the options'
        when jsonb_typeof(given) <> 'object' then 'options must be an object'
        when given - array['headers', 'after', 'traceparent'] <> '{}' then 'a timer has the options headers, after and traceparent'
        when after is not null then ${schema}.after_fault(after, queue, given -> 'headers') end;
begin
    if fault is not null then
        raise exception '%', fault using errcode = '22023';
    end if;
    queue_id := ${schema}.accepting_queue(queue, body, coalesce(partition, 'Default'), transaction_id, given - 'after', false);
    if exists (select from ${schema}.system_switch s where s.name = 'timers_schedule' and not s.is_on) then
        raise exception 'an operator has paused the setting of timers' using errcode = '55000';
    elsif after is not null or nullif(given -> 'headers', 'null') <> '{}' then
        if exists (select from ${schema}.system_switch s
                   where s.is_on and (s.name = 'older_nodes' or after is not null and s.name in ('format_3_nodes', 'format_4_nodes'))) then
            raise exception 'this timer cannot be set until all nodes are upgraded' using errcode = '55000';
        elsif after is not null and exists (select from ${schema}.missing_indexes()) then
            raise exception 'bundles cannot be used until a node has built their indexes' using errcode = '55000';
        end if;
    end if;
    insert into ${schema}.timer (tenant, queue_name, timer_key, partition_name, deliver_at, due_at, transaction_id, message_id, payload,
        headers, producer_sub, waits_for, trace_context, created_at, updated_at)
    values ('00000000-0000-0000-0000-000000000001', queue, timer_key, coalesce(partition, 'Default'), deliver_at, deliver_at,
        coalesce(transaction_id, message_id::text), message_id, convert_to(body, 'UTF8'), nullif(given ->> 'headers', '{}'), session_user,
        after, given ->> 'traceparent', called_at, called_at)
    on conflict on constraint timer_pkey do update
    set partition_name = excluded.partition_name, deliver_at = excluded.deliver_at, due_at = excluded.due_at,
        transaction_id = excluded.transaction_id, message_id = excluded.message_id, payload = excluded.payload, encrypted = false,
        headers = excluded.headers, producer_sub = excluded.producer_sub, waits_for = excluded.waits_for,
        trace_context = excluded.trace_context, attempts = 0, last_error = null, updated_at = excluded.updated_at;
    -- tells a node of the commit, which may come long after the timer's time
    if current_setting('lockstep.has_set_timer', true) is distinct from 'yes' then
        insert into ${schema}.intake (queue_id, pushed_at, acks) values (queue_id, called_at, 0);
        fault := set_config('lockstep.has_set_timer', 'yes', true);
    end if;
end $$;

create function ${schema}.cancel_timer(queue text, timer_key text) returns boolean
language plpgsql security definer set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off as $$
#variable_conflict use_variable
begin
    if current_setting('citus.version', true) is not null then
        perform ${schema}.refuse_if_distributed();
    end if;
    if coalesce(queue, '') = '' or coalesce(timer_key, '') = '' then
        raise exception 'queue and timer_key are required' using errcode = '22023';
    end if;
    delete from ${schema}.timer t
    where t.tenant = '00000000-0000-0000-0000-000000000001' and t.queue_name = queue and t.timer_key = timer_key;
    return found;
end $$;

revoke all on function ${schema}.set_timer, ${schema}.cancel_timer from public;
