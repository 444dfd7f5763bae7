// How much is stored, how fast it grows, and what makes room.
import { durationText } from './durations.js'
import { bytes, duration, number } from './format.js'
import { purge, retain } from './queue-actions.js'
import { to } from './route.js'
import { badge, cell, cut, empty, facts, heading, html, mark, named, nothing, section } from './ui.js'

const TABLES = 8

export const load = ({ get }) => get('api/v1/resources/storage')

const kept = seconds => seconds ? durationText(seconds) : 'forever'

const totals = ({ usedBytes, fileBytes, dailyGrowthBytes: growth, budgetBytes }) => [
  ['Used', bytes(usedBytes)], ['Files', bytes(fileBytes)],
  ['Growth per day', growth === null ? 'not known yet' : `${growth < 0 ? '−' : '+'}${bytes(Math.abs(growth))}`],
  ['Budget', budgetBytes ? `${number(Math.floor(100 * usedBytes / budgetBytes))} % of ${bytes(budgetBytes)}` : 'none'],
  growth > 0 && budgetBytes > usedBytes && ['Used up in', duration((budgetBytes - usedBytes) / growth * 86_400)],
  growth > 0 && !budgetBytes && ['In a year', bytes(usedBytes + 365 * growth)]]

const queueRow = ({ queue, usedBytes, keepsSettled }, me) => html`<tr data-row>
  <th scope="row"><a href=${to(['queues', queue], { tab: 'options' })}>${named(queue)}</a>
    ${keepsSettled ? html`<small>${badge('notice', 'keeps settled messages forever')}</small>` : nothing}</th>
  ${cell('Used', bytes(usedBytes))}
  <td class="do">${keepsSettled && me.mayOperate ? html`<button @click=${() => retain(queue)}>Turn retention on…</button>` : nothing}
    ${me.mayAdminister ? html`<button class="plain" @click=${() => purge(queue)}>Purge…</button>` : nothing}</td></tr>`

const queueTable = (queues, me) => html`<table class="rows"><thead><tr><th scope="col">Queue</th><th scope="col" class="n">Used</th>
  <th scope="col"><span class="hidden">Actions</span></th></tr></thead><tbody>${queues.map(one => queueRow(one, me))}</tbody></table>`

const tableTable = tables => html`<table class="rows"><thead><tr><th scope="col">Table</th><th scope="col" class="n">Used</th>
  <th scope="col" class="n">Files</th></tr></thead><tbody>${tables.slice(0, TABLES).map(one => html`<tr>
  <th scope="row" class="code">${one.table}</th>${cell('Used', bytes(one.usedBytes))}${cell('Files', bytes(one.fileBytes))}</tr>`)}
  </tbody></table>`

export const view = (data, { me }) => html`${heading('Storage', { beside: html`<span class="soft">estimated, up to a minute old</span>` })}
  ${data.shortage ? html`<p class="band bad" role="alert">${mark('urgent')}<span>${data.shortage}. Turn retention on, purge a queue, delete
    <a href=${to(['dead-letters'])}>dead letters</a>, or provide more space. Pushes then resume automatically.</span></p>` : nothing}
  ${facts([...data.cell ? totals(data.cell) : [], ['Dead letter retention', kept(data.deadLetterRetentionSeconds)],
    ['Archive retention', kept(data.archiveRetentionSeconds)]])}
  ${section('Largest queues', data.queues.length ? queueTable(data.queues, me)
    : empty('No messages were found', 'Queues appear here with the next measurement after a push.'),
    cut(data.truncated, `only the ${number(data.queues.length)} largest`))}
  ${data.cell ? section('Largest tables', tableTable(data.cell.tables), cut(data.cell.tables.length > TABLES, `only the ${TABLES} largest`)) : nothing}`
