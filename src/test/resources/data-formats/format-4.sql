-- written at 2026-12-26 13:23:07.527617+00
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
CREATE FUNCTION lockstep.ack(receipt text) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
    part text[] := string_to_array(receipt, '.');
    is_whole boolean := false;
    token uuid;
    in_partition bigint;
    in_previous bigint;
    in_offset bigint;
    in_group text := array_to_string(part[6:], '.');
    in_queue bigint;
    held record;
    reached bigint;
    keeps_lease boolean;
    until timestamptz;
    acked text := coalesce(current_setting('lockstep.acked_queues', true), '');
begin
    if exists (select from pg_trigger t where t.tgrelid = '"lockstep".intake'::regclass and t.tgfoid::regproc::text like '%citus%') then
        raise exception 'pushes and acks in SQL do not work in a schema that Citus distributes' using errcode = '0A000';
    end if;
    if receipt collate "C" ~ '^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}(?:[.]-?[0-9]{1,18}){4}[.]' then
        token := part[1];
        in_partition := part[2];
        in_previous := part[3];
        in_offset := part[4];
        is_whole := part[5]::bigint
            = (7 * (in_partition % 9973) + 11 * ((in_previous + 1) % 9973) + 13 * (in_offset % 9973) + octet_length(in_group)) % 9973;
    end if;
    if not is_whole then
        raise exception 'this is not the whole receipt of a popped message' using errcode = '22023';
    end if;
    select q.id into in_queue
    from "lockstep".queue q
    where q.id = (select p.queue_id from "lockstep".partition p where p.id = in_partition order by p.era desc limit 1)
        and q.tenant = '00000000-0000-0000-0000-000000000001';
    -- a token of version 7 was given for open messages; any other goes to them if its queue becomes a work queue
    if in_queue is not null and substr(receipt, 15, 1) <> '7' then
        select c.ctid as place, c.committed, c.lease_start, c.lease_end, c.lease_until, c.lease_matches into held
        from "lockstep".cursor c
        where c.partition_id = in_partition and c.consumer_group = in_group and c.lease_id = token
        order by c.era desc limit 1
        for update;
        if found and in_offset > held.committed and in_offset <= held.lease_end and held.lease_until > clock_timestamp() then
            -- a later ack must not settle a message whose own transaction has rolled back
            if held.committed < in_previous then
                raise exception 'an earlier message of the lease is not settled' using errcode = 'LK004',
                    hint = 'Ack the messages of an ordered partition in their order.';
            end if;
            until := held.lease_until;
            keeps_lease := in_offset < held.lease_end;
            -- with a filter, up to just before the next match
            reached := coalesce(held.lease_matches[array_position(held.lease_matches, in_offset) + 1] - 1, in_offset);
            update "lockstep".cursor c
            set committed = reached, last_consumed_at = statement_timestamp(), not_before = null,
                total_consumed = c.total_consumed + case when cardinality(c.lease_matches) > 0
                    then greatest(0, c.lease_start - c.committed) + (in_offset > c.lease_start)::int else in_offset - c.committed end,
                attempt_offset = case when keeps_lease then reached + 1 else c.attempt_offset end,
                retries_used = case when keeps_lease then c.retries_used else 0 end,
                released_lease_id = case when keeps_lease then c.released_lease_id else token end,
                released_from = case when keeps_lease then c.released_from else c.lease_start end,
                released_to = case when keeps_lease then c.released_to else c.lease_end end,
                lease_id = case when keeps_lease then token end, lease_start = case when keeps_lease then c.lease_start end,
                lease_end = case when keeps_lease then c.lease_end end, lease_until = case when keeps_lease then c.lease_until end
            where c.ctid = held.place;
            if not found then
                raise exception 'the cursor has changed under its lock' using errcode = '40001';
            end if;
        end if;
    end if;
    if in_queue is not null and until is null then
        delete from "lockstep".open_message o
        where o.partition_id = in_partition and o.consumer_group = in_group and o.message_offset = in_offset and o.lease_id = token
        returning o.due_at into until;
    end if;
    -- The clock is read once the row is locked. From here on the lock keeps the message, whatever the lease says.
    if until is null or until <= clock_timestamp() then
        raise exception 'the lease is lost or has expired, or the message is settled' using errcode = 'LK002';
    end if;
    insert into "lockstep".intake (queue_id, acked_partition, acked_group) values (in_queue, in_partition, in_group);
    if strpos(acked, '<' || in_queue || '>') = 0 then
        acked := set_config('lockstep.acked_queues', acked || '<' || in_queue || '>', true);
    end if;
end $$;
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
        select p.ctid, p.id, p.next_offset, p.log_start, p.swept_end, p.has_delayed, p.last_created_at
        into place, partition_id, message_offset, first_offset, swept_end, has_delayed, instant
        from "lockstep".partition p where p.queue_id = in_queue and p.name = in_partition order by p.era desc limit 1
        for no key update;
        if not found then
            return;
        end if;
    end if;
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
CREATE FUNCTION lockstep.keep_partition(partition bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
    perform from "lockstep".partition p where p.id = partition order by p.era desc limit 1 for key share;
    return found;
end $$;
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
            if jsonb_typeof(field.value) <> 'string' then
                return 'traceparent must be a string';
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
                    then field.value::numeric between least_value and most_value and field.value::numeric % 1 = 0 else false end) then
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
CREATE FUNCTION lockstep.push(queue text, payload anycompatible, partition text DEFAULT NULL::text, transaction_id text DEFAULT NULL::text, options jsonb DEFAULT NULL::jsonb) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_variable
declare
    body text := payload::text;
    partition_name text := coalesce(nullif(partition, ''), 'Default');
    acked text := coalesce(current_setting('lockstep.acked_queues', true), '');
    target record;
    fault text;
    checked json;
begin
    if exists (select from pg_trigger t where t.tgrelid = '"lockstep".intake'::regclass and t.tgfoid::regproc::text like '%citus%') then
        raise exception 'pushes and acks in SQL do not work in a schema that Citus distributes' using errcode = '0A000';
    end if;
    select q.id, q.encryption_enabled, l.payload_bytes, l.headers, l.header_bytes,
        -- consumers must go on, or nothing could be deleted
        coalesce((select r.reason from "lockstep".intake_refusal r where r.queue_id = 0 and acked = ''),
            (select r.reason from "lockstep".intake_refusal r
             where r.queue_id = q.id and q.max_backlog > 0 and strpos(acked, '<' || q.id || '>') = 0)) as refusal
    into target
    from (select) one
    left join "lockstep".queue q on q.tenant = '00000000-0000-0000-0000-000000000001' and q.name = queue
    left join "lockstep".intake_limit l on l.id;
    fault := case
        when coalesce(queue, '') = '' then 'queue is required'
        when body is null then 'payload is required; the JSON value null is written ''null'''
        when octet_length(queue) + octet_length(partition_name) > 411 then 'the names of a queue and its partition take more than 411 bytes'
        when octet_length(transaction_id) > 65535 then 'transaction_id has more than 65535 bytes'
        when octet_length(body) > target.payload_bytes then format('the payload has more than %s bytes', target.payload_bytes)
        when octet_length(body) > 1994 or strpos(body, E'\\u') > 0 then "lockstep".payload_fault(body) end;
    if fault is null and options <> 'null' then
        fault := "lockstep".options_fault(options, target.headers, target.header_bytes);
    end if;
    if fault is not null then
        raise exception '%', fault using errcode = '22023';
    end if;
    checked := body;
    if target.id is null then
        raise exception 'there is no queue %', quote_literal(queue) using errcode = '42704',
            hint = format('Create it with POST /api/v1/configure and the body %s.', json_build_object('queue', queue));
    elsif target.encryption_enabled then
        raise exception 'the queue % is encrypted, and a push in SQL would leave its payload in the database as plain text',
            quote_literal(queue) using errcode = '0A000', hint = 'Push over HTTP.';
    elsif target.refusal is not null then
        raise exception '%', target.refusal using errcode = 'LK003';
    end if;
    insert into "lockstep".intake (queue_id, partition_name, transaction_id, payload, options, producer)
    values (target.id, partition_name, transaction_id, body, nullif(options, 'null'), session_user);
