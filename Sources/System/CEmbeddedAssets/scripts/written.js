// Keeps a written answer in the browser until the server has it, and saves it before the learner moves on.
const fields = () => [...document.querySelectorAll('textarea[data-draft]')]
const keyOf = (field) => `written ${field.dataset.draft}`
const cleaned = (text) => text.replace(/[^\P{Cc}\n\t]|\u200B/gu, '').trim()
// The field's own text is not exact, because the server shows invisible characters as escapes.
const savedText = (field) => decodeURIComponent(field.dataset.saved)
const isSaved = (field) => cleaned(field.value) === cleaned(savedText(field))

// By key: this window's drafts, with null for none, and the texts that it has saved automatically.
const drafts = new Map()
const autosaved = new Map()

function draftOf(key) {
  try {
    return drafts.has(key) ? drafts.get(key) : localStorage.getItem(key)
  } catch {
    return null
  }
}

function setDraft(key, text) {
  // The stored draft may be that of another window.
  const isUnchanged = draftOf(key) === text
  drafts.set(key, text)
  if (isUnchanged) return
  try {
    if (text === null) localStorage.removeItem(key)
    else localStorage.setItem(key, text)
  } catch {
    // Storage is disabled or full.
  }
}

function update(field) {
  setDraft(keyOf(field), isSaved(field) ? null : field.value)
  const bytes = new TextEncoder().encode(cleaned(field.value)).length
  const problem = bytes > Number(field.dataset.limit) ? `Too long: ${bytes} of ${field.dataset.limit} bytes` : ''
  field.setCustomValidity(problem)
  const state = field.form.querySelector('.draft-state')
  state.textContent = problem || (isSaved(field) ? savedText(field) && 'Saved' : 'Not saved')
  state.classList.toggle('unsaved', !isSaved(field))
}

function restore() {
  for (const field of fields()) {
    const text = draftOf(keyOf(field)) ?? (field.hasAttribute('aria-invalid') ? field.defaultValue : savedText(field))
    if (field.value !== text && cleaned(field.value) !== text) field.value = text
    update(field)
  }
}

// Returns whether anything was sent. Each text is tried once, so that a refusal cannot keep the learner in the step.
function saveAll() {
  const unsaved = fields().filter((field) => !isSaved(field) && field.validity.valid && autosaved.get(keyOf(field)) !== field.value)
  for (const field of unsaved) {
    autosaved.set(keyOf(field), field.value)
    field.form.querySelector('button[value=write]').click()
  }
  return unsaved.length > 0
}

let destination = null

document.addEventListener('click', (event) => {
  const button = event.target.closest?.('.actions :is(a, [value=check], [value=next]), [value=give-up], [data-card=continue]')
  if (!button || !saveAll() || !button.href) return
  event.preventDefault()
  destination = button.href
}, true)
document.addEventListener('input', ({ target }) => {
  if (!target.dataset.draft) return
  destination = null
  update(target)
})
document.addEventListener('page:update', () => {
  restore()
  if (destination && fields().every(isSaved)) location.assign(destination)
})
document.addEventListener('countdown:ending', saveAll)
restore()
