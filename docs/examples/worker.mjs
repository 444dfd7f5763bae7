// A worker in JavaScript, without packages: takes orders, and commits each with its receipt in one step.
//
// LOCKSTEP_URL=http://localhost:6632 node worker.mjs
import { setTimeout } from 'node:timers/promises';

const server = process.env.LOCKSTEP_URL ?? 'http://localhost:6632';
const token = process.env.LOCKSTEP_TOKEN;
const LEASE_SECONDS = 60;
const pop = { consumerGroup: 'billing', subscriptionMode: 'all', batch: 1, leaseSeconds: LEASE_SECONDS };
let held, stopping = false;

/**
 * Returns what the step writes. If it throws, the order is delivered again, and becomes a dead letter after the queue's retries.
 * While it blocks the event loop, the lease is not renewed. If that can take longer, set the queue's maxDeliveries.
 */
async function handle({ partition, transactionId, data }) {
  if (!(data.total > 0)) throw new Error('nothing to pay');
  const name = `${partition}:${transactionId}`; // a transactionId is unique only within its partition
  return {
    operations: [{ type: 'push', queue: 'receipts', transactionId: `receipt-${name}`, payload: { total: data.total } }],
    kv: [{ op: 'putIfAbsent', ns: 'paid', key: name, value: true, ttlSeconds: 86400, required: true }],
  };
}

/** Repeats a call that got no answer. The key makes that safe: a step is committed once, and its repetition gets the same answer. */
async function call(path, body) {
  const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': crypto.randomUUID() };
  if (token) headers.Authorization = `Bearer ${token}`;
  const request = { headers, method: body ? 'POST' : 'GET', body: body && JSON.stringify(body) };
  for (;;) {
    const response = await fetch(server + path, { ...request, signal: AbortSignal.timeout(60000) }).catch(() => null);
    const text = await response?.text().catch(() => null);
    if (text != null && response.ok) {
      const answer = JSON.parse(text || '{}');
      if (answer.reason !== 'reserved') return answer;
    } else if (text != null && response.status < 500 && response.status !== 429) throw new Error(text);
    await setTimeout(1000);
  }
}

/** Commits a step with the ack of the held order, and takes the next order in the same call. */
function commit(step, outcome) {
  const { transactionId, partitionId, leaseId, consumerGroup } = held;
  const operations = [{ type: 'ack', transactionId, partitionId, leaseId, consumerGroup, ...outcome }, ...step.operations ?? []];
  return call('/api/v1/transaction', { ...step, operations, pop: stopping ? undefined : { queue: 'orders', ...pop } });
}

/** Whether the step was refused for a duplicate push or for its marker. failedIndex counts the ack and each pushed item first. */
function wasAppliedBefore({ operations = [], kv }, { reason, failedIndex }) {
  if (reason !== 'kv_precondition') return reason === 'duplicate';
  return kv[failedIndex - 1 - operations.flatMap((part) => part.items ?? part).length].op === 'putIfAbsent';
}

async function work() {
  let step;
  try {
    step = await handle(held);
  } catch (error) {
    return commit({}, { status: 'failed', error: error.message });
  }
  const result = await commit(step);
  if (result.success || result.reason === 'rejected_ack') return result;
  // the ack has rolled back with the step
  return wasAppliedBefore(step, result) ? commit({}) : commit({}, { status: 'failed', error: result.error });
}

async function renew() {
  for (;;) {
    await setTimeout(1000 * (LEASE_SECONDS / 3));
    if (!held) continue;
    await call(`/api/v1/lease/${held.leaseId}/extend`, { seconds: LEASE_SECONDS })
      .catch((error) => console.error(`The lease was not renewed: ${error.message}`));
  }
}

// a running job is finished, and an order that has not begun is given back
function stop() {
  stopping = true;
  if (!held) process.exit(0);
}
process.on('SIGTERM', stop).on('SIGINT', stop);
renew();
while (held || !stopping) {
  if (held) {
    const settled = await (stopping ? commit({}, { status: 'retry' }) : work());
    if (!settled.success) console.error(`${held.transactionId} was not settled: ${settled.error}`);
    held = settled.pop?.messages?.[0];
  } else {
    held = (await call(`/api/v1/pop/queue/orders?wait=true&timeout=30000&${new URLSearchParams(pop)}`)).messages?.[0];
  }
}
process.exit(0);
