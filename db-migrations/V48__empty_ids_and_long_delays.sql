-- A delay has at most 50 years. A longer one is probably a time in milliseconds since 1970.
create or replace function ${schema}.options_fault(options jsonb, max_headers bigint, max_header_bytes bigint) returns text
language plpgsql immutable as $$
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
end $$;

-- An empty transaction_id is none, in a batch and alone.
create or replace function ${schema}.push_batch(batch text[]) returns void
language plpgsql as $$
begin
    insert into ${schema}.intake (queue_id, partition_name, transaction_id, payload, options, producer)
    select coalesce(
            -- one look-up serves all that are like the first
            case when a.queue = batch[1][1] and a.options is not distinct from batch[5][1]::jsonb
                    and ${schema}.is_plain_push(a.queue, a.body, a.partition, a.transaction_id)
                then (select id from ${schema}.queue_for_plain_push(batch[1][1], batch[5][1]::jsonb) id) end,
            ${schema}.accepting_queue(a.queue, a.body, a.partition, a.transaction_id, a.options, true)),
        a.partition, a.transaction_id, a.body::json::text, nullif(a.options, 'null'), session_user
    from (select batch[1][i], batch[2][i], coalesce(nullif(batch[3][i], ''), 'Default'), nullif(batch[4][i], ''), batch[5][i]::jsonb
          from generate_subscripts(batch, 2) i offset 0) a (queue, body, partition, transaction_id, options);
end $$;

create or replace function ${schema}.push(queue text, payload anycompatible, partition text default null, transaction_id text default null,
    options jsonb default null) returns void
language plpgsql security definer
set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off set plan_cache_mode = force_generic_plan as $$
#variable_conflict use_variable
declare
    -- Like payload_text, concat runs no cast of the caller's. The two differ only for null and for booleans.
    body text := case when queue is not null then concat(payload) end;
    queue_id bigint;
begin
    if ${schema}.is_plain_push(queue, body, partition, transaction_id) and current_setting('citus.version', true) is null then
        insert into ${schema}.intake (queue_id, partition_name, transaction_id, payload, options, producer)
        select id, coalesce(nullif(partition, ''), 'Default'), nullif(transaction_id, ''), body, options, session_user
        from ${schema}.queue_for_plain_push(queue, options) id;
        -- the cast raises the error for a payload that is no JSON
        if found and body::json is not null then
            return;
        end if;
    elsif body is null or octet_length(body) < 2 then
        if queue is null and pg_typeof(payload) = 'text[]'::regtype then
            if array_ndims(payload) = 2 and array_length(payload, 1) = 5 then
                if current_setting('citus.version', true) is not null then
                    perform ${schema}.refuse_if_distributed();
                end if;
                body := ${schema}.push_batch(payload);
                return;
            end if;
        end if;
        body := ${schema}.payload_text(payload);
    end if;
    partition := coalesce(nullif(partition, ''), 'Default');
    queue_id := ${schema}.accepting_queue(queue, body, partition, transaction_id, options, true);
    insert into ${schema}.intake (queue_id, partition_name, transaction_id, payload, options, producer)
    values (queue_id, partition, nullif(transaction_id, ''), body, nullif(options, 'null'), session_user);
end $$;
