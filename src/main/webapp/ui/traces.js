// Traces: what workers recorded about messages, over all queues.
import { encode, path } from './api.js'
import { count, gap, group, number } from './format.js'
import { compacted, textOf } from './json-text.js'
import { to } from './route.js'
import { cell, empty, heading, html, mark, named, nothing, pages, repeat, when } from './ui.js'

const LIMIT = 100

export const load = ({ get, path: [, name], query }) => name === undefined ? get(path('api/v1/traces/names', { limit: LIMIT, offset: query.offset }))
  : get(path(`api/v1/traces/by-name/${encode(name)}`, { limit: LIMIT, offset: query.offset }))

/** What a worker recorded, in a line. */
export const traced = one => textOf(one) === undefined ? nothing : html`<span class="code">${typeof one.data === 'string' ? one.data : compacted(textOf(one))}</span>`

export function view(data, { path: [, name], query, me }) {
  const more = pages({ offset: Number(query.offset ?? 0), limit: LIMIT, total: data.total, shown: (data.traces ?? data.trace_names).length }, offset => to(name === undefined ? ['traces'] : ['traces', name], { offset }))
  if (name === undefined) {
    return html`${heading('Traces')}${data.trace_names.length ? html`<table class="rows"><thead><tr><th scope="col">Name</th><th scope="col" class="n">Events</th><th scope="col" class="n">Messages</th><th scope="col" class="n">Last</th></tr></thead>
      <tbody>${data.trace_names.map(one => html`<tr data-row><th scope="row"><a href=${to(['traces', one.trace_name])}>${named(one.trace_name)}</a></th>${cell('Events', number(one.trace_count))}${cell('Messages', number(one.message_count))}${cell('Last', when(one.last_seen))}</tr>`)}</tbody></table>${more}`
      : empty('No traces yet', 'A consumer can record what it did with a message. Events with the same name form one timeline, over all queues. They are kept for 7 days.',
        ['POST', 'api/v1/traces', { transactionId: 'order-7-paid', partitionId: '1', traceNames: ['checkout'], eventType: 'info', data: { step: 'charged' } }])}`
  }
  const events = [...data.traces].sort((a, b) => a.createdAt < b.createdAt ? -1 : 1)
  return html`${heading(named(name), { above: html`<a href=${to(['traces'])}>Traces</a>`, beside: html`<span class="soft">${count(data.total, 'event')}${me.mayReadPayloads ? nothing : ', their data is hidden from your role'}</span>` })}
    ${events.length ? html`<ol class="events">${repeat(events, one => one.traceId, (one, i) => html`<li data-row>${mark(/fail|error/i.test(one.eventType) ? 'failed' : 'ready')}<div><b>${one.eventType}</b> ${traced(one)}
      <small>${i ? html`<time datetime=${one.createdAt} title=${one.createdAt}>${gap(new Date(one.createdAt) - new Date(events[i - 1].createdAt))} later</time>` : when(one.createdAt)}${one.consumerGroup ? ` · ${group(one.consumerGroup)}` : ''} · ${one.partitionId ? html`<a class="code" href=${to(['messages', one.partitionId, one.transactionId])}>${one.transactionId}</a>` : one.transactionId}</small></div></li>`)}</ol>${more}`
      : empty('No events with this name', 'Traces are kept for 7 days.')}`
}
