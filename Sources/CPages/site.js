// Enhances the pages, which also work without it: each button submits its form, and the server responds with the whole
// page. This script submits forms in the background and updates only the parts of the page that changed.

const byId = (id) => document.getElementById(id)
const prefersReducedMotion = matchMedia('(prefers-reduced-motion: reduce)').matches

// Parts of a lab's page that a response replaces. The status line stays, so that screen readers notice its new text.
const parts = ['bar', 'reading', 'sandbox', 'shell']

// MARK: Forms

// Inputs that have no response yet, in order. The first one is in flight.
const queue = []

document.addEventListener('submit', (event) => {
  if (!byId('sandbox')) return
  event.preventDefault()
  const form = event.target
  const data = new URLSearchParams(new FormData(form, event.submitter))
  // The page's version is added when the input is sent.
  data.delete('n')
  const typed = form.classList.contains('prompt') ? byId('command').value : undefined
  if (typed?.trim() === '') return
  if (typed === undefined && queue.some((input) => `${input.data}` === `${data}`)) {
    byId('status').textContent = 'Still running.'
    return
  }
  const command = typed ?? shownCommand(form)
  if (command) historyIndex = commandHistory.push(command)
  if (typed !== undefined) byId('command').value = ''
  if (form.closest('#menu')) closeMenu()
  queue.push({ action: form.action, data, typed })
  saveDraft()
  if (queue.length === 1) sendQueue()
  else byId('status').textContent = 'Running. Your next input is queued.'
})

// The text of a step's line with the values of its blanks; undefined for other forms.
function shownCommand(form) {
  if (!form.classList.contains('line')) return undefined
  return [...form.querySelector('code').childNodes].map((part) => part.value ?? part.textContent).join('')
}

async function sendQueue() {
  document.body.classList.add('busy')
  while (queue.length) {
    const before = currentContext()
    const isAccepted = await send(queue[0])
    if (isAccepted) queue.shift()
    // The remaining inputs were meant for the page as it was.
    if (!isAccepted || currentContext() !== before) cancelQueue(queue.length - (isAccepted ? 0 : 1))
    saveDraft()
  }
  document.body.classList.remove('busy')
}

// The attempt, the step and the sandbox to which an input applies.
function currentContext() {
  const { attempt, step } = byId('content').dataset
  return `${attempt} ${step} ${byId('side').className}`
}

// Returns whether the server accepted the input.
async function send({ action, data, typed }) {
  const notice = setTimeout(() => { if (queue.length === 1) byId('status').textContent = 'Running.' }, 700)
  const body = new URLSearchParams([...data, ['n', byId('content').dataset.version]])
  try {
    const response = await fetch(action, { method: 'POST', body, headers: { 'X-Fetched': '1' } })
    const isAccepted = show(await response.text()) && response.ok
    // On a narrow page, long output pushes the field out of view.
    if (isAccepted && typed !== undefined) byId('command').scrollIntoView({ block: 'nearest' })
    return isAccepted
  } catch {
    byId('status').textContent = 'The server is not responding. Try again when it is back: your input will not run twice.'
    return false
  } finally {
    clearTimeout(notice)
  }
}

// Puts the commands that did not run back into the command field.
function cancelQueue(unsentCount) {
  const commands = queue.splice(0).map((input) => input.typed).filter(Boolean)
  if (commands.length) byId('command').value = joinLines([...commands, byId('command').value])
  if (unsentCount > 0) byId('status').textContent += ' Queued inputs were not sent.'
}

const joinLines = (lines) => lines.filter(Boolean).join('\n')

// MARK: Double clicks

const doubleClickMs = 400
const doubleClickPixels = 12
let lastClick = { button: null, time: 0, x: 0, y: 0, scrollY: 0 }

// Ignores the second click, even if the response to the first has moved another button under the pointer. On touch screens
// `detail` is unreliable: it can miss a second tap, and it counts a quick tap on a neighbouring button.
document.addEventListener('click', (event) => {
  const button = event.target.closest?.('button[name=do]')
  if (!button || event.detail === 0) return
  const isSameSpot = Math.hypot(event.clientX - lastClick.x, event.clientY - lastClick.y) < doubleClickPixels
    && scrollY === lastClick.scrollY
  const isRepeated = button === lastClick.button
    ? event.detail > 1 || event.timeStamp - lastClick.time < doubleClickMs
    : event.detail > 1 && isSameSpot
  lastClick = { button, time: event.timeStamp, x: event.clientX, y: event.clientY, scrollY }
  // Run empties the field, so a second click on it has nothing to repeat.
  if (isRepeated && !button.closest('.prompt')) event.preventDefault()
})

