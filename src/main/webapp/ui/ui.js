// What all pages are made of: icons, states, times, empty places, copied text.
import { html, svg, nothing } from './lib/lit-html.js'
import { repeat } from './lib/directives/repeat.js'
import { count, relative } from './format.js'
import { compacted, indented, textOf } from './json-text.js'
import { curl } from './api.js'

export { html, svg, nothing, repeat }

/** Loads the page's figures again, now. */
export const refresh = () => dispatchEvent(new Event('refresh'))
/** Draws the page again with the figures it has. */
export const redraw = () => dispatchEvent(new Event('redraw'))

const ICONS = {
  storage: 'M3 4c0-2.4 10-2.4 10 0s-10 2.4-10 0v8c0 2.4 10 2.4 10 0V4M3 8c0 2.4 10 2.4 10 0',
  overview: 'M2 9.5h2.5l2-6 3 9 2-5h2.5', queues: 'M2.5 4h11M2.5 8h11M2.5 12h7', dead: 'M8 2 14.5 13.5h-13zM8 6.5v3.2M8 11.6v.1',
  timers: 'M8 4.5V8l2.3 1.6M14 8A6 6 0 1 1 2 8a6 6 0 0 1 12 0', schedules: 'M3 7a5.2 5.2 0 0 1 9-2.5L13.5 6M13.5 2.5V6H10M13 9a5.2 5.2 0 0 1-9 2.5L2.5 10M2.5 13.5V10H6', workers: 'M3 3h10v4H3zM3 9h10v4H3zM5.5 5h.1M5.5 11h.1',
  steps: 'M2.5 12.5h3.7V8h3.6V3.5h3.7', keys: 'M9 7l4.5-4.5M11.5 4.5 13 6M9.5 9.5a3 3 0 1 1-6 0 3 3 0 0 1 6 0', traces: 'M2.5 4h5M5 8h6M8.5 12h5',
  system: 'M3 5h6M12 5h1M3 11h1M7 11h6M12 5a1.5 1.5 0 1 1-3 0 1.5 1.5 0 0 1 3 0M7 11a1.5 1.5 0 1 1-3 0 1.5 1.5 0 0 1 3 0',
  audit: 'M4 2.5h8v11H4zM6 5.5h4M6 8h4M6 10.5h2', search: 'M10.5 10.5 14 14M11.5 7a4.5 4.5 0 1 1-9 0 4.5 4.5 0 0 1 9 0',
  close: 'M4 4l8 8M12 4l-8 8', copy: 'M5.5 5.5h7v8h-7zM3.5 10.5v-8h7', menu: 'M2.5 4.5h11M2.5 8h11M2.5 11.5h11', right: 'M6 3.5 10.5 8 6 12.5',
  sun: 'M11 8a3 3 0 1 1-6 0 3 3 0 0 1 6 0M8 1.5V3M8 13v1.5M1.5 8H3M13 8h1.5M3.4 3.4l1 1M11.6 11.6l1 1M12.6 3.4l-1 1M4.4 11.6l-1 1',
  moon: 'M13.5 9.5A6 6 0 0 1 6.5 2.5a6 6 0 1 0 7 7', auto: 'M14 8A6 6 0 1 1 2 8a6 6 0 0 1 12 0M8 2v12M8 5l4.8 0M8 8h6M8 11h4.8',
  lock: 'M4 7.5h8v6H4zM5.5 7.5V5.3a2.5 2.5 0 0 1 5 0v2.2', play: 'M5 3.5 12.5 8 5 12.5z', pause: 'M5.5 3.5v9M10.5 3.5v9', help: 'M6 6a2 2 0 1 1 2.8 1.9c-.5.3-.8.6-.8 1.3M8 11.5v.1',
  ok: 'M3.5 8.5 6.5 11.5 12.5 5', external: 'M6 3.5H3.5v9h9V10M9 3.5h3.5V7M12 4 7.5 8.5'
}
export const icon = name => html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${ICONS[name]}></path></svg>`

/** Each state has a colour, a shape and a word. */
const STATES = {
  stalled: ['warn', 'ring', 'no progress'],
  ok: ['good', 'ok', 'active'], idle: ['quiet', 'dash', 'idle'], stuck: ['bad', 'block', 'stuck'], unread: ['warn', 'ring', 'no reader'],
  behind: ['warn', 'half', 'behind'], paused: ['quiet', 'bars', 'paused'], ready: ['busy', 'ring', 'ready'], leased: ['busy', 'disc', 'running'],
  retrying: ['warn', 'half', 'retrying'], delayed: ['quiet', 'half', 'delayed'], limited: ['quiet', 'half', 'limited'], pending: ['quiet', 'ring', 'waiting'], processing: ['busy', 'disc', 'running'],
  completed: ['good', 'ok', 'settled'], dead_letter: ['dead', 'cross', 'dead letter'], replayed: ['dead', 'half', 'replayed'], urgent: ['bad', 'block', 'urgent'], notice: ['warn', 'half', 'notice'],
  running: ['busy', 'disc', 'running'], done: ['good', 'ok', 'done'], stopped: ['quiet', 'bars', 'stopped'], failed: ['bad', 'cross', 'failed'],
  waiting: ['quiet', 'ring', 'waiting'], settled: ['good', 'ok', 'settled'], dead: ['dead', 'cross', 'dead'],
  excluded: ['quiet', 'dash', 'for no group'], earlier: ['quiet', 'dash', 'passed over'], cancelled: ['quiet', 'cross', 'cancelled']
}
const SHAPES = {
  ok: svg`<path d="M2.5 6.5 5 9l4.5-5.5" class="stroke"></path>`, dash: svg`<path d="M3 6h6" class="stroke"></path>`,
  block: svg`<path d="M6 .8 11.2 6 6 11.2.8 6z"></path>`, ring: svg`<circle cx="6" cy="6" r="3.8" class="stroke"></circle>`,
  disc: svg`<circle cx="6" cy="6" r="4"></circle>`, half: svg`<circle cx="6" cy="6" r="4" class="stroke"></circle><path d="M6 2a4 4 0 0 1 0 8z"></path>`,
  bars: svg`<path d="M4 2.5v7M8 2.5v7" class="stroke"></path>`, cross: svg`<path d="M3 3l6 6M9 3l-6 6" class="stroke"></path>`
}
export const mark = state => {
  const [tone, shape] = STATES[state] ?? ['quiet', 'ring']
  return html`<svg class="mark ${tone}" viewBox="0 0 12 12" aria-hidden="true">${SHAPES[shape]}</svg>`
}
export const badge = (state, word) => html`<span class="state ${STATES[state]?.[0] ?? 'quiet'}">${mark(state)}${word ?? STATES[state]?.[2] ?? state}</span>`

/** A name, which may be any text. */
export const named = text => text === '' ? html`<i class="soft">(empty name)</i>` : text
export const when = instant => instant ? html`<time datetime=${instant} title=${instant}>${relative(instant)}</time>` : '–'
/** A value of a table with its column's name, which phones show. */
export const cell = (label, value, kind = 'n') => html`<td class=${kind} data-label=${label}>${value}</td>`

export const heading = (title, { above, beside, actions } = {}) => html`<header class="heading">
  ${above ? html`<nav aria-label="Breadcrumb">${above}</nav>` : nothing}
  <h1 tabindex="-1">${title}</h1>${beside ?? nothing}<div class="actions">${actions ?? nothing}</div></header>`
export const section = (title, content, beside) => html`<section><div class="bar"><h2>${title}</h2>${beside ?? nothing}</div>${content}</section>`
/** Says beside a list that it is not complete. */
export const cut = (isCut, words) => isCut ? html`<span class="soft">${words}</span>` : nothing
export const facts = entries => html`<dl class="facts">${entries.filter(Boolean).map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`

/** What to see where there is nothing, and how to get something there. */
export const empty = (title, text, call) => html`<div class="empty"><p class="title">${title}</p><p>${text ?? nothing}</p>${call ? command(curl(...call)) : nothing}</div>`
export const command = text => html`<div class="command"><pre tabindex="0" aria-label="Command"><code>${text}</code></pre>${copier(text, 'Copy the command')}</div>`
/** @param text JSON, which is copied as it is */
export const payload = (text, label = 'Payload') => html`<div class="command payload"><pre tabindex="0" aria-label=${label}><code>${indented(text)}</code></pre>${copier(text, 'Copy')}</div>`

/** The start of a payload in a list, if the list has it. @param of what it belongs to */
export function preview(of, name) {
  if (textOf(of, name) === undefined) return nothing
  const text = compacted(textOf(of, name))
  return html`<small class="code">${text.length > 200 ? `${text.slice(0, 200)}…` : text}</small>`
}
/** The same, and a click shows all of it. */
export const openable = of => textOf(of) === undefined ? nothing
  : html`<details class="openable"><summary>${preview(of)}</summary>${payload(textOf(of))}</details>`
/** Stands where a payload would be. */
export const hidden = me => html`<p class="hidden-payload">${icon('lock')}${me.mayReadPayloads ? 'This payload cannot be shown.' : 'Payloads and values are hidden from your role.'}</p>`

const copier = (text, label) => html`<button class="plain copy" type="button" aria-label=${label} title=${label} @click=${() => copy(text)}>${icon('copy')}</button>`
/** Copies without HTTPS too, where browsers have no clipboard. */
export async function copy(text) {
  try {
    await navigator.clipboard.writeText(text)
  } catch {
    const field = Object.assign(document.createElement('textarea'), { value: text })
    const place = document.querySelector('dialog[open]') ?? document.body
    place.append(field)
    field.select()
    document.execCommand('copy')
    field.remove()
  }
  tell('Copied.')
}

/** Says what happened, also to people who cannot see it. */
export function tell(text, bad = false) {
  const line = document.createElement('p')
  line.className = bad ? 'bad' : ''
  line.textContent = text
  const results = document.getElementById('results')
  results.replaceChildren(line)
  setTimeout(() => line.remove(), 10_000)
}

/** Links to the neighbouring pages of a list. */
export function pages({ offset, limit, total, shown }, link) {
  if (!offset && shown < limit && (total ?? 0) <= limit) return nothing
  const more = total === undefined ? shown >= limit : offset + shown < total
  return html`<nav class="pages" aria-label="Pagination"><span class="soft">${offset + 1}–${offset + shown}${total === undefined ? '' : ` of ${count(total, 'entry', 'entries')}`}</span>
    ${offset ? html`<a class="button" href=${link(Math.max(0, offset - limit))}>Previous</a>` : nothing}
    ${more ? html`<a class="button" href=${link(offset + limit)}>Next</a>` : nothing}</nav>`
}
