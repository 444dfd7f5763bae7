create table if not exists shop_order (id uuid primary key, customer text not null, total numeric not null, paid numeric not null);
create table if not exists shop_receipt (id bigint generated always as identity primary key, order_id uuid not null, amount numeric not null);
