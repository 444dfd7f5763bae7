-- The running instances that declare a schedule, so that another version of their application does not delete it (docs/api/timers.md).
select ${schema}.lock_for_migration('${schema}.schedule');

alter table ${schema}.schedule add column leases text;
