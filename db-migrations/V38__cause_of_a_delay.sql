-- The message whose ack has set not_before. It need not be the next one, and its cancellation ends the delay.
select ${schema}.lock_for_migration('${schema}.cursor');

alter table ${schema}.cursor add column delayed_offset bigint;
