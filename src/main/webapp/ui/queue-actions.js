// Creating a queue, emptying or deleting it, and letting it delete what is settled.
import { ask } from './actions.js'
import { encode } from './api.js'
import { durationField, durationOf, durationText } from './durations.js'
import { count } from './format.js'
import { groupCounts } from './group-counts.js'
import { to } from './route.js'
import { html, named } from './ui.js'

const WEEK = 604_800

export const create = () => ask({
  title: 'New queue', text: 'It gets the default options of this server. You can change them on the next page.', button: 'Create',
  fields: [{ name: 'queue', label: 'Name', required: true },
    { name: 'kind', label: 'Kind', value: 'ordered',
      options: [['ordered', 'in order within each partition'], ['work', 'work queue: in any order']] }],
  request: ({ queue, kind }) => ['POST', 'api/v1/configure?createOnly=true', { queue, options: { ordered: kind === 'ordered' } }],
  told: ({ queue }) => `${queue} was created.`,
  then: ({ queue }) => { location.hash = to(['queues', queue], { tab: 'options' }) }
})

const LATER = 'Messages that arrive before you confirm are deleted too. This cannot be undone.'

export const purge = name => ask({
  title: html`Purge ${named(name)}?`, danger: true, typed: name, button: 'Delete all messages',
  text: 'This deletes all its messages, including the delayed ones. Leases end. Its options, groups, dead letters and timers stay. '
    + LATER,
  count: () => groupCounts(name, ['delayed']),
  request: () => ['DELETE', `api/v1/resources/queues/${encode(name)}/messages`],
  told: ({ purged }) => `Deleted ${count(purged, 'message')}.`
})

export const remove = name => ask({
  title: html`Delete ${named(name)}?`, danger: true, typed: name, button: 'Delete the queue',
  text: 'This deletes its groups and all its messages, including the delayed ones and the dead letters. Its timers stay. ' + LATER,
  count: () => groupCounts(name, ['delayed', 'dead']),
  request: () => ['DELETE', `api/v1/resources/queues/${encode(name)}`], told: () => `${name} was deleted.`,
  then: () => { location.hash = to(['queues']) }
})

export const retain = name => ask({
  title: html`Delete settled messages of ${named(name)}?`, button: 'Turn retention on', about: 'the queue',
  text: 'A message is deleted at this age if all groups have settled it. This includes existing messages, which cannot be read again '
    + 'afterwards. Waiting messages and dead letters are kept.',
  fields: [durationField({ name: 'age', label: 'Age', value: WEEK })],
  request: values => {
    const completedRetentionSeconds = durationOf(values, 'age')
    if (!completedRetentionSeconds) throw new Error('age must be more than 0')
    // a retentionSeconds that has had no effect so far would begin to delete messages that wait
    const options = { retentionEnabled: true, completedRetentionSeconds, retentionSeconds: 0 }
    return ['POST', 'api/v1/configure?updateOnly=true', { queue: name, options }]
  },
  told: ({ options }) => `Settled messages are deleted after ${durationText(options.completedRetentionSeconds)}.`
})
