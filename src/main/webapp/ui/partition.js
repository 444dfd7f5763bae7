// One partition: where each group stands in it, what blocks it, and what helps.
import { ask } from './actions.js'
import { encode, now } from './api.js'
import { age, count, group, number, outOf, relative } from './format.js'
import { pause, paused, resume } from './pauses.js'
import { seek } from './position.js'
import { listed, messages } from './queue.js'
import { figuresOf } from './queues.js'
import { to } from './route.js'
import { badge, cut, empty, heading, html, mark, named, nothing, section, svg, when } from './ui.js'
import { kindOf, openMessages, workActions, workStory } from './work.js'

/** How many messages the strip has, and how many of them are before the first that waits. */
const strip = () => matchMedia('(max-width: 48rem)').matches ? [20, 4] : [60, 8]
/** The width of a cell in pixels, if there is room. */
const CELL = 17
const AROUND = 50
/** A message that nobody takes for so long probably has no worker, in milliseconds. */
const NOBODY = 60_000

export async function load({ get, path: [, id] }) {
  const partition = await get(`api/v1/resources/partitions/${encode(id)}?excluded=true&dead=true`)
  const [known, { queues: [figures] }, around] = await Promise.all([get('api/v1/pauses'), figuresOf(get, partition.queue),
    listed(get, { queue: partition.queue, partition: partition.partition, from: '2000-01-01T00:00:00Z', limit: AROUND })])
  const pauses = known.pauses.filter(one => one.queue === partition.queue && (one.partition === null || one.partition === undefined || one.partition === partition.partition))
  return { partition, pauses, around, figures }
}

/** Whether the group's next message is the one that failed last. */
const fails = one => Boolean(one.blockedBy) && one.lastError?.offset === one.blockedBy.offset

/** Whether the group's next message has failed, or consumers let its lease expire, so that those behind it wait for it. */
export const blocks = one => fails(one) || Boolean(one.blockedBy) && one.expired > 0 && !one.lease

/** The state that people should see: a message that fails again and again is leased most of the time. */
const state = one => blocks(one) && one.lease ? 'retrying' : one.state

/** Groups that wait for something come first, and of these the one that waits longest. */
const URGENCY = ['retrying', 'delayed', 'limited', 'leased', 'paused', 'ready', 'idle']
const byUrgency = (a, b) => URGENCY.indexOf(state(a)) - URGENCY.indexOf(state(b)) || b.waiting - a.waiting

/** Whether an operator may skip the group's next message: also one that consumers got and never acked, because it may crash them. */
export const maySkip = one => blocks(one) || Boolean(one.blockedBy) && one.deliveries > (one.lease ? 1 : 0)

/** Whether a consumer has had messages for so long that it may be gone. */
const isLong = one => Boolean(one.lease) && now() - heardAt(one) > NOBODY
const heardAt = ({ lease, settledAt }) => Math.max(new Date(lease.since), new Date(settledAt ?? 0))

/** A link to the message that a group has next. */
const nextOf = (id, { blockedBy }) => html`<a class="code" href=${to(['messages', id, blockedBy.transactionId], { offset: blockedBy.offset })}>${named(blockedBy.transactionId)}</a>`

