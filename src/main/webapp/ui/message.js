// One message and its way: pushed, delivered, settled or dead.
import { encode, path } from './api.js'
import { cancelJob } from './cancel-job.js'
import { replay } from './dead-letters.js'
import { count, group, number, relative } from './format.js'
import { textOf } from './json-text.js'
import { blocks, maySkip, skip } from './partition.js'
import { pushAgain } from './push.js'
import { to } from './route.js'
import { made, of, recorder, some } from './steps.js'
import { traced } from './traces.js'
import { badge, cut, facts, heading, hidden, html, icon, mark, named, nothing, payload, section, when } from './ui.js'
import { skipOpen } from './work.js'

export async function load({ get, path: [, partition, transaction], query }) {
  const { hash } = location
  const [message, { groups }, { traces }, { recorded, steps }] = await Promise.all([get(path(`api/v1/messages/${encode(partition)}/${encode(transaction)}`, { offset: query.offset })),
    get(`api/v1/resources/partitions/${encode(partition)}`), get(`api/v1/traces/${encode(partition)}/${encode(transaction)}`),
    get(path('api/v1/steps', { partitionId: partition, transactionId: transaction }))])
  // a replay adds a message with the same transactionId, and the address must go on naming the one that the page shows
  if (query.offset === undefined && location.hash === hash) history.replaceState(null, '', to(['messages', partition, transaction], { ...query, offset: message.offset }))
  return { message, groups, traces, recorded, steps }
}

/** Links to other messages with the same transactionId, of which there may be many. */
const LINKS = 5
const ACKS = { completed: 'settled it', failed: 'failed to process it', retry: 'requeued it', dead_letter: 'gave up on it' }

/** What the recorded steps did with the message: the one that pushed it, and those that acked it or were refused. */
function recordedWay(message, groups, steps) {
  const names = part => part.transactionId === message.transactionId && part.partitionId === message.partitionId
  // steps name messages by their transactionId, and a replay has the same one: an ack is for the newest that its group had then
  const isOwn = (step, { consumerGroup }) => new Date(step.createdAt) >= new Date(message.createdAt)
    && !(groups.find(one => !one.work && one.consumerGroup === consumerGroup)?.position < message.offset)
    && !message.copies.some(copy => copy.offset > message.offset && (copy.onlyGroup ?? consumerGroup) === consumerGroup && new Date(copy.createdAt) <= new Date(step.createdAt))
  const link = (step, text = 'step') => html`<a href=${to(['steps', step.id])}>${text}</a>`
  const applied = steps.filter(step => !step.reason)
  const origin = applied.findLast(step => step.parts.some(part => part.type !== 'ack' && names(part)))
  const acked = applied.flatMap(step => of(step, 'ack').filter(part => names(part) && isOwn(step, part)).map(part => ({ step, part })))
  return {
    settledBy: new Set(acked.filter(({ part }) => part.operation === 'completed').map(({ part }) => part.consumerGroup)),
    origin: origin && html`by a ${link(origin)}${of(origin, 'ack').length ? html` that settled ${some(of(origin, 'ack'))}` : nothing}`,
    events: [
      ...acked.map(({ step, part }) => ({ state: part.operation, title: group(part.consumerGroup), at: step.createdAt,
        text: html`${ACKS[part.operation]} in a ${link(step)}${made(step) === nothing ? nothing : html` that ${made(step)}`}` })),
      ...steps.filter(step => step.reason).map(step => ({ state: 'failed', title: 'Rejected', at: step.createdAt, text: html`a ${link(step)} with this message: <q>${step.error}</q>` }))
    ]
  }
}

/** A link to another message with the same transactionId. */
const place = ({ partitionId, transactionId }, { offset }) => html`<a href=${to(['messages', partitionId, transactionId], { offset })}>offset ${number(offset)}</a>`
const gaveUp = ({ error, skipReason, retryCount }) => html`${skipReason == null ? `gave up on it${retryCount ? ` after ${count(retryCount, 'retry', 'retries')}` : ''}`
  : html`did not settle it: an operator skipped it${retryCount ? ` after ${count(retryCount, 'retry', 'retries')}` : nothing}${skipReason ? html` (“${skipReason}”)` : nothing}`}${skipReason != null && error === (skipReason || 'Skipped') ? nothing : html`. The last error: <q>${error}</q>`}`

