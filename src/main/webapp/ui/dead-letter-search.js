// Searches the payloads, headers and ids of dead letters. A request reads only some of them, so the search goes on by itself.
import { call, now, path } from './api.js'
import { count, number, time } from './format.js'
import { textOf } from './json-text.js'
import { route } from './route.js'
import { badge, html, nothing, redraw } from './ui.js'

/** As many ids as one replay or deletion takes. */
const MAX_LETTERS = 1000
const MAX_CHARACTERS = 32_000_000
export const NOT_APPLIED = 'a node before 2.0.0 has answered, which cannot search payloads'

/** The search that this tab runs, or ran last. */
let search = null

const isShown = ({ filters }) => {
  const { path: [page], query } = route()
  return page === 'dead-letters' && Object.entries(filters).every(([name, value]) => query[name] === value)
}

async function run(mine) {
  let after, characters = 0
  while (mine.state === 'running') {
    const page = await call('GET', path('api/v1/dlq', { ...mine.filters, orTransactionId: true,
      limit: MAX_LETTERS - mine.letters.length, after }))
    if (search === mine && !isShown(mine)) search = null
    if (search !== mine || mine.state !== 'running') return
    if (page.filter?.payloadContains !== mine.filters.payloadContains) throw new Error(NOT_APPLIED)
    mine.letters.push(...page.messages)
    mine.searched += page.searched
    mine.unreadable += page.unreadable
    characters += page.messages.reduce((sum, one) => sum + textOf(one).length, 0)
    after = page.next
    if (!after) mine.state = 'done'
    else if (mine.letters.length === MAX_LETTERS || characters > MAX_CHARACTERS) mine.state = 'full'
    redraw()
  }
}

/** The search for these filters. It starts unless it has run since the last forget. */
export function searchFor(filters) {
  if (JSON.stringify(search?.filters) !== JSON.stringify(filters)) {
    const mine = search = { filters, letters: [], searched: 0, unreadable: 0, state: 'running', at: now() }
    run(mine).catch(e => {
      Object.assign(mine, { state: 'failed', error: e.message })
      redraw()
    })
  }
  return search
}

export function forget() {
  search = null
}

function covered({ state, searched, error, at }) {
  const newest = `the newest ${count(searched, 'dead letter')}`
  return {
    running: `Searching. Read ${number(searched)} so far.`,
    done: `Searched ${searched > 1 ? 'all ' : ''}${count(searched, 'dead letter')} at ${time(at)}.`,
    stopped: `Searched only ${newest}, at ${time(at)}. Older ones may match too.`,
    full: `Searched only ${newest}, at ${time(at)}, because so many match. Use a longer text, or deal with these first.`,
    failed: `The search broke off after ${count(searched, 'dead letter')}: ${error}.`
  }[state]
}

/** Says what a search has covered. @param again starts it anew */
export const coverage = (of, again) => html`<div class="band searched">${badge(of.state === 'full' ? 'stopped' : of.state)}
  <span role="status">${covered(of)} ${of.unreadable ? `${count(of.unreadable, 'payload')} could not be decrypted or read.` : nothing}</span>
  ${of.state === 'running' ? html`<button @click=${() => { of.state = 'stopped'; redraw() }}>Stop searching</button>`
    : html`<button @click=${again}>Search again</button>`}</div>`
