// Shows the server's responses, and keeps focus, scroll positions and typed text.
import { copyAttributes, morphChanged, track } from './morph.js'
import { fetchScenes } from './scene-layout.js'
import { fitShell, showLastEntry, showNewEntry } from './shell-size.js'
import { setStatus } from './status.js'
import { reducedMotion } from './tween.js'

const byId = (id) => document.getElementById(id)
const content = byId('content')

// The stage updates itself on the event `page:update`.
const parts = ['bar', 'reading', 'tries', 'shell', 'inputs', 'places'].map(byId).filter(Boolean)
for (const part of parts) track(part)

// Returns false if the text is not a lab's page.
export function show(text, { isSceneAction = false, isResize = false, isTyped = false } = {}) {
  const page = new DOMParser().parseFromString(text, 'text/html')
  if (!page.getElementById('shell')) {
    setStatus(page.querySelector('main p')?.textContent ?? 'The request failed. Reload the page.')
    return false
  }
  const fresh = page.getElementById('content')
  const isNewStep = ['attempt', 'step'].some((key) => content.dataset[key] !== fresh.dataset[key])
  const focusPath = ancestorIds(document.activeElement)
  const isTyping = document.activeElement.matches('textarea:not([name=code])') && document.activeElement.value !== ''
  const isStepping = byId('inputs') !== null
  const feedback = new Set(feedbackParts().map((part) => part.id))
  const lastEntry = byId('entries').lastElementChild
  document.dispatchEvent(new Event('page:before-update'))
  copyAttributes(content, fresh)
  copyAttributes(byId('side'), page.getElementById('side'))
  if (isNewStep) byId('text').remove()
  for (const part of parts) morphChanged(part, page.getElementById(part.id))
  updateEditors(page.getElementById('editors'), isNewStep)
  const status = page.getElementById('status')
  setStatus(status.textContent, status.classList.contains('shown'))
  document.title = page.title
  document.body.classList.add('updated')
  if (isNewStep) {
    if (!isStepping) scrollTo(0, 0)
    if (!isTyping && !isStepping) byId('step').focus({ preventScroll: true })
  } else {
    if (document.activeElement === document.body) focusFirst(focusPath)
    const isWriting = document.activeElement.matches('[data-draft]')
    for (const part of feedbackParts()) if (!feedback.has(part.id) && !isWriting) reveal(part)
  }
  if (byId('entries').lastElementChild !== lastEntry) showNewEntry({ isTyped, hasPlayback: page.querySelector('#player[data-new]') !== null })
  else if ('outdated' in byId('entries').dataset) showLastEntry({ isInUse: false })
  else fitShell()
  pollRunningInput()
  document.dispatchEvent(new CustomEvent('page:update', { detail: { document: page, isSceneAction, isResize } }))
  return true
}

// Only steps with exercises have editors, and load their script.
function updateEditors(fresh, isNewStep) {
  if (isNewStep || !fresh) byId('editors')?.remove()
  if (!fresh) return
  if (byId('editors')) return morphChanged(byId('editors'), fresh)
  byId('side').prepend(document.importNode(fresh, true))
  startEditors()
}

function startEditors() {
  track(byId('editors'))
  import('./editors.js')
}

// Hints, advice and explanations, which are scrolled into view when they appear.
const feedbackParts = () => [...byId('reading').querySelectorAll('[data-feedback]')]

function reveal(part) {
  const block = part.closest('#text') && part.offsetHeight > byId('text').clientHeight - 44 ? 'start' : 'nearest'
  part.scrollIntoView({ block, behavior: reducedMotion.matches ? 'instant' : 'smooth' })
}

// The ids of an element and of its ancestors, the nearest first.
function ancestorIds(element) {
  const ids = []
  for (let node = element; node && node !== content; node = node.parentElement) if (node.id) ids.push(node.id)
  return ids
}

// When the focused button was removed, the focus moves to its nearest remaining ancestor.
function focusFirst(ids) {
  const part = ids.map(byId).find(Boolean)
  if (!part) return
  if (part.tabIndex < 0) part.tabIndex = -1
  part.focus({ preventScroll: true })
}

const fetchPage = async () => (await fetchScenes(location.href)).text()

// After a reload, the page may show the state before an input that is still running.
function pollRunningInput() {
  if (!content.dataset.running) return
  setTimeout(async () => {
    try {
      if (document.body.classList.contains('busy')) return
      const text = await fetchPage()
      // Stop may have updated the page meanwhile.
      if (content.dataset.running && !show(text)) pollRunningInput()
    } catch {
      pollRunningInput()
    }
  }, 500)
}

// The page of `shardlab preview`, which shows this one in a frame, sends this event when the lab has changed.
document.addEventListener('refresh', async function refresh() {
  if (document.body.classList.contains('busy')) return setTimeout(refresh, 50)
  if (!show(await fetchPage())) location.reload()
})

// Shows another tab of the dashboard. The page's forms then lead back to it.
let wantedTab = null
export async function openTab(address) {
  wantedTab = address
  const isBusy = () => document.body.classList.contains('busy')
  const { version } = content.dataset
  const text = isBusy() ? null : await fetchScenes(address).then((response) => response.text()).catch(() => '')
  if (wantedTab !== address) return
  // The response to an input has the tab from which it was sent.
  if (text === null || isBusy() || content.dataset.version !== version) setTimeout(() => wantedTab === address && openTab(address), 50)
  else if (text === '') setStatus('The server is not responding. Try again when it is back.')
  else if (show(text)) history.replaceState(null, '', address.split('#')[0])
}

if (byId('editors')) startEditors()
showLastEntry({ isInUse: false })
pollRunningInput()
