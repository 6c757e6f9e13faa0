// The menus of a scene's parts. A button runs its command, and a link puts one that needs a value into the shell.

const ENTRY = '.part-menu li > :is(a, button)'

let open = null

export const menuOf = (part) => document.getElementById(`menu-${part.id}`)

export function closeMenu({ refocus = false } = {}) {
  if (!open) return
  open.menu.classList.remove('open')
  open.part.removeAttribute('aria-expanded')
  if (refocus) open.part.focus({ preventScroll: true })
  open = null
}

function openMenu(part, pointer) {
  const menu = menuOf(part)
  if (!menu) return
  // A place to split, a +, a − and a switch have only one command.
  if (part.matches('.split, .resize, .direct')) return menu.querySelector(ENTRY).click()
  menu.classList.add('open')
  part.setAttribute('aria-expanded', 'true')
  open = { part, menu }
  const stage = menu.offsetParent.getBoundingClientRect()
  const box = part.getBoundingClientRect()
  const [x, y] = pointer ?? [box.left + Math.min(box.width / 2, 40), box.top + box.height / 2]
  const left = Math.min(x - stage.left, stage.width - menu.offsetWidth - 8)
  const top = Math.max(Math.min(y + 8, innerHeight - menu.offsetHeight - 8), 8) - stage.top
  menu.style.left = `${Math.max(left, 8)}px`
  menu.style.top = `${top}px`
  menu.querySelector(ENTRY).focus({ preventScroll: true })
}

function focusNeighbour(selector, container, step) {
  const all = [...container.querySelectorAll(selector)]
  all.at((all.indexOf(document.activeElement) + step) % all.length).focus()
}

// A prediction whose card links to `answer` takes the name of the shard that is clicked, even through one of its chunks.
function answer({ target, clientX, clientY }) {
  const field = document.querySelector('[aria-current=step]:has([data-spotlight~=answer]) [data-predict] [name=value]')
  const shapes = field && target.closest('#scene') ? document.elementsFromPoint(clientX, clientY) : []
  const shard = shapes.map((shape) => shape.closest('[data-part~=answer]')).find(Boolean)
  if (!shard) return false
  field.value = shard.dataset.part.split(' ').at(-1)
  field.form.querySelector('[value=answer]').click()
  return true
}

document.addEventListener('click', (event) => {
  if (!event.defaultPrevented && answer(event)) return event.preventDefault()
  const part = event.target.closest('#scene .part')
  const entry = event.target.closest(ENTRY)
  // The second half of a double click must not act on what the first has put under the pointer.
  if (event.detail > 1 && (entry || part?.matches('.split, .direct')) && event.pointerType !== 'touch')
    return event.preventDefault()
  const wasOpen = open?.part
  closeMenu({ refocus: entry !== null })
  if (entry?.matches('a')) {
    event.preventDefault()
    document.dispatchEvent(new CustomEvent('command:edit', { detail: entry.querySelector('code').textContent }))
  } else if (part) {
    event.preventDefault()
    if (part !== wasOpen) openMenu(part, event.detail > 0 ? [event.clientX, event.clientY] : null)
  }
})

function handleKey(event) {
  const { key, target } = event
  if (event.altKey || event.ctrlKey || event.metaKey) return
  const down = { ArrowDown: 1, ArrowUp: -1 }[key]
  const right = { ArrowRight: 1, ArrowLeft: -1 }[key]
  if (open && down) focusNeighbour(ENTRY, open.menu, down)
  else if (open && (key === 'Escape' || key === 'Tab')) closeMenu({ refocus: true })
  else if (right && target.matches?.('#scene .split')) focusNeighbour('.split', target.ownerSVGElement, right)
  else return
  event.preventDefault()
  event.stopPropagation()
}

document.addEventListener('keydown', handleKey, true)
