// Keeps the stage up to date, and connects its controls to the playback.
// `data-state` of the stage is 'now', 'loading', 'playing' or 'paused'.

import { morph } from './morph.js'
import { closeMenu } from './part-menus.js'
import { loadPlayback, Player } from './player.js'
import { reducedMotion, showScene } from './tween.js'

const CHANGE_MS = 350
/** How long the old scene stays while a playback loads, so that its end is not shown before its beginning. */
const HOLD_MS = 1500
const ICONS = { play: 'M3.5 2v10L12 7z', pause: 'M3 2h2.5v10H3zM8.5 2H11v10H8.5z' }

const byId = id => document.getElementById(id)
const stage = byId('sandbox')

/** The present state of the sandbox, as a frame. */
let present = null
let player = null
let run = 0
let loading = null
/** Whether the stage shows `present` and not a frame of the playback. */
let isPresent = true

const runLink = () => byId('player').querySelector(`[data-run="${run}"]`)
const isFork = () => runLink()?.hasAttribute('data-fork') ?? false

function readFrame(section) {
  const text = id => section.querySelector(id).textContent
  return { svg: section.querySelector('#scene > svg').cloneNode(true), clock: text('#clock'), caption: text('#caption') }
}

function show(frame, milliseconds) {
  closeMenu()
  isPresent = frame === present
  showScene(byId('scene'), frame.svg, milliseconds)
  byId('clock').textContent = frame.clock
  const caption = byId('caption')
  if (caption.dataset.text !== frame.caption) caption.textContent = caption.dataset.text = frame.caption
  caption.className = { failure: 'failure', normal: 'event' }[frame.event] ?? ''
  updateControls()
}

function showPresent() {
  player?.rest()
  show(present, CHANGE_MS)
}

function updateControls() {
  const isPlaying = player?.isPlaying ?? false
  stage.dataset.state = loading ? 'loading' : isPlaying ? 'playing' : isPresent ? 'now' : 'paused'
  byId('on-fork').hidden = isPresent || !isFork()
  if (!byId('play')) return
  byId('play').querySelector('span').textContent = isPlaying ? 'Pause' : 'Play'
  byId('play').querySelector('path').setAttribute('d', isPlaying ? ICONS.pause : ICONS.play)
  if (isPresent && document.activeElement === byId('now')) byId('play').focus()
  byId('now').hidden = isPresent
  for (const link of stage.querySelectorAll('[data-run]')) link.classList.toggle('on', link === runLink())
}

function stop() {
  loading?.abort()
  loading = null
  player?.pause()
  player = null
}

/** Returns whether the run's frames are there. */
async function load(number) {
  stop()
  run = number
  const request = loading = new AbortController()
  updateControls()
  const address = new URL(byId('player').dataset.source, location.href)
  address.searchParams.set('run', number)
  const hold = setTimeout(() => loading === request && show(present, 0), HOLD_MS)
  const playback = await loadPlayback(address, request.signal).catch(() => null)
  clearTimeout(hold)
  if (loading !== request) return false
  loading = null
  if (!playback) {
    byId('timeline').replaceChildren(Object.assign(document.createElement('p'), {
      className: 'idle', textContent: 'The playback could not be loaded.',
    }))
    showPresent()
    return false
  }
  player = new Player(playback, { show, changed: updateControls, ended })
  player.rest()
  byId('timeline').replaceChildren(player.chart)
  return true
}

/** The end of a fork stays on the stage, since the sandbox itself shows nothing of it. */
function ended() {
  if (!isFork()) showPresent()
  else if (stage.querySelector(`[data-run="${run + 1}"]`) && !reducedMotion.matches) start(run + 1)
}

async function start(number) {
  if (!await load(number)) return
  if (!reducedMotion.matches) player.play()
  else if (isFork()) player.seek(player.last)
  else showPresent()
}

function markButtons() {
  for (const link of stage.querySelectorAll('.transport a')) link.setAttribute('role', 'button')
}

function update(section) {
  for (const selector of ['#stage-tools', '#part-menus', '.waits']) {
    const [own, other] = [stage.querySelector(selector), section.querySelector(selector)]
    if (own && other) morph(own, other)
  }
  stage.setAttribute('aria-label', section.getAttribute('aria-label'))
  const wasPlaying = loading || player?.isPlaying
  const earlier = present
  present = readFrame(section)
  const controls = section.querySelector('#player')
  const [input, earlierInput] = [controls.dataset.input, byId('player').dataset.input]
  if (input === earlierInput) {
    // An input that changes nothing, such as a query, does not interrupt the playback.
    if (!wasPlaying || !present.svg.isEqualNode(earlier.svg)) showPresent()
    return
  }
  stop()
  run = 0
  byId('player').replaceWith(document.importNode(controls, true))
  markButtons()
  if (controls.hasAttribute('data-new')) start(0)
  else showPresent()
}

const actions = {
  play: () => player.isPlaying ? player.pause() : player.play(),
  'previous-event': () => player.previousEvent(),
  'next-event': () => isPresent ? (player.seek(0, 0), player.nextEvent()) : player.nextEvent(),
  now: showPresent,
}

async function press(link) {
  if (link.dataset.run) return start(Number(link.dataset.run))
  if (player || await load(run)) actions[link.id]()
}

async function toggleGoal(link) {
  const response = await fetch(link.href).catch(() => null)
  const section = response?.ok && new DOMParser().parseFromString(await response.text(), 'text/html').getElementById('sandbox')
  if (section) update(section)
  else location.assign(link.href)
}

// A page that shows a frame was made for a browser without scripts, and keeps its plain links.
if (stage && !stage.querySelector('#timeline form')) {
  present = readFrame(stage)
  byId('caption').dataset.text = present.caption
  markButtons()
  updateControls()
  stage.addEventListener('click', event => {
    if (event.target.closest('#scene .part')) player?.pause()
    const link = event.target.closest('.transport a, #goal-link')
    if (!link) return
    event.preventDefault()
    if (link.id === 'goal-link') toggleGoal(link)
    else press(link)
  })
  stage.addEventListener('keydown', event => {
    if (event.key !== ' ' || !event.target.matches('.transport a')) return
    event.preventDefault()
    event.stopPropagation()
    press(event.target)
  })
  document.addEventListener('page:update', event => {
    const section = event.detail.document.getElementById('sandbox')
    if (section) update(section)
  })
} else if (stage) {
  document.addEventListener('page:update', () => location.assign(byId('now').href))
}
