-- Announces each new order, whichever program inserts it.
create function announce_order() returns trigger language plpgsql as $$
begin
    perform lockstep.push('orders', to_jsonb(new));
    return null;
end $$;

create trigger order_is_announced after insert on orders for each row execute function announce_order();
