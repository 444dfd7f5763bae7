// Who works: handlers inside the servers, and consumers over HTTP.
import { SOME_POPS, nodeOf, waitingPopsTable } from './consumers.js'
import { age, duration, group, number } from './format.js'
import { to } from './route.js'
import { cell, cut, empty, heading, html, mark, named, nothing, repeat, section, when } from './ui.js'

export async function load({ get }) {
  const { workers, waitingPops, truncated } = await get('api/v1/workers')
  const consumers = await get('api/v1/analytics/worker-metrics')
  return { workers, consumers: consumers.workers, waitingPops, truncated }
}

const handlers = workers => html`<table class="rows"><thead><tr><th scope="col">Handler</th><th scope="col">Reads</th><th scope="col">Node</th><th scope="col" class="n">Running</th><th scope="col" class="n">Handled</th><th scope="col" class="n">Failed</th><th scope="col">Last failure</th></tr></thead>
  <tbody>${repeat(workers, one => JSON.stringify([one.node, one.queue, one.consumerGroup, one.handler]), one => html`<tr data-row><th scope="row"><span title=${one.handler}>${one.handler.split('.').at(-1)}</span><small>${one.started ? one.mode : 'stopped'}</small></th>
    <td data-label="Reads"><a href=${to(['queues', one.queue])}>${named(one.queue)}</a> → ${group(one.consumerGroup)}</td><td data-label="Node">${nodeOf(one)}</td>
    ${cell('Running', html`${number(one.running)} of ${number(one.concurrency)}${one.running ? html`<small>since ${age(one.runningSince)}</small>` : nothing}`)}${cell('Handled', number(one.handled))}${cell('Failed', number(one.failed))}
    <td data-label="Last failure">${one.lastFailure ? html`${mark('failed')}<a href=${one.lastFailure.transactionId ? to(['messages', one.lastFailure.partitionId, one.lastFailure.transactionId]) : to(['queues', one.queue])}>${one.lastFailure.error}</a><small>${when(one.lastFailure.at)}</small>` : html`<span class="soft">none</span>`}</td></tr>`)}</tbody></table>`

const advice = workers => workers.filter(one => one.advice).map(one => html`<p class="spaced"><b>${one.handler.split('.').at(-1)}</b>: ${one.advice}</p>`)

const leases = consumers => html`<table class="rows"><thead><tr><th scope="col">Reads</th><th scope="col" class="n">Leases</th><th scope="col" class="n">Messages</th><th scope="col" class="n">Held for</th><th scope="col" class="n">Next lease ends</th><th scope="col" class="n">Attempt</th></tr></thead>
  <tbody>${repeat(consumers, one => JSON.stringify([one.queue, one.consumerGroup]), one => html`<tr data-row><th scope="row"><a href=${to(['queues', one.queue])}>${named(one.queue)}</a> → ${group(one.consumerGroup)}</th>
    ${cell('Leases', number(one.leases))}${cell('Messages', number(one.messages))}${cell('Held for', duration(one.heldSeconds))}${cell('Next lease ends', when(one.nextExpiry))}${cell('Attempt', number(one.deliveryAttempts))}</tr>`)}</tbody></table>`

export function view({ workers, consumers, waitingPops, truncated }) {
  return html`${heading('Workers')}
    ${section('Handlers in the server', workers.length ? html`${handlers(workers)}${advice(workers)}` : empty('No handler is deployed', 'A handler is Java code in the server that gets each message of a queue in one transaction.'))}
    ${section('Consumers over HTTP', consumers.length ? leases(consumers) : empty('No active leases over HTTP', 'A consumer appears here while it has popped messages that it has not settled.'))}
    ${section('Waiting pops', waitingPops.length ? waitingPopsTable(waitingPops) : empty('No consumer is long polling', 'A consumer appears here while its pop waits for a message.'),
      cut(truncated, SOME_POPS))}`
}
