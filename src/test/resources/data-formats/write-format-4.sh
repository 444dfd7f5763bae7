# The part of write.sh for what came with format 4. The application's table "receipt" keeps the receipts of leased messages.
sql() { psql -v ON_ERROR_STOP=1 -Atq "$@"; }
lease() {
  call "api/v1/pop/queue/$1?batch=$2&leaseSeconds=3000" | grep -o '"receipt":"[^"]*"' | cut -d'"' -f4 | nl -w1 -s' ' |
    while read -r n receipt; do sql -c "insert into public.receipt values ('$1-$n', '$receipt')"; done
}

sql -c 'create table public.receipt (name text primary key, receipt text not null)'
post configure '{"queue":"invoices"}'
post configure '{"queue":"tasks","options":{"ordered":false}}'
post configure '{"queue":"crowded","options":{"ordered":false}}'
post configure '{"queue":"full","options":{"maxBacklog":1}}'
for n in 1 2 3; do send invoices invoice-$n; done
for n in 1 2; do send tasks task-$n; done
send full only
lease invoices 3
lease tasks 2

# Kills the server while a detour waits for its partition. Then an application pushes and acks.
leave_rows_in_the_intake() {
  post system/steps '{"enabled":false}'
  # a node takes detours only to a queue that it has sent to
  for name in first second; do call write/crowded/$name -X POST; done
  coproc LOCK { sql; }
  echo "begin; select 'locked' from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = 'crowded'
    for update of p;" >&"${LOCK[1]}"
  read -r <&"${LOCK[0]}"
  # the first two wait for the lock, and are never committed
  for name in waiting-1 waiting-2 detour; do
    curl -s -X POST "$H/write/crowded/$name" &
    sleep 1
  done
  test "$(sql -c 'select count(*) from lockstep.intake where is_detour')" = 1
  kill -9 "$SERVER_PID"
  exec {LOCK[1]}>&-
  wait
  sql <<'END'
select lockstep.ack(receipt) from public.receipt where name in ('invoices-1', 'tasks-1');
select lockstep.push('invoices', '{"of": "sql-1", "total": 1.10}', 'sql', 'sql-1');
select lockstep.push('invoices', '{"of": "repeated"}', 'sql', 'sql-1');
select lockstep.push('invoices', '{"of": "café"}'::jsonb, 'sql', 'sql-2', '{"headers": {"from": "sql"}, "ttlMs": 86400000,
    "traceparent": "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"}');
select lockstep.push('tasks', '1', transaction_id => 'plain');
select lockstep.push('tasks', '2', transaction_id => 'urgent', options => '{"priority": 8}');
select lockstep.push('tasks', '3', transaction_id => 'tomorrow', options => '{"delayMs": 86400000}');
END
}
