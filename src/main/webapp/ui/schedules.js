// What is pushed again and again.
import { ask } from './actions.js'
import { encode, now, path } from './api.js'
import { durationText } from './durations.js'
import { group, moment, NO_GROUP, number, relative } from './format.js'
import { editable, textOf } from './json-text.js'
import { to } from './route.js'
import { badge, cell, empty, heading, html, icon, mark, named, nothing, repeat, when } from './ui.js'

const LIMIT = 50
/** The handlers of a node that has been silent for so many milliseconds have ended with it. */
const SILENT = 30_000

export async function load({ get, query }) {
  const page = await get(path('api/v1/schedules', { after: query.after, limit: LIMIT }))
  const running = page.abandoned ? await readers(get) : []
  const feeds = one => running.some(reader => reader.queue === one.queue && [null, reader.consumerGroup].includes(one.consumerGroup))
  return { ...page, abandoned: page.abandoned?.filter(feeds) ?? [] }
}

/** The handlers that run, and the consumers that wait or work. */
async function readers(get) {
  const { workers, waitingPops } = await get('api/v1/workers')
  const busy = await get('api/v1/analytics/worker-metrics')
  return [...workers.filter(one => one.started && now() - Date.parse(one.reportedAt) < SILENT), ...waitingPops, ...busy.workers]
}

const address = (name, action) => `api/v1/schedules/${encode(name)}${action ? `/${action}` : ''}`
const next = answer => answer.nextRuns.length ? `The next run is ${relative(answer.nextRuns[0])}.` : answer.paused ? 'It is paused.' : 'It does not run any more.'

/** The server knows the name of a handler's deployment. A Spring application gives its own in a header. */
const declarer = one => one.declaredBy ?? one.headers?.['lockstep.application'] ?? 'an application'

const runNow = one => ask({
  title: html`Run ${named(one.name)} now?`, button: 'Run now', text: html`Its message goes to ${named(one.queue)} at once. The next run stays as it is.`,
  request: () => ['POST', address(one.name, 'run')], told: answer => answer.status === 'buffered' ? 'The message is stored after the maintenance.' : 'Pushed.'
})
const pause = one => ask({
  title: html`Pause ${named(one.name)}?`, button: 'Pause', text: 'It pushes nothing until somebody resumes it. Missed runs are not caught up.',
  request: () => ['POST', address(one.name, 'pause')], told: () => 'Paused.'
})
const resume = one => ask({
  title: html`Resume ${named(one.name)}?`, button: 'Resume', text: 'The schedule resumes at its next run time.',
  request: () => ['POST', address(one.name, 'resume')], told: next
})
const remove = one => ask({
  title: html`Delete ${named(one.name)}?`, button: 'Delete', danger: true, text: html`It pushes no more messages. Those in ${named(one.queue)} stay. This cannot be undone.
    ${one.declaredInCode ? html`While ${declarer(one)} runs, it recreates the schedule, so pause it instead.` : nothing}`,
  request: () => ['DELETE', address(one.name)], told: () => 'Deleted.'
})

const byCron = values => values.kind === 'cron'

/**
 * @param one null for a new schedule
 * @param own the name of the only schedule that the dialog may replace
 */
const edit = (one, own = one?.name, stored = editable(one ? textOf(one, 'payload') : '{}')) => ask({
  title: one ? html`Change ${named(one.name)}?` : 'New schedule', button: values => one || values.name === own ? 'Change' : 'Create',
  told: answer => `Saved: ${answer.description}. ${next(answer)}`, then: answer => { own = answer.name }, about: 'the schedule',
  text: one?.declaredInCode ? 'The code of an application declares it. The next deployment undoes your change.' : '',
  fields: [
    ...one ? [] : [{ name: 'name', label: 'Name', required: true }],
    { name: 'kind', label: 'Runs', options: [['cron', 'by a cron expression'], ['interval', 'at a fixed interval']], value: one?.everySeconds ? 'interval' : 'cron' },
    { name: 'cron', when: byCron, required: true, label: 'Cron expression', value: one ? one.cron ?? '' : '0 9 * * MON-FRI', hint: 'Minute, hour, day of the month, month, day of the week' },
    { name: 'everySeconds', when: values => !byCron(values), required: true, label: 'Interval in seconds', type: 'number', min: 1, value: one?.everySeconds ?? '' },
    { name: 'timeZone', when: byCron, label: 'Time zone', value: one?.timeZone ?? Intl.DateTimeFormat().resolvedOptions().timeZone },
    { name: 'queue', label: 'Queue', value: one?.queue, required: true },
    { name: 'partition', label: 'Partition', value: one?.partition ?? 'Default' },
    { name: 'payload', label: 'Payload (JSON)', value: stored.value, rows: 3, required: true },
    { name: 'overlap', label: 'Push even while the last message is not settled', type: 'checkbox', value: one?.overlap ?? true },
    { name: 'consumerGroup', when: values => !values.overlap, label: 'Group that settles it', value: one && one.consumerGroup !== NO_GROUP ? one.consumerGroup : '' },
    { name: 'missed', required: true, label: 'Missed runs to catch up after downtime', type: 'number', min: 0, value: one?.missed ?? 1 }
  ],
  request: values => ['PUT', path(address(one?.name ?? values.name), one || values.name === own ? { updateOnly: true } : { replace: false }), {
    ...!byCron(values) ? { everySeconds: Number(values.everySeconds) } : { cron: values.cron, timeZone: values.timeZone },
    queue: values.queue, partition: values.partition, payload: stored.read(values.payload), headers: one?.headers, overlap: values.overlap,
    ...!values.overlap && values.consumerGroup && { consumerGroup: values.consumerGroup }, missed: Number(values.missed),
    ...one?.from && { from: one.from }, ...one?.until && { until: one.until }
  }]
})

