-- Adds columns that are null or have a constant default, which rewrites no table. The tables are locked in the order of all calls.

-- On the partition Default of a work queue a cursor is shared: committed is the last offset that was handed out, and attempt_offset is -1.
alter table ${schema}.cursor
    -- up to this offset, messages with a priority of their own have become open messages; null unless the cursor is shared
    add column scanned bigint,
    -- how many of those lie behind committed
    add column ahead bigint,
    -- no open message is due earlier; null: there is none
    add column next_due timestamptz;

alter table ${schema}.queue
    add column ordered boolean not null default true,
    -- JSON
    add column retry_backoff text;

alter table ${schema}.message
    -- 0 to 9; null for the usual one, 4
    add column priority smallint,
    add column expires_at timestamptz;

-- Messages that a shared cursor has handed out, until their group settles them.
create table ${schema}.open_message (
    partition_id bigint not null,
    consumer_group text collate "C" not null,
    message_offset bigint not null,
    priority smallint not null,
    lease_id uuid,
    -- the end of the lease; without one, when the message may be delivered
    due_at timestamptz not null,
    attempts integer not null,
    failures bigint not null,
    -- whether its last lease had no other message
    alone boolean not null,
    -- how often such a lease has expired; null as long as no lease of it has
    expiries integer,
    error text,
    detail text,
    failed_at timestamptz,
    primary key (partition_id, consumer_group, message_offset)
) with (autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_threshold = 500, vacuum_truncate = false);

-- A lane for each priority, and one for what is leased. It has expressions for the columns of the primary key, so that neither index is
-- taken for the other.
create index open_message_due on ${schema}.open_message
    ((partition_id + 0), (consumer_group || ''), (case when lease_id is null then priority else 10 end), due_at, (message_offset + 0));

create function ${schema}.drop_open_messages() returns trigger
language plpgsql as $$
begin
    delete from ${schema}.open_message o where o.partition_id = old.partition_id and o.consumer_group = old.consumer_group;
    return null;
end $$;

create trigger cursor_drops_open_messages after delete on ${schema}.cursor
    for each row when (old.scanned is not null) execute function ${schema}.drop_open_messages();

-- A handler's transaction declares a cursor with hold over this function, which only the worker closes. A COMMIT before that runs it.
create function ${schema}.refuse_commit() returns void
language plpgsql as $$
begin
    raise exception 'a transaction that holds a message is committed by its worker alone' using errcode = '2D000';
end $$;
