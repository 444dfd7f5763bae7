// Who did what.
import { path } from './api.js'
import { count, NO_GROUP } from './format.js'
import { decoded, to } from './route.js'
import { badge, empty, heading, html, nothing, repeat, when } from './ui.js'

const LIMIT = 50
/** What a request does, in words. The first that fits counts. */
const WORDS = [
  [/^PUT .*?\/api\/v1\/kv\//, 'Saved the key'], [/^DELETE .*?\/api\/v1\/kv\//, 'Deleted the key'],
  [/^DELETE .*?\/api\/v1\/timers\//, 'Cancelled the timer'], [/\/api\/v1\/timers\//, 'Moved or fired a timer'],
  [/^DELETE .*\/resources\/queues\/[^/]*\/jobs\//, 'Cancelled a job'], [/\/queues\/[^/]*\/cancel-jobs$/, 'Cancelled jobs by a filter'],
  [/^DELETE .*\/resources\/queues\/[^/]*\/delayed\//, 'Cancelled a delayed job'], [/\/delayed\/[^/]*\/run$/, 'Ran a delayed job'],
  [/^DELETE .*\/resources\/queues\/[^/]*\/messages(\?|$)/, 'Purged the queue'],
  [/^POST .*\/pauses$/, 'Paused'], [/^DELETE .*\/pauses\//, 'Resumed'],
  [/\/partitions\/[^/]*\/release$/, 'Released a lease'], [/\/partitions\/[^/]*\/retry$/, 'Retried a message'], [/\/partitions\/[^/]*\/skip$/, 'Skipped a message'],
  [/\/dlq\/delete$|^DELETE .*\/dlq$/, 'Deleted dead letters'], [/\/dlq\/replay$/, 'Replayed dead letters'], [/\/dlq\/[^/]*\/replay$|\/messages\/.*\/retry$/, 'Replayed a dead letter'], [/^DELETE .*\/messages\//, 'Deleted a dead letter'],
  [/\/configure$/, 'Configured'], [/^DELETE .*\/resources\/queues\//, 'Deleted the queue'], [/^DELETE .*\/resources\/tenant/, 'Deleted the tenant'],
  [/\/seek$/, 'Moved the group'], [/\/subscription$/, 'Changed the start of the group'], [/^DELETE .*\/consumer-groups\//, 'Deleted the group'],
  [/\/schedules\/[^/]*\/pause$/, 'Paused the schedule'], [/\/schedules\/[^/]*\/resume$/, 'Resumed the schedule'], [/\/schedules\/[^/]*\/run$/, 'Ran the schedule'], [/^PUT .*\/schedules\//, 'Saved the schedule'], [/^DELETE .*\/schedules\//, 'Deleted the schedule'],
  [/\/system\/steps$/, 'Changed the recording of steps'], [/\/system\//, 'Changed a switch of the server']
]
const words = action => WORDS.find(([pattern]) => pattern.test(action))?.[1] ?? 'Changed'
/** What a request counts. The first that fits counts. */
const UNITS = [[/\/v1\/kv\//, 'key'], [/\/v1\/timers\//, 'timer'], [/\/seek$/, 'skipped message'], [/\/(cancel-jobs$|jobs\/|delayed\/)/, 'job'], [/\/v1\/(dlq|messages)/, 'dead letter']]
/** How many things a request changed, if it counts them. */
const amount = one => one.count === undefined ? nothing
  : html`<small class="amount">${count(one.count, UNITS.find(([pattern]) => pattern.test(one.action))?.[1] ?? 'message')}</small>`
/** A refused save of a key, or the cancellation of a timer that is gone, has the status 200 too. */
const result = one => one.status >= 400 ? html`${badge('failed', `failed, ${one.status}`)}${amount(one)}`
  : one.count === 0 && /\/v1\/(kv|timers)\//.test(one.action) ? badge('idle', 'no change') : html`${badge('done')}${amount(one)}`
/** What an entry is about: a schedule, or the queue and what belongs to it. */
function names({ action, subject }) {
  const schedule = /\/v1\/schedules\/([^/?]*)/.exec(action)
  return schedule ? decoded(schedule[1]) : subject?.split(' / ').filter(name => name !== NO_GROUP).join(' / ')
}

export const load = ({ get, query }) => get(path('api/v1/audit', { limit: LIMIT, before: query.before }))

export const view = ({ entries }, { query }) => html`${heading('Audit log')}
  ${entries.length ? html`<table class="rows"><thead><tr><th scope="col">What</th><th scope="col">Who</th><th scope="col">Result</th><th scope="col" class="n">When</th></tr></thead>
    <tbody>${repeat(entries, one => one.id, one => html`<tr data-row><th scope="row"><details><summary>${words(one.action)}${one.subject ? html` <b>${names(one)}</b>` : nothing}</summary><pre tabindex="0" aria-label="The request">${one.action}${one.detail ? `\n${one.detail}` : nothing}</pre></details></th>
      <td class="w" data-label="Who">${one.author ?? html`<span class="soft">${one.address ?? 'no token'}</span>`}</td><td class="w" data-label="Result">${result(one)}</td><td class="n" data-label="When">${when(one.at)}</td></tr>`)}</tbody></table>
    ${entries.length === LIMIT || query.before ? html`<nav class="pages" aria-label="Pagination">${query.before ? html`<a class="button" href=${to(['audit'])}>Newest</a>` : nothing}${entries.length === LIMIT ? html`<a class="button" href=${to(['audit'], { before: entries.at(-1).id })}>Older</a>` : nothing}</nav>` : nothing}`
    : empty('No changes recorded yet', 'Pauses, skips, replays, deletions and configuration appear here, with their author. Consumer activity is not audited.')}`
