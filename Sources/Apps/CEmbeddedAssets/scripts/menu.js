// Closes the header's menus and the demo's list of mistakes on Escape and on a click outside them.
const openMenus = () => document.querySelectorAll('details.menu[open], #mistakes[open]')

function close(menu) {
  for (const details of [menu, ...menu.querySelectorAll('details')]) details.open = false
}

export function closeMenu() {
  for (const menu of openMenus()) close(menu)
}

export function toggleMenu() {
  const menu = document.getElementById('menu')
  const wasOpen = menu.open
  closeMenu()
  menu.open = !wasOpen
  menu.querySelector('summary').focus()
}

document.addEventListener('click', (event) => {
  for (const menu of openMenus()) if (!menu.contains(event.target) || event.target.matches('[value=copy]')) close(menu)
})

document.addEventListener('keydown', (event) => {
  if (event.key !== 'Escape') return
  for (const menu of openMenus()) {
    close(menu)
    menu.querySelector('summary').focus()
  }
})
