-- What the consumers of a group say about it, for people.
alter table ${schema}.consumer_group add column description text;

-- The planner knows of a unique index that it leads to one row.
create unique index delayed_message_key on ${schema}.delayed_message (message_id);
drop index ${schema}.delayed_message_id;
