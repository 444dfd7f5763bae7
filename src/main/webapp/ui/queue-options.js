// The options of a queue, to read and to change.
import { ask, initialValues } from './actions.js'
import { path } from './api.js'
import { backoffFields, backoffOf, backoffText } from './backoff.js'
import { durationField, durationOf, durationText } from './durations.js'
import { bytes, count } from './format.js'
import { retain } from './queue-actions.js'
import { facts, html, mark, named, nothing, when } from './ui.js'

const LIMIT_KEYS = { queue: 'the queue', partition: 'each partition', prefix: 'all partitions with the same name up to a slash',
  field: 'each value of a field of the payload' }
const isField = limitKey => limitKey.startsWith('/')

// Each kind of option makes its inputs, reads them, and puts its value into words.
const flag = { fields: field => [{ ...field, type: 'checkbox' }], read: (values, name) => values[name], text: on => on ? 'yes' : 'no' }
const word = { fields: field => [field], read: flag.read, text: value => value || 'none' }
const amount = unit => ({
  fields: field => [{ ...field, value: JSON.stringify(field.value), type: 'number', min: unit ? 0 : null, required: true }],
  read: (values, name) => Number(values[name]),
  text: value => unit ? count(Number(JSON.stringify(value)), unit) : JSON.stringify(value)
})
const time = usual => ({ fields: field => [durationField(field, 'seconds', usual)], read: durationOf, text: durationText })
const backoff = { fields: ({ label, value }) => backoffFields(label, value), read: backoffOf, text: backoffText }
const limitKey = {
  fields: ({ value, ...field }) => [{ ...field, options: Object.entries(LIMIT_KEYS), value: isField(value) ? 'field' : value },
    { name: 'field', label: 'This field', value: isField(value) ? value : '', when: values => values.limitKey === 'field',
      hint: 'such as customer, or customer/id for a field inside it' }],
  read: ({ limitKey: key, field }) => {
    if (key !== 'field') return key
    if (!field) throw new Error('Name the field.')
    return isField(field) ? field : `/${field}`
  },
  text: value => LIMIT_KEYS[value] ?? `each value of ${value}`
}

/** All options that have an effect: name, label, kind, default, and what 0 means. */
const OPTIONS = {
  Delivery: [
    ['leaseTime', 'Lease', time(), 300],
    ['ordered', 'Keep messages without a partition in order', flag, true],
    ['delayedProcessing', 'Deliver after', time(), 0, 'at once'],
    ['windowBuffer', 'Deliver when nothing was pushed for', time(), 0, 'at once']],
  Failures: [
    ['retryLimit', 'Retries after a failure', amount('time'), 3],
    ['retryBackoff', 'Retry back-off', backoff, null],
    ['maxDeliveries', 'Maximum deliveries without an ack', amount('time'), 0, 'no limit'],
    ['deadLetterQueue', 'Keep failed messages as dead letters', flag, true]],
  Pushes: [
    ['dedupWindowSeconds', 'Deduplication window', time('hours'), 3600, 'off'],
    ['maxBacklog', 'Reject pushes at a backlog of', amount('message'), 0, 'no limit']],
  'Limits for consumers': [
    ['maxLeased', 'Concurrency limit', amount('message'), 0, 'no limit'],
    ['rateLimit', 'Rate limit per interval', amount('message'), 0, 'no limit'],
    ['rateInterval', 'Rate limit interval', time(), 1],
    ['limitKey', 'These limits apply to', limitKey, 'queue'],
    ['sharedLimits', 'All groups share these limits', flag, false]],
  Storage: [
    ['retentionEnabled', 'Delete old messages', flag, false],
    ['completedRetentionSeconds', 'Delete settled messages after', time('days'), 0, 'never'],
    ['keepWithoutReaders', 'Keep messages that no group will get', flag, true],
    ['retentionSeconds', 'Delete all messages after', time('days'), 0, 'never'],
    ['maxWaitTimeSeconds', 'Delete messages in any case after', time('days'), 0, 'never'],
    ['encryptionEnabled', 'Store payloads encrypted', flag, false]],
  'Pops of several queues': [
    ['namespace', 'Namespace', word],
    ['task', 'Task', word],
    ['priority', 'Priority, the highest first', amount(), 0]]
}

const valuesOf = ({ options, namespace, task }) => ({ ...options, namespace, task })
const fieldsOf = queue => Object.entries(OPTIONS).flatMap(([heading, group]) => group
  .flatMap(([name, label, kind, , zero]) => kind.fields({ name, label, value: valuesOf(queue)[name], hint: zero && `0: ${zero}` }))
  .map((field, i) => i ? field : { ...field, heading }))
const read = values => Object.values(OPTIONS).flat().map(([name, , kind]) => [name, kind.read(values, name)])

function configure(queue) {
  let saved = queue
  const decrypts = values => saved.options.encryptionEnabled && !values.encryptionEnabled
  ask({
    title: html`Configure ${named(queue.name)}`, text: 'Only what you change is sent. Consumers need no restart.',
    button: values => decrypts(values) ? 'Save and stop encrypting' : 'Save', danger: decrypts,
    fields: fieldsOf(queue), about: 'the queue',
    request: values => {
      const before = Object.fromEntries(read(initialValues(fieldsOf(saved))))
      const changed = read(values).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name]))
      return ['POST', path('api/v1/configure', { updateOnly: true, decrypt: decrypts(values) || null }),
        { queue: queue.name, options: Object.fromEntries(changed) }]
    },
    told: () => 'Saved.',
    // the dialog stays open after a warning
    then: answer => { saved = answer }
  })
}

/** Why an option that is set does nothing; false if it works. */
const idle = (key, values, me) => Boolean(values[key]) && (key === 'encryptionEnabled' && !me.encryptionActive
  && 'yes, but this node has no key and refuses pushes'
  || ['retentionSeconds', 'completedRetentionSeconds'].includes(key) && !values.retentionEnabled && 'never: “Delete old messages” is off')

function fact([name, label, kind, initial, zero], values, me) {
  const value = values[name]
  const why = idle(name, values, me)
  return [html`${label}${initial === undefined || value === initial ? nothing : html` <em>changed</em>`}`,
    why ? html`<span class="warn">${why}</span>` : zero && !value ? zero : kind.text(value)]
}

export function optionsOf({ queue }, me) {
  const values = valuesOf(queue)
  const deletes = values.maxWaitTimeSeconds || values.retentionEnabled && (values.retentionSeconds || values.completedRetentionSeconds)
  return html`${deletes ? nothing : html`<p class="band">${mark('notice')}<span>This queue keeps settled messages forever.</span>
      ${me.mayOperate ? html`<button @click=${() => retain(queue.name)}>Turn retention on…</button>` : nothing}</p>`}
    <div class="bar"><span class="soft">Created ${when(queue.createdAt)}, holds ${bytes(queue.retainedBytes)}</span>
      ${me.mayOperate ? html`<span class="actions"><button @click=${() => configure(queue)}>Configure…</button></span>` : nothing}</div>
    <div class="options">${Object.entries(OPTIONS).map(([heading, group]) =>
    html`<h2>${heading}</h2>${facts(group.map(option => fact(option, values, me)))}`)}</div>`
}
