-- Which database roles may push to and ack on which queues (docs/own-transaction.md).
select ${schema}.lock_for_migration('${schema}.intake_limit');

-- The rights of public on *. In this row they cost a push nothing, and a dump of the data alone also carries their absence.
alter table ${schema}.intake_limit
    add column public_writes boolean not null default true,
    add column public_consumes boolean not null default true;

-- 0 for public, null if there is no such role. It is called immutable only because a generated column demands that.
create function ${schema}.role_id(name text) returns oid
language plpgsql immutable as $$
begin
    return case when name = 'public' then 0 else pg_catalog.to_regrole(pg_catalog.quote_ident(name))::oid end;
end $$;

-- All other rights. The id decides, so a right follows a renamed role, and does not pass to a later one with the same name.
-- Dumps and logical replication leave out generated columns, so a copy finds the ids of its own server by the names.
create table ${schema}.role_right (
    permission text not null check (permission in ('write-only', 'consume')),
    pattern text collate "C" not null,
    role_name text collate "C" not null,
    role_id oid generated always as (${schema}.role_id(role_name)) stored,
    primary key (permission, pattern, role_name)
);

-- The name that a role has now; null if it is dropped.
create function ${schema}.role_name(id oid) returns text
language sql stable as $$
    select case when id = 0 then 'public' else (select r.rolname::text from pg_catalog.pg_roles r where r.oid = id) end
$$;

create view ${schema}.queue_rights (permission, pattern, grantee) as
    select r.permission, r.pattern, ${schema}.role_name(r.role_id) from ${schema}.role_right r
    where ${schema}.role_name(r.role_id) is not null
    union all
    select 'write-only', '*', 'public' from ${schema}.intake_limit l where l.public_writes
    union all
    select 'consume', '*', 'public' from ${schema}.intake_limit l where l.public_consumes;

-- The one rule. Inside Lockstep's functions the current user is Lockstep's own.
create function ${schema}.require_right(permission text, queue text) returns void
language plpgsql as $$
#variable_conflict use_variable
begin
    if exists (select from ${schema}.intake_limit l
               where l.id and case permission when 'consume' then l.public_consumes else l.public_writes end)
        or pg_has_role(session_user, current_user, 'usage') then
        return;
    end if;
    if not exists (select from ${schema}.role_right r
                   where r.permission = permission
                       and (r.pattern = queue or right(r.pattern, 1) = '*' and starts_with(queue, left(r.pattern, -1)))
                       and (r.role_id = 0 or pg_has_role(session_user, r.role_id, 'usage'))) then
        raise exception 'the database role % lacks the right % on the queue %', quote_literal(session_user), permission,
            quote_literal(left(queue, 411)) using errcode = '42501', hint = 'Lockstep''s database user gives it with grant_queue.';
    end if;
end $$;

-- Brings the names up to date, for the next dump, and forgets roles that are gone. Returns the names of those.
create function ${schema}.refresh_rights() returns text[]
language plpgsql as $$
declare
    stale ${schema}.role_right[];
begin
    -- the workers of Citus have other ids
    begin
        perform ${schema}.refuse_if_distributed() where current_setting('citus.version', true) is not null;
    exception when feature_not_supported then
        return '{}';
    end;
    if not exists (select from ${schema}.role_right r where ${schema}.role_name(r.role_id) is distinct from r.role_name) then
        return '{}';
    end if;
    lock table ${schema}.role_right in share row exclusive mode;
    -- not an update, because two roles may have swapped their names
    with gone as (delete from ${schema}.role_right r where ${schema}.role_name(r.role_id) is distinct from r.role_name returning r)
    select array_agg(gone.r) into stale from gone;
    insert into ${schema}.role_right (permission, pattern, role_name)
    select s.permission, s.pattern, ${schema}.role_name(s.role_id) from unnest(stale) s where ${schema}.role_name(s.role_id) is not null
    on conflict do nothing;
    return array(select distinct s.role_name from unnest(stale) s where ${schema}.role_name(s.role_id) is null order by 1);
end $$;