// A key that is held down submits once.
document.addEventListener('keydown', (event) => {
  if (event.repeat && event.key === 'Enter' && event.target.matches?.('button, input')) event.preventDefault()
})

// MARK: Updating the page

// Shows a new page and keeps focus, scroll position and typed text. Returns false if it is not a lab's page.
function show(text) {
  const page = new DOMParser().parseFromString(text, 'text/html')
  if (!page.getElementById('sandbox')) {
    byId('status').textContent = page.querySelector('main p')?.textContent ?? 'The request failed. Reload the page.'
    return false
  }
  const content = byId('content')
  const fresh = page.getElementById('content')
  const isNewStep = ['attempt', 'step'].some((key) => content.dataset[key] !== fresh.dataset[key])
  const film = byId('film')?.dataset.version
  const picture = byId('picture').cloneNode(true)
  const focusPath = ancestorIds(document.activeElement)
  const isTyping = document.activeElement === byId('command') && byId('command').value !== ''
  closeSuggestions()
  copyAttributes(content, fresh)
  copyAttributes(byId('side'), page.getElementById('side'))
  if (isNewStep) byId('reading').replaceChildren()
  for (const id of parts) morph(byId(id), page.getElementById(id))
  byId('status').textContent = page.getElementById('status').textContent
  document.title = page.title
  prepare()
  if (isNewStep) {
    scrollTo(0, 0)
    if (!isTyping) byId('step').focus({ preventScroll: true })
  } else if (document.activeElement === document.body) {
    focusFirst(focusPath)
  }
  if (byId('film') && byId('film').dataset.version !== film) playIfVisible(picture)
  pollRunningInput()
  // Only the learner's own scrolling separates two clicks on the same spot.
  lastClick.scrollY = scrollY
  return true
}

// The ids of an element and of its ancestors, the nearest first.
function ancestorIds(element) {
  const ids = []
  for (let node = element; node && node !== byId('content'); node = node.parentElement) if (node.id) ids.push(node.id)
  return ids
}

// When the focused button was removed, the focus moves to its nearest remaining ancestor.
function focusFirst(ids) {
  const part = ids.map(byId).find(Boolean)
  if (!part) return
  part.tabIndex = -1
  part.focus({ preventScroll: true })
}

// Attributes that only this script and the learner change.
const clientAttributes = ['open', 'tabindex', 'aria-autocomplete', 'aria-controls', 'aria-activedescendant']

// Gives an element the attributes of another. A field keeps what was typed unless the server has a new value for it.
function copyAttributes(old, fresh) {
  for (const { name } of Array.from(old.attributes)) {
    if (!fresh.hasAttribute(name) && !clientAttributes.includes(name)) old.removeAttribute(name)
  }
  for (const { name, value } of fresh.attributes) {
    if (old.getAttribute(name) === value) continue
    old.setAttribute(name, value)
    if (name === 'value') old.value = value
  }
}

// Changes one element into another. Children are matched by id, else by position.
function morph(old, fresh) {
  copyAttributes(old, fresh)
  if (old.isManaged) return
  const wanted = new Set([...fresh.children].map((child) => child.id).filter(Boolean))
  const known = new Map([...old.children].filter((child) => child.id).map((child) => [child.id, child]))
  let next = old.firstChild
  for (const child of Array.from(fresh.childNodes)) {
    while (next?.id && !wanted.has(next.id)) next = remove(next)
    const isSame = next && next.nodeName === child.nodeName && !next.id && !child.id
    const match = child.id ? known.get(child.id) : isSame ? next : null
    if (!match || match.nodeName !== child.nodeName) {
      old.insertBefore(child, next)
      continue
    }
    if (match === next) next = next.nextSibling
    else old.insertBefore(match, next)
    if (match.nodeType === Node.ELEMENT_NODE) morph(match, child)
    else if (match.data !== child.data) match.data = child.data
  }
  while (next) next = remove(next)
}

function remove(node) {
  const next = node.nextSibling
  node.remove()
  return next
}

// MARK: Preview