/** What happens to a group here, as a sentence. */
function story(one, id, { queue, dead = {} }) {
  if (one.work && ['leased', 'retrying', 'ready'].includes(one.state)) return workStory(one)
  const name = html`<b>${group(one.consumerGroup)}</b>`
  const behind = one.waiting > 1 ? ` ${count(one.waiting - 1, 'message is waiting', 'messages are waiting')} behind it.` : ''
  const failure = one.lastError
  const next = one.lease ? ' The next attempt is running.' : one.state === 'limited' ? ' The limits of the queue allow no attempt at the moment.' : !one.nextAttemptAt ? '' : new Date(one.nextAttemptAt) > now() ? ` The next attempt starts ${relative(one.nextAttemptAt)}.` : ' The next attempt starts with the next pop.'
  if (fails(one) && one.state !== 'paused') {
    return html`${name} cannot settle ${nextOf(id, one)}: attempt ${outOf(failure.attempt ?? one.attempt, one.attempts)} failed ${relative(failure.at)} with <q>${failure.error}</q>.${next}${behind}`
  }
  if (isLong(one)) {
    return html`A consumer of ${name} has held ${nextOf(id, one)} for ${age(one.lease.since)} and has not settled it.${behind} If that consumer is down, release its lease. The lease expires ${relative(one.lease.until)}.`
  }
  switch (one.state) {
    case 'idle': return html`${name} has settled everything${one.deadLetters || Object.hasOwn(dead, one.consumerGroup) ? ' that it has not given up' : ''}.`
    case 'paused': return html`${name} is paused at offset ${number(one.position)}. ${count(one.waiting, 'message is waiting', 'messages are waiting')}.`
    case 'leased': return html`${name} has been processing ${one.lease.from === one.lease.to ? html`offset ${number(one.lease.from)}` : html`offsets ${number(one.lease.from)} to ${number(one.lease.to)}`} for ${age(one.lease.since)}. Its lease ends ${relative(one.lease.until)}.`
    case 'limited': return html`${name} is throttled at offset ${number(one.position)}: the <a href=${to(['queues', queue], { tab: 'options' })}>limits of the queue</a> allow nothing more at the moment. ${count(one.waiting, 'message is waiting', 'messages are waiting')}.`
    case 'delayed': return html`${name} waits until offset ${number(one.position)} is due.${next}`
  }
  const waits = count(one.waiting, 'message is waiting', 'messages are waiting')
  // a message that an operator has just skipped says nothing about workers
  const settles = one.settledAt && now() - new Date(one.settledAt) < NOBODY && one.deadLetterOffsets[0] !== one.position - 1
  if (settles) return html`${name} is making progress: it settled a message ${relative(one.settledAt)}. ${waits}.`
  const idle = one.blockedBy && now() - new Date(one.blockedBy.createdAt) > NOBODY ? html` <a href=${to(['workers'])}>Is one running?</a>` : nothing
  return html`${name} is at offset ${number(one.position)}. ${waits} for a consumer.${idle}`
}

const body = one => ({ consumerGroup: one.consumerGroup })
const release = (id, one) => ask({
  title: html`Release the lease of ${group(one.consumerGroup)}?`, button: 'Release',
  text: html`${count(one.leased, 'message')} can be delivered to another consumer at once. If the current consumer is still alive, its ack is rejected and the work may be done twice. If another lease has begun by the time you confirm, that one is released.`,
  request: () => ['POST', `api/v1/resources/partitions/${encode(id)}/release`, body(one)],
  told: answer => `Released ${count(answer.released, 'message')}.`
})
const retry = (id, one) => ask({
  title: html`Retry now for ${group(one.consumerGroup)}?`, button: 'Retry now',
  text: html`The message at offset ${number(one.position)} is delivered with the next pop, without waiting for its back-off. This is attempt ${outOf(one.attempt + 1, one.attempts)}.`,
  request: () => ['POST', `api/v1/resources/partitions/${encode(id)}/retry`, body(one)],
  told: () => 'The next pop gets the message.'
})
export const skip = (id, one) => ask({
  title: html`Skip this message for ${group(one.consumerGroup)}?`, button: 'Skip it',
  text: html`<p>One message changes: <span class="code">${one.blockedBy.transactionId}</span> becomes a dead letter of ${group(one.consumerGroup)}. It isn't lost: you can replay it later. Other groups are not affected.</p>
    <p>${count(Math.max(0, one.waiting - 1), 'message')} behind it can then be delivered.${one.lease ? ' A consumer has the message now: its ack is rejected.' : ''}</p>`,
  fields: [{ name: 'reason', label: 'Reason (optional)', value: '', hint: 'Stored with the dead letter, next to the last error.' }],
  request: ({ reason }) => ['POST', `api/v1/resources/partitions/${encode(id)}/skip`, { ...body(one), transactionId: one.blockedBy.transactionId, offset: one.blockedBy.offset, reason: reason || null }],
  told: () => 'Skipped. It is a dead letter now.'
})

