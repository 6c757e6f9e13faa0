// Changes elements in place, so that focus, scroll positions, typed text and transitions survive.

// Attributes that only scripts and the learner change.
const clientAttributes = ['open', 'tabindex', 'data-view', 'data-all', 'aria-autocomplete', 'aria-controls', 'aria-activedescendant']

// The markup from which each element was last updated. A browser's translation changes the element, but not this.
const sources = new WeakMap()

// Makes `element` equal to `fresh`, which is not changed. Children are matched by id, else by position.
export function morph(element, fresh) {
  patch(element, fresh, false)
}

// Like `morph`, but leaves alone every part for which the server sent the same markup as before.
export function morphChanged(element, fresh) {
  patch(element, fresh, true)
}

// Records the markup of an element that came with the page.
export function track(element, source = element.cloneNode(true)) {
  sources.set(element, source)
  for (let index = 0; index < element.children.length; index += 1) track(element.children[index], source.children[index])
}

// A field keeps what was typed unless the server has a new value for it.
export function copyAttributes(element, fresh) {
  for (const name of element.getAttributeNames()) {
    // The style of a written answer's field or of an editor is the size to which it was dragged.
    const isLearners = clientAttributes.includes(name) || name === 'style' && element.matches('[data-draft], .code-field')
    if (!fresh.hasAttribute(name) && !isLearners) element.removeAttribute(name)
  }
  for (const { name, value } of fresh.attributes) {
    if (element.getAttribute(name) === value) continue
    element.setAttribute(name, value)
    if (name === 'value' && !element.isEdited) element.value = value
  }
}

function patch(element, fresh, isTracked) {
  // An author's `<details open>` is open in every response.
  const isFoldedByLearner = element.matches('.prose details:not([open])') && sources.get(element)?.open
  const isRepaired = element.matches('#constraints.broken') && !fresh.matches('.broken')
  if (isTracked) {
    // `data-keep` marks a placeholder for something that the page already has, or that a script fills.
    if (fresh.hasAttribute('data-keep') || sources.get(element)?.isEqualNode(fresh)) return
    sources.set(element, fresh)
  }
  copyAttributes(element, fresh)
  if (isFoldedByLearner || isRepaired) element.open = false
  const wanted = new Set([...fresh.children].map((child) => child.id))
  const known = new Map([...element.children].map((child) => [child.id, child]))
  let next = element.firstChild
  for (const child of fresh.childNodes) {
    while (next?.id && !wanted.has(next.id)) next = remove(next)
    const match = child.id ? known.get(child.id) : next?.id ? null : next
    if (match?.nodeName !== child.nodeName) {
      const copy = element.insertBefore(document.importNode(child, true), next)
      if (isTracked && copy.nodeType === Node.ELEMENT_NODE) track(copy, child)
      continue
    }
    if (match === next) next = next.nextSibling
    else element.insertBefore(match, next)
    if (match.nodeType === Node.ELEMENT_NODE) patch(match, child, isTracked)
    else if (match.data !== child.data) match.data = child.data
  }
  while (next) next = remove(next)
}

function remove(node) {
  const next = node.nextSibling
  node.remove()
  return next
}