// The page of `shardlab preview`, which shows this one in a frame, sends this event when the lab has changed.
document.addEventListener('refresh', async function refresh() {
  if (queue.length) return setTimeout(refresh, 50)
  const text = await (await fetch(location.href)).text()
  if (byId('sandbox') && text.includes('id="sandbox"')) show(text)
  else location.reload()
})

// MARK: An input that is still running after a reload

function pollRunningInput() {
  if (!byId('content')?.dataset.running) return
  setTimeout(async () => {
    try {
      if (!queue.length && !show(await (await fetch(location.href)).text())) pollRunningInput()
    } catch {
      pollRunningInput()
    }
  }, 500)
}

// MARK: Film

let frames = []
let timer
let shownFilm

function showFrame(index) {
  const frame = frames[index]
  if (!frame) return
  morph(byId('picture'), frame.querySelector('#picture').cloneNode(true))
  byId('film-time').textContent = frame.dataset.clock
  byId('film-position').value = index
  const lanes = byId('lanes')
  if (!lanes) return
  if (!lanes.querySelector('.now')) {
    lanes.insertAdjacentHTML('beforeend',
      '<svg class="now" viewBox="0 0 1000 10" preserveAspectRatio="none" aria-hidden="true"><line y1="0" y2="10"/></svg>')
  }
  const share = (frame.dataset.time - lanes.dataset.start) / lanes.dataset.span * 1000
  const line = lanes.querySelector('.now line')
  line.setAttribute('x1', share)
  line.setAttribute('x2', share)
}

async function loadFrames() {
  const film = byId('film')
  const text = await (await fetch(film.dataset.source)).text()
  frames = [...new DOMParser().parseFromString(text, 'text/html').querySelectorAll('.frame')]
  byId('film-position').max = frames.length - 1
}

async function play() {
  clearInterval(timer)
  if (!frames.length) await loadFrames()
  let index = 0
  timer = setInterval(() => {
    if (!byId('film-position') || index >= frames.length) return clearInterval(timer)
    showFrame(index)
    index += 1
  }, 2000 / Math.max(frames.length, 1))
}

// Plays a new film if the picture is in view. Until its frames have loaded, the previous picture stays.
function playIfVisible(before) {
  if (prefersReducedMotion) return
  const box = byId('picture').getBoundingClientRect()
  if (box.bottom < 0 || box.top > innerHeight) return
  morph(byId('picture'), before)
  play()
}

function prepareFilm() {
  const film = byId('film')
  if (film && film.dataset.version !== shownFilm) {
    shownFilm = film.dataset.version
    frames = []
    clearInterval(timer)
    if (film.isManaged) byId('film-position').value = byId('film-position').max
  }
  if (!film || film.isManaged) return
  film.isManaged = true
  film.innerHTML = '<div class="player"><button type="button">Play</button>'
    + '<input id="film-position" type="range" min="0" max="23" value="23" aria-label="Time"><span id="film-time"></span></div>'
  film.querySelector('button').addEventListener('click', play)
  byId('film-position').addEventListener('input', async (event) => {
    clearInterval(timer)
    const index = Number(event.target.value)
    if (!frames.length) await loadFrames()
    showFrame(Math.min(index, frames.length - 1))
  })
}

// MARK: The command field

const commandHistory = []
let historyIndex = 0
// What was in the field before the learner moved up through the history.
let unsentText = ''
let suggestions = []
let selectedSuggestion = -1
let suggestionRequest = 0

function prepareCommandField() {
  const field = byId('command')
  if (!field || field.isReady) return
  field.isReady = true
  field.setAttribute('aria-autocomplete', 'list')
  field.addEventListener('keydown', onKey)
  field.addEventListener('input', () => {
    // An edited command from the history is the new draft.
    historyIndex = commandHistory.length
    saveDraft()
  })
  field.addEventListener('input', suggest)
  field.addEventListener('blur', closeSuggestions)
  restoreDraft()
}

// The field's text survives links and reloads in the same tab.
const draftKey = () => `draft ${byId('menu').querySelector('summary').textContent} ${byId('command').form.action}`

function saveDraft() {
  const [inFlight, ...waiting] = queue.map((input) => input.typed)
  const text = joinLines([...waiting, (historyIndex < commandHistory.length && unsentText) || byId('command').value])
  try {
    sessionStorage.setItem(draftKey(), JSON.stringify({ text, inFlight, version: byId('content').dataset.version }))
  } catch {
    // Storage is disabled or full.
  }
}

