// Divides the height between the stage, the table of tries and the shell. The drawing stays readable and a reply gets
// five lines. The other parts get room in the order of their importance, and `data-cut` lists those that get none.
// layout.css distributes the rest. Each division is announced as `panes:change`.
import { readableHeights } from './scene-layout.js'

const REPLY_LINES = 5
const SHORT_LINES = 2
const MAX_ROWS = 4
const MIN_LOG_HEIGHT = 44
// A dashboard, a table, or a drawing below an editor: these scroll.
const LEAST_CONTENT = 140
// What a scene with handles leaves for the rest of the stage, a full table and a short reply.
const BESIDE_HANDLES = 300
// A playback's large chart, whose plot has 100 px.
const LARGE_CHART = 136
// A line of a reply that a card would have to wrap.
const LONG_LINE = /.{72}/
// The list of a learner's inputs, on the pages for staff.
const LEAST_HISTORY = 100

const byId = (id) => document.getElementById(id)
const root = document.documentElement
const [side, stage, scene, log] = ['side', 'sandbox', 'scene', 'log'].map(byId)
const phone = matchMedia('(max-width: 760px)')

const heightOf = (element) => element?.getBoundingClientRect().height ?? 0
const pixels = (element, property) => Number.parseFloat(getComputedStyle(element).getPropertyValue(property)) || 0
const setPixels = (property, value) => root.style.setProperty(property, `${value}px`)
const lastEntry = () => byId('entries').lastElementChild
const isOutdated = () => 'outdated' in byId('entries').dataset
const hasLargeChart = () => stage.querySelector('.time-chart.large') !== null
const isCut = (part) => root.matches(`[data-cut~=${part}]`)

// Whether the learner has used the shell more recently than the stage.
let isReading = false
// Whether the learner may have scrolled the log since its last entry was shown.
let hasScrolled = false

// A try, and a reply that a card shows in its full width, are not worth a smaller scene.
function needsRoom(entry) {
  const input = entry.id.replace('exchange-', '')
  const reply = document.querySelector(`.line-reply[id$="-${input}"]`)
  if (entry.querySelector('.error')) return true
  if (!reply) return !document.querySelector(`.step-card[data-reply="${input}"]`)
  const isWrapped =
    reply.scrollHeight > reply.clientHeight && LONG_LINE.test(reply.querySelector('pre')?.textContent ?? '')
  return isWrapped || reply.scrollWidth > reply.clientWidth
}

// The height of the log with the first lines of its last entry.
function logHeight(lines) {
  const entry = lastEntry()
  if (!entry) return 0
  const line = pixels(entry.querySelector('pre') ?? entry, 'line-height')
  const whole = heightOf(entry) + pixels(byId('entries'), 'padding-bottom')
  return Math.ceil(Math.min(whole, lines * line)) + pixels(log, 'margin-top')
}

const isReplyCramped = () => lastEntry()?.matches('[data-whole]') && heightOf(log) < logHeight(REPLY_LINES - 1)

// The heights of the table with none, one, two or more rows, including the gap above it.
function tableHeights(gap) {
  const table = byId('tries')
  if (!table.offsetHeight) return [0]
  const rows = [...table.querySelectorAll('tbody tr')].map(heightOf)
  const frame = gap + heightOf(table.querySelector('thead')) + table.offsetHeight - table.clientHeight
  return [0, ...rows.slice(0, MAX_ROWS).map((_, index) => frame + (index + 1) * Math.max(...rows))]
}

// A drawing with handles keeps its size, so that they stay under the pointer.
function drawingHeights(room) {
  const heights = !side.querySelector('#editors:not([data-view=scene])') && readableHeights(scene)
  if (!heights) return { least: LEAST_CONTENT, whole: LEAST_CONTENT }
  if (!scene.querySelector('.handle')) return heights
  const fixed = Math.max(heights.least, Math.min(room - BESIDE_HANDLES, 0.44 * scene.offsetWidth))
  return { least: fixed, whole: fixed }
}

