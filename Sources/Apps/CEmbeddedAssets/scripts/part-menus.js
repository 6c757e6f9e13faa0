// The menus of a scene's parts. An entry puts its command into the command field.

let open = null

export function closeMenu({ refocus = false } = {}) {
  if (!open) return
  open.menu.classList.remove('open')
  open.part.removeAttribute('aria-expanded')
  if (refocus) open.part.focus()
  open = null
}

function openMenu(part, pointer) {
  const menu = document.getElementById(`menu-${part.id}`)
  if (!menu) return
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
  menu.querySelector('a').focus({ preventScroll: true })
}

document.addEventListener('click', event => {
  const part = event.target.closest('#scene .part')
  const entry = event.target.closest('.part-menu li a')
  const wasOpen = open?.part
  closeMenu()
  if (part || entry) event.preventDefault()
  if (entry) document.dispatchEvent(new CustomEvent('command:edit', { detail: entry.querySelector('code').textContent }))
  else if (part && part !== wasOpen) openMenu(part, event.detail > 0 ? [event.clientX, event.clientY] : null)
})

document.addEventListener('keydown', event => {
  if (!open) return
  const entries = [...open.menu.querySelectorAll('li a')]
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (step) entries.at((entries.indexOf(document.activeElement) + step) % entries.length).focus()
  else if (event.key === 'Escape' || event.key === 'Tab') closeMenu({ refocus: true })
  else return
  event.preventDefault()
  event.stopPropagation()
}, true)