/** The part of the log that matters, one cell for each message. */
function lane(one, partition, from, to, around) {
  const known = new Map(around.map(message => [message.offset, message]))
  const cells = Array.from({ length: to - from }, (_, i) => from + i)
  const blocked = blocks(one) ? one.blockedBy.offset : undefined
  const own = (byGroup = {}) => new Set(Object.hasOwn(byGroup, one.consumerGroup) ? byGroup[one.consumerGroup] : [])
  const [letters, dead, excluded] = [new Set(one.deadLetterOffsets), own(partition.dead), own(partition.excluded)]
  const replayed = offset => known.has(offset) && around.some(copy => copy.onlyGroup === one.consumerGroup && copy.offset > offset && copy.transactionId === known.get(offset).transactionId)
  const passed = offset => letters.has(offset) ? 'dead' : replayed(offset) ? 'replayed' : dead.has(offset) ? 'dead' : 'settled'
  const kind = offset => offset === blocked ? 'blocked' : excluded.has(offset) ? 'excluded' : offset < one.position ? passed(offset) : one.lease && offset <= one.lease.to ? 'leased' : 'waiting'
  const words = { blocked: 'blocking', settled: 'settled', leased: 'running', waiting: 'waiting', excluded: 'not for this group', dead: 'dead', replayed: 'replayed' }
  return html`<svg class="lane" viewBox="0 0 ${cells.length * 10} 22" width=${cells.length * CELL} role="img" aria-label="${group(one.consumerGroup)}: at offset ${one.position}, ${one.waiting} wait, ${count(one.deadLetters, 'dead letter')}">
    ${cells.map((offset, i) => svg`<g class=${kind(offset)}><title>${offset}: ${words[kind(offset)]}${known.has(offset) ? `, ${known.get(offset).transactionId}` : ''}</title>
      <rect x=${i * 10 + 1} y="3" width="8" height="16" rx="2"></rect>${offset === blocked ? svg`<path d=${`M${i * 10 + 3},9l4,4M${i * 10 + 7},9l-4,4`}></path>` : nothing}</g>`)}</svg>`
}

/** In the words of the queue's page. */
const unsettled = ({ waiting, leased, retrying }) => [[waiting - leased - retrying, 'waiting'], [leased, 'running'], [retrying, 'retrying']]
  .filter(([messages]) => messages > 0).map(([messages, word]) => `${number(messages)} ${word}`).join(' · ')

