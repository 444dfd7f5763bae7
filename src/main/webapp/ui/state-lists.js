// The messages of one state, with what an operator can do to each.
import { ask } from './actions.js'
import { encode } from './api.js'
import { cancelJob } from './cancel-job.js'
import { replay } from './dead-letters.js'
import { group, number, relative } from './format.js'
import { to } from './route.js'
import { cell, html, named, nothing, openable, repeat, when } from './ui.js'
import { control, skipOpen } from './work.js'

const USUAL_PRIORITY = 4
const TOO_LATE = 'Nothing changed: the message had become due, or was cancelled.'

const code = ({ transactionId }) => html`<span class="code">${named(transactionId)}</span>`
const delayed = (queue, one) => `api/v1/resources/queues/${encode(queue)}/delayed/${one.id}`

const run = (queue, one) => ask({
  title: 'Run this message now?', button: 'Run now',
  text: html`${code(one)} is due now instead of ${relative(one.dueAt)}. It goes to the end of its partition.`,
  request: () => ['POST', `${delayed(queue, one)}/run`], told: ({ found }) => found ? 'It is due now.' : TOO_LATE
})

const cancel = (queue, one) => ask({
  title: 'Cancel this message?', button: 'Cancel the message', danger: true, dismiss: 'Keep it',
  text: html`${code(one)} is deleted, and no group gets it. Its transactionId can be pushed again. This cannot be undone.`,
  request: () => ['DELETE', delayed(queue, one)], told: ({ found }) => found ? 'Cancelled.' : TOO_LATE
})

const retry = one => ask({
  title: html`Retry this message now for ${group(one.consumerGroup)}?`, button: 'Retry now',
  text: html`The back-off of ${code(one)} ends, so a pop can get it.`,
  request: () => control(one.partitionId, one, 'retry', { offset: one.offset }),
  told: ({ wasDelayed }) => wasDelayed ? 'Its back-off has ended.' : 'Nothing changed: its back-off had already ended.'
})

const release = one => ask({
  title: html`Release this message for ${group(one.consumerGroup)}?`, button: 'Release',
  text: html`${code(one)} can be delivered to another consumer at once${one.inOrder ? ', with the rest of its lease' : ''}. If the current
    consumer is still alive, its ack is rejected and the work may be done twice.`,
  request: () => control(one.partitionId, one, 'release', { offset: one.offset }), told: ({ released }) => `Released ${number(released)}.`
})

const discard = one => ask({
  title: 'Delete this dead letter?', button: 'Delete', danger: true,
  text: html`${code(one)} cannot be replayed for ${group(one.consumerGroup)} any more. This cannot be undone.`,
  request: () => ['POST', 'api/v1/dlq/delete', { ids: [one.id] }], told: ({ done }) => done ? 'Deleted.' : 'It was gone already.'
})

const button = (text, action) => html`<button class="plain" @click=${action}>${text}…</button>`

/** @param columns each with its title, the class of its cells, and a function for the value of a row */
const table = (rows, key, name, columns, actions) => html`<table class="rows jobs"><thead><tr><th scope="col">Message</th>
    ${columns.map(([title, kind]) => html`<th scope="col" class=${kind}>${title}</th>`)}
    <th scope="col"><span class="hidden">Actions</span></th></tr></thead>
  <tbody>${repeat(rows, key, one => html`<tr data-row><th scope="row">${name(one)}</th>
    ${columns.map(([title, kind, value]) => cell(title, value(one), kind))}<td class="do">${actions(one)}</td></tr>`)}</tbody></table>`

/** Priorities count only among the messages without a partition of a work queue. */
const place = (rows, isWork) => [
  ...!isWork || rows.some(one => one.partition !== 'Default') ? [['Partition', 'place', one => one.partition == null ? '–'
    : html`<a href=${to(['partitions', one.partitionId])}>${named(one.partition)}</a>`]] : [],
  ...isWork ? [['Priority', 'n', one => one.partition === 'Default' ? one.priority ?? USUAL_PRIORITY : '–']] : []
]

const link = one => html`<a class="code" href=${to(['messages', one.partitionId, one.transactionId], { offset: one.offset })}
  >${named(one.transactionId)}</a>${openable(one)}`
const error = text => text ? html`<span class="error" title=${text}>${text}</span>` : html`<span class="soft">none</span>`

export const delayedList = (queue, rows, me, isWork) => table(rows, one => one.id, one => html`${code(one)}${openable(one)}`,
  [...place(rows, isWork), ['Due', 'n', one => when(one.dueAt)]],
  one => me.mayOperate ? html`${button('Run now', () => run(queue, one))}${button('Cancel', () => cancel(queue, one))}` : nothing)

/** When a message that is not running is delivered. */
const nextAttempt = one => one.expired ? 'never: it has expired' : one.nextAttemptAt ? when(one.nextAttemptAt)
  : one.conflation ? 'if it is the newest' : one.inOrder && !one.next ? 'in its turn' : 'due'

function actions(queue, one) {
  const isRunning = one.state === 'running'
  return html`${one.state === 'retrying' && one.nextAttemptAt ? button('Retry now', () => retry(one)) : nothing}
    ${isRunning ? button('Release', () => release(one)) : nothing}
    ${one.state !== 'waiting' && (one.next || !one.inOrder) ? button('Skip', () => skipOpen(one.partitionId, one, one)) : nothing}
    ${isRunning ? nothing : button('Cancel', () => cancelJob(queue, one))}`
}

export function unsettledList(queue, rows, me, isWork) {
  const { state } = rows[0]
  return table(rows, one => `${one.partitionId}/${one.offset}`, link, [...place(rows, isWork),
    state === 'waiting' ? ['Pushed', 'n', one => when(one.createdAt)] : ['Attempts', 'n', one => number(one.deliveries)],
    state === 'running' ? ['Lease ends', 'n', one => when(one.leaseExpiresAt)] : ['Next attempt', 'n', nextAttempt],
    ...state === 'waiting' ? [] : [['Last error', 'failure', one => error(one.lastError?.error)]]
  ], one => me.mayOperate ? actions(queue, one) : nothing)
}

export const deadList = (rows, me, isWork) => table(rows, one => one.id, link,
  [...place(rows, isWork), ['Retries', 'n', one => number(one.retryCount)], ['Failed', 'n', one => when(one.failedAt)],
    ['Last error', 'failure', one => error(one.errorMessage)]],
  one => html`${me.mayOperate
    ? button('Replay', () => replay(`api/v1/dlq/${one.id}/replay`, one)) : nothing}
    ${me.mayAdminister ? button('Delete', () => discard(one)) : nothing}`)