-- Gives or takes a right. Returns whether that has changed anything.
create function ${schema}.set_right(permission text, pattern text, grantee text, is_granted boolean) returns boolean
language plpgsql as $$
#variable_conflict use_variable
begin
    if current_setting('citus.version', true) is not null then
        perform ${schema}.refuse_if_distributed();
    end if;
    if coalesce(permission, '') not in ('write-only', 'consume') then
        raise exception 'the right is write-only or consume, not %', quote_nullable(left(permission, 100)) using errcode = '22023';
    elsif coalesce(pattern, '') = '' or octet_length(pattern) - (right(pattern, 1) = '*')::int > 411 then
        raise exception 'the pattern is the name of a queue, or a prefix and *; either has at most 411 bytes' using errcode = '22023';
    elsif grantee is null or ${schema}.role_name(${schema}.role_id(grantee)) is distinct from grantee then
        raise exception 'there is no role %', quote_nullable(left(grantee, 100)) using errcode = '42704';
    end if;
    lock table ${schema}.role_right in share row exclusive mode;
    perform ${schema}.refresh_rights();
    if grantee = 'public' and pattern = '*' and permission = 'consume' then
        update ${schema}.intake_limit l set public_consumes = is_granted where l.public_consumes <> is_granted;
    elsif grantee = 'public' and pattern = '*' then
        update ${schema}.intake_limit l set public_writes = is_granted where l.public_writes <> is_granted;
    elsif is_granted then
        insert into ${schema}.role_right (permission, pattern, role_name) values (permission, pattern, grantee) on conflict do nothing;
    else
        delete from ${schema}.role_right r where r.permission = permission and r.pattern = pattern and r.role_name = grantee;
    end if;
    return found;
end $$;

-- These two run with the rights of their caller, so a grant of them gives nobody else a way to change rights.
create function ${schema}.grant_queue(permission text, pattern text, grantee text) returns void
language plpgsql as $$
begin
    perform ${schema}.set_right(permission, pattern, grantee, true);
    if strpos(left(pattern, -1), '*') > 0 then
        raise warning 'a * is special only at the end of a pattern; elsewhere in % it matches only a *', quote_literal(pattern);
    end if;
end $$;

create function ${schema}.revoke_queue(permission text, pattern text, grantee text) returns void
language plpgsql as $$
begin
    if not ${schema}.set_right(permission, pattern, grantee, false) then
        raise warning 'nothing is revoked: % was not given % on %', quote_literal(grantee), permission, quote_literal(pattern)
            using errcode = '01006', hint = 'Name a row of the view queue_rights.';
    end if;
end $$;

revoke all on function ${schema}.grant_queue, ${schema}.revoke_queue, ${schema}.set_right, ${schema}.refresh_rights from public;

-- The id of the queue to which the caller may send this message. Raises the error if there is none.
-- PostgreSQL prepares each expression and each table of a function anew in each transaction, so the usual case meets few of them.
create or replace function ${schema}.accepting_queue(queue text, body text, partition_name text, transaction_id text, options jsonb,
    heeds_backlog boolean) returns bigint
language plpgsql as $$
#variable_conflict use_variable
declare
    target record;
    fault text;
    checked json;
