-- Finds the messages of one lease. It has an expression, also in its condition, so that no statement that names a message takes it.
create index open_message_lease on ${schema}.open_message (uuid_hash(lease_id)) where uuid_hash(lease_id) is not null;
