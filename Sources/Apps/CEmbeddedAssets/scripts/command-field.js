// The command field: its keys, its history, and a draft that survives links and reloads in the same tab.
import { openMark } from './open-input.js'
import { fitShell } from './shell-size.js'
import { closeSuggestions, handleSuggestionKey, offerSuggestions } from './suggestions.js'
import { isInputMethodKey } from './text-field.js'

const field = document.getElementById('command')
const content = document.getElementById('content')
const blank = '___'

const commands = [...document.querySelectorAll('#log .typed')].map((typed) => typed.textContent)
let historyIndex = commands.length
// What was in the field before the learner moved up through the history.
let unsentText = ''
// The typed text of each input without a response; undefined for a button.
let unanswered = []

const openMarkOfField = () => openMark(field.value, field.parentNode.dataset.programs?.split(' '))
const joinLines = (lines) => lines.filter(Boolean).join('\n')

// Puts a command into the field and selects its first blank. What it replaces stays in the history.
function editCommand(text) {
  if (field.value.trim() && field.value !== text) addToHistory(field.value)
  closeSuggestions()
  field.value = text
  field.focus()
  const start = text.indexOf(blank)
  if (start < 0) field.setSelectionRange(text.length, text.length)
  else field.setSelectionRange(start, start + blank.length)
  historyIndex = commands.length
  saveDraft()
}

// The text of a step's line with the values of its blanks.
export function shownCommand(form) {
  const parts = [...form.querySelector('code').childNodes]
  return parts.map((part) => (part.nodeName === 'INPUT' ? part.value || blank : part.textContent)).join('')
}

export function addToHistory(command) {
  if (commands.at(-1) !== command) commands.push(command)
  historyIndex = commands.length
}

// Returns commands that did not run to the field.
export function putBack(texts) {
  if (texts.some(Boolean)) field.value = joinLines([...texts, field.value])
}

export function setUnanswered(texts) {
  unanswered = texts
}

// Also says why Enter has not run a command of several lines.
function fitField() {
  const mark = field.value.includes('\n') && openMarkOfField()
  if (mark) field.form.dataset.note = `The ${mark} is still open, so Enter adds a line. Ctrl+Enter runs the command.`
  else delete field.form.dataset.note
  if (!CSS.supports('field-sizing', 'content')) {
    field.rows = 1
    field.rows = Math.max(1, Math.round(field.scrollHeight / parseFloat(getComputedStyle(field).lineHeight) - 0.3))
  }
  if (field.value.length > 200 || field.value.includes('\n') || !document.getElementById('entries').firstChild) fitShell()
}

const draftKey = () => `draft ${content.dataset.learner} ${field.form.action.replace(/[?&]tab=\d+/, '')}`

export function saveDraft() {
  fitField()
  const [inFlight, ...waiting] = unanswered
  const text = joinLines([...waiting, (historyIndex < commands.length && unsentText) || field.value])
  try {
    sessionStorage.setItem(draftKey(), JSON.stringify({ text, inFlight, version: content.dataset.version }))
  } catch {
    // Storage is disabled or full.
  }
}

function restoreDraft() {
  try {
    const { text, inFlight, version } = JSON.parse(sessionStorage.getItem(draftKey())) ?? {}
    const hasArrived = content.dataset.running !== '' || content.dataset.version !== version
    field.value ||= joinLines([!hasArrived && inFlight, text])
  } catch {
    // Storage is disabled.
  }
}

function recall(event, index) {
  event.preventDefault()
  if (historyIndex === commands.length) unsentText = field.value
  historyIndex = index
  field.value = commands[index] ?? unsentText
  field.setSelectionRange(field.value.length, field.value.length)
  fitField()
}

field.addEventListener('keydown', (event) => {
  if (isInputMethodKey(event)) return
  if (event.key === 'Enter' && !event.shiftKey) {
    closeSuggestions()
    if (openMarkOfField() && !event.ctrlKey && !event.metaKey) return
    event.preventDefault()
    field.form.requestSubmit(field.form.querySelector('button'))
  } else if (handleSuggestionKey(event)) {
    event.preventDefault()
  } else if (event.key === 'ArrowUp' && !field.value.slice(0, field.selectionStart).includes('\n')) {
    if (historyIndex > 0) recall(event, historyIndex - 1)
  } else if (event.key === 'ArrowDown' && !field.value.slice(field.selectionEnd).includes('\n')) {
    if (historyIndex < commands.length) recall(event, historyIndex + 1)
  }
})

field.addEventListener('input', () => {
  // An edited command from the history is the new draft.
  historyIndex = commands.length
  saveDraft()
})

document.addEventListener('click', (event) => {
  const link = event.target.closest?.('a.edit')
  if (link) {
    event.preventDefault()
    const form = link.closest('#text form')
    editCommand(form ? shownCommand(form) : new URL(link.href).searchParams.get('line'))
  } else if (event.target.matches?.('#log, .command') && getSelection().isCollapsed) {
    field.focus()
  }
})

document.addEventListener('command:edit', (event) => editCommand(event.detail))
document.addEventListener('page:update', fitField)

offerSuggestions(field, (list) => field.parentNode.append(list))
restoreDraft()
fitField()
