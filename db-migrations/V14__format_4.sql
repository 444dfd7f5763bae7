-- On while nodes of data format 3 may still be running. If they may, the server has added the row before it began to migrate.
insert into ${schema}.system_switch (name, is_on)
select 'format_3_nodes', false
where not exists (select from ${schema}.system_switch where name = 'format_3_nodes');

-- The functions of handlers also check the queue's id. When the table is rewritten or moved, another queue's row can get the place of the
-- version that the server names, and the same writer. Arguments and results stay, so nodes of format 3 go on calling them.

create or replace function ${schema}.take_next_message(
    in_queue bigint, in_place tid, in_version xid, in_partition bigint, in_group text, in_max_age_s bigint,
    out partition text, out next_offset bigint, out message_offset bigint, out message_id uuid, out transaction_id text, out payload text,
    out created_at timestamptz, out encrypted boolean, out trace_id uuid, out producer_sub text, out trace_context text, out headers text)
language plpgsql set enable_seqscan = off set enable_bitmapscan = off set plan_cache_mode = force_generic_plan as $$
declare
    place tid;
    wanted bigint;
begin
    select c.ctid, c.committed + 1 into place, wanted
    from ${schema}.cursor c
    where c.ctid = (select v.ctid from ${schema}.cursor v where v.partition_id = in_partition and v.consumer_group = in_group
                    order by v.era desc limit 1)
        and c.scanned is null and c.lease_id is null and c.not_before is null and c.attempt_offset is distinct from c.committed + 1
    for no key update skip locked;
    if not found then
        return;
    end if;
    -- each of these statements sees what was committed before the cursor was locked
    perform from ${schema}.reservation r
    where r.partition_id = in_partition and r.consumer_group = in_group and r.until > statement_timestamp();
    if found then
        return;
    end if;
    perform from ${schema}.queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue;
    if found and in_group <> '__QUEUE_MODE__' then
        perform from ${schema}.consumer_group g
        where g.queue_id = in_queue and g.name = in_group and not g.conflation and g.message_filter is null;
    end if;
    if not found then
        return;
    end if;
    select p.name, case when p.queue_id = in_queue and p.log_start <= wanted then p.next_offset end into partition, next_offset
    from ${schema}.partition p where p.id = in_partition order by p.era desc limit 1;
    if next_offset is null then
        return;
    end if;
    select m.message_id, m.transaction_id, m.payload, m.created_at, m.encrypted, m.trace_id, m.producer_sub, m.trace_context, m.headers
    into message_id, transaction_id, payload, created_at, encrypted, trace_id, producer_sub, trace_context, headers
    from ${schema}.message m
    where m.partition_id = in_partition and m.message_offset = wanted and m.only_group is null and m.expires_at is null;
    if not found or created_at < statement_timestamp() - make_interval(secs => in_max_age_s) then
        return;
    end if;
    update ${schema}.cursor c
    set committed = wanted, total_consumed = c.total_consumed + 1, attempt_offset = wanted, attempt_count = 1, expired_offset = null,
        retries_used = 0, last_consumed_at = statement_timestamp()
    where c.ctid = place;
    if found then
        message_offset := wanted;
    end if;
end $$;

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
        select p.ctid, p.id, p.next_offset, p.log_start, p.swept_end, p.has_delayed, p.last_created_at
        into place, partition_id, message_offset, first_offset, swept_end, has_delayed, instant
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
    was_empty := message_offset = first_offset;
    created_micros := (extract(epoch from instant) * 1000000)::bigint;
    id := encode(int8send(created_micros / 1000 * 65536 + 28672 + created_micros % 1000) || int8send(in_id_end), 'hex')::uuid;
    insert into ${schema}.message (partition_id, message_offset, created_at, message_id, transaction_id, payload, trace_id, producer_sub,
        trace_context, headers, priority, expires_at)
    values (partition_id, message_offset, instant, id, coalesce(in_transaction_id, id::text), in_payload, in_trace_id, in_producer_sub,
        in_trace_context, in_headers, in_priority, in_expires_at);
end $$;
