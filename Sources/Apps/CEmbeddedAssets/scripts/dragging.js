// Dropping a part of the scene on another, such as a chunk on a shard, runs the command that its menu has for that target.
import { closeMenu, menuOf } from './part-menus.js'
import { skipToEnd, viewing } from './stage.js'
import { setStatus } from './status.js'
import { hasTiles } from './tiles.js'

const MIN_DISTANCE = 6
// An unsteady tap on the key axis still splits.
const MIN_DISTANCE_ON_AXIS = 16
const NOTICE_MS = 4000

const byId = (id) => document.getElementById(id)
const scene = byId('scene')
const isIdle = () => byId('sandbox').dataset.state === 'now' && !document.body.classList.contains('busy')
const dropsOf = (part) => (part?.isConnected && isIdle() ? [...(menuOf(part)?.querySelectorAll('data') ?? [])] : [])

// `ghost` is the copy that follows the pointer, once that has moved. It hangs from the part's point `held`.
let drag = null
let hasDragged = false
// Whether a dropped part is waiting for the server's response.
let isPending = false

// A bar of the key axis below the tiles stands for its chunk: `s-keys-a` and `s-keys-a_1` for `s-a`.
function chunkOnAxis({ x, y }) {
  const bar = document.elementsFromPoint(x, y).find((shape) => shape.matches('.tall #s-keys > rect[id]'))
  return bar && byId(bar.id.replace(/keys-|_\d+$/g, ''))
}

function dropAt({ clientX: x, clientY: y }) {
  return drag.drops.find((drop) => {
    const { left, right, top, bottom } = byId(drop.value).getBoundingClientRect()
    return x >= left && x <= right && y >= top && y <= bottom
  })
}

function explainUnsharded() {
  const text = 'These documents can move once their collection is sharded.'
  setStatus(text)
  setTimeout(() => byId('status').textContent === text && setStatus('', false), NOTICE_MS)
}

function lift() {
  closeMenu()
  hasDragged = true
  drag.ghost = document.createElementNS(drag.part.namespaceURI, 'g')
  drag.ghost.append(...drag.part.cloneNode(true).children)
  for (const shape of drag.ghost.querySelectorAll('[id]')) shape.removeAttribute('id')
  drag.ghost.classList.add('ghost')
  scene.firstElementChild.append(drag.ghost)
  scene.setPointerCapture(drag.start.pointerId)
  drag.part.dataset.drag = 'source'
}

function cancel() {
  if (!drag) return
  drag.ghost?.remove()
  for (const part of scene.querySelectorAll('[data-drag]')) delete part.dataset.drag
  drag = null
}

// Tiles wait where they were dropped, and the next scene carries them on from there.
function putDown({ part, offset }) {
  isPending = true
  for (const grip of part.querySelectorAll('path')) grip.remove()
  for (const shape of part.querySelectorAll('[x][y]')) {
    for (const axis of ['x', 'y'])
      shape.setAttribute(axis, (Number(shape.getAttribute(axis)) + offset[axis]).toFixed(1))
  }
}

// A form of its own leaves the text in the command field alone.
function run(line) {
  const form = Object.assign(document.createElement('form'), { method: 'post', action: byId('command').form.action })
  for (const [name, value] of Object.entries({ do: 'line', line }))
    form.append(Object.assign(document.createElement('input'), { name, value }))
  byId('part-menus').append(form)
  form.requestSubmit()
  form.remove()
}

scene.addEventListener('pointerdown', (start) => {
  cancel()
  hasDragged = false
  const chunk = chunkOnAxis(start)
  const part = chunk ?? start.target.closest('.part')
  if (!part || !start.isPrimary || start.button !== 0) return
  const isDirect = part.matches('.split, .direct') || menuOf(part)?.querySelector('data')
  // The next action does not have to wait for the playback of the last one.
  if (isDirect && viewing.isUnfinished && (viewing.isSceneAction || hasTiles(scene))) skipToEnd()
  const drops = dropsOf(part)
  if (!drops.length) return
  const box = part.getBoundingClientRect()
  const held = chunk ? { x: box.x + box.width / 2, y: box.y + box.height / 2 } : start
  drag = { part, drops, start, held, minDistance: chunk ? MIN_DISTANCE_ON_AXIS : MIN_DISTANCE }
})

// Unlike `pointerdown`, this is not sent for a finger that scrolls the page.
scene.addEventListener('mousedown', ({ target }) => target.closest('#s-tiles') && explainUnsharded())

scene.addEventListener('pointermove', (event) => {
  if (!drag) return scene.classList.toggle('can-drag', dropsOf(event.target.closest('.part')).length > 0)
  const [x, y] = [event.clientX - drag.start.clientX, event.clientY - drag.start.clientY]
  if (!drag.ghost && Math.hypot(x, y) < drag.minDistance) return
  if (!drag.ghost) lift()
  const scale = scene.firstElementChild.getScreenCTM().a
  drag.offset = { x: (event.x - drag.held.x) / scale, y: (event.y - drag.held.y) / scale }
  drag.ghost.setAttribute('transform', `translate(${drag.offset.x} ${drag.offset.y})`)
  const over = dropAt(event)
  for (const drop of drag.drops) byId(drop.value).dataset.drag = drop === over ? 'over' : 'target'
})

document.addEventListener('pointerup', (event) => {
  const drop = drag?.ghost && dropAt(event)
  if (drop && hasTiles(drag.part)) putDown(drag)
  cancel()
  if (drop) run(drop.textContent)
})

document.addEventListener('stage:change', () => {
  isPending = false
})
// Without a response, the part returns to its place.
document.addEventListener('page:idle', () => isPending && skipToEnd())

// The click that ends a drag opens no menu.
scene.addEventListener('click', (event) => {
  if (!hasDragged || event.detail === 0) return
  event.preventDefault()
  event.stopPropagation()
})
// Browsers differ in whether `touch-action` applies within an SVG.
for (const type of ['touchmove', 'dragstart', 'selectstart', 'contextmenu']) {
  scene.addEventListener(type, (event) => drag && event.preventDefault(), { passive: false })
}
for (const type of ['pointercancel', 'stage:change']) document.addEventListener(type, cancel)
document.addEventListener('keydown', ({ key }) => key === 'Escape' && cancel())
