-- Also for Liquibase and as schema.sql. The test names the queue in a setting of the session.
create table customer (name text);
create function announce() returns trigger language plpgsql as
    'begin perform lockstep.push(current_setting(''test.queue''), to_jsonb(new.name)); return null; end';
create trigger announce after insert on customer for each row execute function announce();
insert into customer values ('seed');
