// The frame of all pages: navigation, loading, the keyboard, the token.
import { render } from './lib/lit-html.js'
import { repeat } from './lib/directives/repeat.js'
import { call, now, token } from './api.js'
import { show } from './actions.js'
import { cellBand, cellChoice } from './cells.js'
import { compact, time } from './format.js'
import { route, to } from './route.js'
import { open as openSearch } from './search.js'
import { empty, html, icon, mark, nothing, refresh } from './ui.js'

/** Each page has load(context) => data and view(data, context) => template; context.get reads the API. It may have an interval of its own, and show(data), which is called before new data is drawn. */
const PAGES = {
  '': { name: 'Overview', icon: 'overview', key: 'o', module: () => import('./overview.js') },
  queues: { name: 'Queues', icon: 'queues', key: 'q', module: path => path.length > 1 ? import('./queue.js') : import('./queues.js') },
  'dead-letters': { name: 'Dead letters', icon: 'dead', key: 'd', module: () => import('./dead-letters.js') },
  timers: { name: 'Timers', icon: 'timers', key: 't', module: () => import('./timers.js') },
  schedules: { name: 'Schedules', icon: 'schedules', key: 'c', module: () => import('./schedules.js') },
  workers: { name: 'Workers', icon: 'workers', key: 'w', module: () => import('./workers.js') },
  steps: { name: 'Steps', icon: 'steps', key: 'p', module: () => import('./steps.js') },
  keys: { name: 'Keys', icon: 'keys', key: 'k', module: () => import('./keys.js') },
  traces: { name: 'Traces', icon: 'traces', key: 'r', module: () => import('./traces.js') },
  system: { name: 'System', icon: 'system', key: 's', module: () => import('./system.js') },
  storage: { name: 'Storage', icon: 'storage', key: 'b', module: () => import('./storage.js') },
  audit: { name: 'Audit log', icon: 'audit', key: 'a', module: () => import('./audit.js') },
  partitions: { name: 'Partition', part: 'queues', module: () => import('./partition.js') },
  messages: { name: 'Message', part: 'queues', module: () => import('./message.js') }
}
const INTERVAL = 5000
const SLOWER = 5
const THEMES = ['auto', 'light', 'dark']

const state = {
  me: null, attention: null, data: null, shown: null, error: null, problem: null, login: false, menu: false,
  refusal: null, live: true, answeredAt: null, theme: localStorage.getItem('lockstep.theme') ?? 'auto'
}
let turn = 0
let timer = null
let loading = null

/** Loads the page's figures. A later call ends an earlier one. @param isPoll whether nothing but time has passed since the last one */
async function load(isPoll = false) {
  clearTimeout(timer)
  loading?.abort()
  loading = new AbortController()
  const { signal } = loading
  const mine = ++turn
  const started = performance.now()
  const { path, query } = route()
  const place = path.join('/')
  const get = where => call('GET', where, undefined, { signal })
  let wait = INTERVAL
  try {
    const module = (PAGES[path[0]] ?? PAGES['']).module(path)
    const [page, me] = await Promise.all([module, state.me ?? get('api/v1/me')])
    if (mine !== turn) return
    if (!me.role || me.role === 'write-only') throw Object.assign(new Error(), { status: 401, rights: me.rights })
    state.me = me
    const context = { path, query, get, me, isPoll, post: (where, body) => call('POST', where, body, { signal }) }
    const [verdict, data] = await Promise.all([page.hasAttention ? null : get('api/v1/attention?limit=1'), page.load(context, state.shown?.place === place ? state.data : null)])
    if (mine !== turn) return
    const attention = verdict ?? data.attention
    const moved = state.shown && state.shown.place !== place
    page.show?.(data)
    Object.assign(state, { attention, data, shown: { place, page, context }, error: null, problem: null, login: false, answeredAt: now() })
    wait = Math.max(page.interval ?? INTERVAL, SLOWER * (performance.now() - started))
    draw()
    if (moved) {
      scrollTo(0, 0)
      document.querySelector('h1')?.focus({ preventScroll: true })
    }
  } catch (e) {
    if (mine !== turn || e.name === 'AbortError') return
    if (e.status === undefined) console.error(e)
    if (e.status === 401) Object.assign(state, { login: true, rights: e.rights, me: null, data: null, shown: null })
    else if (e.status === 0 || e.status === 429 || e.status >= 500) state.problem = e.message
    else Object.assign(state, { error: { place, message: e.message, status: e.status, isSetup: e.isSetup }, problem: null })
    wait = Math.max(INTERVAL, (e.retryAfter ?? 0) * 1000)
    draw()
  }
  if (state.live && !state.login && !document.hidden) timer = setTimeout(load, wait, true)
}

