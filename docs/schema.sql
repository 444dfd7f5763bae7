-- Lockstep's tables and functions after all migrations. This file is for reading: db-migrations makes the schema.
-- SchemaDocumentIT generates it, and says how to renew it.

create table lockstep.audit_entry (
    id bigint not null generated always as identity,
    tenant uuid not null,
    created_at timestamp with time zone not null,
    author text,
    address text,
    action text not null,
    subject text,
    status integer not null,
    detail text,
    PRIMARY KEY (id)
);
CREATE INDEX audit_entry_tenant ON lockstep.audit_entry USING btree (tenant, id);

create table lockstep.buffered_message (
    id bigint not null generated always as identity,
    tenant uuid not null,
    queue_name text collate "C" not null,
    partition_name text collate "C" not null,
    message_id uuid not null,
    transaction_id text not null,
    trace_id uuid,
    producer_sub text,
    trace_context text,
    encrypted boolean not null default false,
    payload text not null,
    buffered_at timestamp with time zone not null default clock_timestamp(),
    headers text,
    priority smallint,
    expires_at timestamp with time zone,
    due_at timestamp with time zone,
    pushed_at timestamp with time zone,
    PRIMARY KEY (id)
) with (autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
CREATE INDEX buffered_message_bundle ON lockstep.buffered_message USING btree (lockstep.bundle_of(headers) COLLATE "C") WHERE (strpos(headers, '"lockstep-bundle"'::text) > 0);
CREATE INDEX buffered_message_partition ON lockstep.buffered_message USING btree (tenant, queue_name, partition_name, id);
CREATE INDEX buffered_message_tenant ON lockstep.buffered_message USING btree (((tenant)::text), id);
CREATE TRIGGER buffered_message_stays_encrypted BEFORE INSERT ON lockstep.buffered_message FOR EACH ROW WHEN (NOT new.encrypted AND new.buffered_at >= transaction_timestamp()) EXECUTE FUNCTION lockstep.refuse_plain_payload();

create table lockstep.consumer_group (
    queue_id bigint not null,
    name text collate "C" not null,
    mode text not null,
    start_at timestamp with time zone not null,
    conflation boolean not null default false,
    registered_at timestamp with time zone not null default clock_timestamp(),
    message_filter text,
    expiry_header text,
    description text,
    first_start_at timestamp with time zone,
    PRIMARY KEY (queue_id, name),
    CHECK (mode = ANY (ARRAY['all'::text, 'new'::text, 'timestamp'::text])),
    FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE
);
CREATE INDEX consumer_group_name ON lockstep.consumer_group USING btree (name, queue_id);

create table lockstep.cursor (
    partition_id bigint not null,
    consumer_group text collate "C" not null,
    committed bigint not null,
    lease_id uuid,
    lease_start bigint,
    lease_end bigint,
    lease_until timestamp with time zone,
    lease_acquired_at timestamp with time zone,
    released_lease_id uuid,
    released_from bigint,
    released_to bigint,
    retries_used bigint not null default 0,
    attempt_offset bigint,
    attempt_count integer not null default 0,
    expired_offset bigint,
    expired_count integer,
    not_before timestamp with time zone,
    metadata text,
    total_consumed bigint not null default 0,
    last_consumed_at timestamp with time zone,
    changes bigint not null default 0,
    era bigint not null default 0,
    scanned bigint,
    ahead bigint,
    next_due timestamp with time zone,
    lease_matches bigint[],
    start_offset bigint,
    seek_offset bigint,
    delayed_offset bigint,
    since_retry smallint,
    marks bigint[],
    CHECK (marks IS NULL OR scanned IS NOT NULL AND ahead IS NULL) NOT VALID
) with (fillfactor=50, autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
alter table lockstep.cursor replica identity full;
CREATE INDEX cursor_of_group ON lockstep.cursor USING btree (partition_id, consumer_group, era);
CREATE CONSTRAINT TRIGGER cursor_claim_is_settled AFTER INSERT OR UPDATE ON lockstep.cursor DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (new.lease_until = 'infinity'::timestamp with time zone) EXECUTE FUNCTION lockstep.refuse_unsettled_claim();
CREATE TRIGGER cursor_counts_change BEFORE UPDATE ON lockstep.cursor FOR EACH ROW EXECUTE FUNCTION lockstep.count_change();
CREATE TRIGGER cursor_drops_open_messages AFTER DELETE ON lockstep.cursor FOR EACH ROW WHEN (old.scanned IS NOT NULL) EXECUTE FUNCTION lockstep.drop_open_messages();
CREATE TRIGGER cursor_frees_key AFTER DELETE ON lockstep.cursor FOR EACH ROW EXECUTE FUNCTION lockstep.free_cursor_key();
CREATE TRIGGER cursor_takes_key BEFORE INSERT ON lockstep.cursor FOR EACH ROW EXECUTE FUNCTION lockstep.take_cursor_key();

create table lockstep.cursor_key (
    partition_id bigint not null,
    consumer_group text collate "C" not null,
    PRIMARY KEY (partition_id, consumer_group)
);
CREATE TRIGGER cursor_key_is_taken BEFORE INSERT ON lockstep.cursor_key FOR EACH ROW WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION lockstep.skip_row();

create table lockstep.dead_letter (
    id uuid not null,
    queue_id bigint not null,
    partition_id bigint not null,
    message_offset bigint not null,
    consumer_group text collate "C" not null,
    message_id uuid not null,
    transaction_id text not null,
    trace_id uuid,
    producer_sub text,
    payload text not null,
    message_created_at timestamp with time zone not null,
    error text not null,
    reason text not null generated always as (COALESCE(NULLIF("left"(btrim(regexp_replace(regexp_replace(regexp_replace(regexp_replace("left"(error, 1000), '[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}|\y[[:xdigit:]]{20,}\y'::text, '<id>'::text, 'g'::text), '\y\d{4}-\d{2}-\d{2}([T ][\d:.]+(Z|[+-]\d{2}:?\d{2})?)?'::text, '<date>'::text, 'g'::text), '\y\d+\y'::text, '<n>'::text, 'g'::text), '\s+'::text, ' '::text, 'g'::text)), 120), ''::text), '(no message)'::text)) stored,
    detail text,
    skip_reason text,
    retry_count bigint not null,
    failed_at timestamp with time zone not null default clock_timestamp(),
    headers text,
    priority smallint,
    replay_of text,
    encrypted boolean not null default false,
    partition_name text,
    PRIMARY KEY (id),
    FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE
);
CREATE INDEX dead_letter_bundle ON lockstep.dead_letter USING btree (lockstep.bundle_of(headers) COLLATE "C") WHERE (strpos(headers, '"lockstep-bundle"'::text) > 0);
CREATE INDEX dead_letter_failed ON lockstep.dead_letter USING btree (failed_at DESC, id DESC);
CREATE UNIQUE INDEX dead_letter_message ON lockstep.dead_letter USING btree (partition_id, message_offset, consumer_group) WHERE (message_offset >= 0);
CREATE INDEX dead_letter_newest ON lockstep.dead_letter USING btree (queue_id, failed_at DESC, id DESC);
CREATE INDEX dead_letter_of_timer ON lockstep.dead_letter USING btree (partition_id) WHERE (message_offset < 0);
CREATE INDEX dead_letter_replay ON lockstep.dead_letter USING btree (((- partition_id)), hashtext(replay_of)) WHERE (replay_of IS NOT NULL);
CREATE INDEX dead_letter_transaction ON lockstep.dead_letter USING btree (((partition_id + 0)), hashtextextended(transaction_id, (0)::bigint));

create table lockstep.dead_mark (
    partition_id bigint not null,
    message_offset bigint not null,
    consumer_group text collate "C" not null,
    PRIMARY KEY (partition_id, message_offset, consumer_group)
);

create table lockstep.delayed_message (
    partition_id bigint not null,
    due_at timestamp with time zone not null,
    message_id uuid not null,
    transaction_id text not null,
    trace_id uuid,
    producer_sub text,
    trace_context text,
    headers text,
    priority smallint,
    expires_at timestamp with time zone,
    encrypted boolean not null,
    payload text not null,
    pushed_at timestamp with time zone,
    PRIMARY KEY (partition_id, due_at, message_id)
) with (autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
CREATE INDEX delayed_message_bundle ON lockstep.delayed_message USING btree (lockstep.bundle_of(headers) COLLATE "C") WHERE (strpos(headers, '"lockstep-bundle"'::text) > 0);
CREATE INDEX delayed_message_due ON lockstep.delayed_message USING btree (((due_at AT TIME ZONE 'UTC'::text)));
CREATE UNIQUE INDEX delayed_message_key ON lockstep.delayed_message USING btree (message_id);
CREATE INDEX delayed_message_transaction_id ON lockstep.delayed_message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));

create table lockstep.delivery_limit (
    queue_id bigint not null,
    consumer_group text collate "C" not null,
    limit_key text collate "C" not null,
    partition_ids bigint[],
    groups text[],
    full_at timestamp with time zone not null,
    changes bigint not null default 0,
    era bigint not null default 0
) with (fillfactor=50, autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
alter table lockstep.delivery_limit replica identity full;
CREATE INDEX delivery_limit_of_queue ON lockstep.delivery_limit USING btree (queue_id, consumer_group, limit_key, era);
CREATE TRIGGER limit_counts_change BEFORE UPDATE ON lockstep.delivery_limit FOR EACH ROW EXECUTE FUNCTION lockstep.count_change();

create unlogged table lockstep.disk_reserve (
    page integer not null,
    filler character varying(420) not null
) with (fillfactor=10, autovacuum_enabled=false);
alter table lockstep.disk_reserve replica identity full;

create table lockstep.disk_state (
    id boolean not null,
    full_at_weight bigint,
    PRIMARY KEY (id),
    CHECK (id)
);

create table lockstep.dropped_partition (
    partition_id bigint not null,
    PRIMARY KEY (partition_id)
);

create table lockstep.encrypted_queue (
    tenant uuid not null,
    name text collate "C" not null,
    inherited_at timestamp with time zone,
    PRIMARY KEY (tenant, name)
);
CREATE TRIGGER encrypted_queue_is_merged BEFORE INSERT ON lockstep.encrypted_queue FOR EACH ROW WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION lockstep.merge_encrypted_queue();

create table lockstep.failed_attempt (
    partition_id bigint not null,
    consumer_group text collate "C" not null,
    message_offset bigint not null,
    attempt bigint not null,
    error text,
    detail text,
    failed_at timestamp with time zone not null,
    later_offsets bigint[],
    later_errors text[],
    PRIMARY KEY (partition_id, consumer_group)
) with (fillfactor=70, autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);

create table lockstep.filter_verdict (
    queue_id bigint not null,
    consumer_group text collate "C" not null,
    partition_id bigint not null,
    first_offset bigint not null,
    end_offset bigint not null,
    matches bigint[] not null,
    PRIMARY KEY (queue_id, consumer_group, partition_id, end_offset),
    FOREIGN KEY (queue_id, consumer_group) REFERENCES lockstep.consumer_group(queue_id, name) ON DELETE CASCADE
) with (autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);

create table lockstep.former_filter (
    queue_id bigint not null,
    consumer_group text collate "C" not null,
    replaced_at timestamp with time zone not null,
    message_filter text not null,
    PRIMARY KEY (queue_id, consumer_group, replaced_at),
    FOREIGN KEY (queue_id, consumer_group) REFERENCES lockstep.consumer_group(queue_id, name) ON DELETE CASCADE
);

create table lockstep.groupless_queue (
    queue_id bigint not null
);
alter table lockstep.groupless_queue replica identity full;
CREATE INDEX groupless_queue_id ON lockstep.groupless_queue USING btree (queue_id);

create table lockstep.heartbeat (
    holder text not null,
    node text not null,
    lease_seconds integer,
    heard_at timestamp with time zone not null,
    PRIMARY KEY (holder)
) with (fillfactor=50);

create table lockstep.intake (
    id bigint not null generated always as identity,
    writer xid8 not null default pg_current_xact_id(),
    queue_id bigint not null,
    partition_name text collate "C",
    transaction_id text,
    payload text,
    options jsonb,
    producer text,
    pushed_at timestamp with time zone not null default clock_timestamp(),
    acked_partition bigint,
    acked_group text,
    is_detour boolean not null default false,
    trace_id uuid,
    trace_context text,
    headers text,
    priority smallint,
    expires_at timestamp with time zone,
    acks integer,
    PRIMARY KEY (queue_id, id)
) with (autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500, vacuum_truncate=false);
CREATE INDEX intake_bundle ON lockstep.intake USING btree (COALESCE("left"((options #>> '{headers,lockstep-bundle}'::text[]), 129), lockstep.bundle_of(headers)) COLLATE "C", ((- queue_id)), ((- id))) WHERE (((options #>> '{headers,lockstep-bundle}'::text[]) IS NOT NULL) OR (strpos(headers, '"lockstep-bundle"'::text) > 0));
CREATE INDEX intake_writer ON lockstep.intake USING btree (writer, ((queue_id + 0)), ((id + 0)));

create table lockstep.intake_limit (
    id boolean not null,
    payload_bytes bigint not null,
    headers bigint not null,
    header_bytes bigint not null,
    public_writes boolean not null default true,
    public_consumes boolean not null default true,
    PRIMARY KEY (id),
    CHECK (id)
);
CREATE TRIGGER intake_limit_is_replaced BEFORE INSERT ON lockstep.intake_limit FOR EACH ROW EXECUTE FUNCTION lockstep.replace_intake_limit();

create table lockstep.intake_refusal (
    queue_id bigint not null,
    reason text not null,
    PRIMARY KEY (queue_id)
);

create table lockstep.kept_response (
    tenant uuid not null,
    key text collate "C" not null,
    fingerprint uuid not null,
    body text not null,
    expires_at timestamp with time zone not null,
    PRIMARY KEY (tenant, key)
) with (autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
CREATE INDEX kept_response_expiry ON lockstep.kept_response USING btree (expires_at);

create table lockstep.kv (
    tenant uuid not null,
    namespace text collate "C" not null,
    key text collate "C" not null,
    value text,
    version bigint not null,
    expires_at timestamp with time zone,
    created_at timestamp with time zone not null,
    updated_at timestamp with time zone not null,
    PRIMARY KEY (tenant, namespace, key)
) with (fillfactor=70, autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
CREATE INDEX kv_expiry ON lockstep.kv USING btree (expires_at) WHERE (expires_at IS NOT NULL);

create table lockstep.lifetime (
    queue_id bigint not null,
    name text collate "C" not null,
    consumer_group text collate "C",
    seconds integer not null,
    ends_at timestamp with time zone not null,
    PRIMARY KEY (queue_id, name),
    FOREIGN KEY (queue_id, consumer_group) REFERENCES lockstep.consumer_group(queue_id, name) ON DELETE CASCADE,
    FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE
) with (fillfactor=70);

create table lockstep.member_copy (
    partition_id bigint not null,
    message_offset bigint not null,
    job_id uuid not null,
    generation bigint not null,
    queue_id bigint not null,
    only_group text collate "C",
    PRIMARY KEY (partition_id, message_offset)
);
CREATE INDEX member_copy_job ON lockstep.member_copy USING btree (job_id, generation);

create table lockstep.message (
    partition_id bigint not null,
    message_offset bigint not null,
    message_id uuid not null,
    transaction_id text not null,
    trace_id uuid,
    producer_sub text,
    encrypted boolean not null default false,
    created_at timestamp with time zone not null,
    payload text not null,
    trace_context text,
    only_group text collate "C",
    limit_key uuid,
    priority smallint,
    expires_at timestamp with time zone,
    headers text,
    pushed_at timestamp with time zone,
    replay_of text,
    window_from timestamp with time zone,
    PRIMARY KEY (partition_id, message_offset)
) with (autovacuum_vacuum_insert_scale_factor=0.1);
CREATE INDEX message_bundle ON lockstep.message USING btree (lockstep.bundle_of(headers) COLLATE "C", ((- partition_id)), ((- message_offset))) WHERE (strpos(headers, '"lockstep-bundle"'::text) > 0);
CREATE INDEX message_not_for_all ON lockstep.message USING btree (partition_id, message_offset) WHERE (only_group IS NOT NULL);
CREATE INDEX message_priority ON lockstep.message USING btree (((- partition_id)), ((priority + 0)), ((message_offset + 0))) WHERE (priority >= 0);
CREATE INDEX message_replay ON lockstep.message USING btree (((- partition_id)), hashtext(replay_of)) WHERE (replay_of IS NOT NULL);
CREATE INDEX message_transaction_id ON lockstep.message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));

create table lockstep.message_archive (
    id bigint not null generated always as identity,
    tenant uuid not null,
    queue_name text collate "C" not null,
    partition_name text collate "C" not null,
    partition_id bigint not null,
    message_offset bigint not null,
    consumer_group text collate "C" not null,
    message_id uuid not null,
    transaction_id text not null,
    trace_id uuid,
    producer_sub text,
    encrypted boolean not null,
    payload text not null,
    message_created_at timestamp with time zone not null,
    archived_at timestamp with time zone not null default clock_timestamp(),
    headers text,
    PRIMARY KEY (id)
) with (autovacuum_vacuum_insert_scale_factor=0.1);
CREATE INDEX message_archive_age ON lockstep.message_archive USING btree (archived_at);
CREATE INDEX message_archive_queue ON lockstep.message_archive USING btree (tenant, queue_name, archived_at);

create table lockstep.open_message (
    partition_id bigint not null,
    consumer_group text collate "C" not null,
    message_offset bigint not null,
    priority smallint not null,
    lease_id uuid,
    due_at timestamp with time zone not null,
    attempts integer not null,
    failures bigint not null,
    alone boolean not null,
    expiries integer,
    error text,
    detail text,
    failed_at timestamp with time zone,
    after_delay boolean,
    PRIMARY KEY (partition_id, consumer_group, message_offset)
) with (autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500, vacuum_truncate=false);
CREATE INDEX open_message_due ON lockstep.open_message USING btree (((partition_id + 0)), ((consumer_group || ''::text)), (
CASE
    WHEN (lease_id IS NULL) THEN (priority)::integer
    ELSE 10
END), due_at, ((message_offset + 0)));
CREATE INDEX open_message_lease ON lockstep.open_message USING btree (uuid_hash(lease_id)) WHERE (uuid_hash(lease_id) IS NOT NULL);
CREATE INDEX open_message_ranked_lease ON lockstep.open_message USING btree (((- partition_id)), ((''::text || consumer_group)), ((priority + 0)), ((due_at AT TIME ZONE 'UTC'::text))) WHERE ((lease_id IS NOT NULL) AND (priority <> 4));
CREATE INDEX open_message_returned ON lockstep.open_message USING btree (((- partition_id)), ((''::text || consumer_group)), ((priority + (10 * (after_delay)::integer))), ((due_at AT TIME ZONE 'UTC'::text)), ((- message_offset)) DESC) WHERE ((lease_id IS NULL) AND (after_delay IS NOT NULL));

create table lockstep.partition (
    id bigint not null generated always as identity,
    queue_id bigint not null,
    name text collate "C" not null,
    next_offset bigint not null default 0,
    log_start bigint not null default 0,
    last_created_at timestamp with time zone not null default '1970-01-01 00:00:00+00'::timestamp with time zone,
    largest_message bigint not null default 0,
    only_group_end bigint not null default 0,
    created_at timestamp with time zone not null default clock_timestamp(),
    changes bigint not null default 0,
    era bigint not null default 0,
    expiring_end bigint not null default 0,
    has_delayed boolean not null default false,
    swept_end bigint not null default 0,
    FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id)
) with (fillfactor=50, autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
alter table lockstep.partition replica identity full;
CREATE INDEX partition_id ON lockstep.partition USING btree (id, era);
CREATE INDEX partition_name ON lockstep.partition USING btree (queue_id, name, era);
CREATE TRIGGER partition_counts_change BEFORE UPDATE ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.count_change();
CREATE TRIGGER partition_frees_key AFTER DELETE ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.free_partition_key();
CREATE TRIGGER partition_frees_number AFTER DELETE ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.free_partition_number();
CREATE TRIGGER partition_takes_key BEFORE INSERT ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.take_partition_key();
CREATE TRIGGER partition_takes_number AFTER INSERT ON lockstep.partition FOR EACH ROW EXECUTE FUNCTION lockstep.take_partition_number();

create table lockstep.partition_key (
    queue_id bigint not null,
    name text collate "C" not null,
    PRIMARY KEY (queue_id, name)
);
CREATE TRIGGER partition_key_is_taken BEFORE INSERT ON lockstep.partition_key FOR EACH ROW WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION lockstep.skip_row();

create table lockstep.partition_number (
    id bigint not null,
    PRIMARY KEY (id)
);
CREATE TRIGGER partition_number_is_taken BEFORE INSERT ON lockstep.partition_number FOR EACH ROW WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION lockstep.skip_row();

create table lockstep.pause (
    id bigint not null generated always as identity,
    queue_id bigint not null,
    consumer_group text collate "C",
    partition_id bigint,
    until timestamp with time zone,
    reason text,
    author text,
    created_at timestamp with time zone not null default clock_timestamp(),
    PRIMARY KEY (id),
    UNIQUE NULLS NOT DISTINCT (queue_id, consumer_group, partition_id),
    FOREIGN KEY (queue_id) REFERENCES lockstep.queue(id) ON DELETE CASCADE
);

create table lockstep.purged_bundle (
    message_id uuid not null,
    PRIMARY KEY (message_id)
);

create table lockstep.purged_range (
    partition_id bigint not null,
    first_offset bigint not null,
    end_offset bigint not null,
    PRIMARY KEY (partition_id)
);

create table lockstep.queue (
    id bigint not null generated always as identity,
    public_id uuid not null default gen_random_uuid(),
    tenant uuid not null,
    name text collate "C" not null,
    namespace text collate "C" not null,
    task text collate "C" not null,
    lease_time bigint not null default 60,
    retry_limit bigint not null default 3,
    dead_letter_queue boolean not null default true,
    dlq_after_max_retries boolean not null default true,
    dedup_window_seconds bigint not null default 3600,
    delayed_processing bigint not null default 0,
    window_buffer bigint not null default 0,
    retention_enabled boolean not null default false,
    retention_seconds bigint not null default 0,
    completed_retention_seconds bigint not null default 0,
    max_wait_time_seconds bigint not null default 0,
    encryption_enabled boolean not null default false,
    priority bigint not null default 0,
    retry_delay bigint not null default 1000,
    ttl bigint not null default 3600,
    max_size bigint not null default 0,
    min_pop_wait_time bigint not null default 0,
    retention_sink_hold text not null default ''::text,
    retention_sink_hold_max_seconds bigint not null default 604800,
    max_deliveries bigint not null default 0,
    max_leased bigint not null default 0,
    rate_limit bigint not null default 0,
    rate_interval bigint not null default 1,
    limit_key text not null default 'queue'::text,
    shared_limits boolean not null default false,
    created_at timestamp with time zone not null default clock_timestamp(),
    ordered boolean not null default true,
    retry_backoff text,
    max_backlog bigint not null default 0,
    keep_without_readers boolean not null default true,
    PRIMARY KEY (id),
    UNIQUE (tenant, name)
);
CREATE INDEX queue_bounded ON lockstep.queue USING btree (tenant) WHERE (max_backlog > 0);
CREATE INDEX queue_temporary ON lockstep.queue USING btree (id) WHERE (name ~ '^(topic[.])?temporary[.]lockstep[.][0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'::text);
CREATE TRIGGER queue_inherits_encryption AFTER INSERT ON lockstep.queue FOR EACH ROW EXECUTE FUNCTION lockstep.inherit_encryption();
CREATE TRIGGER queue_records_encryption BEFORE UPDATE ON lockstep.queue FOR EACH ROW WHEN (old.encryption_enabled <> new.encryption_enabled) EXECUTE FUNCTION lockstep.record_encryption();

create table lockstep.queue_sample (
    queue_id bigint not null,
    sampled_at timestamp with time zone not null,
    pushed bigint not null,
    consumed bigint not null,
    removed bigint not null,
    PRIMARY KEY (queue_id, sampled_at)
) with (autovacuum_vacuum_insert_scale_factor=0.1);
CREATE INDEX queue_sample_age ON lockstep.queue_sample USING btree (sampled_at);

create table lockstep.recorded_step (
    id bigint not null generated always as identity,
    tenant uuid not null,
    created_at timestamp with time zone not null default clock_timestamp(),
    author text,
    reason text,
    error text,
    parts text not null,
    links bigint[] not null,
    PRIMARY KEY (id)
) with (autovacuum_vacuum_insert_scale_factor=0.1);
CREATE INDEX recorded_step_link ON lockstep.recorded_step USING gin (links);
CREATE INDEX recorded_step_tenant ON lockstep.recorded_step USING btree (tenant, id);

create table lockstep.removed_message (
    partition_id bigint not null,
    message_offset bigint not null,
    message_id uuid not null,
    transaction_id text not null,
    created_at timestamp with time zone not null,
    due_at timestamp with time zone not null,
    PRIMARY KEY (partition_id, message_offset)
) with (autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
CREATE INDEX removed_message_due ON lockstep.removed_message USING btree (due_at);
CREATE INDEX removed_message_transaction_id ON lockstep.removed_message USING btree (((partition_id + 0)), "left"(transaction_id, 11) COLLATE "C", hashtext(transaction_id));

create table lockstep.reservation (
    partition_id bigint not null,
    consumer_group text collate "C" not null,
    token uuid not null,
    until timestamp with time zone not null,
    PRIMARY KEY (partition_id, consumer_group)
) with (autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);

create table lockstep.retention_due (
    partition_id bigint not null,
    due_at timestamp with time zone not null,
    revisit_from bigint not null default 0,
    PRIMARY KEY (partition_id)
) with (fillfactor=70, autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
CREATE INDEX retention_due_at ON lockstep.retention_due USING btree (due_at);

create table lockstep.role_right (
    permission text not null,
    pattern text collate "C" not null,
    role_name text collate "C" not null,
    role_id oid generated always as (lockstep.role_id(role_name)) stored,
    PRIMARY KEY (permission, pattern, role_name),
    CHECK (permission = ANY (ARRAY['write-only'::text, 'consume'::text]))
);

create table lockstep.schedule (
    tenant uuid not null,
    name text collate "C" not null,
    cron text,
    every_seconds bigint,
    time_zone text not null,
    runs_from timestamp with time zone,
    runs_until timestamp with time zone,
    queue_name text collate "C" not null,
    partition_name text collate "C" not null,
    payload text not null,
    overlap boolean not null,
    consumer_group text collate "C" not null,
    missed integer not null,
    paused boolean not null,
    producer_sub text,
    declared_by text,
    next_run_at timestamp with time zone,
    due_at timestamp with time zone,
    last_run_at timestamp with time zone,
    last_transaction_id text,
    attempts integer not null,
    last_error text,
    created_at timestamp with time zone not null,
    updated_at timestamp with time zone not null,
    headers text,
    leases text,
    declarers text,
    declared_name text collate "C",
    PRIMARY KEY (tenant, name)
) with (autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
CREATE INDEX schedule_declared_name ON lockstep.schedule USING btree (declared_name) WHERE (declared_name IS NOT NULL);
CREATE INDEX schedule_due ON lockstep.schedule USING btree (due_at);

create table lockstep.storage_sample (
    sampled_at timestamp with time zone not null,
    used_bytes bigint not null,
    PRIMARY KEY (sampled_at)
);

create table lockstep.stream_query (
    id uuid not null default gen_random_uuid(),
    tenant uuid not null,
    name text collate "C" not null,
    source_queue text collate "C" not null,
    sink_queue text collate "C",
    config_hash text not null,
    created_at timestamp with time zone not null default clock_timestamp(),
    updated_at timestamp with time zone not null default clock_timestamp(),
    PRIMARY KEY (id),
    UNIQUE (tenant, name)
);

create table lockstep.stream_state (
    query_id uuid not null,
    partition_id bigint not null,
    key text collate "C" not null,
    value text not null,
    window_end double precision,
    offered boolean,
    updated_at timestamp with time zone not null,
    PRIMARY KEY (query_id, partition_id, key),
    FOREIGN KEY (query_id) REFERENCES lockstep.stream_query(id) ON DELETE CASCADE
) with (fillfactor=70, autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
CREATE INDEX stream_state_partition ON lockstep.stream_state USING btree (((partition_id + 0)));

create table lockstep.system_switch (
    name text not null,
    is_on boolean not null,
    changed_at timestamp with time zone not null default clock_timestamp(),
    PRIMARY KEY (name)
);
CREATE TRIGGER system_switch_is_replaced BEFORE INSERT ON lockstep.system_switch FOR EACH ROW EXECUTE FUNCTION lockstep.replace_switch();

create table lockstep.tenant_cell (
    tenant uuid not null,
    cell text not null,
    PRIMARY KEY (tenant)
);

create table lockstep.timer (
    tenant uuid not null,
    queue_name text collate "C" not null,
    timer_key text collate "C" not null,
    partition_name text collate "C" not null,
    deliver_at timestamp with time zone not null,
    due_at timestamp with time zone not null,
    transaction_id text not null,
    message_id uuid not null,
    payload bytea not null,
    encrypted boolean not null default false,
    producer_sub text,
    attempts integer not null default 0,
    last_error text,
    created_at timestamp with time zone not null,
    updated_at timestamp with time zone not null,
    headers text,
    waits_for jsonb,
    trace_context text,
    PRIMARY KEY (tenant, queue_name, timer_key)
) with (autovacuum_vacuum_scale_factor=0.05, autovacuum_vacuum_threshold=500);
CREATE INDEX timer_awaited_bundle ON lockstep.timer USING btree (((waits_for ->> 'bundle'::text)) COLLATE "C") WHERE ((waits_for ->> 'bundle'::text) IS NOT NULL);
CREATE INDEX timer_bundle ON lockstep.timer USING btree (lockstep.bundle_of(headers) COLLATE "C") WHERE (strpos(headers, '"lockstep-bundle"'::text) > 0);
CREATE INDEX timer_due ON lockstep.timer USING btree (due_at);
CREATE INDEX timer_due_of_tenant ON lockstep.timer USING btree (((tenant)::text), due_at);
CREATE INDEX timer_waiting ON lockstep.timer USING btree (((message_id)::text) COLLATE "C") WHERE (waits_for IS NOT NULL);
CREATE TRIGGER timer_stays_encrypted BEFORE INSERT ON lockstep.timer FOR EACH ROW WHEN (NOT new.encrypted AND new.updated_at >= transaction_timestamp()) EXECUTE FUNCTION lockstep.refuse_plain_payload();

create table lockstep.trace (
    id uuid not null,
    tenant uuid not null,
    partition_id bigint,
    transaction_id text not null,
    message_id uuid,
    consumer_group text,
    event_type text not null,
    worker text,
    names text[] not null,
    data text not null,
    created_at timestamp with time zone not null,
    PRIMARY KEY (id)
) with (autovacuum_vacuum_insert_scale_factor=0.1);
CREATE INDEX trace_age ON lockstep.trace USING btree (created_at);
CREATE INDEX trace_message ON lockstep.trace USING btree (tenant, partition_id, hashtextextended(transaction_id, (0)::bigint), created_at DESC, id DESC);

create table lockstep.trace_name (
    tenant uuid not null,
    name text collate "C" not null,
    created_at timestamp with time zone not null,
    trace_id uuid not null,
    message_hash bigint not null,
    PRIMARY KEY (tenant, name, created_at, trace_id) INCLUDE (message_hash)
) with (autovacuum_vacuum_insert_scale_factor=0.1);
CREATE INDEX trace_name_age ON lockstep.trace_name USING btree (created_at);

create table lockstep.worker_node (
    node text not null,
    handlers text not null,
    reported_at timestamp with time zone not null,
    waiting_pops text,
    PRIMARY KEY (node)
) with (fillfactor=50);

create sequence lockstep.kv_version;

create view lockstep.queue_rights as
 SELECT r.permission,
    r.pattern,
    lockstep.role_name(r.role_id) AS grantee
   FROM lockstep.role_right r
  WHERE lockstep.role_name(r.role_id) IS NOT NULL
UNION ALL
 SELECT 'write-only'::text AS permission,
    '*'::text AS pattern,
    'public'::text AS grantee
   FROM lockstep.intake_limit l
  WHERE l.public_writes
UNION ALL
 SELECT 'consume'::text AS permission,
    '*'::text AS pattern,
    'public'::text AS grantee
   FROM lockstep.intake_limit l
  WHERE l.public_consumes;

CREATE OR REPLACE FUNCTION lockstep.accepting_queue(queue text, body text, partition_name text, transaction_id text, options jsonb, heeds_backlog boolean)
 RETURNS bigint
 LANGUAGE plpgsql
AS $function$
#variable_conflict use_variable
declare
    target record;
    fault text;
    checked json;
begin
    if current_setting('citus.version', true) is not null then
        perform "lockstep".refuse_if_distributed();
    end if;
    select q.id, q.xmax <> '0' as was_touched, q.encryption_enabled, q.max_backlog > 0 as has_bound,
        (select l.payload_bytes from "lockstep".intake_limit l where l.public_writes) as payload_bytes,
        (select r.reason from "lockstep".intake_refusal r where r.queue_id = 0) as no_room
    into target
    from "lockstep".queue q where q.tenant = '00000000-0000-0000-0000-000000000001' and q.name = queue;
    -- Comes before all that tells whether the queue exists. The limit is null unless everybody may write.
    if target.payload_bytes is null then
        perform "lockstep".require_right('write-only', queue) where queue <> '';
        select l.payload_bytes into target.payload_bytes from "lockstep".intake_limit l where l.id and target.id is not null;
    end if;
    fault := case
        when coalesce(queue, '') = '' then 'queue is required'
        when body is null then 'payload is required; the JSON value null is written ''null'''
        when octet_length(queue) + octet_length(partition_name) > 411 then 'the names of a queue and its partition take more than 411 bytes'
        when octet_length(transaction_id) > 65535 then 'transaction_id has more than 65535 bytes'
        when octet_length(body) > target.payload_bytes then format('the payload has more than %s bytes', target.payload_bytes)
        when octet_length(body) > 1994 or strpos(body, E'\\u') > 0 then "lockstep".payload_fault(body) end;
    if fault is null and options <> 'null' then
        select "lockstep".options_fault(options, l.headers, l.header_bytes) into fault from "lockstep".intake_limit l where l.id;
    end if;
    if fault is not null then
        raise exception '%', fault using errcode = '22023';
    end if;
    checked := body;
    if not (target.was_touched or target.encryption_enabled or target.has_bound or target.no_room is not null) then
        return target.id;
    end if;
    -- An older snapshot may show a queue that is gone. The lock then raises 40001; the rollback of the block gives it back.
    if target.was_touched and current_setting('transaction_isolation') in ('repeatable read', 'serializable') then
        begin
            perform from "lockstep".queue q where q.id = target.id for key share skip locked;
            raise sqlstate 'LK000';
        exception when sqlstate 'LK000' then
            null;
        end;
    end if;
    if target.id is null then
        raise exception 'there is no queue %', quote_literal(queue) using errcode = '42704',
            hint = format('Create it with POST /api/v1/configure and the body %s.', json_build_object('queue', queue));
    elsif target.encryption_enabled then
        raise exception 'the queue % is encrypted, and a push in SQL would leave its payload in the database as plain text',
            quote_literal(queue) using errcode = "lockstep".state_of_unsupported(), hint = 'Push over HTTP.';
    end if;
    -- consumers must go on, or nothing could be deleted
    if target.no_room is not null and coalesce(current_setting('lockstep.acked_queues', true), '') = '' then
        fault := target.no_room;
    elsif target.has_bound and heeds_backlog
        and strpos(coalesce(current_setting('lockstep.acked_queues', true), ''), '<' || target.id || '>') = 0 then
        select r.reason into fault from "lockstep".intake_refusal r where r.queue_id = target.id;
    end if;
    if fault is not null then
        raise exception '%', fault using errcode = 'LK003';
    end if;
    return target.id;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.ack(receipt text)
 RETURNS void
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'pg_catalog', 'pg_temp'
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
 SET jit TO 'off'
AS $function$
declare
    part text[] := case when ascii(receipt) <> ascii('{') and current_setting('citus.version', true) is null
        then string_to_array(receipt, '.') end;
    is_single boolean;
    nothing text;
begin
    begin
        is_single := "lockstep".is_receipt(part);
    exception when data_exception then
        null;
    end;
    nothing := case when is_single
        then "lockstep".complete_leased(part[1]::uuid, part[2]::bigint, array_to_string(part[6:], '.'), array[part[3]::bigint],
            array[part[4]::bigint])
        else "lockstep".ack_batch(receipt) end;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.ack_batch(receipt text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
declare
    receipts text[];
    part text[];
    lease text[];
    previous bigint[];
    offsets bigint[];
    is_whole boolean;
    nothing text;
begin
    if current_setting('citus.version', true) is not null then
        perform "lockstep".refuse_if_distributed();
    end if;
    if starts_with(receipt collate "C", '{') then
        begin
            receipts := receipt::text[];
        exception when data_exception then
            null;
        end;
        if cardinality(receipts) not between 1 and 1000 then
            raise exception 'a call acks 1 to 1000 receipts, not %', cardinality(receipts) using errcode = '22023';
        end if;
    end if;
    foreach receipt in array coalesce(receipts, array[receipt]) loop
        part := string_to_array(receipt, '.');
        -- those of one lease and partition that follow each other are completed together
        if lease is distinct from part[1:2] || part[6:] then
            if lease is not null and part is not null then
                nothing := "lockstep".complete_leased(lease[1]::uuid, lease[2]::bigint, array_to_string(lease[3:], '.'), previous, offsets);
                previous := null;
                offsets := null;
            end if;
            lease := part[1:2] || part[6:];
        end if;
        begin
            is_whole := "lockstep".is_receipt(part);
        exception when data_exception then
            is_whole := false;
        end;
        if is_whole is not true then
            raise exception 'this is not the whole receipt of a popped message' using errcode = '22023',
                hint = 'Pass the field receipt. For several, pass the text of an array: array[first, second]::text.';
        end if;
        previous := previous || part[3]::bigint;
        offsets := offsets || part[4]::bigint;
    end loop;
    nothing := "lockstep".complete_leased(lease[1]::uuid, lease[2]::bigint, array_to_string(lease[3:], '.'), previous, offsets);
end $function$;

CREATE OR REPLACE FUNCTION lockstep.ack_gate(queue text, consumer_group text)
 RETURNS bigint
 LANGUAGE sql
 IMMUTABLE
AS $function$
    select hashtextextended(coalesce(queue, '') collate "C",
        hashtextextended(('"lockstep".' || coalesce(consumer_group, '')) collate "C", 0))
$function$;

CREATE OR REPLACE FUNCTION lockstep.after_fault(after jsonb, queue text, headers jsonb)
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE
AS $function$
begin
    if jsonb_typeof(after) <> 'object' then
        return 'after must be an object';
    elsif after - array['bundle', 'queues', 'consumerGroup', 'waitForReplay'] <> '{}' then
        return 'after has the fields bundle, queues, consumerGroup and waitForReplay, and no other';
    elsif jsonb_typeof(after -> 'bundle') is distinct from 'string' or after ->> 'bundle' collate "C" !~ '^[A-Za-z0-9._:-]{1,128}$' then
        return 'the name of a bundle has 1 to 128 of A-Z a-z 0-9 . _ : -';
    elsif jsonb_typeof(after -> 'consumerGroup') not in ('string', 'null') then
        return 'after: consumerGroup must be a string';
    elsif jsonb_typeof(after -> 'waitForReplay') not in ('boolean', 'null') then
        return 'after: waitForReplay must be a boolean';
    elsif jsonb_typeof(after -> 'queues') is distinct from 'array' then
        return 'after: queues must be an array of names';
    elsif jsonb_array_length(after -> 'queues') not between 1 and 16 then
        return 'a bundle has 1 to 16 queues';
    elsif exists (select from jsonb_array_elements(after -> 'queues') q (name)
                  where jsonb_typeof(q.name) <> 'string' or q.name = '""'
                      or octet_length(q.name #>> '{}') + coalesce(octet_length(after ->> 'consumerGroup'), 0) > 411) then
        return 'after: each queue is a name that takes at most 411 bytes together with the group';
    elsif headers ?| array['lockstep-outcome', 'lockstep-dead'] then
        return 'the server sets the headers lockstep-outcome and lockstep-dead of a timer with after';
    elsif headers -> 'lockstep-bundle' = after -> 'bundle' and after -> 'queues' ? queue then
        return 'the timer would be a member of the bundle that it waits for';
    end if;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.append_message(in_queue bigint, in_place tid, in_version xid, in_partition text, in_id_end bigint, in_transaction_id text, in_payload text, in_bytes bigint, in_trace_id uuid, in_producer_sub text, in_trace_context text, in_headers text, in_priority bigint, in_expires_at timestamp with time zone, OUT partition_id bigint, OUT message_offset bigint, OUT was_empty boolean, OUT created_micros bigint)
 RETURNS record
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
#variable_conflict use_variable
declare
    place tid;
    first_offset bigint;
    swept_end bigint;
    has_delayed boolean;
    instant timestamptz;
    id uuid;
begin
    perform from "lockstep".queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue;
    if not found then
        return;
    end if;
    -- not by its place: PostgreSQL would lock a newer version and not return it, and the line would wait for this transaction
    select p.ctid, p.id, p.next_offset, p.log_start, p.swept_end, p.has_delayed, p.last_created_at
    into place, partition_id, message_offset, first_offset, swept_end, has_delayed, instant
    from "lockstep".partition p
    where p.queue_id = in_queue and p.name = in_partition
        and p.era >= (select v.era from "lockstep".partition v where v.queue_id = in_queue and v.name = in_partition order by v.era desc limit 1)
    order by p.era desc limit 1
    for no key update skip locked;
    if not found then
        perform pg_advisory_xact_lock(hashtextextended('"lockstep".partition', v.id))
        from (select v.id from "lockstep".partition v where v.queue_id = in_queue and v.name = in_partition order by v.era desc limit 1) v;
        if found then
            select p.ctid, p.id, p.next_offset, p.log_start, p.swept_end, p.has_delayed, p.last_created_at
            into place, partition_id, message_offset, first_offset, swept_end, has_delayed, instant
            from "lockstep".partition p where p.queue_id = in_queue and p.name = in_partition order by p.era desc limit 1
            for no key update;
        else
            -- inserts nothing if another transaction has created it meanwhile
            insert into "lockstep".partition as p (queue_id, name, next_offset, last_created_at, largest_message)
            values (in_queue, in_partition, 1, clock_timestamp(), in_bytes)
            returning p.id, 0, 0, p.last_created_at into partition_id, message_offset, first_offset, instant;
        end if;
        if not found then
            return;
        end if;
    end if;
    if place is not null then
        if in_transaction_id is not null then
            perform from "lockstep".message m
            where m.partition_id + 0 = partition_id and left(m.transaction_id, 11) collate "C" = left(in_transaction_id, 11)
                and hashtext(m.transaction_id) = hashtext(in_transaction_id);
            if not found and first_offset + swept_end > 0 then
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
    end if;
    was_empty := message_offset = first_offset;
    created_micros := (extract(epoch from instant) * 1000000)::bigint;
    id := encode(int8send(created_micros / 1000 * 65536 + 28672 + created_micros % 1000) || int8send(in_id_end), 'hex')::uuid;
    insert into "lockstep".message (partition_id, message_offset, created_at, message_id, transaction_id, payload, trace_id, producer_sub,
        trace_context, headers, priority, expires_at)
    values (partition_id, message_offset, instant, id, coalesce(in_transaction_id, id::text), in_payload, in_trace_id, in_producer_sub,
        in_trace_context, in_headers, in_priority, in_expires_at);
end $function$;

CREATE OR REPLACE FUNCTION lockstep.archive_message(partition bigint, place bigint, settled_by text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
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
end $function$;

CREATE OR REPLACE FUNCTION lockstep.bundle_of(headers text)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
    select left(split_part(split_part(replace(headers, '": "', '":"'), '"lockstep-bundle":"', 2), '"', 1), 129)
$function$;

CREATE OR REPLACE FUNCTION lockstep.cancel_timer(queue text, timer_key text)
 RETURNS boolean
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'pg_catalog', 'pg_temp'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
#variable_conflict use_variable
begin
    if current_setting('citus.version', true) is not null then
        perform "lockstep".refuse_if_distributed();
    end if;
    if coalesce(queue, '') = '' or coalesce(timer_key, '') = '' then
        raise exception 'queue and timer_key are required' using errcode = '22023';
    end if;
    perform "lockstep".require_right('write-only', queue);
    delete from "lockstep".timer t
    where t.tenant = '00000000-0000-0000-0000-000000000001' and t.queue_name = queue and t.timer_key = timer_key;
    return found;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.claim_idempotency_keys(owner uuid, keys text[], waits boolean)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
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
end $function$;

CREATE OR REPLACE FUNCTION lockstep.close_ack_gate(queue text, consumer_group text)
 RETURNS void
 LANGUAGE plpgsql
 SET lock_timeout TO '900ms'
AS $function$
declare
    gate bigint := "lockstep".ack_gate(queue, consumer_group);
    deadline timestamptz := clock_timestamp() + interval '20 s';
    earlier text[];
begin
    while not pg_try_advisory_xact_lock(gate) loop
        -- whoever waits in line makes later acks wait too, so this outlasts the open ones outside it
        earlier := null;
        loop
            earlier := array(select l.virtualtransaction from pg_locks l
                where l.locktype = 'advisory' and l.objsubid = 1 and (l.classid::bigint << 32 | l.objid::bigint) = gate and l.granted
                    and l.database = (select d.oid from pg_database d where d.datname = current_database())
                    and l.pid is distinct from pg_backend_pid() and (earlier is null or l.virtualtransaction = any (earlier)));
            exit when earlier = '{}';
            if clock_timestamp() > deadline then
                raise exception 'transactions that have acked in SQL are still open' using errcode = '55P03';
            end if;
            perform pg_sleep(0.05);
        end loop;
        -- busy consumers always have one open
        begin
            perform pg_advisory_xact_lock(gate);
        exception when lock_not_available then
            null;
        end;
    end loop;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.close_open_message(in_partition bigint, in_group text, in_offset bigint, in_lease uuid)
 RETURNS boolean
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
begin
    delete from "lockstep".open_message o
    where o.partition_id = in_partition and o.consumer_group = in_group and o.message_offset = in_offset and o.lease_id = in_lease;
    return found;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.complete_in_order(token uuid, in_partition bigint, in_group text, previous bigint[], offsets bigint[])
 RETURNS integer
 LANGUAGE plpgsql
AS $function$
declare
    held record;
    keeps_lease boolean;
    settled int := 0;
begin
    select c.ctid as place, c.xmin as writer, c.committed, c.total_consumed, c.attempt_offset, c.lease_start, c.lease_end, c.lease_until,
        c.lease_matches
    into held
    from "lockstep".cursor c
    where c.partition_id = in_partition and c.consumer_group = in_group and c.lease_id = token
    order by c.era desc limit 1
    for update;
    if (held.lease_until > clock_timestamp()) is not true then
        if held.lease_until is null then
            return null;
        -- After an earlier ack of this transaction, nobody could extend the lease or take it over. A writer that is still running and
        -- whose row is visible is a subtransaction of this one.
        elsif held.writer <> pg_current_xact_id()::xid and not "lockstep".is_held_by(held.writer) then
            return 0;
        end if;
    end if;
    for i in 1..cardinality(offsets) loop
        exit when offsets[i] <= held.committed or offsets[i] > held.lease_end;
        -- a later ack must not settle a message whose own transaction has rolled back
        if held.committed < previous[i] then
            raise exception 'an earlier message of the lease is not settled' using errcode = 'LK004',
                hint = 'Ack the messages of an ordered partition in their order.';
        end if;
        keeps_lease := offsets[i] < held.lease_end;
        held.total_consumed := held.total_consumed + case when cardinality(held.lease_matches) > 0
            then greatest(0, held.lease_start - held.committed) + (offsets[i] > held.lease_start)::int
            else offsets[i] - held.committed end;
        -- with a filter, up to just before the next match
        held.committed := coalesce(held.lease_matches[array_position(held.lease_matches, offsets[i]) + 1] - 1, offsets[i]);
        held.attempt_offset := case when keeps_lease then held.committed + 1 else held.attempt_offset end;
        settled := i;
    end loop;
    if settled = cardinality(offsets) then
        if keeps_lease then
            update "lockstep".cursor c
            set committed = held.committed, total_consumed = held.total_consumed, attempt_offset = held.attempt_offset,
                last_consumed_at = statement_timestamp(), not_before = null
            where c.ctid = held.place;
        else
            update "lockstep".cursor c
            set committed = held.committed, total_consumed = held.total_consumed, attempt_offset = held.attempt_offset,
                last_consumed_at = statement_timestamp(), not_before = null, retries_used = 0,
                released_lease_id = token, released_from = c.lease_start, released_to = c.lease_end,
                lease_id = null, lease_start = null, lease_end = null, lease_until = null
            where c.ctid = held.place;
        end if;
        if not found then
            raise exception 'the cursor has changed under its lock' using errcode = '40001';
        end if;
    end if;
    return settled;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.complete_leased(token uuid, in_partition bigint, in_group text, previous bigint[], offsets bigint[])
 RETURNS void
 LANGUAGE plpgsql
AS $function$
declare
    in_queue bigint;
    settled int;
    message bigint;
    is_live boolean;
    acked text;
begin
    select q.id, pg_advisory_xact_lock_shared("lockstep".ack_gate(q.name, null)),
        pg_advisory_xact_lock_shared("lockstep".ack_gate(null, in_group)), pg_advisory_xact_lock_shared("lockstep".ack_gate(q.name, in_group))
    into in_queue
    from "lockstep".queue q
    where q.id = (select p.queue_id from "lockstep".partition p where p.id = in_partition order by p.era desc limit 1)
        -- with =, a plan that was made for few queues could read all those of the tenant
        and q.tenant is not distinct from '00000000-0000-0000-0000-000000000001';
    -- a token of version 7 was given for open messages; any other goes to them if its queue becomes a work queue
    settled := case when not found then 0
        when get_byte(uuid_send(token), 6) >> 4 <> 7 then "lockstep".complete_in_order(token, in_partition, in_group, previous, offsets) end;
    if settled is null then
        foreach message in array offsets loop
            -- The clock is read once the row is locked. From here on the lock keeps the message, whatever the lease says.
            delete from "lockstep".open_message o
            where o.partition_id = in_partition and o.consumer_group = in_group and o.message_offset = message and o.lease_id = token
            returning o.due_at > clock_timestamp() into is_live;
            if is_live is not true then
                perform "lockstep".refuse_lost_lease(in_partition, message);
            end if;
        end loop;
    elsif settled < cardinality(offsets) then
        perform "lockstep".refuse_lost_lease(in_partition, offsets[settled + 1]);
    end if;
    -- by this row a node counts the acks that have committed, and wakes waiting pops
    insert into "lockstep".intake (queue_id, acked_partition, acked_group, acks)
    select in_queue, in_partition, in_group, cardinality(offsets) from "lockstep".intake_limit l where l.public_consumes;
    if not found then
        -- Only now, because the error names the queue: a receipt that is made up must not get that far. The error undoes the ack.
        perform "lockstep".require_right('consume', (select q.name from "lockstep".queue q where q.id = in_queue));
        insert into "lockstep".intake (queue_id, acked_partition, acked_group, acks)
        values (in_queue, in_partition, in_group, cardinality(offsets));
    end if;
    acked := set_config('lockstep.acked_queues',
        concat(replace(current_setting('lockstep.acked_queues', true), concat('<', in_queue, '>'), ''), '<', in_queue, '>'), true);
end $function$;

CREATE OR REPLACE FUNCTION lockstep.count_change()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    new.changes := old.changes + 1;
    new.era := new.changes / 32;
    return new;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.create_partitions(owner uuid, queues text[], names text[])
 RETURNS void
 LANGUAGE plpgsql
AS $function$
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
end $function$;

CREATE OR REPLACE FUNCTION lockstep.drop_open_messages()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    delete from "lockstep".open_message o where o.partition_id = old.partition_id and o.consumer_group = old.consumer_group;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.end_guard()
 RETURNS void
 LANGUAGE plpgsql
AS $function$
declare
    guard refcursor := 'lockstep_guard';
begin
    close guard;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.estimated_rows(counted regclass)
 RETURNS bigint
 LANGUAGE sql
 STABLE
AS $function$ select reltuples::bigint from pg_class where oid = counted $function$;

CREATE OR REPLACE FUNCTION lockstep.first_offset_since(partition bigint, log_start bigint, next_offset bigint, instant timestamp with time zone)
 RETURNS bigint
 LANGUAGE plpgsql
 STABLE
AS $function$
declare
    low bigint := log_start;
    high bigint := next_offset;
    best bigint := greatest(log_start, next_offset);
    middle bigint;
    place bigint;
    created timestamptz;
begin
    while low < high loop
        middle := low + (high - low) / 2;
        select m.message_offset, m.created_at into place, created from "lockstep".message m
        where m.partition_id = partition and m.message_offset >= middle and m.message_offset < high
        order by m.message_offset limit 1;
        if created < instant then
            low := place + 1;
        else
            best := coalesce(place, best);
            high := middle;
        end if;
    end loop;
    return best;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.free_cursor_key()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    delete from "lockstep".cursor_key k where k.partition_id = old.partition_id and k.consumer_group = old.consumer_group;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.free_partition_key()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    delete from "lockstep".partition_key k where k.queue_id = old.queue_id and k.name = old.name;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.free_partition_number()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    delete from "lockstep".partition_number n where n.id = old.id;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.grant_queue(permission text, pattern text, grantee text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
begin
    perform "lockstep".set_right(permission, pattern, grantee, true);
    if strpos(left(pattern, -1), '*') > 0 then
        raise warning 'a * is special only at the end of a pattern; elsewhere in % it matches only a *', quote_literal(pattern);
    end if;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.inherit_encryption()
 RETURNS trigger
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
AS $function$
begin
    if new.encryption_enabled then
        insert into "lockstep".encrypted_queue (tenant, name) values (new.tenant, new.name) on conflict do nothing;
        return null;
    end if;
    update "lockstep".encrypted_queue e set inherited_at = transaction_timestamp() where e.tenant = new.tenant and e.name = new.name;
    if found then
        update "lockstep".queue q set encryption_enabled = true where q.id = new.id;
    end if;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.is_held_by(holder xid)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
declare
    near bigint := pg_snapshot_xmax(pg_current_snapshot())::text;
    whole xid8 := greatest(0, near + (holder::text::bigint - near)::bit(32)::int)::text;
begin
    return whole is distinct from pg_current_xact_id_if_assigned() and pg_xact_status(whole) is not distinct from 'in progress';
exception when invalid_parameter_value then
    return false;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.is_held_by_another(holder xid)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
begin
    if not "lockstep".is_held_by(holder) then
        return false;
    elsif pg_current_xact_id_if_assigned() is null then
        return true;
    end if;
    return not exists (select from pg_catalog.pg_locks l where l.transactionid = holder and l.pid = pg_backend_pid());
end $function$;

CREATE OR REPLACE FUNCTION lockstep.is_plain_push(queue text, body text, partition text, transaction_id text)
 RETURNS boolean
 LANGUAGE sql
 STABLE
AS $function$
    select queue <> '' and octet_length(body) between 2 and 1994 and strpos(body, E'\\u') = 0
        and octet_length(concat(queue, partition, transaction_id)) <= 404
$function$;

CREATE OR REPLACE FUNCTION lockstep.is_receipt(part text[])
 RETURNS boolean
 LANGUAGE sql
 STABLE
AS $function$
    select part[6] is not null and part[1]::uuid is not null
        and part[5]::bigint = (7 * (part[2]::bigint % 9973) + 11 * ((part[3]::bigint + 1) % 9973) + 13 * (part[4]::bigint % 9973)
            + octet_length(array_to_string(part[6:], '.'))) % 9973
$function$;

CREATE OR REPLACE FUNCTION lockstep.keep_partition(partition bigint)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
begin
    perform from "lockstep".partition p where p.id = partition order by p.era desc limit 1 for key share;
    return found;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.lock_for_migration(name regclass)
 RETURNS void
 LANGUAGE plpgsql
 SET lock_timeout TO '2min'
AS $function$
begin
    -- stops no writer, and makes an autovacuum give way
    execute format('lock table %s in share update exclusive mode', name);
    set local lock_timeout = '200ms';
    for attempt in 1..120 loop
        begin
            execute format('lock table %s', name);
            return;
        exception when lock_not_available then
            perform pg_sleep(0.8);
        end;
    end loop;
    raise exception 'a transaction has used the table % for two minutes', name using errcode = '55P03',
        hint = 'End that transaction, and start the server again.';
end $function$;

CREATE OR REPLACE FUNCTION lockstep.measure_claim(in_partition bigint, first bigint, messages bigint, per_message bigint, max_bytes bigint)
 RETURNS bigint[]
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
AS $function$
declare
    stop constant bigint := first + least(messages, max_bytes / per_message);
    fitting bigint;
    bytes bigint;
begin
    select count(*), count(*) * per_message
        + coalesce(sum(octet_length(m.payload) + octet_length(m.transaction_id) + coalesce(octet_length(m.headers), 0)), 0)
    into fitting, bytes
    from "lockstep".message m where m.partition_id = in_partition and m.message_offset >= first and m.message_offset < stop;
    -- a running sum takes twice as long, and usually all fit
    if bytes > max_bytes then
        select count(*), coalesce(max(n.total), 0) into fitting, bytes
        from (select sum(octet_length(m.payload) + octet_length(m.transaction_id) + coalesce(octet_length(m.headers), 0) + per_message)
                  over (order by m.message_offset) as total
              from "lockstep".message m where m.partition_id = in_partition and m.message_offset >= first and m.message_offset < stop) n
        where n.total <= max_bytes;
    end if;
    return array[fitting, bytes];
end $function$;

CREATE OR REPLACE FUNCTION lockstep.merge_encrypted_queue()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    insert into "lockstep".encrypted_queue (tenant, name, inherited_at) values (new.tenant, new.name, new.inherited_at) on conflict do nothing;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.missing_indexes(OUT name text, OUT of_table regclass, OUT definition text)
 RETURNS SETOF record
 LANGUAGE sql
 STABLE
AS $function$
    select w.name, ('"lockstep".' || w.of_table)::regclass, w.definition
    from (select 'timer_waiting', 'timer', '((message_id::text collate "C")) where waits_for is not null'
          union all
          select t.name || '_bundle', t.name,
              '(("lockstep".bundle_of(headers) collate "C")' || t.rest || ') where strpos(headers, ''"lockstep-bundle"'') > 0'
          from (values ('timer', ''), ('delayed_message', ''), ('dead_letter', ''), ('message', ', (-partition_id), (-message_offset)'))
              as t (name, rest)) as w (name, of_table, definition)
    where not exists (select from pg_index i where i.indexrelid = to_regclass('"lockstep".' || w.name) and i.indisvalid)
$function$;

CREATE OR REPLACE FUNCTION lockstep.missing_optional_indexes(OUT name text, OUT of_table regclass, OUT definition text)
 RETURNS SETOF record
 LANGUAGE sql
 STABLE
AS $function$
    select w.name, ('"lockstep".' || w.of_table)::regclass, w.definition
    from (values
        ('timer_awaited_bundle', 'timer', '(((waits_for ->> ''bundle'') collate "C")) where waits_for ->> ''bundle'' is not null'),
        ('buffered_message_bundle', 'buffered_message',
            '(("lockstep".bundle_of(headers) collate "C")) where strpos(headers, ''"lockstep-bundle"'') > 0'),
        ('intake_bundle', 'intake',
            '((coalesce(left(options #>> ''{headers,lockstep-bundle}'', 129), "lockstep".bundle_of(headers)) collate "C"),'
            ' (-queue_id), (-id)) where options #>> ''{headers,lockstep-bundle}'' is not null'
            ' or strpos(headers, ''"lockstep-bundle"'') > 0'),
        ('message_not_for_all', 'message', '(partition_id, message_offset) where only_group is not null'),
        ('message_replay', 'message', '((-partition_id), hashtext(replay_of)) where replay_of is not null'),
        ('dead_letter_replay', 'dead_letter', '((-partition_id), hashtext(replay_of)) where replay_of is not null'),
        ('message_priority', 'message', '((-partition_id), (priority + 0), (message_offset + 0)) where priority >= 0')
        ) as w (name, of_table, definition)
    where not exists (select from pg_index i where i.indexrelid = to_regclass('"lockstep".' || w.name) and i.indisvalid)
$function$;

CREATE OR REPLACE FUNCTION lockstep.not_for_group(in_partition bigint, in_group text, first bigint, messages bigint, ahead bigint)
 RETURNS bigint[]
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
AS $function$
declare
    offsets bigint[];
begin
    offsets := array(
        select m.message_offset from "lockstep".message m
        where m.partition_id = in_partition and m.message_offset >= first and m.message_offset < first + least(messages, ahead)
            and m.only_group <> in_group
        order by m.message_offset);
    if offsets[1] = first and messages < ahead then
        return "lockstep".not_for_group(in_partition, in_group, first, ahead, ahead);
    end if;
    return offsets;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.options_fault(options jsonb, max_headers bigint, max_header_bytes bigint)
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE
AS $function$
declare
    field record;
    header record;
    least_value bigint;
    most_value bigint;
    headers bigint := 0;
    bytes bigint := 2;
begin
    if jsonb_typeof(options) <> 'object' then
        return 'options must be an object';
    end if;
    for field in select key, value from jsonb_each(options) loop
        if field.key not in ('headers', 'delayMs', 'priority', 'ttlMs', 'traceparent') then
            return format('%L is no option; there are headers, delayMs, priority, ttlMs and traceparent', left(field.key, 100));
        elsif field.value = 'null' then
            continue;
        elsif field.key = 'traceparent' then
            if jsonb_typeof(field.value) <> 'string' or octet_length(field.value #>> '{}') > 512 then
                return 'traceparent must be a string of at most 512 bytes';
            end if;
        elsif field.key = 'headers' then
            if jsonb_typeof(field.value) <> 'object' then
                return 'headers must be an object whose values are strings';
            end if;
            for header in select key, value from jsonb_each(field.value) loop
                if header.key collate "C" !~ '^[a-z0-9._-]{1,64}$' or starts_with(header.key, 'queen-') then
                    return format('headers: the name %L must match [a-z0-9._-]{1,64} and not begin with queen-', left(header.key, 100));
                elsif jsonb_typeof(header.value) <> 'string' then
                    return format('headers: the value of %L must be a string', header.key);
                end if;
                headers := headers + 1;
                bytes := bytes + 3 + length(header.key) + octet_length(header.value #>> '{}');
            end loop;
            if headers > max_headers then
                return format('a message has at most %s headers, not %s', max_headers, headers);
            elsif bytes > max_header_bytes then
                return format('the headers of a message have at most %s bytes, not %s', max_header_bytes, bytes);
            end if;
        else
            least_value := (field.key = 'ttlMs')::int;
            most_value := case field.key when 'priority' then 9 when 'delayMs' then 1577923200000 else 9007199254740 end;
            if not (case when jsonb_typeof(field.value) = 'number'
                    then field.value::numeric between least_value and most_value and field.value::numeric % 1 = 0
                        and scale(field.value::numeric) <= 30
                    else false end) then
                return format('%s must be an integer from %s to %s%s', field.key, least_value, most_value,
                    case field.key when 'delayMs' then '; it counts from now, not from 1970' end);
            end if;
        end if;
    end loop;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.payload_fault(payload text)
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE
AS $function$
declare
    -- without escaped backslashes and quotes
    plain text := replace(replace(payload, E'\\\\', '_'), E'\\"', '_');
begin
    if strpos(plain, E'\\u') > 0 and regexp_replace(plain, E'\\\\ud[89ab]..\\\\ud[c-f]..', '_', 'gi') ~* E'\\\\ud[89a-f]' then
        return 'the payload holds half of a surrogate pair, which is no Unicode text';
    end if;
    if octet_length(plain) - octet_length(replace(replace(plain, '[', ''), '{', '')) > 997 then
        if (select max(depth) > 997 from (
                select sum(case when bracket in ('[', '{') then 1 else -1 end) over (order by place) as depth
                from string_to_table(regexp_replace(plain, '"[^"]*"|[^][{}"]+', '', 'g'), null) with ordinality as b (bracket, place)) d)
        then
            return 'the payload nests more than 997 levels of arrays and objects';
        end if;
    end if;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.payload_text(payload anyelement)
 RETURNS text
 LANGUAGE plpgsql
 STABLE
AS $function$
declare
    body text := case when num_nulls(payload) = 0 then format('%s', payload) end;
begin
    if body in ('t', 'f') then
        if (select t.typcategory = 'B' from pg_type t where t.oid = pg_typeof(payload)) then
            return body::boolean::text;
        end if;
    end if;
    return body;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.push(queue text, payload anycompatible, partition text DEFAULT NULL::text, transaction_id text DEFAULT NULL::text, options jsonb DEFAULT NULL::jsonb)
 RETURNS void
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'pg_catalog', 'pg_temp'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
#variable_conflict use_variable
declare
    -- Like payload_text, concat runs no cast of the caller's. The two differ only for null and for booleans.
    body text := case when queue is not null then concat(payload) end;
    queue_id bigint;
begin
    if "lockstep".is_plain_push(queue, body, partition, transaction_id) and current_setting('citus.version', true) is null then
        insert into "lockstep".intake (queue_id, partition_name, transaction_id, payload, options, producer)
        select id, coalesce(nullif(partition, ''), 'Default'), nullif(transaction_id, ''), body, options, session_user
        from "lockstep".queue_for_plain_push(queue, options) id;
        -- the cast raises the error for a payload that is no JSON
        if found and body::json is not null then
            return;
        end if;
    elsif body is null or octet_length(body) < 2 then
        if queue is null and pg_typeof(payload) = 'text[]'::regtype then
            if array_ndims(payload) = 2 and array_length(payload, 1) = 5 then
                if current_setting('citus.version', true) is not null then
                    perform "lockstep".refuse_if_distributed();
                end if;
                body := "lockstep".push_batch(payload);
                return;
            end if;
        end if;
        body := "lockstep".payload_text(payload);
    end if;
    partition := coalesce(nullif(partition, ''), 'Default');
    queue_id := "lockstep".accepting_queue(queue, body, partition, transaction_id, options, true);
    insert into "lockstep".intake (queue_id, partition_name, transaction_id, payload, options, producer)
    values (queue_id, partition, nullif(transaction_id, ''), body, nullif(options, 'null'), session_user);
end $function$;

CREATE OR REPLACE FUNCTION lockstep.push_batch(batch text[])
 RETURNS void
 LANGUAGE plpgsql
AS $function$
begin
    insert into "lockstep".intake (queue_id, partition_name, transaction_id, payload, options, producer)
    select coalesce(
            -- one look-up serves all that are like the first
            case when a.queue = batch[1][1] and a.options is not distinct from batch[5][1]::jsonb
                    and "lockstep".is_plain_push(a.queue, a.body, a.partition, a.transaction_id)
                then (select id from "lockstep".queue_for_plain_push(batch[1][1], batch[5][1]::jsonb) id) end,
            "lockstep".accepting_queue(a.queue, a.body, a.partition, a.transaction_id, a.options, true)),
        a.partition, a.transaction_id, a.body::json::text, nullif(a.options, 'null'), session_user
    from (select batch[1][i], batch[2][i], coalesce(nullif(batch[3][i], ''), 'Default'), nullif(batch[4][i], ''), batch[5][i]::jsonb
          from generate_subscripts(batch, 2) i offset 0) a (queue, body, partition, transaction_id, options);
end $function$;

CREATE OR REPLACE FUNCTION lockstep.queue_for_plain_push(queue text, options jsonb)
 RETURNS SETOF bigint
 LANGUAGE sql
 STABLE
AS $function$
    select q.id from "lockstep".queue q
    where q.tenant = '00000000-0000-0000-0000-000000000001' and q.name = queue and not q.encryption_enabled
        and (q.xmax = '0' or current_setting('transaction_isolation') = 'read committed')
        and not exists (select from "lockstep".intake_refusal)
        and (select (l.public_writes or "lockstep".require_right('write-only', queue) is not null) and l.payload_bytes >= 1994
                 and (options is null or "lockstep".options_fault(options, l.headers, l.header_bytes) is null)
             from "lockstep".intake_limit l)
$function$;

CREATE OR REPLACE FUNCTION lockstep.queue_has_version(in_queue bigint, in_place tid, in_version xid)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
AS $function$
begin
    perform from "lockstep".queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue;
    return found;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.record_encryption()
 RETURNS trigger
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
AS $function$
begin
    if new.encryption_enabled then
        insert into "lockstep".encrypted_queue (tenant, name) values (new.tenant, new.name) on conflict do nothing;
    else
        delete from "lockstep".encrypted_queue e
        where e.tenant = new.tenant and e.name = new.name and e.inherited_at is distinct from transaction_timestamp();
        new.encryption_enabled := exists (select from "lockstep".encrypted_queue e where e.tenant = new.tenant and e.name = new.name);
    end if;
    return new;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.refresh_rights()
 RETURNS text[]
 LANGUAGE plpgsql
AS $function$
declare
    stale "lockstep".role_right[];
begin
    -- the workers of Citus have other ids
    begin
        perform "lockstep".refuse_if_distributed() where current_setting('citus.version', true) is not null;
    exception when feature_not_supported then
        return '{}';
    end;
    if not exists (select from "lockstep".role_right r where "lockstep".role_name(r.role_id) is distinct from r.role_name) then
        return '{}';
    end if;
    lock table "lockstep".role_right in share row exclusive mode;
    -- not an update, because two roles may have swapped their names
    with gone as (delete from "lockstep".role_right r where "lockstep".role_name(r.role_id) is distinct from r.role_name returning r)
    select array_agg(gone.r) into stale from gone;
    insert into "lockstep".role_right (permission, pattern, role_name)
    select s.permission, s.pattern, "lockstep".role_name(s.role_id) from unnest(stale) s where "lockstep".role_name(s.role_id) is not null
    on conflict do nothing;
    return array(select distinct s.role_name from unnest(stale) s where "lockstep".role_name(s.role_id) is null order by 1);
end $function$;

CREATE OR REPLACE FUNCTION lockstep.refuse_commit()
 RETURNS void
 LANGUAGE plpgsql
AS $function$
begin
    raise exception 'a transaction that holds a message is committed by its worker alone' using errcode = '2D000';
end $function$;

CREATE OR REPLACE FUNCTION lockstep.refuse_if_distributed()
 RETURNS void
 LANGUAGE plpgsql
AS $function$
begin
    if exists (select from pg_trigger t where t.tgrelid = '"lockstep".intake'::regclass and t.tgfoid::regproc::text like '%citus%') then
        raise exception 'the SQL functions of Lockstep do not work in a schema that Citus distributes'
            using errcode = "lockstep".state_of_unsupported();
    end if;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.refuse_lost_lease(in_partition bigint, in_offset bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
begin
    raise exception 'the lease is lost or has expired, or the message is settled' using errcode = 'LK002',
        detail = format('It is the message at the offset %s of the partition %s.', in_offset, in_partition);
end $function$;

CREATE OR REPLACE FUNCTION lockstep.refuse_plain_payload()
 RETURNS trigger
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
AS $function$
begin
    if exists (select from "lockstep".encrypted_queue e where e.tenant = new.tenant and e.name = new.queue_name) then
        if not exists (select from "lockstep".queue q where q.tenant = new.tenant and q.name = new.queue_name) then
            raise exception 'the deleted queue % was encrypted, and this payload is not', quote_literal(new.queue_name)
                using errcode = '40001', hint = 'Create the queue, or upgrade this node.';
        end if;
    end if;
    return new;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.refuse_unsettled_claim()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    if (select c.lease_until from "lockstep".cursor c where c.partition_id = new.partition_id and c.consumer_group = new.consumer_group
            order by c.era desc limit 1) = 'infinity' then
        raise exception 'a transaction that holds a message is committed by its worker alone' using errcode = '2D000';
    end if;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.renew_lease(partition bigint, owner text, token uuid, seconds bigint)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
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
end $function$;

CREATE OR REPLACE FUNCTION lockstep.replace_intake_limit()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    delete from "lockstep".intake_limit where id = new.id;
    return new;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.replace_switch()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    delete from "lockstep".system_switch where name = new.name;
    return new;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.require_right(permission text, queue text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
#variable_conflict use_variable
begin
    if exists (select from "lockstep".intake_limit l
               where l.id and case permission when 'consume' then l.public_consumes else l.public_writes end)
        or pg_has_role(session_user, current_user, 'usage') then
        return;
    end if;
    -- -1 stands for the name, and the other numbers for its prefixes. With constant bounds PostgreSQL keeps one plan for all names.
    if not exists (select from (select generate_series(-1, 411) as length) p
                   cross join lateral (
                       select r.role_id from "lockstep".role_right r
                       where r.permission = permission
                           and r.pattern = case when p.length < 0 then queue else left(queue, p.length) || '*' end offset 0) r
                   where p.length <= octet_length(queue) and (r.role_id = 0 or pg_has_role(session_user, r.role_id, 'usage'))) then
        raise exception 'the database role % lacks the right % on the queue %', quote_literal(session_user), permission,
            quote_literal(left(queue, 411)) using errcode = '42501', hint = 'Lockstep''s database user gives it with grant_queue.';
    end if;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.require_rows(expected bigint, changed bigint)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
begin
    if changed < expected then
        raise exception 'another transaction created a row meanwhile' using errcode = '40001';
    end if;
    return true;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.retention_age(enabled boolean, retention bigint, completed bigint, waiting bigint)
 RETURNS interval
 LANGUAGE sql
 IMMUTABLE
AS $function$
    select make_interval(secs => least(
        case when waiting > 0 then least(waiting, 3155760000) end,
        case when enabled and retention > 0 then least(retention, 3155760000) end,
        case when enabled and completed > 0 then least(completed, 3155760000) end))
$function$;

CREATE OR REPLACE FUNCTION lockstep.revoke_queue(permission text, pattern text, grantee text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
begin
    if not "lockstep".set_right(permission, pattern, grantee, false) then
        raise warning 'nothing is revoked: % was not given % on %', quote_literal(grantee), permission, quote_literal(pattern)
            using errcode = '01006', hint = 'Name a row of the view queue_rights.';
    end if;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.role_id(name text)
 RETURNS oid
 LANGUAGE plpgsql
 IMMUTABLE
AS $function$
begin
    return case when name = 'public' then 0 else pg_catalog.to_regrole(pg_catalog.quote_ident(name))::oid end;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.role_name(id oid)
 RETURNS text
 LANGUAGE sql
 STABLE
AS $function$
    select case when id = 0 then 'public' else (select r.rolname::text from pg_catalog.pg_roles r where r.oid = id) end
$function$;

CREATE OR REPLACE FUNCTION lockstep.set_right(permission text, pattern text, grantee text, is_granted boolean)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
#variable_conflict use_variable
begin
    if current_setting('citus.version', true) is not null then
        perform "lockstep".refuse_if_distributed();
    end if;
    if coalesce(permission, '') not in ('write-only', 'consume') then
        raise exception 'the right is write-only or consume, not %', quote_nullable(left(permission, 100)) using errcode = '22023';
    elsif coalesce(pattern, '') = '' or octet_length(pattern) - (right(pattern, 1) = '*')::int > 411 then
        raise exception 'the pattern is the name of a queue, or a prefix and *; either has at most 411 bytes' using errcode = '22023';
    elsif grantee is null or "lockstep".role_name("lockstep".role_id(grantee)) is distinct from grantee then
        raise exception 'there is no role %', quote_nullable(left(grantee, 100)) using errcode = '42704';
    end if;
    lock table "lockstep".role_right in share row exclusive mode;
    perform "lockstep".refresh_rights();
    if grantee = 'public' and pattern = '*' and permission = 'consume' then
        update "lockstep".intake_limit l set public_consumes = is_granted where l.public_consumes <> is_granted;
    elsif grantee = 'public' and pattern = '*' then
        update "lockstep".intake_limit l set public_writes = is_granted where l.public_writes <> is_granted;
    elsif is_granted then
        insert into "lockstep".role_right (permission, pattern, role_name) values (permission, pattern, grantee) on conflict do nothing;
    else
        delete from "lockstep".role_right r where r.permission = permission and r.pattern = pattern and r.role_name = grantee;
    end if;
    return found;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.set_timer(queue text, timer_key text, delay_ms bigint, payload anycompatible, partition text DEFAULT NULL::text, transaction_id text DEFAULT NULL::text, options jsonb DEFAULT NULL::jsonb)
 RETURNS void
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'pg_catalog', 'pg_temp'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
#variable_conflict use_variable
declare
    body text := "lockstep".payload_text(payload);
    given jsonb := coalesce(nullif(options, 'null'), '{}');
    after jsonb := nullif(given -> 'after', 'null');
    called_at timestamptz := clock_timestamp();
    deliver_at timestamptz := least(called_at + least(greatest(delay_ms, 0), 253402300800000)::float8 * interval '1 millisecond',
        '9999-12-31 23:59:59.999999+00');
    random_id text := replace(gen_random_uuid()::text, '-', '');
    -- of version 7, which begins with the time for which the message is planned
    message_id uuid := lpad(to_hex(floor(extract(epoch from deliver_at) * 1000)::bigint), 12, '0') || '7' || substr(random_id, 14);
    queue_id bigint;
    has_set_timer boolean := current_setting('lockstep.has_set_timer', true) is not distinct from 'yes';
    rounded_at timestamptz;
    is_repeat boolean;
    fault text := case
        when coalesce(timer_key, '') = '' then 'timer_key is required'
        when octet_length(timer_key) > 2048 then 'timer_key has more than 2048 bytes'
        when delay_ms is null then 'delay_ms is required'
        when partition = '' or transaction_id = '' then 'partition and transaction_id must not be empty; leave them out instead'
        when starts_with(partition collate "C", '{"') then 'the fifth argument is the partition; write options => before the options'
        when jsonb_typeof(given) <> 'object' then 'options must be an object'
        when given - array['headers', 'after', 'traceparent'] <> '{}' then 'a timer has the options headers, after and traceparent'
        when after is not null then "lockstep".after_fault(after, queue, given -> 'headers') end;
begin
    if fault is not null then
        raise exception '%', fault using errcode = '22023';
    end if;
    queue_id := "lockstep".accepting_queue(queue, body, coalesce(partition, 'Default'), transaction_id, given - 'after', false);
    if after is not null then
        perform "lockstep".require_right('consume', q.name) from jsonb_array_elements_text(after -> 'queues') q (name);
    end if;
    if exists (select from "lockstep".system_switch s where s.name = 'timers_schedule' and not s.is_on) then
        raise exception 'an operator has paused the setting of timers' using errcode = '55000';
    elsif after is not null or nullif(given -> 'headers', 'null') <> '{}' then
        if exists (select from "lockstep".system_switch s
                   where s.is_on and (s.name = 'older_nodes' or after is not null and s.name in ('format_3_nodes', 'format_4_nodes'))) then
            raise exception 'this timer cannot be set until all nodes are upgraded' using errcode = '55000';
        elsif after is not null and exists (select from "lockstep".missing_indexes()) then
            raise exception 'bundles cannot be used until a node has built their indexes' using errcode = '55000';
        end if;
    end if;
    if has_set_timer then
        -- each key has its own instants, so the index of due times finds neither other timers nor older versions of this one
        rounded_at := least(date_bin('100 ms', deliver_at, timestamptz 'epoch' + hashtext(timer_key) * interval '1 microsecond')
            + interval '100 ms', '9999-12-31 23:59:59.999999+00');
        if current_setting('lockstep.has_repeated_timer', true) = 'yes' then
            perform from "lockstep".timer t
            where t.due_at = rounded_at and t.updated_at >= transaction_timestamp() and not t.encrypted
                and (t.tenant, t.queue_name, t.timer_key, t.partition_name, t.transaction_id, t.payload, t.headers, t.producer_sub,
                     t.waits_for, t.trace_context)
                    is not distinct from
                    ('00000000-0000-0000-0000-000000000001', queue, timer_key, coalesce(partition, 'Default'),
                     coalesce(transaction_id, t.message_id::text), convert_to(body, 'UTF8'), nullif(given ->> 'headers', '{}'),
                     session_user::text, after, given ->> 'traceparent')
            for no key update;
            if found then
                return;
            end if;
        end if;
    end if;
    insert into "lockstep".timer as t (tenant, queue_name, timer_key, partition_name, deliver_at, due_at, transaction_id, message_id, payload,
        headers, producer_sub, waits_for, trace_context, created_at, updated_at)
    values ('00000000-0000-0000-0000-000000000001', queue, timer_key, coalesce(partition, 'Default'), deliver_at, deliver_at,
        coalesce(transaction_id, message_id::text), message_id, convert_to(body, 'UTF8'), nullif(given ->> 'headers', '{}'), session_user,
        after, given ->> 'traceparent', called_at, called_at)
    on conflict on constraint timer_pkey do update
    set partition_name = excluded.partition_name,
        (deliver_at, due_at) = (select a.instant, a.instant from (values (case
            when has_set_timer and t.updated_at >= transaction_timestamp()
                and (t.deliver_at - t.updated_at) - (deliver_at - called_at) between interval '0' and interval '100 ms'
            then rounded_at else deliver_at end)) a (instant)),
        transaction_id = excluded.transaction_id, message_id = excluded.message_id, payload = excluded.payload, encrypted = false,
        headers = excluded.headers, producer_sub = excluded.producer_sub, waits_for = excluded.waits_for,
        trace_context = excluded.trace_context, attempts = 0, last_error = null, updated_at = excluded.updated_at
    returning t.due_at = rounded_at into is_repeat;
    if is_repeat then
        fault := set_config('lockstep.has_repeated_timer', 'yes', true);
    end if;
    -- tells a node of the commit, which may come long after the timer's time
    if not has_set_timer then
        insert into "lockstep".intake (queue_id, pushed_at, acks) values (queue_id, called_at, 0);
        fault := set_config('lockstep.has_set_timer', 'yes', true);
    end if;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.skip_row()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$ begin return null; end $function$;

CREATE OR REPLACE FUNCTION lockstep.state_of_unsupported()
 RETURNS text
 LANGUAGE sql
AS $function$
    select case when starts_with(current_query(), '/* lockstep-client */') then 'LK005' else '0A000' end
$function$;

CREATE OR REPLACE FUNCTION lockstep.take_cursor_key()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    insert into "lockstep".cursor_key (partition_id, consumer_group) values (new.partition_id, new.consumer_group)
    on conflict (partition_id, consumer_group) do nothing;
    if found then
        return new;
    end if;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.take_next_message(in_queue bigint, in_place tid, in_version xid, in_partition bigint, in_group text, in_max_age_s bigint, OUT partition text, OUT next_offset bigint, OUT message_offset bigint, OUT message_id uuid, OUT transaction_id text, OUT payload text, OUT created_at timestamp with time zone, OUT encrypted boolean, OUT trace_id uuid, OUT producer_sub text, OUT trace_context text, OUT headers text)
 RETURNS record
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET enable_bitmapscan TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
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
    -- a statement of its own, so that it sees what was committed before the cursor was locked
    select p.name, p.next_offset, m.message_id, m.transaction_id, m.payload, m.created_at, m.encrypted, m.trace_id, m.producer_sub,
        m.trace_context, m.headers
    into partition, next_offset, message_id, transaction_id, payload, created_at, encrypted, trace_id, producer_sub, trace_context, headers
    from (select v.name, v.next_offset, v.queue_id, v.log_start from "lockstep".partition v where v.id = in_partition
          order by v.era desc limit 1) p
    cross join "lockstep".message m
    where p.queue_id = in_queue and p.log_start <= wanted
        and m.partition_id = in_partition and m.message_offset = wanted and m.only_group is null and m.expires_at is null
        and not exists (select from "lockstep".reservation r
                        where r.partition_id = in_partition and r.consumer_group = in_group and r.until > statement_timestamp())
        and exists (select from "lockstep".queue q where q.ctid = in_place and q.xmin = in_version and q.id = in_queue)
        and (in_group = '__QUEUE_MODE__' or exists (
            select from "lockstep".consumer_group g
            where g.queue_id = in_queue and g.name = in_group and not g.conflation and g.message_filter is null));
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
end $function$;

CREATE OR REPLACE FUNCTION lockstep.take_partition_key()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    insert into "lockstep".partition_key (queue_id, name) values (new.queue_id, new.name) on conflict (queue_id, name) do nothing;
    if found then
        return new;
    end if;
    return null;
end $function$;

CREATE OR REPLACE FUNCTION lockstep.take_partition_number()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
    insert into "lockstep".partition_number (id) values (new.id);
    return null;
end $function$;
