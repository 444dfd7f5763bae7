// Everything that changes something goes through one dialog. It says before what will change, and afterwards what the server did.
import { render } from './lib/lit-html.js'
import { ApiError, call, curl } from './api.js'
import { dialog, openDialog } from './dialog.js'
import { stringify } from './json-text.js'
import { command, html, icon, nothing, refresh, repeat, tell } from './ui.js'

let asked = null

/**
 * Asks before a call.
 *
 * @param action.title the question
 * @param action.text what will change, and what cannot be undone
 * @param action.fields inputs: {name, label, value, type, options, hint, required, rows, when}; when says from the inputs whether to show it
 *   A field with a heading begins a group. One with units has a second value, <name>Unit
 * @param action.typed a name to type before anything is deleted
 * @param action.below what is too long to stand before that field
 * @param action.count counts what will change, from the inputs; may call the server
 * @param action.counts the result of that in words. With it, the call is bound to the result, and waits until that is shown
 * @param action.button what the button says, and action.danger whether it is red; both may be computed from the inputs and the count
 * @param action.dismiss what the other button says, if not Cancel
 * @param action.request the call: (inputs, count) => [method, path, body, headers]
 * @param action.about what the call must not bring back if it has been deleted, in words; the server says so with 404
 * @param action.exists asks the server for that thing, if the call itself would create it
 * @param action.aboutRequest a remark below its curl command
 * @param action.explain words for an error of the server, if it has better ones
 * @param action.told the server's answer in words; throws if that is a refusal
 */
export function ask(action) {
  const question = { fields: [], button: 'OK', ...action, values: {}, error: null, warnings: [], busy: false, counted: undefined, keys: new Map(), confirmed: !action.typed }
  question.values = initialValues(question.fields)
  openDialog(() => { asked = question; draw() }, () => { asked = null })
  // the close button comes first in the page, but nobody starts there; a long question is still read from its top
  dialog.querySelector('.field input, .field select, .field textarea, footer button')?.focus({ preventScroll: true })
  count()
}

export const initialValues = fields => Object.fromEntries(fields.flatMap(({ name, value, unit }) =>
  [[name, value ?? ''], ...unit ? [[`${name}Unit`, unit]] : []]))

async function count() {
  const current = asked
  if (!current?.count) return
  const mine = current.counting = Symbol()
  let counted
  try {
    const result = await current.count(current.values)
    counted = { result, text: current.counts ? current.counts(result, current.values) : result }
  } catch (e) {
    counted = { text: `Counting failed: ${e.message}`, hasFailed: true }
  }
  if (asked === current && current.counting === mine) {
    current.counted = counted
    draw()
  }
}

function countAgain() {
  asked.counted = undefined
  draw()
  count()
}

const maySend = ({ busy, confirmed, counts, counted }) => !busy && confirmed && (!counts || Boolean(counted) && !counted.hasFailed)

/** A request whose answer was lost keeps its key, so the server commits it once however often the button is pressed. */
function keyOf({ keys }, request) {
  const text = stringify(request)
  // randomUUID needs HTTPS
  if (!keys.has(text)) keys.set(text, crypto.getRandomValues(new Uint32Array(4)).join('-'))
  return keys.get(text)
}

/** A question may be dismissed while its call runs. */
const isShown = question => asked === question && dialog.open

const explained = (e, { about, explain }) => e.status === 0 ? 'The server did not respond, so the outcome is unknown. Check the current state on this page.'
  : about && e.code === 'not_found' ? `Nothing changed: ${about} is gone. It has been deleted meanwhile.` : explain?.(e) ?? e.message

async function send(event) {
  event.preventDefault()
  const current = asked
  if (!maySend(current)) return
  const counted = current.counted?.result
  let request
  try {
    request = current.request(current.values, counted)
  } catch (e) {
    Object.assign(current, { error: e.message })
    return drawRemarks()
  }
  Object.assign(current, { busy: true, error: null, warnings: [] })
  draw()
  try {
    if (current.exists && !await current.exists()) throw new ApiError('gone', 404, 'not_found')
    const [method, where, body, headers] = request
    const answer = await call(method, where, body, { headers: { ...headers, 'Idempotency-Key': keyOf(current, request) } })
    current.keys.delete(stringify(request))
    const done = current.told(answer, current.values) ?? 'Done.'
    const warnings = answer?.warnings ?? []
    if (isShown(current) && warnings.some(fieldOf)) {
      Object.assign(current, { busy: false, warnings, done })
      drawRemarks()
    } else {
      if (isShown(current)) dialog.close()
      tell([done, ...warnings].join(' '))
    }
    current.then?.(answer, current.values, counted)
  } catch (e) {
    Object.assign(current, { busy: false, error: explained(e, current) })
    if (isShown(current)) drawRemarks()
    else tell(current.error, true)
    // the count no longer holds
    if (isShown(current) && current.counts && e.code === 'conflict') countAgain()
  }
  refresh()
}

