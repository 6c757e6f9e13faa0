// Plays a recording: it shows the learner's page with its own scripts, and answers their requests from files.
// The fragment has the position, as in `#topic/name:2/17` for state 17 of step 2.
import { closeMenu } from './menu.js'
import { adapt, followPage } from './recorded-page.js'
import { entries, fragmentOf, OutdatedError, Position, viewName } from './recorded-states.js'

const CLOSING = '#install'
const STARTED_AGAIN = 'The recording starts again for each action, so your earlier one is undone.'
const REJOINED = 'The recording continues from the lab’s own solution.'
const OUTDATED = 'This recording has been updated. Reload the page.'
const UNREACHABLE = 'The recording could not be loaded. Check your connection, and try again.'
const NO_FORMS = 'The frame around it blocks forms. Add allow-forms to the sandbox attribute of the iframe.'
const NOTICE_MS = 6000

let position = null
// The page starts its cards afresh when this changes, even for the same step number.
let visit = 0
// The positions that Back returns to in this step. Without one, it follows the recording.
let trail = []

// Null if the fragment names no step.
function linkedPosition() {
  const [, step, index] = location.hash.match(/^(.*:\d+)(?:\/(\d+))?$/) ?? []
  const entry = entries.find((entry) => new URL(fragmentOf(entry), location.href).hash === step)
  return entry ? Position.load(entry, Number(index ?? 0)) : null
}

async function pageOf(shown, { view, notice } = {}) {
  const page = new DOMParser().parseFromString(await shown.page(view), 'text/html')
  const { dataset } = page.getElementById('content')
  dataset.attempt = `${entries.indexOf(shown.entry)}-${visit}`
  shown.version ??= Number(dataset.version)
  dataset.version = shown.version
  adapt(page, shown, notice)
  return page
}

const html = (page) => new Response(page.documentElement.outerHTML)

// The page shows the message in its status line.
const refusal = (message) => new Response(`<main><p>${message}</p></main>`, { status: 404 })

function noticeOf(request, next) {
  const isDetour = !(request in position.state.replies)
  if (isDetour && request.startsWith('line ') && next.state.replies.back !== position.index) return STARTED_AGAIN
  return position.state.rejoins && !isDetour && request !== 'back' ? REJOINED : next.state.notice
}

// Continue and Back lead on to the neighbouring steps.
function positionAfter(request) {
  const { entry, step, replies } = position
  if (request === 'back' && trail.length > 0) return trail.at(-1)
  if (replies.has(request)) {
    const next = new Position(entry, step, replies.get(request))
    // The cards tell by the page's version whether something has happened, but a detour may have fewer inputs.
    if (request !== 'back') next.version = position.version + 1
    return next
  }
  const place = entries.indexOf(entry)
  if (request === 'back') return place > 0 ? Position.load(entries[place - 1], 'end') : position
  if (request !== 'demonstrate') return null
  if (place + 1 < entries.length) return Position.load(entries[place + 1], 0)
  location.hash = CLOSING
  // The page is about to reload.
  return new Promise(() => {})
}

async function submit(data) {
  const request = position.request(data)
  const next = await positionAfter(request)
  if (!next)
    return refusal(data.get('do') === 'answer' ? 'Choose an answer first.' : 'The recording does not have this.')
  const page = await pageOf(next, { notice: noticeOf(request, next) })
  if (next.entry !== position.entry) trail = []
  else if (request === 'back') trail.pop()
  else trail.push(position)
  position = next
  return html(page)
}

async function answer(address, { method, body } = {}) {
  if (method === 'POST') return submit(body)
  const view = viewName(address)
  if (view.startsWith('film')) {
    const frames = await position.playback(view)
    return new Response(frames, { status: frames ? 200 : 404 })
  }
  // A slow reply makes the page ask whether it is queued.
  if (new URL(address, location.href).pathname.endsWith('/queue')) return new Response('')
  return html(await pageOf(position, { view }))
}

const explain = (error) => (error instanceof OutdatedError ? OUTDATED : UNREACHABLE)

function updateAddress() {
  if (location.hash !== CLOSING) history.replaceState(null, '', location.pathname + position.fragment)
}

async function followFragment() {
  if (location.hash === CLOSING) return location.reload()
  const linked = await linkedPosition()
  // Any other fragment is a place on the page.
  if (!linked) return updateAddress()
  position = linked
  visit += 1
  trail = []
  closeMenu()
  document.dispatchEvent(new Event('refresh'))
}

// A notice would otherwise stay until the next reply, also on later cards.
function hideNoticesLater() {
  let timer = 0
  document.addEventListener('page:update', () => {
    clearTimeout(timer)
    timer = setTimeout(() => document.getElementById('status').classList.remove('shown'), NOTICE_MS)
  })
  document.addEventListener('submit', () => clearTimeout(timer), true)
}

// Every action is a form, and a sandboxed frame drops its submission without an error.
function allowsForms() {
  const form = document.body.appendChild(document.createElement('form'))
  let isAllowed = false
  form.addEventListener('submit', (event) => {
    event.preventDefault()
    isAllowed = true
  })
  form.requestSubmit()
  form.remove()
  return isAllowed
}

/** Returns what the page shows: 'playing', 'closing' or 'failed'. */
export async function start() {
  if (location.hash === CLOSING) {
    addEventListener('hashchange', () => location.reload())
    return 'closing'
  }
  if (!allowsForms()) {
    document.querySelector('#failure p').textContent = NO_FORMS
    return 'failed'
  }
  position = await (linkedPosition() ?? Position.load(entries[0], 0))
  const page = await pageOf(position)
  updateAddress()
  document.title = page.title
  document.body.replaceWith(page.body)
  window.fetch = (...request) => answer(...request).catch((error) => refusal(explain(error)))
  await Promise.all([import('./site.js'), import('./lab.js')])
  await import('./demo.js')
  followPage(() => position)
  hideNoticesLater()
  const { setStatus } = await import('./status.js')
  addEventListener('hashchange', () => followFragment().catch((error) => setStatus(explain(error))))
  // The page's scripts set the address after this event.
  document.addEventListener('page:update', () => setTimeout(updateAddress))
  return 'playing'
}
