// The tab of requests: opens its rows, loads its time chart, and follows the links to it in cards and advice.
import { loadChart, shownPlace } from './stage.js'

const LINK = '[data-spotlight~="requests"]'

const stage = document.getElementById('sandbox')
const isShown = () => stage.querySelector('#scene [data-scene=requests]') !== null
const isCheck = () => stage.querySelector('#check-run[data-shown]') !== null

// Whether the learner's own sandbox shows the tab, even while a check's run is in front of it.
let isOpen = false
let knownPlayer = null
// The moment of the playback that the other tab will show too.
let place = null
let card = null
let isOpenedByCard = false
let advice = null

function showTab(opens) {
  stage.querySelector(`#scene-tabs > :${opens ? 'last' : 'first'}-child:not(.on)`)?.click()
  // The next card is about the present.
  if (!opens) place = null
  else if (place) place.isLinked = true
}

// The result of a prediction is about the moment that decided it.
function decidingTime(frames) {
  if (!document.querySelector('#text [aria-current="step"][data-kind=result]')) return null
  return frames.find((frame, index) => frame.decided.length > frames[index - 1]?.decided.length)?.time
}

async function followStage() {
  if (!isCheck()) isOpen = isShown() && stage.querySelector('#scene-tabs') !== null
  const player = stage.querySelector('#player[data-source]')
  if (player === knownPlayer || stage.dataset.state !== 'now') return
  const kept = place
  knownPlayer = player
  place = null
  // An input that is on its way may replace the playback.
  if (document.body.classList.contains('busy'))
    await new Promise((resolve) => document.addEventListener('page:idle', resolve, { once: true }))
  if (!player?.isConnected) return
  if (kept) loadChart(kept.run, (frames) => (kept.isLinked ? decidingTime(frames) : null) ?? kept.time)
  else if (isShown() && !isCheck()) loadChart(0, decidingTime)
}

// The tab that a card has opened closes with it. So does one that hides what the next card points at.
function followCard() {
  const current = document.querySelector('#text [aria-current="step"]')
  const opens = Boolean(current?.querySelector(LINK))
  // The card of a try stays current while there is nothing to show yet.
  if ((current === card && opens === isOpenedByCard) || (opens && !stage.querySelector('#scene-tabs'))) return
  const closes = current && card && (isOpenedByCard || current.querySelector('[data-spotlight]'))
  card = current
  isOpenedByCard = opens
  if (!isCheck() && (opens || closes)) showTab(opens)
}

function followAdvice() {
  const text = document.querySelector(`#tasks ${LINK}`)?.parentElement.textContent
  if (text && text !== advice && !document.getElementById('show-check')) showTab(true)
  advice = text
}

function openRow(event) {
  const row = event.target.closest('#scene .row')
  if (!row) return
  event.preventDefault()
  const opened = document.getElementById(row.getAttribute('href').slice(1))
  for (const view of stage.querySelectorAll('.view')) view.setAttribute('display', view === opened ? 'inline' : 'none')
  // Closing a document leads back to its tile.
  const focused = opened.querySelector('[aria-current]') ?? opened.querySelector(`[href="#${row.closest('.view').id}"]`)
  focused.focus({ preventScroll: true })
}

// The reply to an input shows the tab from which it was sent, but a new step begins with its own scene.
function keepTab({ target: form, submitter }) {
  if (form.method !== 'post' || !form.hasAttribute('action')) return
  const address = new URL(form.getAttribute('action'), location.href)
  if (isOpen && submitter?.value !== 'next') address.searchParams.set('scene', 'requests')
  else if (address.searchParams.get('scene') === 'requests') address.searchParams.delete('scene')
  else return
  form.setAttribute('action', address.pathname + address.search + address.hash)
}

stage.addEventListener('click', openRow)
stage.addEventListener('click', ({ target }) => {
  if (target.closest('#scene-tabs a:not(.on)')) place = shownPlace()
})
document.addEventListener('click', ({ target }) => target.closest?.(LINK) && showTab(true))
document.addEventListener('submit', keepTab, true)
document.addEventListener('stage:change', followStage)
document.addEventListener('card:change', followCard)
document.addEventListener('page:update', followAdvice)
followStage()
followCard()
