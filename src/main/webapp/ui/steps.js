// What steps did. Each is one transaction of a worker; its messages lead from worker to worker.
import { ask } from './actions.js'
import { encode, path } from './api.js'
import { count, group, number } from './format.js'
import { to } from './route.js'
import { badge, empty, facts, heading, html, mark, named, nothing, repeat, section, when } from './ui.js'

const LIMIT = 50
/** How many messages of a kind a sentence names. */
const NAMED = 3
const ACKS = { completed: 'settled', failed: 'failed to process', retry: 'requeued', dead_letter: 'gave up on' }

export const load = ({ get, path: [, id], query }) => id === undefined ? get(path('api/v1/steps', { limit: LIMIT, before: query.before })) : get(`api/v1/steps/${encode(id)}`)

/** Starts or ends the recording, on all nodes. */
const record = enabled => ask({
  title: enabled ? 'Record steps?' : 'Stop recording steps?', button: enabled ? 'Record' : 'Stop',
  text: enabled ? 'From now on, each step is recorded, on all nodes and for all tenants. It costs one more row for each step, and consumers stop batching their acks, which slows short jobs down. Payloads are not recorded.'
    : 'Recorded steps are kept until their retention period ends.',
  request: () => ['POST', 'api/v1/system/steps', { enabled }], told: ({ recorded }) => recorded ? 'Steps are recorded from now on.' : 'Steps are not recorded any more.'
})
export const recorder = (recorded, me) => me.mayChangeServer ? html`<button @click=${() => record(!recorded)}>${recorded ? 'Stop recording…' : 'Record steps…'}</button>`
  : recorded ? nothing : 'An administrator of the server can change this.'

/** A message as a link, if its partition still exists. */
const message = part => part.transactionId === undefined ? 'a message' : part.partitionId ? html`<a class="code" href=${to(['messages', part.partitionId, part.transactionId])}>${named(part.transactionId)}</a>`
  : html`<span class="code">${named(part.transactionId)}</span>`
export const some = parts => html`${parts.slice(0, NAMED).map((part, i) => html`${i ? ', ' : ''}${message(part)}`)}${parts.length > NAMED ? ` and ${number(parts.length - NAMED)} more` : ''}`
export const of = (step, type) => step.parts.filter(part => part.type === type)

/** What a step did besides its acks, as a part of a sentence; nothing if it did no more. */
export function made(step) {
  const [pushes, keys, timers, positions] = ['push', 'kv', 'timer', 'position'].map(type => of(step, type))
  const all = [pushes.length && html`pushed ${some(pushes)}`, keys.length && `wrote ${count(keys.length, 'key')}`,
    timers.length && `set ${count(timers.length, 'timer')}`, positions.length && `moved ${count(positions.length, 'position')}`].filter(Boolean)
  return all.length ? html`${all.map((one, i) => html`${i ? ', ' : ''}${one}`)}` : nothing
}

function sentence(step) {
  const acks = of(step, 'ack')
  const rest = made(step)
  return html`${acks.length ? html`${group(acks[0].consumerGroup)} ${ACKS[acks[0].operation]} ${some(acks)}${rest === nothing ? nothing : ', '}` : nothing}${rest}`
}
const outcome = step => step.reason ? badge('failed', `rejected: ${step.reason}`) : badge('done', 'applied')

const table = steps => html`<table class="rows steps"><thead><tr><th scope="col">Step</th><th scope="col">What it did</th><th scope="col">Result</th><th scope="col" class="n">When</th></tr></thead>
  <tbody>${repeat(steps, step => step.id, step => html`<tr data-row><th scope="row"><a href=${to(['steps', step.id])}>${step.id}</a></th><td data-label="What it did" class="sentence">${sentence(step)}</td>
    <td data-label="Result">${outcome(step)}</td><td class="n" data-label="When">${when(step.createdAt)}</td></tr>`)}</tbody></table>`

const place = part => html`<small>${part.queue === undefined ? 'its partition was deleted' : html`<a href=${part.partitionId ? to(['partitions', part.partitionId]) : to(['queues', part.queue])}>${named(part.queue)}${part.partition === undefined ? nothing : html`, ${named(part.partition)}`}</a>`}</small>`
const KEYS = { put: 'Wrote', putIfAbsent: 'Created', delete: 'Deleted', incr: 'Added to', check: 'Checked' }
const ROWS = {
  ack: part => html`<b>${group(part.consumerGroup)}</b> ${ACKS[part.operation]} ${message(part)}${place(part)}`,
  push: part => html`Pushed ${message(part)}${place(part)}`,
  kv: part => html`${KEYS[part.operation] ?? part.operation} <a class="code" href=${to(['keys', part.ns], { key: part.key })}>${named(part.key)}</a><small>key in ${part.ns}</small>`,
  timer: part => html`${part.operation === 'cancel' ? 'Cancelled' : 'Scheduled'} <a class="code" href=${to(['timers'], { queue: part.queue })}>${named(part.timerKey)}</a>${part.partitionId ? html`, which pushes ${message(part)}` : nothing}<small>timer for ${named(part.queue)}</small>`,
  position: part => html`<b>${group(part.consumerGroup)}</b> ${part.offset === undefined ? 'had its position deleted' : `continues at offset ${number(part.offset)}`}${place(part)}`
}
const list = parts => html`<ul class="events">${parts.map(part => html`<li>${mark(part.type === 'ack' ? part.operation : 'ready')}<div>${ROWS[part.type](part)}</div></li>`)}</ul>`

export function view(data, { path: [, id], query, me }) {
  if (id === undefined) {
    const { steps, recorded, next } = data
    return html`${heading('Steps', { beside: html`<span class="soft">${recorded ? 'recorded' : 'not recorded now'}</span>`, actions: steps.length ? recorder(recorded, me) : nothing })}
      ${steps.length ? table(steps) : empty(recorded ? 'No step yet' : 'Steps are not recorded', html`A step is one transaction of a consumer: it settles messages, pushes others and changes state.
        ${recorded ? 'The next one appears here.' : html`If steps are recorded, you can follow a message from consumer to consumer. ${recorder(recorded, me)}`}`)}
      ${next || query.before ? html`<nav class="pages" aria-label="Pagination">${query.before ? html`<a class="button" href=${to(['steps'])}>Newest</a>` : nothing}${next ? html`<a class="button" href=${to(['steps'], { before: next })}>Older</a>` : nothing}</nav>` : nothing}`
  }
  const taken = of(data, 'ack')
  const rest = data.parts.filter(part => part.type !== 'ack')
  return html`${heading(`Step ${id}`, { above: html`<a href=${to(['steps'])}>Steps</a>`, beside: outcome(data) })}
    ${data.reason ? html`<p class="band bad">${mark('failed')}<span>Nothing of this was written. ${data.error}</span></p>` : nothing}
    <div class="two even"><div>${section('What it acked', taken.length ? list(taken) : html`<p class="soft">It settled no message.</p>`)}</div>
    <div>${section('What it did', rest.length ? list(rest) : html`<p class="soft">Nothing more.</p>`)}</div></div>
    ${section('Details', facts([['Committed', when(data.createdAt)], ['By', data.author ?? 'no token']]))}`
}
