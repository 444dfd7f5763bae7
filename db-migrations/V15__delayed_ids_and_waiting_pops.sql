-- What waiting pops a node has, as JSON. Null on nodes that do not report them.
alter table ${schema}.worker_node add column waiting_pops text;

-- Finds a delayed message by the id that its push returned.
create index delayed_message_id on ${schema}.delayed_message (message_id);
