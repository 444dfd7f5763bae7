// A queue by state: how many messages are delayed, waiting, running, retrying and dead, and the list behind each count.
import { encode, path } from './api.js'
import { compact, group, NO_GROUP, number } from './format.js'
import { deadList, delayedList, unsettledList } from './state-lists.js'
import { filter, to } from './route.js'
import { empty, html, mark, nothing } from './ui.js'

const LIMIT = 25
/** The name of each state, and what it means if it has no message. */
export const STATES = {
  delayed: ['Delayed', 'A message that is pushed with a delay stays here until it is due.'],
  waiting: ['Waiting', 'A message waits until a consumer of the group pops it.'],
  running: ['Running', 'A message is running while a consumer has it under a lease.'],
  retrying: ['Retrying', 'A message that has failed, or whose lease has ended, stays here until its next attempt.'],
  dead: ['Dead', 'A message becomes a dead letter when its last retry has failed.']
}

const unsettled = one => one.waiting + one.running + one.retrying

/** The group of the address, or else the slowest; of two such, that with more waiting. Pops without a group count only where no group reads. */
export function chosenGroup({ groups }, query = {}) {
  const named = groups.filter(one => one.consumerGroup !== NO_GROUP)
  return groups.find(one => one.consumerGroup === query.group)
    ?? (named.length ? named : groups).reduce((slowest, one) => (unsettled(one) - unsettled(slowest) || one.waiting - slowest.waiting) > 0 ? one : slowest)
}

export const statesOf = (get, queue) => get(`api/v1/resources/queues/${encode(queue)}/states`)

/** The counts, and the list that the address names. */
export async function loadStates({ get, query }, queue) {
  const counts = await statesOf(get, queue)
  const { consumerGroup } = chosenGroup(counts, query)
  const { state, after, id } = query
  if (!Object.hasOwn(STATES, state ?? '')) return { counts }
  const start = `api/v1/resources/queues/${encode(queue)}`
  const list = await get(state === 'delayed' ? path(`${start}/delayed`, { limit: LIMIT, after, id })
    : state === 'dead' ? path('api/v1/dlq', { queue, consumerGroup, limit: LIMIT })
      : path(`${start}/unsettled`, { group: consumerGroup, state, limit: LIMIT, after }))
  return { counts, list, asked: askedBy(query) }
}

const askedBy = query => JSON.stringify([query.state, query.group, query.after, query.id])

/** A count as text that says so if the server has stopped counting, or a filter has not judged everything yet. */
export function countOf(counts, one, state) {
  const value = state === 'delayed' ? counts.delayed : one[state]
  const isCut = ['delayed', 'dead'].includes(state) && counts[state] >= counts.maxCounted
  return isCut ? `${number(value)}+` : `${state === 'waiting' && one.where && !counts.exact ? '≤ ' : ''}${compact(value)}`
}

/** Which messages a group wants: by its filter, or in the words of its consumers. */
export const about = ({ where, description }) => [where && `where ${where}`, description].filter(Boolean).join('; ')

export const linkTo = (queue, state, one) => to(['queues', queue], { state, group: one.consumerGroup })

const tile = (counts, one, state, query) => html`<a class="tile" aria-current=${state === query.state ? 'true' : nothing}
  href=${linkTo(counts.queue, state === query.state ? null : state, one)}>
  <span>${mark(state)}${STATES[state][0]}</span><b>${countOf(counts, one, state)}</b></a>`

const choice = ({ groups }, chosen) => groups.length < 2 ? nothing : html`<div class="filters"><label>Group
  <select id="group" @change=${event => filter({ group: event.target.value, after: null })}>
    ${groups.map(one => html`<option value=${one.consumerGroup} .selected=${one === chosen}>${group(one.consumerGroup)}</option>`)}
  </select></label><span class="code">${about(chosen)}</span></div>`

function more(queue, one, { next, total, messages }, query) {
  if (query.state === 'dead') {
    return !total ? nothing : html`<nav class="pages" aria-label="More dead letters">
      <span class="soft">The newest ${number(messages.length)} of ${number(total)}</span>
      <a class="button" href=${to(['dead-letters'], { queue, consumerGroup: one.consumerGroup })}>All, by reason</a></nav>`
  }
  const page = after => to(['queues', queue], { state: query.state, group: one.consumerGroup, after })
  return !next && !query.after && !query.id ? nothing : html`<nav class="pages" aria-label="More of this state">
    ${query.after || query.id ? html`<a class="button" href=${page(null)}>From the start</a>` : nothing}
    ${next ? html`<a class="button" href=${page(next)}>Next</a>` : nothing}</nav>`
}

function none({ next }, { state, after, id }) {
  return id ? empty('This message is not delayed any more', 'It has become due, or it was cancelled.')
    : next ? empty('None in this part of the queue', 'There may be some on the next page.')
      : empty(after ? 'No more' : `No message is ${state}`, STATES[state][1])
}

/** The lease of a handler's transaction is invisible until it commits. */
function held(workers, one, state) {
  const running = workers.filter(worker => worker.consumerGroup === one.consumerGroup && worker.mode === 'transactional')
    .reduce((sum, worker) => sum + worker.running, 0)
  return running <= one.running || state !== 'running' && state !== 'waiting' ? nothing : html`<p class="soft spaced">Handlers work on
    ${number(running)} in their transactions. On ordered partitions those count as waiting until the commit.</p>`
}

/** @param isWork whether priorities count */
export function byState({ counts, list, asked }, { query, me }, workers, isWork) {
  const one = chosenGroup(counts, query)
  const { state } = query
  const rows = () => state === 'delayed' ? delayedList(counts.queue, list.messages, me, isWork)
    : state === 'dead' ? deadList(list.messages, me, isWork) : unsettledList(counts.queue, list.messages, me, isWork)
  return html`${choice(counts, one)}
    <nav class="tiles states" aria-label="Messages by state">${Object.keys(STATES).map(name => tile(counts, one, name, query))}</nav>
    ${!Object.hasOwn(STATES, state ?? '') ? nothing : html`<div class="of-state">${asked !== askedBy(query)
      ? html`<p class="soft">Loading…</p>`
      : html`${list.messages.length ? rows() : none(list, query)}${more(counts.queue, one, list, query)}${held(workers, one, state)}`}</div>`}`
}
