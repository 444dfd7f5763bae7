-- Adds columns that are null or have a constant default, which rewrites no table. The tables are locked in the order of all calls.
-- Headers are a JSON object of strings, and null without any.

alter table ${schema}.schedule add column headers text;

-- the offsets of the last batch that a filtered group has leased; what lies between them is not for the group
alter table ${schema}.cursor add column lease_matches bigint[];

alter table ${schema}.timer add column headers text;

alter table ${schema}.queue add column max_backlog bigint not null default 0;

-- a JSON array of conditions; null: the group gets all messages
alter table ${schema}.consumer_group add column message_filter text;

alter table ${schema}.partition
  -- behind the last message with an expires_at: pops look for expired messages only before it
  add column expiring_end bigint not null default 0,
  -- whether it ever had a delayed message: pushes look for duplicates among those only then
  add column has_delayed boolean not null default false;

alter table ${schema}.message add column headers text;

alter table ${schema}.buffered_message
  add column headers text, add column priority smallint, add column expires_at timestamptz, add column due_at timestamptz;

alter table ${schema}.dead_letter add column headers text, add column priority smallint;

alter table ${schema}.message_archive add column headers text;

-- Messages that were pushed with a delay, until they are appended to their partition. Whoever writes a row has locked the partition.
create table ${schema}.delayed_message (
  partition_id bigint not null,
  due_at timestamptz not null,
  message_id uuid not null,
  transaction_id text not null,
  trace_id uuid,
  producer_sub text,
  trace_context text,
  headers text,
  priority smallint,
  expires_at timestamptz,
  encrypted boolean not null,
  payload text not null,
  primary key (partition_id, due_at, message_id)
) with (autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_threshold = 500);

create index delayed_message_due on ${schema}.delayed_message ((due_at at time zone 'UTC'));
create index delayed_message_transaction_id on ${schema}.delayed_message
  ((partition_id + 0), (left(transaction_id, 11)) collate "C", hashtext(transaction_id));

-- A filter that was changed. It still judges the messages that were created before.
create table ${schema}.former_filter (
  queue_id bigint not null,
  consumer_group text collate "C" not null,
  replaced_at timestamptz not null,
  message_filter text not null,
  primary key (queue_id, consumer_group, replaced_at),
  foreign key (queue_id, consumer_group) references ${schema}.consumer_group (queue_id, name) on delete cascade
);

-- Which messages from first_offset up to end_offset, without that one, match the filter of a group. The rows of a group on a partition
-- follow each other without a gap. They make the lag exact and save pops some reading; no delivery depends on them.
create table ${schema}.filter_verdict (
  queue_id bigint not null,
  consumer_group text collate "C" not null,
  partition_id bigint not null,
  first_offset bigint not null,
  end_offset bigint not null,
  matches bigint[] not null,
  primary key (queue_id, consumer_group, partition_id, end_offset),
  foreign key (queue_id, consumer_group) references ${schema}.consumer_group (queue_id, name) on delete cascade
) with (autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_threshold = 500);

create or replace function ${schema}.archive_message(partition bigint, place bigint, settled_by text) returns void
language plpgsql as $$
declare
  settled record;
begin
  select q.tenant, q.name as queue, p.name as partition_name, m.* into settled
  from ${schema}.message m
  join ${schema}.partition p on p.id = m.partition_id
  join ${schema}.queue q on q.id = p.queue_id
  where m.partition_id = partition and m.message_offset = place;
  if not found then
    -- retention has removed it, and the handler's work must be committed all the same
    return;
  end if;
  insert into ${schema}.message_archive (tenant, queue_name, partition_name, partition_id, message_offset, consumer_group, message_id,
    transaction_id, trace_id, producer_sub, headers, encrypted, payload, message_created_at)
  values (settled.tenant, settled.queue, settled.partition_name, partition, place, settled_by, settled.message_id, settled.transaction_id,
    settled.trace_id, settled.producer_sub, settled.headers, settled.encrypted, settled.payload, settled.created_at);
end $$;
