// What each group of a queue has not settled, for a dialog that affects all of them.
import { call } from './api.js'
import { count, group } from './format.js'
import { countOf, statesOf } from './states.js'
import { html, nothing } from './ui.js'

const LISTED = 10
const UNSETTLED = ['waiting', 'running', 'retrying']

const unsettled = one => UNSETTLED.reduce((sum, state) => sum + one[state], 0)

/** @param {string} queue @param {('delayed' | 'dead')[]} ofQueue the states that are counted once for all groups */
export async function groupCounts(queue, ofQueue) {
  const counts = await statesOf(where => call('GET', where), queue)
  const groups = counts.groups.toSorted((a, b) => unsettled(b) - unsettled(a))
  const words = (one, states) => states.map(state => `${countOf(counts, state === 'dead' ? counts : one, state)} ${state}`).join(', ')
  if (groups.length === 1) return `The queue has now: ${words(groups[0], [...ofQueue.slice(0, 1), ...UNSETTLED, ...ofQueue.slice(1)])}.`
  return html`The queue has now:<ul class="group-counts" aria-label="Messages of each group">
    ${groups.slice(0, LISTED).map(one => html`<li><b>${group(one.consumerGroup)}</b>: ${words(one, UNSETTLED)}</li>`)}
    ${groups.length > LISTED ? html`<li>and ${counts.truncated ? 'over ' : ''}${count(groups.length - LISTED, 'more group')}</li>` : nothing}
    ${ofQueue.length ? html`<li>${words(counts, ofQueue)}</li>` : nothing}</ul>`
}
