// The cursor of a chart, which follows the pointer, the arrow keys and the playback. A dashboard's charts share it.

const playbackBox = () => document.querySelector('#timeline .plot-box')

/** The chart that has the pointer. */
let pointed = null

function element(name, className, ...children) {
  const made = Object.assign(document.createElement(name), { className })
  made.append(...children)
  return made
}

/** The places at which the server has read the values, from 0 to 1. */
function readings(box) {
  return box.dataset.readings
    .split('\n')
    .filter(Boolean)
    .map((row) => {
      const [place, label, ...values] = row.split('|')
      return { share: place / 1000, label, values }
    })
}

function nearest(box, share) {
  const distance = (reading) => Math.abs(reading.share - share)
  return readings(box).sort((one, other) => distance(one) - distance(other))[0]
}

/** Hides the ticks that the cursor's label would partly cover. */
function hideCoveredTicks(box) {
  const label = box.querySelector('.cursor > b')?.getBoundingClientRect()
  const ticks = [...box.querySelectorAll('.plot > g > text')].map((tick) => [tick, tick.getBoundingClientRect()])
  for (const [tick, { left, right }] of ticks) {
    tick.style.visibility = label && left < label.right + 2 && right > label.left - 2 ? 'hidden' : ''
  }
}

/** The only value of a chart stands beside its time, and several are a list. */
function draw(box, share, showsValue = true) {
  box.querySelector('.cursor')?.remove()
  const reading = share === null ? null : nearest(box, share)
  if (!reading) {
    hideCoveredTicks(box)
    return
  }
  const series = box.dataset.series.split('\n').map((row, index) => {
    const [colour, ...name] = row.split(' ')
    return { colour, text: [name.join(' '), reading.values[index]].filter(Boolean).join(': ') }
  })
  const label = [reading.label, showsValue && series.length === 1 && reading.values[0]].filter(Boolean).join(' · ')
  const cursor = element('div', reading.share > 0.5 ? 'cursor late' : 'cursor', element('b', '', label))
  const rows = series.map(({ colour, text }) => element('span', colour, text))
  if (rows.length > 1) cursor.append(element('div', '', ...rows))
  cursor.ariaHidden = 'true'
  cursor.style.setProperty('--share', reading.share)
  box.append(cursor)
  hideCoveredTicks(box)
  const slider = box.querySelector('input:not([name])')
  slider?.setAttribute('aria-valuetext', [reading.label, ...series.map(({ text }) => text)].join(', '))
}

function drawAll(box, share) {
  for (const each of box.closest('.board')?.querySelectorAll('.plot-box') ?? [box]) draw(each, share)
}

/** Puts the cursor where the slider is. Only a playback keeps it without the focus. */
function followSlider(box) {
  const slider = box.querySelector('input')
  if (box !== playbackBox()) {
    drawAll(box, slider === document.activeElement ? readings(box)[slider.value].share : null)
    return
  }
  const share = slider.value / slider.max || 0
  // At rest, the value of one moment would compete with the task's figure.
  const isAtRest = document.querySelector('#sandbox[data-state=now], #caption > .graded') !== null
  draw(box, share, !isAtRest || slider === document.activeElement)
  for (const marker of box.querySelectorAll('.marker')) {
    marker.classList.toggle('reached', Number.parseFloat(marker.getAttribute('x')) <= 100 * share)
  }
}

function followPointer(event) {
  const box = event.target.closest?.('.plot-box')
  const area = box?.querySelector('.plot').getScreenCTM()
  const share = box && (event.clientX - area.e) / box.querySelector('.plot').clientWidth
  const earlier = pointed
  pointed = box && share >= 0 && share <= 1 && !box.closest('[data-state=playing] #timeline') ? box : null
  if (earlier?.isConnected && earlier !== pointed) followSlider(earlier)
  if (pointed) drawAll(pointed, share)
}

/** The stage's Table also has the playback that is loaded. */
function listPlayback() {
  const list = document.querySelector('#scene-table[open] .scene-tables')
  const tables = document.querySelector('#timeline template')?.content.firstElementChild
  const shown = list?.querySelector('.playback-tables')
  if (!list || !tables || shown?.isEqualNode(tables)) return
  shown?.remove()
  list.append(tables.cloneNode(true))
}

function followPlayback() {
  if (playbackBox()) followSlider(playbackBox())
  listPlayback()
}

document.addEventListener('pointermove', followPointer)
document.documentElement.addEventListener('pointerleave', followPointer)
for (const type of ['input', 'focusin', 'focusout']) {
  document.addEventListener(type, ({ target }) => {
    if (target.matches?.('.plot-box > input')) followSlider(target.parentElement)
  })
}
document.addEventListener('toggle', listPlayback, true)
// The stage announces a playback before it inserts the chart.
document.addEventListener('stage:change', () => queueMicrotask(followPlayback))
followPlayback()