const isCancelled = message => message.status === 'cancelled'
const progressOf = (one, message) => message.consumerGroups.find(known => known.name === one.consumerGroup)

const failure = ({ lastError }) => lastError ? html` The last error, ${relative(lastError.at)}: <q>${lastError.error}</q>` : nothing

/** Why a group that will get the message has not got it yet. @param one the group on the partition */
function turn(now, one, { partitionId }) {
  const { blockedBy } = one ?? {}
  const paused = one?.state === 'paused' ? 'is paused, and ' : ''
  if (now.expired) return 'will not receive it: it has expired'
  if (now.conflation) return `${paused}gets it only if it is the newest message of the partition then`
  if (now.inOrder && blockedBy && blockedBy.offset !== now.offset) {
    const between = now.offset - blockedBy.offset - 1
    return html`${paused}gets it after <a class="code" href=${to(['messages', partitionId, blockedBy.transactionId], { offset: blockedBy.offset })}>${named(blockedBy.transactionId)}</a>${between > 0 ? ` and ${now.where ? 'up to ' : ''}${number(between)} more` : nothing}`
  }
  if (now.nextAttemptAt) return `${paused}gets it ${now.state === 'retrying' ? 'again ' : ''}${relative(now.nextAttemptAt)}`
  return `${paused}${now.state === 'retrying' ? 'gets it again with one of the next pops' : now.inOrder ? 'gets it next' : 'has not received it yet'}`
}

const replayFor = (now, message) => message.copies.find(copy => copy.offset > now.offset && copy.onlyGroup === now.consumerGroup)

/** What a group does with the message now. @param now as the server says */
function standing(now, one, message) {
  const dead = message.consumerGroups.find(known => known.name === now.consumerGroup)?.deadLetter
  const replay = replayFor(now, message)
  const past = otherwise => replay ? ['replayed', html`did not settle it, and got it again as ${place(message, replay)}`] : otherwise
  const [state, text] = {
    dead: () => dead ? ['dead', gaveUp(dead)] : past(['dead', 'gave up on it, and has no dead letter of it']),
    excluded: () => ['excluded', isCancelled(message) ? 'does not receive it: it was cancelled'
      : message.onlyGroup ? `does not receive it: it was replayed for ${group(message.onlyGroup)} alone` : 'does not receive it: the filter does not match'],
    earlier: () => past(['earlier', 'began after it was pushed, and is past it']),
    settled: () => past(['settled', 'has settled it']),
    running: () => ['running', html`is processing it${now.deliveries > 1 ? ` in attempt ${number(now.deliveries)}` : ''}; the lease ends ${relative(now.leaseExpiresAt)}.${failure(now)}`],
    retrying: () => ['retrying', html`has received it ${count(Math.max(1, now.deliveries), 'time')}, and ${turn(now, one, message)}.${failure(now)}`],
    waiting: () => ['waiting', turn(now, one, message)]
  }[now.state]()
  return { state, title: group(now.consumerGroup), text, at: dead?.at }
}

/** The first of these that a group has is the state of the message. */
const STATES = ['dead', 'running', 'retrying', 'waiting', 'settled', 'earlier', 'excluded']
const stateOf = message => isCancelled(message) ? 'cancelled'
  : STATES.find(state => message.standings.some(one => one.state === state)) ?? 'waiting'

/** No group has started or finished it, and its transactionId names no later message. */
const mayCancel = message => !isCancelled(message) && message.status !== 'dead_letter' && !message.copies.some(copy => copy.offset > message.offset)
  && !message.standings.some(one => ['running', 'settled', 'dead'].includes(one.state))

/** What happened to the message, in the order of time. */
function events({ message, groups, traces, steps }) {
  const way = recordedWay(message, groups, steps)
  const settled = message.standings.filter(now => !way.settledBy.has(now.consumerGroup))
    .map(now => standing(now, groups.find(one => one.consumerGroup === now.consumerGroup), message))
  return [
    message.onlyGroup ? { state: 'replayed', title: 'Replayed', at: message.createdAt, text: html`for ${group(message.onlyGroup)}${message.copies[0]?.offset < message.offset ? html`, first pushed as ${place(message, message.copies[0])}` : nothing}` }
      : { state: 'completed', title: 'Pushed', at: message.createdAt, text: way.origin ?? (message.producerSub ? `by ${message.producerSub}` : `as offset ${number(message.offset)}`) },
    ...[...way.events, ...traces.map(one => ({
      state: /fail|error/i.test(one.eventType) ? 'failed' : 'ready', title: one.eventType, at: one.createdAt,
      text: html`${one.consumerGroup ? `${group(one.consumerGroup)}: ` : ''}${traced(one)}`
    }))].sort((a, b) => a.at < b.at ? -1 : 1),
    ...settled,
    // the group may have been deleted
    message.errorMessage && !message.consumerGroups.some(one => one.deadLetter) && { state: 'dead_letter', title: 'Dead letter', text: html`<q>${message.errorMessage}</q>${message.retryCount ? ` after ${number(message.retryCount)} retries` : ''}` }
  ].filter(Boolean)
}