const shownFields = () => asked.fields.filter(field => !field.when || field.when(asked.values))
/** The server begins a warning or a refusal with the name of the field that it is about. */
const fieldOf = sentence => shownFields().find(field => sentence.startsWith(`${field.name} `))
/** People know the fields by their labels. */
const labelled = sentence => sentence.replace(/^\w+|\b[a-z]+[A-Z]\w*/g, word => {
  const field = asked.fields.find(one => one.name === word)
  return field ? `“${field.label}”` : word
})

/** What the server said about a field; without one, about none of them. */
const remarks = field => [[asked.error, 'problem'], ...asked.warnings.map(warning => [warning, 'warn'])]
  .filter(([sentence]) => sentence && fieldOf(sentence) === field)
  .map(([sentence, kind]) => html`<p class="remark ${kind}" role="alert">${field ? labelled(sentence) : sentence}</p>`)

function drawRemarks() {
  draw()
  dialog.querySelector('.remark')?.scrollIntoView({ block: 'center' })
}

function change(field, value) {
  asked.values[field.name] = value
  Object.assign(asked, { done: null, error: null, warnings: [] })
  countAgain()
}

function input(field) {
  const value = asked.values[field.name]
  const id = `field-${field.name}`
  const common = event => change(field, field.type === 'checkbox' ? event.target.checked : event.target.value)
  if (field.type === 'checkbox') {
    return html`<label class="check"><input type="checkbox" id=${id} .checked=${value === true} @change=${common}> ${field.label}</label>`
  }
  return html`<div class="field ${field.units ? 'with-unit' : ''}"><label for=${id}>${field.label}</label>
    ${field.options ? html`<select id=${id} @change=${common}>${field.options.map(([key, label]) => html`<option value=${key} ?selected=${key === value}>${label}</option>`)}</select>`
      : field.rows ? html`<textarea id=${id} rows=${field.rows} spellcheck="false" .value=${value} ?required=${field.required} @input=${common}></textarea>`
      : html`<input id=${id} type=${field.type ?? 'text'} .value=${value} ?required=${field.required} autocomplete="off" min=${field.min ?? nothing} step=${field.step ?? nothing} @input=${common}>`}
    ${field.units ? html`<select id="${id}Unit" aria-label="Unit: ${field.label}"
      @change=${event => change({ name: `${field.name}Unit` }, event.target.value)}>
      ${field.units.map(unit => html`<option ?selected=${unit === asked.values[`${field.name}Unit`]}>${unit}</option>`)}</select>` : nothing}
    ${field.hint ? html`<small>${field.hint}</small>` : nothing}</div>`
}

function example() {
  try {
    return command(curl(...asked.request(asked.values, asked.counted?.result)))
  } catch (e) {
    return html`<p class="soft">${e.message}</p>`
  }
}

function draw() {
  const { title, text, typed, counted, done, busy } = asked
  const [button, danger] = [asked.button, asked.danger].map(value => value instanceof Function ? value(asked.values, counted?.result) : value)
  render(html`<form @submit=${send} method="dialog">
    <header><h2 id="dialog-title">${title}</h2><button type="button" class="plain" aria-label="Close" @click=${() => dialog.close()}>${icon('close')}</button></header>
    ${text ? html`<div class="text">${text}</div>` : nothing}
    ${repeat(shownFields(), field => field.name, field => html`${field.heading ? html`<h3>${field.heading}</h3>` : nothing}
      ${input(field)}${remarks(field)}`)}
    ${asked.count ? html`<div class="counted" role="status">${counted ? counted.text : 'Counting…'}${counted?.hasFailed
      ? html` <button type="button" @click=${countAgain}>Count again</button>` : nothing}</div>` : nothing}
    ${typed ? html`<div class="field"><label for="typed">Type <b>${typed}</b> to confirm</label><input id="typed" autocomplete="off" @input=${e => { asked.confirmed = e.target.value === typed; draw() }}></div>` : nothing}
    ${remarks()}
    ${asked.below ? html`<div class="text below">${asked.below}</div>` : nothing}
    <details><summary>Show as curl</summary>${example()}
      ${asked.aboutRequest ? html`<p class="soft">${asked.aboutRequest}</p>` : nothing}</details>
    <footer>${done ? html`<p role="status">${done}</p>` : nothing}
      <button type="button" @click=${() => dialog.close()}>${done ? 'Close' : asked.dismiss ?? 'Cancel'}</button>
      <button class=${danger ? 'danger' : 'primary'} ?disabled=${!maySend(asked)}>${busy ? 'Working…' : button}</button></footer>
  </form>`, dialog)
}

/** Shows text that needs no call, such as the keyboard shortcuts. */
export function show(title, content) {
  openDialog(() => render(html`<div><header><h2 id="dialog-title">${title}</h2><button type="button" class="plain" aria-label="Close" @click=${() => dialog.close()}>${icon('close')}</button></header>${content}</div>`, dialog))
}
