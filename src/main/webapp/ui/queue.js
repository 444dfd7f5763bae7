// One queue: its messages by state, who reads it, where it waits, what is in it, how it is set up.
import { encode, now, path } from './api.js'
import { cancelJobs, cancellation, isCancelling } from './cancel-jobs.js'
import { SOME_POPS, consumers } from './consumers.js'
import { age, byName, capped, compact, count, duration, group, moment, number } from './format.js'
import { loadHistory, rangedChart } from './history.js'
import { attention } from './overview.js'
import { pause, paused, resume } from './pauses.js'
import { seek } from './position.js'
import { push } from './push.js'
import { purge, remove } from './queue-actions.js'
import { optionsOf } from './queue-options.js'
import { figuresOf } from './queues.js'
import { filter, to } from './route.js'
import { about, byState, countOf, linkTo, loadStates, STATES } from './states.js'
import { badge, cell, cut, empty, facts, heading, html, icon, mark, named, nothing, pages, preview, refresh, repeat, section, when } from './ui.js'
import { kindOf } from './work.js'

const LIMIT = 25
/** What this page does not say in another way. */
const ATTENTION = ['stuck', 'retrying', 'dead_letters', 'blocks_retention']
const TABS = { partitions: 'Partitions', messages: 'Messages', options: 'Options' }

/** What the search for a text has found so far. A poll does not repeat it, because it reads many messages. */
let search = null

const keyOf = (name, query) => JSON.stringify([name, query.text, query.all])

async function find(get, name, query) {
  const key = keyOf(name, query)
  if (search?.key === key && !search.goOn) return search
  const before = search?.key === key ? search
    : { messages: [], searched: 0, unreadable: 0, at: now(), from: query.all ? null : new Date(now() - 3_600_000).toISOString() }
  before.goOn = false
  const answer = await get(path('api/v1/messages/search', { queue: name, text: query.text, from: before.from, after: before.next, states: true }))
  search = { ...before, key, messages: [...before.messages, ...withStates(answer)], searched: before.searched + answer.searched,
    unreadable: before.unreadable + (answer.unreadable ?? answer.encrypted), until: answer.until ?? before.until, next: answer.next }
  return search
}

/** Messages, each with the state that it has if the filters of the groups are considered. */
const withStates = ({ messages: rows, states }) => rows.map((one, i) => ({ ...one, state: states?.[i] }))
export const listed = async (get, asked) => withStates(await get(path('api/v1/messages', { ...asked, states: true })))

export async function load({ get, me, path: [, name], query, isPoll }, before) {
  if (!isPoll && !search?.goOn) search = null
  const [states, workers, backlogs, verdict, known] = await Promise.all([loadStates({ get, query }, name), get(path('api/v1/workers', { queue: name })),
    figuresOf(get, name), get(path('api/v1/attention', { queue: name })), get('api/v1/pauses')])
  const pauses = known.pauses.filter(one => one.queue === name)
  const figures = backlogs.queues.find(one => one.queue === name)
  // a new queue has no figures yet
  const kind = figures ?? (await get(`api/v1/resources/queues/${encode(name)}`)).options
  const data = { states, workers, kind, verdict, figures, capturedAt: backlogs.capturedAt, pauses, history: await loadHistory({ get, query }, name) }
  if (query.tab === 'messages' && query.text && me.mayReadPayloads) {
    data.search = await find(get, name, query)
    data.messages = data.search.messages
    // the page becomes shorter or longer, and what was found must stay in sight
    if (before?.search?.key !== data.search.key) requestAnimationFrame(() => document.querySelector('.tabs')?.scrollIntoView())
  } else if (query.tab === 'messages') {
    data.messages = await listed(get, { queue: name, status: query.status, from: query.all ? '2000-01-01T00:00:00Z' : null, limit: LIMIT, offset: query.offset })
  } else if (query.tab === 'options') {
    data.queue = await get(`api/v1/resources/queues/${encode(name)}`)
  } else {
    data.partitions = await get(path('api/v1/resources/partitions', { queue: name, search: query.partition, limit: LIMIT }))
  }
  return data
}

