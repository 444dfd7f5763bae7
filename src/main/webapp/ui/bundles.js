// The bundle that a timer waits for, and its progress.
import { call, encode, now } from './api.js'
import { group, number, time } from './format.js'
import { to } from './route.js'
import { html, mark, named, nothing, redraw } from './ui.js'

/** A count can take the database a second, so only this many bundles are counted after a refresh. */
const COUNTED = 5
/** How much longer than the counts took they rest. */
const SLOWER = 5

const address = ({ bundle, queues, consumerGroup }) => `api/v1/bundles/${encode(bundle)}?${new URLSearchParams([...queues.map(name => ['queue', name]),
  ...consumerGroup ? [['consumerGroup', consumerGroup]] : []])}`

/** The progress of the bundles of a list of timers. The list never waits for it. */
export class Counts {
  #known = new Map()
  #followed = []
  #restsUntil = 0

  /** Counts the first bundles of the list, one after another. */
  async follow(timers) {
    const listed = new Set(timers.filter(one => one.after).map(one => address(one.after)))
    this.#known = new Map([...this.#known].filter(([where]) => listed.has(where)))
    this.#followed = [...listed].slice(0, COUNTED)
    const started = performance.now()
    if (started < this.#restsUntil) return
    this.#restsUntil = Infinity
    for (const where of this.#followed) await this.#count(where)
    this.#restsUntil = performance.now() + SLOWER * (performance.now() - started)
  }

  async #count(where) {
    this.#known.set(where, { ...this.#known.get(where), isAsked: true })
    try {
      const progress = await call('GET', where)
      this.#known.set(where, { progress, at: now() })
    } catch (e) {
      this.#known.set(where, { problem: e.message })
    }
    redraw()
  }

  view(after) {
    const where = address(after)
    const { progress, problem, at, isAsked } = this.#known.get(where) ?? {}
    const isFollowed = this.#followed.includes(where)
    const ask = () => {
      if (this.#known.get(where)?.isAsked) return
      this.#count(where)
      redraw()
    }
    return html`<span class="code">${after.bundle}</span>
      <small>in ${after.queues.map((name, i) => html`${i ? ', ' : ''}<a href=${to(['queues', name], { group: after.consumerGroup })}>${named(name)}</a>`)}, for ${group(after.consumerGroup)}${after.waitForReplay ? '; also waits for dead letters' : ''}</small>
      ${progress ? figures(progress, after) : problem ? html`<small class="problem">${mark('failed')}Not counted: ${problem}</small>` : isFollowed ? html`<small>Counting…</small>` : nothing}
      ${isFollowed ? nothing : html`<small>${progress ? `As of ${time(at)} · ` : ''}<button class="link" @click=${ask}>${isAsked ? 'Counting…' : progress || problem ? 'Count again' : 'Show progress'}</button></small>`}`
  }
}

function figures({ open, settled, dead, exact, openMember }, after) {
  return html`<p class="figures-of-bundle">${exact ? html`<progress max=${Math.max(1, open + settled + dead)} value=${settled + (after.waitForReplay ? 0 : dead)} aria-label="Progress of ${after.bundle}"></progress>` : nothing}
    <span>${exact ? '' : 'At least '}${number(open)} open, ${number(settled)} settled${dead ? html`, <span class="dead">${number(dead)} dead</span>` : nothing}</span></p>
    ${openMember ? html`<small>Still open: ${member(openMember)}</small>` : nothing}`
}

/** Only a member in a partition has a page of its own. */
function member({ queue, waitsIn, partitionId, offset, transactionId, timerKey }) {
  const link = (href, name = transactionId) => html`<a class="code" href=${href}>${named(name ?? 'a message')}</a>`
  switch (waitsIn) {
    case 'partition': return link(to(['messages', partitionId, transactionId], { offset }))
    case 'delay': return html`${link(to(['queues', queue], { state: 'delayed' }))}, which is delayed`
    case 'timer': return html`the timer ${link(to(['timers'], { queue }), timerKey)}`
    default: return html`${link(to(['queues', queue]))}, which is not appended yet`
  }
}
