-- Handlers and JMS senders leave their messages in the intake while many of them send to one work queue (docs/architecture.md).
-- Such a row has its attributes in the columns that the other tables of messages have, and no options.
alter table ${schema}.intake
    add column is_detour boolean not null default false,
    add column trace_id uuid,
    add column trace_context text,
    add column headers text,
    add column priority smallint,
    add column expires_at timestamptz;

-- Whether the row of a queue still has the version that the server has judged.
create function ${schema}.queue_has_version(in_queue bigint, in_place tid, in_version xid) returns boolean
language plpgsql stable set enable_seqscan = off as $$
begin
    perform from ${schema}.queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue;
    return found;
end $$;