begin
    if current_setting('citus.version', true) is not null then
        perform ${schema}.refuse_if_distributed();
    end if;
    select q.id, q.xmax <> '0' as was_touched, q.encryption_enabled, q.max_backlog > 0 as has_bound,
        (select l.payload_bytes from ${schema}.intake_limit l where l.public_writes) as payload_bytes,
        (select r.reason from ${schema}.intake_refusal r where r.queue_id = 0) as no_room
    into target
    from ${schema}.queue q where q.tenant = '00000000-0000-0000-0000-000000000001' and q.name = queue;
    -- Comes before all that tells whether the queue exists. The limit is null unless everybody may write.
    if target.payload_bytes is null then
        perform ${schema}.require_right('write-only', queue) where queue <> '';
        select l.payload_bytes into target.payload_bytes from ${schema}.intake_limit l where l.id and target.id is not null;
    end if;
    fault := case
        when coalesce(queue, '') = '' then 'queue is required'
        when body is null then 'payload is required; the JSON value null is written ''null'''
        when octet_length(queue) + octet_length(partition_name) > 411 then 'the names of a queue and its partition take more than 411 bytes'
        when octet_length(transaction_id) > 65535 then 'transaction_id has more than 65535 bytes'
        when octet_length(body) > target.payload_bytes then format('the payload has more than %s bytes', target.payload_bytes)
        when octet_length(body) > 1994 or strpos(body, E'\\u') > 0 then ${schema}.payload_fault(body) end;
    if fault is null and options <> 'null' then
        select ${schema}.options_fault(options, l.headers, l.header_bytes) into fault from ${schema}.intake_limit l where l.id;
    end if;
    if fault is not null then
        raise exception '%', fault using errcode = '22023';
    end if;
    checked := body;
    if not (target.was_touched or target.encryption_enabled or target.has_bound or target.no_room is not null) then
        return target.id;
    end if;
    -- An older snapshot may show a queue that is gone. The lock then raises 40001; the rollback of the block gives it back.
    if target.was_touched and current_setting('transaction_isolation') in ('repeatable read', 'serializable') then
        begin
            perform from ${schema}.queue q where q.id = target.id for key share skip locked;
            raise sqlstate 'LK000';
        exception when sqlstate 'LK000' then
            null;
        end;
    end if;
    if target.id is null then
        raise exception 'there is no queue %', quote_literal(queue) using errcode = '42704',
            hint = format('Create it with POST /api/v1/configure and the body %s.', json_build_object('queue', queue));
    elsif target.encryption_enabled then
        raise exception 'the queue % is encrypted, and a push in SQL would leave its payload in the database as plain text',
            quote_literal(queue) using errcode = ${schema}.state_of_unsupported(), hint = 'Push over HTTP.';
    end if;
    -- consumers must go on, or nothing could be deleted
    if target.no_room is not null and coalesce(current_setting('lockstep.acked_queues', true), '') = '' then
        fault := target.no_room;
    elsif target.has_bound and heeds_backlog
        and strpos(coalesce(current_setting('lockstep.acked_queues', true), ''), '<' || target.id || '>') = 0 then
        select r.reason into fault from ${schema}.intake_refusal r where r.queue_id = target.id;
    end if;
    if fault is not null then
        raise exception '%', fault using errcode = 'LK003';
    end if;
    return target.id;
end $$;

-- Completes messages of one lease and partition, in the order of the offsets. previous has the offset before each in the lease, or -1.
-- The row of the lease gets the strongest lock, by which other calls know that it may be held for long.
create or replace function ${schema}.complete_leased(token uuid, in_partition bigint, in_group text, previous bigint[], offsets bigint[]) returns void
language plpgsql as $$
declare
    in_queue bigint;
    held record;
    keeps_lease boolean;
    settled int := 0;
    until timestamptz;
    acked text;
