// Keeps the page of `shardlab sandbox --web` up to date by fetching it again and patching the differences.
import { morph } from './morph.js'
import { fetchScenes } from './scene-layout.js'
import { showScene } from './tween.js'

const intervalMs = 500
const backgroundIntervalMs = 5000
const timeoutMs = 8000

const byId = id => document.getElementById(id)
let isPaused = false
let timer
// A response that was requested before the visitor chose another subject must not undo the choice.
let generation = 0

function showCard(card, fresh) {
  morph(card.querySelector('details'), fresh.querySelector('details'))
  // Changing the options of an open list would close it.
  const heading = card.querySelector('.heading')
  if (heading.querySelector('select:focus')) morph(heading.querySelector('p'), fresh.querySelector('.heading p'))
  else morph(heading, fresh.querySelector('.heading'))
  showScene(card.querySelector('.scene-box'), fresh.querySelector('svg.scene'), intervalMs * 0.8)
}

function show(page) {
  byId('date').textContent = page.getElementById('date').textContent
  morph(byId('events'), page.getElementById('events'))
  const cards = byId('scenes')
  for (const card of Array.from(cards.children)) if (!page.getElementById(card.id)) card.remove()
  for (const fresh of page.getElementById('scenes').children) {
    if (byId(fresh.id)) showCard(byId(fresh.id), fresh)
    else cards.append(document.importNode(fresh, true))
  }
}

function report(problem) {
  if (byId('connection').textContent !== problem) byId('connection').textContent = problem
  document.body.dataset.state = problem ? 'disconnected' : isPaused ? 'paused' : 'playing'
}

async function update() {
  clearTimeout(timer)
  const started = ++generation
  const response = await fetchScenes(location.href, { signal: AbortSignal.timeout(timeoutMs) }).catch(() => null)
  const text = response?.ok ? await response.text().catch(() => null) : null
  if (started !== generation) return
  if (text) show(new DOMParser().parseFromString(text, 'text/html'))
  report(text ? '' : 'The sandbox is not responding')
  if (!isPaused) timer = setTimeout(update, document.hidden ? backgroundIntervalMs : intervalMs)
}

byId('scenes').addEventListener('change', ({ target }) => {
  const address = new URL(location.href)
  if (target.value) address.searchParams.set(target.name, target.value)
  else address.searchParams.delete(target.name)
  history.replaceState(null, '', address)
  update()
})

byId('pause').addEventListener('click', ({ target }) => {
  isPaused = !isPaused
  target.textContent = isPaused ? 'Resume updates' : 'Pause updates'
  generation += 1
  clearTimeout(timer)
  report('')
  if (!isPaused) update()
})

document.addEventListener('visibilitychange', () => document.hidden || isPaused || update())

byId('pause').hidden = false
update()
