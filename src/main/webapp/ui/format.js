// Values as text. Nothing here touches the page.
import { now } from './api.js'

const plain = new Intl.NumberFormat('en', { maximumFractionDigits: 1 })
const short = new Intl.NumberFormat('en', { notation: 'compact', maximumFractionDigits: 1 })
const calendar = timeZone => ({
  thisYear: new Intl.DateTimeFormat('en', { day: 'numeric', month: 'short', timeZone }),
  otherYear: new Intl.DateTimeFormat('en', { day: 'numeric', month: 'short', year: 'numeric', timeZone })
})
const local = calendar()
const utc = calendar('UTC')
const clock = new Intl.DateTimeFormat('en', { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' })

export const number = value => value === null || value === undefined ? '–' : plain.format(value)
/** For large numbers in small places. */
export const compact = value => value === null || value === undefined ? '–' : value < 100_000 ? plain.format(value) : short.format(value)
/** The statistics count dead letters and timers up to this number. A larger one may be a sum of such counts. */
const MAX_COUNTED = 100_000
export const capped = value => `${compact(value)}${value >= MAX_COUNTED ? '+' : ''}`
export const count = (value, one, many = `${one}s`) => `${number(value)} ${value === 1 ? one : many}`

/** Such as "3 of 5"; a limit that nobody reaches is left out. */
export const outOf = (value, limit) => limit > 1000 ? number(value) : `${number(value)} of ${number(limit)}`
/** Compares names as people do: customer-2 comes before customer-14. */
export const byName = new Intl.Collator('en', { numeric: true }).compare

/** Seconds as the one unit that matters. */
export function duration(seconds) {
  const s = Math.max(0, Math.round(seconds))
  return s < 60 ? `${s} s` : s < 7200 ? `${Math.round(s / 60)} min` : s < 172_800 ? `${Math.round(s / 3600)} h` : `${Math.round(s / 86_400)} days`
}
/** How long before the server's clock, or before another instant. */
export const age = (instant, until = now()) => instant ? duration((new Date(until) - new Date(instant)) / 1000) : '–'

/** A short time, in milliseconds. */
export const gap = ms => ms < 1000 ? `${ms} ms` : ms < 60_000 ? `${plain.format(ms / 1000)} s` : duration(ms / 1000)

export function relative(instant) {
  const seconds = (new Date(instant) - now()) / 1000
  return Math.abs(seconds) < 1.5 ? 'now' : seconds > 0 ? `in ${duration(seconds)}` : `${duration(-seconds)} ago`
}
export const time = instant => clock.format(new Date(instant))
const dayIn = (formats, at, year) => (year === new Date(now()).getFullYear() ? formats.thisYear : formats.otherYear).format(at)
export const date = instant => dayIn(local, new Date(instant), new Date(instant).getFullYear())
/** Names a day by which the server counts, such as 2026-12-31. It is the same day in every time zone. */
export const utcDay = day => `${dayIn(utc, new Date(day), new Date(day).getUTCFullYear())} (UTC)`
export const moment = instant => new Date(instant).toDateString() === new Date(now()).toDateString() ? time(instant) : `${date(instant)}, ${time(instant)}`

export const bytes = value => value === null || value === undefined ? '–' : value < 1024 ? `${value} B`
  : value < 1024 ** 2 ? `${plain.format(value / 1024)} KB` : value < 1024 ** 3 ? `${plain.format(value / 1024 ** 2)} MB` : `${plain.format(value / 1024 ** 3)} GB`

/** The group of pops that name none. */
export const NO_GROUP = '__QUEUE_MODE__'
const STAND_INS = new Map([[NO_GROUP, 'default group'], ['__timer__', 'timer'], ['__sql__', 'push in SQL']])
export const group = name => STAND_INS.get(name || NO_GROUP) ?? name
