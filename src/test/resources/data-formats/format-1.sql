-- written at 2026-12-25 03:39:45.630514+00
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
CREATE FUNCTION public.claim_cursor_key() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into cursor_key (partition_id, consumer_group) values (new.partition_id, new.consumer_group)
    on conflict (partition_id, consumer_group) do nothing;
    if found then
        return new;
    end if;
    return null;
end $$;
CREATE FUNCTION public.claim_partition_key() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into partition_key (queue_id, name) values (new.queue_id, new.name) on conflict (queue_id, name) do nothing;
    if found then
        return new;
    end if;
    return null;
end $$;
CREATE FUNCTION public.count_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    new.changes := old.changes + 1;
    new.era := new.changes / 32;
    return new;
end $$;
CREATE FUNCTION public.first_offset_since(partition bigint, log_start bigint, next_offset bigint, instant timestamp with time zone) RETURNS bigint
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
        select m.created_at into created from message m where m.partition_id = partition and m.message_offset = middle;
        if created >= instant then
            high := middle;
        else
            low := middle + 1;
        end if;
    end loop;
    return low;
end $$;
CREATE FUNCTION public.free_cursor_keys() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from cursor_key k using gone g where k.partition_id = g.partition_id and k.consumer_group = g.consumer_group;
    return null;
end $$;
CREATE FUNCTION public.free_partition_keys() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from partition_key k using gone g where k.queue_id = g.queue_id and k.name = g.name;
    return null;
end $$;
CREATE FUNCTION public.refuse_unsettled_claim() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    if exists (select from cursor c where c.partition_id = new.partition_id and c.consumer_group = new.consumer_group
            and c.lease_until = 'infinity') then
        raise exception 'a transaction that holds a message is committed by its worker alone' using errcode = '2D000';
    end if;
    return null;
