// Hides parts of the scene, tasks and the clock until the card that introduces them is reached.
// Style rules also apply to every frame of a playback. growing.css has those that are the same in all labs.

const sheet = new CSSStyleSheet()
document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet]

const words = (text) => text?.split(' ').filter(Boolean) ?? []
const selector = (name) =>
  name.startsWith('task-') ? `#${CSS.escape(name)}` : `#scene [data-part~="${CSS.escape(name)}"]`

// `reached` lists the cards up to the current one.
export function grow(reached, showsAll) {
  const held = showsAll ? [] : words(document.getElementById('cards').dataset.hidden)
  const revealed = reached.flatMap((card) => words(card.dataset.reveals))
  const hidden = held.filter((name) => !revealed.includes(name))
  const root = document.documentElement
  // A learner who is asked to solve something, or has pressed Check, may need help.
  const needsHelp = document.querySelector('[data-kind=task][aria-current], #reading [data-feedback]') !== null
  root.toggleAttribute('data-opening', hidden.length > 0 && reached.length === 1 && !needsHelp)
  if (root.dataset.hidden === hidden.join(' ')) return
  root.dataset.hidden = hidden.join(' ')
  sheet.replaceSync(hidden.map((name) => `${selector(name)} { display: none }`).join(''))
}
