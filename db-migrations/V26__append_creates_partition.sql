-- Appends a message in the round trip that locks its partition. A missing partition is created with its first message, because many
-- applications have one for each order. Returns no created_micros if the general append has to decide.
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
    swept_end bigint;
    has_delayed boolean;
    instant timestamptz;
    id uuid;
begin
    perform from ${schema}.queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue;
    if not found then
        return;
    end if;
    -- not by its place: PostgreSQL would lock a newer version and not return it, and the line would wait for this transaction
    select p.ctid, p.id, p.next_offset, p.log_start, p.swept_end, p.has_delayed, p.last_created_at
    into place, partition_id, message_offset, first_offset, swept_end, has_delayed, instant
    from ${schema}.partition p
    where p.queue_id = in_queue and p.name = in_partition
        and p.era >= (select v.era from ${schema}.partition v where v.queue_id = in_queue and v.name = in_partition order by v.era desc limit 1)
    order by p.era desc limit 1
    for no key update skip locked;
    if not found then
        perform pg_advisory_xact_lock(hashtextextended('${schema}.partition', v.id))
        from (select v.id from ${schema}.partition v where v.queue_id = in_queue and v.name = in_partition order by v.era desc limit 1) v;
        if found then
            select p.ctid, p.id, p.next_offset, p.log_start, p.swept_end, p.has_delayed, p.last_created_at
            into place, partition_id, message_offset, first_offset, swept_end, has_delayed, instant
            from ${schema}.partition p where p.queue_id = in_queue and p.name = in_partition order by p.era desc limit 1
            for no key update;
        else
            -- inserts nothing if another transaction has created it meanwhile
            insert into ${schema}.partition as p (queue_id, name, next_offset, last_created_at, largest_message)
            values (in_queue, in_partition, 1, clock_timestamp(), in_bytes)
            returning p.id, 0, 0, p.last_created_at into partition_id, message_offset, first_offset, instant;
        end if;
        if not found then
            return;
        end if;
    end if;
    if place is not null then
        if in_transaction_id is not null then
            perform from ${schema}.message m
            where m.partition_id + 0 = partition_id and left(m.transaction_id, 11) collate "C" = left(in_transaction_id, 11)
                and hashtext(m.transaction_id) = hashtext(in_transaction_id);
            if not found and first_offset + swept_end > 0 then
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
    end if;
    was_empty := message_offset = first_offset;
    created_micros := (extract(epoch from instant) * 1000000)::bigint;
    id := encode(int8send(created_micros / 1000 * 65536 + 28672 + created_micros % 1000) || int8send(in_id_end), 'hex')::uuid;
    insert into ${schema}.message (partition_id, message_offset, created_at, message_id, transaction_id, payload, trace_id, producer_sub,
        trace_context, headers, priority, expires_at)
    values (partition_id, message_offset, instant, id, coalesce(in_transaction_id, id::text), in_payload, in_trace_id, in_producer_sub,
        in_trace_context, in_headers, in_priority, in_expires_at);
end $$;
