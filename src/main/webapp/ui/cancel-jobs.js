// Cancels the jobs of a queue that match a filter: a dry run counts them and shows the first, the user confirms, and a band shows the progress.
import { render } from './lib/lit-html.js'
import { ask } from './actions.js'
import { call, encode } from './api.js'
import { dialog, openDialog } from './dialog.js'
import { count, number } from './format.js'
import { badge, hidden, html, icon, named, nothing, openable, redraw, refresh, tell } from './ui.js'

/**
 * The pages of one dry run or cancellation, added up.
 *
 * @typedef {{cancelled: number, running: number, finished: number, unreadable: number, next?: string, preview?: object[]}} Counts
 * @typedef {Counts & {queue: string, where: string, dryRun: boolean, state: 'running' | 'stopping' | 'stopped' | 'failed' | 'done',
 *   error?: string, expected?: number}} Walk
 */

const PREVIEWED = 5

/** Why a job is left as it is. */
const STAYING = {
  running: 'running: a consumer has the job, and may finish it. If it fails, cancel again.',
  finished: 'finished for some groups. The other groups still get the job.',
  unreadable: 'unreadable: the filter cannot check the payload. Either the server lacks its key, or it is a Java object or binary data.'
}

/** @type {Map<string, Walk>} the cancellation that this tab runs for each queue, or ran last */
const runs = new Map()
/** @type {Map<string, string>} what was typed last for each queue */
const filters = new Map()

/** @returns {Walk} */
const walkOf = (queue, where, dryRun) => ({ queue, where, dryRun, state: 'running', cancelled: 0, running: 0, finished: 0, unreadable: 0 })
const requestOf = ({ queue, where, dryRun, next }) =>
  ['POST', `api/v1/resources/queues/${encode(queue)}/cancel-jobs`, { where, dryRun, ...next && { after: next } }]

/** @param {Walk} walk @param {Counts} page */
function add(walk, page) {
  for (const name of ['cancelled', ...Object.keys(STAYING)]) walk[name] += page[name]
  walk.preview = [...walk.preview ?? [], ...page.preview ?? []].slice(0, PREVIEWED)
  walk.next = page.next
  if (!page.next) walk.state = 'done'
}

/** Asks for pages until the last one, a failure or a stop. @param {Walk} walk @param {() => void} changed */
async function follow(walk, changed) {
  try {
    while (walk.state === 'running') {
      changed()
      add(walk, await call(...requestOf(walk)))
    }
    if (walk.state === 'stopping') walk.state = 'stopped'
  } catch (e) {
    Object.assign(walk, { state: 'failed', error: e.message })
  }
}

/** @param {Counts} counts */
function staying(counts) {
  const reasons = Object.entries(STAYING).filter(([name]) => counts[name])
  return reasons.length ? html`<ul class="staying" aria-label="Jobs that are not cancelled">
    ${reasons.map(([name, why]) => html`<li>${count(counts[name], 'is', 'are')} ${why}</li>`)}</ul>` : nothing
}

/** @param {Counts} counts */
const someStay = counts => Object.keys(STAYING).some(name => counts[name])

/** @param {Counts} counts */
const noneFound = counts => someStay(counts) ? html`No job can be cancelled with this filter.${staying(counts)}`
  : 'No unfinished job matches this filter. Check its names and values.'

/** The first jobs of a dry run. A node of an earlier release names none. @param {Counts} counts @param {object} me */
const firstJobs = ({ preview: jobs, cancelled }, me) => jobs.length ? html`
  <p>${jobs.length < cancelled ? `The first ${number(jobs.length)}` : 'What will be cancelled'}:</p>
  <ul class="matches" aria-label="Jobs that will be cancelled">${jobs.map(job => html`<li><span class="code">${named(job.transactionId)}</span>
    ${job.partition === 'Default' ? nothing : html`<span class="soft">in ${named(job.partition)}</span>`}
    ${job.payloadAvailable ? openable(job) : hidden(me)}</li>`)}</ul>` : nothing

