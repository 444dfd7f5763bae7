// Stores an order and its message in one commit. PGHOST, PGUSER and so on name Lockstep's database.
//
// node producer.mjs ID TOTAL
import pg from 'pg';

const [id, total] = process.argv.slice(2).map(Number);
const db = new pg.Client();
await db.connect();
try {
  await db.query('begin');
  await db.query('insert into orders values ($1, $2)', [id, total]);
  await db.query("select lockstep.push('orders', $1)", [JSON.stringify({ id, total })]);
  await db.query('commit');
} finally {
  await db.end();
}
