-- declarers: the running instances whose code has the stored definition, in the form of leases. Null after a change through the API.
-- declared_name: the name in the code, if the schedule has another because a different application uses that one.
select ${schema}.lock_for_migration('${schema}.schedule');

alter table ${schema}.schedule add column declarers text, add column declared_name text collate "C";

create index schedule_declared_name on ${schema}.schedule (declared_name) where declared_name is not null;
