// Closes the menu on Escape and on a click outside it.
const menu = document.getElementById('menu')

export function closeMenu() {
  for (const details of [menu, ...menu.querySelectorAll('details')]) details.open = false
}

export function toggleMenu() {
  if (menu.open) closeMenu()
  else menu.open = true
  menu.querySelector('summary').focus()
}

document.addEventListener('click', (event) => {
  if (menu?.open && !menu.contains(event.target)) closeMenu()
})

document.addEventListener('keydown', (event) => {
  if (event.key === 'Escape' && menu?.open) toggleMenu()
})
