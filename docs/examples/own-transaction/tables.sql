-- The tables of the examples in this folder.
create table orders (id bigint primary key, total int not null);
create table payments (order_id bigint not null, amount int not null check (amount > 0));
