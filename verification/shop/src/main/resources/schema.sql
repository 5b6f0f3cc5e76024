create table if not exists product (name varchar(100) primary key, price bigint not null);
-- Without a key, so that a second run for one tick shows
create table if not exists job_run (tick bigint not null);
