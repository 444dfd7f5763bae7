// The choice of a cell, on servers that have several.
import { chosenCell } from './api.js'
import { html, mark, nothing } from './ui.js'

/** Loads the console anew. Names and ids of one cell mean nothing in another, so only the kind of page stays. */
function open(name, first) {
  const page = location.hash.match(/^#\/(?!partitions|messages)[a-z-]+/)?.[0] ?? ''
  location.href = `${location.pathname}${name === first ? '' : `?cell=${name}`}${page}`
}

export const cellChoice = (cells = []) => cells.length < 2 ? nothing : html`<label class="cells">Cell
  <select id="cell" @change=${event => open(event.target.value, cells[0])}>
    ${chosenCell && !cells.includes(chosenCell) ? html`<option selected disabled>Choose…</option>` : nothing}
    ${cells.map(name => html`<option ?selected=${name === chosenCell}>${name}</option>`)}</select></label>`

export const cellBand = (cells = []) => cells.indexOf(chosenCell) < 1 ? nothing : html`<p class="band">${mark('ready')}
  <span>You are viewing the cell <b>${chosenCell}</b>: its switches and storage, and the queues of the default tenant in it.</span></p>`
