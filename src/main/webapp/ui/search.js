// One field finds queues, groups, partitions, messages, timers, keys, pages and commands.
import { render } from './lib/lit-html.js'
import { call, path } from './api.js'
import { forget } from './dead-letter-search.js'
import { dialog, openDialog } from './dialog.js'
import { compact, group } from './format.js'
import { pause, resume, subject } from './pauses.js'
import { push } from './push.js'
import { remove } from './queue-actions.js'
import { waiting } from './queues.js'
import { route, to } from './route.js'
import { create } from './schedules.js'
import { html, icon, named, nothing, refresh } from './ui.js'

const PLACES = { Overview: '#/', Queues: '#/queues', 'Dead letters': '#/dead-letters', Timers: '#/timers', Schedules: '#/schedules', Workers: '#/workers', Steps: '#/steps', Keys: '#/keys', Traces: '#/traces', System: '#/system',
  Storage: '#/storage', 'Audit log': '#/audit' }
const DELAY = 150
const LIMIT = 8
/** The server finds so many of each kind. */
const MAX_FOUND = 20
let state

const waits = queue => waiting(queue) ? `${compact(waiting(queue))} waiting` : nothing

/** The start of a list. The dialog says so if there is more. */
function first(items, total, what, advice = 'Type more of the name.') {
  if (total > LIMIT) state.cut = `Only ${LIMIT} of ${compact(total)} ${what} are listed. ${advice}`
  return items.slice(0, LIMIT)
}

async function urgentQueues(signal) {
  const { queues, total } = await call('GET', path('api/v1/resources/backlogs', { limit: LIMIT }), undefined, { signal })
  return first(queues, total, 'queues', 'To search the messages of another, open it first.')
}

async function pausesOf(text, signal) {
  const all = (await call('GET', 'api/v1/pauses', undefined, { signal })).pauses.filter(one => one.queue.toLowerCase().includes(text.toLowerCase()))
  return first(all, all.length, 'pauses').map(one => ({ icon: 'play', name: html`Resume ${subject(one)}…`, run: () => resume(one) }))
}

const ofQueues = (name, icon, run) => async (text, signal) => {
  const ask = query => call('GET', path('api/v1/resources/backlogs', query), undefined, { signal })
  // a search also finds names of groups, and shows the most urgent queue first
  const [exact, some] = await Promise.all([text ? ask({ queue: text }) : { queues: [] }, ask({ search: text, limit: LIMIT })])
  return first([...exact.queues, ...some.queues.filter(one => one.queue !== text)], some.total, 'queues')
    .map(queue => ({ icon, name: html`${name} ${named(queue.queue)}…`, about: waits(queue), run: () => run(queue) }))
}

/** Commands that want a name: the word that begins them, what they do, who may, and what it finds for a part of a name. */
const VERBS = [
  { word: 'pause', name: 'Pause a queue', icon: 'pause', may: me => me.mayOperate, find: ofQueues('Pause', 'pause', queue => pause({ queue: queue.queue })) },
  { word: 'resume', name: 'Resume a queue', icon: 'play', may: me => me.mayOperate, find: pausesOf },
  { word: 'push', name: 'Push a message', icon: 'right', may: me => me.mayOperate, find: ofQueues('Push a message to', 'right', queue => push(queue.queue, queue.ordered === false)) },
  { word: 'delete', name: 'Delete a queue', icon: 'close', may: me => me.mayAdminister, find: ofQueues('Delete', 'close', queue => remove(queue.queue)) }
]

/**
 * Opens the search.
 *
 * @param me who searches; null before the login
 * @param commands further ones: {icon, name, run}
 */
export function open(me, commands) {
  openDialog(() => {
    state = { me, commands, text: '', found: null, acts: [], offers: [], error: null, loading: null, at: 0 }
    dialog.classList.add('palette')
    draw()
  }, () => state.loading?.abort())
}

/** Where a text may be that nothing has in its name: in the messages of the open queue, or of those that need attention most. */
async function elsewhere(text, signal) {
  const { path: [page, open] } = route()
  const names = page === 'queues' && open !== undefined ? [open] : (await urgentQueues(signal)).map(one => one.queue)
  return names.map(name => ({ icon: 'search', name: html`Search the messages of ${named(name)}`, about: 'payloads', link: to(['queues', name], { tab: 'messages', text }) }))
}

const amongDeadLetters = text => ({ icon: 'dead', name: 'Search the dead letters', about: 'payloads, headers and ids', link: to(['dead-letters'], { payloadContains: text }) })

const may = verb => state.me !== null && verb.may(state.me)

async function type(text) {
  state.loading?.abort()
  state.loading = new AbortController()
  const { signal } = state.loading
  const asked = text.trim()
  const [word, ...rest] = asked.split(/\s+/)
  const verb = VERBS.find(one => one.word === word.toLowerCase() && may(one))
  // Enter must not choose what an earlier text has found
  Object.assign(state, { text, at: 0, verb, found: null, acts: [], offers: [], cut: null, error: null, isEntered: false, isUnknown: false, waits: Boolean(asked) })
  draw()
  await new Promise(done => setTimeout(done, DELAY))
  if (signal.aborted) return
  try {
    const [found, acts] = await Promise.all([asked && !(verb && rest.length) ? call('GET', path('api/v1/search', { q: asked }), undefined, { signal }) : null, verb ? verb.find(rest.join(' '), signal) : []])
    Object.assign(state, { found, acts, error: null })
    state.isUnknown = Boolean(asked) && !(verb && rest.length) && !results().length
    if (found && state.me?.mayReadPayloads) state.offers = [amongDeadLetters(asked), ...state.isUnknown ? await elsewhere(asked, signal) : []]
    state.waits = false
  } catch (e) {
    if (e.name === 'AbortError') return
    Object.assign(state, { error: e.message, waits: false })
  }
  draw()
  if (state.isEntered && !signal.aborted && dialog.open && !state.error && results()[state.at]) choose(results()[state.at])
}