export function view(data, { me }) {
  const { message } = data
  const blocked = data.groups.filter(one => blocks(one) && one.blockedBy.offset === message.offset)
  const skippable = data.groups.filter(one => one.work ? progressOf(one, message)?.deliveries : maySkip(one) && one.blockedBy.offset === message.offset)
  const letters = message.consumerGroups.filter(one => one.deadLetter)
  const isReplayed = message.status === 'completed' && message.copies.some(copy => copy.onlyGroup && copy.offset > message.offset)
    && message.standings.every(one => one.state !== 'dead' || replayFor(one, message))
  return html`${heading(html`<span class="code">${named(message.transactionId)}</span>`, {
    above: html`<a href=${to(['queues', message.queue])}>${named(message.queue)}</a><a href=${to(['partitions', message.partitionId])}>${named(message.partition)}</a>`, beside: blocked.length ? badge('failed', `blocks ${blocked.map(one => group(one.consumerGroup)).join(', ')}`) : badge(isReplayed ? 'replayed' : message.status === 'dead_letter' ? 'dead_letter' : stateOf(message)),
    actions: html`${!blocked.length && message.standings.some(one => one.inOrder && one.state === 'waiting') ? html`<a class="button" href=${to(['partitions', message.partitionId])}>See what blocks${icon('right')}</a>` : nothing}${!me.mayOperate ? nothing : html`${skippable.map(one => html`<button @click=${() => (one.work ? skipOpen : skip)(message.partitionId, one, message)}>${skippable.length > 1 ? `Skip for ${group(one.consumerGroup)}…` : 'Skip the message…'}</button>`)}${letters.map(one => html`<button @click=${() => replay(`api/v1/dlq/${one.deadLetter.id}/replay`, message)}>${letters.length > 1 ? `Replay for ${group(one.name)}…` : 'Replay…'}</button>`)}${message.errorMessage && !letters.length ? html`<button @click=${() => replay(`api/v1/messages/${encode(message.partitionId)}/${encode(message.transactionId)}/retry`, message)}>Replay…</button>` : nothing}${mayCancel(message) ? html`<button @click=${() => cancelJob(message.queue, message)}>Cancel…</button>` : nothing}<button @click=${() => pushAgain(message)}>Push again…</button>`}`
  })}
    <div class="two"><div>${section('Payload', message.payloadAvailable === false ? hidden(me) : payload(textOf(message)))}${message.headers ? section('Headers', payload(JSON.stringify(message.headers))) : nothing}</div>
    <div>${section('What happened', html`<ol class="events">${events(data).map(one => html`<li>${mark(one.state)}<div><b>${one.title}</b> ${one.text}${one.at ? html`<small>${when(one.at)}</small>` : nothing}</div></li>`)}</ol>
      ${data.recorded ? nothing : html`<p class="soft">Steps are not recorded, so the messages that resulted from this one cannot be shown. ${recorder(false, me)}</p>`}`,
      cut(message.truncated, `only the first ${number(message.standings.length)} groups`))}
    ${section('Details', facts([['Offset', number(message.offset)], ['Message id', html`<span class="code">${message.id}</span>`], message.copies.length && ['Same transactionId', message.copies.slice(-LINKS).map((copy, i) => html`${i ? ', ' : ''}${place(message, copy)}`)], message.traceId && ['Trace id', html`<span class="code">${message.traceId}</span>`],
      message.traceparent && ['Trace context', html`<span class="code">${message.traceparent}</span>`], message.priority != null && ['Priority', number(message.priority)], message.expiresAt && ['Expiry', when(message.expiresAt)], message.isEncrypted && ['Stored', 'encrypted']]))}</div></div>`
}
