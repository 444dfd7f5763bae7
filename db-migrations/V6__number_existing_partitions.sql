insert into ${schema}.partition_number (id) select distinct id from ${schema}.partition on conflict (id) do nothing;

-- If the data of a dump is loaded, the partitions take their numbers themselves, as they do their keys.
create trigger partition_number_is_taken before insert on ${schema}.partition_number
    for each row when (pg_trigger_depth() = 0) execute function ${schema}.skip_row();
