// Chooses the one button that is highlighted. If none of these is in view, it is the main button below the tasks.
const CANDIDATES = [
  '[data-untried] #controls [value=try]',
  '[aria-current=step] [value=answer]',
  '.lab:not(.demo) [aria-current=step] .card-actions .main',
  '.lab:not(.demo) [aria-current=step] :is(.next, .main)',
  '.lab:not(.demo) main:has([aria-current=step] .editor-link) [value=code]',
]

function choose() {
  const buttons = CANDIDATES.flatMap((selector) => [...document.querySelectorAll(selector)])
  const primary = buttons.find((button) => button.offsetParent && button.matches(':enabled'))
  for (const button of document.querySelectorAll('[data-primary]')) {
    if (button !== primary) button.removeAttribute('data-primary')
  }
  primary?.toggleAttribute('data-primary', true)
}

for (const type of ['card:change', 'panes:change', 'input']) document.addEventListener(type, choose)
choose()
