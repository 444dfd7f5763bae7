// The dialog that pushes a message.
import { ask } from './actions.js'
import { call, encode } from './api.js'
import { durationField, durationOf } from './durations.js'
import { editable, textOf } from './json-text.js'
import { html, named } from './ui.js'

const MS = 'milliseconds'
const PRIORITIES = ['0, the lowest', '1', '2', '3', '4, the usual', '5', '6', '7', '8', '9, the highest']

function parsedHeaders(text) {
  try { return JSON.parse(text) } catch (e) { throw new Error(`headers are not JSON: ${e.message}`, { cause: e }) }
}

const fields = ({ partition = 'Default', headers, priority = 4 }, payload, isWork) => [
  { name: 'partition', label: 'Partition', value: partition },
  { name: 'payload', label: 'Payload', rows: 6, value: payload.value, required: true },
  { name: 'headers', label: 'Headers (optional)', rows: 2, value: headers ? JSON.stringify(headers) : '',
    hint: 'A JSON object of strings, such as {"region": "north"}' },
  { name: 'priority', label: 'Priority', value: String(priority), options: PRIORITIES.map((label, value) => [String(value), label]),
    when: values => isWork && ['Default', ''].includes(values.partition) },
  durationField({ name: 'delayMs', label: 'Delay', value: 0 }, MS, 'minutes')
]

function item(queue, values, payload, isWork) {
  const { partition, headers, priority } = values
  const delayMs = durationOf(values, 'delayMs', MS)
  return { queue, partition, payload: payload.read(values.payload), ...headers.trim() && { headers: parsedHeaders(headers) },
    ...isWork && ['Default', ''].includes(partition) && priority !== '4' && { priority: Number(priority) }, ...delayMs && { delayMs } }
}

const told = ([{ status, offset, error }]) => status !== 'queued' ? `The server says ${status}${error ? `: ${error}` : ''}.`
  : offset == null ? 'Pushed. It is delayed.' : `Pushed at offset ${offset}.`

const dialog = (title, text, queue, like, payload, isWork) => ask({ title, text, button: 'Push', fields: fields(like, payload, isWork), told,
  about: 'the queue', exists: () => call('GET', `api/v1/resources/queues/${encode(queue)}/delayed?limit=1`),
  request: values => ['POST', 'api/v1/push', { items: [item(queue, values, payload, isWork)] }] })

/** @param isWork whether priorities count */
export const push = (queue, isWork) => dialog(html`Push a message to ${named(queue)}`,
  'Every group of the queue gets it, unless the group has a filter that does not match.', queue, {}, editable('{"test":true}'), isWork)

export const pushAgain = message => dialog('Push it again?',
  'A new message goes to the end of the partition. Groups that have settled the first one get it too.',
  message.queue, message, editable(textOf(message)), message.queueConfig?.ordered === false)
