-- What a repeated push needs to know of a message that retention has removed within the dedup window of its queue.
create table ${schema}.removed_message (
    partition_id bigint not null,
    message_offset bigint not null,
    message_id uuid not null,
    transaction_id text not null,
    created_at timestamptz not null,
    -- when to look whether the window has ended; the queue may have a longer one by then
    due_at timestamptz not null,
    primary key (partition_id, message_offset)
) with (autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_threshold = 500);

create index removed_message_transaction_id on ${schema}.removed_message
    ((partition_id + 0), (left(transaction_id, 11)) collate "C", hashtext(transaction_id));
create index removed_message_due on ${schema}.removed_message (due_at);

-- Queues that consumers without a group have popped. There is no unique or foreign key, so that a pop waits for nothing when it adds
-- its queue. Two first pops at the same moment add a row each.
create table ${schema}.groupless_queue (
    queue_id bigint not null
);

alter table ${schema}.groupless_queue replica identity full;
create index groupless_queue_id on ${schema}.groupless_queue (queue_id);

insert into ${schema}.groupless_queue (queue_id)
select distinct p.queue_id
from ${schema}.partition p join ${schema}.cursor c on c.partition_id = p.id
where c.consumer_group = '__QUEUE_MODE__';
