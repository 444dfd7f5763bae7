-- written at 2027-01-01 00:33:16.025831+00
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
        ('dead_letter_replay', 'dead_letter', '((-partition_id), hashtext(replay_of)) where replay_of is not null'),
        ('message_priority', 'message', '((-partition_id), (priority + 0), (message_offset + 0)) where priority >= 0')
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
    delayed_offset bigint,
    since_retry smallint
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
    failed_at timestamp with time zone,
    after_delay boolean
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
    leases text,
    declarers text,
    declared_name text COLLATE pg_catalog."C"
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
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:21.606039+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'orders', 200, '{"queue":"orders","options":{"leaseTime":3000,"retryLimit":2,"retentionEnabled":true,"retentionSeconds":86400}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:21.959125+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'secrets', 200, '{"queue":"secrets","options":{"encryptionEnabled":true}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (3, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:25.819358+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/nightly', 'reports / __QUEUE_MODE__ / Default / nightly', 200, '{"cron":"30 2 * * *","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (4, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:26.41189+00', NULL, '127.0.0.1', 'POST /api/v1/pauses', 'archived', 201, '{"queue":"archived","reason":"the bank is closed"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (5, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:26.690176+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'jobs', 200, '{"queue":"jobs","options":{"ordered":false,"leaseTime":3000,"retryLimit":1,"retryBackoff":{"initialMs":3000000},"maxBacklog":1000}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (6, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:29.319846+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'later', 200, '{"queue":"later","options":{"encryptionEnabled":true}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (7, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:30.631103+00', NULL, '127.0.0.1', 'POST /api/v1/consumer-groups/depot/subscription', 'depot / parcels', 200, '{"queue":"parcels","where":"headers.region = ''south''"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (8, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:31.028689+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'brief', 200, '{"queue":"brief","options":{"retentionEnabled":true,"completedRetentionSeconds":1,"keepWithoutReaders":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (9, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:31.535922+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/emptied/messages', 'emptied', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (10, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:31.920095+00', NULL, '127.0.0.1', 'POST /api/v1/system/steps', NULL, 200, '{"enabled":true}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (11, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:32.429709+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/yearly', 'reports / __QUEUE_MODE__ / Default / yearly', 200, '{"cron":"@yearly","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (12, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:48.982281+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'invoices', 200, '{"queue":"invoices"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (13, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:49.074992+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'tasks', 200, '{"queue":"tasks","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (14, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:49.195201+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'crowded', 200, '{"queue":"crowded","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (15, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:49.311458+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'full', 200, '{"queue":"full","options":{"maxBacklog":1}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (16, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:51.230336+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'outcomes', 200, '{"queue":"outcomes"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (17, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:51.356965+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'rows', 200, '{"queue":"rows","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (18, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:51.445182+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'pages', 200, '{"queue":"pages"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (19, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:53.512852+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/leased', 'reports / __QUEUE_MODE__ / Default / leased', 200, '{"cron":"@yearly","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (20, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:53.667521+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'scans', 200, '{"queue":"scans"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (21, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:54.328748+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/replay', 'scans', 200, '{"queue":"scans"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (22, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:54.502578+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'photos', 200, '{"queue":"photos"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (23, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:55.252807+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'stamps', 200, '{"queue":"stamps","options":{"retryLimit":5}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (24, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:56.494317+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'exports', 200, '{"queue":"exports","options":{"retryLimit":0}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (25, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:56.58457+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'prints', 200, '{"queue":"prints","options":{"retryLimit":0,"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (26, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:56.984614+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/delete', 'exports', 200, '{"queue":"exports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (27, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:57.749514+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/replay', 'exports', 200, '{"queue":"exports","limit":1}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (28, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:58.254102+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/exports/jobs/cancelled', 'exports / cancelled', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (29, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:58.708773+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/delete', 'prints', 200, '{"queue":"prints"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (30, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:59.272053+00', NULL, '127.0.0.1', 'POST /api/v1/dlq/replay', 'prints', 200, '{"queue":"prints","limit":1}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (31, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:59.56268+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/prints/jobs/cancelled', 'prints / cancelled', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (32, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:59.622455+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'labels', 200, '{"queue":"labels"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (33, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:59.95564+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'turns', 200, '{"queue":"turns","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (34, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:32:01.006114+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/digest/declaration', 'digests-1 / __QUEUE_MODE__ / Default / digest', 200, '?instance=00000000-0000-0000-0000-000000000001 {"cron":"@yearly","queue":"digests-1"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (35, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:32:01.155249+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/digest/declaration', 'digests-2 / __QUEUE_MODE__ / Default / digest', 200, '?instance=00000000-0000-0000-0000-000000000002 {"cron":"@yearly","queue":"digests-2"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (36, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:32:01.2312+00', NULL, '127.0.0.1', 'POST /api/v1/system/kv-timers', NULL, 200, '{"timersFire":false}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (37, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:32:01.383118+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/drafts/messages', 'drafts', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (38, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:32:01.576737+00', NULL, '127.0.0.1', 'POST /api/v1/system/maintenance', NULL, 200, '{"enabled":true}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (39, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:33:11.80586+00', NULL, '127.0.0.1', 'POST /api/v1/system/steps', NULL, 200, '{"enabled":false}');
INSERT INTO lockstep.buffered_message OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'secrets', 'p', '01a2cea9-266e-73f6-b7d9-709ab7f14307', 'buffered', NULL, NULL, NULL, true, '{"encrypted":"KHj2L2+pGSkQLid6QOrQfHlSCxjZeXXhY8rQEeXrHmU=","iv":"LS0372cd6e84DgTsLuZogzmpJ4aQ","authTag":"/n17WQQBKlUxF51CILEWew=="}', '2027-01-01 00:32:01.686086+00', NULL, NULL, NULL, NULL, '2027-01-01 00:32:01.685992+00');
INSERT INTO lockstep.buffered_message OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', 'held-back', 'Default', '01a2cea9-26cc-736b-90e9-b2cbf2503a13', 'buffered', NULL, NULL, NULL, false, '{"of":"buffered"}', '2027-01-01 00:32:01.74517+00', '{"from":"buffer"}', 7, '2027-01-02 00:32:01.745133+00', NULL, '2027-01-01 00:32:01.745133+00');
INSERT INTO lockstep.consumer_group VALUES (16, 'depot', 'all', '2027-01-01 00:31:30.15798+00', false, '2027-01-01 00:31:30.15798+00', '[["headers.region","=","south"]]', NULL, NULL, NULL);
INSERT INTO lockstep.consumer_group VALUES (16, 'visitor', 'new', '2027-01-01 00:31:30.955469+00', false, '2027-01-01 00:31:30.95547+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.consumer_group VALUES (28, 'shop:north', 'new', '2027-01-01 00:31:47.558195+00', false, '2027-01-01 00:31:47.558195+00', NULL, 'jms-expiration', 'selector region = ''north''', NULL);
INSERT INTO lockstep.consumer_group VALUES (48, 'late', 'new', '2027-01-01 00:31:54.698939+00', false, '2027-01-01 00:31:54.69894+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (1, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2027-01-01 00:31:22.811347+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (2, 'billing', 0, NULL, NULL, NULL, NULL, '2027-01-01 00:31:23.541045+00', '7bb8a6e7-5eaf-8c89-8000-000000000002', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2027-01-01 00:31:23.847888+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (3, 'billing', -1, NULL, NULL, NULL, NULL, '2027-01-01 00:31:24.467082+00', NULL, NULL, NULL, 2, 0, 2, NULL, NULL, NULL, NULL, 0, NULL, 3, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (4, 'billing', 0, NULL, NULL, NULL, NULL, '2027-01-01 00:31:24.618194+00', '0d50eb9c-8f7a-8206-8000-000000000004', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2027-01-01 00:31:24.84005+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (5, 'billing', -1, 'a0fdc877-8776-8e1a-8000-000000000005', 0, 0, '2027-01-01 01:21:24.909866+00', '2027-01-01 00:31:24.909866+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (8, '__QUEUE_MODE__', 4, NULL, NULL, NULL, NULL, '2027-01-01 00:31:28.878047+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 8, '2027-01-01 00:31:28.878047+00', 9, 0, 9, 3, '2027-01-01 00:31:28.360983+00', NULL, 0, NULL, NULL, 3);
INSERT INTO lockstep.cursor VALUES (10, 'depot', -1, '9d8557df-d265-8185-8000-00000000000a', 0, 2, '2027-01-01 01:21:30.29443+00', '2027-01-01 00:31:30.29443+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 1, 0, NULL, NULL, NULL, '{0,2}', 0, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (11, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, '2027-01-01 00:31:31.202307+00', 'f2fbe7a4-db4d-8aae-8000-00000000000b', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2027-01-01 00:31:31.283149+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (25, '__QUEUE_MODE__', 2, NULL, NULL, NULL, NULL, '2027-01-01 00:31:59.079199+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 3, '2027-01-01 00:31:59.079199+00', 4, 0, 2, 0, '2027-01-01 00:36:58.469852+00', NULL, 0, NULL, NULL, 3);
INSERT INTO lockstep.cursor VALUES (18, '__QUEUE_MODE__', 1, NULL, NULL, NULL, NULL, '2027-01-01 00:31:50.753045+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 2, '2027-01-01 00:31:50.753045+00', 2, 0, 1, 0, '2027-01-01 01:21:50.734434+00', NULL, 0, NULL, NULL, 3);
INSERT INTO lockstep.cursor VALUES (26, '__QUEUE_MODE__', -1, NULL, NULL, NULL, NULL, '2027-01-01 00:31:59.778405+00', NULL, NULL, NULL, 1, 0, 1, NULL, NULL, '2027-01-01 12:31:59.864466+00', NULL, 0, NULL, 2, 0, NULL, NULL, NULL, NULL, 0, NULL, 1, NULL);
INSERT INTO lockstep.cursor VALUES (20, '__QUEUE_MODE__', 2, NULL, NULL, NULL, NULL, '2027-01-01 00:31:52.499251+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 3, '2027-01-01 00:31:52.499251+00', 4, 0, 2, 0, '2027-01-01 00:36:51.647231+00', NULL, 0, NULL, NULL, 3);
INSERT INTO lockstep.cursor VALUES (21, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, '2027-01-01 00:31:53.858331+00', '2629fb9d-0e4a-8207-8000-000000000015', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2027-01-01 00:31:54.036949+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (23, '__QUEUE_MODE__', -1, NULL, NULL, NULL, NULL, '2027-01-01 00:31:56.069518+00', NULL, NULL, NULL, 2, 0, 2, NULL, NULL, NULL, NULL, 0, NULL, 4, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (24, '__QUEUE_MODE__', 2, NULL, NULL, NULL, NULL, '2027-01-01 00:31:57.5163+00', '126fe5e5-18fc-85fa-8000-000000000018', 2, 2, 0, 2, 1, NULL, NULL, NULL, NULL, 3, '2027-01-01 00:31:57.647088+00', 5, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (27, '__QUEUE_MODE__', 2, NULL, NULL, NULL, NULL, '2027-01-01 00:32:00.683652+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 3, '2027-01-01 00:32:00.683652+00', 9, 0, 5, 0, '2027-01-01 00:32:00.614955+00', NULL, 0, NULL, NULL, 0);
INSERT INTO lockstep.cursor VALUES (17, '__QUEUE_MODE__', 0, '6063c500-1d4c-899f-8000-000000000011', 0, 2, '2027-01-01 01:21:50.00675+00', '2027-01-01 00:31:50.00675+00', NULL, NULL, NULL, 0, 1, 1, NULL, NULL, NULL, NULL, 1, '2027-01-01 00:33:15.608601+00', 1, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (22, 'late', 1, NULL, NULL, NULL, NULL, '2027-01-01 00:31:54.878567+00', '2d3b03c2-be33-8f43-8000-000000000016', 1, 1, 0, 1, 1, NULL, NULL, NULL, NULL, 1, '2027-01-01 00:31:55.060796+00', 1, 0, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL);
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
INSERT INTO lockstep.cursor_key VALUES (27, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_letter VALUES ('7d6eed0f-90fc-483c-beeb-cd7e5055df04', 2, 4, 0, 'billing', '01a2cea8-8fd0-710a-8000-00f682ee15bf', 'dead-1', NULL, NULL, '{"of":"dead-1","text":"café"}', '2027-01-01 00:31:23.088266+00', 'card 42 refused', DEFAULT, NULL, NULL, 0, '2027-01-01 00:31:24.830086+00', NULL, NULL, NULL);
INSERT INTO lockstep.dead_letter VALUES ('c8f68812-057e-43ee-bfc8-9a2725ceb9da', 11, 8, 0, '__QUEUE_MODE__', '01a2cea8-9e25-706f-8000-00ac8a244aad', 'dead', NULL, NULL, '{"of":"dead"}', '2027-01-01 00:31:26.757111+00', 'no printer', DEFAULT, NULL, NULL, 0, '2027-01-01 00:31:27.310131+00', '{"kind":"poster"}', 6, NULL);
INSERT INTO lockstep.dead_letter VALUES ('ef2f9d4f-9aff-41aa-9ac4-a310db08e216', 41, 20, 1, '__QUEUE_MODE__', '01a2cea9-002e-71b6-8000-001f5ba5aecd', 'broken', NULL, NULL, '{"of":"broken"}', '2027-01-01 00:31:51.854438+00', 'no printer', DEFAULT, NULL, NULL, 0, '2027-01-01 00:31:52.245199+00', '{"lockstep-bundle":"repair"}', NULL, NULL);
INSERT INTO lockstep.dead_letter VALUES ('0caeb202-c4e4-46a3-8939-9966b8a7f4a0', 54, 24, 2, '__QUEUE_MODE__', '01a2cea9-15ee-729d-8000-00527494bc89', 'kept', NULL, NULL, '{"of":"kept"}', '2027-01-01 00:31:57.422669+00', 'no printer', DEFAULT, NULL, NULL, 0, '2027-01-01 00:31:57.646292+00', NULL, NULL, NULL);
INSERT INTO lockstep.dead_letter VALUES ('8a7fc34b-4248-49fb-af06-79463d40f947', 55, 25, 2, '__QUEUE_MODE__', '01a2cea9-1c2d-724f-8000-003cb2bbb2e2', 'kept', NULL, NULL, '{"of":"kept"}', '2027-01-01 00:31:59.021591+00', 'no printer', DEFAULT, NULL, NULL, 0, '2027-01-01 00:31:59.179359+00', NULL, NULL, NULL);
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
INSERT INTO lockstep.delayed_message VALUES (9, '2027-01-02 00:31:29.466612+00', '01a2d3cf-04aa-7779-b08b-214bb62dd553', 'delayed', NULL, NULL, NULL, '{"from":"delay"}', 7, NULL, true, '{"encrypted":"7zoXd0CEEAwFqJDu5xvWMg==","iv":"LS0372cd6e844ZwBrIzJqa01LW1B","authTag":"bCKU/inrCzik/UAGoWMB5Q=="}', '2027-01-01 00:31:29.466612+00');
INSERT INTO lockstep.delayed_message VALUES (20, '2027-01-01 12:31:52.832576+00', '01a2d13c-31fb-7746-ad6f-6f8fbc10a3c0', 'late', NULL, NULL, NULL, '{"lockstep-bundle":"overnight"}', NULL, NULL, false, '{"of":"late"}', '2027-01-01 00:31:52.832576+00');
INSERT INTO lockstep.failed_attempt VALUES (3, 'billing', 0, 2, 'card 42 refused', NULL, '2027-01-01 00:31:24.558568+00', NULL, NULL);
INSERT INTO lockstep.failed_attempt VALUES (23, '__QUEUE_MODE__', 0, 2, 'no glue', NULL, '2027-01-01 00:31:56.340016+00', '{1}', '{"no printer"}');
INSERT INTO lockstep.failed_attempt VALUES (26, '__QUEUE_MODE__', 1, 1, 'no printer', NULL, '2027-01-01 00:31:59.863468+00', NULL, NULL);
INSERT INTO lockstep.filter_verdict VALUES (16, 'depot', 10, 0, 6, '{0,2,4}');
INSERT INTO lockstep.filter_verdict VALUES (16, 'depot', 10, 6, 8, '{7}');
INSERT INTO lockstep.flyway_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"lockstep"', NULL, 'postgres', '2027-01-01 00:31:07.711471', 0, true);
INSERT INTO lockstep.flyway_schema_history VALUES (1, '1', 'schema', 'SQL', 'V1__schema.sql', 1499555724, 'postgres', '2027-01-01 00:31:07.930685', 891, true);
INSERT INTO lockstep.flyway_schema_history VALUES (2, '2', 'older nodes', 'SQL', 'V2__older_nodes.sql', -1311041659, 'postgres', '2027-01-01 00:31:09.371001', 26, true);
INSERT INTO lockstep.flyway_schema_history VALUES (3, '3', 'reservation', 'SQL', 'V3__reservation.sql', 245579778, 'postgres', '2027-01-01 00:31:09.448128', 38, true);
INSERT INTO lockstep.flyway_schema_history VALUES (4, '4', 'retention promises', 'SQL', 'V4__retention_promises.sql', 1586893224, 'postgres', '2027-01-01 00:31:09.522053', 59, true);
INSERT INTO lockstep.flyway_schema_history VALUES (5, '5', 'unique partition ids', 'SQL', 'V5__unique_partition_ids.sql', -783862619, 'postgres', '2027-01-01 00:31:09.618123', 66, true);
INSERT INTO lockstep.flyway_schema_history VALUES (6, '6', 'number existing partitions', 'SQL', 'V6__number_existing_partitions.sql', 467266475, 'postgres', '2027-01-01 00:31:09.716338', 92, true);
INSERT INTO lockstep.flyway_schema_history VALUES (7, '7', 'work queues', 'SQL', 'V7__work_queues.sql', 1525475011, 'postgres', '2027-01-01 00:31:09.834132', 67, true);
INSERT INTO lockstep.flyway_schema_history VALUES (8, '8', 'message fields and filters', 'SQL', 'V8__message_fields_and_filters.sql', 1951540245, 'postgres', '2027-01-01 00:31:09.952286', 92, true);
INSERT INTO lockstep.flyway_schema_history VALUES (9, '9', 'storage', 'SQL', 'V9__storage.sql', -601984768, 'postgres', '2027-01-01 00:31:10.090395', 60, true);
INSERT INTO lockstep.flyway_schema_history VALUES (10, '10', 'lifetimes', 'SQL', 'V10__lifetimes.sql', 249034379, 'postgres', '2027-01-01 00:31:10.198947', 28, true);
INSERT INTO lockstep.flyway_schema_history VALUES (11, '11', 'handler functions', 'SQL', 'V11__handler_functions.sql', -1379736062, 'postgres', '2027-01-01 00:31:10.271101', 27, true);
INSERT INTO lockstep.flyway_schema_history VALUES (12, '12', 'appends in line', 'SQL', 'V12__appends_in_line.sql', -1235315529, 'postgres', '2027-01-01 00:31:10.364504', 15, true);
INSERT INTO lockstep.flyway_schema_history VALUES (13, '13', 'gaps and origins', 'SQL', 'V13__gaps_and_origins.sql', 2140170953, 'postgres', '2027-01-01 00:31:10.423627', 29, true);
INSERT INTO lockstep.flyway_schema_history VALUES (14, '14', 'format 4', 'SQL', 'V14__format_4.sql', -1564782675, 'postgres', '2027-01-01 00:31:10.484449', 22, true);
INSERT INTO lockstep.flyway_schema_history VALUES (15, '15', 'delayed ids and waiting pops', 'SQL', 'V15__delayed_ids_and_waiting_pops.sql', -2090872022, 'postgres', '2027-01-01 00:31:10.554325', 14, true);
INSERT INTO lockstep.flyway_schema_history VALUES (16, '16', 'subscriptions and temporary names', 'SQL', 'V16__subscriptions_and_temporary_names.sql', 398612699, 'postgres', '2027-01-01 00:31:10.590963', 13, true);
INSERT INTO lockstep.flyway_schema_history VALUES (17, '17', 'group descriptions', 'SQL', 'V17__group_descriptions.sql', -1602440819, 'postgres', '2027-01-01 00:31:10.623259', 15, true);
INSERT INTO lockstep.flyway_schema_history VALUES (18, '18', 'messages of a lease', 'SQL', 'V18__messages_of_a_lease.sql', -1837225828, 'postgres', '2027-01-01 00:31:10.65097', 10, true);
INSERT INTO lockstep.flyway_schema_history VALUES (19, '19', 'own transaction', 'SQL', 'V19__own_transaction.sql', 2011097948, 'postgres', '2027-01-01 00:31:10.675638', 39, true);
INSERT INTO lockstep.flyway_schema_history VALUES (20, '20', 'detours', 'SQL', 'V20__detours.sql', -1319611656, 'postgres', '2027-01-01 00:31:10.742024', 12, true);
INSERT INTO lockstep.flyway_schema_history VALUES (21, '21', 'intake by queue', 'SQL', 'V21__intake_by_queue.sql', 1441031559, 'postgres', '2027-01-01 00:31:10.770192', 63, true);
INSERT INTO lockstep.flyway_schema_history VALUES (22, '22', 'window from the call', 'SQL', 'V22__window_from_the_call.sql', 1021849856, 'postgres', '2027-01-01 00:31:10.874088', 14, true);
INSERT INTO lockstep.flyway_schema_history VALUES (23, '23', 'format 5', 'SQL', 'V23__format_5.sql', -1830653032, 'postgres', '2027-01-01 00:31:10.908022', 6, true);
INSERT INTO lockstep.flyway_schema_history VALUES (24, '24', 'timers that wait', 'SQL', 'V24__timers_that_wait.sql', -1518504001, 'postgres', '2027-01-01 00:31:10.928214', 44, true);
INSERT INTO lockstep.flyway_schema_history VALUES (25, '25', 'rights per queue', 'SQL', 'V25__rights_per_queue.sql', 1727266023, 'postgres', '2027-01-01 00:31:10.992289', 32, true);
INSERT INTO lockstep.flyway_schema_history VALUES (26, '26', 'append creates partition', 'SQL', 'V26__append_creates_partition.sql', 54029632, 'postgres', '2027-01-01 00:31:11.051462', 8, true);
INSERT INTO lockstep.flyway_schema_history VALUES (27, '27', 'format 6', 'SQL', 'V27__format_6.sql', 80213618, 'postgres', '2027-01-01 00:31:11.075782', 13, true);
INSERT INTO lockstep.flyway_schema_history VALUES (28, '28', 'bounded queues', 'SQL', 'V28__bounded_queues.sql', -1436989919, 'postgres', '2027-01-01 00:31:11.101182', 7, true);
INSERT INTO lockstep.flyway_schema_history VALUES (29, '29', 'where cursors began', 'SQL', 'V29__where_cursors_began.sql', -1650455997, 'postgres', '2027-01-01 00:31:11.122663', 7, true);
INSERT INTO lockstep.flyway_schema_history VALUES (30, '30', 'bundles and their costs', 'SQL', 'V30__bundles_and_their_costs.sql', -1614234659, 'postgres', '2027-01-01 00:31:11.138682', 29, true);
INSERT INTO lockstep.flyway_schema_history VALUES (31, '31', 'cheaper push and ack', 'SQL', 'V31__cheaper_push_and_ack.sql', -1277703235, 'postgres', '2027-01-01 00:31:11.186507', 14, true);
INSERT INTO lockstep.flyway_schema_history VALUES (32, '32', 'schedule leases', 'SQL', 'V32__schedule_leases.sql', 428108253, 'postgres', '2027-01-01 00:31:11.217685', 12, true);
INSERT INTO lockstep.flyway_schema_history VALUES (33, '33', 'earlier errors of a batch', 'SQL', 'V33__earlier_errors_of_a_batch.sql', 1207650347, 'postgres', '2027-01-01 00:31:11.243003', 10, true);
INSERT INTO lockstep.flyway_schema_history VALUES (34, '34', 'format 7', 'SQL', 'V34__format_7.sql', 1708686861, 'postgres', '2027-01-01 00:31:11.271314', 15, true);
INSERT INTO lockstep.flyway_schema_history VALUES (35, '35', 'cancelled messages', 'SQL', 'V35__cancelled_messages.sql', 1203996400, 'postgres', '2027-01-01 00:31:11.299516', 23, true);
INSERT INTO lockstep.flyway_schema_history VALUES (36, '36', 'format 8', 'SQL', 'V36__format_8.sql', -201458713, 'postgres', '2027-01-01 00:31:11.343307', 14, true);
INSERT INTO lockstep.flyway_schema_history VALUES (37, '37', 'jobs that were given up', 'SQL', 'V37__jobs_that_were_given_up.sql', -1383060230, 'postgres', '2027-01-01 00:31:11.366966', 22, true);
INSERT INTO lockstep.flyway_schema_history VALUES (38, '38', 'cause of a delay', 'SQL', 'V38__cause_of_a_delay.sql', 1242499519, 'postgres', '2027-01-01 00:31:11.401518', 9, true);
INSERT INTO lockstep.flyway_schema_history VALUES (39, '39', 'claim with one read', 'SQL', 'V39__claim_with_one_read.sql', -544217476, 'postgres', '2027-01-01 00:31:11.424181', 12, true);
INSERT INTO lockstep.flyway_schema_history VALUES (40, '40', 'format 9', 'SQL', 'V40__format_9.sql', -840084443, 'postgres', '2027-01-01 00:31:11.451746', 9, true);
INSERT INTO lockstep.flyway_schema_history VALUES (41, '41', 'declared schedules', 'SQL', 'V41__declared_schedules.sql', -915842515, 'postgres', '2027-01-01 00:31:11.469401', 9, true);
INSERT INTO lockstep.flyway_schema_history VALUES (42, '42', 'work queues on a bad day', 'SQL', 'V42__work_queues_on_a_bad_day.sql', 172039053, 'postgres', '2027-01-01 00:31:11.486002', 14, true);
INSERT INTO lockstep.former_filter VALUES (16, 'depot', '2027-01-01 00:31:30.59912+00', '[["headers.region","=","north"]]');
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
INSERT INTO lockstep.groupless_queue VALUES (63);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (1, '1598', 33, 'Default', NULL, '{"of":"detour"}', NULL, NULL, '2027-01-01 00:33:14.220209+00', NULL, NULL, true, NULL, NULL, '{"from":"detour"}', 7, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (2, '1603', 31, NULL, NULL, NULL, NULL, NULL, '2027-01-01 00:33:15.629731+00', 17, '__QUEUE_MODE__', false, NULL, NULL, NULL, NULL, NULL, 1);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (3, '1603', 32, NULL, NULL, NULL, NULL, NULL, '2027-01-01 00:33:15.634252+00', 18, '__QUEUE_MODE__', false, NULL, NULL, NULL, NULL, NULL, 1);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (4, '1604', 31, 'sql', 'sql-1', '{"of": "sql-1", "total": 1.10}', NULL, 'postgres', '2027-01-01 00:33:15.651219+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (5, '1605', 31, 'sql', 'sql-1', '{"of": "repeated"}', NULL, 'postgres', '2027-01-01 00:33:15.653035+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (6, '1606', 31, 'sql', 'sql-2', '{"of": "café"}', '{"ttlMs": 86400000, "headers": {"from": "sql"}, "traceparent": "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"}', 'postgres', '2027-01-01 00:33:15.669266+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (7, '1607', 32, 'Default', 'plain', '1', NULL, 'postgres', '2027-01-01 00:33:15.67296+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (8, '1608', 32, 'Default', 'urgent', '2', '{"priority": 8}', 'postgres', '2027-01-01 00:33:15.680492+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (9, '1609', 32, 'Default', 'tomorrow', '3', '{"delayMs": 86400000}', 'postgres', '2027-01-01 00:33:15.686299+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (10, '1610', 42, 'Default', 'page-1', '1', '{"headers": {"lockstep-bundle": "book"}}', 'released_importer', '2027-01-01 00:33:15.85323+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (11, '1611', 40, NULL, NULL, NULL, NULL, NULL, '2027-01-01 00:33:15.858655+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (12, '1612', 40, NULL, NULL, NULL, NULL, NULL, '2027-01-01 00:33:15.882899+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (13, '1613', 40, NULL, NULL, NULL, NULL, NULL, '2027-01-01 00:33:15.885983+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (14, '1614', 40, NULL, NULL, NULL, NULL, NULL, '2027-01-01 00:33:15.888573+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, 0);
INSERT INTO lockstep.intake_limit VALUES (true, 1048576, 64, 8192, false, false);
INSERT INTO lockstep.intake_refusal VALUES (34, 'the queue full is full: its slowest reader has 1 unsettled messages, and maxBacklog is 1');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'once', '38206714-ee70-0b1e-d29e-526e0ca3e775', '[{"index":0,"message_id":"01a2cea8-b117-720c-8000-000f284a0a33","transaction_id":"01a2cea8-b117-720c-8000-000f284a0a33","queueName":"once","status":"queued","offset":0}]', '2027-01-01 01:31:31.65496+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '318bacf8-873e-4e9f-aabf-8be5f37d254a-1', 'e205af9d-1698-050b-2de4-0174a21a04cc', '{"transactionId":"01a2cea8-eaac-7446-a33f-581c0c38da00","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2cea8-ea92-734f-8000-003efcb85a92","messageId":"01a2cea8-ea92-734f-8000-003efcb85a92","queueName":"letters"}]}', '2027-01-01 01:31:46.375872+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '318bacf8-873e-4e9f-aabf-8be5f37d254a-2', '376e78df-c1d3-34c4-ca01-017ecd9f69f6', '{"transactionId":"01a2cea8-eb5d-7f5f-a166-aed7bc3413ae","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2cea8-eb31-7349-8000-00388c3f9870","messageId":"01a2cea8-eb31-7349-8000-00388c3f9870","queueName":"letters"}]}', '2027-01-01 01:31:46.531051+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '318bacf8-873e-4e9f-aabf-8be5f37d254a-3', 'f622dfd8-644d-e22b-6391-64a8fb0ba9b7', '{"transactionId":"01a2cea8-ebdb-7bea-94c6-d6b377a98557","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2cea8-ebbe-735d-8000-00e89fb47463","messageId":"01a2cea8-ebbe-735d-8000-00e89fb47463","queueName":"letters"}]}', '2027-01-01 01:31:46.65449+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '318bacf8-873e-4e9f-aabf-8be5f37d254a-4', '9ee5ce66-1b46-a889-f5f0-91a15f272e9a', '{"transactionId":"01a2cea8-ec63-7a04-a2aa-b48ff6544024","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2cea8-ec52-73a8-8000-00a87e1bbc75","messageId":"01a2cea8-ec52-73a8-8000-00a87e1bbc75","queueName":"letters"}]}', '2027-01-01 01:31:46.788796+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '318bacf8-873e-4e9f-aabf-8be5f37d254a-5', 'da1cb213-6188-eb92-5669-dec0a930b2f9', '{"transactionId":"01a2cea8-ecc7-70c5-99a6-b6c79d148e90","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2cea8-ecb0-72c2-8000-00b331c6f578","messageId":"01a2cea8-ecb0-72c2-8000-00b331c6f578","queueName":"letters"}]}', '2027-01-01 01:31:46.894784+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '318bacf8-873e-4e9f-aabf-8be5f37d254a-6', '1cbbcdc1-78bb-eea1-485f-7b18820bfa5a', '{"transactionId":"01a2cea8-ee19-7719-9083-f10865dd5c76","success":true,"results":[{"index":0,"op":"putIfAbsent","applied":true,"key":"e2053770-5e03-414a-8b5b-f9b073e15847","value":true,"version":4,"opIndex":0,"type":"kv"}]}', '2027-01-01 01:31:47.242874+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '318bacf8-873e-4e9f-aabf-8be5f37d254a-7', 'ad47beca-66e0-9d0c-5710-af0da1e4fdc4', '{"transactionId":"01a2cea8-ef1d-7a05-a07e-5c3fe3bd5d2b","success":true,"results":[{"index":0,"op":"put","applied":true,"key":"shop:north","value":{"group":"shop:north","definition":{"queue":"topic.news","selector":"region = ''north''","shared":false,"noLocal":false},"consumers":["e2053770-5e03-414a-8b5b-f9b073e15847"]},"version":5,"opIndex":0,"type":"kv"}]}', '2027-01-01 01:31:47.494401+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '318bacf8-873e-4e9f-aabf-8be5f37d254a-8', 'e5891d1c-c23f-c57a-89da-f7e9be17441f', '{"transactionId":"01a2cea8-f120-75f0-a5aa-e6927c8f0052","success":true,"results":[{"index":0,"op":"delete","applied":true,"key":"e2053770-5e03-414a-8b5b-f9b073e15847","value":true,"version":4,"opIndex":0,"type":"kv"}]}', '2027-01-01 01:31:48.015496+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '318bacf8-873e-4e9f-aabf-8be5f37d254a-9', '4d4ccace-d1e7-6942-336c-58714691e6bd', '{"transactionId":"01a2cea8-f1be-78b6-beea-4c175d0e5953","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2cea8-f1a4-7298-8000-002c5036609f","messageId":"01a2cea8-f1a4-7298-8000-002c5036609f","queueName":"topic.news"}]}', '2027-01-01 01:31:48.159477+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '318bacf8-873e-4e9f-aabf-8be5f37d254a-10', '75d50e3a-db0e-e3fd-67e9-4b1b3a379509', '{"transactionId":"01a2cea8-f23e-76c2-85de-53520325ed93","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2cea8-f228-72f0-8000-00caf10518c8","messageId":"01a2cea8-f228-72f0-8000-00caf10518c8","queueName":"topic.news"}]}', '2027-01-01 01:31:48.287662+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'stock', 'pens', '2', 2, '2027-01-02 00:31:25.308644+00', '2027-01-01 00:31:25.205953+00', '2027-01-01 00:31:25.308644+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'paid', 'read-1', 'true', 3, '2027-01-02 00:31:25.389091+00', '2027-01-01 00:31:25.389091+00', '2027-01-01 00:31:25.389091+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'jms.durable', 'shop:north', '{"group":"shop:north","definition":{"queue":"topic.news","selector":"region = ''north''","shared":false,"noLocal":false},"consumers":["e2053770-5e03-414a-8b5b-f9b073e15847"]}', 5, NULL, '2027-01-01 00:31:47.46916+00', '2027-01-01 00:31:47.46916+00');
INSERT INTO lockstep.lifetime VALUES (18, '', NULL, 86400, '2027-01-02 00:31:30.888324+00');
INSERT INTO lockstep.lifetime VALUES (16, 'visitor', 'visitor', 86400, '2027-01-02 00:31:30.958113+00');
INSERT INTO lockstep.member_copy VALUES (21, 0, '01a2cea9-0785-71e7-8000-008352a94db2', 0, 45, NULL);
INSERT INTO lockstep.member_copy VALUES (21, 1, '01a2cea9-0785-71e7-8000-008352a94db2', 1, 45, NULL);
INSERT INTO lockstep.member_copy VALUES (24, 1, '01a2cea9-1496-73c5-8000-00c8430728e8', 0, 54, NULL);
INSERT INTO lockstep.member_copy VALUES (24, 3, '01a2cea9-1496-73c5-8000-00c8430728e8', 1, 54, NULL);
INSERT INTO lockstep.member_copy VALUES (25, 1, '01a2cea9-1b2f-71bb-8000-00f6f083c495', 0, 55, NULL);
INSERT INTO lockstep.member_copy VALUES (25, 3, '01a2cea9-1b2f-71bb-8000-00f6f083c495', 1, 55, NULL);
INSERT INTO lockstep.message VALUES (1, 0, '01a2cea8-8cbb-7202-8000-00f42336d373', 'archived-1', NULL, NULL, false, '2027-01-01 00:31:22.299514+00', '{"of":"archived-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 0, '01a2cea8-8dee-70a9-8000-00a02cd275cb', 'read-1', NULL, NULL, false, '2027-01-01 00:31:22.606169+00', '{"of":"read-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 1, '01a2cea8-8e65-72c8-8000-00f362924ae3', 'read-2', NULL, NULL, false, '2027-01-01 00:31:22.725712+00', '{"of":"read-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 0, '01a2cea8-8f11-7191-8000-00d7713353e7', 'failing-1', NULL, NULL, false, '2027-01-01 00:31:22.897401+00', '{"of":"failing-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 1, '01a2cea8-8f65-71c7-8000-00deb55e4da0', 'failing-2', NULL, NULL, false, '2027-01-01 00:31:22.981455+00', '{"of":"failing-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 0, '01a2cea8-8fd0-710a-8000-00f682ee15bf', 'dead-1', NULL, NULL, false, '2027-01-01 00:31:23.088266+00', '{"of":"dead-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 1, '01a2cea8-902c-70a3-8000-002b4dbdef91', 'dead-2', NULL, NULL, false, '2027-01-01 00:31:23.180163+00', '{"of":"dead-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 0, '01a2cea8-9084-7371-8000-00ca4a8a77d5', 'leased-1', NULL, NULL, false, '2027-01-01 00:31:23.268881+00', '{"of":"leased-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 1, '01a2cea8-90c3-73d3-8000-00a3309d8061', 'leased-2', NULL, NULL, false, '2027-01-01 00:31:23.331979+00', '{"of":"leased-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (6, 0, '01a2cea8-9749-7375-8000-00a12d47fc27', 'stored', NULL, NULL, true, '2027-01-01 00:31:25.001885+00', '{"encrypted":"WwEliCP3QoY+OLKvA6T5hlLEmhxcCJ56xhFMAYhc","iv":"LS0372cd6e84fIo9RyOeSE0NgBzI","authTag":"7V7dtSc3A+rjnBZfwNU7mw=="}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (7, 0, '01a2cea8-97a0-70b7-8000-0035d9d81c68', 'of-tenant', NULL, NULL, false, '2027-01-01 00:31:25.088183+00', '{"of":"of-tenant","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 0, '01a2cea8-9e25-706f-8000-00ac8a244aad', 'dead', NULL, NULL, false, '2027-01-01 00:31:26.757111+00', '{"of":"dead"}', NULL, NULL, NULL, 6, NULL, '{"kind":"poster"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 1, '01a2cea8-a07e-70c8-8000-009232b7092e', 'leased', NULL, NULL, false, '2027-01-01 00:31:27.3582+00', '{"of":"leased"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 2, '01a2cea8-a0b8-727c-8000-006a4464bc70', 'done', NULL, NULL, false, '2027-01-01 00:31:27.416636+00', '{"of":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 3, '01a2cea8-a0fb-7397-8000-00a8f88b23cb', 'waiting', NULL, NULL, false, '2027-01-01 00:31:27.483919+00', '{"of":"waiting"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 4, '01a2cea8-a13c-7317-8000-00b91d3e5d2d', 'due', NULL, NULL, false, '2027-01-01 00:31:27.548791+00', '{"of":"due"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 5, '01a2cea8-a468-73d7-8000-00e702b88eba', 'low', NULL, NULL, false, '2027-01-01 00:31:28.360983+00', '{"of":"low"}', NULL, NULL, NULL, 1, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 6, '01a2cea8-a4c3-7001-8000-00b2ef3c791d', 'expired', NULL, NULL, false, '2027-01-01 00:31:28.451001+00', '{"of":"expired"}', NULL, NULL, NULL, NULL, '2027-01-01 00:31:29.45303+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 7, '01a2cea8-a50f-731a-8000-0043a42d72a4', 'lasting', NULL, NULL, false, '2027-01-01 00:31:28.527794+00', '{"of":"lasting"}', NULL, NULL, NULL, NULL, '2027-01-02 00:31:28.534639+00', '{"kind":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 8, '01a2cea8-a56a-72d3-8000-006832663d88', 'urgent', NULL, NULL, false, '2027-01-01 00:31:28.618723+00', '{"of":"urgent"}', NULL, NULL, NULL, 8, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 9, '01a2cea8-a5cc-7253-8000-0093e71ab710', 'done-ahead', NULL, NULL, false, '2027-01-01 00:31:28.716595+00', '{"of":"done-ahead"}', NULL, NULL, NULL, 9, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 0, '01a2cea8-a935-7376-8000-0048be952b1c', 'north-1', NULL, NULL, false, '2027-01-01 00:31:29.589886+00', '{"of":"north-1"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 1, '01a2cea8-a9a9-7268-8000-001f5dac1392', 'south-1', NULL, NULL, false, '2027-01-01 00:31:29.705616+00', '{"of":"south-1"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 2, '01a2cea8-aa25-7294-8000-005dbf3139d6', 'north-2', NULL, NULL, false, '2027-01-01 00:31:29.82966+00', '{"of":"north-2"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 3, '01a2cea8-aa6a-7282-8000-00f6414720f5', 'south-2', NULL, NULL, false, '2027-01-01 00:31:29.898642+00', '{"of":"south-2"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 4, '01a2cea8-aa9f-72cd-8000-00eab9c37812', 'north-3', NULL, NULL, false, '2027-01-01 00:31:29.951717+00', '{"of":"north-3"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 5, '01a2cea8-aaee-72f8-8000-0016a78155b1', 'south-3', NULL, NULL, false, '2027-01-01 00:31:30.03076+00', '{"of":"south-3"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 6, '01a2cea8-ad83-7167-8000-00d8a9c5c917', 'north-4', NULL, NULL, false, '2027-01-01 00:31:30.691359+00', '{"of":"north-4"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 7, '01a2cea8-adbd-71ce-8000-00fe75aa6d89', 'south-4', NULL, NULL, false, '2027-01-01 00:31:30.749462+00', '{"of":"south-4"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (13, 0, '01a2cea8-b117-720c-8000-000f284a0a33', '01a2cea8-b117-720c-8000-000f284a0a33', NULL, NULL, false, '2027-01-01 00:31:31.607524+00', '{"of":"once"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (14, 0, '01a2cea8-b2b9-7367-8000-00156cee9ddb', 'recorded', NULL, NULL, false, '2027-01-01 00:31:32.025871+00', '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 0, '01a2cea8-ea92-734f-8000-003efcb85a92', '01a2cea8-ea92-734f-8000-003efcb85a92', NULL, NULL, false, '2027-01-01 00:31:46.322847+00', '"café"', NULL, NULL, NULL, 6, NULL, '{"correlation-id":"c-17","jms-id":"ID:4b41415e-5638-4a95-991d-f9ff449999ff","jms-priority":"6","jms-properties":"{\"Weight\":{\"long\":\"7\"}}","jms-timestamp":"1798763506114","jms-type":"letter","region":"north","reply-to":"answers"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 1, '01a2cea8-eb31-7349-8000-00388c3f9870', '01a2cea8-eb31-7349-8000-00388c3f9870', NULL, NULL, false, '2027-01-01 00:31:46.481841+00', '"AQI="', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"bytes","jms-id":"ID:1a18d39e-7b76-4650-a5af-fd7cf1f068ed","jms-timestamp":"1798763506428"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 2, '01a2cea8-ebbe-735d-8000-00e89fb47463', '01a2cea8-ebbe-735d-8000-00e89fb47463', NULL, NULL, false, '2027-01-01 00:31:46.622861+00', '{"total":{"long":"7"}}', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"map","jms-id":"ID:18abeaf5-f479-4d41-994c-03fba63c79b9","jms-timestamp":"1798763506553"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 3, '01a2cea8-ec52-73a8-8000-00a87e1bbc75', '01a2cea8-ec52-73a8-8000-00a87e1bbc75', NULL, NULL, false, '2027-01-01 00:31:46.770936+00', '"rO0ABXNyAA1qYXZhLnRpbWUuU2VylV2EuhsiSLIMAAB4cHcHAwAAB9ABAng="', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"object","jms-id":"ID:39c143a4-f59c-4964-a04b-2bb5d090ae21","jms-timestamp":"1798763506744"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 4, '01a2cea8-ecb0-72c2-8000-00b331c6f578', '01a2cea8-ecb0-72c2-8000-00b331c6f578', NULL, NULL, false, '2027-01-01 00:31:46.864706+00', '[{"char":"97"}]', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"stream","jms-id":"ID:81db43b0-35f3-4848-b3e1-7e1b8d7c5506","jms-timestamp":"1798763506819"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (16, 0, '01a2cea8-f1a4-7298-8000-002c5036609f', '01a2cea8-f1a4-7298-8000-002c5036609f', NULL, NULL, false, '2027-01-01 00:31:48.132664+00', '"sun"', NULL, NULL, NULL, NULL, NULL, '{"jms-client":"shop","jms-connection":"63bae5de-32d5-4a79-ac07-18a6dc9f6750","jms-id":"ID:97441b1f-22c2-4ce0-839a-717c60841f21","jms-timestamp":"1798763508042","region":"south"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (16, 1, '01a2cea8-f228-72f0-8000-00caf10518c8', '01a2cea8-f228-72f0-8000-00caf10518c8', NULL, NULL, false, '2027-01-01 00:31:48.264752+00', '"snow"', NULL, NULL, NULL, NULL, NULL, '{"jms-client":"shop","jms-connection":"63bae5de-32d5-4a79-ac07-18a6dc9f6750","jms-id":"ID:fd17c817-8926-4b23-9ffd-db4aff6bbdca","jms-timestamp":"1798763508190","region":"north"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (17, 0, '01a2cea8-f68d-72d5-8000-005747eed876', 'invoice-1', NULL, NULL, false, '2027-01-01 00:31:49.389725+00', '{"of":"invoice-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (17, 1, '01a2cea8-f6ec-7125-8000-00804cd3951f', 'invoice-2', NULL, NULL, false, '2027-01-01 00:31:49.484293+00', '{"of":"invoice-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (17, 2, '01a2cea8-f748-72b8-8000-0033d144c163', 'invoice-3', NULL, NULL, false, '2027-01-01 00:31:49.576696+00', '{"of":"invoice-3"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (18, 0, '01a2cea8-f7a7-7150-8000-0061b3522eab', 'task-1', NULL, NULL, false, '2027-01-01 00:31:49.671336+00', '{"of":"task-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (18, 1, '01a2cea8-f7f7-7071-8000-004da467c51c', 'task-2', NULL, NULL, false, '2027-01-01 00:31:49.751113+00', '{"of":"task-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (19, 0, '01a2cea8-f86f-7239-8000-0059ea3b9d74', 'only', NULL, NULL, false, '2027-01-01 00:31:49.871569+00', '{"of":"only"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (20, 0, '01a2cea8-fed7-707c-8000-00b9fa73a6ac', 'row-1', NULL, NULL, false, '2027-01-01 00:31:51.511124+00', '{"of":"row-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"import"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (20, 1, '01a2cea9-002e-71b6-8000-001f5ba5aecd', 'broken', NULL, NULL, false, '2027-01-01 00:31:51.854438+00', '{"of":"broken"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"repair"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (20, 2, '01a2cea9-0217-7167-8000-00d557060159', 'row-2', NULL, NULL, false, '2027-01-01 00:31:52.343359+00', '{"of":"row-2"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"import"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (20, 3, '01a2cea9-039f-73a1-8000-009f4ef6c0d4', 'row-3', NULL, NULL, false, '2027-01-01 00:31:52.735929+00', '{"of":"row-3"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"import"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (21, 0, '01a2cea9-0785-71e7-8000-008352a94db2', 'scan-1', NULL, NULL, false, '2027-01-01 00:31:53.733487+00', '{"of":"scan-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"archive"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (21, 1, '01a2cea9-0988-7237-8000-000c0a06bff7', 'dlq:5083c65f-1bfb-4d44-8388-2496984ac9ea', NULL, NULL, false, '2027-01-01 00:31:54.248567+00', '{"of":"scan-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"archive"}', NULL, 'scan-1', NULL);
INSERT INTO lockstep.message VALUES (22, 0, '01a2cea9-0ae7-7068-8000-0035c3ac6c08', 'photo-1', NULL, NULL, false, '2027-01-01 00:31:54.599104+00', '{"of":"photo-1"}', NULL, NULL, NULL, NULL, NULL, '{"lockstep-bundle":"album"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (22, 1, '01a2cea9-0b8c-72e5-8000-00899ea3ec78', 'photo-2', NULL, NULL, false, '2027-01-01 00:31:54.764741+00', '{"of":"photo-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (23, 0, '01a2cea9-0df7-712c-8000-0011560884c5', 'stamp-1', NULL, NULL, false, '2027-01-01 00:31:55.3833+00', '{"of":"stamp-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (23, 1, '01a2cea9-0e96-708f-8000-00c687241e3e', 'stamp-2', NULL, NULL, false, '2027-01-01 00:31:55.542143+00', '{"of":"stamp-2"}', NULL, NULL, NULL, NULL, '2027-01-02 00:31:55.546311+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 0, '01a2cea9-12e4-714b-8000-00e325a01a63', 'deleted', NULL, NULL, false, '2027-01-01 00:31:56.644331+00', '{"of":"deleted"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 1, '01a2cea9-1496-73c5-8000-00c8430728e8', 'replayed', NULL, NULL, false, '2027-01-01 00:31:57.078965+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 2, '01a2cea9-15ee-729d-8000-00527494bc89', 'kept', NULL, NULL, false, '2027-01-01 00:31:57.422669+00', '{"of":"kept"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 3, '01a2cea9-171b-7062-8000-00e0bfb3b535', 'dlq:b75dd566-febb-4fc8-a7c4-e06e008376f4', NULL, NULL, false, '2027-01-01 00:31:57.723098+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'replayed', NULL);
INSERT INTO lockstep.message VALUES (24, 4, '01a2cea9-177b-7146-8000-00af80698fab', 'before', NULL, NULL, false, '2027-01-01 00:31:57.819326+00', '{"of":"before"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 6, '01a2cea9-1808-7130-8000-00f814871d39', 'behind', NULL, NULL, false, '2027-01-01 00:31:57.960304+00', '{"of":"behind"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (24, 5, '01a2cea9-17d2-7241-8000-00409dd4706f', 'cancelled', NULL, NULL, false, '2027-01-01 00:31:57.906577+00', '{"of":"cancelled"}', NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 6, '01a2cea9-1dc3-706f-8000-00195adff1a5', 'behind', NULL, NULL, false, '2027-01-01 00:31:59.427111+00', '{"of":"behind"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 5, '01a2cea9-1d7b-73d6-8000-005ae39cb7b7', 'cancelled', NULL, NULL, false, '2027-01-01 00:31:59.355982+00', '{"of":"cancelled"}', NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (27, 0, '01a2cea9-1ffa-71a0-8000-00054ed87fdb', 'retry-1', NULL, NULL, false, '2027-01-01 00:31:59.994416+00', '{"of":"retry-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (27, 1, '01a2cea9-202c-731e-8000-002b8d7d8c38', 'retry-2', NULL, NULL, false, '2027-01-01 00:32:00.044798+00', '{"of":"retry-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (27, 2, '01a2cea9-205e-70b6-8000-0075bf377c66', 'returned', NULL, NULL, false, '2027-01-01 00:32:00.094182+00', '{"of":"returned"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (27, 3, '01a2cea9-208d-7343-8000-00c134db7a98', 'fresh-1', NULL, NULL, false, '2027-01-01 00:32:00.141835+00', '{"of":"fresh-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (27, 4, '01a2cea9-20d0-718d-8000-004d5056a998', 'fresh-2', NULL, NULL, false, '2027-01-01 00:32:00.208397+00', '{"of":"fresh-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (27, 5, '01a2cea9-20fa-72dd-8000-00d97cb0bbfe', 'fresh-3', NULL, NULL, false, '2027-01-01 00:32:00.250733+00', '{"of":"fresh-3"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 0, '01a2cea9-1985-718a-8000-009b30cbb46d', 'deleted', NULL, NULL, false, '2027-01-01 00:31:58.341394+00', '{"of":"deleted"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 1, '01a2cea9-1b2f-71bb-8000-00f6f083c495', 'replayed', NULL, NULL, false, '2027-01-01 00:31:58.767443+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 2, '01a2cea9-1c2d-724f-8000-003cb2bbb2e2', 'kept', NULL, NULL, false, '2027-01-01 00:31:59.021591+00', '{"of":"kept"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (25, 3, '01a2cea9-1d13-7118-8000-001b7bc8d304', 'dlq:7384c4d7-eca8-4555-a35b-bb29f974fa31', NULL, NULL, false, '2027-01-01 00:31:59.25128+00', '{"of":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'replayed', NULL);
INSERT INTO lockstep.message VALUES (25, 4, '01a2cea9-1d54-7106-8000-00f7292502d6', 'before', NULL, NULL, false, '2027-01-01 00:31:59.316262+00', '{"of":"before"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (26, 0, '01a2cea9-1eb6-70c3-8000-00fd2be4354a', 'label-1', NULL, NULL, false, '2027-01-01 00:31:59.670195+00', '{"of":"label-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (26, 1, '01a2cea9-1ee4-7214-8000-0025f70760d7', 'label-2', NULL, NULL, false, '2027-01-01 00:31:59.716532+00', '{"of":"label-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (29, 0, '01a2ceaa-3911-7370-8000-003965d07e43', '01a2ceaa-3911-7370-8000-003965d07e43', NULL, NULL, false, '2027-01-01 00:33:11.95388+00', '{"of":"first"}', NULL, NULL, NULL, 7, NULL, '{"from":"detour"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (29, 1, '01a2ceaa-3945-7061-8000-0076cf07a87e', '01a2ceaa-3945-7061-8000-0076cf07a87e', NULL, NULL, false, '2027-01-01 00:33:12.005097+00', '{"of":"second"}', NULL, NULL, NULL, 7, NULL, '{"from":"detour"}', NULL, NULL, NULL);
INSERT INTO lockstep.message_archive OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'archived', 'p', 1, 0, '__QUEUE_MODE__', '01a2cea8-8cbb-7202-8000-00f42336d373', 'archived-1', NULL, NULL, false, '{"of":"archived-1","text":"café"}', '2027-01-01 00:31:22.299514+00', '2027-01-01 00:31:23.044859+00', NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 1, 4, 'c3d1333a-6c6c-7cc0-8000-000000000008', '2027-01-01 01:21:27.661646+00', 1, 0, true, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 3, 4, NULL, '2027-01-01 01:25:28.864841+00', 1, 1, true, NULL, 'no printer', NULL, '2027-01-01 00:31:28.202841+00', true);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 5, 1, NULL, '2027-01-01 00:31:28.360983+00', 0, 0, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 8, 8, NULL, '2027-01-01 00:31:28.618723+00', 0, 0, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 4, 4, NULL, '2027-01-01 00:31:29.181197+00', 1, 1, true, NULL, 'no printer', NULL, '2027-01-01 00:31:29.181197+00', false);
INSERT INTO lockstep.open_message VALUES (18, '__QUEUE_MODE__', 1, 4, 'c7f3bbff-eec3-7588-8000-000000000012', '2027-01-01 01:21:50.734434+00', 1, 0, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (20, '__QUEUE_MODE__', 2, 4, 'dbb872ee-9533-7fbe-8000-000000000014', '2027-01-01 01:21:52.492765+00', 1, 0, true, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (27, '__QUEUE_MODE__', 1, 4, NULL, '2027-01-01 00:32:00.614955+00', 1, 1, true, NULL, 'no printer', NULL, '2027-01-01 00:32:00.613955+00', true);
INSERT INTO lockstep.open_message VALUES (27, '__QUEUE_MODE__', 2, 4, NULL, '2027-01-01 00:32:00.887206+00', 1, 0, true, NULL, 'no printer', NULL, '2027-01-01 00:32:00.887206+00', false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (1, 1, 'p', 1, 0, '2027-01-01 00:31:22.299514+00', 44, 0, '2027-01-01 00:31:22.294745+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (2, 2, 'read', 2, 0, '2027-01-01 00:31:22.725712+00', 36, 0, '2027-01-01 00:31:22.605029+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (3, 2, 'failing', 2, 0, '2027-01-01 00:31:22.981455+00', 42, 0, '2027-01-01 00:31:22.894511+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (4, 2, 'dead', 2, 0, '2027-01-01 00:31:23.180163+00', 36, 0, '2027-01-01 00:31:23.087987+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (5, 2, 'leased', 2, 0, '2027-01-01 00:31:23.331979+00', 40, 0, '2027-01-01 00:31:23.26699+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (6, 3, 'p', 1, 0, '2027-01-01 00:31:25.001885+00', 135, 0, '2027-01-01 00:31:25.001605+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (7, 10, 'read', 1, 0, '2027-01-01 00:31:25.088183+00', 42, 0, '2027-01-01 00:31:25.087917+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (8, 11, 'Default', 10, 0, '2027-01-01 00:31:28.716595+00', 39, 0, '2027-01-01 00:31:26.755973+00', 10, 0, 8, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (9, 14, 'Default', 0, 0, '1970-01-01 00:00:00+00', 0, 0, '2027-01-01 00:31:29.430233+00', 1, 0, 0, true, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (19, 34, 'Default', 1, 0, '2027-01-01 00:31:49.871569+00', 17, 0, '2027-01-01 00:31:49.869867+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (10, 16, 'Default', 8, 0, '2027-01-01 00:31:30.749462+00', 41, 0, '2027-01-01 00:31:29.582087+00', 8, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (20, 41, 'Default', 4, 0, '2027-01-01 00:31:52.735929+00', 49, 0, '2027-01-01 00:31:51.510846+00', 5, 0, 0, true, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (12, 23, 'Default', 1, 1, '2027-01-01 00:31:31.395424+00', 21, 0, '2027-01-01 00:31:31.393833+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (13, 24, 'Default', 1, 0, '2027-01-01 00:31:31.607524+00', 13, 0, '2027-01-01 00:31:31.606225+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (14, 25, 'Default', 1, 0, '2027-01-01 00:31:32.025871+00', 9, 0, '2027-01-01 00:31:32.0217+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (11, 20, 'Default', 1, 1, '2027-01-01 00:31:31.098093+00', 23, 0, '2027-01-01 00:31:31.092479+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (21, 45, 'Default', 2, 0, '2027-01-01 00:31:54.248567+00', 84, 0, '2027-01-01 00:31:53.730182+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (15, 26, 'Default', 5, 0, '2027-01-01 00:31:46.864706+00', 241, 0, '2027-01-01 00:31:46.319351+00', 5, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (16, 28, 'Default', 2, 0, '2027-01-01 00:31:48.264752+00', 183, 0, '2027-01-01 00:31:48.13148+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (25, 55, 'Default', 7, 0, '2027-01-01 00:31:59.427111+00', 57, 6, '2027-01-01 00:31:58.334531+00', 8, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (17, 31, 'Default', 3, 0, '2027-01-01 00:31:49.576696+00', 27, 0, '2027-01-01 00:31:49.389214+00', 3, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (18, 32, 'Default', 2, 0, '2027-01-01 00:31:49.751113+00', 21, 0, '2027-01-01 00:31:49.670981+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (22, 48, 'Default', 2, 0, '2027-01-01 00:31:54.764741+00', 50, 0, '2027-01-01 00:31:54.595324+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (23, 51, 'Default', 2, 0, '2027-01-01 00:31:55.542143+00', 23, 0, '2027-01-01 00:31:55.382681+00', 2, 0, 2, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (24, 54, 'Default', 7, 0, '2027-01-01 00:31:57.960304+00', 57, 6, '2027-01-01 00:31:56.643906+00', 8, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (27, 63, 'Default', 6, 0, '2027-01-01 00:32:00.250733+00', 25, 0, '2027-01-01 00:31:59.994137+00', 6, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (26, 60, 'Default', 2, 0, '2027-01-01 00:31:59.716532+00', 23, 0, '2027-01-01 00:31:59.669692+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (28, 66, 'Default', 1, 1, '2027-01-01 00:32:01.266039+00', 54, 0, '2027-01-01 00:32:01.265638+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (29, 33, 'Default', 2, 0, '2027-01-01 00:33:12.005097+00', 32, 0, '2027-01-01 00:33:11.950908+00', 2, 0, 0, false, 0);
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
INSERT INTO lockstep.partition_key VALUES (66, 'Default');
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
INSERT INTO lockstep.partition_number VALUES (29);
INSERT INTO lockstep.pause OVERRIDING SYSTEM VALUE VALUES (1, 1, NULL, NULL, NULL, 'the bank is closed', NULL, '2027-01-01 00:31:25.951761+00');
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (1, '24df3d44-2f98-437e-9bad-fb38f18105aa', '00000000-0000-0000-0000-000000000001', 'archived', 'archived', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:19.800615+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (2, '8b7df2e6-263a-4446-b8e0-bba28df25a4a', '00000000-0000-0000-0000-000000000001', 'orders', '', '', 3000, 2, true, true, 3600, 0, 0, true, 86400, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:21.190868+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (3, 'dad0c04e-6313-444e-a3ef-061aa14c7687', '00000000-0000-0000-0000-000000000001', 'secrets', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:21.921526+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (10, '33faa2d7-909a-49b2-9d3b-796b689f92f2', '00000000-0000-0000-0000-000000000002', 'orders', 'orders', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:25.085916+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (11, '19b79df0-3f4c-4cc9-8a31-050f28b1986b', '00000000-0000-0000-0000-000000000001', 'jobs', '', '', 3000, 1, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:26.604424+00', false, '{"initialMs":3000000,"factor":2.0,"maxMs":3600000,"jitter":0.1}', 1000, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (14, 'f5bdbaf5-a994-4055-a29d-d93825f076bc', '00000000-0000-0000-0000-000000000001', 'later', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:29.277459+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (16, '8981401a-3472-4afa-abf9-220a11e83155', '00000000-0000-0000-0000-000000000001', 'parcels', 'parcels', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:29.581843+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (18, 'f214e2a7-be5e-41da-92e0-f69a38e834f3', '00000000-0000-0000-0000-000000000001', 'replies', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:30.871302+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (20, 'c4318b7d-488a-45e7-a34c-efb3cbae314a', '00000000-0000-0000-0000-000000000001', 'brief', '', '', 300, 3, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:31.004866+00', true, NULL, 0, false);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (23, '6bd2c40d-86a7-4799-996b-163bfffb38b0', '00000000-0000-0000-0000-000000000001', 'emptied', 'emptied', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:31.391459+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (24, '11e19aac-7450-40cd-9e36-867008e7e207', '00000000-0000-0000-0000-000000000001', 'once', 'once', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:31.605988+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (25, 'fb04b215-e914-443b-9a22-d242d80b730f', '00000000-0000-0000-0000-000000000001', 'receipts', 'receipts', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:32.020663+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (26, 'e51daac6-8695-4574-844d-d40c7bfbfcd9', '00000000-0000-0000-0000-000000000001', 'letters', '', '', 30, 9, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:45.836903+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (28, 'a475efff-24c2-4479-b26b-2235ed84658d', '00000000-0000-0000-0000-000000000001', 'topic.news', '', '', 30, 9, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:47.07092+00', false, NULL, 0, false);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (31, 'e4957a85-118c-4b75-be98-99cafcb1f34c', '00000000-0000-0000-0000-000000000001', 'invoices', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:48.951346+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (32, '1a424c0f-ffd6-48f1-83d8-ff27910521fa', '00000000-0000-0000-0000-000000000001', 'tasks', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:49.040244+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (33, 'c667190f-2d08-4942-bfe5-ed33b72657cc', '00000000-0000-0000-0000-000000000001', 'crowded', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:49.170977+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (34, '053d4ad8-2b3c-43de-bbdd-b3851bd91b1c', '00000000-0000-0000-0000-000000000001', 'full', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:49.286248+00', true, NULL, 1, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (40, '1b91adb2-fa22-47d0-a731-b76fe8e7435c', '00000000-0000-0000-0000-000000000001', 'outcomes', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:51.19706+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (41, '2eafddc6-7264-4254-a5f4-8079a9d11f1e', '00000000-0000-0000-0000-000000000001', 'rows', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:51.316646+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (42, '0159a780-3036-4698-9423-6f5a5e470662', '00000000-0000-0000-0000-000000000001', 'pages', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:51.412124+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (45, 'b504ad63-dabc-4cb9-ab3f-ad73474d3775', '00000000-0000-0000-0000-000000000001', 'scans', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:53.638244+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (48, 'c2b32e12-a94d-4cea-b797-bb1a0ff02302', '00000000-0000-0000-0000-000000000001', 'photos', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:54.472969+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (51, '6cb5c22c-5321-4d87-ad24-7450643c4dbc', '00000000-0000-0000-0000-000000000001', 'stamps', '', '', 300, 5, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:55.217922+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (54, 'f0024783-e00f-401a-9918-7401bb887d58', '00000000-0000-0000-0000-000000000001', 'exports', '', '', 300, 0, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:56.46615+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (66, '3d23e014-8120-453f-b295-c08c305dcee6', '00000000-0000-0000-0000-000000000001', 'drafts', 'drafts', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:32:01.265362+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (55, 'dfa817f9-618b-45cd-9a29-04dd48748b93', '00000000-0000-0000-0000-000000000001', 'prints', '', '', 300, 0, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:56.557973+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (60, '29e0e19b-9fe9-4012-818d-8482105d43d5', '00000000-0000-0000-0000-000000000001', 'labels', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:59.608957+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (63, 'b4445d49-7ae9-45f0-b5d4-fde80c9b6d9b', '00000000-0000-0000-0000-000000000001', 'turns', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2027-01-01 00:31:59.941172+00', false, NULL, 0, true);
INSERT INTO lockstep.queue_sample VALUES (1, '2027-01-01 00:32:00+00', 1, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (2, '2027-01-01 00:32:00+00', 8, 2, 0);
INSERT INTO lockstep.queue_sample VALUES (3, '2027-01-01 00:32:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (10, '2027-01-01 00:32:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (11, '2027-01-01 00:32:00+00', 10, 3, 0);
INSERT INTO lockstep.queue_sample VALUES (14, '2027-01-01 00:32:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (16, '2027-01-01 00:32:00+00', 8, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (18, '2027-01-01 00:32:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (20, '2027-01-01 00:32:00+00', 1, 1, 1);
INSERT INTO lockstep.queue_sample VALUES (23, '2027-01-01 00:32:00+00', 1, 0, 1);
INSERT INTO lockstep.queue_sample VALUES (24, '2027-01-01 00:32:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (25, '2027-01-01 00:32:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (26, '2027-01-01 00:32:00+00', 5, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (28, '2027-01-01 00:32:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (31, '2027-01-01 00:32:00+00', 3, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (32, '2027-01-01 00:32:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (33, '2027-01-01 00:32:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (34, '2027-01-01 00:32:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (40, '2027-01-01 00:32:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (41, '2027-01-01 00:32:00+00', 4, 2, 0);
INSERT INTO lockstep.queue_sample VALUES (42, '2027-01-01 00:32:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (45, '2027-01-01 00:32:00+00', 2, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (48, '2027-01-01 00:32:00+00', 2, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (51, '2027-01-01 00:32:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (54, '2027-01-01 00:32:00+00', 7, 3, 0);
INSERT INTO lockstep.queue_sample VALUES (55, '2027-01-01 00:32:00+00', 7, 3, 0);
INSERT INTO lockstep.queue_sample VALUES (60, '2027-01-01 00:32:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (63, '2027-01-01 00:32:00+00', 6, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (66, '2027-01-01 00:32:00+00', 1, 0, 1);
INSERT INTO lockstep.queue_sample VALUES (63, '2027-01-01 00:33:00+00', 6, 1, 0);
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:32.115864+00', NULL, NULL, NULL, '[{"type":"push","queue":"receipts","partition":"Default","transactionId":"recorded"}]', '{-6174466799220683109}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:46.345608+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2cea8-ea92-734f-8000-003efcb85a92"}]', '{-8260448007963318107}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (3, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:46.504114+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2cea8-eb31-7349-8000-00388c3f9870"}]', '{-7004710325983232179}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (4, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:46.651285+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2cea8-ebbe-735d-8000-00e89fb47463"}]', '{-5892685311129129833}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (5, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:46.78722+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2cea8-ec52-73a8-8000-00a87e1bbc75"}]', '{-8555657337957774820}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (6, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:46.886514+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2cea8-ecb0-72c2-8000-00b331c6f578"}]', '{-8981348369059696632}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (7, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:47.216155+00', NULL, NULL, NULL, '[{"type":"kv","operation":"putIfAbsent","ns":"jms.consumers","key":"e2053770-5e03-414a-8b5b-f9b073e15847"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (8, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:47.478853+00', NULL, NULL, NULL, '[{"type":"kv","operation":"put","ns":"jms.durable","key":"shop:north"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (9, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:47.995216+00', NULL, NULL, NULL, '[{"type":"kv","operation":"delete","ns":"jms.consumers","key":"e2053770-5e03-414a-8b5b-f9b073e15847"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (10, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:48.156915+00', NULL, NULL, NULL, '[{"type":"push","queue":"topic.news","partition":"Default","transactionId":"01a2cea8-f1a4-7298-8000-002c5036609f"}]', '{-6968622859854987105}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (11, '00000000-0000-0000-0000-000000000001', '2027-01-01 00:31:48.285266+00', NULL, NULL, NULL, '[{"type":"push","queue":"topic.news","partition":"Default","transactionId":"01a2cea8-f228-72f0-8000-00caf10518c8"}]', '{-5334981797164895354}');
INSERT INTO lockstep.removed_message VALUES (12, 0, '01a2cea8-b043-71a8-8000-006d30e4ad03', 'purged', '2027-01-01 00:31:31.395424+00', '2027-01-01 01:31:31.395424+00');
INSERT INTO lockstep.removed_message VALUES (11, 0, '01a2cea8-af1a-705d-8000-002af9cba64a', 'removed', '2027-01-01 00:31:31.098093+00', '2027-01-01 01:31:31.098093+00');
INSERT INTO lockstep.removed_message VALUES (28, 0, '01a2cea9-24f2-7027-8000-0081a6ffe400', 'draft-1', '2027-01-01 00:32:01.266039+00', '2027-01-01 01:32:01.266039+00');
INSERT INTO lockstep.retention_due VALUES (2, '2027-01-02 00:31:22.622342+00', 0);
INSERT INTO lockstep.retention_due VALUES (3, '2027-01-02 00:31:22.904252+00', 0);
INSERT INTO lockstep.retention_due VALUES (4, '2027-01-02 00:31:23.100316+00', 0);
INSERT INTO lockstep.retention_due VALUES (5, '2027-01-02 00:31:23.278111+00', 0);
INSERT INTO lockstep.retention_due VALUES (15, '2027-01-01 00:33:20.466886+00', 0);
INSERT INTO lockstep.retention_due VALUES (16, '2027-01-01 00:33:20.240658+00', 0);
INSERT INTO lockstep.role_right VALUES ('write-only', 'page*', 'released_importer', DEFAULT);
INSERT INTO lockstep.role_right VALUES ('write-only', 'outcomes', 'released_importer', DEFAULT);
INSERT INTO lockstep.role_right VALUES ('consume', 'pages', 'released_importer', DEFAULT);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'nightly', '30 2 * * *', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2027-01-01 02:30:00+00', '2027-01-01 02:30:00+00', NULL, NULL, 0, NULL, '2027-01-01 00:31:25.575887+00', '2027-01-01 00:31:25.575887+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'yearly', '@yearly', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2028-01-01 00:00:00+00', '2028-01-01 00:00:00+00', NULL, NULL, 0, NULL, '2027-01-01 00:31:32.358859+00', '2027-01-01 00:31:32.358859+00', '{"from":"schedule"}', NULL, NULL, NULL);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'leased', '@yearly', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2028-01-01 00:00:00+00', '2028-01-01 00:00:00+00', NULL, NULL, 0, NULL, '2027-01-01 00:31:53.461683+00', '2027-01-01 00:31:53.461683+00', NULL, '7c9e6679-7425-40de-944b-e07fc1f90ae7=2027-01-01T01:21:53.580901Z', NULL, NULL);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'digest', '@yearly', NULL, 'UTC', NULL, NULL, 'digests-1', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2028-01-01 00:00:00+00', '2028-01-01 00:00:00+00', NULL, NULL, 0, NULL, '2027-01-01 00:32:00.960051+00', '2027-01-01 00:32:00.960051+00', '{"lockstep.application":"shop-1"}', '00000000-0000-0000-0000-000000000001=2027-01-01T00:37:00.929564Z', '00000000-0000-0000-0000-000000000001=2027-01-01T00:32:40.929564Z', NULL);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'digest@shop-2', '@yearly', NULL, 'UTC', NULL, NULL, 'digests-2', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2028-01-01 00:00:00+00', '2028-01-01 00:00:00+00', NULL, NULL, 0, NULL, '2027-01-01 00:32:01.118876+00', '2027-01-01 00:32:01.118876+00', '{"lockstep.application":"shop-2"}', '00000000-0000-0000-0000-000000000002=2027-01-01T00:37:01.095982Z', '00000000-0000-0000-0000-000000000002=2027-01-01T00:32:41.095982Z', 'digest');
INSERT INTO lockstep.storage_sample VALUES ('2027-01-01 00:31:14.135798+00', 1245184);
INSERT INTO lockstep.stream_query VALUES ('cc051392-bc64-4c6e-9481-8c86079bfb13', '00000000-0000-0000-0000-000000000001', 'sums', 'orders', NULL, 'sum-v1', '2027-01-01 00:31:26.549474+00', '2027-01-01 00:31:26.549474+00');
INSERT INTO lockstep.system_switch VALUES ('pop_maintenance', false, '2027-01-01 00:31:08.990654+00');
INSERT INTO lockstep.system_switch VALUES ('kv', true, '2027-01-01 00:31:08.990665+00');
INSERT INTO lockstep.system_switch VALUES ('timers_schedule', true, '2027-01-01 00:31:08.990668+00');
INSERT INTO lockstep.system_switch VALUES ('older_nodes', false, '2027-01-01 00:31:09.417221+00');
INSERT INTO lockstep.system_switch VALUES ('format_3_nodes', false, '2027-01-01 00:31:10.544748+00');
INSERT INTO lockstep.system_switch VALUES ('format_4_nodes', false, '2027-01-01 00:31:10.919341+00');
INSERT INTO lockstep.system_switch VALUES ('format_5_nodes', false, '2027-01-01 00:31:11.095631+00');
INSERT INTO lockstep.system_switch VALUES ('format_6_nodes', false, '2027-01-01 00:31:11.290871+00');
INSERT INTO lockstep.system_switch VALUES ('format_7_nodes', false, '2027-01-01 00:31:11.361543+00');
INSERT INTO lockstep.system_switch VALUES ('format_8_nodes', false, '2027-01-01 00:31:11.462382+00');
INSERT INTO lockstep.system_switch VALUES ('timers_fire', false, '2027-01-01 00:32:01.215252+00');
INSERT INTO lockstep.system_switch VALUES ('push_maintenance', true, '2027-01-01 00:32:01.532673+00');
INSERT INTO lockstep.system_switch VALUES ('record_steps', false, '2027-01-01 00:33:11.792218+00');
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'reminders', 'call', 'Default', '2027-01-02 00:31:32.242764+00', '2027-01-02 00:31:32.242764+00', 'call', '01a2d3cf-0f9a-7651-acfc-ae0c57cff865', '\x31', false, NULL, 0, NULL, '2027-01-01 00:31:32.242764+00', '2027-01-01 00:31:32.242764+00', '{"from":"timer"}', NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'import', 'Default', '2027-01-02 00:31:52.921858+00', '2027-01-02 00:31:52.921858+00', 'import', '01a2d3cf-605c-73bb-bd11-c6ddc27fcb3a', '\x31', false, NULL, 0, NULL, '2027-01-01 00:31:52.921858+00', '2027-01-01 00:31:52.921858+00', NULL, '{"bundle": "import", "queues": ["rows"], "waitForReplay": false}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'repair', 'Default', '2027-01-02 00:31:52.98854+00', '2027-01-02 00:31:52.98854+00', 'repair', '01a2d3cf-609d-71c3-9d5a-4886fdfc75ae', '\x31', false, NULL, 0, NULL, '2027-01-01 00:31:52.98854+00', '2027-01-01 00:31:52.98854+00', NULL, '{"bundle": "repair", "queues": ["rows"], "waitForReplay": true}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'overnight', 'Default', '2027-01-02 00:31:53.08142+00', '2027-01-02 00:31:53.08142+00', 'overnight', '01a2d3cf-60fe-7f4b-9c9f-458e15c64572', '\x31', false, NULL, 0, NULL, '2027-01-01 00:31:53.08142+00', '2027-01-01 00:31:53.08142+00', NULL, '{"bundle": "overnight", "queues": ["rows"], "waitForReplay": false}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'secrets', 'due', 'p', '2027-01-01 00:32:02.421843+00', '2027-01-01 00:32:02.421843+00', 'due', '01a2cea9-2976-7b17-bc9b-e81e71326dbd', '\x7b22656e63727970746564223a226e6d5070645941507a425245546b424b5148704e68666a5135306f48364b4d752f567361222c226976223a224c533033373263643665383443356c6a5868763137754361436e3477222c2261757468546167223a22646a75684d78634e46676a4c6c696f56744c6d4e75773d3d227d', true, NULL, 0, NULL, '2027-01-01 00:32:01.421843+00', '2027-01-01 00:32:01.421843+00', NULL, NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'orders', 'tomorrow', 'p', '2027-01-02 00:32:01.488294+00', '2027-01-02 00:32:01.488294+00', 'tomorrow', '01a2d3cf-81d0-7f71-8323-af7a80ec9056', '\x7b226f66223a22746f6d6f72726f77222c2274657874223a22636166c3a9227d', false, NULL, 0, NULL, '2027-01-01 00:32:01.488294+00', '2027-01-01 00:32:01.488294+00', NULL, NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'discarded', 'Default', '2027-01-01 00:32:01.807923+00', '2027-01-01 00:32:01.807923+00', 'discarded', '01a2d3cf-8130-7bf4-8fc3-a6564a115db2', '\x31', false, NULL, 0, NULL, '2027-01-01 00:32:01.32782+00', '2027-01-01 00:32:01.32782+00', '{"lockstep-outcome":"purged"}', NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'book', 'Default', '2027-01-02 00:33:15.858655+00', '2027-01-02 00:33:15.858655+00', 'book', '01a2d3d0-a452-7604-91dc-ad592f3d8211', '\x7b226f66223a2022636166c3a9227d', false, 'released_importer', 0, NULL, '2027-01-01 00:33:15.858655+00', '2027-01-01 00:33:15.858655+00', '{"from": "sql"}', '{"bundle": "book", "queues": ["pages"], "consumerGroup": "printer"}', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'at-once', 'Default', '2027-01-01 00:33:15.882899+00', '2027-01-01 00:33:15.882899+00', 'at-once', '01a2ceaa-486a-7ee3-bbe2-d48ca2410f5a', '\x31', false, 'released_importer', 0, NULL, '2027-01-01 00:33:15.882899+00', '2027-01-01 00:33:15.882899+00', NULL, NULL, NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'outcomes', 'unpaid', 'Default', '2027-01-02 00:33:15.885983+00', '2027-01-02 00:33:15.885983+00', '01a2d3d0-a46d-7d2c-be6d-e4b400befc1b', '01a2d3d0-a46d-7d2c-be6d-e4b400befc1b', '\x31', false, 'released_importer', 0, NULL, '2027-01-01 00:33:15.885983+00', '2027-01-01 00:33:15.885983+00', NULL, NULL, NULL);
INSERT INTO lockstep.trace VALUES ('01a2cea8-9405-7751-8e61-30fed478e979', '00000000-0000-0000-0000-000000000001', 2, 'read-1', NULL, NULL, 'info', NULL, '{checkout}', '{"step":"charged"}', '2027-01-01 00:31:24.171122+00');
INSERT INTO lockstep.trace_name VALUES ('00000000-0000-0000-0000-000000000001', 'checkout', '2027-01-01 00:31:24.171122+00', '01a2cea8-9405-7751-8e61-30fed478e979', 6517290835778527872);
INSERT INTO lockstep.worker_node VALUES ('vm-4934eafb', '[{"queue":"archived","consumerGroup":"__QUEUE_MODE__","handler":"WriteBeans$Archiver","mode":"transactional","concurrency":1,"started":true,"running":0,"messages":[],"handled":1,"failed":0,"lastFailure":null,"advice":null}]', '2027-01-01 00:33:14.503682+00', '[]');
INSERT INTO public.receipt VALUES ('invoices-1', '6063c500-1d4c-899f-8000-000000000011.17.-1.0.133.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('invoices-2', '6063c500-1d4c-899f-8000-000000000011.17.0.1.157.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('invoices-3', '6063c500-1d4c-899f-8000-000000000011.17.1.2.181.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('tasks-1', 'c7f3bbff-eec3-7588-8000-000000000012.18.-1.0.140.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('tasks-2', 'c7f3bbff-eec3-7588-8000-000000000012.18.-1.1.153.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('rows-1', 'dbb872ee-9533-7fbe-8000-000000000014.20.-1.2.180.__QUEUE_MODE__');
SELECT pg_catalog.setval('lockstep.audit_entry_id_seq', 39, true);
SELECT pg_catalog.setval('lockstep.buffered_message_id_seq', 2, true);
SELECT pg_catalog.setval('lockstep.intake_id_seq', 14, true);
SELECT pg_catalog.setval('lockstep.kv_version', 6, true);
SELECT pg_catalog.setval('lockstep.message_archive_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.partition_id_seq', 29, true);
SELECT pg_catalog.setval('lockstep.pause_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.queue_id_seq', 67, true);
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
CREATE INDEX message_priority ON lockstep.message USING btree (((- partition_id)), ((priority + 0)), ((message_offset + 0))) WHERE (priority >= 0);
CREATE INDEX message_replay ON lockstep.message USING btree (((- partition_id)), hashtext(replay_of)) WHERE (replay_of IS NOT NULL);
CREATE INDEX message_transaction_id ON lockstep.message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
CREATE INDEX open_message_due ON lockstep.open_message USING btree (((partition_id + 0)), ((consumer_group || ''::text)), (
CASE
    WHEN (lease_id IS NULL) THEN (priority)::integer
    ELSE 10
END), due_at, ((message_offset + 0)));
CREATE INDEX open_message_lease ON lockstep.open_message USING btree (uuid_hash(lease_id)) WHERE (uuid_hash(lease_id) IS NOT NULL);
CREATE INDEX open_message_ranked_lease ON lockstep.open_message USING btree (((- partition_id)), ((''::text || consumer_group)), ((priority + 0)), (due_at AT TIME ZONE 'UTC'::text)) WHERE ((lease_id IS NOT NULL) AND (priority <> 4));
CREATE INDEX open_message_returned ON lockstep.open_message USING btree (((- partition_id)), ((''::text || consumer_group)), ((priority + (10 * (after_delay)::integer))), (due_at AT TIME ZONE 'UTC'::text), ((- message_offset)) DESC) WHERE ((lease_id IS NULL) AND (after_delay IS NOT NULL));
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
CREATE INDEX schedule_declared_name ON lockstep.schedule USING btree (declared_name) WHERE (declared_name IS NOT NULL);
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
