// Keys: state that steps change. Saving sends the version that was read, so nobody's change is lost.
import { ask } from './actions.js'
import { AUDITED, encode, now } from './api.js'
import { number, relative } from './format.js'
import { editable, textOf } from './json-text.js'
import { filter, to } from './route.js'
import { cell, empty, heading, hidden, html, icon, named, nothing, payload, preview, repeat, when } from './ui.js'

const LIMIT = 50

export async function load({ get, post, path: [, namespace], query }, before) {
  if (namespace === undefined) return get('api/v1/resources/kv/namespaces')
  const page = await post('api/v1/resources/kv/list', { namespace, prefix: query.prefix, after: query.after, limit: LIMIT })
  const opened = query.key === undefined ? null : await get(address(namespace, query.key))
  return { page, opened, key: query.key, isNewKey: before?.key !== query.key }
}

/** On a narrow screen the key stands above the list, which may be scrolled far down. */
export function show({ isNewKey }) {
  if (isNewKey) requestAnimationFrame(() => {
    const aside = document.querySelector('aside')
    if (aside && getComputedStyle(aside).position === 'static') aside.scrollIntoView()
  })
}

const address = (namespace, key) => `api/v1/kv/${encode(namespace)}/${encode(key)}`
const REFUSALS = { version: 'somebody changed it meanwhile', absent: 'it has expired, or somebody deleted it', exists: 'this key exists already' }
const EXPIRIES = [['never', 'never'], ['ttl', 'after a time']]

/** @param row null for a new key */
function edit(namespace, row) {
  const stored = editable(row ? textOf(row, 'value') : '{}', 'The value')
  let expect = row?.version ?? 0
  // the server wants an expiry in any case
  const kept = row?.expiresAt && { keepExpiry: true, ttlSeconds: Math.max(1, Math.round((new Date(row.expiresAt) - now()) / 1000)) }
  const expiryOf = ({ expires, ttl }) => expires === 'keep' ? kept : expires === 'ttl' ? { ttlSeconds: Number(ttl) } : { forever: true }
  const asBefore = kept && ['keep', `as before, ${relative(row.expiresAt)}`]
  ask({
    title: row ? html`Change ${named(row.key)} in ${namespace}` : 'Create a key', button: 'Save',
    text: row ? 'This applies only if nobody has changed the key since you opened it.' : 'This applies only if the key does not exist yet.',
    fields: [...row ? [] : [{ name: 'namespace', label: 'Namespace', value: namespace, required: true }, { name: 'key', label: 'Key', required: true }],
      { name: 'value', label: 'Value, as JSON', rows: 8, value: stored.value },
      { name: 'expires', label: 'Expires', value: kept ? 'keep' : 'never', options: [...kept ? [asBefore] : [], ...EXPIRIES] },
      { name: 'ttl', label: 'Time to live, in seconds', type: 'number', min: 1, required: true, when: ({ expires }) => expires === 'ttl' }],
    request: values => ['PUT', address(values.namespace ?? namespace, row?.key ?? values.key),
      { value: stored.read(values.value), expect, ...expiryOf(values) }, AUDITED],
    told: result => {
      if (result.applied) return 'Saved.'
      if (result.reason !== 'version') throw new Error(`Not saved: ${REFUSALS[result.reason] ?? result.reason}.`)
      expect = result.version
      // the other change may have set another expiry
      if (asBefore) asBefore[1] = 'as it is stored now'
      throw new Error(`Not saved: ${REFUSALS.version} to ${textOf(result, 'value')}. Save again to replace that.`)
    },
    then: (_, values) => { if (!row) location.hash = to(['keys', values.namespace], { key: values.key }) }
  })
}
const remove = (namespace, row) => ask({
  title: html`Delete ${named(row.key)} in ${namespace}?`, danger: true, button: 'Delete the key', text: 'One key is deleted, if nobody has changed it since you opened it. This cannot be undone.',
  request: () => ['DELETE', address(namespace, row.key), { expect: row.version }, AUDITED],
  told: result => {
    if (!result.applied) throw new Error(`Not deleted: ${REFUSALS[result.reason] ?? result.reason}. Close this dialog to see the key as it is now.`)
    return 'Deleted.'
  }
})
const creator = (namespace, me) => me.mayOperate ? html`<button @click=${() => edit(namespace, null)}>Create a key…</button>` : nothing

