create table orders (id uuid primary key, customer text not null, cents bigint not null, seen timestamptz not null);
create table order_history (id uuid primary key, order_id uuid not null, time timestamptz not null,
  cause text not null, command text, username text, cents bigint);
