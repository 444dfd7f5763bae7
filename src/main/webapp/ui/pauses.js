// Pausing and resuming deliveries.
import { ask } from './actions.js'
import { now } from './api.js'
import { count, group, moment } from './format.js'
import { groupCounts } from './group-counts.js'
import { html, icon, mark, named, nothing, when } from './ui.js'

const LENGTHS = [['', 'until somebody resumes it'], ['300', '5 minutes'], ['600', '10 minutes'], ['900', '15 minutes'], ['1800', '30 minutes'], ['3600', '1 hour'], ['28800', '8 hours'], ['86400', '1 day']]

/** What a pause is about, in words. */
export const subject = ({ queue, consumerGroup, partition }) => html`${named(queue)}${consumerGroup ? html` <span aria-label="to">→</span> ${group(consumerGroup)}` : nothing}${partition !== null && partition !== undefined ? html`, partition ${named(partition)}` : nothing}`

/** @param waiting for the group, if the pause is about one */
export const pause = (of, waiting) => ask({
  title: html`Pause ${subject(of)}?`,
  text: `Deliveries stop within a second, on all nodes. Pushes and acks still work.${waiting ? ` ${count(waiting, 'message')} will wait.` : ''}`,
  fields: [{ name: 'length', label: 'For', options: LENGTHS }, { name: 'reason', label: 'Reason (optional)', hint: 'Everybody who looks at this queue sees it.' }],
  count: of.consumerGroup === undefined ? () => groupCounts(of.queue, []) : null,
  button: 'Pause',
  request: ({ length, reason }) => ['POST', 'api/v1/pauses', { queue: of.queue, consumerGroup: of.consumerGroup ?? null, partition: of.partition ?? null,
    // whole minutes, so that the command stays the same while one reads it
    until: length ? new Date(Math.ceil(now() / 60_000) * 60_000 + length * 1000).toISOString() : null, reason: reason || null }],
  told: answer => `Paused${answer.until ? ` until ${moment(answer.until)}` : ''}.`
})

export const resume = one => ask({
  title: html`Resume ${subject(one)}?`,
  text: html`${one.author ?? 'Somebody'} paused it ${when(one.createdAt)}${one.reason ? html`: “${one.reason}”` : nothing}. Deliveries resume within a second.`,
  button: 'Resume',
  request: () => ['DELETE', `api/v1/pauses/${encodeURIComponent(one.id)}`],
  told: () => 'Resumed.'
})

/** One line for each pause, with the way to end it. */
export const paused = (pauses, me) => pauses.map(one => html`<p class="band">${mark('paused')}<span><b>${subject(one)}</b> is paused${one.until ? html` until ${moment(one.until)}` : nothing}${one.reason ? html`: “${one.reason}”` : nothing}.
  <span class="soft">${one.author ?? nothing} ${when(one.createdAt)}</span></span>
  ${me.mayOperate ? html`<button @click=${() => resume(one)}>${icon('play')}Resume</button>` : nothing}</p>`)
