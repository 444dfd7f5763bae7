// All queues: searched, sorted and paged by the server.
import { path } from './api.js'
import { sparkline } from './chart.js'
import { age, capped, compact, group, number } from './format.js'
import { create } from './queue-actions.js'
import { filter, to } from './route.js'
import { badge, cell, empty, heading, html, icon, named, nothing, pages, repeat } from './ui.js'
import { kindOf } from './work.js'

const LIMIT = 50
const SORTS = { attention: 'Needs attention', waiting: 'Most unsettled', oldest: 'Oldest message', name: 'Name' }

/** Milliseconds after which the server has new figures. */
export const interval = 10_000

export const load = ({ get, query }) => get(path('api/v1/resources/backlogs', { sort: query.sort ?? 'attention', search: query.search, namespace: query.namespace, limit: LIMIT, offset: query.offset }))

/** The figures of one queue. A page of a queue also works while the server has none. */
export const figuresOf = (get, queue) => get(path('api/v1/resources/backlogs', { queue }))
  .catch(e => e.status === 503 ? { queues: [] } : Promise.reject(e))

/** The server counts delayed messages up to this number. */
const MAX_COUNTED = 100_000

/** The most messages that wait for one group. A node of 1.9.0 tells only those of the slowest. */
export const waiting = queue => queue.ready ?? queue.waiting - queue.retrying

const mostRetrying = queue => queue.groups.find(one => one.retrying === queue.retrying)?.consumerGroup

const besides = queue => [['retrying', ''], ['delayed', queue.delayed >= MAX_COUNTED ? '+' : '']].filter(([state]) => queue[state])
  .map(([state, more]) => html`<small><a href=${to(['queues', queue.queue], { state, group: state === 'retrying' ? mostRetrying(queue) : null })}
    >${compact(queue[state])}${more} ${state}</a></small>`)

export const table = (queues, capturedAt) => html`<table class="rows queues"><thead><tr><th scope="col">Queue</th><th scope="col">State</th><th scope="col" class="n">Waiting</th><th scope="col" class="n">Oldest</th>
    <th scope="col" class="n">In / min</th><th scope="col" class="n">Out / min</th><th scope="col" class="graph">30 minutes</th><th scope="col" class="n">Dead letters</th></tr></thead>
  <tbody>${repeat(queues, queue => queue.queue, queue => html`<tr data-row>
    <th scope="row"><a href=${to(['queues', queue.queue])}>${named(queue.queue)}</a> ${kindOf(queue)}<small>${queue.groups.map(one => group(one.consumerGroup)).join(', ') || nothing}</small></th>
    ${cell('State', badge(queue.state), 'w')}
    ${cell('Waiting', html`${compact(waiting(queue))}${besides(queue)}`, waiting(queue) ? 'n' : 'n soft')}${cell('Oldest', age(queue.oldestAt, capturedAt), queue.oldestAt ? 'n' : 'n soft')}
    ${cell('In / min', number(queue.pushedPerMinute), queue.pushedPerMinute ? 'n' : 'n soft')}${cell('Out / min', number(queue.settledPerMinute), queue.settledPerMinute ? 'n' : 'n soft')}
    ${cell('30 minutes', sparkline(queue.pushed, queue.settled), 'graph')}
    ${cell('Dead letters', queue.deadLetters ? html`<a href=${to(['dead-letters'], { queue: queue.queue })}>${capped(queue.deadLetters)}</a>` : 0, queue.deadLetters ? 'n' : 'n soft')}</tr>`)}</tbody></table>`

export function view(data, { query, me }) {
  const sort = query.sort ?? 'attention'
  return html`${heading('Queues', { beside: html`<span class="soft">${number(data.total)}, as of ${age(data.capturedAt)} ago</span>`,
    actions: me.mayOperate ? html`<button @click=${create}>New queue…</button>` : nothing })}
    <div class="filters"><label class="search">${icon('search')}<input type="search" aria-label="Part of the name of a queue or group" placeholder="Queue or group" .value=${query.search ?? ''}
        @input=${event => filter({ search: event.target.value, offset: null }, true)}></label>
      <label>Sort by <select @change=${event => filter({ sort: event.target.value, offset: null })}>${Object.entries(SORTS).map(([key, name]) => html`<option value=${key} ?selected=${key === sort}>${name}</option>`)}</select></label>
      ${query.namespace ? html`<button @click=${() => filter({ namespace: null })}>Namespace ${query.namespace}${icon('close')}</button>` : nothing}</div>
    ${data.queues.length ? html`${table(data.queues, data.capturedAt)}${pages({ offset: Number(query.offset ?? 0), limit: LIMIT, total: data.total, shown: data.queues.length }, offset => to(['queues'], { ...query, offset }))}`
      : query.search || query.namespace ? empty(html`No queue or group has “${query.search ?? query.namespace}” in its name`, html`<button @click=${() => filter({ search: null, namespace: null, offset: null })}>Show all queues</button>`)
      : empty('There are no queues yet', 'A push creates its queue.', ['POST', 'api/v1/push', { items: [{ queue: 'orders', payload: { total: 120.5 } }] }])}`
}
