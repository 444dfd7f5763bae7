// What a queue gets later.
import { ask } from './actions.js'
import { AUDITED, encode, now, path } from './api.js'
import { Counts } from './bundles.js'
import { bars } from './chart.js'
import { durationText } from './durations.js'
import { capped, moment, number, relative } from './format.js'
import { filter, to } from './route.js'
import { cell, empty, heading, html, icon, mark, named, nothing, repeat, when } from './ui.js'

const LIMIT = 50
const HOUR = 3_600_000
/** The server counts the timers of an hour up to this number. */
const MAX_COUNTED_OF_HOUR = 10_000

export async function load({ get, query }, before) {
  const { timers } = await get('api/v1/resources/activity?minutes=1')
  const page = query.key !== undefined && query.queue ? await get(address({ queue: query.queue, timerKey: query.key })).then(one => ({ rows: one.found ? [one] : [] }))
    : await get(path('api/v1/timers', { queue: query.queue, keyPrefix: query.prefix, from: query.from && new Date(query.from).toISOString(), after: query.after, limit: LIMIT }))
  const counts = before?.counts ?? new Counts()
  counts.follow(page.rows)
  return { timers, page, counts }
}

const address = one => `api/v1/timers/${encode(one.queue)}/${encode(one.timerKey)}`
const told = answer => answer.status === 'absent' ? 'It has fired already, or somebody cancelled it.' : `It fires ${relative(answer.deliverAt)}.`

function beyondHorizon({ message }) {
  const millis = /^delayMs is more than (\d+) ahead/.exec(message)?.[1]
  return millis && `Choose an earlier time. A timer can be set at most ${durationText(millis / 1000)} ahead.`
}

const fire = one => ask({
  title: html`Fire the timer ${named(one.timerKey)} now?`, button: 'Fire now', text: html`Its message goes to ${named(one.queue)} at once, instead of ${relative(one.deliverAt)}.${one.after ? html` If a member of ${one.after.bundle} is still open, the outcome is <code>timeout</code>.` : nothing}`,
  request: () => ['POST', address(one), { delayMs: 0 }], told: answer => answer.status === 'absent' ? told(answer) : 'Fired.'
})
const move = one => ask({
  title: html`Move the timer ${named(one.timerKey)}?`, button: 'Move', text: html`It would fire ${one.after ? 'at the latest ' : ''}${relative(one.deliverAt)}, at ${moment(one.deliverAt)}. One timer changes.`,
  fields: [{ name: 'at', label: 'New time', type: 'datetime-local', required: true }], told, explain: beyondHorizon,
  request: ({ at }) => {
    if (!at) throw new Error('Choose a time.')
    return ['POST', address(one), { delayMs: Math.max(0, Math.round(new Date(at) - now())) }]
  }
})
const cancel = one => ask({
  title: html`Cancel the timer ${named(one.timerKey)}?`, button: 'Cancel the timer', danger: true, dismiss: 'Keep it',
  text: html`It would fire ${one.after ? 'at the latest ' : ''}${relative(one.deliverAt)}. Its message is never pushed to ${named(one.queue)}. If the timer is set again before you confirm, the new one is cancelled. This cannot be undone.`,
  request: () => ['DELETE', address(one), undefined, AUDITED], told: answer => answer.status === 'absent' ? 'It has fired already, or somebody cancelled it.' : 'Cancelled.'
})

const table = (timers, counts, me, anyWaits = timers.some(one => one.after)) => html`<table class="rows"><thead><tr><th scope="col">Timer</th><th scope="col">Queue</th>${anyWaits ? html`<th scope="col">Waits for</th>` : nothing}<th scope="col" class="n">Fires</th><th scope="col" class="n">At</th><th scope="col"><span class="hidden">Actions</span></th></tr></thead>
  <tbody>${repeat(timers, one => JSON.stringify([one.queue, one.timerKey]), one => html`<tr data-row><th scope="row"><span class="code">${named(one.timerKey)}</span>${one.lastError ? html`<small class="problem">${mark('failed')}${one.lastError}, ${number(one.attempts)} attempts</small>` : nothing}</th>
    <td class="place" data-label="Queue"><a href=${to(['queues', one.queue])}>${named(one.queue)}</a><small>${named(one.partition)}</small></td>
    ${one.after ? cell('Waits for', counts.view(one.after), 'bundle') : anyWaits ? html`<td class="bundle none"></td>` : nothing}
    ${cell('Fires', html`${when(one.deliverAt)}${one.after ? html`<small>at the latest</small>` : nothing}`)}${cell('At', moment(one.deliverAt))}
    <td class="do">${me.mayOperate ? html`<button class="plain" @click=${() => fire(one)}>Fire now…</button><button class="plain" @click=${() => move(one)}>Move…</button><button class="plain" @click=${() => cancel(one)}>Cancel…</button>` : nothing}</td></tr>`)}</tbody></table>`

