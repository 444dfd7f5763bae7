-- Does what "close lockstep_guard" does, inside the query that writes a handler's step.
create function ${schema}.end_guard() returns void
language plpgsql as $$
declare
    guard refcursor := 'lockstep_guard';
begin
    close guard;
end $$;
