// Cancels a stored message that is waiting or retrying.
import { ask } from './actions.js'
import { call, encode, path } from './api.js'
import { html, named, tell } from './ui.js'

const OUTCOMES = {
  cancelled: 'Cancelled.',
  running: 'Nothing changed: a consumer is processing the message.',
  finished: 'Nothing changed: a group has settled the message, or has given it up.',
  absent: 'Nothing changed: the message is gone.'
}

export async function cancelJob(queue, { partition, transactionId, offset }) {
  const address = path(`api/v1/resources/queues/${encode(queue)}/jobs/${encode(transactionId)}`, { partition })
  let job
  try {
    job = await call('GET', address)
  } catch (e) {
    return tell(`The message cannot be cancelled now: ${e.message}`, true)
  }
  // the route means the newest message with this transactionId, which after a replay differs by group
  if (job.state === 'delayed' || (job.standings.length > 0 && job.standings.every(one => one.offset !== offset))) {
    return tell('Nothing changed: this transactionId now names another message. Only the newest one can be cancelled.', true)
  }
  ask({
    title: 'Cancel this message?', button: 'Cancel the message', danger: true, dismiss: 'Keep it',
    text: html`No group gets <span class="code">${named(transactionId)}</span> any more, and it does not become a dead letter.
      Its transactionId can be pushed again. If a later message has it by the time you confirm, that one is cancelled instead.
      This cannot be undone.`,
    request: () => ['DELETE', address], told: ({ outcome }) => OUTCOMES[outcome]
  })
}