function pauseOrResume(queue, { consumerGroup, waiting }, pauses) {
  const known = pauses.find(one => one.consumerGroup === consumerGroup && one.partition == null)
  return known ? html`<button class="plain" @click=${() => resume(known)}>Resume ${group(consumerGroup)}…</button>`
    : html`<button class="plain" @click=${() => pause({ queue, consumerGroup }, waiting)}>Pause ${group(consumerGroup)}…</button>`
}
const COUNTED = ['waiting', 'running', 'retrying', 'dead']

function groupRow(name, one, { states: { counts }, figures, capturedAt, pauses }, me) {
  // the state and the age come with the next figures
  const known = figures?.groups.find(other => other.consumerGroup === one.consumerGroup)
  return html`<tr><th scope="row">${group(one.consumerGroup)}${about(one) ? html`<small class="code" title=${about(one)}>${about(one)}</small>` : nothing}</th>${cell('State', known ? badge(known.state) : '–', 'w')}
    ${COUNTED.map(state => cell(STATES[state][0], one[state] ? html`<a href=${linkTo(name, state, one)} @click=${() => scrollTo(0, 0)}>${countOf(counts, one, state)}</a>` : 0, one[state] ? 'n' : 'n soft'))}${cell('Oldest', age(known?.oldestAt, capturedAt))}
    <td class="do">${me.mayOperate ? html`<button class="plain" @click=${() => seek(name, one.consumerGroup)}>Change position…</button>${pauseOrResume(name, one, pauses)}` : nothing}</td></tr>`
}

const groups = (name, data, me) => html`<table class="rows groups"><thead><tr><th scope="col">Group</th><th scope="col">State</th>${COUNTED.map(state => html`<th scope="col" class="n">${STATES[state][0]}</th>`)}<th scope="col" class="n">Oldest</th><th scope="col"><span class="hidden">Actions</span></th></tr></thead>
  <tbody>${repeat(data.states.counts.groups, one => one.consumerGroup, one => groupRow(name, one, data, me))}</tbody></table>`

const unread = (name, kind) => empty('This queue has no consumers', `${kind.keepWithoutReaders === false ? 'Retention deletes the messages that no group will get.' : 'Its messages wait for the first pop.'} A group starts with its first pop:`,
  ['GET', path(`api/v1/pop/queue/${encode(name)}`, { consumerGroup: 'billing', subscriptionMode: 'all' })])

const byBacklog = (a, b) => b.pending + b.processing - a.pending - a.processing || byName(a.partition, b.partition)
const partitions = (rows, query) => html`${rows.length === LIMIT || query.partition ? html`<div class="filters"><label class="search">${icon('search')}<input type="search" aria-label="Part of the name of a partition" placeholder="Partition" spellcheck="false" .value=${query.partition ?? ''} @input=${event => filter({ partition: event.target.value }, true)}></label>
    ${rows.length === LIMIT ? html`<span>The ${LIMIT} with the most waiting messages</span>` : nothing}</div>` : nothing}
  ${rows.length ? html`<table class="rows"><thead><tr><th scope="col">Partition</th><th scope="col" class="n">Waiting</th><th scope="col" class="n">Running</th><th scope="col" class="n">Retrying</th><th scope="col" class="n">Oldest waits</th></tr></thead>
  <tbody>${repeat([...rows].sort(byBacklog), one => one.partitionId, one => html`<tr data-row><th scope="row"><a href=${to(['partitions', one.partitionId])}>${named(one.partition)}</a></th>
    ${[['Waiting', one.pending - one.retrying], ['Running', one.processing], ['Retrying', one.retrying]].map(([label, value]) => cell(label, compact(value), value ? 'n' : 'n soft'))}${cell('Oldest waits', one.lagSeconds === null ? '–' : duration(one.lagSeconds), one.lagSeconds === null ? 'n soft' : 'n')}</tr>`)}</tbody></table>`
  : query.partition ? empty('No partition with this name', html`None has “${query.partition}” in its name. <button @click=${() => filter({ partition: null })}>Show all</button>`)
  : empty('No partition has messages', 'Retention deleted them, or nobody has pushed yet.')}`