function draw() {
  const { path } = route()
  const current = PAGES[path[0]] ?? PAGES['']
  const { total = 0, urgent = 0 } = state.attention ?? {}
  const number = total ? html`<span class="number ${urgent ? 'bad' : ''}" aria-label=${urgent ? `${urgent} urgent` : `${total} not urgent`}>${compact(urgent || total)}</span>` : nothing
  document.title = `${urgent ? `(${urgent}) ` : ''}${current.name} · Lockstep`
  document.documentElement.dataset.theme = state.theme
  render(html`
    <a class="skip" href="#main" @click=${event => { event.preventDefault(); document.querySelector('h1')?.focus() }}>Skip to the content</a>
    <header class="side ${state.menu ? 'open' : ''} ${state.login ? 'logged-out' : ''}">
      <div class="brand"><a href="#/"><img src="ui/icon.svg" alt="" width="22" height="22">Lockstep</a>
        ${total ? html`<a class="small-only" href="#/">${number}</a>` : nothing}
        <button class="plain small-only" aria-label="Search" @click=${search}>${icon('search')}</button>
        <button class="plain small-only" aria-label="Menu" aria-expanded=${state.menu} @click=${() => { state.menu = !state.menu; draw() }}>${icon(state.menu ? 'close' : 'menu')}</button></div>
      <button class="find" @click=${search}>${icon('search')}Search<kbd>/</kbd></button>
      ${cellChoice(state.me?.cells)}
      <nav aria-label="Pages">${Object.entries(PAGES).filter(([, page]) => page.icon).map(([name, page]) => html`
        <a class=${name === 'system' ? 'apart' : ''} href=${name ? to([name]) : '#/'} aria-current=${page === current || current.part === name ? 'page' : nothing}>
          ${icon(page.icon)}${page.name}${name ? nothing : number}</a>`)}</nav>
      <div class="foot">
        <button class="plain live" aria-pressed=${state.live} title=${state.live ? 'Pause live updates' : 'Resume live updates'}
          @click=${hold}>${state.live ? html`<i class=${state.problem ? 'off' : ''}></i>${state.problem ? 'No answer' : 'Live'}` : html`${icon('pause')}Paused`}</button>
        <button class="plain" aria-label="Theme: ${state.theme}" title="Theme: ${state.theme}" @click=${changeTheme}>${icon({ auto: 'auto', light: 'sun', dark: 'moon' }[state.theme])}</button>
        <button class="plain" aria-label="Keyboard shortcuts" title="Keyboard shortcuts" @click=${help}>${icon('help')}</button>
        ${state.me ? html`<p>${state.me.tokensRequired ? html`${state.me.subject ?? 'No name'} · ${state.me.role} · <button class="link" @click=${logout}>Log out</button>` : state.me.role === 'admin' ? 'Everybody is admin' : nothing}${state.me.version ? html`<br>Version ${state.me.version}<br>${state.me.commit} · data format ${state.me.dataFormat}` : nothing}</p>` : nothing}
      </div>
    </header>
    <main id="main" class=${state.problem ? 'old' : ''}>
      ${state.problem ? html`<p class="band bad" role="alert">${mark('urgent')}<span>No data since ${state.answeredAt ? time(state.answeredAt) : 'the start'}: ${state.problem}. Retrying automatically.</span></p>` : nothing}
      ${state.refusal && !state.error?.isSetup ? html`<p class="band bad setup" role="alert">${mark('urgent')}<span>${state.refusal}</span></p>` : nothing}
      ${cellBand(state.me?.cells)}
      ${state.login ? login() : content(path.join('/'))}
    </main>`, document.getElementById('app'))
}

function content(place) {
  if (state.error?.place === place) {
    const { status, message, isSetup } = state.error
    if (isSetup) return html`<h1 tabindex="-1" class="alone">The console cannot use the server</h1><p class="band bad setup" role="alert">${mark('urgent')}<span>${message}</span></p>`
    return html`<h1 tabindex="-1" class="alone">${status === 404 ? 'Not found' : status === 403 ? 'Permission denied' : 'Request failed'}</h1>
      ${empty(message, html`${status === 404 ? 'It was deleted, or retention removed it. ' : ''}<a href="#/">Back to the overview</a>, or press <kbd>/</kbd> to search.`)}`
  }
  if (state.shown?.place !== place) return html`<h1 tabindex="-1" class="alone loading">Loading…</h1>`
  const { page, context } = state.shown
  // a page starts with elements of its own, not with the inputs of the one before
  return repeat([place], () => place, () => page.view(state.data, { ...context, query: route().query }))
}

