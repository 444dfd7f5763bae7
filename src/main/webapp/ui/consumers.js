// Who consumes a queue now: handlers and message-driven beans in the servers, and pops that wait.
import { now } from './api.js'
import { age, count, group, number } from './format.js'
import { to } from './route.js'
import { cell, empty, html, named, nothing } from './ui.js'

/** Milliseconds after which a node has probably ended. */
const SILENT = 60_000

export const nodeOf = ({ node, reportedAt }) =>
  html`${node}${now() - new Date(reportedAt) > SILENT ? html`<small>silent for ${age(reportedAt)}</small>` : nothing}`

/** Pops of a namespace or a task wait for each queue that has them. */
const reads = (one, figures) => one.queue !== null
  || figures && [['namespace', one.namespace], ['task', one.task]].every(([field, asked]) => !asked || asked === figures[field])

const target = ({ queue, partition, namespace, task }) => partition !== null ? html`partition ${named(partition)}`
  : queue === null ? `the queues of ${[namespace && `namespace ${namespace}`, task && `task ${task}`].filter(Boolean).join(', ')}` : nothing

const row = (name, about, reader, node, doing) => html`<tr><th scope="row">${name}<small>${about}</small></th>
  ${cell('Reads as', reader, 'place')}${cell('Node', node, 'place')}${cell('Now', doing)}</tr>`

const table = rows => html`<table class="rows consumers"><thead><tr><th scope="col">Consumer</th><th scope="col">Reads as</th>
  <th scope="col">Node</th><th scope="col" class="n">Now</th></tr></thead><tbody>${rows}</tbody></table>`

const handler = one => row(html`<span title=${one.handler}>${one.handler.split('.').at(-1)}</span>`, `in the server, ${one.mode}`,
  group(one.consumerGroup), nodeOf(one), one.started ? `${number(one.running)} of ${number(one.concurrency)} running` : 'stopped')

export const SOME_POPS = 'a node has more waiting pops than it reports'

const pops = (one, reader) => row('Pops over HTTP', target(one), reader, one.node, count(one.pops, 'is waiting', 'are waiting'))

/** @param counts the queue's messages by state */
export function consumers({ workers, waitingPops }, figures, counts) {
  const rows = [...workers.map(handler), ...waitingPops.filter(one => reads(one, figures)).map(one => pops(one, group(one.consumerGroup))),
    // a lease does not say which node gave it
    ...counts.groups.filter(one => one.running && !workers.some(worker => worker.consumerGroup === one.consumerGroup))
      .map(one => row('Leases over HTTP', nothing, group(one.consumerGroup), '–', `${number(one.running)} running`))]
  return rows.length ? table(rows) : empty('No active consumers',
    'No handler or bean is deployed for this queue, no consumer is long polling, and nothing is leased. Consumers that poll without waiting are not shown.')
}

/** Those of all queues. */
export const waitingPopsTable = all => table(all.map(one => pops(one,
  html`${one.queue === null ? nothing : html`<a href=${to(['queues', one.queue])}>${named(one.queue)}</a> → `}${group(one.consumerGroup)}`)))
