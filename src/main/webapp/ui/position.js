// Changes the position of a group. The server counts what that skips, and skips no more than it has counted.
import { ask } from './actions.js'
import { call, encode } from './api.js'
import { count, group } from './format.js'
import { statesOf } from './states.js'
import { html, nothing } from './ui.js'

/**
 * @typedef {{where: '' | 'start' | 'time' | 'end', time: string}} Choice
 * @typedef {{skipped: number, targetTimestamp: string, countedAt: string}} Counted
 */

const START = '1970-01-01T00:00:00Z'
const PLACES = [['', 'Choose…'], ['start', 'the start: all messages again'], ['time', 'the first message since a time'],
  ['end', 'the end: skip what waits']]

/** @param {Choice} choice @returns {object | undefined} nothing until the choice is complete */
const targetOf = ({ where, time }) => where === 'end' ? { toEnd: true } : where === 'start' ? { timestamp: START }
  : where === 'time' && time ? { timestamp: new Date(time).toISOString() } : undefined

/** A time in the future is the end too. @param {Counted} counted */
const isEnd = counted => counted.targetTimestamp === counted.countedAt
/** @param {Counted | undefined} counted */
const skips = counted => Boolean(counted) && (counted.skipped > 0 || isEnd(counted))

/** @param {Counted | undefined} counted @param {Choice} choice */
function inWords(counted, { where }) {
  if (!counted) return 'Nothing is chosen yet.'
  const { skipped } = counted
  const lost = `${count(skipped, 'unsettled message')} will be skipped.${!skipped ? '' : skipped === 1
    ? ' The group never gets it, and it does not become a dead letter.' : ' The group never gets them, and they do not become dead letters.'}`
  if (isEnd(counted)) return `${where === 'time' ? 'This time is in the future. ' : ''}${lost} Messages that arrive from now on stay.`
  return where === 'start' ? 'The group gets all stored messages, including those that it has settled.'
    : `The group gets all messages since then, including those that it has settled. ${skipped ? lost : 'None is skipped.'}`
}

/** @param {string} queue @param {string} consumerGroup @param {string} [partition] all partitions without it */
export function seek(queue, consumerGroup, partition) {
  const ofPartition = partition === undefined ? '' : `/partitions/${encode(partition)}`
  const address = `api/v1/consumer-groups/${encode(consumerGroup)}/queues/${encode(queue)}${ofPartition}/seek`
  ask({
    title: html`Change the position of ${group(consumerGroup)}${partition === undefined ? ' on all partitions' : nothing}?`,
    text: `The group continues at another message of ${queue}. Other groups are not affected. Leases end, and retry counts are reset.`,
    button: (_, counted) => skips(counted) ? `Skip ${count(counted.skipped, 'message')}` : 'Change position',
    danger: (_, counted) => skips(counted),
    fields: [{ name: 'where', label: 'Continue at', options: PLACES },
      { name: 'time', label: 'Time', type: 'datetime-local', when: ({ where }) => where === 'time' }],
    about: partition === undefined ? 'the group or what it reads' : 'the group or the partition',
    exists: async () => (await statesOf(where => call('GET', where), queue)).groups.some(one => one.consumerGroup === consumerGroup),
    count: choice => targetOf(choice) && call('POST', address, { ...targetOf(choice), dryRun: true }),
    counts: inWords,
    request: ({ where }, counted) => {
      if (!counted) throw new Error(where === 'time' ? 'Choose a time.' : 'Choose where the group continues.')
      return ['POST', address, { timestamp: counted.targetTimestamp, onlyForward: isEnd(counted), maxSkipped: counted.skipped }]
    },
    told: ({ skipped }) => `Changed.${skipped === undefined ? '' : ` Skipped ${count(skipped, 'message')}.`}`
  })
}