// Measures with nothing cut but the playback's chart.
function measure() {
  root.dataset.cut = 'chart'
  root.dataset.measuring = ''
  const gap = pixels(side, '--gap')
  const room = side.clientHeight - 2 * gap
  const resized = (Number.parseFloat(root.style.getPropertyValue('--stage-height')) * innerHeight) / 100
  const frame = heightOf(stage) - heightOf(scene)
  const fields = [...byId('shell').querySelectorAll('.prompt, #driver-port')]
  const prompt = byId('history') ? LEAST_HISTORY : fields.reduce((sum, field) => sum + heightOf(field), 2)
  const logs = Array.from({ length: REPLY_LINES + 2 }, (_, lines) => logHeight(lines))
  const sizes = { gap, room, resized, frame, prompt, logs, table: tableHeights(gap), ...drawingHeights(room) }
  root.dataset.cut = 'chart playback'
  sizes.playback = resized ? 0 : frame - (heightOf(stage) - heightOf(scene))
  delete root.dataset.measuring
  return sizes
}

function divide() {
  const { gap, room, resized, frame, prompt, logs, table, least, whole, playback } = measure()
  const entry = lastEntry()
  // An incident stays paused at its end, which does not mean that the learner is watching it.
  const isWatching = stage.matches('[data-state=playing], [data-state=paused]:not(:has([data-incident]))')
  const showsReply = isReading && entry !== null && !stage.matches('[data-unfinished]') && !byId('history')
  const given = { stage: resized || frame - playback + least, table: 0, log: 0 }
  // Enlarges a pane if there is room. A required height is given even without room, and the drawing then scrolls.
  const give = (pane, height, isRequired = false) => {
    const spare = room - gap - prompt - given.stage - given.table - given.log
    const fits = height !== undefined && (isRequired || height - given[pane] <= Math.max(spare, 0))
    if (fits) given[pane] = Math.max(given[pane], height)
    return fits
  }

  if (showsReply) give('log', logs[resized ? SHORT_LINES : REPLY_LINES], true)
  if (showsReply) for (const height of logs) give('log', height)
  const hasPlayback = give('stage', given.stage + playback, !showsReply || isWatching)
  const hasTable = give('table', table[1], !showsReply)
  if (!showsReply) give('table', table[2])
  if (!resized) give('stage', given.stage + whole - least)
  give('table', table[2])
  const mayHaveChart = hasPlayback && hasLargeChart() && !side.querySelector('#editors')
  const fitsResized = resized >= frame + least + LARGE_CHART
  const hasChart = mayHaveChart && (resized ? fitsResized : give('stage', given.stage + LARGE_CHART))
  if (!isOutdated()) for (const lines of [1, SHORT_LINES]) give('log', logs[lines])
  for (const height of table) give('table', height)

  const cuts = {
    playback: !hasPlayback,
    chart: !hasChart,
    tries: table.length > 1 && !hasTable,
    'older-tries': table.length > 2 && given.table === table[1],
    log: entry !== null && given.log === 0 && !byId('history'),
  }
  root.dataset.cut = Object.keys(cuts)
    .filter((part) => cuts[part])
    .join(' ')
  const wanted = entry && !cuts.log ? Math.max(needsRoom(entry) ? heightOf(entry) : 0, MIN_LOG_HEIGHT) + 14 : 0
  setPixels('--least-stage', given.stage)
  setPixels('--tries-height', given.table)
  setPixels('--least-shell', prompt + given.log)
  setPixels('--shell-height', prompt + wanted)
}

// What the division depends on, and can change without an input.
function shape() {
  const parts = [...stage.children].filter((part) => !part.matches('#scene, #chart-tabs, .stage-controls'))
  const heights = [...parts, side].map((part) => part.offsetHeight)
  const state = [
    stage.dataset.state,
    'unfinished' in stage.dataset,
    root.dataset.hidden,
    hasLargeChart(),
    byId('chart-tabs').children.length,
  ]
  return JSON.stringify([heights, state, readableHeights(scene), scene.querySelector('.handle') !== null])
}
let dividedShape = null

export function fitShell() {
  const positions = [scene, log].map((pane) => [pane, pane.scrollTop])
  if (phone.matches) delete root.dataset.cut
  else divide()
  dividedShape = shape()
  // An empty log stays on the page, so that screen readers announce its first entry.
  log.tabIndex = lastEntry() ? 0 : -1
  document.dispatchEvent(new Event('panes:change'))
  for (const [pane, top] of positions) pane.scrollTop = top
}

