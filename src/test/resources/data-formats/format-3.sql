-- written at 2026-12-26 01:09:25.669258+00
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
CREATE FUNCTION lockstep.append_message(in_queue bigint, in_place tid, in_version xid, in_partition text, in_id_end bigint, in_transaction_id text, in_payload text, in_bytes bigint, in_trace_id uuid, in_producer_sub text, in_trace_context text, in_headers text, in_priority bigint, in_expires_at timestamp with time zone, OUT partition_id bigint, OUT message_offset bigint, OUT was_empty boolean, OUT created_micros bigint) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_variable
declare
    place tid;
    first_offset bigint;
    has_delayed boolean;
    instant timestamptz;
    id uuid;
begin
    perform from "lockstep".queue q where q.ctid = in_place and q.xmin = in_version;
    if not found then
        return;
    end if;
    -- not by its place: PostgreSQL would lock a newer version and not return it, and the line would wait for this transaction
    select p.ctid, p.id, p.next_offset, p.log_start, p.has_delayed, p.last_created_at
    into place, partition_id, message_offset, first_offset, has_delayed, instant
    from "lockstep".partition p
    where p.queue_id = in_queue and p.name = in_partition
        and p.era >= (select v.era from "lockstep".partition v where v.queue_id = in_queue and v.name = in_partition order by v.era desc limit 1)
    order by p.era desc limit 1
    for no key update skip locked;
    if not found then
        perform pg_advisory_xact_lock(hashtextextended('"lockstep".partition', v.id))
        from (select v.id from "lockstep".partition v where v.queue_id = in_queue and v.name = in_partition order by v.era desc limit 1) v;
        select p.ctid, p.id, p.next_offset, p.log_start, p.has_delayed, p.last_created_at
        into place, partition_id, message_offset, first_offset, has_delayed, instant
        from "lockstep".partition p where p.queue_id = in_queue and p.name = in_partition order by p.era desc limit 1
        for no key update;
        if not found then
            return;
        end if;
    end if;
    if in_transaction_id is not null then
        perform from "lockstep".message m
        where m.partition_id + 0 = partition_id and left(m.transaction_id, 11) collate "C" = left(in_transaction_id, 11)
            and hashtext(m.transaction_id) = hashtext(in_transaction_id);
        if not found and first_offset > 0 then
            perform from "lockstep".removed_message m
            where m.partition_id + 0 = partition_id and left(m.transaction_id, 11) collate "C" = left(in_transaction_id, 11)
                and hashtext(m.transaction_id) = hashtext(in_transaction_id);
        end if;
        if found or has_delayed then
            return;
        end if;
    end if;
    instant := greatest(clock_timestamp(), instant + interval '1 microsecond');
    update "lockstep".partition p
    set next_offset = message_offset + 1, last_created_at = instant, largest_message = greatest(p.largest_message, in_bytes)
    where p.ctid = place;
    if not found then
        return;
    end if;
    was_empty := message_offset = first_offset;
    created_micros := (extract(epoch from instant) * 1000000)::bigint;
    id := encode(int8send(created_micros / 1000 * 65536 + 28672 + created_micros % 1000) || int8send(in_id_end), 'hex')::uuid;
    insert into "lockstep".message (partition_id, message_offset, created_at, message_id, transaction_id, payload, trace_id, producer_sub,
        trace_context, headers, priority, expires_at)
    values (partition_id, message_offset, instant, id, coalesce(in_transaction_id, id::text), in_payload, in_trace_id, in_producer_sub,
        in_trace_context, in_headers, in_priority, in_expires_at);
end $$;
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
    transaction_id, trace_id, producer_sub, headers, encrypted, payload, message_created_at)
  values (settled.tenant, settled.queue, settled.partition_name, partition, place, settled_by, settled.message_id, settled.transaction_id,
    settled.trace_id, settled.producer_sub, settled.headers, settled.encrypted, settled.payload, settled.created_at);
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
CREATE FUNCTION lockstep.close_open_message(in_partition bigint, in_group text, in_offset bigint, in_lease uuid) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
    delete from "lockstep".open_message o
    where o.partition_id = in_partition and o.consumer_group = in_group and o.message_offset = in_offset and o.lease_id = in_lease;
    return found;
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
CREATE FUNCTION lockstep.drop_open_messages() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from "lockstep".open_message o where o.partition_id = old.partition_id and o.consumer_group = old.consumer_group;
    return null;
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
CREATE FUNCTION lockstep.free_partition_number() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    delete from "lockstep".partition_number n where n.id = old.id;
    return null;