/** The value of an input for a local time. */
const local = instant => {
  const at = new Date(instant)
  return new Date(at - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
}

/** How many fire in each hour of the next day. */
function hours({ hours: counts, hoursFrom }) {
  const times = counts.map((_, i) => new Date(hoursFrom).getTime() + i * HOUR)
  // the counts may be some minutes old
  const past = times.filter(start => start + HOUR <= now()).length
  const values = counts.slice(past)
  return values.some(Boolean) ? bars({ label: 'Timers that fire in each hour of the next day', name: 'Timers', unit: 'by the hour, next 24 hours', times: times.slice(past), values,
    open: start => filter({ from: local(start), after: null }) }) : nothing
}

const EXAMPLE = ['POST', 'api/v1/timers', { operations: [{ op: 'schedule', queue: 'reminders', timerKey: 'order-7', delayMs: 3600000, txn: 'reminder-order-7', payload: btoa('{"order":"order-7"}') }] }]

export function view({ timers, page, counts }, { query, me }) {
  const chosen = query.queue || query.from || query.prefix
  return html`${heading('Timers', { beside: html`<span class="soft">${capped(timers.pending)}${timers.overdue ? html` · <span class="bad">${capped(timers.overdue)} late</span>` : nothing}</span>` })}
    ${query.queue || query.prefix ? nothing : hours(timers)}
    ${query.queue || query.prefix || timers.hours.every(due => due < MAX_COUNTED_OF_HOUR) ? nothing : html`<p class="sample soft">A bar shows at most ${number(MAX_COUNTED_OF_HOUR)} of the ${capped(timers.pending)} timers, so more may fire in that hour.</p>`}
    ${page.rows.length || chosen || query.after ? html`<div class="filters"><label class="search">${icon('search')}<input type="search" aria-label="Queue" placeholder="Name of a queue" autocomplete="off" spellcheck="false" .value=${query.queue ?? ''} @change=${event => filter({ queue: event.target.value, key: null, prefix: query.key ?? query.prefix, after: null })}></label>
      <label class="search">${icon('search')}<input type="search" aria-label="Key prefix" placeholder="Key prefix" autocomplete="off" spellcheck="false" .value=${query.key ?? query.prefix ?? ''} @change=${event => filter({ prefix: event.target.value, key: null, after: null })}></label>
      <label>From <input type="datetime-local" .value=${query.from ?? ''} @change=${event => filter({ from: event.target.value, key: null, prefix: query.key ?? query.prefix, after: null })}></label></div>` : nothing}
    ${page.rows.length ? html`${table(page.rows, counts, me)}${page.next || query.after ? html`<nav class="pages" aria-label="Pagination">${query.after ? html`<a class="button" href=${to(['timers'], { ...query, after: null })}>First page</a>` : nothing}
        ${page.next ? html`<a class="button" href=${to(['timers'], { ...query, after: page.next })}>Next</a>` : nothing}</nav>` : nothing}`
      : chosen || query.after ? empty('No timers here', html`Nothing is scheduled${query.queue ? html` for ${named(query.queue)}` : nothing}${query.key ? html` with the key “${query.key}”` : query.prefix ? html` with a key that starts with “${query.prefix}”` : nothing}${query.from ? ' from then on' : ''}. <a href=${to(['timers'])}>Show all timers</a>`)
      : empty('Nothing is scheduled', 'A timer pushes a message later. It is part of the transaction that schedules it.', EXAMPLE)}`
}