function login() {
  return html`<form class="login" @submit=${event => {
    event.preventDefault()
    token.set(event.target.elements.token.value.trim())
    event.target.reset()
    state.login = false
    refresh()
  }}><h1 tabindex="-1">Log in</h1><p>${state.rights ? `The console needs a role without a pattern: read-only, read-write or admin. This token has ${state.rights.join(', ')}.`
    : token.get() ? 'The server rejected this token. It may have expired.' : 'This server requires a token. Ask your administrator for one.'}
    The token stays in this tab until you close it.</p>
    <div class="field"><label for="token">Token</label><input id="token" name="token" type="password" autocomplete="off" required></div>
    <button class="primary">Log in</button></form>`
}
function logout() {
  token.set(null)
  Object.assign(state, { me: null, attention: null, data: null, shown: null })
  refresh()
}

/** Over plain HTTP, a browser names its page only in requests other than GET. So a refusal would not show before the first action. */
async function tryAction() {
  try {
    await call('OPTIONS', 'api/v1/me')
  } catch (e) {
    if (e.code === 'cross_site') state.refusal = e.message
    draw()
  }
}

/** Stops refreshing the figures, or starts it again. */
function hold() {
  state.live = !state.live
  draw()
  refresh()
}

function changeTheme() {
  state.theme = THEMES[(THEMES.indexOf(state.theme) + 1) % THEMES.length]
  localStorage.setItem('lockstep.theme', state.theme)
  draw()
}

/** What the search can do besides opening pages. */
const commands = () => [
  { icon: 'auto', name: 'Change the theme', run: changeTheme },
  { icon: state.live ? 'pause' : 'play', name: state.live ? 'Pause live updates' : 'Resume live updates', run: hold },
  { icon: 'help', name: 'Keyboard shortcuts', run: help },
  ...state.me?.tokensRequired ? [{ icon: 'right', name: 'Log out', run: logout }] : []
]
/** Opens at once: the keys that follow must find its field. */
const search = () => openSearch(state.me, commands())

function help() {
  const key = (keys, what) => html`<tr><td>${keys.split(' ').map(one => html`<kbd>${one}</kbd> `)}</td><td>${what}</td></tr>`
  show('Keyboard shortcuts', html`<table class="keys"><tbody>${key('/', 'Search')}
    ${Object.values(PAGES).filter(page => page.key).map(page => key(`g ${page.key}`, page.name))}
    ${key('j k', 'Next and previous row')}${key('Enter', 'Open the row')}${key('x', 'Select the row, in the list of dead letters')}${key('?', 'This list')}</tbody></table>`)
}

let first = null
addEventListener('keydown', event => {
  if (event.key === 'k' && !state.login && (event.metaKey || event.ctrlKey) && !document.querySelector('dialog[open]')) {
    event.preventDefault()
    return search()
  }
  if (state.login || event.metaKey || event.ctrlKey || event.altKey || event.target.closest('input, textarea, select, dialog')) return
  const was = first
  first = null
  const page = was === 'g' && Object.entries(PAGES).find(([, one]) => one.key === event.key)
  if (page) location.hash = to([page[0]])
  else if (event.key === 'g') first = 'g'
  else if (event.key === '/') { event.preventDefault(); search() }
  else if (event.key === '?') help()
  else if (event.key === 'x') document.activeElement.closest('[data-row]')?.querySelector('input[type=checkbox]')?.click()
  else if (event.key === 'j' || event.key === 'k') row(event.key === 'j' ? 1 : -1)
})
/** Moves the focus to the link of a neighbouring row. */
function row(by) {
  const rows = [...document.querySelectorAll('main [data-row]')]
  const at = rows.indexOf(document.activeElement.closest('[data-row]'))
  const next = rows[at < 0 ? 0 : Math.min(rows.length - 1, Math.max(0, at + by))]
  next?.querySelector('a, summary, button')?.focus()
}

addEventListener('hashchange', () => { state.menu = false; state.error = null; draw(); load() })
addEventListener('refresh', () => load())
addEventListener('redraw', draw)
document.addEventListener('visibilitychange', () => document.hidden ? clearTimeout(timer) : load())
draw()
document.getElementById('not-started')?.remove()
load()
if (!isSecureContext) tryAction()
