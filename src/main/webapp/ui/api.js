// The HTTP API: the token, the server's clock, and errors that say what they are.
import { parse, stringify } from './json-text.js'
import { adviceFor } from './proxy.js'

/** Where the server is, also behind a proxy that adds a prefix. */
const BASE = new URL('../', import.meta.url)
const TOKEN = 'lockstep.token'
let offset = 0

export class ApiError extends Error {
  /** @param status 0 if there was no answer */
  constructor(message, status, code, retryAfter) {
    super(message)
    Object.assign(this, { status, code, retryAfter })
  }
}

/** The server's clock, in milliseconds. */
export const now = () => Date.now() + offset

/** The cell that the address names before its #, or null for the caller's own. */
export const chosenCell = new URLSearchParams(location.search).get('cell')
/** The list of cells must come also if the address names a wrong one. */
const hasCell = where => chosenCell && where !== 'api/v1/me'

export const token = {
  get: () => sessionStorage.getItem(TOKEN),
  set: value => value ? sessionStorage.setItem(TOKEN, value) : sessionStorage.removeItem(TOKEN)
}

/** A path whose values are encoded. Values that are null, undefined or empty leave out their parameter. */
export const path = (start, parameters = {}) => {
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value !== null && value !== undefined && value !== ''))
  return query.size ? `${start}?${query}` : start
}
/** A name in a path. Browsers would resolve . and .. however they are encoded, so these get a $, which a header explains to the server. */
export const encode = name => name === '.' || name === '..' ? `$${name}` : encodeURIComponent(name)
const hasDots = where => /\/\$\.\.?([/?]|$)/.test(where)

/** Applications change keys and timers too, so the server audits such a call only with this header. */
export const AUDITED = { 'x-lockstep-audit': 'true' }

/** @param fileType the media type of an answer that is returned as a Blob, with the headers of the response */
export async function call(method, where, body, { signal, fileType, headers } = {}) {
  let response, text
  try {
    response = await fetch(new URL(where, BASE), {
      method, signal, cache: 'no-cache',
      headers: { Accept: fileType ?? 'application/json', ...headers, ...(hasCell(where) && { 'x-lockstep-cell': encodeURIComponent(chosenCell) }),
        ...(hasDots(where) && { 'x-lockstep-dots': '1' }),
        ...(body && { 'Content-Type': 'application/json' }), ...(token.get() && { Authorization: `Bearer ${token.get()}` }) },
      body: body && stringify(body)
    })
    if (fileType && response.ok) return Object.assign(await response.blob(), { headers: response.headers })
    text = await response.text()
  } catch (e) {
    if (e.name === 'AbortError') throw e
    throw new ApiError('the server is not responding', 0)
  }
  const date = Date.parse(response.headers.get('Date'))
  // the header has whole seconds
  if (date && Math.abs(date + 500 - now()) > 1000) offset = date + 500 - Date.now()
  let json = null
  try {
    json = text ? parse(text) : null
  } catch {
    if (response.ok) throw new ApiError('the response is not JSON', response.status)
  }
  if (!response.ok) {
    const advice = adviceFor(response.status, json, BASE)
    if (advice) throw Object.assign(new ApiError(advice, response.status, json?.code), { isSetup: true })
    // the routes of keys and timers have their sentence in detail
    throw new ApiError(json?.detail ?? json?.error ?? `status ${response.status}`, response.status, json?.code, Number(response.headers.get('Retry-After')) || null)
  }
  return json
}

/** The same call for a shell. */
export function curl(method, where, body, headers = {}) {
  const quote = text => `'${text.replaceAll("'", `'\\''`)}'`
  return ['curl -s', method === 'GET' || method === 'POST' && body ? '' : `-X ${method}`, quote(new URL(where, BASE).href),
    ...Object.entries(headers).map(([name, value]) => `-H ${quote(`${name}: ${value}`)}`),
    hasDots(where) ? '-H "x-lockstep-dots: 1"' : '',
    hasCell(where) ? `-H ${quote(`x-lockstep-cell: ${chosenCell}`)}` : '',
    token.get() ? '-H "Authorization: Bearer $TOKEN"' : '', body ? `-d ${quote(stringify(body))}` : ''].filter(Boolean).join(' ')
}