end $$;
CREATE FUNCTION lockstep.queue_has_version(in_queue bigint, in_place tid, in_version xid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $$
begin
    perform from "lockstep".queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue;
    return found;
end $$;
CREATE FUNCTION lockstep.refuse_commit() RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
    raise exception 'a transaction that holds a message is committed by its worker alone' using errcode = '2D000';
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
CREATE FUNCTION lockstep.skip_row() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ begin return null; end $$;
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
    lease_matches bigint[]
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
    failed_at timestamp with time zone NOT NULL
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
    pushed_at timestamp with time zone DEFAULT statement_timestamp() NOT NULL,
    acked_partition bigint,
    acked_group text,
    is_detour boolean DEFAULT false NOT NULL,
    trace_id uuid,
    trace_context text,
    headers text,
    priority smallint,
    expires_at timestamp with time zone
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
    replay_of text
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
    headers text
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
    headers text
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
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:36.122342+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'orders', 200, '{"queue":"orders","options":{"leaseTime":3000,"retryLimit":2,"retentionEnabled":true,"retentionSeconds":86400}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:36.267105+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'secrets', 200, '{"queue":"secrets","options":{"encryptionEnabled":true}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (3, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:38.490934+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/nightly', 'reports / __QUEUE_MODE__ / Default / nightly', 200, '{"cron":"30 2 * * *","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (4, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:38.703668+00', NULL, '127.0.0.1', 'POST /api/v1/pauses', 'archived', 201, '{"queue":"archived","reason":"the bank is closed"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (5, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:38.882502+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'jobs', 200, '{"queue":"jobs","options":{"ordered":false,"leaseTime":3000,"retryLimit":1,"retryBackoff":{"initialMs":3000000},"maxBacklog":1000}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (6, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:40.107247+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'later', 200, '{"queue":"later","options":{"encryptionEnabled":true}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (7, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:40.653716+00', NULL, '127.0.0.1', 'POST /api/v1/consumer-groups/depot/subscription', 'depot / parcels', 200, '{"queue":"parcels","where":"headers.region = ''south''"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (8, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:40.981941+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'brief', 200, '{"queue":"brief","options":{"retentionEnabled":true,"completedRetentionSeconds":1,"keepWithoutReaders":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (9, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:41.395427+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/emptied/messages', 'emptied', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (10, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:41.538427+00', NULL, '127.0.0.1', 'POST /api/v1/system/steps', NULL, 200, '{"enabled":true}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (11, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:41.761095+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/yearly', 'reports / __QUEUE_MODE__ / Default / yearly', 200, '{"cron":"@yearly","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (12, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:51.997009+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'invoices', 200, '{"queue":"invoices"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (13, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:52.073549+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'tasks', 200, '{"queue":"tasks","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (14, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:52.113934+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'crowded', 200, '{"queue":"crowded","options":{"ordered":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (15, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:52.155321+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'full', 200, '{"queue":"full","options":{"maxBacklog":1}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (16, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:53.371561+00', NULL, '127.0.0.1', 'POST /api/v1/system/kv-timers', NULL, 200, '{"timersFire":false}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (17, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:53.656759+00', NULL, '127.0.0.1', 'POST /api/v1/system/maintenance', NULL, 200, '{"enabled":true}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (18, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:23:03.889309+00', NULL, '127.0.0.1', 'POST /api/v1/system/steps', NULL, 200, '{"enabled":false}');
INSERT INTO lockstep.buffered_message OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'secrets', 'p', '01a2b283-d429-7eba-b566-6f5cf00ce974', 'buffered', NULL, NULL, NULL, true, '{"encrypted":"P0v6X2lgljD/1/iIcKR+mi2/gYWM7PaQ+dBipitMHHI=","iv":"LS0372cd6e84RB0QfysfkTKZlPiM","authTag":"xHL+Gk5FV4vKuSH7xzjIqw=="}', '2026-12-26 13:21:53.718334+00', NULL, NULL, NULL, NULL, '2026-12-26 13:21:53.718172+00');
INSERT INTO lockstep.buffered_message OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', 'held-back', 'Default', '01a2b283-d487-701b-964e-e348efd59ca7', 'buffered', NULL, NULL, NULL, false, '{"of":"buffered"}', '2026-12-26 13:21:53.806057+00', '{"from":"buffer"}', 7, '2026-12-27 13:21:53.805937+00', NULL, '2026-12-26 13:21:53.805937+00');
INSERT INTO lockstep.consumer_group VALUES (16, 'depot', 'all', '2026-12-26 13:21:40.453467+00', false, '2026-12-26 13:21:40.453468+00', '[["headers.region","=","south"]]', NULL, NULL);
INSERT INTO lockstep.consumer_group VALUES (16, 'visitor', 'new', '2026-12-26 13:21:40.916468+00', false, '2026-12-26 13:21:40.916468+00', NULL, NULL, NULL);
INSERT INTO lockstep.consumer_group VALUES (28, 'shop:north', 'new', '2026-12-26 13:21:51.146067+00', false, '2026-12-26 13:21:51.146067+00', NULL, 'jms-expiration', 'selector region = ''north''');
INSERT INTO lockstep.cursor VALUES (1, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-26 13:21:36.618918+00', 1, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (2, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-26 13:21:37.200762+00', '53043fc6-e8f2-88d7-8000-000000000002', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-26 13:21:37.428798+00', 1, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (18, '__QUEUE_MODE__', 1, NULL, NULL, NULL, NULL, '2026-12-26 13:21:53.040124+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 2, '2026-12-26 13:21:53.040124+00', 2, 0, 1, 0, '2026-12-26 14:11:53.028641+00', NULL);
INSERT INTO lockstep.cursor VALUES (17, '__QUEUE_MODE__', 0, '845953e5-0ba6-88ee-8000-000000000011', 0, 2, '2026-12-26 14:11:52.480132+00', '2026-12-26 13:21:52.480132+00', NULL, NULL, NULL, 0, 1, 1, NULL, NULL, NULL, NULL, 1, '2026-12-26 13:23:07.451628+00', 1, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (3, 'billing', -1, NULL, NULL, NULL, NULL, '2026-12-26 13:21:37.849707+00', NULL, NULL, NULL, 2, 0, 2, NULL, NULL, NULL, NULL, 0, NULL, 3, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (4, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-26 13:21:37.956391+00', 'ec05855b-8fd9-8ac7-8000-000000000004', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-26 13:21:38.014034+00', 1, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (5, 'billing', -1, '43089926-2b44-82dc-8000-000000000005', 0, 0, '2026-12-26 14:11:38.052575+00', '2026-12-26 13:21:38.052575+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (8, '__QUEUE_MODE__', 4, NULL, NULL, NULL, NULL, '2026-12-26 13:21:39.916141+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 8, '2026-12-26 13:21:39.916141+00', 9, 0, 9, 3, '2026-12-26 13:21:39.714405+00', NULL);
INSERT INTO lockstep.cursor VALUES (10, 'depot', -1, 'a5d93c99-7532-8fbc-8000-00000000000a', 0, 2, '2026-12-26 14:11:40.52898+00', '2026-12-26 13:21:40.52898+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 1, 0, NULL, NULL, NULL, '{0,2}');
INSERT INTO lockstep.cursor VALUES (11, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, '2026-12-26 13:21:41.134193+00', 'bd67a6a5-deac-8a6b-8000-00000000000b', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-26 13:21:41.257839+00', 1, 0, NULL, NULL, NULL, NULL);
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
INSERT INTO lockstep.dead_letter VALUES ('193b8261-8a05-43f0-979d-687c41a112d8', 2, 4, 0, 'billing', '01a2b283-9255-724a-8000-000aa000cf4f', 'dead-1', NULL, NULL, '{"of":"dead-1","text":"café"}', '2026-12-26 13:21:36.853586+00', 'card 42 refused', DEFAULT, NULL, NULL, 0, '2026-12-26 13:21:38.012155+00', NULL, NULL, NULL);
INSERT INTO lockstep.dead_letter VALUES ('008a53f4-781b-4c52-8cc2-b7c834332f81', 11, 8, 0, '__QUEUE_MODE__', '01a2b283-9a72-718d-8000-004fd34d1969', 'dead', NULL, NULL, '{"of":"dead"}', '2026-12-26 13:21:38.930397+00', 'no printer', DEFAULT, NULL, NULL, 0, '2026-12-26 13:21:39.189548+00', '{"kind":"poster"}', 6, NULL);
INSERT INTO lockstep.delayed_message VALUES (9, '2026-12-27 13:21:40.154686+00', '01a2b7a9-fb33-746c-a8fb-e9b62aba429c', 'delayed', NULL, NULL, NULL, '{"from":"delay"}', 7, NULL, true, '{"encrypted":"6mlwDM5eWPO6N9s7VMm6Aw==","iv":"LS0372cd6e844672exM2tiUIDxvC","authTag":"jUKnmMu2TJX34DTlyn5xyw=="}', '2026-12-26 13:21:40.154686+00');
INSERT INTO lockstep.failed_attempt VALUES (3, 'billing', 0, 2, 'card 42 refused', NULL, '2026-12-26 13:21:37.913383+00');
INSERT INTO lockstep.filter_verdict VALUES (16, 'depot', 10, 0, 6, '{0,2,4}');
INSERT INTO lockstep.filter_verdict VALUES (16, 'depot', 10, 6, 8, '{7}');
INSERT INTO lockstep.flyway_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"lockstep"', NULL, 'postgres', '2026-12-26 13:21:17.300135', 0, true);
INSERT INTO lockstep.flyway_schema_history VALUES (1, '1', 'schema', 'SQL', 'V1__schema.sql', 1499555724, 'postgres', '2026-12-26 13:21:17.474237', 874, true);
INSERT INTO lockstep.flyway_schema_history VALUES (2, '2', 'older nodes', 'SQL', 'V2__older_nodes.sql', -1311041659, 'postgres', '2026-12-26 13:21:18.692445', 18, true);
INSERT INTO lockstep.flyway_schema_history VALUES (3, '3', 'reservation', 'SQL', 'V3__reservation.sql', 245579778, 'postgres', '2026-12-26 13:21:18.750392', 24, true);
INSERT INTO lockstep.flyway_schema_history VALUES (4, '4', 'retention promises', 'SQL', 'V4__retention_promises.sql', 1586893224, 'postgres', '2026-12-26 13:21:18.855686', 89, true);
INSERT INTO lockstep.flyway_schema_history VALUES (5, '5', 'unique partition ids', 'SQL', 'V5__unique_partition_ids.sql', -783862619, 'postgres', '2026-12-26 13:21:18.986419', 121, true);
INSERT INTO lockstep.flyway_schema_history VALUES (6, '6', 'number existing partitions', 'SQL', 'V6__number_existing_partitions.sql', 467266475, 'postgres', '2026-12-26 13:21:19.276965', 46, true);
INSERT INTO lockstep.flyway_schema_history VALUES (7, '7', 'work queues', 'SQL', 'V7__work_queues.sql', 1525475011, 'postgres', '2026-12-26 13:21:19.547973', 115, true);
INSERT INTO lockstep.flyway_schema_history VALUES (8, '8', 'message fields and filters', 'SQL', 'V8__message_fields_and_filters.sql', 1951540245, 'postgres', '2026-12-26 13:21:19.699845', 140, true);
INSERT INTO lockstep.flyway_schema_history VALUES (9, '9', 'storage', 'SQL', 'V9__storage.sql', -601984768, 'postgres', '2026-12-26 13:21:19.937311', 55, true);
INSERT INTO lockstep.flyway_schema_history VALUES (10, '10', 'lifetimes', 'SQL', 'V10__lifetimes.sql', 249034379, 'postgres', '2026-12-26 13:21:20.038205', 39, true);
INSERT INTO lockstep.flyway_schema_history VALUES (11, '11', 'handler functions', 'SQL', 'V11__handler_functions.sql', -1379736062, 'postgres', '2026-12-26 13:21:20.128013', 29, true);
INSERT INTO lockstep.flyway_schema_history VALUES (12, '12', 'appends in line', 'SQL', 'V12__appends_in_line.sql', -1235315529, 'postgres', '2026-12-26 13:21:20.188296', 39, true);
INSERT INTO lockstep.flyway_schema_history VALUES (13, '13', 'gaps and origins', 'SQL', 'V13__gaps_and_origins.sql', 2140170953, 'postgres', '2026-12-26 13:21:20.258366', 38, true);
INSERT INTO lockstep.flyway_schema_history VALUES (14, '14', 'format 4', 'SQL', 'V14__format_4.sql', -1564782675, 'postgres', '2026-12-26 13:21:20.350552', 11, true);
INSERT INTO lockstep.flyway_schema_history VALUES (15, '15', 'delayed ids and waiting pops', 'SQL', 'V15__delayed_ids_and_waiting_pops.sql', -2090872022, 'postgres', '2026-12-26 13:21:20.42469', 51, true);
INSERT INTO lockstep.flyway_schema_history VALUES (16, '16', 'subscriptions and temporary names', 'SQL', 'V16__subscriptions_and_temporary_names.sql', 398612699, 'postgres', '2026-12-26 13:21:20.516406', 20, true);
INSERT INTO lockstep.flyway_schema_history VALUES (17, '17', 'group descriptions', 'SQL', 'V17__group_descriptions.sql', -1602440819, 'postgres', '2026-12-26 13:21:20.555437', 13, true);
INSERT INTO lockstep.flyway_schema_history VALUES (18, '18', 'messages of a lease', 'SQL', 'V18__messages_of_a_lease.sql', -1837225828, 'postgres', '2026-12-26 13:21:20.596095', 23, true);
INSERT INTO lockstep.flyway_schema_history VALUES (19, '19', 'own transaction', 'SQL', 'V19__own_transaction.sql', 2011097948, 'postgres', '2026-12-26 13:21:20.651232', 103, true);
INSERT INTO lockstep.flyway_schema_history VALUES (20, '20', 'detours', 'SQL', 'V20__detours.sql', -1319611656, 'postgres', '2026-12-26 13:21:20.814994', 18, true);
INSERT INTO lockstep.former_filter VALUES (16, 'depot', '2026-12-26 13:21:40.626308+00', '[["headers.region","=","north"]]');
INSERT INTO lockstep.groupless_queue VALUES (1);
INSERT INTO lockstep.groupless_queue VALUES (11);
INSERT INTO lockstep.groupless_queue VALUES (20);
INSERT INTO lockstep.groupless_queue VALUES (31);
INSERT INTO lockstep.groupless_queue VALUES (32);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (1, '1246', 33, 'Default', NULL, '{"of":"detour"}', NULL, NULL, '2026-12-26 13:23:06.223907+00', NULL, NULL, true, NULL, NULL, '{"from":"detour"}', 7, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (2, '1250', 31, NULL, NULL, NULL, NULL, NULL, '2026-12-26 13:23:07.451628+00', 17, '__QUEUE_MODE__', false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (3, '1250', 32, NULL, NULL, NULL, NULL, NULL, '2026-12-26 13:23:07.451628+00', 18, '__QUEUE_MODE__', false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (4, '1251', 31, 'sql', 'sql-1', '{"of": "sql-1", "total": 1.10}', NULL, 'postgres', '2026-12-26 13:23:07.464018+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (5, '1252', 31, 'sql', 'sql-1', '{"of": "repeated"}', NULL, 'postgres', '2026-12-26 13:23:07.467441+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (6, '1253', 31, 'sql', 'sql-2', '{"of": "café"}', '{"ttlMs": 86400000, "headers": {"from": "sql"}, "traceparent": "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"}', 'postgres', '2026-12-26 13:23:07.469202+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (7, '1254', 32, 'Default', 'plain', '1', NULL, 'postgres', '2026-12-26 13:23:07.475736+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (8, '1255', 32, 'Default', 'urgent', '2', '{"priority": 8}', 'postgres', '2026-12-26 13:23:07.477371+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake OVERRIDING SYSTEM VALUE VALUES (9, '1256', 32, 'Default', 'tomorrow', '3', '{"delayMs": 86400000}', 'postgres', '2026-12-26 13:23:07.478387+00', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.intake_limit VALUES (true, 1048576, 64, 8192);
INSERT INTO lockstep.intake_refusal VALUES (34, 'the queue full is full: its slowest reader has 1 unsettled messages, and maxBacklog is 1');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'once', '38206714-ee70-0b1e-d29e-526e0ca3e775', '[{"index":0,"message_id":"01a2b283-a437-7068-8000-005eb9fbcf22","transaction_id":"01a2b283-a437-7068-8000-005eb9fbcf22","queueName":"once","status":"queued","offset":0}]', '2026-12-26 14:21:41.449036+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '504f245c-39e2-4f33-bd83-86847b32e933-1', '5137854a-d208-061d-23dd-c9215674f69c', '{"transactionId":"01a2b283-c732-7ab1-bd9a-8fa6db3bc9c1","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2b283-c720-7001-8000-0096ef53e19d","messageId":"01a2b283-c720-7001-8000-0096ef53e19d","queueName":"letters"}]}', '2026-12-26 14:21:50.403209+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '504f245c-39e2-4f33-bd83-86847b32e933-2', 'eede5d17-ba0b-e7ba-5548-20d866e2bbfb', '{"transactionId":"01a2b283-c796-7014-bc2a-630511ec318f","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2b283-c78d-7300-8000-00048f36f15f","messageId":"01a2b283-c78d-7300-8000-00048f36f15f","queueName":"letters"}]}', '2026-12-26 14:21:50.488092+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '504f245c-39e2-4f33-bd83-86847b32e933-3', 'ba92a856-f6d7-192c-0f00-32a0f4bb4986', '{"transactionId":"01a2b283-c7d1-7039-84f6-c7d702b6512f","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2b283-c7ba-7199-8000-00ac57cdd586","messageId":"01a2b283-c7ba-7199-8000-00ac57cdd586","queueName":"letters"}]}', '2026-12-26 14:21:50.551986+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '504f245c-39e2-4f33-bd83-86847b32e933-4', 'a921f3b3-14c7-ec4e-036f-de8039b71656', '{"transactionId":"01a2b283-c825-72d3-9362-e1adb75932d6","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2b283-c81b-7277-8000-00af6847bfbd","messageId":"01a2b283-c81b-7277-8000-00af6847bfbd","queueName":"letters"}]}', '2026-12-26 14:21:50.630326+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '504f245c-39e2-4f33-bd83-86847b32e933-5', '7e6b1dd9-a7a9-2eff-986c-df39bac7c057', '{"transactionId":"01a2b283-c863-7499-80a5-16352c507f80","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2b283-c857-73c9-8000-00eb129c7cb8","messageId":"01a2b283-c857-73c9-8000-00eb129c7cb8","queueName":"letters"}]}', '2026-12-26 14:21:50.692173+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '504f245c-39e2-4f33-bd83-86847b32e933-6', '295cdd7a-e964-6a7f-f1cb-00e947ee3191', '{"transactionId":"01a2b283-c952-70db-95bb-8367b080ac73","success":true,"results":[{"index":0,"op":"putIfAbsent","applied":true,"key":"7ddd83d2-ceb7-40a4-ac8b-157b80e2f5e3","value":true,"version":4,"opIndex":0,"type":"kv"}]}', '2026-12-26 14:21:50.93973+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '504f245c-39e2-4f33-bd83-86847b32e933-7', '1a50fe95-20de-c99e-3a62-2d4e980d12f8', '{"transactionId":"01a2b283-ca13-7acf-b720-369c13dfb49d","success":true,"results":[{"index":0,"op":"put","applied":true,"key":"shop:north","value":{"group":"shop:north","definition":{"queue":"topic.news","selector":"region = ''north''","shared":false,"noLocal":false},"consumers":["7ddd83d2-ceb7-40a4-ac8b-157b80e2f5e3"]},"version":5,"opIndex":0,"type":"kv"}]}', '2026-12-26 14:21:51.124503+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '504f245c-39e2-4f33-bd83-86847b32e933-8', '6280693d-5051-e935-c7cb-7364c0425880', '{"transactionId":"01a2b283-caa9-7b83-acc6-6fbcc0ed655d","success":true,"results":[{"index":0,"op":"delete","applied":true,"key":"7ddd83d2-ceb7-40a4-ac8b-157b80e2f5e3","value":true,"version":4,"opIndex":0,"type":"kv"}]}', '2026-12-26 14:21:51.274809+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '504f245c-39e2-4f33-bd83-86847b32e933-9', '7867c2b4-5bf2-5fa6-c981-233dcf2d6f73', '{"transactionId":"01a2b283-cad3-7fd4-982e-ede1d89d0601","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2b283-cacd-73d0-8000-00271af7dcdd","messageId":"01a2b283-cacd-73d0-8000-00271af7dcdd","queueName":"topic.news"}]}', '2026-12-26 14:21:51.316928+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', '504f245c-39e2-4f33-bd83-86847b32e933-10', 'b7d6406d-60d2-bdc3-aff0-860701dadd74', '{"transactionId":"01a2b283-cb06-7900-913c-1fe076130ecd","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2b283-caf9-71a7-8000-00bcf0c84ee1","messageId":"01a2b283-caf9-71a7-8000-00bcf0c84ee1","queueName":"topic.news"}]}', '2026-12-26 14:21:51.367465+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'stock', 'pens', '2', 2, '2026-12-27 13:21:38.285266+00', '2026-12-26 13:21:38.239252+00', '2026-12-26 13:21:38.285266+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'paid', 'read-1', 'true', 3, '2026-12-27 13:21:38.319159+00', '2026-12-26 13:21:38.319159+00', '2026-12-26 13:21:38.319159+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'jms.durable', 'shop:north', '{"group":"shop:north","definition":{"queue":"topic.news","selector":"region = ''north''","shared":false,"noLocal":false},"consumers":["7ddd83d2-ceb7-40a4-ac8b-157b80e2f5e3"]}', 5, NULL, '2026-12-26 13:21:51.120627+00', '2026-12-26 13:21:51.120627+00');
INSERT INTO lockstep.lifetime VALUES (18, '', NULL, 86400, '2026-12-27 13:21:40.873339+00');
INSERT INTO lockstep.lifetime VALUES (16, 'visitor', 'visitor', 86400, '2026-12-27 13:21:40.917695+00');
INSERT INTO lockstep.message VALUES (1, 0, '01a2b283-9095-7047-8000-00661ef332a8', 'archived-1', NULL, NULL, false, '2026-12-26 13:21:36.405071+00', '{"of":"archived-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 0, '01a2b283-90f0-720f-8000-000d287fde19', 'read-1', NULL, NULL, false, '2026-12-26 13:21:36.496527+00', '{"of":"read-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 1, '01a2b283-9165-72ae-8000-0006c40008cd', 'read-2', NULL, NULL, false, '2026-12-26 13:21:36.613686+00', '{"of":"read-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 0, '01a2b283-91ba-7367-8000-00cb326396c8', 'failing-1', NULL, NULL, false, '2026-12-26 13:21:36.698871+00', '{"of":"failing-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 1, '01a2b283-9204-70e3-8000-00c2cceae68c', 'failing-2', NULL, NULL, false, '2026-12-26 13:21:36.772227+00', '{"of":"failing-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 0, '01a2b283-9255-724a-8000-000aa000cf4f', 'dead-1', NULL, NULL, false, '2026-12-26 13:21:36.853586+00', '{"of":"dead-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 1, '01a2b283-92a4-7246-8000-00e06be570bd', 'dead-2', NULL, NULL, false, '2026-12-26 13:21:36.932582+00', '{"of":"dead-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 0, '01a2b283-92e6-7282-8000-000242f2794b', 'leased-1', NULL, NULL, false, '2026-12-26 13:21:36.998642+00', '{"of":"leased-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 1, '01a2b283-930d-70ad-8000-009783d84fdd', 'leased-2', NULL, NULL, false, '2026-12-26 13:21:37.037173+00', '{"of":"leased-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (6, 0, '01a2b283-9732-718b-8000-005164d12510', 'stored', NULL, NULL, true, '2026-12-26 13:21:38.098395+00', '{"encrypted":"d5Cdk1IkVnq4zYjnT6K9ftXD8Ea8pkXIcM9rWb7F","iv":"LS0372cd6e843oLnTIS6E9EsG30H","authTag":"gh46B16Mhge0cfrZhT+Oag=="}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (7, 0, '01a2b283-976a-73d3-8000-00a6c16edea1', 'of-tenant', NULL, NULL, false, '2026-12-26 13:21:38.154979+00', '{"of":"of-tenant","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 0, '01a2b283-9a72-718d-8000-004fd34d1969', 'dead', NULL, NULL, false, '2026-12-26 13:21:38.930397+00', '{"of":"dead"}', NULL, NULL, NULL, 6, NULL, '{"kind":"poster"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 1, '01a2b283-9ba6-7017-8000-005fd01a70b7', 'leased', NULL, NULL, false, '2026-12-26 13:21:39.238023+00', '{"of":"leased"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 2, '01a2b283-9bcb-7010-8000-00d93f022023', 'done', NULL, NULL, false, '2026-12-26 13:21:39.275016+00', '{"of":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 3, '01a2b283-9bfd-7193-8000-00bdf8b6335f', 'waiting', NULL, NULL, false, '2026-12-26 13:21:39.325403+00', '{"of":"waiting"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 4, '01a2b283-9c18-711a-8000-00f8f9f9abbe', 'due', NULL, NULL, false, '2026-12-26 13:21:39.352282+00', '{"of":"due"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 5, '01a2b283-9d82-7195-8000-00e43aea1db2', 'low', NULL, NULL, false, '2026-12-26 13:21:39.714405+00', '{"of":"low"}', NULL, NULL, NULL, 1, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 6, '01a2b283-9d9f-72ce-8000-00ded27509a6', 'expired', NULL, NULL, false, '2026-12-26 13:21:39.743718+00', '{"of":"expired"}', NULL, NULL, NULL, NULL, '2026-12-26 13:21:40.74619+00', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 7, '01a2b283-9dca-7252-8000-00ed0a47e90f', 'lasting', NULL, NULL, false, '2026-12-26 13:21:39.786594+00', '{"of":"lasting"}', NULL, NULL, NULL, NULL, '2026-12-27 13:21:39.788574+00', '{"kind":"café"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 8, '01a2b283-9de8-7397-8000-00b924fa67bc', 'urgent', NULL, NULL, false, '2026-12-26 13:21:39.816919+00', '{"of":"urgent"}', NULL, NULL, NULL, 8, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 9, '01a2b283-9e05-722a-8000-006fec22babb', 'done-ahead', NULL, NULL, false, '2026-12-26 13:21:39.845554+00', '{"of":"done-ahead"}', NULL, NULL, NULL, 9, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 0, '01a2b283-9f6d-721e-8000-00d80adf29d6', 'north-1', NULL, NULL, false, '2026-12-26 13:21:40.205542+00', '{"of":"north-1"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 1, '01a2b283-9f95-711e-8000-008b793570f4', 'south-1', NULL, NULL, false, '2026-12-26 13:21:40.245286+00', '{"of":"south-1"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 2, '01a2b283-9fb7-71f9-8000-00039781cd70', 'north-2', NULL, NULL, false, '2026-12-26 13:21:40.279505+00', '{"of":"north-2"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 3, '01a2b283-9fe4-7225-8000-0098593eecb6', 'south-2', NULL, NULL, false, '2026-12-26 13:21:40.324549+00', '{"of":"south-2"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 4, '01a2b283-a00f-720c-8000-000982386291', 'north-3', NULL, NULL, false, '2026-12-26 13:21:40.367524+00', '{"of":"north-3"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 5, '01a2b283-a02e-71ae-8000-00efae48815b', 'south-3', NULL, NULL, false, '2026-12-26 13:21:40.39843+00', '{"of":"south-3"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 6, '01a2b283-a183-703a-8000-00c5932714bc', 'north-4', NULL, NULL, false, '2026-12-26 13:21:40.739058+00', '{"of":"north-4"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 7, '01a2b283-a1b5-7024-8000-00250c8dfcc4', 'south-4', NULL, NULL, false, '2026-12-26 13:21:40.789036+00', '{"of":"south-4"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (13, 0, '01a2b283-a437-7068-8000-005eb9fbcf22', '01a2b283-a437-7068-8000-005eb9fbcf22', NULL, NULL, false, '2026-12-26 13:21:41.431104+00', '{"of":"once"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (14, 0, '01a2b283-a4d4-70ee-8000-0088a8e16640', 'recorded', NULL, NULL, false, '2026-12-26 13:21:41.588238+00', '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 0, '01a2b283-c720-7001-8000-0096ef53e19d', '01a2b283-c720-7001-8000-0096ef53e19d', NULL, NULL, false, '2026-12-26 13:21:50.368001+00', '"café"', NULL, NULL, NULL, 6, NULL, '{"correlation-id":"c-17","jms-id":"ID:e658afc7-9d57-42b1-aa38-cf4788590c80","jms-priority":"6","jms-properties":"{\"Weight\":{\"long\":\"7\"}}","jms-timestamp":"1798291310247","jms-type":"letter","region":"north","reply-to":"answers"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 1, '01a2b283-c78d-7300-8000-00048f36f15f', '01a2b283-c78d-7300-8000-00048f36f15f', NULL, NULL, false, '2026-12-26 13:21:50.477768+00', '"AQI="', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"bytes","jms-id":"ID:a7e3cd32-df04-4099-a940-e311eed0f2b2","jms-timestamp":"1798291310437"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 2, '01a2b283-c7ba-7199-8000-00ac57cdd586', '01a2b283-c7ba-7199-8000-00ac57cdd586', NULL, NULL, false, '2026-12-26 13:21:50.522409+00', '{"total":{"long":"7"}}', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"map","jms-id":"ID:58ba34c6-8fc2-416e-9fb2-5356b5929c05","jms-timestamp":"1798291310504"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 3, '01a2b283-c81b-7277-8000-00af6847bfbd', '01a2b283-c81b-7277-8000-00af6847bfbd', NULL, NULL, false, '2026-12-26 13:21:50.619631+00', '"rO0ABXNyAA1qYXZhLnRpbWUuU2VylV2EuhsiSLIMAAB4cHcHAwAAB9ABAng="', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"object","jms-id":"ID:fdc419ab-30c5-410c-9099-33d04a5f0533","jms-timestamp":"1798291310602"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 4, '01a2b283-c857-73c9-8000-00eb129c7cb8', '01a2b283-c857-73c9-8000-00eb129c7cb8', NULL, NULL, false, '2026-12-26 13:21:50.679969+00', '[{"char":"97"}]', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"stream","jms-id":"ID:6eb035ef-e890-4a7b-8e0c-d55a784044a3","jms-timestamp":"1798291310648"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (16, 0, '01a2b283-cacd-73d0-8000-00271af7dcdd', '01a2b283-cacd-73d0-8000-00271af7dcdd', NULL, NULL, false, '2026-12-26 13:21:51.309976+00', '"sun"', NULL, NULL, NULL, NULL, NULL, '{"jms-client":"shop","jms-connection":"5e7b0105-cb28-45e4-b30a-72f2b8391979","jms-id":"ID:0c9a321f-1895-49ee-8347-a24a252ece43","jms-timestamp":"1798291311288","region":"south"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (16, 1, '01a2b283-caf9-71a7-8000-00bcf0c84ee1', '01a2b283-caf9-71a7-8000-00bcf0c84ee1', NULL, NULL, false, '2026-12-26 13:21:51.353423+00', '"snow"', NULL, NULL, NULL, NULL, NULL, '{"jms-client":"shop","jms-connection":"5e7b0105-cb28-45e4-b30a-72f2b8391979","jms-id":"ID:a2f42bbf-36a2-4c5c-b28b-e4e86c2b3077","jms-timestamp":"1798291311330","region":"north"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (17, 0, '01a2b283-ce38-7136-8000-003199b33706', 'invoice-1', NULL, NULL, false, '2026-12-26 13:21:52.18431+00', '{"of":"invoice-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (17, 1, '01a2b283-ce4d-723d-8000-005b30ce887e', 'invoice-2', NULL, NULL, false, '2026-12-26 13:21:52.205573+00', '{"of":"invoice-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (17, 2, '01a2b283-ce62-7118-8000-00b76cda2143', 'invoice-3', NULL, NULL, false, '2026-12-26 13:21:52.22628+00', '{"of":"invoice-3"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (18, 0, '01a2b283-ce7b-725b-8000-00e518b63619', 'task-1', NULL, NULL, false, '2026-12-26 13:21:52.251603+00', '{"of":"task-1"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (18, 1, '01a2b283-cecf-717d-8000-00c0baf4385d', 'task-2', NULL, NULL, false, '2026-12-26 13:21:52.335381+00', '{"of":"task-2"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (19, 0, '01a2b283-cf08-729d-8000-00c5e43e0cd8', 'only', NULL, NULL, false, '2026-12-26 13:21:52.392669+00', '{"of":"only"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (20, 0, '01a2b284-e6d5-72b3-8000-0036fa15e75c', '01a2b284-e6d5-72b3-8000-0036fa15e75c', NULL, NULL, false, '2026-12-26 13:23:04.021691+00', '{"of":"first"}', NULL, NULL, NULL, 7, NULL, '{"from":"detour"}', NULL, NULL);
INSERT INTO lockstep.message VALUES (20, 1, '01a2b284-e71c-721e-8000-00eeb8253908', '01a2b284-e71c-721e-8000-00eeb8253908', NULL, NULL, false, '2026-12-26 13:23:04.092542+00', '{"of":"second"}', NULL, NULL, NULL, 7, NULL, '{"from":"detour"}', NULL, NULL);
INSERT INTO lockstep.message_archive OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'archived', 'p', 1, 0, '__QUEUE_MODE__', '01a2b283-9095-7047-8000-00661ef332a8', 'archived-1', NULL, NULL, false, '{"of":"archived-1","text":"café"}', '2026-12-26 13:21:36.405071+00', '2026-12-26 13:21:36.820622+00', NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 1, 4, 'e32f277d-bccf-7cd4-8000-000000000008', '2026-12-26 14:11:39.388529+00', 1, 0, true, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 3, 4, NULL, '2026-12-26 14:13:42.156837+00', 1, 1, true, NULL, 'no printer', NULL, '2026-12-26 13:21:39.641837+00');
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 5, 1, NULL, '2026-12-26 13:21:39.714405+00', 0, 0, false, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 8, 8, NULL, '2026-12-26 13:21:39.816919+00', 0, 0, false, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 4, 4, NULL, '2026-12-26 13:21:40.032743+00', 1, 1, true, NULL, 'no printer', NULL, '2026-12-26 13:21:40.032743+00');
INSERT INTO lockstep.open_message VALUES (18, '__QUEUE_MODE__', 1, 4, 'ddd09313-eada-7100-8000-000000000012', '2026-12-26 14:11:53.028641+00', 1, 0, false, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (1, 1, 'p', 1, 0, '2026-12-26 13:21:36.405071+00', 44, 0, '2026-12-26 13:21:36.402381+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (8, 11, 'Default', 10, 0, '2026-12-26 13:21:39.845554+00', 39, 0, '2026-12-26 13:21:38.927682+00', 12, 0, 8, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (2, 2, 'read', 2, 0, '2026-12-26 13:21:36.613686+00', 36, 0, '2026-12-26 13:21:36.49539+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (3, 2, 'failing', 2, 0, '2026-12-26 13:21:36.772227+00', 42, 0, '2026-12-26 13:21:36.691053+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (9, 14, 'Default', 0, 0, '1970-01-01 00:00:00+00', 0, 0, '2026-12-26 13:21:40.146028+00', 1, 0, 0, true, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (4, 2, 'dead', 2, 0, '2026-12-26 13:21:36.932582+00', 36, 0, '2026-12-26 13:21:36.852238+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (5, 2, 'leased', 2, 0, '2026-12-26 13:21:37.037173+00', 40, 0, '2026-12-26 13:21:36.996828+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (6, 3, 'p', 1, 0, '2026-12-26 13:21:38.098395+00', 135, 0, '2026-12-26 13:21:38.096916+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (7, 10, 'read', 1, 0, '2026-12-26 13:21:38.154979+00', 42, 0, '2026-12-26 13:21:38.154646+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (11, 20, 'Default', 1, 1, '2026-12-26 13:21:41.049802+00', 23, 0, '2026-12-26 13:21:41.04861+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (15, 26, 'Default', 5, 0, '2026-12-26 13:21:50.679969+00', 241, 0, '2026-12-26 13:21:50.362503+00', 5, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (10, 16, 'Default', 8, 0, '2026-12-26 13:21:40.789036+00', 41, 0, '2026-12-26 13:21:40.205217+00', 8, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (12, 23, 'Default', 1, 1, '2026-12-26 13:21:41.294108+00', 21, 0, '2026-12-26 13:21:41.293836+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (13, 24, 'Default', 1, 0, '2026-12-26 13:21:41.431104+00', 13, 0, '2026-12-26 13:21:41.429605+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (14, 25, 'Default', 1, 0, '2026-12-26 13:21:41.588238+00', 9, 0, '2026-12-26 13:21:41.587321+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (16, 28, 'Default', 2, 0, '2026-12-26 13:21:51.353423+00', 183, 0, '2026-12-26 13:21:51.309009+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (17, 31, 'Default', 3, 0, '2026-12-26 13:21:52.22628+00', 27, 0, '2026-12-26 13:21:52.184026+00', 3, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (18, 32, 'Default', 2, 0, '2026-12-26 13:21:52.335381+00', 21, 0, '2026-12-26 13:21:52.250892+00', 2, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (19, 34, 'Default', 1, 0, '2026-12-26 13:21:52.392669+00', 17, 0, '2026-12-26 13:21:52.392407+00', 1, 0, 0, false, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (20, 33, 'Default', 2, 0, '2026-12-26 13:23:04.092542+00', 32, 0, '2026-12-26 13:23:04.020631+00', 2, 0, 0, false, 0);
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
INSERT INTO lockstep.pause OVERRIDING SYSTEM VALUE VALUES (1, 1, NULL, NULL, NULL, 'the bank is closed', NULL, '2026-12-26 13:21:38.539836+00');
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (1, '036442bf-0c56-4812-bef7-cd24e661e58c', '00000000-0000-0000-0000-000000000001', 'archived', 'archived', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:27.405118+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (2, '63b7a392-c95a-431b-b377-5923338d38c7', '00000000-0000-0000-0000-000000000001', 'orders', '', '', 3000, 2, true, true, 3600, 0, 0, true, 86400, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:35.919734+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (3, '8ed5dbbd-2fbe-4c4d-a640-b76b10bb40ad', '00000000-0000-0000-0000-000000000001', 'secrets', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:36.224035+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (10, 'ca46c9bb-45c7-4e0f-96f6-d2f50d263570', '00000000-0000-0000-0000-000000000002', 'orders', 'orders', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:38.154337+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (11, 'd5f3df33-7074-4dc6-ac0e-4ccc66a735c7', '00000000-0000-0000-0000-000000000001', 'jobs', '', '', 3000, 1, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:38.82823+00', false, '{"initialMs":3000000,"factor":2.0,"maxMs":3600000,"jitter":0.1}', 1000, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (14, 'ae2fa35f-b680-439a-a6c9-45baa2af9152', '00000000-0000-0000-0000-000000000001', 'later', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:40.077495+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (16, 'b2fe24b0-4e99-44eb-adda-16442fa53c0f', '00000000-0000-0000-0000-000000000001', 'parcels', 'parcels', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:40.204958+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (18, 'e6bd6597-b2bd-4f63-9735-0cf206b2717c', '00000000-0000-0000-0000-000000000001', 'replies', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:40.863365+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (20, 'f1af422b-df02-49d1-a280-ca91e800c0cb', '00000000-0000-0000-0000-000000000001', 'brief', '', '', 300, 3, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:40.950231+00', true, NULL, 0, false);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (23, '65eadce0-56dc-403f-9201-b2aad63f4777', '00000000-0000-0000-0000-000000000001', 'emptied', 'emptied', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:41.293609+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (24, '032e2449-093f-4e2d-854e-e413dcad75b9', '00000000-0000-0000-0000-000000000001', 'once', 'once', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:41.428856+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (25, '19ad445e-d9ab-4720-9c46-1b1243cf2692', '00000000-0000-0000-0000-000000000001', 'receipts', 'receipts', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:41.587109+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (26, '86d3553c-a2f0-4af6-8c7b-c75676342ce8', '00000000-0000-0000-0000-000000000001', 'letters', '', '', 30, 9, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:50.082395+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (28, '275f0b21-f578-4dea-927b-8d0f94f2acb0', '00000000-0000-0000-0000-000000000001', 'topic.news', '', '', 30, 9, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:50.862034+00', false, NULL, 0, false);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (31, '64b1c121-816c-459c-b79f-b0382012d838', '00000000-0000-0000-0000-000000000001', 'invoices', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:51.95512+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (32, 'f7dab8c5-81a8-47ea-946e-f1e8a7670715', '00000000-0000-0000-0000-000000000001', 'tasks', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:52.051877+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (33, 'f7171a20-86b1-4e3e-b918-82a107c3f8c2', '00000000-0000-0000-0000-000000000001', 'crowded', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:52.101823+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (34, '9b069430-fd12-4c4b-bcb6-400340dbc2a3', '00000000-0000-0000-0000-000000000001', 'full', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 13:21:52.142508+00', true, NULL, 1, true);
INSERT INTO lockstep.queue_sample VALUES (1, '2026-12-26 13:22:00+00', 1, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (2, '2026-12-26 13:22:00+00', 8, 2, 0);
INSERT INTO lockstep.queue_sample VALUES (3, '2026-12-26 13:22:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (10, '2026-12-26 13:22:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (11, '2026-12-26 13:22:00+00', 10, 3, 0);
INSERT INTO lockstep.queue_sample VALUES (14, '2026-12-26 13:22:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (16, '2026-12-26 13:22:00+00', 8, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (18, '2026-12-26 13:22:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (20, '2026-12-26 13:22:00+00', 1, 1, 1);
INSERT INTO lockstep.queue_sample VALUES (23, '2026-12-26 13:22:00+00', 1, 0, 1);
INSERT INTO lockstep.queue_sample VALUES (24, '2026-12-26 13:22:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (25, '2026-12-26 13:22:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (26, '2026-12-26 13:22:00+00', 5, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (28, '2026-12-26 13:22:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (31, '2026-12-26 13:22:00+00', 3, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (32, '2026-12-26 13:22:00+00', 2, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (33, '2026-12-26 13:22:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (34, '2026-12-26 13:22:00+00', 1, 0, 0);
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:41.620599+00', NULL, NULL, NULL, '[{"type":"push","queue":"receipts","partition":"Default","transactionId":"recorded"}]', '{-6174466799220683109}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:50.379649+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2b283-c720-7001-8000-0096ef53e19d"}]', '{-6712063055841404140}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (3, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:50.485687+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2b283-c78d-7300-8000-00048f36f15f"}]', '{-5900677994852230459}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (4, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:50.537071+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2b283-c7ba-7199-8000-00ac57cdd586"}]', '{-5216721327203734438}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (5, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:50.628805+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2b283-c81b-7277-8000-00af6847bfbd"}]', '{-8238801723107757109}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (6, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:50.687508+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2b283-c857-73c9-8000-00eb129c7cb8"}]', '{-6858088041133143242}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (7, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:50.927854+00', NULL, NULL, NULL, '[{"type":"kv","operation":"putIfAbsent","ns":"jms.consumers","key":"7ddd83d2-ceb7-40a4-ac8b-157b80e2f5e3"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (8, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:51.123331+00', NULL, NULL, NULL, '[{"type":"kv","operation":"put","ns":"jms.durable","key":"shop:north"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (9, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:51.27282+00', NULL, NULL, NULL, '[{"type":"kv","operation":"delete","ns":"jms.consumers","key":"7ddd83d2-ceb7-40a4-ac8b-157b80e2f5e3"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (10, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:51.315561+00', NULL, NULL, NULL, '[{"type":"push","queue":"topic.news","partition":"Default","transactionId":"01a2b283-cacd-73d0-8000-00271af7dcdd"}]', '{-6010720449738645875}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (11, '00000000-0000-0000-0000-000000000001', '2026-12-26 13:21:51.36263+00', NULL, NULL, NULL, '[{"type":"push","queue":"topic.news","partition":"Default","transactionId":"01a2b283-caf9-71a7-8000-00bcf0c84ee1"}]', '{-5341967610145120097}');
INSERT INTO lockstep.removed_message VALUES (11, 0, '01a2b283-a2b9-7322-8000-00f906e0858e', 'removed', '2026-12-26 13:21:41.049802+00', '2026-12-26 14:21:41.049802+00');
INSERT INTO lockstep.removed_message VALUES (12, 0, '01a2b283-a3ae-706c-8000-0079ac4c39d3', 'purged', '2026-12-26 13:21:41.294108+00', '2026-12-26 14:21:41.294108+00');
INSERT INTO lockstep.retention_due VALUES (2, '2026-12-27 13:21:36.500326+00', 0);
INSERT INTO lockstep.retention_due VALUES (3, '2026-12-27 13:21:36.70436+00', 0);
INSERT INTO lockstep.retention_due VALUES (4, '2026-12-27 13:21:36.8628+00', 0);
INSERT INTO lockstep.retention_due VALUES (5, '2026-12-27 13:21:37.004259+00', 0);
INSERT INTO lockstep.retention_due VALUES (15, '2026-12-26 13:23:13.181446+00', 0);
INSERT INTO lockstep.retention_due VALUES (16, '2026-12-26 13:23:13.063699+00', 0);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'nightly', '30 2 * * *', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2026-12-27 02:30:00+00', '2026-12-27 02:30:00+00', NULL, NULL, 0, NULL, '2026-12-26 13:21:38.390313+00', '2026-12-26 13:21:38.390313+00', NULL);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'yearly', '@yearly', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2027-01-01 00:00:00+00', '2027-01-01 00:00:00+00', NULL, NULL, 0, NULL, '2026-12-26 13:21:41.743303+00', '2026-12-26 13:21:41.743303+00', '{"from":"schedule"}');
INSERT INTO lockstep.storage_sample VALUES ('2026-12-26 13:21:23.334505+00', 1048576);
INSERT INTO lockstep.stream_query VALUES ('6df6da71-89af-4fce-a4f5-ae52b376abdf', '00000000-0000-0000-0000-000000000001', 'sums', 'orders', NULL, 'sum-v1', '2026-12-26 13:21:38.7689+00', '2026-12-26 13:21:38.7689+00');
INSERT INTO lockstep.system_switch VALUES ('pop_maintenance', false, '2026-12-26 13:21:18.372439+00');
INSERT INTO lockstep.system_switch VALUES ('kv', true, '2026-12-26 13:21:18.372454+00');
INSERT INTO lockstep.system_switch VALUES ('timers_schedule', true, '2026-12-26 13:21:18.372458+00');
INSERT INTO lockstep.system_switch VALUES ('older_nodes', false, '2026-12-26 13:21:18.718698+00');
INSERT INTO lockstep.system_switch VALUES ('format_3_nodes', false, '2026-12-26 13:21:20.393368+00');
INSERT INTO lockstep.system_switch VALUES ('timers_fire', false, '2026-12-26 13:21:53.359824+00');
INSERT INTO lockstep.system_switch VALUES ('push_maintenance', true, '2026-12-26 13:21:53.60705+00');
INSERT INTO lockstep.system_switch VALUES ('record_steps', false, '2026-12-26 13:23:03.878344+00');
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'reminders', 'call', 'Default', '2026-12-27 13:21:41.698916+00', '2026-12-27 13:21:41.698916+00', 'call', '01a2b7aa-014d-7861-ae86-3336c9c9da1d', '\x31', false, NULL, 0, NULL, '2026-12-26 13:21:41.698916+00', '2026-12-26 13:21:41.698916+00', '{"from":"timer"}');
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'secrets', 'due', 'p', '2026-12-26 13:21:54.410062+00', '2026-12-26 13:21:54.410062+00', 'due', '01a2b283-d6ea-7c1c-a00a-6654a0ce9dad', '\x7b22656e63727970746564223a2255796b446633553931734d4f56754d514736527a466d734c66316367664772684a2b6948222c226976223a224c533033373263643665383453435233625965466b4a476c51516264222c2261757468546167223a2232313761634155543731374e4c5a42664e51435756673d3d227d', true, NULL, 0, NULL, '2026-12-26 13:21:53.410062+00', '2026-12-26 13:21:53.410062+00', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'orders', 'tomorrow', 'p', '2026-12-27 13:21:53.555394+00', '2026-12-27 13:21:53.555394+00', 'tomorrow', '01a2b7aa-2f94-7cb4-b587-4a842ab93ee3', '\x7b226f66223a22746f6d6f72726f77222c2274657874223a22636166c3a9227d', false, NULL, 0, NULL, '2026-12-26 13:21:53.555394+00', '2026-12-26 13:21:53.555394+00', NULL);
INSERT INTO lockstep.trace VALUES ('01a2b283-957e-71e2-957a-24c2cb958a9d', '00000000-0000-0000-0000-000000000001', 2, 'read-1', NULL, NULL, 'info', NULL, '{checkout}', '{"step":"charged"}', '2026-12-26 13:21:37.666178+00');
INSERT INTO lockstep.trace_name VALUES ('00000000-0000-0000-0000-000000000001', 'checkout', '2026-12-26 13:21:37.666178+00', '01a2b283-957e-71e2-957a-24c2cb958a9d', 6517290835778527872);
INSERT INTO lockstep.worker_node VALUES ('vm-420dab20', '[{"queue":"archived","consumerGroup":"__QUEUE_MODE__","handler":"WriteBeans$Archiver","mode":"transactional","concurrency":1,"started":true,"running":0,"messages":[],"handled":1,"failed":0,"lastFailure":null,"advice":null}]', '2026-12-26 13:22:57.348668+00', '[]');
INSERT INTO public.receipt VALUES ('invoices-1', '845953e5-0ba6-88ee-8000-000000000011.17.-1.0.133.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('invoices-2', '845953e5-0ba6-88ee-8000-000000000011.17.0.1.157.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('invoices-3', '845953e5-0ba6-88ee-8000-000000000011.17.1.2.181.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('tasks-1', 'ddd09313-eada-7100-8000-000000000012.18.-1.0.140.__QUEUE_MODE__');
INSERT INTO public.receipt VALUES ('tasks-2', 'ddd09313-eada-7100-8000-000000000012.18.-1.1.153.__QUEUE_MODE__');
SELECT pg_catalog.setval('lockstep.audit_entry_id_seq', 18, true);
SELECT pg_catalog.setval('lockstep.buffered_message_id_seq', 2, true);
SELECT pg_catalog.setval('lockstep.intake_id_seq', 9, true);
SELECT pg_catalog.setval('lockstep.kv_version', 6, true);
SELECT pg_catalog.setval('lockstep.message_archive_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.partition_id_seq', 20, true);
SELECT pg_catalog.setval('lockstep.pause_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.queue_id_seq', 40, true);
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
    ADD CONSTRAINT intake_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.intake_refusal
    ADD CONSTRAINT intake_refusal_pkey PRIMARY KEY (queue_id);
ALTER TABLE ONLY lockstep.kept_response
    ADD CONSTRAINT kept_response_pkey PRIMARY KEY (tenant, key);
ALTER TABLE ONLY lockstep.kv
    ADD CONSTRAINT kv_pkey PRIMARY KEY (tenant, namespace, key);
ALTER TABLE ONLY lockstep.lifetime
    ADD CONSTRAINT lifetime_pkey PRIMARY KEY (queue_id, name);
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
CREATE INDEX buffered_message_partition ON lockstep.buffered_message USING btree (tenant, queue_name, partition_name, id);
CREATE INDEX buffered_message_tenant ON lockstep.buffered_message USING btree (((tenant)::text), id);
CREATE INDEX consumer_group_name ON lockstep.consumer_group USING btree (name, queue_id);
CREATE INDEX cursor_of_group ON lockstep.cursor USING btree (partition_id, consumer_group, era);
CREATE INDEX dead_letter_failed ON lockstep.dead_letter USING btree (failed_at DESC, id DESC);
CREATE UNIQUE INDEX dead_letter_message ON lockstep.dead_letter USING btree (partition_id, message_offset, consumer_group) WHERE (message_offset >= 0);
CREATE INDEX dead_letter_newest ON lockstep.dead_letter USING btree (queue_id, failed_at DESC, id DESC);
CREATE INDEX dead_letter_of_timer ON lockstep.dead_letter USING btree (partition_id) WHERE (message_offset < 0);
CREATE INDEX dead_letter_transaction ON lockstep.dead_letter USING btree (((partition_id + 0)), hashtextextended(transaction_id, (0)::bigint));
CREATE INDEX delayed_message_due ON lockstep.delayed_message USING btree ((due_at AT TIME ZONE 'UTC'::text));
CREATE UNIQUE INDEX delayed_message_key ON lockstep.delayed_message USING btree (message_id);
CREATE INDEX delayed_message_transaction_id ON lockstep.delayed_message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
CREATE INDEX delivery_limit_of_queue ON lockstep.delivery_limit USING btree (queue_id, consumer_group, limit_key, era);
CREATE INDEX flyway_schema_history_s_idx ON lockstep.flyway_schema_history USING btree (success);
CREATE INDEX groupless_queue_id ON lockstep.groupless_queue USING btree (queue_id);
CREATE INDEX intake_writer ON lockstep.intake USING btree (writer);
CREATE INDEX kept_response_expiry ON lockstep.kept_response USING btree (expires_at);
CREATE INDEX kv_expiry ON lockstep.kv USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX message_archive_age ON lockstep.message_archive USING btree (archived_at);
CREATE INDEX message_archive_queue ON lockstep.message_archive USING btree (tenant, queue_name, archived_at);
CREATE INDEX message_transaction_id ON lockstep.message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
CREATE INDEX open_message_due ON lockstep.open_message USING btree (((partition_id + 0)), ((consumer_group || ''::text)), (
CASE
    WHEN (lease_id IS NULL) THEN (priority)::integer
    ELSE 10
END), due_at, ((message_offset + 0)));
CREATE INDEX open_message_lease ON lockstep.open_message USING btree (uuid_hash(lease_id)) WHERE (uuid_hash(lease_id) IS NOT NULL);
CREATE INDEX partition_id ON lockstep.partition USING btree (id, era);
CREATE INDEX partition_name ON lockstep.partition USING btree (queue_id, name, era);
CREATE INDEX queue_sample_age ON lockstep.queue_sample USING btree (sampled_at);
CREATE INDEX queue_temporary ON lockstep.queue USING btree (id) WHERE (name ~ '^(topic[.])?temporary[.]lockstep[.][0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'::text);
CREATE INDEX recorded_step_link ON lockstep.recorded_step USING gin (links);
CREATE INDEX recorded_step_tenant ON lockstep.recorded_step USING btree (tenant, id);
CREATE INDEX removed_message_due ON lockstep.removed_message USING btree (due_at);
CREATE INDEX removed_message_transaction_id ON lockstep.removed_message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
CREATE INDEX retention_due_at ON lockstep.retention_due USING btree (due_at);
CREATE INDEX schedule_due ON lockstep.schedule USING btree (due_at);
CREATE INDEX stream_state_partition ON lockstep.stream_state USING btree (((partition_id + 0)));
CREATE INDEX timer_due ON lockstep.timer USING btree (due_at);
CREATE INDEX timer_due_of_tenant ON lockstep.timer USING btree (((tenant)::text), due_at);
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
