-- written at 2026-12-30 02:31:31.537403+00
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA lockstep;
CREATE FUNCTION lockstep.accepting_queue(queue text, body text, partition_name text, transaction_id text, options jsonb, heeds_backlog boolean) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
#variable_conflict use_variable
declare
    target record;
    fault text;
    checked json;
begin
    if current_setting('citus.version', true) is not null then
        perform "lockstep".refuse_if_distributed();
    end if;
    select q.id, q.xmax <> '0' as was_touched, q.encryption_enabled, q.max_backlog > 0 as has_bound,
        (select l.payload_bytes from "lockstep".intake_limit l where l.public_writes) as payload_bytes,
        (select r.reason from "lockstep".intake_refusal r where r.queue_id = 0) as no_room
    into target
    from "lockstep".queue q where q.tenant = '00000000-0000-0000-0000-000000000001' and q.name = queue;
    -- Comes before all that tells whether the queue exists. The limit is null unless everybody may write.
    if target.payload_bytes is null then
        perform "lockstep".require_right('write-only', queue) where queue <> '';
        select l.payload_bytes into target.payload_bytes from "lockstep".intake_limit l where l.id and target.id is not null;
    end if;
    fault := case
        when coalesce(queue, '') = '' then 'queue is required'
        when body is null then 'payload is required; the JSON value null is written ''null'''
        when octet_length(queue) + octet_length(partition_name) > 411 then 'the names of a queue and its partition take more than 411 bytes'
        when octet_length(transaction_id) > 65535 then 'transaction_id has more than 65535 bytes'
        when octet_length(body) > target.payload_bytes then format('the payload has more than %s bytes', target.payload_bytes)
        when octet_length(body) > 1994 or strpos(body, E'\\u') > 0 then "lockstep".payload_fault(body) end;
    if fault is null and options <> 'null' then
        select "lockstep".options_fault(options, l.headers, l.header_bytes) into fault from "lockstep".intake_limit l where l.id;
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
            perform from "lockstep".queue q where q.id = target.id for key share skip locked;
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
            quote_literal(queue) using errcode = "lockstep".state_of_unsupported(), hint = 'Push over HTTP.';
    end if;
    -- consumers must go on, or nothing could be deleted
    if target.no_room is not null and coalesce(current_setting('lockstep.acked_queues', true), '') = '' then
        fault := target.no_room;
    elsif target.has_bound and heeds_backlog
        and strpos(coalesce(current_setting('lockstep.acked_queues', true), ''), '<' || target.id || '>') = 0 then
        select r.reason into fault from "lockstep".intake_refusal r where r.queue_id = target.id;
    end if;
    if fault is not null then
        raise exception '%', fault using errcode = 'LK003';
    end if;
    return target.id;
end $$;
CREATE FUNCTION lockstep.ack(receipt text) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
    part text[] := case when ascii(receipt) <> ascii('{') and current_setting('citus.version', true) is null
        then string_to_array(receipt, '.') end;
    is_single boolean;
    nothing text;
begin
    begin
        is_single := "lockstep".is_receipt(part);
    exception when data_exception then
        null;
    end;
    nothing := case when is_single
        then "lockstep".complete_leased(part[1]::uuid, part[2]::bigint, array_to_string(part[6:], '.'), array[part[3]::bigint],
            array[part[4]::bigint])
        else "lockstep".ack_batch(receipt) end;
end $$;
CREATE FUNCTION lockstep.ack_batch(receipt text) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
    receipts text[];
    part text[];
    lease text[];
    previous bigint[];
    offsets bigint[];
    is_whole boolean;
    nothing text;
begin
    if current_setting('citus.version', true) is not null then
        perform "lockstep".refuse_if_distributed();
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
        if lease is distinct from part[1:2] || part[6:] then
            if lease is not null and part is not null then
                nothing := "lockstep".complete_leased(lease[1]::uuid, lease[2]::bigint, array_to_string(lease[3:], '.'), previous, offsets);
                previous := null;
                offsets := null;
            end if;
            lease := part[1:2] || part[6:];
        end if;
        begin
            is_whole := "lockstep".is_receipt(part);
        exception when data_exception then
            is_whole := false;
        end;
        if is_whole is not true then
            raise exception 'this is not the whole receipt of a popped message' using errcode = '22023',
                hint = 'Pass the field receipt. For several, pass the text of an array: array[first, second]::text.';
        end if;
        previous := previous || part[3]::bigint;
        offsets := offsets || part[4]::bigint;
    end loop;
    nothing := "lockstep".complete_leased(lease[1]::uuid, lease[2]::bigint, array_to_string(lease[3:], '.'), previous, offsets);
end $$;
CREATE FUNCTION lockstep.ack_gate(queue text, consumer_group text) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
    select hashtextextended(coalesce(queue, '') collate "C",
        hashtextextended(('"lockstep".' || coalesce(consumer_group, '')) collate "C", 0))
$$;
CREATE FUNCTION lockstep.after_fault(after jsonb, queue text, headers jsonb) RETURNS text
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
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
end $_$;
CREATE FUNCTION lockstep.append_message(in_queue bigint, in_place tid, in_version xid, in_partition text, in_id_end bigint, in_transaction_id text, in_payload text, in_bytes bigint, in_trace_id uuid, in_producer_sub text, in_trace_context text, in_headers text, in_priority bigint, in_expires_at timestamp with time zone, OUT partition_id bigint, OUT message_offset bigint, OUT was_empty boolean, OUT created_micros bigint) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_variable
declare
    place tid;
    first_offset bigint;
    swept_end bigint;
    has_delayed boolean;
    instant timestamptz;
    id uuid;
begin
    perform from "lockstep".queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue;
    if not found then
        return;
    end if;
    -- not by its place: PostgreSQL would lock a newer version and not return it, and the line would wait for this transaction
    select p.ctid, p.id, p.next_offset, p.log_start, p.swept_end, p.has_delayed, p.last_created_at
    into place, partition_id, message_offset, first_offset, swept_end, has_delayed, instant
    from "lockstep".partition p
    where p.queue_id = in_queue and p.name = in_partition
        and p.era >= (select v.era from "lockstep".partition v where v.queue_id = in_queue and v.name = in_partition order by v.era desc limit 1)
    order by p.era desc limit 1
    for no key update skip locked;
    if not found then
        perform pg_advisory_xact_lock(hashtextextended('"lockstep".partition', v.id))
        from (select v.id from "lockstep".partition v where v.queue_id = in_queue and v.name = in_partition order by v.era desc limit 1) v;
        if found then
            select p.ctid, p.id, p.next_offset, p.log_start, p.swept_end, p.has_delayed, p.last_created_at
            into place, partition_id, message_offset, first_offset, swept_end, has_delayed, instant
            from "lockstep".partition p where p.queue_id = in_queue and p.name = in_partition order by p.era desc limit 1
            for no key update;
        else
            -- inserts nothing if another transaction has created it meanwhile
            insert into "lockstep".partition as p (queue_id, name, next_offset, last_created_at, largest_message)
            values (in_queue, in_partition, 1, clock_timestamp(), in_bytes)
            returning p.id, 0, 0, p.last_created_at into partition_id, message_offset, first_offset, instant;
        end if;
        if not found then
            return;
        end if;
    end if;
    if place is not null then
        if in_transaction_id is not null then
            perform from "lockstep".message m
            where m.partition_id + 0 = partition_id and left(m.transaction_id, 11) collate "C" = left(in_transaction_id, 11)
                and hashtext(m.transaction_id) = hashtext(in_transaction_id);
            if not found and first_offset + swept_end > 0 then
                perform from "lockstep".removed_message m
                where m.partition_id + 0 = partition_id and left(m.transaction_id, 11) collate "C" = left(in_transaction_id, 11)
                    and hashtext(m.transaction_id) = hashtext(in_transaction_id);
            end if;
            if found or has_delayed then
                return;
            end if;
        end if;
        instant := greatest(clock_timestamp(), instant + interval '1 microsecond');
        update "lockstep".partition p
        set next_offset = message_offset + 1, last_created_at = instant, largest_message = greatest(p.largest_message, in_bytes)
        where p.ctid = place;
        if not found then
            return;
        end if;
    end if;
    was_empty := message_offset = first_offset;
    created_micros := (extract(epoch from instant) * 1000000)::bigint;
    id := encode(int8send(created_micros / 1000 * 65536 + 28672 + created_micros % 1000) || int8send(in_id_end), 'hex')::uuid;
    insert into "lockstep".message (partition_id, message_offset, created_at, message_id, transaction_id, payload, trace_id, producer_sub,
        trace_context, headers, priority, expires_at)
    values (partition_id, message_offset, instant, id, coalesce(in_transaction_id, id::text), in_payload, in_trace_id, in_producer_sub,
        in_trace_context, in_headers, in_priority, in_expires_at);
end $$;
CREATE FUNCTION lockstep.archive_message(partition bigint, place bigint, settled_by text) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
  settled record;
begin
  select q.tenant, q.name as queue, p.name as partition_name, m.* into settled
  from "lockstep".message m
  join "lockstep".partition p on p.id = m.partition_id
  join "lockstep".queue q on q.id = p.queue_id
  where m.partition_id = partition and m.message_offset = place;
  if not found then
    -- retention has removed it, and the handler's work must be committed all the same
    return;
  end if;
  insert into "lockstep".message_archive (tenant, queue_name, partition_name, partition_id, message_offset, consumer_group, message_id,
    transaction_id, trace_id, producer_sub, headers, encrypted, payload, message_created_at)
  values (settled.tenant, settled.queue, settled.partition_name, partition, place, settled_by, settled.message_id, settled.transaction_id,
    settled.trace_id, settled.producer_sub, settled.headers, settled.encrypted, settled.payload, settled.created_at);