const isReplayed = (one, rows) => one.status === 'completed' && rows.some(copy => copy.onlyGroup && copy.partitionId === one.partitionId
  && copy.offset > one.offset && copy.transactionId === one.transactionId)
/** With very many groups the server gives no state, and the status completed does not say whether they succeeded. */
const status = (one, rows) => isReplayed(one, rows) ? badge('replayed') : ['cancelled', 'dead_letter'].includes(one.status) ? badge(one.status)
  : !one.state && one.status === 'completed' ? badge('earlier', 'finished') : badge(one.state ?? one.status)

/** Messages with their state, as links. */
export const messages = (rows, ofQueue, blocking = []) => html`<table class="rows"><thead><tr><th scope="col">Message</th><th scope="col">State</th>${ofQueue ? html`<th scope="col">Partition</th>` : nothing}<th scope="col" class="n">Offset</th><th scope="col" class="n">Pushed</th></tr></thead>
  <tbody>${repeat(rows, one => one.id, one => html`<tr data-row><th scope="row"><a class="code" href=${to(['messages', one.partitionId, one.transactionId], { offset: one.offset })}>${named(one.transactionId)}</a>${preview(one)}</th>
    ${cell('State', blocking.includes(one.offset) ? badge('failed', 'blocks') : status(one, rows), 'w')}${ofQueue ? cell('Partition', html`<a href=${to(['partitions', one.partitionId])}>${named(one.partition)}</a>`, 'place') : nothing}${cell('Offset', number(one.offset))}${cell('Pushed', when(one.createdAt))}</tr>`)}</tbody></table>`

/** How far the search came, and how to go on. */
const reach = ({ searched, unreadable, at, from, until, next }) => html`<p class="reach soft" role="status">Searched ${count(searched, 'message')} at ${moment(at)}${next
    ? until ? `, back to ${moment(until)}` : '' : `: all that are kept${from ? ` and were pushed since ${moment(from)}` : ''}`}.
  ${unreadable ? `${count(unreadable, 'payload')} could not be decrypted or read. ` : nothing}
  ${next ? html`<button @click=${searchOn}>Search on</button>` : from ? html`<button @click=${() => filter({ all: 1 })}>Search older messages</button>` : nothing}</p>`

function searchOn() {
  if (search) search.goOn = true
  refresh()
}

const found = (result, text) => html`${result.messages.length ? messages(result.messages, true)
  : empty(result.next ? 'Nothing found yet' : result.from ? 'Nothing found in the last hour' : 'Nothing found',
    html`No payload among these has “${text}”. The search is case-sensitive.`)}${reach(result)}`

const latest = (rows, query, name) => html`${rows.length ? messages(rows, true)
  : empty('No messages here', query.all ? 'None match, or retention deleted them.' : html`None in the last hour. <button @click=${() => filter({ all: 1 })}>Show all</button>`)}
  ${pages({ offset: Number(query.offset ?? 0), limit: LIMIT, shown: rows.length }, offset => to(['queues', name], { ...query, offset }))}`

function browse(data, query, name, me) {
  const text = me.mayReadPayloads ? query.text : null
  return html`<div class="filters">${!me.mayReadPayloads ? nothing : html`<label class="search">${icon('search')}<input type="search" aria-label="Text in the payload" placeholder="Text in the payload, press Enter" spellcheck="false" .value=${query.text ?? ''} @change=${event => filter({ text: event.target.value, status: null, offset: null })}
        @keydown=${event => { if (event.key === 'Enter' && event.target.value === text) refresh() }}></label>`}
      ${text ? nothing : html`<label>State <select @change=${event => filter({ status: event.target.value, offset: null })}>
      ${[['', 'all'], ['pending', 'waiting or retrying'], ['processing', 'running'], ['completed', 'finished, no dead letter'], ['dead_letter', 'dead letters']].map(([key, label]) => html`<option value=${key} ?selected=${key === (query.status ?? '')}>${label}</option>`)}</select></label>`}
      <label>Pushed <select @change=${event => filter({ all: event.target.value, offset: null })}><option value="" .selected=${!query.all}>in the last hour</option><option value="1" .selected=${Boolean(query.all)}>at any time</option></select></label></div>
    ${data.search?.key !== (text ? keyOf(name, query) : undefined) ? html`<p class="soft">Loading…</p>`
      : text ? found(data.search, text) : latest(data.messages, query, name)}`
}

