-- PL/pgSQL prepares each expression and statement that it reaches anew in each transaction. So these functions reach few of them in the
-- usual case, and call other functions for the rest. PostgreSQL inlines those in the language sql. No table is locked.

-- Whether the arguments of a push are certainly valid, apart from the limits of the nodes and the syntax of JSON. A body of one byte
-- may stand for a boolean, and 7 bytes are left for the partition Default.
create function ${schema}.is_plain_push(queue text, body text, partition text, transaction_id text) returns boolean
language sql stable as $$
    select queue <> '' and octet_length(body) between 2 and 1994 and strpos(body, E'\\u') = 0
        and octet_length(concat(queue, partition, transaction_id)) <= 404
$$;

-- The id of the queue if it certainly accepts such a push. Otherwise there is no row, and accepting_queue decides.
-- As there, the permission is checked first.
create function ${schema}.queue_for_plain_push(queue text, options jsonb) returns setof bigint
language sql stable as $$
    select q.id from ${schema}.queue q
    where q.tenant = '00000000-0000-0000-0000-000000000001' and q.name = queue and not q.encryption_enabled
        and (q.xmax = '0' or current_setting('transaction_isolation') = 'read committed')
        and not exists (select from ${schema}.intake_refusal)
        and (select (l.public_writes or ${schema}.require_right('write-only', queue) is not null) and l.payload_bytes >= 1994
                 and (options is null or ${schema}.options_fault(options, l.headers, l.header_bytes) is null)
             from ${schema}.intake_limit l)
$$;

-- Pushes in one statement, in the order of the array's columns. Its five rows are the arguments of push. The client library sends it
-- as the payload of a push without a queue, so that a role needs no further grant.
create function ${schema}.push_batch(batch text[]) returns void
language plpgsql as $$
begin
    insert into ${schema}.intake (queue_id, partition_name, transaction_id, payload, options, producer)
    select coalesce(
            -- one look-up serves all that are like the first
            case when a.queue = batch[1][1] and a.options is not distinct from batch[5][1]::jsonb
                    and ${schema}.is_plain_push(a.queue, a.body, a.partition, a.transaction_id)
                then (select id from ${schema}.queue_for_plain_push(batch[1][1], batch[5][1]::jsonb) id) end,
            ${schema}.accepting_queue(a.queue, a.body, a.partition, a.transaction_id, a.options, true)),
        a.partition, a.transaction_id, a.body::json::text, nullif(a.options, 'null'), session_user
    from (select batch[1][i], batch[2][i], coalesce(nullif(batch[3][i], ''), 'Default'), batch[4][i], batch[5][i]::jsonb
          from generate_subscripts(batch, 2) i offset 0) a (queue, body, partition, transaction_id, options);
end $$;

create or replace function ${schema}.push(queue text, payload anycompatible, partition text default null, transaction_id text default null,
    options jsonb default null) returns void
language plpgsql security definer
set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off set plan_cache_mode = force_generic_plan as $$
#variable_conflict use_variable
declare
    -- Like payload_text, concat runs no cast of the caller's. The two differ only for null and for booleans.
    body text := case when queue is not null then concat(payload) end;
    queue_id bigint;
begin
    if ${schema}.is_plain_push(queue, body, partition, transaction_id) and current_setting('citus.version', true) is null then
        insert into ${schema}.intake (queue_id, partition_name, transaction_id, payload, options, producer)
        select id, coalesce(nullif(partition, ''), 'Default'), transaction_id, body, options, session_user
        from ${schema}.queue_for_plain_push(queue, options) id;
        -- the cast raises the error for a payload that is no JSON
        if found and body::json is not null then
            return;
        end if;
    elsif body is null or octet_length(body) < 2 then
        if queue is null and pg_typeof(payload) = 'text[]'::regtype then
            if array_ndims(payload) = 2 and array_length(payload, 1) = 5 then
                if current_setting('citus.version', true) is not null then
                    perform ${schema}.refuse_if_distributed();
                end if;
                body := ${schema}.push_batch(payload);
                return;
            end if;
        end if;
        body := ${schema}.payload_text(payload);
    end if;
    partition := coalesce(nullif(partition, ''), 'Default');
    queue_id := ${schema}.accepting_queue(queue, body, partition, transaction_id, options, true);
    insert into ${schema}.intake (queue_id, partition_name, transaction_id, payload, options, producer)
    values (queue_id, partition, transaction_id, body, nullif(options, 'null'), session_user);
end $$;

-- Completes messages that a cursor has leased. Returns how many of them can be completed, and writes only if that is all of them.
-- Returns null if the cursor does not have this lease.
create function ${schema}.complete_in_order(token uuid, in_partition bigint, in_group text, previous bigint[], offsets bigint[])
returns int language plpgsql as $$
declare
    held record;
    keeps_lease boolean;
    settled int := 0;
begin
    select c.ctid as place, c.xmin as writer, c.committed, c.total_consumed, c.attempt_offset, c.lease_start, c.lease_end, c.lease_until,
        c.lease_matches
    into held
    from ${schema}.cursor c
    where c.partition_id = in_partition and c.consumer_group = in_group and c.lease_id = token
    order by c.era desc limit 1
    for update;
    if (held.lease_until > clock_timestamp()) is not true then
        if held.lease_until is null then
            return null;
        -- After an earlier ack of this transaction, nobody could extend the lease or take it over. A writer that is still running and
        -- whose row is visible is a subtransaction of this one.
        elsif held.writer <> pg_current_xact_id()::xid and not ${schema}.is_held_by(held.writer) then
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
    return settled;
