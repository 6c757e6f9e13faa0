// Completion in the command field.
const field = document.getElementById('command')
const list = Object.assign(document.createElement('ul'), { id: 'suggestions', className: 'suggestions' })
list.setAttribute('role', 'listbox')
list.setAttribute('aria-label', 'Suggestions')

let selected = 0
let lastRequest = 0

export function closeSuggestions() {
  // Discards responses that are still in flight.
  lastRequest += 1
  list.remove()
  field.removeAttribute('aria-activedescendant')
  field.removeAttribute('aria-controls')
}

// Returns whether the key was meant for the open list.
export function handleSuggestionKey({ key, shiftKey }) {
  if (!list.isConnected) return false
  const count = list.children.length
  if (key === 'Tab' && !shiftKey) accept(list.children[selected].textContent)
  else if (key === 'Escape') closeSuggestions()
  else if (key === 'ArrowDown') select((selected + 1) % count)
  else if (key === 'ArrowUp') select((selected + count - 1) % count)
  else return false
  return true
}

function completionAddress(line) {
  const address = new URL(field.form.action)
  address.pathname += '/complete'
  address.searchParams.set('line', line)
  // URLSearchParams writes a space as +, which only forms define.
  address.search = address.search.replaceAll('+', '%20')
  return address
}

async function suggest() {
  const line = field.value.slice(0, field.selectionStart)
  const request = ++lastRequest
  if (!/[\p{L}\p{N}_$.:]$/u.test(line)) return closeSuggestions()
  await new Promise((resolve) => setTimeout(resolve, 80))
  if (request !== lastRequest) return
  const words = await fetch(completionAddress(line)).then((response) => response.json()).catch(() => [])
  if (request !== lastRequest) return
  if (!words.length) return closeSuggestions()
  list.replaceChildren(...words.map(option))
  field.parentNode.append(list)
  field.setAttribute('aria-controls', list.id)
  select(0)
}

function option(word, index) {
  const item = Object.assign(document.createElement('li'), { id: `suggestion-${index}`, textContent: word })
  item.setAttribute('role', 'option')
  item.addEventListener('mousedown', (event) => {
    event.preventDefault()
    accept(word)
  })
  return item
}

function select(index) {
  selected = index
  for (const item of list.children) item.setAttribute('aria-selected', item === list.children[index])
  field.setAttribute('aria-activedescendant', list.children[index].id)
  list.children[index].scrollIntoView({ block: 'nearest' })
}

function accept(word) {
  const before = field.value.slice(0, field.selectionStart)
  const typed = before.startsWith(':') ? before : before.match(/[\p{L}\p{N}_$]*$/u)[0]
  field.setRangeText(word, before.length - typed.length, before.length, 'end')
  field.dispatchEvent(new Event('input'))
  closeSuggestions()
}

field.setAttribute('aria-autocomplete', 'list')
field.addEventListener('input', suggest)
field.addEventListener('blur', closeSuggestions)
document.addEventListener('page:update', closeSuggestions)
