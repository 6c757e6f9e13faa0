// Keeps the dashboard and the projector's page up to date, by loading the page again and changing what differs.
import { morphChanged, track } from './morph.js'

const intervalMs = 1000
const backgroundIntervalMs = 10_000
const timeoutMs = 8000

const live = document.getElementById('live')
const connection = document.getElementById('connection')
let isPaused = false
let timer
let lastText
// An answer that was requested before a reply was sent must not bring its card back.
let generation = 0

function report(text) {
  if (connection.textContent !== text) connection.textContent = text
  live.classList.toggle('stale', text !== '')
}

function showControls() {
  const controls = document.getElementById('updating')
  if (!controls) return
  controls.querySelector('a').hidden = true
  const button = controls.querySelector('button')
  const label = isPaused ? 'Resume updates' : 'Pause updates'
  button.hidden = false
  button.classList.toggle('paused', isPaused)
  if (button.dataset.label !== label) button.textContent = button.dataset.label = label
}

// A card with a half-written reply stays, even if its request was withdrawn or answered by somebody else.
function keepDrafts(fresh) {
  const queue = fresh.querySelector('#help-queue')
  for (const [index, card] of [...live.querySelectorAll('.help-panel')].entries()) {
    if (!queue || !card.querySelector('textarea').value || queue.querySelector(`#${card.id}`)) continue
    if (!card.querySelector('.notice')) {
      const notice = Object.assign(document.createElement('p'), { className: 'notice', role: 'status' })
      notice.textContent = 'This request was answered or withdrawn.'
      card.querySelector('form').before(notice)
    }
    const placeholder = card.cloneNode(false)
    placeholder.dataset.keep = ''
    queue.insertBefore(placeholder, queue.children[index] ?? null)
    lastText = undefined
  }
}

function show(text) {
  if (text === lastText) return
  lastText = text
  const page = new DOMParser().parseFromString(text, 'text/html')
  const fresh = page.getElementById('live')
  keepDrafts(fresh)
  const focused = document.activeElement
  morphChanged(live, fresh)
  // An element loses the focus when its row moves.
  if (focused.isConnected && focused !== document.activeElement) focused.focus({ preventScroll: true })
  document.title = page.title
  showControls()
}

async function update() {
  clearTimeout(timer)
  const started = ++generation
  try {
    const response = await fetch(live.dataset.source, { headers: { 'X-Fetched': '1' }, signal: AbortSignal.timeout(timeoutMs) })
    const text = await response.text()
    if (started !== generation) return
    if ([401, 403, 404].includes(response.status)) {
      report('You are signed out, or no longer have access to this class. Reload the page.')
    } else {
      if (!response.ok) throw new Error(response.statusText)
      show(text)
      report('')
    }
  } catch {
    if (started !== generation) return
    report(`The connection to the server is lost. This is the state at ${live.dataset.time}. Trying again…`)
  }
  if (!isPaused) timer = setTimeout(update, document.hidden ? backgroundIntervalMs : intervalMs)
}

live.addEventListener('click', ({ target }) => {
  if (!target.closest('#updating button')) return
  isPaused = !isPaused
  showControls()
  generation += 1
  clearTimeout(timer)
  if (!isPaused) update()
})

// A reply is sent without leaving the page, so that other drafts and the scroll position stay.
live.addEventListener('submit', async (event) => {
  const { target: form, submitter } = event
  // Loading a lab runs its tests, which takes a while and must not be repeated to show their errors.
  if (form.id === 'names' || form.classList.contains('load') || form.dataset.state === 'refused') return
  event.preventDefault()
  if (form.dataset.state === 'sending') return
  form.dataset.state = 'sending'
  const request = { method: 'POST', body: new URLSearchParams(new FormData(form, submitter)), redirect: 'manual' }
  const response = await fetch(form.getAttribute('action'), request).catch(() => null)
  delete form.dataset.state
  if (!response) return report('Your reply was not sent: the connection to the server is lost.')
  if (response.type === 'opaqueredirect') {
    form.reset()
    if (form.contains(document.activeElement)) document.getElementById('learners')?.focus({ preventScroll: true })
    return update()
  }
  // The server's own page says what is wrong.
  form.dataset.state = 'refused'
  form.requestSubmit(submitter)
})

document.addEventListener('visibilitychange', () => document.hidden || isPaused || update())

track(live)
showControls()
timer = setTimeout(update, intervalMs)