begin
    select q.id, pg_advisory_xact_lock_shared(${schema}.ack_gate(q.name, null)),
        pg_advisory_xact_lock_shared(${schema}.ack_gate(null, in_group)), pg_advisory_xact_lock_shared(${schema}.ack_gate(q.name, in_group))
    into in_queue
    from ${schema}.queue q
    where q.id = (select p.queue_id from ${schema}.partition p where p.id = in_partition order by p.era desc limit 1)
        and q.tenant = '00000000-0000-0000-0000-000000000001';
    -- a token of version 7 was given for open messages; any other goes to them if its queue becomes a work queue
    if in_queue is not null and substr(token::text, 15, 1) <> '7' then
        select c.ctid as place, c.committed, c.total_consumed, c.attempt_offset, c.lease_start, c.lease_end, c.lease_until, c.lease_matches
        into held
        from ${schema}.cursor c
        where c.partition_id = in_partition and c.consumer_group = in_group and c.lease_id = token
        order by c.era desc limit 1
        for update;
        until := held.lease_until;
    end if;
    if until > clock_timestamp() then
        for i in 1..cardinality(offsets) loop
            exit when offsets[i] <= held.committed or offsets[i] > held.lease_end;
            -- a later ack must not settle a message whose own transaction has rolled back
            if held.committed < previous[i] then
                raise exception 'an earlier message of the lease is not settled' using errcode = 'LK004',
                    hint = 'Ack the messages of an ordered partition in their order.';
            end if;
            keeps_lease := offsets[i] < held.lease_end;
            held.total_consumed := held.total_consumed + case when cardinality(held.lease_matches) > 0
                then greatest(0, held.lease_start - held.committed) + (offsets[i] > held.lease_start)::int
                else offsets[i] - held.committed end;
            -- with a filter, up to just before the next match
            held.committed := coalesce(held.lease_matches[array_position(held.lease_matches, offsets[i]) + 1] - 1, offsets[i]);
            held.attempt_offset := case when keeps_lease then held.committed + 1 else held.attempt_offset end;
            settled := i;
        end loop;
        if settled = cardinality(offsets) then
            if keeps_lease then
                update ${schema}.cursor c
                set committed = held.committed, total_consumed = held.total_consumed, attempt_offset = held.attempt_offset,
                    last_consumed_at = statement_timestamp(), not_before = null
                where c.ctid = held.place;
            else
                update ${schema}.cursor c
                set committed = held.committed, total_consumed = held.total_consumed, attempt_offset = held.attempt_offset,
                    last_consumed_at = statement_timestamp(), not_before = null, retries_used = 0,
                    released_lease_id = token, released_from = c.lease_start, released_to = c.lease_end,
                    lease_id = null, lease_start = null, lease_end = null, lease_until = null
                where c.ctid = held.place;
            end if;
            if not found then
                raise exception 'the cursor has changed under its lock' using errcode = '40001';
            end if;
        end if;
    elsif in_queue is not null and until is null then
        for i in 1..cardinality(offsets) loop
            delete from ${schema}.open_message o
            where o.partition_id = in_partition and o.consumer_group = in_group and o.message_offset = offsets[i] and o.lease_id = token
            returning o.due_at into until;
            -- The clock is read once the row is locked. From here on the lock keeps the message, whatever the lease says.
            exit when until is null or until <= clock_timestamp();
            settled := i;
        end loop;
    end if;
    if settled < cardinality(offsets) then
        raise exception 'the lease is lost or has expired, or the message is settled' using errcode = 'LK002',
            detail = format('It is the message at the offset %s of the partition %s.', offsets[settled + 1], in_partition);
    end if;
    insert into ${schema}.intake (queue_id, acked_partition, acked_group, acks)
    select in_queue, in_partition, in_group, settled from ${schema}.intake_limit l where l.public_consumes;
    if not found then
        -- Only now, because the error names the queue: a receipt that is made up must not get that far. The error undoes the ack.
        perform ${schema}.require_right('consume', (select q.name from ${schema}.queue q where q.id = in_queue));
        insert into ${schema}.intake (queue_id, acked_partition, acked_group, acks) values (in_queue, in_partition, in_group, settled);
    end if;
    acked := '<' || in_queue::text || '>';
    acked := set_config('lockstep.acked_queues', replace(coalesce(current_setting('lockstep.acked_queues', true), ''), acked, '') || acked,
        true);
end $$;

create or replace function ${schema}.set_timer(queue text, timer_key text, delay_ms bigint, payload anycompatible, partition text default null,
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
    if after is not null then
        perform ${schema}.require_right('consume', q.name) from jsonb_array_elements_text(after -> 'queues') q (name);
    end if;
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

create or replace function ${schema}.cancel_timer(queue text, timer_key text) returns boolean
language plpgsql security definer set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off as $$
#variable_conflict use_variable
begin
    if current_setting('citus.version', true) is not null then
        perform ${schema}.refuse_if_distributed();
    end if;
    if coalesce(queue, '') = '' or coalesce(timer_key, '') = '' then
        raise exception 'queue and timer_key are required' using errcode = '22023';
    end if;
    perform ${schema}.require_right('write-only', queue);
    delete from ${schema}.timer t
    where t.tenant = '00000000-0000-0000-0000-000000000001' and t.queue_name = queue and t.timer_key = timer_key;
    return found;
end $$;
