lock table ${schema}.queue in share row exclusive mode;
lock table ${schema}.timer in share row exclusive mode;
lock table ${schema}.buffered_message in share row exclusive mode;

-- The names of encrypted queues. A row outlives its queue. Triggers keep it, so that it also binds nodes of 2.0.0.
create table ${schema}.encrypted_queue (
    tenant uuid not null,
    name text collate "C" not null,
    -- the start of the transaction that has last created the queue again
    inherited_at timestamptz,
    primary key (tenant, name)
);

insert into ${schema}.encrypted_queue (tenant, name)
select tenant, name from ${schema}.queue where encryption_enabled;

-- If the data of a dump is loaded, its encrypted queues add their rows themselves. It does not matter which table is loaded first.
create function ${schema}.merge_encrypted_queue() returns trigger
language plpgsql as $$
begin
    insert into ${schema}.encrypted_queue (tenant, name, inherited_at) values (new.tenant, new.name, new.inherited_at) on conflict do nothing;
    return null;
end $$;

create trigger encrypted_queue_is_merged before insert on ${schema}.encrypted_queue
for each row when (pg_trigger_depth() = 0) execute function ${schema}.merge_encrypted_queue();

-- Runs after the insert, because most inserts find the queue and do nothing, and some wait for its deletion.
create function ${schema}.inherit_encryption() returns trigger
language plpgsql set enable_seqscan = off as $$
begin
    if new.encryption_enabled then
        insert into ${schema}.encrypted_queue (tenant, name) values (new.tenant, new.name) on conflict do nothing;
        return null;
    end if;
    update ${schema}.encrypted_queue e set inherited_at = transaction_timestamp() where e.tenant = new.tenant and e.name = new.name;
    if found then
        update ${schema}.queue q set encryption_enabled = true where q.id = new.id;
    end if;
    return null;
end $$;

create trigger queue_inherits_encryption after insert on ${schema}.queue
for each row execute function ${schema}.inherit_encryption();

-- A node of 2.0.0 overwrites all options of a queue that it has just created. That must not end the encryption.
create function ${schema}.record_encryption() returns trigger
language plpgsql set enable_seqscan = off as $$
begin
    if new.encryption_enabled then
        insert into ${schema}.encrypted_queue (tenant, name) values (new.tenant, new.name) on conflict do nothing;
    else
        delete from ${schema}.encrypted_queue e
        where e.tenant = new.tenant and e.name = new.name and e.inherited_at is distinct from transaction_timestamp();
        new.encryption_enabled := exists (select from ${schema}.encrypted_queue e where e.tenant = new.tenant and e.name = new.name);
    end if;
    return new;
end $$;

create trigger queue_records_encryption before update on ${schema}.queue
for each row when (old.encryption_enabled <> new.encryption_enabled) execute function ${schema}.record_encryption();

-- A node of 2.0.0 takes a missing queue for a plain one. With this state it answers 503, and its client tries again.
create function ${schema}.refuse_plain_payload() returns trigger
language plpgsql set enable_seqscan = off as $$
begin
    if exists (select from ${schema}.encrypted_queue e where e.tenant = new.tenant and e.name = new.queue_name) then
        if not exists (select from ${schema}.queue q where q.tenant = new.tenant and q.name = new.queue_name) then
            raise exception 'the deleted queue % was encrypted, and this payload is not', quote_literal(new.queue_name)
                using errcode = '40001', hint = 'Create the queue, or upgrade this node.';
        end if;
    end if;
    return new;
end $$;

-- The rows of a dump are older than their transaction. They may date from before the queue's encryption.
create trigger timer_stays_encrypted before insert on ${schema}.timer
for each row when (not new.encrypted and new.updated_at >= transaction_timestamp())
execute function ${schema}.refuse_plain_payload();

create trigger buffered_message_stays_encrypted before insert on ${schema}.buffered_message
for each row when (not new.encrypted and new.buffered_at >= transaction_timestamp())
execute function ${schema}.refuse_plain_payload();
