-- written at 2026-12-30 23:55:19.326182+00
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
CREATE FUNCTION lockstep.is_held_by_another(holder xid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
begin
    if not "lockstep".is_held_by(holder) then
        return false;
    elsif pg_current_xact_id_if_assigned() is null then
        return true;
    end if;
    return not exists (select from pg_catalog.pg_locks l where l.transactionid = holder and l.pid = pg_backend_pid());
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
        ('message_not_for_all', 'message', '(partition_id, message_offset) where only_group is not null'),
        ('message_replay', 'message', '((-partition_id), hashtext(replay_of)) where replay_of is not null'),
        ('dead_letter_replay', 'dead_letter', '((-partition_id), hashtext(replay_of)) where replay_of is not null')
        ) as w (name, of_table, definition)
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
    -- a statement of its own, so that it sees what was committed before the cursor was locked
    select p.name, p.next_offset, m.message_id, m.transaction_id, m.payload, m.created_at, m.encrypted, m.trace_id, m.producer_sub,
        m.trace_context, m.headers
    into partition, next_offset, message_id, transaction_id, payload, created_at, encrypted, trace_id, producer_sub, trace_context, headers
    from (select v.name, v.next_offset, v.queue_id, v.log_start from "lockstep".partition v where v.id = in_partition
          order by v.era desc limit 1) p
    cross join "lockstep".message m
    where p.queue_id = in_queue and p.log_start <= wanted
        and m.partition_id = in_partition and m.message_offset = wanted and m.only_group is null and m.expires_at is null
        and not exists (select from "lockstep".reservation r
                        where r.partition_id = in_partition and r.consumer_group = in_group and r.until > statement_timestamp())
        and exists (select from "lockstep".queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue)
        and (in_group = '__QUEUE_MODE__' or exists (
            select from "lockstep".consumer_group g
            where g.queue_id = in_queue and g.name = in_group and not g.conflation and g.message_filter is null));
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
    seek_offset bigint,
    delayed_offset bigint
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
CREATE TABLE lockstep.dead_mark (
    partition_id bigint NOT NULL,
    message_offset bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C"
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
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:54.096827+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'orders', 200, '{"queue":"orders","options":{"leaseTime":3000,"retryLimit":2,"retentionEnabled":true,"retentionSeconds":86400}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:54.170765+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'secrets', 200, '{"queue":"secrets","options":{"encryptionEnabled":true}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (3, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:55.708092+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/nightly', 'reports / __QUEUE_MODE__ / Default / nightly', 200, '{"cron":"30 2 * * *","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (4, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:55.891783+00', NULL, '127.0.0.1', 'POST /api/v1/pauses', 'archived', 201, '{"queue":"archived","reason":"the bank is closed"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (5, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:56.008501+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'jobs', 200, '{"queue":"jobs","options":{"ordered":false,"leaseTime":3000,"retryLimit":1,"retryBackoff":{"initialMs":3000000},"maxBacklog":1000}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (6, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:56.952496+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'later', 200, '{"queue":"later","options":{"encryptionEnabled":true}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (7, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:57.372204+00', NULL, '127.0.0.1', 'POST /api/v1/consumer-groups/depot/subscription', 'depot / parcels', 200, '{"queue":"parcels","where":"headers.region = ''south''"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (8, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:57.55788+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'brief', 200, '{"queue":"brief","options":{"retentionEnabled":true,"completedRetentionSeconds":1,"keepWithoutReaders":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (9, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:57.766561+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/emptied/messages', 'emptied', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (10, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:57.896693+00', NULL, '127.0.0.1', 'POST /api/v1/system/steps', NULL, 200, '{"enabled":true}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (11, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:58.081407+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/yearly', 'reports / __QUEUE_MODE__ / Default / yearly', 200, '{"cron":"@yearly","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (12, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:02.018411+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'invoices', 200, '{"queue":"invoices"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (13, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:02.053702+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'tasks', 200, '{"queue":"tasks","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (14, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:02.086799+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'crowded', 200, '{"queue":"crowded","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (15, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:02.111268+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'full', 200, '{"queue":"full","options":{"maxBacklog":1}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (16, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:02.726993+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'outcomes', 200, '{"queue":"outcomes"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (17, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:02.785467+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'rows', 200, '{"queue":"rows","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (18, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:02.82335+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'pages', 200, '{"queue":"pages"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (19, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:03.554357+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/leased', 'reports / __QUEUE_MODE__ / Default / leased', 200, '{"cron":"@yearly","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (20, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:03.59981+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'scans', 200, '{"queue":"scans"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (21, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:03.747689+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/replay', 'scans', 200, '{"queue":"scans"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (22, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:03.774424+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'photos', 200, '{"queue":"photos"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (23, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:03.924249+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'stamps', 200, '{"queue":"stamps","options":{"retryLimit":5}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (24, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:04.148592+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'exports', 200, '{"queue":"exports","options":{"retryLimit":0}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (25, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:04.189654+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'prints', 200, '{"queue":"prints","options":{"retryLimit":0,"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (26, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:04.344561+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/delete', 'exports', 200, '{"queue":"exports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (27, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:04.559522+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/replay', 'exports', 200, '{"queue":"exports","limit":1}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (28, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:04.704754+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/exports/jobs/cancelled', 'exports / cancelled', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (29, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:04.813236+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/delete', 'prints', 200, '{"queue":"prints"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (30, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:04.989383+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/replay', 'prints', 200, '{"queue":"prints","limit":1}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (31, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:05.072345+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/prints/jobs/cancelled', 'prints / cancelled', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (32, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:05.0985+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'labels', 200, '{"queue":"labels"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (33, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:05.218602+00', NULL, '127.0.0.1', 'POST /api/v1/system/kv-timers', NULL, 200, '{"timersFire":false}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (34, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:05.290454+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/drafts/messages', 'drafts', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (35, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:05.367998+00', NULL, '127.0.0.1', 'POST /api/v1/system/maintenance', NULL, 200, '{"enabled":true}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (36, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:55:15.434224+00', NULL, '127.0.0.1', 'POST /api/v1/system/steps', NULL, 200, '{"enabled":false}');
INSERT INTO lockstep.buffered_message OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'secrets', 'p', '01a2c960-0eca-7627-bb93-b9f9bb4400ca', 'buffered', NULL, NULL, NULL, true, '{"encrypted":"ViZk0rwbo69qXERBkYLWijs1cz4pCBCe1OCIY8KiR/Y=","iv":"LS0372cd6e84ax2XVXC38DY6Qqjh","authTag":"SkVn7zgpuyfJaWAvmt6akQ=="}', '2026-12-30 23:54:05.392097+00', NULL, NULL, NULL, NULL, '2026-12-30 23:54:05.392023+00');
INSERT INTO lockstep.buffered_message OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', 'held-back', 'Default', '01a2c960-0ee1-7114-9f4f-51e5e2ba58cf', 'buffered', NULL, NULL, NULL, false, '{"of":"buffered"}', '2026-12-30 23:54:05.410185+00', '{"from":"buffer"}', 7, '2026-12-31 23:54:05.410153+00', NULL, '2026-12-30 23:54:05.410153+00');
INSERT INTO lockstep.consumer_group VALUES (16, 'depot', 'all', '2026-12-30 23:53:57.169645+00', false, '2026-12-30 23:53:57.169646+00', '[["headers.region","=","south"]]', NULL, NULL, NULL);
INSERT INTO lockstep.consumer_group VALUES (16, 'visitor', 'new', '2026-12-30 23:53:57.52283+00', false, '2026-12-30 23:53:57.52283+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.consumer_group VALUES (28, 'shop:north', 'new', '2026-12-30 23:54:01.448319+00', false, '2026-12-30 23:54:01.44832+00', NULL, 'jms-expiration', 'selector region = ''north''', NULL);
INSERT INTO lockstep.consumer_group VALUES (48, 'late', 'new', '2026-12-30 23:54:03.816135+00', false, '2026-12-30 23:54:03.816135+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (1, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 23:53:54.487989+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (2, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-30 23:53:54.734884+00', 'bc850f30-c309-84f2-8000-000000000002', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 23:53:54.904095+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (3, 'billing', -1, NULL, NULL, NULL, NULL, '2026-12-30 23:53:55.258058+00', NULL, NULL, NULL, 2, 0, 2, NULL, NULL, NULL, NULL, 0, NULL, 3, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (4, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-30 23:53:55.332521+00', 'b3f86edc-0d72-818d-8000-000000000004', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 23:53:55.382699+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (5, 'billing', -1, 'dafcfdc2-0ba4-83cc-8000-000000000005', 0, 0, '2026-12-31 00:43:55.40369+00', '2026-12-30 23:53:55.40369+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (8, '__QUEUE_MODE__', 4, NULL, NULL, NULL, NULL, '2026-12-30 23:53:56.831875+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 8, '2026-12-30 23:53:56.831875+00', 9, 0, 9, 3, '2026-12-30 23:53:56.673401+00', NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (10, 'depot', -1, '37e1421b-8394-8646-8000-00000000000a', 0, 2, '2026-12-31 00:43:57.210606+00', '2026-12-30 23:53:57.210606+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 1, 0, NULL, NULL, NULL, '{0,2}', 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (11, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, '2026-12-30 23:53:57.622451+00', '943954e7-e6e5-88cd-8000-00000000000b', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 23:53:57.661145+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (17, '__QUEUE_MODE__', 0, 'efb837ab-6e32-8953-8000-000000000011', 0, 2, '2026-12-31 00:44:02.31384+00', '2026-12-30 23:54:02.31384+00', NULL, NULL, NULL, 0, 1, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 23:55:19.139005+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (18, '__QUEUE_MODE__', 1, NULL, NULL, NULL, NULL, '2026-12-30 23:54:02.562377+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 2, '2026-12-30 23:54:02.562377+00', 2, 0, 1, 0, '2026-12-31 00:44:02.560929+00', NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (20, '__QUEUE_MODE__', 2, NULL, NULL, NULL, NULL, '2026-12-30 23:54:03.244732+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 3, '2026-12-30 23:54:03.244732+00', 4, 0, 2, 0, '2026-12-30 23:59:02.929992+00', NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (21, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, '2026-12-30 23:54:03.651152+00', 'a4a5455a-9d4e-8a02-8000-000000000015', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 23:54:03.68429+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (22, 'late', 1, NULL, NULL, NULL, NULL, '2026-12-30 23:54:03.8561+00', 'd2d52197-5681-87a2-8000-000000000016', 1, 1, 0, 1, 1, NULL, NULL, NULL, NULL, 1, '2026-12-30 23:54:03.885811+00', 1, 0, NULL, NULL, NULL, NULL, 1, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (23, '__QUEUE_MODE__', -1, NULL, NULL, NULL, NULL, '2026-12-30 23:54:04.081332+00', NULL, NULL, NULL, 2, 0, 2, NULL, NULL, NULL, NULL, 0, NULL, 4, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (25, '__QUEUE_MODE__', 2, NULL, NULL, NULL, NULL, '2026-12-30 23:54:04.926365+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 3, '2026-12-30 23:54:04.926365+00', 4, 0, 2, 0, '2026-12-30 23:59:04.751742+00', NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (26, '__QUEUE_MODE__', -1, NULL, NULL, NULL, NULL, '2026-12-30 23:54:05.156262+00', NULL, NULL, NULL, 1, 0, 1, NULL, NULL, '2026-12-31 11:54:05.189003+00', NULL, 0, NULL, 2, 0, NULL, NULL, NULL, NULL, 0, NULL, 1);
INSERT INTO lockstep.cursor VALUES (24, '__QUEUE_MODE__', 2, NULL, NULL, NULL, NULL, '2026-12-30 23:54:04.481156+00', '8fb9f661-fb32-8825-8000-000000000018', 2, 2, 0, 2, 1, NULL, NULL, NULL, NULL, 3, '2026-12-30 23:54:04.512462+00', 5, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep.cursor_key VALUES (1, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (2, 'billing');
INSERT INTO lockstep.cursor_key VALUES (3, 'billing');
INSERT INTO lockstep.cursor_key VALUES (4, 'billing');
INSERT INTO lockstep.cursor_key VALUES (5, 'billing');
INSERT INTO lockstep.cursor_key VALUES (8, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (10, 'depot');
INSERT INTO lockstep.cursor_key VALUES (11, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (17, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (18, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (20, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (21, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (22, 'late');
INSERT INTO lockstep.cursor_key VALUES (23, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (24, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (25, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (26, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_letter VALUES ('fd8a4f46-33fe-4c57-b848-ca04e46275aa', 2, 4, 0, 'billing', '01a2c95f-e4ac-7074-8000-0066740c40d5', 'dead-1', NULL, NULL, '{"of":"dead-1","text":"café"}', '2026-12-30 23:53:54.604116+00', 'card 42 refused', DEFAULT, NULL, NULL, 0, '2026-12-30 23:53:55.379999+00', NULL, NULL, NULL);
INSERT INTO lockstep.dead_letter VALUES ('36c84ac8-418a-4de2-9e64-f15462686b81', 11, 8, 0, '__QUEUE_MODE__', '01a2c95f-ea47-7317-8000-00d6672d1a93', 'dead', NULL, NULL, '{"of":"dead"}', '2026-12-30 23:53:56.039791+00', 'no printer', DEFAULT, NULL, NULL, 0, '2026-12-30 23:53:56.23229+00', '{"kind":"poster"}', 6, NULL);
INSERT INTO lockstep.dead_letter VALUES ('46d884f6-3155-4123-a450-c91981197419', 41, 20, 1, '__QUEUE_MODE__', '01a2c960-05b2-72dd-8000-00e45cd76d7a', 'broken', NULL, NULL, '{"of":"broken"}', '2026-12-30 23:54:03.058733+00', 'no printer', DEFAULT, NULL, NULL, 0, '2026-12-30 23:54:03.164944+00', '{"lockstep-bundle":"repair"}', NULL, NULL);
INSERT INTO lockstep.dead_letter VALUES ('cec4368e-0e9e-49dc-9afd-64468ed9219b', 54, 24, 2, '__QUEUE_MODE__', '01a2c960-0b25-7127-8000-008e187e123e', 'kept', NULL, NULL, '{"of":"kept"}', '2026-12-30 23:54:04.453295+00', 'no printer', DEFAULT, NULL, NULL, 0, '2026-12-30 23:54:04.512253+00', NULL, NULL, NULL);
INSERT INTO lockstep.dead_letter VALUES ('3ad36d9a-17d3-4995-91ae-0a73a50912ad', 55, 25, 2, '__QUEUE_MODE__', '01a2c960-0ceb-71b7-8000-000761368fdc', 'kept', NULL, NULL, '{"of":"kept"}', '2026-12-30 23:54:04.907439+00', 'no printer', DEFAULT, NULL, NULL, 0, '2026-12-30 23:54:04.957011+00', NULL, NULL, NULL);
INSERT INTO lockstep.dead_mark VALUES (4, 0, 'billing');
INSERT INTO lockstep.dead_mark VALUES (8, 0, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_mark VALUES (20, 1, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_mark VALUES (21, 0, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_mark VALUES (24, 0, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_mark VALUES (24, 1, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_mark VALUES (24, 2, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_mark VALUES (25, 0, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_mark VALUES (25, 1, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_mark VALUES (25, 2, '__QUEUE_MODE__');
INSERT INTO lockstep.delayed_message VALUES (9, '2026-12-31 23:53:56.987537+00', '01a2ce86-49f6-7ddd-af41-1a4c3583245c', 'delayed', NULL, NULL, NULL, '{"from":"delay"}', 7, NULL, true, '{"encrypted":"5/vF6rs7gX2w93gWZgcYhg==","iv":"LS0372cd6e84cxV8pNZfDjVlwEU0","authTag":"7V6bHdIA1A8f4ARMld+34Q=="}', '2026-12-30 23:53:56.987537+00');
INSERT INTO lockstep.delayed_message VALUES (20, '2026-12-31 11:54:03.388943+00', '01a2cbf3-34fb-7c7a-9427-9e9934c8eee6', 'late', NULL, NULL, NULL, '{"lockstep-bundle":"overnight"}', NULL, NULL, false, '{"of":"late"}', '2026-12-30 23:54:03.388943+00');
INSERT INTO lockstep.failed_attempt VALUES (3, 'billing', 0, 2, 'card 42 refused', NULL, '2026-12-30 23:53:55.306442+00', NULL, NULL);
INSERT INTO lockstep.failed_attempt VALUES (23, '__QUEUE_MODE__', 0, 2, 'no glue', NULL, '2026-12-30 23:54:04.115586+00', '{1}', '{"no printer"}');
INSERT INTO lockstep.failed_attempt VALUES (26, '__QUEUE_MODE__', 1, 1, 'no printer', NULL, '2026-12-30 23:54:05.188248+00', NULL, NULL);
INSERT INTO lockstep.filter_verdict VALUES (16, 'depot', 10, 0, 6, '{0,2,4}');
INSERT INTO lockstep.filter_verdict VALUES (16, 'depot', 10, 6, 8, '{7}');
INSERT INTO lockstep.flyway_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"lockstep"', NULL, 'postgres', '2026-12-30 23:50:12.722107', 0, true);
INSERT INTO lockstep.flyway_schema_history VALUES (1, '1', 'schema', 'SQL', 'V1__schema.sql', 1499555724, 'postgres', '2026-12-30 23:50:12.81192', 250, true);
INSERT INTO lockstep.flyway_schema_history VALUES (2, '2', 'older nodes', 'SQL', 'V2__older_nodes.sql', -1311041659, 'postgres', '2026-12-30 23:50:13.207557', 24, true);
INSERT INTO lockstep.flyway_schema_history VALUES (3, '3', 'reservation', 'SQL', 'V3__reservation.sql', 245579778, 'postgres', '2026-12-30 23:50:13.260164', 17, true);
INSERT INTO lockstep.flyway_schema_history VALUES (4, '4', 'retention promises', 'SQL', 'V4__retention_promises.sql', 1586893224, 'postgres', '2026-12-30 23:50:13.306755', 72, true);
INSERT INTO lockstep.flyway_schema_history VALUES (5, '5', 'unique partition ids', 'SQL', 'V5__unique_partition_ids.sql', -783862619, 'postgres', '2026-12-30 23:50:13.41387', 33, true);
INSERT INTO lockstep.flyway_schema_history VALUES (6, '6', 'number existing partitions', 'SQL', 'V6__number_existing_partitions.sql', 467266475, 'postgres', '2026-12-30 23:50:13.481113', 25, true);
INSERT INTO lockstep.flyway_schema_history VALUES (7, '7', 'work queues', 'SQL', 'V7__work_queues.sql', 1525475011, 'postgres', '2026-12-30 23:50:13.548597', 38, true);
INSERT INTO lockstep.flyway_schema_history VALUES (8, '8', 'message fields and filters', 'SQL', 'V8__message_fields_and_filters.sql', 1951540245, 'postgres', '2026-12-30 23:50:13.613802', 85, true);
INSERT INTO lockstep.flyway_schema_history VALUES (9, '9', 'storage', 'SQL', 'V9__storage.sql', -601984768, 'postgres', '2026-12-30 23:50:13.732106', 39, true);
INSERT INTO lockstep.flyway_schema_history VALUES (10, '10', 'lifetimes', 'SQL', 'V10__lifetimes.sql', 249034379, 'postgres', '2026-12-30 23:50:13.804196', 21, true);
INSERT INTO lockstep.flyway_schema_history VALUES (11, '11', 'handler functions', 'SQL', 'V11__handler_functions.sql', -1379736062, 'postgres', '2026-12-30 23:50:13.860279', 22, true);
INSERT INTO lockstep.flyway_schema_history VALUES (12, '12', 'appends in line', 'SQL', 'V12__appends_in_line.sql', -1235315529, 'postgres', '2026-12-30 23:50:13.940166', 13, true);
INSERT INTO lockstep.flyway_schema_history VALUES (13, '13', 'gaps and origins', 'SQL', 'V13__gaps_and_origins.sql', 2140170953, 'postgres', '2026-12-30 23:50:13.984197', 13, true);
INSERT INTO lockstep.flyway_schema_history VALUES (14, '14', 'format 4', 'SQL', 'V14__format_4.sql', -1564782675, 'postgres', '2026-12-30 23:50:14.015194', 9, true);
INSERT INTO lockstep.flyway_schema_history VALUES (15, '15', 'delayed ids and waiting pops', 'SQL', 'V15__delayed_ids_and_waiting_pops.sql', -2090872022, 'postgres', '2026-12-30 23:50:14.043304', 7, true);
INSERT INTO lockstep.flyway_schema_history VALUES (16, '16', 'subscriptions and temporary names', 'SQL', 'V16__subscriptions_and_temporary_names.sql', 398612699, 'postgres', '2026-12-30 23:50:14.059531', 7, true);
INSERT INTO lockstep.flyway_schema_history VALUES (17, '17', 'group descriptions', 'SQL', 'V17__group_descriptions.sql', -1602440819, 'postgres', '2026-12-30 23:50:14.076127', 9, true);
INSERT INTO lockstep.flyway_schema_history VALUES (18, '18', 'messages of a lease', 'SQL', 'V18__messages_of_a_lease.sql', -1837225828, 'postgres', '2026-12-30 23:50:14.093376', 7, true);
INSERT INTO lockstep.flyway_schema_history VALUES (19, '19', 'own transaction', 'SQL', 'V19__own_transaction.sql', 2011097948, 'postgres', '2026-12-30 23:50:14.109903', 17, true);
INSERT INTO lockstep.flyway_schema_history VALUES (20, '20', 'detours', 'SQL', 'V20__detours.sql', -1319611656, 'postgres', '2026-12-30 23:50:14.140193', 5, true);
INSERT INTO lockstep.flyway_schema_history VALUES (21, '21', 'intake by queue', 'SQL', 'V21__intake_by_queue.sql', 1441031559, 'postgres', '2026-12-30 23:50:14.15317', 18, true);
INSERT INTO lockstep.flyway_schema_history VALUES (22, '22', 'window from the call', 'SQL', 'V22__window_from_the_call.sql', 1021849856, 'postgres', '2026-12-30 23:50:14.185177', 4, true);
INSERT INTO lockstep.flyway_schema_history VALUES (23, '23', 'format 5', 'SQL', 'V23__format_5.sql', -1830653032, 'postgres', '2026-12-30 23:50:14.196168', 3, true);
INSERT INTO lockstep.flyway_schema_history VALUES (24, '24', 'timers that wait', 'SQL', 'V24__timers_that_wait.sql', -1518504001, 'postgres', '2026-12-30 23:50:14.204227', 12, true);
INSERT INTO lockstep.flyway_schema_history VALUES (25, '25', 'rights per queue', 'SQL', 'V25__rights_per_queue.sql', 1727266023, 'postgres', '2026-12-30 23:50:14.224623', 19, true);
INSERT INTO lockstep.flyway_schema_history VALUES (26, '26', 'append creates partition', 'SQL', 'V26__append_creates_partition.sql', 54029632, 'postgres', '2026-12-30 23:50:14.259708', 5, true);
INSERT INTO lockstep.flyway_schema_history VALUES (27, '27', 'format 6', 'SQL', 'V27__format_6.sql', 80213618, 'postgres', '2026-12-30 23:50:14.272549', 4, true);
INSERT INTO lockstep.flyway_schema_history VALUES (28, '28', 'bounded queues', 'SQL', 'V28__bounded_queues.sql', -1436989919, 'postgres', '2026-12-30 23:50:14.28292', 6, true);
INSERT INTO lockstep.flyway_schema_history VALUES (29, '29', 'where cursors began', 'SQL', 'V29__where_cursors_began.sql', -1650455997, 'postgres', '2026-12-30 23:50:14.296787', 5, true);
INSERT INTO lockstep.flyway_schema_history VALUES (30, '30', 'bundles and their costs', 'SQL', 'V30__bundles_and_their_costs.sql', -1614234659, 'postgres', '2026-12-30 23:50:14.309157', 14, true);
INSERT INTO lockstep.flyway_schema_history VALUES (31, '31', 'cheaper push and ack', 'SQL', 'V31__cheaper_push_and_ack.sql', -1277703235, 'postgres', '2026-12-30 23:50:14.33705', 11, true);
INSERT INTO lockstep.flyway_schema_history VALUES (32, '32', 'schedule leases', 'SQL', 'V32__schedule_leases.sql', 428108253, 'postgres', '2026-12-30 23:50:14.362465', 6, true);
INSERT INTO lockstep.flyway_schema_history VALUES (33, '33', 'earlier errors of a batch', 'SQL', 'V33__earlier_errors_of_a_batch.sql', 1207650347, 'postgres', '2026-12-30 23:50:14.375234', 4, true);
INSERT INTO lockstep.flyway_schema_history VALUES (34, '34', 'format 7', 'SQL', 'V34__format_7.sql', 1708686861, 'postgres', '2026-12-30 23:50:14.386543', 5, true);
INSERT INTO lockstep.flyway_schema_history VALUES (35, '35', 'cancelled messages', 'SQL', 'V35__cancelled_messages.sql', 1203996400, 'postgres', '2026-12-30 23:50:14.397219', 12, true);
INSERT INTO lockstep.flyway_schema_history VALUES (36, '36', 'format 8', 'SQL', 'V36__format_8.sql', -201458713, 'postgres', '2026-12-30 23:50:14.417242', 6, true);
INSERT INTO lockstep.flyway_schema_history VALUES (37, '37', 'jobs that were given up', 'SQL', 'V37__jobs_that_were_given_up.sql', -1383060230, 'postgres', '2026-12-30 23:50:14.429574', 7, true);
INSERT INTO lockstep.flyway_schema_history VALUES (38, '38', 'cause of a delay', 'SQL', 'V38__cause_of_a_delay.sql', 1242499519, 'postgres', '2026-12-30 23:50:14.442341', 4, true);
INSERT INTO lockstep.flyway_schema_history VALUES (39, '39', 'claim with one read', 'SQL', 'V39__claim_with_one_read.sql', -544217476, 'postgres', '2026-12-30 23:50:14.451624', 4, true);
INSERT INTO lockstep.former_filter VALUES (16, 'depot', '2026-12-30 23:53:57.352516+00', '[["headers.region","=","north"]]');
INSERT INTO lockstep.groupless_queue VALUES (1);
INSERT INTO lockstep.groupless_queue VALUES (11);
INSERT INTO lockstep.groupless_queue VALUES (20);
INSERT INTO lockstep.groupless_queue VALUES (31);
INSERT INTO lockstep.groupless_queue VALUES (32);
INSERT INTO lockstep.groupless_queue VALUES (41);
INSERT INTO lockstep.groupless_queue VALUES (45);
INSERT INTO lockstep.groupless_queue VALUES (51);
INSERT INTO lockstep.groupless_queue VALUES (54);
INSERT INTO lockstep.groupless_queue VALUES (55);
INSERT INTO lockstep.groupless_queue VALUES (60);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (1, '1218', 33, 'Default', NULL, '{"of":"detour"}', NULL, NULL, '2026-12-30 23:55:17.646206+00', NULL, NULL, true, NULL, NULL, '{"from":"detour"}', 7, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (2, '1222', 31, NULL, NULL, NULL, NULL, NULL, '2026-12-30 23:55:19.149332+00', 17, '__QUEUE_MODE__', false, NULL, NULL, NULL, NULL, NULL, 1);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (3, '1222', 32, NULL, NULL, NULL, NULL, NULL, '2026-12-30 23:55:19.150612+00', 18, '__QUEUE_MODE__', false, NULL, NULL, NULL, NULL, NULL, 1);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (4, '1223', 31, 'sql', 'sql-1', '{"of": "sql-1", "total": 1.10}', NULL, 'postgres', '2026-12-30 23:55:19.153255+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (5, '1224', 31, 'sql', 'sql-1', '{"of": "repeated"}', NULL, 'postgres', '2026-12-30 23:55:19.153711+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (6, '1225', 31, 'sql', 'sql-2', '{"of": "café"}', '{"ttlMs": 86400000, "headers": {"from": "sql"}, "traceparent": "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"}', 'postgres', '2026-12-30 23:55:19.156417+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (7, '1226', 32, 'Default', 'plain', '1', NULL, 'postgres', '2026-12-30 23:55:19.158039+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (8, '1227', 32, 'Default', 'urgent', '2', '{"priority": 8}', 'postgres', '2026-12-30 23:55:19.159047+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (9, '1228', 32, 'Default', 'tomorrow', '3', '{"delayMs": 86400000}', 'postgres', '2026-12-30 23:55:19.159382+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (10, '1229', 42, 'Default', 'page-1', '1', '{"headers": {"lockstep-bundle": "book"}}', 'released_importer', '2026-12-30 23:55:19.237536+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (11, '1230', 40, NULL, NULL, NULL, NULL, NULL, '2026-12-30 23:55:19.238593+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (12, '1231', 40, NULL, NULL, NULL, NULL, NULL, '2026-12-30 23:55:19.243417+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (13, '1232', 40, NULL, NULL, NULL, NULL, NULL, '2026-12-30 23:55:19.24422+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (14, '1233', 40, NULL, NULL, NULL, NULL, NULL, '2026-12-30 23:55:19.245144+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake_limit VALUES (true, 1048576, 64, 8192, false, false);
INSERT INTO lockstep.intake_refusal VALUES (34, 'the queue full is full: its slowest reader has 1 unsettled messages, and maxBacklog is 1');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'once', '38206714-ee70-0b1e-d29e-526e0ca3e775', '[{"index":0,"message_id":"01a2c95f-f126-7314-8000-00865e94de58","transaction_id":"01a2c95f-f126-7314-8000-00865e94de58","queueName":"once","status":"queued","offset":0}]', '2026-12-31 00:53:57.803858+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd4fe5170-3af8-4dda-ad15-a1d6560bcd64-1', '284149df-cc8d-cc75-9b6d-51610a9f9a1e', '{"transactionId":"01a2c95f-fe2a-7e0e-9907-a01b9f27bace","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c95f-fe22-72c7-8000-00bc90468011","messageId":"01a2c95f-fe22-72c7-8000-00bc90468011","queueName":"letters"}]}', '2026-12-31 00:54:01.135247+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd4fe5170-3af8-4dda-ad15-a1d6560bcd64-2', '60f7d474-7615-ba9a-6972-6198d6edcc7f', '{"transactionId":"01a2c95f-fe71-7fb3-b0d8-e79d386a16e7","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c95f-fe5c-725a-8000-0023464bb1e5","messageId":"01a2c95f-fe5c-725a-8000-0023464bb1e5","queueName":"letters"}]}', '2026-12-31 00:54:01.211574+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd4fe5170-3af8-4dda-ad15-a1d6560bcd64-3', '5b9e30b5-b376-f0cb-bfe9-8a7e09fda4fd', '{"transactionId":"01a2c95f-fe91-70fc-80c5-029ac872cd38","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c95f-fe8d-71bd-8000-0009cfe24dfc","messageId":"01a2c95f-fe8d-71bd-8000-0009cfe24dfc","queueName":"letters"}]}', '2026-12-31 00:54:01.234479+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd4fe5170-3af8-4dda-ad15-a1d6560bcd64-4', 'e6791be8-0fc3-42eb-61f0-2bd553c61de5', '{"transactionId":"01a2c95f-feb6-7741-958f-3b04b57ce9ae","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c95f-feb3-70b2-8000-00f24abd7b97","messageId":"01a2c95f-feb3-70b2-8000-00f24abd7b97","queueName":"letters"}]}', '2026-12-31 00:54:01.270877+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd4fe5170-3af8-4dda-ad15-a1d6560bcd64-5', 'c3e397a6-4e5e-8769-dd9d-544deabaeea6', '{"transactionId":"01a2c95f-fec9-7197-8b6d-50c384b49a5d","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c95f-fec5-726d-8000-00fc51605829","messageId":"01a2c95f-fec5-726d-8000-00fc51605829","queueName":"letters"}]}', '2026-12-31 00:54:01.289664+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd4fe5170-3af8-4dda-ad15-a1d6560bcd64-6', '96418107-a0cf-d06b-a9d7-90a1711a762a', '{"transactionId":"01a2c95f-ff11-73e4-852a-dcb4bac3bb8b","success":true,"results":[{"index":0,"op":"putIfAbsent","applied":true,"key":"0f20344d-f973-4df3-9a66-22ccc748b533","value":true,"version":4,"opIndex":0,"type":"kv"}]}', '2026-12-31 00:54:01.364937+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd4fe5170-3af8-4dda-ad15-a1d6560bcd64-7', '1e23de00-5f5e-3029-a7f1-8d7214ab86a2', '{"transactionId":"01a2c95f-ff52-77e2-b07a-63fcb7005fac","success":true,"results":[{"index":0,"op":"put","applied":true,"key":"shop:north","value":{"group":"shop:north","definition":{"queue":"topic.news","selector":"region = ''north''","shared":false,"noLocal":false},"consumers":["0f20344d-f973-4df3-9a66-22ccc748b533"]},"version":5,"opIndex":0,"type":"kv"}]}', '2026-12-31 00:54:01.427171+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd4fe5170-3af8-4dda-ad15-a1d6560bcd64-8', '4a798fe7-3b65-8990-1311-e3070d9a844c', '{"transactionId":"01a2c95f-ffaf-7a16-bab0-e7de8dbe8eec","success":true,"results":[{"index":0,"op":"delete","applied":true,"key":"0f20344d-f973-4df3-9a66-22ccc748b533","value":true,"version":4,"opIndex":0,"type":"kv"}]}', '2026-12-31 00:54:01.520296+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd4fe5170-3af8-4dda-ad15-a1d6560bcd64-9', '787f3e8d-c464-673d-b926-e597a0a701c9', '{"transactionId":"01a2c95f-ffc4-7eeb-ad1b-4eb61fe435f6","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c95f-ffc0-72b4-8000-00540c11e61c","messageId":"01a2c95f-ffc0-72b4-8000-00540c11e61c","queueName":"topic.news"}]}', '2026-12-31 00:54:01.541612+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd4fe5170-3af8-4dda-ad15-a1d6560bcd64-10', '19c6a5bf-d36d-d13a-d2bd-9e0d99c31f7a', '{"transactionId":"01a2c95f-ffd7-7944-80d1-e413858aef97","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2c95f-ffd3-7390-8000-00c819062e81","messageId":"01a2c95f-ffd3-7390-8000-00c819062e81","queueName":"topic.news"}]}', '2026-12-31 00:54:01.560168+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'stock', 'pens', '2', 2, '2026-12-31 23:53:55.541948+00', '2026-12-30 23:53:55.504952+00', '2026-12-30 23:53:55.541948+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'paid', 'read-1', 'true', 3, '2026-12-31 23:53:55.57009+00', '2026-12-30 23:53:55.57009+00', '2026-12-30 23:53:55.57009+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'jms.durable', 'shop:north', '{"group":"shop:north","definition":{"queue":"topic.news","selector":"region = ''north''","shared":false,"noLocal":false},"consumers":["0f20344d-f973-4df3-9a66-22ccc748b533"]}', 5, NULL, '2026-12-30 23:54:01.424361+00', '2026-12-30 23:54:01.424361+00');
INSERT INTO lockstep.lifetime VALUES (18, '', NULL, 86400, '2026-12-31 23:53:57.488476+00');
INSERT INTO lockstep.lifetime VALUES (16, 'visitor', 'visitor', 86400, '2026-12-31 23:53:57.523734+00');
INSERT INTO lockstep.member_copy VALUES (21, 0, '01a2c960-07e3-72da-8000-00114f8829c5', 0, 45, NULL);
INSERT INTO lockstep.member_copy VALUES (21, 1, '01a2c960-07e3-72da-8000-00114f8829c5', 1, 45, NULL);
INSERT INTO lockstep.member_copy VALUES (24, 1, '01a2c960-0acf-7197-8000-00df8bf39a54', 0, 54, NULL);
INSERT INTO lockstep.member_copy VALUES (24, 3, '01a2c960-0acf-7197-8000-00df8bf39a54', 1, 54, NULL);
INSERT INTO lockstep.member_copy VALUES (25, 1, '01a2c960-0ca0-73af-8000-00cf0c6ccd2a', 0, 55, NULL);
INSERT INTO lockstep.member_copy VALUES (25, 3, '01a2c960-0ca0-73af-8000-00cf0c6ccd2a', 1, 55, NULL);
INSERT INTO lockstep.message VALUES (1, 0, '01a2c95f-e35d-73d1-8000-0094177cf39e', 'archived-1', NULL, NULL, false, '2026-12-30 23:53:54.269977+00', '{"of":"archived-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 0, '01a2c95f-e3bc-7304-8000-005e393669b9', 'read-1', NULL, NULL, false, '2026-12-30 23:53:54.364772+00', '{"of":"read-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 1, '01a2c95f-e3e3-7002-8000-005c03f43f75', 'read-2', NULL, NULL, false, '2026-12-30 23:53:54.403002+00', '{"of":"read-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 0, '01a2c95f-e422-70cf-8000-0082d02653ff', 'failing-1', NULL, NULL, false, '2026-12-30 23:53:54.466207+00', '{"of":"failing-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 1, '01a2c95f-e46b-73c8-8000-000393096b2b', 'failing-2', NULL, NULL, false, '2026-12-30 23:53:54.539968+00', '{"of":"failing-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 0, '01a2c95f-e4ac-7074-8000-0066740c40d5', 'dead-1', NULL, NULL, false, '2026-12-30 23:53:54.604116+00', '{"of":"dead-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 1, '01a2c95f-e4c9-7017-8000-00ac4335514b', 'dead-2', NULL, NULL, false, '2026-12-30 23:53:54.633023+00', '{"of":"dead-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 0, '01a2c95f-e4e9-723c-8000-00c3983fe325', 'leased-1', NULL, NULL, false, '2026-12-30 23:53:54.665572+00', '{"of":"leased-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 1, '01a2c95f-e4fd-70b8-8000-00efb19cdfe4', 'leased-2', NULL, NULL, false, '2026-12-30 23:53:54.685184+00', '{"of":"leased-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (6, 0, '01a2c95f-e7e4-7157-8000-006ea5de7d6b', 'stored', NULL, NULL, true, '2026-12-30 23:53:55.428343+00', '{"encrypted":"G+MvAmkB1fouGTALEupuPyfBF7CaRzTiomneEfX0","iv":"LS0372cd6e84lRv3ByLE02VPJgaa","authTag":"m9UyawG4iPsdPx1R+ErYVA=="}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (7, 0, '01a2c95f-e801-724f-8000-008fda3b44da', 'of-tenant', NULL, NULL, false, '2026-12-30 23:53:55.457591+00', '{"of":"of-tenant","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 0, '01a2c95f-ea47-7317-8000-00d6672d1a93', 'dead', NULL, NULL, false, '2026-12-30 23:53:56.039791+00', '{"of":"dead"}', NULL, NULL, NULL, 6, NULL, '{"kind":"poster"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 1, '01a2c95f-eb20-728a-8000-005bfbf46f86', 'leased', NULL, NULL, false, '2026-12-30 23:53:56.25665+00', '{"of":"leased"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 2, '01a2c95f-eb3a-7362-8000-00c1770790bf', 'done', NULL, NULL, false, '2026-12-30 23:53:56.282866+00', '{"of":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 3, '01a2c95f-eb55-7011-8000-00d579e0a978', 'waiting', NULL, NULL, false, '2026-12-30 23:53:56.309017+00', '{"of":"waiting"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 4, '01a2c95f-eb78-734d-8000-002d2fe3d413', 'due', NULL, NULL, false, '2026-12-30 23:53:56.344845+00', '{"of":"due"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 5, '01a2c95f-ecc1-7191-8000-009d44205efc', 'low', NULL, NULL, false, '2026-12-30 23:53:56.673401+00', '{"of":"low"}', NULL, NULL, NULL, 1, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 6, '01a2c95f-ece2-715c-8000-00f3e4dd40f2', 'expired', NULL, NULL, false, '2026-12-30 23:53:56.706348+00', '{"of":"expired"}', NULL, NULL, NULL, NULL, '2026-12-30 23:53:57.709459+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 7, '01a2c95f-ed01-7190-8000-00bf7ba8b5b2', 'lasting', NULL, NULL, false, '2026-12-30 23:53:56.7374+00', '{"of":"lasting"}', NULL, NULL, NULL, NULL, '2026-12-31 23:53:56.739373+00', '{"kind":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 8, '01a2c95f-ed1c-70d7-8000-00a7a6729628', 'urgent', NULL, NULL, false, '2026-12-30 23:53:56.764215+00', '{"of":"urgent"}', NULL, NULL, NULL, 8, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 9, '01a2c95f-ed38-72a0-8000-00738d941165', 'done-ahead', NULL, NULL, false, '2026-12-30 23:53:56.792672+00', '{"of":"done-ahead"}', NULL, NULL, NULL, 9, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 0, '01a2c95f-ee1c-70a8-8000-0049928ff4c5', 'north-1', NULL, NULL, false, '2026-12-30 23:53:57.020168+00', '{"of":"north-1"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 1, '01a2c95f-ee37-7218-8000-006a7abf3bc3', 'south-1', NULL, NULL, false, '2026-12-30 23:53:57.047536+00', '{"of":"south-1"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 2, '01a2c95f-ee4d-7329-8000-002180cf4125', 'north-2', NULL, NULL, false, '2026-12-30 23:53:57.069809+00', '{"of":"north-2"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 3, '01a2c95f-ee63-718e-8000-00516e0be21e', 'south-2', NULL, NULL, false, '2026-12-30 23:53:57.091398+00', '{"of":"south-2"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 4, '01a2c95f-ee78-72d4-8000-00b36cca5255', 'north-3', NULL, NULL, false, '2026-12-30 23:53:57.112724+00', '{"of":"north-3"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 5, '01a2c95f-ee8e-7139-8000-00c67018457a', 'south-3', NULL, NULL, false, '2026-12-30 23:53:57.134313+00', '{"of":"south-3"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 6, '01a2c95f-ef98-7332-8000-00c11997710b', 'north-4', NULL, NULL, false, '2026-12-30 23:53:57.400818+00', '{"of":"north-4"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 7, '01a2c95f-efb5-71ba-8000-00e8e7185432', 'south-4', NULL, NULL, false, '2026-12-30 23:53:57.429442+00', '{"of":"south-4"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (13, 0, '01a2c95f-f126-7314-8000-00865e94de58', '01a2c95f-f126-7314-8000-00865e94de58', NULL, NULL, false, '2026-12-30 23:53:57.798788+00', '{"of":"once"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (14, 0, '01a2c95f-f1b2-715c-8000-00c925400e80', 'recorded', NULL, NULL, false, '2026-12-30 23:53:57.938348+00', '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 0, '01a2c95f-fe22-72c7-8000-00bc90468011', '01a2c95f-fe22-72c7-8000-00bc90468011', NULL, NULL, false, '2026-12-30 23:54:01.122711+00', '"café"', NULL, NULL, NULL, 6, NULL, '{"correlation-id":"c-17","jms-id":"ID:c4b52f5a-924b-47dc-a7c8-820eed42a1d0","jms-priority":"6","jms-properties":"{\"Weight\":{\"long\":\"7\"}}","jms-timestamp":"1798674841065","jms-type":"letter","region":"north","reply-to":"answers"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 1, '01a2c95f-fe5c-725a-8000-0023464bb1e5', '01a2c95f-fe5c-725a-8000-0023464bb1e5', NULL, NULL, false, '2026-12-30 23:54:01.180602+00', '"AQI="', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"bytes","jms-id":"ID:62568762-65b6-4373-a859-76931b23f23a","jms-timestamp":"1798674841148"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 2, '01a2c95f-fe8d-71bd-8000-0009cfe24dfc', '01a2c95f-fe8d-71bd-8000-0009cfe24dfc', NULL, NULL, false, '2026-12-30 23:54:01.229445+00', '{"total":{"long":"7"}}', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"map","jms-id":"ID:bacdc61a-2c94-4124-833f-96a1f7ffe0a2","jms-timestamp":"1798674841218"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 3, '01a2c95f-feb3-70b2-8000-00f24abd7b97', '01a2c95f-feb3-70b2-8000-00f24abd7b97', NULL, NULL, false, '2026-12-30 23:54:01.267178+00', '"rO0ABXNyAA1qYXZhLnRpbWUuU2VylV2EuhsiSLIMAAB4cHcHAwAAB9ABAng="', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"object","jms-id":"ID:4553f259-3e70-49a4-a3e5-cce238ba28c4","jms-timestamp":"1798674841254"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 4, '01a2c95f-fec5-726d-8000-00fc51605829', '01a2c95f-fec5-726d-8000-00fc51605829', NULL, NULL, false, '2026-12-30 23:54:01.285621+00', '[{"char":"97"}]', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"stream","jms-id":"ID:5b5e9f68-95e0-4dd8-968e-8de3bd75865f","jms-timestamp":"1798674841274"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (16, 0, '01a2c95f-ffc0-72b4-8000-00540c11e61c', '01a2c95f-ffc0-72b4-8000-00540c11e61c', NULL, NULL, false, '2026-12-30 23:54:01.536692+00', '"sun"', NULL, NULL, NULL, NULL, NULL, '{"jms-client":"shop","jms-connection":"69fc64cb-53ac-4f41-9b6c-74cb596b9c62","jms-id":"ID:07c47a48-5afb-4e97-91a1-1a9b55b20a6d","jms-timestamp":"1798674841525","region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (16, 1, '01a2c95f-ffd3-7390-8000-00c819062e81', '01a2c95f-ffd3-7390-8000-00c819062e81', NULL, NULL, false, '2026-12-30 23:54:01.555912+00', '"snow"', NULL, NULL, NULL, NULL, NULL, '{"jms-client":"shop","jms-connection":"69fc64cb-53ac-4f41-9b6c-74cb596b9c62","jms-id":"ID:1fb5ba45-205e-457f-9858-f3bde2223747","jms-timestamp":"1798674841546","region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (17, 0, '01a2c960-0222-730a-8000-000817fbf3a4', 'invoice-1', NULL, NULL, false, '2026-12-30 23:54:02.146778+00', '{"of":"invoice-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (17, 1, '01a2c960-0239-71ab-8000-0032cac57486', 'invoice-2', NULL, NULL, false, '2026-12-30 23:54:02.169427+00', '{"of":"invoice-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (17, 2, '01a2c960-0254-7006-8000-00b96749d3dc', 'invoice-3', NULL, NULL, false, '2026-12-30 23:54:02.196006+00', '{"of":"invoice-3"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (18, 0, '01a2c960-026e-7182-8000-00e788002bbd', 'task-1', NULL, NULL, false, '2026-12-30 23:54:02.222386+00', '{"of":"task-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (18, 1, '01a2c960-0286-70a9-8000-000660ee87a5', 'task-2', NULL, NULL, false, '2026-12-30 23:54:02.246169+00', '{"of":"task-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (19, 0, '01a2c960-02a0-73aa-8000-00ea1e362843', 'only', NULL, NULL, false, '2026-12-30 23:54:02.272938+00', '{"of":"only"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (20, 0, '01a2c960-04ee-700e-8000-004b23f2360e', 'row-1', NULL, NULL, false, '2026-12-30 23:54:02.862014+00', '{"of":"row-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"import"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (20, 1, '01a2c960-05b2-72dd-8000-00e45cd76d7a', 'broken', NULL, NULL, false, '2026-12-30 23:54:03.058733+00', '{"of":"broken"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"repair"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (20, 2, '01a2c960-0639-7165-8000-002533ed9784', 'row-2', NULL, NULL, false, '2026-12-30 23:54:03.193357+00', '{"of":"row-2"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"import"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (20, 3, '01a2c960-06de-719b-8000-00481699a8e5', 'row-3', NULL, NULL, false, '2026-12-30 23:54:03.358411+00', '{"of":"row-3"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"import"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (21, 0, '01a2c960-07e3-72da-8000-00114f8829c5', 'scan-1', NULL, NULL, false, '2026-12-30 23:54:03.61973+00', '{"of":"scan-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"archive"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (21, 1, '01a2c960-0858-7056-8000-0031977d2b7a', 'dlq:997e0dde-4c1b-475d-bdb3-d9cc88a680a6', NULL, NULL, false, '2026-12-30 23:54:03.736086+00', '{"of":"scan-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"archive"}', NULL, 'scan-1', NULL);
INSERT INTO lockstep.message VALUES (22, 0, '01a2c960-0893-714e-8000-0077c7f8a710', 'photo-1', NULL, NULL, false, '2026-12-30 23:54:03.795334+00', '{"of":"photo-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"album"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (22, 1, '01a2c960-08b9-71a7-8000-003eb34790cb', 'photo-2', NULL, NULL, false, '2026-12-30 23:54:03.833423+00', '{"of":"photo-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (23, 0, '01a2c960-092c-72ab-8000-006b31122723', 'stamp-1', NULL, NULL, false, '2026-12-30 23:54:03.948683+00', '{"of":"stamp-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (23, 1, '01a2c960-0955-715f-8000-001d074ced98', 'stamp-2', NULL, NULL, false, '2026-12-30 23:54:03.989351+00', '{"of":"stamp-2"}', NULL, NULL, NULL, NULL, '2026-12-31 23:54:03.99162+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 0, '01a2c960-0a48-7189-8000-006ead83bf43', 'deleted', NULL, NULL, false, '2026-12-30 23:54:04.232393+00', '{"of":"deleted"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 1, '01a2c960-0acf-7197-8000-00df8bf39a54', 'replayed', NULL, NULL, false, '2026-12-30 23:54:04.367407+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 2, '01a2c960-0b25-7127-8000-008e187e123e', 'kept', NULL, NULL, false, '2026-12-30 23:54:04.453295+00', '{"of":"kept"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 2, '01a2c960-0ceb-71b7-8000-000761368fdc', 'kept', NULL, NULL, false, '2026-12-30 23:54:04.907439+00', '{"of":"kept"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 3, '01a2c960-0b87-730a-8000-00fe73c935d7', 'dlq:15c8645f-87a0-46de-8d47-838f308174ea', NULL, NULL, false, '2026-12-30 23:54:04.551778+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'replayed', NULL);
INSERT INTO lockstep.message VALUES (24, 4, '01a2c960-0bad-72cd-8000-0011ae423325', 'before', NULL, NULL, false, '2026-12-30 23:54:04.589717+00', '{"of":"before"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 6, '01a2c960-0bdb-73b6-8000-004e66beebd9', 'behind', NULL, NULL, false, '2026-12-30 23:54:04.63595+00', '{"of":"behind"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 5, '01a2c960-0bc2-705b-8000-00a21923d955', 'cancelled', NULL, NULL, false, '2026-12-30 23:54:04.610091+00', '{"of":"cancelled"}', NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 0, '01a2c960-0c35-710b-8000-00e6990de8bb', 'deleted', NULL, NULL, false, '2026-12-30 23:54:04.725267+00', '{"of":"deleted"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 1, '01a2c960-0ca0-73af-8000-00cf0c6ccd2a', 'replayed', NULL, NULL, false, '2026-12-30 23:54:04.832943+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 3, '01a2c960-0d38-7294-8000-00ab15684c84', 'dlq:c6ac57ce-fc7f-429a-bd3b-dc63212fd13a', NULL, NULL, false, '2026-12-30 23:54:04.98466+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'replayed', NULL);
INSERT INTO lockstep.message VALUES (25, 4, '01a2c960-0d50-725e-8000-0098b02c3ee5', 'before', NULL, NULL, false, '2026-12-30 23:54:05.008606+00', '{"of":"before"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 6, '01a2c960-0d6f-7194-8000-00b4084fb6f7', 'behind', NULL, NULL, false, '2026-12-30 23:54:05.039404+00', '{"of":"behind"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 5, '01a2c960-0d60-7120-8000-005094daa6b2', 'cancelled', NULL, NULL, false, '2026-12-30 23:54:05.024288+00', '{"of":"cancelled"}', NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (26, 0, '01a2c960-0dbc-7073-8000-000cc8e71917', 'label-1', NULL, NULL, false, '2026-12-30 23:54:05.116115+00', '{"of":"label-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (26, 1, '01a2c960-0dce-710a-8000-00481855e101', 'label-2', NULL, NULL, false, '2026-12-30 23:54:05.134266+00', '{"of":"label-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (28, 0, '01a2c961-20a4-7358-8000-000ddb4afd76', '01a2c961-20a4-7358-8000-000ddb4afd76', NULL, NULL, false, '2026-12-30 23:55:15.492856+00', '{"of":"first"}', NULL, NULL, NULL, 7, NULL, '{"from":"detour"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (28, 1, '01a2c961-20ba-718b-8000-00618c4323dd', '01a2c961-20ba-718b-8000-00618c4323dd', NULL, NULL, false, '2026-12-30 23:55:15.514395+00', '{"of":"second"}', NULL, NULL, NULL, 7, NULL, '{"from":"detour"}', NULL, NULL, NULL);
INSERT INTO lockstep.message_archive OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'archived', 'p', 1, 0, '__QUEUE_MODE__', '01a2c95f-e35d-73d1-8000-0094177cf39e', 'archived-1', NULL, NULL, false, '{"of":"archived-1","text":"café"}', '2026-12-30 23:53:54.269977+00', '2026-12-30 23:53:54.551059+00', NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 1, 4, 'c973601b-096d-7f47-8000-000000000008', '2026-12-31 00:43:56.378801+00', 1, 0, true, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 3, 4, NULL, '2026-12-31 00:47:01.207944+00', 1, 1, true, NULL, 'no printer', NULL, '2026-12-30 23:53:56.607944+00');
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 5, 1, NULL, '2026-12-30 23:53:56.673401+00', 0, 0, false, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 8, 8, NULL, '2026-12-30 23:53:56.764215+00', 0, 0, false, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 4, 4, NULL, '2026-12-30 23:53:56.917251+00', 1, 1, true, NULL, 'no printer', NULL, '2026-12-30 23:53:56.917251+00');
INSERT INTO lockstep.open_message VALUES (18, '__QUEUE_MODE__', 1, 4, '72e07c2c-4d87-7858-8000-000000000012', '2026-12-31 00:44:02.560929+00', 1, 0, false, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (20, '__QUEUE_MODE__', 2, 4, '5f8a6eb0-3aeb-77cb-8000-000000000014', '2026-12-31 00:44:03.241903+00', 1, 0, true, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (1, 1, 'p', 1, 0, '2026-12-30 23:53:54.269977+00', 44, 0, '2026-12-30 23:53:54.267682+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (2, 2, 'read', 2, 0, '2026-12-30 23:53:54.403002+00', 36, 0, '2026-12-30 23:53:54.363679+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (3, 2, 'failing', 2, 0, '2026-12-30 23:53:54.539968+00', 42, 0, '2026-12-30 23:53:54.4647+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (4, 2, 'dead', 2, 0, '2026-12-30 23:53:54.633023+00', 36, 0, '2026-12-30 23:53:54.602841+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (5, 2, 'leased', 2, 0, '2026-12-30 23:53:54.685184+00', 40, 0, '2026-12-30 23:53:54.665322+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (6, 3, 'p', 1, 0, '2026-12-30 23:53:55.428343+00', 135, 0, '2026-12-30 23:53:55.428037+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (7, 10, 'read', 1, 0, '2026-12-30 23:53:55.457591+00', 42, 0, '2026-12-30 23:53:55.457299+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (8, 11, 'Default', 10, 0, '2026-12-30 23:53:56.792672+00', 39, 0, '2026-12-30 23:53:56.039506+00', 10, 0, 8, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (9, 14, 'Default', 0, 0, '1970-01-01 00:00:00+00', 0, 0, '2026-12-30 23:53:56.979528+00', 1, 0, 0, true, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (10, 16, 'Default', 8, 0, '2026-12-30 23:53:57.429442+00', 41, 0, '2026-12-30 23:53:57.019054+00', 8, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (16, 28, 'Default', 2, 0, '2026-12-30 23:54:01.555912+00', 183, 0, '2026-12-30 23:54:01.535673+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (17, 31, 'Default', 3, 0, '2026-12-30 23:54:02.196006+00', 27, 0, '2026-12-30 23:54:02.146476+00', 3, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (18, 32, 'Default', 2, 0, '2026-12-30 23:54:02.246169+00', 21, 0, '2026-12-30 23:54:02.222119+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (19, 34, 'Default', 1, 0, '2026-12-30 23:54:02.272938+00', 17, 0, '2026-12-30 23:54:02.272621+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (20, 41, 'Default', 4, 0, '2026-12-30 23:54:03.358411+00', 49, 0, '2026-12-30 23:54:02.861732+00', 5, 0, 0, true, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (12, 23, 'Default', 1, 1, '2026-12-30 23:53:57.682778+00', 21, 0, '2026-12-30 23:53:57.682513+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (13, 24, 'Default', 1, 0, '2026-12-30 23:53:57.798788+00', 13, 0, '2026-12-30 23:53:57.797633+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (14, 25, 'Default', 1, 0, '2026-12-30 23:53:57.938348+00', 9, 0, '2026-12-30 23:53:57.938036+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (15, 26, 'Default', 5, 0, '2026-12-30 23:54:01.285621+00', 241, 0, '2026-12-30 23:54:01.121628+00', 5, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (11, 20, 'Default', 1, 1, '2026-12-30 23:53:57.58876+00', 23, 0, '2026-12-30 23:53:57.588311+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (24, 54, 'Default', 7, 0, '2026-12-30 23:54:04.63595+00', 57, 6, '2026-12-30 23:54:04.228449+00', 8, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (21, 45, 'Default', 2, 0, '2026-12-30 23:54:03.736086+00', 84, 0, '2026-12-30 23:54:03.61797+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (22, 48, 'Default', 2, 0, '2026-12-30 23:54:03.833423+00', 50, 0, '2026-12-30 23:54:03.795033+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (23, 51, 'Default', 2, 0, '2026-12-30 23:54:03.989351+00', 23, 0, '2026-12-30 23:54:03.948463+00', 2, 0, 2, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (25, 55, 'Default', 7, 0, '2026-12-30 23:54:05.039404+00', 57, 6, '2026-12-30 23:54:04.724992+00', 8, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (26, 60, 'Default', 2, 0, '2026-12-30 23:54:05.134266+00', 23, 0, '2026-12-30 23:54:05.115773+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (27, 63, 'Default', 1, 1, '2026-12-30 23:54:05.239957+00', 54, 0, '2026-12-30 23:54:05.239727+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (28, 33, 'Default', 2, 0, '2026-12-30 23:55:15.514395+00', 32, 0, '2026-12-30 23:55:15.492087+00', 2, 0, 0, false, 0);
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
INSERT INTO lockstep.partition_key VALUES (20, 'Default');
INSERT INTO lockstep.partition_key VALUES (23, 'Default');
INSERT INTO lockstep.partition_key VALUES (24, 'Default');
INSERT INTO lockstep.partition_key VALUES (25, 'Default');
INSERT INTO lockstep.partition_key VALUES (26, 'Default');
INSERT INTO lockstep.partition_key VALUES (28, 'Default');
INSERT INTO lockstep.partition_key VALUES (31, 'Default');
INSERT INTO lockstep.partition_key VALUES (32, 'Default');
INSERT INTO lockstep.partition_key VALUES (34, 'Default');
INSERT INTO lockstep.partition_key VALUES (41, 'Default');
INSERT INTO lockstep.partition_key VALUES (45, 'Default');
INSERT INTO lockstep.partition_key VALUES (48, 'Default');
INSERT INTO lockstep.partition_key VALUES (51, 'Default');
INSERT INTO lockstep.partition_key VALUES (54, 'Default');
INSERT INTO lockstep.partition_key VALUES (55, 'Default');
INSERT INTO lockstep.partition_key VALUES (60, 'Default');
INSERT INTO lockstep.partition_key VALUES (63, 'Default');
INSERT INTO lockstep.partition_key VALUES (33, 'Default');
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
INSERT INTO lockstep.pause OVERRIDING SYSTEM VALUE VALUES (1, 1, NULL, NULL, NULL, 'the bank is closed', NULL, '2026-12-30 23:53:55.743919+00');
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (1, '26c6d4f8-21d9-4fd2-bb1b-c69f9e4c00e4', '00000000-0000-0000-0000-000000000001', 'archived', 'archived', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:50:18.747124+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (2, '4fb75bef-9214-4484-956d-6df79cccdfd9', '00000000-0000-0000-0000-000000000001', 'orders', '', '', 3000, 2, true, true, 3600, 0, 0, true, 86400, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:53:53.970487+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (3, '7d82e469-2a8e-4f91-8b2f-b6bb605af174', '00000000-0000-0000-0000-000000000001', 'secrets', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:53:54.151397+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (10, '0fcc6847-19b5-4b96-ab5d-8fe0e5de761b', '00000000-0000-0000-0000-000000000002', 'orders', 'orders', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:53:55.457049+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (11, 'd8f6a9d5-1436-478e-b120-5838d32f50b4', '00000000-0000-0000-0000-000000000001', 'jobs', '', '', 3000, 1, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:53:55.973774+00', false, '{"initialMs":3000000,"factor":2.0,"maxMs":3600000,"jitter":0.1}', 1000, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (14, 'd9effd39-c676-493a-bbd4-60ff105e411b', '00000000-0000-0000-0000-000000000001', 'later', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:53:56.941176+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (16, '5e8056e2-f25d-41ef-ba08-aac639040f12', '00000000-0000-0000-0000-000000000001', 'parcels', 'parcels', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:53:57.018777+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (18, '33e0f8d3-83d2-43fe-a741-9b29168a5181', '00000000-0000-0000-0000-000000000001', 'replies', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:53:57.48135+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (20, 'c47ab5a4-b827-486d-a813-f5a6aa2d35a3', '00000000-0000-0000-0000-000000000001', 'brief', '', '', 300, 3, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:53:57.550094+00', true, NULL, 0, false);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (23, 'd2df99ef-03ee-4442-9ba0-0fbf3d022729', '00000000-0000-0000-0000-000000000001', 'emptied', 'emptied', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:53:57.682292+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (24, '86200f7c-bca2-4116-9b75-1d81575c8f02', '00000000-0000-0000-0000-000000000001', 'once', 'once', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:53:57.797407+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (25, '7a97d6bd-13e6-4107-ab7a-aac43870f0e5', '00000000-0000-0000-0000-000000000001', 'receipts', 'receipts', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:53:57.937798+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (26, '47cbcfc1-e783-4835-acf1-15166bc8eb78', '00000000-0000-0000-0000-000000000001', 'letters', '', '', 30, 9, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:00.998834+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (28, 'c722587c-2da6-429e-8069-1994241ace7a', '00000000-0000-0000-0000-000000000001', 'topic.news', '', '', 30, 9, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:01.329991+00', false, NULL, 0, false);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (31, 'a551e40e-cee5-4973-bd98-3e64272b1e5b', '00000000-0000-0000-0000-000000000001', 'invoices', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:02.009938+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (32, 'e7462988-7edb-4e2f-a710-9e4536e2e741', '00000000-0000-0000-0000-000000000001', 'tasks', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:02.039427+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (33, '771dd17e-19a8-4e15-9c72-510d1c28cb81', '00000000-0000-0000-0000-000000000001', 'crowded', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:02.07749+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (34, '7e44093b-ec54-4f6e-aced-6ac503b25944', '00000000-0000-0000-0000-000000000001', 'full', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:02.102564+00', true, NULL, 1, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (40, '9304d943-a867-4491-9855-0c661afda3af', '00000000-0000-0000-0000-000000000001', 'outcomes', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:02.712621+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (41, '72359586-9f73-41ec-a0c0-a72a6d9db81b', '00000000-0000-0000-0000-000000000001', 'rows', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:02.769132+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (42, 'adef0c80-a4e0-4e32-969a-51977ba3e095', '00000000-0000-0000-0000-000000000001', 'pages', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:02.815895+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (45, '235e3503-fe68-41f5-82e9-0ed2c2781364', '00000000-0000-0000-0000-000000000001', 'scans', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:03.594475+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (48, 'df2ea861-6aef-44f5-b9e4-ee5dd79947e6', '00000000-0000-0000-0000-000000000001', 'photos', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:03.768339+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (51, '993e9ca5-0bfd-4f97-b2fd-93b490c5795b', '00000000-0000-0000-0000-000000000001', 'stamps', '', '', 300, 5, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:03.918912+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (54, 'f8f7be3b-db24-48d1-9248-4d121260b04f', '00000000-0000-0000-0000-000000000001', 'exports', '', '', 300, 0, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:04.141727+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (55, 'f97c478e-0c71-49b7-862d-271c01369389', '00000000-0000-0000-0000-000000000001', 'prints', '', '', 300, 0, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:04.178596+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (60, '6cf6e187-8cc8-4a79-8e2c-aa0f60da4991', '00000000-0000-0000-0000-000000000001', 'labels', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:05.093099+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (63, '8ccf0e5c-c6ac-4e60-8d2e-88ec29b81d79', '00000000-0000-0000-0000-000000000001', 'drafts', 'drafts', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-30 23:54:05.239533+00', true, NULL, 0, true);
INSERT INTO lockstep.queue_sample VALUES (1, '2026-12-30 23:51:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (1, '2026-12-30 23:54:00+00', 1, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (2, '2026-12-30 23:54:00+00', 8, 2, 0);
INSERT INTO lockstep.queue_sample VALUES (3, '2026-12-30 23:54:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (10, '2026-12-30 23:54:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (11, '2026-12-30 23:54:00+00', 10, 3, 0);
INSERT INTO lockstep.queue_sample VALUES (14, '2026-12-30 23:54:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (16, '2026-12-30 23:54:00+00', 8, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (18, '2026-12-30 23:54:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (20, '2026-12-30 23:54:00+00', 1, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (23, '2026-12-30 23:54:00+00', 1, 0, 1);
INSERT INTO lockstep.queue_sample VALUES (24, '2026-12-30 23:54:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (25, '2026-12-30 23:54:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (20, '2026-12-30 23:55:00+00', 1, 1, 1);
INSERT INTO lockstep.queue_sample VALUES (26, '2026-12-30 23:55:00+00', 5, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (28, '2026-12-30 23:55:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (31, '2026-12-30 23:55:00+00', 3, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (32, '2026-12-30 23:55:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (33, '2026-12-30 23:55:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (34, '2026-12-30 23:55:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (40, '2026-12-30 23:55:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (41, '2026-12-30 23:55:00+00', 4, 2, 0);
INSERT INTO lockstep.queue_sample VALUES (42, '2026-12-30 23:55:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (45, '2026-12-30 23:55:00+00', 2, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (48, '2026-12-30 23:55:00+00', 2, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (51, '2026-12-30 23:55:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (54, '2026-12-30 23:55:00+00', 7, 3, 0);
INSERT INTO lockstep.queue_sample VALUES (55, '2026-12-30 23:55:00+00', 7, 3, 0);
INSERT INTO lockstep.queue_sample VALUES (60, '2026-12-30 23:55:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (63, '2026-12-30 23:55:00+00', 1, 0, 1);
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:53:57.97293+00', NULL, NULL, NULL, '[{"type":"push","queue":"receipts","partition":"Default","transactionId":"recorded"}]', '{-6174466799220683109}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:01.130009+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2c95f-fe22-72c7-8000-00bc90468011"}]', '{-8465052488209071181}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (3, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:01.201022+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2c95f-fe5c-725a-8000-0023464bb1e5"}]', '{-8699749595463860748}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (4, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:01.232602+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2c95f-fe8d-71bd-8000-0009cfe24dfc"}]', '{-5739667155052806434}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (5, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:01.270271+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2c95f-feb3-70b2-8000-00f24abd7b97"}]', '{-5394881327872077229}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (6, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:01.288938+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2c95f-fec5-726d-8000-00fc51605829"}]', '{-5532024423602023988}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (7, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:01.360824+00', NULL, NULL, NULL, '[{"type":"kv","operation":"putIfAbsent","ns":"jms.consumers","key":"0f20344d-f973-4df3-9a66-22ccc748b533"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (8, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:01.426301+00', NULL, NULL, NULL, '[{"type":"kv","operation":"put","ns":"jms.durable","key":"shop:north"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (9, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:01.519467+00', NULL, NULL, NULL, '[{"type":"kv","operation":"delete","ns":"jms.consumers","key":"0f20344d-f973-4df3-9a66-22ccc748b533"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (10, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:01.540728+00', NULL, NULL, NULL, '[{"type":"push","queue":"topic.news","partition":"Default","transactionId":"01a2c95f-ffc0-72b4-8000-00540c11e61c"}]', '{-8480393697414573333}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (11, '00000000-0000-0000-0000-000000000001', '2026-12-30 23:54:01.559343+00', NULL, NULL, NULL, '[{"type":"push","queue":"topic.news","partition":"Default","transactionId":"01a2c95f-ffd3-7390-8000-00c819062e81"}]', '{-8713583507937446260}');
INSERT INTO lockstep.removed_message VALUES (11, 0, '01a2c95f-f054-72f8-8000-0093b4fde0d3', 'removed', '2026-12-30 23:53:57.58876+00', '2026-12-31 00:53:57.58876+00');
INSERT INTO lockstep.removed_message VALUES (12, 0, '01a2c95f-f0b2-730a-8000-009431b46c60', 'purged', '2026-12-30 23:53:57.682778+00', '2026-12-31 00:53:57.682778+00');
INSERT INTO lockstep.removed_message VALUES (27, 0, '01a2c960-0e37-73bd-8000-00138d89950f', 'draft-1', '2026-12-30 23:54:05.239957+00', '2026-12-31 00:54:05.239957+00');
INSERT INTO lockstep.retention_due VALUES (2, '2026-12-31 23:53:54.368506+00', 0);
INSERT INTO lockstep.retention_due VALUES (3, '2026-12-31 23:53:54.474457+00', 0);
INSERT INTO lockstep.retention_due VALUES (4, '2026-12-31 23:53:54.607653+00', 0);
INSERT INTO lockstep.retention_due VALUES (5, '2026-12-31 23:53:54.667517+00', 0);
INSERT INTO lockstep.retention_due VALUES (15, '2026-12-30 23:55:25.787017+00', 0);
INSERT INTO lockstep.retention_due VALUES (16, '2026-12-30 23:55:25.735269+00', 0);
INSERT INTO lockstep.role_right VALUES ('write-only', 'page*', 'released_importer', DEFAULT);
INSERT INTO lockstep.role_right VALUES ('write-only', 'outcomes', 'released_importer', DEFAULT);
INSERT INTO lockstep.role_right VALUES ('consume', 'pages', 'released_importer', DEFAULT);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'nightly', '30 2 * * *', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2026-12-31 02:30:00+00', '2026-12-31 02:30:00+00', NULL, NULL, 0, NULL, '2026-12-30 23:53:55.634733+00', '2026-12-30 23:53:55.634733+00', NULL, NULL);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'yearly', '@yearly', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2027-01-01 00:00:00+00', '2027-01-01 00:00:00+00', NULL, NULL, 0, NULL, '2026-12-30 23:53:58.066727+00', '2026-12-30 23:53:58.066727+00', '{"from":"schedule"}', NULL);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'leased', '@yearly', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2027-01-01 00:00:00+00', '2027-01-01 00:00:00+00', NULL, NULL, 0, NULL, '2026-12-30 23:54:03.545857+00', '2026-12-30 23:54:03.545857+00', NULL, '7c9e6679-7425-40de-944b-e07fc1f90ae7=2026-12-31T00:44:03.574765Z');
INSERT INTO lockstep.storage_sample VALUES ('2026-12-30 23:50:16.166198+00', 1212416);
INSERT INTO lockstep.stream_query VALUES ('29aa49a8-dd83-4324-ae1f-81a1193797a0', '00000000-0000-0000-0000-000000000001', 'sums', 'orders', NULL, 'sum-v1', '2026-12-30 23:53:55.93773+00', '2026-12-30 23:53:55.93773+00');
INSERT INTO lockstep.system_switch VALUES ('pop_maintenance', false, '2026-12-30 23:50:13.097147+00');
INSERT INTO lockstep.system_switch VALUES ('kv', true, '2026-12-30 23:50:13.097155+00');
INSERT INTO lockstep.system_switch VALUES ('timers_schedule', true, '2026-12-30 23:50:13.097159+00');
INSERT INTO lockstep.system_switch VALUES ('older_nodes', false, '2026-12-30 23:50:13.244407+00');
INSERT INTO lockstep.system_switch VALUES ('format_3_nodes', false, '2026-12-30 23:50:14.038471+00');
INSERT INTO lockstep.system_switch VALUES ('format_4_nodes', false, '2026-12-30 23:50:14.202354+00');
INSERT INTO lockstep.system_switch VALUES ('format_5_nodes', false, '2026-12-30 23:50:14.281131+00');
INSERT INTO lockstep.system_switch VALUES ('format_6_nodes', false, '2026-12-30 23:50:14.394989+00');
INSERT INTO lockstep.system_switch VALUES ('format_7_nodes', false, '2026-12-30 23:50:14.427952+00');
INSERT INTO lockstep.system_switch VALUES ('timers_fire', false, '2026-12-30 23:54:05.211811+00');
INSERT INTO lockstep.system_switch VALUES ('push_maintenance', true, '2026-12-30 23:54:05.355477+00');
INSERT INTO lockstep.system_switch VALUES ('record_steps', false, '2026-12-30 23:55:15.431779+00');
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'reminders', 'call', 'Default', '2026-12-31 23:53:58.031043+00', '2026-12-31 23:53:58.031043+00', 'call', '01a2ce86-4e12-79a5-a427-d4fcc0df6157', '\x31', false, NULL, 0, NULL, '2026-12-30 23:53:58.031043+00', '2026-12-30 23:53:58.031043+00', '{"from":"timer"}', NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'import', 'Default', '2026-12-31 23:54:03.415184+00', '2026-12-31 23:54:03.415184+00', 'import', '01a2ce86-6317-7b66-a82f-0125f95c7fdd', '\x31', false, NULL, 0, NULL, '2026-12-30 23:54:03.415184+00', '2026-12-30 23:54:03.415184+00', NULL, '{"bundle": "import", "queues": ["rows"], "waitForReplay": false}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'repair', 'Default', '2026-12-31 23:54:03.438881+00', '2026-12-31 23:54:03.438881+00', 'repair', '01a2ce86-632f-76dd-a501-0609d7aa6ead', '\x31', false, NULL, 0, NULL, '2026-12-30 23:54:03.438881+00', '2026-12-30 23:54:03.438881+00', NULL, '{"bundle": "repair", "queues": ["rows"], "waitForReplay": true}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'overnight', 'Default', '2026-12-31 23:54:03.470168+00', '2026-12-31 23:54:03.470168+00', 'overnight', '01a2ce86-634e-7bec-aeea-2eb056c95076', '\x31', false, NULL, 0, NULL, '2026-12-30 23:54:03.470168+00', '2026-12-30 23:54:03.470168+00', NULL, '{"bundle": "overnight", "queues": ["rows"], "waitForReplay": false}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'secrets', 'due', 'p', '2026-12-30 23:54:06.313181+00', '2026-12-30 23:54:06.313181+00', 'due', '01a2c960-1269-7b48-b50d-b90f7e7366c5', '\x7b22656e63727970746564223a22362b6b45734738474b324732704e4f7659384b4f55456d5538534736564658427472546e222c226976223a224c53303337326364366538344261496c684f50494665634374303571222c2261757468546167223a225936347346532f7a72315463736f42304f77716c57413d3d227d', true, NULL, 0, NULL, '2026-12-30 23:54:05.313181+00', '2026-12-30 23:54:05.313181+00', NULL, NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'orders', 'tomorrow', 'p', '2026-12-31 23:54:05.338046+00', '2026-12-31 23:54:05.338046+00', 'tomorrow', '01a2ce86-6a9a-7817-b3e5-cd8d632c9239', '\x7b226f66223a22746f6d6f72726f77222c2274657874223a22636166c3a9227d', false, NULL, 0, NULL, '2026-12-30 23:54:05.338046+00', '2026-12-30 23:54:05.338046+00', NULL, NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'discarded', 'Default', '2026-12-30 23:54:05.836207+00', '2026-12-30 23:54:05.836207+00', 'discarded', '01a2ce86-6a4e-71d5-9959-43bb2a1e4d8b', '\x31', false, NULL, 0, NULL, '2026-12-30 23:54:05.260786+00', '2026-12-30 23:54:05.260786+00', '{"lockstep-outcome":"purged"}', NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'book', 'Default', '2026-12-31 23:55:19.238593+00', '2026-12-31 23:55:19.238593+00', 'book', '01a2ce87-8b46-7e7b-8b42-61265cf3694e', '\x7b226f66223a2022636166c3a9227d', false, 'released_importer', 0, NULL, '2026-12-30 23:55:19.238593+00', '2026-12-30 23:55:19.238593+00', '{"from": "sql"}', '{"bundle": "book", "queues": ["pages"], "consumerGroup": "printer"}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'at-once', 'Default', '2026-12-30 23:55:19.243417+00', '2026-12-30 23:55:19.243417+00', 'at-once', '01a2c961-2f4b-7b98-aafd-b8df5cfefd88', '\x31', false, 'released_importer', 0, NULL, '2026-12-30 23:55:19.243417+00', '2026-12-30 23:55:19.243417+00', NULL, NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'unpaid', 'Default', '2026-12-31 23:55:19.24422+00', '2026-12-31 23:55:19.24422+00', '01a2ce87-8b4c-7eee-9084-1953c12bee2b', '01a2ce87-8b4c-7eee-9084-1953c12bee2b', '\x31', false, 'released_importer', 0, NULL, '2026-12-30 23:55:19.24422+00', '2026-12-30 23:55:19.24422+00', NULL, NULL, NULL);
INSERT INTO lockstep.trace VALUES ('01a2c95f-e694-7913-ae21-3cdb08df4574', '00000000-0000-0000-0000-000000000001', 2, 'read-1', NULL, NULL, 'info', NULL, '{checkout}', '{"step":"charged"}', '2026-12-30 23:53:55.094759+00');
INSERT INTO lockstep.trace_name VALUES ('00000000-0000-0000-0000-000000000001', 'checkout', '2026-12-30 23:53:55.094759+00', '01a2c95f-e694-7913-ae21-3cdb08df4574', 6517290835778527872);
INSERT INTO lockstep.worker_node VALUES ('vm-84550545', '[{"queue":"archived","consumerGroup":"__QUEUE_MODE__","handler":"WriteBeans$Archiver","mode":"transactional","concurrency":1,"started":true,"running":0,"messages":[],"handled":1,"failed":0,"lastFailure":null,"advice":null}]', '2026-12-30 23:55:16.124659+00', '[]');
INSERT INTO public.receipt VALUES ('invoices-1', 'efb837ab-6e32-8953-8000-000000000011.17.-1.0.133.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('invoices-2', 'efb837ab-6e32-8953-8000-000000000011.17.0.1.157.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('invoices-3', 'efb837ab-6e32-8953-8000-000000000011.17.1.2.181.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('tasks-1', '72e07c2c-4d87-7858-8000-000000000012.18.-1.0.140.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('tasks-2', '72e07c2c-4d87-7858-8000-000000000012.18.-1.1.153.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('rows-1', '5f8a6eb0-3aeb-77cb-8000-000000000014.20.-1.2.180.__QUEUE_MODE__');
SELECT pg_catalog.setval('lockstep.audit_entry_id_seq', 36, true);
SELECT pg_catalog.setval('lockstep.buffered_message_id_seq', 2, true);
SELECT pg_catalog.setval('lockstep.intake_id_seq', 14, true);
SELECT pg_catalog.setval('lockstep.kv_version', 6, true);
SELECT pg_catalog.setval('lockstep.message_archive_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.partition_id_seq', 28, true);
SELECT pg_catalog.setval('lockstep.pause_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.queue_id_seq', 64, true);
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
ALTER TABLE ONLY lockstep.dead_mark
    ADD CONSTRAINT dead_mark_pkey PRIMARY KEY (partition_id, message_offset, consumer_group);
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
CREATE INDEX dead_letter_replay ON lockstep.dead_letter USING btree (((- partition_id)), hashtext(replay_of)) WHERE (replay_of IS NOT NULL);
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
CREATE INDEX message_replay ON lockstep.message USING btree (((- partition_id)), hashtext(replay_of)) WHERE (replay_of IS NOT NULL);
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
