-- Announces each new order, whichever program inserts it. The function has the rights of its owner, so only that role needs the grants.
create function announce_order() returns trigger language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
    perform lockstep.push('orders', to_jsonb(new));
    return null;
end $$;

revoke all on function announce_order from public;
create trigger order_is_announced after insert on orders for each row execute function announce_order();
