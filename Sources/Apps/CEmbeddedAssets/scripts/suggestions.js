// Completion in the command field and in editors.
import { replaceRange } from './text-field.js'

// The text before the caret is sent in a URL, whose length is limited.
const maxContextLength = 600

const list = Object.assign(document.createElement('ul'), { id: 'suggestions', className: 'suggestions' })
list.setAttribute('role', 'listbox')
list.setAttribute('aria-label', 'Suggestions')

// The field that was last typed in.
let field = null
let selected = 0
let lastRequest = 0

export function closeSuggestions() {
  // Discards responses that are still in flight.
  lastRequest += 1
  list.remove()
  field?.removeAttribute('aria-activedescendant')
  field?.removeAttribute('aria-controls')
}

// Returns whether the key was meant for the open list.
export function handleSuggestionKey({ key, shiftKey }) {
  if (!list.isConnected) return false
  if (['ArrowLeft', 'ArrowRight', 'Home', 'End'].includes(key)) closeSuggestions()
  const count = list.children.length
  if (key === 'Tab' && !shiftKey) accept(list.children[selected].textContent)
  else if (key === 'Escape') closeSuggestions()
  else if (key === 'ArrowDown') select((selected + 1) % count)
  else if (key === 'ArrowUp') select((selected + count - 1) % count)
  else return false
  return true
}

function completionAddress(line) {
  const address = new URL(field.form.action)
  address.pathname += '/complete'
  address.searchParams.set('line', line)
  // URLSearchParams writes a space as +, which only forms define.
  address.search = address.search.replaceAll('+', '%20')
  return address
}

async function suggest(place) {
  const caret = field.selectionStart
  const line = field.value.slice(0, caret).slice(-maxContextLength)
  const request = ++lastRequest
  if (!/[\p{L}\p{N}_$.:]$/u.test(line)) return closeSuggestions()
  await new Promise((resolve) => setTimeout(resolve, 80))
  if (request !== lastRequest) return
  const words = await fetch(completionAddress(line)).then((response) => response.json()).catch(() => [])
  if (request !== lastRequest) return
  if (!words.length || field.selectionStart !== caret) return closeSuggestions()
  list.replaceChildren(...words.map(option))
  place(list)
  field.setAttribute('aria-controls', list.id)
  select(0)
}

function option(word, index) {
  const item = Object.assign(document.createElement('li'), { id: `suggestion-${index}`, textContent: word })
  item.setAttribute('role', 'option')
  item.addEventListener('mousedown', (event) => {
    event.preventDefault()
    accept(word)
  })
  return item
}

function select(index) {
  selected = index
  for (const item of list.children) item.setAttribute('aria-selected', item === list.children[index])
  field.setAttribute('aria-activedescendant', list.children[index].id)
  list.children[index].scrollIntoView({ block: 'nearest' })
}

function accept(word) {
  const before = field.value.slice(0, field.selectionStart)
  const typed = before.startsWith(':') ? before : before.match(/[\p{L}\p{N}_$]*$/u)[0]
  replaceRange(field, word, before.length - typed.length, before.length)
  closeSuggestions()
}

// `place` adds the list to the page.
export function offerSuggestions(target, place) {
  target.setAttribute('aria-autocomplete', 'list')
  target.addEventListener('input', () => {
    if (document.activeElement !== target) return
    field = target
    suggest(place)
  })
  for (const type of ['blur', 'pointerdown']) target.addEventListener(type, closeSuggestions)
}

document.addEventListener('page:update', closeSuggestions)