end $$;

-- Completes messages of one lease and partition, in the order of the offsets. previous has the offset before each in the lease, or -1.
-- The row of the lease gets the strongest lock, by which other calls know that it may be held for long.
-- The queue is looked up because the caller could forge it in a receipt: tenant, permission, gate and maxBacklog depend on it.
create or replace function ${schema}.complete_leased(token uuid, in_partition bigint, in_group text, previous bigint[], offsets bigint[])
returns void language plpgsql as $$
declare
    in_queue bigint;
    settled int;
    message bigint;
    is_live boolean;
    acked text;
begin
    select q.id, pg_advisory_xact_lock_shared(${schema}.ack_gate(q.name, null)),
        pg_advisory_xact_lock_shared(${schema}.ack_gate(null, in_group)), pg_advisory_xact_lock_shared(${schema}.ack_gate(q.name, in_group))
    into in_queue
    from ${schema}.queue q
    where q.id = (select p.queue_id from ${schema}.partition p where p.id = in_partition order by p.era desc limit 1)
        -- with =, a plan that was made for few queues could read all those of the tenant
        and q.tenant is not distinct from '00000000-0000-0000-0000-000000000001';
    -- a token of version 7 was given for open messages; any other goes to them if its queue becomes a work queue
    settled := case when not found then 0
        when get_byte(uuid_send(token), 6) >> 4 <> 7 then ${schema}.complete_in_order(token, in_partition, in_group, previous, offsets) end;
    if settled is null then
        foreach message in array offsets loop
            -- The clock is read once the row is locked. From here on the lock keeps the message, whatever the lease says.
            delete from ${schema}.open_message o
            where o.partition_id = in_partition and o.consumer_group = in_group and o.message_offset = message and o.lease_id = token
            returning o.due_at > clock_timestamp() into is_live;
            if is_live is not true then
                perform ${schema}.refuse_lost_lease(in_partition, message);
            end if;
        end loop;
    elsif settled < cardinality(offsets) then
        perform ${schema}.refuse_lost_lease(in_partition, offsets[settled + 1]);
    end if;
    -- by this row a node counts the acks that have committed, and wakes waiting pops
    insert into ${schema}.intake (queue_id, acked_partition, acked_group, acks)
    select in_queue, in_partition, in_group, cardinality(offsets) from ${schema}.intake_limit l where l.public_consumes;
    if not found then
        -- Only now, because the error names the queue: a receipt that is made up must not get that far. The error undoes the ack.
        perform ${schema}.require_right('consume', (select q.name from ${schema}.queue q where q.id = in_queue));
        insert into ${schema}.intake (queue_id, acked_partition, acked_group, acks)
        values (in_queue, in_partition, in_group, cardinality(offsets));
    end if;
    acked := set_config('lockstep.acked_queues',
        concat(replace(current_setting('lockstep.acked_queues', true), concat('<', in_queue, '>'), ''), '<', in_queue, '>'), true);
end $$;

create function ${schema}.refuse_lost_lease(in_partition bigint, in_offset bigint) returns void
language plpgsql as $$
begin
    raise exception 'the lease is lost or has expired, or the message is settled' using errcode = 'LK002',
        detail = format('It is the message at the offset %s of the partition %s.', in_offset, in_partition);
end $$;

-- Whether these are the parts of a receipt: the token of the lease, the partition, the offset before the message in the lease or -1, the
-- offset, a check number and the group. Raises a data exception if one is malformed.
create function ${schema}.is_receipt(part text[]) returns boolean
language sql stable as $$
    select part[6] is not null and part[1]::uuid is not null
        and part[5]::bigint = (7 * (part[2]::bigint % 9973) + 11 * ((part[3]::bigint + 1) % 9973) + 13 * (part[4]::bigint % 9973)
            + octet_length(array_to_string(part[6:], '.'))) % 9973
$$;

-- What ack does with anything but a single, whole receipt.
create function ${schema}.ack_batch(receipt text) returns void
language plpgsql as $$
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
        if lease is distinct from part[1:2] || part[6:] then
            if lease is not null and part is not null then
                nothing := ${schema}.complete_leased(lease[1]::uuid, lease[2]::bigint, array_to_string(lease[3:], '.'), previous, offsets);
                previous := null;
                offsets := null;
            end if;
            lease := part[1:2] || part[6:];
        end if;
        begin
            is_whole := ${schema}.is_receipt(part);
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
    nothing := ${schema}.complete_leased(lease[1]::uuid, lease[2]::bigint, array_to_string(lease[3:], '.'), previous, offsets);
end $$;

-- Completes the message of a receipt, or those of the text of an array of receipts.
create or replace function ${schema}.ack(receipt text) returns void
language plpgsql security definer
set search_path = pg_catalog, pg_temp set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
declare
    part text[] := case when ascii(receipt) <> ascii('{') and current_setting('citus.version', true) is null
        then string_to_array(receipt, '.') end;
    is_single boolean;
    nothing text;
begin
    begin
        is_single := ${schema}.is_receipt(part);
    exception when data_exception then
        null;
    end;
    nothing := case when is_single
        then ${schema}.complete_leased(part[1]::uuid, part[2]::bigint, array_to_string(part[6:], '.'), array[part[3]::bigint],
            array[part[4]::bigint])
        else ${schema}.ack_batch(receipt) end;
end $$;