end $$;
CREATE FUNCTION lockstep.keep_partition(partition bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
    perform from "lockstep".partition p where p.id = partition order by p.era desc limit 1 for key share;
    return found;
end $$;
CREATE FUNCTION lockstep.refuse_commit() RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
    raise exception 'a transaction that holds a message is committed by its worker alone' using errcode = '2D000';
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
CREATE FUNCTION lockstep.take_next_message(in_queue bigint, in_place tid, in_version xid, in_partition bigint, in_group text, in_max_age_s bigint, OUT partition text, OUT next_offset bigint, OUT message_offset bigint, OUT message_id uuid, OUT transaction_id text, OUT payload text, OUT created_at timestamp with time zone, OUT encrypted boolean, OUT trace_id uuid, OUT producer_sub text, OUT trace_context text, OUT headers text) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
declare
    place tid;
    wanted bigint;
begin
    select c.ctid, c.committed + 1 into place, wanted
    from "lockstep".cursor c
    where c.ctid = (select v.ctid from "lockstep".cursor v where v.partition_id = in_partition and v.consumer_group = in_group
                    order by v.era desc limit 1)
        and c.scanned is null and c.lease_id is null and c.not_before is null and c.attempt_offset is distinct from c.committed + 1
    for no key update skip locked;
    if not found then
        return;
    end if;
    -- each of these statements sees what was committed before the cursor was locked
    perform from "lockstep".reservation r
    where r.partition_id = in_partition and r.consumer_group = in_group and r.until > statement_timestamp();
    if found then
        return;
    end if;
    perform from "lockstep".queue q where q.ctid = in_place and q.xmin = in_version;
    if found and in_group <> '__QUEUE_MODE__' then
        perform from "lockstep".consumer_group g
        where g.queue_id = in_queue and g.name = in_group and not g.conflation and g.message_filter is null;
    end if;
    if not found then
        return;
    end if;
    select p.name, case when p.queue_id = in_queue and p.log_start <= wanted then p.next_offset end into partition, next_offset
    from "lockstep".partition p where p.id = in_partition order by p.era desc limit 1;
    if next_offset is null then
        return;
    end if;
    select m.message_id, m.transaction_id, m.payload, m.created_at, m.encrypted, m.trace_id, m.producer_sub, m.trace_context, m.headers
    into message_id, transaction_id, payload, created_at, encrypted, trace_id, producer_sub, trace_context, headers
    from "lockstep".message m
    where m.partition_id = in_partition and m.message_offset = wanted and m.only_group is null and m.expires_at is null;
    if not found or created_at < statement_timestamp() - make_interval(secs => in_max_age_s) then
        return;
    end if;
    update "lockstep".cursor c
    set committed = wanted, total_consumed = c.total_consumed + 1, attempt_offset = wanted, attempt_count = 1, expired_offset = null,
        retries_used = 0, last_consumed_at = statement_timestamp()
    where c.ctid = place;
    if found then
        message_offset := wanted;
    end if;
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
CREATE FUNCTION lockstep.take_partition_number() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into "lockstep".partition_number (id) values (new.id);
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
    buffered_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    headers text,
    priority smallint,
    expires_at timestamp with time zone,
    due_at timestamp with time zone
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
    message_filter text,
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
    era bigint DEFAULT 0 NOT NULL,
    scanned bigint,
    ahead bigint,
    next_due timestamp with time zone,
    lease_matches bigint[]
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
    failed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    headers text,
    priority smallint
);
CREATE TABLE lockstep.delayed_message (
    partition_id bigint NOT NULL,
    due_at timestamp with time zone NOT NULL,
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    trace_id uuid,
    producer_sub text,
    trace_context text,
    headers text,
    priority smallint,
    expires_at timestamp with time zone,
    encrypted boolean NOT NULL,
    payload text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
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
CREATE UNLOGGED TABLE lockstep.disk_reserve (
    page integer NOT NULL,
    filler character varying(420) NOT NULL
)
WITH (fillfactor='10', autovacuum_enabled='false');
ALTER TABLE ONLY lockstep.disk_reserve REPLICA IDENTITY FULL;
CREATE TABLE lockstep.disk_state (
    id boolean NOT NULL,
    full_at_weight bigint,
    CONSTRAINT disk_state_id_check CHECK (id)
);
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
CREATE TABLE lockstep.filter_verdict (
    queue_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    partition_id bigint NOT NULL,
    first_offset bigint NOT NULL,
    end_offset bigint NOT NULL,
    matches bigint[] NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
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
CREATE TABLE lockstep.former_filter (
    queue_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    replaced_at timestamp with time zone NOT NULL,
    message_filter text NOT NULL
);
CREATE TABLE lockstep.groupless_queue (
    queue_id bigint NOT NULL
);
ALTER TABLE ONLY lockstep.groupless_queue REPLICA IDENTITY FULL;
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
CREATE TABLE lockstep.lifetime (
    queue_id bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    consumer_group text COLLATE pg_catalog."C",
    seconds integer NOT NULL,
    ends_at timestamp with time zone NOT NULL
)
WITH (fillfactor='70');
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
    limit_key uuid,
    priority smallint,
    expires_at timestamp with time zone,
    headers text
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
    archived_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    headers text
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
CREATE TABLE lockstep.open_message (
    partition_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    message_offset bigint NOT NULL,
    priority smallint NOT NULL,
    lease_id uuid,
    due_at timestamp with time zone NOT NULL,
    attempts integer NOT NULL,
    failures bigint NOT NULL,
    alone boolean NOT NULL,
    expiries integer,
    error text,
    detail text,
    failed_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500', vacuum_truncate='false');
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
    era bigint DEFAULT 0 NOT NULL,
    expiring_end bigint DEFAULT 0 NOT NULL,
    has_delayed boolean DEFAULT false NOT NULL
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
CREATE TABLE lockstep.partition_number (
    id bigint NOT NULL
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
CREATE TABLE lockstep.purged_range (
    partition_id bigint NOT NULL,
    first_offset bigint NOT NULL,
    end_offset bigint NOT NULL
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
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    ordered boolean DEFAULT true NOT NULL,
    retry_backoff text,
    max_backlog bigint DEFAULT 0 NOT NULL,
    keep_without_readers boolean DEFAULT true NOT NULL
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
CREATE TABLE lockstep.removed_message (
    partition_id bigint NOT NULL,
    message_offset bigint NOT NULL,
    message_id uuid NOT NULL,
    transaction_id text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.reservation (
    partition_id bigint NOT NULL,
    consumer_group text NOT NULL COLLATE pg_catalog."C",
    token uuid NOT NULL,
    until timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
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
    updated_at timestamp with time zone NOT NULL,
    headers text
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_vacuum_threshold='500');
CREATE TABLE lockstep.storage_sample (
    sampled_at timestamp with time zone NOT NULL,
    used_bytes bigint NOT NULL
);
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
    updated_at timestamp with time zone NOT NULL,
    headers text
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
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:07.342149+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'orders', 200, '{"queue":"orders","options":{"leaseTime":3000,"retryLimit":2,"retentionEnabled":true,"retentionSeconds":86400}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:07.427928+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'secrets', 200, '{"queue":"secrets","options":{"encryptionEnabled":true}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (3, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:08.598311+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/nightly', 'reports / __QUEUE_MODE__ / Default / nightly', 200, '{"cron":"30 2 * * *","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (4, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:08.723712+00', NULL, '127.0.0.1', 'POST /api/v1/pauses', 'archived', 201, '{"queue":"archived","reason":"the bank is closed"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (5, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:08.825084+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'jobs', 200, '{"queue":"jobs","options":{"ordered":false,"leaseTime":3000,"retryLimit":1,"retryBackoff":{"initialMs":3000000},"maxBacklog":1000}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (6, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:09.758028+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'later', 200, '{"queue":"later","options":{"encryptionEnabled":true}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (7, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:10.175033+00', NULL, '127.0.0.1', 'POST /api/v1/consumer-groups/depot/subscription', 'depot / parcels', 200, '{"queue":"parcels","where":"headers.region = ''south''"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (8, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:10.391183+00', NULL, '127.0.0.1', 'POST /api/v1/configure', 'brief', 200, '{"queue":"brief","options":{"retentionEnabled":true,"completedRetentionSeconds":1,"keepWithoutReaders":false}}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (9, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:10.769996+00', NULL, '127.0.0.1', 'DELETE /api/v1/resources/queues/emptied/messages', 'emptied', 200, NULL);
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (10, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:10.946311+00', NULL, '127.0.0.1', 'POST /api/v1/system/steps', NULL, 200, '{"enabled":true}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (11, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:11.191707+00', NULL, '127.0.0.1', 'PUT /api/v1/schedules/yearly', 'reports / __QUEUE_MODE__ / Default / yearly', 200, '{"cron":"@yearly","queue":"reports"}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (12, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:15.455148+00', NULL, '127.0.0.1', 'POST /api/v1/system/kv-timers', NULL, 200, '{"timersFire":false}');
INSERT INTO lockstep.audit_entry OVERRIDING SYSTEM VALUE VALUES (13, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:15.560151+00', NULL, '127.0.0.1', 'POST /api/v1/system/maintenance', NULL, 200, '{"enabled":true}');
INSERT INTO lockstep.buffered_message OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'secrets', 'p', '01a2afe4-2a5d-78c6-97a5-834c41301f63', 'buffered', NULL, NULL, NULL, true, '{"encrypted":"9CVI/kqe2fpCemsMZ69liqWa7/8zQmAoBQj1DxpTPBs=","iv":"LS0372cd6e84T+jLwBKZgGWpgAtV","authTag":"vyO7PZfZfzc6CZRNv/sx2Q=="}', '2026-12-26 01:08:15.583741+00', NULL, NULL, NULL, NULL);
INSERT INTO lockstep.buffered_message OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', 'held-back', 'Default', '01a2afe4-2a74-7ece-a5bc-02e75542ccd3', 'buffered', NULL, NULL, NULL, false, '{"of":"buffered"}', '2026-12-26 01:08:15.605474+00', '{"from":"buffer"}', 7, '2026-12-27 01:08:15.605446+00', NULL);
INSERT INTO lockstep.consumer_group VALUES (16, 'depot', 'all', '2026-12-26 01:08:10.036847+00', false, '2026-12-26 01:08:10.036848+00', '[["headers.region","=","south"]]');
INSERT INTO lockstep.consumer_group VALUES (16, 'visitor', 'new', '2026-12-26 01:08:10.340143+00', false, '2026-12-26 01:08:10.340143+00', NULL);
INSERT INTO lockstep.consumer_group VALUES (28, 'shop:north', 'new', '2026-12-26 01:08:14.987522+00', false, '2026-12-26 01:08:14.987523+00', NULL);
INSERT INTO lockstep.cursor VALUES (1, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-26 01:08:07.630162+00', 1, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (2, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-26 01:08:07.871915+00', '95094b3f-cc28-815c-8000-000000000002', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-26 01:08:07.965183+00', 1, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (3, 'billing', -1, NULL, NULL, NULL, NULL, '2026-12-26 01:08:08.182651+00', NULL, NULL, NULL, 2, 0, 2, NULL, NULL, NULL, NULL, 0, NULL, 3, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (4, 'billing', 0, NULL, NULL, NULL, NULL, '2026-12-26 01:08:08.276198+00', 'ed482dac-e65b-8133-8000-000000000004', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-26 01:08:08.315545+00', 1, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (5, 'billing', -1, '59a73925-d6d7-8d7a-8000-000000000005', 0, 0, '2026-12-26 01:58:08.336104+00', '2026-12-26 01:08:08.336104+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 0, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor VALUES (8, '__QUEUE_MODE__', 4, NULL, NULL, NULL, NULL, '2026-12-26 01:08:09.619044+00', NULL, NULL, NULL, 0, -1, 0, NULL, NULL, NULL, NULL, 8, '2026-12-26 01:08:09.619044+00', 9, 0, 9, 3, '2026-12-26 01:08:09.42605+00', NULL);
INSERT INTO lockstep.cursor VALUES (10, 'depot', -1, 'c2008735-1f3c-8856-8000-00000000000a', 0, 2, '2026-12-26 01:58:10.085981+00', '2026-12-26 01:08:10.085981+00', NULL, NULL, NULL, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 2, 0, NULL, NULL, NULL, '{0,2}');
INSERT INTO lockstep.cursor VALUES (11, '__QUEUE_MODE__', 0, NULL, NULL, NULL, NULL, '2026-12-26 01:08:10.475727+00', '2522f90a-4d9e-8b23-8000-00000000000b', 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 1, '2026-12-26 01:08:10.539432+00', 1, 0, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.cursor_key VALUES (1, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (2, 'billing');
INSERT INTO lockstep.cursor_key VALUES (3, 'billing');
INSERT INTO lockstep.cursor_key VALUES (4, 'billing');
INSERT INTO lockstep.cursor_key VALUES (5, 'billing');
INSERT INTO lockstep.cursor_key VALUES (8, '__QUEUE_MODE__');
INSERT INTO lockstep.cursor_key VALUES (10, 'depot');
INSERT INTO lockstep.cursor_key VALUES (11, '__QUEUE_MODE__');
INSERT INTO lockstep.dead_letter VALUES ('db60491a-8dfe-4323-a310-419b27ea46d8', 2, 4, 0, 'billing', '01a2afe4-0bc0-735c-8000-00fbf095f6e9', 'dead-1', NULL, NULL, '{"of":"dead-1","text":"café"}', '2026-12-26 01:08:07.74486+00', 'card 42 refused', DEFAULT, NULL, NULL, 0, '2026-12-26 01:08:08.314536+00', NULL, NULL);
INSERT INTO lockstep.dead_letter VALUES ('62b54e0d-32db-47f1-b432-943fa15a84d8', 11, 8, 0, '__QUEUE_MODE__', '01a2afe4-101f-7012-8000-006f88f34ed5', 'dead', NULL, NULL, '{"of":"dead"}', '2026-12-26 01:08:08.863018+00', 'no printer', DEFAULT, NULL, NULL, 0, '2026-12-26 01:08:09.004104+00', '{"kind":"poster"}', 6);
INSERT INTO lockstep.delayed_message VALUES (9, '2026-12-27 01:08:09.800854+00', '01a2b50a-6fc5-7a34-95b2-04b1f4f2fa3f', 'delayed', NULL, NULL, NULL, '{"from":"delay"}', 7, NULL, true, '{"encrypted":"REyZxqWzGjFpeu5uG3srIA==","iv":"LS0372cd6e84VvN0hZXjrPqReC4d","authTag":"Hnsj3SSNJ0/hg4UxEiikGA=="}');
INSERT INTO lockstep.failed_attempt VALUES (3, 'billing', 0, 2, 'card 42 refused', NULL, '2026-12-26 01:08:08.249791+00');
INSERT INTO lockstep.filter_verdict VALUES (16, 'depot', 10, 0, 6, '{0,2,4}');
INSERT INTO lockstep.filter_verdict VALUES (16, 'depot', 10, 6, 8, '{7}');
INSERT INTO lockstep.flyway_schema_history VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"lockstep"', NULL, 'postgres', '2026-12-26 01:08:03.083008', 0, true);
INSERT INTO lockstep.flyway_schema_history VALUES (1, '1', 'schema', 'SQL', 'V1__schema.sql', 1499555724, 'postgres', '2026-12-26 01:08:03.163807', 323, true);
INSERT INTO lockstep.flyway_schema_history VALUES (2, '2', 'older nodes', 'SQL', 'V2__older_nodes.sql', -1311041659, 'postgres', '2026-12-26 01:08:03.652676', 11, true);
INSERT INTO lockstep.flyway_schema_history VALUES (3, '3', 'reservation', 'SQL', 'V3__reservation.sql', 245579778, 'postgres', '2026-12-26 01:08:03.674778', 14, true);
INSERT INTO lockstep.flyway_schema_history VALUES (4, '4', 'retention promises', 'SQL', 'V4__retention_promises.sql', 1586893224, 'postgres', '2026-12-26 01:08:03.69511', 14, true);
INSERT INTO lockstep.flyway_schema_history VALUES (5, '5', 'unique partition ids', 'SQL', 'V5__unique_partition_ids.sql', -783862619, 'postgres', '2026-12-26 01:08:03.713852', 4, true);
INSERT INTO lockstep.flyway_schema_history VALUES (6, '6', 'number existing partitions', 'SQL', 'V6__number_existing_partitions.sql', 467266475, 'postgres', '2026-12-26 01:08:03.722372', 2, true);
INSERT INTO lockstep.flyway_schema_history VALUES (7, '7', 'work queues', 'SQL', 'V7__work_queues.sql', 1525475011, 'postgres', '2026-12-26 01:08:03.728961', 7, true);
INSERT INTO lockstep.flyway_schema_history VALUES (8, '8', 'message fields and filters', 'SQL', 'V8__message_fields_and_filters.sql', 1951540245, 'postgres', '2026-12-26 01:08:03.741272', 17, true);
INSERT INTO lockstep.flyway_schema_history VALUES (9, '9', 'storage', 'SQL', 'V9__storage.sql', -601984768, 'postgres', '2026-12-26 01:08:03.766836', 7, true);
INSERT INTO lockstep.flyway_schema_history VALUES (10, '10', 'lifetimes', 'SQL', 'V10__lifetimes.sql', 249034379, 'postgres', '2026-12-26 01:08:03.778906', 5, true);
INSERT INTO lockstep.flyway_schema_history VALUES (11, '11', 'handler functions', 'SQL', 'V11__handler_functions.sql', -1379736062, 'postgres', '2026-12-26 01:08:03.788657', 3, true);
INSERT INTO lockstep.flyway_schema_history VALUES (12, '12', 'appends in line', 'SQL', 'V12__appends_in_line.sql', -1235315529, 'postgres', '2026-12-26 01:08:03.798348', 2, true);
INSERT INTO lockstep.former_filter VALUES (16, 'depot', '2026-12-26 01:08:10.155307+00', '[["headers.region","=","north"]]');
INSERT INTO lockstep.groupless_queue VALUES (1);
INSERT INTO lockstep.groupless_queue VALUES (11);
INSERT INTO lockstep.groupless_queue VALUES (20);
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'once', '38206714-ee70-0b1e-d29e-526e0ca3e775', '[{"index":0,"message_id":"01a2afe4-17c3-71fb-8000-004f4f16e944","transaction_id":"01a2afe4-17c3-71fb-8000-004f4f16e944","queueName":"once","status":"queued","offset":0}]', '2026-12-26 02:08:10.831611+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd9e66889-0224-46a9-934c-94e0102b2c2b-1', '7287e0ae-3948-65be-5aea-c3476807e014', '{"transactionId":"01a2afe4-26cd-7e2b-8196-80267b41fd58","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2afe4-26c7-7329-8000-00ddab130816","messageId":"01a2afe4-26c7-7329-8000-00ddab130816","queueName":"letters"}]}', '2026-12-26 02:08:14.677919+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd9e66889-0224-46a9-934c-94e0102b2c2b-2', 'ac061442-3807-cac0-c6f4-ae908b389e3c', '{"transactionId":"01a2afe4-26f5-78c2-a792-20a6dca91039","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2afe4-26f1-700f-8000-00406058069a","messageId":"01a2afe4-26f1-700f-8000-00406058069a","queueName":"letters"}]}', '2026-12-26 02:08:14.711226+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd9e66889-0224-46a9-934c-94e0102b2c2b-3', '86577e57-3c9f-709a-7a87-6aa5c3a7047c', '{"transactionId":"01a2afe4-2713-778c-b1d2-3c709793e722","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2afe4-270f-71de-8000-00d79c55649b","messageId":"01a2afe4-270f-71de-8000-00d79c55649b","queueName":"letters"}]}', '2026-12-26 02:08:14.740384+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd9e66889-0224-46a9-934c-94e0102b2c2b-4', 'b617657d-abf1-e798-8c6c-8c56c5b6b3ef', '{"transactionId":"01a2afe4-273e-712a-956f-f170a5c1fd22","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2afe4-2738-73a5-8000-005dee77405f","messageId":"01a2afe4-2738-73a5-8000-005dee77405f","queueName":"letters"}]}', '2026-12-26 02:08:14.7829+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd9e66889-0224-46a9-934c-94e0102b2c2b-5', '9d8c686f-1a71-7470-b84b-8e1b92a03931', '{"transactionId":"01a2afe4-2753-7de8-90d0-89e8afba69cf","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2afe4-274f-72dc-8000-002e790ed14d","messageId":"01a2afe4-274f-72dc-8000-002e790ed14d","queueName":"letters"}]}', '2026-12-26 02:08:14.804802+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd9e66889-0224-46a9-934c-94e0102b2c2b-6', '6c6cf445-b97e-d395-95da-f8a939f5dcb0', '{"transactionId":"01a2afe4-27a2-7b2e-a767-b9844a4dd6e9","success":true,"results":[{"index":0,"op":"putIfAbsent","applied":true,"key":"3c8dbd8d-cdb2-45f2-8b88-ac8c379ba5cd","value":true,"version":4,"opIndex":0,"type":"kv"}]}', '2026-12-26 02:08:14.888725+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd9e66889-0224-46a9-934c-94e0102b2c2b-7', '62fd231c-b4e1-be15-8e6a-51431f3ba980', '{"transactionId":"01a2afe4-27ee-7e0a-b04a-717bf8c39d46","success":true,"results":[{"index":0,"op":"put","applied":true,"key":"shop:north","value":{"group":"shop:north","definition":{"queue":"topic.news","selector":"region = ''north''","shared":false,"noLocal":false},"consumers":["3c8dbd8d-cdb2-45f2-8b88-ac8c379ba5cd"]},"version":5,"opIndex":0,"type":"kv"}]}', '2026-12-26 02:08:14.960011+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd9e66889-0224-46a9-934c-94e0102b2c2b-8', '249de35b-3bd0-0a4f-7cc2-653d91a8b120', '{"transactionId":"01a2afe4-2828-76f6-9f46-80a4f31f9338","success":true,"results":[{"index":0,"op":"delete","applied":true,"key":"3c8dbd8d-cdb2-45f2-8b88-ac8c379ba5cd","value":true,"version":4,"opIndex":0,"type":"kv"}]}', '2026-12-26 02:08:15.018545+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd9e66889-0224-46a9-934c-94e0102b2c2b-9', 'abb5d483-531d-324e-882c-d42c8355218b', '{"transactionId":"01a2afe4-2844-7676-b9e7-8e3c00cf666e","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2afe4-283f-71fe-8000-008fb3743b90","messageId":"01a2afe4-283f-71fe-8000-008fb3743b90","queueName":"topic.news"}]}', '2026-12-26 02:08:15.045385+00');
INSERT INTO lockstep.kept_response VALUES ('00000000-0000-0000-0000-000000000001', 'd9e66889-0224-46a9-934c-94e0102b2c2b-10', '7e66b091-a064-498a-47c0-227eaaf197f5', '{"transactionId":"01a2afe4-2858-7877-9ff0-a116ad3b669f","success":true,"results":[{"index":0,"type":"push","success":true,"transactionId":"01a2afe4-2855-7105-8000-005dbf85cdf6","messageId":"01a2afe4-2855-7105-8000-005dbf85cdf6","queueName":"topic.news"}]}', '2026-12-26 02:08:15.066996+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'stock', 'pens', '2', 2, '2026-12-27 01:08:08.472153+00', '2026-12-26 01:08:08.432601+00', '2026-12-26 01:08:08.472153+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'paid', 'read-1', 'true', 3, '2026-12-27 01:08:08.50526+00', '2026-12-26 01:08:08.50526+00', '2026-12-26 01:08:08.50526+00');
INSERT INTO lockstep.kv VALUES ('00000000-0000-0000-0000-000000000001', 'jms.durable', 'shop:north', '{"group":"shop:north","definition":{"queue":"topic.news","selector":"region = ''north''","shared":false,"noLocal":false},"consumers":["3c8dbd8d-cdb2-45f2-8b88-ac8c379ba5cd"]}', 5, NULL, '2026-12-26 01:08:14.953513+00', '2026-12-26 01:08:14.953513+00');
INSERT INTO lockstep.lifetime VALUES (18, '', NULL, 86400, '2026-12-27 01:08:10.280566+00');
INSERT INTO lockstep.lifetime VALUES (16, 'visitor', 'visitor', 86400, '2026-12-27 01:08:10.34169+00');
INSERT INTO lockstep.message VALUES (1, 0, '01a2afe4-0acf-7195-8000-00998fe87bf7', 'archived-1', NULL, NULL, false, '2026-12-26 01:08:07.503405+00', '{"of":"archived-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 0, '01a2afe4-0b1e-71c5-8000-003755eb7e8d', 'read-1', NULL, NULL, false, '2026-12-26 01:08:07.582453+00', '{"of":"read-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (2, 1, '01a2afe4-0b44-70f8-8000-00a832ba6186', 'read-2', NULL, NULL, false, '2026-12-26 01:08:07.620248+00', '{"of":"read-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 0, '01a2afe4-0b7a-70c7-8000-00da9ecd588d', 'failing-1', NULL, NULL, false, '2026-12-26 01:08:07.674199+00', '{"of":"failing-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (3, 1, '01a2afe4-0b9a-7079-8000-001c6dfe8ff1', 'failing-2', NULL, NULL, false, '2026-12-26 01:08:07.706121+00', '{"of":"failing-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 0, '01a2afe4-0bc0-735c-8000-00fbf095f6e9', 'dead-1', NULL, NULL, false, '2026-12-26 01:08:07.74486+00', '{"of":"dead-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (4, 1, '01a2afe4-0bdd-7018-8000-006cdf1df5b0', 'dead-2', NULL, NULL, false, '2026-12-26 01:08:07.773024+00', '{"of":"dead-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 0, '01a2afe4-0bf9-73e4-8000-00234e55b6f3', 'leased-1', NULL, NULL, false, '2026-12-26 01:08:07.801996+00', '{"of":"leased-1","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (5, 1, '01a2afe4-0c12-715f-8000-003e1cf397bc', 'leased-2', NULL, NULL, false, '2026-12-26 01:08:07.826351+00', '{"of":"leased-2","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (6, 0, '01a2afe4-0e27-7304-8000-009890f7f6a4', 'stored', NULL, NULL, true, '2026-12-26 01:08:08.359772+00', '{"encrypted":"Or+Zo4+kOMjR3tY8E3fjpCGr3PmqmhNTmBTtw5Fj","iv":"LS0372cd6e84JTfpyhCnTpVpCFMV","authTag":"cS4bLzt5I8nScwBEfPOOOw=="}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (7, 0, '01a2afe4-0e4c-70f9-8000-00259b62304f', 'of-tenant', NULL, NULL, false, '2026-12-26 01:08:08.396249+00', '{"of":"of-tenant","text":"café"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 0, '01a2afe4-101f-7012-8000-006f88f34ed5', 'dead', NULL, NULL, false, '2026-12-26 01:08:08.863018+00', '{"of":"dead"}', NULL, NULL, NULL, 6, NULL, '{"kind":"poster"}');
INSERT INTO lockstep.message VALUES (8, 1, '01a2afe4-10c3-7104-8000-0015c89e1c88', 'leased', NULL, NULL, false, '2026-12-26 01:08:09.02726+00', '{"of":"leased"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 2, '01a2afe4-10ef-7215-8000-008b9ffedeba', 'done', NULL, NULL, false, '2026-12-26 01:08:09.071533+00', '{"of":"done"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 3, '01a2afe4-1118-725c-8000-009035a5818c', 'waiting', NULL, NULL, false, '2026-12-26 01:08:09.112604+00', '{"of":"waiting"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 4, '01a2afe4-1133-70f5-8000-00e5a5289f90', 'due', NULL, NULL, false, '2026-12-26 01:08:09.139245+00', '{"of":"due"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 5, '01a2afe4-1252-7032-8000-005e97bb5c71', 'low', NULL, NULL, false, '2026-12-26 01:08:09.42605+00', '{"of":"low"}', NULL, NULL, NULL, 1, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 6, '01a2afe4-1283-7304-8000-00fbfc0c204f', 'expired', NULL, NULL, false, '2026-12-26 01:08:09.475772+00', '{"of":"expired"}', NULL, NULL, NULL, NULL, '2026-12-26 01:08:10.481605+00', NULL);
INSERT INTO lockstep.message VALUES (8, 7, '01a2afe4-12a3-73cc-8000-00079e2e08db', 'lasting', NULL, NULL, false, '2026-12-26 01:08:09.507972+00', '{"of":"lasting"}', NULL, NULL, NULL, NULL, '2026-12-27 01:08:09.509639+00', '{"kind":"café"}');
INSERT INTO lockstep.message VALUES (8, 8, '01a2afe4-12ce-7397-8000-00f94bd7d4fe', 'urgent', NULL, NULL, false, '2026-12-26 01:08:09.550919+00', '{"of":"urgent"}', NULL, NULL, NULL, 8, NULL, NULL);
INSERT INTO lockstep.message VALUES (8, 9, '01a2afe4-12ea-70c5-8000-001ab4bd520d', 'done-ahead', NULL, NULL, false, '2026-12-26 01:08:09.578197+00', '{"of":"done-ahead"}', NULL, NULL, NULL, 9, NULL, NULL);
INSERT INTO lockstep.message VALUES (10, 0, '01a2afe4-13f2-72c0-8000-00484155cf82', 'north-1', NULL, NULL, false, '2026-12-26 01:08:09.842704+00', '{"of":"north-1"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}');
INSERT INTO lockstep.message VALUES (10, 1, '01a2afe4-141c-7382-8000-001d5e7466eb', 'south-1', NULL, NULL, false, '2026-12-26 01:08:09.884898+00', '{"of":"south-1"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}');
INSERT INTO lockstep.message VALUES (10, 2, '01a2afe4-143a-7265-8000-00aae7d07ad1', 'north-2', NULL, NULL, false, '2026-12-26 01:08:09.914613+00', '{"of":"north-2"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}');
INSERT INTO lockstep.message VALUES (10, 3, '01a2afe4-1453-73cf-8000-00c9504ff408', 'south-2', NULL, NULL, false, '2026-12-26 01:08:09.939975+00', '{"of":"south-2"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}');
INSERT INTO lockstep.message VALUES (10, 4, '01a2afe4-1472-702f-8000-00fb9dda9a15', 'north-3', NULL, NULL, false, '2026-12-26 01:08:09.970047+00', '{"of":"north-3"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}');
INSERT INTO lockstep.message VALUES (10, 5, '01a2afe4-148b-718c-8000-0086ebac4459', 'south-3', NULL, NULL, false, '2026-12-26 01:08:09.995396+00', '{"of":"south-3"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}');
INSERT INTO lockstep.message VALUES (10, 6, '01a2afe4-155b-73a9-8000-00bc593001b0', 'north-4', NULL, NULL, false, '2026-12-26 01:08:10.203937+00', '{"of":"north-4"}', NULL, NULL, NULL, NULL, NULL, '{"region":"north"}');
INSERT INTO lockstep.message VALUES (10, 7, '01a2afe4-1572-7362-8000-00439f541296', 'south-4', NULL, NULL, false, '2026-12-26 01:08:10.226866+00', '{"of":"south-4"}', NULL, NULL, NULL, NULL, NULL, '{"region":"south"}');
INSERT INTO lockstep.message VALUES (13, 0, '01a2afe4-17c3-71fb-8000-004f4f16e944', '01a2afe4-17c3-71fb-8000-004f4f16e944', NULL, NULL, false, '2026-12-26 01:08:10.819507+00', '{"of":"once"}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (14, 0, '01a2afe4-1869-7296-8000-00e358683566', 'recorded', NULL, NULL, false, '2026-12-26 01:08:10.985662+00', '1', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.message VALUES (15, 0, '01a2afe4-26c7-7329-8000-00ddab130816', '01a2afe4-26c7-7329-8000-00ddab130816', NULL, NULL, false, '2026-12-26 01:08:14.663809+00', '"café"', NULL, NULL, NULL, 6, NULL, '{"correlation-id":"c-17","jms-id":"ID:16720916-7d8f-4e54-9e49-79a2f2ccf40a","jms-priority":"6","jms-properties":"{\"Weight\":{\"long\":\"7\"}}","jms-timestamp":"1798247294609","jms-type":"letter","region":"north","reply-to":"answers"}');
INSERT INTO lockstep.message VALUES (15, 1, '01a2afe4-26f1-700f-8000-00406058069a', '01a2afe4-26f1-700f-8000-00406058069a', NULL, NULL, false, '2026-12-26 01:08:14.705015+00', '"AQI="', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"bytes","jms-id":"ID:f8dc130a-a493-4fc2-9d61-0828f159adc1","jms-timestamp":"1798247294693"}');
INSERT INTO lockstep.message VALUES (15, 2, '01a2afe4-270f-71de-8000-00d79c55649b', '01a2afe4-270f-71de-8000-00d79c55649b', NULL, NULL, false, '2026-12-26 01:08:14.735478+00', '{"total":{"long":"7"}}', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"map","jms-id":"ID:e958c057-f925-454c-b405-22cfb01f367e","jms-timestamp":"1798247294716"}');
INSERT INTO lockstep.message VALUES (15, 3, '01a2afe4-2738-73a5-8000-005dee77405f', '01a2afe4-2738-73a5-8000-005dee77405f', NULL, NULL, false, '2026-12-26 01:08:14.776933+00', '"rO0ABXNyAA1qYXZhLnRpbWUuU2VylV2EuhsiSLIMAAB4cHcHAwAAB9ABAng="', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"object","jms-id":"ID:b7423957-add3-4079-bf19-f6749f45b8ce","jms-timestamp":"1798247294763"}');
INSERT INTO lockstep.message VALUES (15, 4, '01a2afe4-274f-72dc-8000-002e790ed14d', '01a2afe4-274f-72dc-8000-002e790ed14d', NULL, NULL, false, '2026-12-26 01:08:14.799732+00', '[{"char":"97"}]', NULL, NULL, NULL, NULL, NULL, '{"jms-body":"stream","jms-id":"ID:ee98f289-e1c4-48a6-a952-bc10a652bdc1","jms-timestamp":"1798247294788"}');
INSERT INTO lockstep.message VALUES (16, 0, '01a2afe4-283f-71fe-8000-008fb3743b90', '01a2afe4-283f-71fe-8000-008fb3743b90', NULL, NULL, false, '2026-12-26 01:08:15.03951+00', '"sun"', NULL, NULL, NULL, NULL, NULL, '{"jms-client":"shop","jms-connection":"3dcb0802-e968-4996-ab8d-3ce6b67a0ce0","jms-id":"ID:4eec051b-446d-40fc-8a28-e1e0689fd3cb","jms-timestamp":"1798247295024","region":"south"}');
INSERT INTO lockstep.message VALUES (16, 1, '01a2afe4-2855-7105-8000-005dbf85cdf6', '01a2afe4-2855-7105-8000-005dbf85cdf6', NULL, NULL, false, '2026-12-26 01:08:15.061261+00', '"snow"', NULL, NULL, NULL, NULL, NULL, '{"jms-client":"shop","jms-connection":"3dcb0802-e968-4996-ab8d-3ce6b67a0ce0","jms-id":"ID:9b07a13d-cdb4-4de7-b072-2c630ddccb3c","jms-timestamp":"1798247295050","region":"north"}');
INSERT INTO lockstep.message_archive OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', 'archived', 'p', 1, 0, '__QUEUE_MODE__', '01a2afe4-0acf-7195-8000-00998fe87bf7', 'archived-1', NULL, NULL, false, '{"of":"archived-1","text":"café"}', '2026-12-26 01:08:07.503405+00', '2026-12-26 01:08:07.696573+00', NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 1, 4, '00c0f536-1869-7264-8000-000000000008', '2026-12-26 01:58:09.180045+00', 1, 0, true, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 3, 4, NULL, '2026-12-26 01:59:24.718899+00', 1, 1, true, NULL, 'no printer', NULL, '2026-12-26 01:08:09.354899+00');
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 5, 1, NULL, '2026-12-26 01:08:09.42605+00', 0, 0, false, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 8, 8, NULL, '2026-12-26 01:08:09.550919+00', 0, 0, false, NULL, NULL, NULL, NULL);
INSERT INTO lockstep.open_message VALUES (8, '__QUEUE_MODE__', 4, 4, NULL, '2026-12-26 01:08:09.733315+00', 1, 1, true, NULL, 'no printer', NULL, '2026-12-26 01:08:09.733315+00');
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (1, 1, 'p', 1, 0, '2026-12-26 01:08:07.503405+00', 44, 0, '2026-12-26 01:08:07.50067+00', 1, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (2, 2, 'read', 2, 0, '2026-12-26 01:08:07.620248+00', 36, 0, '2026-12-26 01:08:07.57954+00', 2, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (9, 14, 'Default', 0, 0, '1970-01-01 00:00:00+00', 0, 0, '2026-12-26 01:08:09.792447+00', 1, 0, 0, true);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (3, 2, 'failing', 2, 0, '2026-12-26 01:08:07.706121+00', 42, 0, '2026-12-26 01:08:07.673273+00', 2, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (4, 2, 'dead', 2, 0, '2026-12-26 01:08:07.773024+00', 36, 0, '2026-12-26 01:08:07.743469+00', 2, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (5, 2, 'leased', 2, 0, '2026-12-26 01:08:07.826351+00', 40, 0, '2026-12-26 01:08:07.801711+00', 2, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (6, 3, 'p', 1, 0, '2026-12-26 01:08:08.359772+00', 135, 0, '2026-12-26 01:08:08.359529+00', 1, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (7, 10, 'read', 1, 0, '2026-12-26 01:08:08.396249+00', 42, 0, '2026-12-26 01:08:08.396004+00', 1, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (15, 26, 'Default', 5, 0, '2026-12-26 01:08:14.799732+00', 241, 0, '2026-12-26 01:08:14.662406+00', 5, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (16, 28, 'Default', 2, 0, '2026-12-26 01:08:15.061261+00', 183, 0, '2026-12-26 01:08:15.03803+00', 2, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (10, 16, 'Default', 8, 0, '2026-12-26 01:08:10.226866+00', 41, 0, '2026-12-26 01:08:09.840794+00', 8, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (8, 11, 'Default', 10, 0, '2026-12-26 01:08:09.578197+00', 39, 0, '2026-12-26 01:08:08.862819+00', 12, 0, 8, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (12, 23, 'Default', 1, 1, '2026-12-26 01:08:10.572046+00', 21, 0, '2026-12-26 01:08:10.571704+00', 2, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (13, 24, 'Default', 1, 0, '2026-12-26 01:08:10.819507+00', 13, 0, '2026-12-26 01:08:10.817943+00', 1, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (14, 25, 'Default', 1, 0, '2026-12-26 01:08:10.985662+00', 9, 0, '2026-12-26 01:08:10.985341+00', 1, 0, 0, false);
INSERT INTO lockstep.partition OVERRIDING SYSTEM VALUE VALUES (11, 20, 'Default', 1, 1, '2026-12-26 01:08:10.424432+00', 23, 0, '2026-12-26 01:08:10.424142+00', 2, 0, 0, false);
INSERT INTO lockstep.partition_key VALUES (1, 'p');
INSERT INTO lockstep.partition_key VALUES (2, 'read');
INSERT INTO lockstep.partition_key VALUES (2, 'failing');
INSERT INTO lockstep.partition_key VALUES (2, 'dead');
INSERT INTO lockstep.partition_key VALUES (2, 'leased');
INSERT INTO lockstep.partition_key VALUES (3, 'p');
INSERT INTO lockstep.partition_key VALUES (10, 'read');
INSERT INTO lockstep.partition_key VALUES (11, 'Default');
INSERT INTO lockstep.partition_key VALUES (14, 'Default');
INSERT INTO lockstep.partition_key VALUES (16, 'Default');
INSERT INTO lockstep.partition_key VALUES (20, 'Default');
INSERT INTO lockstep.partition_key VALUES (23, 'Default');
INSERT INTO lockstep.partition_key VALUES (24, 'Default');
INSERT INTO lockstep.partition_key VALUES (25, 'Default');
INSERT INTO lockstep.partition_key VALUES (26, 'Default');
INSERT INTO lockstep.partition_key VALUES (28, 'Default');
INSERT INTO lockstep.partition_number VALUES (1);
INSERT INTO lockstep.partition_number VALUES (2);
INSERT INTO lockstep.partition_number VALUES (3);
INSERT INTO lockstep.partition_number VALUES (4);
INSERT INTO lockstep.partition_number VALUES (5);
INSERT INTO lockstep.partition_number VALUES (6);
INSERT INTO lockstep.partition_number VALUES (7);
INSERT INTO lockstep.partition_number VALUES (8);
INSERT INTO lockstep.partition_number VALUES (9);
INSERT INTO lockstep.partition_number VALUES (10);
INSERT INTO lockstep.partition_number VALUES (11);
INSERT INTO lockstep.partition_number VALUES (12);
INSERT INTO lockstep.partition_number VALUES (13);
INSERT INTO lockstep.partition_number VALUES (14);
INSERT INTO lockstep.partition_number VALUES (15);
INSERT INTO lockstep.partition_number VALUES (16);
INSERT INTO lockstep.pause OVERRIDING SYSTEM VALUE VALUES (1, 1, NULL, NULL, NULL, 'the bank is closed', NULL, '2026-12-26 01:08:08.631915+00');
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (1, '300b664f-158f-4425-bf79-650e62474f3a', '00000000-0000-0000-0000-000000000001', 'archived', 'archived', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:04.676294+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (2, '1ce3a238-036a-4a29-b208-eac50455fbe1', '00000000-0000-0000-0000-000000000001', 'orders', '', '', 3000, 2, true, true, 3600, 0, 0, true, 86400, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:07.266827+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (3, '2014eab9-34eb-4cc4-9efd-ff1c95372f38', '00000000-0000-0000-0000-000000000001', 'secrets', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:07.410338+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (10, '5f49c726-8382-486b-bb52-69d5500fefb5', '00000000-0000-0000-0000-000000000002', 'orders', 'orders', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:08.395689+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (11, 'db53f61c-ef4f-4d69-92e9-afd0c0b0f330', '00000000-0000-0000-0000-000000000001', 'jobs', '', '', 3000, 1, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:08.799409+00', false, '{"initialMs":3000000,"factor":2.0,"maxMs":3600000,"jitter":0.1}', 1000, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (14, 'af2864c5-bcd4-4ce8-9a81-88ee2e1c250b', '00000000-0000-0000-0000-000000000001', 'later', '', '', 300, 3, true, true, 3600, 0, 0, false, 0, 0, 0, true, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:09.750745+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (16, '8564bf98-ff3d-4bc8-8e69-3e58e7097445', '00000000-0000-0000-0000-000000000001', 'parcels', 'parcels', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:09.840603+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (18, '4651bb6c-8bd8-4d7b-8c51-8e9c82c6f626', '00000000-0000-0000-0000-000000000001', 'replies', '', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:10.27083+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (20, '2a2fd179-0456-4488-8ae1-31e03d271069', '00000000-0000-0000-0000-000000000001', 'brief', '', '', 300, 3, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:10.373322+00', true, NULL, 0, false);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (23, '3faf93be-a119-44c2-a7d6-dee3a6004a59', '00000000-0000-0000-0000-000000000001', 'emptied', 'emptied', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:10.571473+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (24, '2247fe83-4ff2-4e75-8c77-83aab28c0729', '00000000-0000-0000-0000-000000000001', 'once', 'once', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:10.817703+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (25, '778825f7-020a-41c7-9a92-6e8c99878ba1', '00000000-0000-0000-0000-000000000001', 'receipts', 'receipts', '', 60, 3, true, true, 3600, 0, 0, false, 0, 0, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:10.985082+00', true, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (26, '5354dcb8-8754-4234-8cc8-b910e4115b49', '00000000-0000-0000-0000-000000000001', 'letters', '', '', 30, 9, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:14.539234+00', false, NULL, 0, true);
INSERT INTO lockstep.queue OVERRIDING SYSTEM VALUE VALUES (28, '65941462-1e8d-4bea-9bad-4217fb7b4236', '00000000-0000-0000-0000-000000000001', 'topic.news', '', '', 30, 9, true, true, 3600, 0, 0, true, 0, 1, 0, false, 0, 1000, 3600, 0, 0, '', 604800, 0, 0, 0, 1, 'queue', false, '2026-12-26 01:08:14.847808+00', false, NULL, 0, false);
INSERT INTO lockstep.queue_sample VALUES (1, '2026-12-26 01:09:00+00', 1, 1, 0);
INSERT INTO lockstep.queue_sample VALUES (2, '2026-12-26 01:09:00+00', 8, 2, 0);
INSERT INTO lockstep.queue_sample VALUES (3, '2026-12-26 01:09:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (10, '2026-12-26 01:09:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (11, '2026-12-26 01:09:00+00', 10, 3, 0);
INSERT INTO lockstep.queue_sample VALUES (14, '2026-12-26 01:09:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (16, '2026-12-26 01:09:00+00', 8, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (18, '2026-12-26 01:09:00+00', 0, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (20, '2026-12-26 01:09:00+00', 1, 1, 1);
INSERT INTO lockstep.queue_sample VALUES (23, '2026-12-26 01:09:00+00', 1, 0, 1);
INSERT INTO lockstep.queue_sample VALUES (24, '2026-12-26 01:09:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (25, '2026-12-26 01:09:00+00', 1, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (26, '2026-12-26 01:09:00+00', 5, 0, 0);
INSERT INTO lockstep.queue_sample VALUES (28, '2026-12-26 01:09:00+00', 2, 0, 0);
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (1, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:11.014463+00', NULL, NULL, NULL, '[{"type":"push","queue":"receipts","partition":"Default","transactionId":"recorded"}]', '{-6174466799220683109}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (2, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:14.669479+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2afe4-26c7-7329-8000-00ddab130816"}]', '{-8347405156603721414}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (3, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:14.70926+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2afe4-26f1-700f-8000-00406058069a"}]', '{-7002732639440969095}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (4, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:14.739112+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2afe4-270f-71de-8000-00d79c55649b"}]', '{-7995478744576554146}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (5, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:14.78163+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2afe4-2738-73a5-8000-005dee77405f"}]', '{-6414563150717476867}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (6, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:14.803416+00', NULL, NULL, NULL, '[{"type":"push","queue":"letters","partition":"Default","transactionId":"01a2afe4-274f-72dc-8000-002e790ed14d"}]', '{-9192874509200618029}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (7, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:14.881722+00', NULL, NULL, NULL, '[{"type":"kv","operation":"putIfAbsent","ns":"jms.consumers","key":"3c8dbd8d-cdb2-45f2-8b88-ac8c379ba5cd"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (8, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:14.958479+00', NULL, NULL, NULL, '[{"type":"kv","operation":"put","ns":"jms.durable","key":"shop:north"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (9, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:15.015775+00', NULL, NULL, NULL, '[{"type":"kv","operation":"delete","ns":"jms.consumers","key":"3c8dbd8d-cdb2-45f2-8b88-ac8c379ba5cd"}]', '{}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (10, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:15.04388+00', NULL, NULL, NULL, '[{"type":"push","queue":"topic.news","partition":"Default","transactionId":"01a2afe4-283f-71fe-8000-008fb3743b90"}]', '{-8735885755836743378}');
INSERT INTO lockstep.recorded_step OVERRIDING SYSTEM VALUE VALUES (11, '00000000-0000-0000-0000-000000000001', '2026-12-26 01:08:15.064167+00', NULL, NULL, NULL, '[{"type":"push","queue":"topic.news","partition":"Default","transactionId":"01a2afe4-2855-7105-8000-005dbf85cdf6"}]', '{-6493647371480242723}');
INSERT INTO lockstep.removed_message VALUES (11, 0, '01a2afe4-1638-71b0-8000-00bddf1ede78', 'removed', '2026-12-26 01:08:10.424432+00', '2026-12-26 02:08:10.424432+00');
INSERT INTO lockstep.removed_message VALUES (12, 0, '01a2afe4-16cc-702e-8000-008507de1014', 'purged', '2026-12-26 01:08:10.572046+00', '2026-12-26 02:08:10.572046+00');
INSERT INTO lockstep.retention_due VALUES (2, '2026-12-27 01:08:07.588665+00');
INSERT INTO lockstep.retention_due VALUES (3, '2026-12-27 01:08:07.68005+00');
INSERT INTO lockstep.retention_due VALUES (4, '2026-12-27 01:08:07.747967+00');
INSERT INTO lockstep.retention_due VALUES (5, '2026-12-27 01:08:07.805927+00');
INSERT INTO lockstep.retention_due VALUES (15, '2026-12-26 01:09:27.552169+00');
INSERT INTO lockstep.retention_due VALUES (16, '2026-12-26 01:09:27.505206+00');
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'nightly', '30 2 * * *', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2026-12-26 02:30:00+00', '2026-12-26 02:30:00+00', NULL, NULL, 0, NULL, '2026-12-26 01:08:08.550534+00', '2026-12-26 01:08:08.550534+00', NULL);
INSERT INTO lockstep.schedule VALUES ('00000000-0000-0000-0000-000000000001', 'yearly', '@yearly', NULL, 'UTC', NULL, NULL, 'reports', 'Default', '1', true, '__QUEUE_MODE__', 1, false, NULL, NULL, '2027-01-01 00:00:00+00', '2027-01-01 00:00:00+00', NULL, NULL, 0, NULL, '2026-12-26 01:08:11.148392+00', '2026-12-26 01:08:11.148392+00', '{"from":"schedule"}');
INSERT INTO lockstep.storage_sample VALUES ('2026-12-26 01:08:04.453156+00', 958464);
INSERT INTO lockstep.stream_query VALUES ('7486438d-1bde-4222-ae39-ebb092d049ca', '00000000-0000-0000-0000-000000000001', 'sums', 'orders', NULL, 'sum-v1', '2026-12-26 01:08:08.764964+00', '2026-12-26 01:08:08.764964+00');
INSERT INTO lockstep.system_switch VALUES ('pop_maintenance', false, '2026-12-26 01:08:03.511697+00');
INSERT INTO lockstep.system_switch VALUES ('kv', true, '2026-12-26 01:08:03.511702+00');
INSERT INTO lockstep.system_switch VALUES ('timers_schedule', true, '2026-12-26 01:08:03.511704+00');
INSERT INTO lockstep.system_switch VALUES ('older_nodes', false, '2026-12-26 01:08:03.666931+00');
INSERT INTO lockstep.system_switch VALUES ('record_steps', true, '2026-12-26 01:08:10.933023+00');
INSERT INTO lockstep.system_switch VALUES ('timers_fire', false, '2026-12-26 01:08:15.444975+00');
INSERT INTO lockstep.system_switch VALUES ('push_maintenance', true, '2026-12-26 01:08:15.541832+00');
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'reminders', 'call', 'Default', '2026-12-27 01:08:11.097821+00', '2026-12-27 01:08:11.097821+00', 'call', '01a2b50a-74d3-7d2f-8cab-0608cb414a2b', '\x31', false, NULL, 0, NULL, '2026-12-26 01:08:11.097821+00', '2026-12-26 01:08:11.097821+00', '{"from":"timer"}');
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'secrets', 'due', 'p', '2026-12-26 01:08:16.490384+00', '2026-12-26 01:08:16.490384+00', 'due', '01a2afe4-2de8-7868-85f1-3808142c1882', '\x7b22656e63727970746564223a223750342b745a697437737748712b6a4a356a4642333558546a2b674c424f2f53424a5274222c226976223a224c533033373263643665383459394538643444665959614276434c37222c2261757468546167223a22473135434761426646596a614e634966373241366f673d3d227d', true, NULL, 0, NULL, '2026-12-26 01:08:15.490384+00', '2026-12-26 01:08:15.490384+00', NULL);
INSERT INTO lockstep.timer VALUES ('00000000-0000-0000-0000-000000000001', 'orders', 'tomorrow', 'p', '2026-12-27 01:08:15.51907+00', '2026-12-27 01:08:15.51907+00', 'tomorrow', '01a2b50a-861e-742b-9eb4-17c2bc3acaff', '\x7b226f66223a22746f6d6f72726f77222c2274657874223a22636166c3a9227d', false, NULL, 0, NULL, '2026-12-26 01:08:15.51907+00', '2026-12-26 01:08:15.51907+00', NULL);
INSERT INTO lockstep.trace VALUES ('01a2afe4-0cfb-793d-8622-94566e210380', '00000000-0000-0000-0000-000000000001', 2, 'read-1', NULL, NULL, 'info', NULL, '{checkout}', '{"step":"charged"}', '2026-12-26 01:08:08.063011+00');
INSERT INTO lockstep.trace_name VALUES ('00000000-0000-0000-0000-000000000001', 'checkout', '2026-12-26 01:08:08.063011+00', '01a2afe4-0cfb-793d-8622-94566e210380', 6517290835778527872);
INSERT INTO lockstep.worker_node VALUES ('vm-0842048d', '[{"queue":"archived","consumerGroup":"__QUEUE_MODE__","handler":"dev.lockstep.dump.Archiver","mode":"transactional","concurrency":1,"started":true,"running":0,"messages":[],"handled":1,"failed":0,"lastFailure":null,"advice":null}]', '2026-12-26 01:09:18.292248+00');
SELECT pg_catalog.setval('lockstep.audit_entry_id_seq', 13, true);
SELECT pg_catalog.setval('lockstep.buffered_message_id_seq', 2, true);
SELECT pg_catalog.setval('lockstep.kv_version', 6, true);
SELECT pg_catalog.setval('lockstep.message_archive_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.partition_id_seq', 16, true);
SELECT pg_catalog.setval('lockstep.pause_id_seq', 1, true);
SELECT pg_catalog.setval('lockstep.queue_id_seq', 30, true);
SELECT pg_catalog.setval('lockstep.recorded_step_id_seq', 11, true);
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
ALTER TABLE ONLY lockstep.delayed_message
    ADD CONSTRAINT delayed_message_pkey PRIMARY KEY (partition_id, due_at, message_id);
ALTER TABLE ONLY lockstep.disk_state
    ADD CONSTRAINT disk_state_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.dropped_partition
    ADD CONSTRAINT dropped_partition_pkey PRIMARY KEY (partition_id);
ALTER TABLE ONLY lockstep.failed_attempt
    ADD CONSTRAINT failed_attempt_pkey PRIMARY KEY (partition_id, consumer_group);
ALTER TABLE ONLY lockstep.filter_verdict
    ADD CONSTRAINT filter_verdict_pkey PRIMARY KEY (queue_id, consumer_group, partition_id, end_offset);
ALTER TABLE ONLY lockstep.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY lockstep.former_filter
    ADD CONSTRAINT former_filter_pkey PRIMARY KEY (queue_id, consumer_group, replaced_at);
ALTER TABLE ONLY lockstep.kept_response
    ADD CONSTRAINT kept_response_pkey PRIMARY KEY (tenant, key);
ALTER TABLE ONLY lockstep.kv
    ADD CONSTRAINT kv_pkey PRIMARY KEY (tenant, namespace, key);
ALTER TABLE ONLY lockstep.lifetime
    ADD CONSTRAINT lifetime_pkey PRIMARY KEY (queue_id, name);
ALTER TABLE ONLY lockstep.message_archive
    ADD CONSTRAINT message_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.message
    ADD CONSTRAINT message_pkey PRIMARY KEY (partition_id, message_offset);
ALTER TABLE ONLY lockstep.open_message
    ADD CONSTRAINT open_message_pkey PRIMARY KEY (partition_id, consumer_group, message_offset);
ALTER TABLE ONLY lockstep.partition_key
    ADD CONSTRAINT partition_key_pkey PRIMARY KEY (queue_id, name);
ALTER TABLE ONLY lockstep.partition_number
    ADD CONSTRAINT partition_number_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.pause
    ADD CONSTRAINT pause_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.pause
    ADD CONSTRAINT pause_queue_id_consumer_group_partition_id_key UNIQUE NULLS NOT DISTINCT (queue_id, consumer_group, partition_id);
ALTER TABLE ONLY lockstep.purged_range
    ADD CONSTRAINT purged_range_pkey PRIMARY KEY (partition_id);
ALTER TABLE ONLY lockstep.queue
    ADD CONSTRAINT queue_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.queue_sample
    ADD CONSTRAINT queue_sample_pkey PRIMARY KEY (queue_id, sampled_at);
ALTER TABLE ONLY lockstep.queue
    ADD CONSTRAINT queue_tenant_name_key UNIQUE (tenant, name);
ALTER TABLE ONLY lockstep.recorded_step
    ADD CONSTRAINT recorded_step_pkey PRIMARY KEY (id);
ALTER TABLE ONLY lockstep.removed_message
    ADD CONSTRAINT removed_message_pkey PRIMARY KEY (partition_id, message_offset);
ALTER TABLE ONLY lockstep.reservation
    ADD CONSTRAINT reservation_pkey PRIMARY KEY (partition_id, consumer_group);
ALTER TABLE ONLY lockstep.retention_due
    ADD CONSTRAINT retention_due_pkey PRIMARY KEY (partition_id);
ALTER TABLE ONLY lockstep.schedule
    ADD CONSTRAINT schedule_pkey PRIMARY KEY (tenant, name);
ALTER TABLE ONLY lockstep.storage_sample
    ADD CONSTRAINT storage_sample_pkey PRIMARY KEY (sampled_at);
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
CREATE INDEX delayed_message_due ON lockstep.delayed_message USING btree ((due_at AT TIME ZONE 'UTC'::text));
CREATE INDEX delayed_message_transaction_id ON lockstep.delayed_message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
CREATE INDEX delivery_limit_of_queue ON lockstep.delivery_limit USING btree (queue_id, consumer_group, limit_key, era);
CREATE INDEX flyway_schema_history_s_idx ON lockstep.flyway_schema_history USING btree (success);
CREATE INDEX groupless_queue_id ON lockstep.groupless_queue USING btree (queue_id);
CREATE INDEX kept_response_expiry ON lockstep.kept_response USING btree (expires_at);
CREATE INDEX kv_expiry ON lockstep.kv USING btree (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX message_archive_age ON lockstep.message_archive USING btree (archived_at);
CREATE INDEX message_archive_queue ON lockstep.message_archive USING btree (tenant, queue_name, archived_at);
CREATE INDEX message_transaction_id ON lockstep.message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
CREATE INDEX open_message_due ON lockstep.open_message USING btree (((partition_id + 0)), ((consumer_group || ''::text)), (
CASE
    WHEN (lease_id IS NULL) THEN (priority)::integer
    ELSE 10
END), due_at, ((message_offset + 0)));
CREATE INDEX partition_id ON lockstep.partition USING btree (id, era);
CREATE INDEX partition_name ON lockstep.partition USING btree (queue_id, name, era);
CREATE INDEX queue_sample_age ON lockstep.queue_sample USING btree (sampled_at);
CREATE INDEX recorded_step_link ON lockstep.recorded_step USING gin (links);
CREATE INDEX recorded_step_tenant ON lockstep.recorded_step USING btree (tenant, id);
CREATE INDEX removed_message_due ON lockstep.removed_message USING btree (due_at);
CREATE INDEX removed_message_transaction_id ON lockstep.removed_message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));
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
CREATE TRIGGER cursor_drops_open_messages AFTER DELETE ON lockstep.cursor FOR EACH ROW WHEN ((old.scanned IS NOT NULL)) EXECUTE FUNCTION lockstep.drop_open_messages();
CREATE TRIGGER cursor_frees_key AFTER DELETE ON lockstep.cursor FOR EACH ROW EXECUTE FUNCTION lockstep.free_cursor_key();
CREATE TRIGGER cursor_key_is_taken BEFORE INSERT ON lockstep.cursor_key FOR EACH ROW WHEN ((pg_trigger_depth() = 0)) EXECUTE FUNCTION lockstep.skip_row();
CREATE TRIGGER cursor_takes_key BEFORE INSERT ON lockstep.cursor FOR EACH ROW EXECUTE FUNCTION lockstep.take_cursor_key();
CREATE TRIGGER limit_counts_change BEFORE UPDATE ON lockstep.delivery_limit FOR EACH ROW EXECUTE FUNCTION lockstep.count_change();
CREATE TRIGGER partition_counts_change BEFORE UPDATE ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.count_change();
CREATE TRIGGER partition_frees_key AFTER DELETE ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.free_partition_key();
CREATE TRIGGER partition_frees_number AFTER DELETE ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.free_partition_number();
CREATE TRIGGER partition_key_is_taken BEFORE INSERT ON lockstep.partition_key FOR EACH ROW WHEN ((pg_trigger_depth() = 0)) EXECUTE FUNCTION lockstep.skip_row();
CREATE TRIGGER partition_number_is_taken BEFORE INSERT ON lockstep.partition_number FOR EACH ROW WHEN ((pg_trigger_depth() = 0)) EXECUTE FUNCTION lockstep.skip_row();
CREATE TRIGGER partition_takes_key BEFORE INSERT ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.take_partition_key();
CREATE TRIGGER partition_takes_number AFTER INSERT ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.take_partition_number();
CREATE TRIGGER system_switch_is_replaced BEFORE INSERT ON lockstep.system_switch FOR EACH ROW EXECUTE FUNCTION lockstep.replace_switch();
ALTER TABLE ONLY lockstep.consumer_group
    ADD CONSTRAINT consumer_group_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.dead_letter
    ADD CONSTRAINT dead_letter_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.filter_verdict
    ADD CONSTRAINT filter_verdict_queue_id_consumer_group_fkey FOREIGN KEY (queue_id, consumer_group) REFERENCES lockstep.consumer_group(queue_id, name) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.former_filter
    ADD CONSTRAINT former_filter_queue_id_consumer_group_fkey FOREIGN KEY (queue_id, consumer_group) REFERENCES lockstep.consumer_group(queue_id, name) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.lifetime
    ADD CONSTRAINT lifetime_queue_id_consumer_group_fkey FOREIGN KEY (queue_id, consumer_group) REFERENCES lockstep.consumer_group(queue_id, name) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.lifetime
    ADD CONSTRAINT lifetime_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.partition
    ADD CONSTRAINT partition_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id);
ALTER TABLE ONLY lockstep.pause
    ADD CONSTRAINT pause_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE;
ALTER TABLE ONLY lockstep.stream_state
    ADD CONSTRAINT stream_state_query_id_fkey FOREIGN KEY (query_id) REFERENCES lockstep.stream_query(id) ON DELETE CASCADE;
