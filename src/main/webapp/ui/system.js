// The server itself: switches, pauses, node, database.
import { ask } from './actions.js'
import { bytes, duration, number } from './format.js'
import { paused } from './pauses.js'
import { badge, cell, facts, heading, html, mark, nothing, section } from './ui.js'

/** The switches: name, what stops, route, field of the answer, value that means paused. */
const SWITCHES = [
  ['Pushes', 'While paused, new messages are buffered, and stored in their order afterwards.', 'api/v1/system/maintenance', 'maintenanceMode', true, 'enabled'],
  ['Deliveries', 'While paused, consumers get no messages from any queue.', 'api/v1/system/maintenance/pop', 'popMaintenanceMode', true, 'enabled'],
  ['Keys', 'While paused, calls that read or write keys are rejected.', 'api/v1/system/kv-timers', 'kvEnabled', false, 'kv'],
  ['Scheduling timers', 'While paused, calls that schedule timers are rejected.', 'api/v1/system/kv-timers', 'timersScheduleEnabled', false, 'timersSchedule'],
  ['Firing timers', 'While paused, timers that are due wait.', 'api/v1/system/kv-timers', 'timersFireEnabled', false, 'timersFire']
]

export async function load({ get, me }) {
  const metrics = await get('api/v1/analytics/system-metrics')
  const { pauses } = await get('api/v1/pauses')
  // these routes are for administrators
  const switches = me.mayAdminister ? { ...await get('api/v1/system/maintenance'), ...await get('api/v1/system/kv-timers') } : null
  return { metrics, pauses, switches }
}

const turn = ([name, what, route, , pausedValue, field], isPaused) => ask({
  title: `${isPaused ? 'Resume' : 'Pause'} ${name.toLowerCase()}?`, button: isPaused ? 'Resume' : 'Pause', danger: !isPaused,
  text: isPaused ? 'This affects all nodes and all tenants.' : `${what} This affects all nodes and all tenants, until somebody resumes it.`,
  request: () => ['POST', route, { [field]: isPaused ? !pausedValue : pausedValue }],
  told: () => isPaused ? `${name}: resumed.` : `${name}: paused.`
})

export function view({ metrics, pauses, switches }, { me }) {
  const { node, database, connections, tables } = metrics
  return html`${heading('System')}
    ${section('This node', facts([['Up for', duration(node.uptimeSeconds)], ['Heap', `${bytes(node.heapUsedBytes)} of ${bytes(node.heapMaxBytes)}`], ['Load', html`${number(node.loadAverage)} on ${number(node.processors)} processors`], ['Threads', number(node.threads)], ['Version', me.version],
      ['Commit', me.commit], ['Data format', me.dataFormat]]))}
    ${section('Paused', pauses.length ? paused(pauses, me) : html`<p class="soft">No queue, group or partition is paused.</p>`)}
    ${switches ? section('For all queues', html`<table class="rows switches"><tbody>${SWITCHES.map(one => {
      const isPaused = switches[one[3]] === one[4]
      return html`<tr data-row><th scope="row">${one[0]}<small>${one[1]}</small></th><td class="w" data-label="State">${isPaused ? badge('paused') : badge('ok', 'on')}${one[3] === 'maintenanceMode' && switches.bufferedMessages ? html`<small>${number(switches.bufferedMessages)} buffered</small>` : nothing}</td>
        <td class="do">${me.mayChangeServer ? html`<button @click=${() => turn(one, isPaused)}>${isPaused ? 'Resume…' : 'Pause…'}</button>` : nothing}</td></tr>`
    })}</tbody></table>`) : nothing}
    ${section('Database', html`${facts([['PostgreSQL', database.version], ['Size', bytes(database.bytes)], ['Cache hits', `${number(database.cacheHitRatio * 100)} %`], ['Connections', `${number(connections.total)} of ${number(connections.max)}`], ['Waiting for a lock', number(connections.waiting)],
      ['Oldest snapshot', html`${connections.oldestSnapshotSeconds > 600 ? mark('notice') : nothing} ${duration(connections.oldestSnapshotSeconds)}`], ['Deadlocks', number(database.deadlocks)]])}
      <table class="rows spaced"><thead><tr><th scope="col">Table</th><th scope="col" class="n">Rows</th><th scope="col" class="n">Dead rows</th><th scope="col" class="n">Size</th><th scope="col" class="n">Indexes</th></tr></thead>
      <tbody>${tables.filter(one => one.rows || one.deadRows).map(one => html`<tr><th scope="row" class="code">${one.name}</th>${cell('Rows', number(one.rows))}${cell('Dead rows', number(one.deadRows))}${cell('Size', bytes(one.bytes))}${cell('Indexes', bytes(one.indexBytes))}</tr>`)}</tbody></table>`)}`
}
