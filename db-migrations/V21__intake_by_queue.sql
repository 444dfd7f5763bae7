-- For migrations. Takes the strongest lock of a table, and lets others pass while a long transaction is in the way.
create function ${schema}.lock_for_migration(name regclass) returns void
language plpgsql set lock_timeout = '2min' as $$
begin
    -- stops no writer, and makes an autovacuum give way
    execute format('lock table %s in share update exclusive mode', name);
    set local lock_timeout = '200ms';
    for attempt in 1..120 loop
        begin
            execute format('lock table %s', name);
            return;
        exception when lock_not_available then
            perform pg_sleep(0.8);
        end;
    end loop;
    raise exception 'a transaction has used the table % for two minutes', name using errcode = '55P03',
        hint = 'End that transaction, and start the server again.';
end $$;

revoke all on function ${schema}.lock_for_migration from public;

select ${schema}.lock_for_migration('${schema}.intake');

-- Queues take turns, so each is read by itself. The times of a push count from its call, not from the start of its statement.
alter table ${schema}.intake drop constraint intake_pkey;
alter table ${schema}.intake add constraint intake_pkey primary key (queue_id, id);
alter table ${schema}.intake alter column pushed_at set default clock_timestamp();

-- How many messages the row of an ack stands for; null for one.
alter table ${schema}.intake add column acks int;

-- Leads to the first row that a transaction has written for each queue. The sums keep it out of the plans of other statements.
drop index ${schema}.intake_writer;
create index intake_writer on ${schema}.intake (writer, (queue_id + 0), (id + 0));

-- What is wrong with the options of a push, or null.
create or replace function ${schema}.options_fault(options jsonb, max_headers bigint, max_header_bytes bigint) returns text
language plpgsql immutable as $$
declare
    field record;
    header record;
    least_value bigint;
    most_value bigint;
    headers bigint := 0;
    bytes bigint := 2;