function position(one, data, window, me, id) {
  const { partition, around, pauses } = data
  const held = pauses.find(known => known.consumerGroup === one.consumerGroup)
  return html`<li class=${one.state}><div class="bar">${badge(state(one))}<h2>${group(one.consumerGroup)}</h2><span class="soft">${unsettled(one)}${one.deadLetters ? html`${one.waiting ? ' · ' : ''}<a href=${to(['dead-letters'], { queue: partition.queue, consumerGroup: one.consumerGroup, partition: partition.partition })}>${count(one.deadLetters, 'dead letter')}</a>` : nothing}</span>
      <span class="actions">${!me.mayOperate ? nothing : html`
        ${blocks(one) ? html`<button class="primary" @click=${() => skip(id, one)}>Skip the message…</button>` : nothing}
        ${isLong(one) && !blocks(one) ? html`<button @click=${() => release(id, one)}>Release the lease…</button>` : nothing}
        ${one.work ? workActions(id, one) : one.nextAttemptAt && new Date(one.nextAttemptAt) > now() ? html`<button @click=${() => retry(id, one)}>Retry now…</button>` : nothing}
        ${one.lease && (blocks(one) || !isLong(one)) ? html`<button class="plain" @click=${() => release(id, one)}>Release the lease…</button>` : nothing}
        ${maySkip(one) && !blocks(one) ? html`<button class="plain" @click=${() => skip(id, one)}>Skip the message…</button>` : nothing}
        <button class="plain" @click=${() => seek(partition.queue, one.consumerGroup, partition.partition)}>Change position…</button>
        ${held ? html`<button class="plain" @click=${() => resume(held)}>Resume ${group(one.consumerGroup)}…</button>`
          : html`<button class="plain" @click=${() => pause({ queue: partition.queue, consumerGroup: one.consumerGroup, partition: partition.partition }, one.waiting)}>Pause ${group(one.consumerGroup)} here…</button>`}`}</span></div>
    ${one.where ? html`<p class="soft code where">where ${one.where}</p>` : nothing}
    ${one.work ? openMessages(id, one, me) : lane(one, partition, ...window, around)}
    ${one.blockedBy ? html`<p class="blocking">${mark(blocks(one) ? 'failed' : one.lease ? 'leased' : 'pending')}<span>${blocks(one) ? 'Blocked by' : one.lease ? 'Works on' : 'Next'} ${nextOf(id, one)}, offset ${number(one.blockedBy.offset)}, pushed ${when(one.blockedBy.createdAt)}</span></p>` : nothing}
    ${one.expired ? html`<p class="soft">${count(one.expired, 'delivery', 'deliveries')} of ${number(one.maxDeliveries)} ended without an ack. The consumer may have crashed.</p>` : nothing}
    ${one.lastError?.detail ? html`<details><summary>Stack trace</summary><pre tabindex="0">${one.lastError.detail}</pre></details>` : nothing}</li>`
}

export function view(data, { path: [, id], me, query }) {
  const { partition, pauses, around } = data
  const groups = [...partition.groups].sort((a, b) => (b.consumerGroup === query.group) - (a.consumerGroup === query.group) || byUrgency(a, b))
  const last = partition.nextOffset
  const [cells, before] = strip()
  // the window starts before the group that is furthest behind
  const first = Math.max(partition.logStart, Math.min(last - cells, Math.min(...groups.map(one => one.position), last) - before))
  const window = [first, Math.min(last, first + cells)]
  return html`${heading(named(partition.partition), { above: html`<a href=${to(['queues'])}>Queues</a><a href=${to(['queues', partition.queue])}>${named(partition.queue)}</a>`, beside: html`<span class="soft">partition ${id}</span>${groups.some(one => one.work) ? kindOf({ ...data.figures, ordered: false }) : nothing}` })}
    ${paused(pauses, me)}
    ${groups.length ? html`<p class="story">${story(groups[0], id, partition)}</p>` : empty('Nobody has read this partition', `${count(last - partition.logStart, 'message is waiting', 'messages are waiting')} for the first pop.`)}
    ${partition.truncated ? html`<p class="soft">Only the ${number(groups.length)} groups with the largest backlogs are shown.</p>` : nothing}
    ${groups.length ? html`<ul class="positions">${groups.map(one => position(one, data, window, me, id))}</ul>` : nothing}
    ${groups.some(one => !one.work) ? html`<div class="axis soft"><span>Offsets ${number(window[0])} to ${number(window[1] - 1)}${window[0] > partition.logStart ? `, ${number(window[0] - partition.logStart)} before them` : ''}${window[1] < last ? `, ${number(last - window[1])} after them` : ''}</span>
        <span class="legend lanes"><span class="settled">settled</span><span class="leased">running</span><span class="blocked">blocking</span><span class="waiting">waiting</span><span class="dead">dead</span>${groups.some(one => one.where) ? html`<span class="excluded">not for the group</span>` : nothing}${around.some(one => one.onlyGroup) ? html`<span class="replayed">replayed</span>` : nothing}</span></div>` : nothing}
    ${section('Messages', around.length ? messages(around, false, groups.filter(blocks).map(one => one.blockedBy?.offset)) : empty('No messages', partition.lastPushedAt ? html`Everything is settled and deleted. The last push was ${when(partition.lastPushedAt)}.` : nothing), cut(around.length === AROUND, `the newest ${AROUND}`))}`
}
