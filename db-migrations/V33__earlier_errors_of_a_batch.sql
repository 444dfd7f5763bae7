-- Errors of later messages of an ordered batch, newest first. They move here when a message before them fails, for their dead letters.
select ${schema}.lock_for_migration('${schema}.failed_attempt');

alter table ${schema}.failed_attempt add column later_offsets bigint[], add column later_errors text[];