export const create = () => edit(null)

const timing = one => one.cron ? html`${one.description}<small><span class="code">${one.cron}</span> ${one.timeZone}</small>` : `every ${durationText(one.everySeconds).replace(/^1 /, '')}`
const runs = one => one.paused ? badge('paused') : !one.nextRuns.length ? html`<span class="soft">none</span>`
  : html`<details class="runs"><summary>${when(one.nextRuns[0])}</summary>${one.nextRuns.map(run => html`<small>${moment(run)}</small>`)}</details>`

const table = (schedules, me) => html`<table class="rows"><thead><tr><th scope="col">Schedule</th><th scope="col">Runs</th><th scope="col">Queue</th><th scope="col">Next</th><th scope="col" class="n">Last</th><th scope="col"><span class="hidden">Actions</span></th></tr></thead>
  <tbody>${repeat(schedules, one => one.name, one => html`<tr data-row><th scope="row">${named(one.name)}${one.declaredInCode ? html`<small class="owner">declared by ${declarer(one)}</small>` : nothing}
      ${one.lastError ? html`<small class="problem">${mark('failed')}${one.lastError}, ${number(one.attempts)} attempts</small>` : nothing}</th>
    <td data-label="Runs">${timing(one)}${one.overlap ? nothing : html`<small>once ${group(one.consumerGroup)} settled the last</small>`}
      ${one.leftOutSince ? html`<small class="warn">Skipping runs since ${moment(one.leftOutSince)}</small>` : nothing}</td>
    <td data-label="Queue"><a href=${to(['queues', one.queue])}>${named(one.queue)}</a><small>${named(one.partition)}</small></td>
    <td data-label="Next">${runs(one)}</td>${cell('Last', when(one.lastRunAt))}
    <td class="do">${me.mayOperate ? html`<button class="plain" @click=${() => runNow(one)}>Run now…</button>${one.paused ? html`<button class="plain" @click=${() => resume(one)}>Resume…</button>`
      : html`<button class="plain" @click=${() => pause(one)}>Pause…</button>`}<button class="plain" @click=${() => edit(one)}>Change…</button><button class="plain" @click=${() => remove(one)}>Delete…</button>` : nothing}</td></tr>`)}</tbody></table>`

const warnings = (abandoned, me) => html`<ul class="attention">${repeat(abandoned, one => one.name, one => html`<li class="notice">${mark('notice')}
  <div><h2>Abandoned<span> ${named(one.name)}</span></h2><p>${one.advice}</p></div>
  ${me.mayOperate ? html`<button class="button" @click=${() => remove(one)}>Delete…</button>` : nothing}</li>`)}</ul>`

const EXAMPLE = ['PUT', address('nightly'), { cron: '30 2 * * *', timeZone: 'Europe/Berlin', queue: 'reports', payload: { kind: 'nightly' } }]

export function view({ schedules, next: following, abandoned }, { query, me }) {
  return html`${heading('Schedules', { actions: me.mayOperate ? html`<button @click=${create}>${icon('schedules')}New schedule…</button>` : nothing })}
    ${abandoned.length ? warnings(abandoned, me) : nothing}
    ${schedules.length ? table(schedules, me) : empty('No schedules', 'A schedule is a recurring job. Each run pushes one message, however many nodes there are.', EXAMPLE)}
    ${following || query.after ? html`<nav class="pages" aria-label="Pagination">${query.after ? html`<a class="button" href=${to(['schedules'])}>First page</a>` : nothing}
      ${following ? html`<a class="button" href=${to(['schedules'], { after: following })}>Next</a>` : nothing}</nav>` : nothing}`
}
