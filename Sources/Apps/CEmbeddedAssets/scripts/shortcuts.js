// Keyboard shortcuts, which can be turned off in the menu.
import { toggleMenu } from './menu.js'
import { isInputMethodKey } from './text-field.js'

// With Alt, so that no stray letter costs points or leaves a step. Buttons are found by value, as labels get translated.
const actions = { c: 'check', h: 'hint', n: 'next' }

const box = document.getElementById('keys')
box.innerHTML = `<dl>
  <dt><kbd>Alt+C</kbd></dt><dd>Check</dd><dt><kbd>/</kbd></dt><dd>Shell</dd>
  <dt><kbd>Alt+H</kbd></dt><dd>Hint</dd><dt><kbd>?</kbd></dt><dd>Menu</dd>
  <dt><kbd>Alt+N</kbd></dt><dd>Next</dd>
</dl>
<label><input type="checkbox" checked> Enable shortcuts</label>`
const enabled = box.querySelector('input')
try {
  enabled.checked = localStorage.getItem('keys') !== 'off'
  enabled.addEventListener('change', () => localStorage.setItem('keys', enabled.checked ? 'on' : 'off'))
} catch {
  // Storage is disabled.
}

document.addEventListener('keydown', (event) => {
  const isAltGraph = event.getModifierState('AltGraph')
  if (!enabled.checked || event.defaultPrevented || isInputMethodKey(event)) return
  if (event.metaKey || (event.ctrlKey && !isAltGraph)) return
  const isInTextField = event.target.matches?.('textarea, select, input:not([type=checkbox], [type=radio], [type=range])')
  if (event.altKey && !isAltGraph) pressButton(event, isInTextField)
  else if (!isInTextField) redirectKey(event)
})

function pressButton(event, isInTextField) {
  // On a Mac, Option with a letter types another character, which a text field should get.
  const letter = /^[a-z]$/i.test(event.key) || isInTextField ? event.key : event.code.replace('Key', '')
  const button = document.querySelector(`.actions button[value=${actions[letter.toLowerCase()]}]`)
  if (!button) return
  event.preventDefault()
  if (!event.repeat) button.click()
}

// Handles a key outside text fields. Space still scrolls and presses buttons.
function redirectKey(event) {
  if (event.key === '?') {
    event.preventDefault()
    toggleMenu()
  } else if (/^\S$/u.test(event.key)) {
    if (event.key === '/') event.preventDefault()
    // The browser then types the character into the field.
    const editor = event.key !== '/' && document.querySelector('.editor[data-view] textarea')
    const field = editor || document.getElementById('command')
    field.focus()
  }
}
