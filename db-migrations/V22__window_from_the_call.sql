select ${schema}.lock_for_migration('${schema}.message');

-- When the dedup window of a message began that has waited in the intake or the buffer. That of any other begins at created_at.
alter table ${schema}.message add column window_from timestamptz;
