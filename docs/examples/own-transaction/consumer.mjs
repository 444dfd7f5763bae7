// Pays each order once: the ack, the payment and the receipt are one commit. PGHOST, PGUSER and so on name Lockstep's database.
// If the server or the database is away, it ends. Start it again: what it has not committed is delivered again.
//
// LOCKSTEP_URL=http://localhost:6632 node consumer.mjs
import pg from 'pg';

const server = process.env.LOCKSTEP_URL ?? 'http://localhost:6632';
const headers = { 'Content-Type': 'application/json' };
if (process.env.LOCKSTEP_TOKEN) headers.Authorization = `Bearer ${process.env.LOCKSTEP_TOKEN}`;

async function call(path, body) {
  const response = await fetch(server + path, { headers, method: body ? 'POST' : 'GET', body: body && JSON.stringify(body) });
  const text = await response.text();
  if (!response.ok) throw new Error(text);
  return JSON.parse(text || '{}');
}

// With perPartition, a message that has failed comes alone, so the others do not share its attempts.
const pop = '/api/v1/pop/queue/orders?consumerGroup=billing&subscriptionMode=all&batch=50&partitions=50&perPartition=50&wait=true';
const db = new pg.Client();
await db.connect();
for (;;) {
  const { messages = [] } = await call(pop);
  for (const { receipt, data: order, transactionId, partitionId, leaseId, consumerGroup } of messages) {
    try {
      await db.query('begin');
      await db.query('select lockstep.ack($1)', [receipt]);
      await db.query('insert into payments values ($1, $2)', [order.id, order.total]);
      await db.query("select lockstep.push('receipts', $1)", [JSON.stringify({ order: order.id })]);
      await db.query('commit');
    } catch (error) {
      // The rollback comes first, because it frees the message. LK002 means that its lease has ended, as after an earlier failure.
      await db.query('rollback');
      if (error.code === 'LK002') continue;
      await call('/api/v1/ack', { transactionId, partitionId, leaseId, consumerGroup, status: 'failed', error: error.message });
    }
  }
}
