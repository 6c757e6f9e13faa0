// Makes the pages livelier. Without this script they work too: each button sends its form, and the server answers with the
// whole page. Here the form is sent in the background, and the parts of the page that have changed are replaced.

const byId = (id) => document.getElementById(id)
const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches

// Parts of a lab's page that an answer replaces. The status line stays, so that screen readers notice its new text.
const parts = ['bar', 'reading', 'sandbox', 'shell']

// MARK: Forms

let isBusy = false

async function send(form, button) {
  if (isBusy) return
  isBusy = true
  document.body.classList.add('busy')
  const notice = setTimeout(() => { byId('status').textContent = 'Running.' }, 700)
  const data = new URLSearchParams(new FormData(form, button))
  try {
    const response = await fetch(form.action, { method: 'POST', body: data, headers: { 'X-Fetched': '1' } })
    show(await response.text(), response.ok && form.classList.contains('prompt'))
  } catch {
    byId('status').textContent = 'The server does not answer. Send your input again when it is back: it will not run twice.'
  } finally {
    clearTimeout(notice)
    isBusy = false
    document.body.classList.remove('busy')
  }
}

document.addEventListener('submit', (event) => {
  if (!byId('sandbox')) return
  event.preventDefault()
  const command = event.target.elements.line?.value ?? shownCommand(event.target)
  if (command?.trim()) place = lines.push(command)
  send(event.target, event.submitter)
})

// The text of a shown line with what stands in its blanks; undefined for other forms.
function shownCommand(form) {
  if (!form.classList.contains('line')) return undefined
  return [...form.querySelector('code').childNodes].map((part) => part.value ?? part.textContent).join('')
}

// Shows a new page. What is on both pages stays as it is, with what the learner does there: focus, position, typed texts.
function show(text, isTaken) {
  const page = new DOMParser().parseFromString(text, 'text/html')
  if (!page.getElementById('sandbox')) {
    byId('status').textContent = page.querySelector('main p')?.textContent ?? 'This did not work. Load the page again.'
    return
  }
  const content = byId('content')
  const step = content.dataset.step
  const film = byId('film')?.dataset.version
  const picture = byId('picture').cloneNode(true)
  const around = surroundings(document.activeElement)
  if (isTaken) byId('command').value = ''
  takeAttributes(content, page.getElementById('content'))
  takeAttributes(byId('side'), page.getElementById('side'))
  if (content.dataset.step !== step) byId('reading').replaceChildren()
  for (const id of parts) morph(byId(id), page.getElementById(id))
  byId('status').textContent = page.getElementById('status').textContent
  document.title = page.title
  prepare()
  if (content.dataset.step !== step) {
    scrollTo(0, 0)
    byId('step').focus({ preventScroll: true })
  } else if (document.activeElement === document.body) {
    focusFirst(around)
  }
  // On a narrow page a long answer pushes the field away.
  if (isTaken) byId('command').scrollIntoView({ block: 'nearest' })
  if (byId('film') && byId('film').dataset.version !== film) playIfSeen(picture)
  followRunning()
}

// The ids of an element and of those around it, the nearest first.
function surroundings(element) {
  const ids = []
  for (let one = element; one && one !== byId('content'); one = one.parentElement) if (one.id) ids.push(one.id)
  return ids
}

// A button that is gone takes the focus with it; then it goes to what was around the button.
function focusFirst(ids) {
  const part = ids.map(byId).find(Boolean)
  if (!part) return
  part.tabIndex = -1
  part.focus({ preventScroll: true })
}

// Attributes that only this script and the learner change.
const own = ['open', 'tabindex', 'aria-autocomplete', 'aria-controls', 'aria-activedescendant']

// Gives an element the attributes of another. A field keeps what was typed unless the server has a new value for it.
function takeAttributes(old, fresh) {
  for (const { name } of [...old.attributes]) {
    if (!fresh.hasAttribute(name) && !own.includes(name)) old.removeAttribute(name)
  }
  for (const { name, value } of [...fresh.attributes]) {
    if (old.getAttribute(name) === value) continue
    old.setAttribute(name, value)
    if (name === 'value') old.value = value
  }
}

