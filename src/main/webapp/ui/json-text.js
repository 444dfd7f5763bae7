// Keeps payloads and values as their stored text. Serializing them in JavaScript would change numbers, escapes and the order of members.

/** The members of responses that hold what a client has sent. */
const OPAQUE = new Set(['"data"', '"payload"', '"value"'])
/** This prefix marks a member that carries raw text through JSON.parse. No name in the database has this character. */
const CARRIER = '\0'
const TEXTS = Symbol('texts')
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s"{}[\],:]+/g
const DEPTHS = new Map([['{', 1], ['[', 1], ['}', -1], [']', -1]])

/** Numbers that JavaScript would round stay as they were sent: JSON.stringify writes them back digit by digit. */
const exact = (value, source) => typeof value === 'number' && source && JSON.rawJSON
  && source.replace(/\D/g, '').length > 15 && String(value) !== source ? JSON.rawJSON(source) : value

/** Turns the value of each opaque member into a string. */
function carried(text) {
  const token = new RegExp(TOKEN)
  let result = '', copied = 0, name = null
  for (let found; (found = token.exec(text)); name = found) {
    if (found[0] !== ':' || !OPAQUE.has(name?.[0])) continue
    const start = token.lastIndex
    let depth = 0
    do depth += DEPTHS.get(token.exec(text)[0]) ?? 0
    while (depth > 0)
    const own = text.slice(start, token.lastIndex).trim()
    result += `${text.slice(copied, name.index)}${JSON.stringify(CARRIER + JSON.parse(name[0]))}:${JSON.stringify(own)},`
    copied = name.index
  }
  return result + text.slice(copied)
}

/** Reads a response, and remembers the text of its payloads and values for textOf. */
export const parse = text => JSON.parse(carried(text), function (name, value, context) {
  if (!name.startsWith(CARRIER)) return exact(value, context?.source)
  this[TEXTS] = { ...this[TEXTS], [name.slice(1)]: value }
})

/** The text of a member of a response; undefined if the server has left it out. */
export const textOf = (holder, name = 'data') => holder.payloadAvailable === false ? undefined : holder[TEXTS]?.[name]

/** JSON text that a request contains as it is. */
class Verbatim {
  constructor(text) { this.text = text }
}

/** Writes a request. */
export const stringify = value => value instanceof Verbatim ? value.text
  : Array.isArray(value) ? `[${value.map(one => stringify(one) ?? 'null')}]`
    : value?.constructor === Object
      ? `{${Object.entries(value).filter(([, one]) => one !== undefined).map(([name, one]) => `${JSON.stringify(name)}:${stringify(one)}`)}}`
      : JSON.stringify(value)

const tokens = text => text.match(TOKEN) ?? []
/** Removes the white space between the tokens. */
export const compacted = text => tokens(text).join('')

/** Indents JSON for display. Only white space changes. */
export function indented(text) {
  let depth = 0
  return tokens(text).map((token, i, all) => {
    const before = DEPTHS.get(all[i - 1]) ?? 0, own = DEPTHS.get(token) ?? 0
    depth += Math.max(before, 0) + Math.min(own, 0)
    const breaks = all[i - 1] === ',' || (before > 0) !== (own < 0)
    return `${breaks ? `\n${'  '.repeat(depth)}` : all[i - 1] === ':' ? ' ' : ''}${token}`
  }).join('')
}

/**
 * Returns the text that a dialog shows for editing, and a function that reads the edited text. A text without white space is indented only
 * for the dialog. Any other one is shown and sent as it is.
 *
 * @param what begins the error for input that is not JSON
 */
export function editable(stored = '', what = 'The payload') {
  const isCompact = stored === compacted(stored)
  return {
    value: isCompact ? indented(stored) : stored,
    read(input) {
      try {
        JSON.parse(input)
      } catch (e) {
        throw new Error(`${what} is not JSON: ${e.message}`, { cause: e })
      }
      return new Verbatim(isCompact ? compacted(input) : input)
    }
  }
}
