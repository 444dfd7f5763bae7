// The page has one dialog, which questions, the search and the help use in turn.
import { nothing, render } from './lib/lit-html.js'

/** @type {HTMLDialogElement} */
export const dialog = document.querySelector('#dialog')
/** @type {(() => void) | undefined} */
let whenClosed

function clear() {
  whenClosed?.()
  whenClosed = undefined
  dialog.className = ''
  render(nothing, dialog)
}

// the event comes with the next frame, so the dialog may be in use again
dialog.addEventListener('close', () => { if (!dialog.open) clear() })

/**
 * Opens the dialog, with nothing left of its last use.
 *
 * @param {() => void} fill draws the content
 * @param {() => void} [closed] runs when this use has ended
 */
export function openDialog(fill, closed) {
  clear()
  whenClosed = closed
  fill()
  dialog.showModal()
}
