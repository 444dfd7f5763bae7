// A group on a work queue: each message has its own lease and attempts, and none waits for another.
import { ask } from './actions.js'
import { encode } from './api.js'
import { count, group, number, outOf, relative } from './format.js'
import { to } from './route.js'
import { badge, cell, html, named, nothing, repeat } from './ui.js'

/** What kind of queue it is, unless it is the usual one. One that keeps nothing for groups that come later is a topic. */
export const kindOf = ({ ordered, keepWithoutReaders } = {}) => keepWithoutReaders === false
  ? html`<span class="soft" title="Each group gets its own copy, and nothing is kept for groups that come later">topic</span>`
  : ordered === false ? html`<span class="soft" title="Messages without a partition are delivered in no order">work queue</span>` : nothing

export const control = (id, one, action, more) =>
  ['POST', `api/v1/resources/partitions/${encode(id)}/${action}`, { consumerGroup: one.consumerGroup, ...more }]

const release = (id, one) => ask({
  title: html`Release all leases of ${group(one.consumerGroup)}?`, button: 'Release',
  text: html`${count(one.work.leased, 'message')} can be delivered to other consumers at once. The acks of consumers that are still alive are
    rejected, and their work may be done twice. Leases that begin before you confirm are released too.`,
  request: () => control(id, one, 'release'), told: answer => `Released ${count(answer.released, 'message')}.`
})
const retry = (id, one) => ask({
  title: html`Retry all now for ${group(one.consumerGroup)}?`, button: 'Retry now',
  text: `${count(one.work.retrying, 'message')} can be delivered with the next pops, without a back-off. So can those that fail before you confirm.`,
  request: () => control(id, one, 'retry'), told: () => 'The next pops get the messages.'
})
export const skipOpen = (id, one, { transactionId, offset }) => ask({
  title: html`Skip this message for ${group(one.consumerGroup)}?`, button: 'Skip it',
  text: html`<span class="code">${transactionId}</span> becomes a dead letter of ${group(one.consumerGroup)}, which you can replay later.
    If a consumer has it now, its ack is rejected.`,
  fields: [{ name: 'reason', label: 'Reason (optional)', value: '' }],
  request: ({ reason }) => control(id, one, 'skip', { transactionId, offset, reason: reason || null }),
  told: () => 'Skipped. It is a dead letter now.'
})

export const workStory = ({ consumerGroup, waiting, work }) => html`<b>${group(consumerGroup)}</b> has
  ${count(work.leased, 'message')} running, ${number(work.retrying)} retrying
  and ${number(Math.max(0, waiting - work.leased - work.retrying))} waiting.`

export const workActions = (id, one) => html`
  ${one.work.retrying && one.nextAttemptAt ? html`<button @click=${() => retry(id, one)}>Retry all now…</button>` : nothing}
  ${one.work.leased ? html`<button class="plain" @click=${() => release(id, one)}>Release all leases…</button>` : nothing}`

const next = ({ leaseExpiresAt, nextAttemptAt }) => leaseExpiresAt ? `lease ends ${relative(leaseExpiresAt)}`
  : `retry ${nextAttemptAt ? relative(nextAttemptAt) : 'with the next pop'}`

const row = (id, one, open, me) => html`<tr><th scope="row">
    <a class="code" href=${to(['messages', id, open.transactionId], { offset: open.offset })}>${named(open.transactionId)}</a>
    ${open.lastError ? html`<small>${open.lastError.error}</small>` : nothing}</th>
  ${cell('State', badge(open.leaseExpiresAt ? 'running' : 'retrying'), 'w')}${cell('Next', next(open), 'place')}
  ${cell('Attempts', number(open.deliveries))}
  <td class="do">${me.mayOperate ? html`<button class="plain" @click=${() => skipOpen(id, one, open)}>Skip…</button>` : nothing}</td></tr>`

export function openMessages(id, one, me) {
  const { messages, leased, retrying } = one.work
  return !messages.length ? nothing : html`<table class="rows"><thead><tr><th scope="col">Message</th><th scope="col">State</th>
      <th scope="col">Next</th><th scope="col" class="n">Attempts</th>
      <th scope="col"><span class="hidden">Actions</span></th></tr></thead>
    <tbody>${repeat(messages, open => open.offset, open => row(id, one, open, me))}</tbody></table>
    ${messages.length < leased + retrying ? html`<p class="soft">The oldest ${outOf(messages.length, leased + retrying)}</p>` : nothing}`
}
