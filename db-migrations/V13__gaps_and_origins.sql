-- Adds columns that are null or have a constant default, which rewrites no table. The tables are locked in the order of all calls.

-- where retention next looks for settled messages among those that it has left before swept_end
alter table ${schema}.retention_due add column revisit_from bigint not null default 0;

-- Before this offset, retention may have deleted settled messages between unsettled ones. From here on offsets have no gaps.
alter table ${schema}.partition add column swept_end bigint not null default 0;

alter table ${schema}.message
    -- when it was pushed, if it was delayed or buffered before it got its offset
    add column pushed_at timestamptz,
    -- the transactionId that it had first, if it is a replay under a new one
    add column replay_of text;

alter table ${schema}.buffered_message add column pushed_at timestamptz;

alter table ${schema}.dead_letter add column replay_of text;

alter table ${schema}.delayed_message add column pushed_at timestamptz;

-- The first stored message that was created at or after an instant, or the end. The search allows for gaps.
create or replace function ${schema}.first_offset_since(partition bigint, log_start bigint, next_offset bigint, instant timestamptz)
returns bigint language plpgsql stable as $$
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
        select m.message_offset, m.created_at into place, created from ${schema}.message m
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