const spaces = (namespaces, me) => html`${heading('Keys', { actions: creator('', me) })}
  ${namespaces.length ? html`<table class="rows"><thead><tr><th scope="col">Namespace</th><th scope="col" class="n">Keys</th></tr></thead><tbody>${namespaces.map(one => html`<tr data-row><th scope="row"><a href=${to(['keys', one.namespace])}>${one.namespace}</a></th>${cell('Keys', number(one.keys))}</tr>`)}</tbody></table>`
    : empty('There are no keys yet', 'A step can change keys in the same transaction as its messages. This writes the first one:', ['POST', 'api/v1/kv', { operations: [{ op: 'put', ns: 'orders', key: 'order-7', value: { status: 'paid' }, ttlSeconds: 3600 }] }])}`

export function view(data, { path: [, namespace], query, me }) {
  if (namespace === undefined) return spaces(data.namespaces, me)
  const { page: { rows, nextAfter }, opened, key } = data
  return html`${heading(namespace, { above: html`<a href=${to(['keys'])}>Keys</a>`, actions: creator(namespace, me) })}
    <div class="filters"><label class="search">${icon('search')}<input type="search" aria-label="Key prefix" placeholder="Key prefix" .value=${query.prefix ?? ''} @input=${event => filter({ prefix: event.target.value, after: null }, true)}></label></div>
    <div class=${opened ? 'two' : ''}><div>${rows.length ? html`<table class="rows"><thead><tr><th scope="col">Key</th><th scope="col" class="n">Changed</th><th scope="col" class="n">Expires</th></tr></thead>
      <tbody>${repeat(rows, row => row.key, row => html`<tr data-row aria-current=${row.key === query.key ? 'true' : nothing}><th scope="row"><a class="code" href=${to(['keys', namespace], { ...query, key: row.key })}>${named(row.key)}</a>${preview(row, 'value')}</th>
        ${cell('Changed', when(row.updatedAt))}${cell('Expires', row.expiresAt ? when(row.expiresAt) : 'never')}</tr>`)}</tbody></table>`
      : empty('No keys here', query.prefix ? html`None starts with “${query.prefix}”. <button @click=${() => filter({ prefix: null, after: null })}>Show all</button>` : 'They have expired, or were deleted.')}
    ${nextAfter || query.after ? html`<nav class="pages" aria-label="Pagination">${query.after ? html`<a class="button" href=${to(['keys', namespace], { ...query, after: null })}>First page</a>` : nothing}${nextAfter ? html`<a class="button" href=${to(['keys', namespace], { ...query, after: nextAfter })}>Next</a>` : nothing}</nav>` : nothing}</div>
    ${opened ? html`<aside aria-label="The key"><div class="bar"><h2 class="code">${named(key)}</h2><a href=${to(['keys', namespace], { ...query, key: null })}>Close</a></div>
      ${opened.found === false ? empty('Key not found', 'It has expired, or somebody deleted it.') : html`${opened.payloadAvailable === false ? hidden(me) : payload(textOf(opened, 'value'), 'Value')}
        <p class="soft">Version ${opened.version}, changed ${when(opened.updatedAt)}, ${opened.expiresAt ? html`expires ${when(opened.expiresAt)}` : 'never expires'}.</p>
        ${me.mayOperate ? html`<div class="bar"><button @click=${() => edit(namespace, { ...opened, key })}>Change…</button><button class="danger-text" @click=${() => remove(namespace, { ...opened, key })}>Delete…</button></div>` : nothing}`}</aside>` : nothing}</div>`
}