end $$;
CREATE FUNCTION public.require_rows(expected bigint, changed bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
    if changed < expected then
        raise exception 'a row was made meanwhile by another transaction' using errcode = '40001';
    end if;
    return true;
end $$;
CREATE FUNCTION public.retention_age(enabled boolean, retention bigint, completed bigint, waiting bigint) RETURNS interval
    LANGUAGE sql IMMUTABLE
    AS $$
    select make_interval(secs => least(
        case when waiting > 0 then least(waiting, 3155760000) end,
        case when enabled and retention > 0 then least(retention, 3155760000) end,
        case when enabled and completed > 0 then least(completed, 3155760000) end))
$$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.buffered_message (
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
ALTER TABLE public.buffered_message ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.buffered_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.consumer_group (
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    mode text NOT NULL,
    start_at timestamp with time zone NOT NULL,
    conflation boolean DEFAULT false NOT NULL,
    registered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    CONSTRAINT consumer_group_mode_check CHECK ((mode = ANY (ARRAY['all'::text, 'new'::text, 'timestamp'::text])))
);
CREATE TABLE public.cursor (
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
    not_before timestamp with time zone,
    metadata text,
    total_consumed bigint DEFAULT 0 NOT NULL,
    last_consumed_at timestamp with time zone,
    changes bigint DEFAULT 0 NOT NULL,
    era bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY public.cursor REPLICA IDENTITY FULL;
CREATE TABLE public.cursor_key (
    partition_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.dead_letter (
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
    retry_count bigint NOT NULL,
    failed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.dropped_partition (
    partition_id bigint NOT NULL
);
CREATE TABLE public.flyway_schema_history (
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
CREATE TABLE public.kv (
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
CREATE SEQUENCE public.kv_version
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE public.message (
    partition_id bigint NOT NULL,
    message_offset bigint NOT NULL,
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    trace_id uuid,
    producer_sub text,
    encrypted boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone NOT NULL,
    payload text NOT NULL,
    trace_context text
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
CREATE TABLE public.message_archive (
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
ALTER TABLE public.message_archive ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.message_archive_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.partition (
    id bigint NOT NULL,
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    next_offset bigint DEFAULT 0 NOT NULL,
    log_start bigint DEFAULT 0 NOT NULL,
    last_created_at timestamp with time zone DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    changes bigint DEFAULT 0 NOT NULL,
    era bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
ALTER TABLE ONLY public.partition REPLICA IDENTITY FULL;
ALTER TABLE public.partition ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.partition_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.partition_key (
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.queue (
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
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE public.queue ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.queue_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.queue_sample (
    queue_id bigint NOT NULL,
    sampled_at timestamp with time zone NOT NULL,
    pushed bigint NOT NULL,
    consumed bigint NOT NULL,
    removed bigint NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
CREATE TABLE public.retention_due (
    partition_id bigint NOT NULL,
    due_at timestamp with time zone NOT NULL
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE public.system_switch (
    name text NOT NULL,
    is_on boolean NOT NULL,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.timer (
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
CREATE TABLE public.trace (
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
CREATE TABLE public.trace_name (
    tenant uuid NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    created_at timestamp with time zone NOT NULL,
    trace_id uuid NOT NULL,
    message_hash bigint NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.1');
INSERT INTO public.buffered_message OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'secrets', 'p', '01a2ab47-7088-7a53-9c28-3614254c8099', 'buffered', NULL, NULL, NULL, true, '{"encrypted":"haLnD1LV55B3DnFzMvdKwq1GF38KDxNe837SqxtfydI=","iv":"j/L3YcKv2klkzSw8","authTag":"yNtl9XpHQ51MydYP6AwJXQ=="}', '2026-12-25 03:38:35.541026+00');
INSERT INTO public.consumer_group VALUES (1, 'archivist', 'all', '2026-12-25 03:38:31.088377+00', false, '2026-12-25 03:38:31.088381+00');
INSERT INTO public.cursor VALUES (1, 'archivist', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, NULL, NULL, 1, '2026-12-25 03:38:33.618654+00', 2, 0);
INSERT INTO public.cursor VALUES (2, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-25 03:38:34.334061+00', 'e8c5eac3-5b01-875d-8000-000000000002', 0, 0, 0, 0, 1, NULL, NULL, 1, '2026-12-25 03:38:34.613335+00', 1, 0);
INSERT INTO public.cursor VALUES (3, 'billing', -1, NULL, NULL, NULL, NULL, '2026-12-25 03:38:34.913314+00', NULL, NULL, NULL, 2, 0, 2, NULL, NULL, 0, NULL, 3, 0);
INSERT INTO public.cursor VALUES (4, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-25 03:38:35.056395+00', 'e34b3b81-31b0-88f7-8000-000000000004', 0, 0, 0, 0, 1, NULL, NULL, 1, '2026-12-25 03:38:35.114988+00', 1, 0);
INSERT INTO public.cursor VALUES (5, 'billing', -1, '66cfe425-d243-80b0-8000-000000000005', 0, 0, '2026-12-25 04:28:35.143562+00', '2026-12-25 03:38:35.143563+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO public.cursor_key VALUES (1, 'archivist');
INSERT INTO public.cursor_key VALUES (2, 'billing');
INSERT INTO public.cursor_key VALUES (3, 'billing');
INSERT INTO public.cursor_key VALUES (4, 'billing');
INSERT INTO public.cursor_key VALUES (5, 'billing');
INSERT INTO public.dead_letter VALUES ('7dc6f71e-2496-4416-a483-6219f7175ced', 2, 4, 0, 'billing', '01a2ab47-6a63-7d2b-932b-f62c03f5049e', 'dead-1', NULL, NULL, '{"of":"dead-1","text":"café"}', '2026-12-25 03:38:33.968716+00', 'card 42 refused', 0, '2026-12-25 03:38:35.113748+00');
INSERT INTO public.flyway_schema_history VALUES (1, '1', 'queue partition message cursor kv timer', 'SQL', 'V1__queue_partition_message_cursor_kv_timer.sql', 1834696649, 'postgres', '2026-12-25 03:38:28.585819', 137, true);
INSERT INTO public.flyway_schema_history VALUES (2, '2', 'switch buffered message retention', 'SQL', 'V2__switch_buffered_message_retention.sql', -68479260, 'postgres', '2026-12-25 03:38:28.8886', 30, true);
INSERT INTO public.flyway_schema_history VALUES (3, '3', 'trace context', 'SQL', 'V3__trace_context.sql', 1676252714, 'postgres', '2026-12-25 03:38:28.95446', 16, true);
INSERT INTO public.flyway_schema_history VALUES (4, '4', 'trace queue sample dead letter address', 'SQL', 'V4__trace_queue_sample_dead_letter_address.sql', 301819950, 'postgres', '2026-12-25 03:38:28.989245', 91, true);
INSERT INTO public.flyway_schema_history VALUES (5, '5', 'message archive claim guard', 'SQL', 'V5__message_archive_claim_guard.sql', 944408927, 'postgres', '2026-12-25 03:38:29.113393', 19, true);
INSERT INTO public.flyway_schema_history VALUES (6, '6', 'partition and cursor keys', 'SQL', 'V6__partition_and_cursor_keys.sql', -1041334352, 'postgres', '2026-12-25 03:38:29.145206', 49, true);
INSERT INTO public.flyway_schema_history VALUES (7, '7', 'message transaction id in order', 'SQL', 'V7__message_transaction_id_in_order.sql', -1603333941, 'postgres', '2026-12-25 03:38:29.226247', 10, true);
INSERT INTO public.kv VALUES ('00000000-0000-0000-0000-000000000001', 'stock', 'pens', '2', 2, '2026-12-26 03:38:35.306296+00', '2026-12-25 03:38:35.269463+00', '2026-12-25 03:38:35.306296+00');
INSERT INTO public.kv VALUES ('00000000-0000-0000-0000-000000000001', 'paid', 'read-1', 'true', 3, '2026-12-26 03:38:35.330779+00', '2026-12-25 03:38:35.330779+00', '2026-12-25 03:38:35.330779+00');
INSERT INTO public.message VALUES (1, 0, '01a2ab47-6752-7621-a579-6db0816ac303', 'archived-1', NULL, NULL, false, '2026-12-25 03:38:33.312717+00', '{"of":"archived-1","text":"café"}', NULL);
INSERT INTO public.message VALUES (2, 0, '01a2ab47-6889-78f5-b10d-ec86beef0253', 'read-1', NULL, NULL, false, '2026-12-25 03:38:33.552377+00', '{"of":"read-1","text":"café"}', NULL);
INSERT INTO public.message VALUES (2, 1, '01a2ab47-6924-7762-adcc-5b9521ed1d37', 'read-2', NULL, NULL, false, '2026-12-25 03:38:33.67177+00', '{"of":"read-2","text":"café"}', NULL);
INSERT INTO public.message VALUES (3, 0, '01a2ab47-699c-7f55-b9d5-290f5a051507', 'failing-1', NULL, NULL, false, '2026-12-25 03:38:33.78932+00', '{"of":"failing-1","text":"café"}', NULL);
INSERT INTO public.message VALUES (3, 1, '01a2ab47-6a1c-7306-920e-c415c0129d59', 'failing-2', NULL, NULL, false, '2026-12-25 03:38:33.892655+00', '{"of":"failing-2","text":"café"}', NULL);
INSERT INTO public.message VALUES (4, 0, '01a2ab47-6a63-7d2b-932b-f62c03f5049e', 'dead-1', NULL, NULL, false, '2026-12-25 03:38:33.968716+00', '{"of":"dead-1","text":"café"}', NULL);
INSERT INTO public.message VALUES (4, 1, '01a2ab47-6a92-749e-8575-d92a7d5da60a', 'dead-2', NULL, NULL, false, '2026-12-25 03:38:34.02877+00', '{"of":"dead-2","text":"café"}', NULL);
INSERT INTO public.message VALUES (5, 0, '01a2ab47-6aff-7d56-b697-32f242b7da69', 'leased-1', NULL, NULL, false, '2026-12-25 03:38:34.125435+00', '{"of":"leased-1","text":"café"}', NULL);
INSERT INTO public.message VALUES (5, 1, '01a2ab47-6b51-7b7d-a015-b4eafb1e5613', 'leased-2', NULL, NULL, false, '2026-12-25 03:38:34.202299+00', '{"of":"leased-2","text":"café"}', NULL);
INSERT INTO public.message VALUES (6, 0, '01a2ab47-6f1d-7e10-a1e1-c16701226435', 'stored', NULL, NULL, true, '2026-12-25 03:38:35.200553+00', '{"encrypted":"/jLFzlAT/dIn+pQBbfUcQV3AMmV1C0CICkfb74UF","iv":"1OdzlGyrmxP8j9vL","authTag":"ct7SZ1tPgx0eLkOC+rqVTw=="}', NULL);
INSERT INTO public.message VALUES (7, 0, '01a2ab47-6f56-7a5d-a721-69d6193d63d8', 'of-tenant', NULL, NULL, false, '2026-12-25 03:38:35.235905+00', '{"of":"of-tenant","text":"café"}', NULL);
INSERT INTO public.message_archive OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'archived', 'p', 1, 0, 'archivist', '01a2ab47-6752-7621-a579-6db0816ac303', 'archived-1', NULL, NULL, false, '{"of":"archived-1","text":"café"}', '2026-12-25 03:38:33.312717+00', '2026-12-25 03:38:33.620412+00');
INSERT INTO public.partition OVERRIDING SYSTEM VALUE VALUES (1, 1, 'p', 1, 0, '2026-12-25 03:38:33.312717+00', '2026-12-25 03:38:33.23585+00', 1, 0);
INSERT INTO public.partition OVERRIDING SYSTEM VALUE VALUES (2, 2, 'read', 2, 0, '2026-12-25 03:38:33.67177+00', '2026-12-25 03:38:33.516435+00', 2, 0);
INSERT INTO public.partition OVERRIDING SYSTEM VALUE VALUES (3, 2, 'failing', 2, 0, '2026-12-25 03:38:33.892655+00', '2026-12-25 03:38:33.783914+00', 2, 0);
INSERT INTO public.partition OVERRIDING SYSTEM VALUE VALUES (4, 2, 'dead', 2, 0, '2026-12-25 03:38:34.02877+00', '2026-12-25 03:38:33.964235+00', 2, 0);
INSERT INTO public.partition OVERRIDING SYSTEM VALUE VALUES (5, 2, 'leased', 2, 0, '2026-12-25 03:38:34.202299+00', '2026-12-25 03:38:34.121046+00', 2, 0);
INSERT INTO public.partition OVERRIDING SYSTEM VALUE VALUES (6, 3, 'p', 1, 0, '2026-12-25 03:38:35.200553+00', '2026-12-25 03:38:35.175279+00', 1, 0);
INSERT INTO public.partition OVERRIDING SYSTEM VALUE VALUES (7, 4, 'read', 1, 0, '2026-12-25 03:38:35.235905+00', '2026-12-25 03:38:35.232333+00', 1, 0);
INSERT INTO public.partition_key VALUES (1, 'p');
INSERT INTO public.partition_key VALUES (2, 'read');
INSERT INTO public.partition_key VALUES (2, 'failing');
INSERT INTO public.partition_key VALUES (2, 'dead');
INSERT INTO public.partition_key VALUES (2, 'leased');
INSERT INTO public.partition_key VALUES (3, 'p');
INSERT INTO public.partition_key VALUES (4, 'read');
INSERT INTO public.queue OVERRIDING SYSTEM VALUE VALUES (1, '9c1dbf62-4f1a-4fb8-98d7-d6487d754da8', '00000000-0000-0000-0000-000000000001', 'archived', 'archived', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, '2026-12-25 03:38:31.085388+00');
INSERT INTO public.queue OVERRIDING SYSTEM VALUE VALUES (2, '3596aff0-ce99-4eb4-9863-55c51b6dcac4', '00000000-0000-0000-0000-000000000001', 'orders', '', '', 3000, 2, true, true, 3600, 0, 0, true, 86400, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, '2026-12-25 03:38:32.820758+00');
INSERT INTO public.queue OVERRIDING SYSTEM VALUE VALUES (3, 'beb51495-ab7f-44a6-9438-45c32fd10391', '00000000-0000-0000-0000-000000000001', 'secrets', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, '2026-12-25 03:38:32.914853+00');
INSERT INTO public.queue OVERRIDING SYSTEM VALUE VALUES (4, 'ff81130e-5b7b-491f-849e-a1a0979d3692', '00000000-0000-0000-0000-000000000002', 'orders', 'orders', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, '2026-12-25 03:38:35.231926+00');
INSERT INTO public.queue_sample VALUES (1, '2026-12-25 03:39:00+00', 1, 1, 0);
INSERT INTO public.queue_sample VALUES (2, '2026-12-25 03:39:00+00', 8, 2, 0);
INSERT INTO public.queue_sample VALUES (3, '2026-12-25 03:39:00+00', 1, 0, 0);
INSERT INTO public.queue_sample VALUES (4, '2026-12-25 03:39:00+00', 1, 0, 0);
INSERT INTO public.retention_due VALUES (2, '2026-12-26 03:38:33.553229+00');
INSERT INTO public.retention_due VALUES (3, '2026-12-26 03:38:33.789822+00');
INSERT INTO public.retention_due VALUES (4, '2026-12-26 03:38:33.969196+00');
INSERT INTO public.retention_due VALUES (5, '2026-12-26 03:38:34.126081+00');
INSERT INTO public.system_switch VALUES ('pop_maintenance', false, '2026-12-25 03:38:28.916625+00');
INSERT INTO public.system_switch VALUES ('kv', true, '2026-12-25 03:38:28.916631+00');
INSERT INTO public.system_switch VALUES ('timers_schedule', true, '2026-12-25 03:38:28.916633+00');
INSERT INTO public.system_switch VALUES ('timers_fire', false, '2026-12-25 03:38:35.368897+00');
INSERT INTO public.system_switch VALUES ('push_maintenance', true, '2026-12-25 03:38:35.486074+00');
INSERT INTO public.timer VALUES ('00000000-0000-0000-0000-000000000001', 'secrets', 'due', 'p', '2026-12-25 03:38:36.414562+00', '2026-12-25 03:38:36.414562+00', 'due', '01a2ab47-7012-75f3-9ae6-e47915e99ffb', '\x7b22656e63727970746564223a2274614a46334553396330392f7851424e6936536676677a44624e78545630594b6e466873222c226976223a22474d5a6e2f38656a6c54586b7445676e222c2261757468546167223a22582f674452634c6e47493245535370464174373559773d3d227d', true, NULL, 0, NULL, '2026-12-25 03:38:35.414562+00', '2026-12-25 03:38:35.414562+00');
INSERT INTO public.timer VALUES ('00000000-0000-0000-0000-000000000001', 'orders', 'tomorrow', 'p', '2026-12-26 03:38:35.459692+00', '2026-12-26 03:38:35.459692+00', 'tomorrow', '01a2ab47-703f-7449-aafd-bad5c47cee84', '\x7b226f66223a22746f6d6f72726f77222c2274657874223a22636166c3a9227d', false, NULL, 0, NULL, '2026-12-25 03:38:35.459692+00', '2026-12-25 03:38:35.459692+00');
INSERT INTO public.trace VALUES ('01a2ab47-6d61-7186-ad2c-974c9873f6ca', '00000000-0000-0000-0000-000000000001', 2, 'read-1', NULL, NULL, 'info', NULL, '{checkout}', '{"step":"charged"}', '2026-12-25 03:38:34.723875+00');
INSERT INTO public.trace_name VALUES ('00000000-0000-0000-0000-000000000001', 'checkout', '2026-12-25 03:38:34.723875+00', '01a2ab47-6d61-7186-ad2c-974c9873f6ca', 6517290835778527872);
SELECT pg_catalog.setval('public.buffered_message_id_seq', 1, true);
SELECT pg_catalog.setval('public.kv_version', 3, true);
SELECT pg_catalog.setval('public.message_archive_id_seq', 1, true);
SELECT pg_catalog.setval('public.partition_id_seq', 7, true);
SELECT pg_catalog.setval('public.queue_id_seq', 4, true);
ALTER TABLE ONLY public.buffered_message
    ADD CONSTRAINT buffered_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.consumer_group
    ADD CONSTRAINT consumer_group_pkey PRIMARY KEY (queue_id, name);
ALTER TABLE ONLY public.cursor_key
    ADD CONSTRAINT cursor_key_pkey PRIMARY KEY (partition_id, consumer_group);
ALTER TABLE ONLY public.dead_letter
    ADD CONSTRAINT dead_letter_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.dropped_partition
    ADD CONSTRAINT dropped_partition_pkey PRIMARY KEY (partition_id);
ALTER TABLE ONLY public.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY public.kv
    ADD CONSTRAINT kv_pkey PRIMARY KEY (tenant, namespace, key);
ALTER TABLE ONLY public.message_archive
    ADD CONSTRAINT message_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.message
    ADD CONSTRAINT message_pkey PRIMARY KEY (partition_id, message_offset);
ALTER TABLE ONLY public.partition_key
    ADD CONSTRAINT partition_key_pkey PRIMARY KEY (queue_id, name);
ALTER TABLE ONLY public.queue
    ADD CONSTRAINT queue_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.queue_sample
    ADD CONSTRAINT queue_sample_pkey PRIMARY KEY (queue_id, sampled_at);
ALTER TABLE ONLY public.queue
    ADD CONSTRAINT queue_tenant_name_key UNIQUE (tenant, name);
ALTER TABLE ONLY public.retention_due
    ADD CONSTRAINT retention_due_pkey PRIMARY KEY (partition_id);
ALTER TABLE ONLY public.system_switch
    ADD CONSTRAINT system_switch_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.timer
    ADD CONSTRAINT timer_pkey PRIMARY KEY (tenant, queue_name, timer_key);
ALTER TABLE ONLY public.trace_name
    ADD CONSTRAINT trace_name_pkey PRIMARY KEY (tenant, name, created_at, trace_id) INCLUDE (message_hash);
ALTER TABLE ONLY public.trace
    ADD CONSTRAINT trace_pkey PRIMARY KEY (id);
CREATE INDEX buffered_message_partition ON public.buffered_message USING btree (tenant, queue_name, partition_name, id);
CREATE INDEX consumer_group_name ON public.consumer_group USING btree (name);
CREATE INDEX cursor_of_group ON public.cursor USING btree (partition_id, consumer_group, era);
CREATE INDEX dead_letter_failed ON public.dead_letter USING btree (failed_at DESC, id DESC);
CREATE UNIQUE INDEX dead_letter_message ON public.dead_letter USING btree (partition_id, message_offset, consumer_group) WHERE (message_offset >= 0);
CREATE INDEX dead_letter_newest ON public.dead_letter USING btree (queue_id, failed_at DESC, id DESC);
CREATE INDEX dead_letter_of_timer ON public.dead_letter USING btree (partition_id) WHERE (message_offset < 0);
CREATE INDEX dead_letter_transaction ON public.dead_letter USING btree (partition_id, hashtextextended(transaction_id, (0)::bigint));
CREATE INDEX flyway_schema_history_s_idx ON public.flyway_schema_history USING btree (success);
CREATE INDEX kv_expiry ON public.kv USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX message_archive_age ON public.message_archive USING btree (archived_at);
CREATE INDEX message_archive_queue ON public.message_archive USING btree (tenant, queue_name, archived_at);
CREATE INDEX message_transaction_id ON public.message USING btree (partition_id, "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
CREATE INDEX partition_id ON public.partition USING btree (id, era);
CREATE INDEX partition_name ON public.partition USING btree (queue_id, name, era);
CREATE INDEX queue_sample_age ON public.queue_sample USING btree (sampled_at);
CREATE INDEX retention_due_at ON public.retention_due USING btree (due_at);
CREATE INDEX timer_due ON public.timer USING btree (due_at, tenant, queue_name, timer_key);
CREATE INDEX trace_age ON public.trace USING btree (created_at);
CREATE INDEX trace_message ON public.trace USING btree (tenant, partition_id, hashtextextended(transaction_id, (0)::bigint), created_at DESC, id DESC);
CREATE INDEX trace_name_age ON public.trace_name USING btree (created_at);
CREATE CONSTRAINT TRIGGER cursor_claim_is_settled AFTER INSERT OR UPDATE ON public.cursor DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((new.lease_until = 'infinity'::timestamp with time zone)) EXECUTE FUNCTION public.refuse_unsettled_claim();
CREATE TRIGGER cursor_claims_key BEFORE INSERT ON public.cursor FOR EACH ROW EXECUTE FUNCTION public.claim_cursor_key();
CREATE TRIGGER cursor_counts_change BEFORE UPDATE ON public.cursor FOR EACH ROW EXECUTE FUNCTION public.count_change();
CREATE TRIGGER cursor_frees_key AFTER DELETE ON public.cursor REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION public.free_cursor_keys();
CREATE TRIGGER partition_claims_key BEFORE INSERT ON public.partition FOR EACH ROW EXECUTE FUNCTION public.claim_partition_key();
CREATE TRIGGER partition_counts_change BEFORE UPDATE ON public.partition FOR EACH ROW EXECUTE FUNCTION public.count_change();
CREATE TRIGGER partition_frees_key AFTER DELETE ON public.partition REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION public.free_partition_keys();
ALTER TABLE ONLY public.consumer_group
    ADD CONSTRAINT consumer_group_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES public.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.dead_letter
    ADD CONSTRAINT dead_letter_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES public.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.partition
    ADD CONSTRAINT partition_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES public.queue(id);