function restoreDraft() {
  try {
    const { text, inFlight, version } = JSON.parse(sessionStorage.getItem(draftKey())) ?? {}
    const page = byId('content').dataset
    const hasArrived = page.running !== '' || page.version !== version
    byId('command').value ||= joinLines([!hasArrived && inFlight, text])
  } catch {
    // Storage is disabled.
  }
}

// Safari ends a composition before it sends the key that confirmed it, which then has only this code.
const isInputMethodKey = (event) => event.isComposing || event.keyCode === 229

function onKey(event) {
  if (isInputMethodKey(event)) return
  const field = event.target
  const isOpen = suggestions.length > 0
  if (event.key === 'Enter' && !event.shiftKey) {
    event.preventDefault()
    closeSuggestions()
    field.form.requestSubmit(field.form.querySelector('button'))
  } else if (event.key === 'Tab' && isOpen && selectedSuggestion >= 0 && !event.shiftKey) {
    event.preventDefault()
    accept(suggestions[selectedSuggestion])
  } else if (event.key === 'Escape' && isOpen) {
    event.preventDefault()
    closeSuggestions()
  } else if (isOpen && (event.key === 'ArrowDown' || event.key === 'ArrowUp')) {
    event.preventDefault()
    selectSuggestion((selectedSuggestion + (event.key === 'ArrowDown' ? 1 : suggestions.length - 1)) % suggestions.length)
  } else if (event.key === 'ArrowUp' && !field.value.slice(0, field.selectionStart).includes('\n')) {
    if (historyIndex > 0) recall(event, field, historyIndex - 1)
  } else if (event.key === 'ArrowDown' && !field.value.slice(field.selectionEnd).includes('\n')) {
    if (historyIndex < commandHistory.length) recall(event, field, historyIndex + 1)
  }
}

function recall(event, field, to) {
  event.preventDefault()
  if (historyIndex === commandHistory.length) unsentText = field.value
  historyIndex = to
  field.value = commandHistory[historyIndex] ?? unsentText
  field.setSelectionRange(field.value.length, field.value.length)
}

const wordBefore = (text) => (text.startsWith(':') ? text : text.match(/[\p{L}\p{N}_$]*$/u)[0])

async function suggest() {
  const field = byId('command')
  const line = field.value.slice(0, field.selectionStart)
  const number = ++suggestionRequest
  if (!/[\p{L}\p{N}_$.:]$/u.test(line)) return closeSuggestions()
  await new Promise((wait) => setTimeout(wait, 80))
  if (number !== suggestionRequest) return
  const address = new URL(location.href)
  address.pathname += '/complete'
  address.searchParams.delete('step')
  address.searchParams.set('line', line)
  // URLSearchParams writes a space as +, which only forms define.
  address.search = address.search.replaceAll('+', '%20')
  const found = await fetch(address).then((response) => response.json()).catch(() => [])
  if (number !== suggestionRequest) return
  closeSuggestions()
  if (!found.length) return
  suggestions = found
  const list = document.createElement('ul')
  list.id = 'suggestions'
  list.className = 'suggestions'
  list.setAttribute('role', 'listbox')
  list.setAttribute('aria-label', 'Suggestions')
  found.forEach((word, index) => {
    const item = document.createElement('li')
    item.id = `suggestion-${index}`
    item.setAttribute('role', 'option')
    item.textContent = word
    item.addEventListener('mousedown', (event) => {
      event.preventDefault()
      accept(word)
    })
    list.append(item)
  })
  field.parentNode.append(list)
  field.setAttribute('aria-controls', list.id)
  selectSuggestion(0)
}

function selectSuggestion(index) {
  selectedSuggestion = index
  const field = byId('command')
  byId('suggestions').querySelectorAll('li').forEach((item, at) => item.setAttribute('aria-selected', at === index))
  field.setAttribute('aria-activedescendant', `suggestion-${index}`)
  byId(`suggestion-${index}`).scrollIntoView({ block: 'nearest' })
}

function accept(word) {
  const field = byId('command')
  const end = field.selectionStart
  const start = end - wordBefore(field.value.slice(0, end)).length
  field.setRangeText(word, start, end, 'end')
  saveDraft()
  closeSuggestions()
  field.focus()
}

