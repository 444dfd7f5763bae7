-- written at 2026-12-25 03:39:44.679013+00
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA lockstep;
CREATE FUNCTION lockstep.archive_message(partition bigint, place bigint, settled_by text) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
    settled record;
begin
    select q.tenant, q.name as queue, p.name as partition_name, m.* into settled
    from "lockstep".message m
    join "lockstep".partition p on p.id = m.partition_id
    join "lockstep".queue q on q.id = p.queue_id
    where m.partition_id = partition and m.message_offset = place;
    if not found then
        -- retention has removed it, and the handler's work must be committed all the same
        return;
    end if;
    insert into "lockstep".message_archive (tenant, queue_name, partition_name, partition_id, message_offset, consumer_group, message_id,
        transaction_id, trace_id, producer_sub, encrypted, payload, message_created_at)
    values (settled.tenant, settled.queue, settled.partition_name, partition, place, settled_by, settled.message_id, settled.transaction_id,
        settled.trace_id, settled.producer_sub, settled.encrypted, settled.payload, settled.created_at);
end $$;
CREATE FUNCTION lockstep.claim_idempotency_keys(owner uuid, keys text[], waits boolean) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
    hash bigint;
begin
    for hash in select hashtextextended(owner || ' ' || key, 1) from unnest(keys) key loop
        if waits then
            perform pg_advisory_xact_lock(hash);
        elsif not pg_try_advisory_xact_lock(hash) then
            raise exception 'a call with this Idempotency-Key is running' using errcode = 'LK001';
        end if;
    end loop;
    if exists (select from "lockstep".kept_response r where r.tenant = owner and r.key = any (keys) and r.expires_at > clock_timestamp()) then
        raise exception 'a call with this Idempotency-Key has a response' using errcode = 'LK001';
    end if;
end $$;
CREATE FUNCTION lockstep.count_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    new.changes := old.changes + 1;
    new.era := new.changes / 32;
    return new;