// Scrolls the log to its end, or to the start of the last entry if that is taller than the log.
// An unfolded reply comes first, and a command gives way to the first lines of its reply.
function scrollLog() {
  const entry = lastEntry()
  root.style.removeProperty('--cut-line')
  if (!entry) return
  log.scrollTop = 0
  if (phone.matches && isOutdated()) return
  const { top, bottom, height } = log.getBoundingClientRect()
  const reply = isReading && entry.querySelector('.typed + :not(.typed)')
  const isCrowded = reply && height - heightOf(entry.firstElementChild) < REPLY_LINES * pixels(reply, 'line-height')
  const first = entry.querySelector('details[open]') ?? (isCrowded ? reply : entry)
  const start = Math.min(first.getBoundingClientRect().top - top, 0)
  log.scrollTop = start
  if (start === 0 && heightOf(entry) <= height) return
  // The log ends above a line that would be cut in half.
  const range = new Range()
  range.selectNodeContents(entry)
  const line = [...range.getClientRects()].find((box) => box.height < 20 && box.top < bottom && box.bottom > bottom + 1)
  if (!line) return
  root.style.setProperty('--cut-line', `${bottom - line.top}px`)
  log.scrollTop = start - (bottom - line.top)
}

function refit() {
  fitShell()
  if (!hasScrolled) scrollLog()
}

// While the shell `isInUse`, a long entry takes more of the scene's space.
export function showLastEntry({ isInUse }) {
  isReading = isInUse
  hasScrolled = false
  root.toggleAttribute('data-shell-in-use', isInUse)
  refit()
}

// A button's command takes one line. The reply to a typed command gets its room once the playback has ended.
export function showNewEntry({ isTyped, hasPlayback }) {
  const entry = lastEntry()
  const isWorthRoom = entry !== null && needsRoom(entry)
  entry?.toggleAttribute('data-whole', isTyped && isWorthRoom)
  isReading = isWorthRoom && (isTyped || !hasPlayback)
  hasScrolled = false
  root.toggleAttribute('data-shell-in-use', isWorthRoom && !hasPlayback)
  refit()
}

document.addEventListener('click', ({ target }) => {
  if (target.closest?.('#entries > :last-child summary')) {
    target.closest('details').addEventListener('toggle', () => showLastEntry({ isInUse: true }), { once: true })
  } else if (target.closest?.('#entries > :not([data-whole]) > .typed')) {
    target.closest('li').toggleAttribute('data-whole', true)
    if (target.closest('li') === lastEntry()) showLastEntry({ isInUse: true })
  } else if (target.matches?.('#command') && (isCut('log') || isReplyCramped())) {
    showLastEntry({ isInUse: true })
  } else if (isReading && target.closest?.('#sandbox, #editors, [data-card]')) {
    // A part must not move away from the menu that this click opens.
    if (!target.closest('.part, .part-menu')) showLastEntry({ isInUse: false })
  }
})

// A `scroll` event would not tell the learner's scrolling from this script's.
function noteScrolling() {
  hasScrolled = true
}
for (const type of ['wheel', 'pointerdown', 'keydown']) log.addEventListener(type, noteScrolling, { passive: true })

// For the keyboard, a hidden part returns when the focus gets near it.
document.addEventListener('keyup', ({ key, target }) => {
  if (key !== 'Tab') return
  if (target === log && isCut('log')) showLastEntry({ isInUse: true })
  else if (stage.contains(target) && (isCut('playback') || isCut('tries'))) showLastEntry({ isInUse: false })
})

let hadCheckRun = false
document.addEventListener('stage:change', () => {
  const hasCheckRun = stage.querySelector('[data-shown]') !== null
  if (hasCheckRun && !hadCheckRun) showLastEntry({ isInUse: false })
  else if (shape() !== dividedShape) refit()
  hadCheckRun = hasCheckRun
})
document.addEventListener('card:change', () => shape() !== dividedShape && refit())
addEventListener('resize', refit)
