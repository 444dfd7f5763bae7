-- Keeps other consumers from a message between the rollback of its handler and the transaction that counts the attempt. A row exists for
-- milliseconds, unless its node dies.
create table ${schema}.reservation (
    partition_id bigint not null,
    consumer_group text collate "C" not null,
    token uuid not null,
    until timestamptz not null,
    primary key (partition_id, consumer_group)
) with (autovacuum_vacuum_scale_factor = 0.05, autovacuum_vacuum_threshold = 500);