/** Asks for a filter, and counts its jobs. @param {string} queue @param {boolean} isPaused @param {object} me */
export function cancelJobs(queue, isPaused, me) {
  /** @type {Walk | undefined} the dry run of the filter that is shown */
  let counting
  const forget = () => {
    if (counting) counting.state = 'stopping'
    counting = undefined
  }
  const change = event => {
    filters.set(queue, event.target.value)
    forget()
    draw()
  }
  async function start(event) {
    event.preventDefault()
    forget()
    const mine = counting = walkOf(queue, filters.get(queue), true)
    await follow(mine, draw)
    if (counting !== mine || !dialog.open) return
    if (mine.state === 'done' && mine.cancelled) confirmCount(mine, isPaused, me)
    else draw()
  }
  const draw = () => render(html`<form @submit=${start}>
    <header><h2 id="dialog-title">Cancel jobs of ${named(queue)}</h2>
      <button type="button" class="plain" aria-label="Close" @click=${() => dialog.close()}>${icon('close')}</button></header>
    <div class="text">First count the delayed, waiting and retrying jobs that match. Nothing changes until you confirm their number.</div>
    <div class="field"><label for="field-where">Filter</label>
      <input id="field-where" class="code" required autocomplete="off" autocapitalize="off" spellcheck="false"
        .value=${filters.get(queue) ?? ''} @input=${change}>
      <small>Such as <code>data.template = 'broken' and headers.release = '2.4'</code>.
        You can also test <code>partition</code>, <code>transactionId</code>, and JMS properties such as <code>properties.customerId</code>.</small></div>
    ${counting?.state === 'failed' ? html`<p class="remark problem" role="alert">Counting failed: ${counting.error}</p>` : nothing}
    <div class="counted" role="status">${counting?.state === 'running' ? `Counting: ${count(counting.cancelled, 'job')} so far…`
      : counting?.state === 'done' ? noneFound(counting) : nothing}</div>
    <footer><button type="button" @click=${() => dialog.close()}>Close</button>
      <button class="primary" ?disabled=${counting?.state === 'running'}>Count</button></footer></form>`, dialog)
  openDialog(draw, forget)
  dialog.querySelector('input').focus()
}

/** @param {Walk} counted @param {boolean} isPaused @param {object} me */
function confirmCount(counted, isPaused, me) {
  const { queue, where, cancelled, ...others } = counted
  const run = { ...walkOf(queue, where, false), expected: cancelled }
  ask({
    title: html`Cancel ${count(cancelled, 'job')} of ${named(queue)}?`, danger: true, typed: String(cancelled),
    button: `Cancel ${count(cancelled, 'job')}`, dismiss: 'Keep them',
    text: html`<p id="confirmed-filter" tabindex="0"><code>${where}</code></p>
      <p>No group gets these jobs any more, and they do not become dead letters. Matching jobs that were pushed since the count are
        cancelled too. This cannot be undone. You can stop at any time; closing this tab stops it too.</p>
      ${isPaused ? nothing : html`<p class="warn">The queue is not paused, so its consumers may take some of them first.</p>`}`,
    below: html`${someStay(others) ? html`<p>Jobs that do not match stay, and so do these:</p>${staying(others)}` : nothing}
      ${firstJobs(counted, me)}`,
    request: () => requestOf(run),
    aboutRequest: 'This call cancels one page. Repeat it with "next" of its answer as "after", until there is no "next".',
    told: page => {
      // whoever has dismissed the question during the first page wants no more
      if (!dialog.open || !dialog.querySelector('#confirmed-filter')) run.state = 'stopped'
      add(run, page)
      return run.state === 'running' ? 'Cancelling has begun.' : outcome(run)
    },
    then: () => {
      runs.set(queue, run)
      if (run.state === 'running') proceed(run)
    }
  })
}

/** @param {Walk} run */
const outcome = run => `Cancelled ${count(run.cancelled, 'job')} of ${run.queue}${run.state === 'done' ? '' : ', but not all'}.`

/** @param {Walk} run */
async function proceed(run) {
  run.state = 'running'
  await follow(run, redraw)
  // the user may be on another page by now
  tell(outcome(run), run.state === 'failed')
  redraw()
  refresh()
}

/** @param {string} queue */
export const isCancelling = queue => ['running', 'stopping'].includes(runs.get(queue)?.state)

/** The band of a queue's cancellation, if this tab has started one. @param {string} queue */
export function cancellation(queue) {
  const run = runs.get(queue)
  if (!run) return nothing
  const { state, cancelled, expected } = run
  const stop = () => { run.state = 'stopping'; redraw() }
  const close = () => { runs.delete(queue); redraw() }
  return html`<div class="band job cancellation">${badge(state === 'stopping' ? 'running' : state, state)}
    <span>Cancelled ${number(cancelled)} of ${number(expected)}: <code>${run.where}</code></span>
    <progress max=${state === 'done' ? 1 : expected} value=${state === 'done' ? 1 : cancelled} aria-label="Progress"></progress>
    ${isCancelling(queue) ? html`<button ?disabled=${state === 'stopping'} @click=${stop}>Stop</button>`
      : html`${state === 'done' ? nothing : html`<button @click=${() => proceed(run)}>Continue</button>`}
        <button class="plain" aria-label="Close" @click=${close}>${icon('close')}</button>`}
    ${state === 'failed' ? html`<p class="problem" role="alert">The last request failed: ${run.error}.
      It may have cancelled jobs that are not counted here. It is safe to continue.</p>` : nothing}
    ${state === 'done' && cancelled !== expected ? html`<p class="soft">${cancelled < expected
      ? 'The others were delivered or removed after the count, or cancelled by a request that failed.'
      : 'More jobs matched than at the count. Check that nothing still pushes them.'}</p>` : nothing}
    ${staying(run)}</div>`
}
