// Pushed and settled messages over hours and days, from the samples in the database.
import { now, path } from './api.js'
import { lines } from './chart.js'
import { route, to } from './route.js'
import { html, nothing } from './ui.js'

const MINUTE = 60_000
/** Their labels and hours. */
const RANGES = new Map([['6h', ['6 hours', 6]], ['24h', ['24 hours', 24]], ['7d', ['7 days', 168]], ['30d', ['30 days', 720]]])
/** There is a new sample each minute, so the database is not asked more often. */
let last = null

/** Null for the shortest range, which the page has anyway. */
export async function loadHistory({ get, query }, queue) {
  if (!RANGES.has(query.range)) return null
  const [label, hours] = RANGES.get(query.range)
  const end = Math.floor(now() / MINUTE) * MINUTE
  const where = path('api/v1/status/analytics',
    { queue, from: new Date(end - hours * 60 * MINUTE).toISOString(), to: new Date(end).toISOString() })
  if (last?.where !== where) last = { where, chart: chartOf(await get(where), label) }
  return last.chart
}

/** The server leaves out buckets without messages. The first and the last one lie only in part inside the range. */
function chartOf({ from, to: until, bucketMinutes, dataPoints }, label) {
  const [start, end, width] = [Date.parse(from), Date.parse(until), bucketMinutes * MINUTE]
  const first = Math.floor(start / width)
  const times = Array.from({ length: Math.ceil(end / width) - first }, (_, i) => (first + i) * width)
  const points = new Map(dataPoints.map(point => [Date.parse(point.timestamp), point]))
  const hours = at => (Math.min(at + width, now()) - Math.max(at, start)) / (60 * MINUTE)
  const values = name => times.map(at => (points.get(at)?.[name] ?? 0) / hours(at))
  return { label: `Messages pushed and settled in the last ${label}`, unit: 'messages an hour', times, isWhole: true,
    series: [{ name: 'Pushed', values: values('pushed') }, { name: 'Settled, sum of all groups', values: values('consumed') }] }
}

/** A chart with the choice of its range. @param shortest the label of the range that the page has by itself */
export function rangedChart(chart, shortest) {
  const { path: page, query } = route()
  const chosen = RANGES.has(query.range) ? query.range : null
  return html`<div class="ranged">${lines(chart)}<nav aria-label="Range of the chart">
    ${[[null, [shortest]], ...RANGES].map(([range, [label]]) =>
    html`<a href=${to(page, { ...query, range })} aria-current=${range === chosen ? 'true' : nothing}>${label}</a>`)}</nav></div>`
}
