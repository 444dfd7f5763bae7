-- The table partition has no unique index, so this one keeps its ids unique, also if their sequence was set back. The next script adds
-- the partitions that exist: this one locks their table, and must be short.
create table ${schema}.partition_number (
    id bigint primary key
);

create function ${schema}.take_partition_number() returns trigger
language plpgsql as $$
begin
    insert into ${schema}.partition_number (id) values (new.id);
    return null;
end $$;

create function ${schema}.free_partition_number() returns trigger
language plpgsql as $$
begin
    delete from ${schema}.partition_number n where n.id = old.id;
    return null;
end $$;

create trigger partition_takes_number after insert on ${schema}.partition for each row execute function ${schema}.take_partition_number();
create trigger partition_frees_number after delete on ${schema}.partition for each row execute function ${schema}.free_partition_number();
