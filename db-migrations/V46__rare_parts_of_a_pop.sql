-- PostgreSQL prepares each subquery of a statement for each execution, even if it never runs. Few pops need these two, so they are functions.

-- How many of the next messages fit into one claim, and their bytes. A length is read without the text itself.
create function ${schema}.measure_claim(in_partition bigint, first bigint, messages bigint, per_message bigint, max_bytes bigint)
returns bigint[]
language plpgsql stable set enable_seqscan = off as $$
declare
    stop constant bigint := first + least(messages, max_bytes / per_message);
    fitting bigint;
    bytes bigint;
begin
    select count(*), count(*) * per_message
        + coalesce(sum(octet_length(m.payload) + octet_length(m.transaction_id) + coalesce(octet_length(m.headers), 0)), 0)
    into fitting, bytes
    from ${schema}.message m where m.partition_id = in_partition and m.message_offset >= first and m.message_offset < stop;
    -- a running sum takes twice as long, and usually all fit
    if bytes > max_bytes then
        select count(*), coalesce(max(n.total), 0) into fitting, bytes
        from (select sum(octet_length(m.payload) + octet_length(m.transaction_id) + coalesce(octet_length(m.headers), 0) + per_message)
                  over (order by m.message_offset) as total
              from ${schema}.message m where m.partition_id = in_partition and m.message_offset >= first and m.message_offset < stop) n
        where n.total <= max_bytes;
    end if;
    return array[fitting, bytes];
end $$;

-- The offsets of the next messages that are cancelled or for another group. If the first is one of them, a claim can reach further than
-- its batch, so the search goes on to "ahead" messages.
create function ${schema}.not_for_group(in_partition bigint, in_group text, first bigint, messages bigint, ahead bigint) returns bigint[]
language plpgsql stable set enable_seqscan = off as $$
declare
    offsets bigint[];
begin
    offsets := array(
        select m.message_offset from ${schema}.message m
        where m.partition_id = in_partition and m.message_offset >= first and m.message_offset < first + least(messages, ahead)
            and m.only_group <> in_group
        order by m.message_offset);
    if offsets[1] = first and messages < ahead then
        return ${schema}.not_for_group(in_partition, in_group, first, ahead, ahead);
    end if;
    return offsets;
end $$;
