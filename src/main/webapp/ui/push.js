// The dialog that pushes a message.
import { ask } from './actions.js'
import { parse } from './api.js'
import { durationField, durationOf } from './durations.js'
import { json } from './format.js'
import { html, named } from './ui.js'

const MS = 'milliseconds'
const PRIORITIES = ['0, the lowest', '1', '2', '3', '4, the usual', '5', '6', '7', '8', '9, the highest']

/** @throws an error that says what is wrong with the JSON */
export function parsed(text, what = 'The payload is') {
  try { return parse(text) } catch (e) { throw new Error(`${what} not JSON: ${e.message}`, { cause: e }) }
}

const fields = ({ partition = 'Default', data = { test: true }, headers, priority = 4 }, isWork) => [
  { name: 'partition', label: 'Partition', value: partition },
  { name: 'payload', label: 'Payload', rows: 6, value: json(data), required: true },
  { name: 'headers', label: 'Headers (optional)', rows: 2, value: headers ? JSON.stringify(headers) : '',
    hint: 'A JSON object of strings, such as {"region": "north"}' },
  { name: 'priority', label: 'Priority', value: String(priority), options: PRIORITIES.map((label, value) => [String(value), label]),
    when: values => isWork && ['Default', ''].includes(values.partition) },
  durationField({ name: 'delayMs', label: 'Delay', value: 0 }, MS, 'minutes')
]

function item(queue, values, isWork) {
  const { partition, payload, headers, priority } = values
  const delayMs = durationOf(values, 'delayMs', MS)
  return { queue, partition, payload: parsed(payload), ...headers.trim() && { headers: parsed(headers, 'headers are') },
    ...isWork && ['Default', ''].includes(partition) && priority !== '4' && { priority: Number(priority) }, ...delayMs && { delayMs } }
}

const told = ([{ status, offset, error }]) => status !== 'queued' ? `The server says ${status}${error ? `: ${error}` : ''}.`
  : offset == null ? 'Pushed. It is delayed.' : `Pushed at offset ${offset}.`

const dialog = (title, text, queue, like, isWork) => ask({ title, text, button: 'Push', fields: fields(like, isWork), told,
  request: values => ['POST', 'api/v1/push', { items: [item(queue, values, isWork)] }] })

/** @param isWork whether priorities count */
export const push = (queue, isWork) => dialog(html`Push a message to ${named(queue)}`,
  'Every group of the queue gets it, unless the group has a filter that does not match.', queue, {}, isWork)

export const pushAgain = message => dialog('Push it again?',
  'A new message goes to the end of the partition. Groups that have settled the first one get it too.',
  message.queue, message, message.queueConfig?.ordered === false)
