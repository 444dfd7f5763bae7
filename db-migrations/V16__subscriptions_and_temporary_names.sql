-- Messages with this header are delivered to the group even after they have expired. Its consumers read the header and decide.
alter table ${schema}.consumer_group add column expiry_header text;

-- Finds the queues whose names are kept for temporary ones. Groups have an index on their names.
create index queue_temporary on ${schema}.queue (id)
  where name ~ '^(topic[.])?temporary[.]lockstep[.][0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$';