export function view(data, { path: [, name], query, me }) {
  const { figures, capturedAt, pauses, verdict } = data
  const { counts } = data.states
  const isWork = data.kind.ordered === false
  const items = verdict.items.filter(item => ATTENTION.includes(item.kind))
  const tab = TABS[query.tab] ? query.tab : 'partitions'
  const isPaused = pauses.some(one => !one.consumerGroup && one.partition == null)
  const start = new Date(capturedAt).getTime() - 30 * 60_000
  return html`${heading(named(name), {
    above: html`<a href=${to(['queues'])}>Queues</a>`, beside: html`${figures ? badge(figures.state) : nothing}${kindOf(data.kind)}`,
    actions: html`${me.mayOperate ? html`<button @click=${() => push(name, isWork)}>Push a message…</button>${isPaused ? nothing : html`<button @click=${() => pause({ queue: name })}>${icon('pause')}Pause the queue…</button>`}` : nothing}
      ${me.mayAdminister ? html`<button class="danger-text" ?disabled=${isCancelling(name)} @click=${() => cancelJobs(name, isPaused, me)}>Cancel jobs…</button>
        <button class="danger-text" @click=${() => purge(name)}>Purge…</button>
        <button class="danger-text" @click=${() => remove(name)}>Delete…</button>` : nothing}`
  })}
    ${paused(pauses, me)}
    ${cancellation(name)}
    ${items.length ? attention(items, verdict.capturedAt) : nothing}
    ${byState(data.states, { query, me }, data.workers.workers, isWork)}
    ${section('Groups', counts.unread ? unread(name, data.kind) : groups(name, data, me), cut(counts.truncated, `only the first ${number(counts.groups?.length)}`))}
    ${section('Consumers', consumers(data.workers, figures, counts), cut(data.workers.truncated, SOME_POPS))}
    ${figures ? section('Traffic', html`${facts([['Oldest', age(figures.oldestAt, capturedAt)], ['In / min', number(figures.pushedPerMinute)], ['Out / min', number(figures.settledPerMinute)],
        ['Dead letters of all groups', figures.deadLetters ? html`<a href=${to(['dead-letters'], { queue: name })}>${capped(figures.deadLetters)}</a>` : 0],
        ['As of', `${age(capturedAt)} ago`]])}
      ${rangedChart(data.history ?? { label: 'Messages pushed and settled in the last 30 minutes', unit: 'messages a minute', times: figures.pushed.map((_, i) => start + i * 60_000), series: [{ name: 'Pushed', values: figures.pushed }, { name: 'Settled', values: figures.settled }] }, '30 min')}`)
      : html`<p class="band spaced">${mark('idle')}<span>The chart appears when the statistics are refreshed.</span></p>`}
    <nav class="tabs" aria-label="Parts of the queue">${Object.entries(TABS).map(([key, label]) => html`<a href=${to(['queues', name], { tab: key === 'partitions' ? null : key, range: query.range })} aria-current=${key === tab ? 'true' : nothing}>${label}</a>`)}</nav>
    ${tab === 'partitions' && data.partitions ? html`${counts.groups.length > 1 && data.partitions.partitions.length ? html`<p class="filters">Each partition as its slowest group sees it</p>` : nothing}${partitions(data.partitions.partitions, query)}` : tab === 'messages' && data.messages ? browse(data, query, name, me) : tab === 'options' && data.queue ? optionsOf(data, me) : html`<p class="soft">Loading…</p>`}`
}