/** What can be chosen: {icon, name, about}, and a link, something to run, or a text that goes into the field. */
function results() {
  const text = state.text.trim().toLowerCase()
  const has = name => name.toLowerCase().includes(text)
  const { queues = [], groups = [], partitions = [], messages = [], delayed = [], timers = [], keys = [] } = state.found ?? {}
  const pages = Object.entries(PLACES).filter(([name]) => has(name) || has(`go to ${name}`)).map(([name, link]) => ({ icon: 'right', name, about: 'page', link }))
  const verbs = VERBS.filter(verb => may(verb) && !state.acts.length && has(verb.name)).map(verb => ({ icon: verb.icon, name: `${verb.name}…`, about: html`<code>${verb.word}</code> and a name`, text: `${verb.word} `, last: verb.word === 'delete' }))
  return [
    ...state.acts,
    ...queues.map(name => ({ icon: 'queues', name: named(name), about: 'queue', link: to(['queues', name]) })),
    ...partitions.map(one => ({ icon: 'queues', name: named(one.partition), about: html`partition of ${named(one.queue)}`, link: to(['partitions', one.partitionId]) })),
    ...messages.map(one => ({ icon: 'traces', name: one.transactionId, about: html`message in ${named(one.queue)}, ${named(one.partition)}`, link: to(['messages', one.partitionId, one.transactionId], { offset: one.offset }) })),
    ...delayed.map(one => ({ icon: 'timers', name: one.transactionId, about: html`delayed message in ${named(one.queue)}`, link: to(['queues', one.queue], { state: 'delayed', id: one.messageId }) })),
    ...groups.map(one => ({ icon: 'workers', name: group(one), about: 'group', link: to(['queues'], { search: one }) })),
    ...timers.map(one => ({ icon: 'timers', name: one.timerKey, about: html`timer for ${named(one.queue)}`, link: to(['timers'], { queue: one.queue, key: one.timerKey }) })),
    ...keys.map(one => ({ icon: 'keys', name: one.key, about: `key in ${one.namespace}`, link: to(['keys', one.namespace], { key: one.key }) })),
    ...pages, ...verbs.filter(one => !one.last),
    ...[...state.me?.mayOperate ? [{ icon: 'schedules', name: 'New schedule…', run: create }] : [], ...state.commands].filter(one => has(one.name)).map(one => ({ about: 'command', ...one })),
    ...verbs.filter(one => one.last), ...state.offers
  ]
}

function choose({ link, run, text }) {
  if (text) {
    const input = dialog.querySelector('input')
    input.value = text
    input.focus()
    return type(text)
  }
  if (link) {
    // the page may show this search already, with what it found then
    forget()
    if (location.hash === new URL(link, location).hash) refresh()
    else location.hash = link
  }
  dialog.close()
  run?.()
}

function press(event, all) {
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (by) {
    event.preventDefault()
    state.at = Math.min(all.length - 1, Math.max(0, state.at + by))
    draw()
    dialog.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' })
  } else if (event.key === 'Enter' && all[state.at]) {
    event.preventDefault()
    choose(all[state.at])
  } else if (event.key === 'Enter' && state.waits) {
    // after a paste, Enter comes before the results
    state.isEntered = true
  }
}

function draw() {
  const all = results()
  render(html`<div><h2 id="dialog-title" class="hidden">Search</h2>
    <label class="search">${icon('search')}<input type="text" role="combobox" aria-label="Search" aria-expanded="true" aria-controls="found" aria-activedescendant=${all.length ? `found-${state.at}` : nothing} autocomplete="off" spellcheck="false" autofocus
      placeholder="A name, an id, or a command" @input=${event => type(event.target.value)} @keydown=${event => press(event, all)}></label>
    ${state.error ? html`<p class="problem" role="alert">${state.error}</p>` : nothing}
    <ul id="found" role="listbox" aria-label="Results">${all.map((one, i) => html`<li id="found-${i}" role="option" aria-selected=${i === state.at} @click=${() => choose(one)}>${icon(one.icon)}<b>${one.name}</b><span>${one.about ?? nothing}</span></li>`)}</ul>
    ${state.cut ? html`<p class="soft cut">${state.cut}</p>` : Object.values(state.found ?? {}).some(kind => kind?.length >= MAX_FOUND)
      ? html`<p class="soft cut">At most ${MAX_FOUND} of each kind are listed, so there may be more.</p>` : nothing}
    ${state.found && state.found.complete === false ? html`<p class="soft">The search ran out of time, so there may be more.</p>` : nothing}
    ${all.length && !state.isUnknown || state.waits ? nothing : html`<p class="soft">Nothing has “${state.text}” in its name or id.</p>`}</div>`, dialog)
}
