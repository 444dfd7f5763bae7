-- The claim of a handler reads its message, and all that could forbid it, with one query.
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
    -- a statement of its own, so that it sees what was committed before the cursor was locked
    select p.name, p.next_offset, m.message_id, m.transaction_id, m.payload, m.created_at, m.encrypted, m.trace_id, m.producer_sub,
        m.trace_context, m.headers
    into partition, next_offset, message_id, transaction_id, payload, created_at, encrypted, trace_id, producer_sub, trace_context, headers
    from (select v.name, v.next_offset, v.queue_id, v.log_start from ${schema}.partition v where v.id = in_partition
          order by v.era desc limit 1) p
    cross join ${schema}.message m
    where p.queue_id = in_queue and p.log_start <= wanted
        and m.partition_id = in_partition and m.message_offset = wanted and m.only_group is null and m.expires_at is null
        and not exists (select from ${schema}.reservation r
                        where r.partition_id = in_partition and r.consumer_group = in_group and r.until > statement_timestamp())
        and exists (select from ${schema}.queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue)
        and (in_group = '__QUEUE_MODE__' or exists (
            select from ${schema}.consumer_group g
            where g.queue_id = in_queue and g.name = in_group and not g.conflation and g.message_filter is null));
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
