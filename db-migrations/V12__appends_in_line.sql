-- Handlers that push to one partition wait in line. At each commit PostgreSQL wakes all who wait for a row, and all but one begin to wait
-- again; an advisory lock wakes only the next. It is taken only instead of waiting for the row, so it adds no deadlock, and it guards nothing.

create or replace function ${schema}.append_message(
    in_queue bigint, in_place tid, in_version xid, in_partition text, in_id_end bigint, in_transaction_id text, in_payload text,
    in_bytes bigint, in_trace_id uuid, in_producer_sub text, in_trace_context text, in_headers text, in_priority bigint,
    in_expires_at timestamptz,
    out partition_id bigint, out message_offset bigint, out was_empty boolean, out created_micros bigint)
language plpgsql set enable_seqscan = off set enable_bitmapscan = off set plan_cache_mode = force_generic_plan as $$
#variable_conflict use_variable
declare
    place tid;
    first_offset bigint;
    has_delayed boolean;
    instant timestamptz;
    id uuid;
begin
    perform from ${schema}.queue q where q.ctid = in_place and q.xmin = in_version;
    if not found then
        return;
    end if;
    -- not by its place: PostgreSQL would lock a newer version and not return it, and the line would wait for this transaction
    select p.ctid, p.id, p.next_offset, p.log_start, p.has_delayed, p.last_created_at
    into place, partition_id, message_offset, first_offset, has_delayed, instant
    from ${schema}.partition p
    where p.queue_id = in_queue and p.name = in_partition
        and p.era >= (select v.era from ${schema}.partition v where v.queue_id = in_queue and v.name = in_partition order by v.era desc limit 1)
    order by p.era desc limit 1
    for no key update skip locked;
    if not found then
        perform pg_advisory_xact_lock(hashtextextended('${schema}.partition', v.id))
        from (select v.id from ${schema}.partition v where v.queue_id = in_queue and v.name = in_partition order by v.era desc limit 1) v;
        select p.ctid, p.id, p.next_offset, p.log_start, p.has_delayed, p.last_created_at
        into place, partition_id, message_offset, first_offset, has_delayed, instant
        from ${schema}.partition p where p.queue_id = in_queue and p.name = in_partition order by p.era desc limit 1
        for no key update;
        if not found then
            return;
        end if;
    end if;
    if in_transaction_id is not null then
        perform from ${schema}.message m
        where m.partition_id + 0 = partition_id and left(m.transaction_id, 11) collate "C" = left(in_transaction_id, 11)
            and hashtext(m.transaction_id) = hashtext(in_transaction_id);
        if not found and first_offset > 0 then
            perform from ${schema}.removed_message m
            where m.partition_id + 0 = partition_id and left(m.transaction_id, 11) collate "C" = left(in_transaction_id, 11)
                and hashtext(m.transaction_id) = hashtext(in_transaction_id);
        end if;
        if found or has_delayed then
            return;
        end if;
    end if;
    instant := greatest(clock_timestamp(), instant + interval '1 microsecond');
    update ${schema}.partition p
    set next_offset = message_offset + 1, last_created_at = instant, largest_message = greatest(p.largest_message, in_bytes)
    where p.ctid = place;
    if not found then
        return;
    end if;
    was_empty := message_offset = first_offset;
    created_micros := (extract(epoch from instant) * 1000000)::bigint;
    id := encode(int8send(created_micros / 1000 * 65536 + 28672 + created_micros % 1000) || int8send(in_id_end), 'hex')::uuid;
    insert into ${schema}.message (partition_id, message_offset, created_at, message_id, transaction_id, payload, trace_id, producer_sub,
        trace_context, headers, priority, expires_at)
    values (partition_id, message_offset, instant, id, coalesce(in_transaction_id, id::text), in_payload, in_trace_id, in_producer_sub,
        in_trace_context, in_headers, in_priority, in_expires_at);
end $$;