function closeSuggestions() {
  // Discards responses that are still in flight.
  suggestionRequest += 1
  suggestions = []
  selectedSuggestion = -1
  byId('suggestions')?.remove()
  byId('command')?.removeAttribute('aria-activedescendant')
  byId('command')?.removeAttribute('aria-controls')
}

// MARK: Keyboard shortcuts

// With Alt, so that no stray letter costs points or leaves a step.
const shortcuts = { c: 'check', h: 'hint', n: 'next' }

function usesShortcuts() {
  try {
    return localStorage.getItem('keys') !== 'off'
  } catch {
    return true
  }
}

function prepareShortcuts() {
  const box = byId('keys')
  if (!box || box.isManaged) return
  box.isManaged = true
  box.innerHTML = '<p>Shortcuts: <kbd>Alt+C</kbd> Check, <kbd>Alt+H</kbd> Hint, <kbd>Alt+N</kbd> Next, <kbd>/</kbd> shell, '
    + '<kbd>?</kbd> this menu. Anything else you type goes to the shell.</p>'
    + '<label><input type="checkbox" id="keys-on"> Enable shortcuts</label>'
  byId('keys-on').checked = usesShortcuts()
  byId('keys-on').addEventListener('change', (event) => localStorage.setItem('keys', event.target.checked ? 'on' : 'off'))
}

function closeMenu() {
  byId('menu').open = false
  byId('restart').open = false
}

document.addEventListener('click', (event) => {
  if (byId('menu')?.open && !byId('menu').contains(event.target)) closeMenu()
})

document.addEventListener('keydown', (event) => {
  if (!byId('sandbox') || isInputMethodKey(event)) return
  if (event.key === 'Escape' && byId('menu').open) {
    closeMenu()
    byId('menu').querySelector('summary').focus()
  }
  const isAltGraph = event.getModifierState('AltGraph')
  if (!usesShortcuts() || event.metaKey || (event.ctrlKey && !isAltGraph)) return
  const isInTextField = event.target.matches?.('textarea, select, input:not([type=checkbox], [type=range])')
  if (event.altKey && !isAltGraph) pressShortcut(event, isInTextField)
  else if (!isInTextField) redirectKey(event)
})

function pressShortcut(event, isInTextField) {
  // On a Mac, Option with a letter types another character, which a text field should get.
  const letter = /^[a-z]$/i.test(event.key) || isInTextField ? event.key : event.code.replace('Key', '')
  const button = document.querySelector(`.actions button[value=${shortcuts[letter.toLowerCase()]}]`)
  if (!button) return
  event.preventDefault()
  if (!event.repeat) button.click()
}

// Handles a key outside text fields. Space still scrolls and presses buttons.
function redirectKey(event) {
  if (event.key === '?') {
    event.preventDefault()
    byId('menu').open = !byId('menu').open
    byId('menu').querySelector('summary').focus()
  } else if (/^\S$/u.test(event.key)) {
    if (event.key === '/') event.preventDefault()
    // The browser then types the character into the field.
    byId('command').focus()
  }
}

// MARK: Setup

function prepare() {
  prepareCommandField()
  prepareFilm()
  prepareShortcuts()
  prepareOwnLink()
  showLastEntry()
}

let lastEntry

// Scrolls the shell to its end, or to the start of the last entry if that is taller than the log.
function showLastEntry() {
  const log = byId('log')
  const last = log?.querySelector('ol > li:last-child')
  if (!last || last === lastEntry) return
  lastEntry = last
  const isLong = last.offsetHeight > log.clientHeight
  log.scrollTop += last.getBoundingClientRect()[isLong ? 'top' : 'bottom'] - log.getBoundingClientRect()[isLong ? 'top' : 'bottom']
}

// MARK: The personal link

function prepareOwnLink() {
  const link = byId('own-link')
  if (!link || link.parentNode.isManaged) return
  link.parentNode.isManaged = true
  link.textContent = link.href
  const button = document.createElement('button')
  button.type = 'button'
  button.textContent = 'Copy link'
  button.addEventListener('click', () => {
    getSelection().selectAllChildren(link)
    // The Clipboard API needs HTTPS.
    document.execCommand('copy')
    button.textContent = 'Copied'
  })
  link.after(' ', button)
}

for (const typed of document.querySelectorAll('#log .typed')) commandHistory.push(typed.textContent)
historyIndex = commandHistory.length
prepare()
pollRunningInput()