end $$;
CREATE FUNCTION lockstep.create_partitions(owner uuid, queues text[], names text[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
    missing record;
begin
    for missing in
        select q.id as queue_id, a.name
        from unnest(queues, names) as a (queue, name)
        cross join lateral (select o.id from "lockstep".queue o where o.tenant = owner and o.name = a.queue offset 0) q
        where not exists (select from "lockstep".partition p where p.queue_id = q.id and p.name = a.name offset 0)
        order by q.id, a.name collate "C"
    loop
        insert into "lockstep".partition (queue_id, name) values (missing.queue_id, missing.name);
    end loop;
end $$;
CREATE FUNCTION lockstep.estimated_rows(counted regclass) RETURNS bigint
    LANGUAGE sql STABLE
    AS $$ select reltuples::bigint from pg_class where oid = counted $$;
CREATE FUNCTION lockstep.first_offset_since(partition bigint, log_start bigint, next_offset bigint, instant timestamp with time zone) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
declare
    low bigint := log_start;
    high bigint := next_offset;
    middle bigint;
    created timestamptz;
begin
    while low < high loop
        middle := low + (high - low) / 2;
        select m.created_at into created from "lockstep".message m where m.partition_id = partition and m.message_offset = middle;
        if created >= instant then
            high := middle;
        else
            low := middle + 1;
        end if;
    end loop;
    return low;
end $$;
CREATE FUNCTION lockstep.free_cursor_key() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from "lockstep".cursor_key k where k.partition_id = old.partition_id and k.consumer_group = old.consumer_group;
    return null;
end $$;
CREATE FUNCTION lockstep.free_partition_key() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from "lockstep".partition_key k where k.queue_id = old.queue_id and k.name = old.name;
    return null;
end $$;
CREATE FUNCTION lockstep.keep_partition(partition bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
    perform from "lockstep".partition p where p.id = partition order by p.era desc limit 1 for key share;
    return found;
end $$;
CREATE FUNCTION lockstep.refuse_unsettled_claim() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    if (select c.lease_until from "lockstep".cursor c where c.partition_id = new.partition_id and c.consumer_group = new.consumer_group
            order by c.era desc limit 1) = 'infinity' then
        raise exception 'a transaction that holds a message is committed by its worker alone' using errcode = '2D000';
    end if;
    return null;
end $$;
CREATE FUNCTION lockstep.renew_lease(partition bigint, owner text, token uuid, seconds bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
declare
    place tid;
    until timestamptz;
    now timestamptz;
begin
    select c.ctid, case when c.lease_id = token then c.lease_until end into place, until
    from (select v.ctid as place from "lockstep".cursor v where v.partition_id = partition and v.consumer_group = owner
          order by v.era desc limit 1) newest
    join "lockstep".cursor c on c.ctid = newest.place
    for no key update of c skip locked;
    if not found then
        return null;
    end if;
    now := clock_timestamp();
    if until is null or until <= now then
        return false;
    end if;
    update "lockstep".cursor c set lease_until = greatest(until, now + make_interval(secs => seconds)) where c.ctid = place;
    return true;
end $$;
CREATE FUNCTION lockstep.replace_switch() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from "lockstep".system_switch where name = new.name;
    return new;
end $$;
CREATE FUNCTION lockstep.require_rows(expected bigint, changed bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
    if changed < expected then
        raise exception 'another transaction created a row meanwhile' using errcode = '40001';
    end if;
    return true;
end $$;
CREATE FUNCTION lockstep.retention_age(enabled boolean, retention bigint, completed bigint, waiting bigint) RETURNS interval
    LANGUAGE sql IMMUTABLE
    AS $$
    select make_interval(secs => least(
        case when waiting > 0 then least(waiting, 3155760000) end,
        case when enabled and retention > 0 then least(retention, 3155760000) end,
        case when enabled and completed > 0 then least(completed, 3155760000) end))
$$;
CREATE FUNCTION lockstep.skip_row() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ begin return null; end $$;
CREATE FUNCTION lockstep.take_cursor_key() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into "lockstep".cursor_key (partition_id, consumer_group) values (new.partition_id, new.consumer_group)
    on conflict (partition_id, consumer_group) do nothing;
    if found then
        return new;
    end if;
    return null;
end $$;
CREATE FUNCTION lockstep.take_partition_key() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into "lockstep".partition_key (queue_id, name) values (new.queue_id, new.name) on conflict (queue_id, name) do nothing;
    if found then
        return new;
    end if;
    return null;
end $$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE lockstep.audit_entry (
    id bigint NOT NULL,
    tenant uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    author text,
    address text,
    action text NOT NULL,
    subject text,
    status integer NOT NULL,
    detail text
);
ALTER TABLE lockstep.audit_entry ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.audit_entry_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.buffered_message (
    id bigint NOT NULL,
    tenant uuid NOT NULL,
    queue_name text NOT NULL COLLATE pg_catalog."C",
    partition_name text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    trace_id uuid,
    producer_sub text,
    trace_context text,
    encrypted boolean DEFAULT false NOT NULL,
    payload text NOT NULL,
    buffered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
ALTER TABLE lockstep.buffered_message ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.buffered_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.consumer_group (
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    mode text NOT NULL,
    start_at timestamp with time zone NOT NULL,
    conflation boolean DEFAULT false NOT NULL,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT consumer_group_mode_check CHECK ((mode = ANY (ARRAY['all'::text, 'new'::text, 'timestamp'::text])))
);
CREATE TABLE lockstep.cursor (
    partition_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    committed bigint NOT NULL,
    lease_id uuid,
    lease_start bigint,
    lease_end bigint,
    lease_until timestamp with time zone,
    lease_acquired_at timestamp with time zone,
    released_lease_id uuid,
    released_from bigint,
    released_to bigint,
    retries_used bigint DEFAULT 0 NOT NULL,
    attempt_offset bigint,
    attempt_count integer DEFAULT 0 NOT NULL,
    expired_offset bigint,
    expired_count integer,
    not_before timestamp with time zone,
    metadata text,
    total_consumed bigint DEFAULT 0 NOT NULL,
    last_consumed_at timestamp with time zone,
    changes bigint DEFAULT 0 NOT NULL,
    era bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY lockstep.cursor REPLICA IDENTITY FULL;
CREATE TABLE lockstep.cursor_key (
    partition_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE lockstep.dead_letter (
    id uuid NOT NULL,
    queue_id bigint NOT NULL,
    partition_id bigint NOT NULL,
    message_offset bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    trace_id uuid,
    producer_sub text,
    payload text NOT NULL,
    message_created_at timestamp with time zone NOT NULL,
    error text NOT NULL,
    reason text GENERATED ALWAYS AS (COALESCE(NULLIF("left"(btrim(regexp_replace(regexp_replace(regexp_replace(regexp_replace("left"(error, 1000), '[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}|\y[[:xdigit:]]{20,}\y'::text, '<id>'::text, 'g'::text), '\y\d{4}-\d{2}-\d{2}([T ][\d:.]+(Z|[+-]\d{2}:?\d{2})?)?'::text, '<date>'::text, 'g'::text), '\y\d+\y'::text, '<n>'::text, 'g'::text), '\s+'::text, ' '::text, 'g'::text)), 120), ''::text), '(no message)'::text)) STORED NOT NULL,
    detail text,
    skip_reason text,
    retry_count bigint NOT NULL,
    failed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE lockstep.delivery_limit (
    queue_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    limit_key text NOT NULL COLLATE pg_catalog."C",
    partition_ids bigint[],
    groups text[],
    full_at timestamp with time zone NOT NULL,
    changes bigint DEFAULT 0 NOT NULL,
    era bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY lockstep.delivery_limit REPLICA IDENTITY FULL;
CREATE TABLE lockstep.dropped_partition (
    partition_id bigint NOT NULL
);
CREATE TABLE lockstep.failed_attempt (
    partition_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    message_offset bigint NOT NULL,
    attempt bigint NOT NULL,
    error text,
    detail text,
    failed_at timestamp with time zone NOT NULL
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE lockstep.kept_response (
    tenant uuid NOT NULL,
    key text NOT NULL COLLATE pg_catalog."C",
    fingerprint uuid NOT NULL,
    body text NOT NULL,
    expires_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.kv (
    tenant uuid NOT NULL,
    namespace text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    value text,
    version bigint NOT NULL,
    expires_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE SEQUENCE lockstep.kv_version
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE lockstep.message (
    partition_id bigint NOT NULL,
    message_offset bigint NOT NULL,
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    trace_id uuid,
    producer_sub text,
    encrypted boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone NOT NULL,
    payload text NOT NULL,
    trace_context text,
    only_group text COLLATE pg_catalog."C",
    limit_key uuid
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
CREATE TABLE lockstep.message_archive (
    id bigint NOT NULL,
    tenant uuid NOT NULL,
    queue_name text NOT NULL COLLATE pg_catalog."C",
    partition_name text NOT NULL COLLATE pg_catalog."C",
    partition_id bigint NOT NULL,
    message_offset bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    trace_id uuid,
    producer_sub text,
    encrypted boolean NOT NULL,
    payload text NOT NULL,
    message_created_at timestamp with time zone NOT NULL,
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
ALTER TABLE lockstep.message_archive ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.message_archive_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.partition (
    id bigint NOT NULL,
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    next_offset bigint DEFAULT 0 NOT NULL,
    log_start bigint DEFAULT 0 NOT NULL,
    last_created_at timestamp with time zone DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone NOT NULL,
    largest_message bigint DEFAULT 0 NOT NULL,
    only_group_end bigint DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    changes bigint DEFAULT 0 NOT NULL,
    era bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY lockstep.partition REPLICA IDENTITY FULL;
ALTER TABLE lockstep.partition ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.partition_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.partition_key (
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE lockstep.pause (
    id bigint NOT NULL,
    queue_id bigint NOT NULL,
    consumer_group text COLLATE pg_catalog."C",
    partition_id bigint,
    until timestamp with time zone,
    reason text,
    author text,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE lockstep.pause ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.pause_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.queue (
    id bigint NOT NULL,
    public_id uuid DEFAULT gen_random_uuid() NOT NULL,
    tenant uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    namespace text NOT NULL COLLATE pg_catalog."C",
    task text NOT NULL COLLATE pg_catalog."C",
    lease_time bigint DEFAULT 60 NOT NULL,
    retry_limit bigint DEFAULT 3 NOT NULL,
    dead_letter_queue boolean DEFAULT true NOT NULL,
    dlq_after_max_retries boolean DEFAULT true NOT NULL,
    dedup_window_seconds bigint DEFAULT 3600 NOT NULL,
    delayed_processing bigint DEFAULT 0 NOT NULL,
    window_buffer bigint DEFAULT 0 NOT NULL,
    retention_enabled boolean DEFAULT false NOT NULL,
    retention_seconds bigint DEFAULT 0 NOT NULL,
    completed_retention_seconds bigint DEFAULT 0 NOT NULL,
    max_wait_time_seconds bigint DEFAULT 0 NOT NULL,
    encryption_enabled boolean DEFAULT false NOT NULL,
    priority bigint DEFAULT 0 NOT NULL,
    retry_delay bigint DEFAULT 1000 NOT NULL,
    ttl bigint DEFAULT 3600 NOT NULL,
    max_size bigint DEFAULT 0 NOT NULL,
    min_pop_wait_time bigint DEFAULT 0 NOT NULL,
    retention_sink_hold text DEFAULT ''::text NOT NULL,
    retention_sink_hold_max_seconds bigint DEFAULT 604800 NOT NULL,
    max_deliveries bigint DEFAULT 0 NOT NULL,
    max_leased bigint DEFAULT 0 NOT NULL,
    rate_limit bigint DEFAULT 0 NOT NULL,
    rate_interval bigint DEFAULT 1 NOT NULL,
    limit_key text DEFAULT 'queue'::text NOT NULL,
    shared_limits boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE lockstep.queue ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.queue_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.queue_sample (
    queue_id bigint NOT NULL,
    sampled_at timestamp with time zone NOT NULL,
    pushed bigint NOT NULL,
    consumed bigint NOT NULL,
    removed bigint NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
CREATE TABLE lockstep.recorded_step (
    id bigint NOT NULL,
    tenant uuid NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    author text,
    reason text,
    error text,
    parts text NOT NULL,
    links bigint[] NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
ALTER TABLE lockstep.recorded_step ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME lockstep.recorded_step_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE lockstep.retention_due (
    partition_id bigint NOT NULL,
    due_at timestamp with time zone NOT NULL
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.schedule (
    tenant uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    cron text,
    every_seconds bigint,
    time_zone text NOT NULL,
    runs_from timestamp with time zone,
    runs_until timestamp with time zone,
    queue_name text NOT NULL COLLATE pg_catalog."C",
    partition_name text NOT NULL COLLATE pg_catalog."C",
    payload text NOT NULL,
    overlap boolean NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    missed integer NOT NULL,
    paused boolean NOT NULL,
    producer_sub text,
    declared_by text,
    next_run_at timestamp with time zone,
    due_at timestamp with time zone,
    last_run_at timestamp with time zone,
    last_transaction_id text,
    attempts integer NOT NULL,
    last_error text,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.stream_query (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    tenant uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    source_queue text NOT NULL COLLATE pg_catalog."C",
    sink_queue text COLLATE pg_catalog."C",
    config_hash text NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    updated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE lockstep.stream_state (
    query_id uuid NOT NULL,
    partition_id bigint NOT NULL,
    key text NOT NULL COLLATE pg_catalog."C",
    value text NOT NULL,
    window_end double precision,
    offered boolean,
    updated_at timestamp with time zone NOT NULL
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.system_switch (
    name text NOT NULL,
    is_on boolean NOT NULL,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE lockstep.tenant_cell (
    tenant uuid NOT NULL,
    cell text NOT NULL
);
CREATE TABLE lockstep.timer (
    tenant uuid NOT NULL,
    queue_name text NOT NULL COLLATE pg_catalog."C",
    timer_key text NOT NULL COLLATE pg_catalog."C",
    partition_name text NOT NULL COLLATE pg_catalog."C",
    deliver_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    transaction_id text NOT NULL,
    message_id uuid NOT NULL,
    payload bytea NOT NULL,
    encrypted boolean DEFAULT false NOT NULL,
    producer_sub text,
    attempts integer DEFAULT 0 NOT NULL,
    last_error text,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.trace (
    id uuid NOT NULL,
    tenant uuid NOT NULL,
    partition_id bigint,
    transaction_id text NOT NULL,
    message_id uuid,
    consumer_group text,
    event_type text NOT NULL,
    worker text,
    names text[] NOT NULL,
    data text NOT NULL,
    created_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
CREATE TABLE lockstep.trace_name (
    tenant uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    created_at timestamp with time zone NOT NULL,
    trace_id uuid NOT NULL,
    message_hash bigint NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
CREATE TABLE lockstep.worker_node (
    node text NOT NULL,
    handlers text NOT NULL,
    reported_at timestamp with time zone NOT NULL
)
WITH (fillfactor='50');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', '2026-12-25 03:38:30.500741+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'orders', 200, '{"queue":"orders","options":{"leaseTime":3000,"retryLimit":2,"retentionEnabled":true,"retentionSeconds":86400}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', '2026-12-25 03:38:30.586232+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'secrets', 200, '{"queue":"secrets","options":{"encryptionEnabled":true}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (3, '00000000-0000-0000-0000-000000000001', '2026-12-25 03:38:33.256057+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/nightly', 'reports / __QUEUE_MODE__ / Default / nightly', 200, '{"cron":"30 2 * * *","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (4, '00000000-0000-0000-0000-000000000001', '2026-12-25 03:38:33.505618+00', NULL, '127.0.0.1', 'POST /api/v1/pauses', 'archived', 201, '{"queue":"archived","reason":"the bank is closed"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (5, '00000000-0000-0000-0000-000000000001', '2026-12-25 03:38:33.953314+00', NULL, '127.0.0.1', 'POST /api/v1/system/kv-timers', NULL, 200, '{"timersFire":false}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (6, '00000000-0000-0000-0000-000000000001', '2026-12-25 03:38:34.282428+00', NULL, '127.0.0.1', 'POST /api/v1/system/maintenance', NULL, 200, '{"enabled":true}');
INSERT INTO lockstep.buffered_message OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'secrets', 'p', '01a2ab47-6c01-7238-a739-40518815356b', 'buffered', NULL, NULL, NULL, true, '{"encrypted":"ZGw+YVQ/EQIVYuMRGtiIzoCJ8488xMVBnwcqpsrnyro=","iv":"pbo4dbtImaSuUcM2","authTag":"k3PkhXPucpK8FePo/JnOtg=="}', '2026-12-25 03:38:34.381038+00');
INSERT INTO lockstep.consumer_group VALUES (1, 'archivist', 'all', '2026-12-25 03:38:28.594446+00', false, '2026-12-25 03:38:28.594446+00');
INSERT INTO lockstep.cursor VALUES (1, 'archivist', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-25 03:38:30.913894+00', 2, 0);
INSERT INTO lockstep.cursor VALUES (2, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-25 03:38:31.333848+00', 'ffdbece2-b2d4-8c01-8000-000000000002', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-25 03:38:31.507347+00', 1, 0);
INSERT INTO lockstep.cursor VALUES (3, 'billing', -1, NULL, NULL, NULL, NULL, '2026-12-25 03:38:32.192555+00', NULL, NULL, NULL, 2, 0, 2, NULL, NULL, NULL, NULL, 0, NULL, 3, 0);
INSERT INTO lockstep.cursor VALUES (4, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-25 03:38:32.334357+00', '5ed4f1f8-c04f-8c19-8000-000000000004', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-25 03:38:32.43096+00', 1, 0);
INSERT INTO lockstep.cursor VALUES (5, 'billing', -1, '6004b806-3fad-8979-8000-000000000005', 0, 0, '2026-12-25 04:28:32.481293+00', '2026-12-25 03:38:32.481293+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO lockstep.cursor_key VALUES (1, 'archivist');
INSERT INTO lockstep.cursor_key VALUES (2, 'billing');
INSERT INTO lockstep.cursor_key VALUES (3, 'billing');
INSERT INTO lockstep.cursor_key VALUES (4, 'billing');
INSERT INTO lockstep.cursor_key VALUES (5, 'billing');
INSERT INTO lockstep.dead_letter VALUES ('ee09c043-686f-484b-b27f-935ddbcf6633', 2, 4, 0, 'billing', '01a2ab47-5f52-70c0-8000-000b56ae252a', 'dead-1', NULL, NULL, '{"of":"dead-1","text":"café"}', '2026-12-25 03:38:31.122192+00', 'card 42 refused', DEFAULT, NULL, NULL, 0, '2026-12-25 03:38:32.429702+00');
INSERT INTO lockstep.failed_attempt VALUES (3, 'billing', 0, 2, 'card 42 refused', NULL, '2026-12-25 03:38:32.28903+00');
INSERT INTO lockstep.flyway_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"lockstep"', NULL, 'postgres', '2026-12-25 03:38:25.837483', 0, true);
INSERT INTO lockstep.flyway_schema_history VALUES (1, '1', 'schema', 'SQL', 'V1__schema.sql', 1499555724, 'postgres', '2026-12-25 03:38:25.992227', 591, true);
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'stock', 'pens', '2', 2, '2026-12-26 03:38:32.798369+00', '2026-12-25 03:38:32.720554+00', '2026-12-25 03:38:32.798369+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'paid', 'read-1', 'true', 3, '2026-12-26 03:38:32.903504+00', '2026-12-25 03:38:32.903504+00', '2026-12-25 03:38:32.903504+00');
INSERT INTO lockstep.message VALUES (1, 0, '01a2ab47-5dc4-7096-8000-005ed2235a65', 'archived-1', NULL, NULL, false, '2026-12-25 03:38:30.72415+00', '{"of":"archived-1","text":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 0, '01a2ab47-5e4d-703b-8000-003f5fcafffb', 'read-1', NULL, NULL, false, '2026-12-25 03:38:30.861059+00', '{"of":"read-1","text":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 1, '01a2ab47-5e93-72fe-8000-0026c4ba3524', 'read-2', NULL, NULL, false, '2026-12-25 03:38:30.931766+00', '{"of":"read-2","text":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 0, '01a2ab47-5edb-70be-8000-00b4641e8b6a', 'failing-1', NULL, NULL, false, '2026-12-25 03:38:31.00319+00', '{"of":"failing-1","text":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 1, '01a2ab47-5f0f-712d-8000-00d4f6dd256f', 'failing-2', NULL, NULL, false, '2026-12-25 03:38:31.055301+00', '{"of":"failing-2","text":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 0, '01a2ab47-5f52-70c0-8000-000b56ae252a', 'dead-1', NULL, NULL, false, '2026-12-25 03:38:31.122192+00', '{"of":"dead-1","text":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 1, '01a2ab47-5f7d-70af-8000-003fa34fe3f2', 'dead-2', NULL, NULL, false, '2026-12-25 03:38:31.165175+00', '{"of":"dead-2","text":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 0, '01a2ab47-5fac-7265-8000-00783a8dc0e7', 'leased-1', NULL, NULL, false, '2026-12-25 03:38:31.212613+00', '{"of":"leased-1","text":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 1, '01a2ab47-5fe4-7268-8000-0057da7748a5', 'leased-2', NULL, NULL, false, '2026-12-25 03:38:31.268616+00', '{"of":"leased-2","text":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (6, 0, '01a2ab47-64e0-70a4-8000-00f2d9d2c6f1', 'stored', NULL, NULL, true, '2026-12-25 03:38:32.544164+00', '{"encrypted":"uhcsNnOan2QsWA7tlFwtOws0fyQynQlbfiifvuHD","iv":"rxZij/574Ht5ybMC","authTag":"/qK0hr8n5DGaoNe8TMXzPA=="}', NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (7, 0, '01a2ab47-6540-71f0-8000-00d2b5d8bc3c', 'of-tenant', NULL, NULL, false, '2026-12-25 03:38:32.640496+00', '{"of":"of-tenant","text":"café"}', NULL, NULL, NULL);
INSERT INTO lockstep.message_archive OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'archived', 'p', 1, 0, 'archivist', '01a2ab47-5dc4-7096-8000-005ed2235a65', 'archived-1', NULL, NULL, false, '{"of":"archived-1","text":"café"}', '2026-12-25 03:38:30.72415+00', '2026-12-25 03:38:30.914765+00');
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (1, 1, 'p', 1, 0, '2026-12-25 03:38:30.72415+00', 44, 0, '2026-12-25 03:38:30.722394+00', 1, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (2, 2, 'read', 2, 0, '2026-12-25 03:38:30.931766+00', 36, 0, '2026-12-25 03:38:30.858518+00', 2, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (3, 2, 'failing', 2, 0, '2026-12-25 03:38:31.055301+00', 42, 0, '2026-12-25 03:38:30.998742+00', 2, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (4, 2, 'dead', 2, 0, '2026-12-25 03:38:31.165175+00', 36, 0, '2026-12-25 03:38:31.12105+00', 2, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (5, 2, 'leased', 2, 0, '2026-12-25 03:38:31.268616+00', 40, 0, '2026-12-25 03:38:31.212407+00', 2, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (6, 3, 'p', 1, 0, '2026-12-25 03:38:32.544164+00', 123, 0, '2026-12-25 03:38:32.543972+00', 1, 0);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (7, 10, 'read', 1, 0, '2026-12-25 03:38:32.640496+00', 42, 0, '2026-12-25 03:38:32.639733+00', 1, 0);
INSERT INTO lockstep.partition_key VALUES (1, 'p');
INSERT INTO lockstep.partition_key VALUES (2, 'read');
INSERT INTO lockstep.partition_key VALUES (2, 'failing');
INSERT INTO lockstep.partition_key VALUES (2, 'dead');
INSERT INTO lockstep.partition_key VALUES (2, 'leased');
INSERT INTO lockstep.partition_key VALUES (3, 'p');
INSERT INTO lockstep.partition_key VALUES (10, 'read');
INSERT INTO lockstep.pause OVERRIDING SYSTEM VALUE VALUES (1, 1, NULL, NULL, NULL, 'the bank is closed', NULL, '2026-12-25 03:38:33.429356+00');
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (1, 'd8c15adb-d92a-4449-9cd1-6c9b091dac48', '00000000-0000-0000-0000-000000000001', 'archived', 'archived', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-25 03:38:28.593198+00');
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (2, '90694b83-6d6c-42c3-9b39-09929bb2e56b', '00000000-0000-0000-0000-000000000001', 'orders', '', '', 3000, 2, true, true, 3600, 0, 0, true, 86400, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-25 03:38:30.3436+00');
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (3, '6c6150d5-8193-48c6-9c5b-5878bd209e3d', '00000000-0000-0000-0000-000000000001', 'secrets', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-25 03:38:30.563891+00');
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (10, '14201062-4f38-4569-9e6f-1c7c81bc9715', '00000000-0000-0000-0000-000000000002', 'orders', 'orders', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-25 03:38:32.639562+00');
INSERT INTO lockstep.queue_sample VALUES (1, '2026-12-25 03:39:00+00', 1, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (2, '2026-12-25 03:39:00+00', 8, 2, 0);
INSERT INTO lockstep.queue_sample VALUES (3, '2026-12-25 03:39:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (10, '2026-12-25 03:39:00+00', 1, 0, 0);
INSERT INTO lockstep.retention_due VALUES (2, '2026-12-26 03:38:30.873814+00');
INSERT INTO lockstep.retention_due VALUES (3, '2026-12-26 03:38:31.009191+00');
INSERT INTO lockstep.retention_due VALUES (4, '2026-12-26 03:38:31.129845+00');
INSERT INTO lockstep.retention_due VALUES (5, '2026-12-26 03:38:31.218146+00');
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'nightly', '30 2 * * *', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2026-12-26 02:30:00+00', '2026-12-26 02:30:00+00', NULL, NULL, 0, NULL, '2026-12-25 03:38:33.080506+00', '2026-12-25 03:38:33.080506+00');
INSERT INTO lockstep.stream_query VALUES ('f5e95480-d256-4683-83e6-4a49ce6e22a3', '00000000-0000-0000-0000-000000000001', 'sums', 'orders', NULL, 'sum-v1', '2026-12-25 03:38:33.613129+00', '2026-12-25 03:38:33.613129+00');
INSERT INTO lockstep.system_switch VALUES ('pop_maintenance', false, '2026-12-25 03:38:26.704767+00');
INSERT INTO lockstep.system_switch VALUES ('kv', true, '2026-12-25 03:38:26.704772+00');
INSERT INTO lockstep.system_switch VALUES ('timers_schedule', true, '2026-12-25 03:38:26.704774+00');
INSERT INTO lockstep.system_switch VALUES ('record_steps', false, '2026-12-25 03:38:26.704777+00');
INSERT INTO lockstep.system_switch VALUES ('timers_fire', false, '2026-12-25 03:38:33.903431+00');
INSERT INTO lockstep.system_switch VALUES ('push_maintenance', true, '2026-12-25 03:38:34.223688+00');
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'secrets', 'due', 'p', '2026-12-25 03:38:35.070204+00', '2026-12-25 03:38:35.070204+00', 'due', '01a2ab47-6eba-7ad5-b38f-c8281adc3ee4', '\x7b22656e63727970746564223a22364a34494679507241726674634666666e7149346549344b66416e6f61424b4c53644369222c226976223a222f41615a334853743143507374784c58222c2261757468546167223a224b466445456d486b7748526456473867505053424b413d3d227d', true, NULL, 0, NULL, '2026-12-25 03:38:34.070204+00', '2026-12-25 03:38:34.070204+00');
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'orders', 'tomorrow', 'p', '2026-12-26 03:38:34.170617+00', '2026-12-26 03:38:34.170617+00', 'tomorrow', '01a2b06d-c739-7940-8963-77c9f3f44c08', '\x7b226f66223a22746f6d6f72726f77222c2274657874223a22636166c3a9227d', false, NULL, 0, NULL, '2026-12-25 03:38:34.170617+00', '2026-12-25 03:38:34.170617+00');
INSERT INTO lockstep.trace VALUES ('01a2ab47-625d-7165-a6ff-62e374e95469', '00000000-0000-0000-0000-000000000001', 2, 'read-1', NULL, NULL, 'info', NULL, '{checkout}', '{"step":"charged"}', '2026-12-25 03:38:31.928912+00');
INSERT INTO lockstep.trace_name VALUES ('00000000-0000-0000-0000-000000000001', 'checkout', '2026-12-25 03:38:31.928912+00', '01a2ab47-625d-7165-a6ff-62e374e95469', 6517290835778527872);
INSERT INTO lockstep.worker_node VALUES ('vm-248f1b07', '[{"queue":"archived","consumerGroup":"archivist","handler":"app.A","mode":"transactional","concurrency":1,"started":true,"running":0,"messages":[],"handled":1,"failed":0,"lastFailure":null}]', '2026-12-25 03:39:41.993894+00');
SELECT pg_catalog.setval('lockstep.audit_entry_id_seq', 6, true);
SELECT pg_catalog.setval('lockstep.buffered_message_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.kv_version', 3, true);
SELECT pg_catalog.setval('lockstep.message_archive_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.partition_id_seq', 7, true);
SELECT pg_catalog.setval('lockstep.pause_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.queue_id_seq', 10, true);
SELECT pg_catalog.setval('lockstep.recorded_step_id_seq', 1, false);
ALTER TABLE ONLY lockstep.audit_entry
    ADD CONSTRAINT audit_entry_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.buffered_message
    ADD CONSTRAINT buffered_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.consumer_group
    ADD CONSTRAINT consumer_group_pkey PRIMARY KEY (queue_id, name);
ALTER TABLE ONLY lockstep.cursor_key
    ADD CONSTRAINT cursor_key_pkey PRIMARY KEY (partition_id, consumer_group);
ALTER TABLE ONLY lockstep.dead_letter
    ADD CONSTRAINT dead_letter_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.dropped_partition
    ADD CONSTRAINT dropped_partition_pkey PRIMARY KEY (partition_id);
ALTER TABLE ONLY lockstep.failed_attempt
    ADD CONSTRAINT failed_attempt_pkey PRIMARY KEY (partition_id, consumer_group);
ALTER TABLE ONLY lockstep.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY lockstep.kept_response
    ADD CONSTRAINT kept_response_pkey PRIMARY KEY (tenant, key);
ALTER TABLE ONLY lockstep.kv
    ADD CONSTRAINT kv_pkey PRIMARY KEY (tenant, namespace, key);
ALTER TABLE ONLY lockstep.message_archive
    ADD CONSTRAINT message_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.message
    ADD CONSTRAINT message_pkey PRIMARY KEY (partition_id, message_offset);
ALTER TABLE ONLY lockstep.partition_key
    ADD CONSTRAINT partition_key_pkey PRIMARY KEY (queue_id, name);
ALTER TABLE ONLY lockstep.pause
    ADD CONSTRAINT pause_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.pause
    ADD CONSTRAINT pause_queue_id_consumer_group_partition_id_key UNIQUE NULLS NOT DISTINCT (queue_id, consumer_group, partition_id);
ALTER TABLE ONLY lockstep.queue
    ADD CONSTRAINT queue_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.queue_sample
    ADD CONSTRAINT queue_sample_pkey PRIMARY KEY (queue_id, sampled_at);
ALTER TABLE ONLY lockstep.queue
    ADD CONSTRAINT queue_tenant_name_key UNIQUE (tenant, name);
ALTER TABLE ONLY lockstep.recorded_step
    ADD CONSTRAINT recorded_step_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.retention_due
    ADD CONSTRAINT retention_due_pkey PRIMARY KEY (partition_id);
ALTER TABLE ONLY lockstep.schedule
    ADD CONSTRAINT schedule_pkey PRIMARY KEY (tenant, name);
ALTER TABLE ONLY lockstep.stream_query
    ADD CONSTRAINT stream_query_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.stream_query
    ADD CONSTRAINT stream_query_tenant_name_key UNIQUE (tenant, name);
ALTER TABLE ONLY lockstep.stream_state
    ADD CONSTRAINT stream_state_pkey PRIMARY KEY (query_id, partition_id, key);
ALTER TABLE ONLY lockstep.system_switch
    ADD CONSTRAINT system_switch_pkey PRIMARY KEY (name);
ALTER TABLE ONLY lockstep.tenant_cell
    ADD CONSTRAINT tenant_cell_pkey PRIMARY KEY (tenant);
ALTER TABLE ONLY lockstep.timer
    ADD CONSTRAINT timer_pkey PRIMARY KEY (tenant, queue_name, timer_key);
ALTER TABLE ONLY lockstep.trace_name
    ADD CONSTRAINT trace_name_pkey PRIMARY KEY (tenant, name, created_at, trace_id) INCLUDE (message_hash);
ALTER TABLE ONLY lockstep.trace
    ADD CONSTRAINT trace_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.worker_node
    ADD CONSTRAINT worker_node_pkey PRIMARY KEY (node);
CREATE INDEX audit_entry_tenant ON lockstep.audit_entry USING btree (tenant, id);
CREATE INDEX buffered_message_partition ON lockstep.buffered_message USING btree (tenant, queue_name, partition_name, id);
CREATE INDEX buffered_message_tenant ON lockstep.buffered_message USING btree (((tenant)::text), id);
CREATE INDEX consumer_group_name ON lockstep.consumer_group USING btree (name, queue_id);
CREATE INDEX cursor_of_group ON lockstep.cursor USING btree (partition_id, consumer_group, era);
CREATE INDEX dead_letter_failed ON lockstep.dead_letter USING btree (failed_at DESC, id DESC);
CREATE UNIQUE INDEX dead_letter_message ON lockstep.dead_letter USING btree (partition_id, message_offset, consumer_group) WHERE (message_offset >= 0);
CREATE INDEX dead_letter_newest ON lockstep.dead_letter USING btree (queue_id, failed_at DESC, id DESC);
CREATE INDEX dead_letter_of_timer ON lockstep.dead_letter USING btree (partition_id) WHERE (message_offset < 0);
CREATE INDEX dead_letter_transaction ON lockstep.dead_letter USING btree (((partition_id + 0)), hashtextextended(transaction_id, (0)::bigint));
CREATE INDEX delivery_limit_of_queue ON lockstep.delivery_limit USING btree (queue_id, consumer_group, limit_key, era);
CREATE INDEX flyway_schema_history_s_idx ON lockstep.flyway_schema_history USING btree (success);
CREATE INDEX kept_response_expiry ON lockstep.kept_response USING btree (expires_at);
CREATE INDEX kv_expiry ON lockstep.kv USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX message_archive_age ON lockstep.message_archive USING btree (archived_at);
CREATE INDEX message_archive_queue ON lockstep.message_archive USING btree (tenant, queue_name, archived_at);
CREATE INDEX message_transaction_id ON lockstep.message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
CREATE INDEX partition_id ON lockstep.partition USING btree (id, era);
CREATE INDEX partition_name ON lockstep.partition USING btree (queue_id, name, era);
CREATE INDEX queue_sample_age ON lockstep.queue_sample USING btree (sampled_at);
CREATE INDEX recorded_step_link ON lockstep.recorded_step USING gin (links);
CREATE INDEX recorded_step_tenant ON lockstep.recorded_step USING btree (tenant, id);
CREATE INDEX retention_due_at ON lockstep.retention_due USING btree (due_at);
CREATE INDEX schedule_due ON lockstep.schedule USING btree (due_at);
CREATE INDEX stream_state_partition ON lockstep.stream_state USING btree (((partition_id + 0)));
CREATE INDEX timer_due ON lockstep.timer USING btree (due_at);
CREATE INDEX timer_due_of_tenant ON lockstep.timer USING btree (((tenant)::text), due_at);
CREATE INDEX trace_age ON lockstep.trace USING btree (created_at);
CREATE INDEX trace_message ON lockstep.trace USING btree (tenant, partition_id, hashtextextended(transaction_id, (0)::bigint), created_at DESC, id DESC);
CREATE INDEX trace_name_age ON lockstep.trace_name USING btree (created_at);
CREATE CONSTRAINT TRIGGER cursor_claim_is_settled AFTER INSERT OR UPDATE ON lockstep.cursor DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((new.lease_until = 'infinity'::timestamp with time zone)) EXECUTE FUNCTION lockstep.refuse_unsettled_claim();
CREATE TRIGGER cursor_counts_change BEFORE UPDATE ON lockstep.cursor FOR EACH ROW EXECUTE FUNCTION lockstep.count_change();
CREATE TRIGGER cursor_frees_key AFTER DELETE ON lockstep.cursor FOR EACH ROW EXECUTE FUNCTION lockstep.free_cursor_key();
CREATE TRIGGER cursor_key_is_taken BEFORE INSERT ON lockstep.cursor_key FOR EACH ROW WHEN ((pg_trigger_depth() = 0)) EXECUTE FUNCTION lockstep.skip_row();
CREATE TRIGGER cursor_takes_key BEFORE INSERT ON lockstep.cursor FOR EACH ROW EXECUTE FUNCTION lockstep.take_cursor_key();
CREATE TRIGGER limit_counts_change BEFORE UPDATE ON lockstep.delivery_limit FOR EACH ROW EXECUTE FUNCTION lockstep.count_change();
CREATE TRIGGER partition_counts_change BEFORE UPDATE ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.count_change();
CREATE TRIGGER partition_frees_key AFTER DELETE ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.free_partition_key();
CREATE TRIGGER partition_key_is_taken BEFORE INSERT ON lockstep.partition_key FOR EACH ROW WHEN ((pg_trigger_depth() = 0)) EXECUTE FUNCTION lockstep.skip_row();
CREATE TRIGGER partition_takes_key BEFORE INSERT ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.take_partition_key();
CREATE TRIGGER system_switch_is_replaced BEFORE INSERT ON lockstep.system_switch FOR EACH ROW EXECUTE FUNCTION lockstep.replace_switch();
ALTER TABLE ONLY lockstep.consumer_group
    ADD CONSTRAINT consumer_group_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.dead_letter
    ADD CONSTRAINT dead_letter_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.partition
    ADD CONSTRAINT partition_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id);
ALTER TABLE ONLY lockstep.pause
    ADD CONSTRAINT pause_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.stream_state
    ADD CONSTRAINT stream_state_query_id_fkey FOREIGN KEY (query_id) REFERENCES lockstep.stream_query(id) ON DELETE CASCADE;
