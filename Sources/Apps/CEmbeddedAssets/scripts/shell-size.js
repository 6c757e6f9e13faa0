// Divides the space between the scene and the shell. layout.css limits both.

const MIN_LOG_HEIGHT = 44

const byId = (id) => document.getElementById(id)
const root = document.documentElement

// A try, and a reply that a card shows, are not worth a smaller scene.
function needsRoom(entry) {
  const input = entry.id.replace('exchange-', '')
  const isInCard = document.querySelector(`.line-reply[id$="-${input}"], .step-card[data-reply="${input}"]`)
  return !isInCard || entry.querySelector('.error') !== null
}

// Makes room for the last entry and the command field.
export function fitShell() {
  const entry = byId('entries').lastElementChild
  const log = entry ? Math.max(needsRoom(entry) ? entry.offsetHeight : 0, MIN_LOG_HEIGHT) + 14 : 0
  const rest = [...byId('shell').querySelectorAll('.prompt, #driver-port')].reduce(
    (sum, part) => sum + part.offsetHeight,
    2,
  )
  root.style.setProperty('--shell-height', `${log + rest}px`)
  root.style.setProperty('--prompt-height', `${rest}px`)
  // An empty log stays on the page, so that screen readers announce its first entry.
  byId('log').tabIndex = entry ? 0 : -1
}

// Scrolls the log to its end, or to the start of the last entry if that is taller than the log.
// An unfolded reply comes first. While the shell `isInUse`, a long entry takes more of the scene's space.
export function showLastEntry({ isInUse }) {
  const log = byId('log')
  const entry = byId('entries').lastElementChild
  root.toggleAttribute('data-shell-in-use', isInUse)
  fitShell()
  root.style.removeProperty('--cut-line')
  if (!entry) return
  log.scrollTop = 0
  const { top, bottom } = log.getBoundingClientRect()
  const start = Math.min((entry.querySelector('details[open]') ?? entry).getBoundingClientRect().top - top - 2, 0)
  log.scrollTop = start
  // The log ends above a line that would be cut in half.
  const range = new Range()
  range.selectNodeContents(entry)
  const line = [...range.getClientRects()].find((box) => box.height < 20 && box.top < bottom && box.bottom > bottom + 1)
  if (!line) return
  root.style.setProperty('--cut-line', `${bottom - line.top}px`)
  log.scrollTop = start - (bottom - line.top)
}

document.addEventListener('click', ({ target }) => {
  if (target.closest?.('#entries > :last-child summary')) {
    target.closest('details').addEventListener('toggle', () => showLastEntry({ isInUse: true }), { once: true })
  } else if (root.hasAttribute('data-shell-in-use') && target.closest?.('#sandbox, [data-card]')) {
    // A part must not move away from the menu that this click opens.
    if (!target.closest('.part, .part-menu')) showLastEntry({ isInUse: false })
  }
})