end $$;
CREATE FUNCTION lockstep.bundle_of(headers text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    select left(split_part(split_part(replace(headers, '": "', '":"'), '"lockstep-bundle":"', 2), '"', 1), 129)
$$;
CREATE FUNCTION lockstep.cancel_timer(queue text, timer_key text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_variable
begin
    if current_setting('citus.version', true) is not null then
        perform "lockstep".refuse_if_distributed();
    end if;
    if coalesce(queue, '') = '' or coalesce(timer_key, '') = '' then
        raise exception 'queue and timer_key are required' using errcode = '22023';
    end if;
    perform "lockstep".require_right('write-only', queue);
    delete from "lockstep".timer t
    where t.tenant = '00000000-0000-0000-0000-000000000001' and t.queue_name = queue and t.timer_key = timer_key;
    return found;
end $$;
CREATE FUNCTION lockstep.claim_idempotency_keys(owner uuid, keys text[], waits boolean) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
    hash bigint;
begin
    for hash in select hashtextextended(owner || ' ' || key, 1) from unnest(keys) key loop
        if waits then
            perform pg_advisory_xact_lock(hash);
        elsif not pg_try_advisory_xact_lock(hash) then
            raise exception 'a call with this Idempotency-Key is running' using errcode = 'LK001';
        end if;
    end loop;
    if exists (select from "lockstep".kept_response r where r.tenant = owner and r.key = any (keys) and r.expires_at > clock_timestamp()) then
        raise exception 'a call with this Idempotency-Key has a response' using errcode = 'LK001';
    end if;
end $$;
CREATE FUNCTION lockstep.close_ack_gate(queue text, consumer_group text) RETURNS void
    LANGUAGE plpgsql
    SET lock_timeout TO '900ms'
    AS $$
declare
    gate bigint := "lockstep".ack_gate(queue, consumer_group);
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
CREATE FUNCTION lockstep.close_open_message(in_partition bigint, in_group text, in_offset bigint, in_lease uuid) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    delete from "lockstep".open_message o
    where o.partition_id = in_partition and o.consumer_group = in_group and o.message_offset = in_offset and o.lease_id = in_lease;
    return found;
end $$;
CREATE FUNCTION lockstep.complete_in_order(token uuid, in_partition bigint, in_group text, previous bigint[], offsets bigint[]) RETURNS integer
    LANGUAGE plpgsql
    AS $$
declare
    held record;
    keeps_lease boolean;
    settled int := 0;
begin
    select c.ctid as place, c.xmin as writer, c.committed, c.total_consumed, c.attempt_offset, c.lease_start, c.lease_end, c.lease_until,
        c.lease_matches
    into held
    from "lockstep".cursor c
    where c.partition_id = in_partition and c.consumer_group = in_group and c.lease_id = token
    order by c.era desc limit 1
    for update;
    if (held.lease_until > clock_timestamp()) is not true then
        if held.lease_until is null then
            return null;
        -- After an earlier ack of this transaction, nobody could extend the lease or take it over. A writer that is still running and
        -- whose row is visible is a subtransaction of this one.
        elsif held.writer <> pg_current_xact_id()::xid and not "lockstep".is_held_by(held.writer) then
            return 0;
        end if;
    end if;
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
            update "lockstep".cursor c
            set committed = held.committed, total_consumed = held.total_consumed, attempt_offset = held.attempt_offset,
                last_consumed_at = statement_timestamp(), not_before = null
            where c.ctid = held.place;
        else
            update "lockstep".cursor c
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
    return settled;
end $$;
CREATE FUNCTION lockstep.complete_leased(token uuid, in_partition bigint, in_group text, previous bigint[], offsets bigint[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
    in_queue bigint;
    settled int;
    message bigint;
    is_live boolean;
    acked text;
begin
    select q.id, pg_advisory_xact_lock_shared("lockstep".ack_gate(q.name, null)),
        pg_advisory_xact_lock_shared("lockstep".ack_gate(null, in_group)), pg_advisory_xact_lock_shared("lockstep".ack_gate(q.name, in_group))
    into in_queue
    from "lockstep".queue q
    where q.id = (select p.queue_id from "lockstep".partition p where p.id = in_partition order by p.era desc limit 1)
        -- with =, a plan that was made for few queues could read all those of the tenant
        and q.tenant is not distinct from '00000000-0000-0000-0000-000000000001';
    -- a token of version 7 was given for open messages; any other goes to them if its queue becomes a work queue
    settled := case when not found then 0
        when get_byte(uuid_send(token), 6) >> 4 <> 7 then "lockstep".complete_in_order(token, in_partition, in_group, previous, offsets) end;
    if settled is null then
        foreach message in array offsets loop
            -- The clock is read once the row is locked. From here on the lock keeps the message, whatever the lease says.
            delete from "lockstep".open_message o
            where o.partition_id = in_partition and o.consumer_group = in_group and o.message_offset = message and o.lease_id = token
            returning o.due_at > clock_timestamp() into is_live;
            if is_live is not true then
                perform "lockstep".refuse_lost_lease(in_partition, message);
            end if;
        end loop;
    elsif settled < cardinality(offsets) then
        perform "lockstep".refuse_lost_lease(in_partition, offsets[settled + 1]);
    end if;
    -- by this row a node counts the acks that have committed, and wakes waiting pops
    insert into "lockstep".intake (queue_id, acked_partition, acked_group, acks)
    select in_queue, in_partition, in_group, cardinality(offsets) from "lockstep".intake_limit l where l.public_consumes;
    if not found then
        -- Only now, because the error names the queue: a receipt that is made up must not get that far. The error undoes the ack.
        perform "lockstep".require_right('consume', (select q.name from "lockstep".queue q where q.id = in_queue));
        insert into "lockstep".intake (queue_id, acked_partition, acked_group, acks)
        values (in_queue, in_partition, in_group, cardinality(offsets));
    end if;
    acked := set_config('lockstep.acked_queues',
        concat(replace(current_setting('lockstep.acked_queues', true), concat('<', in_queue, '>'), ''), '<', in_queue, '>'), true);
end $$;
CREATE FUNCTION lockstep.count_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    new.changes := old.changes + 1;
    new.era := new.changes / 32;
    return new;
end $$;
CREATE FUNCTION lockstep.create_partitions(owner uuid, queues text[], names text[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
    missing record;
begin
    for missing in
        select q.id as queue_id, a.name
        from unnest(queues, names) as a (queue, name)
        cross join lateral (select o.id from "lockstep".queue o where o.tenant = owner and o.name = a.queue offset 0) q
        where not exists (select from "lockstep".partition p where p.queue_id = q.id and p.name = a.name offset 0)
        order by q.id, a.name collate "C"
    loop
        insert into "lockstep".partition (queue_id, name) values (missing.queue_id, missing.name);
    end loop;
end $$;
CREATE FUNCTION lockstep.drop_open_messages() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from "lockstep".open_message o where o.partition_id = old.partition_id and o.consumer_group = old.consumer_group;
    return null;
end $$;
CREATE FUNCTION lockstep.estimated_rows(counted regclass) RETURNS bigint
    LANGUAGE sql STABLE
    AS $$ select reltuples::bigint from pg_class where oid = counted $$;
CREATE FUNCTION lockstep.first_offset_since(partition bigint, log_start bigint, next_offset bigint, instant timestamp with time zone) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
declare
    low bigint := log_start;
    high bigint := next_offset;
    best bigint := greatest(log_start, next_offset);
    middle bigint;
    place bigint;
    created timestamptz;
begin
    while low < high loop
        middle := low + (high - low) / 2;
        select m.message_offset, m.created_at into place, created from "lockstep".message m
        where m.partition_id = partition and m.message_offset >= middle and m.message_offset < high
        order by m.message_offset limit 1;
        if created < instant then
            low := place + 1;
        else
            best := coalesce(place, best);
            high := middle;
        end if;
    end loop;
    return best;
end $$;
CREATE FUNCTION lockstep.free_cursor_key() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from "lockstep".cursor_key k where k.partition_id = old.partition_id and k.consumer_group = old.consumer_group;
    return null;
end $$;
CREATE FUNCTION lockstep.free_partition_key() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from "lockstep".partition_key k where k.queue_id = old.queue_id and k.name = old.name;
    return null;
end $$;
CREATE FUNCTION lockstep.free_partition_number() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from "lockstep".partition_number n where n.id = old.id;
    return null;
end $$;
CREATE FUNCTION lockstep.grant_queue(permission text, pattern text, grantee text) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
    perform "lockstep".set_right(permission, pattern, grantee, true);
    if strpos(left(pattern, -1), '*') > 0 then
        raise warning 'a * is special only at the end of a pattern; elsewhere in % it matches only a *', quote_literal(pattern);
    end if;
end $$;
CREATE FUNCTION lockstep.is_held_by(holder xid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
declare
    near bigint := pg_snapshot_xmax(pg_current_snapshot())::text;
    whole xid8 := greatest(0, near + (holder::text::bigint - near)::bit(32)::int)::text;
begin
    return whole is distinct from pg_current_xact_id_if_assigned() and pg_xact_status(whole) is not distinct from 'in progress';
exception when invalid_parameter_value then
    return false;
end $$;
CREATE FUNCTION lockstep.is_plain_push(queue text, body text, partition text, transaction_id text) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select queue <> '' and octet_length(body) between 2 and 1994 and strpos(body, E'\\u') = 0
        and octet_length(concat(queue, partition, transaction_id)) <= 404
$$;
CREATE FUNCTION lockstep.is_receipt(part text[]) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    select part[6] is not null and part[1]::uuid is not null
        and part[5]::bigint = (7 * (part[2]::bigint % 9973) + 11 * ((part[3]::bigint + 1) % 9973) + 13 * (part[4]::bigint % 9973)
            + octet_length(array_to_string(part[6:], '.'))) % 9973
$$;
CREATE FUNCTION lockstep.keep_partition(partition bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
    perform from "lockstep".partition p where p.id = partition order by p.era desc limit 1 for key share;
    return found;
end $$;
CREATE FUNCTION lockstep.lock_for_migration(name regclass) RETURNS void
    LANGUAGE plpgsql
    SET lock_timeout TO '2min'
    AS $$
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
CREATE FUNCTION lockstep.missing_indexes(OUT name text, OUT of_table regclass, OUT definition text) RETURNS SETOF record
    LANGUAGE sql STABLE
    AS $$
    select w.name, ('"lockstep".' || w.of_table)::regclass, w.definition
    from (select 'timer_waiting', 'timer', '((message_id::text collate "C")) where waits_for is not null'
          union all
          select t.name || '_bundle', t.name,
              '(("lockstep".bundle_of(headers) collate "C")' || t.rest || ') where strpos(headers, ''"lockstep-bundle"'') > 0'
          from (values ('timer', ''), ('delayed_message', ''), ('dead_letter', ''), ('message', ', (-partition_id), (-message_offset)'))
              as t (name, rest)) as w (name, of_table, definition)
    where not exists (select from pg_index i where i.indexrelid = to_regclass('"lockstep".' || w.name) and i.indisvalid)
$$;
CREATE FUNCTION lockstep.missing_optional_indexes(OUT name text, OUT of_table regclass, OUT definition text) RETURNS SETOF record
    LANGUAGE sql STABLE
    AS $$
    select w.name, ('"lockstep".' || w.of_table)::regclass, w.definition
    from (values
        ('timer_awaited_bundle', 'timer', '(((waits_for ->> ''bundle'') collate "C")) where waits_for ->> ''bundle'' is not null'),
        ('buffered_message_bundle', 'buffered_message',
            '(("lockstep".bundle_of(headers) collate "C")) where strpos(headers, ''"lockstep-bundle"'') > 0'),
        ('intake_bundle', 'intake',
            '((coalesce(left(options #>> ''{headers,lockstep-bundle}'', 129), "lockstep".bundle_of(headers)) collate "C"),'
            ' (-queue_id), (-id)) where options #>> ''{headers,lockstep-bundle}'' is not null'
            ' or strpos(headers, ''"lockstep-bundle"'') > 0'),
        ('message_not_for_all', 'message', '(partition_id, message_offset) where only_group is not null')) as w (name, of_table, definition)
    where not exists (select from pg_index i where i.indexrelid = to_regclass('"lockstep".' || w.name) and i.indisvalid)
$$;
CREATE FUNCTION lockstep.options_fault(options jsonb, max_headers bigint, max_header_bytes bigint) RETURNS text
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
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
end $_$;
CREATE FUNCTION lockstep.payload_fault(payload text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE
    AS $$
declare
    -- without escaped backslashes and quotes
    plain text := replace(replace(payload, E'\\\\', '_'), E'\\"', '_');
begin
    if strpos(plain, E'\\u') > 0 and regexp_replace(plain, E'\\\\ud[89ab]..\\\\ud[c-f]..', '_', 'gi') ~* E'\\\\ud[89a-f]' then
        return 'the payload holds half of a surrogate pair, which is no Unicode text';
    end if;
    if octet_length(plain) - octet_length(replace(replace(plain, '[', ''), '{', '')) > 997 then
        if (select max(depth) > 997 from (
                select sum(case when bracket in ('[', '{') then 1 else -1 end) over (order by place) as depth
                from string_to_table(regexp_replace(plain, '"[^"]*"|[^][{}"]+', '', 'g'), null) with ordinality as b (bracket, place)) d)
        then
            return 'the payload nests more than 997 levels of arrays and objects';
        end if;
    end if;
    return null;
end $$;
CREATE FUNCTION lockstep.payload_text(payload anyelement) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$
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
CREATE FUNCTION lockstep.push(queue text, payload anycompatible, partition text DEFAULT NULL::text, transaction_id text DEFAULT NULL::text, options jsonb DEFAULT NULL::jsonb) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_variable
declare
    -- Like payload_text, concat runs no cast of the caller's. The two differ only for null and for booleans.
    body text := case when queue is not null then concat(payload) end;
    queue_id bigint;
begin
    if "lockstep".is_plain_push(queue, body, partition, transaction_id) and current_setting('citus.version', true) is null then
        insert into "lockstep".intake (queue_id, partition_name, transaction_id, payload, options, producer)
        select id, coalesce(nullif(partition, ''), 'Default'), transaction_id, body, options, session_user
        from "lockstep".queue_for_plain_push(queue, options) id;
        -- the cast raises the error for a payload that is no JSON
        if found and body::json is not null then
            return;
        end if;
    elsif body is null or octet_length(body) < 2 then
        if queue is null and pg_typeof(payload) = 'text[]'::regtype then
            if array_ndims(payload) = 2 and array_length(payload, 1) = 5 then
                if current_setting('citus.version', true) is not null then
                    perform "lockstep".refuse_if_distributed();
                end if;
                body := "lockstep".push_batch(payload);
                return;
            end if;
        end if;
        body := "lockstep".payload_text(payload);
    end if;
    partition := coalesce(nullif(partition, ''), 'Default');
    queue_id := "lockstep".accepting_queue(queue, body, partition, transaction_id, options, true);
    insert into "lockstep".intake (queue_id, partition_name, transaction_id, payload, options, producer)
    values (queue_id, partition, transaction_id, body, nullif(options, 'null'), session_user);
end $$;
CREATE FUNCTION lockstep.push_batch(batch text[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
    insert into "lockstep".intake (queue_id, partition_name, transaction_id, payload, options, producer)
    select coalesce(
            -- one look-up serves all that are like the first
            case when a.queue = batch[1][1] and a.options is not distinct from batch[5][1]::jsonb
                    and "lockstep".is_plain_push(a.queue, a.body, a.partition, a.transaction_id)
                then (select id from "lockstep".queue_for_plain_push(batch[1][1], batch[5][1]::jsonb) id) end,
            "lockstep".accepting_queue(a.queue, a.body, a.partition, a.transaction_id, a.options, true)),
        a.partition, a.transaction_id, a.body::json::text, nullif(a.options, 'null'), session_user
    from (select batch[1][i], batch[2][i], coalesce(nullif(batch[3][i], ''), 'Default'), batch[4][i], batch[5][i]::jsonb
          from generate_subscripts(batch, 2) i offset 0) a (queue, body, partition, transaction_id, options);
end $$;
CREATE FUNCTION lockstep.queue_for_plain_push(queue text, options jsonb) RETURNS SETOF bigint
    LANGUAGE sql STABLE
    AS $$
    select q.id from "lockstep".queue q
    where q.tenant = '00000000-0000-0000-0000-000000000001' and q.name = queue and not q.encryption_enabled
        and (q.xmax = '0' or current_setting('transaction_isolation') = 'read committed')
        and not exists (select from "lockstep".intake_refusal)
        and (select (l.public_writes or "lockstep".require_right('write-only', queue) is not null) and l.payload_bytes >= 1994
                 and (options is null or "lockstep".options_fault(options, l.headers, l.header_bytes) is null)
             from "lockstep".intake_limit l)
$$;
CREATE FUNCTION lockstep.queue_has_version(in_queue bigint, in_place tid, in_version xid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $$
begin
    perform from "lockstep".queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue;
    return found;
end $$;
CREATE FUNCTION lockstep.refresh_rights() RETURNS text[]
    LANGUAGE plpgsql
    AS $$
declare
    stale "lockstep".role_right[];
begin
    -- the workers of Citus have other ids
    begin
        perform "lockstep".refuse_if_distributed() where current_setting('citus.version', true) is not null;
    exception when feature_not_supported then
        return '{}';
    end;
    if not exists (select from "lockstep".role_right r where "lockstep".role_name(r.role_id) is distinct from r.role_name) then
        return '{}';
    end if;
    lock table "lockstep".role_right in share row exclusive mode;
    -- not an update, because two roles may have swapped their names
    with gone as (delete from "lockstep".role_right r where "lockstep".role_name(r.role_id) is distinct from r.role_name returning r)
    select array_agg(gone.r) into stale from gone;
    insert into "lockstep".role_right (permission, pattern, role_name)
    select s.permission, s.pattern, "lockstep".role_name(s.role_id) from unnest(stale) s where "lockstep".role_name(s.role_id) is not null
    on conflict do nothing;
    return array(select distinct s.role_name from unnest(stale) s where "lockstep".role_name(s.role_id) is null order by 1);
end $$;
CREATE FUNCTION lockstep.refuse_commit() RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
    raise exception 'a transaction that holds a message is committed by its worker alone' using errcode = '2D000';
end $$;
CREATE FUNCTION lockstep.refuse_if_distributed() RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
    if exists (select from pg_trigger t where t.tgrelid = '"lockstep".intake'::regclass and t.tgfoid::regproc::text like '%citus%') then
        raise exception 'the SQL functions of Lockstep do not work in a schema that Citus distributes'
            using errcode = "lockstep".state_of_unsupported();
    end if;
end $$;
CREATE FUNCTION lockstep.refuse_lost_lease(in_partition bigint, in_offset bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
    raise exception 'the lease is lost or has expired, or the message is settled' using errcode = 'LK002',
        detail = format('It is the message at the offset %s of the partition %s.', in_offset, in_partition);
end $$;
CREATE FUNCTION lockstep.refuse_unsettled_claim() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    if (select c.lease_until from "lockstep".cursor c where c.partition_id = new.partition_id and c.consumer_group = new.consumer_group
            order by c.era desc limit 1) = 'infinity' then
        raise exception 'a transaction that holds a message is committed by its worker alone' using errcode = '2D000';
    end if;
    return null;
end $$;
CREATE FUNCTION lockstep.renew_lease(partition bigint, owner text, token uuid, seconds bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
declare
    place tid;
    until timestamptz;
    now timestamptz;
begin
    select c.ctid, case when c.lease_id = token then c.lease_until end into place, until
    from (select v.ctid as place from "lockstep".cursor v where v.partition_id = partition and v.consumer_group = owner
          order by v.era desc limit 1) newest
    join "lockstep".cursor c on c.ctid = newest.place
    for no key update of c skip locked;
    if not found then
        return null;
    end if;
    now := clock_timestamp();
    if until is null or until <= now then
        return false;
    end if;
    update "lockstep".cursor c set lease_until = greatest(until, now + make_interval(secs => seconds)) where c.ctid = place;
    return true;
end $$;
CREATE FUNCTION lockstep.replace_intake_limit() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from "lockstep".intake_limit where id = new.id;
    return new;
end $$;
CREATE FUNCTION lockstep.replace_switch() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from "lockstep".system_switch where name = new.name;
    return new;
end $$;
CREATE FUNCTION lockstep.require_right(permission text, queue text) RETURNS void
    LANGUAGE plpgsql
    AS $$
#variable_conflict use_variable
begin
    if exists (select from "lockstep".intake_limit l
               where l.id and case permission when 'consume' then l.public_consumes else l.public_writes end)
        or pg_has_role(session_user, current_user, 'usage') then
        return;
    end if;
    -- -1 stands for the name, and the other numbers for its prefixes. With constant bounds PostgreSQL keeps one plan for all names.
    if not exists (select from (select generate_series(-1, 411) as length) p
                   cross join lateral (
                       select r.role_id from "lockstep".role_right r
                       where r.permission = permission
                           and r.pattern = case when p.length < 0 then queue else left(queue, p.length) || '*' end offset 0) r
                   where p.length <= octet_length(queue) and (r.role_id = 0 or pg_has_role(session_user, r.role_id, 'usage'))) then
        raise exception 'the database role % lacks the right % on the queue %', quote_literal(session_user), permission,
            quote_literal(left(queue, 411)) using errcode = '42501', hint = 'Lockstep''s database user gives it with grant_queue.';
    end if;
end $$;
CREATE FUNCTION lockstep.require_rows(expected bigint, changed bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
    if changed < expected then
        raise exception 'another transaction created a row meanwhile' using errcode = '40001';
    end if;
    return true;
end $$;
CREATE FUNCTION lockstep.retention_age(enabled boolean, retention bigint, completed bigint, waiting bigint) RETURNS interval
    LANGUAGE sql IMMUTABLE
    AS $$
    select make_interval(secs => least(
        case when waiting > 0 then least(waiting, 3155760000) end,
        case when enabled and retention > 0 then least(retention, 3155760000) end,
        case when enabled and completed > 0 then least(completed, 3155760000) end))
$$;
CREATE FUNCTION lockstep.revoke_queue(permission text, pattern text, grantee text) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
    if not "lockstep".set_right(permission, pattern, grantee, false) then
        raise warning 'nothing is revoked: % was not given % on %', quote_literal(grantee), permission, quote_literal(pattern)
            using errcode = '01006', hint = 'Name a row of the view queue_rights.';
    end if;
end $$;
CREATE FUNCTION lockstep.role_id(name text) RETURNS oid
    LANGUAGE plpgsql IMMUTABLE
    AS $$
begin
    return case when name = 'public' then 0 else pg_catalog.to_regrole(pg_catalog.quote_ident(name))::oid end;
end $$;
CREATE FUNCTION lockstep.role_name(id oid) RETURNS text
    LANGUAGE sql STABLE
    AS $$
    select case when id = 0 then 'public' else (select r.rolname::text from pg_catalog.pg_roles r where r.oid = id) end
$$;
CREATE FUNCTION lockstep.set_right(permission text, pattern text, grantee text, is_granted boolean) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
#variable_conflict use_variable
begin
    if current_setting('citus.version', true) is not null then
        perform "lockstep".refuse_if_distributed();
    end if;
    if coalesce(permission, '') not in ('write-only', 'consume') then
        raise exception 'the right is write-only or consume, not %', quote_nullable(left(permission, 100)) using errcode = '22023';
    elsif coalesce(pattern, '') = '' or octet_length(pattern) - (right(pattern, 1) = '*')::int > 411 then
        raise exception 'the pattern is the name of a queue, or a prefix and *; either has at most 411 bytes' using errcode = '22023';
    elsif grantee is null or "lockstep".role_name("lockstep".role_id(grantee)) is distinct from grantee then
        raise exception 'there is no role %', quote_nullable(left(grantee, 100)) using errcode = '42704';
    end if;
    lock table "lockstep".role_right in share row exclusive mode;
    perform "lockstep".refresh_rights();
    if grantee = 'public' and pattern = '*' and permission = 'consume' then
        update "lockstep".intake_limit l set public_consumes = is_granted where l.public_consumes <> is_granted;
    elsif grantee = 'public' and pattern = '*' then
        update "lockstep".intake_limit l set public_writes = is_granted where l.public_writes <> is_granted;
    elsif is_granted then
        insert into "lockstep".role_right (permission, pattern, role_name) values (permission, pattern, grantee) on conflict do nothing;
    else
        delete from "lockstep".role_right r where r.permission = permission and r.pattern = pattern and r.role_name = grantee;
    end if;
    return found;
end $$;
CREATE FUNCTION lockstep.set_timer(queue text, timer_key text, delay_ms bigint, payload anycompatible, partition text DEFAULT NULL::text, transaction_id text DEFAULT NULL::text, options jsonb DEFAULT NULL::jsonb) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_variable
declare
    body text := "lockstep".payload_text(payload);
    given jsonb := coalesce(nullif(options, 'null'), '{}');
    after jsonb := nullif(given -> 'after', 'null');
    called_at timestamptz := clock_timestamp();
    deliver_at timestamptz := least(called_at + least(greatest(delay_ms, 0), 253402300800000)::float8 * interval '1 millisecond',
        '9999-12-31 23:59:59.999999+00');
    random_id text := replace(gen_random_uuid()::text, '-', '');
    -- of version 7, which begins with the time for which the message is planned
    message_id uuid := lpad(to_hex(floor(extract(epoch from deliver_at) * 1000)::bigint), 12, '0') || '7' || substr(random_id, 14);
    queue_id bigint;
    has_set_timer boolean := current_setting('lockstep.has_set_timer', true) is not distinct from 'yes';
    rounded_at timestamptz;
    is_repeat boolean;
    fault text := case
        when coalesce(timer_key, '') = '' then 'timer_key is required'
        when octet_length(timer_key) > 2048 then 'timer_key has more than 2048 bytes'
        when delay_ms is null then 'delay_ms is required'
        when partition = '' or transaction_id = '' then 'partition and transaction_id must not be empty; leave them out instead'
        when starts_with(partition collate "C", '{"') then 'the fifth argument is the partition; write options => before the options'
        when jsonb_typeof(given) <> 'object' then 'options must be an object'
        when given - array['headers', 'after', 'traceparent'] <> '{}' then 'a timer has the options headers, after and traceparent'
        when after is not null then "lockstep".after_fault(after, queue, given -> 'headers') end;
begin
    if fault is not null then
        raise exception '%', fault using errcode = '22023';
    end if;
    queue_id := "lockstep".accepting_queue(queue, body, coalesce(partition, 'Default'), transaction_id, given - 'after', false);
    if after is not null then
        perform "lockstep".require_right('consume', q.name) from jsonb_array_elements_text(after -> 'queues') q (name);
    end if;
    if exists (select from "lockstep".system_switch s where s.name = 'timers_schedule' and not s.is_on) then
        raise exception 'an operator has paused the setting of timers' using errcode = '55000';
    elsif after is not null or nullif(given -> 'headers', 'null') <> '{}' then
        if exists (select from "lockstep".system_switch s
                   where s.is_on and (s.name = 'older_nodes' or after is not null and s.name in ('format_3_nodes', 'format_4_nodes'))) then
            raise exception 'this timer cannot be set until all nodes are upgraded' using errcode = '55000';
        elsif after is not null and exists (select from "lockstep".missing_indexes()) then
            raise exception 'bundles cannot be used until a node has built their indexes' using errcode = '55000';
        end if;
    end if;
    if has_set_timer then
        -- each key has its own instants, so the index of due times finds neither other timers nor older versions of this one
        rounded_at := least(date_bin('100 ms', deliver_at, timestamptz 'epoch' + hashtext(timer_key) * interval '1 microsecond')
            + interval '100 ms', '9999-12-31 23:59:59.999999+00');
        if current_setting('lockstep.has_repeated_timer', true) = 'yes' then
            perform from "lockstep".timer t
            where t.due_at = rounded_at and t.updated_at >= transaction_timestamp() and not t.encrypted
                and (t.tenant, t.queue_name, t.timer_key, t.partition_name, t.transaction_id, t.payload, t.headers, t.producer_sub,
                     t.waits_for, t.trace_context)
                    is not distinct from
                    ('00000000-0000-0000-0000-000000000001', queue, timer_key, coalesce(partition, 'Default'),
                     coalesce(transaction_id, t.message_id::text), convert_to(body, 'UTF8'), nullif(given ->> 'headers', '{}'),
                     session_user::text, after, given ->> 'traceparent')
            for no key update;
            if found then
                return;
            end if;
        end if;
    end if;
    insert into "lockstep".timer as t (tenant, queue_name, timer_key, partition_name, deliver_at, due_at, transaction_id, message_id, payload,
        headers, producer_sub, waits_for, trace_context, created_at, updated_at)
    values ('00000000-0000-0000-0000-000000000001', queue, timer_key, coalesce(partition, 'Default'), deliver_at, deliver_at,
        coalesce(transaction_id, message_id::text), message_id, convert_to(body, 'UTF8'), nullif(given ->> 'headers', '{}'), session_user,
        after, given ->> 'traceparent', called_at, called_at)
    on conflict on constraint timer_pkey do update
    set partition_name = excluded.partition_name,
        (deliver_at, due_at) = (select a.instant, a.instant from (values (case
            when has_set_timer and t.updated_at >= transaction_timestamp()
                and (t.deliver_at - t.updated_at) - (deliver_at - called_at) between interval '0' and interval '100 ms'
            then rounded_at else deliver_at end)) a (instant)),
        transaction_id = excluded.transaction_id, message_id = excluded.message_id, payload = excluded.payload, encrypted = false,
        headers = excluded.headers, producer_sub = excluded.producer_sub, waits_for = excluded.waits_for,
        trace_context = excluded.trace_context, attempts = 0, last_error = null, updated_at = excluded.updated_at
    returning t.due_at = rounded_at into is_repeat;
    if is_repeat then
        fault := set_config('lockstep.has_repeated_timer', 'yes', true);
    end if;
    -- tells a node of the commit, which may come long after the timer's time
    if not has_set_timer then
        insert into "lockstep".intake (queue_id, pushed_at, acks) values (queue_id, called_at, 0);
        fault := set_config('lockstep.has_set_timer', 'yes', true);
    end if;
end $$;
CREATE FUNCTION lockstep.skip_row() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ begin return null; end $$;
CREATE FUNCTION lockstep.state_of_unsupported() RETURNS text
    LANGUAGE sql
    AS $$
    select case when starts_with(current_query(), '/* lockstep-client */') then 'LK005' else '0A000' end
$$;
CREATE FUNCTION lockstep.take_cursor_key() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into "lockstep".cursor_key (partition_id, consumer_group) values (new.partition_id, new.consumer_group)
    on conflict (partition_id, consumer_group) do nothing;
    if found then
        return new;
    end if;
    return null;
end $$;
CREATE FUNCTION lockstep.take_next_message(in_queue bigint, in_place tid, in_version xid, in_partition bigint, in_group text, in_max_age_s bigint, OUT partition text, OUT next_offset bigint, OUT message_offset bigint, OUT message_id uuid, OUT transaction_id text, OUT payload text, OUT created_at timestamp with time zone, OUT encrypted boolean, OUT trace_id uuid, OUT producer_sub text, OUT trace_context text, OUT headers text) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
declare
    place tid;
    wanted bigint;
begin
    select c.ctid, c.committed + 1 into place, wanted
    from "lockstep".cursor c
    where c.ctid = (select v.ctid from "lockstep".cursor v where v.partition_id = in_partition and v.consumer_group = in_group
                    order by v.era desc limit 1)
        and c.scanned is null and c.lease_id is null and c.not_before is null and c.attempt_offset is distinct from c.committed + 1
    for no key update skip locked;
    if not found then
        return;
    end if;
    -- each of these statements sees what was committed before the cursor was locked
    perform from "lockstep".reservation r
    where r.partition_id = in_partition and r.consumer_group = in_group and r.until > statement_timestamp();
    if found then
        return;
    end if;
    perform from "lockstep".queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue;
    if found and in_group <> '__QUEUE_MODE__' then
        perform from "lockstep".consumer_group g
        where g.queue_id = in_queue and g.name = in_group and not g.conflation and g.message_filter is null;
    end if;
    if not found then
        return;
    end if;
    select p.name, case when p.queue_id = in_queue and p.log_start <= wanted then p.next_offset end into partition, next_offset
    from "lockstep".partition p where p.id = in_partition order by p.era desc limit 1;
    if next_offset is null then
        return;
    end if;
    select m.message_id, m.transaction_id, m.payload, m.created_at, m.encrypted, m.trace_id, m.producer_sub, m.trace_context, m.headers
    into message_id, transaction_id, payload, created_at, encrypted, trace_id, producer_sub, trace_context, headers
    from "lockstep".message m
    where m.partition_id = in_partition and m.message_offset = wanted and m.only_group is null and m.expires_at is null;
    if not found or created_at < statement_timestamp() - make_interval(secs => in_max_age_s) then
        return;
    end if;
    update "lockstep".cursor c
    set committed = wanted, total_consumed = c.total_consumed + 1, attempt_offset = wanted, attempt_count = 1, expired_offset = null,
        retries_used = 0, last_consumed_at = statement_timestamp()
    where c.ctid = place;
    if found then
        message_offset := wanted;
    end if;
end $$;
CREATE FUNCTION lockstep.take_partition_key() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into "lockstep".partition_key (queue_id, name) values (new.queue_id, new.name) on conflict (queue_id, name) do nothing;
    if found then
        return new;
    end if;
    return null;
end $$;
CREATE FUNCTION lockstep.take_partition_number() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into "lockstep".partition_number (id) values (new.id);
    return null;
end $$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE lockstep.audit_entry (
    id bigint NOT NULL,
    tenant uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    author text,
    address text,
    action text NOT NULL,
    subject text,
    status integer NOT NULL,
    detail text
);
ALTER TABLE lockstep.audit_entry ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.audit_entry_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.buffered_message (
    id bigint NOT NULL,
    tenant uuid NOT NULL,
    queue_name text NOT NULL COLLATE pg_catalog."C",
    partition_name text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    trace_id uuid,
    producer_sub text,
    trace_context text,
    encrypted boolean DEFAULT false NOT NULL,
    payload text NOT NULL,
    buffered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    headers text,
    priority smallint,
    expires_at timestamp with time zone,
    due_at timestamp with time zone,
    pushed_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
ALTER TABLE lockstep.buffered_message ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.buffered_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.consumer_group (
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    mode text NOT NULL,
    start_at timestamp with time zone NOT NULL,
    conflation boolean DEFAULT false NOT NULL,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    message_filter text,
    expiry_header text,
    description text,
    first_start_at timestamp with time zone,
    CONSTRAINT consumer_group_mode_check CHECK ((mode = ANY (ARRAY['all'::text, 'new'::text, 'timestamp'::text])))
);
CREATE TABLE lockstep.cursor (
    partition_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    committed bigint NOT NULL,
    lease_id uuid,
    lease_start bigint,
    lease_end bigint,
    lease_until timestamp with time zone,
    lease_acquired_at timestamp with time zone,
    released_lease_id uuid,
    released_from bigint,
    released_to bigint,
    retries_used bigint DEFAULT 0 NOT NULL,
    attempt_offset bigint,
    attempt_count integer DEFAULT 0 NOT NULL,
    expired_offset bigint,
    expired_count integer,
    not_before timestamp with time zone,
    metadata text,
    total_consumed bigint DEFAULT 0 NOT NULL,
    last_consumed_at timestamp with time zone,
    changes bigint DEFAULT 0 NOT NULL,
    era bigint DEFAULT 0 NOT NULL,
    scanned bigint,
    ahead bigint,
    next_due timestamp with time zone,
    lease_matches bigint[],
    start_offset bigint,
    seek_offset bigint
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY lockstep.cursor REPLICA IDENTITY FULL;
CREATE TABLE lockstep.cursor_key (
    partition_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE lockstep.dead_letter (
    id uuid NOT NULL,
    queue_id bigint NOT NULL,
    partition_id bigint NOT NULL,
    message_offset bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    trace_id uuid,
    producer_sub text,
    payload text NOT NULL,
    message_created_at timestamp with time zone NOT NULL,
    error text NOT NULL,
    reason text GENERATED ALWAYS AS (COALESCE(NULLIF("left"(btrim(regexp_replace(regexp_replace(regexp_replace(regexp_replace("left"(error, 1000), '[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}|\y[[:xdigit:]]{20,}\y'::text, '<id>'::text, 'g'::text), '\y\d{4}-\d{2}-\d{2}([T ][\d:.]+(Z|[+-]\d{2}:?\d{2})?)?'::text, '<date>'::text, 'g'::text), '\y\d+\y'::text, '<n>'::text, 'g'::text), '\s+'::text, ' '::text, 'g'::text)), 120), ''::text), '(no message)'::text)) STORED NOT NULL,
    detail text,
    skip_reason text,
    retry_count bigint NOT NULL,
    failed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    headers text,
    priority smallint,
    replay_of text
);
CREATE TABLE lockstep.delayed_message (
    partition_id bigint NOT NULL,
    due_at timestamp with time zone NOT NULL,
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    trace_id uuid,
    producer_sub text,
    trace_context text,
    headers text,
    priority smallint,
    expires_at timestamp with time zone,
    encrypted boolean NOT NULL,
    payload text NOT NULL,
    pushed_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.delivery_limit (
    queue_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    limit_key text NOT NULL COLLATE pg_catalog."C",
    partition_ids bigint[],
    groups text[],
    full_at timestamp with time zone NOT NULL,
    changes bigint DEFAULT 0 NOT NULL,
    era bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY lockstep.delivery_limit REPLICA IDENTITY FULL;
CREATE UNLOGGED TABLE lockstep.disk_reserve (
    page integer NOT NULL,
    filler character varying(420) NOT NULL
)
WITH (fillfactor='10', autovacuum_enabled='false');
ALTER TABLE ONLY lockstep.disk_reserve REPLICA IDENTITY FULL;
CREATE TABLE lockstep.disk_state (
    id boolean NOT NULL,
    full_at_weight bigint,
    CONSTRAINT disk_state_id_check CHECK (id)
);
CREATE TABLE lockstep.dropped_partition (
    partition_id bigint NOT NULL
);
CREATE TABLE lockstep.failed_attempt (
    partition_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    message_offset bigint NOT NULL,
    attempt bigint NOT NULL,
    error text,
    detail text,
    failed_at timestamp with time zone NOT NULL,
    later_offsets bigint[],
    later_errors text[]
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.filter_verdict (
    queue_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    partition_id bigint NOT NULL,
    first_offset bigint NOT NULL,
    end_offset bigint NOT NULL,
    matches bigint[] NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE lockstep.former_filter (
    queue_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    replaced_at timestamp with time zone NOT NULL,
    message_filter text NOT NULL
);
CREATE TABLE lockstep.groupless_queue (
    queue_id bigint NOT NULL
);
ALTER TABLE ONLY lockstep.groupless_queue REPLICA IDENTITY FULL;
CREATE TABLE lockstep.intake (
    id bigint NOT NULL,
    writer xid8 DEFAULT pg_current_xact_id() NOT NULL,
    queue_id bigint NOT NULL,
    partition_name text COLLATE pg_catalog."C",
    transaction_id text,
    payload text,
    options jsonb,
    producer text,
    pushed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    acked_partition bigint,
    acked_group text,
    is_detour boolean DEFAULT false NOT NULL,
    trace_id uuid,
    trace_context text,
    headers text,
    priority smallint,
    expires_at timestamp with time zone,
    acks integer
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500', vacuum_truncate='false');
ALTER TABLE lockstep.intake ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.intake_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.intake_limit (
    id boolean NOT NULL,
    payload_bytes bigint NOT NULL,
    headers bigint NOT NULL,
    header_bytes bigint NOT NULL,
    public_writes boolean DEFAULT true NOT NULL,
    public_consumes boolean DEFAULT true NOT NULL,
    CONSTRAINT intake_limit_id_check CHECK (id)
);
CREATE TABLE lockstep.intake_refusal (
    queue_id bigint NOT NULL,
    reason text NOT NULL
);
CREATE TABLE lockstep.kept_response (
    tenant uuid NOT NULL,
    key text NOT NULL COLLATE pg_catalog."C",
    fingerprint uuid NOT NULL,
    body text NOT NULL,
    expires_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.kv (
    tenant uuid NOT NULL,
    namespace text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    value text,
    version bigint NOT NULL,
    expires_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE SEQUENCE lockstep.kv_version
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE lockstep.lifetime (
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    consumer_group text COLLATE pg_catalog."C",
    seconds integer NOT NULL,
    ends_at timestamp with time zone NOT NULL
)
WITH (fillfactor='70');
CREATE TABLE lockstep.member_copy (
    partition_id bigint NOT NULL,
    message_offset bigint NOT NULL,
    job_id uuid NOT NULL,
    generation bigint NOT NULL,
    queue_id bigint NOT NULL,
    only_group text COLLATE pg_catalog."C"
);
CREATE TABLE lockstep.message (
    partition_id bigint NOT NULL,
    message_offset bigint NOT NULL,
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    trace_id uuid,
    producer_sub text,
    encrypted boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone NOT NULL,
    payload text NOT NULL,
    trace_context text,
    only_group text COLLATE pg_catalog."C",
    limit_key uuid,
    priority smallint,
    expires_at timestamp with time zone,
    headers text,
    pushed_at timestamp with time zone,
    replay_of text,
    window_from timestamp with time zone
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
CREATE TABLE lockstep.message_archive (
    id bigint NOT NULL,
    tenant uuid NOT NULL,
    queue_name text NOT NULL COLLATE pg_catalog."C",
    partition_name text NOT NULL COLLATE pg_catalog."C",
    partition_id bigint NOT NULL,
    message_offset bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    trace_id uuid,
    producer_sub text,
    encrypted boolean NOT NULL,
    payload text NOT NULL,
    message_created_at timestamp with time zone NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    headers text
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
ALTER TABLE lockstep.message_archive ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.message_archive_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.open_message (
    partition_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    message_offset bigint NOT NULL,
    priority smallint NOT NULL,
    lease_id uuid,
    due_at timestamp with time zone NOT NULL,
    attempts integer NOT NULL,
    failures bigint NOT NULL,
    alone boolean NOT NULL,
    expiries integer,
    error text,
    detail text,
    failed_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500', vacuum_truncate='false');
CREATE TABLE lockstep.partition (
    id bigint NOT NULL,
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    next_offset bigint DEFAULT 0 NOT NULL,
    log_start bigint DEFAULT 0 NOT NULL,
    last_created_at timestamp with time zone DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone NOT NULL,
    largest_message bigint DEFAULT 0 NOT NULL,
    only_group_end bigint DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    changes bigint DEFAULT 0 NOT NULL,
    era bigint DEFAULT 0 NOT NULL,
    expiring_end bigint DEFAULT 0 NOT NULL,
    has_delayed boolean DEFAULT false NOT NULL,
    swept_end bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY lockstep.partition REPLICA IDENTITY FULL;
ALTER TABLE lockstep.partition ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.partition_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.partition_key (
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE lockstep.partition_number (
    id bigint NOT NULL
);
CREATE TABLE lockstep.pause (
    id bigint NOT NULL,
    queue_id bigint NOT NULL,
    consumer_group text COLLATE pg_catalog."C",
    partition_id bigint,
    until timestamp with time zone,
    reason text,
    author text,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE lockstep.pause ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.pause_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.purged_bundle (
    message_id uuid NOT NULL
);
CREATE TABLE lockstep.purged_range (
    partition_id bigint NOT NULL,
    first_offset bigint NOT NULL,
    end_offset bigint NOT NULL
);
CREATE TABLE lockstep.queue (
    id bigint NOT NULL,
    public_id uuid DEFAULT gen_random_uuid() NOT NULL,
    tenant uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    namespace text NOT NULL COLLATE pg_catalog."C",
    task text NOT NULL COLLATE pg_catalog."C",
    lease_time bigint DEFAULT 60 NOT NULL,
    retry_limit bigint DEFAULT 3 NOT NULL,
    dead_letter_queue boolean DEFAULT true NOT NULL,
    dlq_after_max_retries boolean DEFAULT true NOT NULL,
    dedup_window_seconds bigint DEFAULT 3600 NOT NULL,
    delayed_processing bigint DEFAULT 0 NOT NULL,
    window_buffer bigint DEFAULT 0 NOT NULL,
    retention_enabled boolean DEFAULT false NOT NULL,
    retention_seconds bigint DEFAULT 0 NOT NULL,
    completed_retention_seconds bigint DEFAULT 0 NOT NULL,
    max_wait_time_seconds bigint DEFAULT 0 NOT NULL,
    encryption_enabled boolean DEFAULT false NOT NULL,
    priority bigint DEFAULT 0 NOT NULL,
    retry_delay bigint DEFAULT 1000 NOT NULL,
    ttl bigint DEFAULT 3600 NOT NULL,
    max_size bigint DEFAULT 0 NOT NULL,
    min_pop_wait_time bigint DEFAULT 0 NOT NULL,
    retention_sink_hold text DEFAULT ''::text NOT NULL,
    retention_sink_hold_max_seconds bigint DEFAULT 604800 NOT NULL,
    max_deliveries bigint DEFAULT 0 NOT NULL,
    max_leased bigint DEFAULT 0 NOT NULL,
    rate_limit bigint DEFAULT 0 NOT NULL,
    rate_interval bigint DEFAULT 1 NOT NULL,
    limit_key text DEFAULT 'queue'::text NOT NULL,
    shared_limits boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ordered boolean DEFAULT true NOT NULL,
    retry_backoff text,
    max_backlog bigint DEFAULT 0 NOT NULL,
    keep_without_readers boolean DEFAULT true NOT NULL
);
ALTER TABLE lockstep.queue ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.queue_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.role_right (
    permission text NOT NULL,
    pattern text NOT NULL COLLATE pg_catalog."C",
    role_name text NOT NULL COLLATE pg_catalog."C",
    role_id oid GENERATED ALWAYS AS (lockstep.role_id(role_name)) STORED,
    CONSTRAINT role_right_permission_check CHECK ((permission = ANY (ARRAY['write-only'::text, 'consume'::text])))
);
CREATE VIEW lockstep.queue_rights AS
 SELECT r.permission,
    r.pattern,
    lockstep.role_name(r.role_id) AS grantee
   FROM lockstep.role_right r
  WHERE (lockstep.role_name(r.role_id) IS NOT NULL)
UNION ALL
 SELECT 'write-only'::text AS permission,
    '*'::text AS pattern,
    'public'::text AS grantee
   FROM lockstep.intake_limit l
  WHERE l.public_writes
UNION ALL
 SELECT 'consume'::text AS permission,
    '*'::text AS pattern,
    'public'::text AS grantee
   FROM lockstep.intake_limit l
  WHERE l.public_consumes;
CREATE TABLE lockstep.queue_sample (
    queue_id bigint NOT NULL,
    sampled_at timestamp with time zone NOT NULL,
    pushed bigint NOT NULL,
    consumed bigint NOT NULL,
    removed bigint NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
CREATE TABLE lockstep.recorded_step (
    id bigint NOT NULL,
    tenant uuid NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    author text,
    reason text,
    error text,
    parts text NOT NULL,
    links bigint[] NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
ALTER TABLE lockstep.recorded_step ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.recorded_step_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.removed_message (
    partition_id bigint NOT NULL,
    message_offset bigint NOT NULL,
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.reservation (
    partition_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    token uuid NOT NULL,
    until timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.retention_due (
    partition_id bigint NOT NULL,
    due_at timestamp with time zone NOT NULL,
    revisit_from bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.schedule (
    tenant uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    cron text,
    every_seconds bigint,
    time_zone text NOT NULL,
    runs_from timestamp with time zone,
    runs_until timestamp with time zone,
    queue_name text NOT NULL COLLATE pg_catalog."C",
    partition_name text NOT NULL COLLATE pg_catalog."C",
    payload text NOT NULL,
    overlap boolean NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    missed integer NOT NULL,
    paused boolean NOT NULL,
    producer_sub text,
    declared_by text,
    next_run_at timestamp with time zone,
    due_at timestamp with time zone,
    last_run_at timestamp with time zone,
    last_transaction_id text,
    attempts integer NOT NULL,
    last_error text,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    headers text,
    leases text
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.storage_sample (
    sampled_at timestamp with time zone NOT NULL,
    used_bytes bigint NOT NULL
);
CREATE TABLE lockstep.stream_query (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    tenant uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    source_queue text NOT NULL COLLATE pg_catalog."C",
    sink_queue text COLLATE pg_catalog."C",
    config_hash text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE lockstep.stream_state (
    query_id uuid NOT NULL,
    partition_id bigint NOT NULL,
    key text NOT NULL COLLATE pg_catalog."C",
    value text NOT NULL,
    window_end double precision,
    offered boolean,
    updated_at timestamp with time zone NOT NULL
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.system_switch (
    name text NOT NULL,
    is_on boolean NOT NULL,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE lockstep.tenant_cell (
    tenant uuid NOT NULL,
    cell text NOT NULL
);
CREATE TABLE lockstep.timer (
    tenant uuid NOT NULL,
    queue_name text NOT NULL COLLATE pg_catalog."C",
    timer_key text NOT NULL COLLATE pg_catalog."C",
    partition_name text NOT NULL COLLATE pg_catalog."C",
    deliver_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    transaction_id text NOT NULL,
    message_id uuid NOT NULL,
    payload bytea NOT NULL,
    encrypted boolean DEFAULT false NOT NULL,
    producer_sub text,
    attempts integer DEFAULT 0 NOT NULL,
    last_error text,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    headers text,
    waits_for jsonb,
    trace_context text
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.trace (
    id uuid NOT NULL,
    tenant uuid NOT NULL,
    partition_id bigint,
    transaction_id text NOT NULL,
    message_id uuid,
    consumer_group text,
    event_type text NOT NULL,
    worker text,
    names text[] NOT NULL,
    data text NOT NULL,
    created_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
CREATE TABLE lockstep.trace_name (
    tenant uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    created_at timestamp with time zone NOT NULL,
    trace_id uuid NOT NULL,
    message_hash bigint NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
CREATE TABLE lockstep.worker_node (
    node text NOT NULL,
    handlers text NOT NULL,
    reported_at timestamp with time zone NOT NULL,
    waiting_pops text
)
WITH (fillfactor='50');
CREATE TABLE public.receipt (
    name text NOT NULL,
    receipt text NOT NULL
);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:29:55.57904+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'orders', 200, '{"queue":"orders","options":{"leaseTime":3000,"retryLimit":2,"retentionEnabled":true,"retentionSeconds":86400}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:29:55.697141+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'secrets', 200, '{"queue":"secrets","options":{"encryptionEnabled":true}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (3, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:29:58.258379+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/nightly', 'reports / __QUEUE_MODE__ / Default / nightly', 200, '{"cron":"30 2 * * *","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (4, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:29:58.476383+00', NULL, '127.0.0.1', 'POST /api/v1/pauses', 'archived', 201, '{"queue":"archived","reason":"the bank is closed"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (5, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:29:58.674006+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'jobs', 200, '{"queue":"jobs","options":{"ordered":false,"leaseTime":3000,"retryLimit":1,"retryBackoff":{"initialMs":3000000},"maxBacklog":1000}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (6, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:00.004749+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'later', 200, '{"queue":"later","options":{"encryptionEnabled":true}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (7, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:00.69946+00', NULL, '127.0.0.1', 'POST /api/v1/consumer-groups/depot/subscription', 'depot / parcels', 200, '{"queue":"parcels","where":"headers.region = ''south''"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (8, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:00.954856+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'brief', 200, '{"queue":"brief","options":{"retentionEnabled":true,"completedRetentionSeconds":1,"keepWithoutReaders":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (9, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:01.274343+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/emptied/messages', 'emptied', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (10, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:01.512548+00', NULL, '127.0.0.1', 'POST /api/v1/system/steps', NULL, 200, '{"enabled":true}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (11, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:01.861426+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/yearly', 'reports / __QUEUE_MODE__ / Default / yearly', 200, '{"cron":"@yearly","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (12, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:09.600675+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'invoices', 200, '{"queue":"invoices"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (13, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:09.650901+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'tasks', 200, '{"queue":"tasks","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (14, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:09.698244+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'crowded', 200, '{"queue":"crowded","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (15, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:09.742402+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'full', 200, '{"queue":"full","options":{"maxBacklog":1}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (16, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:10.68865+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'outcomes', 200, '{"queue":"outcomes"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (17, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:10.746609+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'rows', 200, '{"queue":"rows","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (18, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:10.814858+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'pages', 200, '{"queue":"pages"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (19, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:11.88709+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/leased', 'reports / __QUEUE_MODE__ / Default / leased', 200, '{"cron":"@yearly","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (20, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:11.996392+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'scans', 200, '{"queue":"scans"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (21, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:12.358709+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/replay', 'scans', 200, '{"queue":"scans"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (22, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:12.417169+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'photos', 200, '{"queue":"photos"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (23, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:12.669619+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'stamps', 200, '{"queue":"stamps","options":{"retryLimit":5}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (24, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:13.072496+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'exports', 200, '{"queue":"exports","options":{"retryLimit":0}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (25, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:13.129694+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'prints', 200, '{"queue":"prints","options":{"retryLimit":0,"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (26, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:13.373307+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/delete', 'exports', 200, '{"queue":"exports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (27, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:13.900926+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/replay', 'exports', 200, '{"queue":"exports","limit":1}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (28, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:14.194174+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/exports/jobs/cancelled', 'exports / cancelled', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (29, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:14.473757+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/delete', 'prints', 200, '{"queue":"prints"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (30, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:14.892867+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/replay', 'prints', 200, '{"queue":"prints","limit":1}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (31, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:15.143721+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/prints/jobs/cancelled', 'prints / cancelled', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (32, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:15.215625+00', NULL, '127.0.0.1', 'POST /api/v1/system/kv-timers', NULL, 200, '{"timersFire":false}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (33, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:15.364225+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/drafts/messages', 'drafts', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (34, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:15.500614+00', NULL, '127.0.0.1', 'POST /api/v1/system/maintenance', NULL, 200, '{"enabled":true}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (35, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:31:25.77432+00', NULL, '127.0.0.1', 'POST /api/v1/system/steps', NULL, 200, '{"enabled":false}');
INSERT INTO lockstep.buffered_message OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'secrets', 'p', '01a2c4c8-acef-7b53-866c-4874dce88e40', 'buffered', NULL, NULL, NULL, true, '{"encrypted":"nGl4OOGxrHRQVzqzM4LxHUo3Y0pcR+i9R7W7vF6hbdE=","iv":"LS0372cd6e84BlgwUYwygd8Qw8mt","authTag":"9B+jgYkZ0IpgSHhDU89o+A=="}', '2026-12-30 02:30:15.546617+00', NULL, NULL, NULL, NULL, '2026-12-30 02:30:15.546508+00');
INSERT INTO lockstep.buffered_message OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', 'held-back', 'Default', '01a2c4c8-ad25-7fd5-9919-9297ff046959', 'buffered', NULL, NULL, NULL, false, '{"of":"buffered"}', '2026-12-30 02:30:15.592277+00', '{"from":"buffer"}', 7, '2026-12-31 02:30:15.592222+00', NULL, '2026-12-30 02:30:15.592222+00');
INSERT INTO lockstep.consumer_group VALUES (17, 'depot', 'all', '2026-12-30 02:30:00.508228+00', false, '2026-12-30 02:30:00.508229+00', '[["headers.region","=","south"]]', NULL, NULL, NULL);
INSERT INTO lockstep.consumer_group VALUES (17, 'visitor', 'new', '2026-12-30 02:30:00.897287+00', false, '2026-12-30 02:30:00.897288+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.consumer_group VALUES (29, 'shop:north', 'new', '2026-12-30 02:30:08.893875+00', false, '2026-12-30 02:30:08.893876+00', NULL, 'jms-expiration', 'selector region = ''north''', NULL);
INSERT INTO lockstep.consumer_group VALUES (49, 'late', 'new', '2026-12-30 02:30:12.481833+00', false, '2026-12-30 02:30:12.481834+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (1, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 02:29:56.176406+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (2, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-30 02:29:56.784368+00', 'cac14566-1729-8ced-8000-000000000002', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 02:29:57.039551+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (3, 'billing', -1, NULL, NULL, NULL, NULL, '2026-12-30 02:29:57.466617+00', NULL, NULL, NULL, 2, 0, 2, NULL, NULL, NULL, NULL, 0, NULL, 3, 0, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (4, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-30 02:29:57.594447+00', '7a6022d2-8fcb-8ab5-8000-000000000004', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 02:29:57.659982+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (5, 'billing', -1, '60e892df-57bc-8160-8000-000000000005', 0, 0, '2026-12-30 03:19:57.711405+00', '2026-12-30 02:29:57.711405+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (8, '__QUEUE_MODE__', 4, NULL, NULL, NULL, NULL, '2026-12-30 02:29:59.833766+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 8, '2026-12-30 02:29:59.833766+00', 9, 0, 9, 3, '2026-12-30 02:29:59.580797+00', NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (11, 'depot', -1, 'a1b8108b-49b5-8e7d-8000-00000000000b', 0, 2, '2026-12-30 03:20:00.569718+00', '2026-12-30 02:30:00.569718+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 1, 0, NULL, NULL, NULL, '{0,2}', 0, NULL);
INSERT INTO lockstep.cursor VALUES (12, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, '2026-12-30 02:30:01.031262+00', 'cda6b3a4-c2ed-8314-8000-00000000000c', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 02:30:01.077634+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (18, '__QUEUE_MODE__', 0, '6d487eb1-fbfa-8e8f-8000-000000000012', 0, 2, '2026-12-30 03:20:10.038007+00', '2026-12-30 02:30:10.038007+00', NULL, NULL, NULL, 0, 1, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 02:31:30.956688+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (19, '__QUEUE_MODE__', 1, NULL, NULL, NULL, NULL, '2026-12-30 02:30:10.444894+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 2, '2026-12-30 02:30:10.444894+00', 2, 0, 1, 0, '2026-12-30 03:20:10.440764+00', NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (21, '__QUEUE_MODE__', 2, NULL, NULL, NULL, NULL, '2026-12-30 02:30:11.29508+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 3, '2026-12-30 02:30:11.29508+00', 4, 0, 2, 0, '2026-12-30 02:35:10.927759+00', NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (22, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, '2026-12-30 02:30:12.139731+00', '63914121-b641-8b7f-8000-000000000016', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 02:30:12.21183+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (23, 'late', 1, NULL, NULL, NULL, NULL, '2026-12-30 02:30:12.563206+00', 'aad1728a-ddb0-8faa-8000-000000000017', 1, 1, 0, 1, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 02:30:12.621373+00', 1, 0, NULL, NULL, NULL, NULL, 1, NULL);
INSERT INTO lockstep.cursor VALUES (24, '__QUEUE_MODE__', -1, NULL, NULL, NULL, NULL, '2026-12-30 02:30:12.908742+00', NULL, NULL, NULL, 2, 0, 2, NULL, NULL, NULL, NULL, 0, NULL, 4, 0, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (25, '__QUEUE_MODE__', 2, NULL, NULL, NULL, NULL, '2026-12-30 02:30:13.6589+00', 'ad983c06-1967-8e2b-8000-000000000019', 2, 2, 0, 2, 1, NULL, NULL, NULL, NULL, 3, '2026-12-30 02:30:13.784036+00', 5, 0, NULL, NULL, NULL, NULL, 0, NULL);
INSERT INTO lockstep.cursor VALUES (26, '__QUEUE_MODE__', 2, NULL, NULL, NULL, NULL, '2026-12-30 02:30:14.698762+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 3, '2026-12-30 02:30:14.698762+00', 4, 0, 2, 0, '2026-12-30 02:35:14.327258+00', NULL, 0, NULL);
INSERT INTO lockstep.cursor_key VALUES (1, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (2, 'billing');
INSERT INTO lockstep.cursor_key VALUES (3, 'billing');
INSERT INTO lockstep.cursor_key VALUES (4, 'billing');
INSERT INTO lockstep.cursor_key VALUES (5, 'billing');
INSERT INTO lockstep.cursor_key VALUES (8, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (11, 'depot');
INSERT INTO lockstep.cursor_key VALUES (12, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (18, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (19, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (21, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (22, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (23, 'late');
INSERT INTO lockstep.cursor_key VALUES (24, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (25, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (26, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_letter VALUES ('8868c63e-defc-4289-8536-f718e6841d49', 2, 4, 0, 'billing', '01a2c4c8-6277-721c-8000-00a7f3b4d585', 'dead-1', NULL, NULL, '{"of":"dead-1","text":"café"}', '2026-12-30 02:29:56.47154+00', 'card 42 refused', DEFAULT, NULL, NULL, 0, '2026-12-30 02:29:57.654468+00', NULL, NULL, NULL);
INSERT INTO lockstep.dead_letter VALUES ('3c7a27d7-0619-45e8-a3e6-2093a0fd4328', 11, 8, 0, '__QUEUE_MODE__', '01a2c4c8-6b37-7206-8000-00bd5e60b5fb', 'dead', NULL, NULL, '{"of":"dead"}', '2026-12-30 02:29:58.711518+00', 'no printer', DEFAULT, NULL, NULL, 0, '2026-12-30 02:29:58.976465+00', '{"kind":"poster"}', 6, NULL);
INSERT INTO lockstep.dead_letter VALUES ('b752f105-7b51-4993-bd8c-4735d0375c3c', 42, 21, 1, '__QUEUE_MODE__', '01a2c4c8-9b67-72bf-8000-0007e25be0e4', 'broken', NULL, NULL, '{"of":"broken"}', '2026-12-30 02:30:11.047703+00', 'no printer', DEFAULT, NULL, NULL, 0, '2026-12-30 02:30:11.206831+00', '{"lockstep-bundle":"repair"}', NULL, NULL);
INSERT INTO lockstep.dead_letter VALUES ('5ee8b24c-ee21-4873-98d8-1c3d5100826f', 55, 25, 2, '__QUEUE_MODE__', '01a2c4c8-a54c-72b3-8000-0072798f3df4', 'kept', NULL, NULL, '{"of":"kept"}', '2026-12-30 02:30:13.580691+00', 'no printer', DEFAULT, NULL, NULL, 0, '2026-12-30 02:30:13.780646+00', NULL, NULL, NULL);
INSERT INTO lockstep.dead_letter VALUES ('4c9c81e2-a72d-4045-9eaa-b0b6e83cfe24', 56, 26, 2, '__QUEUE_MODE__', '01a2c4c8-a982-7332-8000-00bf3488fed5', 'kept', NULL, NULL, '{"of":"kept"}', '2026-12-30 02:30:14.658818+00', 'no printer', DEFAULT, NULL, NULL, 0, '2026-12-30 02:30:14.760027+00', NULL, NULL, NULL);
INSERT INTO lockstep.delayed_message VALUES (9, '2026-12-31 02:30:00.099825+00', '01a2c9ee-cc91-7ff4-b724-5213ad566694', 'delayed', NULL, NULL, NULL, '{"from":"delay"}', 7, NULL, true, '{"encrypted":"/g7TLRZrmjhgYDS3CNcq9A==","iv":"LS0372cd6e84ob2+LBvhqnB7vf35","authTag":"EsCHPq0kCGe4aKmbTMjebg=="}', '2026-12-30 02:30:00.099825+00');
INSERT INTO lockstep.delayed_message VALUES (21, '2026-12-30 14:30:11.568471+00', '01a2c75b-cb6e-7299-b672-a99281a70365', 'late', NULL, NULL, NULL, '{"lockstep-bundle":"overnight"}', NULL, NULL, false, '{"of":"late"}', '2026-12-30 02:30:11.568471+00');
INSERT INTO lockstep.failed_attempt VALUES (3, 'billing', 0, 2, 'card 42 refused', NULL, '2026-12-30 02:29:57.546286+00', NULL, NULL);
INSERT INTO lockstep.failed_attempt VALUES (24, '__QUEUE_MODE__', 0, 2, 'no glue', NULL, '2026-12-30 02:30:12.97921+00', '{1}', '{"no printer"}');
INSERT INTO lockstep.filter_verdict VALUES (17, 'depot', 11, 0, 6, '{0,2,4}');
INSERT INTO lockstep.filter_verdict VALUES (17, 'depot', 11, 6, 8, '{7}');
INSERT INTO lockstep.flyway_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"lockstep"', NULL, 'postgres', '2026-12-30 02:29:35.47749', 0, true);
INSERT INTO lockstep.flyway_schema_history VALUES (1, '1', 'schema', 'SQL', 'V1__schema.sql', 1499555724, 'postgres', '2026-12-30 02:29:35.621746', 587, true);
INSERT INTO lockstep.flyway_schema_history VALUES (2, '2', 'older nodes', 'SQL', 'V2__older_nodes.sql', -1311041659, 'postgres', '2026-12-30 02:29:36.398209', 36, true);
INSERT INTO lockstep.flyway_schema_history VALUES (3, '3', 'reservation', 'SQL', 'V3__reservation.sql', 245579778, 'postgres', '2026-12-30 02:29:36.730294', 34, true);
INSERT INTO lockstep.flyway_schema_history VALUES (4, '4', 'retention promises', 'SQL', 'V4__retention_promises.sql', 1586893224, 'postgres', '2026-12-30 02:29:36.807419', 75, true);
INSERT INTO lockstep.flyway_schema_history VALUES (5, '5', 'unique partition ids', 'SQL', 'V5__unique_partition_ids.sql', -783862619, 'postgres', '2026-12-30 02:29:36.93191', 30, true);
INSERT INTO lockstep.flyway_schema_history VALUES (6, '6', 'number existing partitions', 'SQL', 'V6__number_existing_partitions.sql', 467266475, 'postgres', '2026-12-30 02:29:37.037831', 40, true);
INSERT INTO lockstep.flyway_schema_history VALUES (7, '7', 'work queues', 'SQL', 'V7__work_queues.sql', 1525475011, 'postgres', '2026-12-30 02:29:37.114038', 39, true);
INSERT INTO lockstep.flyway_schema_history VALUES (8, '8', 'message fields and filters', 'SQL', 'V8__message_fields_and_filters.sql', 1951540245, 'postgres', '2026-12-30 02:29:37.180774', 61, true);
INSERT INTO lockstep.flyway_schema_history VALUES (9, '9', 'storage', 'SQL', 'V9__storage.sql', -601984768, 'postgres', '2026-12-30 02:29:37.275839', 40, true);
INSERT INTO lockstep.flyway_schema_history VALUES (10, '10', 'lifetimes', 'SQL', 'V10__lifetimes.sql', 249034379, 'postgres', '2026-12-30 02:29:37.340635', 33, true);
INSERT INTO lockstep.flyway_schema_history VALUES (11, '11', 'handler functions', 'SQL', 'V11__handler_functions.sql', -1379736062, 'postgres', '2026-12-30 02:29:37.393718', 17, true);
INSERT INTO lockstep.flyway_schema_history VALUES (12, '12', 'appends in line', 'SQL', 'V12__appends_in_line.sql', -1235315529, 'postgres', '2026-12-30 02:29:37.437801', 13, true);
INSERT INTO lockstep.flyway_schema_history VALUES (13, '13', 'gaps and origins', 'SQL', 'V13__gaps_and_origins.sql', 2140170953, 'postgres', '2026-12-30 02:29:37.478668', 31, true);
INSERT INTO lockstep.flyway_schema_history VALUES (14, '14', 'format 4', 'SQL', 'V14__format_4.sql', -1564782675, 'postgres', '2026-12-30 02:29:37.550343', 35, true);
INSERT INTO lockstep.flyway_schema_history VALUES (15, '15', 'delayed ids and waiting pops', 'SQL', 'V15__delayed_ids_and_waiting_pops.sql', -2090872022, 'postgres', '2026-12-30 02:29:37.628747', 20, true);
INSERT INTO lockstep.flyway_schema_history VALUES (16, '16', 'subscriptions and temporary names', 'SQL', 'V16__subscriptions_and_temporary_names.sql', 398612699, 'postgres', '2026-12-30 02:29:37.682539', 16, true);
INSERT INTO lockstep.flyway_schema_history VALUES (17, '17', 'group descriptions', 'SQL', 'V17__group_descriptions.sql', -1602440819, 'postgres', '2026-12-30 02:29:37.723538', 33, true);
INSERT INTO lockstep.flyway_schema_history VALUES (18, '18', 'messages of a lease', 'SQL', 'V18__messages_of_a_lease.sql', -1837225828, 'postgres', '2026-12-30 02:29:37.775864', 21, true);
INSERT INTO lockstep.flyway_schema_history VALUES (19, '19', 'own transaction', 'SQL', 'V19__own_transaction.sql', 2011097948, 'postgres', '2026-12-30 02:29:37.827985', 102, true);
INSERT INTO lockstep.flyway_schema_history VALUES (20, '20', 'detours', 'SQL', 'V20__detours.sql', -1319611656, 'postgres', '2026-12-30 02:29:37.98829', 31, true);
INSERT INTO lockstep.flyway_schema_history VALUES (21, '21', 'intake by queue', 'SQL', 'V21__intake_by_queue.sql', 1441031559, 'postgres', '2026-12-30 02:29:38.053046', 82, true);
INSERT INTO lockstep.flyway_schema_history VALUES (22, '22', 'window from the call', 'SQL', 'V22__window_from_the_call.sql', 1021849856, 'postgres', '2026-12-30 02:29:38.215607', 18, true);
INSERT INTO lockstep.flyway_schema_history VALUES (23, '23', 'format 5', 'SQL', 'V23__format_5.sql', -1830653032, 'postgres', '2026-12-30 02:29:38.462057', 9, true);
INSERT INTO lockstep.flyway_schema_history VALUES (24, '24', 'timers that wait', 'SQL', 'V24__timers_that_wait.sql', -1518504001, 'postgres', '2026-12-30 02:29:38.487782', 32, true);
INSERT INTO lockstep.flyway_schema_history VALUES (25, '25', 'rights per queue', 'SQL', 'V25__rights_per_queue.sql', 1727266023, 'postgres', '2026-12-30 02:29:38.540452', 33, true);
INSERT INTO lockstep.flyway_schema_history VALUES (26, '26', 'append creates partition', 'SQL', 'V26__append_creates_partition.sql', 54029632, 'postgres', '2026-12-30 02:29:38.616238', 12, true);
INSERT INTO lockstep.flyway_schema_history VALUES (27, '27', 'format 6', 'SQL', 'V27__format_6.sql', 80213618, 'postgres', '2026-12-30 02:29:38.647326', 7, true);
INSERT INTO lockstep.flyway_schema_history VALUES (28, '28', 'bounded queues', 'SQL', 'V28__bounded_queues.sql', -1436989919, 'postgres', '2026-12-30 02:29:38.668151', 13, true);
INSERT INTO lockstep.flyway_schema_history VALUES (29, '29', 'where cursors began', 'SQL', 'V29__where_cursors_began.sql', -1650455997, 'postgres', '2026-12-30 02:29:38.694124', 12, true);
INSERT INTO lockstep.flyway_schema_history VALUES (30, '30', 'bundles and their costs', 'SQL', 'V30__bundles_and_their_costs.sql', -1614234659, 'postgres', '2026-12-30 02:29:38.723784', 35, true);
INSERT INTO lockstep.flyway_schema_history VALUES (31, '31', 'cheaper push and ack', 'SQL', 'V31__cheaper_push_and_ack.sql', -1277703235, 'postgres', '2026-12-30 02:29:38.776134', 17, true);
INSERT INTO lockstep.flyway_schema_history VALUES (32, '32', 'schedule leases', 'SQL', 'V32__schedule_leases.sql', 428108253, 'postgres', '2026-12-30 02:29:38.828295', 5, true);
INSERT INTO lockstep.flyway_schema_history VALUES (33, '33', 'earlier errors of a batch', 'SQL', 'V33__earlier_errors_of_a_batch.sql', 1207650347, 'postgres', '2026-12-30 02:29:38.843275', 10, true);
INSERT INTO lockstep.flyway_schema_history VALUES (34, '34', 'format 7', 'SQL', 'V34__format_7.sql', 1708686861, 'postgres', '2026-12-30 02:29:38.868575', 12, true);
INSERT INTO lockstep.flyway_schema_history VALUES (35, '35', 'cancelled messages', 'SQL', 'V35__cancelled_messages.sql', 1203996400, 'postgres', '2026-12-30 02:29:38.892741', 19, true);
INSERT INTO lockstep.former_filter VALUES (17, 'depot', '2026-12-30 02:30:00.649817+00', '[["headers.region","=","north"]]');
INSERT INTO lockstep.groupless_queue VALUES (1);
INSERT INTO lockstep.groupless_queue VALUES (11);
INSERT INTO lockstep.groupless_queue VALUES (21);
INSERT INTO lockstep.groupless_queue VALUES (32);
INSERT INTO lockstep.groupless_queue VALUES (33);
INSERT INTO lockstep.groupless_queue VALUES (42);
INSERT INTO lockstep.groupless_queue VALUES (46);
INSERT INTO lockstep.groupless_queue VALUES (52);
INSERT INTO lockstep.groupless_queue VALUES (55);
INSERT INTO lockstep.groupless_queue VALUES (56);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (1, '1150', 34, 'Default', NULL, '{"of":"detour"}', NULL, NULL, '2026-12-30 02:31:28.665008+00', NULL, NULL, true, NULL, NULL, '{"from":"detour"}', 7, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (2, '1154', 32, NULL, NULL, NULL, NULL, NULL, '2026-12-30 02:31:30.988389+00', 18, '__QUEUE_MODE__', false, NULL, NULL, NULL, NULL, NULL, 1);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (3, '1154', 33, NULL, NULL, NULL, NULL, NULL, '2026-12-30 02:31:30.994009+00', 19, '__QUEUE_MODE__', false, NULL, NULL, NULL, NULL, NULL, 1);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (4, '1155', 32, 'sql', 'sql-1', '{"of": "sql-1", "total": 1.10}', NULL, 'postgres', '2026-12-30 02:31:31.01022+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (5, '1156', 32, 'sql', 'sql-1', '{"of": "repeated"}', NULL, 'postgres', '2026-12-30 02:31:31.013511+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (6, '1157', 32, 'sql', 'sql-2', '{"of": "café"}', '{"ttlMs": 86400000, "headers": {"from": "sql"}, "traceparent": "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"}', 'postgres', '2026-12-30 02:31:31.024354+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (7, '1158', 33, 'Default', 'plain', '1', NULL, 'postgres', '2026-12-30 02:31:31.029195+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (8, '1159', 33, 'Default', 'urgent', '2', '{"priority": 8}', 'postgres', '2026-12-30 02:31:31.033358+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (9, '1160', 33, 'Default', 'tomorrow', '3', '{"delayMs": 86400000}', 'postgres', '2026-12-30 02:31:31.037109+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (10, '1161', 43, 'Default', 'page-1', '1', '{"headers": {"lockstep-bundle": "book"}}', 'released_importer', '2026-12-30 02:31:31.304098+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (11, '1162', 41, NULL, NULL, NULL, NULL, NULL, '2026-12-30 02:31:31.310718+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (12, '1163', 41, NULL, NULL, NULL, NULL, NULL, '2026-12-30 02:31:31.33398+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (13, '1164', 41, NULL, NULL, NULL, NULL, NULL, '2026-12-30 02:31:31.346564+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (14, '1165', 41, NULL, NULL, NULL, NULL, NULL, '2026-12-30 02:31:31.35055+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake_limit VALUES (true, 1048576, 64, 8192, false, false);
INSERT INTO lockstep.intake_refusal VALUES (35, 'the queue full is full: its slowest reader has 1 unsettled messages, and maxBacklog is 1');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'once', '38206714-ee70-0b1e-d29e-526e0ca3e775', '[{"index":0,"message_id":"01a2c4c8-758d-708d-8000-002d7fcf9f48","transaction_id":"01a2c4c8-758d-708d-8000-002d7fcf9f48","queueName":"once","status":"queued","offset":0}]', '2026-12-30 03:30:01.364654+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'dbc3431e-0ebe-4cd0-ae05-1ca68e596f34-1', '965862a0-eff4-29ff-e390-3a3e00f228f9', '{"transactionId":"01a2c4c8-9111-7a5e-b0b6-8312b5573b99","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c4c8-9103-737a-8000-004372b598c8","messageId":"01a2c4c8-9103-737a-8000-004372b598c8","queueName":"letters"}]}', '2026-12-30 03:30:08.417457+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'dbc3431e-0ebe-4cd0-ae05-1ca68e596f34-2', 'c5db6f4f-6924-721a-ff59-826e38189325', '{"transactionId":"01a2c4c8-915a-7586-880c-b07df1760b23","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c4c8-914f-72ec-8000-00d7a7433bf9","messageId":"01a2c4c8-914f-72ec-8000-00d7a7433bf9","queueName":"letters"}]}', '2026-12-30 03:30:08.477792+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'dbc3431e-0ebe-4cd0-ae05-1ca68e596f34-3', '13cc7c33-7078-0134-ea19-36a48c8d1f9f', '{"transactionId":"01a2c4c8-9181-7d07-a91d-a5d4f1a41130","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c4c8-917b-71d8-8000-008c87b5bd40","messageId":"01a2c4c8-917b-71d8-8000-008c87b5bd40","queueName":"letters"}]}', '2026-12-30 03:30:08.515685+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'dbc3431e-0ebe-4cd0-ae05-1ca68e596f34-4', 'ca3a0c5a-3a04-2512-29e4-1692440e7efa', '{"transactionId":"01a2c4c8-91c2-79f5-8fc9-fece8c5e4ffe","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c4c8-91b6-7388-8000-00dfe05325be","messageId":"01a2c4c8-91b6-7388-8000-00dfe05325be","queueName":"letters"}]}', '2026-12-30 03:30:08.579985+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'dbc3431e-0ebe-4cd0-ae05-1ca68e596f34-5', 'ed688570-ec1e-0302-f2af-2644836583b4', '{"transactionId":"01a2c4c8-91e0-7e05-893b-a6ce0889b0cf","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c4c8-91db-7391-8000-00d070866058","messageId":"01a2c4c8-91db-7391-8000-00d070866058","queueName":"letters"}]}', '2026-12-30 03:30:08.609826+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'dbc3431e-0ebe-4cd0-ae05-1ca68e596f34-6', 'fe6db6c3-1c70-deda-bb6c-bd5610aa9a54', '{"transactionId":"01a2c4c8-9295-704a-bbcf-746377961049","success":true,"results":[{"index":0,"op":"putIfAbsent","applied":true,"key":"73642077-4102-46e2-b6ba-d986ab2dd57c","value":true,"version":4,"opIndex":0,"type":"kv"}]}', '2026-12-30 03:30:08.793843+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'dbc3431e-0ebe-4cd0-ae05-1ca68e596f34-7', 'ee1bd676-ce4f-c332-6786-991a04e78318', '{"transactionId":"01a2c4c8-92e2-7062-8cca-8d5941fe95c7","success":true,"results":[{"index":0,"op":"put","applied":true,"key":"shop:north","value":{"group":"shop:north","definition":{"queue":"topic.news","selector":"region = ''north''","shared":false,"noLocal":false},"consumers":["73642077-4102-46e2-b6ba-d986ab2dd57c"]},"version":5,"opIndex":0,"type":"kv"}]}', '2026-12-30 03:30:08.867132+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'dbc3431e-0ebe-4cd0-ae05-1ca68e596f34-8', '52ea1a49-cadb-d73a-10c2-3b17293ecb33', '{"transactionId":"01a2c4c8-936e-7b7b-8aa5-4e405c22d71c","success":true,"results":[{"index":0,"op":"delete","applied":true,"key":"73642077-4102-46e2-b6ba-d986ab2dd57c","value":true,"version":4,"opIndex":0,"type":"kv"}]}', '2026-12-30 03:30:09.008103+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'dbc3431e-0ebe-4cd0-ae05-1ca68e596f34-9', '4f7055db-c518-6fd5-cc7d-16d2d7ea0912', '{"transactionId":"01a2c4c8-9398-7a21-9fe7-2bb978f0cd1d","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c4c8-9390-733c-8000-00a7d02ea7ca","messageId":"01a2c4c8-9390-733c-8000-00a7d02ea7ca","queueName":"topic.news"}]}', '2026-12-30 03:30:09.049889+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'dbc3431e-0ebe-4cd0-ae05-1ca68e596f34-10', '07a6e463-a9cf-5ded-2ccd-e825179a60a3', '{"transactionId":"01a2c4c8-93b3-7ea2-9ae5-380220c519fa","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c4c8-93af-7016-8000-00414b36b76c","messageId":"01a2c4c8-93af-7016-8000-00414b36b76c","queueName":"topic.news"}]}', '2026-12-30 03:30:09.077078+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'stock', 'pens', '2', 2, '2026-12-31 02:29:57.933197+00', '2026-12-30 02:29:57.872493+00', '2026-12-30 02:29:57.933197+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'paid', 'read-1', 'true', 3, '2026-12-31 02:29:58.07484+00', '2026-12-30 02:29:58.07484+00', '2026-12-30 02:29:58.07484+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'jms.durable', 'shop:north', '{"group":"shop:north","definition":{"queue":"topic.news","selector":"region = ''north''","shared":false,"noLocal":false},"consumers":["73642077-4102-46e2-b6ba-d986ab2dd57c"]}', 5, NULL, '2026-12-30 02:30:08.861269+00', '2026-12-30 02:30:08.861269+00');
INSERT INTO lockstep.lifetime VALUES (19, '', NULL, 86400, '2026-12-31 02:30:00.851351+00');
INSERT INTO lockstep.lifetime VALUES (17, 'visitor', 'visitor', 86400, '2026-12-31 02:30:00.899755+00');
INSERT INTO lockstep.member_copy VALUES (22, 0, '01a2c4c8-9f58-70fe-8000-0029d063228e', 0, 46, NULL);
INSERT INTO lockstep.member_copy VALUES (22, 1, '01a2c4c8-9f58-70fe-8000-0029d063228e', 1, 46, NULL);
INSERT INTO lockstep.message VALUES (1, 0, '01a2c4c8-601b-72ab-8000-004e438754e4', 'archived-1', NULL, NULL, false, '2026-12-30 02:29:55.867683+00', '{"of":"archived-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 0, '01a2c4c8-60a9-7177-8000-00c459426727', 'read-1', NULL, NULL, false, '2026-12-30 02:29:56.009375+00', '{"of":"read-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 1, '01a2c4c8-6126-72b9-8000-009a2ba70014', 'read-2', NULL, NULL, false, '2026-12-30 02:29:56.134697+00', '{"of":"read-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 0, '01a2c4c8-61c7-7161-8000-0075b02df254', 'failing-1', NULL, NULL, false, '2026-12-30 02:29:56.295353+00', '{"of":"failing-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 1, '01a2c4c8-6221-71cd-8000-001cbd7b04ff', 'failing-2', NULL, NULL, false, '2026-12-30 02:29:56.385461+00', '{"of":"failing-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 0, '01a2c4c8-6277-721c-8000-00a7f3b4d585', 'dead-1', NULL, NULL, false, '2026-12-30 02:29:56.47154+00', '{"of":"dead-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 1, '01a2c4c8-62a6-72d5-8000-00b8c0220096', 'dead-2', NULL, NULL, false, '2026-12-30 02:29:56.518725+00', '{"of":"dead-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 0, '01a2c4c8-62e6-7284-8000-007b58affd8d', 'leased-1', NULL, NULL, false, '2026-12-30 02:29:56.582644+00', '{"of":"leased-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 1, '01a2c4c8-6320-702f-8000-000aebe511b8', 'leased-2', NULL, NULL, false, '2026-12-30 02:29:56.640047+00', '{"of":"leased-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (6, 0, '01a2c4c8-6773-703b-8000-0059aa898b03', 'stored', NULL, NULL, true, '2026-12-30 02:29:57.747059+00', '{"encrypted":"Smoi7ZyPgrxF5xq9BPy/TcznGjgpkdHMJ9hvwZ/K","iv":"LS0372cd6e84UBcQDiS6esTq/sZm","authTag":"UMw/aaDmX8ZkRXYSLlc7fw=="}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (7, 0, '01a2c4c8-67a1-7308-8000-00804d42ae77', 'of-tenant', NULL, NULL, false, '2026-12-30 02:29:57.793776+00', '{"of":"of-tenant","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 0, '01a2c4c8-6b37-7206-8000-00bd5e60b5fb', 'dead', NULL, NULL, false, '2026-12-30 02:29:58.711518+00', '{"of":"dead"}', NULL, NULL, NULL, 6, NULL, '{"kind":"poster"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 1, '01a2c4c8-6c66-7278-8000-00a2b285509f', 'leased', NULL, NULL, false, '2026-12-30 02:29:59.014632+00', '{"of":"leased"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 2, '01a2c4c8-6c8d-73c3-8000-0095f958f4cb', 'done', NULL, NULL, false, '2026-12-30 02:29:59.053963+00', '{"of":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 3, '01a2c4c8-6ccc-71ea-8000-001e7a490355', 'waiting', NULL, NULL, false, '2026-12-30 02:29:59.11649+00', '{"of":"waiting"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 4, '01a2c4c8-6cf8-7140-8000-00ff419ef88b', 'due', NULL, NULL, false, '2026-12-30 02:29:59.16032+00', '{"of":"due"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 5, '01a2c4c8-6e9c-731d-8000-00ada7ea5f41', 'low', NULL, NULL, false, '2026-12-30 02:29:59.580797+00', '{"of":"low"}', NULL, NULL, NULL, 1, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 6, '01a2c4c8-6ec9-72fa-8000-003aa9f987de', 'expired', NULL, NULL, false, '2026-12-30 02:29:59.625762+00', '{"of":"expired"}', NULL, NULL, NULL, NULL, '2026-12-30 02:30:00.629451+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 7, '01a2c4c8-6eed-73bc-8000-00e1cfda0fc4', 'lasting', NULL, NULL, false, '2026-12-30 02:29:59.661956+00', '{"of":"lasting"}', NULL, NULL, NULL, NULL, '2026-12-31 02:29:59.664285+00', '{"kind":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 8, '01a2c4c8-6f1b-7349-8000-00e39a78e6e7', 'urgent', NULL, NULL, false, '2026-12-30 02:29:59.707841+00', '{"of":"urgent"}', NULL, NULL, NULL, 8, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 9, '01a2c4c8-6f48-737e-8000-0060249545f0', 'done-ahead', NULL, NULL, false, '2026-12-30 02:29:59.752894+00', '{"of":"done-ahead"}', NULL, NULL, NULL, 9, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 0, '01a2c4c8-7095-70b4-8000-00756b21db54', 'nightly@2026-12-30T02:30:00Z', NULL, NULL, false, '2026-12-30 02:30:00.08518+00', '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (11, 0, '01a2c4c8-70e5-7176-8000-005de4f727d2', 'north-1', NULL, NULL, false, '2026-12-30 02:30:00.165374+00', '{"of":"north-1"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (11, 1, '01a2c4c8-710c-71e9-8000-003d8a618360', 'south-1', NULL, NULL, false, '2026-12-30 02:30:00.204489+00', '{"of":"south-1"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (11, 2, '01a2c4c8-7149-7224-8000-00f4776e7b1c', 'north-2', NULL, NULL, false, '2026-12-30 02:30:00.265548+00', '{"of":"north-2"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (11, 3, '01a2c4c8-7183-7257-8000-00bbed68223b', 'south-2', NULL, NULL, false, '2026-12-30 02:30:00.323599+00', '{"of":"south-2"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (11, 4, '01a2c4c8-71ce-7033-8000-00ffd56aefa3', 'north-3', NULL, NULL, false, '2026-12-30 02:30:00.398051+00', '{"of":"north-3"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (11, 5, '01a2c4c8-7200-73a9-8000-000931974da1', 'south-3', NULL, NULL, false, '2026-12-30 02:30:00.448937+00', '{"of":"south-3"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (11, 6, '01a2c4c8-7327-72f9-8000-00908d7e972d', 'north-4', NULL, NULL, false, '2026-12-30 02:30:00.743761+00', '{"of":"north-4"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (11, 7, '01a2c4c8-734d-72c5-8000-00e5407c2a16', 'south-4', NULL, NULL, false, '2026-12-30 02:30:00.781709+00', '{"of":"south-4"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (14, 0, '01a2c4c8-758d-708d-8000-002d7fcf9f48', '01a2c4c8-758d-708d-8000-002d7fcf9f48', NULL, NULL, false, '2026-12-30 02:30:01.357141+00', '{"of":"once"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 0, '01a2c4c8-7664-7142-8000-00323b92b2b4', 'recorded', NULL, NULL, false, '2026-12-30 02:30:01.572322+00', '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (16, 0, '01a2c4c8-9103-737a-8000-004372b598c8', '01a2c4c8-9103-737a-8000-004372b598c8', NULL, NULL, false, '2026-12-30 02:30:08.38789+00', '"café"', NULL, NULL, NULL, 6, NULL, '{"correlation-id":"c-17","jms-id":"ID:32bd98d1-9fc9-47f7-beea-444e5c85cf49","jms-priority":"6","jms-properties":"{\"Weight\":{\"long\":\"7\"}}","jms-timestamp":"1798597808316","jms-type":"letter","region":"north","reply-to":"answers"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (16, 1, '01a2c4c8-914f-72ec-8000-00d7a7433bf9', '01a2c4c8-914f-72ec-8000-00d7a7433bf9', NULL, NULL, false, '2026-12-30 02:30:08.463748+00', '"AQI="', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"bytes","jms-id":"ID:2a388c33-f125-4878-bc0f-80bb880c5da4","jms-timestamp":"1798597808439"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (16, 2, '01a2c4c8-917b-71d8-8000-008c87b5bd40', '01a2c4c8-917b-71d8-8000-008c87b5bd40', NULL, NULL, false, '2026-12-30 02:30:08.507472+00', '{"total":{"long":"7"}}', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"map","jms-id":"ID:db705cc5-ffec-4fd3-b487-56072af3e1bd","jms-timestamp":"1798597808488"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (16, 3, '01a2c4c8-91b6-7388-8000-00dfe05325be', '01a2c4c8-91b6-7388-8000-00dfe05325be', NULL, NULL, false, '2026-12-30 02:30:08.566904+00', '"rO0ABXNyAA1qYXZhLnRpbWUuU2VylV2EuhsiSLIMAAB4cHcHAwAAB9ABAng="', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"object","jms-id":"ID:fe36cd18-07b8-4f3a-85a0-ef29517d4f35","jms-timestamp":"1798597808547"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (16, 4, '01a2c4c8-91db-7391-8000-00d070866058', '01a2c4c8-91db-7391-8000-00d070866058', NULL, NULL, false, '2026-12-30 02:30:08.603913+00', '[{"char":"97"}]', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"stream","jms-id":"ID:6c7719a1-a907-413a-b49f-8b091d1d0cf8","jms-timestamp":"1798597808590"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (17, 0, '01a2c4c8-9390-733c-8000-00a7d02ea7ca', '01a2c4c8-9390-733c-8000-00a7d02ea7ca', NULL, NULL, false, '2026-12-30 02:30:09.040828+00', '"sun"', NULL, NULL, NULL, NULL, NULL, '{"jms-client":"shop","jms-connection":"7f406357-f5dd-470d-b9a1-005ec5e0c648","jms-id":"ID:d0cbb19a-21b2-4581-bd0e-b188da0a6852","jms-timestamp":"1798597809016","region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (17, 1, '01a2c4c8-93af-7016-8000-00414b36b76c', '01a2c4c8-93af-7016-8000-00414b36b76c', NULL, NULL, false, '2026-12-30 02:30:09.071022+00', '"snow"', NULL, NULL, NULL, NULL, NULL, '{"jms-client":"shop","jms-connection":"7f406357-f5dd-470d-b9a1-005ec5e0c648","jms-id":"ID:5305350b-8dd3-49cc-9218-a87da4abc241","jms-timestamp":"1798597809055","region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (18, 0, '01a2c4c8-9670-72d0-8000-00bd911a6045', 'invoice-1', NULL, NULL, false, '2026-12-30 02:30:09.77672+00', '{"of":"invoice-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (18, 1, '01a2c4c8-968d-7260-8000-002d4330c48b', 'invoice-2', NULL, NULL, false, '2026-12-30 02:30:09.805608+00', '{"of":"invoice-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (18, 2, '01a2c4c8-96b1-73e5-8000-008850b26e8a', 'invoice-3', NULL, NULL, false, '2026-12-30 02:30:09.841997+00', '{"of":"invoice-3"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (19, 0, '01a2c4c8-96e7-7217-8000-00c0a7ecf751', 'task-1', NULL, NULL, false, '2026-12-30 02:30:09.895535+00', '{"of":"task-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (19, 1, '01a2c4c8-970b-722d-8000-00f463ceb24f', 'task-2', NULL, NULL, false, '2026-12-30 02:30:09.931557+00', '{"of":"task-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (20, 0, '01a2c4c8-9733-7059-8000-0092cc382e68', 'only', NULL, NULL, false, '2026-12-30 02:30:09.971089+00', '{"of":"only"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (21, 0, '01a2c4c8-9aa1-72a9-8000-00915e3bbd7d', 'row-1', NULL, NULL, false, '2026-12-30 02:30:10.849681+00', '{"of":"row-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"import"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (21, 1, '01a2c4c8-9b67-72bf-8000-0007e25be0e4', 'broken', NULL, NULL, false, '2026-12-30 02:30:11.047703+00', '{"of":"broken"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"repair"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (21, 2, '01a2c4c8-9c30-707e-8000-007501fdaf6a', 'row-2', NULL, NULL, false, '2026-12-30 02:30:11.248126+00', '{"of":"row-2"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"import"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (21, 3, '01a2c4c8-9d48-7316-8000-00871116414b', 'row-3', NULL, NULL, false, '2026-12-30 02:30:11.52879+00', '{"of":"row-3"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"import"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (22, 0, '01a2c4c8-9f58-70fe-8000-0029d063228e', 'scan-1', NULL, NULL, false, '2026-12-30 02:30:12.056254+00', '{"of":"scan-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"archive"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (22, 1, '01a2c4c8-a063-728d-8000-00cf2fc4c8aa', 'dlq:b06ab1e3-ef4f-4faa-8388-195c1f6f6550', NULL, NULL, false, '2026-12-30 02:30:12.323653+00', '{"of":"scan-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"archive"}', NULL, 'scan-1', NULL);
INSERT INTO lockstep.message VALUES (23, 0, '01a2c4c8-a0df-72cd-8000-002496a6c6f6', 'photo-1', NULL, NULL, false, '2026-12-30 02:30:12.447717+00', '{"of":"photo-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"album"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (23, 1, '01a2c4c8-a127-71b9-8000-00364fd5adf3', 'photo-2', NULL, NULL, false, '2026-12-30 02:30:12.519441+00', '{"of":"photo-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 0, '01a2c4c8-a1e5-7271-8000-009509433c08', 'stamp-1', NULL, NULL, false, '2026-12-30 02:30:12.709625+00', '{"of":"stamp-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 1, '01a2c4c8-a209-7289-8000-0019f9cbc9aa', 'stamp-2', NULL, NULL, false, '2026-12-30 02:30:12.745649+00', '{"of":"stamp-2"}', NULL, NULL, NULL, NULL, '2026-12-31 02:30:12.748066+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 0, '01a2c4c8-a3b1-72c2-8000-0017f5121fed', 'deleted', NULL, NULL, false, '2026-12-30 02:30:13.169706+00', '{"of":"deleted"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 1, '01a2c4c8-a4a4-73c8-8000-0021ef98830b', 'replayed', NULL, NULL, false, '2026-12-30 02:30:13.412968+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 2, '01a2c4c8-a54c-72b3-8000-0072798f3df4', 'kept', NULL, NULL, false, '2026-12-30 02:30:13.580691+00', '{"of":"kept"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 3, '01a2c4c8-a666-7273-8000-00b393b48b5c', 'dlq:ec46a3da-66a1-4198-bfb4-c30cea818a6b', NULL, NULL, false, '2026-12-30 02:30:13.862627+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'replayed', NULL);
INSERT INTO lockstep.message VALUES (25, 4, '01a2c4c8-a6b0-7034-8000-0053a4c46749', 'before', NULL, NULL, false, '2026-12-30 02:30:13.936052+00', '{"of":"before"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 6, '01a2c4c8-a707-71b5-8000-0006e025fabd', 'behind', NULL, NULL, false, '2026-12-30 02:30:14.023437+00', '{"of":"behind"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 5, '01a2c4c8-a6d8-71bb-8000-00ed1ae9a342', 'cancelled', NULL, NULL, false, '2026-12-30 02:30:13.976443+00', '{"of":"cancelled"}', NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (26, 0, '01a2c4c8-a7df-71c6-8000-0034a59f2494', 'deleted', NULL, NULL, false, '2026-12-30 02:30:14.239454+00', '{"of":"deleted"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (26, 1, '01a2c4c8-a8e8-71f3-8000-0023cff2db29', 'replayed', NULL, NULL, false, '2026-12-30 02:30:14.504499+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (26, 2, '01a2c4c8-a982-7332-8000-00bf3488fed5', 'kept', NULL, NULL, false, '2026-12-30 02:30:14.658818+00', '{"of":"kept"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (26, 3, '01a2c4c8-aa45-7202-8000-00c2f2f67090', 'dlq:35d1cf84-85ac-421d-bb25-0fc47751609f', NULL, NULL, false, '2026-12-30 02:30:14.853514+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'replayed', NULL);
INSERT INTO lockstep.message VALUES (26, 4, '01a2c4c8-aabb-73b4-8000-00d680b7e703', 'before', NULL, NULL, false, '2026-12-30 02:30:14.971948+00', '{"of":"before"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (26, 6, '01a2c4c8-ab0a-72e1-8000-00656a232c06', 'behind', NULL, NULL, false, '2026-12-30 02:30:15.050737+00', '{"of":"behind"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (26, 5, '01a2c4c8-aae3-726a-8000-000b36d458c7', 'cancelled', NULL, NULL, false, '2026-12-30 02:30:15.011618+00', '{"of":"cancelled"}', NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (28, 0, '01a2c4c9-c0bf-7356-8000-0090b993724b', '01a2c4c9-c0bf-7356-8000-0090b993724b', NULL, NULL, false, '2026-12-30 02:31:26.143854+00', '{"of":"first"}', NULL, NULL, NULL, 7, NULL, '{"from":"detour"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (28, 1, '01a2c4c9-c14f-7320-8000-00fff0d87b2f', '01a2c4c9-c14f-7320-8000-00fff0d87b2f', NULL, NULL, false, '2026-12-30 02:31:26.2878+00', '{"of":"second"}', NULL, NULL, NULL, 7, NULL, '{"from":"detour"}', NULL, NULL, NULL);
INSERT INTO lockstep.message_archive OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'archived', 'p', 1, 0, '__QUEUE_MODE__', '01a2c4c8-601b-72ab-8000-004e438754e4', 'archived-1', NULL, NULL, false, '{"of":"archived-1","text":"café"}', '2026-12-30 02:29:55.867683+00', '2026-12-30 02:29:56.392437+00', NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 1, 4, '2d16665f-dfb9-7d74-8000-000000000008', '2026-12-30 03:19:59.223726+00', 1, 0, true, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 3, 4, NULL, '2026-12-30 03:20:23.489678+00', 1, 1, true, NULL, 'no printer', NULL, '2026-12-30 02:29:59.482678+00');
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 5, 1, NULL, '2026-12-30 02:29:59.580797+00', 0, 0, false, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 8, 8, NULL, '2026-12-30 02:29:59.707841+00', 0, 0, false, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 4, 4, NULL, '2026-12-30 02:29:59.965147+00', 1, 1, true, NULL, 'no printer', NULL, '2026-12-30 02:29:59.965147+00');
INSERT INTO lockstep.open_message VALUES (19, '__QUEUE_MODE__', 1, 4, 'a1f36e27-ea8a-76b8-8000-000000000013', '2026-12-30 03:20:10.440764+00', 1, 0, false, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (21, '__QUEUE_MODE__', 2, 4, '3f35c2f2-7641-7b9d-8000-000000000015', '2026-12-30 03:20:11.291499+00', 1, 0, true, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (1, 1, 'p', 1, 0, '2026-12-30 02:29:55.867683+00', 44, 0, '2026-12-30 02:29:55.861378+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (2, 2, 'read', 2, 0, '2026-12-30 02:29:56.134697+00', 36, 0, '2026-12-30 02:29:56.007526+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (3, 2, 'failing', 2, 0, '2026-12-30 02:29:56.385461+00', 42, 0, '2026-12-30 02:29:56.285704+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (4, 2, 'dead', 2, 0, '2026-12-30 02:29:56.518725+00', 36, 0, '2026-12-30 02:29:56.467522+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (5, 2, 'leased', 2, 0, '2026-12-30 02:29:56.640047+00', 40, 0, '2026-12-30 02:29:56.578678+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (6, 3, 'p', 1, 0, '2026-12-30 02:29:57.747059+00', 135, 0, '2026-12-30 02:29:57.746661+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (7, 10, 'read', 1, 0, '2026-12-30 02:29:57.793776+00', 42, 0, '2026-12-30 02:29:57.793489+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (8, 11, 'Default', 10, 0, '2026-12-30 02:29:59.752894+00', 39, 0, '2026-12-30 02:29:58.711231+00', 10, 0, 8, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (10, 16, 'Default', 1, 0, '2026-12-30 02:30:00.08518+00', 29, 0, '2026-12-30 02:30:00.08348+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (9, 14, 'Default', 0, 0, '1970-01-01 00:00:00+00', 0, 0, '2026-12-30 02:30:00.073857+00', 1, 0, 0, true, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (21, 42, 'Default', 4, 0, '2026-12-30 02:30:11.52879+00', 49, 0, '2026-12-30 02:30:10.849253+00', 5, 0, 0, true, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (11, 17, 'Default', 8, 0, '2026-12-30 02:30:00.781709+00', 41, 0, '2026-12-30 02:30:00.164135+00', 8, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (24, 52, 'Default', 2, 0, '2026-12-30 02:30:12.745649+00', 23, 0, '2026-12-30 02:30:12.707337+00', 2, 0, 2, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (13, 24, 'Default', 1, 1, '2026-12-30 02:30:01.105945+00', 21, 0, '2026-12-30 02:30:01.105615+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (12, 21, 'Default', 1, 1, '2026-12-30 02:30:00.990202+00', 23, 0, '2026-12-30 02:30:00.989081+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (16, 27, 'Default', 5, 0, '2026-12-30 02:30:08.603913+00', 241, 0, '2026-12-30 02:30:08.385045+00', 5, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (19, 33, 'Default', 2, 0, '2026-12-30 02:30:09.931557+00', 21, 0, '2026-12-30 02:30:09.893471+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (20, 35, 'Default', 1, 0, '2026-12-30 02:30:09.971089+00', 17, 0, '2026-12-30 02:30:09.970498+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (26, 56, 'Default', 7, 0, '2026-12-30 02:30:15.050737+00', 57, 6, '2026-12-30 02:30:14.23754+00', 8, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (14, 25, 'Default', 1, 0, '2026-12-30 02:30:01.357141+00', 13, 0, '2026-12-30 02:30:01.355418+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (15, 26, 'Default', 1, 0, '2026-12-30 02:30:01.572322+00', 9, 0, '2026-12-30 02:30:01.572055+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (17, 29, 'Default', 2, 0, '2026-12-30 02:30:09.071022+00', 183, 0, '2026-12-30 02:30:09.035816+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (18, 32, 'Default', 3, 0, '2026-12-30 02:30:09.841997+00', 27, 0, '2026-12-30 02:30:09.776267+00', 3, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (22, 46, 'Default', 2, 0, '2026-12-30 02:30:12.323653+00', 84, 0, '2026-12-30 02:30:12.053394+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (23, 49, 'Default', 2, 0, '2026-12-30 02:30:12.519441+00', 50, 0, '2026-12-30 02:30:12.447259+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (25, 55, 'Default', 7, 0, '2026-12-30 02:30:14.023437+00', 57, 6, '2026-12-30 02:30:13.169128+00', 8, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (27, 61, 'Default', 1, 1, '2026-12-30 02:30:15.258905+00', 54, 0, '2026-12-30 02:30:15.256255+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (28, 34, 'Default', 2, 0, '2026-12-30 02:31:26.2878+00', 32, 0, '2026-12-30 02:31:26.138357+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition_key VALUES (1, 'p');
INSERT INTO lockstep.partition_key VALUES (2, 'read');
INSERT INTO lockstep.partition_key VALUES (2, 'failing');
INSERT INTO lockstep.partition_key VALUES (2, 'dead');
INSERT INTO lockstep.partition_key VALUES (2, 'leased');
INSERT INTO lockstep.partition_key VALUES (3, 'p');
INSERT INTO lockstep.partition_key VALUES (10, 'read');
INSERT INTO lockstep.partition_key VALUES (11, 'Default');
INSERT INTO lockstep.partition_key VALUES (14, 'Default');
INSERT INTO lockstep.partition_key VALUES (16, 'Default');
INSERT INTO lockstep.partition_key VALUES (17, 'Default');
INSERT INTO lockstep.partition_key VALUES (21, 'Default');
INSERT INTO lockstep.partition_key VALUES (24, 'Default');
INSERT INTO lockstep.partition_key VALUES (25, 'Default');
INSERT INTO lockstep.partition_key VALUES (26, 'Default');
INSERT INTO lockstep.partition_key VALUES (27, 'Default');
INSERT INTO lockstep.partition_key VALUES (29, 'Default');
INSERT INTO lockstep.partition_key VALUES (32, 'Default');
INSERT INTO lockstep.partition_key VALUES (33, 'Default');
INSERT INTO lockstep.partition_key VALUES (35, 'Default');
INSERT INTO lockstep.partition_key VALUES (42, 'Default');
INSERT INTO lockstep.partition_key VALUES (46, 'Default');
INSERT INTO lockstep.partition_key VALUES (49, 'Default');
INSERT INTO lockstep.partition_key VALUES (52, 'Default');
INSERT INTO lockstep.partition_key VALUES (55, 'Default');
INSERT INTO lockstep.partition_key VALUES (56, 'Default');
INSERT INTO lockstep.partition_key VALUES (61, 'Default');
INSERT INTO lockstep.partition_key VALUES (34, 'Default');
INSERT INTO lockstep.partition_number VALUES (1);
INSERT INTO lockstep.partition_number VALUES (2);
INSERT INTO lockstep.partition_number VALUES (3);
INSERT INTO lockstep.partition_number VALUES (4);
INSERT INTO lockstep.partition_number VALUES (5);
INSERT INTO lockstep.partition_number VALUES (6);
INSERT INTO lockstep.partition_number VALUES (7);
INSERT INTO lockstep.partition_number VALUES (8);
INSERT INTO lockstep.partition_number VALUES (9);
INSERT INTO lockstep.partition_number VALUES (10);
INSERT INTO lockstep.partition_number VALUES (11);
INSERT INTO lockstep.partition_number VALUES (12);
INSERT INTO lockstep.partition_number VALUES (13);
INSERT INTO lockstep.partition_number VALUES (14);
INSERT INTO lockstep.partition_number VALUES (15);
INSERT INTO lockstep.partition_number VALUES (16);
INSERT INTO lockstep.partition_number VALUES (17);
INSERT INTO lockstep.partition_number VALUES (18);
INSERT INTO lockstep.partition_number VALUES (19);
INSERT INTO lockstep.partition_number VALUES (20);
INSERT INTO lockstep.partition_number VALUES (21);
INSERT INTO lockstep.partition_number VALUES (22);
INSERT INTO lockstep.partition_number VALUES (23);
INSERT INTO lockstep.partition_number VALUES (24);
INSERT INTO lockstep.partition_number VALUES (25);
INSERT INTO lockstep.partition_number VALUES (26);
INSERT INTO lockstep.partition_number VALUES (27);
INSERT INTO lockstep.partition_number VALUES (28);
INSERT INTO lockstep.pause OVERRIDING SYSTEM VALUE VALUES (1, 1, NULL, NULL, NULL, 'the bank is closed', NULL, '2026-12-30 02:29:58.310893+00');
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (1, 'd5281625-b58f-41d1-976f-5bef7b184bff', '00000000-0000-0000-0000-000000000001', 'archived', 'archived', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:29:45.860713+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (2, '2a0e90cf-7e0b-41f6-834f-b2c215096574', '00000000-0000-0000-0000-000000000001', 'orders', '', '', 3000, 2, true, true, 3600, 0, 0, true, 86400, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:29:55.427111+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (3, 'e49b1031-3725-47c9-bccb-e3a2c32efded', '00000000-0000-0000-0000-000000000001', 'secrets', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:29:55.670406+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (10, '99ce9216-9e66-40d3-8e58-00823d3b4349', '00000000-0000-0000-0000-000000000002', 'orders', 'orders', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:29:57.793244+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (11, '9cf96f34-5fff-41a8-b507-b08cf1f8b2fa', '00000000-0000-0000-0000-000000000001', 'jobs', '', '', 3000, 1, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:29:58.627602+00', false, '{"initialMs":3000000,"factor":2.0,"maxMs":3600000,"jitter":0.1}', 1000, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (14, 'c673e528-c014-424a-b1de-80d32791706e', '00000000-0000-0000-0000-000000000001', 'later', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:29:59.990905+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (16, '999e09e5-1ec6-45d5-b3fc-f0c31d2a13ba', '00000000-0000-0000-0000-000000000001', 'reports', 'reports', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:00.082698+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (17, 'c4568e28-a3c8-47fc-8e7c-6f1989de19f4', '00000000-0000-0000-0000-000000000001', 'parcels', 'parcels', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:00.163879+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (19, '3159512b-be00-45e2-b1d9-a26313dd4182', '00000000-0000-0000-0000-000000000001', 'replies', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:00.842327+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (21, '7ae6629b-53f3-4cbf-910d-7d3954e13679', '00000000-0000-0000-0000-000000000001', 'brief', '', '', 300, 3, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:00.934812+00', true, NULL, 0, false);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (24, '96450765-d931-4517-b45a-a2fdb80e50d3', '00000000-0000-0000-0000-000000000001', 'emptied', 'emptied', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:01.10536+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (25, '5130a385-8612-4736-94c0-ef5a2382f2e8', '00000000-0000-0000-0000-000000000001', 'once', 'once', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:01.355134+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (26, '39b7bce4-cbbb-4102-8de1-6a35732f0c99', '00000000-0000-0000-0000-000000000001', 'receipts', 'receipts', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:01.571827+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (27, '68c832bb-f78d-4691-90ce-545d3b5bec3a', '00000000-0000-0000-0000-000000000001', 'letters', '', '', 30, 9, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:08.183325+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (29, 'd7741d9c-cea3-4707-a922-0cab0ee33ebb', '00000000-0000-0000-0000-000000000001', 'topic.news', '', '', 30, 9, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:08.732443+00', false, NULL, 0, false);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (32, '90809396-abfb-4cfa-a377-2d7165af515c', '00000000-0000-0000-0000-000000000001', 'invoices', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:09.576521+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (33, '40af75e5-ff98-4065-8896-497fb19d71fb', '00000000-0000-0000-0000-000000000001', 'tasks', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:09.640214+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (34, '40f8f927-d1d4-4290-9661-d5f09800eeb9', '00000000-0000-0000-0000-000000000001', 'crowded', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:09.684713+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (35, 'aff908c1-5a5e-40c8-9a97-c3f1159c59cc', '00000000-0000-0000-0000-000000000001', 'full', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:09.731391+00', true, NULL, 1, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (41, '71ad34c3-eb95-4601-be2e-1b8ee1cddb8b', '00000000-0000-0000-0000-000000000001', 'outcomes', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:10.674882+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (42, '3faff150-ac77-4f35-9b4e-8efacd3e7fba', '00000000-0000-0000-0000-000000000001', 'rows', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:10.723249+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (43, 'eb2ec1ca-a89b-4385-abcf-a4cbfdd57793', '00000000-0000-0000-0000-000000000001', 'pages', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:10.799119+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (46, 'a4355fdb-c8be-4138-a8e5-dec43fe3ec5f', '00000000-0000-0000-0000-000000000001', 'scans', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:11.982767+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (49, '120e47e5-01ec-4425-8ee2-f99fbb7d1f7c', '00000000-0000-0000-0000-000000000001', 'photos', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:12.405874+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (52, 'f50e2b36-42fa-4e19-a011-2e7c3a9bcaab', '00000000-0000-0000-0000-000000000001', 'stamps', '', '', 300, 5, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:12.659435+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (55, '3a4656bb-42cf-42e8-861b-b6f0d7a97ff1', '00000000-0000-0000-0000-000000000001', 'exports', '', '', 300, 0, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:13.04215+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (56, '6c05f556-8b6c-4612-95c4-15067dd43aa7', '00000000-0000-0000-0000-000000000001', 'prints', '', '', 300, 0, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:13.118743+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (61, '687f042f-cda9-4c87-aaa1-823503a746d2', '00000000-0000-0000-0000-000000000001', 'drafts', 'drafts', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 02:30:15.254912+00', true, NULL, 0, true);
INSERT INTO lockstep.queue_sample VALUES (1, '2026-12-30 02:30:00+00', 1, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (2, '2026-12-30 02:30:00+00', 8, 2, 0);
INSERT INTO lockstep.queue_sample VALUES (3, '2026-12-30 02:30:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (10, '2026-12-30 02:30:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (11, '2026-12-30 02:30:00+00', 10, 3, 0);
INSERT INTO lockstep.queue_sample VALUES (14, '2026-12-30 02:30:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (16, '2026-12-30 02:30:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (17, '2026-12-30 02:30:00+00', 8, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (19, '2026-12-30 02:30:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (21, '2026-12-30 02:30:00+00', 1, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (24, '2026-12-30 02:30:00+00', 1, 0, 1);
INSERT INTO lockstep.queue_sample VALUES (25, '2026-12-30 02:30:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (21, '2026-12-30 02:31:00+00', 1, 1, 1);
INSERT INTO lockstep.queue_sample VALUES (26, '2026-12-30 02:31:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (27, '2026-12-30 02:31:00+00', 5, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (29, '2026-12-30 02:31:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (32, '2026-12-30 02:31:00+00', 3, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (33, '2026-12-30 02:31:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (34, '2026-12-30 02:31:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (35, '2026-12-30 02:31:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (41, '2026-12-30 02:31:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (42, '2026-12-30 02:31:00+00', 4, 2, 0);
INSERT INTO lockstep.queue_sample VALUES (43, '2026-12-30 02:31:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (46, '2026-12-30 02:31:00+00', 2, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (49, '2026-12-30 02:31:00+00', 2, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (52, '2026-12-30 02:31:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (55, '2026-12-30 02:31:00+00', 7, 3, 0);
INSERT INTO lockstep.queue_sample VALUES (56, '2026-12-30 02:31:00+00', 7, 3, 0);
INSERT INTO lockstep.queue_sample VALUES (61, '2026-12-30 02:31:00+00', 1, 0, 1);
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:01.632159+00', NULL, NULL, NULL, '[{"type":"push","queue":"receipts","partition":"Default","transactionId":"recorded"}]', '{-6174466799220683109}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:08.400583+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2c4c8-9103-737a-8000-004372b598c8"}]', '{-7379732388317245314}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (3, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:08.473588+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2c4c8-914f-72ec-8000-00d7a7433bf9"}]', '{-5535068645613882871}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (4, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:08.513309+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2c4c8-917b-71d8-8000-008c87b5bd40"}]', '{-4621701674031952468}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (5, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:08.578042+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2c4c8-91b6-7388-8000-00dfe05325be"}]', '{-6211458681510863035}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (6, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:08.608501+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2c4c8-91db-7391-8000-00d070866058"}]', '{-8189167653855126725}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (7, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:08.788485+00', NULL, NULL, NULL, '[{"type":"kv","operation":"putIfAbsent","ns":"jms.consumers","key":"73642077-4102-46e2-b6ba-d986ab2dd57c"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (8, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:08.864952+00', NULL, NULL, NULL, '[{"type":"kv","operation":"put","ns":"jms.durable","key":"shop:north"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (9, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:09.006282+00', NULL, NULL, NULL, '[{"type":"kv","operation":"delete","ns":"jms.consumers","key":"73642077-4102-46e2-b6ba-d986ab2dd57c"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (10, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:09.048064+00', NULL, NULL, NULL, '[{"type":"push","queue":"topic.news","partition":"Default","transactionId":"01a2c4c8-9390-733c-8000-00a7d02ea7ca"}]', '{-4619030668118509996}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (11, '00000000-0000-0000-0000-000000000001', '2026-12-30 02:30:09.075441+00', NULL, NULL, NULL, '[{"type":"push","queue":"topic.news","partition":"Default","transactionId":"01a2c4c8-93af-7016-8000-00414b36b76c"}]', '{-8573032735479341853}');
INSERT INTO lockstep.removed_message VALUES (13, 0, '01a2c4c8-7491-73b1-8000-00dc85ae69e6', 'purged', '2026-12-30 02:30:01.105945+00', '2026-12-30 03:30:01.105945+00');
INSERT INTO lockstep.removed_message VALUES (12, 0, '01a2c4c8-741e-70ca-8000-00572cc5a017', 'removed', '2026-12-30 02:30:00.990202+00', '2026-12-30 03:30:00.990202+00');
INSERT INTO lockstep.removed_message VALUES (27, 0, '01a2c4c8-abda-7389-8000-00c84a72b91d', 'draft-1', '2026-12-30 02:30:15.258905+00', '2026-12-30 03:30:15.258905+00');
INSERT INTO lockstep.retention_due VALUES (2, '2026-12-31 02:29:56.03155+00', 0);
INSERT INTO lockstep.retention_due VALUES (3, '2026-12-31 02:29:56.311264+00', 0);
INSERT INTO lockstep.retention_due VALUES (4, '2026-12-31 02:29:56.47931+00', 0);
INSERT INTO lockstep.retention_due VALUES (5, '2026-12-31 02:29:56.593843+00', 0);
INSERT INTO lockstep.retention_due VALUES (16, '2026-12-30 02:31:30.872771+00', 0);
INSERT INTO lockstep.retention_due VALUES (17, '2026-12-30 02:31:30.791153+00', 0);
INSERT INTO lockstep.role_right VALUES ('write-only', 'page*', 'released_importer', DEFAULT);
INSERT INTO lockstep.role_right VALUES ('write-only', 'outcomes', 'released_importer', DEFAULT);
INSERT INTO lockstep.role_right VALUES ('consume', 'pages', 'released_importer', DEFAULT);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'nightly', '30 2 * * *', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2026-12-31 02:30:00+00', '2026-12-31 02:30:00+00', '2026-12-30 02:30:00+00', 'nightly@2026-12-30T02:30:00Z', 0, NULL, '2026-12-30 02:29:58.155935+00', '2026-12-30 02:29:58.155935+00', NULL, NULL);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'yearly', '@yearly', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2027-01-01 00:00:00+00', '2027-01-01 00:00:00+00', NULL, NULL, 0, NULL, '2026-12-30 02:30:01.823963+00', '2026-12-30 02:30:01.823963+00', '{"from":"schedule"}', NULL);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'leased', '@yearly', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2027-01-01 00:00:00+00', '2027-01-01 00:00:00+00', NULL, NULL, 0, NULL, '2026-12-30 02:30:11.865647+00', '2026-12-30 02:30:11.865647+00', NULL, '7c9e6679-7425-40de-944b-e07fc1f90ae7=2026-12-30T03:20:11.933667Z');
INSERT INTO lockstep.storage_sample VALUES ('2026-12-30 02:29:40.847793+00', 1179648);
INSERT INTO lockstep.stream_query VALUES ('fe34eea7-4340-44e6-b44e-cc5632bc03c0', '00000000-0000-0000-0000-000000000001', 'sums', 'orders', NULL, 'sum-v1', '2026-12-30 02:29:58.560115+00', '2026-12-30 02:29:58.560115+00');
INSERT INTO lockstep.system_switch VALUES ('pop_maintenance', false, '2026-12-30 02:29:36.116216+00');
INSERT INTO lockstep.system_switch VALUES ('kv', true, '2026-12-30 02:29:36.116227+00');
INSERT INTO lockstep.system_switch VALUES ('timers_schedule', true, '2026-12-30 02:29:36.116232+00');
INSERT INTO lockstep.system_switch VALUES ('older_nodes', false, '2026-12-30 02:29:36.458684+00');
INSERT INTO lockstep.system_switch VALUES ('format_3_nodes', false, '2026-12-30 02:29:37.600119+00');
INSERT INTO lockstep.system_switch VALUES ('format_4_nodes', false, '2026-12-30 02:29:38.481835+00');
INSERT INTO lockstep.system_switch VALUES ('format_5_nodes', false, '2026-12-30 02:29:38.663014+00');
INSERT INTO lockstep.system_switch VALUES ('format_6_nodes', false, '2026-12-30 02:29:38.887326+00');
INSERT INTO lockstep.system_switch VALUES ('timers_fire', false, '2026-12-30 02:30:15.197528+00');
INSERT INTO lockstep.system_switch VALUES ('push_maintenance', true, '2026-12-30 02:30:15.483055+00');
INSERT INTO lockstep.system_switch VALUES ('record_steps', false, '2026-12-30 02:31:25.728068+00');
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'reminders', 'call', 'Default', '2026-12-31 02:30:01.728313+00', '2026-12-31 02:30:01.728313+00', 'call', '01a2c9ee-d308-7603-920e-a80e5f170845', '\x31', false, NULL, 0, NULL, '2026-12-30 02:30:01.728313+00', '2026-12-30 02:30:01.728313+00', '{"from":"timer"}', NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'import', 'Default', '2026-12-31 02:30:11.616967+00', '2026-12-31 02:30:11.616967+00', 'import', '01a2c9ee-f9a2-71e0-9e18-ec361d46bfda', '\x31', false, NULL, 0, NULL, '2026-12-30 02:30:11.616967+00', '2026-12-30 02:30:11.616967+00', NULL, '{"bundle": "import", "queues": ["rows"], "waitForReplay": false}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'repair', 'Default', '2026-12-31 02:30:11.658771+00', '2026-12-31 02:30:11.658771+00', 'repair', '01a2c9ee-f9cb-7f7b-87a6-af7a175f5867', '\x31', false, NULL, 0, NULL, '2026-12-30 02:30:11.658771+00', '2026-12-30 02:30:11.658771+00', NULL, '{"bundle": "repair", "queues": ["rows"], "waitForReplay": true}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'overnight', 'Default', '2026-12-31 02:30:11.704508+00', '2026-12-31 02:30:11.704508+00', 'overnight', '01a2c9ee-f9f9-7170-a1bc-7b120647c3a6', '\x31', false, NULL, 0, NULL, '2026-12-30 02:30:11.704508+00', '2026-12-30 02:30:11.704508+00', NULL, '{"bundle": "overnight", "queues": ["rows"], "waitForReplay": false}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'secrets', 'due', 'p', '2026-12-30 02:30:16.398911+00', '2026-12-30 02:30:16.398911+00', 'due', '01a2c4c8-b050-7354-b535-a2af94071abc', '\x7b22656e63727970746564223a22476974483872753377676d64674f32517030654d6e44466e356e5441544c6f59666c6f72222c226976223a224c5330333732636436653834484f4b324f446b3059673568734e716b222c2261757468546167223a2253753331307a4b4e54674138613079334163766a4f413d3d227d', true, NULL, 0, NULL, '2026-12-30 02:30:15.398911+00', '2026-12-30 02:30:15.398911+00', NULL, NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'orders', 'tomorrow', 'p', '2026-12-31 02:30:15.450773+00', '2026-12-31 02:30:15.450773+00', 'tomorrow', '01a2c9ef-089b-7ed7-a586-fd8bf2cf84d6', '\x7b226f66223a22746f6d6f72726f77222c2274657874223a22636166c3a9227d', false, NULL, 0, NULL, '2026-12-30 02:30:15.450773+00', '2026-12-30 02:30:15.450773+00', NULL, NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'discarded', 'Default', '2026-12-30 02:30:15.874139+00', '2026-12-30 02:30:15.874139+00', 'discarded', '01a2c9ef-080d-7ff0-b517-59dce1846db2', '\x31', false, NULL, 0, NULL, '2026-12-30 02:30:15.309136+00', '2026-12-30 02:30:15.309136+00', '{"lockstep-outcome":"purged"}', NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'book', 'Default', '2026-12-31 02:31:31.310718+00', '2026-12-31 02:31:31.310718+00', 'book', '01a2c9f0-30ee-7491-a8b3-198ccf559128', '\x7b226f66223a2022636166c3a9227d', false, 'released_importer', 0, NULL, '2026-12-30 02:31:31.310718+00', '2026-12-30 02:31:31.310718+00', '{"from": "sql"}', '{"bundle": "book", "queues": ["pages"], "consumerGroup": "printer"}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'at-once', 'Default', '2026-12-30 02:31:31.33398+00', '2026-12-30 02:31:31.33398+00', 'at-once', '01a2c4c9-d505-7c2a-8790-717cbda0cd35', '\x31', false, 'released_importer', 0, NULL, '2026-12-30 02:31:31.33398+00', '2026-12-30 02:31:31.33398+00', NULL, NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'unpaid', 'Default', '2026-12-31 02:31:31.346564+00', '2026-12-31 02:31:31.346564+00', '01a2c9f0-3112-771b-8929-f3940a177562', '01a2c9f0-3112-771b-8929-f3940a177562', '\x31', false, 'released_importer', 0, NULL, '2026-12-30 02:31:31.346564+00', '2026-12-30 02:31:31.346564+00', NULL, NULL, NULL);
INSERT INTO lockstep.trace VALUES ('01a2c4c8-6590-7a8c-9767-4855f19e31f6', '00000000-0000-0000-0000-000000000001', 2, 'read-1', NULL, NULL, 'info', NULL, '{checkout}', '{"step":"charged"}', '2026-12-30 02:29:57.268182+00');
INSERT INTO lockstep.trace_name VALUES ('00000000-0000-0000-0000-000000000001', 'checkout', '2026-12-30 02:29:57.268182+00', '01a2c4c8-6590-7a8c-9767-4855f19e31f6', 6517290835778527872);
INSERT INTO lockstep.worker_node VALUES ('vm-b301de9c', '[{"queue":"archived","consumerGroup":"__QUEUE_MODE__","handler":"WriteBeans$Archiver","mode":"transactional","concurrency":1,"started":true,"running":0,"messages":[],"handled":1,"failed":0,"lastFailure":null,"advice":null}]', '2026-12-30 02:31:27.150976+00', '[]');
INSERT INTO public.receipt VALUES ('invoices-1', '6d487eb1-fbfa-8e8f-8000-000000000012.18.-1.0.140.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('invoices-2', '6d487eb1-fbfa-8e8f-8000-000000000012.18.0.1.164.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('invoices-3', '6d487eb1-fbfa-8e8f-8000-000000000012.18.1.2.188.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('tasks-1', 'a1f36e27-ea8a-76b8-8000-000000000013.19.-1.0.147.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('tasks-2', 'a1f36e27-ea8a-76b8-8000-000000000013.19.-1.1.160.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('rows-1', '3f35c2f2-7641-7b9d-8000-000000000015.21.-1.2.187.__QUEUE_MODE__');
SELECT pg_catalog.setval('lockstep.audit_entry_id_seq', 35, true);
SELECT pg_catalog.setval('lockstep.buffered_message_id_seq', 2, true);
SELECT pg_catalog.setval('lockstep.intake_id_seq', 14, true);
SELECT pg_catalog.setval('lockstep.kv_version', 6, true);
SELECT pg_catalog.setval('lockstep.message_archive_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.partition_id_seq', 28, true);
SELECT pg_catalog.setval('lockstep.pause_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.queue_id_seq', 62, true);
SELECT pg_catalog.setval('lockstep.recorded_step_id_seq', 11, true);
ALTER TABLE ONLY lockstep.audit_entry
    ADD CONSTRAINT audit_entry_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.buffered_message
    ADD CONSTRAINT buffered_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.consumer_group
    ADD CONSTRAINT consumer_group_pkey PRIMARY KEY (queue_id, name);
ALTER TABLE ONLY lockstep.cursor_key
    ADD CONSTRAINT cursor_key_pkey PRIMARY KEY (partition_id, consumer_group);
ALTER TABLE ONLY lockstep.dead_letter
    ADD CONSTRAINT dead_letter_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.delayed_message
    ADD CONSTRAINT delayed_message_pkey PRIMARY KEY (partition_id, due_at, message_id);
ALTER TABLE ONLY lockstep.disk_state
    ADD CONSTRAINT disk_state_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.dropped_partition
    ADD CONSTRAINT dropped_partition_pkey PRIMARY KEY (partition_id);
ALTER TABLE ONLY lockstep.failed_attempt
    ADD CONSTRAINT failed_attempt_pkey PRIMARY KEY (partition_id, consumer_group);
ALTER TABLE ONLY lockstep.filter_verdict
    ADD CONSTRAINT filter_verdict_pkey PRIMARY KEY (queue_id, consumer_group, partition_id, end_offset);
ALTER TABLE ONLY lockstep.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY lockstep.former_filter
    ADD CONSTRAINT former_filter_pkey PRIMARY KEY (queue_id, consumer_group, replaced_at);
ALTER TABLE ONLY lockstep.intake_limit
    ADD CONSTRAINT intake_limit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.intake
    ADD CONSTRAINT intake_pkey PRIMARY KEY (queue_id, id);
ALTER TABLE ONLY lockstep.intake_refusal
    ADD CONSTRAINT intake_refusal_pkey PRIMARY KEY (queue_id);
ALTER TABLE ONLY lockstep.kept_response
    ADD CONSTRAINT kept_response_pkey PRIMARY KEY (tenant, key);
ALTER TABLE ONLY lockstep.kv
    ADD CONSTRAINT kv_pkey PRIMARY KEY (tenant, namespace, key);
ALTER TABLE ONLY lockstep.lifetime
    ADD CONSTRAINT lifetime_pkey PRIMARY KEY (queue_id, name);
ALTER TABLE ONLY lockstep.member_copy
    ADD CONSTRAINT member_copy_pkey PRIMARY KEY (partition_id, message_offset);
ALTER TABLE ONLY lockstep.message_archive
    ADD CONSTRAINT message_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.message
    ADD CONSTRAINT message_pkey PRIMARY KEY (partition_id, message_offset);
ALTER TABLE ONLY lockstep.open_message
    ADD CONSTRAINT open_message_pkey PRIMARY KEY (partition_id, consumer_group, message_offset);
ALTER TABLE ONLY lockstep.partition_key
    ADD CONSTRAINT partition_key_pkey PRIMARY KEY (queue_id, name);
ALTER TABLE ONLY lockstep.partition_number
    ADD CONSTRAINT partition_number_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.pause
    ADD CONSTRAINT pause_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.pause
    ADD CONSTRAINT pause_queue_id_consumer_group_partition_id_key UNIQUE NULLS NOT DISTINCT (queue_id, consumer_group, partition_id);
ALTER TABLE ONLY lockstep.purged_bundle
    ADD CONSTRAINT purged_bundle_pkey PRIMARY KEY (message_id);
ALTER TABLE ONLY lockstep.purged_range
    ADD CONSTRAINT purged_range_pkey PRIMARY KEY (partition_id);
ALTER TABLE ONLY lockstep.queue
    ADD CONSTRAINT queue_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.queue_sample
    ADD CONSTRAINT queue_sample_pkey PRIMARY KEY (queue_id, sampled_at);
ALTER TABLE ONLY lockstep.queue
    ADD CONSTRAINT queue_tenant_name_key UNIQUE (tenant, name);
ALTER TABLE ONLY lockstep.recorded_step
    ADD CONSTRAINT recorded_step_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.removed_message
    ADD CONSTRAINT removed_message_pkey PRIMARY KEY (partition_id, message_offset);
ALTER TABLE ONLY lockstep.reservation
    ADD CONSTRAINT reservation_pkey PRIMARY KEY (partition_id, consumer_group);
ALTER TABLE ONLY lockstep.retention_due
    ADD CONSTRAINT retention_due_pkey PRIMARY KEY (partition_id);
ALTER TABLE ONLY lockstep.role_right
    ADD CONSTRAINT role_right_pkey PRIMARY KEY (permission, pattern, role_name);
ALTER TABLE ONLY lockstep.schedule
    ADD CONSTRAINT schedule_pkey PRIMARY KEY (tenant, name);
ALTER TABLE ONLY lockstep.storage_sample
    ADD CONSTRAINT storage_sample_pkey PRIMARY KEY (sampled_at);
ALTER TABLE ONLY lockstep.stream_query
    ADD CONSTRAINT stream_query_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.stream_query
    ADD CONSTRAINT stream_query_tenant_name_key UNIQUE (tenant, name);
ALTER TABLE ONLY lockstep.stream_state
    ADD CONSTRAINT stream_state_pkey PRIMARY KEY (query_id, partition_id, key);
ALTER TABLE ONLY lockstep.system_switch
    ADD CONSTRAINT system_switch_pkey PRIMARY KEY (name);
ALTER TABLE ONLY lockstep.tenant_cell
    ADD CONSTRAINT tenant_cell_pkey PRIMARY KEY (tenant);
ALTER TABLE ONLY lockstep.timer
    ADD CONSTRAINT timer_pkey PRIMARY KEY (tenant, queue_name, timer_key);
ALTER TABLE ONLY lockstep.trace_name
    ADD CONSTRAINT trace_name_pkey PRIMARY KEY (tenant, name, created_at, trace_id) INCLUDE (message_hash);
ALTER TABLE ONLY lockstep.trace
    ADD CONSTRAINT trace_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.worker_node
    ADD CONSTRAINT worker_node_pkey PRIMARY KEY (node);
ALTER TABLE ONLY public.receipt
    ADD CONSTRAINT receipt_pkey PRIMARY KEY (name);
CREATE INDEX audit_entry_tenant ON lockstep.audit_entry USING btree (tenant, id);
CREATE INDEX buffered_message_bundle ON lockstep.buffered_message USING btree (lockstep.bundle_of(headers) COLLATE "C") WHERE (strpos(headers, '"lockstep-bundle"'::text) > 0);
CREATE INDEX buffered_message_partition ON lockstep.buffered_message USING btree (tenant, queue_name, partition_name, id);
CREATE INDEX buffered_message_tenant ON lockstep.buffered_message USING btree (((tenant)::text), id);
CREATE INDEX consumer_group_name ON lockstep.consumer_group USING btree (name, queue_id);
CREATE INDEX cursor_of_group ON lockstep.cursor USING btree (partition_id, consumer_group, era);
CREATE INDEX dead_letter_bundle ON lockstep.dead_letter USING btree (lockstep.bundle_of(headers) COLLATE "C") WHERE (strpos(headers, '"lockstep-bundle"'::text) > 0);
CREATE INDEX dead_letter_failed ON lockstep.dead_letter USING btree (failed_at DESC, id DESC);
CREATE UNIQUE INDEX dead_letter_message ON lockstep.dead_letter USING btree (partition_id, message_offset, consumer_group) WHERE (message_offset >= 0);
CREATE INDEX dead_letter_newest ON lockstep.dead_letter USING btree (queue_id, failed_at DESC, id DESC);
CREATE INDEX dead_letter_of_timer ON lockstep.dead_letter USING btree (partition_id) WHERE (message_offset < 0);
CREATE INDEX dead_letter_transaction ON lockstep.dead_letter USING btree (((partition_id + 0)), hashtextextended(transaction_id, (0)::bigint));
CREATE INDEX delayed_message_bundle ON lockstep.delayed_message USING btree (lockstep.bundle_of(headers) COLLATE "C") WHERE (strpos(headers, '"lockstep-bundle"'::text) > 0);
CREATE INDEX delayed_message_due ON lockstep.delayed_message USING btree ((due_at AT TIME ZONE 'UTC'::text));
CREATE UNIQUE INDEX delayed_message_key ON lockstep.delayed_message USING btree (message_id);
CREATE INDEX delayed_message_transaction_id ON lockstep.delayed_message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
CREATE INDEX delivery_limit_of_queue ON lockstep.delivery_limit USING btree (queue_id, consumer_group, limit_key, era);
CREATE INDEX flyway_schema_history_s_idx ON lockstep.flyway_schema_history USING btree (success);
CREATE INDEX groupless_queue_id ON lockstep.groupless_queue USING btree (queue_id);
CREATE INDEX intake_bundle ON lockstep.intake USING btree (COALESCE("left"((options #>> '{headers,lockstep-bundle}'::text[]), 129), lockstep.bundle_of(headers)) COLLATE "C", ((- queue_id)), ((- id))) WHERE (((options #>> '{headers,lockstep-bundle}'::text[]) IS NOT NULL) OR (strpos(headers, '"lockstep-bundle"'::text) > 0));
CREATE INDEX intake_writer ON lockstep.intake USING btree (writer, ((queue_id + 0)), ((id + 0)));
CREATE INDEX kept_response_expiry ON lockstep.kept_response USING btree (expires_at);
CREATE INDEX kv_expiry ON lockstep.kv USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX member_copy_job ON lockstep.member_copy USING btree (job_id, generation);
CREATE INDEX message_archive_age ON lockstep.message_archive USING btree (archived_at);
CREATE INDEX message_archive_queue ON lockstep.message_archive USING btree (tenant, queue_name, archived_at);
CREATE INDEX message_bundle ON lockstep.message USING btree (lockstep.bundle_of(headers) COLLATE "C", ((- partition_id)), ((- message_offset))) WHERE (strpos(headers, '"lockstep-bundle"'::text) > 0);
CREATE INDEX message_not_for_all ON lockstep.message USING btree (partition_id, message_offset) WHERE (only_group IS NOT NULL);
CREATE INDEX message_transaction_id ON lockstep.message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
CREATE INDEX open_message_due ON lockstep.open_message USING btree (((partition_id + 0)), ((consumer_group || ''::text)), (
CASE
    WHEN (lease_id IS NULL) THEN (priority)::integer
    ELSE 10
END), due_at, ((message_offset + 0)));
CREATE INDEX open_message_lease ON lockstep.open_message USING btree (uuid_hash(lease_id)) WHERE (uuid_hash(lease_id) IS NOT NULL);
CREATE INDEX partition_id ON lockstep.partition USING btree (id, era);
CREATE INDEX partition_name ON lockstep.partition USING btree (queue_id, name, era);
CREATE INDEX queue_bounded ON lockstep.queue USING btree (tenant) WHERE (max_backlog > 0);
CREATE INDEX queue_sample_age ON lockstep.queue_sample USING btree (sampled_at);
CREATE INDEX queue_temporary ON lockstep.queue USING btree (id) WHERE (name ~ '^(topic[.])?temporary[.]lockstep[.][0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'::text);
CREATE INDEX recorded_step_link ON lockstep.recorded_step USING gin (links);
CREATE INDEX recorded_step_tenant ON lockstep.recorded_step USING btree (tenant, id);
CREATE INDEX removed_message_due ON lockstep.removed_message USING btree (due_at);
CREATE INDEX removed_message_transaction_id ON lockstep.removed_message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
CREATE INDEX retention_due_at ON lockstep.retention_due USING btree (due_at);
CREATE INDEX schedule_due ON lockstep.schedule USING btree (due_at);
CREATE INDEX stream_state_partition ON lockstep.stream_state USING btree (((partition_id + 0)));
CREATE INDEX timer_awaited_bundle ON lockstep.timer USING btree (((waits_for ->> 'bundle'::text)) COLLATE "C") WHERE ((waits_for ->> 'bundle'::text) IS NOT NULL);
CREATE INDEX timer_bundle ON lockstep.timer USING btree (lockstep.bundle_of(headers) COLLATE "C") WHERE (strpos(headers, '"lockstep-bundle"'::text) > 0);
CREATE INDEX timer_due ON lockstep.timer USING btree (due_at);
CREATE INDEX timer_due_of_tenant ON lockstep.timer USING btree (((tenant)::text), due_at);
CREATE INDEX timer_waiting ON lockstep.timer USING btree (((message_id)::text) COLLATE "C") WHERE (waits_for IS NOT NULL);
CREATE INDEX trace_age ON lockstep.trace USING btree (created_at);
CREATE INDEX trace_message ON lockstep.trace USING btree (tenant, partition_id, hashtextextended(transaction_id, (0)::bigint), created_at DESC, id DESC);
CREATE INDEX trace_name_age ON lockstep.trace_name USING btree (created_at);
CREATE CONSTRAINT TRIGGER cursor_claim_is_settled AFTER INSERT OR UPDATE ON lockstep.cursor DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((new.lease_until = 'infinity'::timestamp with time zone)) EXECUTE FUNCTION lockstep.refuse_unsettled_claim();
CREATE TRIGGER cursor_counts_change BEFORE UPDATE ON lockstep.cursor FOR EACH ROW EXECUTE FUNCTION lockstep.count_change();
CREATE TRIGGER cursor_drops_open_messages AFTER DELETE ON lockstep.cursor FOR EACH ROW WHEN ((old.scanned IS NOT NULL)) EXECUTE FUNCTION lockstep.drop_open_messages();
CREATE TRIGGER cursor_frees_key AFTER DELETE ON lockstep.cursor FOR EACH ROW EXECUTE FUNCTION lockstep.free_cursor_key();
CREATE TRIGGER cursor_key_is_taken BEFORE INSERT ON lockstep.cursor_key FOR EACH ROW WHEN ((pg_trigger_depth() = 0)) EXECUTE FUNCTION lockstep.skip_row();
CREATE TRIGGER cursor_takes_key BEFORE INSERT ON lockstep.cursor FOR EACH ROW EXECUTE FUNCTION lockstep.take_cursor_key();
CREATE TRIGGER intake_limit_is_replaced BEFORE INSERT ON lockstep.intake_limit FOR EACH ROW EXECUTE FUNCTION lockstep.replace_intake_limit();
CREATE TRIGGER limit_counts_change BEFORE UPDATE ON lockstep.delivery_limit FOR EACH ROW EXECUTE FUNCTION lockstep.count_change();
CREATE TRIGGER partition_counts_change BEFORE UPDATE ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.count_change();
CREATE TRIGGER partition_frees_key AFTER DELETE ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.free_partition_key();
CREATE TRIGGER partition_frees_number AFTER DELETE ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.free_partition_number();
CREATE TRIGGER partition_key_is_taken BEFORE INSERT ON lockstep.partition_key FOR EACH ROW WHEN ((pg_trigger_depth() = 0)) EXECUTE FUNCTION lockstep.skip_row();
CREATE TRIGGER partition_number_is_taken BEFORE INSERT ON lockstep.partition_number FOR EACH ROW WHEN ((pg_trigger_depth() = 0)) EXECUTE FUNCTION lockstep.skip_row();
CREATE TRIGGER partition_takes_key BEFORE INSERT ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.take_partition_key();
CREATE TRIGGER partition_takes_number AFTER INSERT ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.take_partition_number();
CREATE TRIGGER system_switch_is_replaced BEFORE INSERT ON lockstep.system_switch FOR EACH ROW EXECUTE FUNCTION lockstep.replace_switch();
ALTER TABLE ONLY lockstep.consumer_group
    ADD CONSTRAINT consumer_group_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.dead_letter
    ADD CONSTRAINT dead_letter_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.filter_verdict
    ADD CONSTRAINT filter_verdict_queue_id_consumer_group_fkey FOREIGN KEY (queue_id, consumer_group) REFERENCES lockstep.consumer_group(queue_id, name) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.former_filter
    ADD CONSTRAINT former_filter_queue_id_consumer_group_fkey FOREIGN KEY (queue_id, consumer_group) REFERENCES lockstep.consumer_group(queue_id, name) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.lifetime
    ADD CONSTRAINT lifetime_queue_id_consumer_group_fkey FOREIGN KEY (queue_id, consumer_group) REFERENCES lockstep.consumer_group(queue_id, name) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.lifetime
    ADD CONSTRAINT lifetime_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.partition
    ADD CONSTRAINT partition_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id);
ALTER TABLE ONLY lockstep.pause
    ADD CONSTRAINT pause_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.stream_state
    ADD CONSTRAINT stream_state_query_id_fkey FOREIGN KEY (query_id) REFERENCES lockstep.stream_query(id) ON DELETE CASCADE;
