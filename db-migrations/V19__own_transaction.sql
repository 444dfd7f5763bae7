-- Pushes and acks in the transaction of any program that is connected to this database (docs/own-transaction.md).

-- What such transactions have committed, until a node appends it. The sequence must keep "cache 1": its order is the order of the pushes.
create table ${schema}.intake (
    id bigint generated always as identity primary key,
    -- the transaction that wrote the row
    writer xid8 not null default pg_current_xact_id(),
    queue_id bigint not null,
    partition_name text collate "C",
    transaction_id text,
    -- null if the row only tells the nodes of an ack
    payload text,
    options jsonb,
    producer text,
    pushed_at timestamptz not null default statement_timestamp(),
    acked_partition bigint,
    acked_group text
) with (autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_threshold = 500, vacuum_truncate = false);

create index intake_writer on ${schema}.intake (writer);

-- The limits of the node that has started last.
create table ${schema}.intake_limit (
    id boolean primary key check (id),
    payload_bytes bigint not null,
    headers bigint not null,
    header_bytes bigint not null
);

insert into ${schema}.intake_limit values (true, 1048576, 64, 8192);

-- The row of a dump replaces this one.
create function ${schema}.replace_intake_limit() returns trigger
language plpgsql as $$
begin
    delete from ${schema}.intake_limit where id = new.id;
    return new;
end $$;

create trigger intake_limit_is_replaced before insert on ${schema}.intake_limit
    for each row execute function ${schema}.replace_intake_limit();

-- Has a row for each queue that has reached its maxBacklog, and one for the queue 0 while the storage is full. The nodes keep them.
create table ${schema}.intake_refusal (
    queue_id bigint primary key,
    reason text not null
);

-- What is wrong with the options of a push, or null.
create function ${schema}.options_fault(options jsonb, max_headers bigint, max_header_bytes bigint) returns text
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
end $$;

-- What the type json takes and a push refuses, or null. The body of a push has three of its 1000 levels around the payload.
create function ${schema}.payload_fault(payload text) returns text
language plpgsql immutable as $$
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

-- The signatures of push and ack never change, because that would drop the grants of their users.
create function ${schema}.push(queue text, payload anycompatible, partition text default null, transaction_id text default null,
    options jsonb default null) returns void
language plpgsql security definer set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off as $$
#variable_conflict use_variable
declare
    body text := payload::text;
    partition_name text := coalesce(nullif(partition, ''), 'Default');
    acked text := coalesce(current_setting('lockstep.acked_queues', true), '');
    target record;
    fault text;
    checked json;
begin
    if exists (select from pg_trigger t where t.tgrelid = '${schema}.intake'::regclass and t.tgfoid::regproc::text like '%citus%') then
        raise exception 'pushes and acks in SQL do not work in a schema that Citus distributes' using errcode = '0A000';
    end if;
    select q.id, q.encryption_enabled, l.payload_bytes, l.headers, l.header_bytes,
        -- consumers must go on, or nothing could be deleted
        coalesce((select r.reason from ${schema}.intake_refusal r where r.queue_id = 0 and acked = ''),
            (select r.reason from ${schema}.intake_refusal r
             where r.queue_id = q.id and q.max_backlog > 0 and strpos(acked, '<' || q.id || '>') = 0)) as refusal
    into target
    from (select) one
    left join ${schema}.queue q on q.tenant = '00000000-0000-0000-0000-000000000001' and q.name = queue
    left join ${schema}.intake_limit l on l.id;
    fault := case
        when coalesce(queue, '') = '' then 'queue is required'
        when body is null then 'payload is required; the JSON value null is written ''null'''
        when octet_length(queue) + octet_length(partition_name) > 411 then 'the names of a queue and its partition take more than 411 bytes'
        when octet_length(transaction_id) > 65535 then 'transaction_id has more than 65535 bytes'
        when octet_length(body) > target.payload_bytes then format('the payload has more than %s bytes', target.payload_bytes)
        when octet_length(body) > 1994 or strpos(body, E'\\u') > 0 then ${schema}.payload_fault(body) end;
    if fault is null and options <> 'null' then
        fault := ${schema}.options_fault(options, target.headers, target.header_bytes);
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
    insert into ${schema}.intake (queue_id, partition_name, transaction_id, payload, options, producer)
    values (target.id, partition_name, transaction_id, body, nullif(options, 'null'), session_user);
end $$;

-- Completes one message. A receipt has the token of the lease, the partition, the offset before the message in the lease or -1, the offset,
-- a check number and the group. The row of the lease gets the strongest lock, by which other calls know that it may be held for long.
create function ${schema}.ack(receipt text) returns void
language plpgsql security definer set search_path = pg_catalog, pg_temp set enable_seqscan = off set enable_bitmapscan = off set jit = off
as $$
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
    if exists (select from pg_trigger t where t.tgrelid = '${schema}.intake'::regclass and t.tgfoid::regproc::text like '%citus%') then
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
    from ${schema}.queue q
    where q.id = (select p.queue_id from ${schema}.partition p where p.id = in_partition order by p.era desc limit 1)
        and q.tenant = '00000000-0000-0000-0000-000000000001';
    -- a token of version 7 was given for open messages; any other goes to them if its queue becomes a work queue
    if in_queue is not null and substr(receipt, 15, 1) <> '7' then
        select c.ctid as place, c.committed, c.lease_start, c.lease_end, c.lease_until, c.lease_matches into held
        from ${schema}.cursor c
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
            update ${schema}.cursor c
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
        delete from ${schema}.open_message o
        where o.partition_id = in_partition and o.consumer_group = in_group and o.message_offset = in_offset and o.lease_id = token
        returning o.due_at into until;
    end if;
    -- The clock is read once the row is locked. From here on the lock keeps the message, whatever the lease says.
    if until is null or until <= clock_timestamp() then
        raise exception 'the lease is lost or has expired, or the message is settled' using errcode = 'LK002';
    end if;
    insert into ${schema}.intake (queue_id, acked_partition, acked_group) values (in_queue, in_partition, in_group);
    if strpos(acked, '<' || in_queue || '>') = 0 then
        acked := set_config('lockstep.acked_queues', acked || '<' || in_queue || '>', true);
    end if;
end $$;

revoke all on function ${schema}.push, ${schema}.ack from public;