// Changes one element into another. Its parts keep their identity by their ids, else by their order.
function morph(old, fresh) {
  takeAttributes(old, fresh)
  if (old.isOurs) return
  const wanted = new Set([...fresh.children].map((child) => child.id).filter(Boolean))
  const known = new Map([...old.children].filter((child) => child.id).map((child) => [child.id, child]))
  let next = old.firstChild
  for (const child of [...fresh.childNodes]) {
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

// MARK: A lab that is being written

// The page of `shardlab preview`, which has this one in a frame, asks for it when the lab has changed.
document.addEventListener('refresh', async function refresh() {
  if (isBusy) return setTimeout(refresh, 50)
  const text = await (await fetch(location.href)).text()
  if (byId('sandbox') && text.includes('id="sandbox"')) show(text, false)
  else location.reload()
})

// MARK: An input that still runs, after the page was loaded again

function followRunning() {
  if (!byId('content')?.dataset.running) return
  setTimeout(async () => {
    try {
      if (!isBusy) show(await (await fetch(location.href)).text(), false)
    } catch {
      followRunning()
    }
  }, 500)
}

// MARK: Film

let frames = []
let timer
let shownFilm

function showFrame(place) {
  const frame = frames[place]
  if (!frame) return
  morph(byId('picture'), frame.querySelector('#picture').cloneNode(true))
  byId('film-time').textContent = frame.dataset.clock
  byId('film-place').value = place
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

async function load() {
  const film = byId('film')
  const text = await (await fetch(film.dataset.source)).text()
  frames = [...new DOMParser().parseFromString(text, 'text/html').querySelectorAll('.frame')]
  byId('film-place').max = frames.length - 1
}

async function play() {
  clearInterval(timer)
  if (!frames.length) await load()
  let place = 0
  timer = setInterval(() => {
    if (!byId('film-place') || place >= frames.length) return clearInterval(timer)
    showFrame(place)
    place += 1
  }, 2000 / Math.max(frames.length, 1))
}

// Plays a new film at once where one sees it. Until it is there, one sees what was there before.
function playIfSeen(before) {
  if (isStill) return
  const place = byId('picture').getBoundingClientRect()
  if (place.bottom < 0 || place.top > innerHeight) return
  morph(byId('picture'), before)
  play()
}

function prepareFilm() {
  const film = byId('film')
  if (film && film.dataset.version !== shownFilm) {
    shownFilm = film.dataset.version
    frames = []
    clearInterval(timer)
    if (film.isOurs) byId('film-place').value = byId('film-place').max
  }
  if (!film || film.isOurs) return
  film.isOurs = true
  film.innerHTML = '<div class="player"><button type="button">Play</button>'
    + '<input id="film-place" type="range" min="0" max="23" value="23" aria-label="Time"><span id="film-time"></span></div>'
  film.querySelector('button').addEventListener('click', play)
  byId('film-place').addEventListener('input', async (event) => {
    clearInterval(timer)
    const place = Number(event.target.value)
    if (!frames.length) await load()
    showFrame(Math.min(place, frames.length - 1))
  })
}

// MARK: The command field

const lines = []
let place = 0
let suggestions = []
let marked = -1
let asked = 0
let lastAnswer

function commandField() {
  const field = byId('command')
  if (!field || field.isReady) return
  field.isReady = true
  field.setAttribute('aria-autocomplete', 'list')
  field.addEventListener('keydown', onKey)
  field.addEventListener('input', suggest)
  field.addEventListener('blur', close)
}

function onKey(event) {
  const field = event.target
  const isOpen = suggestions.length > 0
  if (event.key === 'Enter' && !event.shiftKey && !event.isComposing) {
    event.preventDefault()
    close()
    field.form.requestSubmit(field.form.querySelector('button'))
  } else if (event.key === 'Tab' && isOpen && marked >= 0 && !event.shiftKey) {
    event.preventDefault()
    accept(suggestions[marked])
  } else if (event.key === 'Escape' && isOpen) {
    event.preventDefault()
    close()
  } else if (isOpen && (event.key === 'ArrowDown' || event.key === 'ArrowUp')) {
    event.preventDefault()
    mark((marked + (event.key === 'ArrowDown' ? 1 : suggestions.length - 1)) % suggestions.length)
  } else if (event.key === 'ArrowUp' && !field.value.slice(0, field.selectionStart).includes('\n')) {
    if (place > 0) recall(event, field, place - 1)
  } else if (event.key === 'ArrowDown' && !field.value.slice(field.selectionEnd).includes('\n')) {
    if (place < lines.length) recall(event, field, place + 1)
  }
}

function recall(event, field, to) {
  event.preventDefault()
  place = to
  field.value = lines[place] ?? ''
  field.setSelectionRange(field.value.length, field.value.length)
}

const wordBefore = (text) => (text.startsWith(':') ? text : text.match(/[\p{L}\p{N}_$]*$/u)[0])

async function suggest() {
  const field = byId('command')
  const line = field.value.slice(0, field.selectionStart)
  const number = ++asked
  if (!/[\p{L}\p{N}_$.:]$/u.test(line)) return close()
  await new Promise((wait) => setTimeout(wait, 80))
  if (number !== asked) return
  const address = new URL(location.href)
  address.pathname += '/complete'
  address.searchParams.delete('step')
  address.searchParams.set('line', line)
  const found = await (await fetch(address)).json()
  if (number !== asked) return
  close()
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
  mark(0)
}

function mark(index) {
  marked = index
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
  close()
  field.focus()
}

function close() {
  // Suggestions that are still on their way are no longer wanted.
  asked += 1
  suggestions = []
  marked = -1
  byId('suggestions')?.remove()
  byId('command')?.removeAttribute('aria-activedescendant')
  byId('command')?.removeAttribute('aria-controls')
}

// MARK: Keys

const keys = { '/': 'Command', c: 'Check', h: 'Hint', n: 'Next' }
const usesKeys = () => localStorage.getItem('keys') !== 'off'

function prepareKeys() {
  const box = byId('keys')
  if (!box || box.isOurs) return
  box.isOurs = true
  box.innerHTML = '<p>Keys outside text fields: <kbd>/</kbd> shell, <kbd>c</kbd> check, <kbd>h</kbd> hint, '
    + '<kbd>n</kbd> next, <kbd>?</kbd> this list.</p><label><input type="checkbox" id="keys-on"> Use keys</label>'
  byId('keys-on').checked = usesKeys()
  byId('keys-on').addEventListener('change', (event) => localStorage.setItem('keys', event.target.checked ? 'on' : 'off'))
}

// A menu closes when one does something else.
document.addEventListener('click', (event) => {
  const menu = byId('menu')
  if (menu?.open && !menu.contains(event.target)) menu.open = false
})

document.addEventListener('keydown', (event) => {
  if (event.key === 'Escape' && byId('menu')?.open) {
    byId('menu').open = false
    byId('menu').querySelector('summary').focus()
  }
  const isTyping = event.target.closest?.('input, textarea, select')
  if (isTyping || event.ctrlKey || event.metaKey || event.altKey || !byId('sandbox') || !usesKeys()) return
  if (event.key === '?') {
    event.preventDefault()
    byId('menu').open = !byId('menu').open
    byId('menu').querySelector('summary').focus()
  } else if (event.key === '/') {
    event.preventDefault()
    byId('command').focus()
  } else if (keys[event.key]) {
    const button = [...document.querySelectorAll('.actions button')].find((one) => one.textContent === keys[event.key])
    if (!button) return
    event.preventDefault()
    button.focus()
    button.click()
  }
})

// MARK: Beginning

function prepare() {
  commandField()
  prepareFilm()
  prepareKeys()
  prepareOwnLink()
  showLastAnswer()
}

// The end of the shell's output, but the beginning of an answer that is longer than what one sees.
function showLastAnswer() {
  const log = byId('log')
  const last = log?.querySelector('ol > li:last-child')
  if (!last || last === lastAnswer) return
  lastAnswer = last
  const isLong = last.offsetHeight > log.clientHeight
  log.scrollTop += last.getBoundingClientRect()[isLong ? 'top' : 'bottom'] - log.getBoundingClientRect()[isLong ? 'top' : 'bottom']
}

// MARK: The personal link

function prepareOwnLink() {
  const link = byId('own-link')
  if (!link || link.parentNode.isOurs) return
  link.parentNode.isOurs = true
  link.textContent = link.href
  const button = document.createElement('button')
  button.type = 'button'
  button.textContent = 'Copy the link'
  button.addEventListener('click', () => {
    getSelection().selectAllChildren(link)
    // The clipboard itself is closed to pages that come without encryption.
    document.execCommand('copy')
    button.textContent = 'Copied'
  })
  link.after(' ', button)
}

for (const typed of document.querySelectorAll('#log .typed')) lines.push(typed.textContent)
place = lines.length
prepare()
followRunning()
