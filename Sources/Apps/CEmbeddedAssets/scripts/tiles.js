// Carries the tiles of a scene to their new places. A tile keeps its `data-tile` when it changes chunks.

export const CARRY_MS = 600
// The same curve as `easeOut`, so that a chunk and its tiles move together.
const EASING = 'cubic-bezier(0.333, 1, 0.667, 1)'
const STOP_MS = 650

export const easeOut = (share) => 1 - (1 - share) ** 3
export const hasTiles = (scene) => scene.querySelector('[data-tile]') !== null

function centre(shape) {
  const { x, y, width, height } = shape.getBBox()
  return { x: x + width / 2, y: y + height / 2 }
}

const offset = (from, to) => ({ transform: `translate(${from.x - to.x}px, ${from.y - to.y}px)` })

export function tilePlaces(scene) {
  return new Map([...scene.querySelectorAll('[data-tile]')].map((tile) => [tile.dataset.tile, centre(tile)]))
}

// `earlier` has the places before the scene changed.
export function carryTiles(scene, earlier) {
  for (const tile of scene.querySelectorAll('[data-tile]')) {
    const from = earlier.get(tile.dataset.tile)
    const to = centre(tile)
    if (!from) insert(tile, to)
    else if (Math.hypot(from.x - to.x, from.y - to.y) > 1) {
      tile.animate([offset(from, to), offset(to, to)], { duration: CARRY_MS, easing: EASING })
    }
  }
}

// A new document travels from the app through its row of the router's table.
function insert(tile, place) {
  const stops = (tile.dataset.via?.split(' ') ?? []).map((id) => document.getElementById(id)).filter(Boolean)
  if (!stops.length) return
  const frames = [...stops.map(centre), place].map((stop) => ({ ...offset(stop, place), easing: 'ease-in-out' }))
  tile.animate(frames, { duration: STOP_MS * stops.length, delay: STOP_MS / 2, fill: 'backwards' })
}
