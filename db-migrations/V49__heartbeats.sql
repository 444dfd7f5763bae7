-- When a holder of transactional leases has last said that it lives. Its id is part of the ids of those leases.
create table ${schema}.heartbeat (
    holder text primary key,
    -- the node that has heard it; the name is new with every start
    node text not null,
    -- the length of its leases; null if the holder is that node itself
    lease_seconds integer,
    heard_at timestamptz not null
) with (fillfactor = 50);