begin
    if jsonb_typeof(options) <> 'object' then
        return 'options must be an object';
    end if;
    for field in select key, value from jsonb_each(options) loop
        if field.key not in ('headers', 'delayMs', 'priority', 'ttlMs', 'traceparent') then
            return format('%L is no option; there are headers, delayMs, priority, ttlMs and traceparent', left(field.key, 100));
        elsif field.value = 'null' then
            continue;
        elsif field.key = 'traceparent' then
            if jsonb_typeof(field.value) <> 'string' or octet_length(field.value #>> '{}') > 512 then
                return 'traceparent must be a string of at most 512 bytes';
            end if;
        elsif field.key = 'headers' then
            if jsonb_typeof(field.value) <> 'object' then
                return 'headers must be an object whose values are strings';
            end if;
            for header in select key, value from jsonb_each(field.value) loop
                if header.key collate "C" !~ '^[a-z0-9._-]{1,64}$' or starts_with(header.key, 'queen-') then
                    return format('headers: the name %L must match [a-z0-9._-]{1,64} and not begin with queen-', left(header.key, 100));
                elsif jsonb_typeof(header.value) <> 'string' then
                    return format('headers: the value of %L must be a string', header.key);
                end if;
                headers := headers + 1;
                bytes := bytes + 3 + length(header.key) + octet_length(header.value #>> '{}');
            end loop;
            if headers > max_headers then
                return format('a message has at most %s headers, not %s', max_headers, headers);
            elsif bytes > max_header_bytes then
                return format('the headers of a message have at most %s bytes, not %s', max_header_bytes, bytes);
            end if;
        else
            least_value := (field.key = 'ttlMs')::int;
            most_value := case field.key when 'priority' then 9 else 9007199254740 end;
            if not (case when jsonb_typeof(field.value) = 'number'
                    then field.value::numeric between least_value and most_value and field.value::numeric % 1 = 0
                        and scale(field.value::numeric) <= 30
                    else false end) then
                return format('%s must be an integer from %s to %s', field.key, least_value, most_value);
            end if;
        end if;
    end loop;
    return null;
end $$;

-- The JSON text of a payload of any type. A cast would run the code of whoever owns the type; format uses none.
create function ${schema}.payload_text(payload anyelement) returns text
language plpgsql stable as $$
declare
    body text := case when num_nulls(payload) = 0 then format('%s', payload) end;
begin
    if body in ('t', 'f') then
        if (select t.typcategory = 'B' from pg_type t where t.oid = pg_typeof(payload)) then
            return body::boolean::text;
        end if;
    end if;
    return body;
end $$;

-- The SQLSTATE of what cannot be done in SQL. HikariCP takes 0A000 for a broken connection, so the Java client asks for another.
create function ${schema}.state_of_unsupported() returns text
language sql volatile as $$
    select case when starts_with(current_query(), '/* lockstep-client */') then 'LK005' else '0A000' end
$$;

-- Only where Citus is loaded is it worth a look at the catalog.
create function ${schema}.refuse_if_distributed() returns void
language plpgsql as $$
begin
    if exists (select from pg_trigger t where t.tgrelid = '${schema}.intake'::regclass and t.tgfoid::regproc::text like '%citus%') then
        raise exception 'the SQL functions of Lockstep do not work in a schema that Citus distributes'
            using errcode = ${schema}.state_of_unsupported();
    end if;
end $$;

-- The id of the queue to which the caller may send this message. Raises the error if there is none.
-- PostgreSQL prepares each expression and each table of a function anew in each transaction, so the usual case meets few of them.
create function ${schema}.accepting_queue(queue text, body text, partition_name text, transaction_id text, options jsonb,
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
        (select l.payload_bytes from ${schema}.intake_limit l where l.id) as payload_bytes,
        (select r.reason from ${schema}.intake_refusal r where r.queue_id = 0) as no_room
    into target
    from ${schema}.queue q where q.tenant = '00000000-0000-0000-0000-000000000001' and q.name = queue;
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

-- The signatures of push and ack never change, because that would drop the grants of their users.
create or replace function ${schema}.push(queue text, payload anycompatible, partition text default null, transaction_id text default null,
    options jsonb default null) returns void
language plpgsql security definer set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off as $$
#variable_conflict use_variable
declare
    body text := ${schema}.payload_text(payload);
    partition_name text := coalesce(nullif(partition, ''), 'Default');
    queue_id bigint := ${schema}.accepting_queue(queue, body, partition_name, transaction_id, options, true);
begin
    insert into ${schema}.intake (queue_id, partition_name, transaction_id, payload, options, producer)
    values (queue_id, partition_name, transaction_id, body, nullif(options, 'null'), session_user);
end $$;

-- An advisory lock that each open ack shares: of a queue, of a group, or of both. Null stands for all.
create function ${schema}.ack_gate(queue text, consumer_group text) returns bigint
language sql immutable as $$
    select hashtextextended(coalesce(queue, '') collate "C",
        hashtextextended(('${schema}.' || coalesce(consumer_group, '')) collate "C", 0))
$$;

-- Waits until no ack is open behind a gate, and keeps new ones out until the commit. Comes before all other locks.
create function ${schema}.close_ack_gate(queue text, consumer_group text) returns void
language plpgsql set lock_timeout = '900ms' as $$
declare
    gate bigint := ${schema}.ack_gate(queue, consumer_group);
    deadline timestamptz := clock_timestamp() + interval '20 s';
    earlier text[];
begin
    while not pg_try_advisory_xact_lock(gate) loop
        -- whoever waits in line makes later acks wait too, so this outlasts the open ones outside it
        earlier := null;
        loop
            earlier := array(select l.virtualtransaction from pg_locks l
                where l.locktype = 'advisory' and l.objsubid = 1 and (l.classid::bigint << 32 | l.objid::bigint) = gate and l.granted
                    and l.database = (select d.oid from pg_database d where d.datname = current_database())
                    and l.pid is distinct from pg_backend_pid() and (earlier is null or l.virtualtransaction = any (earlier)));
            exit when earlier = '{}';
            if clock_timestamp() > deadline then
                raise exception 'transactions that have acked in SQL are still open' using errcode = '55P03';
            end if;
            perform pg_sleep(0.05);
        end loop;
        -- busy consumers always have one open
        begin
            perform pg_advisory_xact_lock(gate);
        exception when lock_not_available then
            null;
        end;
    end loop;
end $$;

-- Completes messages of one lease and partition, in the order of the offsets. previous has the offset before each in the lease, or -1.
-- The row of the lease gets the strongest lock, by which other calls know that it may be held for long.
create function ${schema}.complete_leased(token uuid, in_partition bigint, in_group text, previous bigint[], offsets bigint[]) returns void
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
    insert into ${schema}.intake (queue_id, acked_partition, acked_group, acks) values (in_queue, in_partition, in_group, settled);
    acked := '<' || in_queue::text || '>';
    acked := set_config('lockstep.acked_queues', replace(coalesce(current_setting('lockstep.acked_queues', true), ''), acked, '') || acked,
        true);
end $$;

-- Completes the message of a receipt, or those of the text of an array of receipts. A receipt has the token of the lease, the partition,
-- the offset before the message in the lease or -1, the offset, a check number and the group.
create or replace function ${schema}.ack(receipt text) returns void
language plpgsql security definer set search_path = pg_catalog, pg_temp set enable_seqscan = off set enable_bitmapscan = off set jit = off
as $$
declare
    receipts text[];
    part text[];
    token uuid;
    in_partition bigint;
    in_group text;
    previous bigint[];
    offsets bigint[];
    lease text[];
    is_whole boolean;
    nothing text;
begin
    if current_setting('citus.version', true) is not null then
        perform ${schema}.refuse_if_distributed();
    end if;
    if starts_with(receipt collate "C", '{') then
        begin
            receipts := receipt::text[];
        exception when data_exception then
            null;
        end;
        if cardinality(receipts) not between 1 and 1000 then
            raise exception 'a call acks 1 to 1000 receipts, not %', cardinality(receipts) using errcode = '22023';
        end if;
    end if;
    foreach receipt in array coalesce(receipts, array[receipt]) loop
        part := string_to_array(receipt, '.');
        -- those of one lease and partition that follow each other are completed together
        if lease is not null then
            if lease <> part[1:2] || part[6:] then
                nothing := ${schema}.complete_leased(token, in_partition, in_group, previous, offsets);
                previous := null;
                offsets := null;
            end if;
        end if;
        -- a regular expression would take a fifth of the time
        begin
            token := part[1];
            in_partition := part[2];
            in_group := array_to_string(part[6:], '.');
            previous := previous || part[3]::bigint;
            offsets := offsets || part[4]::bigint;
            is_whole := cardinality(part) > 5 and part[5]::bigint = (7 * (in_partition % 9973) + 11 * ((part[3]::bigint + 1) % 9973)
                + 13 * (part[4]::bigint % 9973) + octet_length(in_group)) % 9973;
        exception when data_exception then
            is_whole := false;
        end;
        if is_whole is not true then
            raise exception 'this is not the whole receipt of a popped message' using errcode = '22023',
                hint = 'Pass the field receipt. For several, pass the text of an array: array[first, second]::text.';
        end if;
        exit when receipts is null;
        lease := part[1:2] || part[6:];
    end loop;
    nothing := ${schema}.complete_leased(token, in_partition, in_group, previous, offsets);
end $$;

-- Whether another transaction that has locked a row is still open. The xmax of a row may also be a number that is no transaction's.
create function ${schema}.is_held_by(holder xid) returns boolean
language plpgsql stable as $$
declare
    near bigint := pg_snapshot_xmax(pg_current_snapshot())::text;
    whole xid8 := greatest(0, near + (holder::text::bigint - near)::bit(32)::int)::text;
begin
    return whole is distinct from pg_current_xact_id_if_assigned() and pg_xact_status(whole) is not distinct from 'in progress';
exception when invalid_parameter_value then
    return false;
end $$;
